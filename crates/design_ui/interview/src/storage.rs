//! The attempts that the browser keeps, one for each problem.
//!
//! A short status stands beside each, so that the list of problems needs no code of the interview.

use design_interview::attempt::{Attempt, Step};
use design_interview::report::summary;
use lab_kit::web::library::{LOCAL, Store};

const ATTEMPT: &str = "faultline.interview.";
const STATUS: &str = "faultline.interview-status.";
const LATEST: &str = "faultline.interview-latest";

fn stored(prefix: &str, problem: &str) -> Option<String> {
    LOCAL.get(&[prefix, problem].concat())
}

/// How the attempt at a problem stands.
pub struct Status {
    pub is_done: bool,
    /// Whether the candidate has worked on it last.
    pub is_latest: bool,
    pub summary: String,
}

impl Status {
    pub fn of(problem: &str) -> Option<Status> {
        let text = stored(STATUS, problem)?;
        let (state, summary) = text.split_once(' ')?;
        let is_latest = stored(LATEST, "").as_deref() == Some(problem);
        Some(Status { is_done: state == "done", is_latest, summary: summary.to_owned() })
    }
}

/// This tab's attempt at one problem. The tab changes only a stored attempt that it has shown.
#[derive(Default)]
pub struct Kept {
    pub attempt: Attempt,
    /// The text that this tab has last read or written.
    known: Option<String>,
    /// Why the stored attempt cannot be read. It is kept until the user starts over.
    pub damage: Option<&'static str>,
    /// Whether another tab's attempt waits to be drawn. One press can send several edits, and none of them fits it.
    pub is_unseen: bool,
    /// How often another tab has changed the deep dive or an unfinished text. Their step must then be mounted again.
    pub generation: u32,
    pub has_failed: bool,
}

impl Kept {
    /// Takes over what another tab has stored. If only its clock has run, unsaved work of this tab stays.
    pub fn load(&mut self, store: &dyn Store, problem: &str) {
        let text = store.get(&[ATTEMPT, problem].concat());
        let Some(text) = text.filter(|text| self.known.as_ref() != Some(text)) else { return };
        let known = self.known.as_deref().map_or_else(|| Ok(Attempt::default()), Attempt::read);
        let stored = match Attempt::read(self.known.insert(text)) {
            Ok(stored) => stored,
            Err(why) => {
                (self.damage, self.is_unseen) = (Some(why), true);
                return;
            }
        };
        let is_same_work = known.is_ok_and(|mut known| {
            known.clock.seconds.clone_from(&stored.clock.seconds);
            known.write() == stored.write()
        });
        if is_same_work {
            self.attempt.clock.seconds = stored.clock.seconds;
        } else {
            let Attempt { deep_dive, unfinished, .. } = &self.attempt;
            self.generation +=
                u32::from(stored.deep_dive != *deep_dive || stored.unfinished != *unfinished);
            (self.attempt, self.damage, self.is_unseen) = (stored, None, true);
        }
    }

    /// Returns whether the change was made.
    pub fn change(
        &mut self,
        store: &dyn Store,
        problem: &str,
        apply: impl FnOnce(&mut Attempt),
    ) -> bool {
        self.load(store, problem);
        if self.is_unseen || self.damage.is_some() {
            return false;
        }
        apply(&mut self.attempt);
        self.save(store, problem);
        true
    }

    /// Returns whether the attempt was replaced.
    pub fn start_over(&mut self, store: &dyn Store, problem: &str) -> bool {
        self.damage.take_if(|_| !self.is_unseen);
        self.change(store, problem, |attempt| *attempt = Attempt::default())
    }

    fn save(&mut self, store: &dyn Store, problem: &str) {
        let text = self.attempt.write();
        self.has_failed = store.set(&[ATTEMPT, problem].concat(), &text).is_err();
        if !self.has_failed {
            self.known = Some(text);
            let state = if self.attempt.step == Step::Report { "done " } else { "open " };
            _ = store.set(&[STATUS, problem].concat(), &[state, &summary(&self.attempt)].concat());
            _ = store.set(LATEST, problem);
        }
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use lab_kit::web::library::Memory;

    const KEY: &str = "faultline.interview.feed";

    fn draw(tab: &mut Kept, store: &Memory, design: &str) -> bool {
        tab.change(store, "feed", |attempt| attempt.design = design.into())
    }

    #[test]
    fn an_older_tab_changes_nothing_until_it_has_shown_the_newer_work() {
        let (store, mut older) = (Memory::default(), Kept::default());
        draw(&mut Kept::default(), &store, "evening");
        assert!(!older.start_over(&store, "feed") && !draw(&mut older, &store, "old"));
        assert!(older.attempt.design == "evening" && store.get(KEY).unwrap().contains("evening"));
        older.is_unseen = false;
        assert!(draw(&mut older, &store, "night"));
    }

    #[test]
    fn only_starting_over_replaces_what_cannot_be_read() {
        for text in ["{", r#"{"format":5}"#] {
            let (store, mut tab) = (Memory::default(), Kept::default());
            store.set(KEY, text).unwrap();
            tab.load(&store, "feed");
            tab.is_unseen = false;
            draw(&mut tab, &store, "late");
            assert_eq!(store.get(KEY).unwrap(), text);
            assert!(tab.start_over(&store, "feed"));
        }
    }

    #[test]
    fn the_clock_of_another_tab_leaves_unsaved_work() {
        let (store, mut tab) = (Memory::default(), Kept::default());
        store.is_full.set(true);
        assert!(draw(&mut tab, &store, "unsaved") && tab.has_failed);
        store.is_full.set(false);
        Kept::default().change(&store, "feed", |attempt| attempt.clock.count(Step::Design, 3));
        tab.load(&store, "feed");
        assert_eq!((&*tab.attempt.design, tab.attempt.clock.total()), ("unsaved", 3));
    }
}

//! What a learner has done in a lab. The browser keeps it as words between spaces: `used broken task-blocked`.

use crate::shell::browser;
use labs::roles::{self, Role};

/// The story was followed to its end.
pub const WATCHED: &str = "watched";
/// The first step of *Play* was taken.
pub const USED: &str = "used";
/// The second step was taken.
pub const BROKEN: &str = "broken";
/// A right choice was proved or measured.
pub const FIXED: &str = "fixed";
/// The lab's code exercise was opened.
pub const EXERCISE: &str = "exercise";
/// Before the key of a challenge that was solved.
pub const TASK: &str = "task-";
/// The words with which format 1 completes a lab: after its story, or after any proof. No visit writes them.
const COMPLETE_IN_FORMAT_1: [&str; 2] = ["story", "proved"];

/// The key of the address that was studied last.
const LATEST: &str = "faultline.latest";

/// What a learner has done in one lab.
#[derive(Clone, Debug, Default, PartialEq)]
pub struct Progress {
    slug: &'static str,
    words: String,
}

fn key(slug: &str) -> String {
    ["faultline.progress.", slug].concat()
}

/// Whether a lab is an editor, which has tasks in the place of the steps of *Play*.
pub fn is_editor(slug: &str) -> bool {
    roles::has(slug, Role::DesignBoard) || roles::has(slug, Role::CodeJudge)
}

/// The address in a lab that was studied last.
pub fn latest() -> Option<String> {
    browser::stored(LATEST).filter(|address| address.starts_with("#/lab/"))
}

/// Notes that address.
pub fn note_latest(address: &str) {
    browser::store(LATEST, Some(address));
}

impl Progress {
    /// What the browser has kept.
    pub fn of(slug: &'static str) -> Progress {
        Progress { slug, words: browser::stored(&key(slug)).unwrap_or_default() }
    }

    /// Whether anything was done.
    pub fn is_begun(&self) -> bool {
        !self.words.is_empty()
    }

    /// Whether this was done.
    pub fn has(&self, what: &str) -> bool {
        self.words.split(' ').any(|done| done == what)
    }

    /// Whether the lab is done: after the verdict on a right choice, or in an editor after a solved task.
    pub fn is_complete(&self) -> bool {
        self.has(FIXED)
            || self.solved() > 0 && is_editor(self.slug)
            || COMPLETE_IN_FORMAT_1.iter().any(|word| self.has(word))
    }

    /// How many challenges were solved.
    pub fn solved(&self) -> usize {
        self.words.split(' ').filter(|done| done.starts_with(TASK)).count()
    }

    /// Notes that this was done. What another tab has noted meanwhile stays.
    pub fn note(&mut self, what: &str) {
        if self.has(what) {
            return;
        }
        for done in Progress::of(self.slug).words.split(' ').chain([what]) {
            if !self.has(done) {
                self.words = [&self.words, " ", done].concat();
            }
        }
        browser::store(&key(self.slug), Some(self.words.trim_ascii()));
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_lab_is_done_after_a_right_choice_and_an_editor_after_a_task() {
        let is_done = |slug, words: &str| Progress { slug, words: words.to_owned() }.is_complete();
        assert!(!is_done("saga", "watched used broken task-undo") && is_done("saga", "fixed"));
        assert!(!is_done("whiteboard", "watched") && is_done("whiteboard", "task-feed"));
        assert!(is_done("saga", "story try-2") && is_done("saga", "used broken proved"));
    }
}

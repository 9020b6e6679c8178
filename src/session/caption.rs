//! The sentences above the picture: what this run is, what the user has just done, and how it ended.

use super::Session;
use crate::ui::words::sentence;
use kernel::Verdict;
use lab_kit::play::Outcome;

/// No step tells more facts than this.
const FACTS_MOST: usize = 64;

/// What stands above the picture.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct Caption {
    /// The preset that was chosen last.
    pub home: usize,
    /// Whether the note of that preset still applies.
    pub is_home: bool,
    /// What the user did last.
    pub done: Option<String>,
    /// How many laws are broken, where the run has ended.
    pub ending: Option<usize>,
    /// Whether the player has paused a run without an end.
    pub is_cut_off: bool,
    /// Whether the run plays by its events, so that each is told.
    pub is_by_events: bool,
}

impl Session {
    pub(super) fn caption(&self, outcome: Option<&Outcome>) -> Caption {
        let is_broken = |verdict: &Verdict| matches!(verdict, Verdict::Broken(_));
        let broken = || self.run.verdicts().into_iter().filter(is_broken).count();
        // A run that waits for the user has no end, unless a property is violated.
        let ending = self.has_ended().then(broken).filter(|it| *it > 0 || !self.is_by_hand());
        Caption {
            home: self.home,
            is_home: self.is_home,
            done: outcome.map(|it| it.text.clone()).or_else(|| self.done.clone()),
            ending,
            is_cut_off: self.is_cut_off(),
            is_by_events: self.is_by_events,
        }
    }

    /// Says what the step did that the user has just caused; the name of the user action, where it tells nothing.
    pub(super) fn tell_user_action(&mut self, name: Option<String>) {
        let step = self.run.playhead().step;
        let first = self.run.log(FACTS_MOST).into_iter().find(|line| line.step == step);
        self.done = first
            .map(|line| line.text)
            .or(name)
            .map(|what| sentence(&format!("Step {step}: {what}")));
    }
}

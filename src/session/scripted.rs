//! The actions that a preset still has to do. A press cuts a run's future, so they are scheduled again afterwards.

use super::Session;
use kernel::{RecordedInput, Time, UserAction};
use lab_kit::play::history::{Instant, Portable, STEPS_MAX};

/// An action of a preset, and its instant.
type Scripted = (Instant, Portable);

impl Session {
    /// Whether this run has actions of a preset that were scheduled again.
    pub(super) fn is_rescheduled(&self) -> bool {
        self.rescheduled.0 == self.branch && !self.rescheduled.1.is_empty()
    }

    /// The preset's actions after the playhead.
    pub(super) fn scripted(&self) -> Vec<Scripted> {
        let is_presets = |input: &RecordedInput| {
            self.is_home || self.is_rescheduled() && self.rescheduled.1.contains(&input.step)
        };
        let (here, inputs) = (self.run.playhead().step, &self.run.recipe().inputs);
        let horizon = here + STEPS_MAX / self.run.machine().step_cost();
        if !inputs.iter().any(|input| input.step > here && is_presets(input)) {
            return Vec::new();
        }
        let (mut scout, mut left) = (self.run.machine().fork(), Vec::new());
        for input in inputs.iter().filter(|input| (here + 1..horizon).contains(&input.step)) {
            scout.advance(Time::END, (input.step - 1).saturating_sub(scout.step()), None);
            let input = RecordedInput { at: input.at.max(scout.now()), ..input.clone() };
            if is_presets(&input) {
                // An input that dictates the order of events only makes sense in its own run.
                let is_portable = !matches!(input.user_action, UserAction::Fire(_));
                let action = Portable::of(&input.user_action, &*scout).filter(|_| is_portable);
                let Some(action) = action else { return Vec::new() };
                left.push((Instant::of(&input, &*scout), action));
            }
            if scout.apply(&input, None).is_err() {
                break;
            }
        }
        left
    }

    /// Schedules them after the playhead, where the user has just acted.
    pub(super) fn reschedule(&mut self, left: &[Scripted]) {
        let (here, mut steps) = (self.run.playhead(), Vec::new());
        let mut last = here;
        for (instant, action) in left {
            instant.reach(&mut self.run);
            if action.take(&mut self.run).is_some() {
                last = self.run.playhead();
                steps.push(last.step);
            } else if let Err(drift) = self.run.seek_playhead(last) {
                return self.complain(drift.to_string());
            }
        }
        if self.run.playhead() != here
            && let Err(drift) = self.run.seek_playhead(here)
        {
            self.complain(drift.to_string());
        }
        self.rescheduled = (self.branch, steps);
    }
}

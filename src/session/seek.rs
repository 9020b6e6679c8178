//! Moves of the playhead: to a step, an instant, a mark, or a line of the log.

use super::{Notice, Session};
use kernel::{Drift, Run, Time};

impl Session {
    /// Goes to a step that has been played, or that the run's recorded inputs lead to.
    pub(super) fn seek_step(&mut self, step: u64) {
        self.sought(|run| run.seek(step));
        let recorded = self.run.recipe().inputs.last().map_or(0, |input| input.step);
        let ahead = step.min(recorded).saturating_sub(self.run.playhead().step);
        if ahead > 0 {
            self.run.advance(Time::END, ahead);
        }
    }

    pub(super) fn seek(&mut self, at: Time) {
        if at <= self.run.reach().at {
            return self.sought(|run| run.seek_time(at));
        }
        self.pause();
        self.ahead = Some(at);
    }

    /// Whether the run is being simulated to its end.
    pub fn is_skipping(&self) -> bool {
        self.ahead == Some(Time::END)
    }

    /// Pauses and goes elsewhere in the run.
    pub(super) fn sought(&mut self, go: impl FnOnce(&mut Run) -> Result<(), Drift>) {
        self.pause();
        if let Err(drift) = go(&mut self.run) {
            self.notices.push(Notice::error(drift));
        }
    }

    /// Goes to the nearest mark whose step stands so to that of the playhead.
    pub(super) fn seek_mark(&mut self, is_beyond: fn(u64, u64) -> bool) {
        let here = self.run.playhead().step;
        let marks = self.run.marks().iter().map(|mark| mark.step);
        let nearest = marks.filter(|step| is_beyond(*step, here)).min_by_key(|s| s.abs_diff(here));
        if let Some(step) = nearest {
            self.sought(|run| run.seek(step));
        }
    }
}

//! *Fix it*: the user's presses and the same fault, under the parameter values of a choice.

use super::Session;
use kernel::Recipe;
use lab_kit::play::Incident;

impl Session {
    /// The latest *Break it* of a run that waits for the user.
    pub fn incident(&self) -> Option<Incident> {
        self.steps()?;
        let mut known = self.incident.borrow_mut();
        known.take_if(|(branch, _)| *branch != self.branch);
        known.get_or_insert_with(|| (self.branch, self.entry.incident(&self.run))).1.clone()
    }

    /// The values of the naive version, where *Break it* would switch to that.
    pub fn naive_params(&self) -> Option<Vec<i64>> {
        let params = self.entry.naive_params(&self.run.recipe().params)?;
        (self.steps().is_some() && self.incident().is_none()).then_some(params)
    }

    /// Makes a choice, by its index. A preset that plays by itself gives way to the run by hand.
    pub(super) fn choose(&mut self, nth: usize) {
        let Some(spec) = self.entry.fix().filter(|spec| nth < spec.choices.len()) else { return };
        if self.steps().is_none() {
            self.open_play();
        }
        self.break_under(spec.with_choice(self.entry, &self.run.recipe().params, Some(nth)));
    }

    /// Replays the presses under these values, with the fault last if they lack it, and shows that fault.
    pub(super) fn break_under(&mut self, params: Vec<i64>) {
        let recipe = Recipe { params, inputs: Vec::new(), ..self.run.recipe().clone() };
        self.skip_to_outcome();
        self.replay_as(recipe, true);
        let steps = Vec::from_iter(self.run.recipe().inputs.iter().map(|input| input.step));
        self.seek_step(steps.last().copied().unwrap_or(0));
        self.entry.play.finish(self.entry, &mut self.run);
        let Some(Incident { first, last, .. }) = self.incident() else { return self.pause() };
        self.seek_step(first);
        self.run.bookmark();
        let from = self.run.playhead();
        self.seek_step(steps.into_iter().rfind(|step| *step <= last).unwrap_or(last));
        self.show_outcome(from);
    }
}

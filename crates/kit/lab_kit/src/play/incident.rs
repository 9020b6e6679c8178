//! The latest *Break it* of a run, and whether it did harm. It is read off the run, so a link has it too.

use super::history::{self, apply};
use crate::Entry;
use kernel::{Recipe, Run, Time, Tone, Verdict, Watch};

/// A fault that was played to its outcome.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Incident {
    /// The label of the user's last press before it.
    pub request: Option<String>,
    /// The label of its button.
    pub fault: String,
    /// The step after which it began.
    pub first: u64,
    /// The step of its outcome.
    pub last: u64,
    /// Whether it has violated a property, or its sentence tells of harm.
    pub is_harmful: bool,
}

impl Entry {
    /// The opening of *Play* under these parameter values, at the outcome of its fault.
    ///
    /// # Errors
    /// When the values make no such run.
    pub fn broken_opening(&self, params: Vec<i64>) -> Result<Run, String> {
        let mut run = self.start(Recipe { params, ..self.begin(self.play.preset)? })?;
        self.fault(run.machine()).ok_or("this lab has no fault to fix")?.take(&mut run)?;
        self.play.finish(self, &mut run);
        Ok(run)
    }

    /// The latest incident in a run that waits for the user, as far as that was played.
    pub fn incident(&self, run: &Run) -> Option<Incident> {
        let inputs = &run.recipe().inputs;
        let inputs = &inputs[..inputs.partition_point(|input| input.step <= run.reach().step)];
        let from = |skipped: usize| {
            let machine = run.machine_at(inputs[..skipped].last().map_or(0, |input| input.step));
            let presses = history::presses(self, &*machine, &inputs[skipped..]);
            presses.iter().rposition(|press| press.is_fault).map(|nth| (presses, nth))
        };
        // Just after *Break it*, the latest inputs are enough.
        let skipped = inputs.len().saturating_sub(history::INPUTS_OF_FAULT);
        let (presses, nth) = from(skipped).or_else(|| (skipped > 0).then(|| from(0))?)?;
        let (first, next) =
            (presses[nth].step, presses.get(nth + 1).map_or(u64::MAX, |it| it.step));
        let (laws, mut scout) = (run.laws(), run.machine_at(first));
        let mut watch = Watch::new(&laws);
        for input in inputs.iter().filter(|input| (first + 1..=next).contains(&input.step)) {
            apply(&mut *scout, input, Some(&mut watch));
        }
        scout.advance(Time::END, self.play.steps_to_outcome(self, &*scout), Some(&mut watch));
        let mut verdicts = laws.iter().zip(scout.verdicts(&watch));
        let is_harmful = (self.play.outcome)(&*scout).is_some_and(|it| it.tone == Tone::Lost)
            || verdicts.any(|(law, it)| {
                matches!(it, Verdict::Broken(_)) && self.concerns(&*scout, law.name)
            });
        let request =
            presses[..nth].iter().rfind(|press| !press.is_fault).map(|it| it.label.clone());
        let fault = presses[nth].label.clone();
        Some(Incident { request, fault, first, last: scout.step().min(next), is_harmful })
    }
}

//! A look at another place of a run, which leaves the run where it is.

use super::Run;
use crate::chart::record::record;
use crate::chart::{Chart, STEPS};
use crate::law::{Verdict, Watch};
use crate::machine::Machine;
use crate::outline::{Changed, changes};
use crate::recipe::{Playhead, RecordedInput};
use crate::time::Time;

/// A copy of a run's world that goes through what has been played.
pub(crate) struct Replay<'a> {
    pub(crate) machine: Box<dyn Machine>,
    inputs: &'a [RecordedInput],
    /// How far the run has been played.
    pub(crate) end: Playhead,
}

impl Replay<'_> {
    /// Where it stands.
    pub(crate) fn here(&self) -> Playhead {
        Playhead { step: self.machine.step(), at: self.machine.now() }
    }

    /// The recorded input that is the next step.
    pub(crate) fn next_input(&self) -> Option<&RecordedInput> {
        let step = self.machine.step() + 1;
        self.inputs
            .get(self.inputs.partition_point(|input| input.step < step))
            .filter(|c| c.step == step)
    }

    /// The instant of the next step that has been played.
    pub(crate) fn next_instant(&self) -> Option<Time> {
        if self.machine.step() >= self.end.step {
            return None;
        }
        match self.next_input() {
            Some(input) => Some(input.at.max(self.machine.now())),
            None => self.machine.next_due(),
        }
    }

    /// Takes one step; false where it does not come out, as in a run it did.
    pub(crate) fn step(&mut self) -> bool {
        self.judged_step(None)
    }

    fn judged_step(&mut self, watch: Option<&mut Watch>) -> bool {
        let before = self.machine.step();
        match self.next_input().cloned() {
            Some(mut input) => {
                input.at = input.at.max(self.machine.now());
                self.machine.apply(&input, watch).is_ok()
            }
            None => {
                self.machine.advance(Time::END, 1, watch);
                self.machine.step() > before
            }
        }
    }

    /// Takes steps while there are some that come before an instant or are not beyond a number.
    fn pass(&mut self, before: Time, step: u64) {
        while let Some(next) = self.next_instant() {
            let is_there = next >= before && self.machine.step() >= step;
            if is_there || !self.step() {
                return;
            }
        }
    }
}

impl Run {
    /// The chart of what has been played after one place and up to another, around the playhead where
    /// that is among it; empty for a model without nodes. A bound by instants alone has step 0 or
    /// `u64::MAX`, one by steps alone [`Time::ZERO`] or [`Time::END`]. The run stays where it is. A
    /// chart holds at most [`STEPS`] steps, and says so where there are more.
    pub fn chart(&self, from: Playhead, until: Playhead) -> Chart {
        let here = self.playhead();
        // What does not fit is left out half before the playhead and half behind it.
        let holds_playhead = from.at <= here.at
            && here.at <= until.at
            && (from.step..=until.step).contains(&here.step);
        let last = self.reach.step.min(until.step);
        let least = here.step.saturating_sub(STEPS / 2).min(last.saturating_sub(STEPS));
        let least = if holds_playhead { least } else { 0 };
        let first = from.step.max(least);
        let is_early = |at: &dyn Machine| at.now() < from.at || at.step() <= first;
        let mut replay = self.replay_from(is_early);
        replay.pass(from.at, first);
        let here = replay.here();
        let is_late = here.step > from.step && here.at >= from.at;
        let mut chart = record(replay, until);
        chart.is_cut |= is_late;
        chart
    }

    /// Which rows of the state's outline the step under the playhead changed. The run stays where it
    /// is.
    pub fn changes(&self) -> Vec<Changed> {
        let after = self.machine.outline();
        let Some(before) = self.machine.step().checked_sub(1).filter(|_| !after.is_empty()) else {
            return Vec::new();
        };
        changes(self.replay_to(before).machine.outline(), after)
    }

    /// The machine after a step that has been played. The run stays where it is.
    pub fn machine_at(&self, step: u64) -> Box<dyn Machine> {
        self.replay_to(step).machine
    }

    /// The laws that the steps after this one have broken, up to the playhead. An earlier breach does not hide a
    /// later one, but a state that was wrong already does not count.
    pub fn broken_since(&self, step: u64) -> Vec<&'static str> {
        let (laws, mut replay) = (self.laws(), self.replay_to(step));
        let mut watch = Watch::new(&laws);
        replay.machine.judge(&mut watch);
        while replay.machine.step() < self.machine.step() && replay.judged_step(Some(&mut watch)) {}
        let is_new =
            |verdict: &Verdict| matches!(verdict, Verdict::Broken(breach) if breach.step > step);
        let verdicts = laws.iter().zip(replay.machine.verdicts(&watch));
        verdicts.filter(|(_, verdict)| is_new(verdict)).map(|(law, _)| law.name).collect()
    }

    fn replay_to(&self, step: u64) -> Replay<'_> {
        let mut replay = self.replay_from(|machine| machine.step() <= step);
        replay.pass(Time::ZERO, step);
        replay
    }

    /// A replay from the last checkpoint that is early enough.
    fn replay_from(&self, is_early: impl Fn(&dyn Machine) -> bool) -> Replay<'_> {
        let last = self.checkpoints.iter().rposition(|c| is_early(&*c.machine)).unwrap_or(0);
        let machine = self.or_bookmark(last, is_early).fork();
        Replay { machine, inputs: &self.recipe.inputs, end: self.reach }
    }
}

//! The actions that a preset still has to do. A press cuts a run's future, so they are scheduled again afterwards.

use super::Session;
use kernel::{Cue, Deed, Machine, Run, Time};

/// The preset's actions are looked for within so many steps of an ordinary model.
const STEPS_MAX: u64 = 200_000;
/// An action that is not possible at its instant waits for so many steps.
const STEPS_LATE: u64 = 64;

/// An action of a preset, in a form that does not depend on the steps before it.
pub(super) struct Scripted {
    at: Time,
    /// Whether the events of that same instant come first.
    is_after_events: bool,
    deed: Deed,
    /// The name of the message that it loses, duplicates or delays.
    message: Option<String>,
}

impl Scripted {
    /// A cue that is the machine's next step. One that dictates the order of events only makes sense in its own run.
    fn of(cue: &Cue, machine: &dyn Machine) -> Option<Scripted> {
        let offers = machine.offers();
        let (deed, message) = match cue.deed {
            Deed::Fire(_) => return None,
            Deed::Act(nth) => {
                (Deed::Say(offers.actions.get(nth as usize)?.text.as_str().into()), None)
            }
            Deed::Say(_) => (cue.deed.clone(), None),
            Deed::Drop(nth) | Deed::Copy(nth) | Deed::Delay(nth, _) => {
                (cue.deed.clone(), Some(offers.events.get(nth as usize)?.label.clone()))
            }
        };
        Some(Scripted { at: cue.at, is_after_events: machine.now() >= cue.at, deed, message })
    }

    /// Its deed in a run, if that is possible at the playhead.
    fn deed_in(&self, run: &Run) -> Option<Deed> {
        let Some(message) = &self.message else { return Some(self.deed.clone()) };
        let nth = run.offers().events.iter().position(|it| it.label == *message)? as u32;
        Some(match self.deed {
            Deed::Copy(_) => Deed::Copy(nth),
            Deed::Delay(_, span) => Deed::Delay(nth, span),
            _ => Deed::Drop(nth),
        })
    }

    /// Plays a run to its instant, and does it there or soon after. Returns its step.
    fn take(&self, run: &mut Run) -> Option<u64> {
        let events_until = self.at.as_micros().saturating_sub(u64::from(!self.is_after_events));
        run.advance(Time::from_micros(events_until).max(run.playhead().at), STEPS_MAX);
        run.wait(self.at);
        run.idle_until(self.at);
        for _ in 0..STEPS_LATE {
            if self.deed_in(run).is_some_and(|deed| run.take(deed).is_ok()) {
                return Some(run.playhead().step);
            }
            run.step().then_some(())?;
        }
        None
    }
}

impl Session {
    /// Whether this run has actions of a preset that were scheduled again.
    pub(super) fn is_rescheduled(&self) -> bool {
        self.rescheduled.0 == self.branch && !self.rescheduled.1.is_empty()
    }

    /// The preset's actions after the playhead.
    pub(super) fn scripted(&self) -> Vec<Scripted> {
        let is_presets = |cue: &Cue| {
            self.is_home || self.is_rescheduled() && self.rescheduled.1.contains(&cue.step)
        };
        let (here, cues) = (self.run.playhead().step, &self.run.recipe().cues);
        let horizon = here + STEPS_MAX / self.run.machine().step_cost();
        if !cues.iter().any(|cue| cue.step > here && is_presets(cue)) {
            return Vec::new();
        }
        let (mut scout, mut left) = (self.run.machine().fork(), Vec::new());
        for cue in cues.iter().filter(|cue| (here + 1..horizon).contains(&cue.step)) {
            scout.advance(Time::END, (cue.step - 1).saturating_sub(scout.step()), None);
            let cue = Cue { at: cue.at.max(scout.now()), ..cue.clone() };
            if is_presets(&cue) {
                let Some(scripted) = Scripted::of(&cue, &*scout) else { return Vec::new() };
                left.push(scripted);
            }
            if scout.apply(&cue, None).is_err() {
                break;
            }
        }
        left
    }

    /// Schedules them after the playhead, where the user has just acted.
    pub(super) fn reschedule(&mut self, left: &[Scripted]) {
        let (here, mut steps) = (self.run.playhead(), Vec::new());
        let mut last = here;
        for scripted in left {
            if let Some(step) = scripted.take(&mut self.run) {
                steps.push(step);
                last = self.run.playhead();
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

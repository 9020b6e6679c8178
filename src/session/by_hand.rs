//! Runs that wait for the user: their ordinary actions, and today's time.

use super::Session;
use kernel::machine::ActionOffer;
use kernel::{Recipe, Run, Time};

/// An ordinary action takes at most so many steps.
const STEPS: u64 = 64;

impl Session {
    /// The same session with a clock, which gives the milliseconds since 1970.
    pub fn with_clock(self, clock: fn() -> f64) -> Session {
        Session { clock: Some(clock), ..self }
    }

    /// Whether only the user causes anything in this run.
    pub fn is_by_hand(&self) -> bool {
        let is_scripted = self.is_home && !self.run.recipe().inputs.is_empty();
        self.starts_idle && !is_scripted && !self.is_rescheduled()
    }

    /// Whether nothing happens at the start of a run until a user acts.
    pub(super) fn starts_idle(&self, run: &Run) -> bool {
        let start = || self.entry.machine(run.recipe(), self.data.as_ref());
        match run.playhead().step {
            _ if self.entry.steps().is_none() => false,
            0 => self.entry.waits_for_user(run.machine()),
            _ => start().is_ok_and(|start| self.entry.waits_for_user(&*start)),
        }
    }

    /// Whether such a run has done all that the user has caused.
    pub fn is_waiting(&self) -> bool {
        self.is_by_hand() && self.is_at_rest()
    }

    /// The action of each ordinary button. By hand, a button also offers what is possible once the system has finished
    /// its work.
    pub(super) fn ordinary_actions(&self) -> Vec<Option<ActionOffer>> {
        if self.is_by_hand() {
            self.coming_ordinary_actions()
        } else {
            self.entry.ordinary_actions(self.run.machine())
        }
    }

    /// The action that each ordinary button has now, or else a little later.
    pub fn coming_ordinary_actions(&self) -> Vec<Option<ActionOffer>> {
        let mut offers = self.entry.ordinary_actions(self.present());
        if offers.contains(&None) {
            let mut scout = self.present().fork();
            for _ in 0..STEPS {
                if self.entry.waits_for_user(&*scout) {
                    break;
                }
                scout.advance(Time::END, 1, None);
            }
            for (offer, later) in offers.iter_mut().zip(self.entry.ordinary_actions(&*scout)) {
                *offer = offer.take().or(later);
            }
        }
        offers
    }

    /// The index of the parameter for today's time.
    fn today_param(&self) -> Option<usize> {
        self.entry.params.iter().position(|param| param.key == self.entry.play.today)
    }

    /// Sets that parameter by the clock.
    pub(super) fn date(&self, recipe: &mut Recipe) {
        if let (Some(nth), Some(clock)) = (self.today_param(), self.clock) {
            let (first, last) = self.entry.params[nth].range.bounds();
            recipe.params[nth] = ((clock() / 1e3) as i64).clamp(first, last);
        }
    }

    /// A recipe as a preset would have it: with that parameter at its default.
    pub(super) fn undated(&self, mut recipe: Recipe) -> Recipe {
        if let Some(nth) = self.today_param() {
            recipe.params[nth] = self.entry.params[nth].default;
        }
        recipe
    }

    /// Lets a dated run's time pass up to that of the clock.
    pub(super) fn catch_up(&mut self) {
        let (Some(nth), Some(clock)) = (self.today_param(), self.clock) else { return };
        let start_s = self.run.recipe().params[nth];
        if start_s != self.entry.params[nth].default {
            let passed_ms = (clock() as i64 - start_s * 1_000).max(0);
            self.run.idle_until(Time::from_micros(passed_ms as u64 * 1_000));
        }
    }
}

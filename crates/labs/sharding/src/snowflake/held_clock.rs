//! Clocks that stand still between two presses of the user.
//!
//! Seconds pass between two presses, and a clock's error is bounded. So a stopped clock would soon run on at the bound,
//! and a clock that was set back would catch up before the next request. In a run by hand, a worker therefore *holds* a
//! reading: a stopped clock until it is started, and a clock that was set back until the next request.

use super::clock::Reading;
use super::fact::ClockChange;
use super::model::Snowflake;
use super::setup::BEGINNING_MS;
use super::worker::{Stall, Worker};
use kernel::Time;

impl Worker {
    /// Whether only the user can make its clock run on.
    pub(super) fn is_stopped(&self) -> bool {
        self.held.0.is_some() && self.clock.is_frozen()
    }

    /// Whether it is stalled until then.
    pub(super) fn waits_for_user(&self) -> bool {
        self.is_stopped() && self.stall.is_some_and(|why| why != Stall::Recovering)
    }
}

impl Snowflake {
    /// What a worker's clock reads.
    pub(super) fn reading(&self, worker: &Worker, now: Time) -> Reading {
        worker.held.0.unwrap_or_else(|| worker.clock.reading(now, self.bound))
    }

    /// Decides what a worker holds after a change of its clock, which read `before`.
    pub(super) fn hold(
        &self,
        worker: &mut Worker,
        change: ClockChange,
        before: Reading,
        now: Time,
    ) {
        if !self.is_by_hand() {
            return;
        }
        let free = worker.clock.reading(now, self.bound);
        worker.held.0 = match change {
            ClockChange::Froze => Some(before),
            ClockChange::Jumped(by_us) if worker.clock.is_frozen() => {
                let reading = Time::from_micros(before.0.as_micros().saturating_add_signed(by_us));
                Some(Reading(reading.min(now + self.bound * 2)))
            }
            ClockChange::Stepped(_) if worker.clock.is_frozen() => Some(free),
            ClockChange::Jumped(by_us) | ClockChange::Stepped(by_us)
                if by_us < 0 || worker.held.0.is_some() =>
            {
                self.reading_at_last_id(worker, now)
            }
            _ => None,
        };
        // The last id may have been dropped as too old for any running clock.
        let held = worker.held.0.map(|held| self.tick_of(held));
        let last = worker.past.0.memory.filter(|id| held.is_some_and(|held| id.at >= held));
        (worker.last, worker.top) = (worker.last.or(last), worker.top.max(last));
    }

    /// What the clock would have read at the last id with its present error, if that is behind that id. Only a run that
    /// begins today follows the user's clock. In any other, no time passes between presses.
    fn reading_at_last_id(&self, worker: &Worker, now: Time) -> Option<Reading> {
        let last = worker.past.0.memory.filter(|_| self.start_ms != BEGINNING_MS)?;
        let right = (worker.past.0.made_at + self.bound).as_micros();
        let reading = right.saturating_add_signed(worker.clock.error_us(now, self.bound));
        Some(Reading(Time::from_micros(reading))).filter(|reading| *reading < last.at)
    }

    /// The first tick that a worker's clock can come to hold.
    pub(super) fn first_holdable(&self, worker: &Worker, now: Time) -> Reading {
        let since = worker.past.0.memory.map_or(now, |_| worker.past.0.made_at);
        self.tick_of(Reading(since).min(self.reading(worker, now)))
    }
}

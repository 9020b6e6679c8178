//! The state of a worker.

use super::clock::{Clock, Reading};
use kernel::{Aside, Time};
use std::collections::VecDeque;

/// Tick and sequence of an id.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub struct Stamp {
    /// Where its tick begins on the clocks.
    pub at: Reading,
    /// Its sequence.
    pub sequence: u16,
}

/// Why a worker makes no ids although requests wait.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub enum Stall {
    /// The sequence of the tick is exhausted.
    Exhausted,
    /// The clock is behind the last id.
    Behind,
    /// It came back from a crash and waits a tick.
    Recovering,
}

/// A worker.
///
/// Invariants, unless a mistake is switched on (King, “Announcing Snowflake”, 2010, and the section “System Clock
/// Dependency” of Snowflake's README):
///
/// - No two workers have the same `number`.
/// - Each new id is greater than `last`. While the clock is behind it, the worker refuses, waits or borrows ticks.
/// - So no id is made twice, provided that a restart does not forget an id whose tick the clock can reach again.
#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub struct Worker {
    /// Its worker id.
    pub number: u8,
    /// Its clock.
    pub clock: Clock,
    /// The reading at which that clock stands in a run by hand: see [`super::held_clock`]. A search of such a run has
    /// no requests, so equality and hash can ignore it.
    pub held: Aside<Option<Reading>>,
    /// Whether it is up.
    pub is_up: bool,
    /// The last id that it remembers; `None` also where that is so long ago that no clock comes back
    /// to it.
    pub last: Option<Stamp>,
    /// The greatest id that it has made, remembered or not; `None` as above.
    pub top: Option<Stamp>,
    /// It makes no ids before this, by true time.
    pub not_before: Option<Time>,
    /// How many requests wait.
    pub waiting: u16,
    /// Why they wait, where any do.
    pub stall: Option<Stall>,
    /// History, which equality and hash ignore.
    pub past: Aside<WorkerHistory>,
}

/// A worker's history, for pictures and measurements.
#[derive(Clone, Debug, Default)]
pub struct WorkerHistory {
    /// The arrival times of the waiting requests, oldest first.
    pub since: VecDeque<Time>,
    /// When the stall began.
    pub stalled: Time,
    /// Why its latest stall began.
    pub cause: Option<Stall>,
    /// When it made its last id, by true time.
    pub made_at: Time,
    /// The id that it made last.
    pub id: Option<u64>,
    /// The last id that it remembers, however long ago that was.
    pub memory: Option<Stamp>,
    /// How many ids it has made.
    pub made: u64,
}

impl Worker {
    /// A worker that has just been started.
    pub fn new(number: u8, clock: Clock) -> Worker {
        Worker {
            number,
            clock,
            held: Aside(None),
            is_up: true,
            last: None,
            top: None,
            not_before: None,
            waiting: 0,
            stall: None,
            past: Aside::default(),
        }
    }
}

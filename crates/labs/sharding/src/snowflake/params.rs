//! Every scalar parameter, once, and the model that they make.

use super::clock::DRIFT_PERMILLE_MAX;
use super::layout::{LAYOUTS, Layout};
use super::model::LOAD_MAX;
use super::rule::Policy;
use super::setup::{BEGINNING_MS, Restart, Snowflake};
use kernel::{Param, Range, Span};

/// A year, in milliseconds.
const YEAR_MS: u64 = 31_556_952_000;
/// A run begins from 2026 to 2100, in seconds since 1970.
const FIRST_START_S: i64 = (BEGINNING_MS / 1_000) as i64;
const LAST_START_S: i64 = 4_102_444_800;

kernel::params! {
    /// The values of the parameters, in the order of the link.
    struct Values {
        /// How the 64 bits of an id are divided. “prototype” has 41 + 5 + 12 bits and counts from
        /// 1970; the bits of “your own” are set under “More”.
        major layout: u32 = 0,
            Range::Choice(&["own", "prototype", "twitter", "discord", "instagram", "sonyflake"]),
            "layout",
            labels: &["your own", "prototype", "Twitter", "Discord", "Instagram", "Sonyflake"];
        /// How many workers there are. A worker is a server that makes ids.
        major workers: u8 = 3, Range::Linear(1, 4), "workers";
        /// What a worker does while its clock is behind its last id. It refuses requests, lets them
        /// wait, or borrows ticks from the future. Reset is a mistake: it begins the sequence
        /// again.
        major policy: u32 = 0, Range::Choice(&["refuse", "wait", "borrow", "reset"]),
            "clock goes back",
            labels: &["refuse requests", "wait", "borrow ticks", "reset the sequence"];
        /// How many ids clients request from all workers together, on average.
        major load: u32 = 9, Range::Log(1, LOAD_MAX as i64), "load", "ids a second";
        /// How far each worker’s clock is ahead of the clock of the worker before it, at the start.
        major skew: i64 = 0, Range::Linear(-1_000, 1_000), "clock skew", "ms";
        /// Whether each worker has its own worker id, or the first two have the same one by mistake.
        minor numbers: bool = 0, Range::Choice(&["own", "alike"]), "worker ids",
            labels: &["all different", "two are the same"];
        /// By how many thousandths the clock of worker B runs too fast. A negative number makes it
        /// slow. Real clocks are wrong by some hundredths of a thousandth.
        minor drift: i64 = 0,
            Range::Linear(-(DRIFT_PERMILLE_MAX as i64), DRIFT_PERMILLE_MAX as i64),
            "drift of clock B", "‰";
        /// How many ticks ahead of its clock a worker may go when it borrows.
        minor lent: u64 = 4, Range::Linear(1, 100), "borrowed ticks", "ticks";
        /// How many requests may wait at a worker. It rejects any more.
        minor room: u16 = 8, Range::Linear(0, 64), "queue limit", "requests";
        /// What a worker does when it restarts. It has forgotten its last id and begins at once, or
        /// it waits one tick first, or it reads the id from disk.
        minor restart: u32 = 0, Range::Choice(&["forgets", "waits-a-tick", "remembers"]),
            "after a crash",
            labels: &["forgets its last id", "waits one tick", "remembers its last id"];
        /// How many bits the timestamp has in the layout “your own”.
        minor time_bits: u32 = 41, Range::Linear(4, 48), "timestamp", "bits";
        /// How many bits the worker id has in the layout “your own”.
        minor worker_bits: u32 = 2, Range::Linear(0, 16), "worker id", "bits";
        /// How many bits the sequence has in the layout “your own”.
        minor sequence_bits: u32 = 2, Range::Linear(0, 16), "sequence", "bits";
        /// How long a tick lasts in the layout “your own”.
        minor tick: u64 = 250, Range::Log(1, 1_000), "tick", "ms";
        /// How long before the run the layout “your own” begins to count the time. With 0 it begins just
        /// before the run.
        minor epoch: u64 = 0, Range::Linear(0, 50), "epoch", "years back";
        /// Whether the model checker may move clocks only as often as its budget allows, or any number of
        /// times.
        minor moves: bool = 0, Range::Choice(&["counted", "freely"]), "model checker moves clocks",
            labels: &["within the budget", "any number of times"];
        /// No clock is ever further from true time than this, rounded up to whole ticks.
        minor clock_bound: u64 = 1_000, Range::Log(1, 2_000), "clocks are off at most", "ms";
        /// Whether simulated clients request ids. Without them, only you do.
        minor clients: bool = 1, Range::Switch, "simulated clients";
        /// When the run begins by true time. The preset “Make ids by hand” sets it to today’s time.
        minor start: u64 = FIRST_START_S, Range::Linear(FIRST_START_S, LAST_START_S), "the run begins",
            "s since 1970";
    }
}

pub(super) const PARAMS: &[Param] = Values::PARAMS;

/// The model that these values make.
///
/// # Errors
/// When they do not go together; the sentence says which, and what would.
pub(super) fn build(params: &[i64]) -> Result<Snowflake, String> {
    let values = Values::try_read(params)?;
    let start_ms = values.start.saturating_mul(1_000);
    let layout = match LAYOUTS.get((values.layout as usize).wrapping_sub(1)) {
        Some(layout) => *layout,
        None => {
            let bits = (values.time_bits, values.worker_bits, values.sequence_bits);
            custom_layout(bits, values.tick, (values.epoch, values.clock_bound), start_ms)?
        }
    };
    let workers = values.workers;
    if layout.workers() < u64::from(workers) {
        let most = layout.workers();
        return Err(format!(
            "{workers} workers need {workers} worker ids, and this layout has {most}: take fewer \
             workers, or give the worker id more bits"
        ));
    }
    let policies =
        [Policy::Refuse, Policy::Wait, Policy::Borrow { ahead: values.lent }, Policy::Reset];
    Ok(Snowflake {
        layout,
        start_ms,
        workers,
        policy: policies[(values.policy as usize).min(3)],
        load: if values.clients { values.load } else { 0 },
        room: values.room,
        is_alike: values.numbers,
        moves_freely: values.moves,
        skew_ms: values.skew as i32,
        drift_permille: values.drift as i16,
        restart: Restart::ALL[(values.restart as usize).min(2)],
        bound: Span::millis(values.clock_bound.div_ceil(layout.tick_ms) * layout.tick_ms),
    })
}

/// The layout “your own”. Its epoch is chosen so that a tick begins when the run begins.
fn custom_layout(
    (time, worker, sequence): (u32, u32, u32),
    tick_ms: u64,
    (years, bound_ms): (u64, u64),
    start_ms: u64,
) -> Result<Layout, String> {
    let back_ms = years * YEAR_MS + bound_ms;
    let epoch_ms = start_ms.saturating_sub(back_ms.div_ceil(tick_ms.max(1)) * tick_ms);
    // The parameters allow at most 48 bits, so the casts lose nothing.
    let bits = (time as u8, worker as u8, sequence as u8);
    let layout = Layout::own(bits, epoch_ms, tick_ms).map_err(|why| why.to_string())?;
    let left_ms = layout.spent_ms().saturating_sub(u128::from(start_ms));
    if left_ms == 0 {
        return Err(format!(
            "{time} bits of time have run out before the run begins: take more bits, a longer tick \
             or a later epoch"
        ));
    }
    Ok(layout)
}

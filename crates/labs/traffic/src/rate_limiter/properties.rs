//! The bound that each algorithm keeps, and what these bounds still allow. Only observers are asked.

use super::messages::{Fact, amount};
use super::observer::Observer;
use super::params::RateLimiter;
use super::state::State;
use crate::limits::Algorithm::{
    self, FixedWindow, LeakyBucket, SlidingCounter, SlidingLog, TokenBucket,
};
use crate::limits::{Decision, REQUEST};
use kernel::Law;
use kernel::law::Holds;

pub const TOKENS: &str = "A token bucket passes at most size + rate × time";
pub const LEAKY: &str = "A leaky bucket keeps to its rate and its settings";
pub const FIXED: &str = "A fixed window passes at most the limit per reset";
pub const LOG: &str = "A sliding log never passes more than the limit";
pub const COUNTER: &str = "A sliding counter passes under twice the limit";
pub const TWICE: &str = "Twice the limit passes a fixed window";
pub const SAVED_UP: &str = "More than the limit passes a token bucket";
pub const MISJUDGED: &str = "More than the limit passes a sliding counter";
pub const DELAYED: &str = "A request is delayed";
pub const REFUSED: &str = "A request is refused";
pub const EXCEEDED: &str = "More than the limit passes in a window’s length";

/// nginx cuts each delay to whole milliseconds, so two passes can be this much too close.
const ROUNDING_US: u64 = 1_000;

pub const LAWS: &[Law<RateLimiter>] = &[
    Law::always(TOKENS, |lab, state, _| keeps_bound(lab, state, TokenBucket)),
    Law::always(LEAKY, |lab, state, _| keeps_bound(lab, state, LeakyBucket)),
    Law::always(FIXED, |lab, state, _| keeps_bound(lab, state, FixedWindow)),
    Law::always(LOG, |lab, state, _| keeps_bound(lab, state, SlidingLog)),
    Law::always(COUNTER, |lab, state, _| keeps_bound(lab, state, SlidingCounter)),
    Law::sometimes(TWICE, |lab, state, _| seen(recent(state, FixedWindow) >= 2 * lab.limit)),
    Law::sometimes(SAVED_UP, |lab, state, _| seen(recent(state, TokenBucket) > lab.limit)),
    Law::sometimes(MISJUDGED, |lab, state, _| seen(recent(state, SlidingCounter) > lab.limit)),
    Law::sometimes_told(DELAYED, |_, _, facts| {
        seen(decisions(facts).any(|it| matches!(it, Decision::Delay(_))))
    }),
    Law::sometimes_told(REFUSED, |_, _, facts| {
        seen(decisions(facts).any(|it| it == Decision::Refuse))
    }),
    Law::sometimes(EXCEEDED, |lab, state, _| {
        seen(lab.algorithms().iter().any(|it| recent(state, *it) > lab.limit))
    }),
];

const WITHIN: &str = "within the length of one window";

pub fn concerns(lab: &RateLimiter, law: &str) -> bool {
    match law {
        TOKENS | SAVED_UP => lab.has(TokenBucket),
        LEAKY | DELAYED => lab.has(LeakyBucket),
        FIXED | TWICE => lab.has(FixedWindow),
        LOG => lab.has(SlidingLog),
        COUNTER | MISJUDGED => lab.has(SlidingCounter),
        _ => true,
    }
}

pub(super) fn keeps_bound(lab: &RateLimiter, state: &State, algorithm: Algorithm) -> Holds {
    match algorithm {
        TokenBucket => keeps_rate(lab, state, algorithm, lab.tokens, 0),
        LeakyBucket => keeps_rate(lab, state, algorithm, 1 + lab.rule().delay, ROUNDING_US),
        FixedWindow => {
            let passes = observer(state, algorithm).map_or(0, |it| it.since_edge(&lab.rule()));
            at_most(lab, passes, lab.limit, "since the window’s edge")
        }
        SlidingLog => at_most(lab, recent(state, algorithm), lab.limit, WITHIN),
        SlidingCounter => at_most(lab, recent(state, algorithm), 2 * lab.limit - 1, WITHIN),
    }
}

fn observer(state: &State, algorithm: Algorithm) -> Option<&Observer> {
    state.lane(algorithm).map(|lane| &lane.observer)
}

fn recent(state: &State, algorithm: Algorithm) -> u64 {
    observer(state, algorithm).map_or(0, Observer::in_sliding_window)
}

fn keeps_rate(
    lab: &RateLimiter,
    state: &State,
    algorithm: Algorithm,
    size: u64,
    slack_us: u64,
) -> Holds {
    let (lead, window) =
        (observer(state, algorithm).map_or(0, |it| it.lead), lab.rule().window.as_micros());
    if lead <= size * window + slack_us * lab.limit {
        return Ok(());
    }
    let lead = amount((lead * REQUEST).div_ceil(window * 100) * 100);
    Err(format!("{lead} more requests passed than rate × time, and the bucket allows {size} more")
        .into())
}

fn at_most(lab: &RateLimiter, passes: u64, bound: u64, when: &str) -> Holds {
    if passes <= bound {
        return Ok(());
    }
    Err(format!("{passes} requests passed {when}, and the limit is {}", lab.limit).into())
}

fn decisions(facts: &[Fact]) -> impl Iterator<Item = Decision> {
    let of = |fact: &Fact| {
        if let Fact::Judged { decisions, .. } = fact { Some(*decisions) } else { None }
    };
    facts.iter().filter_map(of).flatten().flatten()
}

fn seen(is_so: bool) -> Holds {
    is_so.then_some(()).ok_or("not yet".into())
}

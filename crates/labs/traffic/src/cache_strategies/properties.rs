//! What must hold, and what must be seen.

use super::messages::Fact;
use super::params::{CacheStrategies, Settings};
use super::state::State;
use crate::caching::{Protection, Strategy};
use kernel::{Holds, Law, Time};
use lab_kit::check::{never, seen};

pub const AGREES: &str = "At rest, the cache agrees with the database";
pub const KEPT: &str = "No acknowledged write is lost";
pub const ONE_FETCH: &str = "A key has one fetch at a time";
pub const FRESH: &str = "No hit is older than the TTL";
pub const COHERENT: &str = "All processors’ caches agree";
pub const HIT: &str = "A read hits";
pub const WAITS: &str = "A read waits for another fetch";
pub const REFUSED: &str = "A lease keeps a fetched value out";
pub const EVICTED: &str = "A key is evicted";
pub const REFRESHED: &str = "A hit starts a refresh";
pub const SHARED: &str = "Two processors cache the value";
pub const STALE: &str = "A hit serves a value that a write has replaced";

pub const LAWS: &[Law<CacheStrategies>] = &[
    Law::at_rest(AGREES, |model, state, _| agrees(model, state)),
    Law::always(KEPT, |model, state, _| kept(model, state)),
    Law::always_told(ONE_FETCH, |model, _, facts| {
        never(model, facts, |it| matches!(it, Fact::Fetches { at_once: 2.., .. }))
    }),
    Law::always_told(FRESH, |model, _, facts| {
        never(model, facts, |it| matches!(it, Fact::TooOld { .. }))
    }),
    Law::always(COHERENT, |_, state, _| coherent(state)),
    Law::sometimes_told(HIT, |_, _, facts| told(facts, |it| matches!(it, Fact::Hit { .. }))),
    Law::sometimes_told(WAITS, |_, _, facts| told(facts, |it| matches!(it, Fact::Waits { .. }))),
    Law::sometimes_told(REFUSED, |model: &CacheStrategies, _, facts| {
        told(facts, |it| matches!(it, Fact::Refused { .. }))
            .and(seen(concerns(&model.settings, REFUSED)))
    }),
    Law::sometimes_told(EVICTED, |_, _, facts| {
        told(facts, |it| matches!(it, Fact::Evicted { .. }))
    }),
    Law::sometimes_told(REFRESHED, |_, _, facts| {
        told(facts, |it| matches!(it, Fact::Refreshes { .. }))
    }),
    Law::sometimes(SHARED, |_, state, _| shared(state)),
    Law::sometimes_told(STALE, |_, state, facts| stale(state, facts)),
];

fn told(facts: &[Fact], is_it: fn(&Fact) -> bool) -> Holds {
    seen(facts.iter().any(is_it))
}

/// The observer asks at the end of time, when every entry with a TTL has expired.
fn agrees(model: &CacheStrategies, state: &State) -> Holds {
    let differing = |key| Some((key, model.differing(state, key, Time::END)?));
    let Some((key, cached)) = model.keys().find_map(differing) else { return Ok(()) };
    let [cached, stored] = [cached, state.database[key.at()]].map(|it| state.log.0.value(key, it));
    Err(format!("the cache serves {key} {cached}, and the database has {stored}").into())
}

fn kept(model: &CacheStrategies, state: &State) -> Holds {
    if state.observer.lost == 0 && !model.keys().any(|key| model.is_missing(state, key)) {
        return Ok(());
    }
    Err("an acknowledged write is neither in the database nor in a cache".into())
}

/// Until a write is acknowledged, a read may still get the value before it.
fn stale(state: &State, facts: &[Fact]) -> Holds {
    seen(facts.iter().any(|fact| {
        matches!(*fact, Fact::Hit { key, version }
            if version < state.database[key.at()].min(state.observer.records[key.at()].acknowledged))
    }))
}

fn coherent(state: &State) -> Holds {
    match &state.lamport {
        Some(memory) if !memory.is_coherent() => {
            Err("one cache has v1, and the other has v2".into())
        }
        _ => Ok(()),
    }
}

fn shared(state: &State) -> Holds {
    let processors = state.lamport.iter().flat_map(|memory| &memory.processors);
    seen(processors.filter(|it| it.cache.is_some()).count() > 1)
}

/// Whether a law is about anything under these settings.
pub fn concerns(settings: &Settings, law: &str) -> bool {
    match law {
        COHERENT | SHARED => settings.processors > 0,
        _ if settings.processors > 0 => false,
        AGREES => settings.ttl == 0,
        FRESH => settings.ttl > 0,
        WAITS => settings.protection != Protection::None,
        REFUSED => settings.protection == Protection::Lease,
        EVICTED => settings.keys > settings.slots,
        REFRESHED => settings.strategy == Strategy::RefreshAhead && settings.ttl > 0,
        _ => true,
    }
}

//! What must hold, and what must be seen.

use super::messages::{Event, Fact};
use super::observer::Record;
use super::params::MessageQueue;
use super::state::{State, Worker};
use kernel::{Bag, Holds, Law};

pub const KEPT: &str = "No accepted message is lost";
pub const ONCE: &str = "No message is charged twice";
pub const ORDERED: &str = "Each key keeps its order, dead letters aside";
pub const ENDS: &str = "No poison message returns for ever";
pub const PASS: &str = "Poison stops no queued message of another key";
pub const AGAIN: &str = "A message is delivered again";
pub const IGNORED: &str = "A duplicate is ignored";
pub const DEAD: &str = "A healthy message becomes a dead letter";
pub const REMOVED: &str = "A poison message becomes a dead letter";
pub const FULL: &str = "The producer waits for room";
pub const RETRIED: &str = "No healthy payment is given up after one delivery";

pub const LAWS: &[Law<MessageQueue>] = &[
    Law::always_told(KEPT, |_, _, facts| never(facts, |it| matches!(it, Fact::Gone { .. }))),
    Law::always_told(ONCE, |_, _, facts| never(facts, |it| matches!(it, Fact::Twice { .. }))),
    Law::always_told(ORDERED, |_, _, facts| never(facts, |it| matches!(it, Fact::Late { .. }))),
    Law::always(ENDS, poison_ends),
    Law::always(PASS, others_pass),
    Law::sometimes_told(AGAIN, |_, _, facts| {
        seen(facts, |it| matches!(it, Fact::Redelivered { .. }))
    }),
    Law::sometimes_told(IGNORED, |_, _, facts| {
        seen(facts, |it| matches!(it, Fact::Ignored { .. }))
    }),
    Law::sometimes_told(DEAD, |_, _, facts| {
        seen(facts, |it| matches!(it, Fact::Dead { message, .. } if !message.is_poison))
    }),
    Law::sometimes_told(REMOVED, |_, _, facts| {
        seen(facts, |it| matches!(it, Fact::Dead { message, .. } if message.is_poison))
    }),
    Law::sometimes_told(FULL, |_, _, facts| seen(facts, |it| matches!(it, Fact::Full { .. }))),
    Law::always_told(RETRIED, |_, _, facts| {
        never(facts, |it| matches!(it, Fact::Abandoned { .. }))
    }),
    Law::sometimes_told("A payment is charged", |_, _, facts| {
        seen(facts, |it| matches!(it, Fact::Charged { .. }))
    }),
];

fn never(facts: &[Fact], is_wrong: fn(&Fact) -> bool) -> Holds {
    facts.iter().find(|fact| is_wrong(fact)).map_or(Ok(()), |fact| Err(fact.words().into()))
}

fn seen(facts: &[Fact], is_it: fn(&Fact) -> bool) -> Holds {
    if facts.iter().any(is_it) { Ok(()) } else { Err("not yet".into()) }
}

/// “For ever” is more often than the limit on receives: nothing else would end the deliveries.
fn poison_ends(model: &MessageQueue, state: &State, _: &Bag<'_, Event>) -> Holds {
    let is_endless = |it: &&Record| it.message.is_poison && it.deliveries > model.max_receives;
    match state.observer.open.iter().find(is_endless) {
        Some(Record { message, deliveries, .. }) => Err(format!(
            "the poison message {message} is delivered {deliveries} times, and nothing ends that"
        )
        .into()),
        None => Ok(()),
    }
}

/// A message is stopped if it waits behind the poison, though a worker is idle and no delivery is on its way.
fn others_pass(_: &MessageQueue, state: &State, scheduled: &Bag<'_, Event>) -> Holds {
    if !state.workers.contains(&Worker::Idle) || scheduled.iter().any(|it| *it == Event::Deliver) {
        return Ok(());
    }
    let open = &state.observer.open;
    let is_failing = |it: &Record| it.message.is_poison && it.deliveries > 0 && !it.is_dead;
    for (at, poison) in open.iter().enumerate().filter(|(_, it)| is_failing(it)) {
        let is_stopped = |it: &&Record| {
            it.lane == poison.lane && it.message.key != poison.message.key && it.deliveries == 0
        };
        if let Some(Record { message, .. }) = open[at..].iter().find(is_stopped) {
            let poison = poison.message;
            return Err(format!(
                "{message} waits behind the poison message {poison}, though a worker is idle"
            )
            .into());
        }
    }
    Ok(())
}

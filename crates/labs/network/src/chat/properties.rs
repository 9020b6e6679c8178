//! What a chat guarantees: to the model, and to the judge of a real session.

use kernel::{Bag, Holds, Law};

use super::fact::Fact;
use super::messages::Event;
use super::model::Chat;
use super::state::{Name, PersonId, State};
use super::words::{person, short_name};

/// Two members never receive two messages in different orders.
pub const SAME_ORDER: &str = "Everyone in a room sees messages in the same order";
/// However often a message is sent, it is shown once.
pub const NO_DOUBLE: &str = "Nobody sees a message twice";
/// Once its author has been told that a message is stored, it stays.
pub const NO_LOSS: &str = "No acknowledged message is lost";
/// A client that reconnects receives everything that it missed, or is told that something is
/// missing.
pub const NO_GAP: &str = "No reconnect skips a message without a warning";
/// When no message is on its way any more, nobody lacks a message.
pub const ALL_HEARD: &str = "In the end everyone has seen every stored message";

/// Only in the model: a journal is about one room.
pub const WITHIN: &str = "Nobody sees a message from another room";

/// Only in the model: a message that nobody has stored is still with its author or on a server, acknowledged or not.
pub const NOTHING_LOST: &str = "No message is lost";

/// The properties of one room, in the order in which the page lists them.
pub const PROMISES: [&str; 5] = [SAME_ORDER, NO_DOUBLE, NO_LOSS, NO_GAP, ALL_HEARD];

pub(super) const RECOGNISED: &str = "A server recognises a duplicate";

pub(super) const LAWS: &[Law<Chat>] = &[
    Law::always_told(SAME_ORDER, same_order),
    Law::always_told(NO_DOUBLE, no_double),
    Law::always(NO_LOSS, no_loss),
    Law::always_told(NO_GAP, no_gap),
    Law::at_rest(ALL_HEARD, all_delivered),
    Law::always_told(WITHIN, within),
    Law::at_rest("In the end no client waits for an acknowledgement", nobody_waits),
    Law::sometimes_told("Everyone sees a message from another person", |_, state: &State, _| {
        seen(state.everybody().all(|who| state.person(who).seen.iter().any(|s| s.name.0 != who)))
    }),
    Law::sometimes_told("Every room has a stored message", |_, state: &State, _| {
        seen(state.logs.iter().all(|log| log.tail().seq > 0))
    }),
    Law::sometimes_told("A client reconnects and receives missed messages", |_, _, facts| {
        seen(facts.iter().any(|fact| matches!(fact, Fact::Resumed { missed: 1.., .. })))
    }),
    Law::sometimes_told(RECOGNISED, |_, _, facts| {
        seen(facts.iter().any(|fact| matches!(fact, Fact::Recognised(..))))
    }),
    Law::sometimes_told(
        "A server crashes after a message was delivered",
        |_, state: &State, facts| {
            let crashed = facts.iter().any(|fact| matches!(fact, Fact::Crashed(_)));
            seen(crashed && state.people.iter().any(|person| !person.seen.is_empty()))
        },
    ),
    Law::always_told(NOTHING_LOST, nothing_lost),
    Law::sometimes_told("An author gets an acknowledgement", |_, _, facts| {
        seen(facts.iter().any(|fact| matches!(fact, Fact::Acknowledged(_))))
    }),
];

fn seen(is_seen: bool) -> Holds {
    if is_seen { Ok(()) } else { Err("not yet".into()) }
}

/// The messages that people have just received.
fn deliveries(facts: &[Fact]) -> impl Iterator<Item = (PersonId, Name, bool)> {
    facts.iter().filter_map(|fact| match fact {
        Fact::Heard { who, name, is_double, .. } => Some((*who, *name, *is_double)),
        _ => None,
    })
}

fn same_order(_: &Chat, state: &State, facts: &[Fact]) -> Holds {
    for (who, name, _) in deliveries(facts).filter(|delivery| !delivery.2) {
        let others = state.everybody().filter(|other| *other != who);
        for other in others.filter(|other| state.has_received(*other, name)) {
            let mut later = state.received(other).take_while(|seen| *seen != name);
            let is_swapped = |seen: &Name| {
                comes_before(state, who, *seen, name) && comes_before(state, other, name, *seen)
            };
            if let Some(swapped) = later.find(is_swapped) {
                let (one, two) = (person(who), person(other));
                let (first, second) = (short_name(swapped), short_name(name));
                return Err(format!(
                    "{one} sees {first} before {second}, {two} sees {second} first"
                )
                .into());
            }
        }
    }
    Ok(())
}

/// Whether a person has received one message before any copy of another.
fn comes_before(state: &State, who: PersonId, first: Name, second: Name) -> bool {
    let both = state.received(who).filter(|seen| [first, second].contains(seen));
    state.has_received(who, first) && both.last() == Some(first)
}

fn no_double(_: &Chat, _: &State, facts: &[Fact]) -> Holds {
    match deliveries(facts).find(|delivery| delivery.2) {
        Some((who, name, _)) => {
            Err(format!("{} sees {} twice", person(who), short_name(name)).into())
        }
        None => Ok(()),
    }
}

fn within(_: &Chat, state: &State, facts: &[Fact]) -> Holds {
    let is_other_room =
        |who: PersonId, name: Name| state.person(who).room != state.person(name.0).room;
    match deliveries(facts).find(|(who, name, _)| is_other_room(*who, *name)) {
        Some((who, name, _)) => {
            let text = format!(
                "{} sees {}, which was sent in another room",
                person(who),
                short_name(name)
            );
            Err(text.into())
        }
        None => Ok(()),
    }
}

fn no_loss(_: &Chat, state: &State, _: &Bag<'_, Event>) -> Holds {
    match state.notes.0.history.unstored.iter().find(|name| !state.waits(**name)) {
        Some(name) => {
            let author = person(name.0);
            Err(format!(
                "the server acknowledged {} to {author} and then lost it",
                short_name(*name)
            )
            .into())
        }
        None => Ok(()),
    }
}

fn nothing_lost(_: &Chat, _: &State, facts: &[Fact]) -> Holds {
    facts.iter().try_for_each(|fact| match *fact {
        Fact::Lost(name) => {
            let (name, author) = (short_name(name), person(name.0));
            Err(format!("{name} is not stored, and {author}’s client has dropped it").into())
        }
        _ => Ok(()),
    })
}

fn no_gap(_: &Chat, _: &State, facts: &[Fact]) -> Holds {
    for fact in facts {
        if let Fact::Resumed { who, lacks: Some(name), .. } = fact {
            let text = format!(
                "{} reconnects and is not told that {} is missing",
                person(*who),
                short_name(*name)
            );
            return Err(text.into());
        }
    }
    Ok(())
}

fn all_delivered(_: &Chat, state: &State, _: &Bag<'_, Event>) -> Holds {
    for who in state.everybody() {
        if let Some(name) = state.lacks(who, state.log(who).tail().seq) {
            return Err(format!("{} never sees {}", person(who), short_name(name)).into());
        }
    }
    match state.notes.0.history.unstored.first() {
        Some(name) => {
            Err(format!("the server acknowledged {}, but never stored it", short_name(*name))
                .into())
        }
        None => Ok(()),
    }
}

fn nobody_waits(_: &Chat, state: &State, _: &Bag<'_, Event>) -> Holds {
    for who in state.everybody() {
        if let Some(pending) = state.person(who).member.pending().next() {
            let name = short_name((who, pending.said.nth));
            return Err(format!("{} never gets an answer about {name}", person(who)).into());
        }
    }
    Ok(())
}

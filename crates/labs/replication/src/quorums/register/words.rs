//! The store's facts and messages in the words of one number. The store's own words speak of a cart.

use super::{Session, version};
use crate::quorums::messages::{Fact, Message, Node};

impl Session {
    /// A version by its value: “x = 5”.
    pub(super) fn written(&self, version: u8) -> String {
        self.value(version).map_or("no value".to_owned(), |value| format!("x = {value}"))
    }

    /// The words with the value of the version that they name, if they name one by its number.
    pub(super) fn reword(&self, words: &str) -> Option<String> {
        let (before, rest) = words.split_once("version ")?;
        let after = rest.trim_start_matches(|sign: char| sign.is_ascii_digit());
        let value = self.value(rest.strip_suffix(after)?.parse().ok()?)?;
        Some(format!("{before}x = {value}{after}"))
    }
}

/// A version by its number. Facts and messages have no value, so [`Session::reword`] puts it in this place.
pub(super) fn numbered(version: u8) -> String {
    if version == 0 { "no value".to_owned() } else { format!("version {version}") }
}

/// “s1, s2 and s3”.
pub(super) fn names(replicas: &[Node]) -> String {
    let names = Vec::from_iter(replicas.iter().map(Node::to_string));
    match &names[..] {
        [first @ .., last] if !first.is_empty() => format!("{} and {last}", first.join(", ")),
        _ => names.concat(),
    }
}

pub(super) fn message(message: &Message, name: &dyn Fn(u8) -> String) -> String {
    match message {
        Message::Stored { .. } => "stored".to_owned(),
        Message::Get { .. } => "get x".to_owned(),
        Message::Put { versions }
        | Message::Hint { versions, .. }
        | Message::Got { versions, .. } => name(version(versions)),
    }
}

pub(super) fn fact(fact: &Fact) -> String {
    let (at, verb, versions) = match fact {
        Fact::Wrote { at, versions } => (at, "began to write", versions),
        Fact::Stored { at, versions } => (at, "stored", versions),
        Fact::Ignored { at, versions } => (at, "has a later copy, and ignored", versions),
        Fact::Acknowledged { at, versions } => (at, "has a write quorum for", versions),
        Fact::Replied { at, versions } => (at, "replied with", versions),
        Fact::Returned { at, versions, .. } => (at, "has a read quorum, and returns", versions),
        Fact::Stale { .. } => return "the read missed an acknowledged write".to_owned(),
        Fact::WentBack { .. } => {
            return "the read returned an older version than the read before it".to_owned();
        }
        Fact::Dropped { from, to, message: lost } => {
            return format!("“{}” from {from} did not reach {to}", message(lost, &numbered));
        }
        _ => return fact.words(),
    };
    format!("{at} {verb} {}", numbered(version(versions)))
}

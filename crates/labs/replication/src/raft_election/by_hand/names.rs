//! The user's texts in the log and the diagrams.
//!
//! A fact or a message has no text, and its letter repeats after 26 writes. So its words name a write by its number,
//! as `#27`, and [`Client::reword`] puts the text in that place.

use super::Client;
use crate::raft_election::log::Write;
use crate::raft_election::messages::{Event, Fact, Message};
use kernel::Sign;

fn numbered(words: String, message: Message) -> String {
    let (Message::Append { log } | Message::Stored { log }) = message else { return words };
    words.replace(&format!(" {log}"), &format!(" #{}", log.0))
}

pub fn event(event: &Event) -> String {
    match *event {
        Event::Arrive { message, .. } => numbered(event.words(), message),
        _ => event.words(),
    }
}

pub fn fact(fact: &Fact) -> String {
    let quoted =
        |write: Write| fact.words().replace(&format!(" {write}"), &format!(" “#{}”", write.0));
    match *fact {
        Fact::Took { write, .. }
        | Fact::Copied { log: write, .. }
        | Fact::Discarded { write, .. }
        | Fact::Acknowledged { write, .. }
        | Fact::Missing { write } => quoted(write),
        Fact::Dropped { message, .. } => numbered(fact.words(), message),
        _ => fact.words(),
    }
}

pub fn sign(fact: &Fact) -> Option<Sign> {
    let Fact::Dropped { from, to, message } = *fact else { return fact.about().sign };
    Some(Sign::Lost { from, to, caption: numbered(message.words(), message) })
}

impl Client {
    /// The words with the text of the write that they name, if they name one by its number.
    pub fn reword(&self, words: &str) -> Option<String> {
        // A write that found no leader has no number, and its fact has the text already.
        let (before, rest) = words.split_once('#').filter(|_| !words.ends_with("no leader"))?;
        let after = rest.trim_start_matches(|sign: char| sign.is_ascii_digit());
        let number: usize = rest.strip_suffix(after)?.parse().ok()?;
        Some([before, self.texts.get(number.checked_sub(1)?)?, after].concat())
    }
}

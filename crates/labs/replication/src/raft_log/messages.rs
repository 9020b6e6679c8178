//! Messages, events, actions and facts, each with its words.

use super::log::{Command, Entries};
use super::state::Group;
use kernel::Tone::{Lost, Ok as Good, Plain, Wait};
use kernel::{About, Aim, Budget, Sense, Sign, Span};
use std::fmt;

/// The node of the clients. Servers are numbered from 1.
pub(super) const CLIENT: u8 = 0;

pub(super) const WRITES: Budget = Budget(Budget::FIRST);
pub(super) const ELECTIONS: Budget = Budget(Budget::FIRST + 1);
pub(super) const HEARTBEATS: Budget = Budget(Budget::FIRST + 2);
pub(super) const CRASHES: Budget = Budget(Budget::FIRST + 3);
pub(super) const PARTITIONS: Budget = Budget(Budget::FIRST + 4);

/// The request `AppendEntries`. Without entries it is a heartbeat.
#[derive(Clone, Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub(crate) struct Append {
    /// The new entries. They follow the preceding entry, `prevLogIndex`.
    pub entries: Entries,
    /// `prevLogTerm`: the term of that entry in the leader's log.
    pub preceding_term: u32,
    /// `leaderCommit`.
    pub commit: u32,
}

/// A reply names its request by an index, because it may be late or duplicated.
#[derive(Clone, Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub(crate) enum Message {
    Append(Append),
    /// The follower's log equals the leader's up to this index.
    Accept(u32),
    /// The follower lacks the preceding entry at this index.
    Reject(u32),
    /// The sender of the append leads an old term.
    Outdated,
}

impl fmt::Display for Message {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        match self {
            Message::Append(Append { entries, commit, .. }) => match &*entries.all {
                [] => write!(f, "heartbeat, commit {commit}"),
                [entry] => write!(f, "append {}", entry.command),
                all => write!(f, "append {} entries", all.len()),
            },
            Message::Accept(index) => write!(f, "ok up to {index}"),
            Message::Reject(_) => f.write_str("rejected"),
            Message::Outdated => f.write_str("old term"),
        }
    }
}

kernel::worded! {
    /// What happens by itself.
    pub(crate) enum Event: About {
        Arrive { from: u8, to: u8, term: u32, message: Message } = About::wire(*from, *to),
            "{message}: s{from} to s{to} in term {term}";
        Resend { from: u8, to: u8 } = About::timer(*from), "heartbeat timer: s{from} for s{to}";
        Timeout { server: u8 } = About::timer(*server), "election timeout: s{server}";
        Recover { server: u8 } = About::timer(*server), "restart: s{server}";
        Request = About::timer(CLIENT), "next write";
    }
}

kernel::worded! {
    /// What a person does.
    pub(crate) enum Action: Aim {
        Set { command: Command } = Aim::default(), "Write {command}";
        Write { server: u8 } = Aim::at(*server).for_one(WRITES), "Write to s{server}";
        Elect { server: u8, voters: Group } = Aim::at(*server).for_one(ELECTIONS),
            "Let s{server} ask {voters} for votes";
        Heartbeat { from: u8, to: u8 } = Aim::at(*to).for_one(HEARTBEATS),
            "Send a heartbeat from s{from} to s{to}";
        Crash { server: u8 } = Aim::at(*server).for_one(CRASHES).or_by_chance(), "Crash s{server}";
        Restart { server: u8 } = Aim::at(*server).or_by_chance(), "Restart s{server}";
        Disconnect { server: u8 } = Aim::at(*server).for_one(PARTITIONS).or_by_chance(),
            "Disconnect s{server}";
        Reconnect { server: u8 } = Aim::at(*server).or_by_chance(), "Reconnect s{server}";
    }
}

kernel::worded! {
    /// What there is to tell.
    pub(crate) enum Fact: Sense {
        Appended { server: u8, index: u32, term: u32, command: Command } = Sense::PLAIN,
            "s{server} appended {command} to its log as entry {index}, term {term}";
        Refused { command: Command } = Sense::mark(Wait), "the write {command} failed: no server leads";
        Sent { from: u8, to: u8, entries: Entries } = Sense::PLAIN,
            "s{from} sent {entries} to s{to}";
        Stored { server: u8, entries: Entries } = Sense::PLAIN, "s{server} stored {entries}";
        Ignored { server: u8, entries: Entries } = Sense::PLAIN,
            "s{server} already had {entries}, and kept its log";
        Lacked { server: u8, index: u32, wanted: u32 } = Sense::note(Wait, *server),
            "s{server} rejected an append: it has no entry {index}";
        Differed { server: u8, index: u32, wanted: u32, own: u32 } = Sense::note(Wait, *server),
            "s{server} rejected an append: its entry {index} is of term {own}, not {wanted}";
        SteppedBack { server: u8, follower: u8, next: u32 } = Sense::PLAIN,
            "s{server} lowered the next index of s{follower} to {next}";
        Replaced { server: u8, entries: Entries } = Sense::note(Wait, *server),
            "s{server} deleted {entries} because of a conflict with the leader’s log";
        Truncated { server: u8, entries: Entries } = Sense::note(Lost, *server),
            "s{server} deleted {entries} without a conflict";
        Matched { server: u8, follower: u8, index: u32 } = Sense::PLAIN,
            "s{server} raised the match index of s{follower} to {index}";
        Withheld { server: u8, index: u32, term: u32 } = Sense::note(Wait, *server),
            "s{server} did not commit entry {index}: a majority has it, but it is of the earlier term {term}";
        Committed { server: u8, entries: Entries } = Sense::note(Good, *server),
            "s{server} committed {entries}";
        Acknowledged { server: u8, command: Command, waited: Span } = Sense::PLAIN,
            "s{server} acknowledged {command} to the client";
        Applied { server: u8, entries: Entries } = Sense::PLAIN,
            "s{server} learned of the commit, and applied {entries}";
        Denied { voters: Group, candidate: u8 } = Sense::PLAIN,
            "{voters} refused to vote for s{candidate}, whose log is older";
        Defeated { server: u8, term: u32 } = Sense::note(Wait, *server),
            "s{server} lost the election of term {term}";
        Elected { server: u8, term: u32, voters: Group } = Sense::decision(Good, *server),
            "s{server} became the leader of term {term}, elected by {voters}";
        Deposed { server: u8, term: u32 } = Sense::note(Plain, *server),
            "s{server} learned of term {term} and stopped leading";
        Crashed { server: u8 } = Sense::mark(Lost), "s{server} crashed";
        Restarted { server: u8 } = Sense::mark(Plain), "s{server} restarted with commit index 0";
        Disconnected { server: u8 } = Sense::mark(Lost), "s{server} was disconnected";
        Reconnected { server: u8 } = Sense::mark(Plain), "s{server} was reconnected";
        Dropped { from: u8, to: u8, message: Message } =
            Sense { sign: Some(Sign::Lost { from: *from, to: *to, caption: message.to_string() }), ..Sense::PLAIN },
            "“{message}” from s{from} did not reach s{to}";
        Diverged { server: u8, other: u8, index: u32 } = Sense::mark(Lost),
            "s{server} and s{other} have the same entry {index}, but their logs differ before it";
        Missing { server: u8, index: u32, command: Command } = Sense::mark(Lost),
            "entry {index} was committed as {command}, but the new leader s{server} lacks it";
        Changed { server: u8, index: u32, old: Command, new: Command } = Sense::mark(Lost),
            "entry {index} was committed as {old}, but s{server} applied {new} in its place";
        Retained { server: u8, index: u32 } = Sense::note(Lost, *server),
            "s{server} kept its own entry {index}, although the leader sent another";
    }
}

impl Fact {
    /// Whether it violates an invariant.
    pub fn is_harm(&self) -> bool {
        matches!(self, Fact::Diverged { .. } | Fact::Missing { .. } | Fact::Changed { .. })
    }

    /// Whether it comes from outside the protocol: a client's write, a fault, or the end of a fault.
    pub fn is_cause(&self) -> bool {
        matches!(
            self,
            Fact::Appended { command: Command::Set(_), .. }
                | Fact::Refused { .. }
                | Fact::Crashed { .. }
                | Fact::Restarted { .. }
                | Fact::Disconnected { .. }
                | Fact::Reconnected { .. }
        )
    }
}

//! Messages, events, actions and facts, each with its words.

use super::log::Write;
use kernel::Tone::{Lost, Ok as Good, Plain, Wait};
use kernel::{About, Aim, Budget, Sense, Sign};
use std::fmt;

/// All clients, as one node. Servers are numbered from 1.
pub const CLIENTS: u8 = 0;

pub(super) const WRITES: Budget = Budget(Budget::FIRST);
pub(super) const CRASHES: Budget = Budget(Budget::FIRST + 1);
pub(super) const PARTITIONS: Budget = Budget(Budget::FIRST + 2);

kernel::worded! {
    /// What one server sends to another.
    #[derive(Copy)]
    pub enum Message {
        Heartbeat = "heartbeat";
        Append { log: Write } = "append {log}";
        Stored { log: Write } = "has {log}";
        Ask { log: Write } = "vote?";
        Vote = "yes";
    }
}

impl fmt::Display for Message {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        f.write_str(&self.words())
    }
}

kernel::worded! {
    /// What happens by itself.
    pub enum Event: About {
        Arrive { from: u8, to: u8, term: u32, message: Message } = About::wire(*from, *to),
            "{message}: s{from} to s{to} in term {term}";
        TimeOut { server: u8 } = About::timer(*server), "timeout: s{server}";
        Beat { server: u8 } = About::timer(*server), "next heartbeat: s{server}";
        Fail { server: u8 } = About::timer(*server), "crash: s{server}";
        Recover { server: u8 } = About::timer(*server), "restart: s{server}";
        Request = About::timer(CLIENTS), "next write";
    }
}

kernel::worded! {
    /// What a person does.
    pub enum Action: Aim {
        Write { server: u8 } = Aim::at(*server).for_one(WRITES), "Write to s{server}";
        Crash { server: u8 } = Aim::at(*server).for_one(CRASHES).or_by_chance(), "Crash s{server}";
        Restart { server: u8 } = Aim::at(*server).or_by_chance(), "Restart s{server}";
        Disconnect { server: u8 } = Aim::at(*server).for_one(PARTITIONS).or_by_chance(),
            "Disconnect s{server}";
        Reconnect { server: u8 } = Aim::at(*server).or_by_chance(), "Reconnect s{server}";
        // Only a run by hand has these two. Its menu begins with `Revive`, a restart, and links index that menu.
        Revive { server: u8 } = Aim::default(), "Restart s{server}";
        Set { value: String } = Aim::default(), "Write “{value}”";
    }
}

kernel::worded! {
    /// What there is to tell.
    pub enum Fact: Sense {
        Took { server: u8, write: Write } = Sense::PLAIN, "s{server} took write {write} from a client";
        Copied { server: u8, log: Write } = Sense::PLAIN, "s{server} replicated the log up to {log}";
        Discarded { server: u8, write: Write } = Sense::note(Wait, *server),
            "s{server} discarded the end of its log, with write {write}";
        Acknowledged { server: u8, write: Write } = Sense::note(Good, *server),
            "s{server} acknowledged write {write} to its client";
        Refused = Sense::mark(Wait), "a write failed: there is no leader";
        Unsent { value: String } = Sense::mark(Wait), "write “{value}” failed: there is no leader";
        Missing { write: Write } = Sense::mark(Lost),
            "write {write} was acknowledged, but the newest leader lacks it";
        Stood { server: u8, term: u32 } = Sense::PLAIN,
            "s{server} timed out and started an election for term {term}";
        Voted { server: u8, candidate: u8 } = Sense::PLAIN, "s{server} voted for s{candidate}";
        Denied { server: u8, candidate: u8, why: &'static str } = Sense::PLAIN,
            "s{server} gave s{candidate} no vote: {why}";
        Elected { server: u8, term: u32, terms: u32 } = Sense::decision(Good, *server),
            "s{server} became the leader of term {term}";
        Rival { term: u32 } = Sense::mark(Lost), "term {term} has had two leaders";
        Deposed { server: u8, term: u32 } = Sense::note(Plain, *server),
            "s{server} learned of term {term} and stopped leading";
        Vacant = Sense::PLAIN, "no server leads";
        Crashed { server: u8 } = Sense::mark(Lost), "s{server} crashed";
        Restarted { server: u8 } = Sense::mark(Plain), "s{server} restarted as a follower";
        Disconnected { server: u8 } = Sense::mark(Lost), "s{server} was disconnected from the other servers";
        Reconnected { server: u8 } = Sense::mark(Plain), "s{server} was reconnected";
        Dropped { from: u8, to: u8, message: Message } =
            Sense { sign: Some(Sign::Lost { from: *from, to: *to, caption: message.words() }), ..Sense::PLAIN },
            "“{message}” from s{from} did not reach s{to}";
    }
}

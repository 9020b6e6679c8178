//! Events, user actions and facts. Workers are numbered from 1, and partitions from 0 as in Kafka.

use super::payment::{Key, Message};
use kernel::Tone::{Lost, Ok, Wait};
use kernel::{About, Aim, Allowance, Budget, Class, Sense, Span};
use std::fmt;

const CRASHES: Budget = Budget(Budget::FIRST);
const POISON: Budget = Budget(Budget::FIRST + 1);
const PARTITIONS: Budget = Budget(Budget::FIRST + 2);
const EXTRA: Budget = Budget(Budget::FIRST + 3);

pub const BUDGETS: &[Allowance] = &[
    Allowance { budget: CRASHES, label: "crashes", limit: 1 },
    Allowance { budget: POISON, label: "poison messages", limit: 1 },
    Allowance { budget: PARTITIONS, label: "added partitions", limit: 1 },
    Allowance { budget: EXTRA, label: "extra messages", limit: 0 },
];

const TIMER: About = About { class: Class::Timer, place: None, lane: None };
const STEP: About = About { class: Class::Internal, place: None, lane: None };

/// A time without needless digits: “40 ms”, “2.5 s”.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub struct Short(pub Span);

impl fmt::Display for Short {
    fn fmt(&self, out: &mut fmt::Formatter<'_>) -> fmt::Result {
        let millis = (self.0.as_micros() + 500) / 1_000;
        let tenths = (millis + 50) / 100;
        match (millis, tenths % 10) {
            (..1_000, _) => write!(out, "{millis} ms"),
            (_, 0) => write!(out, "{} s", tenths / 10),
            (_, tenth) => write!(out, "{}.{tenth} s", tenths / 10),
        }
    }
}

kernel::worded! {
    /// What happens by itself.
    pub enum Event: About {
        Next = TIMER, "next message";
        Deliver = STEP, "idle workers receive";
        Finish { worker: u8 } = STEP, "worker {worker} finishes";
        Delete { worker: u8 } = STEP, "worker {worker} deletes";
        Heartbeat { worker: u8 } = TIMER, "heartbeat of worker {worker}";
        Expire { message: Message } = TIMER, "timeout of {message}";
        Restart { worker: u8 } = TIMER, "worker {worker} restarts";
    }
}

kernel::worded! {
    /// What a user does.
    pub enum Action: Aim {
        Crash { worker: u8 } = Aim::default().for_one(CRASHES).or_by_chance(), "Crash worker {worker}";
        Poison = Aim::default().for_one(POISON), "Send a poison message";
        Grow = Aim::default().for_one(PARTITIONS), "Add a queue partition";
        Send { key: Key } = Aim::default().for_one(EXTRA), "Send a payment of {key}";
    }
}

kernel::worded! {
    /// What there is to tell.
    pub enum Fact: Sense {
        Accepted { message: Message } = Sense::PLAIN, "the queue accepts {message}";
        Full { message: Message } = Sense::mark(Wait), "the queue is full: the producer waits with {message}";
        Received { worker: u8, message: Message } = Sense::PLAIN,
            "worker {worker} receives {message}, and the queue hides it";
        Taken { worker: u8, message: Message } = Sense::PLAIN,
            "worker {worker} receives {message} and deletes it at once";
        Redelivered { worker: u8, message: Message, receive: u32 } = Sense::mark(Wait),
            "{message} is delivered again, to worker {worker}";
        Charged { worker: u8, message: Message } = Sense::mark(Ok), "worker {worker} charges {message}";
        Twice { message: Message, first: u8, worker: u8 } = Sense::mark(Lost),
            "worker {first} has charged {message}, and worker {worker} charges it again";
        Late { message: Message, after: Message } = Sense::mark(Lost),
            "out of order: {message} is charged after {after}";
        Overtaken { message: Message, after: Message } = Sense::mark(Wait),
            "the dead letter {message} is charged after {after}";
        Ignored { worker: u8, message: Message } = Sense::mark(Wait),
            "the database has the id of {message}, and ignores worker {worker}’s write";
        Failed { worker: u8, message: Message, delay: Short } = Sense::mark(Wait),
            "worker {worker} fails on {message}, which stays hidden for {delay}";
        Dropped { worker: u8, message: Message } = Sense::mark(Wait), "worker {worker} fails on {message}";
        Deleted { worker: u8, message: Message } = Sense::PLAIN, "worker {worker} deletes {message}";
        Renewed { worker: u8, message: Message } = Sense::PLAIN,
            "worker {worker} renews the timeout of {message}";
        Visible { message: Message } = Sense::mark(Wait), "the timeout ends: {message} is visible again";
        Dead { message: Message, receives: u32 } = Sense::mark(Lost),
            "{message} moves to the dead-letter queue after receive {receives}";
        Gone { message: Message } = Sense::mark(Lost), "{message} is lost: deleted before the work, and never charged";
        Crashed { worker: u8 } = Sense::mark(Lost), "worker {worker} crashes";
        Restarted { worker: u8 } = Sense::mark(Ok), "worker {worker} restarts";
        Draining = Sense::mark(Wait), "the producer pauses until the queue is empty";
        Grown { lanes: u8 } = Sense::mark(Wait), "there are {lanes} queue partitions now";
        Refused { worker: u8, message: Message } = Sense::mark(Wait),
            "the queue refuses worker {worker}’s late delete of {message}";
        // A run by hand hashes its facts, so a new one comes last.
        Abandoned { message: Message } = Sense::mark(Lost), "{message} stays uncharged, after only one delivery";
    }
}

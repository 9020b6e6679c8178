//! Events, actions and facts, with their words.

use kernel::Tone::{Lock, Lost, Ok as Good, Plain, Wait};
use kernel::{About, Aim, Budget, Sense};

/// ZooKeeper's node. Brokers are counted from 1.
pub const KEEPER: u8 = 0;
pub const FAULTS: Budget = Budget(Budget::FIRST);

/// The broker that leads each partition of the log; 0 where there is none.
pub type Leaders = [u8; 4];

kernel::worded! {
    /// What happens by itself.
    pub enum Event: About {
        Join { broker: u8 } = About::timer(*broker), "broker {broker} joins";
        Create { broker: u8 } = About::connection(*broker, KEEPER), "create";
        List { broker: u8, number: u32 } = About::connection(*broker, KEEPER), "n-{number} first?";
        Assign { broker: u8 } = About::connection(*broker, KEEPER), "set leaders";
        Deleted { broker: u8, number: u32 } = About::connection(KEEPER, *broker), "n-{number} gone";
        Changed { broker: u8 } = About::connection(KEEPER, *broker), "members";
        Expired { broker: u8 } = About::connection(KEEPER, *broker), "expired";
        Command { from: u8, to: u8, epoch: u32, leaders: Leaders } = About::connection(*from, *to), "epoch {epoch}";
        TimeOut { broker: u8 } = About::timer(KEEPER), "session {broker} expires";
        Resume { broker: u8 } = About::timer(*broker), "broker {broker} resumes";
        Fail { broker: u8 } = About::timer(*broker), "broker {broker} crashes";
        Return { broker: u8 } = About::timer(*broker), "broker {broker} restarts";
    }
}

kernel::worded! {
    /// What a person does.
    pub enum Action: Aim {
        Crash { broker: u8 } = Aim::at(*broker).for_one(FAULTS).or_by_chance(), "Crash broker {broker}";
        Pause { broker: u8 } = Aim::at(*broker).for_one(FAULTS).or_by_chance(), "Pause broker {broker}";
        Lose { broker: u8 } = Aim::at(*broker).for_one(FAULTS), "Lose the response to broker {broker}";
        Restart { broker: u8 } = Aim::at(*broker), "Restart broker {broker}";
        Stall = Aim::default(), "Pause the controller";
        Join = Aim::default(), "Add a broker";
    }
}

kernel::worded! {
    /// What there is to tell.
    pub enum Fact: Sense {
        Created { broker: u8, number: u32 } = Sense::note(Plain, KEEPER), "broker {broker} creates znode n-{number}";
        Found { broker: u8, number: u32 } = Sense::note(Good, KEEPER), "broker {broker} finds its name in n-{number}, and keeps that znode";
        Lost { broker: u8 } = Sense::note(Lost, *broker), "the response is lost, so broker {broker} does not know its number";
        Watches { broker: u8, number: u32 } = Sense::PLAIN, "broker {broker} is not first, and watches n-{number}";
        Leads { broker: u8, epoch: u32 } = Sense::decision(Good, *broker), "broker {broker} is first in line: controller of epoch {epoch}";
        Moved { partition: u8, broker: u8 } = Sense::note(Lock, KEEPER), "the controller gives log partition p{partition} to broker {broker}";
        Follows { broker: u8, epoch: u32 } = Sense::PLAIN, "broker {broker} follows the controller of epoch {epoch}";
        Rejected { broker: u8, epoch: u32, seen: u32 } = Sense::note(Good, *broker), "broker {broker} rejects a command of epoch {epoch}: it has seen epoch {seen}";
        Misled { broker: u8, epoch: u32, seen: u32 } = Sense::note(Lost, *broker), "broker {broker} obeys a command of epoch {epoch} after one of epoch {seen}";
        TimedOut { broker: u8 } = Sense::note(Wait, KEEPER), "the session of broker {broker} expires";
        Deleted { number: u32, watchers: u8 } = Sense::PLAIN, "ZooKeeper deletes n-{number}; brokers to wake: {watchers}";
        Woken { broker: u8 } = Sense::PLAIN, "broker {broker} wakes, and reads the line again";
        Rejoins { broker: u8 } = Sense::note(Wait, *broker), "broker {broker} learns that its session has expired, and joins again";
        Crashed { broker: u8, led: bool } = Sense::mark(Lost), "broker {broker} crashes";
        Paused { broker: u8, led: bool, seconds: u64 } = Sense::mark(Wait), "broker {broker} pauses for {seconds} s";
        Resumed { broker: u8 } = Sense::mark(Plain), "broker {broker} resumes";
        Restarted { broker: u8 } = Sense::mark(Plain), "broker {broker} restarts";
        Armed = Sense::mark(Wait), "the next controller will pause";
        Doomed { broker: u8 } = Sense::mark(Wait), "the next response to broker {broker} will be lost";
    }
}

//! Events, user actions and facts.

use super::assignment::Assignment;
use super::names::{GroupId, Key, Message};
use kernel::Tone::{Lost, Ok, Plain, Wait};
use kernel::{About, Aim, Allowance, Budget, Class, Sense};

const CRASHES: Budget = Budget(Budget::FIRST);
const JOINS: Budget = Budget(Budget::FIRST + 1);
const PARTITIONS: Budget = Budget(Budget::FIRST + 2);

pub(super) const BUDGETS: &[Allowance] = &[
    Allowance { budget: CRASHES, label: "crashes", limit: 1 },
    Allowance { budget: JOINS, label: "joins", limit: 1 },
    Allowance { budget: PARTITIONS, label: "added partitions", limit: 1 },
];

const TIMER: About = About { class: Class::Timer, place: None, lane: None };
const STEP: About = About { class: Class::Internal, place: None, lane: None };
const FREE: Aim = Aim { place: None, price: None, is_random_fault: false };

kernel::worded! {
    /// What happens by itself.
    pub(crate) enum Event: About {
        Produce = TIMER, "next message";
        Fetch { consumer: u8 } = STEP, "fetch of C{consumer}";
        Process { consumer: u8 } = STEP, "work of C{consumer}";
        Commit { consumer: u8 } = STEP, "commit of C{consumer}";
        Expire { consumer: u8 } = TIMER, "session timeout of C{consumer}";
        Assign { group: GroupId } = STEP, "end of the rebalance of {group}";
    }
}

kernel::worded! {
    /// What a user does.
    pub(crate) enum Action: Aim {
        Publish { key: Key } = FREE, "Publish with the key {key}";
        Join { group: GroupId } = FREE.for_one(JOINS), "Add a consumer to {group}";
        Subscribe = FREE, "Add a second group";
        Replay { group: GroupId, offset: u32 } = FREE, "Replay {group} from offset {offset}";
        Crash { consumer: u8 } = FREE.for_one(CRASHES).or_by_chance(), "Crash C{consumer}";
        Restart { consumer: u8 } = FREE.for_one(JOINS).or_by_chance(), "Restart C{consumer}";
        Grow = FREE.for_one(PARTITIONS), "Add a partition";
        Continue = FREE, "Let the consumers read on";
    }
}

kernel::worded! {
    /// What the log says. `Lag` follows each step that changes the lag of billing.
    pub(crate) enum Fact: Sense {
        Appended { message: Message, partition: u8, offset: u32 } =
            Sense::PLAIN, "the producer appends {message} to partition {partition}, at offset {offset}";
        Fetched { consumer: u8, message: Message, partition: u8, offset: u32 } =
            Sense::PLAIN, "C{consumer} fetches {message} from partition {partition}, offset {offset}";
        Processed { consumer: u8, message: Message } = Sense::mark(Ok), "C{consumer} processes {message}";
        Repeated { consumer: u8, message: Message } = Sense::mark(Wait), "C{consumer} processes {message} again";
        Overtaken { consumer: u8, message: Message, by: Message } =
            Sense::mark(Lost), "C{consumer} processes {message} after {by}: out of order";
        Committed { consumer: u8, partition: u8, offset: u32 } =
            Sense::PLAIN, "C{consumer} commits offset {offset} for partition {partition}";
        Lag { lag: u32 } = Sense::PLAIN, "the lag of billing is {lag}";
        Joined { consumer: u8, group: GroupId } = Sense::mark(Wait), "C{consumer} joins {group}: a rebalance begins";
        Rebalanced { group: GroupId, assignment: Assignment } = Sense::mark(Plain), "in {group}, {assignment}";
        Crashed { consumer: u8 } = Sense::mark(Lost), "C{consumer} crashes";
        Skipped { message: Message, offset: u32, committed: u32 } =
            Sense::mark(Lost), "{message} is skipped: it has offset {offset}, but {committed} is committed";
        Expired { consumer: u8 } = Sense::mark(Wait), "the session of C{consumer} times out: a rebalance begins";
        Stopping { group: GroupId, offset: u32 } =
            Sense::PLAIN, "{group} stops its consumers for a replay from offset {offset}";
        Rewound { group: GroupId, offset: u32 } = Sense::mark(Wait), "{group} goes back to offset {offset}";
        Grown { partition: u8 } = Sense::mark(Wait), "the topic gets partition {partition}: a rebalance begins";
    }
}

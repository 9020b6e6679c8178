//! The parameters.

use super::payment::Key;
use crate::arrivals::{Arrivals, exponential};
use crate::delivery::partition;
use crate::retries::Backoff;
use kernel::Range::{Linear, Log, Switch};
use kernel::{Delay, Span};

/// The greatest number of partitions, added ones included.
pub const MOST_PARTITIONS: usize = 5;

/// The time for which a crashed worker stays down.
pub const DOWNTIME: Span = Span::secs(10);

kernel::choices! {
    /// The messages that wait for each other.
    pub enum Order {
        None = "none",
        /// Those of one key.
        Key = "key",
        /// Those whose keys hash to one partition.
        Partition = "partition",
        /// All of them.
        Total = "total",
    }
}

kernel::choices! {
    /// A rule that is left out.
    pub enum Mistake {
        None = "none",
        /// A message is deleted when it is received.
        DeleteFirst = "delete-first",
        /// The database does not look for a message's id.
        NotIdempotent = "not-idempotent",
        /// Receives have no limit.
        NoDeadLetters = "no-dead-letters",
        /// A partition is added while messages wait.
        NoDrain = "no-drain",
    }
}

kernel::choices! {
    /// The distribution of the work time.
    pub enum WorkTimes {
        Fixed = "fixed",
        /// Exponential, and drawn again for each delivery.
        Random = "random",
    }
}

kernel::params! {
    /// A producer, a queue, workers and a database.
    #[derive(Clone, Debug)]
    pub struct MessageQueue {
        /// How many workers receive messages. Each works on one message at a time.
        major workers: u8 = 2, Linear(1, 6), "Workers";
        /// How long the queue hides a message that a worker has received.
        major timeout: Span = 5_000, Log(100, 60_000), "Visibility timeout", "ms";
        /// How long a worker needs for a message, on average.
        major work: Span = 2_000, Log(10, 60_000), "Work time", "ms";
        /// Which messages are delivered one after the other: none, those of one key or one queue partition, or all.
        major order: Order = 1, Order::RANGE, "Order",
            labels: &["none", "by key", "by queue partition", "total"];
        /// A rule that is left out. A missing drain matters only when you add a queue partition.
        major mistake: Mistake = 0, Mistake::RANGE, "Mistake",
            labels: &["none", "delete before the work", "not idempotent", "no dead-letter queue",
                "new partition, no drain"];
        /// After so many receives without a delete, a message moves to the dead-letter queue.
        minor max_receives: u32 = 3, Linear(1, 10), "Max receive count";
        /// How long a message stays hidden after its first failure. Each further failure doubles that, up to 64 times.
        minor backoff: Span = 1_000, Linear(0, 5_000), "Backoff", "ms";
        /// A worker renews the timeout of its message whenever half of the timeout has passed.
        minor heartbeat: bool = 0, Switch, "Heartbeat";
        /// The number of queue partitions at the start, if Order uses them.
        minor partitions: u8 = 3, Linear(1, 4), "Queue partitions";
        /// The limit on queue depth: how many messages the queue holds. While the queue is full, the producer waits.
        minor capacity: u8 = 200, Log(1, 200), "Capacity";
        /// The mean time from one message to the next.
        minor interval: Span = 1_500, Log(10, 60_000), "A message every", "ms";
        /// How the messages are spread over time. A burst has ten messages on average.
        minor arrivals: Arrivals = 1, Arrivals::RANGE, "Arrivals";
        /// Whether each delivery takes the same time, or an exponentially distributed one.
        minor work_times: WorkTimes = 0, WorkTimes::RANGE, "Work distribution";
        /// The chance that a worker fails on a healthy message, for example because the bank does not answer.
        minor failures: u32 = 0, Linear(0, 90), "Error rate", "%";
        /// How many customers pay, in turn. The customer is a message’s key.
        minor keys: u8 = 3, Linear(1, 3), "Keys";
        /// After how many messages the producer stops.
        minor messages: u32 = 100_000, Log(1, 100_000), "Messages";
        /// How long a receive takes, and how long a delete takes.
        minor wire: Span = 300, Linear(0, 1_000), "Network delay", "ms";
        /// The time within which a message should be charged. Above 0, the picture shows the latencies.
        minor deadline: Span = 0, Linear(0, 5_000), "Deadline", "ms";
        /// The queue refuses a delete that comes after the timeout, as a FIFO queue of Amazon SQS does.
        minor refuse_late: bool = 0, Switch, "Refuse late deletes";
        /// Nobody publishes but you, and the workers receive and acknowledge only at your press.
        hidden by_hand: bool = 0, Switch, "Your messages, by hand";
    }
}

impl MessageQueue {
    /// The number of lanes at the start.
    pub(super) fn lanes(&self) -> usize {
        match self.order {
            Order::None | Order::Total => 1,
            Order::Key => self.keys.into(),
            Order::Partition => self.partitions.into(),
        }
    }

    /// A key's lane among so many.
    pub(super) fn lane_of(&self, key: Key, lanes: usize) -> usize {
        match self.order {
            Order::None | Order::Total => 0,
            Order::Key => key.at(),
            Order::Partition => partition(key.name().as_bytes(), lanes),
        }
    }

    pub(super) fn work_time(&self) -> Delay {
        match self.work_times {
            WorkTimes::Fixed => Delay::Exactly(self.work),
            WorkTimes::Random => exponential(self.work),
        }
    }

    /// The time for which a message stays hidden when a worker fails on this receive of it.
    pub(super) fn backoff_after(&self, receive: u32) -> Span {
        let backoff = Backoff { base: self.backoff, cap: self.backoff * 64, has_jitter: false };
        backoff.before(u8::try_from(receive).unwrap_or(u8::MAX)).bounds().1
    }

    pub(super) fn receive_limit(&self) -> Option<u32> {
        (self.mistake != Mistake::NoDeadLetters).then_some(self.max_receives)
    }
}

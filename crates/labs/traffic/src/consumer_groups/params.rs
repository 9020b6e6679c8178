//! The parameters.

use crate::arrivals::exponential;
use kernel::Range::{Linear, Log};
use kernel::{Delay, Span};

/// The greatest number of partitions, added ones included.
pub(super) const MOST_PARTITIONS: u8 = 6;

/// The time from a fetch to its commit, where a timer commits.
pub(super) const COMMIT_TIMER: Span = Span::secs(2);

kernel::choices! {
    /// A rule that is left out.
    pub(crate) enum Mistake {
        None = "none",
        /// A consumer commits its offset before the work.
        CommitFirst = "commit-first",
        /// A partition can be added while a group has lag.
        NoDrain = "no-drain",
        /// A timer commits the offset, whether or not the work is done.
        TimedCommit = "timed-commit",
    }
}

kernel::choices! {
    /// The regularity of the workload.
    pub(crate) enum Traffic {
        /// Fixed times, and the keys in turn.
        Steady = "steady",
        /// Exponential times, and a random key for each message.
        Random = "random",
    }
}

kernel::params! {
    /// A producer, a topic, and the groups that read it.
    #[derive(Clone, Debug)]
    pub(crate) struct ConsumerGroups {
        /// How many consumers the group billing has at the start.
        major consumers: u8 = 2, Linear(1, 6), "Consumers";
        /// How many partitions the topic has at the start. Each is a log of its own.
        major partitions: u8 = 3, Linear(1, MOST_PARTITIONS as i64), "Partitions";
        /// How long the broker waits for a heartbeat before it removes a consumer. Kafka’s default is 45 s.
        major session: Span = 6_000, Log(1_000, 60_000), "Session timeout", "ms";
        /// How many messages a consumer fetches at once, at most. It commits once for each batch.
        major batch: u32 = 1, Linear(1, 5), "Batch size";
        /// Leaves out one rule, to show why it is needed.
        major mistake: Mistake = 0, Mistake::RANGE, "Mistake",
            labels: &["none", "commit before the work", "new partition despite lag", "commit on a timer"];
        /// The mean time between two messages of the producer. With 0, only you publish.
        minor interval: Span = 1_500, Linear(0, 5_000), "Time between messages", "ms",
            zero: "messages only by hand";
        /// How many messages the producer publishes.
        minor messages: u32 = 60, Log(1, 5_000), "Messages";
        /// How many customers there are. A message’s key is its customer.
        minor keys: u32 = 3, Linear(1, 12), "Keys";
        /// The share of all messages that go to the key ann, on top of its even share of the rest.
        minor hot: u32 = 0, Linear(0, 100), "Hot key", "%", zero: "no hot key";
        /// The mean time that a consumer needs to process one message.
        minor work: Span = 1_000, Log(10, 10_000), "Work time", "ms";
        /// Steady traffic has fixed times, and takes the keys in turn. Random traffic draws times and keys.
        minor traffic: Traffic = 0, Traffic::RANGE, "Traffic";
        /// How long a fetch or a commit takes. A rebalance takes twice as long.
        minor wire: Span = 400, Linear(0, 2_000), "Network delay", "ms";
    }
}

impl ConsumerGroups {
    /// The distribution of a time with this mean.
    pub(super) fn delay(&self, mean: Span) -> Delay {
        match self.traffic {
            Traffic::Steady => Delay::Exactly(mean),
            Traffic::Random => exponential(mean),
        }
    }

    pub(super) fn commits_first(&self) -> bool {
        self.mistake == Mistake::CommitFirst
    }
}

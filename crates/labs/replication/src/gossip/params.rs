//! The parameters, and how long they make a server wait.

use kernel::Range::{Linear, Log, Switch};
use kernel::Span;

/// The rounds of a period. A message takes one, so a ping and its repetition by a helper take six.
pub const ROUNDS: u16 = 8;

kernel::choices! {
    /// How servers find out.
    pub enum Detector {
        Heartbeats = "heartbeats", Majority = "majority", Phi = "phi", Gossip = "gossip", Swim = "swim",
    }
}
kernel::choices! {
    /// What happens to s1 by itself.
    pub enum Fault {
        None = "none", Crash = "crash", Pauses = "pauses", Cut = "cut-link", CrashAnyTime = "crash-any-time",
    }
}
kernel::choices! {
    /// When a server stops spreading a rumour.
    pub enum Stops { Never = "never", Counter = "counter", Coin = "coin", LogN = "log-n" }
}
kernel::choices! {
    /// The distribution that phi accrual assumes.
    pub enum Tail { Normal = "normal", Exponential = "exponential" }
}

kernel::params! {
    /// Servers that watch one of them, s1.
    #[derive(Clone, Debug)]
    pub struct FailureDetector {
        /// Heartbeats go to all servers, which judge alone, by majority or by phi accrual. With gossip,
        /// only s2 gets heartbeats. With SWIM, each server pings one other.
        major detector: Detector = 0, Detector::RANGE, "Detector",
            labels: &["heartbeats", "majority", "phi accrual", "gossip", "SWIM"];
        /// How many servers there are. More than six are drawn as dots.
        major servers: u16 = 5, Log(3, 1_000), "Servers";
        /// How long a server waits for a heartbeat, or in SWIM for a suspect to refute. Phi accrual
        /// computes its own timeout.
        major timeout: Span = 3_000, Log(200, 8_000), "Timeout", "ms";
        /// What happens to s1: a crash, repeated pauses of 2 s, or a partition from s2. In SWIM, “crash” comes
        /// just as a period begins, and “crash at any time” in a random round.
        major fault: Fault = 0, Fault::RANGE, "Fault",
            labels: &["none", "crash", "pauses", "partition", "crash at any time"];
        /// The share of messages that are lost. Above six servers, only this parameter loses messages.
        major loss: u32 = 0, Linear(0, 50), "Loss", "%";
        /// The time between heartbeats or pings. A period has eight rounds of gossip.
        minor period: Span = 1_000, Log(200, 5_000), "Period", "ms";
        /// A message takes one round, and at random up to this much longer.
        minor jitter: Span = 0, Linear(0, 2_000), "Jitter", "ms";
        /// How long s1 runs before its fault.
        minor fault_after: u16 = 1, Linear(0, 30), "Fault after", "periods";
        /// How many other servers, the helpers, repeat an unanswered ping in SWIM.
        minor helpers: u16 = 3, Linear(0, 5), "Indirect probes";
        /// Whether SWIM goes through a shuffled list of servers, instead of drawing each target.
        minor round_robin: bool = 0, Switch, "Round robin";
        /// Whether s1 can overrule a rumour with a higher incarnation number.
        minor incarnations: bool = 1, Switch, "Incarnation numbers";
        /// A counter stops a sender after k receivers in a row knew the rumour. A coin stops it with
        /// probability 1/k after each message. The last rule sends k × ⌈log₁₀(n + 1)⌉ messages among n servers.
        minor stops: Stops = 0, Stops::RANGE, "Gossip stops",
            labels: &["never", "by a counter", "by a coin", "after log n messages"];
        /// The k of “Gossip stops”. Consul stops after log n messages, with k = 4.
        minor persistence: u8 = 1, Linear(1, 10), "Persistence k";
        /// Phi accrual waits until a heartbeat this late has a probability of 10 to the minus phi.
        minor phi: u8 = 8, Linear(1, 12), "Phi threshold";
        /// How phi accrual models gaps between heartbeats: normal in Akka, exponential in Cassandra.
        minor tail: Tail = 0, Tail::RANGE, "Phi distribution";
    }
}

/// A normal distribution has a tenth, a hundredth, … of its weight beyond so many standard deviations.
pub const SIGMAS: [f64; 12] =
    [1.282, 2.326, 3.090, 3.719, 4.265, 4.753, 5.199, 5.612, 5.998, 6.361, 6.706, 7.034];

impl FailureDetector {
    pub(super) fn is_few(&self) -> bool {
        self.servers <= 6
    }

    pub(super) fn gossips(&self) -> bool {
        matches!(self.detector, Detector::Gossip | Detector::Swim)
    }

    /// The messages that a server sends for one rumour under [`Stops::LogN`]: memberlist's retransmit limit.
    pub(super) fn retransmit_limit(&self) -> u8 {
        self.persistence * (self.servers.ilog10() as u8 + 1)
    }

    pub(super) fn round(&self) -> Span {
        Span::micros(self.period.as_micros() / u64::from(ROUNDS))
    }

    pub(super) fn rounds(&self, span: Span) -> u16 {
        span.as_micros().div_ceil(self.round().as_micros()) as u16
    }

    /// The silence at which phi reaches its threshold, in the unit of the mean gap and its deviation.
    pub(super) fn accrual(&self, mean: f64, deviation: f64) -> f64 {
        match self.tail {
            // Without a least deviation, regular heartbeats would leave no margin at all.
            Tail::Normal => mean + SIGMAS[usize::from(self.phi) - 1] * deviation.max(mean / 10.0),
            Tail::Exponential => mean * f64::from(self.phi) * std::f64::consts::LN_10,
        }
    }

    /// How many rounds a server waits that has seen these gaps between heartbeats.
    pub(super) fn limit(&self, gaps: &[u8; 16]) -> u16 {
        if self.detector != Detector::Phi {
            return self.rounds(self.timeout);
        }
        let gaps = gaps.map(f64::from);
        let mean = gaps.iter().sum::<f64>() / 16.0;
        let variance = gaps.iter().map(|gap| (gap - mean) * (gap - mean)).sum::<f64>() / 16.0;
        self.accrual(mean, variance.sqrt()).ceil() as u16
    }
}

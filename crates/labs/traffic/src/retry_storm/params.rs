//! The parameters, and the settings that follow from them.

use crate::arrivals::Arrivals;
use crate::retries::{Backoff, Trip};
use kernel::Range::{Linear, Log, Switch};
use kernel::{Delay, Span};

/// The length of a queue that is not short. It bounds the memory of a storm that never ends.
pub const LONG_QUEUE: usize = 2_000;
/// The most tries a second that the parameters may ask for. It bounds the number of open calls.
const MOST_TRIES: u64 = 2_000;
/// The greatest number of layers.
pub const LAYERS: usize = 5;

kernel::choices! {
    /// A measure against retry storms.
    pub enum Mitigation {
        None = "none",
        Backoff = "back-off",
        /// Back-off with jitter.
        Jitter = "jitter",
        Budget = "budget",
        Deadline = "deadline",
        ShortQueue = "short-queue",
        Breaker = "breaker",
        All = "all",
    }
}

kernel::choices! {
    /// A wrong way to build a mitigation.
    pub enum Mistake {
        None = "none",
        /// The server checks a deadline when the try arrives, and not when it leaves the queue.
        EarlyCheck = "early-check",
        /// Each request has a retry budget of its own.
        BudgetPerRequest = "budget-per-request",
        /// The short queue holds the work of one and a half time-outs.
        LongQueue = "long-queue",
        /// Only first tries ask the circuit breaker.
        RetryPastBreaker = "retry-past-breaker",
    }
}

kernel::params! {
    /// Clients that retry, and one server.
    #[derive(Clone, Debug)]
    pub struct RetryStorm {
        /// The share of the server’s capacity that new requests need. At 0, you send each request.
        major load: u64 = 30, Linear(0, 100), "Load", "%", zero: "requests only by hand";
        /// How often a client sends a request again after a timeout or an error.
        major retries: u8 = 3, Linear(0, 5), "Retries";
        /// What protects the server. Jitter makes the waits of a backoff random.
        major mitigation as "cure": Mitigation = 0, Mitigation::RANGE, "Fix",
            labels: &["none", "backoff", "backoff with jitter", "retry budget", "deadline", "short queue",
                "circuit breaker", "all together"];
        /// How long a client waits for the response to one attempt.
        major timeout: Span = 1_000, Log(100, 10_000), "Timeout", "ms";
        /// How long the server stops when it pauses.
        major pause: Span = 3_000, Log(100, 30_000), "Pause", "ms";
        /// A wrong way to build a fix. In this order, they apply to deadline, retry budget, short queue and circuit
        /// breaker.
        minor mistake: Mistake = 0, Mistake::RANGE, "Mistake",
            labels: &["none", "deadline checked too early", "budget per request", "queue too long",
                "retries skip the breaker"];
        /// How many callers a request passes on its way to the server. Each has the same timeout and retries.
        minor layers: u8 = 1, Linear(1, LAYERS as i64), "Layers";
        /// How requests are spread over time. A burst has ten requests on average.
        minor arrivals: Arrivals = 0, Arrivals::RANGE, "Arrivals";
        /// When the server pauses by itself, once. At 0, only you pause it.
        minor pause_at: Span = 4_000, Linear(0, 20_000), "Pause at", "ms",
            zero: "pauses only by hand";
        /// How long the server needs for one attempt. With 10 ms, its capacity is 100 attempts a second.
        minor work: Span = 10, Log(10, 1_000), "Work", "ms";
        /// The work of an attempt is exponentially distributed, with the same mean.
        minor random_work: bool = 0, Switch, "Random work";
        /// How many retries the retry budget can save up. Ten requests earn one retry.
        minor reserve: u8 = 10, Linear(1, 20), "Budget’s reserve";
        /// How many failed attempts in a row open the circuit breaker.
        minor failures: u8 = 10, Linear(1, 20), "Breaker opens after";
        /// If on, jitter draws each wait between a half and one and a half times the backoff, so the mean stays. If
        /// off, it draws between zero and the backoff, which halves the mean.
        minor same_mean: bool = 0, Switch, "Jitter keeps the mean wait";
    }
}

impl RetryStorm {
    /// The same, if the parameters go together.
    pub(super) fn checked(self) -> Result<RetryStorm, String> {
        let tries = self.load.max(1) * self.most_tries() * 10_000 / self.work.as_micros();
        if self.timeout < self.work * 3 {
            Err("The timeout must be at least three times the work. Raise Timeout, or lower Work."
                .into())
        } else if tries.max(self.most_tries()) > MOST_TRIES {
            Err(format!(
                "One request can become {} attempts here, and this lab plays at most 2,000 attempts a second. \
                 Lower Layers, Retries or Load.",
                self.most_tries()
            ))
        } else {
            Ok(self)
        }
    }

    /// The number of tries that reach the server for one request, if all of them fail.
    pub(super) fn most_tries(&self) -> u64 {
        u64::from(self.retries + 1).pow(self.layers.into())
    }

    pub(super) fn has(&self, mitigation: Mitigation) -> bool {
        self.mitigation == mitigation || self.mitigation == Mitigation::All
    }

    /// The tries that the server can do in a second.
    pub(super) fn capacity(&self) -> f64 {
        1.0 / self.work.as_secs_f64()
    }

    /// The tries that the server can do within one time-out.
    pub(super) fn in_time(&self) -> usize {
        (self.timeout.as_micros() / self.work.as_micros()) as usize
    }

    /// The number of tries that may wait.
    pub(super) fn room(&self) -> usize {
        match self.mistake {
            _ if !self.has(Mitigation::ShortQueue) => LONG_QUEUE,
            Mistake::LongQueue => self.in_time() * 3 / 2,
            _ => self.in_time() / 2,
        }
    }

    /// The mean time from one request to the next.
    pub(super) fn gap(&self) -> Span {
        Span::micros((self.work.as_micros() * 100).div_ceil(self.load.max(1)))
    }

    /// The wait before a retry, if the clients back off.
    pub(super) fn backoff(&self, retry: u8) -> Option<Delay> {
        let has_jitter = self.has(Mitigation::Jitter);
        let wait = Backoff { base: self.timeout, cap: self.timeout * 8, has_jitter }.before(retry);
        if has_jitter && self.same_mean {
            let half = Span::micros(wait.bounds().1.as_micros() / 2);
            return Some(Delay::Between(half, half * 3));
        }
        (has_jitter || self.mitigation == Mitigation::Backoff).then_some(wait)
    }

    pub(super) fn trip(&self) -> Trip {
        Trip { failures: self.failures, open_for: self.timeout * 2 }
    }

    /// Whether the callers of a layer send their tries to the server.
    pub(super) fn is_last(&self, layer: u8) -> bool {
        layer + 1 == self.layers
    }
}

//! The parameters.

use crate::arrivals::Arrivals;
use crate::limits::{Algorithm, Rule};
use kernel::Range::{Linear, Log, Switch};
use kernel::Span;

kernel::choices! {
    /// The algorithms that judge the requests.
    pub enum Selection {
        /// All five, side by side.
        All = "all",
        /// The token bucket.
        TokenBucket = "token-bucket",
        /// The leaky bucket of nginx.
        LeakyBucket = "leaky-bucket",
        /// The fixed window.
        FixedWindow = "fixed-window",
        /// The sliding log.
        SlidingLog = "sliding-log",
        /// The sliding counter.
        SlidingCounter = "sliding-counter",
    }
}

kernel::choices! {
    /// What the client sends by itself.
    pub enum Traffic {
        /// Nothing.
        None = "none",
        /// Requests without end.
        Stream = "stream",
        /// One burst.
        Burst = "one-burst",
        /// The limit three times: just before a window's edge, at the edge, and late in the next window.
        Edge = "at-the-edge",
        /// 42 requests in the first window, 18 in a quarter of the second, and one more.
        Cloudflare = "42-then-18",
    }
}

kernel::choices! {
    /// A wrong way to keep the count.
    pub enum Mistake {
        /// All servers share one count, and change it in one atomic step.
        None = "none",
        /// Each server has a count of its own.
        CountAlone = "count-alone",
        /// A server reads the shared count, decides, and writes the new count later.
        ReadThenWrite = "read-then-write",
    }
}

kernel::params! {
    /// A client, and the servers that limit its requests.
    #[derive(Clone, Debug)]
    pub struct RateLimiter {
        /// The algorithm that judges the requests, or all five side by side.
        major algorithm: Selection = 0, Selection::RANGE, "Algorithm",
            labels: &["all five", "token bucket", "leaky bucket", "fixed window", "sliding log", "sliding counter"];
        /// What the client sends by itself. You can always send more.
        major traffic: Traffic = 1, Traffic::RANGE, "Traffic",
            labels: &["none", "endless stream", "one burst", "bursts at a window’s edge", "42 requests, then 18"];
        /// How many requests are allowed for each window. It sets the rate of both buckets, but not their sizes.
        /// Those are “Bucket size” and “nginx: burst”, under More.
        major limit: u64 = 5, Log(1, 100), "Limit";
        /// How many servers take the requests in turn.
        major servers: u8 = 1, Linear(1, 4), "Servers";
        /// A wrong way to keep the count. With none, all servers change one shared count in one atomic step.
        /// Counting alone needs at least two servers.
        major mistake: Mistake = 0, Mistake::RANGE, "Mistake",
            labels: &["none", "each server counts alone", "read, then write"];
        /// The time that the limit is for.
        minor window: u64 = 5, Log(1, 60), "Window", "s";
        /// How many tokens the token bucket holds.
        minor tokens: u64 = 5, Log(1, 100), "Bucket size";
        /// How many requests the leaky bucket accepts ahead of its rate. These requests are its excess.
        minor burst: u64 = 4, Linear(0, 30), "nginx: burst";
        /// How many requests of the excess pass without waiting.
        minor delay: u64 = 0, Linear(0, 30), "nginx: delay";
        /// Whether the whole excess passes without waiting. It overrules the delay.
        minor nodelay: bool = 0, Switch, "nginx: nodelay";
        /// How many requests the traffic “one burst” has, and the button for a burst.
        minor requests: u8 = 8, Log(2, 50), "Requests at once";
        /// The mean rate of the stream, as a share of the limit.
        minor load: u64 = 80, Log(10, 400), "Load", "%";
        /// How the requests of the stream are spread over time.
        minor arrivals: Arrivals = 0, Arrivals::RANGE, "Arrivals";
        /// The time from read to write under “read, then write”. The default is long, so that you can watch.
        minor write_time: Span = 800, Log(1, 2_000), "Write latency", "ms";
    }
}

impl RateLimiter {
    pub(super) fn rule(&self) -> Rule {
        let RateLimiter { limit, tokens, burst, .. } = *self;
        let delay = if self.nodelay { burst } else { self.delay.min(burst) };
        Rule { limit, window: Span::secs(self.window), tokens, burst, delay }
    }

    pub(super) fn algorithms(&self) -> &'static [Algorithm] {
        match self.algorithm as usize {
            0 => &Algorithm::ALL,
            nth => &Algorithm::ALL[nth - 1..nth],
        }
    }

    pub(super) fn has(&self, algorithm: Algorithm) -> bool {
        self.algorithms().contains(&algorithm)
    }

    /// How many counts each algorithm keeps of the client.
    pub(super) fn counts(&self) -> u8 {
        if self.mistake == Mistake::CountAlone { self.servers } else { 1 }
    }

    /// How long a user waits at one press.
    pub(super) fn wait(&self) -> Span {
        self.tenths(2)
    }

    /// So many tenths of the window.
    pub(super) fn tenths(&self, tenths: u64) -> Span {
        Span::millis(self.window * 100 * tenths)
    }
}

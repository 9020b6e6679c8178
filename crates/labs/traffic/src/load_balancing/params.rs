//! The parameters, and the workload that follows from them.

use crate::arrivals::Arrivals;
use balance::{Balancer, Policy, ip_hash};
use kernel::Range::{Linear, Log, Switch};
use kernel::{Delay, Draw, Span};

kernel::choices! {
    /// A rule that is left out.
    pub enum Mistake {
        /// None is.
        None = "none",
        /// A request that failed is not sent to another server.
        NoSecondTry = "no-second-try",
        /// A POST that may have arrived is resent.
        ResendPosts = "resend-posts",
        /// The hash is taken modulo the number of healthy servers.
        Modulo = "hash-modulo",
        /// Weights are chances instead of turns.
        RandomTurns = "random-turns",
    }
}

kernel::choices! {
    /// What a health check tests.
    pub enum Probe {
        /// There are no checks.
        None = "none",
        /// Whether the server accepts a connection.
        Port = "port",
        /// Whether it answers a request without an error.
        Request = "request",
    }
}

/// The policies in words, for the lab and for its workers.
pub const POLICIES: &[&str] = &[
    "round robin",
    "weighted round robin",
    "IP hash",
    "least connections",
    "weighted least connections",
    "random",
    "two choices",
    "three choices",
];

kernel::params! {
    /// Servers behind a balancer.
    #[derive(Clone, Debug)]
    pub struct LoadBalancing {
        /// How the balancer chooses a server. Weights follow the servers’ speeds.
        major policy: Policy = 0, Policy::RANGE, "Policy",
            labels: POLICIES;
        /// How much of the capacity of all servers is asked for. At 0, you send each request.
        major load: u64 = 70, Linear(0, 110), "Load", "%",
            zero: "requests only by hand";
        /// The speed of server 1. Every other server has 100 %, and needs 1 s for an average request.
        major speed: u16 = 100, Log(10, 1_000), "Speed of server 1", "%";
        /// How often the balancer learns how many connections are open. At 0, it always knows.
        major refresh: Span = 0, Linear(0, 20_000), "Counts refresh every", "ms",
            zero: "counts are always fresh";
        /// A rule that is left out. “Hash modulo servers” applies to IP hash, and “random instead of turns” to both
        /// kinds of round robin.
        major mistake: Mistake = 0, Mistake::RANGE, "Mistake",
            labels: &["none", "no retry", "POSTs are resent", "hash modulo servers", "random instead of turns"];
        /// How many servers there are. More than six are drawn as columns.
        minor servers: u8 = 4, Log(2, 100), "Servers";
        /// What a health check tests: that the port is open, or that a request succeeds.
        minor probe: Probe = 1, Probe::RANGE, "Health check",
            labels: &["none", "open port", "test request"];
        /// The time from one health check to the next.
        minor interval: Span = 2_000, Log(500, 30_000), "Health check interval", "ms";
        /// How many failed checks in a row take a server out.
        minor fall: u8 = 3, Linear(1, 5), "Unhealthy threshold";
        /// How many passed checks in a row bring a server back.
        minor rise: u8 = 2, Linear(1, 5), "Healthy threshold";
        /// How many addresses send requests.
        minor clients: u8 = 12, Log(1, 120), "Clients";
        /// The share of requests from an office. They all have the address of its proxy, client 1.
        minor office: u32 = 0, Linear(0, 100), "Office", "%";
        /// Open connections without work, on every server but the first.
        minor sleeping: u32 = 0, Linear(0, 50), "Idle connections";
        /// The balancer chooses once for each client’s connection, as a network balancer does.
        minor per_connection: bool = 0, Switch, "Choose per connection";
        /// The share of requests that are POSTs, such as payments. The others are GETs.
        minor posts: u32 = 0, Linear(0, 100), "POSTs", "%";
        /// How long a message travels. The formulas assume 0.
        minor wire: Span = 300, Linear(0, 1_000), "Network delay", "ms";
        /// After how many requests the clients stop. At 0, they never stop.
        minor requests: u32 = 0, Linear(0, 1_000), "Requests",
            zero: "requests without end";
        /// How requests are spread over time. A burst has ten requests on average.
        minor arrivals: Arrivals = 0, Arrivals::RANGE, "Arrivals";
        /// No client sends but you, and the picture shows what became of your latest requests.
        hidden by_hand: bool = 0, Switch, "by hand";
    }
}

/// What is drawn for a request. Its number is the key, so every policy gets the same workload.
#[derive(Clone, Copy)]
pub enum RequestDraws {
    Pause,
    Work,
    Client,
    Method,
    Choice,
}

impl RequestDraws {
    pub fn of(self, request: u32, nth: u64) -> Draw {
        Draw::nth(self as u8, request.into(), nth)
    }
}

/// An exponential time, with the limit that this lab's links have.
pub fn exponential(mean: Span) -> Delay {
    Delay::Exponential { mean, most: mean * 20 }
}

/// Each client is in a network of its own. Client 1 hashes to server 1 of two to six servers.
pub fn address(client: u8) -> [u8; 4] {
    [10, 0, 74 + client, 1]
}

/// The place among so many servers that a client's address hashes to.
pub fn home(client: u8, servers: usize) -> usize {
    ip_hash(&address(client)).next().unwrap_or(0) as usize % servers
}

impl LoadBalancing {
    /// The mean time from one request to the next.
    pub(super) fn pause(&self) -> Span {
        let capacity = u64::from(self.speed) + 100 * u64::from(self.servers - 1);
        Span::micros(10_000_000_000 / (capacity * self.load.max(1)))
    }

    /// The time that the server at this place needs for a request.
    pub(super) fn work(&self, at: usize) -> Delay {
        exponential(Span::micros(100_000_000 / if at == 0 { self.speed.into() } else { 100 }))
    }

    /// How many times as fast as the slowest one a server is, rounded, if the policy reads that.
    pub(super) fn weight(&self, at: usize) -> u16 {
        let (own, least) = (if at == 0 { self.speed } else { 100 }, self.speed.min(100));
        if self.policy.has_weights() { (own + least / 2) / least } else { 1 }
    }

    /// The sum of all weights.
    pub(super) fn round(&self) -> u16 {
        self.weight(0) + self.weight(1) * u16::from(self.servers - 1)
    }

    pub(super) fn balancer(&self) -> Balancer {
        Balancer::new(self.policy, (0..self.servers).map(|at| self.weight(at.into())))
    }

    pub(super) fn takes_turns(&self) -> bool {
        matches!(self.policy, Policy::RoundRobin | Policy::Weighted) && !self.per_connection
    }

    pub(super) fn counts(&self) -> bool {
        let is_least = matches!(self.policy, Policy::LeastConnections | Policy::WeightedLeast);
        is_least || self.policy.draws() > Some(1)
    }

    /// Whether it matters which client sends a request.
    pub(super) fn knows_clients(&self) -> bool {
        self.policy == Policy::IpHash || self.per_connection
    }
}

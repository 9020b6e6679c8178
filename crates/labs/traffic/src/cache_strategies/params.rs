//! The parameters, and the workload that follows from them.

use crate::arrivals::Arrivals;
use crate::caching::{Eviction, Policy, Protection, Ring, Strategy};
use kernel::Range::{Linear, Log};
use kernel::Span;

/// The virtual nodes of each cache: few enough to be seen.
const POINTS: u64 = 6;

kernel::choices! {
    /// The requests that come by themselves.
    pub enum Workload {
        /// None.
        Manual = "manual",
        /// Reads and writes of one key, each after the end of the one before.
        Turns = "turns",
        /// A write during the fetch of the first read, and then more reads.
        Race = "race",
        /// Writes of one key.
        Writes = "writes",
        /// Reads of four keys, in an order in which each eviction policy picks another victim.
        FourKeys = "four-keys",
        /// Endless requests by chance.
        Traffic = "traffic",
        /// None, and tea has a price from the start.
        Prices = "prices",
    }
}

kernel::choices! {
    /// A rule that is broken.
    pub enum Mistake {
        /// None is.
        None = "none",
        /// A writer deletes the key before it writes the database.
        DeleteFirst = "delete-first",
        /// A writer sets its value in the cache instead of deleting the key.
        SetAfterWrite = "set-after-write",
        /// A writer leaves the cached copies alone.
        NoDelete = "no-delete",
        /// The TTL counts from when the value is stored.
        TtlFromArrival = "ttl-from-arrival",
    }
}

kernel::params! {
    /// The values of the parameters.
    #[derive(Clone, Debug)]
    pub struct Settings {
        /// How reads and writes pass the cache. Refresh-ahead needs a TTL.
        major strategy: Strategy = 0, Strategy::RANGE, "Strategy";
        /// Single flight is request coalescing: one miss fetches while the others wait. A lease also refuses a value
        /// that a write overtook.
        major protection: Protection = 0, Protection::RANGE, "Protection",
            labels: &["none", "single flight", "lease"];
        /// The requests that come by themselves: none, a short script, or endless traffic.
        major workload: Workload = 1, Workload::RANGE, "Workload",
            labels: &["by hand", "reads and writes in turn", "a write races a read", "only writes", "four keys",
                "endless traffic", "by hand, with prices"];
        /// The time after which an entry expires, counted from the start of its fetch or write. At 0, it never does.
        major ttl: u64 = 0, Linear(0, 60), "TTL", "s", zero: "no TTL";
        /// A rule that is broken. The first three apply where writers delete: cache-aside, read-through, refresh-ahead.
        major mistake: Mistake = 0, Mistake::RANGE, "Mistake",
            labels: &["none", "delete before the write", "set instead of delete", "no delete",
                "TTL counts from arrival"];
        /// How many keys there are. In traffic, the key of rank r is requested in proportion to 1 / r.
        minor keys: u32 = 1, Log(1, 100), "Keys";
        /// How many slots each cache has. A slot holds one entry.
        minor slots: u32 = 3, Log(1, 100), "Capacity";
        /// The entry that a full cache evicts: least recently used, first in, or least frequently used.
        minor eviction: Eviction = 0, Eviction::RANGE, "Eviction", labels: &["LRU", "FIFO", "LFU"];
        /// How many caches share the keys on a hash ring.
        minor caches: u8 = 1, Linear(1, 4), "Caches";
        /// The requests a second in traffic.
        minor rate: u32 = 10, Log(1, 100), "Requests", "/s";
        /// The share of the traffic that writes.
        minor writes: u32 = 0, Linear(0, 100), "Writes", "%";
        /// How the traffic is spread over time.
        minor arrivals: Arrivals = 0, Arrivals::RANGE, "Arrivals";
        /// The time from a miss until its value reaches the cache. Each step of a write takes a quarter of it.
        minor fetch: Span = 2_000, Log(20, 5_000), "Fetch time", "ms";
        /// The time for which write-back collects writes before it flushes them to the database.
        minor flush: u64 = 4, Linear(1, 10), "Flush every", "s";
        /// Above 0, Lamport’s write-through cache runs instead, with so many processors. Only “no delete” applies to
        /// it.
        minor processors: u8 = 0, Linear(0, 2), "Lamport’s processors";
    }
}

/// Clients, caches and a database.
#[derive(Clone, Debug)]
pub struct CacheStrategies {
    pub(super) settings: Settings,
    pub(super) ring: Ring,
}

/// A request of a script: its instant in eighths of the fetch time, its key, and whether it writes.
pub type Planned = (u64, u32, bool);

impl Workload {
    /// The requests of a script.
    pub fn script(self) -> Vec<Planned> {
        match self {
            Workload::Manual | Workload::Traffic | Workload::Prices => Vec::new(),
            Workload::Turns => (0..11).map(|nth| (2 + 11 * nth, 0, nth % 3 == 2)).collect(),
            Workload::Race => {
                let reads = (0..7).map(|nth| (14 + 10 * nth, 0, false));
                [(2, 0, false), (5, 0, true)].into_iter().chain(reads).collect()
            }
            Workload::Writes => (0..12).map(|nth| (2 + 5 * nth, 0, true)).collect(),
            Workload::FourKeys => (0..)
                .zip([0, 1, 1, 1, 2, 0, 3])
                .map(|(nth, key)| (2 + 9 * nth, key, false))
                .collect(),
        }
    }
}

/// The popularity of a key by Zipf's law.
pub fn weight(key: u32) -> u32 {
    100_000 / (key + 1)
}

impl Settings {
    pub fn policy(&self) -> Policy {
        let Settings { strategy, protection, eviction, slots, ttl, .. } = *self;
        Policy { strategy, protection, eviction, slots, ttl: (ttl > 0).then(|| Span::secs(ttl)) }
    }

    /// The time for which a request travels.
    pub fn hop(&self) -> Span {
        Span::micros(self.fetch.as_micros() / 4)
    }

    /// The sum of all keys' weights.
    pub fn weights(&self) -> u32 {
        (0..self.keys).map(weight).sum()
    }
}

impl CacheStrategies {
    pub(super) fn new(mut settings: Settings) -> CacheStrategies {
        if settings.workload == Workload::FourKeys {
            settings.keys = settings.keys.max(4);
        }
        CacheStrategies { ring: Ring::new(settings.caches.into(), POINTS), settings }
    }
}

//! Every scalar parameter, once.

use kernel::{Param, Range, Span};

use super::action::SCANNED;
use super::catalogue::{Accounts, Catalogue};
use super::eviction::Policy;
use super::globe::REGIONS;
use super::model::{Cdn, Mistake};
use super::sharding::{MACHINES_MAX, Placing};
use super::store::Room;
use placements::strategy::Kind;

/// The values of the parameter: those of [`Mistake`], which is public and so closed, then those of [`Accounts`].
const MISTAKES: &[&str] = &[
    "none",
    "vary",
    "authorization",
    "purge-race",
    "edges-first",
    "from-arrival",
    "refresh",
    "waiters",
    "fallback",
];

kernel::params! {
    /// The values of the parameters, in the order of the link.
    struct Values {
        /// How many regions have a cache of their own, in this order: Europe, Asia, North America,
        /// South America, Oceania, Africa. Without any, everybody asks the origin.
        major edges: u8 = 6, Range::Linear(0, REGIONS.len() as i64), "edges";
        /// How much each machine of an edge can keep. Pictures have 32 kB to 1 MB, pages 16 to 127
        /// kB.
        major room: u32 = 3_000, Range::Log(200, 20_000), "capacity per machine", "kB";
        /// What a full cache evicts first: what was not used for longest (LRU), what came first
        /// (FIFO), what was used least (LFU), or what two newer policies think will not be asked
        /// for again.
        major eviction: u32 = 0, Range::Choice(&["lru", "fifo", "lfu", "s3-fifo", "w-tinylfu"]),
            "eviction", labels: &["LRU", "FIFO", "LFU", "S3-FIFO", "W-TinyLFU"];
        /// Time to live, or max-age: how long a cache serves a picture without asking the origin. Pages
        /// change more often and have a quarter of that, though at least a second.
        major lifetime: u32 = 60, Range::Log(1, 86_400), "TTL", "s";
        /// A rule that the caches break. Vary says that a page depends on the reader’s language, and Authorization
        /// that it is one user’s account. The two mistakes that share give away an account that was never fresh.
        major mistake: u8 = 0, Range::Choice(MISTAKES), "mistake",
            labels: &["none", "ignores Vary", "ignores Authorization", "stores a purged response",
                "purges edges first", "TTL from arrival", "refreshes for each reader",
                "shares with waiting readers", "shares when origin is down"];
        /// One more cache, before the origin, which all edges ask for what they do not have.
        minor shield: bool = 0, Range::Switch, "origin shield";
        /// For how long after its TTL a copy is still served while the cache asks the origin
        /// whether it has changed. That is called revalidation.
        minor stale: u32 = 0, Range::Linear(0, 600), "stale-while-revalidate", "s";
        /// For how long after its TTL a copy is still served when the origin does not answer:
        /// this hides a short outage, for cached objects.
        minor stale_on_error: u32 = 0, Range::Linear(0, 600), "stale-if-error", "s";
        /// Whether requests for the same object wait for one response, or each of them goes on to the
        /// origin.
        minor collapsing: bool = 1, Range::Switch, "request coalescing";
        /// How long it takes until a purge is sent to the caches.
        minor purge_delay: Span = 20, Range::Log(1, 60_000), "purge delay", "ms";
        /// How many machines share the objects of an edge. Each has the full capacity.
        minor machines: u8 = 1, Range::Linear(1, MACHINES_MAX as i64), "machines in an edge";
        /// How an edge chooses the machine for an object: on a ring, or by hash modulo the number
        /// of machines.
        minor placement: u32 = 0, Range::Choice(&["ring", "modulo"]), "placement";
        /// How many objects there are to ask for.
        minor objects: u16 = 16, Range::Log(1, 500), "objects";
        /// How much more often the first objects are asked for than the last: Zipf’s exponent. On
        /// the web 0.64 to 0.83 were measured (Breslau and others, 1999). At 0 all are asked for
        /// equally often.
        minor zipf: u32 = 3, Range::Choice(&["0", "0.25", "0.5", "0.75", "1", "1.25", "1.5"]),
            "popularity";
        /// How many requests people send. At 0 nobody asks by themselves, and you can make Ada and
        /// Raj ask.
        minor requests: u32 = 200, Range::Linear(0, 500), "requests", "a second",
            zero: "requests only by hand";
        /// The mean time between two changes at the origin; 0 for none.
        minor changes: u32 = 0, Range::Linear(0, 600), "changes every", "s",
            zero: "changes only by hand";
        /// How many requests the origin serves at the same time, 15 ms each. Other requests wait for
        /// their turn. When 50 wait, further ones get no response. With “requests” at 0 there is no
        /// limit.
        minor workers: u8 = 4, Range::Linear(1, 32), "origin concurrency";
        /// Whether people sign in with a cookie instead of the header Authorization. An account then
        /// has an entity tag and no TTL, so a cache may store it but must ask the origin for
        /// each reader. A mistake about accounts brings the sign-in that it needs.
        minor cookies: bool = 0, Range::Switch, "sign in with cookies";
    }
}

pub(super) const PARAMS: &[Param] = Values::PARAMS;

/// The value of a parameter, by its key, in a list of all.
pub(super) fn value(values: &[i64], key: &str) -> i64 {
    let place = PARAMS.iter().position(|param| param.key == key);
    place.and_then(|place| values.get(place)).copied().unwrap_or_default()
}

impl Cdn {
    /// From the values of [`PARAMS`], in its order.
    ///
    /// # Errors
    /// When there are too few or too many values.
    pub(super) fn of(values: &[i64]) -> Result<Cdn, String> {
        let set = Values::try_read(values)?;
        let policy = Policy::ALL[(set.eviction as usize).min(Policy::ALL.len() - 1)];
        // Without simulated requests there is no scan.
        let scanned = if set.requests > 0 { SCANNED } else { 0 };
        let placement = if set.placement == 0 { Kind::Ring } else { Kind::Modulo };
        let is_chosen = |name: &str| MISTAKES.get(usize::from(set.mistake)) == Some(&name);
        let mistake = Mistake::ALL.iter().copied().find(|mistake| is_chosen(mistake.name()));
        let (leak_to_waiters, leak_on_failure) = (is_chosen("waiters"), is_chosen("fallback"));
        let use_cookies = leak_to_waiters
            || leak_on_failure
            || (set.cookies && mistake != Some(Mistake::AuthorizationIgnored));
        let mut catalogue = Catalogue::new(set.objects, set.zipf);
        catalogue.accounts = Accounts { use_cookies, leak_to_waiters, leak_on_failure };
        Ok(Cdn {
            edges: set.edges,
            has_shield: set.shield,
            machines: set.machines,
            room: Room { policy, kilobytes: set.room, objects: u32::from(set.objects + scanned) },
            placement: Placing::new(placement, set.machines),
            catalogue,
            workers: (set.requests > 0).then_some(set.workers),
            lifetime_s: set.lifetime,
            revalidating_s: set.stale,
            erring_s: set.stale_on_error,
            collapses: set.collapsing,
            purge_delay: set.purge_delay,
            visits_per_s: set.requests,
            change_every_s: set.changes,
            mistake: mistake.unwrap_or(Mistake::None),
        })
    }
}

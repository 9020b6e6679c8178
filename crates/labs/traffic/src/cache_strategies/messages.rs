//! Events, actions and facts, with their words.

use super::lamport::Step;
use crate::caching::Client;
use kernel::declare::{About, Aim, Sense};
use kernel::{Allowance, Budget, Class, Lane, Tone};
use std::fmt;

const READS: Budget = Budget(Budget::FIRST);
const WRITES: Budget = Budget(Budget::FIRST + 1);
const CRASHES: Budget = Budget(Budget::FIRST + 2);

pub const BUDGETS: &[Allowance] = &[
    Allowance { budget: READS, label: "reads", limit: 2 },
    Allowance { budget: WRITES, label: "writes", limit: 2 },
    Allowance { budget: CRASHES, label: "crashes", limit: 1 },
];

/// A key by its rank, from 0.
#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub struct Key(pub u32);

impl Key {
    pub fn at(self) -> usize {
        self.0 as usize
    }
}

impl fmt::Display for Key {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        match ["tea", "jam", "egg", "ham", "oil", "pie", "nut", "fig"].get(self.at()) {
            Some(name) => f.write_str(name),
            None => write!(f, "k{}", self.0 + 1),
        }
    }
}

/// Links have a key by its name.
impl fmt::Debug for Key {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        fmt::Display::fmt(self, f)
    }
}

const STEP: About = About { class: Class::Internal, place: None, lane: None };
const TIMER: About = About { class: Class::Timer, ..STEP };

kernel::worded! {
    /// A step of a request, or a timer. A write-through cache has one connection to the database, which keeps order.
    pub enum Event: About {
        Next = TIMER, "the next request arrives";
        Get { key: Key } = STEP, "a read of {key} reaches the cache";
        Put { key: Key } = STEP, "a write of {key} begins";
        Read { id: Client, key: Key } = STEP, "the database reads {key}";
        Fill { id: Client, key: Key, version: u32 } = STEP, "the fetched {key} v{version} reaches the cache";
        Write { id: Client, key: Key, version: u32 } = STEP, "{key} v{version} reaches the database";
        Delete { id: Client, key: Key, version: u32 } = STEP, "the delete after {key} v{version} reaches the cache";
        Set { id: Client, key: Key, version: u32 } = STEP, "the set of {key} v{version} reaches the cache";
        Forward { id: Client, key: Key, version: u32 } = About { lane: Some(Lane(0)), ..STEP },
            "the cache’s {key} v{version} reaches the database";
        Confirm { id: Client, key: Key, version: u32 } = About { lane: Some(Lane(1)), ..STEP },
            "the database confirms {key} v{version}";
        Flush = TIMER, "the flush begins";
        Tick = STEP, "Lamport’s cache takes a step";
    }
}

impl Event {
    /// The open request that takes this step.
    pub fn request(&self) -> Option<Client> {
        match *self {
            Event::Read { id, .. }
            | Event::Fill { id, .. }
            | Event::Write { id, .. }
            | Event::Delete { id, .. }
            | Event::Set { id, .. }
            | Event::Forward { id, .. }
            | Event::Confirm { id, .. } => Some(id),
            _ => None,
        }
    }
}

const FREE: Aim = Aim { place: None, price: None, is_random_fault: false };

kernel::worded! {
    /// What a user does. Caches are counted from 1.
    pub enum Action: Aim {
        Read { key: Key } = FREE.for_one(READS), "Read {key}";
        Write { key: Key } = FREE.for_one(WRITES), "Write {key}";
        Crash { cache: u8 } = FREE.for_one(CRASHES).or_by_chance(), "Crash cache {cache}";
        Price { price: u16 } = FREE.for_one(WRITES), "Write tea = ${price}";
        Evict = FREE, "Evict tea from the cache";
        Invalidate = FREE, "Evict the cached tea";
    }
}

kernel::worded! {
    /// What a step has done.
    pub enum Fact: Sense {
        Hit { key: Key, version: u32 } = Sense::PLAIN, "hit: the cache has {key} v{version}";
        Expired { key: Key } = Sense::mark(Tone::Wait), "{key} has expired";
        Miss { key: Key } = Sense::mark(Tone::Plain), "miss: the cache cannot serve {key}";
        Waits { key: Key } = Sense::PLAIN, "miss: the read waits for another fetch of {key}";
        Refreshes { key: Key } = Sense::mark(Tone::Ok), "the cache starts to refresh {key}";
        Fetches { key: Key, at_once: u32 } = Sense::PLAIN, "a fetch of {key} begins: {at_once} at once";
        Read { key: Key, version: u32 } = Sense::PLAIN, "the database answers with {key} v{version}";
        Filled { key: Key, version: u32 } = Sense::PLAIN, "the cache stores the fetched {key} v{version}";
        Refused { key: Key, version: u32 } = Sense::mark(Tone::Ok), "the cache refuses the fetched {key} v{version}";
        FirstBack { key: Key, fetches: u32 } = Sense::PLAIN, "the first fetch of {key} is back, of {fetches}";
        Evicted { key: Key } = Sense::mark(Tone::Wait), "the cache evicts {key}";
        Answered { key: Key, version: u32 } = Sense::PLAIN, "the reader gets {key} v{version}";
        Stale { key: Key, version: u32, newest: u32 } = Sense::mark(Tone::Lost),
            "the reader gets the stale {key} v{version}, after v{newest} was acknowledged";
        TooOld { key: Key, ms: u64 } = Sense::mark(Tone::Lost), "the cache serves {key} as it was {ms} ms ago";
        Sent { key: Key, version: u32 } = Sense::PLAIN, "the writer sends {key} v{version} to the cache";
        Buffered { key: Key, version: u32 } = Sense::PLAIN, "only the cache stores {key} v{version}";
        Wrote { key: Key, version: u32 } = Sense::mark(Tone::Plain), "the database stores {key} v{version}";
        Deleted { key: Key } = Sense::PLAIN, "the writer deletes {key} from the cache";
        Set { key: Key, version: u32 } = Sense::PLAIN, "the cache stores the written {key} v{version}";
        Acknowledged { key: Key, version: u32 } = Sense::PLAIN, "the write of {key} v{version} is acknowledged";
        Unsaved { writes: u32 } = Sense::PLAIN, "acknowledged writes that are only in a cache: {writes}";
        Crashed { cache: u8, lost: u32 } = Sense::mark(Tone::Lost),
            "cache {cache} crashes; acknowledged writes lost: {lost}";
        Lamport { step: Step } = Sense::PLAIN, "{step}";
    }
}

//! The steps of reads, writes, flushes and crashes. Each step is one operation at a cache or at the database.

use super::messages::{Action, Event, Fact, Key};
use super::params::{CacheStrategies, Mistake, Workload, weight};
use super::prices::{FIRST_PRICE, TEA};
use super::state::{Reader, Request, State, Value};
use crate::caching::{Cache, Client, Entry, Lookup, Strategy};
use kernel::{Aside, Cx, Draw, Span, Time};

/// The streams of chance.
const GAP: u8 = 0;
const KEY: u8 = 1;
const KIND: u8 = 2;

/// The number of steps in a trail that may end, and in the longest one.
const TRAIL_LEAST: usize = 4;
const TRAIL_MOST: usize = 12;

/// One step of the system.
pub struct Turn<'a, 'b> {
    pub model: &'a CacheStrategies,
    pub state: &'a mut State,
    pub cx: &'a mut Cx<'b, CacheStrategies>,
}

impl Turn<'_, '_> {
    /// Brings the next request of the traffic.
    pub fn arrive(&mut self) {
        let (settings, nth) = (&self.model.settings, self.state.arrived);
        let (mut key, mut left) = (0, settings.weights());
        while !self.cx.chance(Draw::nth(KEY, nth, key.into()), weight(key), left) {
            (key, left) = (key + 1, left - weight(key));
        }
        match self.cx.chance(Draw::nth(KIND, nth, 0), settings.writes, 100) {
            true => self.put(Key(key)),
            false => self.get(Key(key)),
        }
        let mean = Span::micros(1_000_000 / u64::from(settings.rate));
        let gap = settings.arrivals.gap(mean, (GAP, nth), self.cx);
        self.cx.after(gap, Event::Next);
        self.state.arrived += 1;
    }

    /// A read reaches the cache.
    pub fn get(&mut self, key: Key) {
        let (id, now) = (self.open(), self.now());
        let newest = self.state.observer.records[key.at()].acknowledged;
        let request = self.state.request(id);
        self.cx.record(|arrived| request.reader.0 = Some(Reader { arrived, newest }));
        let lookup = self.cache(key).get(key.0, id, now);
        if let Lookup::Hit(value) | Lookup::Refresh(value) = lookup {
            self.hit(id, key, value);
        } else {
            self.state.log.0.misses += 1;
            self.begin_trail(key);
        }
        match lookup {
            Lookup::Hit(_) => _ = self.state.close(id),
            Lookup::Refresh(_) => {
                self.cx.tell(Fact::Refreshes { key });
                self.fetch(id, key);
            }
            Lookup::Miss => {
                if self.cache(key).line(key.0).entry.is_some() {
                    self.cx.tell(Fact::Expired { key });
                }
                self.show(Fact::Miss { key });
                self.fetch(id, key);
            }
            Lookup::Wait => {
                self.state.request(id).inside = Some(self.owner(key));
                self.show(Fact::Waits { key });
            }
        }
    }

    fn hit(&mut self, id: Client, key: Key, Value { version, as_of }: Value) {
        self.state.log.0.hits += 1;
        self.show(Fact::Hit { key, version });
        // A value that is newer than the database's is the truth, however long ago it was written.
        let (age, is_copy) = (self.now().since(as_of), version <= self.state.database[key.at()]);
        if is_copy && self.model.settings.policy().ttl.is_some_and(|ttl| age > ttl) {
            self.cx.tell(Fact::TooOld { key, ms: age.as_micros() / 1_000 });
        }
        self.answer(id, key, version);
    }

    fn fetch(&mut self, id: Client, key: Key) {
        let (settings, cache, now) = (&self.model.settings, self.owner(key), self.now());
        let request = self.state.request(id);
        request.began = now;
        request.inside = (settings.strategy != Strategy::CacheAside).then_some(cache);
        let at_once = self.state.observer.begin_fetch(id, key, cache);
        self.cx.tell(Fact::Fetches { key, at_once });
        self.cx.after(settings.hop(), Event::Read { id, key });
    }

    /// The database takes its snapshot early. The rest of the fetch time passes before the value reaches the cache.
    pub fn read(&mut self, id: Client, key: Key) {
        let (settings, version) = (&self.model.settings, self.state.database[key.at()]);
        self.state.request(id).as_of = self.now();
        self.show(Fact::Read { key, version });
        self.cx.after(settings.fetch - settings.hop(), Event::Fill { id, key, version });
    }

    pub fn fill(&mut self, id: Client, key: Key, version: u32) {
        if let Some(fetches) = self.state.observer.end_fetch(id) {
            self.cx.tell(Fact::FirstBack { key, fetches });
        }
        let entry = self.entry(id, version);
        let filled = self.cache(key).fill(key.0, id, entry);
        self.show(match filled.is_stored {
            true => Fact::Filled { key, version },
            false => Fact::Refused { key, version },
        });
        self.evicted(filled.evicted);
        for id in [id].into_iter().chain(filled.served) {
            self.answer(id, key, version);
            self.state.close(id);
        }
        if let Some(next) = filled.next {
            self.fetch(next, key);
        }
    }

    fn answer(&mut self, id: Client, key: Key, version: u32) {
        let Some(Reader { arrived, newest }) = self.state.request(id).reader.0.take() else {
            return;
        };
        let log = &mut self.state.log.0;
        self.cx.record(|now| log.latencies.record(now.since(arrived)));
        log.answered += 1;
        log.stale += u32::from(version < newest);
        self.cx.tell(match version < newest {
            true => Fact::Stale { key, version, newest },
            false => Fact::Answered { key, version },
        });
    }

    /// A write takes its first step.
    pub fn put(&mut self, key: Key) {
        let (settings, id) = (&self.model.settings, self.open());
        let version = self.state.observer.issue(key);
        self.begin_trail(key);
        match settings.strategy {
            Strategy::WriteThrough => {
                self.state.request(id).inside = Some(self.owner(key));
                self.show(Fact::Sent { key, version });
                self.cx.after(settings.hop(), Event::Forward { id, key, version });
            }
            Strategy::WriteBack => {
                let entry = self.entry(id, version);
                let evicted = self.cache(key).set_dirty(key.0, entry);
                self.show(Fact::Buffered { key, version });
                self.evicted(evicted);
                self.acknowledge(id, key, version);
                self.tell_unsaved();
                self.cx.after_once(Span::secs(settings.flush), Event::Flush);
            }
            strategy if strategy.deletes() && settings.mistake == Mistake::DeleteFirst => {
                self.invalidate(key);
                self.cx.after(settings.hop(), Event::Write { id, key, version });
            }
            _ => self.write(id, key, version),
        }
    }

    /// A write of tea takes its first step, and its version gets a price. So does the first version, which it replaces.
    pub(super) fn put_price(&mut self, price: u16) {
        self.put(TEA);
        let (version, log) = (self.state.observer.records[TEA.at()].issued, &mut self.state.log.0);
        self.cx.record(|_| {
            log.prices.extend((log.prices.is_empty() && version == 2).then_some((1, FIRST_PRICE)));
            log.prices.push((version, price));
        });
    }

    /// A key loses its entry, as if the cache needed the slot.
    pub(super) fn evict(&mut self, key: Key) {
        self.cache(key).delete(key.0);
        self.evicted(Some(key.0));
    }

    /// A write reaches the database.
    pub fn write(&mut self, id: Client, key: Key, version: u32) {
        let settings = &self.model.settings;
        self.state.request(id).as_of = self.now();
        self.save(key, version);
        let next = match (settings.strategy, settings.mistake) {
            (Strategy::WriteThrough, _) => Event::Confirm { id, key, version },
            (Strategy::WriteAround, _) | (_, Mistake::DeleteFirst | Mistake::NoDelete) => {
                return self.acknowledge(id, key, version);
            }
            (_, Mistake::SetAfterWrite) => Event::Set { id, key, version },
            _ => Event::Delete { id, key, version },
        };
        self.cx.after(settings.hop(), next);
    }

    pub fn delete(&mut self, id: Client, key: Key, version: u32) {
        self.invalidate(key);
        self.acknowledge(id, key, version);
    }

    pub fn set(&mut self, id: Client, key: Key, version: u32) {
        let entry = self.entry(id, version);
        let evicted = self.cache(key).set(key.0, entry);
        self.show(Fact::Set { key, version });
        self.evicted(evicted);
        self.acknowledge(id, key, version);
    }

    /// Traffic keeps the timer running. Otherwise the first dirty write starts it, so that a run comes to rest.
    pub fn flush(&mut self) {
        let caches = self.state.caches.iter_mut().flatten();
        for (key, value) in caches.flat_map(Cache::flush).collect::<Vec<_>>() {
            self.save(Key(key), value.version);
        }
        self.tell_unsaved();
        if self.model.settings.workload == Workload::Traffic {
            self.cx.after(Span::secs(self.model.settings.flush), Event::Flush);
        }
    }

    /// A cache leaves the ring for good. The last one restarts, empty.
    pub fn crash(&mut self, cache: u8) {
        let (settings, at) = (&self.model.settings, cache - 1);
        let is_last = self.state.alive().count() == 1;
        self.state.caches[usize::from(at)] =
            is_last.then(|| Cache::new(settings.policy(), settings.keys));
        let is_inside = |it: &Option<Request>| it.is_some_and(|it| it.inside == Some(at));
        let failed: Vec<bool> = self.state.requests.iter().map(is_inside).collect();
        self.cx.cancel_where(|event| event.request().is_some_and(|id| failed[id as usize]));
        (0..).zip(failed).filter(|it| it.1).for_each(|(id, _)| _ = self.state.close(id));
        self.state.observer.forget_fetches(at);
        let before = self.state.observer.lost;
        for key in self.model.keys() {
            if self.model.is_missing(self.state, key) {
                self.state.observer.lose(key);
            }
        }
        self.state.log.0.crashes += 1;
        self.show(Fact::Crashed { cache, lost: self.state.observer.lost - before });
        if settings.strategy == Strategy::WriteBack {
            self.tell_unsaved();
        }
    }

    /// The time, where a TTL needs it. A search without one then tries every order of the steps.
    fn now(&mut self) -> Time {
        if self.model.settings.ttl > 0 { self.cx.now() } else { Time::ZERO }
    }

    fn owner(&self, key: Key) -> u8 {
        self.model.owner(self.state, key) as u8
    }

    fn cache(&mut self, key: Key) -> &mut Cache<Value> {
        let at = self.model.owner(self.state, key);
        self.state.caches[at].as_mut().expect("an owner lives")
    }

    fn open(&mut self) -> Client {
        let now = self.now();
        self.state.open(Request { inside: None, began: now, as_of: now, reader: Aside(None) })
    }

    /// A write or a miss begins a new trail, unless the old one is short, unfinished, or explains a difference.
    fn begin_trail(&mut self, key: Key) {
        let now = self.now();
        let is_told = self.state.requests.len() == 1 && self.state.log.0.trail.len() >= TRAIL_LEAST;
        if is_told && self.model.differing(self.state, key, now).is_none() {
            self.state.log.0.trail.clear();
        }
    }

    /// Each press at rest begins a new trail. A crash and a stale hit keep the steps that explain them.
    pub(super) fn clear_trail_before(&mut self, action: &Action) {
        let now = self.now();
        let is_explained = match *action {
            Action::Read { key } => self.model.differing(self.state, key, now).is_some(),
            _ => matches!(action, Action::Crash { .. }),
        };
        if self.state.requests.is_empty() && !is_explained {
            self.state.log.0.trail.clear();
        }
    }

    /// The entry of a request's value. Its TTL counts from the request's start, which is before the database's step.
    fn entry(&mut self, id: Client, version: u32) -> Entry<Value> {
        let Request { began, as_of, .. } = *self.state.request(id);
        let is_from_arrival = self.model.settings.mistake == Mistake::TtlFromArrival;
        let born = if is_from_arrival { self.now() } else { began };
        Entry { value: Value { version, as_of }, born }
    }

    fn invalidate(&mut self, key: Key) {
        self.cache(key).delete(key.0);
        self.show(Fact::Deleted { key });
    }

    fn save(&mut self, key: Key, version: u32) {
        self.state.database[key.at()] = version;
        self.state.observer.save(key, version);
        self.show(Fact::Wrote { key, version });
    }

    fn acknowledge(&mut self, id: Client, key: Key, version: u32) {
        self.state.close(id);
        self.state.observer.acknowledge(key, version);
        self.state.log.0.acknowledged += 1;
        // Only write-through has an acknowledgement that is an arrow of its own.
        match self.model.settings.strategy {
            Strategy::WriteThrough => self.show(Fact::Acknowledged { key, version }),
            _ => self.cx.tell(Fact::Acknowledged { key, version }),
        }
    }

    fn evicted(&mut self, key: Option<u32>) {
        if let Some(key) = key {
            self.cx.tell(Fact::Evicted { key: Key(key) });
        }
    }

    fn tell_unsaved(&mut self) {
        self.cx.tell(Fact::Unsaved { writes: self.state.observer.unsaved() });
    }

    /// Tells a fact, and adds it to the trail unless it repeats the one before.
    fn show(&mut self, fact: Fact) {
        let trail = &mut self.state.log.0.trail;
        self.cx.record(|_| {
            if trail.last().is_none_or(|last| last.1 != fact) {
                trail.push((trail.last().map_or(1, |last| last.0 + 1), fact.clone()));
                trail.drain(..trail.len().saturating_sub(TRAIL_MOST));
            }
        });
        self.cx.tell(fact);
    }
}

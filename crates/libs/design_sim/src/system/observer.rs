//! The observer: what clients were told, and what became of it.
//!
//! It keeps a request for as long as a call, a job or a log record works for it. Then it settles the request: what
//! the answer promised must be in a store. So its memory does not grow with time.

use super::added::Added;
use super::call::{Batch, Got, Outcome, RequestId};
use super::history::History;
use super::slab::Slab;
use super::trace::{Lack, Trace};
use super::updates::{Seen, Writers};
use super::versions::{Version, Versions};
use crate::plan::{DataId, DataSets, FlowId, LINKS, MachineId, OpId, Plan};
use design::{Need, Share};
use kernel::{Aside, rng};
use std::collections::VecDeque;

#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub struct Observer {
    pub requests: Slab<Request>,
    /// The number of requests so far.
    pub sent: u32,
    pub harm: Harm,
    pub lapses: Added<Lapses>,
    /// These two count like a [`History`], in a design whose SLOs or steps depend on them.
    pub anomalies: Aside<Anomalies>,
    pub writers: Aside<Writers>,
    ledgers: Vec<Ledger>,
    /// Whether a fault has emptied a cache. A durable record that no step can read from then on is lost.
    pub has_seen_emptying: Added<bool>,
    /// With manual traffic, the acknowledged writes that are due once time passes. They count like a [`History`].
    pub unripe: Aside<Vec<(DataId, u32, Version)>>,
}

/// The numbers of requests whose data went wrong.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, Hash)]
pub struct Harm {
    pub lost: u32,
    pub duplicates: u32,
    pub stale: u32,
}

/// The counts of the goals `own-stale`, `late` and `throttled`.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, Hash)]
pub struct Lapses {
    pub own_stale: u32,
    pub late: u32,
    pub throttled: u32,
}

/// What is counted with or without an SLO.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub struct Anomalies {
    pub partial: u32,
    pub lost_updates: u32,
    pub dead_letters: u32,
    /// The jobs that were not done when the run ended.
    pub unfinished_jobs: u32,
}

/// What clients were told of one data set.
#[derive(Clone, Debug, Default, PartialEq, Eq, Hash)]
struct Ledger {
    /// For each key: the version that must be seen, and the first request that must see it.
    due: Versions,
    due_from: Versions,
    /// The acknowledged writes that need not be seen yet: when they must, their key and their version.
    ripening: VecDeque<(u64, u32, Version)>,
    /// For each unique key, the request that was told to have it.
    owners: Versions,
    /// For each key, the latest write that was acknowledged to its own user.
    own: Added<Versions>,
}

#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub struct Request {
    /// Its number, counted from 1. It is the version of what it writes.
    pub number: Version,
    pub flow: FlowId,
    /// The random number that its keys come from, and its key in the data set of its flow.
    pub draw: u32,
    pub key: u32,
    /// The versions of its own keys that it must see, where there are any.
    pub owed: Vec<(DataId, Version)>,
    /// The waits, calls, jobs and log records that work for it.
    pub holders: u32,
    /// What the client got.
    pub answer: Outcome,
    /// Whether it found that another request has its unique key.
    pub is_turned_away: bool,
    /// Whether nothing is owed to it: its client was told so, or its job found the key taken.
    pub is_excused: bool,
    pub is_duplicated: bool,
    /// The data sets that it has changed with an idempotency key.
    pub keyed: DataSets,
    /// The data sets that it has ever changed, and those whose change no failover can undo.
    pub changed: DataSets,
    pub kept: DataSets,
    /// The data set of each change that only a primary has.
    pub unreplicated: Vec<DataId>,
    /// Few requests have any, so it is a box.
    extras: Added<Option<Box<Extras>>>,
    /// A search tells states apart by it, and the fingerprint of a link does not.
    pub history: Aside<History>,
    pub seen: Aside<Seen>,
    pub trace: Aside<Trace>,
}

/// What a request has only in designs with users, direct transfers, crawls, sagas, failed jobs or trusted caches.
#[derive(Clone, Debug, Default, PartialEq, Eq, Hash)]
pub struct Extras {
    /// The versions that its own user has written.
    pub own: Vec<(DataId, Version)>,
    /// What its client has from earlier calls.
    pub got: Got,
    pub is_poll: bool,
    /// The data sets whose write a push has brought to its user.
    pub pushed: DataSets,
    /// The instant by which its record must be fetched.
    pub deadline: Option<u64>,
    pub is_fetched: bool,
    /// A bit for each link that has become a job.
    pub followed: u8,
    /// The limit that has sent its job back.
    pub requeued_by: Option<OpId>,
    pub counts: Added<Vec<Count>>,
    /// The data set that it could not read after a cache was emptied.
    pub unreadable: Added<Option<DataId>>,
    /// What its dead letters and its waiting jobs would change. That is late, and not lost.
    pub deferred: Added<DataSets>,
    pub saga: Added<Saga>,
}

/// A request's writes with `compensate`.
#[derive(Clone, Debug, Default, PartialEq, Eq, Hash)]
pub struct Saga {
    /// Those that have begun, in their order.
    pub writes: Vec<OpId>,
    /// The data sets that a compensation has reached.
    pub undone: DataSets,
    /// Whether an attempt has found a key taken by an earlier attempt of its own.
    pub has_own_key: bool,
}

/// A count that only a cache has.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
pub struct Count {
    pub data: DataId,
    pub machine: MachineId,
    pub slot: u32,
}

/// What settling a request has found.
#[derive(Clone, Copy, Debug, Default)]
pub struct Settlement {
    pub lost: Option<DataId>,
    /// The unique data set of which it got a key, and the request that had this key before, if any.
    pub claimed: Option<(DataId, Option<Version>)>,
}

impl Request {
    #[inline]
    pub fn extras(&self) -> Option<&Extras> {
        self.extras.0.as_deref()
    }

    pub fn extras_mut(&mut self) -> &mut Extras {
        self.extras.0.get_or_insert_default()
    }

    /// The number of links that its fetch has found. It follows from its random number, whatever the design does. With
    /// manual traffic a seed has one.
    pub fn links(&self, plan: &Plan) -> u32 {
        let crawl =
            plan.source(self.flow).crawl.filter(|_| self.extras().is_some_and(|it| it.is_fetched));
        let chance = crawl.map_or(0, |crawl| plan.table(crawl.data).link_chance.0);
        if plan.is_manual {
            return u32::from(chance > 0 && self.draw == 0);
        }
        let is_there = |nth: &u32| self.link_draw(LINKS + nth) % Share::ALL.0 < chance;
        (0..LINKS).filter(is_there).count() as u32
    }

    /// The random number of one of its links.
    pub fn link_draw(&self, nth: u32) -> u32 {
        (rng::keyed(self.draw.into(), 0, nth.into(), 0) >> 32) as u32
    }

    /// Whether a store or provider has its change of a data set.
    pub fn is_applied(&self, data: DataId) -> bool {
        self.kept.has(data) || self.unreplicated.contains(&data)
    }

    /// Whether its change is neither made, nor left to a job that a queue still has.
    fn is_missing(&self, data: DataId) -> bool {
        !self.is_applied(data) && !self.extras().is_some_and(|extras| extras.deferred.0.has(data))
    }

    /// A promised write that stands and one that does not, if it has both.
    #[inline]
    pub fn partial(&self, plan: &Plan) -> Option<(DataId, DataId)> {
        let promised = plan.source(self.flow).atomic;
        let missing = promised.iter().find(|data| self.is_missing(*data))?;
        let standing = promised.iter().find(|data| self.is_applied(*data))?;
        (!self.extras().is_some_and(|extras| extras.is_poll)).then_some((standing, missing))
    }

    /// Its key in a data set. A new key is its number.
    #[inline]
    pub fn key_in(&self, plan: &Plan, data: DataId) -> u32 {
        let (root, source) = (plan.table(data).root, plan.source(self.flow));
        match source.root == Some(root) {
            true => self.key,
            false => key(plan, self.flow, root, self.draw, self.number),
        }
    }
}

fn key(plan: &Plan, flow: FlowId, root: DataId, draw: u32, number: Version) -> u32 {
    let table = plan.table(root);
    match table.keys {
        0 => number,
        1 => 0,
        keys if table.celebrity == 0 => {
            let (key, source) = (table.popularity.key(draw), plan.source(flow));
            match source.own.filter(|regions| *regions <= keys) {
                Some(regions) => {
                    key / regions % (keys / regions) * regions + u32::from(source.region)
                }
                None => key,
            }
        }
        _ if plan.source(flow).is_celebrity => 0,
        keys => 1 + table.popularity.key(draw) % (keys - 1),
    }
}

impl Observer {
    pub fn new(plan: &Plan) -> Observer {
        Observer {
            requests: Slab::new(plan.is_manual),
            sent: 0,
            harm: Harm::default(),
            lapses: Added::default(),
            anomalies: Aside::default(),
            writers: Aside::default(),
            has_seen_emptying: Added(false),
            unripe: Aside::default(),
            ledgers: vec![Ledger::default(); plan.tables.len()],
        }
    }

    /// A client sends a request. Its key is that of the `user`, or else it comes from `draw`.
    pub fn open(&mut self, plan: &Plan, flow: FlowId, draw: u32, user: Option<u32>) -> RequestId {
        self.sent += 1;
        let number = self.sent;
        let drawn =
            || plan.source(flow).root.map_or(number, |root| key(plan, flow, root, draw, number));
        let key = user.unwrap_or_else(drawn);
        let mut request = Request {
            number,
            flow,
            draw,
            key,
            owed: Vec::new(),
            holders: 0,
            answer: Outcome::Open,
            is_turned_away: false,
            is_excused: false,
            is_duplicated: false,
            keyed: DataSets::default(),
            changed: DataSets::default(),
            kept: DataSets::default(),
            unreplicated: Vec::new(),
            extras: Added(None),
            history: Aside::default(),
            seen: Aside::default(),
            trace: Aside::default(),
        };
        for data in plan.source(flow).reads.iter() {
            let (ledger, key) = (&self.ledgers[usize::from(data)], request.key_in(plan, data));
            let (due, own) =
                (ledger.due.get(plan.table(data).author(key, 0)), ledger.own.0.get(key));
            request.owed.extend((due > 0).then_some((data, due)));
            if own > 0 && plan.source(flow).own.is_some() {
                request.extras_mut().own.push((data, own));
            }
        }
        self.requests.insert(number - 1, || request)
    }

    #[inline]
    pub fn hold(&mut self, batch: &Batch) {
        batch.requests().iter().for_each(|id| self.requests[*id].holders += 1);
    }

    /// Whether a request was owed a later version of a followee’s key when it was sent. It errs towards no, if a still
    /// later version has become due since.
    #[inline]
    pub fn is_stale(&self, number: Version, data: DataId, key: u32, version: Version) -> bool {
        let ledger = &self.ledgers[usize::from(data)];
        version < ledger.due.get(key) && ledger.due_from.get(key) <= number
    }

    /// From this instant on, the writes whose time is up must be seen.
    #[inline]
    pub fn ripen(&mut self, now: u64) {
        for ledger in &mut self.ledgers {
            while let Some((_, key, version)) = ledger.ripening.pop_front_if(|it| it.0 <= now) {
                if version > ledger.due.get(key) {
                    ledger.due.set(key, version);
                    ledger.due_from.set(key, self.sent + 1);
                }
            }
        }
    }

    /// With manual traffic, all acknowledged writes become due. Returns the time that this takes.
    pub fn ripen_all(&mut self, plan: &Plan) -> u64 {
        let mut time = 0;
        for (data, key, version) in self.unripe.0.drain(..) {
            self.ledgers[usize::from(data)].ripening.push_back((0, key, version));
            time = time.max(plan.table(data).fresh);
        }
        time
    }

    /// A client is told that its request has succeeded.
    pub fn acknowledge(&mut self, plan: &Plan, id: RequestId, now: u64) {
        let request = &self.requests[id];
        let source = plan.source(request.flow);
        for data in source.changes.iter().filter(|data| !source.inserts.has(*data)) {
            let table = plan.table(data);
            let is_written = !table.is_unique || (table.keys > 0 && request.is_applied(data));

            if table.is_watched && is_written && !request.is_excused {
                let (ledger, key) =
                    (&mut self.ledgers[usize::from(data)], request.key_in(plan, data));
                if !plan.is_manual || table.fresh == 0 {
                    ledger.ripening.push_back((now + table.fresh, key, request.number));
                } else if table.can_ripen {
                    let author =
                        table.author(key, if source.is_celebrity { table.followers } else { 0 });
                    self.unripe.0.push((data, author, request.number));
                }
                if source.own.is_some() {
                    ledger.own.0.raise(key, request.number);
                }
            }
        }
    }

    /// What an answer lacks, or else the stale read that it has, with its key.
    pub fn examine(
        &self,
        plan: &Plan,
        id: RequestId,
        got: &Got,
    ) -> Result<Option<(OpId, u32)>, Lack> {
        let request = &self.requests[id];
        let (source, mut stale) = (plan.source(request.flow), got.stale);
        if request.is_excused {
            return Ok(None);
        }
        for data in source.reads.iter() {
            let table = plan.table(data);
            if table.shards > 0 {
                let read = (0..table.shards).filter(|nth| got.has_bit(table.first_bit + nth));
                let read = read.count() as u32;
                let needed = u64::from(table.shards) * u64::from(source.coverage.0);
                if read == 0 || u64::from(read) * u64::from(Share::ALL.0) < needed {
                    return Err(Lack::Shards(data, read));
                }
            } else if table.is_feed {
                stale = stale.or(self.examine_feed(plan, request, data, got)?);
            } else if !got.reads.has(data) {
                return Err(Lack::Data(data));
            }
        }
        let mut due = DataSets(source.changes.0 & source.stored.0).iter();
        if let Some(data) = due.find(|data| !got.confirmed.has(*data)) {
            return Err(Lack::Confirmation(data));
        }
        if got.work < source.work {
            return Err(Lack::Work);
        }
        request.history.0.premature.map_or(Ok(stale), |step| Err(Lack::Order(step)))
    }

    /// An answer lacks a data set. It has failed for that, so a write that needed the data was promised to nobody.
    pub fn note_unread(&mut self, plan: &Plan, id: RequestId, data: DataId) {
        let request = &mut self.requests[id];
        request
            .history
            .0
            .premature
            .take_if(|it| matches!(it.need, Some(Need::Read { read, .. }) if read == data));
        if self.has_seen_emptying.0 && plan.source(request.flow).cache_only.has(data) {
            request.extras_mut().unreadable.0 = Some(data);
        }
    }

    /// The post of each followee must have been read by itself, or be no newer than the feed.
    fn examine_feed(
        &self,
        plan: &Plan,
        request: &Request,
        feed: DataId,
        got: &Got,
    ) -> Result<Option<(OpId, u32)>, Lack> {
        let (root, user) = (plan.table(feed).root, request.key_in(plan, feed));
        let posts = plan.table(root);
        let is_read = |nth: u32| got.has_bit(posts.first_bit + nth);
        for nth in (0..posts.followees()).filter(|nth| !is_read(*nth)) {
            let (op, version) = got.feed.filter(|_| got.reads.has(feed)).ok_or(Lack::Data(feed))?;
            let author = posts.author(posts.followee(user, nth), nth);
            let is_celebrity = posts.celebrity > 0 && author == 0;
            if !(is_celebrity && is_read(posts.followers))
                && self.is_stale(request.number, root, author, version)
            {
                return Ok(Some((op, author)));
            }
        }
        Ok(None)
    }

    /// Judges a request for which nothing works any more.
    pub fn settle(&mut self, plan: &Plan, request: &Request) -> Settlement {
        let mut settlement = Settlement::default();
        if request.answer.is_failure() && request.answer != Outcome::Incomplete {
            return settlement;
        }
        if !request.is_excused {
            let mut promised = plan.source(request.flow).changes.iter();
            let is_crawled =
                |it: &Extras| it.is_fetched && it.followed.count_ones() == request.links(plan);
            let uncrawled = plan
                .source(request.flow)
                .crawl
                .filter(|_| !request.extras().is_some_and(is_crawled));
            settlement.lost = uncrawled
                .map(|crawl| crawl.data)
                .or_else(|| promised.find(|data| request.is_missing(*data)))
                .or_else(|| request.history.0.premature?.spoils(plan))
                .or_else(|| request.extras()?.unreadable.0);
            self.harm.lost += u32::from(settlement.lost.is_some());
        }
        let is_shared = |data: &DataId| plan.table(*data).is_unique && plan.table(*data).keys > 0;
        for data in request.changed.iter().filter(is_shared) {
            let (owners, key) =
                (&mut self.ledgers[usize::from(data)].owners, request.key_in(plan, data));
            let before = Some(owners.get(key)).filter(|owner| *owner > 0);
            if request.answer != Outcome::Taken || request.is_applied(data) {
                owners.set(key, request.number);
                settlement.claimed = Some((data, before));
                self.harm.duplicates += u32::from(before.is_some());
            }
        }
        settlement
    }
}

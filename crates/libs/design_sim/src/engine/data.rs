//! Data: reads and writes at caches, stores and providers, and what replicas receive.

use super::Engine;
use crate::plan::{Change, DataId, MachineId, OpId, PartId};
use crate::system::call::{Batch, Call, CallId, Got, LogRecord, Outcome, Phase, RequestId, Waiter};
use crate::system::events::{Event, Fact, Wrong};
use crate::system::history::Premature;
use crate::system::timing::Effect;
use crate::system::versions::Version;
use design::{Each, Kind};
use std::ops::Range;

/// The places of a data set's versions.
const PRIMARY: usize = 0;
const REPLICAS: usize = 1;

impl Engine<'_> {
    /// The index of the shard of a store's machine.
    pub(super) fn shard_of(&self, machine: MachineId) -> usize {
        let site = self.plan.site(self.plan.owner(machine));
        usize::from(site.slices.start + (machine - site.machines.start) / site.copies)
    }

    /// The machines of its shard.
    fn copies(&self, machine: MachineId) -> Range<MachineId> {
        let site = self.plan.site(self.plan.owner(machine));
        let first = machine - (machine - site.machines.start) % site.copies;
        first..first + site.copies
    }

    fn is_replica(&self, copy: MachineId, primary: MachineId) -> bool {
        copy != primary && !self.system.machine(copy).is_behind
    }

    /// The other machines of its shard that have all writes, or are receiving them.
    pub(super) fn replicas(&self, machine: MachineId) -> impl Iterator<Item = MachineId> {
        self.copies(machine).filter(move |id| self.is_replica(*id, machine))
    }

    #[inline(never)]
    pub(super) fn read(&mut self, id: CallId, data: DataId) -> Outcome {
        let Call { op: at, machine, key, item, ref batch, .. } = self.system.calls[id];
        let (op, table, lead) = (self.plan.op(at), self.plan.table(data), batch.lead());
        let site = self.plan.site(op.part);
        let is_lagging = site.kind == Kind::Store
            && self.system.shards[self.shard_of(machine)].primary != machine;
        let version = if site.kind == Kind::Cache {
            let held = self.cached(id, data);

            let Some(version) = held.filter(|_| op.is_inert || !self.suppose(false)) else {
                return Outcome::Miss;
            };
            version
        } else if table.keys == 0 {
            let request = &self.system.observer.requests[lead];
            Version::from(if is_lagging {
                request.kept.has(data)
            } else {
                request.is_applied(data)
            })
        } else {
            self.system.records[usize::from(data)][if is_lagging { REPLICAS } else { PRIMARY }]
                .get(key)
        };
        let got = self.observe_read(lead, at, data, (key, item), version);
        let call = &mut self.system.calls[id];
        (call.version, call.got) = (version, got);
        if table.is_updated && call.waiter != Waiter::Nobody {
            self.note_read(lead, data, key, version);
        }
        let request = &self.system.observer.requests[lead];
        let is_gathered = matches!(op.options.each, Some(Each::Followee | Each::Celebrity));
        if op.is_guard && version > 0 && !is_gathered {
            let is_held =
                site.kind == Kind::Cache && version != request.number && self.has_holds(op.part);
            return self.turn_away(id, data, is_held);
        }
        if table.keys == 0 && !op.is_guard && self.plan.source(request.flow).stored.has(data) {
            return self.read_own(id, data);
        }
        Outcome::Done
    }

    /// What a read of a version brings its request.
    #[inline]
    pub(super) fn observe_read(
        &self,
        lead: RequestId,
        at: OpId,
        data: DataId,
        (key, item): (u32, u32),
        version: Version,
    ) -> Got {
        let (op, table) = (self.plan.op(at), self.plan.table(data));
        let request = &self.system.observer.requests[lead];
        let reads = self.plan.source(request.flow).reads;
        let is_gathered = matches!(op.options.each, Some(Each::Followee | Each::Celebrity));
        let is_owed = reads.has(data) || is_gathered && !table.is_feed;
        let is_stale = is_owed
            && match is_gathered {
                true => self.system.observer.is_stale(
                    request.number,
                    data,
                    table.author(key, item),
                    version,
                ),
                false => request.owed.iter().any(|owed| owed.0 == data && version < owed.1),
            };
        let mut got = Got::default();
        if is_stale {
            got.details.make().stale = Some((at, key));
        }
        if !is_gathered {
            let own = request.extras().map_or(&[][..], |extras| &extras.own);
            if own.iter().any(|own| own.0 == data && version < own.1) {
                got.details.make().own_stale.0 = Some(at);
            }
            if self.plan.source(request.flow).tracked.has(data) {
                got.details.make().versions.0.push((data, version));
            }
        }
        if is_gathered || op.options.each == Some(Each::Shard) {
            got.set_bit(table.first_bit + item);
        } else if self.plan.fan_out(op).is_some() {
            (0..table.shards).for_each(|nth| got.set_bit(table.first_bit + nth));
        } else {
            got.reads.insert(data);
            if table.is_feed {
                got.details.make().feed = Some((at, version));
            }
        }
        got
    }

    /// Notes whose write a request has read, if it goes on to write that record.
    pub(super) fn note_read(&mut self, id: RequestId, data: DataId, key: u32, version: Version) {
        let observer = &mut self.system.observer;
        let request = &mut observer.requests[id];
        if self.plan.source(request.flow).updates.has(data)
            && key == request.key_in(self.plan, data)
        {
            let is_current = version >= self.system.records[usize::from(data)][PRIMARY].get(key);
            request.seen.0.note(data, observer.writers.0.latest(data, key), is_current);
        }
    }

    /// A call fetches a record that its own request writes. A record that was never written cannot be read.
    fn read_own(&mut self, id: CallId, data: DataId) -> Outcome {
        let call = &mut self.system.calls[id];
        if call.version > 0 {
            call.got.confirmed.insert(data);
            return Outcome::Done;
        }
        let history = &mut self.system.observer.requests[call.batch.lead()].history.0;
        history.premature.get_or_insert(Premature { op: call.op, need: None });
        Outcome::Miss
    }

    fn has_holds(&self, cache: PartId) -> bool {
        self.plan.ops.iter().any(|op| op.part == cache && op.options.is_if_free)
    }

    /// A call has found its unique key taken. That excuses its request only if the store has another’s write, or
    /// a cache another’s hold.
    pub(super) fn turn_away(&mut self, id: CallId, data: DataId, is_held: bool) -> Outcome {
        let call = &mut self.system.calls[id];
        let is_stored = self.system.records[usize::from(data)][PRIMARY].get(call.key) > 0;
        let request = &mut self.system.observer.requests[call.batch.lead()];
        // A hold may be a data set of its own, with the same keys.
        let is_alike = |it: DataId| {
            self.plan.table(it).is_unique && self.plan.table(it).root == self.plan.table(data).root
        };
        let mut promised = self.plan.source(request.flow).changes.iter();
        let promised = promised.find(|it| *it == data || is_held && is_alike(*it));
        let data = promised.unwrap_or(data);
        let is_other = promised.is_some() && (is_stored || is_held) && !request.changed.has(data);
        request.is_turned_away |= is_other;
        request.is_excused |= is_other && call.is_job;
        if request.is_applied(data) {
            call.got.confirmed.insert(data);
            call.got.confirmed.0 |= self.plan.table(data).announced.0;
            if request.extras().is_some_and(|extras| !extras.saga.0.writes.is_empty()) {
                request.extras_mut().saga.0.has_own_key = true;
            }
        }
        Outcome::Taken
    }

    /// The reason why a write changes nothing.
    fn obstacle(&self, call: &Call, change: Change) -> Option<Outcome> {
        let requests = &self.system.observer.requests;
        let is_applied =
            || call.batch.requests().iter().all(|id| requests[*id].is_applied(change.data));
        let is_taken = || match self.plan.table(change.data).keys {
            0 => is_applied(),
            _ => self.system.records[usize::from(change.data)][PRIMARY].get(call.key) > 0,
        };
        let is_known =
            || call.batch.requests().iter().all(|id| requests[*id].keyed.has(change.data));
        let is_changed = || {
            self.plan.op(call.op).options.is_if_unchanged
                && self.is_outdated(call.batch.lead(), change.data, call.key)
        };
        // A key that can be given back names its owner.
        let is_owned = || change.is_if_free && self.plan.op(call.op).undo.is_some();
        if (change.is_once && is_known() || is_owned()) && is_applied() {
            Some(Outcome::Repeated)
        } else if is_changed() || self.is_aborted(call) || self.is_overtaken(call) {
            Some(Outcome::Conflict)
        } else {
            (change.is_if_free && is_taken()).then_some(Outcome::Taken)
        }
    }

    /// Whether a write has yet to wait for a synchronous replica.
    pub(super) fn must_sync(&self, id: CallId, change: Change) -> bool {
        let call = &self.system.calls[id];
        self.plan.site(self.plan.owner(call.machine)).is_sync
            && (!self.plan.is_manual || self.is_split(call.machine))
            && call.phase == Phase::Served
            && self.replicas(call.machine).next().is_some()
            && self.obstacle(call, change).is_none()
    }

    /// The version that a call writes. Only a request that brings new data has a new one. Any other puts the
    /// version that it has read into a cache, and changes no version in a store.
    fn version(&self, call: &Call, data: DataId) -> Option<Version> {
        let (op, table) = (self.plan.op(call.op), self.plan.table(data));
        let requests = call.batch.requests().iter().map(|id| &self.system.observer.requests[*id]);
        let brought = if op.options.each == Some(Each::Follower) { table.root } else { data };
        let authors =
            requests.filter(|it| table.is_unique || self.plan.source(it.flow).changes.has(brought));
        let read = || {
            self.system.calls[self.endpoint_of(call)?]
                .got
                .version(data)
                .filter(|_| self.plan.site(op.part).kind == Kind::Cache)
        };
        authors.map(|it| it.number).max().or_else(read)
    }

    #[inline(never)]
    pub(super) fn change(&mut self, id: CallId, change: Change) -> Outcome {
        let Call { op: at, machine, key, is_job, ref batch, .. } = self.system.calls[id];
        let (op, table, data) = (self.plan.op(at), self.plan.table(change.data), change.data);
        let site = self.plan.site(op.part);
        let version = self.version(&self.system.calls[id], data);
        // A copy in the feed of a follower is no promise to the client.
        let batch =
            if op.options.each == Some(Each::Follower) { Batch::None } else { batch.clone() };
        if site.kind == Kind::Cache {
            if table.is_updated && !table.has_home && !change.is_if_free {
                self.system.calls[id].timing.0.effect = self.note_update(at, change, key, &batch);
            }
            return self.change_copy(id, change, version);
        }
        let version = version.unwrap_or(0);
        match self.obstacle(&self.system.calls[id], change) {
            Some(Outcome::Taken) => return self.turn_away(id, data, false),
            // The idempotency key may be known from another step, which has not sent these messages.
            Some(Outcome::Repeated)
                if !op.outbox.is_empty() && !self.is_announced(at, batch.lead()) =>
            {
                self.commit_messages(self.shard_of(machine) as u16, at, batch.lead());
                return Outcome::Repeated;
            }
            Some(outcome) => return outcome,
            None => {}
        }
        let key = (!change.is_new && table.keys > 0).then_some(key);
        let is_lagging =
            site.kind == Kind::Store && !site.is_sync && self.replicas(machine).next().is_some();
        let counts_twice = change.is_add || key.is_none();
        let (mut effect, clock) = (Effect::Applied, self.clock());
        for id in batch.requests() {
            let request = &mut self.system.observer.requests[*id];
            let is_known = change.is_once && request.keyed.has(data);
            if counts_twice && !is_known && request.is_applied(data) {
                effect = Effect::Duplicated;
                self.count_duplicate(*id, at);
            }
            let request = &mut self.system.observer.requests[*id];
            request.changed.insert(data);
            if change.is_once {
                request.keyed.insert(data);
            }
            // A job's lag runs until its write is made, whatever has handed the job on or stopped waiting.
            if let Some(gauges) = self.gauges.as_mut().filter(|_| is_job) {
                let trace = &mut request.trace.0;
                trace.lag = trace.lag.max(clock - trace.sent);
                gauges.count_job(at, clock - trace.sent);
            }
            if is_lagging { request.unreplicated.push(data) } else { request.kept.insert(data) }
        }
        if let Some(key) = key.filter(|_| table.is_updated) {
            effect = self.note_update(at, change, key, &batch).unwrap_or(effect);
        }
        if !op.outbox.is_empty() {
            self.commit_messages(self.shard_of(machine) as u16, at, batch.lead());
        }
        let records = &mut self.system.records[usize::from(data)];
        if let Some(key) = key {
            let before = records[PRIMARY].get(key);
            if table.is_unique && before > 0 && before != version {
                effect = Effect::Overwrote(before);
            }
            records[PRIMARY].raise(key, version);
            if site.copies > 1 && !is_lagging {
                records[REPLICAS].raise(key, version);
            }
        }
        self.system.calls[id].timing.0.effect = Some(effect);
        if site.kind == Kind::Store {
            self.burden_replicas(op.next, machine, self.weight(&self.system.calls[id]));
            self.pay_replication(site, data);
        }
        if is_lagging {
            self.system.observer.hold(&batch);
            let shard = self.shard_of(machine);
            self.system.shards[shard].log.push_back(LogRecord { op: at, key, version, batch });
            self.after(site.lag + self.plan.replica_hop(site), Event::Ship(op.part, shard as u16));
        }
        Outcome::Done
    }

    /// A step has taken effect a second time.
    pub(super) fn count_duplicate(&mut self, id: RequestId, op: OpId) {
        let request = &mut self.system.observer.requests[id];
        request.trace.0.duplicated = Some(op);
        if !std::mem::replace(&mut request.is_duplicated, true) {
            self.system.observer.harm.duplicates += 1;
            self.tell_wrong(Wrong::Duplicate, self.system.observer.harm.duplicates);
        }
    }

    /// Each replica works on a write as long as the primary did.
    fn burden_replicas(&mut self, apply: Option<OpId>, primary: MachineId, weight: u32) {
        let Some(apply) = apply.filter(|_| !self.plan.is_manual) else { return };
        for replica in self.copies(primary) {
            if !self.is_replica(replica, primary) {
                continue;
            }
            let call = self.open_call(apply, Batch::None, replica, Waiter::Nobody, 0);
            (self.system.calls[call].item, self.system.calls[call].phase) = (weight, Phase::Served);
            self.take_core(call);
        }
    }

    /// The replicas of a shard receive the oldest write that they lack.
    pub(super) fn ship(&mut self, shard: u16) {
        if self.is_split(self.system.shards[usize::from(shard)].primary) {
            return;
        }
        let Some(record) = self.system.shards[usize::from(shard)].log.pop_front() else { return };
        self.tell_by_hand(Fact::Replicated(record.batch.lead(), record.op));
        self.end_record(&record, true);
    }

    /// A write reaches the replicas, or a failover undoes it.
    pub(super) fn end_record(&mut self, record: &LogRecord, is_kept: bool) {
        let Some(data) = self.plan.op(record.op).action.data() else { return };
        let (clock, records) = (self.clock(), &mut self.system.records[usize::from(data)]);
        match record.key {
            Some(key) if is_kept => records[REPLICAS].raise(key, record.version),
            Some(key) => {
                let replicated = records[REPLICAS].get(key);
                records[PRIMARY].set(key, replicated);
            }
            None => {}
        }
        for id in record.batch.requests() {
            let request = &mut self.system.observer.requests[*id];
            // A compensation may have taken the write back.
            let Some(at) = request.unreplicated.iter().position(|other| *other == data) else {
                continue;
            };
            request.unreplicated.remove(at);
            if is_kept {
                request.kept.insert(data);
            } else if self.gauges.is_some() {
                request.trace.0.note_erased(record, clock);
            }
        }
        self.release(&record.batch);
    }
}

//! Writes. A call commits its own, and the `atomic` ones that follow it: all of them, or none.

use super::Engine;
use super::replication::PRIMARY;
use crate::plan::{Action, Change, DataId, OpId};
use crate::system::call::{Batch, Call, CallId, LogRecord, Outcome, Phase, RequestId};
use crate::system::events::Wrong;
use crate::system::timing::Effect;
use crate::system::versions::Version;
use design::{Each, Kind};

/// One write of a call.
#[derive(Clone, Copy)]
pub(super) struct Write {
    pub op: OpId,
    pub change: Change,
    pub key: u32,
    /// Its counter, if it adds to one of several.
    pub counter: u32,
}

impl Engine<'_> {
    /// A write of a call's transaction. The first is that of its own step.
    #[inline]
    pub(super) fn nth_write(&self, call: &Call, nth: usize) -> Option<Write> {
        let op = if nth == 0 { call.op } else { *self.plan.op(call.op).joined.get(nth - 1)? };
        let Action::Change(change) = self.plan.op(op).action else { return None };
        if nth == 0 {
            return Some(Write {
                op,
                change,
                key: call.key,
                counter: if change.split > 1 { call.item } else { 0 },
            });
        }
        let request = &self.system.observer.requests[call.batch.lead()];
        let key =
            if change.is_new { request.number } else { request.key_in(self.plan, change.data) };
        Some(Write { op, change, key, counter: request.number % change.split })
    }

    pub(super) fn writes(&self, call: &Call) -> impl Iterator<Item = Write> {
        (0..).map_while(move |nth| self.nth_write(call, nth))
    }

    /// Notes the writes of a call that one of its requests has made before.
    pub(super) fn note_rewrites(&mut self, id: CallId) {
        let (call, requests) = (&self.system.calls[id], &self.system.observer.requests);
        let again = self
            .writes(call)
            .map(|write| write.change.data)
            .filter(|data| call.batch.requests().iter().any(|id| requests[*id].is_applied(*data)));
        let again = again.fold(0, |all, data| all | 1 << data);
        self.gauges.iter_mut().for_each(|gauges| gauges.rewritten.0 |= again);
    }

    /// The reason why a call changes nothing, and the write that has it. A known idempotency key comes first.
    fn obstacle(&self, call: &Call) -> Option<(Outcome, Write)> {
        let all =
            self.writes(call).filter_map(|write| Some((self.obstacle_of(call, write)?, write)));
        all.min_by_key(|(outcome, _)| *outcome)
    }

    fn obstacle_of(&self, call: &Call, write: Write) -> Option<Outcome> {
        let (op, change, requests) =
            (self.plan.op(write.op), write.change, &self.system.observer.requests);
        let is_applied =
            || call.batch.requests().iter().all(|id| requests[*id].is_applied(change.data));
        let is_taken = || match self.plan.table(change.data).keys {
            0 => is_applied(),
            _ => self.system.records[usize::from(change.data)][PRIMARY].get(write.key) > 0,
        };
        let is_known =
            || call.batch.requests().iter().all(|id| requests[*id].keyed.has(change.data));
        let is_changed = || {
            op.options.is_if_unchanged
                && self.is_outdated(call.batch.lead(), change.data, write.key)
        };
        // A key that can be given back names its owner.
        let is_owned = change.is_if_free && op.undo.is_some();
        if (change.is_once && is_known() || is_owned) && is_applied() {
            Some(Outcome::Repeated)
        } else if is_changed()
            || self.is_aborted(call, write)
            || op.undo.is_some() && self.is_overtaken(call)
        {
            Some(Outcome::Conflict)
        } else {
            (change.is_if_free && is_taken()).then_some(Outcome::Taken)
        }
    }

    /// Whether a write has yet to wait for a synchronous replica.
    pub(super) fn must_sync(&self, id: CallId) -> bool {
        let call = &self.system.calls[id];
        self.is_sync(call.machine)
            && (!self.plan.is_manual || self.is_split(call.machine))
            && call.phase == Phase::Served
            && (self.replicas(call.machine).next().is_some() || self.awaits_replica(call.machine))
            && self.obstacle(call).is_none()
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
                .filter(|_| self.plan.site(op.component).kind == Kind::Cache)
        };
        authors.map(|it| it.number).max().or_else(read)
    }

    /// The requests to which a call's write is promised. Of a feed, the copy for the last follower keeps the promise.
    fn promisees(&self, call: &Call, data: DataId) -> Batch {
        let keeps_promise = || {
            let flow = self.system.observer.requests[call.batch.lead()].flow;
            self.plan.source(flow).changes.has(data)
                && call.item + 1 == self.repetitions(call.op, &call.batch)
        };
        if self.plan.op(call.op).options.each != Some(Each::Follower) || keeps_promise() {
            call.batch.clone()
        } else {
            Batch::None
        }
    }

    #[inline(never)]
    pub(super) fn change(&mut self, id: CallId, change: Change) -> Outcome {
        let call = &self.system.calls[id];
        let (op, table, batch) = (
            self.plan.op(call.op),
            self.plan.table(change.data),
            self.promisees(call, change.data),
        );
        if self.plan.site(op.component).kind == Kind::Cache {
            let version = self.version(call, change.data);
            if table.is_updated && !table.has_home && !change.is_if_free {
                self.system.calls[id].timing.0.effect =
                    self.note_update(call.op, change, call.key, &batch);
            }
            return self.change_copy(id, change, version);
        }
        match self.obstacle(call) {
            Some((Outcome::Taken, write)) => {
                self.turn_away(id, write.change.data, write.key, false)
            }
            Some((Outcome::Repeated, _)) => {
                // The idempotency key may be known from another step, which has not sent these messages.
                let Call { op: first, machine, .. } = *call;
                for &write in [first].iter().chain(&op.joined) {
                    if !self.plan.op(write).outbox.is_empty()
                        && !self.is_announced(write, batch.lead())
                    {
                        self.commit_messages(self.shard_of(machine) as u16, write, batch.lead());
                    }
                }
                Outcome::Repeated
            }
            Some((outcome, _)) => outcome,
            None => {
                for nth in 0..=op.joined.len() {
                    let write = self.nth_write(&self.system.calls[id], nth).expect("it is a write");
                    self.commit(id, write, &batch);
                }
                Outcome::Done
            }
        }
    }

    fn commit(&mut self, id: CallId, write: Write, batch: &Batch) {
        let (call, op, data) = (&self.system.calls[id], self.plan.op(write.op), write.change.data);
        let (site, table, machine) =
            (self.plan.site(op.component), self.plan.table(data), call.machine);
        let weight =
            if op.options.is_atomic { 1 + op.outbox.len() as u32 } else { self.weight(call) };
        let version = self.version(call, data).unwrap_or(0);
        let key = (!write.change.is_new && table.keys > 0).then_some(write.key);
        let is_lagging = site.stale_reads.0 > 0
            || site.kind == Kind::Store
                && !self.is_sync(machine)
                && self.replicas(machine).next().is_some();
        if call.is_job {
            self.note_lag(write.op, batch);
        }
        let is_insert = key.is_none() || op.options.has_side_effect;
        let mut harm = self.observe_write(write, batch, is_insert, is_lagging);
        if let Some(key) = key {
            harm = self.apply(write, key, version, batch).or(harm);
        }
        let effect = &mut self.system.calls[id].timing.0.effect;
        *effect = harm.or(*effect).or(Some(Effect::Applied));
        if !op.outbox.is_empty() {
            self.commit_messages(self.shard_of(machine) as u16, write.op, batch.lead());
        }
        if site.kind == Kind::Store {
            self.burden_replicas(op.next, machine, weight);
            self.replicate(
                machine,
                LogRecord { op: write.op, key, version, batch: batch.clone() },
                is_lagging,
            );
        }
    }

    /// Tells the observer of a write. Returns its effect if that is a duplicate.
    fn observe_write(
        &mut self,
        Write { op, change, .. }: Write,
        batch: &Batch,
        is_insert: bool,
        is_lagging: bool,
    ) -> Option<Effect> {
        let (data, mut harm) = (change.data, None);
        for id in batch.requests() {
            let request = &self.system.observer.requests[*id];
            if request.is_applied(data) {
                self.gauges.iter_mut().for_each(|gauges| gauges.rewritten.insert(data));
            }
            let is_known = change.is_once && request.keyed.has(data);
            if (change.is_add || is_insert) && !is_known && request.is_applied(data) {
                harm = Some(Effect::Duplicated);
                self.count_duplicate(*id, op);
            }
            let request = &mut self.system.observer.requests[*id];
            request.changed.insert(data);
            if change.is_once {
                request.keyed.insert(data);
            }
            if is_lagging { request.unreplicated.push(data) } else { request.kept.insert(data) }
        }
        harm
    }

    /// A job's lag runs until its write is made, whatever has handed the job on or stopped waiting.
    fn note_lag(&mut self, op: OpId, batch: &Batch) {
        let (clock, Some(gauges)) = (self.clock(), &mut self.gauges) else { return };
        for id in batch.requests() {
            let trace = &mut self.system.observer.requests[*id].trace.0;
            trace.lag = trace.lag.max(clock - trace.sent);
            gauges.count_job(op, clock - trace.sent);
        }
    }

    /// Changes a record at its primary. Returns the effect if that erases the write of another request.
    fn apply(
        &mut self,
        Write { op, change, .. }: Write,
        key: u32,
        version: Version,
        batch: &Batch,
    ) -> Option<Effect> {
        let table = self.plan.table(change.data);
        let erased = if table.is_updated { self.note_update(op, change, key, batch) } else { None };
        let records = &mut self.system.records[usize::from(change.data)][PRIMARY];
        let before = records.get(key);
        records.raise(key, version);
        (table.is_unique && before > 0 && before != version)
            .then_some(Effect::Overwrote(before))
            .or(erased)
    }

    /// A step has taken effect a second time.
    pub(super) fn count_duplicate(&mut self, id: RequestId, op: OpId) {
        if self.plan.op(op).action.data().is_some_and(|data| self.plan.ignored.has(data)) {
            return;
        }
        let request = &mut self.system.observer.requests[id];
        request.trace.0.duplicated = Some(op);
        if !std::mem::replace(&mut request.is_duplicated, true) {
            self.system.observer.harm.duplicates += 1;
            self.tell_wrong(Wrong::Duplicate, self.system.observer.harm.duplicates);
        }
    }
}

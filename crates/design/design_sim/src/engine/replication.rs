//! The replicas of a database, and the writes that they receive.

use super::Engine;
use crate::plan::{MachineId, OpId};
use crate::system::call::{Batch, LogRecord, Phase, Waiter};
use crate::system::events::{Event, Fact};
use std::ops::Range;

/// The places of a data set's versions.
pub(super) const PRIMARY: usize = 0;
pub(super) const REPLICAS: usize = 1;

impl Engine<'_> {
    /// The index of the shard of a store's machine.
    pub(super) fn shard_of(&self, machine: MachineId) -> usize {
        let site = self.plan.site(self.plan.owner(machine));
        usize::from(site.slices.start + (machine - site.machines.start) / site.copies)
    }

    /// The machines of its shard.
    pub(super) fn copies(&self, machine: MachineId) -> Range<MachineId> {
        self.plan.site(self.plan.owner(machine)).copies_of(machine)
    }

    fn is_replica(&self, copy: MachineId, primary: MachineId) -> bool {
        copy != primary && !self.system.machine(copy).is_behind
    }

    /// The other machines of its shard that have all writes, or are receiving them.
    pub(super) fn replicas(&self, machine: MachineId) -> impl Iterator<Item = MachineId> {
        self.copies(machine).filter(move |id| self.is_replica(*id, machine))
    }

    /// Whether a primary's writes wait for its replicas.
    pub(super) fn is_sync(&self, primary: MachineId) -> bool {
        self.plan.site(self.plan.owner(primary)).is_sync
            && !self.system.controls.0.alone.0.contains(&primary)
    }

    /// A primary has committed a write. Its replicas have it at once, or get it from its log.
    pub(super) fn replicate(&mut self, primary: MachineId, record: LogRecord, is_lagging: bool) {
        let op = self.plan.op(record.op);
        let (site, Some(data)) = (self.plan.site(op.component), op.action.data()) else { return };
        self.pay_replication(site, data);
        if is_lagging {
            self.system.observer.hold(&record.batch);
            let shard = self.shard_of(primary);
            self.system.shards[shard].log.push_back(record);
            if !op.options.is_atomic {
                self.after(
                    site.lag + self.plan.replica_hop(site),
                    Event::Ship(op.component, shard as u16),
                );
            }
        } else if let Some(key) = record.key.filter(|_| site.copies > 1) {
            self.system.records[usize::from(data)][REPLICAS].raise(key, record.version);
        }
    }

    /// Each replica works on a write as long as the primary did.
    pub(super) fn burden_replicas(&mut self, apply: Option<OpId>, primary: MachineId, weight: u32) {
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

    /// The replicas of a shard receive the oldest transaction that they lack.
    pub(super) fn ship(&mut self, shard: u16) {
        if self.is_split(self.system.shards[usize::from(shard)].primary) {
            return;
        }
        let Some(record) = self.system.shards[usize::from(shard)].log.pop_front() else { return };
        self.tell_by_hand(Fact::Replicated(record.batch.lead(), record.op));
        self.end_record(&record, true);
        let plan = self.plan;
        let is_joined = |next: &mut LogRecord| plan.op(next.op).options.is_atomic;
        while let Some(joined) = self.system.shards[usize::from(shard)].log.pop_front_if(is_joined)
        {
            self.end_record(&joined, true);
        }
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
            } else if let Some(gauges) = &mut self.gauges {
                gauges.bars.count(&mut request.trace.0, |trace| trace.note_erased(record, clock));
            }
        }
        self.release(&record.batch);
    }
}

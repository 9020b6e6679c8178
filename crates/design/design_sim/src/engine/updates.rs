//! Records that a request reads and then writes: lost updates, and optimistic concurrency.

use super::Engine;
use crate::plan::{Change, DataId, OpId};
use crate::system::call::{Batch, Got, Outcome, Parent, RequestId, WaitId};
use crate::system::events::Wrong;
use crate::system::timing::Effect;

impl Engine<'_> {
    /// Whether another request has changed a record since this one read it.
    pub(super) fn is_outdated(&self, id: RequestId, data: DataId, key: u32) -> bool {
        let observer = &self.system.observer;
        let (request, latest) = (&observer.requests[id], observer.writers.0.latest(data, key));
        latest != request.number && request.seen.0.has_missed(data, latest)
    }

    /// A change takes effect where its record lives. Returns its effect if that is a lost update.
    pub(super) fn note_update(
        &mut self,
        op: OpId,
        change: Change,
        key: u32,
        batch: &Batch,
    ) -> Option<Effect> {
        let (data, mut effect) = (change.data, None);
        for &id in batch.requests() {
            if !change.is_add
                && !change.is_if_free
                && !self.plan.ignored.has(data)
                && self.is_outdated(id, data, key)
            {
                let observer = &mut self.system.observer;
                effect = Some(Effect::LostUpdate(observer.writers.0.latest(data, key)));
                observer.requests[id].trace.0.lost_update = Some(op);
                observer.anomalies.0.lost_updates += 1;
                if self.plan.goals.lost_updates.is_some() {
                    self.tell_wrong(
                        Wrong::LostUpdate,
                        self.system.observer.anomalies.0.lost_updates,
                    );
                }
            }
            let observer = &mut self.system.observer;
            observer.writers.0.note(data, key, observer.requests[id].number);
        }
        effect
    }

    /// The retry of a write `if-unchanged` sends its endpoint back to the read.
    pub(super) fn retry_from(&mut self, id: WaitId, stage: u16) {
        let wait = &self.system.waits[id];
        let (op, Parent::Call(endpoint)) = (wait.op, wait.parent) else { return };
        let transaction = self.transaction(endpoint);
        transaction.retry_stage =
            Some(transaction.retry_stage.map_or(stage, |other| other.min(stage)));
        transaction.retried.push(op);
        self.finish(id, Outcome::Done, &Got::default());
    }

    /// The number of times that such a write has done so.
    pub(super) fn retries_so_far(&self, op: OpId, parent: Parent) -> u16 {
        let Parent::Call(endpoint) = parent else { return 0 };
        let retried = self.system.calls[endpoint].transaction.0.iter().flat_map(|own| &own.retried);
        retried.filter(|write| **write == op).count() as u16
    }
}

//! Databases whose writes wait for a majority of the copies. The majority keeps or elects the primary.

use super::Engine;
use crate::plan::{Action, MachineId};
use crate::system::call::{Call, CallId};
use crate::system::events::{Event, Fact};
use crate::system::timing::Barrier;

impl Engine<'_> {
    /// Whether a machine runs, and reaches a majority of its shard.
    fn has_majority(&self, id: MachineId) -> bool {
        let is_reached = |other: &MachineId| {
            !self.system.machine(*other).is_dead
                && !self.system.is_parted(self.plan, self.plan.region(id), *other)
        };
        let copies = self.plan.site(self.plan.owner(id)).copies;
        !self.system.machine(id).is_dead
            && 2 * (1 + self.replicas(id).filter(is_reached).count()) > copies.into()
    }

    /// Whether a call fails for want of a majority. A read does so only in a partition, where it could be stale.
    pub(super) fn lacks_quorum(&mut self, id: CallId) -> bool {
        let Call { op, machine, .. } = self.system.calls[id];
        let is_needed = match self.plan.op(op).action {
            Action::Apply => false,
            Action::Read { .. } => self.system.cut_off.0 != 0,
            _ => true,
        };
        let is_lacking = is_needed && !self.has_majority(machine);
        if is_lacking {
            self.system.calls[id].timing.0.barrier = Some(Barrier::Quorum);
        }
        is_lacking
    }

    /// Begins an election in each shard whose primary has no majority.
    pub(super) fn call_elections(&mut self) {
        for shard in 0..self.system.shards.len() {
            let primary = self.system.shards[shard].primary;
            let site = self.plan.site(self.plan.owner(primary));
            if !site.is_quorum {
                continue;
            }
            if self.has_majority(primary) {
                self.cancel_where(&|event| *event == Event::Failover(primary));
            } else {
                self.after(site.failover, Event::Failover(primary));
            }
        }
    }

    /// An election ends. An old primary that still runs restarts as a replica, as under Patroni.
    pub(super) fn end_election(&mut self, old: MachineId) {
        let Some(heir) = self.replicas(old).find(|id| self.has_majority(*id)) else { return };
        self.cancel_where(&|event| *event == Event::Failover(old));
        if self.system.machine(old).is_dead {
            return self.promote(old, heir);
        }
        let shard = self.shard_of(old);
        self.system.shards[shard].primary = heir;
        self.kill(old);
        self.restart(old);
        self.facts.retain(|fact| ![Fact::Died(old), Fact::Restarted(old)].contains(fact));
        self.facts.push(Fact::TookOver(heir));
    }
}

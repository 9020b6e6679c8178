//! The brokers of a queue: which one gets a job, and which of its machines leads.

use super::Engine;
use crate::plan::{MachineId, PartId, Site};
use crate::system::Role;
use crate::system::call::Job;
use crate::system::events::Fact;
use kernel::rng;

/// A store spreads the same keys by another hash.
fn partition_of_key(site: &Site, key: u32) -> u16 {
    (rng::mix(!u64::from(key)) % u64::from(site.partitions)) as u16
}

impl Engine<'_> {
    /// The machine to which a producer sends a job.
    pub(super) fn broker(&mut self, queue: PartId, key: u32) -> MachineId {
        let site = self.plan.site(queue);
        let nth = match site.brokers {
            1 => 0,
            brokers if site.is_work_queue => self.pick(brokers.into()) as u16,
            brokers if site.is_keyed => partition_of_key(site, key) % brokers,
            brokers => self.pick(site.partitions.into()) as u16 % brokers,
        };
        self.system.leader(queue, nth)
    }

    /// A job's partition within its group. Without a key, it is one of the machine that has just taken the job.
    pub(super) fn partition_of(&mut self, site: &Site, job: &Job, taker: Option<MachineId>) -> u16 {
        if self.plan.is_manual {
            (job.request % u32::from(site.partitions)) as u16
        } else if site.is_keyed {
            partition_of_key(site, job.key)
        } else {
            let (first, step) =
                taker.map_or((0, 1), |id| (site.broker_of_machine(id), site.brokers));
            first + step * self.pick((site.partitions - first).div_ceil(step).into()) as u16
        }
    }

    /// Whether a broker delivers nothing now.
    pub(super) fn is_down(&self, queue: PartId, broker: u16) -> bool {
        let leader = self.system.leader(queue, broker);
        self.system.machine(leader).is_dead
            || self.system.controls.0.is_paused(queue)
            || self.system.controls.0.is_frozen(leader)
    }

    /// Makes a live machine the leader of this machine's broker, if the death of its leader was noticed.
    pub(super) fn elect(&mut self, id: MachineId) {
        let part = self.plan.owner(id);
        let (site, machines) = (self.plan.site(part), &self.system.machines);
        let Role::Queue { leader, others, .. } = &mut self.system.roles[usize::from(part)] else {
            return;
        };
        let broker = site.broker_of_machine(id);
        let leader = usize::from(broker).checked_sub(1).map_or(leader, |nth| &mut others.0[nth]);
        let live = site.machines_of_broker(broker).find(|id| !machines[usize::from(*id)].is_dead);
        if let Some(live) = live.filter(|_| machines[usize::from(*leader)].is_out) {
            *leader = live;
            self.facts.push(Fact::TookOver(live));
            self.wake(part);
        }
    }
}

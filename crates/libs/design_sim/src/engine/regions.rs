//! Partitions between regions. A call or reply that meets one is lost without a sign, so its caller times out.

use super::Engine;
use super::faults::MANUAL_OUTAGE;
use crate::plan::{Caller, MachineId, OpId, RegionId, nanos};
use crate::system::call::{CallId, Outcome, Parent};
use crate::system::events::{Event, Fact};

impl Engine<'_> {
    /// The region from which a call is made.
    #[inline]
    pub(super) fn origin(&self, op: OpId, parent: Parent) -> RegionId {
        match (parent, self.plan.op(op).caller) {
            (Parent::Call(call), _) => self.plan.region(self.system.calls[call].machine),
            (_, Caller::Flow(flow)) => self.plan.source(flow).region,
            (_, Caller::Part(part) | Caller::Step { service: part, .. }) => {
                self.plan.region(self.plan.site(part).machines.start)
            }
        }
    }

    /// Whether a partition lies between a call and its caller.
    #[inline]
    pub(super) fn is_parted(&self, id: CallId) -> bool {
        let call = &self.system.calls[id];
        self.system.is_parted(self.plan, call.origin.0, call.machine)
    }

    /// Whether a partition lies between a primary and one of its replicas.
    pub(super) fn is_split(&self, primary: MachineId) -> bool {
        let is_parted =
            |replica| self.system.is_parted(self.plan, self.plan.region(primary), replica);
        self.system.cut_off.0 != 0 && self.replicas(primary).any(is_parted)
    }

    /// The number of writes that a partition keeps from their replicas.
    pub(super) fn stranded_writes(&self) -> usize {
        let shards = self.system.shards.iter().filter(|shard| self.is_split(shard.primary));
        shards.map(|shard| shard.log.len()).sum()
    }

    pub(super) fn cut_off(&mut self, id: CallId) {
        self.system.calls[id].timing.0.is_cut_off = true;
        if self.plan.is_manual { self.reply(id, Outcome::TimedOut) } else { self.fall_silent(id) }
    }

    /// Cuts a region off from all others.
    pub fn partition(&mut self, region: RegionId, lasts: Option<u64>) {
        self.cancel_where(&|event| *event == Event::Heal(region));
        self.system.cut_off.0 |= 1 << region;
        self.facts.push(Fact::Partitioned(region));
        if let Some(lasts) = lasts.or(self.plan.is_manual.then_some(nanos(MANUAL_OUTAGE))) {
            self.after(lasts, Event::Heal(region));
        }
        self.drop_parted_connections();
        for call in self
            .system
            .calls
            .select(|call| self.system.is_parted(self.plan, call.origin.0, call.machine))
        {
            self.abort_transfer(call);
        }
    }

    pub fn heal(&mut self, region: RegionId) {
        self.cancel_where(&|event| *event == Event::Heal(region));
        self.system.cut_off.0 &= !(1 << region);
        self.facts.push(Fact::Healed(region));
        for shard in 0..self.system.shards.len() {
            let primary = self.system.shards[shard].primary;
            if self.plan.site(self.plan.owner(primary)).spread > 1
                && !self.system.machine(primary).is_dead
            {
                self.ship_log(primary);
            }
        }
        self.wake_by_hand();
    }
}

//! Regions that die or are partitioned, and clients who avoid them. A call or reply that meets a partition is lost
//! without a sign, so its caller times out.

use super::Engine;
use super::faults::MANUAL_OUTAGE;
use crate::plan::{Caller, ComponentId, DETECTION, FlowId, MachineId, OpId, RegionId, nanos};
use crate::system::call::{CallId, Outcome, Parent};
use crate::system::events::{Event, Fact};

impl Engine<'_> {
    /// The region from which a call is made.
    #[inline]
    pub(super) fn origin(&mut self, op: OpId, parent: Parent) -> RegionId {
        match (parent, self.plan.op(op).caller) {
            (Parent::Call(call), _) => self.plan.region(self.system.calls[call].machine),
            (Parent::Machine(machine), _) => self.plan.region(machine),
            (Parent::Outbox(shard), _) => {
                self.plan.region(self.system.shards[usize::from(shard)].primary)
            }
            (_, Caller::Flow(flow)) if !self.plan.source(flow).anycast.is_empty() => {
                self.any_region(flow, self.plan.source(flow).op.unwrap_or(op))
            }
            (_, Caller::Flow(flow)) => self.plan.source(flow).region,
            (_, Caller::Component(component)) if self.plan.site(component).is_managed => {
                self.serving_region(component, op)
            }
            (
                _,
                Caller::Component(component)
                | Caller::Balancer(component)
                | Caller::Step { service: component, .. },
            ) => self.plan.region(self.plan.site(component).machines.start),
        }
    }

    /// The region from which a managed queue delivers: its own, or the first of its consumer that is alive.
    fn serving_region(&self, queue: ComponentId, op: OpId) -> RegionId {
        let own = self.plan.region(self.plan.site(queue).machines.start);
        let others = 0..self.plan.site(self.plan.op(op).component).spread as RegionId;
        let is_alive = |region: &RegionId| self.system.controls.0.dead_regions >> region & 1 == 0;
        [own].into_iter().chain(others).find(is_alive).unwrap_or(own)
    }

    /// The region that gets a flow's next attempt of an op. If none is known to answer, it may be any.
    pub(super) fn any_region(&mut self, flow: FlowId, op: OpId) -> RegionId {
        let entry = self.plan.site(self.plan.op(op).component);
        if entry.spread == 1 {
            return self.plan.region(entry.machines.start);
        }
        let avoided =
            self.system.controls.0.avoided.get(usize::from(flow)).map_or(0, |known| known[0]);
        let is_hopeless = avoided.count_ones() == u32::from(entry.spread);
        let mut regions = (0..entry.spread as RegionId)
            .filter(|region| is_hopeless || avoided >> region & 1 == 0);
        let nth = self.pick(regions.clone().count() as u32);
        regions.nth(nth as usize).unwrap_or(0)
    }

    /// Checks the health of each region for each flow. Clients learn the result at the next check.
    pub(super) fn check_regions(&mut self) {
        let (plan, system) = (self.plan, &mut *self.system);
        system.controls.0.avoided.resize(plan.sources.len(), [0; 2]);
        for (flow, source) in plan.sources.iter().enumerate() {
            let mut down = 0;
            for site in source
                .anycast
                .iter()
                .map(|component| plan.site(*component))
                .filter(|site| site.spread > 1)
            {
                for region in 0..site.spread as RegionId {
                    let is_down = system.is_cut_off(region)
                        || !site.near(region).any(|id| system.machine(id).runs());
                    down |= u8::from(is_down) << region;
                }
            }
            let avoided = &mut system.controls.0.avoided[flow];
            *avoided = [avoided[1], down];
        }
        self.after(nanos(DETECTION), Event::CheckRegions);
    }

    /// All machines of a region die, or run again.
    pub(super) fn kill_region(&mut self, region: RegionId, is_on: bool) {
        let (plan, dead) = (self.plan, &mut self.system.controls.0.dead_regions);
        *dead = *dead & !(1 << region) | u8::from(is_on) << region;
        let is_there =
            |id: &MachineId| plan.region(*id) == region && !plan.site(plan.owner(*id)).is_managed;
        self.facts.push(Fact::RegionDied(region, is_on));
        self.cancel_where(&|event| matches!(event, Event::Restart(id) if is_there(id)));
        for id in (0..plan.owners.len() as MachineId).filter(is_there) {
            let machine = self.system.machine(id);
            if is_on && machine.runs() {
                self.orphan_partitions(id);
                self.kill(id);
            } else if !is_on && machine.is_dead {
                self.restart(id);
            }
        }
        self.facts
            .retain(|fact| !matches!(fact, Fact::Died(id) | Fact::Restarted(id) if is_there(id)));
    }

    pub(super) fn is_in_dead_region(&self, id: MachineId) -> bool {
        self.system.controls.0.dead_regions >> self.plan.region(id) & 1 == 1
            && !self.plan.site(self.plan.owner(id)).is_managed
    }

    /// Whether a partition lies between a call and its caller.
    #[inline]
    pub(super) fn is_parted(&self, id: CallId) -> bool {
        if self.system.cut_off.0 == 0 {
            return false;
        }
        let call = &self.system.calls[id];
        self.system.is_parted(self.plan, call.origin.0, call.machine)
    }

    /// Whether a partition lies between a primary and a replica that it cannot do without.
    pub(super) fn is_split(&self, primary: MachineId) -> bool {
        let is_parted =
            |replica| self.system.is_parted(self.plan, self.plan.region(primary), replica);
        self.system.cut_off.0 != 0
            && !self.plan.site(self.plan.owner(primary)).is_quorum
            && self.replicas(primary).any(is_parted)
    }

    /// Whether a partition makes the writes of a primary wait.
    pub(super) fn is_stuck(&self, primary: MachineId) -> bool {
        self.is_split(primary) && self.is_sync(primary)
    }

    fn stuck_primaries(&self) -> Vec<MachineId> {
        let primaries = self.system.shards.iter().map(|shard| shard.primary);
        primaries.filter(|primary| self.is_stuck(*primary)).collect()
    }

    /// A primary replicates asynchronously until its partition ends, as MySQL does.
    pub(super) fn stop_sync(&mut self, primary: MachineId) {
        self.release_held(primary);
        self.system.controls.0.alone.0.push(primary);
    }

    /// A machine has reached its replicas again, or has lost its place as the primary.
    pub(super) fn resume_sync(&mut self, machine: MachineId) {
        self.cancel_where(&|event| *event == Event::StopSync(machine));
        self.system.controls.0.alone.0.retain(|other| *other != machine);
    }

    /// The number of writes that a partition keeps from their replicas, and of messages in outboxes.
    pub(super) fn stranded_writes(&self) -> usize {
        let shards = self.system.shards.iter().filter(|shard| self.is_split(shard.primary));
        let unsent = self.system.shards.iter().map(|shard| shard.outbox.0.waiting.len());
        shards.map(|shard| shard.log.len()).chain(unsent).sum()
    }

    pub(super) fn cut_off(&mut self, id: CallId) {
        self.system.calls[id].timing.0.is_cut_off = true;
        if self.plan.is_manual { self.reply(id, Outcome::TimedOut) } else { self.fall_silent(id) }
    }

    /// Cuts a region off from all others.
    pub fn partition(&mut self, region: RegionId, lasts: Option<u64>) {
        self.cancel_where(&|event| *event == Event::Heal(region));
        let stuck_before = self.stuck_primaries();
        self.system.cut_off.0 |= 1 << region;
        for primary in self.stuck_primaries() {
            if let Some(timeout) = self.plan.site(self.plan.owner(primary)).sync_timeout
                && !self.plan.is_manual
                && !stuck_before.contains(&primary)
            {
                self.after(timeout, Event::StopSync(primary));
            }
        }
        self.facts.push(Fact::Partitioned(region));
        if let Some(lasts) = lasts.or(self.plan.is_manual.then_some(nanos(MANUAL_OUTAGE))) {
            self.after(lasts, Event::Heal(region));
        }
        self.drop_parted_connections();
        self.call_elections();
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
        for primary in self.stuck_primaries() {
            self.release_held(primary);
        }
        self.system.cut_off.0 &= !(1 << region);
        self.facts.push(Fact::Healed(region));
        for shard in 0..self.system.shards.len() {
            let primary = self.system.shards[shard].primary;
            if !self.is_split(primary) {
                self.resume_sync(primary);
            }
            if self.plan.site(self.plan.owner(primary)).spread > 1
                && !self.system.machine(primary).is_dead
            {
                self.ship_log(primary);
            }
        }
        self.call_elections();
        self.pull_all();
        self.wake_by_hand();
    }
}

//! Faults: a machine dies, is noticed, is replaced, and restarts. Or it is slow for a while.

use super::{Driver, Engine};
use crate::plan::{Action, ComponentId, FaultEffect, MachineId, nanos};

use crate::system::call::{Break, Call, Outcome, Parent, Phase};
use crate::system::controls::{Duty, Stall};
use crate::system::events::{Event, Fact};
use crate::system::{AT_ONCE, Machine};
use design::{Factor, Kind};
use kernel::Span;

/// The time for which a machine stays dead, or a region cut off, with manual traffic.
pub(super) const MANUAL_OUTAGE: Span = Span::secs(10);

impl Engine<'_> {
    /// A fault of the file strikes a region, the first machine of a component, or the one that has taken over from it.
    pub(super) fn strike(&mut self, nth: u16) {
        let outage = self.plan.outages[usize::from(nth)];
        let (victim, slowdown) = match outage.trouble {
            FaultEffect::Death(component) if !outage.is_all => {
                (self.system.first_machine(self.plan, component), None)
            }
            FaultEffect::ReplicaDeath(component) => (self.first_replica(component), None),
            FaultEffect::Slowdown(component, factor) if !outage.is_all => {
                (self.system.first_machine(self.plan, component), Some(factor))
            }
            FaultEffect::Deploy(component) => return self.begin_deploy(component),
            FaultEffect::Partition(region) => return self.partition(region, outage.lasts),
            _ => return self.switch_fault(nth, true),
        };
        if let Some(victim) = victim {
            let end = if slowdown.is_some() {
                self.slow_down(victim, slowdown);
                Event::Recover(victim)
            } else {
                self.crash(victim, outage.lasts);
                Event::Restart(victim)
            };
            if let Some(lasts) = outage.lasts {
                self.after(lasts, end);
            }
        }
    }

    fn first_replica(&self, component: ComponentId) -> Option<MachineId> {
        let is_replica = |id: &MachineId| {
            self.system.primary(self.plan, *id) != Some(*id) && self.system.machine(*id).runs()
        };
        self.plan.site(component).machines.clone().find(is_replica)
    }

    /// From now on a machine's work takes so many times as long, or its usual time.
    pub(super) fn slow_down(&mut self, id: MachineId, factor: Option<Factor>) {
        self.cancel_where(&|event| *event == Event::Recover(id));
        if std::mem::replace(&mut self.system.machine_mut(id).slowdown.0, factor) != factor {
            self.facts.push(Fact::Slowed(id, factor));
        }
        // Work that began slowly does its rest at the new speed.
        let (Driver::Calendar(calendar), calls) = (&mut self.driver, &mut self.system.calls) else {
            return;
        };
        calendar.rebook(&mut |event, rest| {
            let Event::Done(call, _) = event else { return None };
            let call = &mut calls[call];
            let old = call.slowdown.0.filter(|_| call.machine == id)?;
            call.slowdown.0 = factor;
            Some(factor.unwrap_or(Factor::ONE).multiply(old.divide(rest)))
        });
    }

    /// All calls at the machine fail, and so do its replies that have not arrived.
    pub fn kill(&mut self, id: MachineId) {
        let component = self.plan.owner(id);
        let site = self.plan.site(component);
        self.suppose_last_calls(id);
        self.facts.push(Fact::Died(id));
        self.count_busy(id);
        self.drop_connections(id);
        self.release_held(id);
        self.system.controls.0.guards.retain(|key, _| key.1 != Some(id));
        let machine = self.system.machine_mut(id);
        *machine = Machine {
            is_dead: true,
            slowdown: machine.slowdown,
            duty: machine.duty,
            leases: machine.leases,
            is_deploying: machine.is_deploying,
            ..Machine::default()
        };
        machine.watch.0.died = self.now;
        self.system.controls.0.stalls.0.retain(|stall| !stall.stops(id));
        self.count_open(id);
        self.drop_locks(id);
        self.close_pools(id);
        let calls = &self.system.calls;
        let is_leader = site.kind == Kind::Queue && self.system.primary(self.plan, id) == Some(id);
        let broker = site.broker_of_machine(id);
        let is_own = |at: &u16| site.slices.contains(at) && site.broker_of_slice(*at) == broker;
        let waits = self.system.waits.select(|wait| match wait.parent {
            Parent::Client => false,
            Parent::Machine(machine) => machine == id,
            Parent::Call(call) => calls[call].machine == id,
            Parent::Partition(at) => is_leader && is_own(&at),
            // The jobs of a work queue are spread evenly.
            Parent::Lease(lease) => {
                is_leader
                    && lease % u32::from(site.brokers) == broker.into()
                    && site.slices.contains(&self.plan.op(wait.op).group)
                    && !self.plan.op(wait.op).delivery.outlives_queue
            }
            Parent::Outbox(shard) => self.system.shards[usize::from(shard)].primary == id,
        });

        waits.into_iter().for_each(|wait| self.abandon(wait));
        // A job that is acknowledged early has left its queue, even if it has not begun.
        for call in self
            .system
            .calls
            .select(|call| call.machine == id && self.plan.op(call.op).delivery.is_acked_early)
        {
            self.system.calls[call].broken.0.get_or_insert(Break::Reset);
        }
        let struck =
            self.system.calls.select(|call| call.machine == id && call.phase != Phase::Travelling);
        self.cancel_where(
            &|event| matches!(event, Event::Done(call, _) if struck.binary_search(call).is_ok()),
        );
        for call in struck {
            self.system.calls[call].set_hung(false);
            self.system.calls[call].broken.0.get_or_insert(Break::Reset);
            match self.system.calls[call].phase {
                Phase::Replying => self.system.calls[call].outcome = Outcome::Dead,
                _ => self.reply(call, Outcome::Dead),
            }
        }
        match site.kind {
            Kind::Service => self.lose_counts(id),
            Kind::Store => self.lose_copy(id),
            Kind::Cache => self.lose_cache_copy(id),
            Kind::Queue if is_leader => {
                site.slices
                    .clone()
                    .filter(is_own)
                    .for_each(|at| self.system.partitions[usize::from(at)].is_delivering = false);
            }
            _ => {}
        }

        let has_spare = match site.kind {
            Kind::Cache => site.copies > 1,
            Kind::Store => site.machines.len() > 1,
            Kind::Queue => site.machines_of_broker(broker).len() > 1,
            _ => self.system.known_machines(self.plan, component) > 1,
        };
        let is_primary = self.system.primary(self.plan, id) == Some(id);
        if !self.plan.is_manual || has_spare && is_leader {
            if has_spare {
                self.after(site.detection(), Event::Notice(id));
            }
        } else if !has_spare {
            self.after(nanos(MANUAL_OUTAGE), Event::Restart(id));
        } else if !is_primary {
            self.set_out(id, true);
        }
    }

    /// With manual traffic, a machine that dies may have done the writes and sends that are on their way to it.
    fn suppose_last_calls(&mut self, id: MachineId) {
        let is_last = |call: &Call| {
            let op = self.plan.op(call.op);
            let has_effect =
                matches!(op.action, Action::Change(_) | Action::Send { .. }) && !op.is_inert;
            self.plan.is_manual
                && call.machine == id
                && call.phase == Phase::Travelling
                && has_effect
        };
        for call in self.system.calls.select(is_last) {
            if self.suppose(false) {
                self.cancel_where(&|event| matches!(event, Event::Arrive(it, _) if *it == call));
                self.arrive(call);
            }
        }
    }

    /// A machine of a store has died. A primary keeps its disk, but sends its replicas nothing more.
    fn lose_copy(&mut self, id: MachineId) {
        let (shard, site) = (self.shard_of(id), self.plan.site(self.plan.owner(id)));
        if self.system.shards[shard].primary == id {
            self.cancel_where(
                &|event| matches!(event, Event::Ship(_, it) if usize::from(*it) == shard),
            );
            if site.copies > 1 {
                self.after(site.failover, Event::Failover(id));
            }
        } else {
            self.system.machine_mut(id).is_behind = true;
            let is_awaited = site.is_sync
                && !site.is_quorum
                && !self.system.machine(self.system.shards[shard].primary).is_dead;
            // The wait changes no data, so a search leaves it out.
            if is_awaited && !self.plan.is_manual {
                self.stall(Stall::Replica(id), true);
                self.after(site.sync_timeout.unwrap_or(site.failover), Event::Expel(id));
            }
        }
    }

    /// Health checks take a dead machine out. A queue's standby takes over.
    pub(super) fn notice(&mut self, id: MachineId) {
        self.facts.push(Fact::Noticed(id));
        self.set_out(id, true);
        self.elect(id);
        self.wake_by_hand();
    }

    pub(super) fn set_out(&mut self, id: MachineId, is_out: bool) {
        self.system.machine_mut(id).is_out = is_out;
        let is_running = self.system.machine(id).duty.0 == Duty::Running;
        if let Some((balancer, nth)) = self.system.balancer(self.plan, id) {
            balancer.checked(nth, !is_out && is_running, AT_ONCE);
        }
        self.pull(self.plan.owner(id));
    }

    /// A replica takes over from a dead primary. The writes that it has not received are gone.
    pub(super) fn fail_over(&mut self, id: MachineId) {
        if self.plan.site(self.plan.owner(id)).kind == Kind::Cache {
            return self.fail_over_cache(id);
        }
        if self.plan.site(self.plan.owner(id)).is_quorum {
            return self.end_election(id);
        }
        let Some(heir) = self.replicas(id).next() else { return };
        self.promote(id, heir);
    }

    pub(super) fn promote(&mut self, id: MachineId, heir: MachineId) {
        let shard = self.shard_of(id);
        self.system.shards[shard].primary = heir;
        self.system.machine_mut(id).is_behind = true;
        self.set_out(id, true);
        self.cancel_where(&|event| *event == Event::Notice(id));
        self.resume_sync(id);
        self.facts.push(Fact::TookOver(heir));
        let log = std::mem::take(&mut self.system.shards[shard].log);
        if !log.is_empty() {
            self.facts.push(Fact::Erased(self.plan.owner(id), log.len() as u32));
        }
        for record in &log {
            self.erase_messages(shard as u16, record);
            self.end_record(record, false);
        }
        self.wake_by_hand();
    }

    /// A machine runs again. A replica catches up at once if its primary runs.
    pub fn restart(&mut self, id: MachineId) {
        let component = self.plan.owner(id);
        self.cancel_where(&|event| {
            [
                Event::Notice(id),
                Event::Failover(id),
                Event::Restart(id),
                Event::Replace(id),
                Event::Expel(id),
            ]
            .contains(event)
        });
        self.facts.push(Fact::Restarted(id));
        self.system.machine_mut(id).is_dead = false;
        self.await_probe(id);
        match self.plan.site(component).kind {
            Kind::Store => {
                self.stall(Stall::Replica(id), false);
                self.rejoin(id);
            }
            Kind::Cache => self.rejoin_cache(id),
            Kind::Queue => {
                self.elect(id);
                self.wake(component);
            }
            _ => {}
        }
        self.wake_by_hand();
    }

    fn rejoin(&mut self, id: MachineId) {
        let (shard, component) = (self.shard_of(id), self.plan.owner(id));
        let (primary, site) = (self.system.shards[shard].primary, self.plan.site(component));
        if site.is_quorum {
            self.system.machine_mut(id).is_behind = false;
            return self.call_elections();
        }
        if self.system.machine(primary).is_dead {
            return;
        }
        let first = id - (id - site.machines.start) % site.copies;
        for machine in
            &mut self.system.machines[usize::from(first)..usize::from(first + site.copies)]
        {
            machine.is_behind &= machine.is_dead;
        }
        if primary == id {
            self.ship_log(id);
        }
    }

    /// A primary sends its replicas all writes that they lack.
    pub(super) fn ship_log(&mut self, primary: MachineId) {
        let (shard, component) = (self.shard_of(primary), self.plan.owner(primary));
        let (site, ship) = (self.plan.site(component), Event::Ship(component, shard as u16));
        self.cancel_where(&|event| *event == ship);
        let log = &self.system.shards[shard].log;
        for _ in 0..log.iter().filter(|record| !self.plan.op(record.op).options.is_atomic).count() {
            self.after(site.lag + self.plan.replica_hop(site), ship);
        }
    }

    /// Whether what has failed gets no timer. A search would try it for ever, so the end of the fault wakes it.
    pub(super) fn awaits_recovery(&self) -> bool {
        self.plan.is_manual && self.system.is_disturbed()
    }

    /// With manual traffic, a failed job waits for a change of a machine, or for the end of a partition.
    pub(super) fn wake_by_hand(&mut self) {
        let queues = (0..).zip(&self.plan.sites).filter(|(_, site)| site.kind == Kind::Queue);
        queues.filter(|_| self.plan.is_manual).for_each(|(queue, _)| self.wake(queue));
        (0..self.system.shards.len() as u16).for_each(|shard| self.wake_relay(shard));
        if self.plan.is_manual {
            self.wake_compensations();
        }
    }
}

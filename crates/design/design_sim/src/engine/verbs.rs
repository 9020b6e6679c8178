//! The effects of an operator's verbs.

use super::{Engine, State};
use crate::plan::{MachineId, Operation, PROBE_PERIOD, PartId, Plan, nanos};
use crate::system::events::Event;
use balance::Balancer;
use design::{Kind, Share};
use std::ops::Range;
use traffic_policies::autoscaler;

impl Engine<'_> {
    /// A verb takes effect between two slices.
    pub fn intervene(plan: &Plan, state: &mut State, operation: Operation) {
        Engine::new(plan, state, None, true).marking(|engine| engine.carry_out(operation));
    }

    pub(crate) fn carry_out(&mut self, operation: Operation) {
        let (plan, controls) = (self.plan, &mut self.system.controls.0);
        match operation {
            Operation::Restart(part) => self.restart_all(part),
            Operation::Instances(part, count) => {
                if count > self.system.known_machines(plan, part) {
                    self.add_reserve(part);
                }
                self.scale(part, count);
            }
            Operation::Cores(part, count) => self.resize(part, count.into()),
            Operation::Throttle(part, share) => {
                controls.throttles.0.resize(plan.sites.len(), 0);
                controls.throttles.0[usize::from(part)] = Share::ALL.0 - share.0;
            }
            Operation::Admit(flow, share) => {
                if let Some(op) = plan.source(flow).op {
                    controls.overrides.entry(op).or_default().refused = Share::ALL.0 - share.0;
                }
            }
            Operation::Pause(part, is_on) => {
                let is_paused = controls.pause_by_verb(part, is_on);
                self.pause(part, is_paused);
            }
            Operation::Retries(calls, count) => {
                for op in plan.retried_calls(calls) {
                    controls.overrides.entry(op).or_default().retries = count;
                }
            }
            Operation::Timeout(calls, time) => {
                plan.calls(calls).into_iter().for_each(|op| self.set_timeout(op, time));
            }
            Operation::HealthCheck(part, false) => self.stop_probes(part),
            Operation::HealthCheck(part, true) => self.resume_probes(part),
            Operation::Autoscaler(part, false) => self.stop_autoscaler(part),
            Operation::Autoscaler(part, true) => self.resume_autoscaler(part),
            Operation::Repair(part) => self.repair(part),
            Operation::Rollback { part, is_trigger } => {
                if is_trigger {
                    self.repair(part);
                }
                if plan.site(part).kind == Kind::Service {
                    self.deploy(part, plan.site(part).machines.start);
                }
            }
        }
    }

    /// What the operator has paused stays paused.
    fn repair(&mut self, part: PartId) {
        let controls = &mut self.system.controls.0;
        let stays_paused = if controls.is_paused_by_fault(part) {
            controls.pause_by_fault(part, false)
        } else {
            controls.is_paused(part)
        };
        self.end_faults(part, stays_paused);
    }

    /// The balancer and the health check of a service learn of its reserve.
    fn add_reserve(&mut self, part: PartId) {
        let site = self.plan.site(part);
        self.system.controls.0.extended.0 |= 1 << part;
        if let Some((balancer, _)) = self.system.balancer(self.plan, site.machines.start) {
            *balancer = Balancer::new(site.policy, site.machines.clone().map(|_| 1));
        }
        for id in site.machines.clone() {
            self.count_open(id);
            self.set_out(id, self.system.machine(id).is_out);
        }
        if site.probe.is_some() && self.system.controls.0.unprobed >> part & 1 == 0 {
            self.book_probes(site.machines.end - site.reserve..site.machines.end);
        }
    }

    pub(super) fn book_probes(&mut self, machines: Range<MachineId>) {
        for id in machines {
            let micros = self.pick(PROBE_PERIOD.as_micros() as u32);
            self.after(u64::from(micros) * 1_000, Event::Probe(id));
        }
    }

    fn resume_probes(&mut self, part: PartId) {
        if self.system.controls.0.unprobed >> part & 1 == 1 {
            self.system.controls.0.unprobed ^= 1 << part;
            let first = self.plan.site(part).machines.start;
            self.book_probes(first..first + self.system.known_machines(self.plan, part));
        }
    }

    pub(super) fn resume_autoscaler(&mut self, part: PartId) {
        if self.system.controls.0.unscaled >> part & 1 == 1 {
            self.system.controls.0.unscaled ^= 1 << part;
            // Its next decision rests on one period, and not on all the time that it was off.
            for id in self.plan.site(part).machines.clone() {
                self.count_busy(id);
                self.system.machine_mut(id).watch.0.busy = 0;
            }
            self.after(nanos(autoscaler::PERIOD), Event::Autoscale(part));
        }
    }
}

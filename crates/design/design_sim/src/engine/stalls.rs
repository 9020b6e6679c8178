//! Calls that wait for the end of a fault: a pause, a frozen machine, a locked table, or a synchronous replica that is
//! dead or cut off.

use super::Engine;
use crate::plan::{ComponentId, MachineId};
use crate::system::call::{Call, CallId, Outcome, Phase, WaitId, Waiter};
use crate::system::controls::Stall;
use crate::system::events::{Event, Fact};
use crate::system::timing::Waited;
use design::Kind;

/// The calls that a stopped machine of a live run keeps: the accept queue of Linux. Its stall may never end.
const HELD_MAX: usize = 4_096;

impl Engine<'_> {
    fn stalled_component(&self, stall: Stall) -> ComponentId {
        match stall {
            Stall::Frozen(machine) | Stall::Replica(machine) | Stall::Unconnected(machine, _) => {
                self.plan.owner(machine)
            }
            Stall::Locked(component, _) => component,
        }
    }

    pub(super) fn stall(&mut self, stall: Stall, is_on: bool) {
        let (component, stalls) =
            (self.stalled_component(stall), &mut self.system.controls.0.stalls.0);
        if stalls.contains(&stall) == is_on {
            return;
        }
        self.facts.push(Fact::Stalled(stall, is_on));
        if is_on {
            return stalls.push(stall);
        }
        self.plan.site(component).machines.clone().for_each(|id| self.release_held(id));
        self.system.controls.0.stalls.0.retain(|other| *other != stall);
        if self.plan.site(component).kind == Kind::Queue {
            self.wake(component)
        } else {
            self.pull(component)
        }
    }

    pub(super) fn end_stalls(&mut self, component: ComponentId, which: fn(Stall) -> bool) {
        for stall in self.system.controls.0.stalls.0.clone() {
            if self.stalled_component(stall) == component && which(stall) {
                self.stall(stall, false);
            }
        }
    }

    pub(super) fn freeze(&mut self, component: ComponentId, is_on: bool) {
        match self.system.first_machine(self.plan, component).filter(|_| is_on) {
            Some(machine) => self.stall(Stall::Frozen(machine), true),
            None => self.end_stalls(component, |stall| matches!(stall, Stall::Frozen(_))),
        }
    }

    /// Whether the writes of a primary wait for a dead replica.
    pub(super) fn awaits_replica(&self, primary: MachineId) -> bool {
        let mut stalls = self.system.controls.0.stalls.0.iter();
        stalls.any(|stall| matches!(stall, Stall::Replica(id) if self.copies(primary).contains(id)))
    }

    /// What a call must wait for, if it is one of the table or the writes that a fault holds back.
    fn blocker(&self, call: &Call) -> Option<Waited> {
        let (op, stalls) = (self.plan.op(call.op), &self.system.controls.0.stalls.0);
        let ops = std::iter::once(&call.op).chain(&op.joined);
        let mut tables = ops.filter_map(|op| self.plan.op(*op).action.data());
        match call.phase {
            Phase::Travelling
                if tables.any(|data| stalls.contains(&Stall::Locked(op.component, data))) =>
            {
                Some(Waited::Table)
            }
            Phase::Syncing if self.awaits_replica(call.machine) || self.is_stuck(call.machine) => {
                Some(Waited::Replica)
            }
            _ => None,
        }
    }

    /// Whether a machine of a live run keeps no further call.
    pub(super) fn holds_most(&self, machine: MachineId) -> bool {
        self.plan.is_endless() && self.system.machine(machine).held.0.len() >= HELD_MAX
    }

    /// Keeps an arrival or an end of work for later, if a fault holds it back. A paused queue still takes jobs.
    #[inline(never)]
    pub(super) fn hold(&mut self, event: Event) -> bool {
        let (Event::Arrive(id, op) | Event::Done(id, op)) = event else { return false };
        let (call, component, controls) =
            (&self.system.calls[id], self.plan.op(op).component, &self.system.controls.0);
        let machine = call.machine;
        let is_stopped = controls.is_paused(component)
            && self.plan.site(component).kind != Kind::Queue
            || controls.is_frozen(machine);
        let is_held =
            (is_stopped || self.blocker(call).is_some()) && !self.system.machine(machine).is_dead;
        let is_cut_off = call.phase == Phase::Syncing && self.is_stuck(machine);
        if is_held && self.holds_most(machine) && call.phase == Phase::Travelling {
            self.reply(id, Outcome::Refused);
        } else if is_held {
            self.system.calls[id].timing.0.since = self.now;
            self.system.calls[id].timing.0.is_cut_off |= is_cut_off;
            self.system.machine_mut(machine).held.0.push(event);
            self.cancel_statement(id);
        }
        is_held
    }

    /// Whether no `statement_timeout` can end a step: its database is frozen, or its commit waits for a replica.
    pub(super) fn is_beyond_timeout(&self, id: WaitId) -> bool {
        let controls = &self.system.controls.0;
        self.system.waits[id].calls.iter().flatten().any(|call| {
            let call = &self.system.calls[*call];
            controls.is_paused(self.plan.owner(call.machine))
                || controls.is_frozen(call.machine)
                || self.blocker(call) == Some(Waited::Replica)
        })
    }

    /// Ends a call with a timeout that waits for a locked table, once its caller has gone. That frees its connection.
    pub(super) fn cancel_statement(&mut self, id: CallId) {
        let call = &self.system.calls[id];
        let is_timed =
            self.system.controls.0.of(call.op).timeout.or(self.plan.op(call.op).timeout).is_some();
        if call.waiter != Waiter::Nobody || !is_timed || self.blocker(call) != Some(Waited::Table) {
            return;
        }
        let (arrival, machine) = (Event::Arrive(id, call.op), call.machine);
        let held = &mut self.system.machine_mut(machine).held.0;
        if let Some(at) = held.iter().position(|event| *event == arrival) {
            held.remove(at);
            self.end_waiting(id, Waited::Table);
            self.reply(id, Outcome::TimedOut);
        }
    }

    /// Schedules what a machine has kept. A nanosecond between them keeps their order.
    pub(super) fn release_held(&mut self, machine: MachineId) {
        for (wait, event) in (0..).zip(std::mem::take(&mut self.system.machine_mut(machine).held.0))
        {
            if let Event::Arrive(call, _) | Event::Done(call, _) = event {
                self.end_waiting(
                    call,
                    self.blocker(&self.system.calls[call]).unwrap_or(Waited::Pause),
                );
            }
            self.after(wait, event);
        }
    }
}

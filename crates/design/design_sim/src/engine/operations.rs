//! What happens to a whole part or flow: an operator's actions, pauses, surges, and faults of all machines.

use super::{Driver, Engine};
use crate::plan::{MachineId, OpId, PartId, Trouble, nanos};

use crate::system::controls::{Duty, Stall};
use crate::system::events::{Event, Fact};

use design::{Command, Factor, Kind, Share};

impl Engine<'_> {
    /// A fault of a whole part or flow begins or ends.
    pub(super) fn switch_fault(&mut self, nth: u16, is_on: bool) {
        let outage = self.plan.outages[usize::from(nth)];

        match outage.trouble {
            Trouble::Death(part) if is_on => self.kill_all(part, outage.lasts),
            Trouble::Death(part) => self.revive(part),
            Trouble::Slowdown(part, factor) => self.slow_all(part, is_on.then_some(factor)),
            Trouble::Pause(part) => {
                let is_paused = self.system.controls.0.pause_by_fault(part, is_on);
                self.pause(part, is_paused);
            }
            Trouble::Surge(flow, factor) => {
                self.system
                    .controls
                    .0
                    .surges
                    .insert(flow, if is_on { factor } else { Factor::ONE });
                self.facts.push(Fact::Surged(flow, is_on.then_some(factor)));
            }
            Trouble::Hang(part) => self.hang(part, is_on),
            Trouble::RegionDeath(region) => self.kill_region(region, is_on),
            Trouble::Freeze(part) => self.freeze(part, is_on),
            Trouble::Lock(part, data) => self.stall(Stall::Locked(part, data), is_on),
            Trouble::Partition(_) | Trouble::Deploy(_) | Trouble::ReplicaDeath(_) => {}
        }
        if let Some(lasts) = outage.lasts.filter(|_| is_on) {
            // Just before its instant, so that it cannot end a fault which begins then.
            self.after(lasts - 1, Event::FaultEnds(nth));
        }
    }

    /// Does something to each machine of a part, and tells it as one fact if any has changed.
    fn for_all(&mut self, part: PartId, fact: Fact, change: &dyn Fn(&mut Self, MachineId)) {
        let before = self.facts.len();
        self.plan.site(part).machines.clone().for_each(|id| change(self, id));
        if self
            .facts
            .extract_if(before.., |it| {
                matches!(it, Fact::Died(_) | Fact::Restarted(_) | Fact::Slowed(..))
            })
            .count()
            > 0
        {
            self.facts.insert(before, fact);
        }
    }

    fn kill_all(&mut self, part: PartId, lasts: Option<u64>) {
        let machines = &self.plan.site(part).machines;
        self.cancel_where(&|event| matches!(event, Event::Restart(id) if machines.contains(id)));
        self.for_all(part, Fact::AllDied(part), &|engine, id| {
            if engine.system.machine(id).runs() {
                engine.crash(id, lasts);
            }
        });
    }

    pub(super) fn revive(&mut self, part: PartId) {
        self.for_all(part, Fact::AllRestarted(part), &|engine, id| {
            if engine.system.machine(id).is_dead && !engine.is_in_dead_region(id) {
                engine.restart(id);
            }
        });
    }

    pub(crate) fn slow_all(&mut self, part: PartId, factor: Option<Factor>) {
        self.for_all(part, Fact::AllSlowed(part, factor), &|engine, id| {
            let machine = engine.system.machine_mut(id);
            // A live run has hundreds of idle spares, and they have no work to book again.
            if engine.plan.is_endless()
                && machine.duty.0 == Duty::Spare
                && machine.cores.serving.is_empty()
            {
                machine.slowdown.0 = factor;
            } else {
                engine.slow_down(id, factor);
            }
        });
    }

    pub(super) fn pause(&mut self, part: PartId, is_on: bool) {
        if self.system.controls.0.is_paused(part) == is_on {
            return;
        }
        self.system.controls.0.paused ^= 1 << part;
        self.facts.push(Fact::Paused(part, is_on));
        self.plan.site(part).machines.clone().for_each(|id| self.release_held(id));
        if self.plan.site(part).kind == Kind::Queue {
            self.wake(part);
        }
    }

    /// An operator begins an action.
    pub fn order(&mut self, nth: u8) {
        match self.plan.orders[usize::from(nth)].takes {
            0 => self.execute(nth),
            takes => {
                self.facts.push(Fact::Ordered(nth));
                self.after(takes, Event::Execute(nth));
            }
        }
    }

    pub(super) fn execute(&mut self, nth: u8) {
        let order = &self.plan.orders[usize::from(nth)];
        let part = order.part;
        self.facts.push(Fact::Executed(nth));
        match order.command {
            Command::Restart => self.restart_all(part),
            Command::Mend => {
                self.system.controls.0.pause_by_fault(part, false);
                self.system.controls.0.pause_by_verb(part, false);
                self.end_faults(part, false);
            }
            Command::Pause => self.pause(part, true),
            Command::Machines(count) => self.scale(part, count as u16),
            Command::Cores(count) => self.resize(part, count as usize),
            Command::ProbeOff => self.stop_probes(part),
            Command::AutoscaleOff => self.stop_autoscaler(part),
            command => order.ops.iter().for_each(|op| self.set(*op, command, order.ops[0])),
        }
    }

    pub(super) fn restart_all(&mut self, part: PartId) {
        let start_up = self.plan.site(part).start_up;
        self.kill_all(part, Some(start_up));
        self.cancel_where(&|event| *event == Event::Revive(part));
        self.after(start_up, Event::Revive(part));
    }

    pub(super) fn end_faults(&mut self, part: PartId, stays_paused: bool) {
        self.slow_all(part, None);
        self.pause(part, stays_paused);
        self.hang(part, false);
        self.end_stalls(part, |stall| !matches!(stall, Stall::Replica(_)));
        self.after(self.plan.site(part).start_up, Event::Revive(part));
    }

    pub(super) fn stop_autoscaler(&mut self, part: PartId) {
        self.cancel_where(&|event| *event == Event::Autoscale(part));
        self.system.controls.0.unscaled |= 1 << part;
        self.note_wish(part, None);
    }

    /// Without a time, the op has that of the file again.
    pub(super) fn set_timeout(&mut self, op: OpId, time: Option<u64>) {
        self.system.controls.0.overrides.entry(op).or_default().timeout = time;
        if let Some(time) = time.or(self.plan.op(op).timeout) {
            self.hasten_deadlines(op, self.now + time);
        }
    }

    fn set(&mut self, op: OpId, command: Command, first: OpId) {
        let own = self.system.controls.0.overrides.entry(op).or_default();
        match command {
            Command::Admit(share) => own.refused = Share::ALL.0.saturating_sub(share.0),
            Command::Retries(count) => own.retries = Some(count as u16),
            Command::Limit(rate) => own.limit = Some((rate, first)),
            Command::Timeout(time) => self.set_timeout(op, Some(nanos(time))),
            _ => {}
        }
    }

    /// The time-outs of an op must stay in order, so a shorter one also holds for the tries under way.
    pub(super) fn hasten_deadlines(&mut self, op: OpId, latest: u64) {
        let Driver::Calendar(calendar) = &mut self.driver else { return };
        for (due, id) in calendar.deadlines[usize::from(op)].iter_mut().filter(|it| it.0 > latest) {
            if self.system.waits.get(*id).is_some_and(|wait| wait.deadline == *due) {
                self.system.waits[*id].deadline = latest;
            }
            *due = latest;
        }
        calendar.cancel_where(&|event| *event == Event::Deadline(op));
        calendar.has_deadline[usize::from(op)] = false;
        calendar.book_deadline(op);
    }

    /// Work under way keeps its core.
    pub(super) fn resize(&mut self, part: PartId, cores: usize) {
        self.system.controls.0.cores.insert(part, cores);
        for id in self.plan.site(part).machines.clone() {
            self.count_busy(id);
            while self.start_next_work(id) {}
        }
    }
}

//! The machine that gets a call.

use super::{Driver, Engine};
use crate::plan::{Action, Caller, MachineId, Op, OpId, RegionId, Site};
use crate::system::Role;
use crate::system::call::{Parent, WaitId, Waiter};
use crate::system::controls::Duty;
use balance::{Policy, Tries};
use design::{Each, Kind};
use kernel::rng;
use std::ops::Range;

/// What decides among equal machines.
#[derive(Clone, Copy, Default)]
pub(super) struct Route {
    /// The machine of the latest try, which is avoided.
    pub tried: Option<MachineId>,
    /// The request. With manual traffic it has a machine of its own.
    pub lane: u32,
    /// The region of the caller.
    pub origin: RegionId,
}

/// The number of a key's shard within its store.
fn shard(site: &Site, op: &Op, key: u32, item: u32) -> u16 {
    let spread = match (op.options.each, op.action) {
        (Some(Each::Shard), _) => key.into(),
        (_, Action::Change(change)) if change.split > 1 => {
            rng::mix(key.into()) / 2 + u64::from(item)
        }
        _ => rng::mix(key.into()) / 2,
    };
    let nth = (spread % site.slices.len() as u64) as u16;
    // The shards of the home regions take turns, as the keys of their users do.
    nth - nth % site.homes + (key % u32::from(site.homes)) as u16
}

impl Engine<'_> {
    #[inline(always)]
    pub(super) fn route(&mut self, at: OpId, key: u32, item: u32, route: Route) -> MachineId {
        let op = self.plan.op(at);
        let site = self.plan.site(op.component);
        let (first, near) = (site.machines.start, site.near(route.origin));
        match &self.system.roles[usize::from(op.component)] {
            _ if site.machines.len() == 1 => first,
            _ if site.reserve > 0
                && site.spread == 1
                && self.system.known_machines(self.plan, op.component) == 1 =>
            {
                first
            }
            Role::Service(..) => {
                let tried = route.tried.filter(|id| near.contains(id));
                let controls = &self.system.controls.0;
                if !(controls.stalls.0.is_empty() && controls.ejections.0.is_empty())
                    && let Some(machine) = self.balance_in_fault(op, near.clone(), tried)
                {
                    return machine;
                }
                self.balance(near, Route { tried, ..route })
            }
            Role::Cache(_) if site.copies > 1 => {
                let first = near.start + (key % site.cache_shards()) as MachineId * site.copies;
                match op.action {
                    Action::Read { .. } if !site.reads_at_primary => {
                        self.any_of(site.copies_of(first), route, op.is_inert)
                    }
                    _ => self.system.primary(self.plan, first).unwrap_or(first),
                }
            }
            Role::Cache(_) => near.start + (key % near.len() as u32) as MachineId,
            Role::Queue { .. } => self.broker(op.component, key),
            Role::Plain if site.kind == Kind::Gateway => self.gateway(at, key, route.origin),
            Role::Plain => {
                let nth = if site.slices.len() == 1 { 0 } else { shard(site, op, key, item) };
                match op.action {
                    Action::Read { is_primary: false, .. } if site.copies > 1 => {
                        let first = first + nth * site.copies;
                        self.any_of(first..first + site.copies, route, site.is_sync || op.is_inert)
                    }
                    _ => self.system.shards[usize::from(site.slices.start + nth)].primary,
                }
            }
        }
    }

    /// The wait of the client whose request a load balancer forwards under load. Its retry must avoid the failed
    /// instance too, or a design would be more available without its load balancer.
    pub(super) fn forwarded_wait(&self, op: &Op, parent: Parent) -> Option<WaitId> {
        let (Caller::Balancer(_), Parent::Call(call)) = (op.caller, parent) else { return None };
        match self.system.calls[call].waiter {
            Waiter::Wait(client) if !self.plan.is_manual => Some(client),
            _ => None,
        }
    }

    /// The choice among instances of which some are stuck or ejected. A stuck one keeps its share, as under round
    /// robin, which most load balancers have by default. Only `least-connections` sees that its calls pile up.
    #[inline(never)]
    fn balance_in_fault(
        &mut self,
        op: &Op,
        near: Range<MachineId>,
        tried: Option<MachineId>,
    ) -> Option<MachineId> {
        let near = self.system.without_reserve(self.plan, near);
        let is_struck = |id: &MachineId| {
            !self.system.machine(*id).is_out
                && (self.system.controls.0.stalls.0.iter().any(|stall| stall.stops(*id))
                    || self.is_ejected(op, *id))
        };
        near.clone().find(is_struck)?;
        let counts_calls = self.plan.site(op.component).policy == Policy::LeastConnections;
        let rank = |engine: &Self, id: MachineId| {
            let machine = engine.system.machine(id);
            let open =
                if counts_calls { machine.threads.serving.len() + machine.waiting() } else { 0 };
            (
                machine.duty.0 != Duty::Running,
                machine.is_out,
                engine.is_ejected(op, id),
                Some(id) == tried,
                open,
            )
        };
        let best = near.clone().map(|id| rank(self, id)).min()?;
        let nth = self.pick(near.clone().filter(|id| rank(self, *id) == best).count() as u32);
        near.filter(|id| rank(self, *id) == best).nth(nth as usize)
    }

    /// The choice of a service's balancer among the machines of one region.
    #[inline(never)]
    fn balance(&mut self, near: Range<MachineId>, route: Route) -> MachineId {
        let (Some((balancer, _)), Driver::Calendar(calendar)) =
            (self.system.balancer(self.plan, near.start), &mut self.driver)
        else {
            return self.any_of(near, route, true);
        };
        let mut tries = Tries::default();
        if let Some(tried) = route.tried {
            let _ = tries.lost(usize::from(tried - near.start), true);
        }
        let chosen = balancer.choose(&[], &tries, &mut |bound| calendar.luck.below(bound));
        // The only machine that passes its probe gets a retry too.
        let again =
            route.tried.filter(|_| self.plan.site(self.plan.owner(near.start)).probe.is_some());
        // A balancer without a healthy machine tries all, and some of them may not exist yet.
        let exists = |id: &MachineId| self.system.machine(*id).duty.0 == Duty::Running;
        chosen
            .map(|nth| near.start + nth as MachineId)
            .filter(exists)
            .or(again.filter(exists))
            .unwrap_or(near.start)
    }

    /// A random one of the nearest machines that are not known to be dead. A search tries each, unless they are alike.
    fn any_of(&mut self, machines: Range<MachineId>, route: Route, are_alike: bool) -> MachineId {
        let rank = |engine: &Self, id: MachineId| {
            let (machine, is_far) =
                (engine.system.machine(id), engine.plan.region(id) != route.origin);
            (
                machine.is_out || machine.is_behind && !machine.is_dead,
                is_far,
                Some(id) == route.tried,
            )
        };
        let best = machines.clone().map(|id| rank(self, id)).min();
        let count = machines.clone().filter(|id| Some(rank(self, *id)) == best).count() as u32;
        let nth =
            if self.plan.is_manual && are_alike { route.lane % count } else { self.pick(count) };
        machines
            .filter(|id| Some(rank(self, *id)) == best)
            .nth(nth as usize)
            .expect("one is the best")
    }
}

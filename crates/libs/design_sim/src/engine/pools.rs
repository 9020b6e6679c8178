//! Connections to databases.
//!
//! A pool opens all its connections at its first use and keeps them, as HikariCP does by default. Without a pool,
//! each call opens its own. A call has its connection until the database is done with it, also after a timeout.

use super::Engine;
use crate::plan::{MachineId, PartId, nanos};
use crate::system::call::{Call, CallId, Outcome};
use crate::system::controls::Pool;
use crate::system::events::Event;
use crate::system::timing::{Barrier, Waited};
use crate::system::transaction::Connection;
use kernel::Span;

/// The longest wait for a connection: HikariCP's `connectionTimeout`.
const POOL_TIMEOUT: u64 = nanos(Span::secs(30));

impl Engine<'_> {
    fn pool(&mut self, machine: MachineId, store: PartId) -> &mut Pool {
        self.system.controls.0.pools.entry((machine, store)).or_default()
    }

    /// Opens or closes connections, as far as the database accepts them.
    fn resize_pool(&mut self, machine: MachineId, store: PartId, size: u32) {
        let (before, most) = (self.pool(machine, store).open, self.plan.site(store).connections);
        let all = self.system.controls.0.connections.entry(store).or_default();
        let others = *all - before;
        let open = if most == 0 { size } else { size.min(most - others) };
        *all = others + open;
        self.pool(machine, store).open = open;
    }

    /// Whether a call has a connection now. Otherwise it waits for one, or has failed.
    pub(super) fn take_connection(&mut self, id: CallId) -> bool {
        let call = &self.system.calls[id];
        let (store, Some(endpoint)) = (self.plan.owner(call.machine), self.endpoint_of(call))
        else {
            return true;
        };
        let Call { machine, ref transaction, .. } = self.system.calls[endpoint];
        if transaction.0.as_ref().is_some_and(|own| own.connections.contains(&store)) {
            return true;
        }
        let (size, busy) =
            (self.plan.site(self.plan.owner(machine)).pool, self.pool(machine, store).busy);
        self.resize_pool(machine, store, if size > 0 { size } else { busy + 1 });
        self.serve_pool(machine, store);
        let (due, pool) = (self.now + POOL_TIMEOUT, self.pool(machine, store));
        if pool.busy < pool.open {
            pool.busy += 1;
            self.system.calls[id].connection.0 = Connection::Held(machine);
            return true;
        }
        if size == 0 || pool.open == 0 {
            self.deny_connection(id, Barrier::Connections);
            return false;
        }
        pool.waiting.push_back((id, due));
        if !std::mem::replace(&mut pool.has_timer, true) {
            self.after(POOL_TIMEOUT, Event::PoolTimeout(machine, store));
        }
        self.system.calls[id].connection.0 = Connection::Awaited(machine);
        false
    }

    fn deny_connection(&mut self, id: CallId, barrier: Barrier) {
        self.system.calls[id].timing.0.barrier = Some(barrier);
        self.reply(id, Outcome::Refused);
    }

    /// Sends the calls for which a connection is free.
    fn serve_pool(&mut self, machine: MachineId, store: PartId) {
        while let pool = self.pool(machine, store)
            && pool.busy < pool.open
            && let Some((id, _)) = pool.waiting.pop_front()
        {
            pool.busy += 1;
            self.end_waiting(id, Waited::Connection);
            let call = &mut self.system.calls[id];
            call.connection.0 = Connection::Held(machine);
            let (hop, op) = (self.plan.hop_to(call.origin.0, call.machine), call.op);
            self.after(hop, Event::Arrive(id, op));
        }
    }

    /// A call gives its connection back, or stops waiting for one.
    pub(super) fn leave_pool(&mut self, id: CallId) {
        let call = &mut self.system.calls[id];
        let store = self.plan.owner(call.machine);
        match std::mem::take(&mut call.connection.0) {
            Connection::None => {}
            Connection::Held(machine) => self.release_connection(machine, store),
            Connection::Awaited(machine) => {
                call.timing.0.barrier = Some(Barrier::Pool);
                let waiting = &mut self.pool(machine, store).waiting;
                if let Some(at) = waiting.iter().position(|(other, _)| *other == id) {
                    waiting.remove(at);
                }
                self.end_waiting(id, Waited::Connection);
            }
        }
    }

    pub(super) fn release_connection(&mut self, machine: MachineId, store: PartId) {
        self.pool(machine, store).busy -= 1;
        if !self.system.machine(machine).is_dead {
            self.serve_pool(machine, store);
        }
        if self.plan.site(self.plan.owner(machine)).pool == 0
            || !self.system.machine(machine).runs()
        {
            self.close_idle(machine, store);
        }
    }

    fn close_idle(&mut self, machine: MachineId, store: PartId) {
        let busy = self.pool(machine, store).busy;
        self.resize_pool(machine, store, busy);
    }

    /// A machine that dies or goes closes its idle connections.
    pub(super) fn close_pools(&mut self, machine: MachineId) {
        for store in 0..self.plan.sites.len() as PartId {
            if self.system.controls.0.pools.contains_key(&(machine, store)) {
                self.close_idle(machine, store);
            }
        }
    }

    pub(super) fn time_out_pool(&mut self, machine: MachineId, store: PartId) {
        while let Some(&(id, due)) = self.pool(machine, store).waiting.front() {
            if due > self.now {
                self.after(due - self.now, Event::PoolTimeout(machine, store));
                return;
            }
            self.leave_pool(id);
            self.deny_connection(id, Barrier::Pool);
        }
        self.pool(machine, store).has_timer = false;
    }
}

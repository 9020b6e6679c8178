//! Row locks. A write holds its own while it works. A read `for-update` hands its own to its endpoint. A
//! transaction takes those of all its writes in the order of their keys, so two of them never deadlock.

use super::Engine;
use super::writes::Write;
use crate::plan::{Action, MachineId};
use crate::system::call::{Call, CallId, Outcome, Parent, Waiter};
use crate::system::timing::Waited;
use crate::system::transaction::{Connection, Transaction};
use crate::system::{Lock, LockKey};
use design::Kind;
use std::collections::VecDeque;
use std::collections::btree_map::Entry;

impl Engine<'_> {
    /// The endpoint that still waits for a call.
    pub(super) fn endpoint_of(&self, call: &Call) -> Option<CallId> {
        let Waiter::Wait(wait) = call.waiter else { return None };
        if let Parent::Call(endpoint) = self.system.waits[wait].parent {
            Some(endpoint)
        } else {
            None
        }
    }

    pub(super) fn transaction(&mut self, endpoint: CallId) -> &mut Transaction {
        self.system.calls[endpoint].transaction.0.get_or_insert_default()
    }

    /// The lock that a call needs now.
    #[inline(always)]
    pub(super) fn lock_key(&self, call: &Call) -> Option<LockKey> {
        let op = self.plan.op(call.op);
        match op.action {
            Action::Change(_) if op.joined.is_empty() => self.row(self.nth_write(call, 0)?),
            Action::Change(_) => self.nth_row(call, call.stage),
            Action::Read { data, .. } if op.options.is_for_update => Some((data, call.key, 0)),
            _ => None,
        }
    }

    /// The lock of a write. Nobody competes for a new key, nor with a write that takes no time.
    #[inline]
    fn row(&self, Write { op, change, key, counter }: Write) -> Option<LockKey> {
        let table = self.plan.table(change.data);
        let is_shared =
            !change.is_new && table.keys > 0 && (!self.plan.is_manual || table.is_locked);
        (is_shared && self.plan.site(self.plan.op(op).component).kind == Kind::Store).then_some((
            change.data,
            key,
            counter,
        ))
    }

    #[inline(never)]
    fn nth_row(&self, call: &Call, nth: u16) -> Option<LockKey> {
        let after = |last: Option<LockKey>| {
            self.writes(call)
                .filter_map(|write| self.row(write))
                .filter(|row| Some(*row) > last)
                .min()
        };
        std::iter::successors(after(None), |row| after(Some(*row))).nth(nth.into())
    }

    /// Whether a transaction that has got a lock needs another. If so, it has asked for that one.
    #[inline(never)]
    pub(super) fn takes_next_lock(&mut self, id: CallId) -> bool {
        let call = &self.system.calls[id];
        let (Some(held), Some(next), machine) =
            (self.lock_key(call), self.nth_row(call, call.stage + 1), call.machine)
        else {
            return false;
        };
        self.transaction(id).locks.push((held, machine));
        self.system.calls[id].stage += 1;
        self.take_lock(id, next);
        true
    }

    pub(super) fn take_lock(&mut self, id: CallId, key: LockKey) {
        let holder = match self.system.locks.entry(key) {
            Entry::Vacant(free) => {
                free.insert(Lock { holder: id, waiting: VecDeque::new() });
                return self.take_core(id);
            }
            Entry::Occupied(held) => held.get().holder,
        };
        let (machine, endpoint) =
            (self.system.calls[id].machine, self.endpoint_of(&self.system.calls[id]));
        if endpoint == Some(holder) {
            return self.take_core(id);
        }
        let is_full = self.system.machine(machine).locked_out as usize
            >= self.plan.site(self.plan.owner(machine)).cores.room;
        if is_full || endpoint.into_iter().chain([id]).any(|waiter| self.waits_for(holder, waiter))
        {
            self.system.calls[id].timing.0.waited = Some((Waited::Lock, 0));
            return self.reply(id, if is_full { Outcome::Refused } else { Outcome::Conflict });
        }
        self.note_awaited(id, Some(key));
        self.system.locks.entry(key).and_modify(|lock| lock.waiting.push_back(id));
        self.system.machine_mut(machine).locked_out += 1;
    }

    fn note_awaited(&mut self, id: CallId, key: Option<LockKey>) {
        for waiter in self.endpoint_of(&self.system.calls[id]).into_iter().chain([id]) {
            if let Some(transaction) = &mut self.system.calls[waiter].transaction.0 {
                transaction.awaited = key;
            }
        }
    }

    /// Whether the holder of a lock waits for an endpoint, through any others. A wait for that lock is then a deadlock.
    fn waits_for(&self, holder: CallId, endpoint: CallId) -> bool {
        let next = |call: &CallId| {
            let awaited = self.system.calls[*call].transaction.0.as_ref()?.awaited?;
            Some(self.system.locks.get(&awaited)?.holder)
        };
        std::iter::successors(Some(holder), next)
            .take(self.system.locks.len())
            .any(|call| call == endpoint)
    }

    /// Gives back the locks that a call has for itself.
    #[inline(always)]
    pub(super) fn unlock(&mut self, id: CallId) {
        if let Some(key) = self.lock_key(&self.system.calls[id]) {
            self.hand_on(key, id);
            self.end_transaction(id);
        }
    }

    /// Hands a lock to the next call that gets a core or a place in the queue for one.
    fn hand_on(&mut self, key: LockKey, mut holder: CallId) {
        while let Entry::Occupied(mut held) = self.system.locks.entry(key)
            && held.get().holder == holder
        {
            let Some(next) = held.get_mut().waiting.pop_front() else {
                held.remove();
                return;
            };
            (held.get_mut().holder, holder) = (next, next);
            if self.admit_waiter(next) {
                return;
            }
        }
    }

    /// Ends a call's wait for a lock. Returns whether it goes on, and was not refused.
    fn admit_waiter(&mut self, id: CallId) -> bool {
        let machine = self.system.calls[id].machine;
        self.system.machine_mut(machine).locked_out -= 1;
        self.note_awaited(id, None);
        self.end_waiting(id, Waited::Lock);
        let is_admitted = self.admit(id);
        if !is_admitted {
            self.reply(id, Outcome::Refused);
        }
        is_admitted
    }

    /// A read `for-update` leaves its lock and its connection to its endpoint.
    #[inline(never)]
    pub(super) fn keep_lock(&mut self, id: CallId) {
        let call = &self.system.calls[id];
        let (Some(endpoint), Some(key), primary) =
            (self.endpoint_of(call), self.lock_key(call), call.machine)
        else {
            return;
        };
        let Some(lock) = self.system.locks.get_mut(&key).filter(|lock| lock.holder == id) else {
            return;
        };
        lock.holder = endpoint;
        let (store, connection) =
            (self.plan.owner(primary), std::mem::take(&mut self.system.calls[id].connection.0));
        let transaction = self.transaction(endpoint);
        transaction.locks.push((key, primary));
        transaction.connections.extend((connection != Connection::None).then_some(store));
        // A parallel step of the endpoint must not wait for the endpoint's own lock.
        while self.system.calls[endpoint].open > 1
            && let Some(at) = self.system.locks[&key]
                .waiting
                .iter()
                .position(|other| self.endpoint_of(&self.system.calls[*other]) == Some(endpoint))
            && let Some(own) =
                self.system.locks.get_mut(&key).and_then(|lock| lock.waiting.remove(at))
        {
            self.admit_waiter(own);
        }
    }

    /// Whether a write comes after its endpoint has lost the row's lock, or has stopped waiting.
    pub(super) fn is_aborted(&self, call: &Call, write: Write) -> bool {
        let is_held = |key| {
            self.system
                .locks
                .get(&key)
                .is_some_and(|lock| Some(lock.holder) == self.endpoint_of(call))
        };
        self.plan.op(write.op).is_under_lock && !self.row(write).is_none_or(is_held)
    }

    /// An endpoint ends or dies.
    pub(super) fn end_transaction(&mut self, endpoint: CallId) {
        let call = &mut self.system.calls[endpoint];
        let (machine, Some(transaction)) = (call.machine, call.transaction.0.take()) else {
            return;
        };
        transaction.locks.into_iter().for_each(|(key, _)| self.hand_on(key, endpoint));
        transaction
            .connections
            .into_iter()
            .for_each(|store| self.release_connection(machine, store));
    }

    /// The locks of a machine that dies are gone. Only a transaction at another shard can still wait for one.
    pub(super) fn drop_locks(&mut self, machine: MachineId) {
        let (calls, mut lost) = (&mut self.system.calls, Vec::new());
        for (key, lock) in &mut self.system.locks {
            lock.waiting.retain(|call| calls[*call].machine != machine);
            let holder = &mut calls[lock.holder];
            let is_lost = match &mut holder.transaction.0 {
                Some(transaction) if self.plan.op(holder.op).joined.is_empty() => {
                    transaction.locks.extract_if(.., |held| *held == (*key, machine)).count() > 0
                }
                _ => holder.machine == machine,
            };
            lost.extend(is_lost.then_some((*key, lock.holder)));
        }
        lost.into_iter().for_each(|(key, holder)| self.hand_on(key, holder));
    }
}

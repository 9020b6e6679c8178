//! The lock managers: requests, releases, and the fixes for deadlocks.

use super::engine::{Engine, Host};
use super::fact::{Cause, What};
use super::params::{Control, Deadlocks, Managers, Mistake, Settings};
use super::state::{Event, Phase, SITES};
use super::workload::{Operation, Row};
use crate::lock_table::{Item, Mode, Owner, cycle};
use kernel::Span;
use std::ops::Range;

/// The time between two looks at the graph in a round, so that the cycle can be seen. A load looks at every wait.
const LOOK: Span = Span::millis(1_500);
/// The longest wait in a round, and under load.
const TIME_OUT: [Span; 2] = [Span::millis(2_500), Span::secs(1)];

impl Settings {
    /// The sites whose lock managers must grant an operation. Clients are at the sites in turn.
    fn sites(&self, who: Owner, operation: Operation) -> Range<u32> {
        let site = match self.managers {
            Managers::OneMachine | Managers::Central => 0,
            Managers::PrimaryCopy => operation.row % SITES,
            Managers::EachSite if operation.is_write() && self.mistake != Mistake::OwnCopyOnly => {
                return 0..SITES;
            }
            Managers::EachSite => u32::from(who) % SITES,
        };
        site..site + 1
    }

    /// The messages between sites: request, grant and release for a lock, update and acknowledgement for a copy.
    fn messages(&self, who: Owner, operation: Operation) -> u32 {
        let remote_locks =
            self.sites(who, operation).filter(|site| *site != u32::from(who) % SITES).count();
        let remote_copies = if operation.is_write() { SITES - 1 } else { 0 };
        if self.managers == Managers::OneMachine {
            0
        } else {
            3 * remote_locks as u32 + 2 * remote_copies
        }
    }
}

impl<M: Host> Engine<'_, '_, M> {
    /// Asks for the locks of an operation, and does it if all are granted. After a wait it is called again.
    pub fn request(&mut self, who: Owner, operation: Operation) {
        let Operation { row, mode } = operation;
        for item in self.settings.sites(who, operation).map(|site| row * SITES + site) {
            let is_granted = self.state.locks.acquire(who, item, mode);
            let items = &mut self.client(who).items;
            // The item that it may wait for is the last one.
            items.retain(|it| *it != item);
            items.push(item);
            if !is_granted {
                return self.conflict(who, item);
            }
        }
        self.announce_grant(who, operation, self.settings.messages(who, operation));
        self.access(who, operation);
    }

    pub fn announce_grant(
        &mut self,
        who: Owner,
        Operation { row, mode }: Operation,
        messages: u32,
    ) {
        let (is_joined, clash) = self.state.observer.grant(who, row, mode);
        let is_joined = is_joined && mode == Mode::Shared && clash.is_none();
        self.tell(who, What::Locked { row, mode, is_joined, messages });
        self.report(who, clash);
    }

    /// Decides who waits and who is aborted.
    fn conflict(&mut self, who: Owner, item: Item) {
        self.client(who).phase = Phase::Waiting(item);
        let (row, fix, is_load) = (item / SITES, self.settings.fix(), self.state.round.is_load());
        let mut blockers = Vec::new();
        // A holder that waits for an upgrade is in the queue twice.
        for other in self.state.locks.blockers(who, item) {
            if !blockers.contains(&other) {
                blockers.push(other);
            }
        }
        let birth = self.state.client(who).birth;
        if let (Control::NoWait, Some(&by)) = (self.settings.control, blockers.first()) {
            return self.abort(who, Cause::Refused { row, by });
        }
        let older = blockers.iter().find(|it| self.state.client(**it).birth < birth);
        if let (Some(Deadlocks::WaitDie), Some(&by)) = (fix, older) {
            return self.abort(who, Cause::Died { row, by });
        }
        self.client(who).effort.0.has_waited = true;
        self.tell(who, What::Waits { row, on: blockers.clone() });
        match fix {
            Some(Deadlocks::Graph) if is_load => self.detect(who),
            Some(Deadlocks::Graph) => self.cx.after(LOOK, Event::Timer(who)),
            Some(Deadlocks::TimeOut) => {
                self.cx.after(TIME_OUT[usize::from(is_load)], Event::Timer(who))
            }
            Some(Deadlocks::WoundWait) => {
                for other in blockers {
                    let blocker = self.state.client(other);
                    if blocker.birth > birth && blocker.phase.can_abort() {
                        self.abort(other, Cause::Wounded { row, by: who });
                    }
                }
            }
            Some(Deadlocks::WaitDie | Deadlocks::LockOrder) | None => {}
        }
    }

    /// Ends a wait by time-out, or looks for a deadlock.
    pub fn ring(&mut self, who: Owner) {
        if self.settings.deadlocks == Deadlocks::TimeOut {
            return self.abort(who, Cause::TimeOut);
        }
        // The wait that makes a pair also finds it, so a second look would find nothing new.
        if self.settings.mistake != Mistake::PairsOnly {
            self.cx.after(LOOK, Event::Timer(who));
        }
        self.detect(who);
    }

    /// Aborts the youngest transaction of each cycle through a waiter.
    fn detect(&mut self, who: Owner) {
        let Phase::Waiting(item) = self.client(who).phase else { return };
        let site = (self.settings.mistake == Mistake::LocalGraphs).then_some(item % SITES);
        while let Some(cycle) = self.cycle_through(who, site) {
            let youngest = cycle.into_iter().max_by_key(|it| self.state.client(*it).birth);
            self.abort(youngest.unwrap_or(who), Cause::Deadlock);
        }
        if let Some(site) = site.filter(|_| self.cycle_through(who, None).is_some()) {
            self.tell(who, What::Missed { site });
        }
    }

    /// A cycle in the graph of one site, or in that of all sites together.
    fn cycle_through(&self, who: Owner, site: Option<u32>) -> Option<Vec<Owner>> {
        let blockers = |waiter| {
            let item = match self.state.client(waiter).phase {
                Phase::Waiting(item) if site.is_none_or(|site| item % SITES == site) => Some(item),
                _ => None,
            };
            item.into_iter().flat_map(move |item| self.state.locks.blockers(waiter, item))
        };
        if self.settings.mistake == Mistake::PairsOnly {
            let other = blockers(who).find(|other| blockers(*other).any(|it| it == who))?;
            return Some(vec![who, other]);
        }
        cycle(who, blockers)
    }

    /// Takes back a request that was not granted.
    pub fn withdraw(&mut self, who: Owner, item: Item) {
        self.state.locks.release_item(who, item, |it| !it.is_granted);
        self.wake(item);
    }

    pub fn release_all(&mut self, who: Owner) {
        while !self.client(who).items.is_empty() {
            self.release_first_row(who);
        }
    }

    /// Releases the oldest lock of a transaction, at all sites.
    pub fn release_first_row(&mut self, who: Owner) {
        let row = self.client(who).items[0] / SITES;
        while let Some(at) = self.client(who).items.iter().position(|it| it / SITES == row) {
            let item = self.client(who).items.remove(at);
            self.state.locks.release_item(who, item, |_| true);
            self.wake(item);
        }
        self.announce_release(who, row);
    }

    pub fn announce_release(&mut self, who: Owner, row: Row) {
        if self.state.observer.release(who, row) {
            self.tell(who, What::Released { row });
        }
    }

    fn wake(&mut self, item: Item) {
        let holders = self.state.locks.queue(item).iter().take_while(|it| it.is_granted);
        let waited = holders.filter(|it| self.state.client(it.owner).phase == Phase::Waiting(item));
        self.woken.extend(waited.map(|it| it.owner));
    }

    /// Lets the transactions go on whose locks were granted.
    pub fn resume(&mut self) {
        while let Some(who) = self.woken.pop_front() {
            let (Phase::Waiting(item), Some(operation)) =
                (self.client(who).phase, self.operation(who))
            else {
                continue;
            };
            if self.state.locks.held(who, item) >= Some(operation.mode) {
                self.cx.cancel(&Event::Timer(who));
                self.request(who, operation);
            }
        }
    }
}

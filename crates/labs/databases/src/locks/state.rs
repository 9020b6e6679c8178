//! The state, and the events that move it.

use super::by_hand::Turns;
use super::fact::Effort;
use super::machines::{Job, Machines};
use super::observer::Observer;
use super::params::{Settings, Workload};
use super::workload::{Plan, Row};
use crate::lock_table::{Item, LockTable, Owner};
use crate::versions::{Stamp, Versions};
use kernel::{Aside, Span, Time};
use lab_kit::play::ByHand;
use std::collections::VecDeque;

/// The number of sites, where there are several. An item of the lock table is a row at one site's lock manager.
pub const SITES: u32 = 3;

#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub struct State {
    /// The workload of this round. A user can ask for a crossed one.
    pub round: Workload,
    pub clients: Vec<Client>,
    pub rows: Vec<Versions>,
    /// The tables of all lock managers.
    pub locks: LockTable,
    pub machines: Machines,
    /// The places for transactions that run at once, each with its client.
    pub seats: Vec<Option<Owner>>,
    /// The clients that wait for a seat.
    pub ready: VecDeque<Owner>,
    /// The number of transactions of a load that have begun.
    pub begun: u32,
    pub commits: Stamp,
    /// The sum of the response times of a load's commits. A back-off is as long as their mean, on average.
    pub response: Span,
    pub observer: Observer,
    pub totals: Aside<Totals>,
    #[cfg(feature = "view")]
    pub timeline: Aside<super::timeline::Timeline>,
    pub by_hand: ByHand<Turns>,
}

/// Counts over all rounds.
#[derive(Clone, Copy, Debug, Default)]
pub struct Totals {
    pub commits: u32,
    pub restarts: u32,
    pub deadlocks: u32,
    /// The refused locks and time-outs since the last commit.
    pub in_vain: u32,
}

/// A client with its transaction.
#[derive(Clone, Debug, Default, PartialEq, Eq, Hash)]
pub struct Client {
    /// Empty between two transactions. In the allocator it has the rows that the client still lacks.
    pub plan: Plan,
    /// The index of the next operation.
    pub next: u8,
    pub phase: Phase,
    /// Lower for an older transaction. A restart keeps it, so every transaction becomes the oldest at last.
    pub birth: u32,
    /// The first start of a load's transaction.
    pub began: Time,
    pub seat: u16,
    /// The items that it holds or waits for, in the order of its requests.
    pub items: Vec<Item>,
    /// The version of each row that it has read without a lock.
    pub read: Vec<(Row, i32)>,
    /// The work that its step still needs of limited machines, the last one first.
    pub jobs: Vec<Job>,
    pub effort: Aside<Effort>,
}

#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, Hash)]
pub enum Phase {
    /// Before a start or a restart.
    #[default]
    Idle,
    Working,
    Waiting(Item),
    Shrinking,
    Computing,
    Validating,
    /// The commit is decided, and the rows go to disk.
    Writing,
    RollingBack {
        backs_off: bool,
    },
    /// Committed, until the next round.
    Done,
}

#[derive(Clone, Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub enum Event {
    /// A transaction takes its next step.
    Step(Owner),
    /// A transaction has waited so long that its lock manager acts.
    Timer(Owner),
    NextRound,
    /// A client of the allocator moves, with a set of rows as bits.
    Allocator(Owner, Move, u8),
}

/// The actions of the specification SimpleAllocator.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub enum Move {
    Request,
    Allocate,
    Return,
}

/// An edge of the waits-for graph.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Wait {
    pub who: Owner,
    pub on: Owner,
    pub item: Item,
}

impl Phase {
    /// Whether the transaction has begun, and its end is still open.
    pub fn can_abort(self) -> bool {
        !matches!(self, Phase::Idle | Phase::Writing | Phase::RollingBack { .. } | Phase::Done)
    }
}

impl State {
    pub fn new(settings: &Settings, round: Workload) -> State {
        let (rows, cpus) = match round {
            Workload::Crossed => (settings.clients().into(), 0),
            Workload::Upgrade => (1, 0),
            _ if round.is_load() => (settings.rows, settings.cpus),
            _ => (2, 0),
        };
        let seats = if round == Workload::Users { settings.transactions } else { 0 };
        State {
            round,
            clients: (0..settings.clients())
                .map(|seat| Client { seat, ..Client::default() })
                .collect(),
            rows: vec![Versions::new(Some(0)); rows as usize],
            locks: LockTable::default(),
            machines: Machines::new(cpus),
            seats: vec![None; seats.into()],
            ready: VecDeque::new(),
            begun: 0,
            commits: 0,
            response: Span::ZERO,
            observer: Observer::new(rows),
            totals: Aside::default(),
            #[cfg(feature = "view")]
            timeline: Aside::default(),
            by_hand: ByHand::default(),
        }
    }

    pub fn client(&self, who: Owner) -> &Client {
        &self.clients[usize::from(who)]
    }

    pub fn owners(&self) -> std::ops::Range<Owner> {
        0..self.clients.len() as Owner
    }

    /// The number of a row's newest version, committed or not. Each write adds one.
    pub fn version(&self, row: Row) -> i32 {
        let versions = &self.rows[row as usize];
        versions.value(versions.newest()).unwrap_or(0)
    }

    pub fn is_round_over(&self) -> bool {
        self.clients.iter().all(|it| it.phase == Phase::Done)
    }

    /// The number of aborts, if every transaction of a round has aborted twice and nothing will change their timing.
    pub fn livelock(&self, settings: &Settings) -> Option<u32> {
        let (aborts, all_repeat) =
            (self.totals.0.in_vain, self.clients.iter().all(|it| it.effort.0.restarts >= 2));
        (all_repeat && aborts >= 4 && !settings.back_off).then_some(aborts)
    }

    /// The waits-for graph of all lock managers together. A deadlock's victim is in it until it has rolled back.
    pub fn waits(&self) -> Vec<Wait> {
        let mut waits = Vec::new();
        for (who, client) in self.owners().zip(&self.clients) {
            let mut add = |item, on| waits.push(Wait { who, on, item });
            if let Some(&item) = client.items.last() {
                self.locks.blockers(who, item).for_each(|on| add(item, on));
            }
            for item in
                client.plan.iter().filter(|_| self.round.is_allocator()).map(|it| it.row * SITES)
            {
                self.locks.queue(item).iter().for_each(|holder| add(item, holder.owner));
            }
        }
        // A holder that waits for an upgrade blocks twice.
        waits.dedup();
        waits
    }
}

/// The transactions of a cycle among some edges.
pub fn deadlock(waits: &[Wait]) -> Option<Vec<Owner>> {
    // The edges are in the order of their waiters.
    let edges = |who| {
        let own = waits[waits.partition_point(|it| it.who < who)..].iter();
        own.take_while(move |it| it.who == who).map(|it| it.on)
    };
    waits
        .chunk_by(|a, b| a.who == b.who)
        .find_map(|own| crate::lock_table::cycle(own[0].who, edges))
}

//! The log records, and the state on disk that results from them.

use super::rules::{Presumption, TwoPhase};
use crate::cluster::Node;
use crate::shop::{COORDINATOR, Number, Order, Outcome, Row, Service, Table};

/// A record of a log.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub enum Record {
    /// Coordinator, under presumed commit: this order is about to be voted on.
    Collecting(Number),
    /// Coordinator: the decision. Orders below the low watermark may be forgotten.
    Decided {
        /// Which order.
        number: Number,
        /// How it ends.
        outcome: Outcome,
        /// Customers have the outcome of every order below this number.
        low_watermark: Number,
    },
    /// Coordinator: every participant has acknowledged the decision.
    Ended(Number),
    /// Participant: it has locked a row and votes yes.
    Prepared {
        /// Which order.
        order: Order,
        /// What it has locked.
        row: Row,
        /// Customers have the outcome of every order below this number.
        low_watermark: Number,
    },
    /// Participant: it has applied the decision to this row.
    Settled {
        /// Which order.
        number: Number,
        /// How it ended.
        outcome: Outcome,
        /// What was taken.
        row: Row,
    },
    /// Participant: the unit that an order took is in stock again.
    Back(Number),
}

/// What a disk holds.
#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub enum Disk {
    /// The coordinator's.
    Coordinator(CoordinatorLog),
    /// A service's.
    Service(Store),
    /// Customers keep nothing.
    Customers,
}

/// The coordinator's disk.
#[derive(Clone, Debug, PartialEq, Eq, Hash, Default)]
pub struct CoordinatorLog {
    /// By number.
    pub lines: Vec<Line>,
    /// Customers have the outcome of every order below this number.
    pub low_watermark: Number,
}

/// What the coordinator's log says of one order.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
pub struct Line {
    /// Which order.
    pub number: Number,
    /// What was decided; `None` while votes are collected.
    pub decided: Option<Outcome>,
    /// Every participant has acknowledged the decision, or the decision is the presumed one.
    pub has_ended: bool,
}

/// A service's disk.
#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub struct Store {
    /// Its stock.
    pub table: Table,
    /// The prepared orders with their locked rows, by number.
    pub prepared: Vec<(Order, Row)>,
    /// The outcomes, by order number. Two entries for one order mean that a decision was changed.
    pub settled: Vec<(Number, Outcome)>,
    /// Customers have the outcome of every order below this number.
    pub low_watermark: Number,
}

impl Disk {
    /// The disk before anything was written to it.
    pub(super) fn empty_disk(rules: &TwoPhase, node: Node) -> Disk {
        if node == COORDINATOR {
            return Disk::Coordinator(CoordinatorLog::default());
        }
        if node == rules.shop.customers() {
            return Disk::Customers;
        }
        Disk::Service(Store {
            table: Table::stocked(&rules.shop, Service::of(node)),
            prepared: Vec::new(),
            settled: Vec::new(),
            low_watermark: 0,
        })
    }

    /// Applies a record that has reached the disk.
    pub(super) fn apply_record(&mut self, rules: &TwoPhase, record: &Record) {
        match self {
            Disk::Coordinator(log) => log.apply_record(rules, *record),
            Disk::Service(store) => store.apply_record(*record),
            Disk::Customers => unreachable!("customers write nothing"),
        }
    }
}

impl CoordinatorLog {
    /// What the log says of an order.
    pub fn line(&self, number: Number) -> Option<&Line> {
        self.lines.iter().find(|line| line.number == number)
    }

    fn apply_record(&mut self, rules: &TwoPhase, record: Record) {
        match record {
            Record::Collecting(number) => self.line_mut(number).has_ended = false,
            Record::Decided { number, outcome, low_watermark } => {
                let line = self.line_mut(number);
                line.decided = Some(outcome);
                // Under presumed commit, participants do not acknowledge a commit.
                line.has_ended =
                    rules.presumption == Presumption::Commit && outcome == Outcome::Commit;
                self.low_watermark = self.low_watermark.max(low_watermark);
            }
            Record::Ended(number) => {
                if let Some(line) = self.lines.iter_mut().find(|line| line.number == number) {
                    line.has_ended = true;
                }
            }
            Record::Prepared { .. } | Record::Settled { .. } | Record::Back(_) => {
                unreachable!("a service writes this")
            }
        }
        let low_watermark = self.low_watermark;
        self.lines.retain(|line| !line.has_ended || line.number >= low_watermark);
    }

    fn line_mut(&mut self, number: Number) -> &mut Line {
        let at = self.lines.partition_point(|line| line.number < number);
        if self.lines.get(at).is_none_or(|line| line.number != number) {
            self.lines.insert(at, Line { number, decided: None, has_ended: false });
        }
        &mut self.lines[at]
    }
}

impl Store {
    /// How an order ended here.
    pub fn outcome(&self, number: Number) -> Option<Outcome> {
        self.settled.iter().find(|(other, _)| *other == number).map(|(_, outcome)| *outcome)
    }

    /// Whether the outcome of an order has reached the disk, which may since have dropped it.
    pub(super) fn has_settled(&self, number: Number) -> bool {
        self.outcome(number).is_some() || number < self.low_watermark && !self.is_prepared(number)
    }

    /// Whether the disk has a yes vote for an order, and no outcome.
    pub fn is_prepared(&self, number: Number) -> bool {
        self.prepared.iter().any(|(order, _)| order.number == number)
    }

    fn apply_record(&mut self, record: Record) {
        match record {
            Record::Prepared { order, row, low_watermark } => {
                let at = self.prepared.partition_point(|(other, _)| *other < order);
                self.prepared.insert(at, (order, row));
                self.low_watermark = self.low_watermark.max(low_watermark);
            }
            Record::Settled { number, outcome, row } => {
                self.prepared.retain(|(order, _)| order.number != number);
                if outcome == Outcome::Commit {
                    self.table.take(number, row);
                }
                let at = self.settled.partition_point(|line| *line < (number, outcome));
                if self.settled.get(at) != Some(&(number, outcome)) {
                    self.settled.insert(at, (number, outcome));
                }
            }
            Record::Back(number) => self.table.give_back(number),
            Record::Collecting(_) | Record::Decided { .. } | Record::Ended(_) => {
                unreachable!("the coordinator writes this")
            }
        }
        let low_watermark = self.low_watermark;
        self.settled.retain(|(number, _)| *number >= low_watermark);
    }
}

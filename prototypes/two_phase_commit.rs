//! Two-phase commit: an order takes a dish and a rider, or neither.
//!
//! In phase one the coordinator asks each participant to prepare, and collects the votes. In phase
//! two it logs its decision, and then announces it. A `log` stands for a file on disk, which
//! survives a crash.
//!
//! Run: `cargo run -p prototypes --bin two_phase_commit`
//! Left out: the network and its timeouts, real files, concurrent orders, and trimming the logs.
//! Full version: `crates/chapters/transactions/src/two_phase_commit/coordinator.rs`

use std::collections::BTreeMap;

/// What a server has logged about an order.
#[derive(Clone, Copy, Debug, PartialEq)]
pub enum Record {
    /// The participant voted yes, and is in doubt until it learns the decision.
    Prepared,
    /// The participant voted no.
    Refused,
    /// The order happens.
    Commit,
    /// The order does not happen.
    Abort,
}

/// A service that takes part in each order.
pub struct Participant {
    /// The dishes or riders that no order has reserved or taken.
    pub free: u32,
    /// The latest record of each order.
    pub log: BTreeMap<u32, Record>,
}

impl Participant {
    /// Phase one: a participant votes. `true` promises to commit on request.
    pub fn prepare(&mut self, order: u32) -> bool {
        if self.free == 0 {
            self.log.insert(order, Record::Refused);
            return false;
        }
        self.free -= 1; // Reserved, until the decision comes.
        self.log.insert(order, Record::Prepared);
        true
    }

    /// Phase two: commits, or rolls the reservation back. A repeated decision changes nothing.
    pub fn finish(&mut self, order: u32, decision: Record) {
        if self.log.get(&order) == Some(&Record::Prepared) {
            self.log.insert(order, decision);
            if decision == Record::Abort {
                self.free += 1;
            }
        }
    }

    /// In doubt, a participant must ask. `None`: the coordinator is down.
    pub fn recover(&mut self, order: u32, coordinator: Option<&Coordinator>) {
        let Some(coordinator) = coordinator else { return }; // Blocked.
        self.finish(order, coordinator.decision(order));
    }
}

/// The server that decides.
#[derive(Default)]
pub struct Coordinator {
    /// The decision about each order.
    pub log: BTreeMap<u32, Record>,
}

impl Coordinator {
    /// The coordinator runs both phases. One no aborts the order.
    pub fn run(&mut self, order: u32, participants: &mut [Participant]) {
        let votes: Vec<bool> = participants.iter_mut().map(|p| p.prepare(order)).collect();
        let decision = if votes.contains(&false) { Record::Abort } else { Record::Commit };
        self.log.insert(order, decision); // The commit point.
        for participant in participants {
            participant.finish(order, decision);
        }
    }

    /// The answer after a restart. An order without a record was never committed: presumed abort.
    pub fn decision(&self, order: u32) -> Record {
        self.log.get(&order).copied().unwrap_or(Record::Abort)
    }
}

fn show(title: &str, order: u32, participants: &[Participant]) {
    println!("{title}");
    for (name, participant) in ["dishes", "riders"].iter().zip(participants) {
        println!("  {name}: {:?}, {} free", participant.log[&order], participant.free);
    }
}

fn main() {
    let stocked = |free| Participant { free, log: BTreeMap::new() };
    let (mut coordinator, mut services) = (Coordinator::default(), [stocked(3), stocked(2)]);
    println!("The inventory has 3 dishes, and the delivery service has 2 riders.\n");

    coordinator.run(1, &mut services);
    show("Order 1: both vote yes, and both commit.", 1, &services);

    // Phase one alone: the coordinator crashes before it has logged a decision.
    for service in &mut services {
        service.prepare(2);
        service.recover(2, None);
    }
    show("\nOrder 2: both vote yes, and the coordinator crashes. Both are blocked.", 2, &services);
    for service in &mut services {
        service.recover(2, Some(&coordinator));
    }
    show("The coordinator restarts, and finds no decision in its log.", 2, &services);

    coordinator.run(3, &mut services);
    show("\nOrder 3 takes the last rider.", 3, &services);

    coordinator.run(4, &mut services);
    show("\nOrder 4: no rider is free. One no, and the dish is rolled back.", 4, &services);
}

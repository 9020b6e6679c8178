//! Two-phase commit: every service does its part of an order, or none does.
//!
//! An order must take a dish from the InventoryService and a rider from the DeliveryService, both
//! or neither. A coordinator asks every service to prepare. A service that votes yes has forced its
//! vote to its log and may no longer decide alone. When all have voted yes, the coordinator forces
//! its decision to its own log and sends it to them.
//!
//! **Who takes part**: customers with orders; the Coordinator; the InventoryService with dishes and
//! the DeliveryService with riders, by parameter also payment, loyalty and receipt. Each has a memory, which
//! a crash erases, and a log on its disk, which stays.
//!
//! **What can go wrong**: without the protocol, one service does its part and another cannot. With
//! it, a coordinator that crashes at the wrong moment leaves every service in doubt with its locks
//! held. That is the price, and no time-out avoids it (Skeen 1981). Every rule that is left out
//! breaks something else: see [`Mistake`](rules::Mistake).
//!
//! **What to try**: crash the coordinator while the votes are on their way. Then choose a mistake
//! among the parameters, and let *Check* find the shortest counterexample.
//!
//! Sources: Gray, "Notes on Data Base Operating Systems", 1978; Mohan, Lindsay and Obermarck,
//! "Transaction Management in the R* Distributed Database Management System", ACM TODS 1986;
//! Bernstein, Hadzilacos and Goodman, "Concurrency Control and Recovery in Database Systems", 1987,
//! chapter 7.
//!
//! Read the algorithm first: `rules.rs`, `protocol.rs`, `journal.rs`, `coordinator.rs`, `participant.rs` and
//! `properties.rs`. The teaching builds on it: `card.rs`, `presets.rs`, `play.rs`, `fix.rs`, `story.rs`,
//! `questions.rs`, `lesson.md`, `view.rs` and `real/`.

// The algorithm.
mod coordinator;
mod costs;
pub mod journal;
pub mod participant;
mod properties;
pub mod protocol;
pub mod rules;
mod wire;

// The teaching.
mod card;
mod coverage;
mod fix;
mod inspect;
mod metrics;
mod play;
mod presets;
mod published;
mod questions;
#[cfg(feature = "view")]
mod real;
mod story;
mod trials;
#[cfg(feature = "view")]
mod view;
mod words;

#[cfg(test)]
mod tests;

mod lesson {
    lab_kit::include_lesson!("src/two_phase_commit/lesson.md");
}

use crate::cluster::Cluster;

/// A shop whose orders are committed in two phases.
pub type TwoPhaseCommit = Cluster<rules::TwoPhase>;

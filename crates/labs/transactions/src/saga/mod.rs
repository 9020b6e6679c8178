//! Saga: an order as a sequence of local transactions, each with a compensation.
//!
//! Every service does its step at once, on its own disk, where all orders see it, and no lock is
//! held while a message travels. When a service refuses, the steps before it are compensated in
//! reverse order. Every request is resent until it is answered, and the order's number is the
//! idempotency key: by it a service recognises what it has done.
//!
//! **Who plays**: customers with orders; the Coordinator; the InventoryService with dishes, the
//! DeliveryService with riders, by parameter also payment, loyalty and receipt. Orchestrated, the
//! coordinator asks one service after the other. Choreographed, each service tells the next, and
//! compensations travel backwards.
//!
//! **What can go wrong**: sooner or later every saga is all done or all undone. Until then it is
//! half done, and other orders see that: a dish is gone and then there again, and an order that was
//! refused meanwhile was refused for nothing. Each rule that is broken does more harm: see
//! [`Mistake`](rules::Mistake).
//!
//! **What to try**: let an order find no rider, and watch its dish go back. Then choose a mistake,
//! and let *Check* find the shortest run that breaks a law.
//!
//! Sources: Garcia-Molina and Salem, "Sagas", SIGMOD 1987; Richardson, "Microservices Patterns",
//! 2018, chapter 4.
//!
//! Read the algorithm first: `rules.rs`, `protocol.rs`, `journal.rs`, `coordinator.rs`, `participant.rs` and
//! `properties.rs`. The teaching builds on it: `card.rs`, `presets.rs`, `play.rs`, `fix.rs`, `story.rs`,
//! `questions.rs`, `lesson.md` and `view/`.

// The algorithm.
mod coordinator;
pub(crate) mod journal;
mod participant;
mod properties;
pub(crate) mod protocol;
pub(crate) mod rules;

// The teaching.
mod card;
mod coverage;
mod fix;
mod inspect;
mod metrics;
mod play;
mod presets;
mod questions;
mod story;
mod trials;
#[cfg(feature = "view")]
mod view;
mod words;

#[cfg(test)]
mod tests;

mod lesson {
    lab_kit::include_lesson!("src/saga/lesson.md");
}

pub(crate) use properties::{held_up, is_half_done, store, what_ended_is_whole};

use crate::cluster::Cluster;

/// A shop whose orders are sagas.
pub type Saga = Cluster<rules::Sagas>;

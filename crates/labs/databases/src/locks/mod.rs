//! Two-phase locking and optimistic control: a few transactions in rounds, or hundreds under load.
//!
//! A `workload` gives each client its transactions. The `engine` runs them, with `locking` or with validation, on
//! `machines`. The `observer` judges what it sees of that. The `allocator` is a published model on the same lock table.
//!
//! Read the algorithm first: `params.rs`, `workload.rs`, `state.rs`, `locking.rs`, `engine.rs`, `machines.rs`,
//! `model.rs`, `observer.rs` and `properties.rs`. The teaching builds on it: `card.rs`, `play.rs`, `story.rs`,
//! `questions.rs`, `lesson.md` and `view/`.

// The algorithm.
mod allocator;
mod by_hand;
mod engine;
mod fact;
mod locking;
mod machines;
mod model;
mod observer;
mod params;
mod properties;
mod state;
#[cfg(feature = "view")]
mod timeline;
mod workload;

// The teaching.
mod card;
#[cfg(any(test, feature = "view"))]
mod curves;
mod fix;
mod metrics;
mod play;
mod questions;
mod story;
#[cfg(feature = "view")]
mod view;

#[cfg(test)]
mod tests;

mod lesson {
    lab_kit::include_lesson!("src/locks/lesson.md");
}

pub use model::Locks;

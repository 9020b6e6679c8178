//! Textbook two-phase commit: the specification TwoPhase, with the counts that are published of it.
//!
//! Each resource manager has done its part of a transaction. Either all commit it or all abort it.
//! A transaction manager learns from each that it is prepared, and then decides for all. Gray and
//! Lamport wrote this down in a page of TLA+, and authors of model checkers count its states. Here
//! each disjunct of that page is a button, and the tab *Check* counts the states again.
//!
//! **Who takes part**: the transaction manager, one to seven resource managers, and the set of
//! messages that were sent, which only grows.
//!
//! **What can go wrong**: nothing, and that is the proof. Let the transaction manager commit before
//! all are prepared, and one manager commits while another has aborted.
//!
//! **What to try**: take the steps by hand until the transaction manager may commit. Then look at
//! what is still possible.
//!
//! Read the algorithm first: `model.rs` and `properties.rs`. The teaching builds on it: `card.rs`, `presets.rs`,
//! `play.rs`, `fix.rs`, `story.rs`, `questions.rs`, `lesson.md` and `view/`.

// The algorithm.
mod model;
mod properties;

// The teaching.
mod card;
mod counts;
mod coverage;
mod fix;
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
    lab_kit::include_lesson!("src/textbook_two_phase_commit/lesson.md");
}

pub use model::TextbookTwoPhaseCommit;
pub use two_phase_spec as spec;

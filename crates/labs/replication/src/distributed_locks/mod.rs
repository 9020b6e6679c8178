//! One seat: buyers lock a seat, read it, pay and write their name, and any of them may pause.
//!
//! A lock with a lifetime survives a crash, but not a pause: two buyers then believe that they hold it.
//! Only a check in the database keeps the seat from being sold twice.
//!
//! [`rules`] has what the model shares with `faultline one-seat --real`: a buyer's steps and a seat's
//! checks. A request and its answer are one step here, which keeps counterexamples short.
//!
//! Read the algorithm first: `messages.rs`, `locks.rs`, `rules.rs`, `model.rs` and `properties.rs`. The teaching builds
//! on it: `card.rs`, `story.rs`, `questions.rs`, `lesson.md` and `view/`.

// The algorithm.
mod locks;
pub mod messages;
pub mod model;
pub mod properties;
pub mod rules;

// The teaching.
mod card;
mod coverage;
mod fix;
mod metrics;
mod questions;
mod sale;
mod story;
#[cfg(feature = "view")]
mod view;

#[cfg(test)]
mod tests;

mod lesson {
    lab_kit::include_lesson!("src/distributed_locks/lesson.md");
}

pub use rules::OneSeat;

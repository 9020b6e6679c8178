//! Failover: one server leads and the others copy its log. When the leader is gone, they elect another.
//!
//! The rules are those of Raft, message by message. Each [`Mistake`](model::Mistake) leaves one rule out.
//! A search bounds the number of elections, and with it the terms.
//!
//! Read the algorithm first: `messages.rs`, `log.rs`, `rules.rs`, `model.rs` and `properties.rs`. The teaching builds
//! on it: `card.rs`, `story.rs`, `questions.rs`, `lesson.md` and `view/`.

// The algorithm.
mod log;
mod messages;
mod model;
mod properties;
mod rules;

// The teaching.
mod by_hand;
mod card;
mod coverage;
mod fix;
mod formulas;
mod questions;
mod story;
#[cfg(feature = "view")]
mod view;

#[cfg(test)]
mod tests;

mod lesson {
    lab_kit::include_lesson!("src/raft_election/lesson.md");
}

pub use model::Failover;

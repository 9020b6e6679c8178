//! A replicated store without a leader, as Dynamo is one: N replicas hold one key, a shopping cart.
//!
//! Any replica coordinates a request. A write waits for W replicas and a read for R. Each write adds one
//! letter to the cart, so a stale read and a lost write both show as a missing letter.
//!
//! Read the algorithm first: `messages.rs`, `version.rs`, `rules.rs`, `model.rs` and `properties.rs`. The teaching
//! builds on it: `card.rs`, `story.rs`, `questions.rs`, `lesson.md` and `view/`.

// The algorithm.
mod messages;
mod model;
mod properties;
mod rules;
mod version;

// The teaching.
mod card;
mod coverage;
mod fix;
mod published;
mod questions;
mod register;
mod story;
#[cfg(feature = "view")]
mod view;

#[cfg(test)]
mod tests;

mod lesson {
    lab_kit::include_lesson!("src/quorums/lesson.md");
}

pub use model::ReplicatedStore;

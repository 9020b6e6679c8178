//! Message queues: what becomes of a message when its worker dies?
//!
//! A producer sends payments, and workers charge them in a database. The queue is [`crate::delivery`].
//!
//! Read the algorithm first: `params.rs`, `messages.rs`, `state.rs`, `rules.rs`, `model.rs`, `observer.rs` and
//! `properties.rs`. The teaching builds on it: `card.rs`, `story.rs`, `questions.rs`, `lesson.md`, `view/` and `real/`.

// The algorithm.
mod messages;
mod model;
mod observer;
mod params;
mod payment;
mod properties;
mod rules;
mod state;

// The teaching.
mod by_hand;
mod card;
mod fix;
mod formulas;
#[cfg(feature = "view")]
mod picture;
mod questions;
#[cfg(feature = "view")]
mod real;
mod story;
#[cfg(feature = "view")]
mod view;

#[cfg(test)]
mod tests;

mod lesson {
    lab_kit::include_lesson!("src/message_queue/lesson.md");
}

pub use params::MessageQueue;

//! Next in line: brokers agree on members and leaders through one small tree of names.
//!
//! Each broker creates a numbered node that lives as long as its session. The lowest number is the
//! controller, which chooses a leader for each partition of a log. The election is ZooKeeper's recipe;
//! members, epochs and partition leaders are kept as Kafka kept them in ZooKeeper.
//!
//! A request to ZooKeeper and its answer are one step here, which keeps counterexamples short.
//!
//! Read the algorithm first: `messages.rs`, `tree.rs`, `model.rs` and `properties.rs`. The teaching builds on it:
//! `card.rs`, `story.rs`, `questions.rs`, `lesson.md`, `view/` and `real/`.

// The algorithm.
mod messages;
mod model;
mod properties;
mod tree;

// The teaching.
mod card;
mod coverage;
mod fix;
mod joining;
mod questions;
#[cfg(feature = "view")]
mod real;
mod story;
#[cfg(feature = "view")]
mod view;

#[cfg(test)]
mod tests;

mod lesson {
    lab_kit::include_lesson!("src/zookeeper/lesson.md");
}

pub use model::Coordination;

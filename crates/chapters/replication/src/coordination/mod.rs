//! Next in line: brokers agree on members and leaders through one small tree of names.
//!
//! Each broker creates a numbered node that lives as long as its session. The lowest number is the
//! controller, which chooses a leader for each partition of a log. The election is ZooKeeper's recipe;
//! members, epochs and partition leaders are kept as Kafka kept them in ZooKeeper.
//!
//! A request to ZooKeeper and its answer are one step here, which keeps counterexamples short.

mod card;
mod coverage;
mod guide;
mod joining;
mod laws;
#[cfg(test)]
mod lesson_tests;
mod model;
mod questions;
#[cfg(feature = "view")]
mod real;
#[cfg(test)]
mod scenarios;
#[cfg(test)]
mod tests;
mod tree;
#[cfg(feature = "view")]
mod view;
mod words;

mod lesson {
    lab_kit::include_lesson!("src/coordination/lesson.md");
}

pub use model::Coordination;

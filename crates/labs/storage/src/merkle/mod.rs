//! Merkle trees: how two replicas find the keys that differ, without sending everything.
//!
//! Replica B has missed writes of replica A. Each builds a [`tree::Tree`], and B asks only for the hashes below
//! nodes that differ. [`files`] compares two CSV files with the same trees.
//!
//! Read the algorithm first: `tree.rs`, `model.rs` and `by_hand.rs`. The teaching builds on it: `card.rs`,
//! `play.rs`, `fix.rs`, `story.rs`, `questions.rs`, `lesson.md`, `view/` and `real/`.

// The algorithm.
mod by_hand;
mod file;
mod files;
mod key;
mod model;
mod tree;

// The teaching.
mod card;
mod coverage;
mod fix;
mod play;
mod questions;
#[cfg(feature = "view")]
mod real;
mod story;
#[cfg(feature = "view")]
mod view;

#[cfg(test)]
mod tests;

mod lesson {
    lab_kit::include_lesson!("src/merkle/lesson.md");
}

pub use model::Merkle;

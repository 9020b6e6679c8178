//! B+ tree indexes: what the order of ids does to the index that holds them.
//!
//! A table keeps its rows in a B+ tree, in the order of their keys, in pages of a fixed size. Keys that
//! ascend go to the last page, fill it and begin the next. Random keys go anywhere: pages are split in
//! the middle and stay about 69 per cent full, and once they no longer all fit in memory nearly every
//! row makes the store read one page and write another.
//!
//! **Parts**: rows that come at an even pace, each into four tables: under a Snowflake id, a random
//! UUID (version 4), a UUID by time (version 7) and a counter; and a person, who inserts, looks up,
//! rebuilds trees and changes the room in memory.
//!
//! **What can go wrong**: nothing breaks, but pages stay half empty and rows wait for the disk. The laws
//! say that the tree itself is never wrong, in whatever order rows come.
//!
//! **What to try**: let the opening run until the random tree outgrows its pool; then give it room for
//! everything, and see the penalty go.
//!
//! [`tree`] is the tree itself, [`pool`] the pages in memory, [`keys`] the four kinds of keys, and
//! `predict` runs them together without the lab.
//!
//! Read the algorithm first: `params.rs`, `keys.rs`, `table.rs`, `model.rs` and `properties.rs`. The teaching builds on
//! it: `card.rs`, `presets.rs`, `fix.rs`, `story.rs`, `questions.rs`, `lesson.md` and `view/`.

// The algorithm.
mod action;
mod history;
pub mod keys;
mod model;
mod params;
mod predict;
mod properties;
pub mod reality;
mod table;

// The teaching.
mod card;
mod coverage;
mod fix;
mod formulas;
mod metrics;
mod one_tree;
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
    lab_kit::include_lesson!("src/btree_index/lesson.md");
}

pub use btree::{pool, sheaf, tree};
pub use keys::{KeyKind, Source};
pub use model::IndexPages;
pub use params::Setup;
pub use predict::{Plan, PredictError, Prediction, predict};

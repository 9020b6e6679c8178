//! SQL or NoSQL: the same orders in nine layouts, and the pages that each layout reads for a question.
//!
//! A `store` keeps each `order` in a few `file`s of pages, or in an `lsm` tree. The `reader` answers a `question` from
//! those pages. The `shop` asks all stores and compares their answers, and the `ranking` sums up their pages.
//! The `trees` compare the writes of a B+ tree and an LSM tree.
//!
//! Read the algorithm first: `params.rs`, `order.rs`, `store.rs`, `trees.rs`, `lsm.rs`, `model.rs` and `properties.rs`.
//! The teaching builds on it: `card.rs`, `play.rs`, `story.rs`, `questions.rs`, `lesson.md` and `view/`.

// The algorithm.
mod file;
mod lsm;
mod model;
mod order;
mod params;
mod properties;
mod question;
mod ranking;
mod reader;
mod shop;
mod store;
mod trees;

// The teaching.
mod card;
mod fix;
mod metrics;
mod play;
mod questions;
mod story;
#[cfg(feature = "view")]
mod view;
mod words;

#[cfg(test)]
mod tests;

mod lesson {
    lab_kit::include_lesson!("src/databases/lesson.md");
}

pub use model::Databases;

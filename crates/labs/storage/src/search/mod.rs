//! Full-text search: texts go into an inverted index, and a query walks its lists and ranks what it finds.
//!
//! The `index` is made of the buffer and the segments of the library `text_index`, which also matches and scores.
//! The `observer` keeps the texts, and checks each reply by reading all of them.
//!
//! Read the algorithm first: `params.rs`, `collection.rs`, `index.rs`, `query.rs`, `walk.rs`, `model.rs`, `observer.rs`
//! and `properties.rs`. The teaching builds on it: `card.rs`, `play.rs`, `fix.rs`, `story.rs`, `questions.rs`,
//! `lesson.md`, `view/` and `real/`.

// The algorithm.
mod collection;
mod index;
mod messages;
mod model;
mod observer;
mod params;
mod properties;
mod query;
mod walk;

// The teaching.
mod card;
mod fix;
mod play;
#[cfg(any(test, feature = "view"))]
mod published;
mod questions;
#[cfg(feature = "view")]
mod real;
mod story;
#[cfg(feature = "view")]
mod view;

#[cfg(test)]
mod tests;

mod lesson {
    lab_kit::include_lesson!("src/search/lesson.md");
}

pub use model::FullTextSearch;

//! Bloom filter: how can a few bits know that a user name is free?
//!
//! A server keeps a filter of the library `bloom` in front of its database of names.
//!
//! Read the algorithm first: `params.rs`, `filter.rs`, `server.rs`, `state.rs`, `model.rs` and `properties.rs`. The
//! teaching builds on it: `card.rs`, `play.rs`, `fix.rs`, `story.rs`, `questions.rs`, `lesson.md`, `view/` and
//! `real/`.

// The algorithm.
mod filter;
mod messages;
mod model;
mod names;
mod params;
mod properties;
mod rates;
mod server;
mod state;

// The teaching.
mod card;
mod fix;
mod injected_fault;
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
    lab_kit::include_lesson!("src/bloom_filter/lesson.md");
}

pub use params::BloomFilter;

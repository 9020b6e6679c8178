//! Caching strategies: readers and writers of the same keys, with a cache beside their database.
//!
//! The decisions are those of [`crate::caching`]. The `rules` carry each request from step to step, and the `observer`
//! judges what clients and the database get. `lamport` is a published cache, for its count of states.
//!
//! Read the algorithm first: `params.rs`, `messages.rs`, `state.rs`, `rules.rs`, `model.rs`, `observer.rs` and
//! `properties.rs`. The teaching builds on it: `card.rs`, `play.rs`, `story.rs`, `questions.rs`, `lesson.md`, `view/`
//! and `real/`.

// The algorithm.
mod lamport;
mod messages;
mod model;
mod observer;
mod params;
mod properties;
mod rules;
mod state;

// The teaching.
mod card;
mod fix;
mod grids;
mod metrics;
mod play;
mod prices;
mod questions;
#[cfg(feature = "view")]
mod real;
mod story;
#[cfg(feature = "view")]
mod view;

#[cfg(test)]
mod tests;

mod lesson {
    lab_kit::include_lesson!("src/cache_strategies/lesson.md");
}

pub use params::CacheStrategies;

//! A content delivery network: caches near the people who ask, in front of one origin.
//!
//! Read the algorithm first: `params.rs`, `messages.rs`, `state.rs`, `store.rs`, `cache.rs`, `requests.rs`, `purge.rs`,
//! `model.rs` and `properties.rs`. The teaching builds on it: `card.rs`, `presets.rs`, `play.rs`, `story.rs`,
//! `questions.rs`, `lesson.md`, `view/` and `real/`.

// The algorithm.
mod action;
mod cache;
mod catalogue;
mod fact;
mod globe;
mod http;
mod messages;
mod model;
mod params;
mod properties;
mod purge;
mod requests;
mod sharding;
mod state;
mod store;

// The teaching.
mod card;
mod coverage;
mod fix;
mod formulas;
mod grids;
mod inspect;
mod metrics;
mod play;
mod presets;
mod questions;
#[cfg(feature = "view")]
mod real;
mod stats;
mod story;
mod trials;
#[cfg(feature = "view")]
mod view;
mod words;

#[cfg(test)]
mod tests;

mod lesson {
    lab_kit::include_lesson!("src/cdn/lesson.md");
}

pub use cache_sim::{eviction, trace};
pub use http_cache::{demo_origin, policy};
pub use model::Cdn;

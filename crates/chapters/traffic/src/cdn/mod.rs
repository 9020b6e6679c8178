//! A content delivery network: caches near the people who ask, in front of one origin.

mod action;
mod cache;
mod card;
pub mod catalogue;
mod coverage;
pub mod fact;
mod formulas;
pub mod globe;
mod grids;
mod guide;
mod http;
mod inspect;
mod knobs;
pub mod laws;
#[cfg(test)]
mod lesson_tests;
pub mod message;
mod metrics;
pub mod model;
pub mod notes;
mod placing;
mod presets;
mod purge;
mod questions;
#[cfg(feature = "view")]
mod real;
mod requests;
mod shelf;
pub mod state;
mod steps;
#[cfg(test)]
mod tests;
mod trials;
#[cfg(feature = "view")]
mod view;
mod words;

mod lesson {
    lab_kit::include_lesson!("src/cdn/lesson.md");
}

pub use cache_sim::{eviction, trace};
#[cfg(feature = "serde")]
pub use http_cache::protocol;
pub use http_cache::{demo_origin, policy};
pub use model::Cdn;

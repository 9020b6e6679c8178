//! Rate limiting: how many requests does a limit really let pass?
//!
//! One client sends requests, and up to five algorithms judge the same ones, each in a lane of its own.
//!
//! Read the algorithm first: `params.rs`, `messages.rs`, `state.rs`, `model.rs`, `observer.rs` and `properties.rs`. The
//! teaching builds on it: `card.rs`, `play.rs`, `story.rs`, `questions.rs`, `lesson.md`, `view/` and `real/`.

// The algorithm.
mod messages;
mod model;
mod observer;
mod params;
mod properties;
mod record;
mod state;

// The teaching.
mod card;
mod fix;
mod metrics;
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
    lab_kit::include_lesson!("src/rate_limiter/lesson.md");
}

pub use params::RateLimiter;

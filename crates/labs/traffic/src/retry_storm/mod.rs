//! Retry storms and circuit breakers: why does a system stay down when the cause is gone?
//!
//! Clients send requests to one server with a queue. A request is sent as one or more tries. The clients' policies are
//! those of [`crate::retries`].
//!
//! Read the algorithm first: `params.rs`, `messages.rs`, `state.rs`, `rules.rs`, `model.rs`, `observer.rs` and
//! `properties.rs`. The teaching builds on it: `card.rs`, `play.rs`, `story.rs`, `questions.rs`, `lesson.md` and
//! `view/`.

// The algorithm.
mod history;
mod messages;
mod model;
mod observer;
mod params;
mod properties;
mod round;
mod rules;
mod state;

// The teaching.
mod card;
mod fix;
mod formulas;
mod play;
mod questions;
mod story;
#[cfg(any(test, feature = "view"))]
mod study;
#[cfg(feature = "view")]
mod view;

#[cfg(test)]
mod tests;

mod lesson {
    lab_kit::include_lesson!("src/retry_storm/lesson.md");
}

pub use params::RetryStorm;

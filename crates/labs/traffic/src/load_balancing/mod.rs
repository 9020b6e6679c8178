//! Load balancing: which server should answer the next request?
//!
//! Each server works through its own queue. A request takes one second on average, so a time in seconds is also
//! the multiple of the service time that the literature gives. The balancer is [`balance`].
//!
//! Read the algorithm first: `params.rs`, `messages.rs`, `rules.rs`, `model.rs` and `properties.rs`. The teaching
//! builds on it: `card.rs`, `play.rs`, `story.rs`, `questions.rs`, `lesson.md`, `view/` and `real.rs`.

// The algorithm.
mod by_hand;
mod messages;
mod model;
mod params;
mod properties;
mod rules;

// The teaching.
mod card;
mod coverage;
mod fix;
mod metrics;
mod play;
mod questions;
#[cfg(any(test, feature = "view"))]
mod real;
mod story;
#[cfg(feature = "view")]
mod view;

#[cfg(test)]
mod tests;

mod lesson {
    lab_kit::include_lesson!("src/load_balancing/lesson.md");
}

pub use params::{LoadBalancing, Probe};

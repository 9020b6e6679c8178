//! Your own protocol: the learner writes a server in JavaScript, and searches and random runs try to break it.
//!
//! `engine` runs one handler of the script at a time. `step` is the network, the crashes and the client around it.
//! `exercises` say what the client requests, and judge the replies. `judge` gives the verdict on a script.
//!
//! Read the algorithm first: `params.rs`, `state.rs`, `host.rs`, `step.rs`, `model.rs`, `properties.rs` and `judge/`.
//! The teaching builds on it: `card.rs`, `story.rs`, `questions.rs`, `lesson.md` and `view/`.

// The algorithm.
mod ask;
pub mod command;
mod diff;
mod engine;
mod host;
mod json;
#[cfg_attr(
    all(target_arch = "wasm32", not(feature = "view")),
    allow(dead_code, reason = "a deep search needs threads or a page")
)]
pub mod judge;
mod model;
mod params;
mod properties;
mod runs;
#[cfg(not(target_arch = "wasm32"))]
pub mod speed;
mod state;
mod step;

// The teaching.
mod advice;
mod card;
pub mod evidence;
mod exercises;
mod play;
pub mod printout;
mod questions;
mod story;
mod transcript;
mod trials;
#[cfg(feature = "view")]
mod view;
mod words;

#[cfg(test)]
mod tests;

mod lesson {
    lab_kit::include_lesson!("src/own_protocol/lesson.md");
}

pub use params::OwnProtocol;

//! The whiteboard: does your design stay fast, and does its data stay right?
//!
//! This is the lab. `crates/design` has the file, the engine, the picture and the editor.
//!
//! Read the algorithm first: `model/`. The teaching builds on it: `card.rs`, `story.rs`, `questions/` and `lesson.md`.

// The algorithm.
pub mod command;
pub mod internal;
mod model;

// The teaching.
mod card;
#[cfg(feature = "view")]
mod column;
mod design_problems;
mod play;
mod questions;
mod story;
#[cfg(feature = "view")]
mod workspace;

#[cfg(test)]
mod tests;

mod lesson {
    lab_kit::include_lesson!("src/whiteboard/lesson.md");
}

pub use model::Whiteboard;

//! Design a whole system: where does it break first?
//!
//! A design is a row of parameters, with a fixed place for each component. The [`engine`] simulates each request on its
//! way through the components, by the policies of the labs on traffic.
//!
//! Read the algorithm first: `params.rs`, `components.rs`, `messages.rs`, `state.rs`, `engine/`, `model.rs`,
//! `observer.rs` and `properties.rs`. The teaching builds on it: `card.rs`, `play.rs`, `fix.rs`, `story.rs`,
//! `questions.rs`, `lesson.md`, `view/` and `real.rs`.

// The algorithm.
mod components;
mod engine;
mod gauges;
mod headroom;
mod messages;
mod model;
mod observer;
mod params;
mod popularity;
mod properties;
mod state;

// The teaching.
mod card;
mod caveats;
mod fix;
mod formulas;
mod play;
mod problems;
mod questions;
#[cfg(feature = "view")]
mod real;
mod story;
mod trip;
#[cfg(feature = "view")]
mod view;
pub mod whiteboard;

#[cfg(test)]
mod tests;

mod lesson {
    lab_kit::include_lesson!("src/architecture/lesson.md");
}

pub use params::Architecture;

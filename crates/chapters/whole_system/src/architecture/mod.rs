//! Design a whole system: where does it break first?
//!
//! A design is a row of knobs, with a fixed place for each part. The [`engine`] simulates each request on its way
//! through the parts, by the policies of the labs on traffic.

mod briefs;
mod card;
mod caveats;
mod engine;
mod formulas;
mod gauges;
mod guide;
mod headroom;
mod knobs;
mod laws;
#[cfg(test)]
mod lesson_tests;
mod model;
mod observer;
mod parts;
mod popularity;
mod questions;
#[cfg(feature = "view")]
mod real;
#[cfg(test)]
mod scenarios;
mod state;
mod steps;
mod trip;
#[cfg(feature = "view")]
mod view;
pub mod whiteboard;
mod words;

mod lesson {
    lab_kit::include_lesson!("src/architecture/lesson.md");
}

pub use knobs::Architecture;

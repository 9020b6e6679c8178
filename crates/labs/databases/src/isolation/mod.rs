//! Isolation levels: two or three transactions on a few rows, in every order of their statements.
//!
//! A `program` is a table and its transactions. A `client` sends their statements, the `database` answers by its
//! `rules`, and the `observer` judges the answers. One `round` plays each transaction once.
//!
//! Read the algorithm first: `params.rs`, `program.rs`, `database.rs`, `ssi.rs`, `client.rs`, `round.rs`, `model.rs`,
//! `observer.rs` and `properties.rs`. The teaching builds on it: `card.rs`, `play.rs`, `story.rs`, `questions.rs`,
//! `lesson.md`, `view/` and `real.rs`.

// The algorithm.
mod client;
mod database;
mod model;
mod observer;
mod orders;
mod params;
mod program;
mod properties;
mod round;
mod rules;
mod serial;
mod sql;
mod ssi;
mod step;
mod user_program;

// The teaching.
#[cfg(any(test, feature = "view"))]
mod advice;
mod card;
mod examples;
mod fix;
mod grids;
mod play;
mod published;
mod questions;
pub mod real;
mod story;
#[cfg(feature = "view")]
mod view;

#[cfg(test)]
mod tests;

mod lesson {
    lab_kit::include_lesson!("src/isolation/lesson.md");
}

pub use model::Isolation;

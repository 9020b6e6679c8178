//! Read replicas and sharding: one table on several machines, under a steady load or a few requests by hand.
//!
//! The `router` sends each `query` to the machines of the `cluster` that hold its cells. They answer in `serve`, and
//! move rows in `split`. The `observer` judges the answers.

mod card;
mod cluster;
mod formulas;
mod guide;
mod knobs;
mod laws;
#[cfg(test)]
mod lesson_tests;
mod model;
mod observer;
mod query;
mod questions;
mod router;
mod serve;
mod split;
mod state;
mod steps;
mod table;
#[cfg(test)]
mod tests;
#[cfg(feature = "view")]
mod view;
mod words;

mod lesson {
    lab_kit::include_lesson!("src/database_scaling/lesson.md");
}

pub use knobs::DatabaseScaling;

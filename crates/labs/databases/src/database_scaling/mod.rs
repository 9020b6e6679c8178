//! Read replicas and sharding: one table on several machines, under a steady load or a few requests by hand.
//!
//! The `router` sends each `query` to the machines of the `cluster` that hold its cells. They answer in `serve`, and
//! move rows in `split`. The `observer` judges the answers.
//!
//! Read the algorithm first: `params.rs`, `messages.rs`, `state.rs`, `cluster.rs`, `router.rs`, `serve.rs`, `split.rs`,
//! `model.rs`, `observer.rs` and `properties.rs`. The teaching builds on it: `card.rs`, `play.rs`, `story.rs`,
//! `questions.rs`, `lesson.md` and `view/`.

// The algorithm.
mod cluster;
mod messages;
mod model;
mod observer;
mod params;
mod properties;
mod query;
mod router;
mod serve;
mod split;
mod state;
mod table;

// The teaching.
mod card;
mod fix;
mod formulas;
mod play;
mod questions;
mod story;
#[cfg(feature = "view")]
mod view;

#[cfg(test)]
mod tests;

mod lesson {
    lab_kit::include_lesson!("src/database_scaling/lesson.md");
}

pub use params::DatabaseScaling;

//! Change data capture and live migration: two tables, a copier, a stream of changes, and a proxy.
//!
//! `migration` is the state of these parts. The `rules` move them, and the `observer` keeps what clients and users
//! were told. `services` compares one shared database with a database for each service.
//!
//! Read the algorithm first: `params.rs`, `messages.rs`, `state.rs`, `services.rs`, `stream.rs`, `migration.rs`,
//! `rules/`, `model.rs`, `observer.rs` and `properties.rs`. The teaching builds on it: `card.rs`, `play.rs`,
//! `story.rs`, `questions.rs`, `lesson.md` and `view/`.

// The algorithm.
mod messages;
mod migration;
mod model;
mod names;
mod observer;
mod params;
mod properties;
mod rules;
mod services;
mod state;
mod stream;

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
    lab_kit::include_lesson!("src/live_migration/lesson.md");
}

pub use params::LiveMigration;

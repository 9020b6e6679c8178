//! Change data capture and live migration: two tables, a copier, a stream of changes, and a proxy.
//!
//! `migration` is the state of these parts. The `rules` move them, and the `observer` keeps what clients and users
//! were told. `services` compares one shared database with a database for each service.

mod card;
mod formulas;
mod guide;
mod knobs;
mod laws;
#[cfg(test)]
mod lesson_tests;
mod migration;
mod model;
mod names;
mod observer;
mod questions;
mod rules;
mod services;
mod state;
mod steps;
mod stream;
#[cfg(test)]
mod tests;
#[cfg(feature = "view")]
mod view;
mod words;

mod lesson {
    lab_kit::include_lesson!("src/live_migration/lesson.md");
}

pub use knobs::LiveMigration;

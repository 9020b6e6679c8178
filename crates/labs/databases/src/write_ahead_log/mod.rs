//! ACID and the write-ahead log: transfers between two accounts, and a power cut at any moment.
//!
//! The `database` changes each `page` in memory, and describes the change in the `log`. Both reach the `disk` through
//! a cache. After a power cut the `recovery` reads what is left, and the `observer` judges the result.
//!
//! Read the algorithm first: `params.rs`, `page.rs`, `log.rs`, `disk.rs`, `database.rs`, `recovery.rs`, `model.rs`,
//! `observer.rs` and `properties.rs`. The teaching builds on it: `card.rs`, `play.rs`, `story.rs`, `questions.rs`,
//! `lesson.md` and `view/`.

// The algorithm.
mod action;
mod by_hand;
mod database;
mod disk;
mod fact;
mod log;
mod model;
mod observer;
mod page;
mod params;
mod properties;
mod recovery;
mod state;

// The teaching.
mod card;
mod fix;
mod metrics;
mod play;
mod questions;
mod story;
#[cfg(feature = "view")]
mod view;

#[cfg(test)]
mod tests;

mod lesson {
    lab_kit::include_lesson!("src/write_ahead_log/lesson.md");
}

pub use model::WriteAheadLog;

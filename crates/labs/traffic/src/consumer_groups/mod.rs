//! Kafka's logs and consumer groups: how do consumers share a log, and what if one crashes?
//!
//! A producer appends orders to the partitions of one topic. The group *billing* reads them, and the user can add the
//! group *audit*. Start with `state.rs`, then read `rules.rs`.
//!
//! Read the algorithm first: `params.rs`, `messages.rs`, `state.rs`, `assignment.rs`, `rules.rs`, `model.rs`,
//! `observer.rs` and `properties.rs`. The teaching builds on it: `card.rs`, `play.rs`, `story.rs`, `questions.rs`,
//! `lesson.md` and `view/`.

// The algorithm.
mod assignment;
mod messages;
mod model;
mod names;
mod observer;
mod params;
mod properties;
mod rules;
mod state;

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
    lab_kit::include_lesson!("src/consumer_groups/lesson.md");
}

pub(crate) use params::ConsumerGroups;

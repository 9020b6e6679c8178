//! Snowflake ids: time, worker and sequence in 64 bits.
//!
//! Many workers make ids without coordination. An id consists of the tick of the worker's clock, the worker id, and a
//! sequence number within that tick. Ids of two workers differ in the worker id. Ids of one worker differ in tick or
//! sequence. All ids are ordered by time as far as the clocks agree.
//!
//! **Actors**: workers, each with a clock of its own; clients, which request ids; and you, who can change the clocks.
//!
//! **What can go wrong**: a clock goes back; a worker forgets its last id; two workers have the same worker id; clients
//! request more ids in a tick than its sequence has.
//!
//! **What to try**: set a clock back under each policy; give two workers the same worker id; request more ids than the
//! sequence has.
//!
//! The algorithm is a pure function in `rule`. The real generator, this lab and other labs all call it.
//!
//! Read the algorithm first: `params.rs`, `setup.rs`, `clock.rs`, `worker.rs`, `issuing.rs`, `used_ticks.rs`,
//! `model.rs` and `properties.rs`. The teaching builds on it: `card.rs`, `presets.rs`, `play.rs`, `story.rs`,
//! `questions.rs`, `lesson.md` and `view/`.

// The algorithm.
mod action;
mod bulk;
mod clock;
mod disorder;
mod fact;
mod held_clock;
mod issuing;
mod model;
mod overtaking;
mod params;
mod properties;
mod setup;
mod used_ticks;
mod user_actions;
mod worker;

// The teaching.
mod card;
mod coverage;
mod fix;
mod formulas;
mod grids;
mod metrics;
mod play;
mod presets;
mod questions;
mod story;
mod trials;
#[cfg(feature = "view")]
mod view;
mod words;

#[cfg(test)]
mod tests;

mod lesson {
    lab_kit::include_lesson!("src/snowflake/lesson.md");
}

use ids::{decode, layout, rule};
pub use model::Snowflake;

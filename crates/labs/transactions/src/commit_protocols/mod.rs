//! The race: two-phase commit, three-phase commit and a saga, side by side.
//!
//! The same shop runs three times, each time under another protocol. The same customers order the
//! same dishes at the same instants. A message takes equally long on the same link in each shop. A
//! server that you crash, cut off or pause is so in all three. So every difference comes from the
//! protocols.
//!
//! **Who plays**: the coordinator and the services of each shop, and you: your actions apply to all
//! three at once.
//!
//! **What to try**: crash the coordinator, and compare which locks are held. Then cut a link of the
//! coordinator, and see which protocol still agrees. Then compare their costs in *Check*.
//!
//! Each protocol is proved in its own lab. This lab is not searched: the states of three shops at
//! once would prove no more.
//!
//! Read the algorithm first: `params.rs`, `racer.rs`, `model.rs` and `properties.rs`. The teaching builds on it:
//! `card.rs`, `presets.rs`, `play.rs`, `fix.rs`, `story.rs`, `questions.rs`, `lesson.md` and `view/`.

// The algorithm.
mod model;
mod params;
mod properties;
mod racer;

// The teaching.
mod card;
mod fix;
mod metrics;
mod play;
mod presets;
mod questions;
mod score;
mod story;
mod trials;
#[cfg(feature = "view")]
mod view;

#[cfg(test)]
mod tests;

mod lesson {
    lab_kit::include_lesson!("src/commit_protocols/lesson.md");
}

pub use model::CommitRace;

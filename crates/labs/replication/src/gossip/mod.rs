//! Failure detectors: how servers learn that one of them is dead, when silence may be slowness.
//!
//! Every server of a cluster is watched in the same way, so the model follows one of them, s1. That keeps a
//! thousand servers linear. Time goes in rounds. Among a few servers each message is an event of its own. In a
//! larger cluster a round delivers its messages in one step, by the same rules.
//!
//! Read the algorithm first: `params.rs`, `messages.rs`, `rules.rs`, `swim.rs`, `dissemination.rs` and `model.rs`. The
//! teaching builds on it: `card.rs`, `play.rs`, `story.rs`, `questions.rs`, `lesson.md` and `view/`.

// The algorithm.
mod dissemination;
mod messages;
mod model;
mod params;
mod rules;
mod swim;

// The teaching.
mod card;
mod coverage;
mod episode;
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
    lab_kit::include_lesson!("src/gossip/lesson.md");
}

pub use params::FailureDetector;

//! A chat room: one stream of messages for everybody in it.
//!
//! Read the algorithm first: `params.rs`, `messages.rs`, `state.rs`, `client.rs`, `server.rs`, `model.rs`, `history.rs`
//! and `properties.rs`. The teaching builds on it: `card.rs`, `presets.rs`, `play.rs`, `fix.rs`, `story.rs`,
//! `questions.rs`, `lesson.md`, `view/` and `real/`.

// The algorithm.
mod action;
mod client;
mod fact;
mod history;
pub mod journal;
pub mod judge;
mod messages;
mod model;
mod params;
mod properties;
pub mod replay;
mod server;
mod state;

// The teaching.
mod card;
mod coverage;
mod fix;
mod grids;
mod inspect;
mod metrics;
mod play;
mod presets;
mod questions;
#[cfg(feature = "view")]
mod real;
mod story;
mod trials;
#[cfg(feature = "view")]
mod view;
mod words;

#[cfg(test)]
mod tests;

mod lesson {
    lab_kit::include_lesson!("src/chat/lesson.md");
}

#[cfg(feature = "serde")]
pub use chat_room::protocol;
pub use chat_room::{bounds, member, outbox, room};
pub use model::Chat;

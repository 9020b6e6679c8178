//! TCP and UDP: what does TCP do for you, and what does it cost?
//!
//! The parameter `example` chooses one of three systems:
//!
//! - [`transfer`] sends the same data by TCP ([`sender`], [`receiver`]) and by UDP.
//! - [`alternating_bit`] is the smallest reliable protocol, as Lamport specifies it.
//! - [`call`] connects two browsers through their [`router`]s, as WebRTC does.
//!
//! Read the algorithm first: `params.rs`, `packet.rs`, `sender.rs`, `receiver.rs`, `router.rs`, `transfer.rs`,
//! `model.rs`, `history.rs` and `properties.rs`. The teaching builds on it: `card.rs`, `fix.rs`, `story.rs`,
//! `questions.rs`, `lesson.md`, `view/` and `real/`.

// The algorithm.
mod alternating_bit;
mod call;
mod history;
mod messages;
mod model;
mod packet;
mod params;
mod properties;
mod reader;
mod receiver;
mod router;
mod sender;
mod transfer;

// The teaching.
mod card;
mod fix;
mod metrics;
mod own_words;
mod questions;
#[cfg(feature = "view")]
mod real;
mod story;
mod trials;
#[cfg(feature = "view")]
mod view;

#[cfg(test)]
mod tests;

mod lesson {
    lab_kit::include_lesson!("src/transport/lesson.md");
}

pub use params::Transport;

//! WebSockets compared with what was there before them: the same texts carried by four transports.
//!
//! A page and a server both have texts to send, at the same random instants for every transport:
//! polling, long polling, server-sent events, and a WebSocket. The transports differ in who may
//! send when, in the bytes on the wire, and in what has to wait. Below the picture, tools take the
//! opening handshake and the frames apart byte by byte, by the code that the companion's server
//! runs.
//!
//! **Who acts**: a page, a server, and you, who can break every connection at once.
//!
//! **What can go wrong**: a connection breaks, and the page reconnects without a cursor. It has
//! missed what was sent meanwhile. A long poll without a cursor misses texts between any two
//! requests.
//!
//! **What to try**: break the connections with and without a cursor; poll more often and look at
//! the bytes; turn the latency up.
//!
//! Read the algorithm first: `params.rs`, `transport.rs`, `wire.rs`, `exchange.rs`, `model.rs` and `properties.rs`. The
//! teaching builds on it: `card.rs`, `presets.rs`, `fix.rs`, `story.rs`, `questions.rs`, `lesson.md`, `view/` and
//! `real/`.

// The algorithm.
mod exchange;
mod history;
mod model;
mod params;
#[cfg(any(feature = "view", test))]
mod pasted;
mod properties;
mod transport;
mod wire;

// The teaching.
mod card;
mod coverage;
mod fix;
mod formulas;
mod grids;
mod metrics;
mod presets;
mod questions;
#[cfg(feature = "view")]
mod real;
mod story;
mod trials;
mod trip;
#[cfg(feature = "view")]
mod view;
mod words;

#[cfg(test)]
mod tests;

mod lesson {
    lab_kit::include_lesson!("src/websocket/lesson.md");
}

pub use model::WebSocket;
pub use ws_protocol::{frame, handshake, request};

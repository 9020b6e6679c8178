//! The chat: rooms in which people talk, over WebSockets at `/ws/chat`.
//!
//! The messages between client and server are [`chat_room::protocol`]. [`chat_room::room`] decides a room's order, its
//! history and where a client resumes; the lab model-checks that same code. This module adds the IO: [`connection`]
//! serves one client, [`room`] is the one task that runs a room, [`store`] keeps its stream, and [`mailbox`] is the
//! send queue of a client.

mod connection;
mod hub;
mod ids;
mod limits;
mod mailbox;
mod parse;
mod presence;
mod room;
mod store;
mod welcome;

pub use hub::Hub;
pub use limits::ChatLimits;
pub use store::{History, StoreError};

//! Each prototype and its full version get the same seeded inputs, and must agree on what both promise.

mod blocking_queue;
#[cfg(feature = "network")]
mod cdn;
#[cfg(feature = "network")]
mod chat;
mod hash_ring;
mod programs;
#[cfg(feature = "network")]
mod servers;
mod snowflake;
mod threads;
mod two_phase_commit;
#[cfg(feature = "network")]
mod websocket_echo;

//! The edge between a client and an origin that says what a table tells it to.

mod ground;
mod panel;
mod shared;
mod table;
#[cfg(unix)]
mod tls;

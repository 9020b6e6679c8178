//! Why the companion cannot start.

use std::io;
use std::net::SocketAddr;
use std::path::PathBuf;

use thiserror::Error;

use crate::chat::StoreError;

/// Why the companion cannot start, and what would be right. The system's error is the source.
#[derive(Debug, Error)]
pub enum ServeError {
    /// Another program listens there, or the address does not belong to this machine.
    #[error("cannot listen on {address} (choose another with --listen, or --edge for the edge)")]
    Bind {
        /// The address that was asked for.
        address: SocketAddr,
        /// The system's error.
        source: io::Error,
    },
    /// There is no built site to serve.
    #[error(
        "cannot read index.html in {} (build the site with `cargo xtask build` or `trunk build --release`, \
         or name its folder with --site)",
        folder.display()
    )]
    NoSite {
        /// The folder that was asked for.
        folder: PathBuf,
        /// The system's error.
        source: io::Error,
    },
    /// The chat has nowhere to store messages.
    #[error(transparent)]
    History(#[from] StoreError),
    /// The system has no random bytes for a token.
    #[error("cannot make a token for changes at the edge (choose one with --edge-token)")]
    Token(#[from] getrandom::Error),
}

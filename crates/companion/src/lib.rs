//! The companion as a library: the built site over HTTP/1.1, and a chat and other WebSocket endpoints, with the limits
//! and timeouts that a server on an open network needs.
//!
//! [`bind`] takes an address, [`run`] serves on it until shutdown. It knows no lab.

mod accept;
mod app;
mod chat;
#[doc(hidden)]
pub mod command;
mod demo_origin;
pub mod edge;
mod edge_admin;
mod error;
mod limits;
mod metrics;
mod open;
mod proxies;
mod serving;
mod site;
mod slots;
mod slow;
mod socket;
mod sync;
pub mod tls;

pub use accept::bind;
pub use chat::{ChatLimits, History};
pub use demo_origin::serve as demo_origin;
pub use edge::EdgeFlags;
pub use error::ServeError;
pub use limits::Limits;
pub use site::{PackedFile, PackedSite, Pages};
pub use socket::SocketLimits;

/// What `faultline ws` shares with this library, and the released arguments of [`run_proxying`].
#[doc(hidden)]
pub mod internal {
    pub use crate::edge::fields::Map;
    pub use crate::edge::pool::Pool;
    pub use crate::edge::proxying::Proxying;
    pub use crate::edge::tunnel::is_websocket;
    pub use crate::limits::time;
    pub use crate::proxies::{Proxies, Trust};
}

use std::path::PathBuf;

use tokio::net::TcpListener;

use edge::forwarding::Passed;
use edge::proxying::Proxying;

/// What to serve, and within which bounds.
#[derive(Debug, Clone)]
pub struct Config {
    /// The folder of the built site: the one that holds `index.html`. [`run_with`] takes its pages
    /// as an argument, and does not look here.
    pub site: PathBuf,
    /// The bounds on every connection and request.
    pub limits: Limits,
    /// The bounds on WebSockets, and who may open one.
    pub sockets: SocketLimits,
    /// Where the chat keeps its history, and its bounds.
    pub chat: ChatLimits,
    /// The edge, if there is to be one.
    pub edge: EdgeFlags,
}

/// Serves the site on `listener`, and the edge on its own address, until `shutdown` completes and the
/// connections have drained.
///
/// # Errors
///
/// If the folder of the site is missing or holds no `index.html`, the chat's history cannot be opened, or the edge's
/// address is in use. A later error of one connection or one file is logged and answered, and affects nothing else.
pub async fn run(
    listener: TcpListener,
    config: Config,
    shutdown: impl Future<Output = ()>,
) -> Result<(), ServeError> {
    let pages = Pages::Folder(config.site.clone());
    run_with(listener, pages, config, shutdown).await
}

/// Does what [`run`] does, with these pages.
///
/// # Errors
///
/// As [`run`].
pub async fn run_with(
    listener: TcpListener,
    pages: Pages,
    config: Config,
    shutdown: impl Future<Output = ()>,
) -> Result<(), ServeError> {
    let proxying = Proxying::new(config.sockets.trust_proxy, &config.limits);
    run_proxying(listener, pages, config, proxying, shutdown).await
}

/// Does what [`run_with`] does, with these proxies and origins.
#[doc(hidden)]
pub async fn run_proxying(
    listener: TcpListener,
    pages: Pages,
    config: Config,
    proxying: Proxying,
    shutdown: impl Future<Output = ()>,
) -> Result<(), ServeError> {
    serving::run(listener, pages, config, proxying, Passed::default(), shutdown).await
}

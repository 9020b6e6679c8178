//! The bounds on WebSockets, each a flag and an environment variable.

use std::time::Duration;

use clap::Args;
use clap::builder::RangedU64ValueParser;

use super::origins::origin;
use crate::limits::time;

/// Files that are open beside connections: the site's, the chat's, the log, and those of the system.
const OTHER_FILES: u64 = 100;

/// The bounds on every WebSocket, and who may open one.
#[derive(Debug, Clone, Args)]
#[command(next_help_heading = "WebSockets")]
pub struct SocketLimits {
    /// Site whose pages may open WebSockets here, such as `https://example.org`. The companion's
    /// own page needs no permission if people open it by IP address or as localhost. If they use a
    /// domain name, name it here. For several sites, repeat the option or put commas between them.
    #[arg(
        long,
        env = "FAULTLINE_ALLOW_ORIGIN",
        value_name = "ORIGIN",
        value_delimiter = ',',
        value_parser = origin
    )]
    pub allow_origin: Vec<String>,

    /// Take the IP address of a client from the last entry of X-Forwarded-For. Use this only behind
    /// your own proxy that writes the header; otherwise clients can invent their address.
    #[arg(long, env = "FAULTLINE_TRUST_PROXY")]
    pub trust_proxy: bool,

    /// Maximum number of open WebSockets. Further requests get 503.
    #[arg(
        long,
        env = "FAULTLINE_SOCKETS_MAX",
        value_name = "COUNT",
        default_value = "10000",
        value_parser = RangedU64ValueParser::<usize>::new().range(1..=1_000_000)
    )]
    pub sockets_max: usize,

    /// Maximum number of open WebSockets from one IP address (for IPv6, from one /64 network).
    /// Further requests get 429.
    #[arg(
        long,
        env = "FAULTLINE_SOCKETS_PER_ADDRESS",
        value_name = "COUNT",
        default_value = "100",
        value_parser = RangedU64ValueParser::<usize>::new().range(1..=1_000_000)
    )]
    pub sockets_per_address: usize,

    /// Maximum size of a WebSocket message, and of each of its frames. A larger one closes the
    /// connection with code 1009.
    #[arg(
        long,
        env = "FAULTLINE_MESSAGE_BYTES_MAX",
        value_name = "BYTES",
        default_value = "65536",
        value_parser = RangedU64ValueParser::<usize>::new().range(1024..=1024 * 1024 * 1024)
    )]
    pub message_bytes_max: usize,

    /// Time between two pings on a WebSocket. The server closes the connection if it has received
    /// nothing since the last ping.
    #[arg(
        long,
        env = "FAULTLINE_PING_INTERVAL",
        value_name = "TIME",
        default_value = "30s",
        value_parser = time
    )]
    pub ping_interval: Duration,

    /// Time that a client has for its part of the opening handshake, and of the close handshake.
    #[arg(
        long,
        env = "FAULTLINE_CLOSE_TIMEOUT",
        value_name = "TIME",
        default_value = "5s",
        value_parser = time
    )]
    pub close_timeout: Duration,
}

impl SocketLimits {
    /// Raises the limit of open files to its maximum, because each connection is a file. Warns if that is too low for
    /// the configured number of WebSockets.
    pub fn open_files(&self) {
        let wanted = self.sockets_max as u64 + OTHER_FILES;
        match rlimit::increase_nofile_limit(u64::MAX) {
            Ok(most) if most < wanted => tracing::warn!(
                most,
                wanted,
                "the system allows too few open files for --sockets-max: raise the hard limit \
                 (ulimit -Hn), or further connections will wait"
            ),
            Ok(_) => {}
            Err(error) => tracing::warn!(%error, "could not raise the limit of open files"),
        }
    }
}

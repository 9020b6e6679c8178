//! How an edge is set up: flags, each with an environment variable.

use std::net::SocketAddr;
use std::time::Duration;

use clap::Args;
use clap::builder::RangedU64ValueParser;
use http_cache::policy::Rules;

use super::origin::Address;
use crate::limits::time;

/// A caching reverse proxy beside the site. Connections and requests have the bounds of the site's.
#[derive(Debug, Clone, Args)]
#[command(next_help_heading = "Edge")]
pub struct EdgeFlags {
    /// Run an edge, which is an HTTP cache in front of --origin, on this IP address and port. With
    /// port 0, the system picks a free port, and the log names it.
    #[arg(long, env = "FAULTLINE_EDGE", value_name = "ADDR")]
    pub edge: Option<SocketAddr>,

    /// The server whose answers the edge caches, such as `https://example.org`. It can be another
    /// edge. By default, a small site to try the edge with.
    #[arg(long, env = "FAULTLINE_ORIGIN", value_name = "URL", requires = "edge")]
    pub origin: Option<Address>,

    /// Name of the edge in the headers Cache-Status and Via.
    #[arg(
        long,
        env = "FAULTLINE_EDGE_NAME",
        value_name = "NAME",
        default_value = "faultline",
        value_parser = name
    )]
    pub edge_name: String,

    /// Memory for stored responses. Up to the same amount again is used for bodies that are still
    /// arriving, or that clients still read after the store has removed them. Beyond that, each open
    /// request takes up to 512 KiB for buffers.
    #[arg(
        long,
        env = "FAULTLINE_EDGE_STORE_BYTES",
        value_name = "BYTES",
        default_value = "268435456",
        value_parser = RangedU64ValueParser::<u64>::new().range(1024 * 1024..)
    )]
    pub edge_store_bytes: u64,

    /// Maximum size of a stored body. Larger ones are only passed on, and so is any that would need
    /// more than an eighth of the store.
    #[arg(
        long,
        env = "FAULTLINE_EDGE_OBJECT_BYTES_MAX",
        value_name = "BYTES",
        default_value = "16777216"
    )]
    pub edge_object_bytes_max: u64,

    /// Maximum size of a request's body. The edge refuses larger ones with 413.
    #[arg(
        long,
        env = "FAULTLINE_EDGE_UPLOAD_BYTES_MAX",
        value_name = "BYTES",
        default_value = "67108864"
    )]
    pub edge_upload_bytes_max: u64,

    /// Maximum number of requests to each origin at once, each counted until its answer is complete.
    /// A further one takes the place of a request whose clients have left. Otherwise it waits, at
    /// most for --request-timeout, and then gets 503.
    #[arg(
        long,
        env = "FAULTLINE_EDGE_FETCHES_MAX",
        value_name = "COUNT",
        default_value = "1024",
        value_parser = RangedU64ValueParser::<usize>::new().range(1..=1_000_000)
    )]
    pub edge_fetches_max: usize,

    /// How long the edge may send a stale response while it cannot reach the origin, if the
    /// response sets no limit itself.
    #[arg(
        long,
        env = "FAULTLINE_EDGE_STALE",
        value_name = "TIME",
        default_value = "1day",
        value_parser = time
    )]
    pub edge_stale: Duration,

    /// Guess a TTL from Last-Modified for a response that sets none, and revalidate it by that date.
    /// Use this only if such responses are the same for all users. By default, the edge does so only
    /// for a response with `Cache-Control: public`.
    #[arg(long, env = "FAULTLINE_EDGE_GUESS_TTL")]
    pub edge_guess_ttl: bool,

    /// Store an error such as 404 for this long if it sets no TTL, and send it to all users. By
    /// default, the edge stores it for 5s if it is `public` or with --edge-guess-ttl, and else not
    /// at all.
    #[arg(long, env = "FAULTLINE_EDGE_NEGATIVE", value_name = "TIME", value_parser = time)]
    pub edge_negative: Option<Duration>,

    /// Token for the addresses below /edge/ on the site's address. A client on this machine needs
    /// it only for changes, such as a purge. By default, the companion makes a token and writes it
    /// to its log. Its own page on this machine then needs none.
    #[arg(
        long,
        env = "FAULTLINE_EDGE_TOKEN",
        value_name = "TOKEN",
        hide_env_values = true,
        requires = "edge"
    )]
    pub edge_token: Option<String>,

    /// Also store responses that set cookies, as RFC 9111 allows, and send these cookies to
    /// everybody. By default, the edge stores such a response only if it keeps the cookie out of
    /// caches (`no-cache="Set-Cookie"`).
    #[arg(long, env = "FAULTLINE_EDGE_KEEP_COOKIES")]
    pub edge_keep_cookies: bool,

    /// Follow the Cache-Control header of requests, such as `no-cache` when a page is reloaded. By
    /// default, clients cannot bypass the cache.
    #[arg(long, env = "FAULTLINE_EDGE_HEED_CLIENTS")]
    pub edge_heed_clients: bool,
}

impl EdgeFlags {
    /// What the standard leaves to the operator of a cache.
    pub fn rules(&self) -> Rules {
        let seconds = |time: Duration| u32::try_from(time.as_secs()).unwrap_or(u32::MAX);
        let default = Rules::default();
        Rules {
            guesses_ttl: self.edge_guess_ttl,
            guesses_error_ttl: self.edge_negative.is_some(),
            negative_s: self.edge_negative.map_or(default.negative_s, seconds),
            disconnected_s: seconds(self.edge_stale),
            keeps_cookies: self.edge_keep_cookies,
            ..default
        }
    }
}

/// A token (RFC 9110 §5.6.2), which `Cache-Status` and `Via` both accept without quotes.
fn name(text: &str) -> Result<String, String> {
    let is_allowed = |byte: u8| byte.is_ascii_alphanumeric() || b"-._".contains(&byte);
    let is_name = text.len() <= 64 && text.starts_with(|first: char| first.is_ascii_alphabetic());
    if is_name && text.bytes().all(is_allowed) {
        return Ok(text.to_owned());
    }
    Err("write up to 64 letters, digits, `-`, `.` or `_`, and begin with a letter".to_owned())
}

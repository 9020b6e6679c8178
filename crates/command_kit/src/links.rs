//! Links that a person can click. JSON and CSV have a link from its `#` on, which fits every host.

use std::net::{Ipv4Addr, Ipv6Addr, SocketAddr};
use std::sync::{Once, OnceLock};

use clap::Args;

use crate::output::{note, print};

/// Where `faultline serve` listens by default.
pub const LISTEN: &str = "127.0.0.1:3000";
/// The variable that changes it.
pub const LISTEN_VARIABLE: &str = "FAULTLINE_LISTEN";

/// The beginning of a link to the board.
pub const BOARD: &str = "#/board?";

static BASE: OnceLock<String> = OnceLock::new();
static DEFAULT_BASE: OnceLock<String> = OnceLock::new();

// A doc comment here would become the description of each program.
#[derive(Debug, Args)]
pub struct BaseUrl {
    /// The playground that printed links open. By default, that of `faultline serve`.
    #[arg(long, global = true, env = "FAULTLINE_BASE_URL", hide_env_values = true)]
    #[arg(value_name = "URL", value_parser = parse_base, display_order = 900)]
    base_url: Option<String>,
}

impl BaseUrl {
    /// Sets what stands before each link of this process.
    pub fn apply(self) {
        if let Some(base) = self.base_url {
            BASE.get_or_init(|| base);
        }
    }
}

/// Whether a link was written for `faultline serve`, because no base was given.
pub fn has_used_default() -> bool {
    DEFAULT_BASE.get().is_some()
}

/// The value of `--base-url`. It may have been copied from a browser, with a fragment.
fn parse_base(text: &str) -> Result<String, &'static str> {
    let base = text.trim().split('#').next().unwrap_or_default();
    match base.split_once("://") {
        None if base.is_empty() => Ok(String::new()),
        Some(("http" | "https", rest))
            if !rest.is_empty() && !rest.contains(char::is_whitespace) =>
        {
            let is_whole = rest.ends_with('/') || rest.ends_with(".html") || rest.contains('?');
            Ok([base, if is_whole { "" } else { "/" }].concat())
        }
        _ => Err("write the playground’s URL, such as https://example.org/faultline/"),
    }
}

/// The URL at which a browser on this machine reaches a listener.
pub fn url_of(mut address: SocketAddr) -> String {
    if address.ip().is_unspecified() {
        address.set_ip(if address.is_ipv4() {
            Ipv4Addr::LOCALHOST.into()
        } else {
            Ipv6Addr::LOCALHOST.into()
        });
    }
    format!("http://{address}/")
}

/// Prints a text for people, with each link as a whole URL.
pub fn print_linked(text: &str) -> anyhow::Result<()> {
    print(&with_base(text))
}

/// A text with each link as a whole URL.
pub fn with_base(text: &str) -> String {
    linked(text, BASE.get().unwrap_or_else(|| DEFAULT_BASE.get_or_init(served_url)))
}

fn served_url() -> String {
    let address =
        std::env::var(LISTEN_VARIABLE).ok().and_then(|text| text.parse::<SocketAddr>().ok());
    address
        .filter(|address| address.port() != 0)
        .map_or_else(|| format!("http://{LISTEN}/"), url_of)
}

fn linked(text: &str, base: &str) -> String {
    let words = text.split_inclusive(char::is_whitespace);
    let is_link = |word: &str| word.starts_with("#/lab/") || word.starts_with(BOARD);
    words.flat_map(|word| [if is_link(word) { base } else { "" }, word]).collect()
}

/// The design and the seed of a link to the board, as a link of the lab `whiteboard` has them.
pub fn design_on_board(given: &str) -> Option<String> {
    static NOTED: Once = Once::new();
    let query = kernel::link::unstuck(given.trim().split_once(BOARD)?.1);
    let has = |key| query.split('&').any(|part| part.starts_with(key));
    if has("review=") || has("live=") {
        NOTED.call_once(|| {
            note("Only the design of this link is used. To see its finding or its live changes, open it in a browser.");
        });
    }
    let kept =
        query.split('&').filter(|part| part.starts_with("design=") || part.starts_with("seed="));
    has("design=").then(|| Vec::from_iter(kept).join("&"))
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn only_a_bare_link_gets_the_base() {
        let base = parse_base("https://a.test/labs#/lab/saga").unwrap();
        let text = linked("#/lab/cdn\n  http://b.test/#/lab/cdn\n", &base);
        assert_eq!(text, "https://a.test/labs/#/lab/cdn\n  http://b.test/#/lab/cdn\n");
        assert!(parse_base("a.test").is_err());
    }

    #[test]
    fn a_link_to_the_board_gives_its_design() {
        let link = linked("#/board?design=AB&review&seed=2&original=CD", "https://a.test/");
        assert!(link.starts_with("https://a.test/#"));
        assert_eq!(design_on_board(&link).unwrap(), "design=AB&seed=2");
        assert_eq!(design_on_board("#/board?review"), None);
    }

    #[test]
    fn a_listener_on_all_addresses_is_reached_by_loopback() {
        let urls = ["0.0.0.0:80", "[::]:81"].map(|address| url_of(address.parse().unwrap()));
        assert_eq!(urls, ["http://127.0.0.1:80/", "http://[::1]:81/"]);
    }
}

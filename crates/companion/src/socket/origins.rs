//! Which pages may open a WebSocket here.
//!
//! A browser lets any page connect to any WebSocket, from its user's address and inside the user's network. It names
//! the page in `Origin` (RFC 6455, section 10.2), so the server has to check that. Other programs can send any value,
//! or none. So this check protects users, not the server.

use axum::http::{HeaderMap, header};
use url::Url;

/// Why `null` is no origin to allow.
const OPAQUE: &str = "a page from a file or in a sandbox sends the origin “null”, and any site can do the same; \
                      serve the page from a web server";

/// The pages that may connect.
#[derive(Debug, Clone)]
pub struct Origins {
    allowed: Vec<String>,
}

impl Origins {
    /// Allows these origins, as [`origin`] has parsed them, and the page that this server serves.
    pub fn new(allowed: Vec<String>) -> Self {
        Self { allowed }
    }

    /// Whether a request may become a WebSocket.
    ///
    /// # Errors
    ///
    /// Why not, and what would allow it.
    pub fn check(&self, headers: &HeaderMap) -> Result<(), String> {
        let Some(origin) = headers.get(header::ORIGIN) else { return Ok(()) };
        let origin = origin.to_str().unwrap_or_default();
        let host = headers.get(header::HOST).and_then(|host| host.to_str().ok());
        // A library may write the default port, which a browser leaves out.
        let is_allowed = self::origin(origin).is_ok_and(|sent| self.allowed.contains(&sent));
        let is_as_written = self.allowed.iter().any(|allowed| allowed.eq_ignore_ascii_case(origin));
        if is_allowed || is_as_written || is_own(origin, host) {
            return Ok(());
        }
        let advice = match self::origin(origin) {
            Ok(_) => "to allow them, start it with --allow-origin and that address",
            Err(_) if origin == "null" => OPAQUE,
            Err(_) => "no browser sends such an origin",
        };
        Err(format!("pages of {origin:?} may not use this companion; {advice}"))
    }
}

/// Whether a page comes from this very server.
fn is_own(origin: &str, host: Option<&str>) -> bool {
    page_host(origin).is_some_and(|page| Some(page) == host && is_address(page))
}

/// Host and port of an origin.
fn page_host(origin: &str) -> Option<&str> {
    origin.strip_prefix("http://").or_else(|| origin.strip_prefix("https://"))
}

/// Whether a host is an address and not a name. Any domain can resolve to this server, and its page
/// would then count as ours (DNS rebinding). So a server's own name has to be configured.
fn is_address(host: &str) -> bool {
    let name = match host.rsplit_once(':') {
        Some((name, port)) if port.bytes().all(|byte| byte.is_ascii_digit()) => name,
        _ => host,
    };
    name.parse::<std::net::Ipv4Addr>().is_ok() || name.starts_with('[') || name == "localhost"
}

/// Reads the address of a site or an app, and writes it as a browser sends it (RFC 6454 §6.2): in lower case and
/// ASCII, and without the default port of its scheme. Some libraries, such as Starscream on iOS, send the WebSocket's
/// own address, `ws://host:port`.
pub fn origin(text: &str) -> Result<String, String> {
    let refuse = |why: &str| {
        Err(format!(
            "{why}; write it like https://example.org, http://127.0.0.1:8080 or tauri://localhost"
        ))
    };
    let text = text.trim();
    if text == "null" {
        return Err(OPAQUE.to_owned());
    }
    if text.contains('*') {
        return refuse("there are no wildcards, so name each site");
    }
    let Some(url) = Url::parse(text).ok().filter(|_| text.contains("://")) else {
        return refuse("an origin is a scheme, a host and, if needed, a port");
    };
    let (scheme, host) = (url.scheme(), url.host_str().unwrap_or_default());
    if host.is_empty() && scheme != "file" {
        return refuse("the host is missing");
    }
    let has_login = !url.username().is_empty() || url.password().is_some();
    if has_login || url.path().len() > 1 || url.query().or(url.fragment()).is_some() {
        return refuse("an origin has no login and no path, so it covers the whole site");
    }
    let port = url.port().map(|port| format!(":{port}")).unwrap_or_default();
    Ok(format!("{scheme}://{}{port}", host.to_ascii_lowercase()))
}

#[cfg(test)]
mod tests {
    use axum::http::HeaderValue;

    use super::*;

    fn check(origin: &str, host: &str) -> bool {
        let mut headers = HeaderMap::new();
        headers.insert(header::ORIGIN, origin.parse().unwrap());
        headers.insert(header::HOST, host.parse().unwrap());
        Origins::new(vec!["https://example.org".to_owned()]).check(&headers).is_ok()
    }

    #[test]
    fn pages_of_this_server_and_those_that_are_named_may_connect() {
        assert!(check("http://127.0.0.1:3000", "127.0.0.1:3000"));
        assert!(check("http://localhost:3000", "localhost:3000"));
        assert!(check("http://[::1]:3000", "[::1]:3000"));
        assert!(check("https://example.org", "127.0.0.1:3000"));
        assert!(Origins::new(Vec::new()).check(&HeaderMap::new()).is_ok());
    }

    #[test]
    fn strange_pages_may_not_even_where_a_name_of_theirs_leads_here() {
        assert!(!check("http://evil.example", "127.0.0.1:3000"));
        assert!(!check("http://evil.example:3000", "evil.example:3000"));
        assert!(!check("http://127.0.0.1:8080", "127.0.0.1:3000"));
        assert!(!check("null", "127.0.0.1:3000"));
        assert!(!check("http://example.org", "127.0.0.1:3000"));
    }

    #[test]
    fn an_origin_is_written_as_browsers_send_it() {
        for (text, sent) in [
            ("https://example.org", "https://example.org"),
            (" HTTPS://Example.org:443/", "https://example.org"),
            ("http://example.org:80", "http://example.org"),
            ("http://my_host:443", "http://my_host:443"),
            ("http://[0:0::1]:8080", "http://[::1]:8080"),
            ("https://bücher.example", "https://xn--bcher-kva.example"),
            ("tauri://localhost", "tauri://localhost"),
            ("chrome-extension://abcdef/", "chrome-extension://abcdef"),
            ("app://.", "app://."),
            ("ws://192.168.1.5:3000", "ws://192.168.1.5:3000"),
            ("file://", "file://"),
        ] {
            assert_eq!(origin(text).as_deref(), Ok(sent));
        }
    }

    #[test]
    fn what_no_browser_sends_is_refused_with_the_reason() {
        for (text, why) in [
            ("example.org", "a scheme"),
            ("localhost:3000", "a scheme"),
            ("https://", "a host"),
            ("http://example.org:99999", "a port"),
            ("https://example.org/chat", "no path"),
            ("wss://example.org/ws/chat", "no path"),
            ("https://*.example.org", "wildcards"),
            ("null", "web server"),
        ] {
            assert!(origin(text).is_err_and(|said| said.contains(why)), "{text}");
        }
    }

    #[test]
    fn the_option_is_recommended_only_where_it_works() {
        for (sent, works) in [
            ("capacitor://localhost", true),
            ("wss://chat.test:443", true),
            ("null", false),
            ("a b", false),
        ] {
            let headers = HeaderMap::from_iter([(header::ORIGIN, HeaderValue::from_static(sent))]);
            let refusal = Origins::new(Vec::new()).check(&headers).unwrap_err();
            assert_eq!(refusal.contains("--allow-origin"), works, "{refusal}");
            assert_eq!(Origins::new(Vec::from_iter(origin(sent))).check(&headers).is_ok(), works);
        }
    }

    #[test]
    fn no_bytes_pass_for_a_page_of_this_server() {
        let origins = Origins::new(Vec::new());
        bolero::check!().with_type::<(Vec<u8>, bool)>().for_each(|(bytes, has_scheme)| {
            let scheme = if *has_scheme { &b"http://"[..] } else { b"" };
            let Ok(origin) = HeaderValue::from_bytes(&[scheme, bytes].concat()) else { return };
            let mut headers = HeaderMap::new();
            headers.insert(header::HOST, HeaderValue::from_static("127.0.0.1:3000"));
            let is_own = origin == "http://127.0.0.1:3000" || origin == "https://127.0.0.1:3000";
            headers.insert(header::ORIGIN, origin);
            assert_eq!(origins.check(&headers).is_ok(), is_own);
        });
    }
}

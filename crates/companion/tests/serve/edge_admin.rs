//! What people see of the edge and do to it, on the site's address.

use http_cache::policy::Rules;
use http_cache::protocol::{About, Fetched, Happened, Purged};
use serde::de::DeserializeOwned;
use tokio::io::{AsyncBufReadExt, AsyncWriteExt, BufReader};
use tokio::net::TcpStream;
use tokio::time::timeout;

use super::client::{Answer, PATIENCE, ask, get};
use super::fixture::Server;

const TOKEN: &str = "Authorization: Bearer secret";
/// A page that is kept for a minute, as it stands in a query.
const NEWS: &str = "/pages/news%3Fcache-control=max-age%3D60";

async fn with_edge() -> Server {
    Server::with_limits(&["--edge", "127.0.0.1:0", "--edge-token", "secret"]).await
}

#[track_caller]
fn read<T: DeserializeOwned>(answer: &Answer) -> T {
    assert_eq!(answer.header("cache-control"), "no-store");
    let text = String::from_utf8_lossy(&answer.body);
    serde_json::from_str(&text).unwrap_or_else(|why| panic!("{why}: {text}"))
}

fn field<'a>(fetched: &'a Fetched, name: &str) -> &'a str {
    let found = fetched.fields.iter().find(|(found, _)| found == name);
    found.map_or("", |(_, value)| value.as_str())
}

#[tokio::test]
async fn a_page_asks_the_edge_and_sees_what_it_did() {
    let server = with_edge().await;
    let about: About = read(&get(server.address, "/edge/about").await);
    assert!(about.address.starts_with("127.0.0.1:") && about.origin.is_none() && !about.is_trusted);
    assert_eq!(about.rules, Rules::default());
    let target = format!("/edge/fetch?path={NEWS}&field=accept-language:%20fr");
    let first: Fetched = read(&get(server.address, &target).await);
    assert_eq!((first.status, first.is_whole), (200, true));
    assert!(field(&first, "cache-status").contains("fwd=uri-miss"), "{first:?}");
    assert!(first.text.as_ref().is_some_and(|text| text.len() as u64 == first.bytes));
    let second: Fetched = read(&get(server.address, &target).await);
    assert!(field(&second, "cache-status").contains("; hit"), "{second:?}");
    assert_eq!(second.sha256, first.sha256);
    assert_eq!(field(&second, "origin-answer"), field(&first, "origin-answer"));
    // The edge itself, over its own address, has the same.
    let direct = get(about.address.parse().unwrap(), "/pages/news?cache-control=max-age=60").await;
    assert!(direct.header("cache-status").contains("; hit"));
    assert_eq!(direct.body.len() as u64, first.bytes);
    let metrics = String::from_utf8(get(server.address, "/metrics").await.body).unwrap();
    assert!(metrics.contains("\nfaultline_edge_answers_total{outcome=\"hit\"} 2\n"), "{metrics}");
    let forged = get(server.address, "/edge/fetch?path=http://example.org/").await;
    assert_eq!(forged.status, 400);
    assert!(String::from_utf8_lossy(&forged.body).contains("/edge/fetch?path=/pages/news"));
}

#[tokio::test]
async fn whoever_has_the_token_purges_and_publishes() {
    let server = with_edge().await;
    let fetch = format!("/edge/fetch?path={NEWS}");
    let text = async || read::<Fetched>(&get(server.address, &fetch).await).text.unwrap();
    let purge = format!("/edge/purge?path={NEWS}");
    assert!(text().await.contains("version 1"));
    for (method, target) in [("POST", purge.as_str()), ("POST", "/edge/fetch?path=/pages/news")] {
        let refused = ask(server.address, method, target, &[]).await;
        assert_eq!((refused.status, refused.header("www-authenticate")), (401, "Bearer"));
    }
    // No cache can know of this one.
    let publish = "/edge/fetch?path=/quietly/pages/news";
    let published: Fetched = read(&ask(server.address, "POST", publish, &[TOKEN]).await);
    assert_eq!(published.status, 200);
    assert!(text().await.contains("version 1"));
    let purged: Purged = read(&ask(server.address, "POST", &purge, &[TOKEN]).await);
    assert_eq!(purged.entries, 1);
    assert!(text().await.contains("version 2"));
    let as_shown = "/edge/purge?path=/pages/n%65ws?cache-control=max-age=60";
    assert_eq!(read::<Purged>(&ask(server.address, "POST", as_shown, &[TOKEN]).await).entries, 1);
    assert!(text().await.contains("version 2"));
    let all: Purged = read(&ask(server.address, "POST", "/edge/purge?prefix=/", &[TOKEN]).await);
    assert_eq!(all.entries, 1);
    assert_eq!(ask(server.address, "POST", "/edge/purge", &[TOKEN]).await.status, 400);
    assert_eq!(ask(server.address, "GET", &purge, &[TOKEN]).await.status, 405);
}

#[tokio::test]
async fn a_visitor_behind_a_proxy_needs_the_token_at_every_address() {
    let visitor = "X-Forwarded-For: 203.0.113.9";
    let page = "Sec-Fetch-Site: same-origin";
    for (flags, fields) in [(&[][..], &[page, visitor][..]), (&["--trust-proxy"], &[page])] {
        let server = Server::with_limits(&[&["--edge", "127.0.0.1:0"], flags].concat()).await;
        for (method, target) in [
            ("GET", "/edge/about"),
            ("HEAD", "/edge/about"),
            ("GET", "/edge/events"),
            ("GET", "/edge/fetch?path=/"),
            ("POST", "/edge/fetch?path=/"),
            ("POST", "/edge/purge?prefix=/"),
        ] {
            let status = ask(server.address, method, target, fields).await.status;
            assert_eq!(status, 401, "{flags:?} {method} {target}");
        }
    }
    let server = with_edge().await;
    let about: About = read(&ask(server.address, "GET", "/edge/about", &[visitor, TOKEN]).await);
    assert!(about.is_trusted);
}

#[tokio::test]
async fn events_come_as_requests_do_and_end_with_the_companion() {
    let server = with_edge().await;
    let mut stream = BufReader::new(TcpStream::connect(server.address).await.unwrap());
    stream
        .get_mut()
        .write_all(b"GET /edge/events HTTP/1.1\r\nHost: localhost\r\n\r\n")
        .await
        .unwrap();
    let mut line = String::new();
    while line != "\r\n" {
        line.clear();
        stream.read_line(&mut line).await.unwrap();
        assert!(!line.starts_with("HTTP") || line.contains("200"), "{line}");
    }
    get(server.address, &format!("/edge/fetch?path={NEWS}")).await;
    let event = async {
        loop {
            line.clear();
            assert_ne!(stream.read_line(&mut line).await.unwrap(), 0);
            if let Some(data) = line.strip_prefix("data: ") {
                return serde_json::from_str::<Happened>(data).unwrap();
            }
        }
    };
    let event = timeout(PATIENCE, event).await.expect("nothing was told");
    assert_eq!((event.path.as_str(), event.outcome.as_str()), ("/pages/news", "miss"));
    let (_folder, task) = server.stop();
    timeout(PATIENCE, task).await.expect("a listener holds up the end").unwrap();
}

#[tokio::test]
async fn without_an_edge_it_says_how_to_have_one() {
    let server = Server::start().await;
    for target in ["/edge/about", "/edge/fetch?path=/", "/edge/events", "/edge/anything"] {
        let answer = get(server.address, target).await;
        assert_eq!(answer.status, 404, "{target}");
        assert!(String::from_utf8_lossy(&answer.body).contains("--edge 127.0.0.1:3001"));
    }
}

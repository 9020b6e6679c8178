//! The plain edge against that of the companion, over sockets. Each stands before an origin of its own.

#[allow(dead_code, reason = "`programs` runs its `main`")]
#[path = "../../cdn.rs"]
mod prototype;

use std::sync::Arc;
use std::sync::atomic::{AtomicU32, Ordering};
use std::time::Duration;

use axum::Router;
use axum::body::{self, Body, Bytes};
use axum::extract::Path;
use axum::http::{HeaderMap, HeaderName, Request, Response};
use axum::routing::get;
use fastrand::Rng;
use futures_util::future::join_all;
use futures_util::stream;
use hyper_util::{client::legacy::Client, rt::TokioExecutor};
use prototype::fetch;
use tokio::io::{AsyncBufReadExt, AsyncWriteExt, BufReader};
use tokio::net::TcpListener;
use tokio::sync::{Barrier, watch};
use tokio::time::{sleep, timeout};

use crate::servers::{PATIENCE, companion, serve};

/// The headers of `/0`, `/1` and so on, and whether the second visitor gets a hit.
const PAGES: &[(&str, bool)] = &[
    ("cache-control: max-age=600", true),
    ("cache-control: public, MAX-AGE=600", true),
    ("cache-control: max-age=0, s-maxage=600", true),
    ("cache-control: public\ncache-control: max-age=600", true),
    ("cache-control: ,public ,, max-age=\"600\"", true),
    ("cache-control: max-age=99999999999", true),
    ("cache-control: max-age=600\nage: 100", true),
    ("cache-control: max-age=600\nvary: Accept-Encoding", true),
    ("cache-control: max-age=600, s-maxage=0", false),
    ("cache-control: max-age=600, s-maxage=soon", false),
    ("cache-control: max-age=0", false),
    ("cache-control: max-age=-1", false),
    ("cache-control: max-age=0, max-age=600", false),
    ("cache-control: note=\"a, max-age=600, b\"", false),
    ("cache-control: no-store", false),
    ("cache-control: no-cache, max-age=600", false),
    ("cache-control: private, max-age=600", false),
    ("cache-control: max-age=600\ncache-control: Private", false),
    ("cache-control: max-age=600\ncache-control: note=\"é\", no-store", false),
    ("cache-control: max-age=600\nage: 600", false),
    ("cache-control: public, max-age=600\nset-cookie: session=1", false),
    ("cache-control: max-age=600\nvary: accept-encoding\nvary: *", false),
    ("cache-control: max-age=1", true),
];

/// The last of them, which expires within a test.
const BRIEF: usize = PAGES.len() - 1;

fn headers(lines: &str) -> HeaderMap {
    let pairs = lines.lines().map(|line| line.split_once(": ").unwrap());
    pairs
        .map(|(name, value)| {
            (name.parse::<HeaderName>().unwrap(), value.as_bytes().try_into().unwrap())
        })
        .collect()
}

struct Edge {
    url: String,
    /// The method and the URL of a purge, without its path.
    purge: (&'static str, String),
    /// How many requests the origin has received. That number is the body of its response.
    requests: Arc<AtomicU32>,
    /// The origin holds back the response with this number.
    held: watch::Sender<u32>,
}

/// Starts an edge. Returns its URL, and the method and the URL of a purge.
async fn edge(is_plain: bool, origin: String) -> (String, (&'static str, String)) {
    if is_plain {
        let url = prototype::start(prototype::app(origin)).await.unwrap();
        return (url.clone(), ("DELETE", url));
    }
    let site =
        companion(&["--edge", "127.0.0.1:0", "--origin", &origin, "--edge-token", TOKEN]).await;
    let about = visit(&format!("http://{site}/edge/about"), "").await;
    let about: serde_json::Value = serde_json::from_slice(about.body()).unwrap();
    let url = format!("http://{}", about["address"].as_str().unwrap());
    (url, ("POST", format!("http://{site}/edge/purge?path=")))
}

/// Starts an origin and an edge before it, and returns the URL of the edge.
async fn edge_before(origin: Router, is_plain: bool) -> String {
    edge(is_plain, format!("http://{}", serve(origin).await)).await.0
}

async fn visit(url: &str, lines: &str) -> Response<Bytes> {
    fetch("GET", url, headers(lines)).await.unwrap()
}

impl Edge {
    async fn start(is_plain: bool) -> Edge {
        let (requests, held) = (Arc::new(AtomicU32::new(0)), watch::Sender::new(0));
        let (counter, mut gate) = (requests.clone(), held.subscribe());
        let page = move |Path(page): Path<usize>| async move {
            let number = counter.fetch_add(1, Ordering::SeqCst) + 1;
            gate.wait_for(|held| *held != number).await.unwrap();
            // A body of unknown length goes out in chunks.
            let chunks = stream::iter([anyhow::Ok(number.to_string())]);
            (headers(PAGES[page].0), Body::from_stream(chunks))
        };
        let origin = Router::new().route("/{page}", get(page));
        let (url, purge) = edge(is_plain, format!("http://{}", serve(origin).await)).await;
        Edge { url, purge, requests, held }
    }

    /// The number of the origin's response that a visitor gets.
    async fn get(&self, page: usize, headers: HeaderMap) -> u32 {
        let response = fetch("GET", &format!("{}/{page}", self.url), headers).await.unwrap();
        assert_eq!(
            response.headers()["cache-control"],
            self::headers(PAGES[page].0)["cache-control"]
        );
        String::from_utf8_lossy(response.body()).parse().unwrap()
    }

    async fn visit(&self, page: usize) -> u32 {
        self.get(page, HeaderMap::new()).await
    }

    async fn purge(&self, page: usize) {
        let (method, url) = &self.purge;
        let response = fetch(method, &format!("{url}/{page}"), logged_in()).await.unwrap();
        assert!(response.status().is_success(), "{response:?}");
    }

    async fn origin_is_asked(&self) {
        let asked = async {
            while self.requests.load(Ordering::SeqCst) == 0 {
                sleep(Duration::from_millis(5)).await;
            }
        };
        timeout(PATIENCE, asked).await.unwrap();
    }
}

const TOKEN: &str = "a-token-for-this-test";

fn logged_in() -> HeaderMap {
    headers(&format!("authorization: Bearer {TOKEN}"))
}

async fn both() -> [Edge; 2] {
    [Edge::start(true).await, Edge::start(false).await]
}

#[tokio::test]
async fn the_same_visits_and_purges_hit_and_miss_alike() {
    for seed in 0..4 {
        let mut rng = Rng::with_seed(seed);
        let [plain, full] = both().await;
        for step in 0..60 {
            let page = rng.usize(..BRIEF);
            if rng.u8(..6) == 0 {
                tokio::join!(plain.purge(page), full.purge(page));
            } else {
                let (expected, found) = tokio::join!(plain.visit(page), full.visit(page));
                assert_eq!(found, expected, "seed {seed}, step {step}: {}", PAGES[page].0);
            }
        }
    }
}

#[tokio::test]
async fn neither_shares_the_response_to_a_login_or_keeps_one_beyond_its_ttl() {
    for edge in both().await {
        assert_eq!([edge.get(0, logged_in()).await, edge.visit(0).await], [1, 2]);
        assert_eq!([edge.visit(0).await, edge.visit(BRIEF).await], [2, 3]);
        sleep(Duration::from_millis(1_100)).await;
        assert_eq!(edge.visit(BRIEF).await, 4);
    }
}

#[tokio::test]
async fn both_coalesce_concurrent_misses_into_one_fetch() {
    for edge in both().await {
        edge.held.send_replace(1);
        let release = async {
            edge.origin_is_asked().await;
            sleep(Duration::from_millis(100)).await;
            edge.held.send_replace(0);
        };
        let (numbers, ()) = tokio::join!(join_all((0..10).map(|_| edge.visit(0))), release);
        assert_eq!(numbers, [1; 10]);
    }
}

#[tokio::test]
async fn neither_stores_a_fetch_that_a_purge_has_overtaken() {
    for edge in both().await {
        edge.held.send_replace(1);
        let overtake = async {
            edge.origin_is_asked().await;
            edge.purge(0).await;
            edge.held.send_replace(0);
        };
        tokio::join!(edge.visit(0), overtake);
        assert_eq!(edge.visit(0).await, 2);
    }
}

#[tokio::test]
async fn both_share_a_response_only_if_all_of_its_headers_allow_it() {
    for edge in both().await {
        for (page, (lines, is_shared)) in PAGES[..BRIEF].iter().enumerate() {
            let is_hit = edge.visit(page).await == edge.visit(page).await;
            assert_eq!(is_hit, *is_shared, "{}: {lines}", edge.purge.1);
        }
    }
}

#[tokio::test]
async fn in_both_a_hit_is_as_old_as_the_origin_said_or_older() {
    let aged = get(async || headers("cache-control: max-age=600\nage: 100"));
    for is_plain in [true, false] {
        let url = edge_before(Router::new().fallback(aged.clone()), is_plain).await;
        visit(&url, "").await;
        sleep(Duration::from_secs(1)).await;
        let age: u32 = visit(&url, "").await.headers()["age"].to_str().unwrap().parse().unwrap();
        assert!((101..200).contains(&age), "{age}");
    }
}

#[tokio::test]
async fn in_both_each_visitor_gets_the_page_for_their_own_headers() {
    // The page `/NAME` repeats the request's header NAME.
    let page = async |Path(name): Path<String>, request: HeaderMap| {
        let vary = if name == "authorization" { String::new() } else { format!("vary: {name}") };
        let value = request.get(&name).map_or("", |value| value.to_str().unwrap());
        (headers(&format!("cache-control: max-age=600\n{vary}")), value.to_owned())
    };
    for is_plain in [true, false] {
        let url = edge_before(Router::new().route("/{name}", get(page)), is_plain).await;
        for name in ["authorization", "cookie", "accept-language", "x-api-key"] {
            for value in ["ada", "bob", "ada"] {
                let response = visit(&format!("{url}/{name}"), &format!("{name}: {value}")).await;
                assert_eq!(response.body(), value, "{name}");
            }
            assert_eq!(visit(&format!("{url}/{name}"), "").await.body(), "", "{name}");
        }
    }
}

#[tokio::test]
async fn both_keep_a_copy_for_each_query_and_give_no_copy_to_a_post() {
    for edge in both().await {
        for (query, number) in [("a=1", "1"), ("a=2", "2"), ("A=1", "3"), ("a=1", "1")] {
            assert_eq!(visit(&format!("{}/0?{query}", edge.url), "").await.body(), number);
        }
        let url = format!("{}/0?a=1", edge.url);
        assert_eq!(fetch("POST", &url, HeaderMap::new()).await.unwrap().status(), 405);
        assert_eq!(fetch("HEAD", &url, HeaderMap::new()).await.unwrap().body(), "");
        assert_eq!(visit(&url, "").await.body(), "1");
    }
}

#[tokio::test]
async fn neither_passes_on_a_hop_by_hop_header() {
    const HOP: &str = "connection: X-Hop\nx-hop: 1\nkeep-alive: timeout=5\nx-end: 1";
    let page = async |request: HeaderMap| {
        let names = ["x-hop", "keep-alive", "x-end"].into_iter();
        (headers(HOP), String::from_iter(names.filter(|name| request.contains_key(*name))))
    };
    for is_plain in [true, false] {
        let url = edge_before(Router::new().fallback(page), is_plain).await;
        // `fetch` would remove these headers itself.
        let mut request = Request::get(url).body(Body::empty()).unwrap();
        *request.headers_mut() = headers(HOP);
        let client = Client::builder(TokioExecutor::new()).build_http();
        let (head, content) = client.request(request).await.unwrap().into_parts();
        assert_eq!(body::to_bytes(Body::new(content), 100).await.unwrap(), "x-end");
        let arrived = ["x-hop", "keep-alive", "x-end"].map(|name| head.headers.contains_key(name));
        assert_eq!(arrived, [false, false, true]);
    }
}

#[tokio::test]
async fn in_neither_do_the_visitors_of_a_private_page_wait_in_a_queue() {
    for is_plain in [true, false] {
        let (requests, others) = (Arc::new(AtomicU32::new(0)), Arc::new(Barrier::new(4)));
        // After the first request, the origin answers only when the other four are there at once.
        let page = move || async move {
            if requests.fetch_add(1, Ordering::SeqCst) == 0 {
                sleep(Duration::from_millis(100)).await;
            } else {
                others.wait().await;
            }
            headers("cache-control: private")
        };
        let url = edge_before(Router::new().fallback(page), is_plain).await;
        for response in join_all((0..5).map(|_| visit(&url, ""))).await {
            assert_eq!(response.status(), 200);
        }
    }
}

#[tokio::test]
async fn the_plain_edge_stores_no_failure_of_its_origin() {
    let head = |status| {
        format!("HTTP/1.0 {status}\r\ncache-control: max-age=600\r\ncontent-length: 4\r\n\r\n")
    };
    let answers =
        [String::new(), head("200 OK") + "ha", head("500 Oops") + "oops", head("200 OK") + "good"];
    let listener = TcpListener::bind("127.0.0.1:0").await.unwrap();
    let (url, _) = edge(true, format!("http://{}/", listener.local_addr().unwrap())).await;
    tokio::spawn(async move {
        for answer in answers {
            let mut lines = BufReader::new(listener.accept().await.unwrap().0).lines();
            while !lines.next_line().await.unwrap().unwrap().is_empty() {}
            lines.get_mut().write_all(answer.as_bytes()).await.unwrap();
        }
    });
    // The last visit is a hit, because the origin is down by then.
    for status in [502, 502, 500, 200, 200] {
        assert_eq!(visit(&url, "").await.status(), status);
    }
}

#[tokio::test]
async fn the_plain_edge_gives_up_on_an_origin_that_hangs() {
    let url = edge_before(Router::new().fallback(std::future::pending::<()>), true).await;
    // `fetch` has the timeout of the edge, and would give up first.
    let client = Client::builder(TokioExecutor::new()).build_http::<Body>();
    let response = timeout(PATIENCE, client.get(url.parse().unwrap())).await.unwrap().unwrap();
    assert_eq!(response.status(), 504);
}

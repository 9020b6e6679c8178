//! The plain edge against that of the companion, over sockets. Each stands before an origin of its own.

#[allow(dead_code, reason = "`programs` runs its `main`")]
#[path = "../../cdn.rs"]
mod prototype;

use std::sync::Arc;
use std::sync::atomic::{AtomicU32, Ordering};
use std::time::Duration;

use axum::Router;
use axum::extract::Path;
use axum::http::HeaderMap;
use axum::routing::get;
use fastrand::Rng;
use futures_util::future::join_all;
use prototype::fetch;
use tokio::sync::watch;
use tokio::time::{sleep, timeout};

use crate::servers::{PATIENCE, companion, serve};

/// What the origin says of `/0`, `/1` and so on.
const CACHE_CONTROL: [&str; 9] = [
    "max-age=600",
    "public, MAX-AGE=600",
    "max-age=0, s-maxage=600",
    "max-age=600, s-maxage=0",
    "max-age=0",
    "no-store",
    "no-cache, max-age=600",
    "private, max-age=600",
    "max-age=1",
];

/// The last of them, which expires within a test.
const BRIEF: usize = 8;

struct Edge {
    url: String,
    /// The method and the URL of a purge, without its path.
    purge: (&'static str, String),
    /// How many requests the origin has received. That number is the body of its response.
    requests: Arc<AtomicU32>,
    /// The origin holds back the response with this number.
    held: watch::Sender<u32>,
}

impl Edge {
    async fn start(is_plain: bool) -> Edge {
        let (requests, held) = (Arc::new(AtomicU32::new(0)), watch::Sender::new(0));
        let (counter, mut gate) = (requests.clone(), held.subscribe());
        let page = move |Path(page): Path<usize>| async move {
            let number = counter.fetch_add(1, Ordering::SeqCst) + 1;
            gate.wait_for(|held| *held != number).await.unwrap();
            ([("cache-control", CACHE_CONTROL[page])], number.to_string())
        };
        let origin = format!("http://{}", serve(Router::new().route("/{page}", get(page))).await);
        if is_plain {
            let url = prototype::start(prototype::app(origin)).await.unwrap();
            return Edge { purge: ("DELETE", url.clone()), url, requests, held };
        }
        let site =
            companion(&["--edge", "127.0.0.1:0", "--origin", &origin, "--edge-token", TOKEN]).await;
        let about =
            fetch("GET", &format!("http://{site}/edge/about"), HeaderMap::new()).await.unwrap();
        let about: serde_json::Value = serde_json::from_slice(about.body()).unwrap();
        let url = format!("http://{}", about["address"].as_str().unwrap());
        Edge { url, purge: ("POST", format!("http://{site}/edge/purge?path=")), requests, held }
    }

    /// The number of the origin's response that a visitor gets.
    async fn get(&self, page: usize, headers: HeaderMap) -> u32 {
        let response = fetch("GET", &format!("{}/{page}", self.url), headers).await.unwrap();
        assert_eq!(response.headers()["cache-control"], CACHE_CONTROL[page]);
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
    let value = format!("Bearer {TOKEN}").parse().unwrap();
    HeaderMap::from_iter([("authorization".parse().unwrap(), value)])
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
                assert_eq!(found, expected, "seed {seed}, step {step}: {}", CACHE_CONTROL[page]);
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

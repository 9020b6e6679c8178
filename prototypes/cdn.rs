//! A CDN's edge: a caching proxy in front of a slow origin.
//!
//! The first request for a path is a miss, which the edge fetches from the origin. Later requests
//! are hits, until the response's `max-age` is over or the path is purged.
//!
//! Run: `cargo run -p prototypes --bin cdn --features network`
//! Left out: eviction, revalidation, `Vary`, `Age`, cookies, streaming, and a token for purges.
//! Full version: `crates/companion/src/edge/mod.rs`

use std::collections::HashMap;
use std::sync::Arc;
use std::time::{Duration, Instant};

use anyhow::Result;
use axum::body::{self, Body, Bytes};
use axum::extract::State;
use axum::http::{HeaderMap, Request, Response, StatusCode, Uri};
use axum::{Router, routing::get};
use hyper_util::{client::legacy::Client, rt::TokioExecutor};
use tokio::{net::TcpListener, sync::Mutex};

/// A stored response and its expiry, behind a lock of their own.
type Slot = Arc<Mutex<Option<(Response<Bytes>, Instant)>>>;

struct Edge {
    origin: String,
    cache: Mutex<HashMap<Uri, Slot>>,
}

impl Edge {
    /// Answers a GET, and says whether that was a hit.
    async fn get(&self, path: Uri, headers: HeaderMap) -> Result<(Response<Bytes>, &str)> {
        let url = format!("{}{path}", self.origin);
        if headers.contains_key("authorization") {
            return Ok((fetch("GET", &url, headers).await?, "edge; fwd=bypass"));
        }
        let slot = self.cache.lock().await.entry(path).or_default().clone();
        let mut stored = slot.lock().await;
        if let Some((response, expiry)) = &*stored
            && Instant::now() < *expiry
        {
            return Ok((response.clone(), "edge; hit"));
        }
        let response = fetch("GET", &url, HeaderMap::new()).await?;
        *stored = ttl(&response).map(|ttl| (response.clone(), Instant::now() + ttl));
        Ok((response, "edge; fwd=miss"))
    }

    /// Forgets a path, so that the next request is a miss.
    async fn purge(&self, path: Uri) {
        self.cache.lock().await.remove(&path);
    }
}

/// For how long the edge may reuse a response. `None`: not at all.
fn ttl(response: &Response<Bytes>) -> Option<Duration> {
    let header = response.headers().get("cache-control")?.to_str().ok()?.to_lowercase();
    let directives: Vec<_> = header.split(',').map(str::trim).collect();
    let forbidden = ["no-store", "no-cache", "private"].iter().any(|word| header.contains(word));
    let seconds = |name| directives.iter().find_map(|it| it.strip_prefix(name)?.parse().ok());
    let seconds: u32 = seconds("s-maxage=").or(seconds("max-age="))?;
    (response.status() == StatusCode::OK && !forbidden).then(|| Duration::from_secs(seconds.into()))
}

/// The edge for an origin such as `http://127.0.0.1:8000`. GET fetches a path. DELETE purges it.
pub fn app(origin: String) -> Router {
    let serve = async |edge: State<Arc<Edge>>, path: Uri, headers: HeaderMap| {
        let (response, status) = edge.get(path, headers).await.or(Err(StatusCode::BAD_GATEWAY))?;
        Ok::<_, StatusCode>(([("cache-status", status.to_string())], response.map(Body::from)))
    };
    let purge = async |edge: State<Arc<Edge>>, path: Uri| edge.purge(path).await;
    let edge = Arc::new(Edge { origin, cache: Mutex::default() });
    Router::new().fallback(get(serve).delete(purge)).with_state(edge)
}

/// Sends one HTTP request, and reads the whole response.
pub async fn fetch(method: &str, url: &str, headers: HeaderMap) -> Result<Response<Bytes>> {
    let mut request = Request::builder().method(method).uri(url).body(Body::empty())?;
    *request.headers_mut() = headers;
    let client = Client::builder(TokioExecutor::new()).build_http();
    let (head, content) = client.request(request).await?.into_parts();
    Ok(Response::from_parts(head, body::to_bytes(Body::new(content), 1 << 24).await?))
}

/// Serves on a free port, and returns the URL.
pub async fn start(app: Router) -> Result<String> {
    let listener = TcpListener::bind("127.0.0.1:0").await?;
    let url = format!("http://{}", listener.local_addr()?);
    tokio::spawn(async { axum::serve(listener, app).await });
    Ok(url)
}

async fn visit(url: &str) -> Result<()> {
    let start = Instant::now();
    let response = fetch("GET", url, HeaderMap::new()).await?;
    let (ms, status) = (start.elapsed().as_millis(), response.headers()["cache-status"].to_str()?);
    println!("  {ms:3} ms  {status:15} {}", String::from_utf8_lossy(response.body()));
    Ok(())
}

#[tokio::main]
async fn main() -> Result<()> {
    let slow_page = async |requests: State<Arc<Mutex<u32>>>| {
        tokio::time::sleep(Duration::from_millis(300)).await;
        let mut requests = requests.lock().await;
        *requests += 1;
        ([("cache-control", "max-age=1")], format!("the origin's response number {requests}"))
    };
    let origin =
        start(Router::new().route("/news", get(slow_page)).with_state(Arc::default())).await?;
    let url = start(app(origin)).await? + "/news";

    println!("The origin takes 300 ms, and allows max-age=1. A miss, then a hit:");
    visit(&url).await?;
    visit(&url).await?;
    println!("After one second the copy has expired:");
    tokio::time::sleep(Duration::from_secs(1)).await;
    visit(&url).await?;
    println!("After a purge, three visitors come at once. The origin gets one request:");
    fetch("DELETE", &url, HeaderMap::new()).await?;
    tokio::try_join!(visit(&url), visit(&url), visit(&url))?;
    Ok(())
}

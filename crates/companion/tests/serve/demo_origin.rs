//! The origin that stands behind the edge where no other one is named.

use std::net::SocketAddr;
use std::time::{Duration, Instant};

use clap::Parser;
use companion::Limits;
use tokio::io::{AsyncReadExt, AsyncWriteExt};
use tokio::net::TcpStream;

use super::client::{ask, get};

#[derive(Parser)]
struct Flags {
    #[command(flatten)]
    limits: Limits,
}

/// An origin that ends with the test's runtime.
async fn origin() -> SocketAddr {
    let listener = companion::bind(SocketAddr::from(([127, 0, 0, 1], 0))).await.unwrap();
    let address = listener.local_addr().unwrap();
    let limits = Flags::parse_from(["test"]).limits;
    tokio::spawn(companion::demo_origin(listener, limits, std::future::pending()));
    address
}

#[tokio::test]
async fn it_sends_what_an_address_wishes() {
    let address = origin().await;
    let began = Instant::now();
    let target = "/bytes/a?size=200k&delay=150ms&cache-control=max-age=5&etag=1";
    let answer = get(address, target).await;
    assert!(began.elapsed() >= Duration::from_millis(150));
    assert_eq!((answer.status, answer.body.len()), (200, 200 * 1024));
    assert_eq!(answer.header("content-length"), "204800");
    assert_eq!(answer.header("cache-control"), "max-age=5");
    let known = format!("If-None-Match: {}", answer.header("etag"));
    let same = ask(address, "GET", target, &[&known]).await;
    assert_eq!((same.status, same.body.len(), same.find("content-length")), (304, 0, None));
    let head = ask(address, "HEAD", target, &[]).await;
    assert_eq!((head.body.len(), head.header("content-length")), (0, "204800"));
    assert_eq!(ask(address, "POST", "/pages/a", &[]).await.status, 200);
    assert!(String::from_utf8_lossy(&get(address, "/pages/a").await.body).contains("version 2"));
}

#[tokio::test]
async fn it_hangs_up_half_way_when_told_to() {
    let mut stream = TcpStream::connect(origin().await).await.unwrap();
    stream.write_all(b"GET /bytes/a?size=200k&cut=1 HTTP/1.1\r\nHost: test\r\n\r\n").await.unwrap();
    let mut bytes = Vec::new();
    // However the end shows, the rest never comes.
    let _ = stream.read_to_end(&mut bytes).await;
    let head = bytes.windows(4).position(|four| four == b"\r\n\r\n").unwrap() + 4;
    assert!(bytes.starts_with(b"HTTP/1.1 200") && bytes.len() - head <= 100 * 1024);
}

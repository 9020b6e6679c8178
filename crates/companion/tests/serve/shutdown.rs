//! The end: no new work, and the work under way gets a bounded time.

use std::time::Duration;

use chat_room::protocol::Tell;
use futures_util::SinkExt;
use tokio::io::AsyncWriteExt;
use tokio::net::TcpStream;
use tokio::time::{sleep, timeout};
use tokio_tungstenite::MaybeTlsStream;
use tokio_tungstenite::tungstenite::Message;

use super::client::{PATIENCE, first_bytes, parse, until_closed};
use super::fixture::{LARGE, LARGE_BYTES, Server};
use super::talk::{Client, Over};

/// A connection in the middle of a large answer, and what has come of it.
async fn in_the_middle(server: &Server) -> (TcpStream, Vec<u8>) {
    let mut stream = TcpStream::connect(server.address).await.unwrap();
    let head = format!("GET {LARGE} HTTP/1.1\r\nHost: test\r\n\r\n");
    stream.write_all(head.as_bytes()).await.unwrap();
    let bytes = first_bytes(&mut stream).await;
    (stream, bytes)
}

#[tokio::test]
async fn an_answer_under_way_is_finished_and_no_connection_taken() {
    let server = Server::with_limits(&["--drain-timeout", "1h"]).await;
    let port = server.port.clone();
    let (mut stream, mut bytes) = in_the_middle(&server).await;
    let (_folder, task) = server.stop();
    sleep(Duration::from_millis(100)).await;
    assert!(!task.is_finished(), "the server did not wait for the answer");
    bytes.extend(until_closed(&mut stream).await.unwrap());
    assert_eq!(parse(&bytes).body.len(), LARGE_BYTES);
    timeout(PATIENCE, task).await.expect("the server did not stop").unwrap();
    assert!(TcpStream::connect(port.address).await.is_err());
}

#[tokio::test]
async fn idle_connections_are_closed_at_once() {
    let server = Server::with_limits(&["--drain-timeout", "1h"]).await;
    let mut stream = TcpStream::connect(server.address).await.unwrap();
    stream.write_all(b"GET /healthz HTTP/1.1\r\nHost: test\r\n\r\n").await.unwrap();
    first_bytes(&mut stream).await;
    let (_folder, task) = server.stop();
    assert_eq!(until_closed(&mut stream).await.unwrap(), b"");
    timeout(PATIENCE, task).await.expect("the server did not stop").unwrap();
}

#[tokio::test]
async fn a_client_that_does_not_read_holds_the_end_up_for_a_bounded_time() {
    let flags = ["--drain-timeout", "200ms", "--write-timeout", "1h"];
    let server = Server::with_limits(&flags).await;
    let (stream, _) = in_the_middle(&server).await;
    let (_folder, task) = server.stop();
    timeout(PATIENCE, task).await.expect("the server did not stop").unwrap();
    drop(stream);
}

#[tokio::test]
async fn so_does_one_who_does_not_read_a_websocket() {
    let time = ["--close-timeout", "200ms", "--write-timeout", "1h"];
    let flags = [&time[..], &["--message-bytes-max", "16777216"]].concat();
    let server = Server::with_limits(&flags).await;
    let mut client = Client::narrow(server.address, "/ws/echo").await;
    client.0.send(Message::binary(vec![0; 8 << 20])).await.unwrap();
    let MaybeTlsStream::Plain(stream) = client.0.get_ref() else { unreachable!() };
    timeout(PATIENCE, stream.readable()).await.expect("no answer").unwrap();
    let (_folder, task) = server.stop();
    timeout(PATIENCE, task).await.expect("the server did not stop").unwrap();
}

/// Somebody who reads slowly still hears all that was said, and then why it ends.
#[tokio::test]
async fn the_farewell_comes_after_what_was_told_before() {
    const MESSAGES: u64 = 200;
    let flags = ["--asks-per-second", "100000", "--asks-per-second-and-address", "100000"];
    let server = Server::with_limits(&[&flags[..], &["--close-timeout", "1m"]].concat()).await;
    let mut slow = Client::narrow(server.address, "/ws/chat").await;
    slow.enter("Slow", None).await.unwrap();
    let (mut ada, _) = Client::join(server.address, "Ada", None).await;
    for mine in 1..=MESSAGES {
        ada.say(mine, None, &"x".repeat(2_000)).await;
    }
    while ada.said().await.unwrap().last().unwrap().seq < MESSAGES {}
    let (_folder, task) = server.stop();
    let mut last = 0;
    let end = loop {
        match slow.tell().await {
            Ok(Tell::Said { said, .. }) => last = said.last().unwrap().seq,
            Ok(_) => {}
            Err(Over(end)) => break end.map(|end| u16::from(end.code)),
        }
    };
    assert_eq!((last, end), (MESSAGES, Some(1001)));
    drop((slow, ada));
    timeout(PATIENCE, task).await.expect("the server did not stop").unwrap();
}

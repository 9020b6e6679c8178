//! How a request becomes a WebSocket, and which do not.

use tokio::io::AsyncWriteExt;
use tokio::net::TcpStream;
use tokio_tungstenite::connect_async;
use tokio_tungstenite::tungstenite::{ClientRequestBuilder, Message};

use futures_util::{SinkExt, StreamExt};

use super::client::{ask, first_bytes, get, parse};
use super::fixture::Server;
use super::talk::Client;

const KEY: &str = "Sec-WebSocket-Key: dGhlIHNhbXBsZSBub25jZQ==";
const VERSION: &str = "Sec-WebSocket-Version: 13";
const ASKS: [&str; 2] = ["Upgrade: websocket", "Connection: Upgrade"];

/// The status of a request for `/ws/echo` with these headers, and what it says.
async fn answer(server: &Server, path: &str, headers: &[&str]) -> (u16, String) {
    let mut stream = TcpStream::connect(server.address).await.unwrap();
    let host = format!("Host: {}", server.address);
    let head = [&[&*format!("GET {path} HTTP/1.1"), &*host], headers].concat().join("\r\n");
    stream.write_all(format!("{head}\r\n\r\n").as_bytes()).await.unwrap();
    let bytes = first_bytes(&mut stream).await;
    let answer = parse(&bytes);
    let accept = answer.find("sec-websocket-accept").unwrap_or_default().to_owned();
    (answer.status, accept + &String::from_utf8_lossy(&answer.body))
}

#[tokio::test]
async fn the_published_handshake_is_accepted_at_the_echo_and_at_the_root() {
    let server = Server::start().await;
    for path in ["/ws/echo", "/ws/echo/", "/ws/chat/", "/"] {
        let (status, accept) = answer(&server, path, &[&ASKS[..], &[KEY, VERSION]].concat()).await;
        assert_eq!((status, &*accept), (101, "s3pPLMBiTxaQ9kYGzzhZRbK+xOo="));
    }
    assert_eq!(get(server.address, "/").await.status, 200);
}

#[tokio::test]
async fn every_refusal_has_its_status_and_its_reason() {
    let server = Server::start().await;
    let bare = ["WebSocket-Key: dGhlIHNhbXBsZSBub25jZQ==", "WebSocket-Version: 13"];
    for (headers, status, reason) in [
        (&[][..], 426, "Upgrade: websocket"),
        (&[&ASKS[..], &bare].concat(), 400, "without `Sec-`"),
        (&[&ASKS[..], &[KEY, "Sec-WebSocket-Version: 8"]].concat(), 426, "13"),
        (
            &[&ASKS[..], &[KEY, VERSION, "Origin: https://evil.example"]].concat(),
            403,
            "--allow-origin",
        ),
    ] {
        let (found, text) = answer(&server, "/ws/echo", headers).await;
        assert_eq!(found, status, "{text}");
        assert!(text.contains(reason), "{text}");
    }
    assert_eq!(ask(server.address, "POST", "/ws/chat", &[]).await.status, 405);
}

#[tokio::test]
async fn pages_that_are_named_may_connect() {
    let server = Server::with_limits(&["--allow-origin", "https://example.org"]).await;
    let own = format!("Origin: http://{}", server.address);
    for origin in ["Origin: https://example.org", &own] {
        let headers = [&ASKS[..], &[KEY, VERSION, origin]].concat();
        assert_eq!(answer(&server, "/ws/chat", &headers).await.0, 101, "{origin}");
    }
}

#[tokio::test]
async fn there_are_so_many_places_and_no_more() {
    let server = Server::with_limits(&["--sockets-per-address", "2"]).await;
    let first = Client::connect(server.address, "/ws/echo").await.unwrap();
    let _second = Client::connect(server.address, "/ws/echo").await.unwrap();
    let headers = [&ASKS[..], &[KEY, VERSION]].concat();
    assert_eq!(answer(&server, "/ws/echo", &headers).await.0, 429);
    drop(first);
    // The place is free when the server has seen the end.
    while answer(&server, "/ws/echo", &headers).await.0 != 101 {}
}

#[tokio::test]
async fn the_clock_speaks_first_and_pings_are_answered() {
    let server = Server::start().await;
    let mut clock = Client::connect(server.address, "/ws/clock").await.unwrap();
    let first = clock.0.next().await.unwrap().unwrap().into_text().unwrap();
    assert!(first.ends_with('Z') && first.contains('T'), "{first}");
    clock.0.send(Message::Ping("here?".into())).await.unwrap();
    loop {
        if let Message::Pong(payload) = clock.0.next().await.unwrap().unwrap() {
            assert_eq!(&payload[..], b"here?");
            break;
        }
    }
}

#[tokio::test]
async fn whoever_does_not_answer_a_ping_is_hung_up_on() {
    let server = Server::with_limits(&["--ping-interval", "50ms", "--close-timeout", "50ms"]).await;
    let mut silent = TcpStream::connect(server.address).await.unwrap();
    let head = [&["GET /ws/echo HTTP/1.1", "Host: test"], &ASKS[..], &[KEY, VERSION]].concat();
    silent.write_all(format!("{}\r\n\r\n", head.join("\r\n")).as_bytes()).await.unwrap();
    let all = super::client::until_closed(&mut silent).await.unwrap();
    // A ping without a payload, then a farewell with 1001.
    assert!(all.windows(2).any(|two| two == [0x89, 0]));
    assert!(all.windows(2).any(|two| two == 1001_u16.to_be_bytes()));
}

#[tokio::test]
async fn a_server_that_stops_says_goodbye() {
    let server = Server::start().await;
    let mut client = Client::connect(server.address, "/ws/echo").await.unwrap();
    let (_folder, task) = server.stop();
    assert_eq!(client.code().await, Some(1001));
    task.await.unwrap();
}

#[tokio::test]
async fn metrics_and_readiness_are_told() {
    let server = Server::start().await;
    let _open = Client::connect(server.address, "/ws/echo").await.unwrap();
    let metrics = get(server.address, "/metrics").await;
    assert!(metrics.header("content-type").starts_with("application/openmetrics-text"));
    assert!(String::from_utf8(metrics.body).unwrap().contains("\nfaultline_sockets 1\n"));
    assert_eq!(get(server.address, "/readyz").await.body, b"ready\n");
}

fn to_echo(server: &Server) -> ClientRequestBuilder {
    ClientRequestBuilder::new(format!("ws://{}/ws/echo", server.address).parse().unwrap())
}

#[tokio::test]
async fn the_echo_takes_the_first_subprotocol() {
    let server = Server::start().await;
    let request = to_echo(&server).with_sub_protocol("chat").with_sub_protocol("other");
    assert_eq!(connect_async(request).await.unwrap().1.headers()["sec-websocket-protocol"], "chat");
}

#[tokio::test]
async fn a_proxy_may_name_its_clients_with_their_ports() {
    let server = Server::with_limits(&["--trust-proxy", "--sockets-per-address", "1"]).await;
    let from = |client| connect_async(to_echo(&server).with_header("x-forwarded-for", client));
    let _open = (from("192.0.2.1:5000").await.unwrap(), from("[2001:db8::1]:5000").await.unwrap());
    assert!(from("192.0.2.1:5001").await.unwrap_err().to_string().contains("429"));
}

//! A chat over WebSockets: everybody in a room gets each message once, in the same order.
//!
//! A room is a log of messages, and a message's offset is its place in that log, from 1. A client
//! resends a message until it is acknowledged. After a disconnect, the client names the last offset
//! that it has.
//!
//! Run: `cargo run -p prototypes --bin chat --features network`
//! Left out: a disk, logins, presence, limits on the log and on slow clients, and a second server.
//! Full version: `crates/libs/chat_room/src/room.rs`

use std::collections::HashMap;
use std::sync::{Arc, Mutex};

use anyhow::{Context, Result};
use axum::extract::ws::{self, WebSocket, WebSocketUpgrade};
use axum::extract::{Query, State};
use axum::{Router, response::Response, routing::get};
use futures_util::{SinkExt, StreamExt};
use serde::Deserialize;
use serde_json::json;
use tokio::net::{TcpListener, TcpStream};
use tokio::sync::watch;
use tokio_tungstenite::{MaybeTlsStream, WebSocketStream};

/// A message, as its client sends it. The client chooses the id.
#[derive(Clone, Deserialize)]
struct Message {
    author: String,
    id: u64,
    text: String,
}

/// A log that wakes its readers when it changes.
type Room = watch::Sender<Vec<Message>>;
type Rooms = Arc<Mutex<HashMap<String, Room>>>;

/// The query of `/ws/chat?room=lobby&after=0`.
#[derive(Deserialize)]
struct Join {
    room: String,
    after: usize,
}

/// The server.
pub fn app() -> Router {
    Router::new().route("/ws/chat", get(join)).with_state(Rooms::default())
}

async fn join(
    State(rooms): State<Rooms>,
    Query(join): Query<Join>,
    upgrade: WebSocketUpgrade,
) -> Response {
    let room = rooms.lock().unwrap().entry(join.room).or_default().clone();
    // An error ends only this connection.
    upgrade.on_upgrade(async move |socket| drop(serve(socket, room, join.after).await))
}

/// Serves one client, which has the messages up to `offset`.
async fn serve(mut socket: WebSocket, room: Room, mut offset: usize) -> Result<()> {
    let mut log = room.subscribe();
    loop {
        // The broadcast: each connection sends what its client lacks.
        let unsent: Vec<_> = log.borrow_and_update().iter().skip(offset).cloned().collect();
        for Message { author, text, .. } in unsent {
            offset += 1;
            let said = json!({ "offset": offset, "author": author, "text": text });
            socket.send(said.to_string().into()).await?;
        }
        tokio::select! {
            _ = log.changed() => {}
            frame = socket.recv() => if let ws::Message::Text(frame) = frame.context("closed")?? {
                let message: Message = serde_json::from_str(&frame)?;
                room.send_modify(|log| append(log, &message));
                socket.send(json!({ "ack": message.id }).to_string().into()).await?;
            }
        }
    }
}

/// Stores a message, unless it is a resend.
fn append(log: &mut Vec<Message>, new: &Message) {
    if !log.iter().any(|old| old.author == new.author && old.id == new.id) {
        log.push(new.clone());
    }
}

type Client = WebSocketStream<MaybeTlsStream<TcpStream>>;

async fn say(client: &mut Client, author: &str, id: u64, text: &str) -> Result<()> {
    let message = json!({ "author": author, "id": id, "text": text }).to_string();
    println!("  {author} sends {message}");
    Ok(client.send(message.into()).await?)
}

async fn receive(client: &mut Client, name: &str, frames: usize) -> Result<()> {
    for _ in 0..frames {
        println!("  {name} gets  {}", client.next().await.context("closed")??);
    }
    Ok(())
}

#[tokio::main]
async fn main() -> Result<()> {
    let listener = TcpListener::bind("127.0.0.1:0").await?;
    let url = format!("ws://{}/ws/chat?room=lobby", listener.local_addr()?);
    tokio::spawn(async { axum::serve(listener, app()).await });
    let connect = |after| tokio_tungstenite::connect_async(format!("{url}&after={after}"));

    println!(
        "Ada and Bob are in the lobby. Both get the message, and Ada gets an acknowledgement."
    );
    let (mut ada, mut bob) = (connect(0).await?.0, connect(0).await?.0);
    say(&mut ada, "Ada", 1, "Pizza at 7?").await?;
    receive(&mut ada, "Ada", 2).await?;
    receive(&mut bob, "Bob", 1).await?;

    println!("\nBob is disconnected. Ada sends a message twice, as after a lost acknowledgement.");
    drop(bob);
    for frames in [2, 1] {
        say(&mut ada, "Ada", 2, "Or at 8?").await?;
        receive(&mut ada, "Ada", frames).await?;
    }

    println!("\nBob reconnects after offset 1. He gets what he missed, once.");
    let mut bob = connect(1).await?.0;
    receive(&mut bob, "Bob", 1).await?;
    say(&mut bob, "Bob", 1, "8 is fine").await?;
    receive(&mut bob, "Bob", 2).await?;
    receive(&mut ada, "Ada", 1).await
}

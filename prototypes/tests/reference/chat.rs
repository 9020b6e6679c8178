//! The plain chat against that of the companion, over sockets. Each has frames of its own for the same actions.

#[allow(dead_code, reason = "`programs` runs its `main`")]
#[path = "../../chat.rs"]
mod prototype;

use std::net::SocketAddr;

use fastrand::Rng;
use futures_util::SinkExt;
use serde_json::{Value, json};

use crate::servers::{Socket, companion, connect, receive, serve};

const NAMES: [&str; 3] = ["Ada", "Bob", "Cleo"];

#[derive(Clone, Copy)]
enum Server {
    Plain(SocketAddr),
    Full(SocketAddr),
}

struct Client {
    server: Server,
    room: String,
    name: &'static str,
    socket: Option<Socket>,
    /// The offset, the author and the text of each message.
    received: Vec<(u64, String, String)>,
    /// The companion's position of the last of them.
    position: Value,
    /// The frame of each own message. Its id is its place, from 1.
    sent: Vec<Value>,
}

impl Client {
    async fn join(&mut self) {
        let (room, name) = (&self.room, self.name);
        match self.server {
            Server::Plain(server) => {
                let path = format!("/ws/chat?room={room}&after={}", self.received.len());
                self.socket = Some(connect(server, &path).await);
            }
            Server::Full(server) => {
                let key = format!("the-secret-of-{name}");
                let join = json!({ "v": 1, "room": room, "name": name, "key": key, "after": self.position });
                self.socket = Some(connect(server, "/ws/chat").await);
                self.send(&json!({ "join": join })).await;
                while self.read().await.get("welcome").is_none() {}
            }
        }
    }

    async fn send(&mut self, frame: &Value) {
        self.socket.as_mut().unwrap().send(frame.to_string().into()).await.unwrap();
    }

    /// Reads one frame, and notes its messages.
    async fn read(&mut self) -> Value {
        let frame = receive(self.socket.as_mut().unwrap()).await;
        let frame: Value = serde_json::from_str(frame.to_text().unwrap()).unwrap();
        assert!(frame.get("refused").is_none(), "{frame}");
        let mut note = |message: &Value, offset: &str, author: &str| {
            let text = |key: &str| message[key].as_str().unwrap().to_owned();
            self.received.push((message[offset].as_u64().unwrap(), text(author), text("text")));
        };
        if frame.get("offset").is_some() {
            note(&frame, "offset", "author");
        }
        let lists = [&frame["welcome"]["past"], &frame["said"]["said"]];
        for message in lists.into_iter().filter_map(Value::as_array).flatten() {
            note(message, "seq", "name");
            self.position = json!({ "seq": message["seq"], "id": message["id"] });
        }
        frame
    }

    /// Notes a new message, and returns its id.
    fn write(&mut self, text: &str) -> usize {
        let id = self.sent.len() + 1;
        self.sent.push(match self.server {
            Server::Plain(_) => json!({ "author": self.name, "id": id, "text": text }),
            Server::Full(_) => {
                json!({ "say": { "room": self.room, "mine": id, "since": self.position, "text": text } })
            }
        });
        id
    }

    /// Sends a message, for the first time or again, and waits for its acknowledgement.
    async fn deliver(&mut self, id: usize) {
        self.send(&self.sent[id - 1].clone()).await;
        loop {
            let frame = self.read().await;
            if frame["ack"] == id || frame["stored"]["mine"] == id {
                return;
            }
        }
    }
}

/// Three clients write, resend and disconnect at random. Returns what each has received.
async fn converse(server: Server, seed: u64) -> Vec<Vec<(u64, String, String)>> {
    let mut rng = Rng::with_seed(seed);
    let mut clients = NAMES.map(|name| Client {
        server,
        room: format!("room-{seed}"),
        name,
        socket: None,
        received: Vec::new(),
        position: json!({ "seq": 0, "id": "0" }),
        sent: Vec::new(),
    });
    let mut messages = 0;
    // The last round's messages end the others: a duplicate would come before them.
    for step in 0..24 {
        let is_last_round = step >= 21;
        let client = &mut clients[if is_last_round { step % 3 } else { rng.usize(..3) }];
        if client.socket.is_none() {
            client.join().await;
        }
        match if is_last_round { 3 } else { rng.u8(..4) } {
            0 => client.socket = None,
            1 if !client.sent.is_empty() => client.deliver(rng.usize(1..=client.sent.len())).await,
            _ => {
                let id = client.write(rng.choice(["yes", "no", "\"8\" <b>é</b>"]).unwrap());
                client.deliver(id).await;
                messages += 1;
            }
        }
    }
    for client in &mut clients {
        while client.received.len() < messages {
            client.read().await;
        }
    }
    clients.map(|client| client.received).into()
}

#[tokio::test]
async fn under_resends_and_disconnects_everybody_gets_the_same_messages_from_both() {
    let plain = Server::Plain(serve(prototype::app()).await);
    let full = Server::Full(companion(&["--asks-per-second", "10000"]).await);
    for seed in 0..6 {
        let (from_plain, from_full) = tokio::join!(converse(plain, seed), converse(full, seed));
        assert_eq!(from_plain, from_full, "seed {seed}");
        assert!(from_plain.iter().all(|received| *received == from_plain[0]), "seed {seed}");
        assert!((1..).zip(&from_plain[0]).all(|(offset, message)| message.0 == offset));
    }
}

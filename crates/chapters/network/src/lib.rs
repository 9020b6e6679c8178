//! The chapter *Networks and messages*.

pub mod chat;
#[cfg(feature = "view")]
pub mod socket;
pub mod websocket;

lab_kit::chapter! {
    title: "Networks and messages",
    afterwards: "how a server reaches a browser, and how a message arrives exactly once",
    labs: [
        websocket::WebSocket => "long polling server-sent events sse push handshake round trip",
        chat::Chat => "messaging redis pub/sub idempotent acknowledgement at least once at most once exactly once send queue",
    ],
}

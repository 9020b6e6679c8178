//! The chapter *Networks and messages*.

// Some shared code serves only the other labs.
#![cfg_attr(all(feature = "first-labs", not(feature = "all-labs")), allow(dead_code))]

pub mod chat;
#[cfg(any(feature = "all-labs", not(feature = "first-labs")))]
mod login;
#[cfg(feature = "view")]
pub mod socket;
#[cfg(any(feature = "all-labs", not(feature = "first-labs")))]
mod transport;
pub mod websocket;

lab_kit::chapter! {
    title: "Networks and messages",
    afterwards: "what TCP costs, how a server reaches a browser, how a message arrives exactly once, and how a login is kept safe",
    labs: [
        #[cfg(any(feature = "all-labs", not(feature = "first-labs")))]
        transport::Transport => "three-way handshake syn sequence number retransmission sliding receive window flow control congestion control slow start fast retransmit head-of-line blocking alternating bit mathis webrtc peer to peer nat stun turn ice signalling server hole punching http quic ftp smtp imap",
        websocket::WebSocket => "long polling server-sent events sse push upgrade handshake round trip cursor",
        chat::Chat => "real room websocket messaging redis pub/sub idempotent acknowledgement at least once at most once exactly once send queue message id offset",
        #[cfg(any(feature = "all-labs", not(feature = "first-labs")))]
        login::Login => "login password authentication authorization code flow authorization server jwt json web token signed bearer access token expiry hs256 hmac single sign-on sso audience pkce csrf state public client confidential client access control list acl permissions openid connect",
    ],
}

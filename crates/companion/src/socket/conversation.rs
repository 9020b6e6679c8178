//! One WebSocket: read message by message, pinged regularly, and closed with a code that says why.

use std::borrow::Cow;
use std::io;
use std::time::Duration;

use bytes::Bytes;
use futures_util::{SinkExt, StreamExt};
use hyper::upgrade::{Parts, Upgraded};
use hyper_util::rt::TokioIo;
use socket2::SockRef;
use tokio::io::{AsyncReadExt, AsyncWriteExt};
use tokio::time::{Instant, Interval, MissedTickBehavior, interval_at, timeout};
use tokio_tungstenite::WebSocketStream;
use tokio_tungstenite::tungstenite::error::{CapacityError, ProtocolError};
use tokio_tungstenite::tungstenite::protocol::frame::coding::CloseCode;
use tokio_tungstenite::tungstenite::protocol::{CloseFrame, Role, WebSocketConfig};
use tokio_tungstenite::tungstenite::{Error, Message, Utf8Bytes};
use tokio_util::sync::{CancellationToken, WaitForCancellationFutureOwned};

use super::limits::SocketLimits;
use crate::accept::Wire;

/// The size of the read buffer. It is small, because each of many idle connections has one.
const READ_BYTES: usize = 2 * 1024;
/// What the system buffers for one client, in addition to the server. Without this limit it would hold
/// megabytes for each slow one.
const SEND_BYTES: usize = 64 * 1024;
/// The size of the write buffer, in which the frames for one client are batched.
const WRITE_BYTES: usize = 16 * 1024;
/// The longest reason that fits into a close frame (RFC 6455, section 5.5: 125 bytes with the code).
const REASON_BYTES: usize = 123;

/// A message that was received.
#[derive(Debug, Clone, PartialEq, Eq)]
pub enum Received {
    /// A text.
    Text(Utf8Bytes),
    /// Bytes.
    Binary(Bytes),
}

/// The code and the reason of a close frame.
pub type CloseReason = (u16, Cow<'static, str>);

/// The server's end of a WebSocket.
pub struct Socket {
    stream: WebSocketStream<Wire>,
    ping_timer: Interval,
    /// Whether anything was received since the last ping.
    is_alive: bool,
    stop: std::pin::Pin<Box<WaitForCancellationFutureOwned>>,
    close_timeout: Duration,
}

impl Socket {
    /// Wraps an upgraded connection. `None` if it is not one that this server has accepted.
    pub async fn new(
        upgraded: Upgraded,
        limits: &SocketLimits,
        stop: CancellationToken,
    ) -> Option<Self> {
        let most = Some(limits.message_bytes_max);
        let config = WebSocketConfig::default()
            .read_buffer_size(READ_BYTES)
            .write_buffer_size(WRITE_BYTES)
            .max_message_size(most)
            .max_frame_size(most);
        let Parts { io, read_buf, .. } = upgraded.downcast::<TokioIo<Wire>>().ok()?;
        let wire = io.into_inner();
        if let Err(error) = SockRef::from(wire.get_ref()).set_send_buffer_size(SEND_BYTES) {
            tracing::debug!(%error, "could not limit what the system buffers for a client");
        }
        let every = limits.ping_interval;
        let mut ping_timer = interval_at(Instant::now() + every, every);
        ping_timer.set_missed_tick_behavior(MissedTickBehavior::Delay);
        let (early, role) = (read_buf.to_vec(), Role::Server);
        Some(Self {
            stream: WebSocketStream::from_partially_read(wire, early, role, Some(config)).await,
            ping_timer,
            is_alive: true,
            stop: Box::pin(stop.cancelled_owned()),
            close_timeout: limits.close_timeout,
        })
    }

    /// Receives the next message. It is cancel safe.
    ///
    /// # Errors
    ///
    /// When the connection has ended, with the reason to pass to [`close`](Self::close).
    pub async fn recv(&mut self) -> Result<Received, Option<CloseReason>> {
        loop {
            tokio::select! {
                received = self.stream.next() => {
                    let message = received.ok_or(None)?.map_err(|error| close_reason_for(&error))?;
                    self.is_alive = true;
                    match message {
                        Message::Text(text) => return Ok(Received::Text(text)),
                        Message::Binary(bytes) => return Ok(Received::Binary(bytes)),
                        // The answer repeats the client's close frame; tungstenite has it ready.
                        Message::Close(_) => return Err(Some((CloseCode::Normal.into(), "".into()))),
                        // tungstenite answers pings at the next poll.
                        _ => {}
                    }
                }
                _ = self.ping_timer.tick() => {
                    if !std::mem::take(&mut self.is_alive) {
                        return Err(Some((CloseCode::Away.into(), "no answer to a ping".into())));
                    }
                    self.stream.send(Message::Ping(Bytes::new())).await.map_err(|_| None)?;
                }
                () = &mut self.stop => {
                    return Err(Some((CloseCode::Away.into(), "the server stops".into())));
                }
            }
        }
    }

    /// Sends texts, together. `false` when the other side is gone.
    pub async fn send_texts(&mut self, texts: impl IntoIterator<Item = Utf8Bytes>) -> bool {
        for text in texts {
            if self.stream.feed(Message::Text(text)).await.is_err() {
                return false;
            }
        }
        self.stream.flush().await.is_ok()
    }

    /// Sends one message. `false` when the other side is gone.
    pub async fn send(&mut self, received: Received) -> bool {
        let message = match received {
            Received::Text(text) => Message::Text(text),
            Received::Binary(bytes) => Message::Binary(bytes),
        };
        self.stream.send(message).await.is_ok()
    }

    /// Sends the last texts and a close frame with the reason, and waits a while until the client
    /// has received it. Without a reason the client is gone. Must run to its end, or the client may
    /// never read the reason.
    pub async fn close(
        mut self,
        last: impl IntoIterator<Item = Utf8Bytes>,
        close_reason: Option<CloseReason>,
    ) {
        let Some((code, why)) = close_reason else { return };
        let reason = Utf8Bytes::from(&why[..why.floor_char_boundary(REASON_BYTES)]);
        let frame = CloseFrame { code: code.into(), reason };
        tracing::debug!(code, %why, "closing a WebSocket");
        // If the client does not answer, the connection is closed all the same.
        let _ = timeout(self.close_timeout, self.close_handshake(last, frame)).await;
    }

    async fn close_handshake(
        &mut self,
        last: impl IntoIterator<Item = Utf8Bytes>,
        frame: CloseFrame,
    ) -> io::Result<()> {
        self.send_texts(last).await;
        match self.stream.close(Some(frame)).await {
            // It is closed already if the client closed first.
            Ok(()) | Err(Error::ConnectionClosed | Error::AlreadyClosed) => {}
            Err(_) => return Ok(()),
        }
        // Read all incoming data. Otherwise the system answers it with a reset, and the client never reads the close
        // frame.
        while let Some(Ok(_)) = self.stream.next().await {}
        let io = self.stream.get_mut();
        io.shutdown().await?;
        let mut rest = [0; 1024];
        while io.read(&mut rest).await? > 0 {}
        Ok(())
    }
}

/// The close reason for a read error (RFC 6455, section 7.4.1). `None` if the client is gone.
fn close_reason_for(error: &Error) -> Option<CloseReason> {
    let (code, why) = match error {
        Error::Capacity(CapacityError::MessageTooLong { max_size, .. }) => {
            (CloseCode::Size, format!("a message may have at most {max_size} bytes").into())
        }
        Error::Utf8(_) => (CloseCode::Invalid, "the text is not UTF-8".into()),
        Error::Protocol(ProtocolError::ResetWithoutClosingHandshake) => return None,
        Error::Protocol(error) => (CloseCode::Protocol, error.to_string().into()),
        _ => return None,
    };
    Some((code.into(), why))
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn faults_have_the_codes_of_the_standard() {
        let long = CapacityError::MessageTooLong { size: 9, max_size: 8 };
        assert_eq!(close_reason_for(&Error::Capacity(long)).map(|(code, _)| code), Some(1009));
        assert_eq!(close_reason_for(&Error::Utf8(String::new())).map(|(code, _)| code), Some(1007));
        let unmasked = Error::Protocol(ProtocolError::UnmaskedFrameFromClient);
        assert_eq!(close_reason_for(&unmasked).map(|(code, _)| code), Some(1002));
        assert_eq!(close_reason_for(&Error::ConnectionClosed), None);
    }
}

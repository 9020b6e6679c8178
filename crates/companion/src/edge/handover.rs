//! A request that the relay has sent and cannot finish. The general path continues it on the same connection,
//! so that the origin is not asked twice.

use std::io;
use std::pin::Pin;
use std::task::{Context, Poll};

use tokio::io::{AsyncRead, AsyncWrite, ReadBuf};
use tokio::sync::OwnedSemaphorePermit;

use super::origin::Failure;
use super::socket::Socket;

/// The state of that request.
pub struct Handover {
    /// Its connection with the first bytes of the response, and its permit for the origin.
    pub sent: Result<(Socket, OwnedSemaphorePermit), Failure>,
    /// When it was sent.
    pub requested_ms: i64,
    /// The number of purges before it was sent.
    pub purges: u64,
}

/// The connection as hyper sees it. hyper's copy of the request is discarded, and the response follows it.
pub struct Replay {
    socket: Socket,
    has_request: bool,
}

impl From<Socket> for Replay {
    fn from(socket: Socket) -> Self {
        Self { socket, has_request: false }
    }
}

impl AsyncRead for Replay {
    fn poll_read(
        self: Pin<&mut Self>,
        context: &mut Context<'_>,
        buffer: &mut ReadBuf<'_>,
    ) -> Poll<io::Result<()>> {
        let Self { socket: Socket { stream, read }, has_request } = self.get_mut();
        if !*has_request {
            // The same task writes the request, and wakes itself then.
            return Poll::Pending;
        }
        if read.is_empty() {
            return Pin::new(stream).poll_read(context, buffer);
        }
        buffer.put_slice(read.drain(..buffer.remaining().min(read.len())).as_slice());
        Poll::Ready(Ok(()))
    }
}

impl AsyncWrite for Replay {
    fn poll_write(
        mut self: Pin<&mut Self>,
        context: &mut Context<'_>,
        bytes: &[u8],
    ) -> Poll<io::Result<usize>> {
        self.has_request = true;
        context.waker().wake_by_ref();
        Poll::Ready(Ok(bytes.len()))
    }

    fn poll_flush(self: Pin<&mut Self>, _: &mut Context<'_>) -> Poll<io::Result<()>> {
        Poll::Ready(Ok(()))
    }

    fn poll_shutdown(mut self: Pin<&mut Self>, context: &mut Context<'_>) -> Poll<io::Result<()>> {
        Pin::new(&mut self.socket.stream).poll_shutdown(context)
    }
}

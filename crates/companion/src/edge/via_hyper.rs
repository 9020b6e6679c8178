//! Hands a connection to hyper for one request. The connection returns once the request is read to
//! its end and the answer is written.

use std::convert::Infallible;
use std::future::poll_fn;
use std::io::{self, IoSlice};
use std::pin::{Pin, pin};
use std::sync::Arc;
use std::sync::atomic::{AtomicU64, Ordering::SeqCst};
use std::task::{Context, Poll, ready};

use axum::http::{HeaderValue, Request, StatusCode, Version, header};
use bytes::{Buf, Bytes, BytesMut};
use http_body::{Frame, SizeHint};
use hyper::body::Incoming;
use hyper::service::service_fn;
use hyper_util::rt::TokioIo;
use tokio::io::{AsyncRead, AsyncReadExt, AsyncWrite, ReadBuf};
use tokio::time::{Instant, timeout};

use super::connection::{Connection, READ_BYTES};
use super::forwarding::Forwarding;
use super::interim::InterimQueue;
use super::origin::Failure;
use super::upload::Upload;
use super::{Body, Edge};
use crate::accept;
use crate::slots::Slot;

/// Lets hyper answer the request whose head has so many bytes. Returns the connection if it stays open.
pub async fn serve(
    edge: &Edge,
    connection: Connection,
    head_bytes: usize,
) -> hyper::Result<Option<Connection>> {
    let Connection { peer, end, .. } = connection;
    let pinned = &connection.pinned.clone();
    let slot = &Arc::clone(&connection.slot);
    let (stages, interim_queue) = (Arc::<Stages>::default(), InterimQueue::default());
    let wire = HyperIo {
        connection,
        head_bytes,
        stages: Arc::clone(&stages),
        interim_queue: interim_queue.clone(),
    };
    let service = service_fn(|request: Request<Incoming>| {
        let turn =
            Turn { stages: Arc::clone(&stages), number: stages.begin(), slot: Arc::clone(slot) };
        // Clients of HTTP/1.0 know no interim responses (RFC 9110 §15.2).
        let interim = (request.version() == Version::HTTP_11).then(|| interim_queue.open());
        let request = request.map(|body| Upload::new(body, edge.0.upload_bytes_max, turn.clone()));
        async move {
            let mut response = edge
                .answer(
                    request,
                    Some((peer, slot)),
                    pinned,
                    interim.as_ref(),
                    &mut Forwarding::default(),
                    None,
                )
                .await
                .response;
            if let Some(interim) = interim {
                interim.close().await;
            }
            if response.status() == StatusCode::SWITCHING_PROTOCOLS {
                // All that follows is read as one request without an end.
                turn.stages.begin();
            } else if end <= Instant::now()
                || slot.is_closing()
                || response.status() == StatusCode::PAYLOAD_TOO_LARGE
            {
                response
                    .headers_mut()
                    .insert(header::CONNECTION, HeaderValue::from_static("close"));
            }
            Ok::<_, Infallible>(response.map(|body| ResponseBody { body, turn }))
        }
    });
    let limits = &edge.0.limits;
    let mut serving =
        accept::http(limits).serve_connection(TokioIo::new(wire), service).with_upgrades();
    let is_open = poll_fn(|context| {
        // Twice, because hyper may have yielded just before it closes the connection.
        for _ in 0..2 {
            if Pin::new(&mut serving).poll(context)?.is_ready() {
                return Poll::Ready(hyper::Result::Ok(false));
            }
            if !stages.is_latest(&stages.read) || !stages.is_latest(&stages.written) {
                return Poll::Pending;
            }
        }
        Poll::Ready(Ok(true))
    });
    let is_open = tokio::select! {
        biased;
        is_open = is_open => is_open,
        () = edge.0.open.stop.cancelled() => {
            Pin::new(&mut serving).graceful_shutdown();
            timeout(limits.drain_timeout, &mut serving).await.unwrap_or(Ok(()))?;
            Ok(false)
        }
    };
    let Some(parts) = serving.into_parts() else { return is_open.map(|_| None) };
    let mut connection = parts.io.into_inner().connection;
    if !matches!(is_open, Ok(true)) {
        if stages.is_latest(&stages.written) && !stages.is_latest(&stages.read) {
            let linger = timeout(limits.write_timeout, connection.linger());
            edge.0.open.stop.run_until_cancelled(linger).await;
        }
        return is_open.map(|_| None);
    }
    if !parts.read_buf.is_empty() {
        let later = std::mem::replace(&mut connection.unread, BytesMut::from(parts.read_buf));
        connection.unread.extend_from_slice(&later);
    }
    Ok(Some(connection))
}

/// For each stage, the number of the latest request that has reached it. There is more than one request
/// where hyper finds the next one behind a body.
#[derive(Debug, Default)]
struct Stages {
    begun: AtomicU64,
    read: AtomicU64,
    answered: AtomicU64,
    written: AtomicU64,
}

impl Stages {
    /// Counts a further request, and returns its number.
    fn begin(&self) -> u64 {
        self.begun.fetch_add(1, SeqCst) + 1
    }

    fn is_latest(&self, stage: &AtomicU64) -> bool {
        stage.load(SeqCst) == self.begun.load(SeqCst).max(1)
    }
}

/// One request of a connection.
#[derive(Debug, Clone)]
pub struct Turn {
    stages: Arc<Stages>,
    number: u64,
    /// The connection's slot.
    pub slot: Arc<Slot>,
}

impl Turn {
    /// Its body has been read to the end.
    pub fn end_reading(&self) {
        self.stages.read.fetch_max(self.number, SeqCst);
    }
}

/// The body of an answer. hyper drops it when all of it is in the buffer.
struct ResponseBody {
    body: Body,
    turn: Turn,
}

impl http_body::Body for ResponseBody {
    type Data = Bytes;
    type Error = io::Error;

    fn poll_frame(
        mut self: Pin<&mut Self>,
        context: &mut Context<'_>,
    ) -> Poll<Option<io::Result<Frame<Bytes>>>> {
        let polled = Pin::new(&mut self.body).poll_frame(context);
        let frame = ready!(self.turn.slot.poll_wait(context, polled));
        Poll::Ready(frame.unwrap_or_else(|| Some(Err(Failure::Shed.into()))))
            .map_err(io::Error::other)
    }

    fn is_end_stream(&self) -> bool {
        self.body.is_end_stream()
    }

    fn size_hint(&self) -> SizeHint {
        self.body.size_hint()
    }
}

impl Drop for ResponseBody {
    fn drop(&mut self) {
        self.turn.stages.answered.fetch_max(self.turn.number, SeqCst);
    }
}

/// The connection as hyper sees it: nothing follows the request.
struct HyperIo {
    connection: Connection,
    /// What is left of the head. It is handed over alone, so that the next head stays here.
    head_bytes: usize,
    stages: Arc<Stages>,
    interim_queue: InterimQueue,
}

impl AsyncRead for HyperIo {
    fn poll_read(
        self: Pin<&mut Self>,
        context: &mut Context<'_>,
        buffer: &mut ReadBuf<'_>,
    ) -> Poll<io::Result<()>> {
        let Self { connection: Connection { wire, unread, .. }, head_bytes, stages, .. } =
            self.get_mut();
        if stages.is_latest(&stages.read) {
            // hyper still learns when the client leaves.
            if unread.is_empty() {
                unread.reserve(READ_BYTES);
                if ready!(pin!(wire.read_buf(unread)).poll(context))? == 0 {
                    return Poll::Ready(Ok(()));
                }
            }
            return Poll::Pending;
        }
        if unread.is_empty() {
            return wire.as_mut().poll_read(context, buffer);
        }
        let length =
            buffer.remaining().min(if *head_bytes > 0 { *head_bytes } else { unread.len() });
        buffer.put_slice(&unread[..length]);
        unread.advance(length);
        *head_bytes = head_bytes.saturating_sub(length);
        Poll::Ready(Ok(()))
    }
}

impl AsyncWrite for HyperIo {
    fn poll_write(
        mut self: Pin<&mut Self>,
        context: &mut Context<'_>,
        bytes: &[u8],
    ) -> Poll<io::Result<usize>> {
        self.connection.wire.as_mut().poll_write(context, bytes)
    }

    fn poll_write_vectored(
        mut self: Pin<&mut Self>,
        context: &mut Context<'_>,
        bytes: &[IoSlice<'_>],
    ) -> Poll<io::Result<usize>> {
        self.connection.wire.as_mut().poll_write_vectored(context, bytes)
    }

    fn is_write_vectored(&self) -> bool {
        self.connection.wire.is_write_vectored()
    }

    /// hyper calls this only once it has written all that it has.
    fn poll_flush(self: Pin<&mut Self>, context: &mut Context<'_>) -> Poll<io::Result<()>> {
        let Self { connection, stages, interim_queue, .. } = self.get_mut();
        ready!(interim_queue.poll_write(&mut connection.wire, context))?;
        stages.written.store(stages.answered.load(SeqCst), SeqCst);
        connection.wire.as_mut().poll_flush(context)
    }

    fn poll_shutdown(mut self: Pin<&mut Self>, context: &mut Context<'_>) -> Poll<io::Result<()>> {
        self.connection.wire.as_mut().poll_shutdown(context)
    }
}

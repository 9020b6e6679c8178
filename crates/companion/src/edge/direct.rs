//! A GET without a body, answered without lending the connection to hyper. Setting hyper up for one request
//! costs more than passing a small response on.

use std::future::poll_fn;
use std::io::{self, Write as _};
use std::pin::pin;
use std::sync::Arc;
use std::task::Poll;
use std::time::SystemTime;

use axum::http::{HeaderMap, HeaderName, HeaderValue, Request, StatusCode, header};
use bytes::Buf;
use futures_util::FutureExt;
use http_body::Body as _;
use http_body_util::BodyExt;
use http_cache::policy::Fields;
use tokio::io::{AsyncReadExt, AsyncWriteExt};

use super::connection::{Connection, READ_BYTES};
use super::fields::{Lines, Map};
use super::forwarding::Forwarding;
use super::handover::Handover;
use super::interim::InterimQueue;
use super::origin::Failure;
use super::upload::Upload;
use super::{Body, Edge};

/// The number of fields that the edge adds to a request.
const ADDED_FIELDS: usize = 6;

/// The request, if it is an HTTP/1.1 GET without a body. hyper handles all others.
pub fn request(head: &httparse::Request<'_, '_>) -> Option<Request<Upload>> {
    if (head.method, head.version) != (Some("GET"), Some(1)) {
        return None;
    }
    wants_close(&Lines(head.headers))?;
    let mut request = Request::new(Upload::default());
    *request.uri_mut() = head.path?.parse().ok()?;
    *request.headers_mut() = HeaderMap::with_capacity(head.headers.len() + ADDED_FIELDS);
    for line in &*head.headers {
        let name = HeaderName::from_bytes(line.name.as_bytes()).ok()?;
        match name.as_str() {
            "content-length" | "expect" | "transfer-encoding" | "upgrade" => return None,
            _ => request.headers_mut().append(name, HeaderValue::from_bytes(line.value).ok()?),
        };
    }
    Some(request)
}

/// Whether a message ends its connection; none where `Connection` says more than `close` or `keep-alive`.
pub fn wants_close(message: &impl Fields) -> Option<bool> {
    message.lines("connection").try_fold(false, |wants_close, line| {
        let is_close = line.eq_ignore_ascii_case(b"close");
        (is_close || line.eq_ignore_ascii_case(b"keep-alive")).then_some(wants_close || is_close)
    })
}

/// Appends the first line of a response.
pub fn write_status(out: &mut Vec<u8>, status: StatusCode) {
    for part in
        ["HTTP/1.1 ", status.as_str(), " ", status.canonical_reason().unwrap_or_default(), "\r\n"]
    {
        out.extend_from_slice(part.as_bytes());
    }
}

/// Appends a header field.
pub fn write_field(out: &mut Vec<u8>, name: &str, value: &[u8]) {
    out.extend_from_slice(name.as_bytes());
    out.extend_from_slice(b": ");
    out.extend_from_slice(value);
    out.extend_from_slice(b"\r\n");
}

/// Appends `Date`, for a response that came without one (RFC 9110 §6.6.1).
pub fn write_date(out: &mut Vec<u8>) {
    write_field(out, "date", httpdate::fmt_http_date(SystemTime::now()).as_bytes());
}

/// The state that the requests of one connection reuse.
#[derive(Default)]
pub struct Direct {
    interim_queue: InterimQueue,
    forwarding: Forwarding,
    /// Bytes to write before the next part of the body.
    out: Vec<u8>,
}

impl Direct {
    /// Answers a request, and says whether the connection stays open.
    pub async fn serve(
        &mut self,
        edge: &Edge,
        connection: &mut Connection,
        request: Request<Upload>,
        handover: Option<Box<Handover>>,
    ) -> io::Result<bool> {
        let wants_close = wants_close(&Map(request.headers())) != Some(false);
        let interim = self.interim_queue.open();
        let (head, body) = {
            let (slot, pinned) = (Arc::clone(&connection.slot), connection.pinned.clone());
            let answer = pin!(edge.answer(
                request,
                Some((connection.peer, &slot)),
                &pinned,
                Some(&interim),
                &mut self.forwarding,
                handover
            ));
            watch_client(connection, Some(&self.interim_queue), answer).await?.response.into_parts()
        };
        watch_client(connection, Some(&self.interim_queue), pin!(interim.close())).await?;
        let is_last = wants_close || connection.is_ending() || edge.0.open.tasks.is_closed();
        self.write_head(head.status, &head.headers);
        if is_last {
            self.out.extend_from_slice(b"connection: close\r\n");
        }
        if matches!(head.status, StatusCode::NO_CONTENT | StatusCode::NOT_MODIFIED) {
            self.out.extend_from_slice(b"\r\n");
        } else {
            self.send_body(connection, body).await?;
        }
        self.send(connection, &[]).await?;
        Ok(!is_last)
    }

    /// Writes the status and all fields but the length, which the body itself knows.
    fn write_head(&mut self, status: StatusCode, headers: &HeaderMap) {
        write_status(&mut self.out, status);
        for (name, value) in headers.iter().filter(|(name, _)| *name != header::CONTENT_LENGTH) {
            write_field(&mut self.out, name.as_str(), value.as_bytes());
        }
        if !headers.contains_key(header::DATE) {
            write_date(&mut self.out);
        }
    }

    /// Ends the head, and sends the body as it comes. A body that breaks off ends the connection.
    async fn send_body(&mut self, connection: &mut Connection, mut body: Body) -> io::Result<()> {
        let length = body.size_hint().exact();
        match length {
            Some(length) => write!(self.out, "content-length: {length}\r\n\r\n")?,
            None => self.out.extend_from_slice(b"transfer-encoding: chunked\r\n\r\n"),
        }
        while !body.is_end_stream() {
            let ready = body.frame().now_or_never();
            if matches!(ready, None | Some(Some(Err(_)))) {
                self.send(connection, &[]).await?;
            }
            let frame = match ready {
                Some(frame) => frame,
                None => await_body(connection, body.frame()).await?,
            };
            let Some(frame) = frame else { break };
            let part = frame.map_err(io::Error::other)?.into_data().unwrap_or_default();
            if length.is_some() {
                self.send(connection, &part).await?;
            } else if !part.is_empty() {
                write!(self.out, "{:X}\r\n", part.len())?;
                self.send(connection, &part).await?;
                self.out.extend_from_slice(b"\r\n");
            }
        }
        if length.is_none() {
            self.out.extend_from_slice(b"0\r\n\r\n");
        }
        Ok(())
    }

    async fn send(&mut self, connection: &mut Connection, part: &[u8]) -> io::Result<()> {
        connection.wire.write_all_buf(&mut Buf::chain(&self.out[..], part)).await?;
        self.out.clear();
        Ok(())
    }
}

/// Waits for the next part of a body. Fails if the client leaves, or the connection's slot is needed.
pub async fn await_body<T>(
    connection: &mut Connection,
    part: impl Future<Output = T> + Unpin,
) -> io::Result<T> {
    let slot = Arc::clone(&connection.slot);
    watch_client(connection, None, slot.wait(part))
        .await?
        .ok_or_else(|| io::Error::other(Failure::Shed))
}

/// Waits for `work`. Meanwhile it sends interim responses, and fails if the client leaves.
pub fn watch_client<T>(
    Connection { wire, unread, .. }: &mut Connection,
    interim_queue: Option<&InterimQueue>,
    mut work: impl Future<Output = T> + Unpin,
) -> impl Future<Output = io::Result<T>> {
    poll_fn(move |context| {
        if let Poll::Ready(result) = work.poll_unpin(context) {
            return Poll::Ready(Ok(result));
        }
        if let Some(interim_queue) = interim_queue {
            let _ = interim_queue.poll_write(wire, context)?;
        }
        // A client that has sent its next request is not read further.
        if unread.is_empty() {
            unread.reserve(READ_BYTES);
            if pin!(wire.read_buf(unread)).poll(context)? == Poll::Ready(0) {
                return Poll::Ready(Err(io::ErrorKind::UnexpectedEof.into()));
            }
        }
        Poll::Pending
    })
}

//! The sources of a response's body.

use std::pin::Pin;
use std::task::{Context, Poll};
use std::time::Duration;

use axum::BoxError;
use bytes::Bytes;
use http_body::{Body as HttpBody, Frame, SizeHint};
use http_body_util::BodyExt;
use hyper::body::Incoming;
use tokio::time::{Sleep, sleep, timeout};

use super::fill::Reader;
use super::pool::Counted;
use super::upstream::Lease;

/// How much of a body is read before the client gets any, so that another origin can still be asked.
const AHEAD_BYTES: usize = 256 * 1024;
/// The time limit of that read-ahead, if the body has a length.
const AHEAD_TIME: Duration = Duration::from_secs(1);
/// The time limit if the body has no length, because it may be a stream of events.
const AHEAD_STREAM_TIME: Duration = Duration::from_millis(100);

/// The body of an answer.
#[derive(Debug)]
pub enum Body {
    /// A complete body in memory.
    Whole(Bytes),
    /// A body that is still arriving, and that other clients read too.
    Shared(Reader),
    /// For this client alone, as it comes from the origin.
    Passing(Awaited),
}

impl Default for Body {
    fn default() -> Self {
        Self::Whole(Bytes::new())
    }
}

impl HttpBody for Body {
    type Data = Bytes;
    type Error = BoxError;

    fn poll_frame(
        self: Pin<&mut Self>,
        context: &mut Context<'_>,
    ) -> Poll<Option<Result<Frame<Bytes>, BoxError>>> {
        match self.get_mut() {
            Self::Whole(bytes) if bytes.is_empty() => Poll::Ready(None),
            Self::Whole(bytes) => Poll::Ready(Some(Ok(Frame::data(std::mem::take(bytes))))),
            Self::Shared(reader) => Pin::new(reader).poll_frame(context),
            Self::Passing(body) => Pin::new(body).poll_frame(context),
        }
    }

    fn is_end_stream(&self) -> bool {
        match self {
            Self::Whole(bytes) => bytes.is_empty(),
            Self::Shared(reader) => reader.is_end_stream(),
            Self::Passing(body) => body.is_end_stream(),
        }
    }

    fn size_hint(&self) -> SizeHint {
        match self {
            Self::Whole(bytes) => SizeHint::with_exact(bytes.len() as u64),
            Self::Shared(reader) => reader.size_hint(),
            Self::Passing(body) => body.size_hint(),
        }
    }
}

/// A body from the origin, with a read timeout.
#[derive(Debug)]
pub struct Awaited {
    body: Incoming,
    read_timeout: Duration,
    /// The read timeout's timer, which runs while no data arrives.
    end: Option<Pin<Box<Sleep>>>,
    /// Holds the request's permit and connection until the body is dropped.
    _lease: Lease,
    /// What was read ahead.
    ahead: Vec<u8>,
    /// What came after that, if the data ended there: trailers, or nothing.
    rest: Option<Box<Option<Frame<Bytes>>>>,
    /// Counts the request as open at its origin, if there are several origins.
    pub(super) counted: Option<Counted>,
}

impl Awaited {
    /// Waits for each part at most for `read_timeout`, and holds `lease` meanwhile.
    pub(super) fn new(body: Incoming, read_timeout: Duration, lease: Lease) -> Self {
        Self {
            body,
            read_timeout,
            end: None,
            _lease: lease,
            ahead: Vec::new(),
            rest: None,
            counted: None,
        }
    }

    /// Reads the start of the body and keeps it. Fails if the body breaks off there.
    pub(super) async fn read_ahead(&mut self) -> Result<(), hyper::Error> {
        let time = self.body.size_hint().exact().map_or(AHEAD_STREAM_TIME, |_| AHEAD_TIME);
        let read = async {
            while self.ahead.len() < AHEAD_BYTES
                && self.rest.is_none()
                && !self.body.is_end_stream()
            {
                match self.body.frame().await.transpose()?.map(Frame::into_data) {
                    Some(Ok(part)) => self.ahead.extend_from_slice(&part),
                    end => self.rest = Some(Box::new(end.and_then(Result::err))),
                }
            }
            Ok(())
        };
        timeout(time, read).await.unwrap_or(Ok(()))
    }
}

impl HttpBody for Awaited {
    type Data = Bytes;
    type Error = BoxError;

    fn poll_frame(
        mut self: Pin<&mut Self>,
        context: &mut Context<'_>,
    ) -> Poll<Option<Result<Frame<Bytes>, BoxError>>> {
        if !self.ahead.is_empty() {
            return Poll::Ready(Some(Ok(Frame::data(std::mem::take(&mut self.ahead).into()))));
        }
        if let Some(rest) = &mut self.rest {
            return Poll::Ready(rest.take().map(Ok));
        }
        if let Poll::Ready(frame) = Pin::new(&mut self.body).poll_frame(context) {
            self.end = None;
            return Poll::Ready(frame.map(|frame| frame.map_err(Into::into)));
        }
        let read_timeout = self.read_timeout;
        let end = self.end.get_or_insert_with(|| Box::pin(sleep(read_timeout)));
        match end.as_mut().poll(context) {
            Poll::Ready(()) => Poll::Ready(Some(Err("the origin stopped in the middle".into()))),
            Poll::Pending => Poll::Pending,
        }
    }

    fn is_end_stream(&self) -> bool {
        self.ahead.is_empty() && self.body.is_end_stream()
    }

    fn size_hint(&self) -> SizeHint {
        let length = self.body.size_hint().exact().map(|left| left + self.ahead.len() as u64);
        length.map_or_else(SizeHint::default, SizeHint::with_exact)
    }
}

//! The fast path for a GET at an address whose responses cannot be stored. Like a hit, it builds no map of
//! fields, and runs in the client's task alone.
//!
//! It passes on only a response with a plain length that the policy refuses to store. Any other goes to the
//! general path by a [`Handover`], and so does every failure. With several origins it is not used.

use std::io::{self, Write as _};
use std::mem::MaybeUninit;
use std::net::IpAddr;
use std::pin::{Pin, pin};
use std::str::from_utf8;
use std::sync::Arc;
use std::time::Duration;

use axum::http::{Request, StatusCode};
use http_cache::policy::passing::is_for_one_connection;
use http_cache::policy::{self, CacheStatus, Fields, Forwarded};
use httparse::Status;
use tokio::io::AsyncWriteExt;
use tokio::time::{Instant, Sleep, sleep};

use super::connection::{Connection, FIELDS_MAX};
use super::direct::{self, await_body, watch_client, write_date, write_field, write_status};
use super::fields::Lines;
use super::forwarding::{self, Forwarding};
use super::handover::Handover;
use super::origin::{Failure, METHOD_OVERRIDES};
use super::upload::Upload;
use super::{Edge, Outcome};

/// Fields of a request that need the general path.
const GENERAL_PATH_FIELDS: [&str; 8] = [
    "cdn-loop",
    "content-length",
    "expect",
    "if-match",
    "if-unmodified-since",
    "range",
    "transfer-encoding",
    "upgrade",
];
/// Fields of a response that need it.
const REWRITTEN: [&str; 5] =
    ["cache-status", "content-location", "location", "refresh", "transfer-encoding"];
/// The time before the end of an address's private mark from which the general path takes over, and renews it.
const RENEWAL_MS: i64 = 60_000;

/// The length of a response's body, if the relay can pass the response on.
pub fn body_length(status: u16, response: &impl Fields) -> Option<u64> {
    let mut lengths = response.lines("content-length");
    let length = lengths.next();
    if lengths.next().is_some() || REWRITTEN.iter().any(|name| response.first(name).is_some()) {
        return None;
    }
    match status {
        ..200 => None,
        204 | 304 => length.is_none_or(|length| length == b"0").then_some(0),
        _ => {
            from_utf8(length.filter(|text| text.iter().all(u8::is_ascii_digit))?).ok()?.parse().ok()
        }
    }
}

/// The result of a relayed request.
pub enum Relayed {
    /// The client has its answer, and its connection stays open or not.
    Done { is_open: bool },
    /// The general path has to finish this request.
    Unfinished(Box<Request<Upload>>, Box<Handover>),
}

/// The progress of a response whose head is passed on.
struct Passing {
    /// The bytes of the body that are still to come.
    left: u64,
    /// Whether the origin keeps its connection open.
    is_reusable: bool,
}

/// The state that the requests of one connection reuse.
pub struct Relay {
    forwarding: Forwarding,
    /// The head of the client's request.
    head: Vec<u8>,
    /// The request for the origin, and then the answer for the client.
    out: Vec<u8>,
    wants_close: bool,
    /// The timer of the origin's timeout. Moving a timer costs less than starting one.
    deadline: Pin<Box<Sleep>>,
}

impl Relay {
    /// One for a new connection.
    pub fn new() -> Self {
        Self {
            forwarding: Forwarding::default(),
            head: Vec::new(),
            out: Vec::new(),
            wants_close: false,
            deadline: Box::pin(sleep(Duration::ZERO)),
        }
    }

    /// Writes the request for the origin, if the relay takes this one. `head` has its bytes.
    pub fn prepare(
        &mut self,
        edge: &Edge,
        request: &httparse::Request<'_, '_>,
        head: &[u8],
        peer: IpAddr,
    ) -> Option<()> {
        let (inner, fields, path) = (&edge.0, Lines(request.headers), request.path?);
        let is_plain = inner.pool.is_none()
            && !inner.reporter.has_listeners()
            && (request.method, request.version) == (Some("GET"), Some(1))
            && fields.lines("host").count() == 1
            && GENERAL_PATH_FIELDS
                .iter()
                .chain(&METHOD_OVERRIDES)
                .all(|name| fields.first(name).is_none())
            && !edge.directives(&fields).only_if_cached;
        let site = is_plain.then(|| edge.site(&fields, inner.proxies.trusts(peer)))??;
        if !inner.store.is_relayed(&site, path, inner.clock.now_ms() + RENEWAL_MS) {
            return None;
        }
        self.wants_close = direct::wants_close(&fields)?;
        let out = &mut self.out;
        out.clear();
        for part in ["GET ", path, " HTTP/1.1\r\n"] {
            out.extend_from_slice(part.as_bytes());
        }
        let kept = Some(forwarding::split(&site).1)
            .filter(|host| inner.origin.keeps_host && !host.is_empty());
        write_field(
            out,
            "host",
            kept.map_or(inner.origin.upstreams[0].host.as_bytes(), str::as_bytes),
        );
        copy_fields(out, &fields, |name| name == "host" || inner.passed.replaces(name));
        let forwarded = self.forwarding.fields(&site, inner.proxies.route(peer, &fields));
        for (name, value) in forwarded.iter().chain(&inner.origin.signature) {
            write_field(out, name.as_str(), value.as_bytes());
        }
        out.extend_from_slice(b"\r\n");
        head.clone_into(&mut self.head);
        Some(())
    }

    /// Sends the prepared request, and passes its response on. A client that leaves ends the exchange.
    pub async fn serve(&mut self, edge: &Edge, client: &mut Connection) -> io::Result<Relayed> {
        let (upstream, read_timeout) = (&edge.0.origin.upstreams[0], edge.0.origin.patience);
        let (requested_ms, purges) = (edge.0.clock.now_ms(), edge.0.fetches.purges());
        edge.0.reporter.metrics().fetches.inc();
        let exchange = async {
            let permit = upstream.place().await?;
            let mut socket = upstream.socket().await?;
            // The handover meets a broken connection again, and resends the request.
            let _ =
                with_timeout(&mut self.deadline, read_timeout, socket.exchange(&self.out)).await?;
            Ok((socket, permit))
        };
        let slot = Arc::clone(&client.slot);
        let sent = watch_client(client, None, slot.wait(pin!(exchange))).await?;
        let sent = sent.unwrap_or(Err(Failure::Shed));
        let passing = sent
            .as_ref()
            .ok()
            .and_then(|(socket, _)| self.answer(edge, &socket.read, requested_ms));
        let (mut socket, _permit, Passing { mut left, is_reusable }) = match (sent, passing) {
            (Ok((socket, permit)), Some(passing)) => (socket, permit, passing),
            (sent, _) => {
                let request =
                    parsed(&self.head, direct::request).ok_or(io::ErrorKind::InvalidData)?;
                return Ok(Relayed::Unfinished(
                    request.into(),
                    Handover { sent, requested_ms, purges }.into(),
                ));
            }
        };
        edge.0.reporter.metrics().answered(Outcome::Pass);
        client.wire.write_all(&self.out).await?;
        while left > 0 {
            let part = with_timeout(&mut self.deadline, read_timeout, socket.receive(left));
            await_body(client, pin!(part)).await?.map_err(io::Error::other)??;
            left -= socket.read.len() as u64;
            client.wire.write_all(&socket.read).await?;
        }
        if is_reusable {
            upstream.release(socket);
        }
        Ok(Relayed::Done { is_open: !self.wants_close })
    }

    /// Writes the start of the client's answer, if the origin's first bytes are a response for the relay.
    fn answer(&mut self, edge: &Edge, read: &[u8], requested_ms: i64) -> Option<Passing> {
        let mut lines = [MaybeUninit::uninit(); FIELDS_MAX];
        let mut response = httparse::Response::new(&mut []);
        let parser = httparse::ParserConfig::default();
        let Ok(Status::Complete(head_bytes)) =
            parser.parse_response_with_uninit_headers(&mut response, read, &mut lines)
        else {
            return None;
        };
        let (status, fields, body) =
            (response.code?, &Lines(response.headers), &read[head_bytes..]);
        let left = body_length(status, fields)?.checked_sub(body.len() as u64)?;
        let refusal = parsed(&self.head, |request| {
            let request = policy::Request {
                method: "GET",
                path: request.path?,
                fields: &Lines(request.headers),
            };
            let exchange = edge.0.clock.exchange(requested_ms);
            policy::keep(&edge.0.rules, &request, &policy::Response { status, fields }, exchange)
                .err()
        })?;
        let is_reusable = !direct::wants_close(fields)? && response.version == Some(1);
        let out = &mut self.out;
        out.clear();
        write_status(out, StatusCode::from_u16(status).ok()?);
        copy_fields(out, fields, |_| false);
        if fields.first("date").is_none() {
            write_date(out);
        }
        if self.wants_close {
            write_field(out, "connection", b"close");
        }
        let cache_status = CacheStatus {
            forwarded: Some(Forwarded::UriMiss),
            detail: Some(http_cache::reasons::refusal_word(
                refusal,
                &policy::Response { status, fields },
            )),
            ..CacheStatus::default()
        };
        write!(out, "cache-status: {}{cache_status}\r\n\r\n", edge.0.name).ok()?;
        out.extend_from_slice(body);
        Some(Passing { left, is_reusable })
    }
}

/// Writes a message's fields with their names in lower case. Its `Connection` must name no further field.
fn copy_fields(out: &mut Vec<u8>, fields: &Lines<'_>, is_dropped: impl Fn(&str) -> bool) {
    for line in fields.0.iter().filter(|line| !is_for_one_connection(line.name, &Lines(&[]))) {
        let start = out.len();
        write_field(out, line.name, line.value);
        let name = &mut out[start..start + line.name.len()];
        name.make_ascii_lowercase();
        if from_utf8(name).is_ok_and(&is_dropped) {
            out.truncate(start);
        }
    }
}

fn parsed<T>(head: &[u8], read: impl FnOnce(&httparse::Request<'_, '_>) -> Option<T>) -> Option<T> {
    let mut lines = [MaybeUninit::uninit(); FIELDS_MAX];
    let mut request = httparse::Request::new(&mut []);
    request.parse_with_uninit_headers(head, &mut lines).ok()?;
    read(&request)
}

async fn with_timeout<T>(
    deadline: &mut Pin<Box<Sleep>>,
    read_timeout: Duration,
    work: impl Future<Output = T>,
) -> Result<T, Failure> {
    deadline.as_mut().reset(Instant::now() + read_timeout);
    tokio::select! {
        biased;
        result = work => Ok(result),
        () = deadline => Err(Failure::Late),
    }
}

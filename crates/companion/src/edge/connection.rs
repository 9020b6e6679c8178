//! One client's connection. The edge reads the head of each request, and answers plain GETs itself. For
//! any other request it lends the connection to hyper, which alone decides where a body ends.

use std::io;
use std::mem::MaybeUninit;
use std::net::IpAddr;
use std::pin::pin;
use std::sync::Arc;
use std::time::Duration;

use axum::http::Request;
use bytes::{Buf, BytesMut};
use httparse::Status;
use tokio::io::{AsyncReadExt, AsyncWriteExt};
use tokio::time::{Instant, sleep, sleep_until, timeout};

use super::direct::{self, Direct};
use super::fields::Lines;
use super::login::Pinned;
use super::relay::{Relay, Relayed};
use super::stored::Stored;
use super::upload::Upload;
use super::{Edge, target, via_hyper};
use crate::accept::Wire;
use crate::slots::Slot;

/// How much is read at once, at least.
pub const READ_BYTES: usize = 4 * 1024;
/// As many fields as hyper takes.
pub const FIELDS_MAX: usize = 100;
/// The silence after which a client counts as done with a refused body.
const LINGER_SILENCE: Duration = Duration::from_secs(5);

/// A connection between two requests.
pub struct Connection {
    /// Its socket.
    pub wire: Wire,
    /// The bytes that were read and not handled yet.
    pub unread: BytesMut,
    /// The other end.
    pub peer: IpAddr,
    /// Its place among the open connections.
    pub slot: Arc<Slot>,
    /// The end of its lifetime. The next response after that is the last.
    pub end: Instant,
    /// The connection to an origin on which its client has logged in.
    pub pinned: Pinned,
}

impl Connection {
    /// Whether the current response is its last, because it is too old or its slot is needed.
    pub fn is_ending(&self) -> bool {
        self.end <= Instant::now() || self.slot.is_closing()
    }

    /// Discards the rest of a request that is answered already. Closing at once would reset the connection,
    /// and a client that is still sending would never read its answer (RFC 9112 §9.6).
    pub async fn linger(mut self) -> io::Result<()> {
        self.wire.shutdown().await?;
        let mut discarded = vec![0; 16 * READ_BYTES];
        while timeout(LINGER_SILENCE, self.wire.read(&mut discarded)).await?? > 0 {}
        Ok(())
    }
}

/// What the unread bytes begin with.
enum Next {
    /// A part of a head, or nothing.
    Partial,
    /// A head of so many bytes, which this response answers.
    Hit(usize, Arc<Stored>),
    /// A head of so many bytes, which is a GET without a body: this one, or one that the relay has taken.
    Get(usize, Option<Box<Request<Upload>>>),
    /// So many bytes for hyper, to answer or to refuse.
    Other(usize),
}

impl Edge {
    /// Serves a connection until its client leaves, a bound is met, or the program stops.
    pub(super) async fn handle_connection(
        self,
        peer: IpAddr,
        wire: Wire,
        slot: Arc<Slot>,
    ) -> io::Result<()> {
        let limits = &self.0.limits;
        let mut idle_since = Instant::now();
        let end = idle_since + limits.connection_lifetime;
        let mut connection = Connection {
            wire,
            unread: BytesMut::new(),
            peer,
            slot: Arc::clone(&slot),
            end,
            pinned: Pinned::default(),
        };
        // A child token, because all threads would contend for the lock of a shared one.
        let token = self.0.open.stop.child_token();
        let mut stop = pin!(token.cancelled());
        let mut drain_deadline = pin!(async {
            token.cancelled().await;
            sleep(limits.drain_timeout).await;
        });
        // The timer is reset only when it fires, which costs less than a timer for each request.
        let mut idle_timer = pin!(sleep_until(idle_since + limits.header_timeout));
        let (mut head, mut direct, mut relay) = (Vec::new(), Direct::default(), Relay::new());
        loop {
            let next = self.next(&connection, idle_since < end, &mut head, &mut relay);
            if !matches!(next, Next::Partial) {
                slot.set_busy();
            }
            match next {
                Next::Partial => {
                    connection.unread.reserve(READ_BYTES);
                    tokio::select! {
                        biased;
                        read = connection.wire.read_buf(&mut connection.unread) => if read? == 0 {
                            return Ok(());
                        },
                        () = &mut stop => return Ok(()),
                        () = slot.evicted() => return Ok(()),
                        () = &mut idle_timer => {
                            let deadline = idle_since + limits.header_timeout;
                            if deadline <= Instant::now() {
                                return Ok(());
                            }
                            idle_timer.as_mut().reset(deadline);
                        }
                    }
                    continue;
                }
                Next::Hit(length, stored) => {
                    connection.unread.advance(length);
                    let mut answer = Buf::chain(&head[..], &stored.body[..]);
                    tokio::select! {
                        biased;
                        sent = connection.wire.write_all_buf(&mut answer) => sent?,
                        () = &mut drain_deadline => return Ok(()),
                    }
                }
                Next::Get(length, request) => {
                    connection.unread.advance(length);
                    let serve = async {
                        let (request, handover) = match request {
                            Some(request) => (request, None),
                            None => match relay.serve(&self, &mut connection).await? {
                                Relayed::Done { is_open } => return Ok(is_open),
                                Relayed::Unfinished(request, handover) => (request, Some(handover)),
                            },
                        };
                        Box::pin(direct.serve(&self, &mut connection, *request, handover)).await
                    };
                    tokio::select! {
                        biased;
                        is_open = serve => if !is_open? {
                            return connection.wire.shutdown().await;
                        },
                        () = &mut drain_deadline => return Ok(()),
                    }
                }
                Next::Other(length) => {
                    if let Some(encoded) = target::encoded(&connection.unread) {
                        connection.unread = encoded;
                        continue;
                    }
                    match via_hyper::serve(&self, connection, length)
                        .await
                        .map_err(io::Error::other)?
                    {
                        Some(returned) => connection = returned,
                        None => return Ok(()),
                    }
                }
            }
            idle_since = Instant::now();
            slot.set_idle(idle_since);
        }
    }

    fn next(
        &self,
        connection: &Connection,
        may_keep_alive: bool,
        head: &mut Vec<u8>,
        relay: &mut Relay,
    ) -> Next {
        let Connection { unread, peer, pinned, .. } = connection;
        let most = self.0.limits.head_bytes_max;
        let mut fields = [MaybeUninit::uninit(); FIELDS_MAX];
        let mut request = httparse::Request::new(&mut []);
        match request.parse_with_uninit_headers(&unread[..most.min(unread.len())], &mut fields) {
            Ok(Status::Partial) if unread.len() < most => Next::Partial,
            Ok(Status::Complete(length)) => {
                let is_plain = may_keep_alive && !pinned.takes(&Lines(request.headers));
                let hit = is_plain.then(|| self.hit(&request, self.0.proxies.trusts(*peer), head));
                if let Some(stored) = hit.flatten() {
                    return Next::Hit(length, stored);
                }
                if is_plain && relay.prepare(self, &request, &unread[..length], *peer).is_some() {
                    connection.slot.set_page(request.path);
                    return Next::Get(length, None);
                }
                direct::request(&request)
                    .map_or(Next::Other(length), |get| Next::Get(length, Some(get.into())))
            }
            _ => Next::Other(most.min(unread.len())),
        }
    }
}

//! The connections to one origin, and the limit on its requests.

use std::pin::pin;
use std::sync::{Arc, Mutex, Once, Weak};
use std::time::{Duration, Instant};

use axum::BoxError;
use axum::http::{HeaderValue, Uri};
use hyper::client::conn::http1::{self, SendRequest};
use hyper::rt::{Read, Write};
use hyper_rustls::{HttpsConnector, HttpsConnectorBuilder};
use hyper_util::client::legacy::connect::HttpConnector;
use hyper_util::rt::TokioIo;
use tokio::sync::{OwnedSemaphorePermit, Semaphore};
use tokio::time::{sleep, timeout};
use tower::ServiceExt;

use super::handover::Replay;
use super::login::Login;
use super::origin::{Address, Failure};
use super::orphans::Orphans;
use super::socket::{Socket, Stream};
use super::upload::Upload;
use crate::limits::Limits;
use crate::slots::RETRY;
use crate::sync::lock;
use crate::tls;

/// How long an unused connection is kept, at least. Origins hang up on idle ones, mostly later.
const IDLE_TIME: Duration = Duration::from_secs(3);
/// The time between two searches for such connections.
const SWEEP_TIME: Duration = Duration::from_secs(1);

/// The connection on which a request is sent.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub enum Connect {
    /// An idle one, if there is one.
    Kept,
    /// A new one.
    Fresh,
}

/// One origin's connections. Origins share nothing, so a frozen one takes nothing from the others.
#[derive(Debug)]
pub struct Upstream {
    /// The origin's address.
    pub address: Address,
    /// The same as a value of `Host`.
    pub host: HeaderValue,
    connector: HttpsConnector<HttpConnector>,
    http: http1::Builder,
    /// How long a request may wait for a permit, and for a connection.
    wait: Duration,
    /// The permits of requests, each held until the response is complete.
    permits: Arc<Semaphore>,
    /// The requests that give up their permits for waiting ones.
    orphans: Arc<Orphans>,
    /// Unused connections with the time of their last use, the latest last.
    idle: Mutex<Vec<(SendRequest<Upload>, Instant)>>,
    /// The same for the relay.
    sockets: Mutex<Vec<(Socket, Instant)>>,
    sweeper: Once,
    refusal: Mutex<Option<&'static str>>,
}

/// A request's permit for an origin, and its connection. Both are released when this is dropped.
#[derive(Debug)]
pub struct Lease {
    /// The origin.
    pub upstream: Arc<Upstream>,
    /// The connection, unless a request is waiting on it for an answer.
    pub sender: Option<SendRequest<Upload>>,
    /// Whether the connection may carry another request.
    pub is_reusable: bool,
    /// The login that the connection is pinned to. Such a connection never joins the idle ones.
    login: Option<Login>,
    _permit: OwnedSemaphorePermit,
}

impl Drop for Lease {
    fn drop(&mut self) {
        if let Some(sender) =
            self.sender.take().filter(|sender| self.is_reusable && !sender.is_closed())
        {
            match &self.login {
                Some(login) => login.keep(&self.upstream, sender),
                None => lock(&self.upstream.idle).push((sender, Instant::now())),
            }
        }
    }
}

impl Upstream {
    /// One for each address, for at most `fetches_max` requests at once.
    pub fn all(
        addresses: &[Address],
        fetches_max: usize,
        limits: &Limits,
        orphans: &Arc<Orphans>,
    ) -> Vec<Arc<Self>> {
        let mut tcp = HttpConnector::new();
        tcp.set_nodelay(true);
        tcp.enforce_http(false);
        tcp.set_connect_timeout(Some(limits.request_timeout));
        let connector = HttpsConnectorBuilder::new()
            .with_tls_config(tls::client_config())
            .https_or_http()
            .enable_http1()
            .wrap_connector(tcp);
        let mut http = http1::Builder::new();
        http.max_buf_size(limits.head_bytes_max.max(64 * 1024));
        let one = |address: &Address| Self {
            address: address.clone(),
            host: address.host(),
            connector: connector.clone(),
            http: http.clone(),
            wait: limits.request_timeout,
            permits: Arc::new(Semaphore::new(fetches_max)),
            orphans: Arc::clone(orphans),
            idle: Mutex::default(),
            sockets: Mutex::default(),
            sweeper: Once::new(),
            refusal: Mutex::default(),
        };
        addresses.iter().map(one).map(Arc::new).collect()
    }

    /// Whether a further request would have to wait.
    pub fn is_full(&self) -> bool {
        self.permits.available_permits() == 0
    }

    /// Waits for a permit, or fails with [`Failure::Busy`].
    pub async fn place(&self) -> Result<OwnedSemaphorePermit, Failure> {
        if let Ok(permit) = Arc::clone(&self.permits).try_acquire_owned() {
            return Ok(permit);
        }
        let waiter = self.orphans.waiter();
        let acquire = async {
            let mut permit = pin!(Arc::clone(&self.permits).acquire_owned());
            loop {
                waiter.evict_one();
                if let Ok(permit) = timeout(RETRY, &mut permit).await {
                    return permit;
                }
            }
        };
        // Boxed, because every request would otherwise carry the room for this wait.
        let permit = Box::pin(timeout(self.wait, acquire)).await;
        permit.ok().and_then(Result::ok).ok_or(Failure::Busy)
    }

    /// Waits for a permit and a connection. A login gets its pinned connection or a new one. Nothing is sent yet.
    ///
    /// # Errors
    ///
    /// [`Failure::Busy`] or [`Failure::Unreachable`].
    pub async fn lease(
        self: &Arc<Self>,
        connect: Connect,
        login: Option<&Login>,
    ) -> Result<Lease, Failure> {
        let permit = self.place().await?;
        let kept = match (login, connect) {
            (Some(login), _) => Box::pin(self.take_pinned(login)).await,
            (None, Connect::Kept) => self.take_idle(),
            (None, Connect::Fresh) => None,
        };
        let sender = match kept {
            Some(sender) => sender,
            None => self.connect().await?,
        };
        Ok(Lease {
            upstream: Arc::clone(self),
            sender: Some(sender),
            is_reusable: true,
            login: login.cloned(),
            _permit: permit,
        })
    }

    /// Gives hyper a connection of the relay, for the response that has begun on it.
    pub async fn adopt(
        self: &Arc<Self>,
        socket: Socket,
        permit: OwnedSemaphorePermit,
    ) -> Result<Lease, Failure> {
        let sender = Some(self.handshake(TokioIo::new(Replay::from(socket))).await?);
        Ok(Lease {
            upstream: Arc::clone(self),
            sender,
            is_reusable: false,
            login: None,
            _permit: permit,
        })
    }

    /// A connection for the relay: an idle one, if there is one.
    pub async fn socket(self: &Arc<Self>) -> Result<Socket, Failure> {
        let pop = || lock(&self.sockets).pop();
        while let Some((mut socket, _)) = pop() {
            if socket.is_silent() {
                return Ok(socket);
            }
        }
        Ok(Box::pin(self.open()).await?.into())
    }

    /// Keeps a connection of the relay for its next request.
    pub fn release(&self, socket: Socket) {
        lock(&self.sockets).push((socket, Instant::now()));
    }

    /// Opens a connection. hyper closes it when a request or an incomplete answer is dropped.
    ///
    /// # Errors
    ///
    /// [`Failure::Unreachable`].
    pub async fn connect(self: &Arc<Self>) -> Result<SendRequest<Upload>, Failure> {
        // Boxed, because every request would otherwise carry the room for a handshake.
        Box::pin(async { self.handshake(self.open().await?).await }).await
    }

    async fn handshake(
        &self,
        stream: impl Read + Write + Send + Unpin + 'static,
    ) -> Result<SendRequest<Upload>, Failure> {
        let (sender, connection) =
            self.http.handshake(stream).await.map_err(|_| Failure::Unreachable)?;
        tokio::spawn(connection.with_upgrades());
        Ok(sender)
    }

    async fn open(self: &Arc<Self>) -> Result<Stream, Failure> {
        self.sweeper.call_once(|| drop(tokio::spawn(sweep(Arc::downgrade(self)))));
        let connected = async {
            let uri: Uri = self.address.to_string().parse()?;
            timeout(self.wait, self.connector.clone().oneshot(uri)).await?
        };
        let result: Result<Stream, BoxError> = connected.await;
        let refusal = result.as_ref().err().and_then(|error| tls::refusal(&**error));
        let former = std::mem::replace(&mut *lock(&self.refusal), refusal);
        if let Some(why) = refusal.filter(|_| refusal != former) {
            tracing::warn!(origin = %self.address, "{why}");
        }
        result.map_err(|error| {
            tracing::debug!(%error, origin = %self.address, "the origin cannot be reached");
            Failure::Unreachable
        })
    }

    /// Why the latest connection failed, if it was the TLS handshake.
    pub(super) fn refusal(&self) -> Option<&'static str> {
        *lock(&self.refusal)
    }

    /// The connection of a login, once its last exchange is complete.
    async fn take_pinned(self: &Arc<Self>, login: &Login) -> Option<SendRequest<Upload>> {
        let mut sender = login.take(self)?;
        timeout(self.wait, sender.ready()).await.ok()?.ok()?;
        Some(sender)
    }

    /// The latest connection that is ready: its last exchange is complete in both directions.
    fn take_idle(&self) -> Option<SendRequest<Upload>> {
        let mut idle = lock(&self.idle);
        while idle.pop_if(|(sender, _)| sender.is_closed()).is_some() {}
        let at = idle.iter().rposition(|(sender, _)| sender.is_ready())?;
        Some(idle.remove(at).0)
    }
}

/// Closes unused connections for as long as the edge exists.
async fn sweep(upstream: Weak<Upstream>) {
    loop {
        sleep(SWEEP_TIME).await;
        let Some(upstream) = upstream.upgrade() else { return };
        lock(&upstream.sockets).retain(|(_, used)| used.elapsed() < IDLE_TIME);
        lock(&upstream.idle).retain(|(_, used)| used.elapsed() < IDLE_TIME);
    }
}

//! Accepts connections, limits their number, time and size, and drains them at shutdown.

use std::convert::Infallible;
use std::io;
use std::net::SocketAddr;
use std::pin::{Pin, pin};
use std::sync::Arc;
use std::sync::atomic::{AtomicBool, Ordering};
use std::time::Duration;

use axum::Router;
use http_body_util::BodyExt;
use hyper::body::Incoming;
use hyper::server::conn::http1;
use hyper::service::service_fn;
use hyper_util::rt::{TokioIo, TokioTimer};
use tokio::net::{TcpListener, TcpSocket, TcpStream};
use tokio::time::{Instant, sleep, timeout};
use tokio_io_timeout::TimeoutStream;
use tokio_util::sync::CancellationToken;
use tower::ServiceExt;

use crate::error::ServeError;
use crate::limits::Limits;
use crate::open::Open;
use crate::slots::{Slot, Slots};
use crate::socket::Peer;

/// A client's TCP stream, with a write timeout.
pub type Wire = Pin<Box<TimeoutStream<TcpStream>>>;

/// The pause after `accept` fails for lack of descriptors or memory. Connections that end meanwhile free some.
const ACCEPT_PAUSE: Duration = Duration::from_millis(500);

/// How many connections may wait to be accepted. The system lowers this to its own limit, such as `somaxconn`. A client
/// that finds this queue full tries again only after a second or more.
const BACKLOG: u32 = 65_535;

/// Opens a listening socket.
///
/// # Errors
///
/// If the address is in use, or does not belong to this machine.
pub async fn bind(address: SocketAddr) -> Result<TcpListener, ServeError> {
    let listen = || {
        let socket = if address.is_ipv4() { TcpSocket::new_v4() } else { TcpSocket::new_v6() }?;
        // On Windows this option would let another program take the port.
        socket.set_reuseaddr(cfg!(not(windows)))?;
        socket.bind(address)?;
        socket.listen(BACKLOG)
    };
    listen().map_err(|source| ServeError::Bind { address, source })
}

/// Serves these routes until `shutdown` completes, then closes what is open.
///
/// Returns at most the drain time-out after `shutdown`, or the close time-out of WebSockets.
pub async fn serve(
    listener: TcpListener,
    app: Router,
    limits: Limits,
    open: Open,
    shutdown: impl Future<Output = ()>,
) {
    let stop = open.stop.clone();
    let serve_one = |peer, wire, slot| {
        handle_connection(wire, Peer(peer), slot, app.clone(), limits.clone(), stop.clone())
    };
    accept_loop(listener, serve_one, &limits, open, shutdown).await;
}

/// Runs `serve_one` for each connection until `shutdown` completes, then waits for all to end.
pub async fn accept_loop<Serving: Future<Output = io::Result<()>> + Send + 'static>(
    listener: TcpListener,
    serve_one: impl Fn(SocketAddr, Wire, Arc<Slot>) -> Serving,
    limits: &Limits,
    open: Open,
    shutdown: impl Future<Output = ()>,
) {
    let mut shutdown = pin!(shutdown);
    let mut slots = Slots::new(limits.connections_max);
    loop {
        // While this client waits for a slot, further ones wait in the system's queue.
        let next = async { (accept(&listener).await, slots.take().await) };
        let ((stream, peer), (slot, permit)) = tokio::select! {
            () = &mut shutdown => break,
            next = next => next,
        };
        let serving = serve_one(peer, with_write_timeout(stream, limits), slot);
        open.tasks.spawn(async move {
            if let Err(error) = serving.await {
                tracing::debug!(%error, "a connection failed");
            }
            drop(permit);
        });
    }
    drop(listener);
    open.close().await;
}

/// Accepts the next connection, and retries after errors.
async fn accept(listener: &TcpListener) -> (TcpStream, SocketAddr) {
    loop {
        match listener.accept().await {
            Ok(accepted) => return accepted,
            // The client was gone before it was served.
            Err(error) if is_client_error(&error) => {}
            Err(error) => {
                tracing::warn!(%error, "could not accept a connection");
                sleep(ACCEPT_PAUSE).await;
            }
        }
    }
}

fn is_client_error(error: &io::Error) -> bool {
    use io::ErrorKind;
    matches!(
        error.kind(),
        ErrorKind::ConnectionAborted | ErrorKind::ConnectionRefused | ErrorKind::ConnectionReset
    )
}

/// Sets up a stream with a write timeout, so that a client that does not read cannot block a response for ever.
fn with_write_timeout(stream: TcpStream, limits: &Limits) -> Wire {
    if let Err(error) = stream.set_nodelay(true) {
        tracing::debug!(%error, "could not switch off Nagle's algorithm for a connection");
    }
    let mut stream = TimeoutStream::new(stream);
    stream.set_write_timeout(Some(limits.write_timeout));
    Box::pin(stream)
}

/// An HTTP/1.1 server with a timeout and a size limit for the head of a request.
pub fn http(limits: &Limits) -> http1::Builder {
    let mut http = http1::Builder::new();
    http.timer(TokioTimer::new())
        .header_read_timeout(limits.header_timeout)
        .max_buf_size(limits.head_bytes_max);
    http
}

/// Marks a connection as busy until its response is dropped.
struct Busy(Arc<Slot>);

impl Drop for Busy {
    fn drop(&mut self) {
        self.0.set_idle(Instant::now());
    }
}

/// Serves one connection until its client leaves, its lifetime ends, its slot is needed, or `stop` is cancelled. A running
/// response then gets the drain timeout to finish.
async fn handle_connection(
    wire: Wire,
    peer: Peer,
    slot: Arc<Slot>,
    app: Router,
    limits: Limits,
    stop: CancellationToken,
) -> io::Result<()> {
    let has_request = AtomicBool::new(false);
    let routes = service_fn(|mut request: hyper::Request<Incoming>| {
        has_request.store(true, Ordering::Relaxed);
        slot.set_busy();
        request.extensions_mut().insert(peer);
        let (response, busy) = (app.clone().oneshot(request), Busy(Arc::clone(&slot)));
        async move {
            let hold = move |error| {
                let _until_dropped = &busy;
                error
            };
            Ok::<_, Infallible>(response.await?.map(|body| body.map_err(hold)))
        }
    });
    let connection = http(&limits).serve_connection(TokioIo::new(wire), routes).with_upgrades();
    let mut connection = pin!(connection);
    let outcome = tokio::select! {
        outcome = connection.as_mut() => Ok(outcome),
        () = stop.cancelled() => Err(()),
        () = sleep(limits.connection_lifetime) => Err(()),
        () = slot.evicted() => if has_request.load(Ordering::Relaxed) { Err(()) } else { return Ok(()) },
    };
    let outcome = match outcome {
        Ok(outcome) => Ok(outcome),
        Err(()) => {
            connection.as_mut().graceful_shutdown();
            timeout(limits.drain_timeout, connection).await
        }
    };
    let Ok(outcome) = outcome else {
        tracing::info!("closed a connection before its answer was complete");
        return Ok(());
    };
    outcome.map_err(io::Error::other)
}

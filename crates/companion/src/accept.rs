//! Accepts connections, limits their number, time and size, and drains them at shutdown.

use std::convert::Infallible;
use std::io;
use std::net::SocketAddr;
use std::pin::{Pin, pin};
use std::sync::Arc;
use std::time::Duration;

use axum::Router;
use hyper::body::Incoming;
use hyper::server::conn::http1;
use hyper::service::Service;
use hyper_util::rt::{TokioIo, TokioTimer};
use tokio::net::{TcpListener, TcpStream};
use tokio::sync::Semaphore;
use tokio::time::{sleep, timeout};
use tokio_io_timeout::TimeoutStream;
use tokio_util::sync::CancellationToken;
use tower::ServiceExt;
use tower::util::Oneshot;

use crate::error::ServeError;
use crate::limits::Limits;
use crate::open::Open;
use crate::socket::Peer;

/// A client's TCP stream, with a write timeout.
pub type Wire = Pin<Box<TimeoutStream<TcpStream>>>;

/// The pause after `accept` fails for lack of descriptors or memory. Connections that end meanwhile free some.
const ACCEPT_PAUSE: Duration = Duration::from_millis(500);

/// Opens a listening socket.
///
/// # Errors
///
/// If the address is in use, or does not belong to this machine.
pub async fn bind(address: SocketAddr) -> Result<TcpListener, ServeError> {
    TcpListener::bind(address).await.map_err(|source| ServeError::Bind { address, source })
}

/// The service of one connection: the shared routes, with the client's address added to each request.
#[derive(Debug, Clone)]
struct Routes {
    app: Router,
    peer: Peer,
}

impl Service<hyper::Request<Incoming>> for Routes {
    type Response = hyper::Response<axum::body::Body>;
    type Error = Infallible;
    type Future = Oneshot<Router, hyper::Request<Incoming>>;

    fn call(&self, mut request: hyper::Request<Incoming>) -> Self::Future {
        request.extensions_mut().insert(self.peer);
        self.app.clone().oneshot(request)
    }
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
    let serve_one = |peer, wire| {
        handle_connection(
            wire,
            Routes { app: app.clone(), peer: Peer(peer) },
            limits.clone(),
            stop.clone(),
        )
    };
    accept_loop(listener, serve_one, &limits, open, shutdown).await;
}

/// Runs `serve_one` for each connection until `shutdown` completes, then waits for all to end.
pub async fn accept_loop<Serving: Future<Output = io::Result<()>> + Send + 'static>(
    listener: TcpListener,
    serve_one: impl Fn(SocketAddr, Wire) -> Serving,
    limits: &Limits,
    open: Open,
    shutdown: impl Future<Output = ()>,
) {
    let mut shutdown = pin!(shutdown);
    let slots = Arc::new(Semaphore::new(limits.connections_max));
    loop {
        // The slot comes first: without one, further clients wait in the system's queue.
        let next = async {
            let slot = Arc::clone(&slots).acquire_owned().await;
            (slot, accept(&listener).await)
        };
        let (slot, (stream, peer)) = tokio::select! {
            () = &mut shutdown => break,
            next = next => next,
        };
        let serving = serve_one(peer, with_write_timeout(stream, limits));
        open.tasks.spawn(async move {
            if let Err(error) = serving.await {
                tracing::debug!(%error, "a connection failed");
            }
            drop(slot);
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

/// Serves one connection until its client leaves, its lifetime ends, or `stop` is cancelled. In the last two cases, a
/// running response gets the drain timeout to finish.
async fn handle_connection(
    wire: Wire,
    routes: Routes,
    limits: Limits,
    stop: CancellationToken,
) -> io::Result<()> {
    let connection = http(&limits).serve_connection(TokioIo::new(wire), routes).with_upgrades();
    let mut connection = pin!(connection);
    let outcome = tokio::select! {
        outcome = connection.as_mut() => Ok(outcome),
        () = stop.cancelled() => Err(()),
        () = sleep(limits.connection_lifetime) => Err(()),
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

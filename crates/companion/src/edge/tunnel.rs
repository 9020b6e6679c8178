//! WebSockets: the origin handles the handshake, and then the edge copies bytes in both directions.

use std::io;
use std::sync::Arc;
use std::time::Duration;

use axum::http::{HeaderMap, HeaderValue, StatusCode, header};
use http_cache::policy::{Fields, Forwarded};
use hyper::upgrade::OnUpgrade;
use hyper_util::rt::TokioIo;
use tokio::io::{AsyncRead, AsyncReadExt, AsyncWrite, AsyncWriteExt, split};
use tokio::sync::Notify;
use tokio::time::timeout;

use super::fields::Map;
use super::origin::Failure;
use super::upload::Upload;
use super::{Answer, Body, ClientRequest, Edge};

/// Whether a message switches to WebSocket. No other protocol passes: over HTTP/2 a client could send the
/// origin requests that the edge has not seen.
pub fn is_websocket(message: &HeaderMap) -> bool {
    let has = |name, token| Map(message).members(name).any(|own| own.eq_ignore_ascii_case(token));
    has("upgrade", b"websocket") && has("connection", b"upgrade")
}

fn switch(message: &mut HeaderMap) {
    message.insert(header::CONNECTION, HeaderValue::from_static("Upgrade"));
    message.insert(header::UPGRADE, HeaderValue::from_static("websocket"));
}

impl Edge {
    /// Asks the origin for a WebSocket, and connects the client to it.
    pub(super) async fn tunnel(&self, request: ClientRequest<'_>, client: OnUpgrade) -> Answer {
        let Ok(permit) = Arc::clone(&self.0.tunnels).try_acquire_owned() else {
            return self.refuse(StatusCode::SERVICE_UNAVAILABLE);
        };
        let answer = async {
            let mut headers = request.headers.clone();
            switch(&mut headers);
            let answer = self
                .request_origin(ClientRequest { headers: &headers, ..request }, Upload::default())
                .await?;
            // Refusals and redirects pass. A success without the switch would hide the cause.
            let status = answer.status();
            if status.is_success() { Err(Failure::NotSwitched(status)) } else { Ok(answer) }
        };
        let mut answer = match answer.await {
            Ok(answer) => answer,
            Err(failure) => return self.fail(failure, Forwarded::Bypass),
        };
        let origin = hyper::upgrade::on(&mut answer);
        let counted = answer.body_mut().counted.take();
        let mut answered = self.pass_response(answer, Forwarded::Bypass, None);
        if answered.response.status() == StatusCode::SWITCHING_PROTOCOLS {
            switch(answered.response.headers_mut());
            *answered.response.body_mut() = Body::default();
            let (stop, idle_timeout) = (self.0.open.stop.clone(), self.0.origin.patience);
            self.0.open.tasks.spawn(stop.run_until_cancelled_owned(async move {
                if let Err(error) = connect(client, origin, idle_timeout).await {
                    tracing::debug!(%error, "a WebSocket through the edge failed");
                }
                drop((permit, counted));
            }));
        }
        answered
    }
}

/// Copies until both sides have closed, or nothing has moved for `idle_timeout`.
async fn connect(client: OnUpgrade, origin: OnUpgrade, idle_timeout: Duration) -> io::Result<()> {
    let (client, origin) = tokio::try_join!(client, origin).map_err(io::Error::other)?;
    let (client, origin) = (split(TokioIo::new(client)), split(TokioIo::new(origin)));
    let moved = Notify::new();
    let (up, down) = (copy(client.0, origin.1, &moved), copy(origin.0, client.1, &moved));
    let idle = async { while timeout(idle_timeout, moved.notified()).await.is_ok() {} };
    tokio::select! {
        copied = async { tokio::try_join!(up, down) } => copied.map(drop),
        () = idle => Err(io::ErrorKind::TimedOut.into()),
    }
}

async fn copy(
    mut from: impl AsyncRead + Unpin,
    mut to: impl AsyncWrite + Unpin,
    moved: &Notify,
) -> io::Result<()> {
    let mut bytes = Vec::with_capacity(8 * 1024);
    while from.read_buf(&mut bytes).await? > 0 {
        moved.notify_one();
        to.write_all(&bytes).await?;
        to.flush().await?;
        bytes.clear();
    }
    to.shutdown().await
}

//! `/ws/clock`: server push. It sends the time every second, without a request.

use std::time::{Duration, SystemTime};

use tokio::time::interval;

use super::{Caller, Socket};

const EVERY: Duration = Duration::from_secs(1);

/// Sends the time, in UTC as RFC 3339 writes it, until the other side leaves. It does not answer
/// messages.
pub async fn clock(mut socket: Socket, _caller: Caller) {
    let mut beat = interval(EVERY);
    let end = loop {
        tokio::select! {
            received = socket.recv() => if let Err(end) = received { break end },
            _ = beat.tick() => {
                let now = humantime::format_rfc3339_millis(SystemTime::now()).to_string();
                if !socket.send_texts([now.into()]).await {
                    break None;
                }
            }
        }
    };
    socket.close([], end).await;
}

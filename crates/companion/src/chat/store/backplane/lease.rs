//! Leases of worker ids. Several companions generate ids at once, so each needs a worker id of its own.

use std::time::Duration;

use ids::id::{Clock, SystemClock};
use redis::{RedisResult, Script};
use tokio::time::{Instant, sleep};

use super::{Connection, PREFIX};
use crate::chat::ids::{AHEAD_MS, Ids, WORKERS};
use crate::chat::store::SILENCE_MAX;

/// How long a worker id is leased. A shorter outage of the backplane does not stop the generator.
const LEASE: Duration = Duration::from_secs(10 * 60);
/// How often a lease is renewed.
const RENEW: Duration = Duration::from_secs(60);
/// The delay before a failed renewal is retried.
const RETRY: Duration = Duration::from_secs(1);

/// Ids whose worker id is leased, and renewed for as long as they are in use.
///
/// # Errors
///
/// When the system has no random numbers.
pub fn ids(connection: Connection) -> Result<Ids, getrandom::Error> {
    let (ids, lease) = Ids::leased();
    let holder = getrandom::u64()?;
    tokio::spawn(async move {
        let script = Script::new(include_str!("lease.lua"));
        // Random and not from a counter, because a Redis that has lost its data does not know which are in use.
        let mut number = holder % WORKERS;
        while !lease.is_over() {
            let until = Instant::now() + LEASE;
            let pause = match take(&script, connection.clone(), holder, number).await {
                Ok(Some(taken)) => {
                    number = taken;
                    lease.take(number, until);
                    RENEW
                }
                Ok(None) => {
                    tracing::error!("all {WORKERS} worker ids are in use");
                    RETRY
                }
                Err(error) => {
                    tracing::debug!(%error, "could not lease a worker id");
                    RETRY
                }
            };
            sleep(pause).await;
        }
    });
    Ok(ids)
}

async fn take(
    script: &Script,
    mut connection: Connection,
    holder: u64,
    number: u64,
) -> RedisResult<Option<u64>> {
    let now_ms = SystemClock.unix_ms();
    let latest_ms = now_ms + LEASE.as_millis() as i64 + AHEAD_MS as i64;
    let mut call = script.key(format!("{PREFIX}workers"));
    call.arg(holder)
        .arg(LEASE.as_millis() as u64)
        .arg(now_ms)
        .arg(latest_ms)
        .arg(number)
        .arg(WORKERS)
        .arg(SILENCE_MAX.as_secs());
    call.invoke_async(&mut connection).await
}

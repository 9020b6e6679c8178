//! The connection for commands. It is replaced whenever it is unusable, with backoff. A new one resolves the name and
//! logs in again, so it finds the primary that has taken over.

use std::sync::Arc;
use std::time::Duration;

use redis::aio::{ConnectionLike, MultiplexedConnection};
use redis::{
    AsyncConnectionConfig, Client, Cmd, ErrorKind, InfoDict, Pipeline, RedisError, RedisFuture,
    RedisResult, Value,
};
use tokio::sync::{Mutex, watch};
use tokio::time::Instant;

/// The timeout for connecting, and for each response.
const TIMEOUT: Duration = Duration::from_secs(2);
/// The backoff between two attempts to connect: the first delay, and the longest.
const BACKOFF: (Duration, Duration) = (Duration::from_millis(50), Duration::from_secs(2));
/// Errors that last as long as the connection. Before Redis 7 a script wraps them in an error of its own.
const FATAL_ERRORS: [&str; 3] = ["READONLY", "MASTERDOWN", "NOAUTH"];

/// One connection for all its clones. It connects when it is needed.
#[derive(Clone)]
pub struct Connection {
    client: Client,
    state: Arc<Mutex<State>>,
    /// How many connections were given up.
    lost: watch::Sender<u64>,
}

enum State {
    Closed,
    Open(MultiplexedConnection),
    Failed { error: RedisError, at: Instant, backoff: Duration },
}

impl Connection {
    /// Not connected yet.
    pub fn new(client: Client) -> Self {
        Self { client, state: Arc::new(Mutex::new(State::Closed)), lost: watch::Sender::new(0) }
    }

    /// Changes whenever a connection is given up.
    pub fn losses(&self) -> watch::Receiver<u64> {
        self.lost.subscribe()
    }

    /// The open connection, and its number.
    pub async fn open(&self) -> RedisResult<(MultiplexedConnection, u64)> {
        let mut state = self.state.lock().await;
        let number = *self.lost.borrow();
        let (before, backoff) = match &*state {
            State::Open(open) => return Ok((open.clone(), number)),
            State::Failed { error, at, backoff } if at.elapsed() < *backoff => {
                return Err(error.clone());
            }
            State::Failed { error, backoff, .. } => {
                (error.to_string(), (2 * *backoff).min(BACKOFF.1))
            }
            State::Closed => (String::new(), BACKOFF.0),
        };
        let connected = connect(&self.client).await;
        *state = match connected.clone() {
            Ok(open) => State::Open(open),
            Err(error) => {
                if error.to_string() != before {
                    tracing::warn!(%error, "cannot use the backplane; trying again until it works");
                }
                State::Failed { error, at: Instant::now(), backoff }
            }
        };
        Ok((connected?, number))
    }

    /// Gives a connection up, unless another command has done so.
    async fn give_up(&self, number: u64) {
        let mut state = self.state.lock().await;
        if *self.lost.borrow() == number {
            *state = State::Closed;
            self.lost.send_replace(number + 1);
        }
    }
}

impl ConnectionLike for Connection {
    fn req_packed_command<'a>(&'a mut self, command: &'a Cmd) -> RedisFuture<'a, Value> {
        Box::pin(async move {
            let (mut open, number) = self.open().await?;
            let reply = open.req_packed_command(command).await;
            if !reply.as_ref().is_ok_and(is_usable) {
                self.give_up(number).await;
            }
            reply
        })
    }

    fn req_packed_commands<'a>(
        &'a mut self,
        commands: &'a Pipeline,
        offset: usize,
        count: usize,
    ) -> RedisFuture<'a, Vec<Value>> {
        Box::pin(async move {
            let (mut open, number) = self.open().await?;
            let replies = open.req_packed_commands(commands, offset, count).await;
            if !replies.as_ref().is_ok_and(|replies| replies.iter().all(is_usable)) {
                self.give_up(number).await;
            }
            replies
        })
    }

    fn get_db(&self) -> i64 {
        self.client.get_connection_info().redis_settings().db()
    }
}

fn is_usable(reply: &Value) -> bool {
    let Value::ServerError(error) = reply else { return true };
    let details = error.details().unwrap_or_default();
    !FATAL_ERRORS.iter().any(|code| error.code() == *code || details.contains(code))
}

async fn connect(client: &Client) -> RedisResult<MultiplexedConnection> {
    let config = AsyncConnectionConfig::new()
        .set_connection_timeout(Some(TIMEOUT))
        .set_response_timeout(Some(TIMEOUT));
    let mut open = client.get_multiplexed_async_connection_with_config(&config).await?;
    // Providers forbid `CONFIG`, and `INFO` has the same facts.
    match redis::cmd("INFO").query_async(&mut open).await {
        Ok(info) => inspect(&info).map_err(|why| (ErrorKind::Client, "unsuitable Redis", why))?,
        Err(error) if matches!(error.code(), Some("NOPERM" | "ERR")) => {
            tracing::warn!(%error, "cannot check the version and maxmemory-policy of the Redis");
        }
        Err(error) => return Err(error),
    }
    Ok(open)
}

/// Refuses a server that cannot store the chat, and warns of one that may lose it.
fn inspect(info: &InfoDict) -> Result<(), String> {
    let field = |name| info.get::<String>(name).unwrap_or_default();
    let version = field("redis_version");
    let numbers: Vec<u32> = version.split('.').map_while(|part| part.parse().ok()).collect();
    // Exclusive ranges of streams came with 6.2.
    if !numbers.is_empty() && numbers < vec![6, 2] {
        return Err(format!("its version is {version}, and the chat needs Redis 6.2 or later"));
    }
    if field("slave_read_only") == "1" {
        return Err("it is a read-only replica, and --backplane must lead to the primary".into());
    }
    let policy = field("maxmemory_policy");
    if !matches!(&*policy, "" | "noeviction") {
        tracing::warn!(
            policy,
            "the Redis deletes whole rooms when it reaches maxmemory, with acknowledged messages: \
             set its maxmemory-policy to noeviction"
        );
    }
    Ok(())
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn an_old_redis_is_refused_with_the_least_version() {
        let of = |version| inspect(&InfoDict::new(&format!("redis_version:{version}\r\n")));
        for old in ["5.0.14", "6.0.20"] {
            assert!(of(old).is_err_and(|why| why.contains(old) && why.contains("6.2 or later")));
        }
        assert!(["6.2.0", "7.0.15", "10.0.0", ""].into_iter().all(|new| of(new).is_ok()));
    }
}

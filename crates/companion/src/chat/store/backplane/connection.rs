//! The connection to the Redis. It is replaced whenever it is unusable, with backoff. A new one resolves the name and
//! logs in again, so it finds the primary that has taken over.

use std::sync::Arc;
use std::time::Duration;

use redis::aio::{ConnectionLike, MultiplexedConnection};
use redis::{
    AsyncConnectionConfig, Client, Cmd, Pipeline, RedisError, RedisFuture, RedisResult, Value,
};
use tokio::sync::{Mutex, watch};
use tokio::time::Instant;

use super::settings::Settings;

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
    accepts_loss: bool,
    state: Arc<Mutex<State>>,
    /// How many connections were given up.
    lost: watch::Sender<u64>,
}

/// An open connection. Its two sockets are given up together, so both follow a failover.
#[derive(Clone)]
pub struct Link {
    /// The socket for [`Commits`](super::commits::Commits), which block it.
    pub commits: MultiplexedConnection,
    /// The socket for all other commands.
    commands: MultiplexedConnection,
    /// Whether the Redis has that command.
    pub has_waitaof: bool,
    /// How many connections were given up before it.
    pub number: u64,
}

enum State {
    Closed,
    Open(Link),
    Failed { error: RedisError, at: Instant, backoff: Duration },
}

impl Connection {
    /// Not connected yet.
    pub fn new(client: Client, accepts_loss: bool) -> Self {
        let state = Arc::new(Mutex::new(State::Closed));
        Self { client, accepts_loss, state, lost: watch::Sender::new(0) }
    }

    /// Changes whenever a connection is given up.
    pub fn losses(&self) -> watch::Receiver<u64> {
        self.lost.subscribe()
    }

    /// The open connection.
    pub async fn open(&self) -> RedisResult<Link> {
        let mut state = self.state.lock().await;
        let number = *self.lost.borrow();
        let (before, backoff) = match &*state {
            State::Open(open) => return Ok(open.clone()),
            State::Failed { error, at, backoff } if at.elapsed() < *backoff => {
                return Err(error.clone());
            }
            State::Failed { error, backoff, .. } => {
                (error.to_string(), (2 * *backoff).min(BACKOFF.1))
            }
            State::Closed => (String::new(), BACKOFF.0),
        };
        let connected = self.connect(number).await;
        *state = match connected.clone() {
            Ok(open) => State::Open(open),
            Err(error) => {
                if error.to_string() != before {
                    tracing::warn!(%error, "cannot use the backplane; trying again until it works");
                }
                State::Failed { error, at: Instant::now(), backoff }
            }
        };
        connected
    }

    async fn connect(&self, number: u64) -> RedisResult<Link> {
        let config = AsyncConnectionConfig::new()
            .set_connection_timeout(Some(TIMEOUT))
            .set_response_timeout(Some(TIMEOUT));
        let connect = || self.client.get_multiplexed_async_connection_with_config(&config);
        let mut commits = connect().await?;
        let settings = Settings::of(&mut commits).await?;
        let has_waitaof = settings.has_waitaof();
        settings.check_usable()?;
        if !self.accepts_loss {
            settings.check_durable(has_waitaof, true)?;
        }
        Ok(Link { commits, commands: connect().await?, has_waitaof, number })
    }

    /// Gives a connection up, unless another command has done so.
    pub async fn give_up(&self, number: u64) {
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
            let Link { commands: mut open, number, .. } = self.open().await?;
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
            let Link { commands: mut open, number, .. } = self.open().await?;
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

/// Whether a connection can still be used after this reply.
pub fn is_usable(reply: &Value) -> bool {
    let Value::ServerError(error) = reply else { return true };
    let details = error.details().unwrap_or_default();
    !FATAL_ERRORS.iter().any(|code| error.code() == *code || details.contains(code))
}

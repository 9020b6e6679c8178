//! Commands whose reply is handed on only when their writes are durable.
//!
//! One task sends all waiting commands together, and then waits once for the disks of the primary and its replicas
//! (group commit). `WAITAOF` and `WAIT` cover the writes of their own connection, and block it. So this task has a
//! connection to itself.

use std::time::Duration;

use redis::aio::ConnectionLike;
use redis::{Cmd, ErrorKind, FromRedisValue, RedisError, RedisResult, Value, from_redis_value};
use tokio::sync::{mpsc, oneshot};
use tokio::time::{Instant, timeout};

use super::connection::{Connection, Link, is_usable};
use super::settings::Settings;

/// The most commands of one commit.
const COMMANDS_MAX: usize = 1_024;
/// How often the settings are read while no command comes, so that a replica is counted before it is lost.
const IDLE: Duration = Duration::from_millis(500);
/// How long a commit may wait for the disks. With `appendfsync everysec`, Redis may delay a sync for two seconds.
const PATIENCE: Duration = Duration::from_secs(3);
/// The timeout of one wait, in milliseconds. Each wait asks the replicas again; unasked, they report once a second.
const WAIT_MS: u64 = 20;

/// What a write must survive before it is acknowledged.
#[derive(Debug, Clone, Copy)]
pub struct Durability {
    /// Whether a Redis that can lose or evict is accepted.
    pub accepts_loss: bool,
    /// The replicas that must have it; `None` for the most that were seen.
    pub replicas: Option<usize>,
}

/// The queue of the task that commits.
#[derive(Debug)]
pub struct Commits(mpsc::UnboundedSender<Job>);

type Job = (Cmd, oneshot::Sender<RedisResult<Value>>);

impl Commits {
    /// Starts the task. It ends when this value is dropped.
    pub fn start(connection: Connection, durability: Durability) -> Self {
        let (jobs, queue) = mpsc::unbounded_channel();
        tokio::spawn(Committer { connection, durability, most_replicas: 0 }.run(queue));
        Self(jobs)
    }

    /// The reply to a command, once the command is durable. After an error it may have been executed or not.
    pub async fn query<T: FromRedisValue>(&self, command: Cmd) -> RedisResult<T> {
        let (done, reply) = oneshot::channel();
        // If the task is gone, so is `done`.
        let _ = self.0.send((command, done));
        let reply = reply.await.map_err(|_| (ErrorKind::Client, "the backplane is closed"))??;
        Ok(from_redis_value(reply.extract_error()?)?)
    }
}

struct Committer {
    connection: Connection,
    durability: Durability,
    /// The most replicas that any primary has had. A replica that is cut off may still be promoted.
    most_replicas: usize,
}

impl Committer {
    async fn run(mut self, mut queue: mpsc::UnboundedReceiver<Job>) {
        // This counts the replicas at the start. The connection logs a failure.
        let _ = self.commit(Vec::new()).await;
        loop {
            let mut jobs = Vec::new();
            if timeout(IDLE, queue.recv_many(&mut jobs, COMMANDS_MAX)).await == Ok(0) {
                return;
            }
            let (commands, done): (Vec<_>, Vec<_>) = jobs.into_iter().unzip();
            // A room may have closed meanwhile.
            match self.commit(commands).await {
                Ok(replies) => done.into_iter().zip(replies).for_each(|(done, reply)| {
                    let _ = done.send(Ok(reply));
                }),
                Err(error) => done.into_iter().for_each(|done| drop(done.send(Err(error.clone())))),
            }
        }
    }

    async fn commit(&mut self, commands: Vec<Cmd>) -> RedisResult<Vec<Value>> {
        let mut link = self.connection.open().await?;
        let has_commands = !commands.is_empty();
        let committed = async {
            let (replies, connected) = self.execute(&mut link, commands).await?;
            let lack = if has_commands { self.wait(&mut link, connected).await? } else { None };
            RedisResult::Ok((replies, lack))
        };
        match committed.await {
            Ok((replies, None)) => Ok(replies),
            Ok((_, Some(lack))) => Err((ErrorKind::Client, "not durable yet", lack).into()),
            Err(error) => {
                self.connection.give_up(link.number).await;
                Err(error)
            }
        }
    }

    /// Executes commands, and checks the settings under which they ran. Returns the replies, and how many replicas are
    /// connected.
    async fn execute(
        &mut self,
        link: &mut Link,
        commands: Vec<Cmd>,
    ) -> RedisResult<(Vec<Value>, usize)> {
        let (count, mut all) = (commands.len(), redis::pipe());
        commands.into_iter().for_each(|command| _ = all.add_command(command));
        let is_checked = !self.durability.accepts_loss;
        if is_checked {
            Settings::ask(&mut all, link.has_waitaof);
        }
        if all.is_empty() {
            return Ok((Vec::new(), 0));
        }
        let mut replies = link.commits.req_packed_commands(&all, 0, all.len()).await?;
        if let Some(Value::ServerError(error)) = replies.iter().find(|reply| !is_usable(reply)) {
            return Err(RedisError::from(error.clone()));
        }
        if !is_checked {
            return Ok((replies, usize::MAX));
        }
        let settings = Settings::read(replies.split_off(count))?;
        settings.check_usable()?;
        settings.check_durable(link.has_waitaof, false)?;
        self.most_replicas = self.most_replicas.max(settings.replicas());
        Ok((replies, settings.replicas()))
    }

    /// Waits until all writes of the connection are durable. Returns what is lacking if they do not become so.
    async fn wait(&self, link: &mut Link, connected: usize) -> RedisResult<Option<String>> {
        let needed = self.durability.replicas.unwrap_or(self.most_replicas);
        if connected < needed {
            return Ok(Some(format!(
                "{connected} of {needed} replicas are connected: bring the others back, or give \
                 their number with --backplane-replicas"
            )));
        }
        let waits_for_disks = link.has_waitaof && !self.durability.accepts_loss;
        let end = Instant::now() + PATIENCE;
        loop {
            let (primary, replicas): (usize, usize) = if waits_for_disks {
                let mut wait = redis::cmd("WAITAOF");
                wait.arg(1).arg(needed).arg(WAIT_MS).query_async(&mut link.commits).await?
            } else if needed > 0 {
                let mut wait = redis::cmd("WAIT");
                (1, wait.arg(needed).arg(WAIT_MS).query_async(&mut link.commits).await?)
            } else {
                (1, 0)
            };
            if primary == 1 && replicas >= needed {
                return Ok(None);
            }
            if Instant::now() >= end {
                return Ok(Some(lack(primary == 1, replicas, needed, waits_for_disks)));
            }
        }
    }
}

fn lack(has_primary: bool, replicas: usize, needed: usize, waits_for_disks: bool) -> String {
    if !has_primary {
        return "the Redis has not synced its append-only file: set appendfsync always".to_owned();
    }
    let hint =
        if waits_for_disks { ": each needs appendonly yes and appendfsync always" } else { "" };
    format!("{replicas} of {needed} replicas have confirmed the write{hint}")
}

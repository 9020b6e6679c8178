//! The settings of a Redis, and whether it can lose a write that it has confirmed.

use std::collections::HashMap;

use redis::aio::{ConnectionLike, MultiplexedConnection};
use redis::{ErrorKind, Pipeline, RedisError, RedisResult, Value, from_redis_value};

/// The sections of `INFO` that can change while a connection lasts. Redis 6.2 takes only one at a time.
const SECTIONS: [&str; 3] = ["persistence", "replication", "memory"];

const NO_INFO: &str = "it refuses INFO, so its settings are unknown: add +info to its user’s ACL";
const NO_CONFIG: &str = "it is older than 7.2 and refuses CONFIG GET, so its appendfsync is unknown: \
                         add +config|get to its user’s ACL, or use Redis 7.2 or later";
const NO_AOF: &str = "it has no append-only file: run CONFIG SET appendonly yes on the running server \
                      first, and only then add appendonly yes to its configuration, because a restart \
                      with appendonly yes ignores the old snapshot and so erases the history";
const NO_FSYNC: &str = "it answers before a write is on its disk: set appendfsync always";
const NO_FSYNC_ON_REWRITE: &str =
    "it does not sync during a rewrite: set no-appendfsync-on-rewrite no";
const REWRITING: &str = "it is still writing its append-only file (appendonly)";
const EVICTS: &str = "it deletes whole rooms when it is full: set maxmemory-policy to noeviction";

/// Fields of `INFO` and values of `CONFIG GET`, by name.
#[derive(Debug, Default)]
pub struct Settings(HashMap<String, String>);

impl Settings {
    /// Reads all settings over a new connection.
    pub async fn of(connection: &mut MultiplexedConnection) -> RedisResult<Self> {
        let mut questions = redis::pipe();
        questions.cmd("INFO").arg("server");
        Self::ask(&mut questions, false);
        Self::read(connection.req_packed_commands(&questions, 0, questions.len()).await?)
    }

    /// Adds the commands that ask for the settings which can change. `WAITAOF` needs no promise of `appendfsync`.
    pub fn ask(commands: &mut Pipeline, has_waitaof: bool) {
        for section in SECTIONS {
            commands.cmd("INFO").arg(section);
        }
        if !has_waitaof {
            commands.cmd("CONFIG").arg("GET").arg("*appendfsync*");
        }
    }

    /// Reads the replies to those commands. A command that is forbidden or unknown leaves its settings out.
    pub fn read(replies: Vec<Value>) -> RedisResult<Self> {
        let mut all = HashMap::new();
        for reply in replies {
            match reply {
                Value::ServerError(error) if matches!(error.code(), "NOPERM" | "ERR") => {}
                Value::ServerError(error) => return Err(error.into()),
                Value::Array(_) | Value::Map(_) => {
                    all.extend(from_redis_value::<HashMap<String, String>>(reply)?);
                }
                info => {
                    let info: String = from_redis_value(info)?;
                    let fields = info.lines().filter_map(|line| line.split_once(':'));
                    all.extend(fields.map(|(name, value)| (name.to_owned(), value.to_owned())));
                }
            }
        }
        Ok(Self(all))
    }

    /// Whether the Redis can be asked to wait for its disk.
    pub fn has_waitaof(&self) -> bool {
        self.version() >= vec![7, 2]
    }

    /// The replicas that have a copy and follow the primary.
    pub fn replicas(&self) -> usize {
        let is_replica = |name: &str| name.starts_with("slave");
        self.0
            .iter()
            .filter(|(name, value)| is_replica(name) && value.contains("state=online"))
            .count()
    }

    /// Refuses a server that cannot store the chat at all.
    pub fn check_usable(&self) -> RedisResult<()> {
        // Exclusive ranges of streams came with 6.2.
        if let Some(version) = self.get("redis_version")
            && self.version() < vec![6, 2]
        {
            let why = format!("its version is {version}, and the chat needs Redis 6.2 or later");
            return Err(unsuitable(why));
        }
        if self.get("role").is_some_and(|role| role != "master") {
            return Err(unsuitable(
                "it is a replica, and --backplane must lead to the primary".into(),
            ));
        }
        Ok(())
    }

    /// Refuses a server that can lose a confirmed write, and names all settings that are missing.
    ///
    /// After `CONFIG SET appendonly yes`, nothing is on disk until the first rewrite has ended. `WAITAOF` knows that,
    /// but `INFO` shows it like any later rewrite. So without `WAITAOF`, a new connection waits for each rewrite.
    pub fn check_durable(&self, has_waitaof: bool, is_new: bool) -> RedisResult<()> {
        let is = |name, value| self.get(name) == Some(value);
        let (has_info, fsync) = (self.get("aof_enabled").is_some(), self.get("appendfsync"));
        let is_rewriting = is("aof_rewrite_in_progress", "1") || is("aof_rewrite_scheduled", "1");
        let is_old = has_info && !has_waitaof;
        let faults = [
            (!has_info, NO_INFO),
            (is("aof_enabled", "0"), NO_AOF),
            (is_old && fsync.is_none(), NO_CONFIG),
            (fsync == Some("no") || (is_old && fsync == Some("everysec")), NO_FSYNC),
            (is_old && is("no-appendfsync-on-rewrite", "yes"), NO_FSYNC_ON_REWRITE),
            (is_old && is_new && is_rewriting, REWRITING),
            (has_info && !is("maxmemory_policy", "noeviction"), EVICTS),
        ];
        let faults =
            Vec::from_iter(faults.into_iter().filter(|(is_so, _)| *is_so).map(|(_, why)| why));
        if faults.is_empty() {
            return Ok(());
        }
        Err(unsuitable(format!(
            "it can lose acknowledged messages; {}. --backplane-accept-loss accepts that loss",
            faults.join("; ")
        )))
    }

    fn get(&self, name: &str) -> Option<&str> {
        self.0.get(name).map(String::as_str)
    }

    fn version(&self) -> Vec<u32> {
        let parts = self.get("redis_version").unwrap_or_default().split('.');
        parts.map_while(|part| part.parse().ok()).collect()
    }
}

fn unsuitable(why: String) -> RedisError {
    (ErrorKind::Client, "unsuitable Redis", why).into()
}

#[cfg(test)]
mod tests {
    use super::*;

    /// A safe Redis of a version, but for these fields. A field without a value is left out.
    fn redis(version: &str, changed: &str) -> Settings {
        let safe = "role:master aof_enabled:1 maxmemory_policy:noeviction appendfsync:always";
        let info = format!("redis_version:{version} {safe} {changed}").replace(' ', "\r\n");
        let mut settings = Settings::read(vec![Value::BulkString(info.into())]).unwrap();
        settings.0.retain(|_, value| !value.is_empty());
        settings
    }

    #[test]
    fn an_old_redis_is_refused_with_the_least_version() {
        for old in ["5.0.14", "6.0.20"] {
            let why = redis(old, "").check_usable().unwrap_err().to_string();
            assert!(why.contains(old) && why.contains("6.2 or later"));
        }
        let is_usable = |new| redis(new, "").check_usable().is_ok();
        assert!(["6.2.0", "7.0.15", "10.0.0", ""].into_iter().all(is_usable));
    }

    #[test]
    fn each_setting_that_can_lose_a_message_is_named() {
        for (changed, before_waitaof, with_waitaof) in [
            ("", None, None),
            ("aof_enabled:", Some(NO_INFO), Some(NO_INFO)),
            ("aof_enabled:0", Some(NO_AOF), Some(NO_AOF)),
            ("appendfsync:", Some(NO_CONFIG), None),
            ("appendfsync:everysec", Some(NO_FSYNC), None),
            ("appendfsync:no", Some(NO_FSYNC), Some(NO_FSYNC)),
            ("no-appendfsync-on-rewrite:yes", Some(NO_FSYNC_ON_REWRITE), None),
            ("aof_rewrite_in_progress:1", Some(REWRITING), None),
            ("aof_rewrite_scheduled:1", Some(REWRITING), None),
            ("maxmemory_policy:volatile-lru", Some(EVICTS), Some(EVICTS)),
        ] {
            for (version, expected) in [("7.0.15", before_waitaof), ("7.2.0", with_waitaof)] {
                let settings = redis(version, changed);
                let why = settings.check_durable(settings.has_waitaof(), true).err();
                assert_eq!(why.is_some(), expected.is_some(), "{version} {changed}");
                assert!(why.zip(expected).is_none_or(|(why, part)| why.to_string().contains(part)));
            }
        }
        assert!(redis("7.0.15", "aof_rewrite_in_progress:1").check_durable(false, false).is_ok());
    }

    #[test]
    fn a_replica_counts_once_it_has_a_copy() {
        let replicas =
            "connected_slaves:2 slave0:ip=::1,state=online slave1:ip=::1,state=send_bulk";
        assert_eq!(redis("8.8.0", replicas).replicas(), 1);
    }
}

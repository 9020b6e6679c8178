//! The bounds on the chat, each a flag and an environment variable.

use std::num::NonZeroU32;

use chat_room::outbox::Space;
use chat_room::room::Retention;
use clap::Args;
use clap::builder::RangedU64ValueParser;

use super::store::{Address, AddressParser, History};

/// Where the chat keeps its history, and its bounds.
#[derive(Debug, Clone, Args)]
#[command(next_help_heading = "Chat")]
pub struct ChatLimits {
    /// File in which the chat's messages are stored; it is created if it does not exist. With
    /// `memory`, a room keeps only its --held-messages, and loses them when the companion stops. By
    /// default, a file in your data folder; the chat waits while another companion has that file.
    #[arg(long, env = "FAULTLINE_HISTORY", value_name = "FILE")]
    pub history: Option<History>,

    /// URL of a Redis or Valkey server, such as redis://127.0.0.1:6379, or rediss://… with TLS.
    /// Companions that use the same one share their rooms. Messages are then stored there, and not
    /// in a file. It needs `appendonly yes`, `appendfsync always` and `maxmemory-policy noeviction`.
    #[arg(
        long,
        env = "FAULTLINE_BACKPLANE",
        hide_env_values = true,
        value_name = "URL",
        value_parser = AddressParser,
        conflicts_with = "history"
    )]
    pub backplane: Option<Address>,

    /// Number of replicas of the Redis that must have a message before it is acknowledged. With
    /// fewer, messages wait. By default, the most that this companion has seen since its start.
    #[arg(
        long,
        env = "FAULTLINE_BACKPLANE_REPLICAS",
        value_name = "COUNT",
        requires = "backplane"
    )]
    pub backplane_replicas: Option<usize>,

    /// Accept a Redis that can lose or evict acknowledged messages. The companion then waits for no
    /// disk, and for replicas only with --backplane-replicas.
    #[arg(long, env = "FAULTLINE_BACKPLANE_ACCEPT_LOSS")]
    pub backplane_accept_loss: bool,

    /// Number of messages that are stored for each room. Older ones are deleted.
    #[arg(
        long,
        env = "FAULTLINE_HISTORY_MESSAGES",
        value_name = "COUNT",
        default_value = "100000",
        value_parser = RangedU64ValueParser::<u64>::new().range(100..=1_000_000_000)
    )]
    pub history_messages: u64,

    /// Maximum number of open rooms, and of rooms in the file. At this limit, a new room replaces
    /// an empty room that was silent for 30 days, or else is refused. With --backplane, a room is
    /// deleted after 30 days of silence.
    #[arg(
        long,
        env = "FAULTLINE_ROOMS_MAX",
        value_name = "COUNT",
        default_value = "1000",
        value_parser = RangedU64ValueParser::<usize>::new().range(1..=1_000_000)
    )]
    pub rooms_max: usize,

    /// Maximum number of open rooms that were opened from one IP address (for IPv6, from one /64
    /// network).
    #[arg(
        long,
        env = "FAULTLINE_ROOMS_PER_ADDRESS",
        value_name = "COUNT",
        default_value = "100",
        value_parser = RangedU64ValueParser::<usize>::new().range(1..=1_000_000)
    )]
    pub rooms_per_address: usize,

    /// Maximum number of members in a room.
    #[arg(
        long,
        env = "FAULTLINE_MEMBERS_MAX",
        value_name = "COUNT",
        default_value = "1000",
        value_parser = RangedU64ValueParser::<usize>::new().range(1..=100_000)
    )]
    pub members_max: usize,

    /// Number of messages of each room that are kept in memory. A client that has missed more
    /// resumes from the store.
    #[arg(
        long,
        env = "FAULTLINE_HELD_MESSAGES",
        value_name = "COUNT",
        default_value = "1000",
        value_parser = clap::value_parser!(u32).range(10..=1_000_000)
    )]
    pub held_messages: u32,

    /// Maximum size of a room's messages in memory, in bytes.
    #[arg(
        long,
        env = "FAULTLINE_HELD_BYTES",
        value_name = "BYTES",
        default_value = "1048576",
        value_parser = clap::value_parser!(u32).range(16_384..)
    )]
    pub held_bytes: u32,

    /// Number of frames that can wait in the send queue of one client. A client that reads more
    /// slowly is disconnected, and can resume.
    #[arg(
        long,
        env = "FAULTLINE_OUTBOX_FRAMES",
        value_name = "COUNT",
        default_value = "1024",
        value_parser = clap::value_parser!(u32).range(1..)
    )]
    pub outbox_frames: u32,

    /// Maximum size of a send queue, in bytes. Its largest frame does not count.
    #[arg(
        long,
        env = "FAULTLINE_OUTBOX_BYTES",
        value_name = "BYTES",
        default_value = "1048576",
        value_parser = clap::value_parser!(u32).range(1024..)
    )]
    pub outbox_bytes: u32,

    /// Requests per second that one connection may send. After a pause, it may send that many at
    /// once.
    #[arg(long, env = "FAULTLINE_ASKS_PER_SECOND", value_name = "COUNT", default_value = "20")]
    pub asks_per_second: NonZeroU32,

    /// Requests per second that all connections from one IP address may send together (for IPv6,
    /// from one /64 network).
    #[arg(
        long,
        env = "FAULTLINE_ASKS_PER_SECOND_AND_ADDRESS",
        value_name = "COUNT",
        default_value = "200"
    )]
    pub asks_per_second_and_address: NonZeroU32,
}

impl ChatLimits {
    /// How many messages a room keeps in memory.
    pub fn hold(&self) -> Retention {
        Retention { entries: self.held_messages, bytes: self.held_bytes }
    }

    /// The limits of one client's send queue.
    pub fn space(&self) -> Space {
        Space { frames: self.outbox_frames, bytes: self.outbox_bytes }
    }
}

#[cfg(test)]
impl ChatLimits {
    /// What these flags set.
    pub fn of(flags: &[&str]) -> Self {
        #[derive(clap::Parser)]
        struct Flags {
            #[command(flatten)]
            limits: ChatLimits,
        }
        let Flags { limits } = clap::Parser::parse_from([&["test"], flags].concat());
        limits
    }
}

//! Every scalar parameter, once.

use std::rc::Rc;

use kernel::{Delay, Param, Range, Span};

use super::content::Content;
use super::keys::Scheme;
use super::model::{Blog, Moving, Paging};
use super::sharding::Placing;
use super::state::USERS_MAX;

/// The names of the generated users.
const NAMES: [&str; 12] =
    ["Ada", "Bob", "Cleo", "Dan", "Lea", "Finn", "Eve", "Grace", "Hugo", "Ines", "Jan", "Kim"];

kernel::params! {
    /// The values of the parameters, in the order of the link.
    struct Values {
        /// How a shard makes ids. A Snowflake id has the time, the shard’s number and a sequence. Auto-increment
        /// counts 1, 2, 3. A stride is a step as large as the number of shards.
        major keys: u32 = 0, Range::Choice(&["snowflake", "auto-increment", "stride"]), "id scheme",
            labels: &["Snowflake ids", "auto-increment", "count with a stride"];
        /// How the next page is requested: by the id of the last row (cursor), or by the number of
        /// rows to skip (offset). The application can also filter out rows that were seen, or add the number of new
        /// posts to the offset.
        major paging: Paging = 0, Paging::RANGE, "pagination",
            labels: &["by cursor", "by offset", "by offset, filtered", "by offset plus new posts"];
        /// Whether a user’s posts are copied before the directory is switched to the new shard, or
        /// after it.
        major moving: Moving = 0, Moving::RANGE, "resharding",
            labels: &["copy, then switch", "switch, then copy"];
        /// How many shards there are at the start.
        major shards: u8 = 3, Range::Linear(1, 6), "shards";
        /// By how many ticks the clocks of shards 1, 3, 5 and 7 are ahead of the others.
        major skew: u32 = 0, Range::Linear(0, 40), "clock skew", "ticks";
        /// The last id of a moved user goes to the new shard, which then makes only greater ids.
        minor floor: bool = 1, Range::Switch, "last id moves along";
        /// How many users there are, unless you load your own posts.
        minor users: u32 = 7, Range::Linear(1, NAMES.len() as i64), "users";
        /// How many others each user follows at the start.
        minor follows: u8 = 4, Range::Linear(0, USERS_MAX as i64 - 1), "follows", "a user";
        /// How many posts each user has at the start.
        minor first_posts: u8 = 2, Range::Linear(0, 8), "posts at first", "a user";
        /// How many posts of each user a shard keeps. Older ones go to an archive, which no
        /// timeline reads.
        minor kept: u8 = 8, Range::Linear(1, 24), "posts kept", "a user";
        /// How many posts a page shows.
        minor rows: u8 = 5, Range::Linear(1, 12), "rows a page";
        /// How many pages a simulated reader reads one after the other.
        minor pages: u8 = 2, Range::Linear(1, 12), "pages read";
        /// How often the simulated users write, on average.
        minor writes: u32 = 8, Range::Linear(0, 100), "writes", "in 10 s";
        /// How many of these writes delete the author’s newest post.
        minor deletes: u32 = 0, Range::Linear(0, 50), "deletions", "% of writes";
        /// How often the simulated users begin to read, on average.
        minor reads: u32 = 6, Range::Linear(0, 100), "reads", "in 10 s";
        /// After how many seconds a shard joins by itself; 0 for never.
        minor joins_after: u64 = 0, Range::Linear(0, 60), "a shard joins after", "s",
            zero: "no shard joins by itself";
        /// The shortest time that a message takes.
        minor delay: Span = 300, Range::Linear(10, 2_000), "network latency", "ms";
        /// How much longer a message may take. Later messages can then overtake earlier ones.
        minor jitter: Span = 300, Range::Linear(0, 2_000), "jitter", "ms";
        /// How long the application waits for a shard before it answers without that shard; 0 for
        /// ever.
        minor patience: Span = 2_500, Range::Linear(0, 20_000), "shard timeout", "ms",
            zero: "no timeout for shards";
        /// How long a tick of the clocks takes in this run. In real Snowflake ids it is a
        /// millisecond.
        minor tick: Span = 500, Range::Linear(50, 60_000), "tick", "ms";
        /// At how many points of the ring each shard stands. More points spread the users more
        /// evenly.
        minor virtual_nodes: u32 = 128, Range::Log(1, 1_000), "virtual nodes", "a shard";
        /// Whether the posts of your file are on their shards at the start. Otherwise their users
        /// write them one by one.
        minor preload: bool = 0, Range::Switch, "preload your posts";
    }
}

pub(super) const PARAMS: &[Param] = Values::PARAMS;

/// The value of a parameter, by its key, in a list of all.
pub(super) fn param(values: &[i64], key: &str) -> i64 {
    let place = PARAMS.iter().position(|param| param.key == key);
    place.and_then(|place| values.get(place)).copied().unwrap_or_default()
}

impl Blog {
    /// Builds the model from the values of [`PARAMS`], in its order, and the contents of a loaded file.
    ///
    /// # Errors
    /// When there are too few or too many values, or the ring cannot be made.
    pub(super) fn of(values: &[i64], content: Option<Rc<Content>>) -> Result<Blog, String> {
        let set = Values::try_read(values)?;
        let names = match &content {
            Some(content) => content.users.clone(),
            None => NAMES.iter().take(set.users as usize).map(|name| (*name).into()).collect(),
        };
        let users = names.len() as u8;
        let placing = Placing::new(names, set.virtual_nodes).map_err(|why| why.to_string())?;
        let schemes = [Scheme::Snowflake, Scheme::AutoIncrement, Scheme::Stride];
        Ok(Blog {
            scheme: schemes[(set.keys as usize).min(schemes.len() - 1)],
            paging: set.paging,
            moving: set.moving,
            has_floor: set.floor,
            skew: set.skew,
            shards: set.shards,
            follows: set.follows,
            users,
            first_posts: match content {
                Some(_) if set.preload => Blog::WHOLE_FILE,
                Some(_) => 0,
                None => set.first_posts,
            },
            kept: set.kept,
            rows: set.rows,
            pages: set.pages,
            writes_per_10_s: set.writes,
            deletes_percent: set.deletes,
            reads_per_10_s: set.reads,
            patience: set.patience,
            tick: set.tick,
            joins_after: Span::secs(set.joins_after),
            travel: Delay::Between(set.delay, set.delay + set.jitter),
            placing: Rc::new(placing),
            content,
        })
    }
}

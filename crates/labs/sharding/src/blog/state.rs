//! The state at one step, without the scheduled events.

use kernel::{Aside, Time};

use super::keys::{Id, Worker};
use super::small_set::SmallSet;
use super::timeline::{Row, Start};

/// A user, by index.
pub type User = u8;

/// A shard's number, from 1. It is also its node in the space-time diagram and its worker id. No number is reused.
pub type ShardNo = u8;

/// The number of the application in the space-time diagram.
pub const APP: u8 = 0;

/// The most users.
pub const USERS_MAX: u8 = 16;

/// The most shards of a run, including those that have left.
pub const SHARDS_MAX: ShardNo = 8;

/// A post.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub struct Post {
    /// The id that its shard made. Timelines are merged by this alone.
    pub id: Id,
    /// The number of its write, which is unique even if ids collide. The application sends it as an idempotency key, so
    /// that a shard recognises a duplicate.
    pub number: u32,
    /// Who wrote it.
    pub author: User,
    /// Its text: 0 for a generated one, or else the position in the loaded file, from 1.
    pub entry: u16,
    /// When it was stored, in ticks of true time, which no part of the blog knows.
    pub at: u32,
}

impl Row for Post {
    fn id(&self) -> u64 {
        self.id
    }
}

/// The state of the application and of all shards.
#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub struct State {
    /// True time, in ticks.
    pub ticks: u32,
    /// The shards that users are placed on.
    pub members: SmallSet,
    /// The application's directory, by user.
    pub accounts: Vec<Account>,
    /// Every shard that there ever was, by number, from 1.
    pub shards: Vec<Shard>,
    /// How many writes were asked for.
    pub writes: u32,
    /// How many pages were asked for.
    pub asks: u32,
    /// How many posts of the loaded file were posted.
    pub entries: u16,
    /// What was done so far, for figures.
    pub tally: Aside<Tally>,
}

/// The application's record of a user, and the ground truth about their posts.
#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub struct Account {
    /// Whom they follow.
    pub follows: SmallSet,
    /// Where the application looks for their posts.
    pub home: ShardNo,
    /// Their move in progress.
    pub moving: Option<Move>,
    /// How often they were moved.
    pub epoch: u8,
    /// Their write in flight.
    pub write: Option<Write>,
    /// The page that they wait for.
    pub ask: Option<PageRequest>,
    /// What they have read, page by page.
    pub reading: Option<Reading>,
    /// Their posts that were stored and neither deleted nor archived, on whichever shard, newest
    /// first. This is the ground truth against which pages are checked, and a shard may know less. It has as many posts
    /// of a user as a shard keeps.
    pub live_posts: Vec<Post>,
    /// The id of their last post.
    pub latest: Option<Id>,
}

/// A move of a user in progress.
#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub struct Move {
    /// From where.
    pub from: ShardNo,
    /// To where.
    pub to: ShardNo,
    /// Since when.
    pub since: Aside<Time>,
}

/// Something that a user writes. Each user has one at a time.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub struct Write {
    /// Its number among all.
    pub number: u32,
    /// What is written.
    pub write_kind: WriteKind,
    /// The application holds it back until the user is moved.
    pub is_held: bool,
}

/// What is written.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub enum WriteKind {
    /// A new post; see [`Post::entry`].
    Post(u16),
    /// The deletion of the post with this id.
    Delete(Id),
}

/// Whose posts are read.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub enum Scope {
    /// Their own, and those of everybody whom they follow.
    Home,
    /// Those of one user.
    User(User),
}

/// A page that a user waits for.
#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub struct PageRequest {
    /// Its number among all.
    pub number: u32,
    /// Whose posts are read.
    pub scope: Scope,
    /// Those users.
    pub users: SmallSet,
    /// The index of the page, from 0.
    pub nth: u8,
    /// Where it begins.
    pub start: Start,
    /// The shards that have not answered, each with the users that it was asked for. A shard may be listed twice.
    pub waiting: Vec<(ShardNo, SmallSet)>,
    /// Which shards were asked.
    pub asked: SmallSet,
    /// The responses so far, one list of posts each.
    pub found: Vec<Vec<Post>>,
    /// The numbers of the posts that existed when the page was requested.
    pub stood: Vec<u32>,
    /// The reader is a simulated one, who goes on to the next page.
    pub goes_on: bool,
    /// Since when.
    pub since: Aside<Time>,
}

/// What a user has read, page by page.
#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub struct Reading {
    /// Whose posts.
    pub scope: Scope,
    /// Those users, as they were when it began.
    pub users: SmallSet,
    /// The rows, as they came.
    pub rows: Vec<Post>,
    /// How many rows each page had.
    pub pages: Vec<u8>,
    /// Where each page began, for the picture. Equality and hash ignore it.
    pub starts: Aside<Vec<Start>>,
    /// The numbers of the posts that existed when the first page was requested.
    pub stood: Vec<u32>,
    /// Which shards did not answer for some page.
    pub silent: SmallSet,
    /// The numbers of posts that should have been on the page where they belong and were not.
    pub missing: Vec<u32>,
    /// The indexes in `rows` that repeat a row of an earlier page.
    pub repeated: Vec<u8>,
    /// The numbers of the posts that paging has skipped.
    pub skipped: Vec<u32>,
    /// The last page has been read.
    pub is_over: bool,
}

/// A shard.
#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub struct Shard {
    /// Whether it runs.
    pub power: Power,
    /// By how many ticks its clock is ahead of a right one.
    pub ahead: u32,
    /// The state of its id generator.
    pub worker: Worker,
    /// Its data of each user.
    pub tables: Vec<Table>,
    /// Posts that wait until there is an id for them, oldest first. A crash loses them.
    pub waiting: Vec<(User, u32, u16)>,
}

/// Whether a shard runs.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub enum Power {
    /// It runs.
    Up,
    /// It has crashed; what it has stored is still on its disk.
    Down,
    /// It has left the ring and serves no user: it refuses the requests that still come.
    Drained,
}

/// A shard's data of one user.
#[derive(Clone, Debug, Default, PartialEq, Eq, Hash)]
pub struct Table {
    /// The shard's role for this user.
    pub duty: ShardRole,
    /// The epoch of the move that brought the user here. It is 0 at the start.
    pub epoch: u8,
    /// Their posts, newest first.
    pub posts: Vec<Post>,
    /// The greatest id that they were ever given.
    pub top: Option<Id>,
    /// The number of their last applied write.
    pub written: u32,
}

/// Which requests a shard serves for a user.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub enum ShardRole {
    /// Nothing: it refuses requests for them.
    #[default]
    None,
    /// It has handed the user over, and still serves reads.
    Reads,
    /// It serves reads and writes.
    Serves,
}

/// What was done so far.
#[derive(Clone, Copy, Debug, Default)]
pub struct Tally {
    /// Posts that were stored.
    pub stored: u32,
    /// Pages that were read.
    pub pages: u32,
    /// Of those, with a shard that did not answer.
    pub partial: u32,
    /// Pages that lack a post although every shard answered.
    pub incomplete: u32,
    /// Rows that were read twice.
    pub repeated: u32,
    /// Posts that paging skipped.
    pub skipped: u32,
    /// Users that were moved.
    pub moved: u32,
    /// Posts that got the id of another.
    pub collided: u32,
}

impl State {
    /// A user's account.
    pub fn account(&self, user: User) -> &Account {
        &self.accounts[usize::from(user)]
    }

    pub(super) fn account_mut(&mut self, user: User) -> &mut Account {
        &mut self.accounts[usize::from(user)]
    }

    /// A shard, by its number.
    pub fn shard(&self, number: ShardNo) -> &Shard {
        &self.shards[usize::from(number) - 1]
    }

    pub(super) fn shard_mut(&mut self, number: ShardNo) -> &mut Shard {
        &mut self.shards[usize::from(number) - 1]
    }

    /// The users, by index.
    pub fn users(&self) -> impl Iterator<Item = User> + use<> {
        0..self.accounts.len() as User
    }

    /// The numbers of all shards that there ever were.
    pub fn shard_numbers(&self) -> impl Iterator<Item = ShardNo> + use<> {
        1..=self.shards.len() as ShardNo
    }

    /// Whether a user is being moved.
    pub fn is_moving(&self) -> bool {
        self.accounts.iter().any(|account| account.moving.is_some())
    }

    /// How many posts are on the fullest shard of the ring, in per cent of an equal share of them.
    pub fn fullest_percent(&self) -> u32 {
        let posts = |number| self.shard(number).posts().count() as u32;
        let counts = || self.members.iter().map(posts);
        let (all, most) = (counts().sum::<u32>(), counts().max().unwrap_or(0));
        most * self.members.len() * 100 / all.max(1)
    }

    /// All posts that are stored and neither deleted nor archived.
    pub fn live_posts(&self) -> impl Iterator<Item = &Post> {
        self.accounts.iter().flat_map(|account| &account.live_posts)
    }

    /// The post of this number, unless it was deleted or archived.
    pub fn post(&self, number: u32) -> Option<&Post> {
        self.live_posts().find(|post| post.number == number)
    }
}

impl Shard {
    /// Its data of a user.
    pub fn table(&self, user: User) -> &Table {
        &self.tables[usize::from(user)]
    }

    pub(super) fn table_mut(&mut self, user: User) -> &mut Table {
        &mut self.tables[usize::from(user)]
    }

    /// All posts that it has.
    pub fn posts(&self) -> impl Iterator<Item = &Post> {
        self.tables.iter().flat_map(|table| &table.posts)
    }
}

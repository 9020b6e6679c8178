//! The rules: an application in front of shards, simulated users who write and read, and a person who
//! changes the shards.

use std::rc::Rc;

use kernel::{
    Allowance, Aside, Budget, Class, Cx, Delay, Draw, Figure, Law, Metric, Model, NodeStatus,
    Place, Row, Said, Search, Sign, Span,
};

use super::action::Action;
use super::content::Content;
use super::fact::Fact;
use super::keys::{Scheme, Worker};
use super::messages::{Event, Message};
use super::sharding::Placing;
use super::small_set::SmallSet;
use super::state::{
    Account, Post, Power, SHARDS_MAX, Scope, Shard, ShardNo, ShardRole, State, Table, Tally, User,
};
use super::{inspect, metrics, properties, words};

/// Posts that a search may have written.
pub const POSTS: Budget = Budget(Budget::FIRST);
/// Posts that a search may have deleted.
pub const DELETES: Budget = Budget(Budget::FIRST + 1);
/// Pages that a search may have read.
pub const PAGES: Budget = Budget(Budget::FIRST + 2);
/// Shards that may join and leave in a search.
pub const CHANGES: Budget = Budget(Budget::FIRST + 3);
/// Shards that may crash in a search.
pub const CRASHES: Budget = Budget(Budget::FIRST + 4);
/// Ticks that may pass in a search.
///
/// The clocks tick by an event. If shards read the kernel's clock, there would be dates in the state, and
/// a search would have to be a timed one.
pub const TICKS: Budget = Budget(Budget::FIRST + 5);

/// How long a message travels.
const LATENCY: u8 = 0;
/// When a simulated user posts next, and whether.
const NEXT_POST: u8 = 1;
/// Which user writes.
const WHICH_AUTHOR: u8 = 2;
/// Whether a write is a new post or a deletion.
const POST_OR_DELETE: u8 = 3;
/// When a simulated user reads next, and whether.
const NEXT_READ: u8 = 4;
/// The reader.
const WHICH_READER: u8 = 5;
/// How long a simulated user reads a page.
const THINK_TIME: u8 = 6;
/// Whether the clocks go on.
const HAS_NEXT_TICK: u8 = 7;

/// The parameters.
#[derive(Clone, Debug)]
pub struct Blog {
    /// How ids are made.
    pub scheme: Scheme,
    /// How the next page is asked for.
    pub paging: Paging,
    /// How users are moved.
    pub moving: Moving,
    /// Whether a user's last id goes along when they are moved, as a floor for the new shard.
    pub has_floor: bool,
    /// By how many ticks the clocks of shards with odd numbers are ahead.
    pub skew: u32,
    /// How many shards there are at first.
    pub shards: ShardNo,
    /// How many users there are.
    pub users: User,
    /// How many others each user follows at first.
    pub follows: User,
    /// How many posts each user has at first, or [`Blog::WHOLE_FILE`].
    pub first_posts: u8,
    /// How many posts a shard keeps of each user.
    pub kept: u8,
    /// How many rows a page has.
    pub rows: u8,
    /// How many pages a simulated reader reads one after the other.
    pub pages: u8,
    /// How often the simulated users write, in ten seconds; zero where only a person writes.
    pub writes_per_10_s: u32,
    /// Of a hundred of these, how many delete.
    pub deletes_percent: u32,
    /// How often the simulated users read, in ten seconds; zero where only a person reads.
    pub reads_per_10_s: u32,
    /// When a shard joins by itself, in a run; zero for never.
    pub joins_after: Span,
    /// The network latency of a message.
    pub travel: Delay,
    /// The application's timeout for shards. Zero means no timeout.
    pub patience: Span,
    /// How long a tick is.
    pub tick: Span,
    /// The shard of each user, for each set of members.
    pub placing: Rc<Placing>,
    /// The contents of the loaded file.
    pub content: Option<Rc<Content>>,
}

kernel::choices! {
    /// How the next page is asked for.
    pub enum Paging {
        /// Everything older than the last row.
        Cursor = "cursor",
        /// Everything but the first so many rows.
        Offset = "offset",
        /// By offset, and the rows that the reader has already seen are left out.
        FilteredOffset = "filtered-offset",
        /// By an offset that is raised by the number of posts that were written since the first page.
        AdjustedOffset = "adjusted-offset",
    }
}

kernel::choices! {
    /// How users are moved.
    pub enum Moving {
        /// Their posts are copied first. Then the directory is switched, one user at a time. Until then the old shard
        /// serves reads, and writes wait.
        CopyFirst = "copy-first",
        /// The directory is switched first, and the posts are copied after it.
        SwitchFirst = "switch-first",
    }
}

impl Blog {
    /// As [`Blog::first_posts`]: all posts of the loaded file.
    pub const WHOLE_FILE: u8 = u8::MAX;

    /// How many ticks ids may run ahead of a shard's clock: enough for a shard that gets a user from
    /// a shard whose clock is ahead.
    pub fn ahead(&self) -> u64 {
        u64::from(self.skew) + 1
    }

    /// By how many ticks a row may be older than a row below it.
    pub fn disorder(&self) -> u64 {
        u64::from(self.skew) + self.ahead()
    }

    /// What the clock of a shard says.
    pub fn clock(&self, state: &State, shard: ShardNo) -> u64 {
        u64::from(state.ticks) + u64::from(state.shard(shard).ahead)
    }

    /// The name of a user.
    pub fn user_name(&self, user: User) -> &str {
        self.placing.name(user)
    }

    /// The text of a post.
    pub fn text(&self, number: u32, entry: u16) -> &str {
        match &self.content {
            Some(content) if entry > 0 => content.text(entry),
            _ => words::sample_text(number),
        }
    }

    /// When a post of the loaded file was written, as the file has it.
    pub fn written_at(&self, post: &Post) -> Option<&str> {
        self.content.as_ref()?.entry(post.entry)?.at.as_deref()
    }

    /// A shard that joins now.
    pub(super) fn new_shard(&self, number: ShardNo, members: u32) -> Shard {
        let ahead = if number % 2 == 1 { self.skew } else { 0 };
        let worker = Worker { stride: members as u8, ..Worker::default() };
        let tables = vec![Table::default(); usize::from(self.users)];
        Shard { power: Power::Up, ahead, worker, tables, waiting: Vec::new() }
    }

    /// Sends a message.
    pub(super) fn send(&self, message: Message, cx: &mut Cx<'_, Blog>) {
        let wait = cx.delay(Draw::nth(LATENCY, message.key(), 0), self.travel);
        cx.after(wait, Event::Arrive(message));
    }

    /// Sends a message unless an equal one is in flight. This is for messages that are retried.
    pub(super) fn send_once(&self, message: Message, cx: &mut Cx<'_, Blog>) {
        let wait = cx.delay(Draw::nth(LATENCY, message.key(), 0), self.travel);
        cx.after_once(wait, Event::Arrive(message));
    }

    /// The state at the beginning, with the first posts stored.
    fn first_state(&self) -> State {
        let members: SmallSet = (1..=self.shards).collect();
        let homes = self.placing.homes(members);
        let account = |user: User| Account {
            follows: (1..=self.follows.min(self.users - 1))
                .map(|next| (user + next) % self.users)
                .collect(),
            home: homes[usize::from(user)],
            moving: None,
            epoch: 0,
            write: None,
            ask: None,
            reading: None,
            live_posts: Vec::new(),
            latest: None,
        };
        let shard = |number| self.new_shard(number, u32::from(self.shards));
        let mut state = State {
            ticks: 0,
            members,
            accounts: (0..self.users).map(account).collect(),
            shards: (1..=self.shards).map(shard).collect(),
            writes: 0,
            asks: 0,
            entries: 0,
            tally: Aside(Tally::default()),
        };
        for user in 0..self.users {
            let home = state.account(user).home;
            state.shard_mut(home).table_mut(user).duty = ShardRole::Serves;
        }
        let first: Vec<(User, u16)> = match &self.content {
            Some(content) if self.first_posts == Blog::WHOLE_FILE => {
                content.posts.iter().map(|post| post.author).zip(1..).collect()
            }
            _ => (0..self.first_posts).flat_map(|_| 0..self.users).map(|user| (user, 0)).collect(),
        };
        for (user, entry) in first {
            state.ticks += 1;
            state.writes += 1;
            state.entries = entry;
            let (home, number) = (state.account(user).home, state.writes);
            // This cannot fail, because each initial post has a tick of its own.
            let _ = self.store(&mut state, home, (user, number, entry));
        }
        state
    }

    fn gap(&self, per_10_s: u32) -> Delay {
        let mean = Span::micros(10_000_000 / u64::from(per_10_s.max(1)));
        Delay::Exponential { mean, most: mean * 4 }
    }

    fn on_post(&self, state: &mut State, cx: &mut Cx<'_, Blog>) {
        if !cx.fault(POSTS, Draw::next(NEXT_POST), 1, 1) {
            return;
        }
        let is_over = match &self.content {
            Some(content) => !self.post_entry(content, state, cx),
            None => {
                let user = cx.choose(Draw::next(WHICH_AUTHOR), u32::from(self.users)) as User;
                let deletes = cx.chance(Draw::next(POST_OR_DELETE), self.deletes_percent, 100);
                let newest = state.account(user).live_posts.first().map(|post| post.number);
                let action = match newest {
                    Some(number) if deletes => Action::Delete(number),
                    _ => Action::Post(user),
                };
                if self.accepts(state, &action) {
                    self.on_action(state, action, cx);
                }
                false
            }
        };
        if !is_over {
            let gap = cx.delay(Draw::next(NEXT_POST), self.gap(self.writes_per_10_s));
            cx.after(gap, Event::Post);
        }
    }

    /// Posts the next entry of the loaded file, unless its author has a write in flight. Returns false at the end of
    /// the file.
    fn post_entry(&self, content: &Content, state: &mut State, cx: &mut Cx<'_, Blog>) -> bool {
        let Some(author) = content.author(state.entries + 1) else { return false };
        if self.accepts(state, &Action::Post(author)) {
            state.entries += 1;
            self.write_post(state, author, state.entries, cx);
        }
        true
    }

    fn on_read(&self, state: &mut State, cx: &mut Cx<'_, Blog>) {
        if !cx.fault(PAGES, Draw::next(NEXT_READ), 1, 1) {
            return;
        }
        let user = cx.choose(Draw::next(WHICH_READER), u32::from(self.users)) as User;
        if self.accepts(state, &Action::Home(user)) {
            self.request_first_page(state, user, Scope::Home, true, cx);
        }
        let gap = cx.delay(Draw::next(NEXT_READ), self.gap(self.reads_per_10_s));
        cx.after(gap, Event::Read);
    }

    /// Schedules the next page of a simulated reader.
    pub(super) fn schedule_next_page(&self, reader: User, cx: &mut Cx<'_, Blog>) {
        let think_time = Delay::Between(Span::millis(600), Span::millis(1_400));
        let wait = cx.delay(Draw::next(THINK_TIME), think_time);
        cx.after(wait, Event::ReadOn(reader));
    }

    fn on_tick(&self, state: &mut State, cx: &mut Cx<'_, Blog>) {
        if !cx.fault(TICKS, Draw::next(HAS_NEXT_TICK), 1, 1) {
            return;
        }
        state.ticks += 1;
        cx.after(self.tick, Event::Tick);
        for shard in state.shard_numbers() {
            self.retry_waiting_posts(state, shard, cx);
        }
    }
}

impl Model for Blog {
    type State = State;
    type Event = Event;
    type Action = Action;
    type Fact = Fact;

    const VERSION: u32 = 2;
    const LAWS: &'static [Law<Blog>] = properties::LAWS;
    const METRICS: &'static [Metric<Blog>] = metrics::METRICS;
    const BUDGETS: &'static [Allowance] = &[
        Allowance { budget: POSTS, label: "posts written", limit: 1 },
        Allowance { budget: DELETES, label: "deletions of posts", limit: 0 },
        Allowance { budget: PAGES, label: "pages read", limit: 2 },
        Allowance { budget: CHANGES, label: "changes of shards", limit: 1 },
        Allowance { budget: CRASHES, label: "crashes of shards", limit: 0 },
        Allowance { budget: TICKS, label: "ticks of the clocks", limit: 0 },
    ];

    fn search(&self) -> Search {
        Search::Untimed
    }

    fn start(&self) -> (State, Vec<(Span, Event)>) {
        let mut scheduled = vec![(self.tick, Event::Tick)];
        if self.reads_per_10_s > 0 {
            scheduled.push((Span::millis(100), Event::Read));
        }
        if self.writes_per_10_s > 0 {
            scheduled.push((Span::millis(300), Event::Post));
        }
        if self.joins_after > Span::ZERO {
            scheduled.push((self.joins_after, Event::Join));
        }
        (self.first_state(), scheduled)
    }

    fn on_event(&self, state: &mut State, event: Event, cx: &mut Cx<'_, Blog>) {
        match event {
            Event::Tick => self.on_tick(state, cx),
            Event::Post => self.on_post(state, cx),
            Event::Read => self.on_read(state, cx),
            Event::ReadOn(reader) => {
                if self.accepts(state, &Action::Next(reader)) {
                    self.request_next_page(state, reader, true, cx);
                }
            }
            Event::Join => {
                if self.accepts(state, &Action::AddShard) {
                    self.add_shard(state, cx);
                }
            }
            Event::PageLate(reader, ask) => self.on_page_timeout(state, reader, ask, cx),
            Event::WriteLate(user, write) => self.on_write_timeout(state, user, write, cx),
            Event::MoveLate(user, epoch) => self.on_move_timeout(state, user, epoch, cx),
            Event::Arrive(message) => self.on_message(state, message, cx),
        }
    }

    fn on_action(&self, state: &mut State, action: Action, cx: &mut Cx<'_, Blog>) {
        self.act(state, action, cx);
    }

    fn actions(&self, state: &State, out: &mut Vec<Action>) {
        self.menu(state, out);
    }

    fn accepts(&self, state: &State, action: &Action) -> bool {
        self.is_enabled(state, action)
    }

    fn price(&self, action: &Action) -> Option<Budget> {
        match action {
            Action::Post(_) => Some(POSTS),
            Action::Delete(_) => Some(DELETES),
            Action::Home(_) | Action::Posts(..) | Action::Next(_) => Some(PAGES),
            Action::AddShard | Action::RemoveShard(_) => Some(CHANGES),
            Action::Crash(_) => Some(CRASHES),
            Action::Restart(_) | Action::Follow(..) | Action::Unfollow(..) => None,
        }
    }

    fn is_random_fault(&self, action: &Action) -> bool {
        matches!(action, Action::Crash(_))
    }

    fn class(&self, event: &Event) -> Class {
        match event {
            Event::Arrive(_) => Class::Message,
            _ => Class::Timer,
        }
    }

    fn calm(&self, state: &State) -> bool {
        state.shards.iter().all(|shard| shard.power != Power::Down)
    }

    fn say(&self, fact: &Fact) -> Said {
        words::say(self, fact)
    }

    fn name_event(&self, event: &Event) -> String {
        words::name_event(self, event)
    }

    fn name_action(&self, action: &Action) -> String {
        words::name_action(self, action)
    }

    fn write_action(&self, action: &Action) -> String {
        action.to_string()
    }

    fn read_action(&self, _: &State, text: &str) -> Option<Action> {
        Action::read(text)
    }

    fn figures(&self, state: &State) -> Vec<Figure> {
        inspect::figures(self, state)
    }

    fn nodes(&self, state: &State) -> Vec<String> {
        let shards = state.shard_numbers().map(words::shard);
        std::iter::once("app".to_owned()).chain(shards).collect()
    }

    fn node_status(&self, state: &State, node: u8) -> NodeStatus {
        match node.checked_sub(1).and_then(|at| state.shards.get(usize::from(at))) {
            Some(shard) if shard.power != Power::Up => NodeStatus::Down,
            _ => NodeStatus::Up,
        }
    }

    fn place(&self, event: &Event) -> Option<Place> {
        inspect::place(event)
    }

    fn caption(&self, event: &Event) -> String {
        words::caption(self, event)
    }

    fn sign(&self, fact: &Fact) -> Option<Sign> {
        inspect::sign(fact)
    }

    fn outline(&self, state: &State) -> Vec<Row> {
        inspect::outline(self, state)
    }
}

/// Whether one shard more may join.
pub(super) fn has_room(state: &State) -> bool {
    state.shards.len() < usize::from(SHARDS_MAX)
}

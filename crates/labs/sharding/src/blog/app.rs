//! The application: it looks up each user's shard in its directory, reads pages by scatter-gather, and forwards writes.

use std::rc::Rc;

use kernel::{Aside, Cx, Span, Time};

use super::checker;
use super::fact::{Fact, Page};
use super::keys::Id;
use super::messages::{Body, Event, Message};
use super::model::{Blog, Paging};
use super::small_set::SmallSet;
use super::state::{PageRequest, Post, Reading, Scope, ShardNo, State, User, Write, WriteKind};
use super::timeline::{self, Start};

/// The most pages that a reader can page through.
pub const PAGES_MAX: usize = 12;

/// The parameters of a page request.
struct PageQuery {
    scope: Scope,
    users: SmallSet,
    nth: u8,
    start: Start,
    goes_on: bool,
}

impl Reading {
    /// Whether there may be another page.
    pub fn can_go_on(&self) -> bool {
        !self.is_over && self.pages.len() < PAGES_MAX
    }

    /// How many posts its authors have written since its first page was requested, without those that it has shown.
    pub fn new_posts(&self, state: &State) -> usize {
        let is_known = |number| self.stood.contains(&number) || self.has_shown(number);
        state
            .live_posts()
            .filter(|post| self.users.has(post.author) && !is_known(post.number))
            .count()
    }

    /// Whether the post of this number was on one of its pages.
    fn has_shown(&self, number: u32) -> bool {
        self.rows.iter().any(|row| row.number == number)
    }
}

impl Blog {
    /// A user begins to read.
    pub(super) fn request_first_page(
        &self,
        state: &mut State,
        reader: User,
        scope: Scope,
        goes_on: bool,
        cx: &mut Cx<'_, Blog>,
    ) {
        let users = match scope {
            Scope::Home => state.account(reader).follows.with(reader),
            Scope::User(user) => SmallSet::one(user),
        };
        let start = match self.paging {
            Paging::Cursor => Start::Cursor(None),
            Paging::Offset | Paging::FilteredOffset | Paging::AdjustedOffset => Start::Offset(0),
        };
        self.request_page(state, reader, PageQuery { scope, users, nth: 0, start, goes_on }, cx);
    }

    /// A user turns the page.
    pub(super) fn request_next_page(
        &self,
        state: &mut State,
        reader: User,
        goes_on: bool,
        cx: &mut Cx<'_, Blog>,
    ) {
        let Some(reading) = &state.account(reader).reading else { return };
        let start = match self.paging {
            Paging::Cursor => Start::Cursor(reading.rows.last().map(|post| post.id)),
            Paging::Offset => Start::Offset(reading.rows.len() as u32),
            Paging::FilteredOffset => {
                Start::Offset(reading.pages.len() as u32 * u32::from(self.rows))
            }
            // The count is taken to be instant and exact.
            Paging::AdjustedOffset => {
                Start::Offset((reading.rows.len() + reading.new_posts(state)) as u32)
            }
        };
        let (scope, users, nth) = (reading.scope, reading.users, reading.pages.len() as u8);
        self.request_page(state, reader, PageQuery { scope, users, nth, start, goes_on }, cx);
    }

    fn request_page(
        &self,
        state: &mut State,
        reader: User,
        wanted: PageQuery,
        cx: &mut Cx<'_, Blog>,
    ) {
        let PageQuery { scope, users, nth, start, goes_on } = wanted;
        state.asks += 1;
        let stood = state.live_posts().filter(|post| users.has(post.author));
        let mut ask = PageRequest {
            number: state.asks,
            scope,
            users,
            nth,
            start,
            waiting: Vec::new(),
            asked: SmallSet::default(),
            found: Vec::new(),
            stood: stood.map(|post| post.number).collect(),
            goes_on,
            since: Aside(Time::ZERO),
        };
        cx.record(|now| ask.since.0 = now);
        self.fetch(state, &mut ask, reader, users, cx);
        cx.tell(Fact::Asked { reader, scope, nth, shards: ask.asked });
        if self.patience > Span::ZERO && !ask.waiting.is_empty() {
            cx.after(self.patience, Event::PageLate(reader, ask.number));
        }
        let is_complete = ask.waiting.is_empty();
        state.account_mut(reader).ask = Some(ask);
        if is_complete {
            self.finish_page(state, reader, cx);
        }
    }

    /// Asks the shard of each of these users, each shard once.
    fn fetch(
        &self,
        state: &State,
        ask: &mut PageRequest,
        reader: User,
        users: SmallSet,
        cx: &mut Cx<'_, Blog>,
    ) {
        for shard in state.shard_numbers() {
            let users: SmallSet =
                users.iter().filter(|user| state.account(*user).home == shard).collect();
            if users.is_empty() {
                continue;
            }
            let (number, start) = (ask.number, ask.start);
            let rows = start.wanted(self.rows.into()) as u16;
            let body = Body::Fetch { reader, ask: number, users, start, rows };
            self.send(Message::to_shard(shard, body), cx);
            ask.waiting.push((shard, users));
            ask.asked = ask.asked.with(shard);
        }
    }

    /// A shard has answered for a page.
    pub(super) fn on_rows(
        &self,
        state: &mut State,
        from: ShardNo,
        (reader, number, users, elsewhere): (User, u32, SmallSet, SmallSet),
        posts: Vec<Post>,
        cx: &mut Cx<'_, Blog>,
    ) {
        let Some(mut ask) = state.account_mut(reader).ask.take_if(|ask| ask.number == number)
        else {
            return;
        };
        if let Some(at) = ask.waiting.iter().position(|waiting| *waiting == (from, users)) {
            ask.waiting.remove(at);
            ask.found.push(posts);
            self.fetch(state, &mut ask, reader, elsewhere, cx);
        }
        let is_complete = ask.waiting.is_empty();
        state.account_mut(reader).ask = Some(ask);
        if is_complete {
            cx.cancel(&Event::PageLate(reader, number));
            self.finish_page(state, reader, cx);
        }
    }

    /// A page request has timed out. The page is returned without the shards that did not answer, and is marked as
    /// partial.
    pub(super) fn on_page_timeout(
        &self,
        state: &mut State,
        reader: User,
        number: u32,
        cx: &mut Cx<'_, Blog>,
    ) {
        if state.account(reader).ask.as_ref().is_some_and(|ask| ask.number == number) {
            self.finish_page(state, reader, cx);
        }
    }

    /// Merges what the shards have sent, and shows it to the reader.
    fn finish_page(&self, state: &mut State, reader: User, cx: &mut Cx<'_, Blog>) {
        let Some(ask) = state.account_mut(reader).ask.take() else { return };
        let lists: Vec<&[Post]> = ask.found.iter().map(Vec::as_slice).collect();
        let (mut rows, _) = timeline::page(&lists, ask.start, self.rows.into());
        let is_last = rows.len() < usize::from(self.rows);
        if self.paging == Paging::FilteredOffset
            && ask.nth > 0
            && let Some(reading) = &state.account(reader).reading
        {
            rows.retain(|row| !reading.has_shown(row.number));
        }
        let mut took = Span::ZERO;
        cx.record(|now| took = now.since(ask.since.0));
        let mut page = Page {
            reader,
            scope: ask.scope,
            nth: ask.nth,
            start: ask.start,
            shards: ask.asked.len() as u8,
            silent: ask.waiting.iter().map(|(shard, _)| *shard).collect(),
            rows,
            sent: lists.iter().map(|list| list.len() as u16).sum(),
            missing: Vec::new(),
            repeated: Vec::new(),
            skipped: Vec::new(),
            took,
        };
        checker::check_page(state, &ask, &mut page, is_last);
        cx.tell(Fact::Read(Rc::new(page)));
        let reading = state.account(reader).reading.as_ref();
        let wants_more = ask.goes_on && ask.nth + 1 < self.pages;
        if wants_more && reading.is_some_and(Reading::can_go_on) {
            self.schedule_next_page(reader, cx);
        }
    }

    /// A user writes a post: a generated one, or an entry of the loaded file.
    pub(super) fn write_post(
        &self,
        state: &mut State,
        user: User,
        entry: u16,
        cx: &mut Cx<'_, Blog>,
    ) {
        let number = state.writes + 1;
        cx.tell(Fact::Wrote(user, number));
        self.write(state, user, WriteKind::Post(entry), cx);
    }

    /// The author of a post deletes it.
    pub(super) fn write_delete(&self, state: &mut State, number: u32, cx: &mut Cx<'_, Blog>) {
        let Some(Post { id, author, .. }) = state.post(number).copied() else { return };
        cx.tell(Fact::Deletes(author, id));
        self.write(state, author, WriteKind::Delete(id), cx);
    }

    fn write(&self, state: &mut State, user: User, write_kind: WriteKind, cx: &mut Cx<'_, Blog>) {
        state.writes += 1;
        let number = state.writes;
        state.account_mut(user).write = Some(Write { number, write_kind, is_held: false });
        if self.patience > Span::ZERO {
            cx.after(self.patience, Event::WriteLate(user, number));
        }
        self.forward_write(state, user, cx);
    }

    /// Forwards a user's write to their shard, or holds it back while they are being moved.
    pub(super) fn forward_write(&self, state: &mut State, user: User, cx: &mut Cx<'_, Blog>) {
        let must_wait = self.must_hold_write(state, user);
        let account = state.account_mut(user);
        let Some(write) = &mut account.write else { return };
        write.is_held = must_wait;
        if must_wait {
            cx.tell(Fact::HeldBack(user));
            return;
        }
        let (write, home) = (*write, account.home);
        let body = match write.write_kind {
            WriteKind::Post(entry) => Body::Put { user, write: write.number, entry },
            WriteKind::Delete(id) => Body::Delete { user, write: write.number, id },
        };
        self.send(Message::to_shard(home, body), cx);
    }

    /// A shard has acknowledged a write.
    pub(super) fn on_write_ack(
        &self,
        state: &mut State,
        user: User,
        number: u32,
        id: Option<Id>,
        cx: &mut Cx<'_, Blog>,
    ) {
        let account = state.account_mut(user);
        if account.write.take_if(|write| write.number == number).is_some() {
            cx.cancel(&Event::WriteLate(user, number));
            cx.tell(Fact::Acknowledged(user, id));
        }
    }

    /// A shard has rejected a write, because it no longer serves the user. The application retries.
    pub(super) fn on_wrong_shard(
        &self,
        state: &mut State,
        user: User,
        number: u32,
        cx: &mut Cx<'_, Blog>,
    ) {
        let write = state.account(user).write.filter(|write| write.number == number);
        if write.is_some_and(|write| !write.is_held) {
            self.forward_write(state, user, cx);
        }
    }

    /// No acknowledgement has come in time: the author learns that the write may be done or not.
    pub(super) fn on_write_timeout(
        &self,
        state: &mut State,
        user: User,
        number: u32,
        cx: &mut Cx<'_, Blog>,
    ) {
        let account = state.account_mut(user);
        if account.write.take_if(|write| write.number == number).is_some() {
            cx.tell(Fact::WriteLate(user));
        }
    }
}

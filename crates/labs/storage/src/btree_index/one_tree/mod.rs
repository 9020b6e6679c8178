//! The lab's driver: one small tree with the user's keys.
//!
//! Tree and pool are those of the library. This model only reads the pages of a request one by one.

#[cfg(feature = "view")]
mod layout;
mod play;
#[cfg(test)]
mod tests;
#[cfg(feature = "view")]
mod view;
mod words;

pub(super) use play::PLAY;

use super::pool::Pool;
use super::tree::{Cut, Page, PageId, Policy, Shape, Touch, Tree};
use super::{IndexPages, KeyKind, Setup, properties};
use kernel::{Class, Cx, Draw, Figure, Holds, Law, Model, Said, Search, Span, rng};
use lab_kit::check::seen;
use lab_kit::play::Driver;
use words::{Action, Event, Fact, Request};

type Key = u128;

/// A page holds so many keys.
const PAGE_KEYS: usize = 3;
/// The picture has room for three digits, and for the leaves of so many keys.
const KEY_MAX: Key = 999;
const KEYS_MAX: usize = 40;
/// Random keys stay below this, among the first ones.
const RANDOM_END: Key = 100;
/// They leave a full leaf where the example of the field belongs.
const FIRST_KEYS: [Key; 8] = [4, 12, 21, 30, 58, 65, 37, 80];
/// The rows of *Break it*.
const GROWTH: usize = 20;
const BEAT: Span = Span::millis(500);

/// The parameters.
#[derive(Clone, Debug)]
struct OneTree {
    policy: Policy,
    pool_pages: u32,
    /// Whether the ids of the rows by which the table grows are random. Otherwise they ascend.
    has_random_ids: bool,
}

#[derive(Clone, Debug, PartialEq, Eq, Hash)]
struct State {
    tree: Tree,
    pool: Pool,
    /// The keys that were inserted, in ascending order.
    keys: Vec<Key>,
    trip: Option<Trip>,
}

/// The latest request, and what it has done so far.
#[derive(Clone, Debug, PartialEq, Eq, Hash)]
struct Trip {
    request: Request,
    phase: Phase,
    /// The path from the root to a leaf, and then the further leaves of a scan.
    pages: Vec<PageId>,
    /// How many of them have been read.
    read: usize,
    from_disk: Vec<PageId>,
    to_disk: Vec<PageId>,
    /// From the leaf up.
    splits: Vec<Split>,
}

#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
enum Phase {
    Reading,
    /// The key has reached a full leaf.
    Overflowing,
    Inserted,
    /// The full leaf has passed keys to its neighbours.
    Shared,
    Duplicate,
    NoRoom,
    /// A lookup or a scan has its answer.
    Answered,
}

#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
struct Split {
    halves: [PageId; 2],
    is_leaf: bool,
    is_root: bool,
    /// The key that the parent got for the new page.
    separator: Key,
}

impl Trip {
    fn is_over(&self) -> bool {
        !matches!(self.phase, Phase::Reading | Phase::Overflowing)
    }

    /// Shows a touch to the pool, and notes what went through the disk.
    fn touch(&mut self, pool: &mut Pool, touch: Touch, pages: u32) {
        let dirty = Vec::from_iter((0..pages).filter(|id| pool.is_dirty(*id) == Some(true)));
        if let Touch::Read(id) | Touch::Write(id) = touch
            && pool.is_dirty(id).is_none()
        {
            self.from_disk.push(id);
        }
        pool.touch(touch);
        self.to_disk.extend(dirty.into_iter().filter(|id| pool.is_dirty(*id).is_none()));
    }
}

impl State {
    fn keys_of(&self, page: PageId) -> &[Key] {
        self.tree.page(page).map_or(&[], Page::keys)
    }

    fn children_of(&self, page: PageId) -> &[PageId] {
        if let Some(Page::Inner(inner)) = self.tree.page(page) { &inner.children } else { &[] }
    }

    fn has(&self, key: Key) -> bool {
        self.tree.search(key, |_| ()).is_some()
    }

    fn is_full(&self) -> bool {
        self.keys.len() >= KEYS_MAX
    }

    fn is_on_disk(&self, page: PageId) -> bool {
        self.pool.is_dirty(page).is_none()
    }

    /// The pages from the root to the leaf of a key.
    fn path(&self, key: Key) -> Vec<PageId> {
        let mut pages = Vec::new();
        self.tree.search(key, |touch| {
            if let Touch::Read(page) = touch {
                pages.push(page);
            }
        });
        pages
    }

    fn range(&self, from: Key, to: Key) -> Vec<Key> {
        self.tree.range(from).map(|(key, _)| key).take_while(|key| *key <= to).collect()
    }

    fn next_key(&self) -> Key {
        self.keys.last().map_or(1, |last| last + 1)
    }

    fn free_keys(&self) -> Vec<Key> {
        (1..RANDOM_END).filter(|key| !self.has(*key)).collect()
    }

    fn can_grow(&self) -> bool {
        self.keys.len() + GROWTH <= KEYS_MAX && self.next_key() + GROWTH as Key <= KEY_MAX + 1
    }

    /// The smallest key below a page. Without deletes, that is its separator.
    fn smallest(&self, page: PageId) -> Key {
        match self.children_of(page).first() {
            Some(child) => self.smallest(*child),
            None => self.keys_of(page).first().copied().unwrap_or(0),
        }
    }

    fn begin(&mut self, request: Request, cx: &mut Cx<'_, OneTree>) {
        let mut pages = self.path(request.key());
        while let Request::Scan(_, to) = request
            && let Some(Page::Leaf(leaf)) = pages.last().and_then(|id| self.tree.page(*id))
            && let Some(next) = leaf.next.filter(|_| leaf.keys.last() < Some(&to))
        {
            pages.push(next);
        }
        let (from_disk, to_disk, splits) = Default::default();
        let phase = Phase::Reading;
        self.trip = Some(Trip { request, phase, pages, read: 0, from_disk, to_disk, splits });
        cx.tell(Fact::Began(request));
        cx.after(BEAT, Event::Next);
    }

    /// Reads the next page, or does what the request came for.
    fn go_on(&mut self, trip: &mut Trip, cx: &mut Cx<'_, OneTree>) {
        if let Some(page) = trip.pages.get(trip.read).copied() {
            let is_from_disk = self.is_on_disk(page);
            trip.touch(&mut self.pool, Touch::Read(page), self.tree.pages());
            trip.read += 1;
            return cx.tell(Fact::Read { keys: self.keys_of(page).to_vec(), is_from_disk });
        }
        let key = trip.request.key();
        let is_tight = self.keys_of(self.tree.leaf_of(key)).len() == PAGE_KEYS;
        trip.phase = match trip.request {
            Request::Find(_) | Request::Scan(..) => Phase::Answered,
            Request::Insert(_) if self.has(key) => Phase::Duplicate,
            Request::Insert(_) if self.is_full() => Phase::NoRoom,
            Request::Insert(_) if is_tight && trip.phase == Phase::Reading => Phase::Overflowing,
            Request::Insert(_) => {
                self.insert(key, trip, cx);
                let is_shared = is_tight && trip.splits.is_empty();
                if is_shared { Phase::Shared } else { Phase::Inserted }
            }
        };
        cx.tell(Fact::Reached(trip.request, trip.phase));
    }

    fn insert(&mut self, key: Key, trip: &mut Trip, cx: &mut Cx<'_, OneTree>) {
        let root = self.tree.root();
        // The path has been read already.
        for touch in self.put(key).into_iter().skip(trip.pages.len()) {
            trip.touch(&mut self.pool, touch, self.tree.pages());
            if let Touch::Split(Cut { page, into, is_leaf, is_edge }) = touch {
                let (is_root, separator) = (page == root, self.smallest(into));
                let split = Split { halves: [page, into], is_leaf, is_root, separator };
                trip.splits.push(split);
                cx.tell(Fact::Split { split, is_at_edge: is_edge });
            }
        }
    }

    /// Puts a new key into the tree, and returns what that did to its pages.
    fn put(&mut self, key: Key) -> Vec<Touch> {
        let mut touches = Vec::new();
        _ = self.tree.insert(key, 0, |touch| touches.push(touch));
        self.keys.insert(self.keys.partition_point(|it| *it < key), key);
        touches
    }
}

impl OneTree {
    fn grow(&self, state: &mut State, cx: &mut Cx<'_, OneTree>) {
        for _ in 1..GROWTH {
            let key = self.new_ids(state)[0];
            state.put(key).into_iter().for_each(|touch| state.pool.touch(touch));
        }
        cx.tell(Fact::Grew { is_random: self.has_random_ids });
        // The row that is shown needs the disk, if any can. A split would distract from that.
        let ids = self.new_ids(state);
        let shown = ids.iter().min_by_key(|key| {
            let leaf = state.tree.leaf_of(**key);
            (!state.is_on_disk(leaf), state.keys_of(leaf).len() == PAGE_KEYS)
        });
        state.begin(Request::Insert(*shown.unwrap_or(&ids[0])), cx);
    }

    /// The ids that the next row may get. Random ones come in an order that is the same in each run.
    fn new_ids(&self, state: &State) -> Vec<Key> {
        match self.has_random_ids {
            true => kernel::order::sorted(state.free_keys(), |key| (rng::mix(*key as u64), 0)),
            false => vec![state.next_key()],
        }
    }

    fn holding(&self, keys: &[Key]) -> State {
        let shape = Shape::new(64, 8, 4).expect("three keys fit into such a page");
        let (tree, pool) = (Tree::new(shape, self.policy), Pool::new(self.pool_pages));
        let mut state = State { tree, pool, keys: Vec::new(), trip: None };
        state.pool.touch(Touch::Made(state.tree.root()));
        for key in keys {
            state.put(*key).into_iter().for_each(|touch| state.pool.touch(touch));
        }
        state
    }
}

fn found(state: &State) -> Holds {
    state.tree.check().map_err(|flaw| flaw.to_string())?;
    let lost = state.keys.iter().find(|key| !state.has(**key));
    lost.map_or(Ok(()), |key| Err(format!("key {key} is not found").into()))
}

fn splits_at_edge(model: &OneTree, state: &State, facts: &[Fact]) -> Holds {
    let key = state.trip.as_ref().map(|trip| trip.request.key());
    let is_halved = facts.iter().any(|it| matches!(it, Fact::Split { is_at_edge: false, .. }));
    match is_halved && model.concerns(properties::EDGE) && state.keys.last().copied() == key {
        true => Err("the largest key halved a page".into()),
        false => Ok(()),
    }
}

fn fits(pool: &Pool) -> Holds {
    match (pool.used(), pool.room()) {
        (used, room) if used > room => {
            Err(format!("a pool with room for {room} pages holds {used}").into())
        }
        _ => Ok(()),
    }
}

fn has_seen(state: &State, is_seen: fn(&Trip) -> bool) -> Holds {
    seen(state.trip.as_ref().is_some_and(is_seen))
}

impl Model for OneTree {
    type State = State;
    type Event = Event;
    type Action = Action;
    type Fact = Fact;

    const VERSION: u32 = <IndexPages as Model>::VERSION;
    const LAWS: &'static [Law<OneTree>] = &[
        Law::always(properties::FOUND, |_, state, _| found(state)),
        Law::sometimes(properties::SPLIT, |_, state, _| {
            has_seen(state, |it| !it.splits.is_empty())
        }),
        Law::sometimes(properties::READ, |_, state, _| {
            has_seen(state, |it| !it.from_disk.is_empty())
        }),
        Law::always_told(properties::EDGE, splits_at_edge),
        Law::sometimes(properties::GROWS, |_, state, _| {
            has_seen(state, |it| it.splits.iter().any(|split| split.is_root))
        }),
        Law::always(properties::FITS, |_, state: &State, _| fits(&state.pool)),
        Law::sometimes(properties::WRITTEN, |_, state, _| {
            has_seen(state, |it| !it.to_disk.is_empty())
        }),
        Law::at_rest(properties::WHOLE, |_, state: &State, _| {
            state.tree.check().map_err(|flaw| flaw.to_string().into())
        }),
    ];
    const MESSAGES: bool = false;

    fn search(&self) -> Search {
        Search::Untimed
    }

    fn start(&self) -> (State, Vec<(Span, Event)>) {
        (self.holding(&FIRST_KEYS), Vec::new())
    }

    fn class(&self, _: &Event) -> Class {
        Class::Timer
    }

    fn actions(&self, state: &State, out: &mut Vec<Action>) {
        let all = [Action::Next, Action::Random, Action::Clear, Action::Pool(self.pool_pages)];
        out.extend(all.into_iter().filter(|action| self.accepts(state, action)));
    }

    fn by_hand(&self, state: &State, out: &mut Vec<Action>) {
        // One path and two more pages.
        let tight = u32::from(state.tree.height()) + 2;
        let shrink = (tight < state.pool.room()).then_some(Action::Pool(tight));
        let all = [Action::Restore, Action::Grow].into_iter().chain(shrink);
        out.extend(all.filter(|action| self.accepts(state, action)));
    }

    fn accepts(&self, state: &State, action: &Action) -> bool {
        state.trip.as_ref().is_none_or(Trip::is_over)
            && match action {
                Action::Next => state.next_key() <= KEY_MAX,
                Action::Pool(pages) => *pages != state.pool.room(),
                Action::Restore => state.pool.room() < self.pool_pages,
                Action::Grow => state.can_grow(),
                Action::Ask(_) | Action::Random | Action::Clear => true,
            }
    }

    fn on_action(&self, state: &mut State, action: Action, cx: &mut Cx<'_, OneTree>) {
        match action {
            Action::Ask(request) => state.begin(request, cx),
            Action::Next => state.begin(Request::Insert(state.next_key()), cx),
            Action::Random => {
                let free = state.free_keys();
                let key = free[cx.choose(Draw::next(0), free.len() as u32) as usize];
                state.begin(Request::Insert(key), cx);
            }
            Action::Clear => {
                *state = self.holding(&[]);
                cx.tell(Fact::Cleared);
            }
            Action::Grow => self.grow(state, cx),
            Action::Restore => self.on_action(state, Action::Pool(self.pool_pages), cx),
            Action::Pool(pages) => {
                state.pool.resize(pages);
                state.trip = None;
                cx.tell(Fact::Resized(pages));
            }
        }
    }

    fn on_event(&self, state: &mut State, _: Event, cx: &mut Cx<'_, OneTree>) {
        let Some(mut trip) = state.trip.take() else { return };
        state.go_on(&mut trip, cx);
        if !trip.is_over() {
            cx.after(BEAT, Event::Next);
        }
        state.trip = Some(trip);
    }

    fn figures(&self, state: &State) -> Vec<Figure> {
        let count =
            |key, label, count: u64| Figure { key, label, value: Some(count as f64), unit: "" };
        let traffic = state.pool.traffic();
        vec![
            count("keys", "Keys", state.keys.len() as u64),
            count("pages", "Pages", state.tree.pages().into()),
            count("levels", "Levels", state.tree.height().into()),
            count("read", "Pages read from disk", traffic.read),
            count("written", "Pages written to disk", traffic.written),
        ]
    }

    fn say(&self, fact: &Fact) -> Said {
        fact.said()
    }

    fn name_event(&self, _: &Event) -> String {
        "the request goes on".to_owned()
    }

    fn name_action(&self, action: &Action) -> String {
        action.words()
    }

    fn write_action(&self, action: &Action) -> String {
        action.text()
    }

    fn read_action(&self, _: &State, text: &str) -> Option<Action> {
        Action::read(text)
    }
}

impl Driver for OneTree {
    const BY_CLOCK: bool = false;

    fn build(params: &[i64]) -> Result<OneTree, String> {
        Setup::of(params).map(|it| OneTree {
            policy: it.policy,
            pool_pages: it.pool_pages,
            has_random_ids: it.key == KeyKind::UuidV4,
        })
    }

    fn concerns(&self, law: &str) -> bool {
        law != properties::EDGE || self.policy.split != super::tree::Split::Middle
    }

    fn warning(&self, state: &State, law: &str) -> Option<String> {
        let (room, pages) = (state.pool.room(), state.tree.pages());
        (law == properties::FITS && room < pages && state.pool.traffic().read > 0)
            .then(|| format!("Slow: only {room} of {pages} pages fit in memory"))
    }

    fn summary(&self, state: &State) -> String {
        let level = |pages: Vec<PageId>| {
            pages.into_iter().map(|id| words::page(state.keys_of(id))).collect::<Vec<_>>().join(" ")
        };
        let levels = Vec::from_iter(state.tree.levels().into_iter().map(level));
        format!("A B+ tree, from its root down to its leaves: {}.", levels.join(", then "))
    }

    #[cfg(feature = "view")]
    fn stage(frame: &kernel::Frame<'_, OneTree>, scene: &lab_kit::view::Scene) -> yew::Html {
        view::picture(frame, scene)
    }
}

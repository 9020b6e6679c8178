//! Two replicas, the repair between them, and its laws.

use super::by_hand::{self, Comparison};
use super::tree::{Descent, Shape, Tree, chain};
use kernel::Range::{Choice, Linear, Log, Switch};
use kernel::Tone::{Lost, Ok as Good, Plain, Wait};
use kernel::{About, Aim, Allowance, Budget, Cx, Figure, Law, Model, Search, Sense, Span, rng};
use lab_kit::play::ByHand;
use std::{ops::Range, rc::Rc};

kernel::choices! {
    /// What is wrong with the trees.
    pub enum Mistake { None = "none", Xor = "xor", Cached = "cached", OnDifference = "on-difference" }
}

kernel::params! {
    #[derive(Clone, Debug)]
    pub struct Params {
        /// How many of the keys get a write that replica B misses.
        major missed: u32 = 1, Log(1, 1_024), "Missed writes";
        /// How many keys each replica has.
        major keys: u32 = 1 << 20, Log(4, 1 << 25), "Keys";
        /// How often the range of keys is halved into leaves. Halving ends at one key a leaf.
        major depth: u32 = 20, Linear(2, 20), "Depth";
        /// How many children a node has. More children need fewer round trips and more hashes.
        major children: u32 = 0, Choice(&["2", "4", "8", "16"]), "Branching factor";
        /// If hashes leave out the keys, equal changes cancel under XOR. A cached tree follows
        /// writes, and reads the disk never, or only if the cached roots differ.
        major mistake: Mistake = 0, Mistake::RANGE, "Mistake",
            labels: &["none", "XOR without keys", "cached tree", "cached until the roots differ"];
        /// Whether the missed writes go to neighbouring keys.
        minor neighbours: bool = 0, Switch, "Neighbouring keys";
        /// The replicas have eight keys, and begin equal. A repair begins when you compare them.
        hidden by_hand: bool = 0, Switch, "Compare by hand";
    }
}

/// Two replicas that compare their Merkle trees.
#[derive(Clone, Debug)]
pub struct Merkle {
    pub(super) params: Params,
    pub(super) shape: Shape,
    seed: u64,
}

const WRITES: Budget = Budget(Budget::FIRST);
const FLIPS: Budget = Budget(Budget::FIRST + 1);
const HOP: Span = Span::millis(200);

kernel::worded! {
    pub enum Event: About {
        Miss = About::step(0), "replica B misses writes";
        Build = About::timer(1), "a repair begins";
        Ask = About::connection(1, 0), "a request for hashes reaches A";
        Hashes = About::connection(0, 1), "hashes reach B";
        Keys = About::connection(0, 1), "keys reach B";
        End = About::step(1), "the repair ends";
    }
}

kernel::worded! {
    pub enum Action: Aim {
        Write { key: u32 } = Aim::at(0).for_one(WRITES).or_by_chance(), "Write key {key} at A only";
        Flip { key: u32 } = Aim::at(1).for_one(FLIPS).or_by_chance(), "Flip a bit of key {key} at B";
        Compare = Aim { place: None, price: None, is_random_fault: false }, "Compare the replicas";
    }
}

kernel::worded! {
    pub enum Fact: Sense {
        Missed { count: u32 } = Sense::mark(Wait), "replica B misses a write to {count} of its keys";
        Wrote { key: u32 } = Sense::mark(Wait), "replica A writes key {key}, and B misses it";
        Flipped { key: u32 } = Sense::mark(Lost), "a bit of key {key} flips on B’s disk";
        Built = Sense::mark(Plain), "a repair begins: both replicas have their trees";
        Compared { level: u32, differ: u32, equal: u32 } = Sense::PLAIN,
            "hashes on level {level}: {differ} different, {equal} equal";
        Sent { keys: u32, needed: u32 } = Sense::mark(Good), "A sends {keys} of its keys, and B needed {needed}";
        Ended { hashes: u32 } = Sense::mark(Plain), "the repair ends, hashes compared: {hashes}";
    }
}

/// A key that was touched. All others have the value 0 on both replicas.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, Hash)]
pub struct Entry {
    pub key: u32,
    /// What was written at A and at B.
    written: [u32; 2],
    is_flipped: bool,
}

impl Entry {
    /// What the disks of A and B hold.
    pub fn values(&self) -> [u32; 2] {
        [self.written[0], self.written[1] ^ if self.is_flipped { 8 } else { 0 }]
    }

    /// Whether B's disk does not hold what B wrote.
    #[cfg(feature = "view")]
    pub(super) fn is_damaged(&self) -> bool {
        self.is_flipped
    }

    pub fn differs(&self) -> bool {
        self.values()[0] != self.values()[1]
    }
}

#[derive(Clone, Debug, Default, PartialEq, Eq, Hash)]
pub struct State {
    /// In the order of their keys.
    pub entries: Vec<Entry>,
    pub trees: Option<Rc<[Tree; 2]>>,
    pub descent: Descent,
    pub sent: u32,
    pub is_idle: bool,
    /// The keys that differed when the repair began. Only laws and the picture read them.
    pub wanted: Vec<u32>,
    /// A key has changed since then, so another repair follows.
    pub is_dirty: bool,
    pub(super) by_hand: ByHand<Comparison>,
}

impl State {
    /// Two equal replicas with these values.
    pub(super) fn holding(values: &[u32]) -> State {
        let entry =
            |(key, value): (u32, &u32)| Entry { key, written: [*value; 2], is_flipped: false };
        State { entries: (0..).zip(values).map(entry).collect(), ..State::default() }
    }

    fn entry(&mut self, key: u32) -> &mut Entry {
        let at = self.entries.binary_search_by_key(&key, |it| it.key).unwrap_or_else(|at| {
            self.entries.insert(at, Entry { key, ..Entry::default() });
            at
        });
        &mut self.entries[at]
    }

    pub fn differing(&self) -> impl Iterator<Item = u32> {
        self.entries.iter().filter(|it| it.differs()).map(|it| it.key)
    }
}

impl Merkle {
    pub(super) fn new(params: &[i64]) -> Merkle {
        let mut params = Params::read(params);
        if params.by_hand {
            params.keys = by_hand::KEYS;
        }
        params.missed = params.missed.min(params.keys);
        let depth = params.depth.min(params.keys.next_power_of_two().ilog2());
        Merkle { shape: Shape { depth, stride: params.children + 1 }, params, seed: 0 }
    }

    /// The keys below a node.
    pub(super) fn range(&self, level: usize, node: u32) -> Range<u32> {
        let (keys, nodes) = (u64::from(self.params.keys), self.shape.nodes(level).into());
        let first = |node| (u64::from(node) * keys).div_ceil(nodes) as u32;
        first(node)..first(node + 1)
    }

    pub(super) fn node(&self, level: usize, key: u32) -> u32 {
        (u64::from(key) * u64::from(self.shape.nodes(level)) / u64::from(self.params.keys)) as u32
    }

    /// Whether the descent has not yet ruled a key out.
    fn is_open(&self, descent: &Descent, key: u32) -> bool {
        let node = self.node(descent.levels.len().saturating_sub(1), key);
        descent.differing().binary_search(&node).is_ok()
    }

    /// Floyd's sampling draws distinct keys.
    fn miss(&self, state: &mut State) {
        let Params { keys, missed, neighbours, .. } = self.params;
        let up_to = |last: u32| {
            rng::below(rng::keyed(self.seed, 0, 0, last.into()), (last + 1).into()) as u32
        };
        for last in keys - missed..keys {
            let key = if neighbours { last - up_to(keys - missed) } else { up_to(last) };
            let key = if state.entry(key).written[0] > 0 { last } else { key };
            state.entry(key).written[0] += 1;
        }
    }

    /// The trees that A and B would build now.
    pub(super) fn trees(&self, state: &State) -> [Tree; 2] {
        let trees = |is_cached| [0, 1].map(|side| self.tree(state, side, is_cached));
        match self.params.mistake {
            Mistake::None | Mistake::Xor => trees(false),
            Mistake::Cached => trees(true),
            Mistake::OnDifference => match trees(true) {
                [a, b] if a.hash(0, 0) == b.hash(0, 0) => [a, b],
                _ => trees(false),
            },
        }
    }

    fn tree(&self, state: &State, side: usize, is_cached: bool) -> Tree {
        let (mistake, leaves) = (self.params.mistake, self.shape.levels() - 1);
        let entries = state.entries.iter().filter_map(|it| {
            let value = if is_cached { it.written } else { it.values() }[side];
            let key = if mistake == Mistake::Xor { 0 } else { it.key };
            (value > 0).then(|| (self.node(leaves, it.key), chain(key.into(), value.into())))
        });
        let add = if mistake == Mistake::Xor { |a, b| a ^ b } else { chain };
        Tree::new(self.shape, add, entries.collect())
    }

    /// A step of a repair, which books the next one.
    pub(super) fn repair(&self, state: &mut State, event: Event, cx: &mut Cx<'_, Self>) {
        let next = match event {
            Event::Miss => {
                self.miss(state);
                cx.tell(Fact::Missed { count: self.params.missed });
                Event::Build
            }
            Event::Build => {
                state.trees = Some(Rc::new(self.trees(state)));
                state.wanted = state.differing().collect();
                (state.descent, state.sent, state.is_dirty) = (Descent::default(), 0, false);
                cx.tell(Fact::Built);
                Event::Ask
            }
            Event::Ask => Event::Hashes,
            Event::Hashes => self.compare(state, cx),
            Event::Keys => {
                cx.tell(self.copy(state));
                Event::End
            }
            Event::End => {
                cx.tell(Fact::Ended { hashes: state.descent.compared });
                state.is_idle = !state.is_dirty;
                Event::Build
            }
        };
        if !state.is_idle {
            cx.after(HOP, next);
        }
    }

    fn compare(&self, state: &mut State, cx: &mut Cx<'_, Self>) -> Event {
        let (level, before) = (state.descent.levels.len() as u32, state.descent.compared);
        let goes_on = state.trees.as_ref().is_some_and(|trees| state.descent.step(trees));
        let differ = state.descent.differing().len() as u32;
        cx.tell(Fact::Compared { level, differ, equal: state.descent.compared - before - differ });
        match differ {
            0 => Event::End,
            _ if goes_on => Event::Ask,
            _ => Event::Keys,
        }
    }

    fn copy(&self, state: &mut State) -> Fact {
        let State { entries, descent, wanted, sent, .. } = state;
        for it in entries.iter_mut().filter(|it| self.is_open(descent, it.key)) {
            (it.written[1], it.is_flipped) = (it.written[0], false);
        }
        let size = |leaf: &u32| self.range(self.shape.levels() - 1, *leaf).len() as u32;
        *sent = descent.differing().iter().map(size).sum();
        let needed = wanted.iter().filter(|key| self.is_open(descent, **key)).count() as u32;
        Fact::Sent { keys: *sent, needed }
    }
}

pub const FOUND: &str = "A repair leaves the replicas equal";
pub const SOUND: &str = "Equal hashes mean equal data";
pub const THRIFTY: &str = "Only keys that differ are sent";
pub const REPAIRED: &str = "A key is repaired";

const LAWS: &[Law<Merkle>] = &[
    Law::at_rest(FOUND, |lab: &Merkle, state: &State, _| {
        // By hand, a change can wait for its repair.
        state
            .differing()
            .find(|_| !(lab.params.by_hand && state.is_dirty))
            .map_or(Ok(()), |key| Err(format!("key {key} still differs").into()))
    }),
    Law::always(SOUND, |lab: &Merkle, state: &State, _| {
        let hidden = state.wanted.iter().find(|key| !lab.is_open(&state.descent, **key));
        hidden.map_or(Ok(()), |key| Err(format!("key {key} differs below equal hashes").into()))
    }),
    Law::always_told(THRIFTY, |_, _, facts| match facts {
        [fact @ Fact::Sent { keys, needed }] if keys > needed => Err(fact.words().into()),
        _ => Ok(()),
    }),
    Law::sometimes_told("Equal hashes rule a range out", |_, _, facts| {
        matches!(facts, [Fact::Compared { equal: 1.., .. }]).then_some(()).ok_or("not yet".into())
    }),
    Law::sometimes_told(REPAIRED, |_, _, facts| {
        matches!(facts, [Fact::Sent { .. }]).then_some(()).ok_or("not yet".into())
    }),
];

impl Model for Merkle {
    type State = State;
    type Event = Event;
    type Action = Action;
    type Fact = Fact;

    const LAWS: &'static [Law<Self>] = LAWS;
    const MESSAGES: bool = false;
    const MEASURED_FIGURES: &'static [&'static str] = &["hashes", "trips", "sent", "left"];
    const BUDGETS: &'static [Allowance] = &[
        Allowance { budget: WRITES, label: "writes", limit: 1 },
        Allowance { budget: FLIPS, label: "flipped bits", limit: 1 },
    ];

    kernel::told_by_words!();

    fn search(&self) -> Search {
        Search::Untimed
    }

    fn seeded(&self, seed: u64) -> Option<Merkle> {
        Some(Merkle { seed, ..self.clone() })
    }

    fn start(&self) -> (State, Vec<(Span, Event)>) {
        match self.params.by_hand {
            true => (State::first_by_hand(), Vec::new()),
            false => (State::default(), vec![(HOP, Event::Miss)]),
        }
    }

    fn on_event(&self, state: &mut State, event: Event, cx: &mut Cx<'_, Self>) {
        match self.params.by_hand {
            true => self.repair_by_hand(state, event, cx),
            false => self.repair(state, event, cx),
        }
    }

    fn on_action(&self, state: &mut State, action: Action, cx: &mut Cx<'_, Self>) {
        match action {
            Action::Write { key } => {
                state.entry(key).written[0] += 1;
                cx.tell(Fact::Wrote { key });
            }
            Action::Flip { key } => {
                state.entry(key).is_flipped ^= true;
                cx.tell(Fact::Flipped { key });
            }
            Action::Compare => return self.repair_by_hand(state, Event::Build, cx),
        }
        state.is_dirty = true;
        if std::mem::take(&mut state.is_idle) {
            cx.after(HOP * 5, Event::Build);
        }
    }

    /// Every key of a tiny store, or else two. A link may name any key.
    fn actions(&self, state: &State, out: &mut Vec<Action>) {
        out.extend(state.can_compare().then_some(Action::Compare));
        let keys = self.params.keys;
        let keys = (0..keys).step_by(if keys <= 8 { 1 } else { keys as usize - 1 });
        out.extend(keys.clone().map(|key| Action::Write { key }));
        out.extend(keys.map(|key| Action::Flip { key }));
    }

    fn accepts(&self, state: &State, action: &Action) -> bool {
        match action {
            Action::Write { key } | Action::Flip { key } => *key < self.params.keys,
            Action::Compare => state.can_compare(),
        }
    }

    fn read_action(&self, _: &State, text: &str) -> Option<Action> {
        let key = text.split_once(' ').map_or(Ok(0), |(_, key)| key.parse()).ok()?;
        [Action::Write { key }, Action::Flip { key }, Action::Compare]
            .into_iter()
            .find(|it| it.text() == text)
    }

    fn figures(&self, state: &State) -> Vec<Figure> {
        let count =
            |key, label, count: u32| Figure { key, label, value: Some(count.into()), unit: "" };
        vec![
            count("hashes", "Hashes compared", state.descent.compared),
            count("trips", "Round trips for hashes", state.descent.levels.len() as u32),
            count("sent", "Keys sent", state.sent),
            count("left", "Keys that still differ", state.differing().count() as u32),
        ]
    }
}

//! The model: a cluster of shards, clients that look keys up, and users who change the cluster.

use std::cell::OnceCell;
use std::hash::{Hash, Hasher};
use std::ops::ControlFlow;
use std::rc::Rc;

use kernel::{
    Allowance, Budget, Class, Cx, Delay, Draw, Figure, Law, Metric, Model, Said, Search, Span,
};

use super::action::{Action, Refused};
use super::cluster::Cluster;
use super::comparison::SpreadRow;
use super::hash;
use super::members::{NodeId, PlacementError};
use super::metrics;
use super::movement::{Movement, Movements};
use super::placed::{Placed, Places};
use super::placement::Placement;
use super::properties;
use super::words;

/// Changes of the members that a search may make: a shard joins, leaves, or gets another weight.
pub const CHANGES: Budget = Budget(Budget::FIRST);
/// Shards or zones that a search may kill.
pub const CRASHES: Budget = Budget(Budget::FIRST + 1);
/// Look-ups that a search may send.
pub const LOOKUPS: Budget = Budget(Budget::FIRST + 2);

/// How long a look-up travels: slow, so that it can be watched.
const LATENCY: Delay = Delay::Between(Span::millis(400), Span::millis(900));

/// Simulated clients look up at most this many keys, evenly sampled, because a search tries each of them.
pub const ASKED_KEYS_MAX: u32 = 100;

/// Which key the next look-up is for.
const WHICH_KEY: u8 = 0;
/// When the next look-up comes.
const NEXT_LOOKUP: u8 = 1;
/// How long a look-up travels.
const LOOKUP_LATENCY: u8 = 2;
/// Whether another look-up comes at all: always in a run, within a budget in a search.
const HAS_NEXT_LOOKUP: u8 = 3;

/// The parameters. What follows from them is computed once and shared by clones.
#[derive(Clone, Debug)]
pub struct HashRing {
    /// How many shards hold each key, if there are as many.
    pub replicas: u32,
    /// The number of zones, numbered from 1. New shards are assigned to them round-robin.
    pub zones: u32,
    /// The weights that new shards get.
    pub weights: Weights,
    /// Look-ups a second of virtual time, on average; zero for none but those that are typed.
    pub lookups_per_second: u32,
    /// Whether the points of the ring come from the seed.
    pub(super) is_seeded: bool,
    /// Whether replicas go to the next points, even if those belong to one shard or zone.
    pub(super) replicates_to_points: bool,
    pub(super) first: Cluster,
    pub(super) places: Rc<Places>,
    pub(super) spreads: Rc<OnceCell<Result<Vec<SpreadRow>, PlacementError>>>,
    pub(super) examples: Rc<OnceCell<Vec<Key>>>,
}

/// The weights of the shards as they join.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Weights {
    /// Every shard has weight 1.
    Equal,
    /// 1, 2, 3, and again from 1.
    OneTwoThree,
    /// The first has weight 4, all others have 1.
    OneHeavy,
}

impl Weights {
    /// Every pattern, in the order in which a menu shows them.
    pub const ALL: [Weights; 3] = [Weights::Equal, Weights::OneTwoThree, Weights::OneHeavy];

    /// The weight of the shard that gets this id; ids begin at 1.
    #[must_use]
    pub fn of(self, id: NodeId) -> u32 {
        match self {
            Weights::Equal => 1,
            Weights::OneTwoThree => 1 + id.saturating_sub(1) % 3,
            Weights::OneHeavy if id == 1 => 4,
            Weights::OneHeavy => 1,
        }
    }
}

/// Everything at one step, except for the lookups in flight.
///
/// Invariants, unless a mistake is switched on (Karger et al., “Consistent Hashing and Random Trees”, 1997, section 4):
///
/// - Every key has exactly one owner among the members of `cluster`.
/// - Monotonicity: when shards join, keys move only to them. When shards leave, only their keys move. Modulo and Maglev
///   do not promise this.
/// - A key's replicas are on distinct shards, in as many zones as possible.
#[derive(Clone, Debug)]
pub struct State {
    /// The shards, and which of them are dead.
    pub cluster: Cluster,
    /// The key that was typed last. The picture shows its lookup.
    pub focus: Option<Rc<str>>,
    /// What the latest changes moved. This is history, so equality and hash ignore it: two paths to the same cluster
    /// lead to one state.
    pub movements: Movements,
}

impl PartialEq for State {
    fn eq(&self, other: &State) -> bool {
        self.cluster == other.cluster && self.focus == other.focus
    }
}

impl Eq for State {}

impl Hash for State {
    fn hash<H: Hasher>(&self, hasher: &mut H) {
        self.cluster.hash(hasher);
        self.focus.hash(hasher);
    }
}

/// A key that is looked up.
#[derive(Clone, Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub enum Key {
    /// One of the keys that are placed, by its index.
    Nth(u32),
    /// One that was typed.
    Typed(Rc<str>),
}

/// A scheduled event.
#[derive(Clone, Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub enum Event {
    /// A client looks some key up.
    Ask,
    /// A look-up arrives at a shard.
    Look {
        /// The key.
        key: Key,
        /// The shard that it goes to.
        to: NodeId,
    },
}

/// What happened in a step.
#[derive(Clone, Debug)]
pub enum Fact {
    /// Shards joined, left, or got another weight.
    Changed(Rc<Movement>),
    /// Shards died, in the order of their ids.
    Killed(Vec<NodeId>),
    /// A shard is alive again.
    Revived(NodeId),
    /// Something could not be done, and nothing changed.
    Refused {
        /// What was asked for.
        action: Action,
        /// Why it was refused.
        why: Refused,
    },
    /// A key was typed; this is its preference list.
    Typed {
        /// The key.
        key: Rc<str>,
        /// The shards that hold it, the owner first.
        list: Vec<NodeId>,
    },
    /// A shard answered a look-up.
    Answered {
        /// The key.
        key: Key,
        /// The shard.
        by: NodeId,
        /// Its position in the key's preference list: 0 for the owner.
        rank: u32,
        /// Its number of keys relative to its fair share, per mille.
        load_permille: u32,
    },
    /// A look-up reached a shard that is dead or no longer has the key, and was forwarded.
    PassedOn {
        /// The key.
        key: Key,
        /// The shard that it reached.
        from: NodeId,
        /// The shard that it is forwarded to.
        to: NodeId,
    },
    /// No shard on the key's preference list is alive.
    Unanswered {
        /// The key.
        key: Key,
        /// The dead shards that hold it.
        list: Vec<NodeId>,
    },
}

impl HashRing {
    /// Everything that follows from the members of this state: placement, owners, load.
    #[must_use]
    pub fn placed(&self, state: &State) -> Rc<Placed> {
        self.places.of(&state.cluster)
    }

    /// The keys, and the cache of their placements.
    #[must_use]
    pub fn places(&self) -> &Places {
        &self.places
    }

    /// The digest by which a key is looked up.
    #[must_use]
    pub fn digest(&self, state: &State, key: &Key) -> u64 {
        match key {
            Key::Nth(index) => self.places.digests()[*index as usize],
            Key::Typed(key) => self.placed(state).strategy.digest(key.as_bytes()),
        }
    }

    /// The shards that hold a key, the owner first, dead or alive.
    #[must_use]
    pub fn preference(&self, state: &State, key: &Key) -> Vec<NodeId> {
        let mut list = Vec::new();
        let digest = self.digest(state, key);
        let strategy = &self.placed(state).strategy;
        if !self.replicates_to_points {
            strategy.preference(digest, self.replicas, &mut list);
            return list;
        }
        let mut points = 0;
        strategy.candidates(digest, &mut |owner| {
            if !list.contains(&owner) {
                list.push(owner);
            }
            points += 1;
            if points < self.replicas { ControlFlow::Continue(()) } else { ControlFlow::Break(()) }
        });
        list
    }

    /// The key as text.
    #[must_use]
    pub fn key_name(&self, key: &Key) -> String {
        match key {
            Key::Nth(index) => self.places.keys().get(*index).unwrap_or_default(),
            Key::Typed(key) => key.to_string(),
        }
    }

    /// The name of a shard that is, was, or may become a member.
    #[must_use]
    pub fn shard_name(&self, id: NodeId) -> String {
        match self.first.members().get(id) {
            Some(shard) => shard.name.to_string(),
            None => format!("s{id}"),
        }
    }

    /// Sends a look-up to the first living shard on its key's preference list. The client knows which shards are dead
    /// when it sends, but the target may die while the look-up is in flight.
    pub(super) fn send(
        &self,
        state: &State,
        key: Key,
        from: Option<NodeId>,
        cx: &mut Cx<'_, Self>,
    ) {
        let list = self.preference(state, &key);
        let Some(to) = list.iter().copied().find(|id| state.cluster.is_alive(*id)) else {
            cx.tell(Fact::Unanswered { key, list });
            return;
        };
        if let Some(from) = from {
            cx.tell(Fact::PassedOn { key: key.clone(), from, to });
        }
        let latency = cx.delay(Draw::next(LOOKUP_LATENCY), LATENCY);
        cx.after(latency, Event::Look { key, to });
    }

    /// A shard's number of keys relative to its fair share by weight, per mille.
    fn load_permille(&self, state: &State, id: NodeId) -> u32 {
        let (placed, members) = (self.placed(state), state.cluster.members());
        let Some(index) = members.index(id) else { return 0 };
        let own = u128::from(placed.load.counts[index]) * u128::from(members.weight());
        let weight = u128::from(members.shards()[index].weight);
        let fair = u128::from(placed.load.spread.keys) * weight;
        u32::try_from(own * 1_000 / fair.max(1)).unwrap_or(u32::MAX)
    }

    fn start_lookup(&self, state: &State, cx: &mut Cx<'_, Self>) {
        if !cx.fault(LOOKUPS, Draw::next(HAS_NEXT_LOOKUP), 1, 1) {
            return;
        }
        let keys = self.places.keys().count();
        let sampled = keys.min(ASKED_KEYS_MAX);
        let nth = cx.choose(Draw::next(WHICH_KEY), sampled);
        self.send(state, Key::Nth(nth * (keys / sampled)), None, cx);
        let mean = Span::micros(1_000_000 / u64::from(self.lookups_per_second.max(1)));
        let gap = Delay::Exponential { mean, most: mean * 8 };
        let gap = cx.delay(Draw::next(NEXT_LOOKUP), gap);
        cx.after(gap, Event::Ask);
    }

    fn on_lookup(&self, state: &State, key: Key, to: NodeId, cx: &mut Cx<'_, Self>) {
        let list = self.preference(state, &key);
        match list.iter().position(|id| *id == to) {
            Some(rank) if state.cluster.is_alive(to) => {
                let load_permille = self.load_permille(state, to);
                cx.tell(Fact::Answered { key, by: to, rank: rank as u32, load_permille });
            }
            _ => self.send(state, key, Some(to), cx),
        }
    }
}

impl Model for HashRing {
    type State = State;
    type Event = Event;
    type Action = Action;
    type Fact = Fact;

    const VERSION: u32 = 2;
    const LAWS: &'static [Law<HashRing>] = properties::LAWS;
    const BUDGETS: &'static [Allowance] = &[
        Allowance { budget: CHANGES, label: "membership changes", limit: 1 },
        Allowance { budget: CRASHES, label: "crashes of shards or zones", limit: 1 },
        Allowance { budget: LOOKUPS, label: "lookups", limit: 1 },
    ];
    const METRICS: &'static [Metric<HashRing>] = metrics::METRICS;
    const MEASURED_FIGURES: &'static [&'static str] = &["peak_to_mean", "spread"];

    fn seeded(&self, seed: u64) -> Option<HashRing> {
        self.is_seeded.then(|| HashRing {
            places: Rc::new(self.places.salted(hash::nth(seed, 0))),
            spreads: Rc::default(),
            examples: Rc::default(),
            ..self.clone()
        })
    }

    fn search(&self) -> Search {
        Search::Untimed
    }

    fn start(&self) -> (State, Vec<(Span, Event)>) {
        let state =
            State { cluster: self.first.clone(), focus: None, movements: Movements::default() };
        let has_clients = self.lookups_per_second > 0;
        (state, has_clients.then_some((Span::millis(50), Event::Ask)).into_iter().collect())
    }

    fn on_event(&self, state: &mut State, event: Event, cx: &mut Cx<'_, HashRing>) {
        match event {
            Event::Ask => self.start_lookup(state, cx),
            Event::Look { key, to } => self.on_lookup(state, key, to, cx),
        }
    }

    fn on_action(&self, state: &mut State, action: Action, cx: &mut Cx<'_, HashRing>) {
        if let Err(why) = self.act(state, &action, cx) {
            cx.tell(Fact::Refused { action, why });
        }
    }

    fn actions(&self, state: &State, out: &mut Vec<Action>) {
        self.menu(state, out);
    }

    fn by_hand(&self, state: &State, out: &mut Vec<Action>) {
        self.offer_by_hand(state, out);
    }

    /// Every action that parses is accepted. An impossible one is then refused with a fact that says why.
    fn accepts(&self, _state: &State, _action: &Action) -> bool {
        true
    }

    fn price(&self, action: &Action) -> Option<Budget> {
        match action {
            Action::Add(_) | Action::Remove(_) | Action::RemoveShard(_) | Action::Weight(..) => {
                Some(CHANGES)
            }
            Action::Kill(_) | Action::KillZone(_) => Some(CRASHES),
            Action::Revive(_) | Action::LookUp(_) => None,
        }
    }

    fn class(&self, event: &Event) -> Class {
        match event {
            Event::Ask => Class::Timer,
            Event::Look { .. } => Class::Message,
        }
    }

    fn calm(&self, state: &State) -> bool {
        state.cluster.dead().is_empty()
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

    fn read_action(&self, _state: &State, text: &str) -> Option<Action> {
        Action::read(text)
    }

    fn figures(&self, state: &State) -> Vec<Figure> {
        words::figures(self, state)
    }
}

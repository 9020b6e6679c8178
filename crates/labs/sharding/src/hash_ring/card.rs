//! What the page and the command line offer of the lab: its card, its parameters, and how parameters and data
//! make a model.

use lab_kit::{Card, CheckSpec, Data, InputSpec, Lab, MeasureSpec, Role, Spec};
use std::cell::OnceCell;
use std::rc::Rc;

use kernel::{Param, Range};

use super::cluster::Cluster;
use super::keys::{KEYS_MAX, Keys};
use super::members::{Members, PlacementError};
use super::model::{HashRing, State, Weights};
use super::placed::Places;
use super::strategy::{Kind, Settings};
use super::{data, formulas, lesson, numbers, presets, properties, story, trials, words};

/// Rendezvous hashing scores every shard for every key; beyond this a page would stand still.
const SCORES_MAX: u64 = 200_000_000;

/// The sizes of Maglev's table in its paper, both primes.
const TABLES: [u32; 2] = [65_537, 655_373];

const STRATEGIES: &[&str] =
    &["ring", "modulo", "ketama", "jump", "rendezvous", "multi-probe", "maglev"];

kernel::params! {
    /// The values of the parameters, in the order of the link.
    struct Values {
        /// How a key finds its shard.
        major strategy: u32 = 0, Range::Choice(STRATEGIES), "strategy";
        /// How many shards the cluster starts with.
        major shards: u32 = 8, Range::Log(1, 2_000), "shards";
        /// How many keys are placed, unless you load your own.
        major keys: u32 = 10_000, Range::Log(100, KEYS_MAX as i64), "keys";
        /// How many points each shard has on the ring. A shard of weight 2 has twice as many.
        major virtual_nodes: u32 = 160, Range::Log(1, 1_000), "virtual nodes", "a shard";
        /// How many shards hold a copy of each key. With 1, lookups fail when the key's owner is
        /// dead.
        major replicas: u32 = 1, Range::Linear(1, 5), "replication factor";
        /// How many zones, such as buildings, the shards are spread over. A key's replicas are in
        /// different zones while there are enough.
        minor zones: u32 = 1, Range::Linear(1, 5), "zones";
        /// Each shard's share of the keys. All are equal, or 1, 2 and 3 in turn, or the first takes
        /// four times as much.
        minor weights: u32 = 0, Range::Choice(&["equal", "one-two-three", "one-heavy"]), "weights",
            labels: &["equal", "1, 2, 3 in turn", "one heavy shard"];
        /// How many lookups clients send on average, besides yours.
        minor lookups: u32 = 6, Range::Linear(0, 40), "lookups", "a second";
        /// How many positions multi-probe hashing tries for a key. The shard nearest to any of
        /// them, clockwise, owns the key.
        minor probes: u32 = 21, Range::Log(1, 100), "probes", "a key";
        /// The size of Maglev's table, a prime number. With a larger table the load is more even,
        /// and fewer keys move without need.
        minor table: u32 = 0, Range::Choice(&["65537", "655373"]), "Maglev table", "slots",
            labels: &["65,537", "655,373"];
        /// For the strategy ring. The shards’ names can decide where their points are. Or each seed gives another
        /// ring, as other names would.
        minor points: u32 = 0, Range::Choice(&["names", "seed"]), "ring points from",
            labels: &["the shards’ names", "the seed"];
        /// Where a key’s replicas go. The walk around the ring can skip shards and zones that already hold the key.
        /// Taking the next points is a mistake, because one shard can own several of them.
        minor replicas_on: bool = 0, Range::Choice(&["next-shards", "next-points"]), "replicas go to",
            labels: &["the next shards", "the next points"];
    }
}

pub(super) const PARAMS: &[Param] = Values::PARAMS;

/// Whether these parameters make a ring whose points come from the seed.
pub(super) fn is_seeded(params: &[i64]) -> bool {
    Values::try_read(params).is_ok_and(|values| values.strategy == 0 && values.points == 1)
}

impl Lab for HashRing {
    const SPEC: Spec = Spec {
        card: Card {
            slug: "hash-ring",
            title: lesson::TITLE,
            question: "When a shard joins or leaves, which keys have to move?",
            chapter: crate::TITLE,
            check: Some(
                "Can a key move without need, or a lookup go unanswered, whichever shards join, leave \
             or crash?",
            ),
            roles: &[
                Role::Hero("Drag s4 around the ring. Which keys move?", 4),
                Role::Shortcut("Try 1,000 shards", "?shards=1000&lookups=0&seed=7"),
                Role::Tagline("Histograms of the load, and the keys that move"),
            ],
        },
        params: PARAMS,
        presets: presets::PRESETS,
        lesson: lesson::LESSON,
        play: super::play::PLAY,
        fix: &super::fix::FIX,
        guide: story::GUIDE,
        practice: story::PRACTICE,
        questions: super::questions::QUESTIONS,
        check: CheckSpec {
            coverage: super::coverage::COVERAGE,
            trials: trials::TRIALS,
            ..CheckSpec::NONE
        },
        measure: MeasureSpec { formulas: formulas::FORMULAS, ..MeasureSpec::NONE },
        input: InputSpec { intake: Some(&data::INTAKE), ..InputSpec::NONE },
    };

    fn build(params: &[i64], data: Option<&Data>) -> Result<HashRing, String> {
        let setup = Setup::of(params)?;
        let generated = Keys::Generated { seed: 0, count: setup.keys };
        let loaded = data.map(data::loaded).transpose()?;
        let keys = loaded.and_then(|loaded| loaded.keys.clone()).unwrap_or(generated);
        let members = match loaded.and_then(|loaded| loaded.members.clone()) {
            Some(members) => members,
            None => setup.members().map_err(|error| error.to_string())?,
        };
        let replicates_to_points = Values::try_read(params)?.replicas_on;
        Ok(HashRing {
            is_seeded: is_seeded(params),
            replicates_to_points,
            ..setup.model(keys, members)?
        })
    }

    fn concerns(&self, law: &str) -> bool {
        match law {
            properties::APART | properties::REPLICATED => {
                self.replicas > 1 && !self.replicates_to_points
            }
            properties::FAILOVER => self.replicas > 1,
            properties::WHEN_REWEIGHTED | properties::REWEIGHTED => {
                self.places.kind().takes_weights()
            }
            _ => true,
        }
    }

    fn summary(&self, state: &State) -> String {
        words::summary(self, state)
    }
}

/// The parameters' values by name.
#[derive(Clone, Copy, Debug)]
pub struct Setup {
    /// The strategy.
    pub kind: Kind,
    /// The settings of the strategy.
    pub settings: Settings,
    /// How many shards there are at the start.
    pub shards: u32,
    /// How many keys are generated.
    pub keys: u32,
    /// How many shards hold each key.
    pub replicas: u32,
    /// How many zones there are.
    pub zones: u32,
    /// The weights of the shards.
    pub weights: Weights,
    /// Look-ups a second.
    pub lookups_per_second: u32,
}

/// What the page opens with before a preset turns a parameter.
impl Default for Setup {
    fn default() -> Setup {
        let defaults = PARAMS.iter().map(|param| param.default).collect::<Vec<_>>();
        Setup::of(&defaults).expect("every parameter has a default within its range")
    }
}

impl Setup {
    /// A new cluster of these settings: shards `s1`, `s2` and so on.
    ///
    /// # Errors
    /// When there are too few or too many shards.
    pub fn members(&self) -> Result<Members, PlacementError> {
        if self.shards > placements::members::SHARDS_MAX {
            return Err(PlacementError::TooManyShards { shards: self.shards.into() });
        }
        let shard = |id| HashRing::shard(id, self.weights, self.zones);
        Members::new((1..=self.shards).map(shard).collect())
    }

    pub(super) fn of(params: &[i64]) -> Result<Setup, String> {
        fn choice<T: Copy>(all: &[T], index: u32) -> T {
            all[(index as usize).min(all.len() - 1)]
        }
        let values = Values::try_read(params)?;
        Ok(Setup {
            kind: choice(&Kind::ALL, values.strategy),
            settings: Settings {
                virtual_nodes: values.virtual_nodes,
                probes: values.probes,
                table: choice(&TABLES, values.table),
            },
            shards: values.shards,
            keys: values.keys,
            replicas: values.replicas,
            zones: values.zones,
            lookups_per_second: values.lookups,
            weights: choice(&Weights::ALL, values.weights),
        })
    }

    /// The model of these settings on the given keys and members.
    ///
    /// # Errors
    /// When the strategy rejects them. The message says what would be valid.
    pub fn model(self, keys: Keys, members: Members) -> Result<HashRing, String> {
        let scores = u64::from(keys.count()) * members.weight();
        if self.kind == Kind::Rendezvous && scores > SCORES_MAX {
            return Err(format!(
                "rendezvous hashing computes a score of every shard for every key, and {} times {} \
                 is too much for a page: {} at most; take fewer keys or shards",
                numbers::count(keys.count()),
                numbers::count(members.weight()),
                numbers::count(SCORES_MAX),
            ));
        }
        let first = Cluster::new(members);
        let places = Places::new(self.kind, self.settings, keys, &first);
        Ok(HashRing {
            replicas: self.replicas,
            zones: self.zones,
            weights: self.weights,
            lookups_per_second: self.lookups_per_second,
            places: Rc::new(places.map_err(|error| error.to_string())?),
            is_seeded: false,
            replicates_to_points: false,
            first,
            spreads: Rc::new(OnceCell::new()),
            examples: Rc::default(),
        })
    }
}

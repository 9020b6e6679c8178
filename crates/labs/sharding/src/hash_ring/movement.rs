//! The keys that a change of members moved, compared with the necessary minimum and with modulo hashing.

use std::rc::Rc;

use super::assignment::Move;
use super::cluster::Cluster;
use super::members::{Change, Members, Shard};
use super::modulo::Modulo;
use super::numbers;
use super::placed::{Load, Placed, Places};
use super::placement::Placement;

/// What kind of change moved the keys.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Cause {
    /// Shards joined.
    Joined,
    /// Shards left.
    Left,
    /// Shards got another weight.
    Reweighted,
}

/// What one change of members moved. Shared: a state, its facts and its checkpoints point at one.
/// It is a function of the members before and after, whichever of them are dead.
#[derive(Debug)]
pub struct Movement {
    /// The change.
    pub change: Change,
    /// The members before.
    pub before: Cluster,
    /// The members after.
    pub after: Cluster,
    /// How many keys there are.
    pub keys: u32,
    /// How many moved to another shard.
    pub moved: u32,
    /// How many of them had to: their shard left, or they went to one that joined.
    pub had_to: u32,
    /// The share that is expected to move, as numerator and denominator: the least that can, if
    /// every shard has a fair share before and after ([`Members::expected_moved`]).
    pub expected: (u64, u64),
    /// How many modulo hashing would have moved: the same keys, every shard at weight 1.
    pub modulo_moved: u32,
    /// The keys per shard before the change, in the order of the old members.
    pub load_before: Load,
    /// The keys per shard after the change, in the order of the new members.
    pub load_after: Load,
    /// The first key that moved without need: neither off a removed shard nor to an added one.
    pub stray: Option<Move>,
    /// One bit a key, set where it moved.
    moved_keys: Box<[u64]>,
}

impl Movement {
    /// Compares the owners before and after a change.
    pub(super) fn between(
        places: &Places,
        (before, placed_before): (&Cluster, &Placed),
        (after, placed_after): (&Cluster, &Placed),
        change: Change,
    ) -> Movement {
        let keys = places.keys().count();
        let mut moved_keys = vec![0_u64; keys.div_ceil(64) as usize].into_boxed_slice();
        let (mut moved, mut had_to, mut stray) = (0, 0, None);
        for step in placed_before.assignment.moves(&placed_after.assignment) {
            moved += 1;
            moved_keys[step.key as usize / 64] |= 1 << (step.key % 64);
            if step.is_due_to(&change) {
                had_to += 1;
            } else if stray.is_none() {
                stray = Some(step);
            }
        }
        Movement {
            keys,
            moved,
            had_to,
            expected: before.members().expected_moved(change.members()),
            modulo_moved: modulo_moved(before.members(), change.members(), places.digests()),
            load_before: placed_before.load.clone(),
            load_after: placed_after.load.clone(),
            stray,
            moved_keys,
            before: before.whole(),
            after: after.whole(),
            change,
        }
    }

    /// What kind of change it was.
    #[must_use]
    pub fn cause(&self) -> Cause {
        match (self.change.added().is_empty(), self.change.removed().is_empty()) {
            (false, true) => Cause::Joined,
            (true, _) => Cause::Left,
            (false, false) => Cause::Reweighted,
        }
    }

    /// How many shards the change names.
    #[must_use]
    pub fn shards(&self) -> u32 {
        self.change.added().len().max(self.change.removed().len()) as u32
    }

    /// Whether the key at this index moved.
    #[must_use]
    pub fn has_moved(&self, key: u32) -> bool {
        let word = self.moved_keys.get(key as usize / 64).copied().unwrap_or(0);
        word >> (key % 64) & 1 == 1
    }

    /// The share of the keys that is expected to move, from 0 to 1.
    #[must_use]
    pub fn expected_share(&self) -> f64 {
        numbers::share(self.expected.0, self.expected.1)
    }

    /// The moved keys relative to the expected number, per mille. `None` if no key was expected to move.
    #[must_use]
    pub fn moved_for_need_permille(&self) -> Option<i64> {
        let (part, whole) = self.expected;
        let expected = u128::from(self.keys) * u128::from(part);
        let moved = u128::from(self.moved) * u128::from(whole) * 1_000;
        (expected > 0).then(|| i64::try_from(moved / expected).unwrap_or(i64::MAX))
    }

    /// The names of the shards that joined, left or got another weight.
    #[must_use]
    pub fn names(&self) -> Vec<String> {
        let (members, ids) = match self.cause() {
            Cause::Left => (self.before.members(), self.change.removed()),
            Cause::Joined | Cause::Reweighted => (self.after.members(), self.change.added()),
        };
        let shards = ids.iter().filter_map(|id| members.get(*id));
        shards.map(|shard| shard.name.to_string()).collect()
    }

    /// One sentence: which shards changed, and how many keys moved.
    #[must_use]
    pub fn say(&self) -> String {
        if self.shards() >= COUNTED_FROM {
            return self.short_summary();
        }
        // The golden trace has this form.
        format!(
            "{}: {} of {} keys moved ({}; {} had to, expected {})",
            self.event(),
            numbers::count(self.moved),
            numbers::count(self.keys),
            numbers::percent(self.moved, self.keys),
            numbers::percent(self.had_to, self.keys),
            numbers::percent(self.expected.0, self.expected.1),
        )
    }

    /// Which shards changed and how many keys moved, without the expected share.
    pub(super) fn short_summary(&self) -> String {
        format!("{}: {}", self.event(), self.outcome())
    }

    /// “507 of 10,000 keys moved (5.07 %), none of them needlessly”.
    pub(super) fn outcome(&self) -> String {
        let needless = match self.moved.saturating_sub(self.had_to) {
            0 => "none".to_owned(),
            keys => numbers::count(keys),
        };
        format!(
            "{} of {} moved ({}), {needless} of them needlessly",
            numbers::count(self.moved),
            numbers::things(self.keys, "key", "keys"),
            numbers::percent(self.moved, self.keys),
        )
    }

    /// What its shards did, where a sentence names them or counts them. “50 shards left” would read as “50 remain”.
    pub(super) fn verb(&self, is_counted: bool) -> &'static str {
        match self.cause() {
            Cause::Joined => "joined",
            Cause::Left if is_counted => "were removed",
            Cause::Left => "left",
            Cause::Reweighted => "got another weight",
        }
    }

    /// “s3 and s4 left”, or “50 shards joined”.
    pub(super) fn event(&self) -> String {
        match self.shards() {
            COUNTED_FROM.. => {
                format!("{} shards {}", numbers::count(self.shards()), self.verb(true))
            }
            _ => format!("{} {}", numbers::list(&self.names()), self.verb(false)),
        }
    }
}

/// From so many shards on, a sentence counts them instead of naming them.
const COUNTED_FROM: u32 = 4;

/// How many keys move under modulo hashing, which knows no weights.
fn modulo_moved(before: &Members, after: &Members, keys: &[u64]) -> u32 {
    let (Some(before), Some(after)) = (modulo(before), modulo(after)) else { return 0 };
    keys.iter().filter(|&&key| before.locate(key) != after.locate(key)).count() as u32
}

/// Modulo hashing over these members, each at weight 1. Valid members stay valid at that weight.
fn modulo(members: &Members) -> Option<Modulo> {
    let plain = members.shards().iter().map(|shard| Shard { weight: 1, ..shard.clone() });
    Members::new(plain.collect()).and_then(Modulo::new).ok()
}

/// The movements that a state remembers, the latest last.
pub type Movements = Rc<Vec<Rc<Movement>>>;

/// A state remembers this many movements: the views show the latest, and the preset with 1,000
/// shards has three.
pub const MOVEMENTS_KEPT: usize = 6;

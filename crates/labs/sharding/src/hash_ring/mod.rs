//! Consistent hashing: which shard keeps which key, and how few keys move when the shards change.
//!
//! A cluster keeps its keys on shards, and a client that looks a key up must know on which. Hash
//! the key and take the remainder by the number of shards, and one more shard moves nearly every
//! key. Hash shards and keys to points on a circle, give each key to the first shard clockwise, and
//! a shard that leaves hands over its own arcs and nothing else (Karger et al., STOC 1997).
//!
//! **Actors**: shards with a weight and a zone; clients, which send random lookups to the first living shard on a
//! key's preference list; and you, who add, remove, re-weight, kill and revive shards.
//!
//! **What can go wrong**: arcs of random length make uneven load, so each shard stands at many
//! points; replicas that share a shard or a zone die together, so a preference list skips both; a
//! strategy may move keys that need not move, and the laws name one that did.
//!
//! **What to try**: the three servers that become four under modulo hashing, then the same under a
//! ring; one virtual node, then a thousand; a zone that dies with and without replicas.
//!
//! Seven strategies, one file each, implement one trait, [`placement::Placement`]. The model is in [`model`], and the
//! cache of placements in `placed`. The lesson lists the sources.
//!
//! Read the algorithm first: `cluster.rs`, `placed.rs`, `movement.rs`, `user_actions.rs`, `model.rs` and
//! `properties.rs`. The teaching builds on it: `card.rs`, `presets.rs`, `play.rs`, `story.rs`, `questions.rs`,
//! `lesson.md` and `view/`.

// The algorithm.
mod action;
mod cluster;
mod data;
pub mod key_file;
pub mod model;
pub mod movement;
mod placed;
mod properties;
pub mod shard_file;
mod user_actions;

// The teaching.
mod card;
pub mod comparison;
mod coverage;
mod examples;
pub mod export;
mod fix;
mod formulas;
mod metrics;
mod play;
mod presets;
mod questions;
mod story;
mod trials;
#[cfg(feature = "view")]
mod view;
mod words;

#[cfg(test)]
mod tests;

mod lesson {
    lab_kit::include_lesson!("src/hash_ring/lesson.md");
}

pub use card::Setup;
pub use lab_kit::measure::numbers;
pub use model::HashRing;
pub use placements::{
    assignment, continuum, hash, jump, ketama, keys, maglev, members, modulo, multi_probe,
    placement, rendezvous, ring, spread, strategy,
};

//! Six ways to give rows their ids, on the same requests.
//!
//! Several writers need an id for each row that they write. They can ask one central counter, lease
//! ranges from a coordinator, let the database of each shard count with a stride, or make the id
//! themselves: a UUID of version 4 or 7, or a Snowflake id. Here all six answer the same requests at
//! the same instants, and every crash, cut or clock that is set back hits all of them. So what
//! differs is due to the scheme.
//!
//! **Who plays**: writers (application servers), a central server that runs the counter and the
//! coordinator of ranges, shards with a database each, and you.
//!
//! **What can go wrong**: a server that everybody needs is down; a database forgets where it was; a
//! shard is added and counts into numbers that are taken; random bits come twice; a clock goes back.
//!
//! **What to try**: crash the central server and look at which lanes fall silent, and when; add a
//! shard in a hurry; set a clock back; leave UUIDs eight random bits, and wait.
//!
//! Read the algorithm first: `params.rs`, `scheme.rs`, `local.rs`, `stride.rs`, `remote.rs`, `leases.rs`, `model.rs`
//! and `properties.rs`. The teaching builds on it: `card.rs`, `presets.rs`, `play.rs`, `story.rs`, `questions.rs`,
//! `lesson.md` and `view/`.

// The algorithm.
mod id;
mod leases;
mod local;
mod model;
mod params;
mod properties;
mod remote;
mod scheme;
mod server;
mod state;
mod stride;
mod user_actions;

// The teaching.
mod card;
mod coverage;
mod fix;
mod formulas;
mod metrics;
mod play;
mod presets;
mod questions;
mod score;
mod story;
mod trials;
#[cfg(feature = "view")]
mod view;
mod words;

#[cfg(test)]
mod tests;

mod lesson {
    lab_kit::include_lesson!("src/id_schemes/lesson.md");
}

pub use model::IdSchemes;

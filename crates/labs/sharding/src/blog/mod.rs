//! A sharded blog: users, posts, and timelines that are merged by id alone.
//!
//! Posts are stored on the shard of their author, which consistent hashing chooses. Every shard makes its own Snowflake
//! ids, so there is no central counter. A timeline from several shards is still in order, because the ids begin with
//! the time.
//!
//! **Parts**: users, who write and read; the application, which knows on which shard every user is,
//! asks the shards and merges what they send; shards with clocks of their own; and a person, who adds,
//! removes and crashes shards, and reads and writes as any user.
//!
//! **What can go wrong**: auto-increment ids of different shards collide; offset pagination repeats and skips rows;
//! timelines lack posts if the directory is switched before the posts are copied; and without the last id as a floor, a
//! user who moves to a shard whose clock is behind gets smaller ids than before.
//!
//! Read the algorithm first: `params.rs`, `keys.rs`, `messages.rs`, `state.rs`, `sharding.rs`, `app.rs`, `shard.rs`,
//! `timeline.rs`, `resharding.rs`, `model.rs`, `checker.rs` and `properties.rs`. The teaching builds on it: `card.rs`,
//! `presets.rs`, `play.rs`, `story.rs`, `questions.rs`, `lesson.md` and `view/`.

// The algorithm.
mod action;
mod app;
mod checker;
mod content;
mod data;
mod fact;
mod keys;
mod messages;
mod model;
mod params;
mod post_file;
mod properties;
mod resharding;
mod shard;
mod sharding;
mod small_set;
mod state;
mod timeline;
mod user_actions;

// The teaching.
mod card;
mod coverage;
mod export;
mod fix;
mod formulas;
mod grids;
mod inspect;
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
    lab_kit::include_lesson!("src/blog/lesson.md");
}

pub use model::Blog;

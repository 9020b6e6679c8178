//! Raft's log replication: how a leader makes every log equal to its own, and when an entry is committed.
//!
//! Appends follow Figure 2 of the Raft paper, message by message. An election has the real voting rule, but takes
//! one step, because its messages and timing are the subject of the lab `failover`.
//!
//! Read the algorithm first: `messages.rs`, `log.rs`, `state.rs`, `replication.rs`, `election.rs`, `step.rs`,
//! `model.rs`, `observer.rs` and `properties.rs`. The teaching builds on it: `card.rs`, `play.rs`, `story.rs`,
//! `questions.rs`, `lesson.md` and `view/`.

// The algorithm.
mod election;
mod log;
mod messages;
mod model;
mod observer;
mod properties;
mod replication;
mod state;
mod step;

// The teaching.
mod card;
mod fix;
mod outcome;
mod play;
mod questions;
mod start_states;
mod story;
#[cfg(feature = "view")]
mod view;

#[cfg(test)]
mod tests;

mod lesson {
    lab_kit::include_lesson!("src/raft_log/lesson.md");
}

pub(crate) use model::RaftLog;

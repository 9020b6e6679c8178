//! Three-phase commit: no running server has to wait for a crashed one, as long as all servers know
//! who has crashed.
//!
//! In two-phase commit, a service that has voted yes may have to wait for a crashed coordinator,
//! and it keeps its locks meanwhile. The others may have committed or aborted, and the service
//! cannot know which. Skeen put a phase between the votes and the commit, in which every server
//! learns that all have voted yes. Then no running server is uncertain when another one has
//! committed, and the running services can decide without the coordinator.
//!
//! **Who plays**: customers, a coordinator, and services that lock what an order needs. In each
//! order a server is *working*, *uncertain*, *pre-committed*, *committed* or *aborted* (Skeen's q,
//! w, p, c, a). The state that counts is the one on its disk.
//!
//! **What can go wrong**: servers must know who has crashed. With a perfect failure detector, which
//! is possible in a synchronous network, no running server blocks and all agree. With time-outs, a
//! server that is slow or cut off is declared crashed. Then two sides decide alone, and can decide
//! differently.
//!
//! **What to try**: crash the coordinator in each phase. Then choose time-outs and cut a link.
//!
//! [`coordinator`] and [`participant`] are the protocol, `termination` is how the services decide
//! without the coordinator, [`journal`] is what the disks hold.
//!
//! Read the algorithm first: `rules.rs`, `protocol.rs`, `journal.rs`, `coordinator.rs`, `participant.rs`,
//! `termination.rs` and `properties.rs`. The teaching builds on it: `card.rs`, `presets.rs`, `play.rs`, `fix.rs`,
//! `story.rs`, `questions.rs`, `lesson.md` and `view.rs`.

// The algorithm.
mod coordinator;
mod journal;
mod participant;
mod properties;
pub(crate) mod protocol;
pub(crate) mod rules;
mod termination;

// The teaching.
mod card;
mod coverage;
mod fix;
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
    lab_kit::include_lesson!("src/three_phase_commit/lesson.md");
}

pub(crate) use properties::blocked;
pub use rules::ThreePhase;

/// The lab's model.
pub type ThreePhaseCommit = crate::cluster::Cluster<ThreePhase>;

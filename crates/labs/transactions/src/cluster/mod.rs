//! Servers that crash, disks that survive, and links that lose messages. The labs whose servers exchange messages share
//! this module.
//!
//! A lab says what its servers do ([`Protocol`], pure functions from inputs to effects); this
//! module runs them as a model. A server has a memory and a disk. A crash erases the memory, and
//! the records that were written but had not reached the disk; the disk stays. A link delays
//! messages and may lose, duplicate and reorder them. A cut link loses every message, a stalled one
//! makes them wait. A paused server does nothing, and its messages wait.
//!
//! Read `protocol` first, then `state`, `driver` and `faults`. `tests.rs` has a whole small protocol: an election.

mod action;
mod detector;
mod driver;
pub(crate) mod fact;
mod faults;
mod history;
mod inspect;
mod links;
mod model;
mod nodes;
pub(crate) mod params;
mod port;
pub(crate) mod protocol;
pub mod real;
mod remedy;
mod state;
#[cfg(test)]
mod tests;
mod words;

pub use action::{Action, Direction};
pub use detector::DetectorReport;
pub use driver::{COMMANDS, CRASHES, CUTS, Cluster, Event, RESTARTS, budgets};
pub use fact::{Fact, Loss};
pub(crate) use history::History;
pub use inspect::{Line, Resource, Waiting};
pub use links::Links;
pub use nodes::Nodes;
pub use params::Environment;
pub use port::Port;
pub use protocol::{
    Effect, Envelope, Input, NODES, Node, Outbox, Period, Protocol, RandomDraw, ServerContext,
};
pub use remedy::Remedy;
pub use state::{OpenPeriod, PendingWrite, Power, Server, State, Tally};

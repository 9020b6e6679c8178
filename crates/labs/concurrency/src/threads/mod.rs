//! Threads: how much sooner they finish work, and how they can harm each other.
//!
//! Concurrency means that several threads have started and not ended. Parallelism means that several run at the same
//! instant, which needs several cores. A scheduler gives a thread a core for one quantum at a time, and another thread
//! may run between any two of its steps.
//!
//! **Actors**: threads, each with a program counter and a few lines of pseudo-code; cores and a run queue; processes,
//! whose threads share memory and crash together; and the user, who steps any runnable thread, crashes one, asks one to
//! stop, or removes the locks.
//!
//! **What can go wrong**: an update that is lost between a load and a store; threads that wait for
//! each other in a circle; a join that does not wait; work that dies with the main thread; work
//! after a cancel was acknowledged; threads that never get a turn.
//!
//! **What to try**: the plain counter on one core, where nothing is ever lost, and the same counter
//! in Check; four workers under a global interpreter lock, computing and then waiting; five
//! philosophers, left fork then right.
//!
//! What the threads do is data: `program` has a list of operations for each. `model` has the rules, `stepping` what
//! an operation does, `scheduler` which thread gets a core. The scheduler's state (`scheduler_state`) decides only
//! when a step happens, never which steps are possible. So the same model serves a run, which respects cores and
//! quantum, and a search, which tries every interleaving. The speed-up is measured by running the model (`speed_up`)
//! and compared with the laws ([`amdahl`]).
//!
//! Real threads run the jobs of [`job`], under *For real* in *Play*, and by `faultline threads`. [`timing`] evaluates
//! their times.
//!
//! Read the algorithm first: `params.rs`, `setup.rs`, `program.rs`, `state.rs`, `scheduler.rs`, `stepping.rs`,
//! `model.rs` and `properties.rs`. The teaching builds on it: `card.rs`, `presets.rs`, `race/`, `fix.rs`,
//! `story.rs`, `questions.rs`, `lesson.md`, `view/` and `real/`.

// The algorithm.
pub mod job;
mod model;
mod params;
mod program;
mod properties;
mod scheduler;
mod scheduler_state;
mod setup;
mod state;
mod stepping;
pub mod timing;

// The teaching.
pub mod amdahl;
mod card;
mod coverage;
mod fix;
mod formulas;
mod grids;
mod metrics;
mod presets;
mod questions;
mod race;
#[cfg(feature = "view")]
mod real;
mod speed_up;
mod story;
mod trials;
#[cfg(feature = "view")]
mod view;
mod words;

#[cfg(test)]
mod tests;

mod lesson {
    lab_kit::include_lesson!("src/threads/lesson.md");
}

pub use model::Threads;

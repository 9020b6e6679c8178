//! A bounded blocking queue: a producer that finds it full waits for room, and a consumer that
//! finds it empty waits for an item.
//!
//! Producers and consumers work at speeds of their own. A buffer between them absorbs what is
//! uneven for a while. In the long run its bound makes the fast side wait for the slow one, which
//! is called backpressure. To wait means to sleep on a condition of a monitor (Hoare 1974), in the
//! form that every system has today: a thread that gets a signal must take the lock again and test
//! again, because another thread may have come first (Lampson and Redell 1980).
//!
//! **Actors**: producers that make items and put them; consumers that get items and work on them, optionally in a
//! pipeline of stages; a buffer for each stage, with one lock and one or two condition variables; and the user, who
//! chooses which thread takes the next step, puts and gets items, closes the queue, interrupts threads and kills them.
//!
//! **What can go wrong**: with one condition for both sides a signal may wake the wrong kind of
//! thread, and then all threads sleep (`2 × capacity < producers + consumers`, as TLC found). With
//! `if` instead of `while` a thread continues though there is nothing for it. A thread that dies
//! with the lock leaves it locked. A queue without a bound uses up the memory.
//!
//! **Atomic steps**: no other thread sees what a thread does under the lock. By default each line of its code is a
//! step, so that the user can watch it. With the parameter `grain` at `sections` there are two steps: taking the lock
//! and testing, and all that follows until the lock is released. The verdicts are the same. While a barging lock is
//! held, a thread that wants it has no step, because an attempt would change nothing.
//!
//! Read the algorithm first: `params.rs`, `setup.rs`, `state.rs`, `ring.rs`, `locks.rs`, `program.rs`, `lifecycle.rs`,
//! `model.rs` and `properties.rs`. The teaching builds on it: `card.rs`, `presets.rs`, `play.rs`, `fix.rs`,
//! `story.rs`, `questions.rs`, `lesson.md`, `view/` and `real/`.

// The algorithm.
mod action;
mod burst;
mod lifecycle;
mod locks;
mod model;
mod params;
mod program;
mod properties;
mod record;
mod ring;
mod setup;
mod state;

// The teaching.
mod card;
mod coverage;
mod fix;
mod formulas;
mod grids;
mod metrics;
mod play;
mod presets;
mod questions;
mod queueing_theory;
#[cfg(feature = "view")]
mod real;
mod story;
mod trials;
#[cfg(feature = "view")]
mod view;
mod words;

#[cfg(test)]
mod tests;

mod lesson {
    lab_kit::include_lesson!("src/blocking_queue/lesson.md");
}

pub use setup::BlockingQueue;

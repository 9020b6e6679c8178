//! The parts of a command that takes a while: each says what it does, and the times stand at the end.

use std::env;
use std::sync::{LazyLock, Mutex, PoisonError};
use std::time::{Duration, Instant};

use start::COMPILED_MS;

/// What is done, with how long it took.
static DONE: Mutex<Vec<(String, Duration)>> = Mutex::new(Vec::new());

/// When this program began. `main` asks for it first.
pub static START: LazyLock<Instant> = LazyLock::new(Instant::now);

/// How long it took to compile this program, if it was compiled for the first time.
fn compiled() -> Option<Duration> {
    env::var(COMPILED_MS).ok()?.parse().ok().map(Duration::from_millis)
}

/// The time since the command was typed.
pub fn elapsed() -> Duration {
    START.elapsed() + compiled().unwrap_or_default()
}

/// Names a part, and does it.
pub fn part<T>(what: &str, work: impl FnOnce() -> T) -> T {
    println!("== {what}");
    timed(what, work)
}

/// Does a part that has said what it does.
pub fn timed<T>(what: &str, work: impl FnOnce() -> T) -> T {
    let start = Instant::now();
    let outcome = work();
    let mut done = DONE.lock().unwrap_or_else(PoisonError::into_inner);
    done.push((what.to_owned(), start.elapsed()));
    outcome
}

/// A line for each part that took time, those before this program among them.
pub fn table() -> String {
    let compiled = compiled().map(|took| ("compile these commands".to_owned(), took));
    let done = DONE.lock().unwrap_or_else(PoisonError::into_inner);
    let parts = compiled.iter().chain(done.iter()).filter(|(_, took)| took.as_millis() >= 100);
    parts.map(|(what, took)| format!("{:>7.1} s  {what}\n", took.as_secs_f64())).collect()
}

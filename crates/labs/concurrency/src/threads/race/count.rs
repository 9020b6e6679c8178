//! The fault of *Break it*: two threads add 1 to a shared counter. It is a round of the lab's own model, which the
//! driver shows step by step.

use crate::threads::Threads;
use crate::threads::model::What;
use crate::threads::setup::{Program, RunAs, Setup, Sharing};
use kernel::{Machine, Time, Tone, World};
use lab_kit::play::{Outcome, driver, frame};

/// The round is the same under every seed of the run.
const SEED: u64 = 3;

/// How far the round has come.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
pub(super) struct Count {
    /// Its number among the rounds since the latest job, from 1. Each begins with a counter of 0.
    pub nth: u32,
    pub began: Time,
    pub steps: u64,
    pub is_over: bool,
}

/// Two threads that each add 1, on the machine of the job.
pub(super) fn model(setup: &Setup) -> Threads {
    // Processes have no memory in which they could share the counter.
    let sharing = if setup.run_as == RunAs::Processes { Sharing::Messages } else { setup.sharing };
    Threads::new(Setup {
        program: Program::Counter,
        threads: 2,
        additions: 1,
        sharing,
        ..setup.clone()
    })
}

/// Their round after so many steps.
pub(super) fn round(setup: &Setup, steps: u64) -> World<Threads> {
    let mut world = driver::world(model(setup), SEED);
    world.advance(Time::END, steps, None);
    world
}

/// What has happened in a round, each fact with its step.
pub(super) fn facts(round: &World<Threads>) -> impl Iterator<Item = (u64, What)> {
    let recent = frame::<Threads>(round).into_iter().flat_map(|frame| frame.recent);
    recent.map(|told| (told.step, told.fact.what))
}

/// What has become of the two additions.
pub(super) fn outcome(setup: &Setup, count: Count) -> Outcome {
    if !count.is_over {
        return Outcome::pending("Threads t1 and t2 each add 1 to a shared counter.");
    }
    let round = round(setup, count.steps);
    let (model, state) = (round.model(), round.state());
    if state.counter < state.added {
        let text = "Threads t1 and t2 each added 1 to a counter. Both read 0 before either wrote, so both wrote 1. \
                    The counter is 1 instead of 2: an update is lost.";
        return Outcome::new(Tone::Lost, text);
    }
    let writers = facts(&round).filter_map(|(_, what)| match what {
        What::Stored(id, ..) => Some(id),
        _ => None,
    });
    let (first, second) = if writers.last() == Some(0) { ("t2", "t1") } else { ("t1", "t2") };
    let has = |is_it: fn(What) -> bool| facts(&round).any(|(_, what)| is_it(what));
    let how = if model.setup.sharing == Sharing::Messages {
        "Both sent a message to the owner of the counter, which added one after the other."
            .to_owned()
    } else if has(|what| matches!(what, What::Retried(_))) {
        format!(
            "Both read 0, and {first} wrote 1. Then {second} found the counter changed, and read it again."
        )
    } else if has(|what| matches!(what, What::Stopped(..))) {
        format!("Thread {second} waited for the lock until {first} had written 1.")
    } else if model.setup.run_as == RunAs::InterpreterLock {
        format!(
            "Thread {first} kept the GIL until it had written 1, and only then did {second} read."
        )
    } else {
        format!(
            "Thread {first} kept its core until it had written 1, and only then did {second} read."
        )
    };
    let when = if count.nth > 1 { format!("In round {}, ", count.nth) } else { String::new() };
    Outcome::new(Tone::Ok, &format!("{when}two threads each added 1, and the counter is 2. {how}"))
}

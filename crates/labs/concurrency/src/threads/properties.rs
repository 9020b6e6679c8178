//! The invariants, each with a coverage property that a run must reach, so that no proof is vacuous.

use std::borrow::Cow;

use kernel::{Bag, Change, Holds, Law};

use super::model::{Event, Reason, Threads, What};
use super::program::Id;
use super::setup::{Policy, Program, RunAs};
use super::state::{Cancel, Lifecycle, State};
use super::words::lock_name;

/// The law of the counter.
pub(super) const NO_UPDATE_IS_LOST: &str = "No update is lost";
/// The law about threads that wait for each other.
pub(super) const NO_DEADLOCK: &str = "No deadlock occurs";
pub(super) const CRASH_IS_ISOLATED: &str = "A crash ends no other process";
pub(super) const A_PROCESS_CRASHES: &str = "A process crashes";
pub(super) const NONE_ABANDONED: &str = "No thread dies because the main thread ended";

pub(super) const LAWS: &[Law<Threads>] = &[
    Law::always(NO_UPDATE_IS_LOST, no_update_is_lost),
    Law::sometimes("The counter includes every addition", every_addition_is_in),
    Law::at_rest(NO_DEADLOCK, no_deadlock),
    Law::sometimes("A thread waits for a lock that another holds", waits_for_a_lock),
    Law::always("No two threads hold the same lock at once", mutual_exclusion),
    Law::sometimes("A thread holds a lock", a_lock_is_held),
    Law::always_step("A join waits until the thread has ended", joined_thread_has_ended),
    Law::sometimes_step("A thread is joined", |_, change| {
        sees(change, |what| matches!(what, What::Joined(..)))
    }),
    Law::always_step(NONE_ABANDONED, no_thread_is_abandoned),
    Law::sometimes_step("The main thread ends", |model, change| {
        sees(change, |what| model.setup.program.has_main() && *what == What::Ended(0))
    }),
    Law::always_step("No thread works after it has agreed to stop", no_work_after_cancel),
    Law::sometimes_step("A thread agrees to stop", |_, change| {
        sees(change, |what| matches!(what, What::Acknowledged(_)))
    }),
    Law::always_step(CRASH_IS_ISOLATED, crash_is_isolated),
    Law::sometimes_step(A_PROCESS_CRASHES, |_, change| {
        sees(change, |what| matches!(what, What::Crashed(_)))
    }),
];

/// Whether a law applies to the program. [`LAWS`] is in pairs: an invariant, then its coverage property.
pub(super) fn concerns(model: &Threads, law: &str) -> bool {
    let (program, locks) = (model.setup.program, model.has_locks());
    let pairs: [[bool; 2]; LAWS.len() / 2] = [
        [program == Program::Counter; 2],
        // Threads also wait for messages and for each other's end.
        [true, locks],
        [locks; 2],
        [program.has_main(); 2],
        [program.has_main(); 2],
        [model.can_cancel(); 2],
        [model.setup.run_as == RunAs::Processes; 2],
    ];
    LAWS.iter().zip(pairs.as_flattened()).any(|(each, concerns)| *concerns && each.name == law)
}

/// A warning, if priorities have kept a thread from a core for twice as long as equal turns would.
pub(super) fn starved(model: &Threads, state: &State) -> Option<String> {
    let turns = u32::from(model.setup.quantum) * model.scripts.len() as u32;
    let starves = |id: &&Id| state.room.tally.passed_over[usize::from(**id)] > 2 * turns;
    let name = &model.script(*state.room.queue.iter().find(starves)?).name;
    (model.setup.policy == Policy::Priority)
        .then(|| format!("No deadlock, but {name} starves: it is ready and gets no core"))
}

const NOT_YET: Holds = Err(Cow::Borrowed("not seen here"));

/// Whether a step emitted a fact of this kind.
fn sees(change: &Change<'_, Threads>, which: impl Fn(&What) -> bool) -> Holds {
    if change.facts.iter().any(|fact| which(&fact.what)) { Ok(()) } else { NOT_YET }
}

fn no_update_is_lost(_: &Threads, state: &State, _: &Bag<'_, Event>) -> Holds {
    if state.counter == state.added {
        return Ok(());
    }
    let (counter, added) = (state.counter, state.added);
    Err(format!("{added} additions were stored, but the counter is {counter}").into())
}

fn every_addition_is_in(model: &Threads, state: &State, _: &Bag<'_, Event>) -> Holds {
    let all = model.setup.threads * model.setup.additions;
    let is_in = model.setup.program == Program::Counter && state.counter == all;
    if is_in && state.is_over() { Ok(()) } else { NOT_YET }
}

/// A finished round schedules the next one. So if nothing is scheduled, a thread waits for something that no thread
/// will do.
fn no_deadlock(model: &Threads, state: &State, _: &Bag<'_, Event>) -> Holds {
    let name = |id: Id| &model.script(id).name;
    let wait = |id: Id| match model.waits_for(state, id)? {
        Reason::Lock(lock) => {
            let holder = state.holders(lock).next().map_or("nobody", |holder| name(holder));
            Some(format!("{} waits for {}, held by {holder}", name(id), lock_name(model, lock)))
        }
        Reason::End(other) => Some(format!("{} waits for the end of {}", name(id), name(other))),
        Reason::Place => Some(format!("{} waits for the waiter", name(id))),
        Reason::Message => Some(format!("{} waits for a message", name(id))),
        Reason::Answer => Some(format!("{} waits for I/O", name(id))),
    };
    let going = state.numbered().filter(|(_, thread)| thread.is_going());
    let waits: Vec<String> = going.filter_map(|(id, _)| wait(id)).collect();
    Err(waits.join("; ").into())
}

fn waits_for_a_lock(model: &Threads, state: &State, _: &Bag<'_, Event>) -> Holds {
    let waits = |id| matches!(model.waits_for(state, id), Some(Reason::Lock(_)));
    let mut going = state.numbered().filter(|(_, thread)| thread.life == Lifecycle::Alive);
    if going.any(|(id, _)| waits(id)) { Ok(()) } else { NOT_YET }
}

fn mutual_exclusion(model: &Threads, state: &State, _: &Bag<'_, Event>) -> Holds {
    let mut seen = 0_u8;
    for thread in &state.threads {
        let both = seen & thread.held;
        if both != 0 {
            let lock = both.trailing_zeros() as u8;
            let holders = state.holders(lock).map(|id| model.script(id).name.as_str());
            let holders = holders.collect::<Vec<_>>().join(" and ");
            return Err(format!("{holders} both hold {}", lock_name(model, lock)).into());
        }
        seen |= thread.held;
    }
    Ok(())
}

fn a_lock_is_held(_: &Threads, state: &State, _: &Bag<'_, Event>) -> Holds {
    if state.threads.iter().any(|thread| thread.held != 0) { Ok(()) } else { NOT_YET }
}

fn joined_thread_has_ended(model: &Threads, change: &Change<'_, Threads>) -> Holds {
    for fact in change.facts {
        if let What::Joined(by, thread) = fact.what
            && change.before.thread(thread).is_going()
        {
            let (by, thread) = (&model.script(by).name, &model.script(thread).name);
            return Err(format!(
                "{by} continued as if {thread} had ended, but {thread} was still running"
            )
            .into());
        }
    }
    Ok(())
}

fn no_thread_is_abandoned(model: &Threads, change: &Change<'_, Threads>) -> Holds {
    for fact in change.facts {
        if let What::Died(thread, with) = fact.what
            && change.after.thread(thread).life == Lifecycle::Abandoned
        {
            let (thread, with) = (&model.script(thread).name, &model.script(with).name);
            return Err(
                format!("{thread} died in the middle of its work because {with} ended").into()
            );
        }
    }
    Ok(())
}

fn no_work_after_cancel(model: &Threads, change: &Change<'_, Threads>) -> Holds {
    for (id, before) in change.before.numbered() {
        let after = change.after.thread(id);
        let position = |thread: &super::state::Thread| (thread.at, thread.done);
        let is_still_running = before.is_going() && after.cancel == before.cancel;
        if before.cancel == Cancel::Acknowledged
            && is_still_running
            && position(before) != position(after)
        {
            let name = &model.script(id).name;
            return Err(format!("{name} agreed to stop, but continued to work").into());
        }
    }
    Ok(())
}

fn crash_is_isolated(model: &Threads, change: &Change<'_, Threads>) -> Holds {
    let crashed = change.facts.iter().find_map(|fact| match fact.what {
        What::Crashed(thread) => Some(thread),
        _ => None,
    });
    let Some(crashed) = crashed else { return Ok(()) };
    for (id, before) in change.before.numbered() {
        let has_died = before.is_going() && !change.after.thread(id).is_going();
        if has_died && !model.is_same_process(id, crashed) {
            let (id, crashed) = (&model.script(id).name, &model.script(crashed).name);
            return Err(format!(
                "{crashed} crashed, and {id} died with it, though it is another process"
            )
            .into());
        }
    }
    Ok(())
}

//! The invariants, and coverage properties that a run must reach at least once, so that no proof is vacuous.

use kernel::{Bag, Holds, Law};

use super::model::{Event, Fact, Loss, What};
use super::ring::{Item, Taken};
use super::setup::{BlockingQueue, Thread, WhenFull};
use super::state::{Activity, Buffer, State, Task};
use super::words::{item_name, thread_name};

/// The law that the grids check.
pub const NO_DEADLOCK: &str = "No deadlock occurs";
pub(super) const WITHIN_CAPACITY: &str = "No buffer holds more items than its capacity";
pub(super) const NOTHING_TWICE: &str = "No item is taken twice";
pub(super) const MEMORY_LASTS: &str = "Memory never runs out";
pub(super) const NOTHING_DROPPED: &str = "No item is dropped without an error";
pub(super) const IS_FULL: &str = "A buffer is full";
pub(super) const PRODUCER_WAITS: &str = "A producer waits";

pub(super) const LAWS: &[Law<BlockingQueue>] = &[
    Law::at_rest(NO_DEADLOCK, |model, state, _| no_deadlock(model, state)),
    Law::always(WITHIN_CAPACITY, within_capacity),
    Law::always("No item is lost", nothing_lost),
    Law::always_told(NOTHING_TWICE, nothing_twice),
    Law::always_told("Each producer’s items stay in order", order_per_producer),
    Law::always_told("The first item in is the first item out", first_in_first_out),
    Law::at_rest("After the queue is closed, all threads end", all_threads_end),
    Law::always(MEMORY_LASTS, memory_lasts),
    Law::sometimes(IS_FULL, is_full),
    Law::sometimes_told("An item is put into a buffer", item_put),
    Law::sometimes_told("An item is taken from a buffer", item_taken),
    Law::sometimes(PRODUCER_WAITS, |_, state, _| a_thread_waits(state, true)),
    Law::sometimes("A consumer waits", |_, state, _| a_thread_waits(state, false)),
    Law::sometimes("A thread holds the lock", a_lock_is_held),
    Law::always_told(NOTHING_DROPPED, nothing_dropped),
    Law::sometimes_told("A waiting thread wakes", |_, _, facts: &[Fact]| {
        let has_woken = facts.iter().any(|fact| matches!(fact.what, What::Woke(..)));
        has_woken.then_some(()).ok_or("none has woken".into())
    }),
];

type Scheduled<'a> = Bag<'a, Event>;

/// With no event scheduled, a thread that has not ended never will. That is no deadlock if only consumers wait, every
/// buffer is empty, and no queue was closed or poisoned.
pub(super) fn no_deadlock(model: &BlockingQueue, state: &State) -> Holds {
    let live: Vec<Thread> = live_threads(model, state).collect();
    if state.is_dead || live.is_empty() {
        return Ok(());
    }
    if let Some(holder) = state.buffers.iter().find_map(|buffer| buffer.holder) {
        let name = thread_name(model, holder);
        return Err(
            format!("{name} died while it held the lock, and no other thread can get it").into()
        );
    }
    let is_idle =
        |buffer: &Buffer| buffer.ring.is_empty() && !buffer.is_closed && buffer.ring.pill.is_none();
    let gets = |thread: &Thread| !state.thread(*thread).task.puts();
    if live.iter().all(gets) && state.buffers.iter().all(is_idle) {
        return Ok(());
    }
    if model.is_by_hand() && can_be_woken_by_hand(model, state, &live) {
        return Ok(());
    }
    let names: Vec<String> = live.iter().map(|thread| thread_name(model, *thread)).collect();
    Err(format!("no running thread is left to wake {}", names.join(", ")).into())
}

/// Whether all threads that put wait for a full queue while the user can still get from it.
fn can_be_woken_by_hand(model: &BlockingQueue, state: &State, live: &[Thread]) -> bool {
    let waits_with_reason = |thread: &Thread| {
        let ring = &state.buffer_of(*thread).ring;
        if state.thread(*thread).task.puts() {
            !model.has_room(ring.count)
        } else {
            ring.is_empty()
        }
    };
    live.iter().all(waits_with_reason) && model.idle_thread(state, Task::Get).is_some()
}

/// The threads that have neither ended nor died, the user's among them.
fn live_threads(model: &BlockingQueue, state: &State) -> impl Iterator<Item = Thread> {
    let has_ended =
        |thread: &Thread| matches!(state.thread(*thread).doing, Activity::Gone | Activity::Killed);
    (0..model.threads()).filter(move |thread| !has_ended(thread))
}

fn all_threads_end(model: &BlockingQueue, state: &State, _: &Scheduled<'_>) -> Holds {
    let is_closed = state.buffers.iter().any(|buffer| buffer.is_closed);
    if !is_closed || state.is_dead {
        return Ok(());
    }
    match live_threads(model, state).next() {
        None => Ok(()),
        Some(thread) => Err(format!("{} has not ended", thread_name(model, thread)).into()),
    }
}

fn within_capacity(model: &BlockingQueue, state: &State, _: &Scheduled<'_>) -> Holds {
    let capacity = i32::from(model.capacity);
    let over = |count: &i32| *count > capacity && model.when_full != WhenFull::Unbounded;
    match state.buffers.iter().map(|buffer| buffer.ring.count).find(over) {
        None => Ok(()),
        Some(count) => Err(format!("{count} items in a buffer of {capacity}").into()),
    }
}

fn nothing_lost(model: &BlockingQueue, state: &State, _: &Scheduled<'_>) -> Holds {
    match state.buffers.iter().find_map(|buffer| buffer.ring.lost()) {
        None => Ok(()),
        Some(item) => {
            let name = item_name(model, &item);
            Err(format!("{name} was put but never taken: it was overwritten").into())
        }
    }
}

/// A put that is rejected or gives up returns an error, so its producer still has the item.
fn nothing_dropped(model: &BlockingQueue, _: &State, facts: &[Fact]) -> Holds {
    facts.iter().try_for_each(|fact| match &fact.what {
        What::Lost(_, item, Loss::Newest | Loss::Oldest) => {
            let name = item_name(model, item);
            Err(format!("the full queue dropped {name}, and its producer got no error").into())
        }
        _ => Ok(()),
    })
}

fn memory_lasts(model: &BlockingQueue, state: &State, _: &Scheduled<'_>) -> Holds {
    if !state.is_dead {
        return Ok(());
    }
    Err(format!("{} items used up the memory, and the process died", model.memory).into())
}

/// The items that a step took, each compared with the ledger.
fn taken(facts: &[Fact]) -> impl Iterator<Item = (Thread, Option<Item>, Taken)> {
    facts.iter().filter_map(|fact| match fact.what {
        What::Took(thread, item, taken, _) => Some((thread, item, taken)),
        _ => None,
    })
}

fn nothing_twice(model: &BlockingQueue, _: &State, facts: &[Fact]) -> Holds {
    match taken(facts).find(|(_, _, taken)| *taken == Taken::Again) {
        None => Ok(()),
        Some((thread, item, _)) => {
            let who = thread_name(model, thread);
            Err(match item {
                Some(item) => format!("{who} took {} again", item_name(model, &item)),
                None => format!("{who} took from an empty buffer"),
            }
            .into())
        }
    }
}

fn order_per_producer(model: &BlockingQueue, _: &State, facts: &[Fact]) -> Holds {
    overtaking(model, facts, |item, maker| item.maker == maker)
}

fn first_in_first_out(model: &BlockingQueue, _: &State, facts: &[Fact]) -> Holds {
    overtaking(model, facts, |_, _| true)
}

/// Checks that no item overtook another. `counts` selects the cases, by the item and the other item's producer.
fn overtaking(model: &BlockingQueue, facts: &[Fact], counts: fn(&Item, Thread) -> bool) -> Holds {
    for (_, item, taken) in taken(facts) {
        let (Some(item), Taken::Overtaking(maker, number)) = (item, taken) else { continue };
        if counts(&item, maker) {
            let other = item_name(model, &Item::new(maker, number));
            return Err(format!("{} overtook {other}", item_name(model, &item)).into());
        }
    }
    Ok(())
}

fn is_full(model: &BlockingQueue, state: &State, _: &Scheduled<'_>) -> Holds {
    let is_full = |count: i32| count >= i32::from(model.capacity);
    if state.buffers.iter().any(|buffer| is_full(buffer.ring.count)) {
        return Ok(());
    }
    Err("every buffer has room".into())
}

fn item_put(_: &BlockingQueue, _: &State, facts: &[Fact]) -> Holds {
    let is_put = facts.iter().any(|fact| matches!(fact.what, What::Put(..)));
    if is_put { Ok(()) } else { Err("none yet".into()) }
}

fn item_taken(_: &BlockingQueue, _: &State, facts: &[Fact]) -> Holds {
    let is_taken = taken(facts).next().is_some();
    if is_taken { Ok(()) } else { Err("none yet".into()) }
}

fn a_thread_waits(state: &State, puts: bool) -> Holds {
    let sleeps = state.all(Activity::Sleep).any(|thread| state.thread(thread).task.puts() == puts);
    if sleeps { Ok(()) } else { Err("none waits now".into()) }
}

fn a_lock_is_held(_: &BlockingQueue, state: &State, _: &Scheduled<'_>) -> Holds {
    let is_held = state.buffers.iter().any(|buffer| buffer.holder.is_some());
    if is_held { Ok(()) } else { Err("every lock is free".into()) }
}

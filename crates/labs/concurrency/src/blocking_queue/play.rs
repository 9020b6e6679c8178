//! The three steps of *Play*: put and get, kill the thread that holds the lock, and ask whether threads can deadlock.

use super::action::Action;
use super::model::{Fact, WakeReason, What};
use super::setup::{BlockingQueue, Thread};
use super::state::{Activity, State, Task};
use super::words::{self, item_name, thread_name};
use kernel::{Frame, Machine, Tone};
use lab_kit::measure::numbers::counted;
use lab_kit::play::{Outcome, Play, Script, facts, frame};

pub const PLAY: Play = Play {
    preset: "by-hand",
    param: "capacity",
    buttons: &["put", "get"],
    outcome,
    fault,
    question: "killed",
    tested: super::story::TESTED,
    ..Play::NONE
};

/// One request takes the lock and dies while it holds it. The next request blocks on that lock.
fn fault(script: &mut Script) -> Option<String> {
    if script.plays_by_itself() {
        return script.inject(plain_fault);
    }
    script.settle()?;
    if dead_holder(script.frame::<BlockingQueue>()?.state).is_some() {
        return None;
    }
    script.act("kill-holder")?;
    script.act("put").or_else(|| script.act("get"))?;
    script.until::<BlockingQueue>(|frame| dead_holder(frame.state).is_some())?;
    // The other thread may be blocked already.
    let _ = script.act("get");
    Some("Kill the thread that holds the lock".to_owned())
}

fn plain_fault(lab: &BlockingQueue, state: &State) -> Option<Action> {
    let mut menu = Vec::new();
    lab.menu(state, &mut menu);
    let is_none_killed = state.all(Activity::Killed).next().is_none();
    menu.contains(&Action::KillHolder).then_some(Action::KillHolder).filter(|_| is_none_killed)
}

fn dead_holder(state: &State) -> Option<Thread> {
    state.all(Activity::Killed).find(|thread| state.holds(*thread))
}

fn outcome(machine: &dyn Machine) -> Option<Outcome> {
    let frame = frame::<BlockingQueue>(machine)?;
    let (model, state) = (frame.model, frame.state);
    if let Some(dead) = dead_holder(state) {
        return Some(stuck(&frame, dead));
    }
    let is_busy = |thread: &Thread| {
        !matches!(state.thread(*thread).doing, Activity::Gone | Activity::Sleep | Activity::Killed)
    };
    if let Some(thread) = (0..=model.hand()).find(is_busy).filter(|_| !frame.event_queue.is_empty())
    {
        let text = format!(
            "{} is under way. Only one thread at a time has the lock.",
            request(&frame, thread)
        );
        return Some(Outcome { mark: item_of(&frame, thread), ..Outcome::pending(&text) });
    }
    if state.is_doomed {
        return Some(Outcome::new(
            Tone::Wait,
            "The next thread that takes the lock will be killed. Put an item.",
        ));
    }
    let mut earlier = facts(&frame);
    while let Some(Fact { what, .. }) = earlier.next() {
        if let Some(outcome) = result(&frame, what, earlier.clone()) {
            return Some(outcome);
        }
    }
    None
}

/// The outcome that a fact means, given the facts before it.
fn result<'a>(
    frame: &Frame<'_, BlockingQueue>,
    what: &What,
    mut earlier: impl Iterator<Item = &'a Fact>,
) -> Option<Outcome> {
    let model = frame.model;
    let mut was_woken = |thread| {
        let start = earlier.find_map(|fact| match fact.what {
            What::Woke(woken, why) if woken == thread => Some(why == WakeReason::Notified),
            What::Unlocked(done) if done == thread => Some(false),
            _ => None,
        });
        start.unwrap_or(false)
    };
    let level = format!("The queue now holds {}.", items(frame.state));
    Some(match *what {
        What::Slept(thread) => {
            let until = match frame.state.thread(thread).task {
                Task::Get => "the queue is empty. The consumer sleeps until a put wakes it.",
                _ => "the queue is full. The producer sleeps until a get frees a slot.",
            };
            let text = format!("{} blocks, because {until}", request(frame, thread));
            Outcome { mark: item_of(frame, thread), ..Outcome::new(Tone::Wait, &text) }
        }
        What::Put(thread, _, item) => {
            let item = item_name(model, &item);
            let text = match was_woken(thread) {
                true => format!(
                    "Your get freed a slot. That woke the blocked producer, which put {item}. {level}"
                ),
                false => format!("You put {item}, and did not have to wait. {level}"),
            };
            Outcome::new(Tone::Ok, &text).marking(item)
        }
        What::Took(thread, Some(item), super::ring::Taken::InTurn, _) => {
            let item = item_name(model, &item);
            let text = match was_woken(thread) {
                true => format!("Your put woke the blocked consumer, which took {item}. {level}"),
                false => format!("You got {item}, the item that had waited longest. {level}"),
            };
            Outcome::new(Tone::Ok, &text).marking(item)
        }
        What::Took(..)
        | What::Lost(..)
        | What::GotNothing(_)
        | What::Closed(..)
        | What::Poisoned(..)
        | What::MetPill(_)
        | What::Killed(..)
        | What::Died => Outcome::of_change(&words::say(model, what), &level),
        _ => return None,
    })
}

fn stuck(frame: &Frame<'_, BlockingQueue>, dead: Thread) -> Outcome {
    let state = frame.state;
    let mut waiting = [Activity::Enter, Activity::Queue, Activity::Sleep]
        .into_iter()
        .flat_map(|it| state.all(it));
    let harm = match waiting.next() {
        Some(thread)
            if state.thread(thread).task == Task::Get && state.buffers[0].ring.count > 0 =>
        {
            format!("A get now waits for ever, though the queue holds {}.", items(state))
        }
        Some(thread) => format!("{} waits for ever.", request(frame, thread)),
        None => "Every further put or get will wait for ever.".to_owned(),
    };
    let name = thread_name(frame.model, dead);
    Outcome::new(
        Tone::Lost,
        &format!("{name} died while it held the lock, and no other thread can release it. {harm}"),
    )
}

fn items(state: &State) -> String {
    match state.buffers.iter().map(|buffer| buffer.ring.count.max(0) as u64).sum() {
        0 => "no item".to_owned(),
        count => counted(count, "item"),
    }
}

fn item_of(frame: &Frame<'_, BlockingQueue>, thread: Thread) -> Option<String> {
    frame.state.thread(thread).hands.0.map(|item| item_name(frame.model, &item))
}

/// What a thread does for the user: “Your put of a4”.
fn request(frame: &Frame<'_, BlockingQueue>, thread: Thread) -> String {
    match (frame.state.thread(thread).task, item_of(frame, thread)) {
        (Task::Put, Some(item)) => format!("Your put of {item}"),
        (Task::Put | Task::Pill, _) => "Your put".to_owned(),
        (Task::Get, _) => "Your get".to_owned(),
        (Task::Close, _) => "Your close".to_owned(),
    }
}

//! The first two steps of *Play*: put and get, and then send a burst to a slow consumer. `fix.rs` has the other two.

use super::action::Action;
use super::burst::{Burst, PUTS_PER_GET};
use super::model::{Fact, Loss, WakeReason, What};
use super::ring::Taken;
use super::setup::{BlockingQueue, Role, Thread, WhenFull};
use super::state::{Activity, State, Task};
use super::words::{self, item_name, thread_name};
use kernel::{Frame, Machine, Tone};
use lab_kit::measure::numbers::counted;
use lab_kit::play::{Naive, Outcome, Play, Script, facts, frame};

pub const PLAY: Play = Play {
    preset: "by-hand",
    param: "capacity",
    buttons: &["put", "get"],
    outcome,
    refusal,
    fault,
    naive: Some(Naive {
        change: "when-full=unbounded&memory=10",
        note: "On a queue that grows as needed, in a process with memory for 10 items.",
    }),
    tested: super::story::TESTED,
    ..Play::NONE
};

const START_AGAIN: &str = "Press “Start again”.";

/// The producer puts faster than the consumer gets.
fn fault(script: &mut Script) -> Option<String> {
    if script.plays_by_itself() {
        return script.inject(plain_fault);
    }
    script.settle()?;
    script.act("burst")?;
    Some("Send a burst to a slow consumer".to_owned())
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
    if let Some(burst) = state.burst.get().filter(|burst| !burst.is_past) {
        return Some(of_burst(&frame, burst));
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
        let advice = match [Task::Put, Task::Get].map(|task| model.idle_thread(state, task)) {
            [Some(_), _] => "Put an item.",
            [_, Some(_)] => "Get an item.",
            _ => START_AGAIN,
        };
        let text = format!("The next thread that takes the lock will be killed. {advice}");
        return Some(Outcome::new(Tone::Wait, &text));
    }
    let mut earlier = facts(&frame);
    while let Some(Fact { what, .. }) = earlier.next() {
        if let Some(outcome) = result(&frame, what, earlier.clone()) {
            return Some(outcome);
        }
    }
    None
}

/// What has become of the puts and gets that the fault has sent.
fn of_burst(frame: &Frame<'_, BlockingQueue>, burst: &Burst) -> Outcome {
    let model = frame.model;
    if !frame.event_queue.is_empty() {
        return Outcome::pending(&format!(
            "The fault sends a burst of puts, and only one get per consumer for every {PUTS_PER_GET} puts."
        ));
    }
    let (held, memory) = (items(frame), model.memory);
    let (tone, end) = if frame.state.is_dead {
        (
            Tone::Lost,
            format!(
                "The queue grew to {held}, which used up the memory. The process died, and those items are lost."
            ),
        )
    } else if burst.dropped > 0 {
        let dropped = counted(burst.dropped, "item");
        (Tone::Lost, format!("The full queue dropped {dropped}, and the producer got no error."))
    } else if burst.failed > 0 {
        (
            Tone::Wait,
            format!("The producer got an error for {}.", counted(burst.failed, "other item")),
        )
    } else if burst.has_waited {
        (Tone::Wait, format!("The producer had to wait at the full queue, which holds {held}."))
    } else if model.when_full == WhenFull::Unbounded {
        (Tone::Wait, format!("The queue now holds {held}, and the memory has room for {memory}."))
    } else {
        (Tone::Wait, format!("The queue now holds {held}."))
    };
    let consumers = if model.consumers == 1 { "consumer" } else { "consumers" };
    let (items, got) = (counted(burst.put, "item"), burst.got);
    let put = match burst.before {
        0 => format!("put {items}"),
        before => format!("added {items} to the {before} in the queue"),
    };
    Outcome::new(
        tone,
        &format!("In a burst, the producer {put}, and the slow {consumers} got {got}. {end}"),
    )
}

/// The outcome that a fact means, given the facts before it.
fn result<'a>(
    frame: &Frame<'_, BlockingQueue>,
    what: &What,
    earlier: impl Iterator<Item = &'a Fact> + Clone,
) -> Option<Outcome> {
    let model = frame.model;
    let earlier = earlier.map(|fact| &fact.what);
    let is_users = |thread| model.is_user_driven(thread);
    let level = format!("The queue now holds {}.", items(frame));
    Some(match *what {
        What::Slept(thread) if is_users(thread) => {
            let until = match frame.state.thread(thread).task {
                Task::Get => "the queue is empty. The consumer sleeps until a put wakes it.",
                _ => "the queue is full. The producer sleeps until a get frees a slot.",
            };
            let blocks =
                if waking(thread, earlier).is_some() { "woke, but blocks again" } else { "blocks" };
            let text = format!("{} {blocks}, because {until}", request(frame, thread));
            Outcome { mark: item_of(frame, thread), ..Outcome::new(Tone::Wait, &text) }
        }
        What::Put(thread, _, item) if is_users(thread) => {
            let item = item_name(model, &item);
            let (tone, text) = put(model, thread, &item, earlier);
            Outcome::new(tone, &format!("{text} {level}")).marking(item)
        }
        What::Took(thread, Some(item), Taken::InTurn, _) if is_users(thread) => {
            let item = item_name(model, &item);
            let text = match waking(thread, earlier) {
                Some(WakeReason::Notified) => {
                    format!("Your put woke the blocked consumer, which took {item}.")
                }
                Some(_) => format!("The blocked consumer woke, and took {item}."),
                None => format!("You got {item}, the item that had waited longest."),
            };
            Outcome::new(Tone::Ok, &format!("{text} {level}")).marking(item)
        }
        What::Took(_, Some(_), Taken::InTurn, _) => return None,
        What::FoundClosed(thread) if is_users(thread) => {
            let text = format!(
                "Your get returned no item, because the queue is closed and empty. {START_AGAIN}"
            );
            Outcome::new(Tone::Wait, &text)
        }
        What::MetPill(thread) if is_users(thread) => {
            let text = format!(
                "Your get found the poison pill, and returned no item. The pill stays for the next consumer. \
                 {START_AGAIN}"
            );
            Outcome::new(Tone::Wait, &text)
        }
        What::Lost(_, _, Loss::Closed) => Outcome::of_change(&words::say(model, what), START_AGAIN),
        What::Took(..)
        | What::Lost(..)
        | What::GotNothing(_)
        | What::Closed(..)
        | What::Poisoned(..)
        | What::Killed(..) => Outcome::of_change(&words::say(model, what), &level),
        What::Died => Outcome::of_change(&words::say(model, what), START_AGAIN),
        _ => return None,
    })
}

/// Why a thread last woke during its request, if it had to sleep.
fn waking<'a>(thread: Thread, mut earlier: impl Iterator<Item = &'a What>) -> Option<WakeReason> {
    earlier.find_map(|what| match *what {
        What::Woke(woken, why) if woken == thread => Some(Some(why)),
        What::Unlocked(done) if done == thread => Some(None),
        _ => None,
    })?
}

/// How an item got into the queue.
fn put<'a>(
    model: &BlockingQueue,
    thread: Thread,
    item: &str,
    earlier: impl Iterator<Item = &'a What> + Clone,
) -> (Tone, String) {
    if let Some(What::Lost(_, oldest, Loss::Oldest)) = earlier.clone().next() {
        let oldest = item_name(model, oldest);
        return (
            Tone::Lost,
            format!("You put {item} into the full queue, which dropped {oldest}, its oldest item."),
        );
    }
    let mut asleep =
        earlier.clone().take_while(|what| !matches!(what, What::Slept(it) if *it == thread));
    let got = asleep.find_map(|what| match what {
        What::Took(by, Some(got), ..) if model.is_user_driven(*by) => Some(item_name(model, got)),
        _ => None,
    });
    match (waking(thread, earlier), got) {
        (None, _) => (Tone::Ok, format!("You put {item}, and did not have to wait.")),
        (Some(WakeReason::Notified), Some(got)) => (
            Tone::Ok,
            format!(
                "You got {got}, which freed a slot. That woke the blocked producer, which put {item}."
            ),
        ),
        (Some(_), _) => (Tone::Wait, format!("The blocked producer woke, and put {item}.")),
    }
}

/// Why no thread is free for a put or a get.
fn refusal(machine: &dyn Machine, action: &str) -> Option<String> {
    let Frame { model, state, .. } = frame::<BlockingQueue>(machine)?;
    let (role, who, other, advice) = match action {
        "put" => (Role::Producer, "producer", Task::Get, "Get an item to free a slot."),
        "get" => (Role::Consumer(model.last_stage()), "consumer", Task::Put, "Put an item."),
        _ => return None,
    };
    let is_blocked = state.all(Activity::Sleep).any(|thread| model.role(thread) == role);
    let advice = if model.idle_thread(state, other).is_some() { advice } else { START_AGAIN };
    let killed = state.all(Activity::Killed).filter(|thread| model.role(*thread) == role).count();
    let all = if role == Role::Producer { model.producers } else { model.consumers };
    Some(if state.is_dead {
        format!("The memory is used up, and the process has died. {START_AGAIN}")
    } else if dead_holder(state).is_some() {
        format!("No {who} is free, because a dead thread holds the lock for ever. {START_AGAIN}")
    } else if killed == usize::from(all) {
        format!("No {who} is alive. {START_AGAIN}")
    } else if is_blocked {
        format!("No {who} is free: a blocked {who} cannot begin another {action}. {advice}")
    } else {
        format!("No {who} is free yet. Try again in a moment.")
    })
}

fn stuck(frame: &Frame<'_, BlockingQueue>, dead: Thread) -> Outcome {
    let state = frame.state;
    let mut waiting = [Activity::Enter, Activity::Queue, Activity::Sleep]
        .into_iter()
        .flat_map(|it| state.all(it));
    let harm = match waiting.next() {
        Some(thread)
            if state.thread(thread).task == Task::Get && frame.model.levels(state).depth > 0 =>
        {
            format!("A get now waits for ever, though the queue holds {}.", items(frame))
        }
        Some(thread) => format!("Now {} waits for ever.", thread_name(frame.model, thread)),
        None => "Every further put or get will wait for ever.".to_owned(),
    };
    let name = thread_name(frame.model, dead);
    Outcome::new(
        Tone::Lost,
        &format!(
            "{name} died while it held the lock, and no other thread can release it. {harm} {START_AGAIN}"
        ),
    )
}

/// The items in the queue, without a poison pill.
fn items(frame: &Frame<'_, BlockingQueue>) -> String {
    match frame.model.levels(frame.state).depth {
        0 => "no item".to_owned(),
        count => counted(count, "item"),
    }
}

fn item_of(frame: &Frame<'_, BlockingQueue>, thread: Thread) -> Option<String> {
    frame.state.thread(thread).hands.0.map(|item| item_name(frame.model, &item))
}

/// What a thread does, and who has sent it: “Your put of a4”.
fn request(frame: &Frame<'_, BlockingQueue>, thread: Thread) -> String {
    let is_of_burst = frame.state.burst.get().is_some_and(|burst| burst.has_sent(thread));
    let whose = if is_of_burst { "The burst’s" } else { "Your" };
    match (frame.state.thread(thread).task, item_of(frame, thread)) {
        (Task::Put, Some(item)) => format!("{whose} put of {item}"),
        (Task::Put | Task::Pill, _) => format!("{whose} put"),
        (Task::Get, _) => format!("{whose} get"),
        (Task::Close, _) => "Your close".to_owned(),
    }
}

#[cfg(test)]
mod tests {
    use super::BlockingQueue;
    use lab_kit::presses::{pressed, sentence};

    #[track_caller]
    fn says(scene: &str, presses: &[&str], words: &str) {
        let text = sentence::<BlockingQueue>(scene, presses);
        assert!(text.starts_with(words), "{text}");
    }

    #[test]
    fn a_get_from_a_closed_and_empty_queue_names_no_item() {
        let (presses, nothing) = (
            ["put", "close", "get", "get"],
            "Your get returned no item, because the queue is closed",
        );
        says("by-hand", &presses[..3], "You got a1");
        says("by-hand", &presses, nothing);
        says("by-hand", &["get", "close"], nothing);
    }

    #[test]
    fn the_get_that_wakes_the_producer_names_both_items() {
        let words = "You got a1, which freed a slot. That woke the blocked producer, which put a4.";
        says("by-hand", &["put", "put", "put", "put", "get"], words);
    }

    #[test]
    fn a_lost_item_is_named_with_its_small_letter() {
        says("by-hand&when-full=reject", &["put"; 4], "Item a4 was rejected");
        says(
            "by-hand&when-full=drop-oldest",
            &["put"; 4],
            "You put a4 into the full queue, which dropped a1",
        );
        says("by-hand", &["close", "put"], "Item a1 was refused");
    }

    #[test]
    fn a_spurious_wake_up_has_a_sentence_of_its_own() {
        says("by-hand", &["get", "wake:1"], "Your get woke, but blocks again");
    }

    #[test]
    fn a_request_without_a_free_thread_says_how_to_go_on() {
        let entry = lab_kit::testing::entry::<BlockingQueue>();
        for (presses, action, advice) in [
            (&["put"; 4][..], "put", "Get an item to free a slot."),
            (&["get"], "get", "Put an item."),
            (&["get", "kill:1"], "get", "No consumer is alive. Press “Start again”."),
            (&["kill-holder", "put"], "put", "holds the lock for ever. Press “Start again”."),
        ] {
            let (run, _) = pressed(entry, "by-hand", presses);
            let why = (entry.play.refusal)(run.machine(), action).unwrap();
            assert!(why.ends_with(advice), "{why}");
        }
    }

    #[test]
    fn a_burst_uses_up_the_memory_after_any_requests() {
        for before in [&[][..], &["get"], &["put"], &["put"; 9]] {
            let presses = [before, &["break"]].concat();
            let text = sentence::<BlockingQueue>("by-hand&when-full=unbounded&memory=10", &presses);
            assert!(text.contains("grew to 10 items, which used up the memory"), "{text}");
        }
    }

    #[test]
    fn a_request_of_the_fault_is_not_called_the_users() {
        says("by-hand", &["break"], "In a burst, the producer put 6 items");
        says("by-hand", &["break", "wake:0"], "The burst’s put of a7 woke, but blocks again");
        says("by-hand", &["break", "get", "put"], "Your put of a8 blocks");
    }

    #[test]
    fn a_poison_pill_is_no_item() {
        says("by-hand", &["pill"], "Your thread put a poison pill. The queue now holds no item.");
    }
}

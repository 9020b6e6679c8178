//! The first steps of *Play*: make an id, and set a clock back. The choices that follow are in `fix.rs`.

use super::action::Action;
use super::fact::{ClockChange, Fact, IssuedId};
use super::model::{Snowflake, State};
use super::rule::Policy;
use super::words::{self, letter, ms, worker};
use super::worker::{Stall, Worker};
use kernel::{Frame, Machine, Span, Tone};
use lab_kit::measure::numbers::{counted, list};
use lab_kit::play::{LabLink, Naive, Outcome, Play, Script, facts, frame};

pub const PLAY: Play = Play {
    preset: "by-hand",
    param: "policy",
    today: "start",
    buttons: &["ask:0", "burst:5000", "ask:1"],
    onward: Some(LabLink { slug: "blog", text: "Use such ids in a blog" }),
    outcome,
    refusal,
    fault,
    naive: Some(Naive {
        change: "policy=reset",
        note: "On a worker that resets its sequence when its clock goes back.",
    }),
    repair: "restart:|thaw:|number:0:0|number:1:1|number:2:2|number:3:3|sync:",
    tested: super::story::TESTED,
    ..Play::NONE
};

fn fault(script: &mut Script) -> Option<String> {
    if script.plays_by_itself() {
        return script.inject(plain_fault);
    }
    script.settle()?;
    let Frame { model, state, .. } = script.frame::<Snowflake>()?;
    let Worker { clock, is_up, .. } = &state.workers[0];
    // A clock that is stopped or behind may be at the limit of its error, and could not go back.
    let is_late = clock.is_frozen() || clock.error_us(script.machine().now(), model.bound) < 0;
    let repairs = [
        (!is_up).then_some(Action::Restart(0)),
        clock.is_frozen().then_some(Action::Thaw(0)),
        is_late.then_some(Action::Sync(0)),
    ];
    for repair in repairs.into_iter().flatten() {
        script.act(&repair.to_string())?;
    }
    // A reset keeps sequence 0 used, so it takes two ids before one can repeat.
    let ask = Action::Ask(0);
    for action in [ask, ask, Action::Jump(0, -1), ask, Action::Jump(0, 1), ask] {
        script.act(&action.to_string())?;
    }
    Some("Set the clock of worker A back for a moment".to_owned())
}

fn plain_fault(_: &Snowflake, state: &State) -> Option<Action> {
    let numbers = state.workers.iter().map(|worker| worker.number);
    let mut others = (0..).zip(numbers).skip(1);
    let first = state.workers.first()?.number;
    others.find(|(_, number)| *number != first).map(|(at, _)| Action::Number(at, first))
}

fn refusal(machine: &dyn Machine, action: &str) -> Option<String> {
    let Frame { model, state, .. } = frame::<Snowflake>(machine)?;
    match Action::read(action)? {
        Action::Burst(_) => Some(format!(
            "Worker A already holds back {}, and its queue limit is {}. {}",
            counted(state.workers[0].waiting, "request"),
            model.room,
            if state.workers[0].is_stopped() {
                START_CLOCK
            } else {
                "Wait until it has answered them."
            }
        )),
        Action::Ask(at) => {
            Some(format!("There is no {}. Raise the parameter “workers”.", worker(at)))
        }
        _ => None,
    }
}

const START_CLOCK: &str = "Start its clock again.";

fn outcome(machine: &dyn Machine) -> Option<Outcome> {
    let frame = frame::<Snowflake>(machine)?;
    let Frame { model, state, .. } = frame;
    let fact = facts(&frame).find(|fact| !matches!(fact, Fact::Resumed { .. }))?;
    let of = |at: u8| &state.workers[usize::from(at)];
    let mut busy = (0..).zip(&state.workers).filter(|(_, it)| !it.waits_for_user());
    if let Some((at, stall)) = busy.find_map(|(at, it)| Some((at, it.stall?))) {
        let (requests, why) =
            (counted(of(at).waiting, "request"), words::cause(&model.layout, stall));
        return Some(Outcome::pending(&format!(
            "Worker {} holds back {requests}: {why}.",
            letter(at)
        )));
    }
    let change = |advice: &str| Outcome::of_change(&words::say(model, fact), advice);
    let ask = |at: u8| words::name_action(model, &Action::Ask(if at == 1 { 1 } else { 0 })) + ".";
    Some(match *fact {
        Fact::Made(ref made) => of_id(&frame, made).marking(made.id.to_string()),
        Fact::Stalled { worker: at, .. } | Fact::Queued { worker: at, .. } => {
            stalled(&frame, at, of(at))
        }
        Fact::Refused { worker: at, behind } => {
            let advice = match of(at).is_stopped() {
                true => START_CLOCK,
                false => "It answers again once its clock has caught up.",
            };
            let text = format!(
                "{} refused your request. Its clock is {} behind its last id, so a new id might repeat an old one. \
                 {advice}",
                worker(at),
                counted(behind, words::unit(&model.layout))
            );
            Outcome::new(Tone::Wait, &text)
        }
        Fact::TurnedAway { worker: at } => {
            let advice = if of(at).is_stopped() { START_CLOCK } else { &ask(at) };
            change(&format!("The queue limit is {}. {advice}", model.room))
        }
        Fact::Unserved { worker: at } => {
            let text = format!("Your request failed: {} is down. Restart it.", worker(at));
            Outcome::new(Tone::Lost, &text)
        }
        Fact::Spent { .. } => change("Give the timestamp more bits, or choose another layout."),
        Fact::Crashed { .. } => change("It makes no ids until you restart it."),
        Fact::Touched { touch: ClockChange::Jumped(0), .. } => change(&format!(
            "No clock may be off by more than {}.",
            ms(model.bound.as_micros() as i64)
        )),
        Fact::Touched { worker: at, .. } if !of(at).is_up => change("The worker is still down."),
        Fact::Touched { worker: at, .. } if of(at).held.0.is_some() && !of(at).is_stopped() => {
            change(&format!(
                "Your next request will come before it has caught up with its last id. {}",
                ask(at)
            ))
        }
        Fact::Touched { worker: at, .. }
        | Fact::Restarted { worker: at }
        | Fact::Numbered { worker: at, .. } => change(&ask(at)),
        Fact::Resumed { .. } | Fact::Loaded(_) => change(&ask(0)),
    })
}

/// Requests wait at a worker whose clock is stopped.
fn stalled(frame: &Frame<'_, Snowflake>, at: u8, one: &Worker) -> Outcome {
    let past = &frame.state.past.0;
    let made = match past.made - past.before_action.0 {
        0 => String::new(),
        ids => format!(" made {}, and", counted(ids, "id")),
    };
    let why = match one.stall {
        Some(Stall::Behind) => "behind its last id".to_owned(),
        _ => format!(
            "in a {} whose {} are used up",
            words::unit(&frame.model.layout),
            counted(frame.model.layout.per_tick(), "id")
        ),
    };
    let (name, requests) = (worker(at), counted(one.waiting, "request"));
    let text =
        format!("{name}{made} holds back {requests}: its clock is stopped {why}. {START_CLOCK}");
    Outcome::new(Tone::Wait, &text)
}

/// What became of the request that met a clock which was set back, if that clock was put forward just before this id.
fn while_behind(frame: &Frame<'_, Snowflake>, made: &IssuedId) -> Option<&'static str> {
    let latest = frame.recent.iter().next_back()?.step;
    let earlier = |steps: u64| frame.recent.iter().find(|told| told.step + steps == latest);
    let jump = |steps| match earlier(steps)?.fact {
        Fact::Touched { worker, touch: ClockChange::Jumped(by_us), .. }
            if worker == made.worker =>
        {
            Some(by_us)
        }
        _ => None,
    };
    (jump(3)? < 0 && jump(1)? > 0).then_some(())?;
    match earlier(2)?.fact {
        Fact::Refused { .. } if frame.model.policy == Policy::Reset => {
            Some("refused a request, and reset its sequence")
        }
        Fact::Refused { .. } => Some("refused a request"),
        Fact::Stalled { why: Stall::Behind, .. } => Some("let a request wait"),
        Fact::Made(ref it) if it.ahead_us > it.error_us => Some("counted on from its last id"),
        _ => None,
    }
}

fn of_id(frame: &Frame<'_, Snowflake>, made: &IssuedId) -> Outcome {
    let (maker, IssuedId { id, parts, .. }) = (worker(made.worker), made);
    let (number, sequence) = (parts.worker, parts.sequence);
    let tick = words::unit(&frame.model.layout);
    let same_id_workers =
        (0..).zip(&frame.state.workers).filter(|(_, it)| u64::from(it.number) == number);
    let same_id_workers = Vec::from_iter(same_id_workers.map(|(at, _)| letter(at).to_string()));
    let is_shared = same_id_workers.len() > 1;
    let (past, one) = (&frame.state.past.0, &frame.state.workers[usize::from(made.worker)]);
    let (ids, duplicates) = (past.made - past.before_action.0, past.doubled - past.before_action.1);
    let (tone, text) = match made.twin {
        _ if ids > 1 && duplicates > 0 => (
            Tone::Lost,
            format!(
                "{maker} made {}, with {}. The last id is {id}.",
                counted(ids, "id"),
                counted(duplicates, "duplicate")
            ),
        ),
        Some(_) if is_shared => (
            Tone::Lost,
            format!(
                "{maker} made a duplicate: {id}. Workers {} have the same worker id, so within one {tick} nothing \
                 tells their ids apart.",
                list(&same_id_workers)
            ),
        ),
        Some(_) if let Some(did) = while_behind(frame, made) => (
            Tone::Lost,
            format!(
                "{maker} made the id {id} a second time. While its clock was behind, it {did}. Then the clock \
                 reached the same {tick} again."
            ),
        ),
        Some(_) => (
            Tone::Lost,
            format!("{maker} made the id {id} a second time: it reused a {tick} of its clock."),
        ),
        None if made.before.is_some_and(|before| before >= made.stamp) => (
            Tone::Lost,
            format!(
                "{maker} made {id}, which is smaller than an id that it had made before: its clock went back."
            ),
        ),
        None if !is_shared && let Some(did) = while_behind(frame, made) => (
            Tone::Ok,
            format!("{maker} made a new id, {id}. While its clock was behind, it {did}."),
        ),
        None if made.waited > Span::ZERO => {
            let why = match one.past.0.cause {
                Some(Stall::Behind) => "Its clock was behind its last id".to_owned(),
                Some(Stall::Recovering) => "It had just restarted".to_owned(),
                _ => format!("It had no ids left for one {tick}"),
            };
            let waited = ms(made.waited.as_micros() as i64);
            let text = match ids {
                0 | 1 => {
                    format!("{maker} made your id, {id}. {why}, so your request waited {waited}.")
                }
                _ => format!(
                    "{maker} answered every request. {why}, so some waited {waited}. The last id is {id}."
                ),
            };
            (Tone::Ok, text)
        }
        None if ids > 1 => (
            Tone::Ok,
            format!(
                "{maker} made {}, and no request had to wait. The last id is {id}.",
                counted(ids, "id")
            ),
        ),
        None if made.ahead_us > made.error_us => (
            Tone::Ok,
            format!(
                "{maker} made your id, {id}. It borrowed a {tick} that its clock has not reached yet."
            ),
        ),
        None if is_shared => (
            Tone::Wait,
            format!(
                "{maker} made your id, {id}. It is new, but only by luck: two workers have worker id {number}."
            ),
        ),
        None if one.is_stopped() => (
            Tone::Ok,
            format!(
                "{maker} made your id, {id}, with sequence {sequence}. Its clock is stopped, so the timestamp stays \
                 the same, and only the sequence rises."
            ),
        ),
        None => (
            Tone::Ok,
            format!(
                "{maker} made your id, {id}, from its clock, worker id {number} and sequence {sequence}. It asked \
                 no other machine."
            ),
        ),
    };
    Outcome::new(tone, &text)
}

#[cfg(test)]
mod tests {
    use super::*;
    use kernel::{Run, Verdict};
    use lab_kit::presses::{press, sentence};
    use lab_kit::testing::entry;

    /// A run of today, with three seconds before each press, and its last sentence.
    fn slowly(params: &str, presses: &[&str]) -> (Run, String) {
        let entry = entry::<Snowflake>();
        let mut run = entry.run(&format!("by-hand&start=1799419865{params}")).unwrap();
        for button in presses {
            run.idle_until(run.playhead().at + Span::millis(3_000));
            press(entry, &mut run, button);
        }
        let outcome = outcome(run.machine()).filter(|it| it.is_final).unwrap();
        (run, outcome.text)
    }

    fn repair(run: &Run) -> Option<String> {
        entry::<Snowflake>().repair(run.machine()).map(|offer| offer.text)
    }

    fn holds(run: &Run) -> bool {
        !run.verdicts().iter().any(|verdict| matches!(verdict, Verdict::Broken(_)))
    }

    #[test]
    fn a_stopped_clock_keeps_its_timestamp_between_presses() {
        let (run, text) = slowly("", &["ask:0", "freeze:0", "ask:0", "ask:1", "ask:0"]);
        let frame = frame::<Snowflake>(run.machine()).unwrap();
        let ids = Vec::from_iter(frame.state.past.0.disorder.recent());
        assert_eq!(ids[3], ids[1] + 1);
        assert!(text.contains("sequence 1. Its clock is stopped") && holds(&run), "{text}");
    }

    #[test]
    fn a_stopped_clock_stalls_its_worker_until_it_is_started() {
        let presses = ["freeze:0", "ask:0", "burst:5000", "ask:1", "ask:0", "thaw:0"];
        let (run, text) = slowly("", &presses[..3]);
        assert_eq!(
            text,
            "Worker A made 4,095 ids, and holds back 905 requests: its clock is stopped in a millisecond whose 4,096 \
             ids are used up. Start its clock again."
        );
        assert_eq!(repair(&run).unwrap(), "thaw:0");
        assert!(refusal(run.machine(), "burst:5000").unwrap().contains("queue limit is 8"));
        assert!(slowly("", &presses[..4]).1.starts_with("Worker B made your id"));
        assert!(slowly("", &presses[..5]).1.contains("its queue is full"));
        let (run, text) = slowly("", &presses);
        assert!(text.starts_with("Worker A answered every request") && holds(&run), "{text}");
        assert!(sentence::<Snowflake>("by-hand", &presses[..3]).contains("holds back 905"));
    }

    #[test]
    fn the_next_request_meets_a_clock_that_was_set_back() {
        let presses = ["ask:0", "ask:1", "jump:0:-1", "ask:0", "ask:0"];
        for (policy, words) in [
            ("refuse", "refused your request. Its clock is 1 millisecond behind"),
            ("wait", "behind its last id, so your request waited 1 ms"),
            ("borrow", "It borrowed a millisecond"),
        ] {
            let params = format!("&policy={policy}");
            let text = slowly(&params, &presses[..4]).1;
            assert!(text.contains(words), "{text}");
            let (run, text) = slowly(&params, &presses);
            assert!(text.contains("from its clock") && holds(&run), "{text}");
        }
        assert!(slowly("", &["jump:0:1", "ask:0", "sync:0", "ask:0"]).1.contains("refused"));
        assert!(slowly("", &["ask:0", "jump:0:1", "sync:0", "ask:0"]).1.contains("made your id"));
    }

    #[test]
    fn a_restart_with_a_held_clock_repeats_an_id() {
        let forget = ["crash:0", "restart:0", "ask:0"];
        for first in [["freeze:0", "ask:0"], ["burst:5000", "jump:0:-1"]] {
            let (run, text) = slowly("", &[&first[..], &forget].concat());
            assert!(text.contains("a second time") && !holds(&run), "{text}");
        }
    }

    #[test]
    fn a_crashed_worker_asks_for_its_restart() {
        let (run, text) = slowly("", &["crash:0", "ask:0"]);
        assert_eq!(text, "Your request failed: worker A is down. Restart it.");
        assert_eq!(repair(&run).unwrap(), "restart:0");
    }

    #[test]
    fn a_shared_worker_id_can_be_taken_back() {
        let menu = entry::<Snowflake>().menu(slowly("", &["ask:0"]).0.machine());
        assert!(menu.iter().any(|offer| offer.text == "number:1:0"));
        assert_eq!(repair(&slowly("", &["number:1:0"]).0).unwrap(), "number:1:1");
        assert_eq!(repair(&slowly("", &["number:0:1"]).0).unwrap(), "number:0:0");
        assert_eq!(repair(&slowly("", &["number:1:0", "number:1:1"]).0), None);
    }

    #[test]
    fn the_fault_repeats_an_id_only_after_a_reset() {
        for before in ["ask:0", "ask:1", "burst:5000", "crash:0", "freeze:0", "break"] {
            let (run, text) = slowly("&policy=reset", &[before, "break"]);
            assert!(text.contains("and reset its sequence") && !holds(&run), "{before}: {text}");
            for policy in ["refuse", "wait", "borrow"] {
                let (run, text) = slowly(&format!("&policy={policy}"), &[before, "break"]);
                assert!(text.contains("made a new id") && holds(&run), "{before}: {text}");
            }
        }
    }

    #[test]
    fn the_state_does_not_grow_with_the_bursts() {
        let size = |bursts| {
            let (run, _) = slowly("", &vec!["burst:5000"; bursts]);
            format!("{:?}", frame::<Snowflake>(run.machine()).unwrap().state).len()
        };
        assert!(size(20) < size(2) + 100);
    }
}

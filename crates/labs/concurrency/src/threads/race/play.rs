//! The first two steps of *Play*: run the job, and then let two threads add to one counter. `fix.rs` has the other two.

use super::{COMPUTES, Job, Race, WAITS, count};
use crate::threads::model::{Action, Threads};
use crate::threads::state::State;
use kernel::{Machine, Span, Tone};
use lab_kit::measure::numbers::stopwatch;
use lab_kit::play::{AnyDriver, Naive, Outcome, Play, Script, Switch, frame};

pub const PLAY: Play = Play {
    preset: "job",
    param: "sharing",
    by_hand_params: &[
        "cores", "work", "io", "start", "copy", "switch", "quantum", "run-as", "sharing",
    ],
    driver: Some(AnyDriver::of::<Race>()),
    buttons: &["run"],
    switch: Some(Switch {
        param: "job",
        values: [(COMPUTES, "Computing"), (WAITS, "Waiting for I/O")],
    }),
    outcome,
    refusal,
    fault,
    // As on a real machine, a quantum is far longer than an addition.
    naive: Some(Naive {
        change: "sharing=plain&quantum=20",
        note: "On threads that each read the counter, add 1 and write it back.",
    }),
    tested: crate::threads::story::TESTED,
    ..Play::NONE
};

/// Threads count as faster than one thread from this speed-up on.
const FASTER: f64 = 1.2;

fn fault(script: &mut Script) -> Option<String> {
    if script.plays_by_itself() {
        return script.inject(plain_fault);
    }
    script.settle()?;
    script.act("count")?;
    Some("Let two threads add to one counter".to_owned())
}

fn plain_fault(lab: &Threads, state: &State) -> Option<Action> {
    if lab.has_locks() && !state.are_locks_off {
        return Some(Action::RemoveLocks);
    }
    let going = state.numbered().filter(|(_, thread)| thread.is_going());
    going.last().map(|(id, _)| Action::Crash(id))
}

fn refusal(machine: &dyn Machine, _: &str) -> Option<String> {
    (!frame::<Race>(machine)?.state.is_idle())
        .then(|| "Only one job runs at a time. Wait until this job has ended.".to_owned())
}

fn outcome(machine: &dyn Machine) -> Option<Outcome> {
    let frame = frame::<Race>(machine)?;
    of_state(frame.model, frame.state)
}

pub(super) fn of_state(race: &Race, state: &super::State) -> Option<Outcome> {
    match state.count.get() {
        Some(count) => Some(count::outcome(&race.setup, *count)),
        None => of_job(race, state.job.as_ref()),
    }
}

fn of_job(race: &Race, job: Option<&Job>) -> Option<Outcome> {
    let job = job?;
    if job.running > 0 {
        return Some(Outcome::pending("Your job is running, the same work in each lane."));
    }
    let [one, locked, processes] = &*job.lanes;
    if locked.crash.is_some() {
        let rest = format!(
            "A process crashes alone, so {} of the 4 processes finished their parts.",
            processes.finished
        );
        let threads = if locked.finished == 0 { "all four threads" } else { "the running threads" };
        let text = format!(
            "One worker crashed, and {threads} died, because they share one process. {rest}"
        );
        return Some(Outcome::new(Tone::Lost, &text));
    }
    let time = |span: Span| stopwatch(span.as_secs_f64());
    let why =
        match (one.took.as_secs_f64() >= FASTER * locked.took.as_secs_f64(), race.is_computing()) {
            (true, false) => "a thread that waits releases the GIL",
            _ => "only one of them computes at a time",
        };
    let text = format!(
        "One thread took {}, and four processes {}. Four threads took {}: {why}. Without the GIL they would take {}.",
        time(one.took),
        time(processes.took),
        time(locked.took),
        time(job.unlocked)
    );
    Some(Outcome::new(Tone::Ok, &text))
}

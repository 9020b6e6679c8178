//! The three steps of *Play*: run the job, crash a worker, and ask whether the interpreter lock protects a counter.

use super::{COMPUTES, Job, Race, WAITS};
use crate::threads::model::{Action, Threads};
use crate::threads::state::State;
use kernel::{Machine, Span, Tone};
use lab_kit::measure::numbers::stopwatch;
use lab_kit::play::{AnyDriver, Outcome, Play, Script, Switch, frame};

pub const PLAY: Play = Play {
    preset: "job",
    param: "sharing",
    by_hand_params: &["cores", "work", "io", "start", "copy", "switch", "quantum"],
    driver: Some(AnyDriver::of::<Race>()),
    buttons: &["run"],
    switch: Some(Switch {
        param: "job",
        values: [(COMPUTES, "Computing"), (WAITS, "Waiting for I/O")],
    }),
    outcome,
    refusal,
    fault,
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
    script.act("crash")?;
    Some("Crash a worker during the job".to_owned())
}

fn plain_fault(lab: &Threads, state: &State) -> Option<Action> {
    if lab.has_locks() && !state.are_locks_off {
        return Some(Action::RemoveLocks);
    }
    let going = state.numbered().filter(|(_, thread)| thread.is_going());
    going.last().map(|(id, _)| Action::Crash(id))
}

fn refusal(machine: &dyn Machine, _: &str) -> Option<String> {
    let job = frame::<Race>(machine)?.state.as_ref()?;
    (job.running > 0)
        .then(|| "The lanes run one job at a time. Wait until this job has ended.".to_owned())
}

fn outcome(machine: &dyn Machine) -> Option<Outcome> {
    let frame = frame::<Race>(machine)?;
    of_job(frame.model, frame.state.as_ref())
}

pub(super) fn of_job(race: &Race, job: Option<&Job>) -> Option<Outcome> {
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

//! The properties, warnings and figures of the job and of the counter. A lane is judged when it has ended.

use super::lane::{Lane, Runner};
use super::{Fact, Job, Race, State, count};
use crate::threads::model::What;
use crate::threads::properties::{A_PROCESS_CRASHES, CRASH_IS_ISOLATED, NO_UPDATE_IS_LOST};
use kernel::{Figure, Holds, Law};

pub(super) const LAWS: &[Law<Race>] = &[
    Law::always_told("Under a GIL, only one thread computes at a time", |_, state, facts| {
        ended(state, facts)
            .filter(|lane| lane.runner == Runner::LockedThreads)
            .try_for_each(|lane| computes_at_most(lane, 1))
    }),
    Law::always_told("No more workers compute than there are cores", |race, state, facts| {
        ended(state, facts).try_for_each(|lane| computes_at_most(lane, race.setup.cores))
    }),
    Law::always_told("Without a crash, every worker finishes its part", |_, state, facts| {
        ended(state, facts)
            .filter(|lane| lane.crash.is_none())
            .try_for_each(|lane| loses_at_most(lane, 0))
    }),
    Law::always_told(CRASH_IS_ISOLATED, |_, state, facts| {
        ended(state, facts)
            .filter(|lane| has_crashed_process(lane))
            .try_for_each(|lane| loses_at_most(lane, 1))
    }),
    Law::sometimes_told(A_PROCESS_CRASHES, |_, state, facts| {
        ended(state, facts).any(has_crashed_process).ok_or("not seen here".into())
    }),
    Law::always_told(NO_UPDATE_IS_LOST, |_, _, facts| {
        let overwrites = |fact: &Fact| matches!(fact, Fact::Counted(What::Stored(_, _, 1..)));
        (!facts.iter().any(overwrites))
            .ok_or("2 additions were stored, but the counter is 1".into())
    }),
];

/// The lanes that end with these facts.
fn ended<'a>(state: &'a State, facts: &'a [Fact]) -> impl Iterator<Item = &'a Lane> {
    let ends = |lane: &&Lane| {
        facts.iter().any(|fact| matches!(*fact, Fact::Finished(it, _) | Fact::Failed(it, _) if it == lane.runner))
    };
    state.job.iter().flat_map(|job| job.lanes.iter()).filter(ends)
}

fn has_crashed_process(lane: &Lane) -> bool {
    lane.runner == Runner::Processes && lane.crash.is_some()
}

fn computes_at_most(lane: &Lane, limit: u8) -> Holds {
    match lane.most_computing() {
        most if most > usize::from(limit) => {
            Err(format!("{}: {most} compute at once", lane.runner.name()).into())
        }
        _ => Ok(()),
    }
}

fn loses_at_most(lane: &Lane, limit: u8) -> Holds {
    match lane.runner.workers() - lane.finished {
        lost if lost > limit => {
            Err(format!("{}: {lost} did not finish", lane.runner.name()).into())
        }
        _ => Ok(()),
    }
}

/// Threads have no such protection as processes.
pub(super) fn warning(job: &Job, law: &str) -> Option<String> {
    let lane = job.ended(Runner::LockedThreads).filter(|lane| lane.crash.is_some())?;
    let others = lane.runner.workers().checked_sub(lane.finished + 1)?;
    (law == CRASH_IS_ISOLATED && others > 0).then(|| {
        format!("One thread crashed, and took {others} more with it: they share a process")
    })
}

/// A lane with a crash has not done the job, so it has no time.
pub(super) fn figures(race: &Race, state: &State) -> Vec<Figure> {
    let job = state.job.as_ref();
    let took =
        |runner| Some(job?.ended(runner).filter(|lane| lane.crash.is_none())?.took.as_secs_f64());
    let time = |key, label, runner| Figure { key, label, value: took(runner), unit: "s" };
    let speed_up = |key, label, runner| {
        let value = took(Runner::OneThread).zip(took(runner)).map(|(alone, shared)| alone / shared);
        Figure { key, label, value, unit: "" }
    };
    let finished = |key, label, runner| {
        let value = job.and_then(|job| job.ended(runner)).map(|lane| f64::from(lane.finished));
        Figure { key, label, value, unit: "" }
    };
    let mut figures = vec![
        time("one_thread", "time of one thread", Runner::OneThread),
        time("threads", "time of four threads", Runner::LockedThreads),
        time("processes", "time of four processes", Runner::Processes),
        speed_up("threads_speed_up", "speed-up of four threads", Runner::LockedThreads),
        speed_up("processes_speed_up", "speed-up of four processes", Runner::Processes),
        finished("threads_finished", "threads that finished", Runner::LockedThreads),
        finished("processes_finished", "processes that finished", Runner::Processes),
    ];
    if let Some(count) = state.count.get() {
        let round = count::round(&race.setup, count.steps);
        let figure =
            |key, label, value: u8| Figure { key, label, value: Some(value.into()), unit: "" };
        figures.push(figure("counter", "counter", round.state().counter));
        figures.push(figure("added", "additions stored", round.state().added));
    }
    figures
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::threads::Threads;
    use crate::threads::setup::{Program, Setup};
    use lab_kit::presses::pressed;

    #[test]
    fn a_job_has_figures_and_keeps_its_invariants() {
        let entry = lab_kit::testing::entry::<Threads>();
        for scene in ["job", "job&job=wait", "job&cores=1", "job&cores=3&start=400&work=5"] {
            let (run, _) = pressed(entry, scene, &["run"]);
            assert!(run.machine().figures().iter().all(|it| it.value > Some(0.0)), "{scene}");
            assert!(!entry.has_tested(&run, CRASH_IS_ISOLATED));
            let (run, _) = pressed(entry, scene, &["run", "crash"]);
            assert_eq!(run.broken_since(0), [""; 0], "{scene}");
            assert!(entry.has_tested(&run, CRASH_IS_ISOLATED));
            let figures = run.machine().figures();
            assert_eq!((figures[2].value, figures[6].value), (None, Some(3.0)), "{scene}");
        }
    }

    #[test]
    fn the_fault_loses_an_update_only_where_two_unprotected_additions_overlap() {
        let entry = lab_kit::testing::entry::<Threads>();
        for (scene, is_lost) in [
            ("job", false),
            ("job&sharing=plain", true),
            ("job&sharing=plain&cores=1&quantum=2", true),
            ("job&sharing=plain&cores=1&quantum=3", false),
            ("job&sharing=compare-and-swap", false),
            ("job&sharing=messages&run-as=processes", false),
        ] {
            let (run, sentence) = pressed(entry, scene, &["run", "break"]);
            assert_eq!(run.broken_since(0) == [NO_UPDATE_IS_LOST], is_lost, "{scene}");
            assert_eq!(sentence.ends_with("an update is lost."), is_lost, "{scene}: {sentence}");
            assert!(entry.has_tested(&run, NO_UPDATE_IS_LOST), "{scene}");
        }
    }

    #[test]
    fn threads_without_a_gil_would_violate_the_invariants_of_other_lanes() {
        let setup =
            Setup { program: Program::Compute, cores: 4, serial_percent: 0, ..Setup::default() };
        assert!(computes_at_most(&Lane::play(&setup, Runner::FreeThreads, None), 3).is_err());
        let crashed = Lane::play(&setup, Runner::FreeThreads, Some(kernel::Span::millis(500)));
        assert!(loses_at_most(&crashed, 1).is_err());
    }
}

//! The verdict on a script: a ladder of small searches, and random runs with more servers, requests and faults.
//!
//! An exercise lists its searches as plans, and `ladder` climbs them. A judgement has its own cache of calls, fixed
//! seeds, and limits in fuel. So the same script always gets the same verdict.

mod cluster;
pub(super) mod deep;
mod fuzzing;
mod ladder;
mod livelock;
mod long_run;
mod meter;
mod random;
mod recovery;
mod runner;
mod search;
mod shown;
mod shrink;
#[cfg(test)]
mod tests;
#[cfg(not(target_arch = "wasm32"))]
mod threads;
mod verdict;
#[cfg(any(test, feature = "view"))]
mod wire;
mod working;

pub use super::evidence::{self, Clue, Evidence};
pub use super::exercises::plan;
pub use super::params::is_uncontested;
pub use ladder::Progress;
pub use shown::Shown;
#[cfg(not(target_arch = "wasm32"))]
pub use threads::{Depth, search_deeper, watched};
pub use verdict::{Breach, FREE, Origin, Verdict, VerdictKind};
pub(super) use working::Judge;

use super::exercises::Key;
use super::properties::RUNS;
use super::runs::model_of;
use kernel::Machine;
use lab_kit::guide::{Decision, Deliberation, Finding, Missed};

/// The value of each goal of a task whose script has no known bug, and no proof.
pub const TESTED: &str = "no bug found";

/// The verdict on a machine's script, by its exercise. Another lab's machine gets none.
pub fn of_machine(machine: &dyn Machine, in_each_pause: fn()) -> Option<Verdict> {
    let model = model_of(machine)?;
    Judge::new(model.params.exercise, model.script.source())
        .ok()
        .map(|judge| judge.finish(in_each_pause))
}

/// The verdict on a script, by the key of an exercise.
///
/// # Errors
/// When there is no such exercise, or the script cannot be loaded.
pub fn of_script(exercise: &str, source: &str) -> Result<Verdict, String> {
    let key = Key::ALL
        .iter()
        .find(|key| key.exercise().key == exercise)
        .ok_or("there is no such exercise")?;
    Ok(Judge::new(*key, source)?.finish(|| ()))
}

/// Begins to judge the script of a solution by the exercise of a task's start.
pub fn deliberate(start: &dyn Machine, solution: &dyn Machine) -> Result<Deliberation, String> {
    let (start, solution) = model_of(start).zip(model_of(solution)).ok_or("this is no script")?;
    let mut judge = Judge::new(start.params.exercise, solution.script.source())?;
    Ok(Box::new(move || judge.advance().break_value().map(decision)))
}

fn decision(verdict: Verdict) -> Decision {
    let exercise = verdict.exercise.exercise();
    let laws = [RUNS, exercise.safety.name, exercise.goal.name];
    let note = match &verdict.verdict_kind {
        VerdictKind::Tested(why) => format!("{why} {}", verdict.tried()),
        _ => verdict.tried(),
    };
    let goal = |law: &'static str| {
        let (is_met, value, note) = match &verdict.verdict_kind {
            VerdictKind::Proved => (true, "proved", ""),
            VerdictKind::Passed | VerdictKind::Tested(_) => {
                (verdict.verdict_kind.solves(), TESTED, if law == RUNS { &*note } else { "" })
            }
            VerdictKind::Broken(breach) if breach.law == law => (false, "violated", &*breach.why),
            VerdictKind::Broken(_) => (false, "not decided", ""),
        };
        (law.to_owned(), Finding::new(law, is_met, value.to_owned(), note.to_owned()))
    };
    let goals = laws.map(goal).into();
    let scope = verdict.lines().join(" ");
    let missed = match verdict.verdict_kind {
        VerdictKind::Broken(breach) => Some(Missed::Link(breach.run.link)),
        _ => None,
    };
    Decision { violated_rule: None, goals, seeds: verdict.random.count, scope: Some(scope), missed }
}

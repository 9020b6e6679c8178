//! Each note of a lesson's section “The code” links to a run that fails without its line.

use crate::runner::folder_of;
use kernel::{Time, Verdict};
use lab_kit::Entry;
use lab_kit::guide::verdict;
use std::fs;

tests! {
    each_lab: the_run_of_each_note_fails_until_it_is_fixed;
}

/// For how many more steps a fixed run must hold, so that the fix does not only delay the failure.
const LONGER: u64 = 200;

fn the_run_of_each_note_fails_until_it_is_fixed(entry: &'static Entry) -> Vec<Result<(), String>> {
    let text = fs::read_to_string(folder_of(entry).join("code.md"));
    text.unwrap_or_default().split("\n## ").skip(1).map(|note| check(entry, note)).collect()
}

fn check(entry: &Entry, note: &str) -> Result<(), String> {
    let field = |name: &str| {
        let value = note.lines().find_map(|line| line.strip_prefix(&format!("- {name}: ")));
        value.map(|it| it.trim_matches('`')).ok_or_else(|| format!("“{name}” is missing in {note}"))
    };
    let (scene, promise) = (field("Run")?, field("Violates")?);
    let step: u64 = field("Step")?.parse().map_err(|_| "a step is a number")?;
    let fixed = [scene, field("Fixed by")?].join("&");
    for (scene, expected) in [(scene, Some(step)), (&fixed, None)] {
        let found = first_violation(entry, scene, promise, step + LONGER)?;
        if found != expected {
            return Err(format!(
                "{scene} violates “{promise}” at step {found:?}, not {expected:?}"
            ));
        }
    }
    Ok(())
}

/// A promise is the name of a property, or a bound on a metric at the start: `peak_to_mean <= 1.5`.
fn first_violation(
    entry: &Entry,
    scene: &str,
    promise: &str,
    steps: u64,
) -> Result<Option<u64>, String> {
    let mut run = entry.run(scene)?;
    if let Some((key, bound)) = promise.split_once(" <= ") {
        let figure = run.machine().figures().into_iter().find(|it| it.key == key);
        let value = figure.and_then(|it| it.value).ok_or("the lab has no such metric")?;
        let bound: f64 = bound.parse().map_err(|_| "a bound is a number")?;
        return Ok((value > bound).then_some(0));
    }
    run.advance(Time::END, steps);
    Ok(match verdict(&run, promise)? {
        Verdict::Broken(breach) => Some(breach.step),
        _ => None,
    })
}

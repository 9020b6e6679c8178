//! What labs claim in `CheckSpec::trials` is so.

use crate::numbers::{DIGITS, computed};
use kernel::{Budgets, Kind, Run, Time, UserAction, Verdict, link};
use lab_kit::Entry;
use lab_kit::check::Trial;
use lab_kit::check::findings::{Answer, End, Order};
use lab_kit::check::grid::Judged;
use lab_kit::check::job::Job;
use lab_kit::guide::{STEPS, verdict};
use labs::comparisons::{Found, Task};
use std::collections::BTreeSet;

tests! {
    each_lab: trials_hold;
    each_lab: a_pinned_counterexample_is_compared_with_its_search;
}

fn trials_hold(entry: &'static Entry) -> Vec<Result<(), String>> {
    assert!(!entry.check.trials.is_empty(), "a lab has trials");
    let mut sights = BTreeSet::new();
    let tried =
        |trial: &Trial| hold(*trial, entry, &mut sights).map_err(|why| format!("{trial:?}: {why}"));
    entry.check.trials.iter().map(tried).collect()
}

/// A search names actions by their places in a menu. A preset that names one in words was written by hand.
fn a_pinned_counterexample_is_compared_with_its_search(entry: &'static Entry) {
    fn compares(trial: &Trial, preset: &str) -> bool {
        match *trial {
            Trial::Shortest(from, ..) => from == preset,
            Trial::All(trials) => trials.iter().any(|trial| compares(trial, preset)),
            _ => false,
        }
    }
    for preset in
        entry.presets.iter().filter(|preset| !preset.cues.is_empty()).map(|preset| preset.key)
    {
        let mut run = entry.run(preset).expect(preset);
        let is_by_hand =
            run.recipe().inputs.iter().any(|input| matches!(input.user_action, UserAction::Say(_)));
        run.advance(Time::END, 1_000);
        if !is_by_hand && !lab_kit::testing::broken(&run).is_empty() {
            let is_compared = entry.check.trials.iter().any(|trial| compares(trial, preset));
            assert!(is_compared, "the preset “{preset}” needs a `Trial::Shortest`");
        }
    }
}

/// `sights` collects the situations that searches have seen, by their places among the laws.
fn hold(trial: Trial, entry: &'static Entry, sights: &mut BTreeSet<usize>) -> Result<(), String> {
    match trial {
        Trial::Proved(from, spend, states) => {
            let found = search(entry, from, spend, None)?.findings(0);
            let broken = found.laws.iter().find_map(|law| match law {
                Answer::Broken(why, way) => Some(format!("{why}: {:?}", way.link)),
                _ => None,
            });
            match (broken, found.end) {
                (Some(broken), _) => Err(broken),
                (None, End::Complete) if found.count.distinct == states => Ok(()),
                (None, end) => Err(format!("{} states, {end:?}", found.count.distinct)),
            }
        }
        Trial::Counted(from, spend, counts) => {
            let found = search(entry, from, spend, None)?.findings(0);
            let seen =
                (0..found.laws.len()).filter(|at| matches!(found.laws[*at], Answer::Seen(_)));
            sights.extend(seen.clone());
            let count = found.count;
            let counted =
                [count.distinct, count.generated, count.depth.into(), seen.count() as u64];
            let is_so = found.end == End::Complete && found.broken() == 0 && counted == counts;
            if is_so { Ok(()) } else { Err(format!("{counted:?}: {found:?}")) }
        }
        Trial::Shortest(from, spend, law, steps, is_possible) => {
            let mut job = search(entry, from, spend, Some(law))?;
            let at = job.laws().iter().position(|info| info.name == law).ok_or("no such law")?;
            let found = job.findings(0);
            let way = found.laws[at].counterexample().ok_or("there is no trace")?;
            let inputs = entry.begin(way.link.as_deref().ok_or("it does not replay")?)?.inputs;
            let is_pinned =
                entry.presets.iter().any(|preset| preset.key == from && !preset.cues.is_empty());
            let is_so = (way.steps, way.is_possible) == (steps, is_possible)
                && (!is_pinned || entry.begin(from)?.inputs.starts_with(&inputs));
            if is_so { Ok(()) } else { Err(format!("{way:?}")) }
        }
        Trial::Broken(from, spend, law, steps) => {
            let mut job = search(entry, from, spend, Some(law))?;
            let at = job.laws().iter().position(|info| info.name == law);
            match at.map(|at| job.findings(0).laws.swap_remove(at)) {
                Some(Answer::Broken(_, way)) if way.steps == steps => {
                    note!("{}: {law}: {:?}", entry.card.slug, way.link);
                    Ok(())
                }
                other => Err(format!("{other:?}")),
            }
        }

        Trial::Shows(from, law) | Trial::Breaks(from, law) => {
            let mut run = entry.run(from)?;
            run.advance(Time::END, STEPS);
            let broken = run.verdicts().into_iter().find(|it| matches!(it, Verdict::Broken(_)));
            match (trial, verdict(&run, law)?) {
                (Trial::Shows(..), Verdict::Seen(_)) if broken.is_none() => Ok(()),
                (Trial::Breaks(..), Verdict::Broken(_)) => Ok(()),
                (_, it) => Err(format!("{it:?}, {broken:?}: {}", link::write(entry.params, &run))),
            }
        }
        Trial::Measures(from, metric, seeds, value, tolerance) => {
            let task = Task::Mean { scene: from, metric, seeds, digits: DIGITS };
            let Found::Mean { mean, .. } = computed(entry, task)? else { unreachable!() };
            note!("{}: {from}: {metric} is {mean:.4}, expected {value}", entry.card.slug);
            let is_near = (mean - value).abs() <= tolerance * value.abs();
            if is_near { Ok(()) } else { Err(format!("the mean is {mean}")) }
        }
        Trial::AllSeen => {
            let mut laws = entry.run(entry.presets[0].key)?.laws().into_iter().enumerate();
            let unseen = laws.find(|(at, law)| law.kind == Kind::Sometimes && !sights.contains(at));
            unseen.map_or(Ok(()), |(_, law)| Err(law.name.to_owned()))
        }
        Trial::Grids(states) => {
            let counted = grids(entry)?;
            if counted == states { Ok(()) } else { Err(format!("{counted:?}")) }
        }
        Trial::Differs(trial, _) => hold(*trial, entry, sights),
        Trial::All(trials) => trials.iter().try_for_each(|trial| hold(*trial, entry, sights)),
        // The test `numbers_match_their_golden_file` judges these.
        Trial::Published(_) | Trial::Formulas(..) => Ok(()),
    }
}

/// Searches every cell of the grids, and counts the states of those in which the law holds.
fn grids(entry: &'static Entry) -> Result<Vec<u64>, String> {
    let mut states = Vec::new();
    for grid in entry.check.grids {
        let Found::Cells(cells, _) = computed(entry, Task::Grid(grid.key))? else { unreachable!() };
        for (cell, judged) in cells.into_iter().enumerate() {
            match ((grid.claim.holds)(&grid.params(entry.params, cell)), judged) {
                (true, Judged::Holds(distinct)) => states.push(distinct),
                (false, Judged::Broken(..)) => {}
                other => return Err(format!("{}, cell {cell}: {other:?}", grid.key)),
            }
        }
    }
    Ok(states)
}

fn search(
    entry: &'static Entry,
    from: &str,
    spend: &str,
    law: Option<&str>,
) -> Result<Job, String> {
    let mut recipe = entry.begin(from)?;
    recipe.inputs.clear();
    let machine = entry.machine(&recipe, None).map_err(|why| why.to_string())?;
    let limits = lab_kit::check::scope::read_limits(entry, Budgets::default(), spend)?;
    let order = Order::new(entry.card.slug, link::write(entry.params, &Run::new(machine, recipe)));
    let mut job = labs::search::of(
        entry,
        &Order { limits, law: law.map(str::to_owned), ..order },
        None,
        false,
    )?;
    while job.advance(1 << 16) {}
    Ok(job)
}

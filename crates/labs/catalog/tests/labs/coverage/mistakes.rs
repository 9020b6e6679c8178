//! The search that the page proposes catches each mistake, and the failure of each preset.

use super::{Search, play, unexcused};
use kernel::check::Cut;
use kernel::{Kind, Verdict};
use lab_kit::check::findings::{Answer, End};
use lab_kit::check::scope::{mistakes, read_limits};
use lab_kit::check::{Mistake, words};
use lab_kit::{Entry, Preset};

tests! {
    each_lab: every_value_of_a_param_for_mistakes_is_declared;
    each_lab: every_mistake_is_caught_and_its_fix_removes_the_counterexample;
    each_lab: every_preset_with_a_mistake_or_a_broken_law_fails_its_search;
}

const STATES: u64 = 200_000;
/// A mistake can be caught early in a level, but its fix must hold in all of that level.
const REPAIRED_STATES: u64 = 2_000_000;

/// Lab, preset, and the reason why the proposed search misses its failure.
const UNCAUGHT_PRESETS: &[(&str, &str, &str)] = &[
    (
        "snowflake",
        "same-number",
        "a search changes no worker's number; the parameter `numbers` makes the same mistake",
    ),
    ("merkle", "big-leaves", "the small system has too few keys to share a leaf at this depth"),
];

fn every_value_of_a_param_for_mistakes_is_declared(entry: &'static Entry) {
    let Some(param) = entry.params.iter().find(|param| param.key == "mistake") else { return };
    for value in (1..=param.range.bounds().1).map(|value| param.write(value)) {
        let mut declared = entry.check.coverage.mistakes.iter().map(Mistake::param);
        assert!(declared.any(|it| it == ("mistake", &value)), "{}: {value}", entry.card.slug);
    }
}

fn every_mistake_is_caught_and_its_fix_removes_the_counterexample(
    entry: &'static Entry,
) -> Vec<Result<(), String>> {
    let caught =
        |it: &Mistake| catch_mistake(entry, it).map_err(|why| format!("“{}” {why}", it.setting));
    entry.check.coverage.mistakes.iter().map(caught).collect()
}

fn every_preset_with_a_mistake_or_a_broken_law_fails_its_search(
    entry: &'static Entry,
) -> Vec<Result<(), String>> {
    let presets = entry.searched_presets().filter(|_| entry.card.check.is_some());
    let failure = |it: &Preset| Some((it.key, catch_preset(entry, it).err()?));
    unexcused(entry, &presets.filter_map(failure).collect::<Vec<_>>(), UNCAUGHT_PRESETS)
}

fn catch_mistake(entry: &'static Entry, mistake: &Mistake) -> Result<(), String> {
    let mut params = entry.corrected_defaults();
    if let Some(small) = entry.check.small {
        small.turn(entry, &mut params);
    }
    let parts = mistake.needs.split('&').chain(mistake.setting.split('&'));
    for (key, values) in parts.filter_map(|part| part.split_once('=')) {
        let index = entry.params.iter().position(|param| param.key == key).ok_or(key)?;
        for value in values.rsplit('|') {
            params[index] = entry.params[index].read(value).map_err(|why| why.to_string())?;
        }
    }
    let mut wrong = Search::new(entry, params.clone(), None, STATES);
    if mistakes(entry, &entry.corrected_defaults()).contains(&mistake) {
        wrong.order.limits = read_limits(entry, wrong.order.limits, mistake.budgets)?;
    }
    let caught = wrong.finish(entry);
    if caught.broken() == 0 {
        return Err(format!("breaks no law in {} states: {:?}", caught.count.distinct, caught.end));
    }
    // The same faults may break a law of the right protocol too. That would not be the mistake's doing.
    let (index, value) = mistake.repair(entry).ok_or("has no fix")?;
    params[index] = value;
    let mut right = Search::new(entry, params, None, REPAIRED_STATES);
    right.order.limits = wrong.order.limits;
    right.order.go_on = true;
    let laws = entry.run(entry.presets[0].key)?.laws();
    let is_broken = |law: &usize| matches!(caught.laws[*law], Answer::Broken(..));
    let broken: Vec<_> = (0..laws.len()).filter(is_broken).collect();
    // Only a search of all states can say that there is always a way back.
    if broken.iter().all(|law| laws[*law].kind != Kind::Recoverable) {
        right.order.depth = caught.count.depth;
    }
    let repaired = right.finish(entry);
    let bounds = [Cut::Depth(right.order.depth), Cut::Horizon].map(|it| End::Cut(words::cut(&it)));
    if repaired.end != End::Complete && !bounds.contains(&repaired.end) {
        let (end, reached, depth) = (repaired.end, repaired.count.depth, caught.count.depth);
        return Err(format!("has a fix whose search ends at depth {reached} of {depth}: {end:?}"));
    }
    match broken.iter().any(|law| repaired.laws[*law] == Answer::Holds) {
        true => Ok(()),
        false => Err("breaks only laws that are broken without it too".to_owned()),
    }
}

fn catch_preset(entry: &'static Entry, preset: &Preset) -> Result<(), String> {
    let breaks_a_law =
        || play(entry, preset).verdicts().iter().any(|it| matches!(it, Verdict::Broken(_)));
    if mistakes(entry, &entry.recipe(preset).params).is_empty() && !breaks_a_law() {
        return Ok(());
    }
    let findings = Search::of_preset(entry, preset, STATES).finish(entry);
    match findings.broken() {
        0 => {
            Err(format!("breaks no law in {} states: {:?}", findings.count.distinct, findings.end))
        }
        _ => Ok(()),
    }
}

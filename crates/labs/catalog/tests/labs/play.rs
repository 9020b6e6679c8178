//! *Play* opens on a system that works until the fault and can be followed by eye, and ticks only laws that were tested.

use kernel::{Kind, Range, Run, Span, Time, UserAction, Verdict};
use lab_kit::Entry;
use lab_kit::check::scope::mistakes;
use lab_kit::guide::{Look, Stop, verdict};
use lab_kit::play::{Evidence, Tested};

tests! {
    each_lab: the_opening_works_until_the_fault;
    each_lab: the_opening_can_be_followed_and_broken;
    each_lab: the_main_param_turns_in_the_opening;
    each_lab: every_law_says_what_tests_it_and_some_run_does_that;
    each_lab: a_stop_points_only_at_a_law_that_was_tested;
    "architecture": only_the_death_of_a_part_tests_its_law;
    "hash-ring": a_law_is_untested_again_before_the_step_that_tested_it;
}

/// The first stretch of an opening.
const STEPS: u64 = 3_000;

/// The labs without a speed of their own whose pictures are charts that grow. No label in them passes by.
const CHARTS: [&str; 2] = ["index-pages", "websocket"];

/// The run that *Play* opens on. `steps` tests that of a lab with a script or a run by hand, so here it is the script,
/// or else the first preset.
pub fn opening(entry: &Entry) -> Run {
    entry.run(opening_key(entry)).unwrap()
}

fn opening_key(entry: &Entry) -> &'static str {
    let steps = entry.steps();
    let first = steps.filter(|it| !it.by_hand_params.is_empty()).map(|_| entry.presets[0].key);
    steps.and_then(|it| it.script).or(first).unwrap_or(entry.play.preset)
}

/// The opening, after three presses of its first button if it waits for the user.
fn used_opening(entry: &Entry) -> Run {
    let mut run = opening(entry);
    if entry.waits_for_user(run.machine()) {
        (0..3).for_each(|_| drop(crate::usage::press(entry, &mut run, 0)));
    }
    run
}

fn the_opening_works_until_the_fault(entry: &'static Entry) {
    let mut run = used_opening(entry);
    assert_eq!(entry.presets[entry.play_preset()].key, entry.play.preset);
    let mistakes = mistakes(entry, &run.recipe().params);
    let may_be_naive = entry.steps().is_some() && opening_key(entry) == entry.play.preset;
    assert!(mistakes.is_empty() || may_be_naive, "{mistakes:?}");
    run.advance(Time::END, STEPS);
    for (law, verdict) in run.laws().iter().zip(run.verdicts()) {
        assert!(!matches!(verdict, Verdict::Broken(_)), "{}: {verdict:?}", law.name);
    }
}

fn the_opening_can_be_followed_and_broken(entry: &'static Entry) {
    let mut run = used_opening(entry);
    let action = entry.fault_action(run.machine()).expect("“Break it” has something to break");
    assert!(run.machine().resolve(&action).is_ok(), "{action}");
    let is_by_events = entry.guide.paced.contains(&opening_key(entry));
    match entry.speed(run.machine()).filter(|_| !is_by_events) {
        Some(speed) => run.advance(Time::ZERO + Span::micros((speed * 1e7) as u64), STEPS),
        None => {
            assert!(is_by_events || CHARTS.contains(&entry.card.slug), "`paced` lacks the opening");
            run.advance(Time::END, STEPS)
        }
    };
    assert_eq!(run.log(3).len(), 3, "fewer than three things happen in its first ten seconds");
}

fn the_main_param_turns_in_the_opening(entry: &'static Entry) {
    let nth = entry.main_param().expect("the main parameter is one of the lab's parameters");
    let (param, recipe) = (entry.params[nth], opening(entry).recipe().clone());
    let (low, high) = param.range.bounds();
    let values = match param.range {
        Range::Choice(_) | Range::Switch => low..=high,
        _ => low.max(recipe.params[nth] - 1)..=high.min(recipe.params[nth] + 1),
    };
    for value in values {
        let mut turned = recipe.clone();
        turned.params[nth] = value;
        assert_eq!(entry.start(turned).err(), None, "{}={}", param.key, param.write(value));
    }
}

/// The evidence that no stop of the guide and no preset has, also not after one more action.
fn never_met(entry: &'static Entry, mut unmet: Vec<Evidence>) -> Vec<Evidence> {
    let presets = entry.presets.iter().map(|preset| {
        let mut run = entry.run(preset.key).unwrap();
        run.advance(Time::END, 1_000);
        run
    });
    let mut runs = stops(entry).map(|(_, run)| run).chain(presets);
    while !unmet.is_empty()
        && let Some(mut run) = runs.next()
    {
        unmet.retain(|piece| !piece.is_in(&run));
        let here = run.playhead().step;
        for action in run.offers().actions {
            if !unmet.is_empty() && run.take(UserAction::Say(action.text.into())).is_ok() {
                unmet.retain(|piece| !piece.is_in(&run));
                run.seek(here).unwrap();
            }
        }
    }
    unmet
}

fn stops(entry: &'static Entry) -> impl Iterator<Item = (Stop, Run)> {
    let story = (1..=entry.guide.story.len()).map(|end| &entry.guide.story[..end]);
    story.map(move |way| (way[way.len() - 1], Stop::reach(entry, way).unwrap().0))
}

fn every_law_says_what_tests_it_and_some_run_does_that(
    entry: &'static Entry,
) -> Vec<Result<(), String>> {
    let (start, declared) = (opening(entry), entry.play.tested);
    let laws = start.laws();
    let is_situation =
        |name: &str| laws.iter().any(|it| it.name == name && it.kind == Kind::Sometimes);
    let mut failures = Vec::new();
    for law in laws.iter().filter(|law| law.kind == Kind::Always) {
        if declared.iter().all(|tested| tested.law != law.name) {
            failures.push(format!("`tested` lacks “{}”", law.name));
        }
    }
    let mut unmet = Vec::new();
    for Tested { law: name, by: evidence } in declared {
        if evidence.is_empty() || laws.iter().all(|law| law.name != *name) {
            failures.push(format!("“{name}” is no law, or has no evidence"));
        }
        for piece in *evidence {
            match piece {
                _ if piece.is_in(&start) => failures.push(format!("{piece:?} is so at the start")),
                // Another test demands that every situation is seen.
                Evidence::Seen(situation) if is_situation(situation) => {}
                _ => unmet.push(*piece),
            }
        }
    }
    failures.extend(never_met(entry, unmet).iter().map(|piece| format!("no run has {piece:?}")));
    failures.into_iter().map(Err).collect()
}

/// Otherwise a sentence would say that a law holds, above the words “not tested yet”.
fn a_stop_points_only_at_a_law_that_was_tested(entry: &'static Entry) -> Vec<Result<(), String>> {
    let judge = |(stop, run): (Stop, Run)| match stop.look {
        Look::Law(law) if verdict(&run, law)? == Verdict::Holds && !entry.has_tested(&run, law) => {
            Err(format!("“{law}” is not tested at the stop “{}”", stop.say))
        }
        _ => Ok(()),
    };
    stops(entry).map(judge).collect()
}

fn tested(entry: &Entry, run: &Run, word: &str) -> Vec<&'static str> {
    let laws = run.laws().into_iter().map(|law| law.name);
    laws.filter(|law| law.starts_with(word) && entry.has_tested(run, law)).collect()
}

fn only_the_death_of_a_part_tests_its_law() {
    let entry = labs::find("architecture").unwrap();
    for (scene, laws) in
        [("small", &[][..]), ("small&fault=server", &["No dead server causes an outage"])]
    {
        let mut run = entry.run(scene).unwrap();
        run.advance(Time::ZERO + Span::secs(15), u64::MAX);
        assert_eq!(tested(entry, &run, "No dead"), laws);
    }
}

fn a_law_is_untested_again_before_the_step_that_tested_it() {
    let entry = labs::find("hash-ring").unwrap();
    let mut run = opening(entry);
    run.take(UserAction::Say("add:1".into())).unwrap();
    assert_eq!(tested(entry, &run, "When"), ["When shards join, keys move only to them"]);
    run.take(UserAction::Say("remove-shard:1".into())).unwrap();
    assert_eq!(tested(entry, &run, "When").len(), 2);
    run.step_back().unwrap();
    assert_eq!(tested(entry, &run, "When").len(), 1);
}

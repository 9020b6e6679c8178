//! The mistake, the presets, and that managers are interchangeable.

mod against_prototype;
mod lesson_claims;

use std::collections::BTreeSet;

use kernel::check::{Answer, Caps, Checker, Report, audit};
use kernel::{
    Budget, Budgets, FaultRates, Machine, Model, Recipe, Run, UserAction, Verdict, World,
};

use super::model::{Mistake, State, Steps, TextbookTwoPhaseCommit as Lab};
use super::properties::{CONSISTENT, IMPLEMENTS};
use super::spec::{Action, Layout, Message, RmState, Spec};
use lab_kit::Entry;

/// Nothing here has to be paid for.
const NOTHING: Budgets = [0; Budget::KINDS];

fn entry() -> &'static Entry {
    lab_kit::testing::entry::<crate::textbook_two_phase_commit::TextbookTwoPhaseCommit>()
}

fn lab(managers: u8, steps: Steps) -> Lab {
    Lab { spec: Spec::new(managers), steps, mistake: Mistake::None }
}

fn unguarded(managers: u8) -> Lab {
    let spec = Spec { is_guarded: false, ..Spec::new(managers) };
    Lab { spec, steps: Steps::Hand, mistake: Mistake::None }
}

fn world(lab: Lab) -> World<Lab> {
    World::new(lab, 1, FaultRates::default())
}

fn search(lab: Lab, symmetry: bool) -> (Checker, Report) {
    let caps = Caps { symmetry, go_on: true, ..Caps::default() };
    let mut checker = Checker::new(&world(lab), NOTHING, caps);
    let report = checker.finish();
    (checker, report)
}

fn law(name: &str) -> usize {
    let laws = world(lab(3, Steps::Hand)).laws();
    laws.iter().position(|info| info.name == name).expect("there is such a law")
}

/// Every state, and every bag of what is said of the managers: they refer to nothing but themselves,
/// so a bag is what is left of a state without their names.
fn by_hand(managers: u8) -> (u64, u64) {
    let spec = Spec::new(managers);
    let start = State::init(managers);
    let mut seen: BTreeSet<Vec<u8>> = BTreeSet::new();
    let mut bags = BTreeSet::new();
    let mut work = vec![start];
    while let Some(state) = work.pop() {
        let one = |rm| {
            let sent = u8::from(state.sent(Message::Prepared(rm)));
            state.rm(rm) as u8 * 4 + u8::from(state.tm_prepared(rm)) * 2 + sent
        };
        let mut bag: Vec<u8> = spec.everybody().map(one).collect();
        let commit = u8::from(state.sent(Message::Commit));
        let rest = [state.tm() as u8, commit, u8::from(state.sent(Message::Abort))];
        if !seen.insert([&bag[..], &rest].concat()) {
            continue;
        }
        bag.sort_unstable();
        bags.insert([&bag[..], &rest].concat());
        let mut enabled = Vec::new();
        spec.enabled(&state, &mut enabled);
        for action in enabled {
            let mut next = state;
            spec.take(&mut next, action);
            work.push(next);
        }
    }
    (seen.len() as u64, bags.len() as u64)
}

/// One search counts both ways, as an enumeration does that knows nothing of it.
#[test]
fn managers_are_interchangeable() {
    for (managers, states, orbits) in [(3, 288, 80), (5, 8_832, 314)] {
        let found = search(lab(managers, Steps::Hand), true).1;
        assert_eq!((found.in_all, found.distinct), (Some(states), orbits));
        assert_eq!(by_hand(managers), (states, orbits));
        let without = search(lab(managers, Steps::Hand), false).1;
        assert_eq!((found.depth, &found.laws), (without.depth, &without.laws));
    }
    let found = search(lab(7, Steps::Hand), true).1;
    assert_eq!((found.in_all, found.distinct), (Some(296_448), 920));
    for lab in [lab(3, Steps::Hand), lab(3, Steps::Seed), unguarded(3)] {
        audit(&world(lab), NOTHING, 1_000).unwrap_or_else(|unlike| panic!("{unlike}"));
    }
}

/// Without its guard the transaction manager may tell one manager to commit that is not prepared,
/// which transaction commit does not know, and then another has aborted.
#[test]
fn a_transaction_manager_that_does_not_wait_breaks_both_laws() {
    for symmetry in [false, true] {
        let (mut checker, report) = search(unguarded(3), symmetry);
        for (name, steps) in [(IMPLEMENTS, 2), (CONSISTENT, 3)] {
            let law = law(name);
            assert!(matches!(report.laws[law].answer, Answer::Broken(_)), "{name}");
            let way = checker.witness(law).expect("what is broken has a way");
            assert_eq!(way.inputs.len(), steps, "{name}");
        }
    }
    let one = search(unguarded(1), false).1;
    assert_eq!(one.laws[law(CONSISTENT)].answer, Answer::Holds, "one manager agrees with itself");
}

/// Each preset ends as its name says.
#[test]
fn presets_end_as_they_say() {
    let ends = [
        ("the-seed-draws", Some(RmState::Committed)),
        ("all-commit", Some(RmState::Committed)),
        ("one-aborts", Some(RmState::Aborted)),
        ("abort-after-all-prepared", Some(RmState::Aborted)),
        ("commit-too-early", None),
    ];
    let scripted = entry().presets.iter().filter(|preset| preset.key != entry().play.preset);
    assert!(scripted.clone().map(|preset| preset.key).eq(ends.map(|(key, _)| key)));
    for (preset, (key, end)) in scripted.zip(ends) {
        let recipe = entry().recipe(preset);
        let mut run = Run::new(entry().machine(&recipe, None).expect("it builds"), recipe);
        run.advance(kernel::Time::END, 60);
        let frame = World::<Lab>::frame(run.machine(), run.playhead().at).expect("it is this lab");
        let is_broken = run.verdicts().iter().any(|law| matches!(law, Verdict::Broken(_)));
        assert_eq!(frame.model.outcome(frame.state), end, "{key}");
        assert_eq!(is_broken, end.is_none(), "{key}");
    }
}

/// What is not enabled is refused, whoever takes the steps; what is enabled is done.
#[test]
fn a_hand_takes_enabled_steps_only() {
    for steps in [0, 1] {
        let recipe = Recipe { params: vec![2, steps, 1, 0], seed: 1, ..Recipe::default() };
        let mut run = Run::new(entry().machine(&recipe, None).expect("it builds"), recipe);
        for refused in ["tm-commit", "hear:1", "commit:1", "prepare:3", "prepare:0", "prepare"] {
            assert!(run.take(UserAction::Say(refused.into())).is_err(), "{refused}");
        }
        for taken in ["prepare:1", "prepare:2", "hear:1", "hear:2", "tm-commit", "commit:2"] {
            run.take(UserAction::Say(taken.into())).unwrap_or_else(|why| panic!("{taken}: {why}"));
        }
        assert!(run.log(1)[0].text.starts_with("manager 2 committed"), "{:?}", run.log(1));
        run.take(UserAction::Say("commit:2".into())).expect("a message may be received again");
        assert!(run.log(1)[0].text.ends_with("which changes nothing"), "{:?}", run.log(1));
    }
}

/// Every disjunct has a text of its own, which is read again where it is enabled.
#[test]
fn actions_are_read_as_they_are_written() {
    let lab = lab(7, Steps::Seed);
    let mut texts = BTreeSet::new();
    let mut state = State::init(7);
    let mut read_all = |state: &State| {
        for action in lab.enabled(state) {
            let step = super::model::Move::Step(action);
            let text = lab.write_action(&step);
            assert_eq!(lab.read_action(state, &text), Some(step));
            texts.insert(text);
        }
    };
    read_all(&state);
    for action in [Action::RmPrepare(0), Action::TmAbort] {
        lab.spec.take(&mut state, action);
        read_all(&state);
    }
    // 7 prepare, 7 choose to abort, one is heard, 7 are told to abort, and the manager aborts.
    assert_eq!(texts.len(), 7 + 7 + 1 + 7 + 1);
}

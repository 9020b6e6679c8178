//! A scenario for each rule, and random runs beside an independent oracle.

use crate::bloom_filter::messages::Action;
use crate::bloom_filter::names::{Name, Numbered};
use crate::bloom_filter::params::{BloomFilter, Kind, Mistake};
use crate::bloom_filter::properties::{NEVER_FREE, NEVER_TAKEN};
use bloom::sizing::{Size, blocked_rate, usual_rate};
use kernel::rng::keyed;
use kernel::{Model, Run, UserAction};
use lab_kit::guide::Go::{Do, InjectFault};
use lab_kit::guide::told;
use lab_kit::testing::{Driver, broken};
use std::collections::BTreeSet;

const LAB: Driver<BloomFilter> = Driver::NEW;
const EIGHT: &str = "filled=on&visitors=off&seed=fbb2e1";

fn said(run: &Run) -> String {
    told(run).iter().map(|line| line.text.as_str()).collect()
}

fn values(run: &Run) -> Vec<u8> {
    let filter = &LAB.state(run).filter;
    (0..filter.slots()).map(|slot| filter.get(slot)).collect()
}

#[test]
fn a_zero_says_free_and_the_database_settles_perhaps() {
    for (ask, reply) in
        [("ask zoe", "has a 0"), ("ask  ANN ", "ann is taken"), ("ask mia", "finds mia free")]
    {
        assert!(said(&LAB.play(EIGHT, &[Do(ask)])).contains(reply), "{ask}");
    }
}

#[test]
fn a_plain_filter_keeps_the_bits_of_a_name_that_leaves() {
    let run = LAB.play(EIGHT, &[Do("remove ann"), Do("ask bob"), Do("ask ann")]);
    assert!(said(&run).contains("finds ann free") && broken(&run).is_empty());
    assert_eq!(values(&run), values(&LAB.play(EIGHT, &[])));
}

#[test]
fn a_counting_filter_forgets_a_name_that_leaves() {
    let scene = "kind=counting&filled=on&visitors=off&seed=fbb2e1";
    let run = LAB.play(scene, &[Do("sign-up zoe"), Do("remove zoe")]);
    assert_eq!(values(&run), values(&LAB.play(scene, &[])));
    assert!(broken(&LAB.play(scene, &[InjectFault])).is_empty());
}

#[test]
fn each_mistake_breaks_its_law_and_its_fix_keeps_it() {
    for (preset, law) in [
        ("clear-bits", NEVER_FREE),
        ("wrap", NEVER_FREE),
        ("race", NEVER_FREE),
        ("trust-filter", NEVER_TAKEN),
    ] {
        assert_eq!(broken(&LAB.played(LAB.recipe(preset), 60)), [law], "{preset}");
        assert!(
            broken(&LAB.played(LAB.turned(preset, &[("mistake", 0)]), 60)).is_empty(),
            "{preset}"
        );
    }
}

#[test]
fn counters_of_four_bits_wrap_too() {
    let scene = "kind=counting&names=16&bits=1&hashes=16&mistake=wrap&seed=1";
    assert_eq!(broken(&LAB.played(LAB.recipe(scene), 200)), [NEVER_FREE]);
}

#[test]
fn break_it_finds_two_names_in_any_filter() {
    for scene in [
        "names=1&bits=1",
        "names=16&bits=20&hashes=1",
        "kind=blocked&hashes=1",
        "names=20000&bits=20&hashes=1",
    ] {
        let run = LAB.play(scene, &[InjectFault]);
        assert_eq!(broken(&run), [NEVER_FREE], "{scene}");
    }
}

#[test]
fn under_every_seed_two_names_on_the_menu_share_a_slot() {
    for (size, seed) in
        ["kind=blocked&names=5&bits=2", "names=2&bits=20&hashes=1", "kind=blocked&names=1&hashes=1"]
            .into_iter()
            .flat_map(|size| (0..20).map(move |seed| (size, seed)))
    {
        let scene = format!("{size}&seed={seed}");
        let slots: Vec<BTreeSet<u32>> = LAB.look(&LAB.run(LAB.recipe(&scene)), |lab, state| {
            let mut menu = Vec::new();
            lab.actions(state, &mut menu);
            let slots = |action: &Action| match action {
                Action::SignUp(name) => Some(BTreeSet::from_iter(lab.slots_of(state, name))),
                _ => None,
            };
            menu.iter().filter_map(slots).collect()
        });
        let shares = |at: usize| slots[..at].iter().any(|it| !it.is_disjoint(&slots[at]));
        assert!((0..slots.len()).any(shares), "{scene}");
    }
}

#[test]
fn numbered_names_are_the_members() {
    let mut name = Numbered::new("user", 16);
    for nth in 16..1_200 {
        assert_eq!(name.bytes(), Name::member(nth).as_str().as_bytes());
        name.advance();
    }
    for (ask, is_taken) in
        [("ask user99", true), ("ask user100", false), ("ask user099", false), ("ask user3", false)]
    {
        assert_eq!(
            said(&LAB.play("names=100", &[Do(ask)])).contains("is taken"),
            is_taken,
            "{ask}"
        );
    }
}

/// The oracle reads nothing but the log. It keeps the taken names, and judges each reply.
#[test]
fn the_laws_break_exactly_when_a_reply_is_false() {
    for seed in 0..150 {
        let (kind, mistake) = (Kind::ALL[seed % 3], Mistake::ALL[seed / 3 % 5]);
        let (kind_name, mistake_name) = (kind.name(), mistake.name());
        let scene = format!(
            "kind={kind_name}&mistake={mistake_name}&counter-bits=2&writers=2&bits=2&visitors=off&seed={seed}"
        );
        let (mut run, mut taken, mut wrong) =
            (LAB.run(LAB.recipe(&scene)), BTreeSet::new(), BTreeSet::new());
        for step in 0..80 {
            let draw = |stream, count| keyed(seed as u64, stream, 0, step) % count;
            let name = Name::member(draw(0, 8) as u32);
            let has_stepped = match ["ask", "ask", "sign-up", "remove"].get(draw(1, 6) as usize) {
                Some(verb) => run.take(UserAction::Say(format!("{verb} {name}").into())).is_ok(),
                None => run.step(),
            };
            for line in told(&run).iter().filter(|_| has_stepped).map(|line| &line.text) {
                if let Some(name) = line.strip_suffix(" is signed up") {
                    taken.insert(name.to_owned());
                } else if let Some(name) = line.strip_suffix(" is removed from the database") {
                    taken.remove(name);
                } else if line.starts_with("the filter")
                    && line.ends_with("taken") != taken.contains(name.as_str())
                {
                    wrong.insert(if line.ends_with("taken") { NEVER_TAKEN } else { NEVER_FREE });
                }
            }
        }
        assert!(mistake != Mistake::None || wrong.is_empty(), "{scene}");
        assert_eq!(BTreeSet::from_iter(broken(&run)), wrong, "{scene}");
    }
}

#[test]
fn the_numbers_of_the_lesson_are_those_of_the_formulas() {
    let percent = |rate: f64| kernel::decimal::significant(100.0 * rate, 2);
    let size = |rate| Size::of(1_000, rate).unwrap();
    assert_eq!([0.01, 0.001, 0.0001].map(|rate| (size(rate).bits + 50) / 100), [96, 144, 192]);
    assert_eq!(percent(usual_rate(size(0.01).bits, 2_000, 7)), "16");
    let rates =
        [usual_rate(10, 1, 7), usual_rate(10, 1, 6), blocked_rate(10_000_000, 1_000_000, 6)];
    assert_eq!(rates.map(percent), ["0.82", "0.84", "0.97"]);
}

#[test]
fn the_inputs_of_presets_are_in_time() {
    LAB.assert_inputs_in_time();
}

#[test]
fn any_text_is_no_action_or_one_that_a_link_keeps() {
    bolero::check!().for_each(|bytes: &[u8]| {
        if let Some(action) = Action::read(&["ask ", &String::from_utf8_lossy(bytes)].concat()) {
            assert_eq!(Action::read(&action.text()), Some(action));
        }
    });
}

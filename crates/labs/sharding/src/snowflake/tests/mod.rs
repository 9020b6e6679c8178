//! The model, searched and driven as a page drives it.

mod guards;
mod lesson_claims;
mod scenarios;

use super::Snowflake;
use super::fact::{Fact, IssuedId};
use super::layout::PROTOTYPE;
use super::properties::UNIQUE;
use kernel::sweep::{Length, Plan, Table, Work};
use kernel::{Recipe, Run, Span, Time, UserAction, World};
use lab_kit::Lab;
use lab_kit::testing::{Driver, broken};
use std::collections::BTreeSet;

const LAB: Driver<Snowflake> = Driver::NEW;

/// The defaults with some parameters turned.
fn turned(params: &[(&str, i64)], seed: u64) -> Recipe {
    LAB.turned(&format!("seed={seed:x}"), params)
}

const REFUSE: (&str, i64) = ("policy", 0);
const WAIT: (&str, i64) = ("policy", 1);
const BORROW: (&str, i64) = ("policy", 2);
#[test]
fn inputs_of_presets_come_in_time() {
    LAB.assert_inputs_in_time();
}

/// A run up to an instant, and what it counted by then.
fn played(key: &str, ms: u64) -> (Run, super::model::History) {
    let mut run = LAB.run(LAB.recipe(key));
    run.advance(Time::from_micros(ms * 1_000), 1_000_000);
    let past = LAB.look(&run, |_, state| state.past.0.clone());
    (run, past)
}

/// How many workers stall.
fn stalled(run: &Run) -> usize {
    LAB.look(run, |_, state| state.workers.iter().filter(|worker| worker.stall.is_some()).count())
}

#[test]
fn presets_end_as_their_notes_say() {
    let (run, past) = played("same-number", 8_000);
    assert!(past.doubled >= 5 && broken(&run) == [UNIQUE], "{past:?}");

    let (run, past) = played("exhausted", 5_000);
    assert!(past.lost > 20 && broken(&run).is_empty() && stalled(&run) > 0);
    let (run, _) = played("exhausted", 8_000);
    assert_eq!(stalled(&run), 0);

    let (run, past) = played("k-sorted", 60_000);
    let share = past.disordered as f64 / past.made as f64;
    assert!((0.6..0.75).contains(&share) && broken(&run).is_empty(), "{share}");
    assert_eq!(past.late_us_max, 1_000_000);

    let (run, past) = played("twitter", 400);
    assert!((3_600..4_300).contains(&past.made) && past.refused > 5, "{past:?}");
    assert!(past.distance_max > 100 && broken(&run).is_empty(), "{past:?}");

    // Two to the power of 41: 2039-09-07T15:47:35.552Z.
    assert_eq!(PROTOTYPE.spent_ms(), 2_199_023_255_552);
    let (run, past) = played("sonyflake", 1_000);
    assert!((51_000..=51_712).contains(&past.made) && past.lost > 5_000, "{past:?}");
    assert!(broken(&run).is_empty());

    let (_, early) = played("runs-out", 7_000);
    let (run, late) = played("runs-out", 20_000);
    assert!(early.made == late.made && late.made > 40 && late.lost > 80, "{late:?}");
    assert!(broken(&run).is_empty());
}

/// Every id that a run makes, one step after the other.
fn ids(mut run: Run, steps: u64) -> Vec<IssuedId> {
    let mut ids = Vec::new();
    for _ in 0..steps {
        assert!(run.step(), "the run rests");
        let frame = World::<Snowflake>::frame(run.machine(), run.playhead().at);
        let frame = frame.expect("it is a run of this lab");
        let told = frame.recent.iter().filter(|told| told.step == frame.step);
        ids.extend(told.filter_map(|told| match told.fact {
            Fact::Made(made) => Some(made),
            _ => None,
        }));
    }
    ids
}

/// A hand on every clock, as wild as the seed says.
fn shaken(mut run: Run, seed: u64, steps: u64) -> Vec<IssuedId> {
    let mut all = Vec::new();
    let mut recipe = run.recipe().clone();
    for round in 0..steps / 40 {
        let offers = run.offers().actions;
        let pick = kernel::rng::keyed(seed, 99, 0, round) % offers.len() as u64;
        let text = offers[pick as usize].text.clone();
        if !text.starts_with("crash") {
            run.take(UserAction::Say(text.into())).expect("it is on the menu");
        }
        run.advance(Time::END, 40);
        recipe = run.recipe().clone();
    }
    all.extend(ids(LAB.run(recipe), steps));
    all
}

/// Where the tick of an id begins on the clocks, in microseconds.
fn us(made: &IssuedId) -> i64 {
    made.stamp.at.0.as_micros() as i64
}

/// A tick and what is lent, in microseconds.
fn rest(params: &[(&str, i64)]) -> i64 {
    let model =
        Snowflake::build(&turned(params, 1).params, None).expect("these parameters go together");
    (model.tick() + model.lent()).as_micros() as i64
}

/// Beside the laws, the plainest way to say it: a set of all ids, each worker's last, and every two
/// ids beside each other.
#[test]
fn ids_are_unique_and_go_up_however_clocks_are_moved() {
    for policy in [REFUSE, WAIT, BORROW] {
        for (seed, layout) in [(1, ("layout", 0)), (2, ("layout", 2)), (3, ("layout", 5))] {
            let load = if layout.1 == 0 { 40 } else { 4_000 };
            let params = [policy, layout, ("load", load), ("skew", 100)];
            let made = shaken(LAB.run(turned(&params, seed)), seed, 2_000);
            let mut all = BTreeSet::new();
            let mut last = [None; 4];
            assert!(made.len() > 500, "{params:?}: {}", made.len());
            let rest = rest(&params);
            for (place, id) in made.iter().enumerate() {
                assert!(all.insert(id.id), "{params:?}: {id:?} was made before");
                for earlier in &made[..place] {
                    let late_us = us(earlier) - us(id);
                    assert!(late_us < earlier.error_us - id.error_us + rest, "{earlier:?} {id:?}");
                }
                let before = last[usize::from(id.worker)].replace(id.id);
                assert!(before < Some(id.id), "{params:?}: {id:?} after {before:?}");
            }
        }
    }
}

/// What is measured of the order is what counting every pair comes to.
#[test]
fn the_measured_k_is_the_counted_one() {
    let made = ids(LAB.run(LAB.recipe("k-sorted")), 900);
    let mut out_of_order = 0;
    for (place, id) in made.iter().enumerate() {
        let earlier = &made[..place];
        let larger = earlier.iter().filter(|other| other.id > id.id).count();
        let first = earlier.iter().position(|other| other.id > id.id);
        let counted = (larger, first.map_or(0, |first| place - first));
        assert_eq!((id.larger as usize, id.distance as usize), counted, "{id:?}");
        let latest = earlier.iter().map(|other| other.stamp.at).max();
        let late_us = latest.map_or(0, |at| at.0.since(id.stamp.at.0).as_micros());
        assert_eq!(id.late.map_or(0, |late| late.late_us), late_us, "{id:?}");
        out_of_order += usize::from(larger > 0);
    }
    assert!(out_of_order > 300, "{out_of_order}");
}

/// Two ids of right clocks are out of order by less than a tick: never by time.
#[test]
fn with_right_clocks_ids_are_out_of_order_within_a_tick_alone() {
    let made = ids(LAB.run(turned(&[("load", 30)], 5)), 1_000);
    assert!(made.iter().all(|id| id.late.is_none()));
    assert!(made.iter().any(|id| id.larger > 0));
}

/// Each formula that holds lies within four standard errors of what 24 runs measure.
#[test]
fn runs_measure_what_the_formulas_say() {
    const RUNS: u32 = 24;
    let cases: [(&[(&str, i64)], _); 6] = [
        (&[("load", 3)], 6),
        (&[("load", 9), ("skew", 130), ("sequence-bits", 4)], 6),
        (&[("load", 30), ("skew", -90)], 5),
        (&[("load", 60), ("room", 2), ("policy", 1)], 5),
        (&[("load", 50), ("room", 0), ("workers", 2), ("sequence-bits", 3)], 5),
        (&[("layout", 4), ("workers", 4), ("load", 2_000)], 6),
    ];
    for (case, formulas) in cases {
        let recipe = turned(case, 7);
        let length = Length::after(Span::secs(3), Span::secs(60), 30_000);
        let plan = Plan::new(recipe.clone(), length, Vec::new(), RUNS, false).expect("it is sound");
        let machine = LAB.entry().machine(&plan.recipe(0, 0), None).expect("it builds");
        let metrics = machine.metrics();
        let mut table = Table::new(&plan, metrics.len());
        for chunk in plan.chunks(RUNS) {
            let mut work = Work::new(&plan, chunk, &*machine);
            while !work.advance(10_000) {}
            table.put(chunk, &work.finish());
        }
        let mut compared = 0;
        for formula in LAB.entry().measure.formulas {
            let Ok(value) = formula.of(&recipe) else { continue };
            let at = metrics.iter().position(|info| info.key == formula.metric);
            let found = table.distribution(0, at.expect("the metric is there"));
            let found = found.expect("it was measured");
            let error = found.deviation.unwrap_or_default() / f64::from(RUNS).sqrt();
            let place = format!("{} in {case:?}", formula.metric);
            assert!((found.mean - value).abs() <= 4.0 * error + 1e-3, "{place}: {value} {found:?}");
            compared += 1;
        }
        assert_eq!(compared, formulas, "{case:?}");
    }
}

#[test]
fn params_that_do_not_go_together_are_refused() {
    let refusal = |params: &[(&str, i64)]| Snowflake::build(&turned(params, 1).params, None).err();
    let why = refusal(&[("worker-bits", 1)]).expect("three workers need two bits");
    assert!(why.contains("this layout has 2"), "{why}");
    let why = refusal(&[("time-bits", 48), ("sequence-bits", 16)]).expect("that is 66 bits");
    assert!(why.contains("66 bits"), "{why}");
    let why = refusal(&[("time-bits", 10), ("epoch", 3)]).expect("they are spent");
    assert!(why.contains("run out before the run begins"), "{why}");
    assert_eq!(refusal(&[("worker-bits", 0), ("workers", 1)]), None);
}

/// Hands may do what makes sense at that moment, and nothing else.
#[test]
fn what_makes_no_sense_is_not_accepted() {
    let mut run = LAB.run(LAB.recipe("stepped-back"));
    for action in ["thaw:0", "restart:0", "jump:9:1", "drift:0:501", "number:0:3", "load:100001"] {
        assert!(run.take(UserAction::Say(action.into())).is_err(), "{action}");
    }
    for action in ["freeze:0", "thaw:0", "crash:0", "restart:0", "set:1:-99999", "ask:2", "load:0"]
    {
        assert!(run.take(UserAction::Say(action.into())).is_ok(), "{action}");
    }
    // Whatever is asked for, no clock is further off than the bound.
    let error = LAB
        .look(&run, |model, state| state.workers[1].clock.error_us(run.playhead().at, model.bound));
    assert_eq!(error, -1_000_000);
}

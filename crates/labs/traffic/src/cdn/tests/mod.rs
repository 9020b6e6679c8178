//! The model, driven as a page drives it.

mod guards;
mod lesson_claims;
mod scenarios;

use std::collections::BTreeSet;

use kernel::{FaultRates, Recipe, Run, Span, Time, UserAction, World};

use super::fact::Fact;
use super::messages::{Endpoint, Event, Reply};
use super::metrics::HIT_RATIO;
use super::stats::{Served, Stats};
use super::{Cdn, words};
use lab_kit::guide::{Schedule, Stop};
use lab_kit::testing::{Driver, broken};

const LAB: Driver<Cdn> = Driver::NEW;

/// Parameters that are turned.
type Params<'a> = &'a [(&'a str, i64)];

/// What a run remembers.
fn notes(run: &Run) -> Stats {
    let frame = World::<Cdn>::frame(run.machine(), run.playhead().at);
    frame.expect("it is of this lab").state.notes.0.clone()
}

/// How often the edges answered at once between two instants, of a hundred requests.
fn hits(recipe: Recipe, from_s: u64, to_s: u64) -> f64 {
    let mut run = LAB.run(recipe);
    let mut served = [Served::default(); 2];
    for (served, at) in served.iter_mut().zip([from_s, to_s]) {
        run.advance(Time::from_micros(at * 1_000_000), 10_000_000);
        *served = notes(&run).by_edges(6);
    }
    let [before, after] = served;
    (after.hits - before.hits) as f64 * 100.0 / (after.all - before.all) as f64
}

#[test]
fn runs_hit_as_often_as_the_formulas_say() {
    let settings: &[(&str, Params)] = &[
        ("Che’s approximation", &[("lifetime", 3_600), ("objects", 200), ("room", 3_000)]),
        (
            "Che’s approximation",
            &[("lifetime", 3_600), ("objects", 200), ("room", 3_000), ("eviction", 1)],
        ),
        (
            "Che’s approximation",
            &[("lifetime", 3_600), ("objects", 200), ("room", 5_000), ("edges", 3)],
        ),
        // Many pictures are larger than that.
        ("Che’s approximation", &[("lifetime", 3_600), ("objects", 200), ("room", 500)]),
        ("TTL cache model", &[("lifetime", 1), ("room", 20_000), ("edges", 1)]),
        ("TTL cache model", &[("lifetime", 2), ("room", 20_000), ("objects", 60)]),
    ];
    for (name, params) in settings {
        let recipe = LAB.turned("six-edges", params);
        let formula = LAB.entry().formulas_of(HIT_RATIO).find(|formula| formula.name == *name);
        let expected = formula.expect("the formula is in the list").of(&recipe);
        let expected = expected.unwrap_or_else(|why| panic!("{name} {params:?}: {why}"));
        let found = hits(recipe, 20, 100);
        println!("{name} {params:?}: {found} beside {expected}");
        assert!((found - expected).abs() < 2.0, "{name} {params:?}: {found} beside {expected}");
    }
}

/// Also of caches that were full before the requests that are looked at.
#[test]
fn no_cache_hits_more_often_than_is_possible() {
    for (room, eviction) in [(20_000, 0), (2_500, 0), (2_500, 3), (1_000, 4)] {
        let recipe = LAB.turned("six-edges", &[("room", room), ("eviction", eviction)]);
        let mut run = LAB.run(recipe);
        run.advance(Time::from_micros(20_000_000), 1_000_000);
        let keys = 2 * 16;
        let (found, best) =
            (notes(&run).percent(None), notes(&run).percent_at_best(room as u64, keys));
        assert!(found.is_some() && found <= best, "{room} {eviction}: {found:?} {best:?}");
        // Accounts are never kept, so even the best misses some.
        assert!(best < Some(99.0), "{room} {eviction}: {best:?}");
    }
}

/// A crowd that wants one thing: how often the origin sends it.
fn sent_to_a_crowd(preset: &str) -> usize {
    let mut run = LAB.run(LAB.recipe(preset));
    let mut sent = 0;
    while run.playhead().at < Time::from_micros(1_000_000) && run.step() {
        let frame =
            World::<Cdn>::frame(run.machine(), run.playhead().at).expect("it is of this lab");
        let facts = frame.recent.iter().filter(|told| told.step == frame.step);
        sent += facts.filter(|told| matches!(told.fact, Fact::Loaded(15, _))).count();
    }
    sent
}

#[test]
fn a_crowd_costs_the_origin_one_answer_for_each_edge_or_one_for_each_of_them() {
    let (collapsed, alone) = (sent_to_a_crowd("flash-crowd"), sent_to_a_crowd("stampede"));
    assert!(collapsed <= 7, "{collapsed}");
    assert!(alone > 40, "{alone}");
}

#[test]
fn a_crowd_that_is_not_collapsed_waits_for_the_origin() {
    let mean_ms = |workers| {
        let mut run = LAB.run(LAB.turned("stampede", &[("workers", workers)]));
        run.advance(Time::from_micros(1_000_000), 100_000);
        let answers = notes(&run).answers;
        let took: Vec<u32> =
            answers.iter().flatten().map(|answer| answer.took_us / 1_000).collect();
        took.iter().sum::<u32>() as usize / took.len()
    };
    let (few, many) = (mean_ms(4), mean_ms(32));
    assert!(few > many + 15, "{few} {many}");
}

#[test]
fn whoever_loses_their_edge_asks_the_next() {
    let mut run = LAB.run(LAB.recipe("six-edges"));
    run.advance(Time::from_micros(500_000), 10_000);
    let action = LAB.entry().fault_action(run.machine()).expect("something is up");
    run.take(UserAction::Say(action.into())).expect("it can be done");
    let before = notes(&run);
    run.advance(Time::from_micros(5_000_000), 100_000);
    let frame = World::<Cdn>::frame(run.machine(), run.playhead().at).expect("it is of this lab");
    let after = notes(&run);
    let down: Vec<usize> = (0..6).filter(|site| !frame.state.sites[*site].is_up).collect();
    let [down] = down[..] else { panic!("{down:?} are down") };
    assert_eq!(after.served[down], before.served[down], "who is down answers nobody");
    assert!(after.answers[down].len() > before.answers[down].len(), "its people are answered");
    assert!(after.answers.iter().flatten().all(|answer| answer.how.is_some()));
    assert_eq!(broken(&run), [""; 0]);
}

#[test]
fn an_origin_that_is_down_is_asked_and_gives_no_answer() {
    let mut run = LAB.run(LAB.recipe("origin-down"));
    run.advance(Time::from_micros(1_600_000), 100_000);
    let before = notes(&run);
    run.advance(Time::from_micros(3_000_000), 100_000);
    let after = notes(&run);
    assert!(after.loaded > before.loaded && after.loaded_kb == before.loaded_kb);
    // What is no answer is none that is fresh.
    let answers: Vec<_> = after.answers.iter().flatten().collect();
    let came = answers.iter().filter(|answer| answer.how.is_some()).count();
    assert!(came < answers.len() && after.got == came as u64, "{} of {came}", after.got);
    let frame = World::<Cdn>::frame(run.machine(), run.playhead().at).expect("it is of this lab");
    let told = frame.event_queue.in_order().map(|scheduled| &scheduled.event);
    let told =
        told.filter(|event| matches!(event, Event::Told(Endpoint::Origin, _, Reply::Failed)));
    let captions: BTreeSet<String> = told.map(words::caption).collect();
    assert_eq!(captions, BTreeSet::from(["no response".to_owned()]));
}

/// Of a hundred requests, how many Frankfurt answers at once in the second after an instant: the mean
/// over a few seeds.
fn frankfurt(preset: &str, params: Params, after_ms: u64) -> f64 {
    const SEEDS: u64 = 12;
    let percent = |seed| {
        let mut run = LAB.run(Recipe { seed, ..LAB.turned(preset, params) });
        let [before, after] = [after_ms, after_ms + 1_000].map(|at| {
            run.advance(Time::from_micros(at * 1_000), 1_000_000);
            notes(&run).served[0]
        });
        (after.hits - before.hits) as f64 * 100.0 / (after.all - before.all) as f64
    };
    (0..SEEDS).map(percent).sum::<f64>() / SEEDS as f64
}

/// The scan begins 1.2 s into the preset and takes half a second.
#[test]
fn a_scan_throws_out_of_lru_what_s3_fifo_keeps() {
    let [lru, s3_fifo] = [0, 3].map(|policy| frankfurt("scan", &[("eviction", policy)], 1_700));
    assert!(s3_fifo > lru + 8.0, "{s3_fifo} {lru}");
}

/// The machine stops 1.2 s into the preset.
#[test]
fn a_machine_that_stops_costs_a_ring_less_than_modulo() {
    let [ring, modulo] = [0, 1].map(|by| frankfurt("modulo", &[("placement", by)], 1_250));
    assert!(ring > modulo + 5.0, "{ring} {modulo}");
}

/// Edges, machines, links and the origin fail and come back, while something is published and purged
/// again and again.
#[test]
fn no_accident_breaks_a_law() {
    let params =
        [("shield", 1), ("machines", 2), ("lifetime", 1), ("stale", 2), ("stale-on-error", 3)];
    let (mut purges, mut failures) = (0, 0);
    for seed in 0..12 {
        let fault_rates =
            FaultRates { random_fault_every: Span::millis(500), ..FaultRates::default() };
        let mut run = LAB.run(Recipe { seed, fault_rates, ..LAB.turned("six-edges", &params) });
        for _ in 0..40 {
            for user_action in ["publish 1", "purge 1"] {
                // Another purge may be under way.
                purges += u32::from(run.take(UserAction::Say(user_action.into())).is_ok());
            }
            run.advance(Time::END, 150);
        }
        let link = kernel::link::write(LAB.entry().params, &run);
        assert_eq!(broken(&run), [""; 0], "{link}");
        let answers = notes(&run).answers;
        failures += answers.iter().flatten().filter(|answer| answer.how.is_none()).count();
    }
    assert!(purges > 500 && failures > 0, "{purges} {failures}");
}

/// What waits for the shield when it stops is asked of the origin, and so is what comes after.
#[test]
fn edges_pass_by_a_shield_that_stops() {
    let mut run = LAB.run(LAB.recipe("shield"));
    let site = |run: &Run, number: usize| {
        let frame = World::<Cdn>::frame(run.machine(), run.playhead().at);
        frame.expect("it is of this lab").state.sites[number].clone()
    };
    // Somebody waits at an edge for what the shield waits for.
    run.advance(Time::from_micros(150_000), 10_000);
    assert!(!site(&run, 6).fetches.is_empty());
    run.take(UserAction::Say("kill 7".into())).expect("the shield can be stopped");
    run.advance(Time::from_micros(3_000_000), 100_000);
    let frame = World::<Cdn>::frame(run.machine(), run.playhead().at).expect("it is of this lab");
    let answers = frame.state.notes.0.answers.iter().flatten();
    assert!(answers.clone().count() > 300 && answers.clone().all(|answer| answer.how.is_some()));
    for edge in 0..6 {
        let late = site(&run, edge).fetches.into_iter().map(|fetch| frame.now.since(fetch.asked));
        assert!(late.into_iter().all(|wait| wait < Span::secs(1)), "somebody waits at {edge}");
    }
    assert_eq!(broken(&run), [""; 0]);
    run.take(UserAction::Say("revive 7".into())).expect("it can be started again");
}

#[test]
fn each_mistake_breaks_one_law() {
    LAB.assert_one_law_each();
}

#[test]
fn the_story_plays_its_hit_eight_times_faster_than_its_miss() {
    let entry = LAB.entry();
    let [miss_ms, hit_ms] = [1, 2].map(|stop| {
        let (mut run, directions) =
            Stop::reach(entry, &entry.guide.story[..stop]).expect("the stop is reached");
        let last = run.playhead().step;
        run.seek(directions.first).expect("a run replays");
        let schedule = Schedule::new(&mut run, last, &directions);
        let first = schedule.beat_after(directions.first).expect("the stop has a beat");
        schedule.ms_until(last) - first.wait_ms
    });
    assert!((8.0..9.0).contains(&(miss_ms / hit_ms)), "{miss_ms} ms and {hit_ms} ms");
}

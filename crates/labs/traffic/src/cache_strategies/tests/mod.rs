//! A scenario for each rule, and random runs against an oracle that reads only the log.

mod against_prototype;
mod lesson_claims;

use super::CacheStrategies;
use super::messages::Fact;
use super::properties::*;
use kernel::check::{Answer, Caps, Checker};
use kernel::{Run, Time, UserAction, World, rng};
use lab_kit::guide::Go::{Do, Fire, InjectFault, Reaches, Rest, Said};
use lab_kit::guide::measure;
use lab_kit::testing::{Driver, broken, times};

const LAB: Driver<CacheStrategies> = Driver::NEW;

fn figure(run: &Run, key: &str) -> u32 {
    run.machine().figures().iter().find(|it| it.key == key).unwrap().value.unwrap() as u32
}

#[test]
fn requests_that_take_turns_are_stale_only_under_write_around() {
    for scene in ["cache-aside", "read-through", "write-through", "strategy=write-back"] {
        let run = LAB.play(scene, &[Rest]);
        assert_eq!((figure(&run, "stale"), broken(&run)), (0, vec![]), "{scene}");
    }
    assert_eq!(figure(&LAB.play("strategy=write-around", &[Rest]), "stale"), 6);
}

#[test]
fn a_lease_or_a_ttl_ends_the_race_and_single_flight_does_not() {
    let stale = |scene| figure(&LAB.play(scene, &[Rest]), "stale");
    assert_eq!(
        ["race", "race&protection=single-flight", "lease", "race&ttl=6"].map(stale),
        [7, 7, 0, 2]
    );
}

#[test]
fn a_crash_loses_exactly_the_writes_since_the_flush() {
    let run =
        LAB.play("write-back", &[Said("database stores"), Said("v7 is acknowledged"), InjectFault]);
    assert_eq!(
        (figure(&run, "lost"), LAB.state(&run).database[0], broken(&run)),
        (2, 5, vec![KEPT])
    );
}

#[test]
fn a_read_after_a_lost_write_is_stale() {
    let run = LAB.play(
        "workload=manual&strategy=write-back",
        &[Do("write tea"), InjectFault, Do("read tea"), Rest],
    );
    assert_eq!((figure(&run, "lost"), figure(&run, "stale")), (1, 1));
}

#[test]
fn a_write_inside_a_crashed_cache_is_never_acknowledged() {
    let run =
        LAB.play("workload=manual&strategy=write-through", &[Do("write tea"), InjectFault, Rest]);
    assert_eq!((figure(&run, "answered"), broken(&run)), (0, vec![]));
}

#[test]
fn the_trail_of_write_through_ends_with_the_acknowledgement_after_the_database() {
    let run = LAB.play("workload=manual&strategy=write-through", &[Do("write tea"), Rest]);
    assert!(matches!(
        LAB.state(&run).log.0.trail[..],
        [_, (2, Fact::Wrote { .. }), _, (4, Fact::Acknowledged { .. })]
    ));
}

#[test]
fn a_set_that_overtakes_another_leaves_the_older_value() {
    let script = [Do("write tea"), Do("write tea"), Fire("set*v3"), Rest];
    assert_eq!(broken(&LAB.play("workload=manual&mistake=set-after-write", &script)), [AGREES]);
}

#[test]
fn each_policy_evicts_its_own_victim() {
    for (scene, victim) in
        [("eviction", "jam"), ("eviction&eviction=fifo", "tea"), ("eviction&eviction=lfu", "egg")]
    {
        assert_eq!(
            times(&LAB.play(scene, &[Rest]), &format!("evicts {victim}")).len(),
            1,
            "{scene}"
        );
    }
}

#[test]
fn refresh_ahead_misses_only_at_the_start() {
    let misses = |script: &[_]| figure(&LAB.play("refresh-ahead", script), "misses");
    assert_eq!(misses(&[Said("hit")]), misses(&[Reaches("answered", 1_000.0)]));
}

#[test]
fn the_stampede_of_the_story_ends_at_31_fetches() {
    let run = LAB.play("stampede", &[Reaches("answered", 110.0), Said("expired"), Said("is back")]);
    assert_eq!(run.log(9).iter().filter(|line| line.text.ends_with("is back, of 31")).count(), 1);
}

#[test]
fn che_is_within_a_point_and_a_half_of_the_measured_hit_ratio() {
    for scene in ["hit-ratio", "hit-ratio&eviction=fifo", "hit-ratio&slots=40"] {
        let recipe = LAB.recipe(scene);
        let under =
            |seed| measure(LAB.entry(), &kernel::Recipe { seed, ..recipe.clone() }, "hit_ratio");
        let mean = (0..6).map(|seed| under(seed).unwrap().unwrap()).sum::<f64>() / 6.0;
        let theory = super::metrics::FORMULAS[2].of(&recipe).unwrap();
        assert!((mean - theory).abs() < 1.5, "{scene}: {mean}, {theory}");
    }
}

/// What follows from the facts alone, for two keys.
#[derive(Default)]
struct Oracle {
    cached: [Option<u32>; 2],
    stored: [Vec<u32>; 2],
    acknowledged: Vec<(usize, u32)>,
    has_lost: bool,
    fetching: [u32; 2],
    has_overlapped: bool,
}

impl Oracle {
    fn read(&mut self, fact: &Fact) {
        match *fact {
            Fact::Filled { key, version }
            | Fact::Set { key, version }
            | Fact::Buffered { key, version } => {
                self.cached[key.at()] = Some(version);
            }
            Fact::Deleted { key } | Fact::Evicted { key } => self.cached[key.at()] = None,
            Fact::Wrote { key, version } => self.stored[key.at()].push(version),
            Fact::Acknowledged { key, version } => self.acknowledged.push((key.at(), version)),
            Fact::Fetches { key, .. } => self.fetching[key.at()] += 1,
            Fact::Crashed { .. } => {
                let is_saved =
                    |it: &(usize, u32)| self.stored[it.0].iter().any(|stored| *stored >= it.1);
                self.has_lost |= !self.acknowledged.iter().all(is_saved);
                self.cached = [None; 2];
            }
            _ => {}
        }
        if let Fact::Filled { key, .. } | Fact::Refused { key, .. } = *fact {
            self.fetching[key.at()] -= 1;
        }
        self.has_overlapped |= self.fetching.iter().any(|count| *count > 1);
    }

    fn differs(&self) -> bool {
        (0..2).any(|key| {
            self.cached[key].is_some_and(|it| it != *self.stored[key].last().unwrap_or(&1))
        })
    }
}

#[test]
fn random_orders_break_the_laws_that_the_log_shows_to_be_broken() {
    let mut breaches = [0; 3];
    for seed in 0..1_500 {
        let mut count = 0..;
        let mut below = |bound: usize| {
            rng::below(rng::keyed(seed, 0, 0, count.next().unwrap()), bound as u64) as usize
        };
        let params = [("strategy", 6), ("protection", 3), ("mistake", 4)]
            .map(|(key, all)| (key, below(all) as i64));
        let mut run = LAB.run(LAB.turned("workload=manual&keys=2&slots=1", &params));
        let (has_crashes, mut oracle, mut has_differed) = (seed % 2 == 0, Oracle::default(), false);
        for step in 0.. {
            let events = run.offers().events.len();
            let actions = [
                "read tea",
                "read tea",
                "write tea",
                "write tea",
                "read jam",
                "write jam",
                "crash 1",
            ];
            let user_action = match events {
                0 if step >= 14 => break,
                1.. if step >= 14 || below(2) == 0 => UserAction::Fire(below(events) as u32),
                _ => UserAction::Say(actions[below(6 + usize::from(has_crashes))].into()),
            };
            run.take(user_action).unwrap();
            let frame = World::<CacheStrategies>::frame(run.machine(), Time::END).unwrap();
            frame
                .recent
                .iter()
                .filter(|it| it.step == frame.step)
                .for_each(|it| oracle.read(&it.fact));
            has_differed |= frame.event_queue.is_empty() && oracle.differs();
        }
        let link = kernel::link::write(LAB.entry().params, &run);
        let expected =
            [(AGREES, has_differed), (KEPT, oracle.has_lost), (ONE_FETCH, oracle.has_overlapped)];
        // The oracle does not know which fetches end with a crash.
        for (nth, (law, is_broken)) in
            expected.into_iter().enumerate().take(3 - usize::from(has_crashes))
        {
            assert_eq!(broken(&run).contains(&law), is_broken, "{law}: {link}");
            breaches[nth] += u32::from(is_broken);
        }
    }
    assert!(breaches.iter().all(|count| *count > 20), "{breaches:?}");
}

#[test]
fn the_age_law_breaks_exactly_when_the_log_has_a_hit_that_is_too_old() {
    for (seed, mistake) in (0..12).zip(["none", "ttl-from-arrival"].into_iter().cycle()) {
        let scene =
            format!("single-flight&ttl={}&rate=2&mistake={mistake}&seed={seed}", 3 + seed / 2);
        let mut run = LAB.run(LAB.recipe(&scene));
        run.advance(Time::END, 60);
        let (reads, ttl) = (times(&run, "database answers"), kernel::Span::secs(3 + seed / 2));
        let is_old =
            |hit: &Time| hit.since(*reads.iter().rfind(|read| *read <= hit).unwrap()) > ttl;
        let has_old = times(&run, "hit: ").iter().any(is_old);
        assert_eq!(
            (broken(&run) == [FRESH], has_old),
            (mistake != "none", mistake != "none"),
            "{scene}"
        );
    }
}

#[test]
fn the_largest_traffic_stays_bounded() {
    for strategy in 0..6 {
        let scene = "workload=traffic&rate=100&fetch=5000&writes=50&keys=100&protection=lease&caches=4&arrivals=bursts";
        let run = LAB.played(LAB.turned(scene, &[("strategy", strategy)]), 40);
        assert!(LAB.state(&run).requests.len() < 1_200 && broken(&run).is_empty());
    }
}

/// The search of these parameters, with two reads, two writes and a crash.
fn search(params: Vec<i64>) -> kernel::check::Report {
    let run = LAB.run(kernel::Recipe { params, ..kernel::Recipe::default() });
    let caps = Caps { go_on: true, ..Caps::default() };
    let report = Checker::new(run.machine(), super::grids::GRIDS[0].limits, caps).finish();
    assert_eq!(report.frontier, 0, "{:?}", report.outcome);
    report
}

#[test]
fn in_the_grids_only_a_lease_and_a_writer_that_tells_the_cache_keep_it_right() {
    for (grid, expected) in super::grids::GRIDS.iter().zip(["--+--+--+--+---", "--+---------"]) {
        let sign = |cell| match search(grid.params(LAB.entry().params, cell)).laws[0].answer {
            Answer::Holds => '+',
            _ => '-',
        };
        assert_eq!((0..grid.cells()).map(sign).collect::<String>(), expected);
    }
}

#[test]
fn the_longest_ttl_is_searched_to_its_end_and_holds() {
    for strategy in 0..6 {
        let recipe = LAB
            .turned("workload=manual&ttl=60&flush=10&protection=lease", &[("strategy", strategy)]);
        let report = search(recipe.params);
        assert!(report.distinct < 200_000 && matches!(report.laws[3].answer, Answer::Holds));
    }
}

//! A scenario for each rule, and the laws against an oracle that knows every pass.

use crate::limits::{Algorithm, Decision, Limiter};
use crate::rate_limiter::RateLimiter;
use crate::rate_limiter::messages::Fact;
use crate::rate_limiter::properties::{COUNTER, FIXED, LEAKY, LOG, TOKENS};
use kernel::{Run, Span, Time, World, rng};
use lab_kit::guide::Go::{InjectFault, Reaches, Said};
use lab_kit::guide::Stop;
use lab_kit::testing::{Driver, broken, times};

const LAB: Driver<RateLimiter> = Driver::NEW;

fn played(scene: &str, seconds: u64) -> Run {
    LAB.played(LAB.recipe(scene), seconds)
}

fn peaks(run: &Run) -> [u64; 5] {
    LAB.state(run).record.0.peaks.map(|peak| peak.count)
}

#[test]
fn three_bursts_reach_the_bound_of_every_algorithm() {
    let run = played("edge", 20);
    assert_eq!((peaks(&run), broken(&run)), ([9, 5, 10, 5, 9], vec![]));
}

#[test]
fn break_it_gets_twice_the_limit_through_the_fixed_window_only() {
    let run = LAB.play("by-hand", &[Said("new fixed window"), InjectFault, Reaches("sent", 10.0)]);
    assert_eq!(peaks(&run), [5, 1, 10, 5, 5]);
}

#[test]
fn the_four_bursts_come_out_as_in_nginx() {
    for (scene, expected) in [
        ("nginx&burst=0", (1, 0, 24)),
        ("nginx", (1, 20, 4)),
        ("nginx&nodelay=on", (21, 0, 4)),
        ("nginx&burst=12&delay=8", (9, 4, 12)),
    ] {
        let totals = LAB.state(&played(scene, 3)).record.0.totals[Algorithm::LeakyBucket as usize];
        assert_eq!((totals.at_once, totals.delayed, totals.refused), expected, "{scene}");
    }
    let releases = times(&played("nginx", 3), "delayed request passes");
    assert_eq!(releases, Vec::from_iter((3..23).map(|tenth| Time::from_micros(tenth * 100_000))));
}

#[test]
fn the_estimate_of_cloudflare_is_49_and_a_half() {
    let run = LAB.play("cloudflare", &[Reaches("sent", 61.0)]);
    let now = Time::ZERO + Span::secs(75);
    assert_eq!(times(&run, "refused"), [now]);
    LAB.look(&run, |lab, state| {
        let limiter = &state.lanes[0].limiters[0];
        assert!(matches!(limiter, Limiter::SlidingCounter { previous: 42, count: 18, .. }));
        assert_eq!(limiter.level(&lab.rule(), now), 49_500);
    });
}

#[test]
fn servers_that_count_alone_multiply_the_limit() {
    for servers in 1..=4 {
        let scene = format!("alone&algorithm=all&nodelay=on&requests=30&servers={servers}");
        assert_eq!(peaks(&played(&scene, 2)), [5 * servers; 5]);
        assert_eq!(peaks(&played(&(scene + "&mistake=none"), 2)), [5; 5]);
    }
}

#[test]
fn late_writes_overwrite_each_other() {
    let run = played("race", 2);
    assert_eq!(peaks(&run)[Algorithm::FixedWindow as usize], 8);
    assert!(matches!(LAB.state(&run).lanes[0].limiters[0], Limiter::FixedWindow { count: 1, .. }));
}

#[test]
fn the_leaky_bucket_evens_out_random_bursts() {
    let run = played("side-by-side&load=200&arrivals=bursts", 600);
    assert_eq!(peaks(&run)[Algorithm::LeakyBucket as usize], 5);
}

#[test]
fn only_the_sliding_counter_refuses_a_steady_client_below_the_limit() {
    let totals = LAB.state(&played("side-by-side&arrivals=steady&load=90", 500)).record.0.totals;
    assert!(totals[..4].iter().all(|counts| counts.refused == 0));
    // Four in each of a hundred windows, and a fifth in the first.
    assert_eq!(totals[Algorithm::SlidingCounter as usize].at_once, 401);
}

#[test]
fn the_record_does_not_grow_with_the_run() {
    let run = played(
        "side-by-side&limit=100&window=1&load=400&burst=30&servers=4&mistake=count-alone",
        20,
    );
    let state = LAB.state(&run);
    assert!(state.record.0.columns.len() < 40 && state.record.0.waits.len() < 100);
    assert!(state.lanes.iter().all(|lane| lane.observer.recent.len() < 900));
}

#[test]
fn the_formulas_have_the_values_of_the_trials() {
    let values = crate::rate_limiter::metrics::FORMULAS
        .iter()
        .map(|it| it.of(&LAB.recipe("side-by-side")).unwrap());
    assert_eq!(Vec::from_iter(values.map(|it| (it * 1e3).round())), [19_907.0, 10_258.0]);
    LAB.assert_formulas("side-by-side&limit=10&window=1&load=150", 2, 200);
}

/// Whether the last of these passes, in microseconds, exceeds the algorithm's bound.
fn exceeds(lab: &RateLimiter, algorithm: Algorithm, passes: &[u64]) -> bool {
    let (rule, Some(&now)) = (lab.rule(), passes.last()) else { return false };
    let window = rule.window.as_micros();
    let recent = passes.iter().filter(|at| **at + window > now).count() as u64;
    let outruns = |size: u64, slack: u64| {
        let mut stretches = (1..).zip(passes.iter().rev());
        stretches
            .any(|(count, from)| count * window > size * window + rule.limit * (now - from + slack))
    };
    match algorithm {
        Algorithm::TokenBucket => outruns(rule.tokens, 0),
        Algorithm::LeakyBucket => outruns(1 + rule.delay, 1_000),
        Algorithm::FixedWindow => {
            passes.iter().filter(|at| **at / window == now / window).count() as u64 > rule.limit
        }
        Algorithm::SlidingLog => recent > rule.limit,
        Algorithm::SlidingCounter => recent >= 2 * rule.limit,
    }
}

#[test]
fn a_law_breaks_exactly_when_the_whole_history_exceeds_its_bound() {
    let (laws, mut breaches) = ([TOKENS, LEAKY, FIXED, LOG, COUNTER], [0; 5]);
    for seed in 0..90 {
        let draw = |key, bound| rng::below(rng::keyed(seed, 0, key, 0), bound) as i64;
        let mistake = seed as i64 % 3;
        let params = [
            ("mistake", mistake),
            ("limit", 1 + draw(0, 9)),
            ("window", 1 + draw(1, 7)),
            ("tokens", 1 + draw(2, 9)),
            ("burst", draw(3, 9)),
            ("delay", draw(4, 4)),
            ("servers", 1 + draw(5, 3)),
            ("load", 50 + draw(6, 300)),
            ("arrivals", draw(7, 3)),
            ("write-time", 1 + draw(8, 900)),
        ];
        let mut run = LAB.run(kernel::Recipe { seed, ..LAB.turned("side-by-side", &params) });
        let (mut passes, mut expected) = ([const { Vec::new() }; 5], [false; 5]);
        for _ in 0..200 {
            run.step();
            let frame = World::<RateLimiter>::frame(run.machine(), run.playhead().at).unwrap();
            let told = frame.recent.back().filter(|told| told.step == frame.step);
            for (nth, algorithm) in Algorithm::ALL.into_iter().enumerate() {
                let has_passed = match told.map(|told| &told.fact) {
                    Some(Fact::Judged { decisions, .. }) => decisions[nth] == Some(Decision::Pass),
                    Some(Fact::Released) => algorithm == Algorithm::LeakyBucket,
                    _ => false,
                };
                passes[nth].extend(has_passed.then_some(frame.now.as_micros() / 1_000 * 1_000));
                expected[nth] |= has_passed && exceeds(frame.model, algorithm, &passes[nth]);
            }
            let broken = broken(&run);
            assert_eq!(laws.map(|law| broken.contains(&law)), expected, "seed {seed}");
        }
        assert!(mistake > 0 || expected == [false; 5], "seed {seed}");
        (0..5).for_each(|nth| breaches[nth] += u32::from(expected[nth]));
    }
    assert!(breaches.iter().all(|count| *count >= 5), "{breaches:?}");
}

#[test]
fn the_story_rests_at_the_last_refusal_of_the_token_bucket() {
    let (run, _) = Stop::reach(LAB.entry(), &LAB.entry().guide.story[..1]).unwrap();
    assert_eq!(times(&run, "request 8 is refused"), [run.playhead().at]);
}

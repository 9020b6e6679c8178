//! A scenario for each rule, the lesson's numbers, and the laws beside an independent judge.

use crate::retry_storm::messages::{Attempt, Fact};
use crate::retry_storm::params::{LONG_QUEUE, Mitigation};
use crate::retry_storm::properties::{AWAITED, BUDGETED, IN_TIME, OPEN, concerns};
use crate::retry_storm::study::{self, LOADS, MITIGATION_LOADS, RETRIES};
use crate::retry_storm::{RetryStorm, history::History};
use kernel::{Recipe, Run, Time, UserAction, World, rng};
use lab_kit::guide::Go::{Do, Rest, Said};
use lab_kit::testing::{Driver, broken, times};

const LAB: Driver<RetryStorm> = Driver::NEW;

fn history(run: &Run) -> &History {
    &LAB.state(run).history.0
}

/// Whether the server has recovered after so many seconds of steady arrivals.
fn is_up(params: &str, seconds: u64) -> bool {
    let run = LAB.played(LAB.recipe(&format!("storm&arrivals=steady&{params}")), seconds);
    history(&run).recovery.is_some()
}

fn seconds_of(run: &Run, text: &str) -> Vec<f64> {
    times(run, text).into_iter().map(Time::as_secs_f64).collect()
}

#[test]
fn a_client_retries_at_each_time_out_or_after_its_back_off() {
    let script = [Do("pause"), Do("request"), Said("gives up")];
    let run = LAB.play("load=0&pause-at=0&pause=30000", &script);
    assert_eq!(seconds_of(&run, "is sent"), [0.0, 1.0, 2.0, 3.0]);
    let run = LAB.play("load=0&pause-at=0&pause=30000&cure=back-off", &script);
    assert_eq!(seconds_of(&run, "is sent"), [0.0, 2.0, 5.0, 10.0]);
}

#[test]
fn jitter_halves_the_mean_wait_unless_it_is_set_to_keep_it() {
    let bounds_ms = |mitigation, same_mean| {
        let model = RetryStorm { same_mean, ..study::system(30, 3, mitigation) };
        let (least, most) = model.backoff(2).expect("the clients back off").bounds();
        [least, most].map(|wait| wait.as_micros() / 1_000)
    };
    assert_eq!(bounds_ms(Mitigation::Backoff, true), [2_000, 2_000]);
    assert_eq!(bounds_ms(Mitigation::Jitter, false), [0, 2_000]);
    assert_eq!(bounds_ms(Mitigation::Jitter, true), [1_000, 3_000]);
}

#[test]
fn a_second_pause_extends_the_first_and_interrupted_work_starts_again() {
    let script = [("request", 5), ("pause", 100), ("pause", 900)];
    let run = LAB.scripted("load=0&pause-at=0&pause=200", &script);
    assert_eq!(seconds_of(&run, "is answered"), [0.315]);
}

#[test]
fn layers_multiply_tries_unless_deadlines_reach_the_inner_ones() {
    let tries = |scene| history(&LAB.play(scene, &[Rest])).sent;
    assert_eq!(tries("layers"), [3, 9, 27, 81, 243]);
    assert_eq!(tries("layers&layers=3&retries=3"), [4, 16, 64, 0, 0]);
    assert_eq!(tries("layers&cure=deadline"), [3; 5]);
}

#[test]
fn the_grid_follows_one_over_one_plus_retries() {
    for (load, retries) in LOADS.into_iter().flat_map(|load| RETRIES.map(|it| (load, it))) {
        let is_below = load * u64::from(retries + 1) < 100;
        assert_eq!(study::recovery(load, retries).is_some(), is_below, "{load} %, {retries}");
    }
}

#[test]
fn at_a_high_load_only_mitigations_that_leave_tries_out_end_the_storm() {
    for &mitigation in Mitigation::ALL {
        let ups =
            MITIGATION_LOADS.map(|load| study::mitigated(load, mitigation).recovery.is_some());
        assert_eq!(
            ups,
            [mitigation != Mitigation::None, mitigation >= Mitigation::Budget],
            "{mitigation:?}"
        );
    }
}

#[test]
fn back_off_survives_a_longer_pause_but_keeps_the_limit() {
    assert!(is_up("cure=back-off&pause=3500", 20) && !is_up("pause=3500", 20));
    assert!(!is_up("cure=back-off&pause=10000", 50));
    assert!(!is_up("cure=jitter&pause=10000", 50));
}

#[test]
fn with_equal_mean_waits_jitter_recovers_as_soon_as_plain_back_off() {
    let [plain, jitter] = [Mitigation::Backoff, Mitigation::Jitter].map(|mitigation| {
        study::mitigated(30, mitigation).recovery.expect("the server recovers").as_secs_f64()
    });
    assert!((plain - jitter).abs() < 0.2, "{plain} s and {jitter} s");
}

#[test]
fn a_budget_ends_storms_up_to_91_percent() {
    assert!(is_up("cure=budget&load=88&pause=1500", 40));
    assert!(!is_up("cure=budget&load=93&pause=1500", 40));
}

#[test]
fn deadlines_fail_fewer_requests_than_the_mitigations_that_recover_sooner() {
    let [deadline, short, breaker] =
        [Mitigation::Deadline, Mitigation::ShortQueue, Mitigation::Breaker]
            .map(|mitigation| study::mitigated(95, mitigation));
    assert_eq!((deadline.total.failed, deadline.recovery), (0, None));
    for other in [short, breaker] {
        assert!(other.total.failed > 200 && other.recovery.is_some());
    }
}

#[test]
fn a_failed_probe_keeps_the_breaker_open_and_the_queue_short() {
    let script = [("pause", 0), ("request", 3_500), ("request", 3_500), ("request", 500)];
    let run = LAB.scripted("load=0&pause-at=0&pause=6800&cure=breaker&failures=1", &script);
    let (opened, closed) = (times(&run, "breaker opens"), times(&run, "breaker closes"));
    assert_eq!((opened.len(), closed.len()), (2, 1));
    assert_eq!(history(&run).tripped, Some((opened[0], Some(closed[0]))));
    assert_eq!(history(&run).longest, 2);
}

#[test]
fn three_mistakes_bring_the_storm_back() {
    for params in [
        "cure=deadline&mistake=early-check",
        "cure=budget&mistake=budget-per-request",
        "cure=short-queue&mistake=long-queue",
    ] {
        assert!(!is_up(&format!("load=70&{params}"), 20), "{params}");
    }
}

#[test]
fn a_short_queue_refuses_a_burst_that_a_long_one_answers() {
    for (mitigation, failed) in [("none", 0), ("short-queue", 29)] {
        let scene = format!("load=0&pause-at=0&retries=0&cure={mitigation}");
        let mut script = vec![("request", 0); 80];
        script[79].1 = 2_000;
        assert_eq!(history(&LAB.scripted(&scene, &script)).total.failed, failed);
    }
}

#[test]
fn an_endless_storm_has_bounded_memory() {
    let run = LAB.played(LAB.recipe("storm&load=100&retries=5&arrivals=steady"), 40);
    let state = LAB.state(&run);
    assert!((LONG_QUEUE - 1..=LONG_QUEUE).contains(&state.server.waiting.len()));
    assert!(state.calls.len() <= 600 && history(&run).second(39).answered == 0);
}

#[test]
fn one_queue_has_the_latencies_of_its_formulas() {
    LAB.assert_formulas("one-queue", 2, 600);
}

/// The laws that a log breaks, by brute force and without the model's observer. It trusts that futile starts are
/// told, which [`is_all_waste_explained`] tests.
fn judge(model: &RetryStorm, log: &[(Time, Fact)]) -> Vec<&'static str> {
    let sent = |it: Attempt| {
        log.iter().position(|(_, fact)| matches!(fact, Fact::Sent { it: sent, .. } if *sent == it))
    };
    let is_futile = |(at, (_, fact)): (usize, &(Time, Fact))| {
        matches!(fact, Fact::Futile { it } if log[..at].iter().any(|(_, earlier)| {
            matches!(earlier, Fact::TimedOut { it: late, .. } if late.id.request == it.id.request)
        }))
    };
    let cost = |(_, fact): &(Time, Fact), layer| match fact {
        Fact::Sent { it, .. } if it.id.layer == layer => {
            if it.nth > 1 {
                10
            } else {
                -1
            }
        }
        _ => 0,
    };
    let overdraws = |layer| {
        (0..log.len()).any(|from| {
            let mut sum = 0;
            log[from..].iter().any(|told| {
                sum += cost(told, layer);
                sum > 10 * i32::from(model.reserve)
            })
        })
    };
    let count = |until: usize, what: Fact| log[..until].iter().filter(|it| it.1 == what).count();
    let is_late = |(at, (now, fact)): (usize, &(Time, Fact))| {
        let Fact::TimedOut { it, .. } = *fact else { return false };
        let from = sent(it).unwrap();
        let begun = log.partition_point(|told| told.0 <= log[from].0);
        model.is_last(it.id.layer)
            && now.since(log[from].0) >= model.timeout
            && count(at, Fact::Paused) == count(begun, Fact::Resumed)
    };
    let leaks = |(at, (then, fact)): (usize, &(Time, Fact))| {
        let open = log[at..].iter().take_while(|told| told.0.since(*then) < model.timeout * 2);
        matches!(fact, Fact::Opened { layer } if open.into_iter().any(|told| cost(told, *layer) != 0))
    };
    let all = || log.iter().enumerate();
    let verdicts = [
        (AWAITED, all().any(is_futile)),
        (BUDGETED, (0..model.layers).any(overdraws)),
        (IN_TIME, all().any(is_late)),
        (OPEN, all().any(leaks)),
    ];
    verdicts.into_iter().filter(|(law, is)| *is && concerns(model, law)).map(|it| it.0).collect()
}

#[test]
fn the_laws_agree_with_a_judge_of_the_log_and_only_mistakes_break_a_mitigation() {
    for seed in 0..160 {
        let below = |key, bound| (rng::keyed(seed, 0, key, 0) % bound) as i64;
        let (mitigation, mistake) = (seed as i64 % 8, below(0, 2) * (1 + below(1, 4)));
        let params = [
            ("cure", mitigation),
            ("mistake", mistake),
            ("load", 20 + below(2, 80)),
            ("layers", 1 + below(3, 2)),
            ("retries", below(4, 3)),
            ("arrivals", below(5, 3)),
        ];
        let mut run = LAB.run(Recipe { seed, ..LAB.turned("by-hand&cues=", &params) });
        let mut log = Vec::new();
        for step in 1..=100 {
            match below(10 + step, 40) {
                0 => run.take(UserAction::Say("pause".into())).unwrap(),
                1 => run.take(UserAction::Say("flush".into())).unwrap(),
                _ => _ = run.step(),
            }
            let frame = World::<RetryStorm>::frame(run.machine(), Time::ZERO).unwrap();
            let fresh = frame.recent.iter().filter(|told| told.step == step);
            log.extend(fresh.map(|told| (told.at, told.fact.clone())));
        }
        let model = LAB.look(&run, |model, _| model);
        assert_eq!(broken(&run), judge(model, &log), "seed {seed}");
        assert!(
            mistake > 0 || model.mitigation < Mitigation::Budget || broken(&run).is_empty(),
            "seed {seed}"
        );
        let (state, total) = (LAB.state(&run), history(&run).total);
        let open = state.calls.iter().filter(|call| call.parent.is_none()).count() as u32;
        assert_eq!(total.answered + total.failed + open, state.requests, "seed {seed}");
        assert!(is_all_waste_explained(model, &log), "seed {seed}");
    }
}

/// Whether each wasted try was told as futile at its start, or lost its client during the work.
fn is_all_waste_explained(model: &RetryStorm, log: &[(Time, Fact)]) -> bool {
    log.iter().enumerate().all(|(at, (now, fact))| {
        let Fact::Wasted { it } = *fact else { return true };
        let mut during = log[..at].iter().filter(|told| now.since(told.0) <= model.work);
        during.any(|(_, fact)| match *fact {
            Fact::Futile { it: started } => started == it,
            Fact::TimedOut { it: late, .. } => late.id.request == it.id.request,
            _ => false,
        })
    })
}

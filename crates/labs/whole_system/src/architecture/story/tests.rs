//! The sentences of the story and the presets are true of their runs.

use super::{STORY, secs};
use crate::architecture::components::Component;
use crate::architecture::gauges::{Gauges, Point};
use crate::architecture::params::{Architecture, Design, Fault};
use crate::architecture::properties::{BALANCER, CACHE, QUEUE};
use kernel::{Run, Span, Time, UserAction};
use lab_kit::guide::Stop;
use lab_kit::testing::{Driver, broken, times};

const LAB: Driver<Architecture> = Driver::NEW;

fn reach(stop: &Stop) -> Run {
    Stop::reach(LAB.entry(), &[*stop]).expect(stop.say).0
}

/// The run of a scene at its first step after so many seconds.
fn played<const SECS: u64>(scene: &str) -> Run {
    let mut run = LAB.entry().run(scene).expect(scene);
    while !secs::<SECS>(run.machine()) && run.step() {}
    run
}

fn design(stop: &Stop) -> Design {
    Design::read(&LAB.recipe(stop.scene().expect("each stop has a scene")).params)
}

fn gauges(run: &Run) -> &Gauges {
    &LAB.state(run).gauges.0
}

/// The share of the latest requests that failed, in percent.
fn failing(run: &Run) -> f64 {
    let reading = &gauges(run).reading;
    reading.share(reading.failed).expect("requests have ended")
}

/// The half seconds in which requests failed.
fn bad_windows(run: &Run) -> Vec<&Point> {
    gauges(run).history.iter().filter(|it| it.failed > 0).collect()
}

#[test]
fn each_stop_begins_healthy_under_the_load_that_broke_the_stop_before() {
    let mut users = 125_000;
    for stop in STORY {
        let design = design(stop);
        assert_eq!(design.users, users, "{}", stop.say);
        users *= u64::from(design.spike);
        // Without its spike and its fault, the design stays healthy.
        let calm = LAB.turned(stop.scene().unwrap(), &[("spike", 1), ("fault", 0)]);
        let run = LAB.played(calm, 20);
        let total = &gauges(&run).total;
        let (_, load) = total.bottleneck(&design).expect("a part works");
        assert!(total.failed == 0 && load < 0.85, "{}: {load}", stop.say);
        assert_eq!(gauges(&run).overloads.iter().sum::<u32>(), 0, "{}", stop.say);
    }
    assert_eq!(users, 32 * 125_000);
}

#[test]
fn twice_the_users_overload_the_component_that_the_stop_names() {
    let components = [
        Component::Server,
        Component::Database,
        Component::Server,
        Component::Server,
        Component::Database,
    ];
    for (stop, component) in STORY.iter().zip(components) {
        let (run, design) = (reach(stop), design(stop));
        let (busiest, load) = gauges(&run).reading.bottleneck(&design).expect("a part works");
        assert_eq!((design.spike, busiest), (2, component), "{}", stop.say);
        assert_eq!(gauges(&run).overloaded, Some(component), "{}", stop.say);
        assert!(load > 0.99 && failing(&run) > 3.0, "{}: {load}, {}", stop.say, failing(&run));
        assert!(stop.say.contains(component.name()), "{}", stop.say);
        let p99 = gauges(&run).reading.latencies.percentile(99).expect(stop.say);
        assert!(p99 > Span::millis(990), "an overload improves the p99 to {p99}: {}", stop.say);
    }
}

#[test]
fn the_figures_of_the_healthy_phase_are_kept() {
    for stop in STORY {
        let run = reach(stop);
        let healthy = &gauges(&run).phases[0];
        assert_eq!(healthy.share(healthy.answered), Some(100.0), "{}", stop.say);
    }
    let run = reach(&STORY[6]);
    let has_failed = gauges(&run).phases.iter().map(|it| it.failed_writes > 0);
    assert_eq!(Vec::from_iter(has_failed), [false, true]);
}

#[test]
fn the_causes_of_the_overloads_are_those_that_the_stops_name() {
    let cached = reach(&STORY[2]);
    let total = &gauges(&cached).total;
    let misses = total.visits[Component::Database as usize] - total.stored;
    let lookups = total.visits[Component::Cache as usize];
    assert!((misses as f64 / lookups as f64 - 0.1).abs() < 0.02, "{misses} of {lookups}");

    let without_jobs = LAB.played(LAB.turned(STORY[3].scene().unwrap(), &[("job", 0)]), 8);
    assert_eq!(gauges(&without_jobs).total.failed, 0);
    let total = &gauges(&without_jobs).total;
    assert!(
        total.visits[Component::Cache as usize] < total.reads / 5,
        "the CDN answers most reads"
    );

    let without_misses = LAB.played(LAB.turned(STORY[4].scene().unwrap(), &[("hits", 100)]), 8);
    assert_eq!(gauges(&without_misses).overloaded, Some(Component::Database));
}

#[test]
fn half_of_the_writes_fail_without_the_machine_of_one_shard() {
    let run = reach(&STORY[5]);
    let reading = &gauges(&run).reading;
    let stored = reading.stored as f64 / (reading.asked - reading.reads) as f64;
    assert!((stored - 0.5).abs() < 0.08, "{stored}");
}

#[test]
fn a_replica_takes_over_and_all_requests_are_answered() {
    let run = reach(&STORY[6]);
    let took = times(&run, "takes over")[0].since(times(&run, "dies")[0]);
    assert_eq!(took.as_micros() / 100_000, 45);
    assert_eq!((bad_windows(&run).len(), failing(&run)), (9, 0.0));
    assert!(broken(&run).is_empty());
}

#[test]
fn the_last_design_still_has_three_single_points_of_failure() {
    for (fault, law) in [(Fault::Cdn, CACHE), (Fault::Balancer, BALANCER), (Fault::Queue, QUEUE)] {
        let recipe = LAB.turned(STORY[6].scene().unwrap(), &[("fault", fault as i64)]);
        assert_eq!(broken(&LAB.played(recipe, 8)), [law]);
    }
}

#[test]
fn divided_servers_answer_more_slowly() {
    let p50 = |scene| gauges(&played::<5>(scene)).reading.latencies.percentile(50).expect(scene);
    assert!(p50("microservices") > p50("monolith"));
    assert!(p50("more-machines") > p50("larger-machine"));
}

#[test]
fn eight_servers_survive_a_death_and_one_does_not() {
    for (scene, share) in [("larger-machine", 100.0), ("more-machines", 0.0)] {
        let mut run = played::<5>(scene);
        run.take(UserAction::Say("kill server 1".into())).expect(scene);
        run.advance(Time::ZERO + Span::secs(12), u64::MAX);
        assert_eq!(failing(&run), share, "{scene}");
    }
}

#[test]
fn the_autoscaler_needs_two_steps_and_over_half_a_minute() {
    let run = played::<50>("autoscaling");
    assert_eq!((times(&run, "the autoscaler goes").len(), failing(&run)), (2, 0.0));
    assert!(bad_windows(&run).len() > 60);
}

#[test]
fn a_dead_cache_and_a_retry_storm_fail_all_requests() {
    for (run, component) in [
        (played::<20>("cache-dies"), Component::Database),
        (played::<15>("retry-storm"), Component::Server),
    ] {
        assert_eq!((gauges(&run).overloaded, failing(&run)), (Some(component), 100.0));
    }
    assert_eq!(failing(&LAB.played(LAB.recipe("retry-storm&cure=budget"), 25)), 0.0);
}

#[test]
fn the_cache_stays_empty_unless_a_rate_limit_protects_the_database() {
    let hits = |run: &Run| LAB.look(run, |design, state| state.hit_ratio(design)).unwrap();
    assert_eq!(hits(&played::<20>("cache-dies")), 0.0);
    let mut run = played::<20>("cache-refills");
    let ratios = [20, 27, 34].map(|seconds| {
        run.advance(Time::ZERO + Span::secs(seconds), u64::MAX);
        hits(&run)
    });
    let [first, second, third] = ratios;
    assert!(first > 0.2 && second > first && third > second && third - first < first, "{ratios:?}");
    assert_eq!(failing(&run), 0.0);
}

#[test]
fn with_a_spare_for_each_component_requests_fail_only_until_a_failover() {
    let run = played::<24>(
        "seed=1&fault=each&outage=4&balancers=2&servers=4&replicas=1&database-cores=8&queues=2&job=10&\
         replication=synchronous&failover=2&warm-up=fills",
    );
    assert_eq!(times(&run, "dies").len(), 5);
    assert!(broken(&run).is_empty());
    // A machine dies after 6 windows, and then after every 8. A standby needs 3, and a replica 7.
    let limit = |nth: u32| if (nth - 7) / 8 == 3 { 7 } else { 3 };
    assert!(bad_windows(&run).iter().all(|it| it.nth > 6 && (it.nth - 7) % 8 < limit(it.nth)));
}

//! A tuned system settles where a new run of its design does.

use super::{Applied, Fault, Live, Quantity};
use Quantity::*;

/// A case puts its settings in place of one of the words in capitals.
const SHOP: &str = "format = 1
parts.api = { kind = 'service', backlog = 10 API }
parts.db = { kind = 'store', cores = 16, work = '40ms' DB }
data.item = { keys = 20 }
endpoints.api.get = ['work 10ms', 'read item from db STEP']
flows.get = { to = 'api.get', rate = 100, arrivals = 'steady' FLOW }
";

/// Edits a running design in both directions.
#[track_caller]
fn assert_settles(text: &str, from: &str, to: &str, quantity: Quantity) {
    let blank = |text: String, word| text.replace(word, "");
    let texts = [from, to]
        .map(|it| ["API", "DB", "STEP", "FLOW"].into_iter().fold(text.replace(from, it), blank));
    let mut runs = texts.each_ref().map(|text| Live::new(text, 1).expect(text));
    let settled = |live: &mut Live| {
        live.play(7);
        live.mean(quantity, 5)
    };
    let fresh = runs.each_mut().map(settled);
    let difference = (fresh[0] - fresh[1]).abs();
    assert!(difference > 0.15 * fresh[0], "“{to}” has no effect: {fresh:?}");
    for (live, other) in runs.iter_mut().zip([1, 0]) {
        assert_eq!(live.edit(&texts[other]), Ok(Applied::Tuned), "{to}");
        let tuned = settled(live);
        assert!(
            (tuned - fresh[other]).abs() < 0.25 * difference,
            "“{to}”: {tuned} for {other} of {fresh:?}"
        );
    }
}

#[test]
fn sizes() {
    assert_settles(SHOP, "rate = 100", "rate = 20.5", Answers);
    assert_settles(SHOP, "API", ", machines = 40", Busy(0));
    assert_settles(SHOP, "API", ", autoscale = 5, min-machines = 3", Machines(0));
    assert_settles(SHOP, "API", ", threads = 2", Answers);
    assert_settles(SHOP, "API", ", pool = 1", Answers);
    assert_settles(SHOP, "API", ", cores = 16", Busy(0));
    assert_settles(SHOP, "cores = 16", "cores = 1", Answers);
    assert_settles(
        &SHOP.replace("API", ", pool = 9, lazy-pool = true"),
        "pool = 9",
        "pool = 1",
        Answers,
    );
    assert_settles(
        &SHOP.replace("API", ", threads = 2"),
        "backlog = 10",
        "backlog = 50",
        Waiting(None),
    );
}

#[test]
fn instances_in_regions_and_of_load_balancers() {
    let regions = SHOP.replace("API", ", region = 'each' API") + "run.regions = ['us', 'eu']";
    assert_settles(&regions, "API", ", machines = 3", Machines(0));
    let balanced = SHOP.replace("FLOW", ", via = 'lb'")
        + "parts.lb = { kind = 'load-balancer', work = '5ms', machines = 1 }";
    assert_settles(&balanced, "machines = 1", "machines = 4", Busy(2));
}

#[test]
fn timeouts_and_retries() {
    assert_settles(SHOP, "STEP", "timeout 20ms", Answers);
    assert_settles(SHOP, "STEP", "hedge 5ms", Calls(1));
    assert_settles(SHOP, "FLOW", ", timeout = '30ms'", Answers);
    assert_settles(SHOP, "API", ", database-timeout = '20ms'", Answers);
    assert_settles(
        &SHOP.replace("API", ", pool = 1 API"),
        "API",
        ", pool-timeout = '50ms'",
        Waiting(None),
    );
    let hasty = SHOP.replace("STEP", "timeout 20ms STEP");
    assert_settles(&hasty, "STEP", "retries 2", Calls(1));
    assert_settles(&hasty, "STEP", "breaker", Calls(1));
    assert_settles(&hasty, "STEP", "optional", Answers);
    assert_settles(&hasty, "FLOW", ", retries = 2", Tries);
    let retrying = hasty.replace("STEP", "retries 2 STEP");
    assert_settles(&retrying, "STEP", "backoff 300ms", Latency(0));
    assert_settles(&retrying, "STEP", "budget", Calls(1));
}

#[test]
fn work_and_limits() {
    assert_settles(SHOP, "work 10ms", "work 1ms exactly", Busy(0));
    assert_settles(SHOP, "'40ms'", "'5ms'", Latency(1));
    assert_settles(SHOP, "STEP", "takes 5ms", Latency(1));
    assert_settles(SHOP, "STEP", "chance 20%", Calls(1));
    assert_settles(SHOP, "DB", ", stalls = '40%'", Latency(1));
    assert_settles(SHOP, "DB", ", limit = 20", Answers);
    assert_settles(SHOP, "FLOW", ", limit = 20", Answers);
    assert_settles(&SHOP.replace("work 10ms", "limit 80/s"), "80/s", "7/h", Answers);
}

#[test]
fn caches_and_queues() {
    let cached = SHOP.replace("from db", "from hot else db") + "parts.hot = { kind = 'cache' }";
    assert_settles(&cached, "'cache'", "'cache', ttl = '100ms'", HitRatio(2));
    let queued = SHOP.replace("read item from db", "send worker.job via jobs")
        + "parts.jobs = { kind = 'queue', ordered = false, attempts = 4 }
parts.worker = { kind = 'service', retry-delay = '100ms' }
endpoints.worker.job = ['read item from db takes 5ms timeout 1ms']";
    assert_settles(&queued, "attempts = 4", "attempts = 1", Calls(3));
    assert_settles(&queued, "'100ms'", "'100ms', machines = 3", Machines(3));
}

#[test]
fn instances_start_up_and_drain() {
    let text = super::STORM.replace("'service'", "'service', start-up = '3s', machines = 1");
    let mut live = Live::new(&text, 1).unwrap();
    for (from, to, serving) in
        [("machines = 1", "machines = 9", [1.0, 9.0]), ("machines = 9", "machines = 2", [2.0, 2.0])]
    {
        live.replace(from, to);
        for count in serving {
            live.play(2);
            assert_eq!(live.mean(Machines(0), 1), count);
        }
    }
    assert_eq!(live.mean(Failures, 8), 0.0);
}

#[test]
fn a_second_instance_takes_over_from_a_dead_one() {
    let mut live = Live::new(super::STORM, 1).unwrap();
    live.inject("api", Fault::Kill);
    live.play(2);
    live.replace("'service'", "'service', machines = 2");
    live.play(3);
    assert_eq!(live.mean(Answered, 1), 1.0);
}

#[test]
fn a_new_timeout_frees_stuck_threads() {
    let text =
        super::STORM.replace("timeout 250ms retries 2", "optional").replace("reads = 'item',", "");
    let mut live = Live::new(&text, 1).unwrap();
    live.inject("db", Fault::Stall);
    live.play(3);
    live.replace("optional", "optional timeout 100ms");
    live.play(2);
    assert_eq!(live.mean(Answered, 1), 1.0);
}

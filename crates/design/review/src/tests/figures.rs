//! The figures and sentences of a report, against what one works out by hand.

use super::harness::{Subject, block_on, small};
use crate::report::Resource;
use crate::{capacity, price, wording};

fn subject(flow: &str, steps: &str, more: &str) -> Subject {
    Subject::new(&small(flow, steps, more))
}

/// The title and the explanation of the overload.
fn overload(subject: &Subject) -> String {
    let (design, symptom) = (&subject.design, subject.own_load.overload().unwrap());
    assert!(!design_sim::judge(&symptom.file(design).write()).unwrap().is_met);
    format!("{}. {}", wording::title(design, symptom), wording::why(design, symptom))
}

const QUOTA: &str = "parts.psp = { kind = 'outside', limit = 5 }\ndata.item = { keys = 1 }";

#[test]
fn the_capacity_agrees_with_littles_law() {
    let slow = "parts.psp = { kind = 'outside', work = '16s' }";
    let one_thread = "parts.api = { kind = 'service', cores = 1, threads = 1 }";
    for (flow, steps, more, resource, factor) in [
        ("rate = 2", "read item from psp", QUOTA, Resource::Quota, 2.5),
        ("rate = 5", "work 50ms", one_thread, Resource::Cpu, 4.0),
        (
            "rate = 1, timeout = '300s'",
            "read item from psp timeout 300s",
            slow,
            Resource::Threads,
            2.0,
        ),
    ] {
        let Subject { trials, baseline, own_load, .. } = &subject(flow, steps, more);
        let first = block_on(trials, capacity::measure(trials, baseline)).unwrap().first;
        assert!(own_load.overload().is_none(), "{steps}");
        assert!(
            first.resource == resource && (first.factor / factor - 1.0).abs() < 0.15,
            "{first:?}"
        );
    }
}

#[test]
fn errors_and_dead_letters_without_a_fault_are_findings() {
    let hasty = "parts.jobs = { kind = 'sqs', attempts = 1 }\nendpoints.worker.on = ['read item from psp timeout 1ms']";
    for (flow, steps, more, words) in [
        ("rate = 6", "read item from psp", QUOTA, "Calls to psp exceed its rate limit"),
        ("rate = 5", "read item from psp timeout 40ms", "", "main partly fails without any fault"),
        ("rate = 1", "send worker.on via jobs", hasty, "Jobs of jobs become dead letters"),
    ] {
        let text = overload(&subject(flow, steps, more));
        assert!(text.starts_with(words), "{text}");
    }
}

#[test]
fn pools_that_do_not_fit_leave_no_capacity() {
    let components = "parts.api = { kind = 'service', machines = 2, pool = 10 }\nparts.db = { kind = 'store', connections = 10 }";
    let pooled = subject("rate = 20", "read item from db", components);
    assert!(overload(&pooled).contains("the pools need 20 connections, and db accepts 10"));
    assert_eq!(block_on(&pooled.trials, capacity::measure(&pooled.trials, &pooled.baseline)), None);
}

#[test]
fn an_almost_idle_design_has_its_single_point() {
    let idle = subject("rate = 0.05", "work 1ms", "parts.api = { kind = 'service' }");
    assert_eq!(idle.labels(), ["single-point api"]);
}

#[test]
fn a_survived_fault_states_its_latency_lag_and_dead_letters() {
    let more = "parts.jobs = { kind = 'sqs', machines = 2, attempts = 2 }\nendpoints.worker.on = ['read item from psp timeout 1s']";
    let sender = subject("rate = 5", "send worker.on via jobs timeout 2s", more);
    let outcomes = sender.outcomes();
    let figure = |start: &str| {
        let mut all =
            outcomes.iter().filter_map(|outcome| wording::survived(&sender.baseline, outcome));
        all.find(|line| line.experiment.starts_with(start)).unwrap().figure
    };
    assert_eq!(figure("Today"), "");
    assert!(figure("jobs stalls").ends_with("p99 2 s"));
    let hung = figure("psp stalls");
    assert!(hung.starts_with("consumer lag") && hung.ends_with("dead letters"), "{hung}");
}

#[test]
fn what_a_rate_limit_usually_refuses_does_not_halve_an_outage() {
    let limited = subject("rate = 40", "limit 20/s, work 1ms", "parts.api = { kind = 'service' }");
    let symptom = limited.first(&|_| true).unwrap();
    assert_eq!(wording::harm(&symptom), "down for 12 s");
}

#[test]
fn a_price_has_the_latency_that_a_change_adds_and_no_noise() {
    let added = |rate: u32, replicas: u32, work: &str| {
        let [before, after] = [(0, "100ms"), (replicas, work)].map(|(replicas, work)| {
            Subject::new(&format!(
                "format = 1
                parts.api = {{ kind = 'service', stack = 'flask', instances = 2, threads = 8 }}
                parts.db = {{ kind = 'postgres', replicas = {replicas} }}
                parts.psp = {{ kind = 'outside', work = '{work}' }}
                data = {{ item = {{ keys = 1000 }}, charge = {{ keys = 'new' }} }}
                endpoints.api.show = ['work 5ms', 'read item from db']
                endpoints.api.pay = ['write charge to psp']
                flows.show = {{ to = 'api.show', rate = 20, reads = 'item' }}
                flows.pay = {{ to = 'api.pay', rate = {rate}, writes = 'charge' }}"
            ))
        });
        let Subject { trials, baseline, .. } = &before;
        block_on(trials, price::without_fault(trials, baseline, &after.baseline)).0
    };
    for rate in 1..=12 {
        assert_eq!(added(rate, 1, "100ms"), 0.0, "{rate} a second");
    }
    // The p99 of an exponential time is 4.6 times its mean.
    let slower = added(5, 0, "200ms");
    assert!((slower - 460.0).abs() < 60.0, "{slower}");
}

#[test]
fn a_second_without_a_response_is_a_gap_in_the_chart_of_a_p99() {
    let text = "format = 1
        components.api = { kind = 'service', threads = 1000 }
        components.db = { kind = 'database' }
        data.user = { keys = 100 }
        endpoints.api.go = ['read user from db']
        flows.go = { to = 'api.go', rate = 20, reads = 'user', p99 = '100ms' }
        run = { seconds = 10, faults = ['pause db at 3s for 3s'] }";
    let report = crate::review(text, crate::Scope::Findings).unwrap();
    let finding = report.each_finding().find(|it| it.key == "slo p99 go").unwrap();
    let crate::Playback::Run { series, .. } = &finding.playback else { panic!("it is a run") };
    assert!(series[1] > 0.0 && series[4].is_nan(), "{series:?}");
    assert_eq!(finding.playback, finding.playback.clone());
}

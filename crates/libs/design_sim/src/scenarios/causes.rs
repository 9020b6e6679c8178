//! A cause that is named is true: without it, the miss shrinks. `DESIGNS=2000` tries so many random designs.

use super::invariants::{chooser, seeds};
use super::{Played, assert_near, edited, file, play};
use crate::causes::{self, Root};
use crate::engine::{Engine, State};
use crate::gauges::bottleneck::Cause;
use crate::goals::Goal;

use crate::simulation::Simulation;
use design::{Design, Setting};
use kernel::{Machine, Nature, Run, Time, World};
use std::collections::BTreeMap;

/// Two services, a cache, a store and a provider, with one fault that may overload any of them.
fn random_design(seed: u64) -> String {
    let mut one = chooser(seed, 3);
    // Of two causes that each suffice, neither can be taken away alone. So a design that is too small gets no fault.
    let lack = one(&["", "", "", "", "", "", "", "", "cores", "threads", "keys"]);
    let cores = if lack == "keys" { "8" } else { one(&["1", "1", "2", "4"]) };
    let parts = format!(
        "api = {{ kind = 'service', machines = 2, cores = 1, threads = {} }}\n\
         back = {{ kind = 'service', machines = 2, cores = 1, threads = 8 }}\n\
         hot = {{ kind = 'cache', entries = {} }}\n\
         db = {{ kind = 'store', cores = {}, work = '{}' }}\n\
         bank = {{ kind = 'outside', work = '20ms' }}",
        if lack == "threads" { "1" } else { one(&["16", "300", "300"]) },
        one(&["900", "1000"]),
        cores,
        if cores == "4" { "5ms" } else { one(&["20ms", "30ms"]) },
    );
    let waits = ["", " timeout 300ms", " timeout 300ms retries 3"];
    let endpoints = format!(
        "api.go = ['work {}', 'read item from hot else db{}', 'call back.go{}', 'read quote from bank'{}]\nback.go = ['work {}']",
        one(&["1ms", "1ms", "12ms"]),
        one(&waits),
        one(&waits),
        if matches!(cores, "4" | "8") { ", 'write tally to db'" } else { "" },
        if lack == "cores" { "30ms" } else { one(&["2ms", "11ms", "13ms"]) },
    );
    let flow = format!(
        "rate = {}, timeout = '1s', retries = {}",
        one(&["80", "100", "120"]),
        one(&["0", "0", "3"])
    );
    let fault = one(&[
        "kill hot",
        "kill back",
        "slow back 20x",
        "slow db 20x",
        "slow bank 30x",
        "slow api 20x",
    ]);
    let run = format!(
        "seconds = 30\nfaults = ['{fault} at {}s for {}']",
        if lack.is_empty() { 3 } else { 99 },
        one(&["1s", "3s", "20s"])
    );
    file(
        &parts,
        "item = { keys = 1000 }\nquote = { keys = 9 }\ntally = { keys = 1 }",
        &endpoints,
        &flow,
        &run,
    )
}

/// The design without a cause. Only a fault of the named part goes, so a false name changes nothing.
fn without(model: &Simulation, root: Root) -> Design {
    let (plan, mut design) = (&model.plan, (*model.design).clone());
    let mut mend = |part: u8, is_slow: bool| {
        let part = &model.design.parts[usize::from(part)];
        design
            .run
            .faults
            .retain(|it| !(it.victim.includes(part) && it.effect.factor().is_some() == is_slow));
    };
    match root {
        Root::Slow(part) => mend(part, true),
        Root::FurtherOn(op) => mend(plan.op(op).part, true),
        Root::Dead(part) => mend(part, false),
        Root::ColdCache(op) => mend(plan.op(op).part, false),
        Root::Retries(_) => {
            design.endpoints[0]
                .stages
                .iter_mut()
                .flatten()
                .for_each(|step| step.options.retries = 0);
            design.flows[0].retries = 0;
        }
        // A store has no setting for its backlog. Few threads before it keep that short.
        Root::Backlog(_) => {
            for part in &mut design.parts[..2] {
                part.set(Setting::Backlog, 0);
                part.set(Setting::Threads, part.get(Setting::Threads).min(16));
            }
        }
        Root::Capacity(_, Cause::Lock { .. }) => design.data[2].keys = design::Keys::New,
        Root::Capacity(part, cause) => {
            let part = &mut design.parts[usize::from(part)];
            let setting = if cause == Cause::Threads { Setting::Threads } else { Setting::Cores };
            part.set(setting, 8 * part.get(setting));
        }
    }
    design
}

fn unanswered(played: &Played) -> f64 {
    1.0 - played.tally().all_flows().share().unwrap()
}

#[test]
fn the_miss_shrinks_without_its_cause() {
    let (mut kinds, mut untrue) = (BTreeMap::new(), Vec::new());
    for seed in seeds(100) {
        let played = play(&random_design(seed));
        let guilt =
            causes::explain(&played.model, &played.state, Goal::Answered).unwrap_or_default();
        let Some(root) = guilt.root.filter(|_| unanswered(&played) > 0.1) else { continue };
        *kinds.entry(format!("{root:?}").split('(').next().unwrap().to_owned()).or_insert(0) += 1;
        let [before, after] =
            [&played, &play(&without(&played.model, root).write())].map(unanswered);
        if after >= before {
            untrue.push(format!(
                "seed {seed}: {before:.2}, then {after:.2}. {}\n{}",
                guilt.why, played.model.text
            ));
        }
    }
    println!("{kinds:?}");
    assert!(untrue.is_empty(), "{} causes are untrue:\n{}", untrue.len(), untrue.join("\n"));
    assert_eq!(kinds.len(), 7, "each kind of cause is tried");
}

fn storm(seconds: u32) -> String {
    file(
        "api = { kind = 'service', threads = 300 }\ndb = { kind = 'store', cores = 1, work = '10ms' }",
        "row = { keys = 100_000 }",
        "api.go = ['write row to db timeout 200ms retries 10']",
        "rate = 30, writes = 'row'",
        &format!(
            "seconds = {seconds}\nfaults = ['slow db 10x at 20s for 3s']\ngoals = {{ answered = '20%' }}"
        ),
    )
}

#[test]
fn a_retry_storm_has_its_cause_however_long_the_run_is() {
    for seconds in [30, 60] {
        let why = play(&storm(seconds)).why(Goal::Answered);
        assert!(why.contains("retries multiplied") && why.contains("db became slow"), "{why}");
    }
}

#[test]
fn a_part_that_was_nearly_full_has_still_kept_up() {
    let parts = "api = { kind = 'service', threads = 1 }";
    let run = "seconds = 30\nfaults = ['slow api 10x at 20s for 2s']";
    let text = file(
        parts,
        "",
        "api.go = ['work 3333us exactly']",
        "rate = 280, timeout = '1s', retries = 1",
        run,
    );
    assert!(play(&text).why(Goal::Answered).contains("retries multiplied"));
}

#[test]
fn a_system_that_is_still_down_says_so_beside_its_ticks() {
    let down = crate::judge(&storm(30)).unwrap();
    assert!(down.is_met && down.outage.unwrap().contains("most of “go” has had no response"));
    assert_eq!(crate::judge(&edited(&storm(30), " retries 10", "")).unwrap().outage, None);
}

/// Jobs pile up behind a store that is dead for a while, or for ever.
fn backlog(fault: &str) -> String {
    file(
        "api = { kind = 'service', threads = 99 }\njobs = { kind = 'queue', partitions = 99 }\n\
         db = { kind = 'store', cores = 1, work = '10ms' }",
        "row = { keys = 1000 }",
        "api.go = ['send api.save via jobs']\napi.save = ['write row to db']",
        "rate = 90, writes = 'row'",
        &format!("seconds = 12\nfaults = [{fault}]"),
    )
}

#[test]
fn jobs_that_never_end_are_an_outage() {
    let outage = |played: Played| causes::outage(&played.model, &played.state);
    assert!(outage(play(&backlog("'kill db at 1s'"))).unwrap().starts_with("jobs have piled up"));
    assert_eq!(outage(play(&backlog(""))), None);
}

#[test]
fn an_overload_does_not_end_when_another_begins() {
    let model = Simulation::of_text(&backlog("'kill db at 1s for 5s'")).unwrap();
    let mut run = Run::new(World::new(model, 1, Nature::default()).fork(), Default::default());
    run.advance(Time::END, 600);
    let log = Vec::from_iter(run.log(99).into_iter().map(|line| line.text)).join("\n");
    assert!(log.contains("than jobs can") && log.contains("than db can"), "{log}");
    assert!(!log.contains("the overload of jobs ends"), "{log}");
}

#[test]
fn a_slowdown_ends_when_it_ends() {
    let text = file(
        "api = { kind = 'service' }",
        "",
        "api.go = ['work 1s exactly']",
        "rate = 0.5, arrivals = 'steady'",
        "seconds = 2\nnetwork = '0s'\nfaults = ['slow api 10x at 0s for 3s']",
    );
    // From 1 s to 3 s, a fifth of the work is done.
    assert_near(play(&text).mean_ms(), 2_800.0, 1.0);
    assert_near(play(&edited(&text, "3s']", "3s', 'slow api 2x at 3s']")).mean_ms(), 3_600.0, 1.0);
}

#[test]
fn a_service_holds_many_thousands_of_calls() {
    let parts = "api = { kind = 'service', threads = 100_000, backlog = 0 }\nweb = { kind = 'outside', work = '2s' }";
    let text =
        file(parts, "page = { keys = 1 }", "api.go = ['read page from web']", "rate = 10_000", "");
    let plan = Simulation::of_text(&text).unwrap().plan;
    let mut state = State::new(&plan, 1);
    (0..100).for_each(|_| Engine::simulate(&plan, &mut state));
    assert_near(state.system.machines[0].threads.serving.len() as f64, 20_000.0 * 0.632, 400.0);
}

//! What a solution may change of its task, and the shortcuts that fail.

use super::{design, edited};
use crate::simulation::Simulation;
use crate::verdict::{Judge, Verdict, task};
use design::edit::task::empty_board;

const TASK: &str = "format = 1
    parts.api.kind = 'service'
    parts.auth.kind = 'service'
    parts.db = { kind = 'store', connections = 50 }
    data.row.keys = 'new'
    endpoints.api.go = ['call auth.check', 'write row to db once']
    endpoints.auth.check = ['work 2ms']
    flows.go = { to = 'api.go', rate = 20, writes = 'row' }
    run.seconds = 1
    run.goals.lost = 0\n";

fn verdict(task: &str, solution: &str) -> Verdict {
    Judge::new(Simulation::of_text(solution).unwrap(), Some(&design(task))).finish()
}

#[track_caller]
fn assert_foul(task: &str, solution: &str, words: &str) {
    let foul = verdict(task, solution).foul.unwrap_or_default();
    assert!(foul.contains(words), "“{foul}”");
}

fn balanced(text: &str) -> String {
    edited(text, "rate", "via = 'lb', deadline = true, rate")
        + "parts.lb = { kind = 'nginx', limit = 500 }\n"
}

/// The task with its write in a job, after another step.
fn queued(task: &str, settings: &str, step: &str) -> String {
    edited(task, "write row to db once", "publish to jobs")
        + &format!("parts.jobs = {{ kind = 'sqs', subscribers = ['api.save']{settings} }}\n")
        + &format!("endpoints.api.save = ['{step}', 'write row to db once']\n")
}

#[test]
fn the_components_of_textbooks_are_allowed() {
    let outbox = edited(TASK, "once'", "once', 'send auth.check via events outbox'")
        + "parts.events.kind = 'kafka'";
    for solution in [
        balanced(TASK),
        edited(TASK, "'store'", "'postgres'"),
        queued(TASK, ", attempts = 5", "work 1ms"),
        outbox,
    ] {
        let verdict = verdict(TASK, &solution);
        assert!(verdict.is_met(), "{:?} {:?}", verdict.foul, verdict.why);
    }
}

#[test]
fn writes_may_not_stay_in_a_backlog_or_become_dead_letters() {
    assert_foul(TASK, &queued(TASK, "", "work 50s"), "still queued");
    assert_foul(TASK, &queued(TASK, ", attempts = 2", "limit 1/s"), "no dead letters");
    let lenient = format!("{TASK}run.goals.dead-letters = 99\n");
    assert!(verdict(&lenient, &queued(&lenient, ", attempts = 2", "limit 1/s")).is_met());
    let rare = format!("{TASK}run.faults = 'kill db at 9s'\n");
    assert!(
        verdict(&rare, &queued(&rare, ", attempts = 1", "work 1ms")).why[0].contains("dead letter")
    );
    assert!(verdict(&rare, &queued(&rare, ", attempts = 3", "work 1ms")).is_met());
}

#[test]
fn a_fallback_skips_no_work_and_dodges_no_fault() {
    let task = format!("{TASK}run.faults = 'hang auth at 500ms'\n");
    let calling = |step| {
        edited(&task, "call auth.check", step)
            + "parts.twin.kind = 'service'\nendpoints.twin = { check = ['work 2ms'], skip = [] }"
    };
    assert_foul(&task, &calling("call twin.skip else auth.check"), "as much work");
    assert_foul(&task, &calling("call auth.check else twin.skip timeout 1us"), "for a fallback");
    assert_foul(&task, &calling("call twin.check else auth.check"), "keep its job");
    assert!(verdict(&task, &calling("call auth.check else twin.check timeout 50ms")).is_met());
}

#[test]
fn limits_goals_and_load_balancers_stay() {
    assert_foul(TASK, &edited(TASK, ", connections = 50", ""), "50 connections");
    assert_foul(&edited(TASK, "rate", "answered = '99%', rate"), TASK, "the flow “go”");
    assert_foul(&balanced(TASK), TASK, "pass a load balancer");
    let task = design(&balanced(TASK));
    let board = empty_board(&task);
    assert!(board.validate().is_ok() && board.flows[0].via.is_some());
}

#[test]
fn a_component_may_spread_beyond_a_doomed_region_but_not_leave_it() {
    let task = format!("{TASK}run.regions = ['a', 'b']\nrun.faults = 'kill region a at 500ms'");
    let foul = |region| task::foul(&design(&edited(&task, "'store'", region)), &design(&task));
    assert!(foul("'store', region = 'b'").unwrap().contains("keep machines there"));
    assert_eq!(foul("'store', region = 'each'"), None);
}

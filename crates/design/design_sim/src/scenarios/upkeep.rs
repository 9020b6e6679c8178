//! Hangs, deploys, and the autoscaler’s replacements.

use super::{edited, file, play, under};

fn fleet(api: &str, step: &str) -> String {
    file(
        &format!("api = {{ kind = 'service', start-up = '2s', {api} }}\ndb.kind = 'store'"),
        "row.keys = 9",
        &format!("api.go = ['{step}']"),
        "rate = 20, arrivals = 'steady'",
        "seconds = 10",
    )
}

#[test]
fn only_a_timeout_frees_the_callers_of_a_component_that_has_hung() {
    let failed = |step, fault| play(&under(&fleet("threads = 10", step), fault)).failed();
    assert_eq!(failed("read row from db", "pause db at 1s for 1s"), 0);
    assert_eq!(failed("read row from db", "hang db at 1s for 1s"), 180);
    assert_eq!(failed("read row from db timeout 0.1s", "hang db at 1s for 1s"), 20);
}

#[test]
fn a_deploy_drains_each_machine_or_starts_its_successor_first() {
    let failed = |api, fault| play(&under(&fleet(api, "work 30ms"), fault)).failed();
    assert_eq!(failed("machines = 4", "deploy api at 1s"), 0);
    assert!(failed("machines = 3", "kill api at 1s for 2s") > 0);
    assert_eq!(failed("machines = 1", "deploy api at 1s"), 0);
}

#[test]
fn a_deploy_of_four_instances_takes_capacity_away() {
    let text = fleet("machines = 4, cores = 1, balance = 'round-robin'", "work 180ms exactly");
    assert!(
        play(&text).mean_ms() < 200.0 && play(&under(&text, "deploy api at 1s")).mean_ms() > 400.0
    );
}

#[test]
fn an_autoscaler_replaces_a_dead_machine_after_its_start_up() {
    let failed = |api| play(&under(&fleet(api, "work 1ms"), "kill api at 1s")).failed();
    assert_eq!(["machines = 1", "autoscale = 5"].map(failed), [180, 60]);
}

#[test]
fn an_autoscaler_keeps_its_least_size_even_when_idle() {
    let running = |api, seconds| {
        let text = edited(
            &edited(&fleet(api, "work 1ms"), "seconds = 10", seconds),
            "rate = 20",
            "rate = 1",
        );
        play(&text).state.system.machines[..5].iter().filter(|machine| machine.runs()).count()
    };
    assert_eq!(running("autoscale = 5, machines = 4", "seconds = 400"), 1);
    assert_eq!(running("autoscale = 5, machines = 4, min-machines = 3", "seconds = 400"), 3);
    assert_eq!(running("autoscale = 5, min-machines = 3", "seconds = 1"), 3);
}

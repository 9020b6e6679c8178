//! A dead replica, a frozen instance and a locked table.

use super::{assert_near, edited, file, play, under};

fn shop(api: &str, store: &str) -> String {
    file(
        &format!(
            "api = {{ kind = 'service', machines = 2, {api} }}\ndb = {{ kind = 'store', {store} }}"
        ),
        "order.keys = 'new'\nitem.keys = 100",
        "api.go = ['write order to db']\napi.show = ['read item from db']",
        "rate = 10, arrivals = 'steady', timeout = '1s'",
        "seconds = 60",
    )
}

#[test]
fn writes_wait_for_a_dead_synchronous_replica_until_it_is_out_or_back() {
    for (store, failed) in [
        ("replicas = 1", 0),
        ("replicas = 2, sync = 'quorum'", 0),
        ("replicas = 1, sync = true", 40),
        ("replicas = 2, sync = true", 40),
        ("replicas = 1, sync = true, failover = '1h'", 190),
    ] {
        assert_near(
            play(&under(&shop("pool = 0", store), "kill replica db at 5s for 20s")).failed() as f64,
            failed.into(),
            1.0,
        );
    }
}

#[test]
fn a_frozen_instance_keeps_its_share_until_a_health_check_takes_it_out() {
    let failed = |api| play(&under(&shop(api, "cores = 4"), "pause one api at 0s")).failed() as f64;
    assert_near(failed("pool = 0"), 300.0, 40.0);
    assert_near(failed("probe = 'api.show'"), 130.0, 50.0);
    assert!(failed("balance = 'least-connections'") < 5.0);
}

#[test]
fn a_locked_table_takes_the_pool_unless_a_timeout_cancels_its_calls() {
    let text = edited(
        &shop("pool = 5", "cores = 4"),
        "[flows]",
        "[flows]\nshow = { to = 'api.show', rate = 10, timeout = '1s' }",
    );
    let reads = |text: &str| {
        play(&under(text, "lock order at 0s for 30s")).tally().flows[0].share().unwrap()
    };
    assert_near(reads(&text), 0.52, 0.06);
    assert_near(reads(&edited(&text, "order to db", "order to db timeout 200ms")), 1.0, 0.0);
}

//! Dual writes, and the transactional outbox.

use super::{assert_near, assert_proved, edited, file, play, refuted, under};

fn orders(steps: &str) -> String {
    file(
        "api.kind = 'service'\nback.kind = 'service'\ndb.kind = 'store'\nindex.kind = 'store'\n\
         events = { kind = 'kafka', subscribers = ['back.on'] }",
        "order.keys = 'new'\ndoc.keys = 'new'",
        &format!("api.go = [{steps}]\nback.on = ['write doc to index once']"),
        "rate = 50, arrivals = 'steady', writes = ['order', 'doc']",
        "seconds = 3\ngoals = { partial = 0, lost = 0, duplicates = 0 }",
    )
}

const DUAL: &str = "'write order to db', 'send back.on via events'";
const OUTBOX: &str = "'write order to db', 'send back.on via events outbox'";

#[test]
fn a_dual_write_loses_the_events_that_an_outbox_keeps() {
    let outage = "kill events at 1s for 1s";
    assert_near(play(&under(&orders(DUAL), outage)).anomalies().partial.into(), 50.0, 1.0);
    assert_eq!(refuted(&under(&orders(DUAL), "kill api at 99s")), ["partial"]);
    assert_eq!(play(&under(&orders(OUTBOX), outage)).failed(), 0);
    for steps in [OUTBOX, "['write order to db', 'publish to events outbox']"] {
        assert_proved(&under(
            &orders(steps),
            "kill events at 1s for 1s; kill db at 1.5s for 1s; kill api at 2.8s",
        ));
    }
}

#[test]
fn an_outbox_delays_repeats_and_loads_its_database() {
    let (direct, relayed) = (play(&orders(DUAL)), play(&orders(OUTBOX)));
    assert!(direct.lag_at("back") < 0.05 && relayed.lag_at("back") > 0.1);
    assert!(relayed.calls_at("db").time > direct.calls_at("db").time * 3 / 2);
    assert_eq!(refuted(&edited(&orders(OUTBOX), " once", "")), ["duplicates"]);
}

#[test]
fn a_second_write_of_a_record_commits_its_own_messages() {
    assert_proved(&orders(
        "'write order to db once', 'write order to db once', 'publish to events outbox'",
    ));
}

#[test]
fn a_message_that_never_leaves_is_late_and_not_lost() {
    let played = play(&under(&orders(OUTBOX), "kill events at 1s"));
    assert_eq!((played.harm().lost, played.anomalies().partial), (0, 0));
    assert_near(played.anomalies().unfinished_jobs.into(), 100.0, 6.0);
}

//! Writes that commit together.

use super::{assert_near, assert_proved, edited, file, play, refuted, under};
use design::Design;

fn orders(store: &str) -> String {
    file(
        &format!("api = {{ kind = 'service', machines = 2 }}\ndb = {{ kind = 'store', {store} }}"),
        "order.keys = 'new'\nline.keys = 'new'",
        "api.go = ['write order to db', 'write line to db atomic']",
        "rate = 100, writes = ['order', 'line']",
        "seconds = 3\ngoals = { partial = 0 }",
    )
}

#[test]
fn no_crash_and_no_failover_splits_a_transaction() {
    for store in ["replicas = 0", "replicas = 1, failover = '0.1s'", "replicas = 1, sync = true"] {
        assert_proved(&under(&orders(store), "kill api at 1s; kill db at 2s"));
        assert_eq!(
            refuted(&under(&edited(&orders(store), " atomic", ""), "kill api at 9s")),
            ["partial"]
        );
    }
}

#[test]
fn one_idempotency_key_covers_the_retry_of_all_writes() {
    let retried = edited(
        &edited(&orders("cores = 4"), "atomic", "atomic timeout 1s retries 1"),
        "partial",
        "duplicates",
    );
    assert_eq!(refuted(&retried), ["duplicates"]);
    assert_proved(&edited(&retried, "order to db", "order to db once"));
}

#[test]
fn a_key_that_is_taken_stops_the_write_before_it() {
    let seats =
        edited(&orders("cores = 4"), "line.keys = 'new'", "line = { keys = 5, unique = true }");
    assert_proved(&edited(&seats, "atomic", "atomic if-free"));
    assert!(play(&edited(&seats, "atomic", "if-free")).anomalies().partial > 0);
}

#[test]
fn a_hot_row_is_locked_for_the_whole_transaction() {
    let text = edited(
        &edited(&orders("cores = 8"), "line.keys = 'new'", "line.keys = 1"),
        "order to db",
        "order to db takes 15ms",
    );
    assert_near(play(&edited(&text, " atomic", "")).mean_ms(), 18.0, 3.0);
    assert!(play(&text).mean_ms() > 500.0);
}

#[test]
fn a_transaction_stays_in_one_database() {
    let text = edited(
        &edited(&orders("cores = 4"), "line to db", "line to other"),
        "[data]",
        "other.kind = 'store'\n[data]",
    );
    assert!(Design::read(&text).unwrap_err().message.contains("the same database"));
}

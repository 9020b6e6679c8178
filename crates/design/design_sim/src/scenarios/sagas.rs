//! Partial writes, and compensation.

use super::{assert_near, assert_proved, edited, file, play, refuted, under};
use crate::system::call::Outcome;

const CHARGE: &str = "'write charge to psp once compensate timeout 1s'";
const RESERVE: &str = "'write item to stock if-free compensate'";

/// A shop with 10 items, and 40 buyers.
fn checkout(endpoints: &str) -> String {
    file(
        "api.kind = 'service'\nback.kind = 'service'\nstock.kind = 'store'\njobs.kind = 'sqs'\n\
         holds.kind = 'redis'\npsp = { kind = 'outside', work = '50ms' }",
        "item = { keys = 10, unique = true }\ncharge.keys = 'new'",
        endpoints,
        "rate = 20, arrivals = 'steady', writes = ['item', 'charge']",
        "seconds = 2\ngoals = { partial = 0, lost = 0, duplicates = 0 }",
    )
}

fn saga() -> String {
    checkout(&format!("api.go = [{CHARGE}, {RESERVE}]"))
}

#[test]
fn a_buyer_without_an_item_is_refunded_only_by_a_compensation() {
    let careless = edited(&saga(), " compensate", "");
    assert_near(play(&careless).anomalies().partial.into(), 30.0, 1.0);
    assert_eq!(refuted(&edited(&careless, "rate = 20", "rate = 0.5")), ["partial"]);
    assert_proved(&edited(&saga(), "if-free compensate", "if-free"));
    assert_proved(&checkout(&format!("api.go = [{RESERVE}, {CHARGE}]")));
}

#[test]
fn nobody_compensates_for_a_machine_that_has_died() {
    let slow = checkout(&format!("api.go = [{CHARGE}, 'work 100ms exactly', {RESERVE}]"));
    assert!(play(&under(&slow, "kill api at 1s")).anomalies().partial > 0);
    assert_eq!(refuted(&under(&saga(), "kill api at 99s")), ["partial"]);
}

#[test]
fn a_redelivered_job_carries_its_saga_on() {
    for (first, second) in [(CHARGE, RESERVE), (RESERVE, CHARGE)] {
        let text = checkout(&format!(
            "api.go = ['send back.buy via jobs']\nback.buy = [{first}, {second}]"
        ));
        assert_proved(&under(&text, "kill back at 0.3s for 1s"));
    }
}

#[test]
fn a_caller_compensates_for_another_service_also_after_a_timeout() {
    assert_proved(&checkout(&format!(
        "api.go = ['call back.pay timeout 80ms', {RESERVE}]\nback.pay = ['work 40ms', {CHARGE}]"
    )));
}

#[test]
fn a_job_compensates_for_the_endpoint_that_has_sent_it() {
    assert_proved(&checkout(&format!(
        "api.go = [{CHARGE}, 'send back.reserve via jobs']\nback.reserve = [{RESERVE}]"
    )));
}

#[test]
fn a_compensation_is_resent_until_it_is_answered() {
    assert_proved(&under(&saga(), "hang psp at 1s for 15s; kill stock at 0.2s for 0.5s"));
    assert!(play(&under(&saga(), "hang psp at 1.03s")).anomalies().partial > 0);
}

#[test]
fn a_late_compensation_spares_the_writes_of_a_retry() {
    let text = edited(
        &saga(),
        "rate = 20",
        "rate = 200, timeout = '60ms', retries = 9, backoff = '0s', deadline = true",
    );
    let played = play(&edited(&text, "keys = 10,", "keys = 100_000,"));
    assert!(played.calls_at("api").retries > 50);
    assert_eq!((played.harm().lost, played.anomalies().partial), (0, 0));
}

#[test]
fn a_compensation_releases_a_hold_in_a_cache() {
    let text = checkout(&format!(
        "api.go = ['write item to holds if-free compensate', {RESERVE}, {CHARGE}]"
    ));
    let sold =
        |text: &str| play(&under(text, "kill stock at 0s for 1s")).share(Outcome::Done) * 40.0;
    assert!(sold(&text) >= 7.0);
    assert!(sold(&edited(&text, "holds if-free compensate", "holds if-free")) <= 3.0);
}

#[test]
fn an_endpoint_that_fails_leaves_the_writes_of_its_job_alone() {
    assert_proved(&checkout(&format!(
        "api.go = ['send back.buy via jobs timeout 1s']\nback.buy = [{CHARGE}, {RESERVE}]"
    )));
}

#[test]
fn a_dead_letter_without_a_promised_write_undoes_nothing() {
    let text = checkout(&format!(
        "api.go = [{CHARGE}, 'send back.tell via jobs']\nback.tell = ['drop item from holds']"
    ));
    let played =
        play(&under(&edited(&text, "'sqs'", "'sqs'\njobs.attempts = 1"), "kill holds at 0s"));
    assert_eq!((played.anomalies().dead_letters, played.calls_at("psp").sent), (40, 40));
}

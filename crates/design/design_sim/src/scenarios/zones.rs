//! Quorums, regions that die, and clients who go to any region.

use super::{assert_near, assert_proved, edited, file, play, refuted, under};

fn zones(region: &str) -> String {
    file(
        "api = { kind = 'service', region = 'each' }\nlb.kind = 'nginx'\njobs.kind = 'sqs'\n\
         db = { kind = 'store', region = 'each', sync = 'quorum', failover = '2s' }",
        "row.keys = 1000",
        "api.go = ['write row to db timeout 0.5s']",
        &format!("rate = 20, arrivals = 'steady', writes = 'row', region = {region}"),
        "seconds = 10\nregions = ['a', 'b', 'c']\ndistance = '1ms'\ngoals = { lost = 0 }",
    )
}

#[test]
fn a_majority_keeps_or_elects_its_primary() {
    let text = under(&zones("'b'"), "partition c at 1s");
    assert_eq!((play(&text).failed(), play(&edited(&text, "'quorum'", "true")).failed()), (0, 180));
    for fault in ["partition a at 1s", "kill region a at 1s"] {
        assert_eq!(play(&under(&zones("'b'"), fault)).failed(), 40);
        assert_proved(&under(&zones("'b'"), fault));
    }
    assert_eq!(
        refuted(&under(&edited(&zones("'b'"), "'quorum'", "false"), "kill region a at 99s")),
        ["lost"]
    );
}

#[test]
fn a_minority_cannot_write() {
    assert_eq!(play(&under(&zones("'a'"), "partition a at 1s")).failed(), 180);
    assert_eq!(
        play(&under(&zones("'a'"), "kill region b at 1s; kill region c at 2s for 3s")).failed(),
        60
    );
}

#[test]
fn clients_leave_a_dead_region_after_its_health_check() {
    let failed = |region| play(&under(&zones(region), "kill region c at 1s")).failed();
    assert_eq!(failed("'c'"), 180);
    assert!((1..20).contains(&failed("'any'")) && (1..20).contains(&failed("'any', via = 'lb'")));
}

#[test]
fn a_load_balancer_in_one_region_uses_all_and_dies_with_its_own() {
    let text = zones("'any', via = 'lb'");
    assert_near(play(&text).calls_at("api").far as f64, 133.0, 20.0);
    assert_eq!(play(&under(&text, "kill region a at 1s")).failed(), 180);
}

#[test]
fn the_workers_of_all_regions_take_jobs() {
    let text = edited(
        &zones("'a'"),
        "api.go = [",
        "api.go = ['send api.save via jobs']\napi.save = ['work 0.4s exactly', ",
    );
    let played = play(&text);
    // Each of the 200 jobs writes, and the write reaches all three copies.
    assert_eq!((played.calls_at("db").ended, played.failed()), (3 * 200, 0));
    assert!(played.lag_at("api") < 0.5);
}

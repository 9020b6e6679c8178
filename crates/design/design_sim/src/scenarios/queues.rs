//! Topics, work queues, dead letters, and jobs that wait.

use super::{assert_near, assert_proved, edited, file, play, refuted, under};

fn topic() -> String {
    file(
        "api.kind = 'service'\nmail.kind = 'service'\nindex.kind = 'service'\ndb.kind = 'store'\n\
         events = { kind = 'kafka', subscribers = ['mail.on', 'index.on'] }",
        "letter.keys = 'new'\ndoc.keys = 'new'",
        "api.go = ['publish to events']\nmail.on = ['write letter to db once']\nindex.on = ['write doc to db once']",
        "rate = 20, arrivals = 'steady', writes = ['letter', 'doc']",
        "seconds = 3\ngoals = { lost = 0, partial = 0, duplicates = 0 }",
    )
}

/// A design that queues 60 jobs.
fn jobs(queue: &str, steps: &str) -> String {
    file(
        &format!(
            "api.kind = 'service'\nback = {{ kind = 'service' }}\ndb.kind = 'store'\njobs = {{ kind = {queue} }}"
        ),
        "row.keys = 1",
        &format!("api.go = ['send back.save via jobs']\nback.save = [{steps}]"),
        "rate = 20, arrivals = 'steady', writes = 'row'",
        "seconds = 3\ngoals = { lost = 0, lost-updates = 0 }",
    )
}

const SAVE: &str = "'write row to db'";

#[test]
fn each_subscriber_gets_each_message_at_its_own_pace() {
    for kind in ["kafka", "sqs"] {
        let text = under(&edited(&topic(), "kafka", kind), "kill mail at 1s for 5s");
        let played = play(&text);
        assert!(played.lag_at("mail") > 4.0 && played.lag_at("index") < 0.1);
        assert_proved(&text);
    }
    assert_eq!(play(&edited(&topic(), "'mail.on', ", "")).harm().lost, 60);
}

#[test]
fn a_subscriber_may_get_a_message_twice() {
    assert_eq!(refuted(&under(&edited(&topic(), " once", ""), "kill mail at 99s")), ["duplicates"]);
}

#[test]
fn a_poison_job_blocks_its_partition_and_no_work_queue() {
    let poison = "api.bad = ['send back.bad via jobs']\nback.bad = ['read row from db takes 1ms timeout 1us']\n\
                  [flows]\nbad = { to = 'api.bad', rate = 0.4, arrivals = 'steady' }";
    let left =
        |queue| play(&edited(&jobs(queue, SAVE), "[flows]", poison)).anomalies().unfinished_jobs;
    assert_eq!(
        ["'kafka'", "'queue', ordered = false", "'kafka', attempts = 3"].map(left),
        [36, 1, 0]
    );
}

#[test]
fn a_work_queue_lets_the_jobs_of_one_key_race() {
    let update = "'read row from db', 'write row to db'";
    assert_proved(&jobs("'kafka'", update));
    assert_eq!(refuted(&jobs("'rabbitmq'", update)), ["lost-updates"]);
}

#[test]
fn an_outage_makes_dead_letters_unless_the_backoff_outlasts_it() {
    let outage = |queue| under(&jobs(queue, SAVE), "kill db at 0s for 8s");
    let played = play(&outage("'sqs', attempts = 5"));
    assert_eq!((played.anomalies().dead_letters, played.calls_at("db").sent), (60, 300));
    assert_eq!(
        play(&outage("'sqs', attempts = 5, backoff = '10s to 60s'")).anomalies().dead_letters,
        0
    );
}

#[test]
fn a_dead_letter_is_neither_lost_nor_partial() {
    let text = under(&edited(&topic(), "'kafka'", "'kafka', attempts = 1"), "kill db at 1s for 1s");
    assert!(play(&text).anomalies().dead_letters >= 40);
    assert_proved(&text);
}

#[test]
fn a_dead_consumer_uses_up_no_attempts() {
    for queue in ["'kafka', attempts = 2", "'sqs', attempts = 2"] {
        assert_eq!(
            play(&under(&jobs(queue, SAVE), "kill back at 1s for 9s")).anomalies(),
            Default::default()
        );
    }
}

#[test]
fn a_run_waits_for_jobs_as_long_as_their_lag_allows() {
    let backlog = jobs("'kafka'", "'work 1s exactly', 'write row to db'");
    let cut_short = play(&backlog);
    assert_eq!((cut_short.harm().lost, cut_short.anomalies().unfinished_jobs), (0, 28));
    let patient = edited(&backlog, "lost = 0, lost-updates = 0", "lag = '2min'");
    assert_near(play(&patient).lag_at("back"), 57.0, 0.5);
    assert!(crate::judge(&patient).unwrap().is_met);
    assert!(!crate::judge(&under(&patient, "kill back at 1s")).unwrap().is_met);
}

#[test]
fn a_run_outlasts_a_long_outage_and_gives_up_on_an_endless_one() {
    let text = edited(&jobs("'sqs'", SAVE), "lost = 0, lost-updates = 0", "lag = '1h'");
    assert_eq!(play(&under(&text, "kill db at 0s for 400s")).anomalies().unfinished_jobs, 0);
    let endless = play(&under(&text, "kill db at 0s"));
    assert!(endless.anomalies().unfinished_jobs == 60 && endless.lag_at("back") < 400.0);
}

#[test]
fn a_worker_passes_its_health_check_also_after_the_last_request() {
    let text = edited(&jobs("'sqs'", SAVE), "back = {", "back = { probe = 'back.ping',");
    let text = edited(&text, "[flows]", "back.ping = []\n[flows]");
    assert_eq!(play(&under(&text, "kill back at 1s for 5s")).anomalies().unfinished_jobs, 0);
}

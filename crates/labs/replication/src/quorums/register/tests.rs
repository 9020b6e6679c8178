//! The sentences after puts, gets and faults.

use crate::quorums::ReplicatedStore;
use crate::quorums::properties::{FRESH, READABLE};
use lab_kit::play::history;
use lab_kit::presses::{pressed, sentence};
use lab_kit::testing::entry;

#[track_caller]
fn says(params: &str, actions: &[&str], words: &str) {
    let text = sentence::<ReplicatedStore>(&["put-get", params].concat(), actions);
    assert!(text.contains(words), "{text}");
}

#[test]
fn a_get_finds_a_put_where_their_quorums_overlap() {
    says("", &["put 42"], "x = 42 is acknowledged: s1 and s2 stored it");
    says("", &["put 42", "get"], "x = 42 from s2 and s3. Because R + W > N");
    says("", &["get"], "no value of x");
}

#[test]
fn a_missed_put_is_read_only_if_the_quorums_overlap() {
    let actions = ["put 5", "miss 6"];
    says("", &actions, "returned x = 6, although s3 missed that put. The quorums overlap at s2");
    says("&repair=on-read", &actions, "Read repair");
    says("&r=1", &actions, "Stale read: the get returned x = 5, not x = 6");
    says("&w=1", &actions, "Stale read");
    says("&w=1&r=3", &actions, "overlap at s1");
}

#[test]
fn a_request_fails_without_its_quorum() {
    says("", &["crash 1", "put 5"], "s2 and s3 stored it");
    says("", &["crash 1", "crash 2", "put 5"], "is refused");
    says("&w=3", &["miss 5"], "timed out");
    says("&w=3", &["miss 5", "get"], "A failed write is not undone");
}

#[test]
fn a_full_run_says_so() {
    says("", &["put 1"; 25], "was not sent: a run has room for 24 puts. Press “Start again”");
}

#[test]
fn the_log_has_the_values_of_the_user() {
    let (run, _) = pressed(entry::<ReplicatedStore>(), "put-get&r=1", &["put 42", "miss 6"]);
    let log = Vec::from_iter(run.log(100).into_iter().map(|line| line.text)).join("\n");
    assert!(log.contains("s1 stored x = 42") && log.contains("“x = 6” from the client"), "{log}");
    assert!(!log.contains("CAR") && !log.contains("version"), "{log}");
}

#[test]
fn the_fault_hits_one_replica_whatever_the_quorums() {
    let actions = ["put 5", "break"];
    says("&w=1&r=1", &actions, "took its answer from s3, which had missed that put");
    says("&w=1&r=2", &actions, "had not waited for s2, but the value reached s2 in time");
    says("&w=2&r=2", &actions, "although s3 missed that put");
    says("&w=3&r=1", &actions, "needs W = 3 acknowledgements, and 2 came");
}

#[test]
fn the_worst_miss_is_stale_exactly_where_quorums_need_not_overlap() {
    let entry = entry::<ReplicatedStore>();
    let (run, _) = pressed(entry, "put-get", &["put 42", "get", "miss 43"]);
    let presses = history::presses(entry, &*run.machine_at(0), &run.recipe().inputs);
    for n in 2..=5 {
        for (w, r) in (1..=n).flat_map(|w| (1..=n).map(move |r| (w, r))) {
            let scene = format!("put-get&n={n}&w={w}&r={r}");
            let mut run = entry.run(&scene).unwrap();
            assert!(history::replay(entry, &mut run, &presses).left_out.is_empty(), "{scene}");
            entry.play.finish(entry, &mut run);
            let text = (entry.play.outcome)(run.machine()).unwrap().text;
            assert!(text.contains("x = 43"), "{scene}: {text}");
            assert_eq!(text.starts_with("Stale"), r + w <= n, "{scene}: {text}");
        }
    }
}

#[test]
fn a_run_by_hand_has_figures_and_warnings() {
    let entry = entry::<ReplicatedStore>();
    let (run, _) = pressed(entry, "put-get&r=1", &["put 5", "miss 6"]);
    assert!(run.machine().figures().iter().any(|it| it.key == "stale" && it.value == Some(1.0)));
    let (run, _) = pressed(entry, "put-get&r=1", &["crash 3", "put 5", "restart 3"]);
    assert!(entry.warning(run.machine(), FRESH).unwrap().contains("x = 5 has not reached s3"));
    let (run, _) = pressed(entry, "put-get", &["crash 1", "crash 2"]);
    assert!(entry.warning(run.machine(), READABLE).unwrap().starts_with("No read quorum"));
}

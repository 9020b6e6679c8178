//! The sentences after writes and faults.

use crate::raft_election::Failover;

fn said(scene: &str, presses: &[&str]) -> String {
    lab_kit::presses::sentence::<Failover>(scene, presses)
}

#[test]
fn a_committed_write_survives_the_crash_that_cuts_another_short() {
    let text = said("by-hand", &["write:x=7", "break"]);
    assert!(text.starts_with("Server s1 crashed, and s"), "{text}");
    let end =
        "“x=7” survived: a majority has it. “y=1” was never acknowledged, and only s1 has it.";
    assert!(text.ends_with(end), "{text}");
}

#[test]
fn the_next_write_repairs_the_log_of_the_old_leader() {
    let text = said("by-hand", &["break", "revive 1"]);
    assert!(text.ends_with("lacks “y=1”, so your next write will replace that entry."), "{text}");
    let text = said("by-hand", &["break", "revive 1", "write:x=7"]);
    assert!(text.ends_with("s1 discarded “y=1”, which was never acknowledged."), "{text}");
}

#[test]
fn an_early_acknowledgement_loses_the_write() {
    assert!(said("by-hand&mistake=early-ack", &["break"]).starts_with("Your write “y=1” is lost."));
}

#[test]
fn without_a_majority_a_write_fails() {
    assert_eq!(
        said("by-hand", &["break", "break", "write:x=7"]),
        "Your write “x=7” failed, because it found no leader. Raft needs a majority, 2 of 3 servers, but 1 is left. \
         Press “Restart s1”."
    );
}

#[test]
fn split_votes_without_end_still_have_a_sentence() {
    assert!(said("by-hand&jitter=0", &["break"]).contains("no candidate keeps a majority"));
}

fn log(scene: &str, presses: &[&str]) -> Vec<String> {
    let run = lab_kit::presses::pressed(lab_kit::testing::entry::<Failover>(), scene, presses).0;
    run.log(256).into_iter().map(|line| line.text).collect()
}

#[test]
fn the_log_has_the_texts_of_the_user() {
    let lines = log("by-hand", &["write:B", "write:#1", "break", "restart 1", "write:A"]);
    for line in [
        "s1 took write “B” from a client",
        "s2 replicated the log up to “#1”",
        "s1 discarded the end of its log, with write “y=1”",
    ] {
        assert!(lines.iter().any(|it| it == line), "{line}: {lines:?}");
    }
    let lines = log("by-hand", &["write:a", "crash 1", "crash 2", "crash 3", "write:#1"]);
    assert_eq!(lines.last().unwrap(), "write “#1” failed: there is no leader");
}

#[test]
fn the_log_tells_more_writes_apart_than_there_are_letters() {
    let writes = Vec::from_iter((1..=30).map(|nth| format!("write:k{nth}")));
    let lines = log("by-hand", &Vec::from_iter(writes.iter().map(String::as_str)));
    for text in ["k2", "k28"] {
        assert!(lines.contains(&format!("s1 took write “{text}” from a client")), "{lines:?}");
    }
}

#[test]
fn a_fault_before_any_write_ends_with_an_election() {
    for fault in ["crash 1", "disconnect 1"] {
        let text = said("by-hand", &[fault]);
        assert!(text.ends_with("won the election."), "{text}");
    }
}

#[test]
fn the_crash_cuts_short_the_text_that_is_typed() {
    let entry = lab_kit::testing::entry::<Failover>();
    let fault = entry.fault_with(entry.run("by-hand").unwrap().machine(), Some("hello"));
    assert_eq!(fault.unwrap().label, "Crash the leader while it writes hello");
}

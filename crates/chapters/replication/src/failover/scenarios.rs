//! A scenario for each rule of Raft, and for each mistake that leaves one out.

use super::laws::{KEPT, ONE};
use super::log::{EMPTY, Write};
use super::model::{Failover, Role};
use kernel::{Run, Span, Time};
use lab_kit::guide::Go::{self, Do, Fire, Lose, Said};
use lab_kit::testing::{Driver, broken, times};

const LAB: Driver<Failover> = Driver::NEW;
/// Scenes in which only the script writes and crashes.
const THREE: &str = "lifetime=0&every=0";
const FIVE: &str = "lifetime=0&every=0&servers=5";
const A: Write = Write(1);
const B: Write = Write(2);

fn acknowledged(run: &Run) -> u32 {
    LAB.state(run).acknowledged.0
}

fn one_second_later(mut run: Run) -> Run {
    run.advance(run.playhead().at + Span::secs(1), u64::MAX);
    run
}

#[test]
fn a_write_is_acknowledged_once_a_majority_has_it() {
    let two = [Do("write 1"), Fire("append A: s1 to s2"), Fire("has A: s2")];
    assert_eq!(acknowledged(&LAB.play(FIVE, &two)), 0);
    let three = [&two[..], &[Fire("append A: s1 to s3"), Fire("has A: s3")]].concat();
    assert_eq!(acknowledged(&LAB.play(FIVE, &three)), 1);
}

#[test]
fn a_write_is_acknowledged_with_all_writes_before_it() {
    let script = [Do("write 1"), Do("write 1"), Fire("append B: s1 to s2"), Fire("has B: s2")];
    assert_eq!(acknowledged(&LAB.play(THREE, &script)), 2);
}

#[test]
fn an_early_acknowledgement_loses_the_write_of_a_crashed_leader() {
    let script = [Do("write 1"), Do("crash 1"), Said("became the leader")];
    assert!(broken(&LAB.play(THREE, &script)).is_empty());
    assert_eq!(broken(&LAB.play("lifetime=0&every=0&mistake=early-ack", &script)), [KEPT]);
}

#[test]
fn a_leader_resends_its_log_until_the_follower_has_it() {
    let run = LAB.play(THREE, &[Do("write 1"), Lose("append A: s1 to s2"), Said("s2 replicated")]);
    assert_eq!(run.playhead().at, Time::ZERO + Span::millis(75 + 15));
}

#[test]
fn an_overtaken_message_does_not_shorten_a_log() {
    let script =
        [Do("write 1"), Do("write 1"), Fire("append B: s1 to s2"), Fire("append A: s1 to s2")];
    assert_eq!(LAB.state(&LAB.play(THREE, &script)).server(2).log, B);
}

#[test]
fn an_overtaken_reply_does_not_lower_the_count_of_copies() {
    let copies =
        [Do("write 1"), Do("write 1"), Fire("append A: s1 to s2"), Fire("append B: s1 to s2")];
    let replies = [Fire("has B: s2"), Fire("has A: s2"), Fire("append B: s1 to s3"), Fire("has B")];
    assert_eq!(acknowledged(&LAB.play(FIVE, &[copies, replies].concat())), 2);
}

#[test]
fn heartbeats_prevent_elections() {
    assert_eq!(LAB.state(&one_second_later(LAB.play(THREE, &[]))).elections, 0);
}

#[test]
fn copies_prevent_elections_as_heartbeats_do() {
    assert_eq!(LAB.state(&one_second_later(LAB.play("lifetime=0&every=10", &[]))).elections, 0);
}

#[test]
fn a_follower_without_heartbeats_starts_an_election_after_its_time_out() {
    let script =
        [Fire("next heartbeat"), Fire("heartbeat: s1 to s2"), Do("crash 1"), Do("crash 3")];
    let run = one_second_later(LAB.play("lifetime=0&every=0&timeout=400&jitter=0", &script));
    let at = |ms| Time::ZERO + Span::millis(ms);
    assert_eq!(times(&run, "s2 timed out"), [at(400), at(800)]);
    assert_eq!(LAB.state(&run).server(2).term, 3);
}

#[test]
fn jitter_ends_split_votes() {
    let script = [Do("crash 1"), Fire("timeout: s2"), Fire("timeout: s3")];
    let leader = |scene| LAB.state(&one_second_later(LAB.play(scene, &script))).leader();
    assert_eq!(leader("lifetime=0&every=0&jitter=0"), None);
    assert!(leader(THREE).is_some());
}

#[test]
fn a_candidate_leads_once_a_majority_has_voted_for_it() {
    let two = [Do("crash 1"), Fire("timeout: s2"), Fire("vote?: s2 to s3"), Fire("yes: s3")];
    assert_eq!(LAB.state(&LAB.play(FIVE, &two)).leader(), None);
    let three = [&two[..], &[Fire("vote?: s2 to s4"), Fire("yes: s4")]].concat();
    assert_eq!(LAB.state(&LAB.play(FIVE, &three)).leader(), Some(2));
}

#[test]
fn a_server_votes_once_in_a_term_even_after_a_restart() {
    let vote = [Fire("timeout: s2"), Fire("timeout: s3"), Fire("vote?: s2 to s1")];
    let again = [Do("crash 1"), Do("restart 1"), Fire("vote?: s3 to s1")];
    let run = LAB.play(THREE, &[vote, again].concat());
    assert_eq!(times(&run, "s1 gave s3 no vote: it already voted").len(), 1);
}

#[test]
fn a_candidate_votes_for_itself() {
    let script = [Fire("timeout: s2"), Fire("timeout: s3"), Fire("vote?: s2 to s3")];
    assert_eq!(times(&LAB.play(THREE, &script), "s3 gave s2 no vote").len(), 1);
}

#[test]
fn without_votes_a_term_has_two_leaders() {
    let script = [Fire("timeout: s2"), Fire("timeout: s3")];
    assert_eq!(broken(&LAB.play("lifetime=0&every=0&mistake=no-vote", &script)), [ONE]);
}

/// Server s2 has write A. Server s3 lacks it, and asks s2 for its vote.
const BEHIND: &[Go] =
    &[Do("write 1"), Fire("append A: s1 to s2"), Fire("timeout: s3"), Fire("vote?: s3 to s2")];

#[test]
fn a_candidate_with_a_shorter_log_gets_no_vote() {
    assert_eq!(times(&LAB.play(THREE, BEHIND), "s2 gave s3 no vote").len(), 1);
    let blind = LAB.play("lifetime=0&every=0&mistake=blind-vote", BEHIND);
    assert_eq!(times(&blind, "s2 voted for s3").len(), 1);
}

#[test]
fn a_denied_vote_does_not_restart_the_time_out() {
    let due = |script| {
        let events = LAB.play(THREE, script).offers().events;
        events.iter().find(|it| it.label == "timeout: s2").unwrap().due
    };
    assert_eq!(due(BEHIND), due(&BEHIND[..3]));
}

/// Server s1 is disconnected, and still leads term 1. Server s2 leads term 2.
const REPLACED: &[Go] = &[Do("disconnect 1"), Fire("timeout: s2"), Said("s2 became the leader")];

#[test]
fn the_last_term_of_a_log_counts_before_its_length() {
    let writes = [Do("write 2"), Fire("append A: s2 to s3"), Do("write 1"), Do("write 1")];
    let restart = [Do("crash 1"), Do("restart 1"), Do("reconnect 1")];
    let election = [Fire("timeout: s1"), Fire("timeout: s1"), Fire("vote?: s1 to s3 in term 3")];
    let run = LAB.play(THREE, &[REPLACED, &writes, &restart, &election].concat());
    assert_eq!(times(&run, "s3 gave s1 no vote: the candidate’s log is older").len(), 1);
}

#[test]
fn a_message_of_an_older_term_is_ignored() {
    let script = [Do("reconnect 1"), Do("write 1"), Fire("append A: s1 to s3 in term 1")];
    assert_eq!(LAB.state(&LAB.play(THREE, &[REPLACED, &script].concat())).server(3).log, EMPTY);
}

#[test]
fn a_leader_that_learns_of_a_higher_term_becomes_a_follower() {
    let script = [Do("reconnect 1"), Said("s1 learned of term 2")];
    let run = LAB.play(THREE, &[REPLACED, &script].concat());
    let s1 = LAB.state(&run).server(1);
    assert_eq!((s1.role, s1.term), (Role::Follower, 2));
}

#[test]
fn a_candidate_follows_the_leader_of_its_term() {
    let election = [Fire("timeout: s2"), Fire("timeout: s3"), Fire("vote?: s2 to s1")];
    let run =
        LAB.play(THREE, &[&election[..], &[Fire("yes"), Fire("heartbeat: s2 to s3")]].concat());
    assert_eq!(LAB.state(&run).server(3).role, Role::Follower);
}

#[test]
fn a_follower_discards_writes_that_conflict_with_the_leader() {
    let script = [Do("write 1"), Do("write 2"), Do("reconnect 1"), Said("s1 discarded * write A")];
    assert_eq!(LAB.state(&LAB.play(THREE, &[REPLACED, &script].concat())).server(1).log, B);
}

#[test]
fn copies_of_an_earlier_term_count_only_with_a_write_of_this_term() {
    let election = [Do("write 1"), Do("crash 1"), Do("restart 1"), Fire("timeout: s1")];
    let copy = [Said("s1 became the leader"), Fire("append A: s1 to s2"), Fire("has A: s2")];
    let old = [&election[..], &copy].concat();
    assert_eq!(acknowledged(&LAB.play(THREE, &old)), 0);
    assert_eq!(acknowledged(&LAB.play("lifetime=0&every=0&mistake=old-copies", &old)), 1);
    let new = [&old[..], &[Do("write 1"), Said("acknowledged")]].concat();
    assert_eq!(acknowledged(&LAB.play(THREE, &new)), 2);
}

#[test]
fn a_restarted_leader_is_a_follower_with_its_term_and_log() {
    let run = LAB.play(THREE, &[Do("write 1"), Do("crash 1"), Do("restart 1")]);
    let s1 = LAB.state(&run).server(1);
    assert_eq!((s1.role, s1.term, s1.log), (Role::Follower, 1, A));
}

#[test]
fn a_crashed_server_neither_sends_nor_receives() {
    for crash in ["crash 1", "crash 2"] {
        let run = one_second_later(LAB.play(THREE, &[Do("write 1"), Do(crash)]));
        assert_eq!(times(&run, "s2 replicated"), [], "{crash}");
    }
}

#[test]
fn a_disconnection_drops_the_messages_on_their_way() {
    for disconnect in ["disconnect 1", "disconnect 2"] {
        let script = [Do("write 1"), Do(disconnect), Fire("append A: s1 to s2")];
        assert_eq!(LAB.state(&LAB.play(THREE, &script)).server(2).log, EMPTY, "{disconnect}");
    }
}

#[test]
fn a_message_that_is_sent_during_a_disconnection_never_arrives() {
    for (cut, heal) in [("disconnect 1", "reconnect 1"), ("disconnect 2", "reconnect 2")] {
        let run = LAB.play(THREE, &[Do(cut), Do("write 1"), Do(heal), Said("s2 replicated")]);
        assert_eq!(run.playhead().at, Time::ZERO + Span::millis(75 + 15), "{cut}");
    }
}

#[test]
fn clients_write_to_an_old_and_a_new_leader_in_turn() {
    let script = [Said("s2 took"), Said("s1 took"), Said("s2 took")];
    LAB.play("lifetime=0", &[REPLACED, &script].concat());
}

#[test]
fn a_write_fails_while_no_server_leads() {
    assert_eq!(
        LAB.state(&LAB.play("lifetime=0", &[Do("crash 1"), Fire("next write")])).refused.0,
        1
    );
}

#[test]
fn each_leader_crashes_by_itself_and_restarts_once_another_leads() {
    let script = ["s1 crashed", "became the leader", "s1 restarted", "crashed"].map(Said);
    let run = LAB.play("lifetime=400", &script);
    assert_eq!(times(&run, "s1 restarted"), [times(&run, "became")[0] + Span::millis(200)]);
}

#[test]
fn no_server_times_out_after_the_last_allowed_election() {
    let script = [Do("crash 1"), Do("crash 3")];
    let run = one_second_later(LAB.play("lifetime=0&every=0&elections=2", &script));
    assert_eq!(LAB.state(&run).elections, 2);
}

//! A scenario for each rule, and the sentences of *Play*.

use crate::consumer_groups::ConsumerGroups;
use crate::consumer_groups::assignment::Assignment;
use crate::consumer_groups::names::GroupId::{Audit, Billing};
use crate::consumer_groups::names::{CUSTOMERS, Key};
use crate::consumer_groups::play::PLAY;
use crate::consumer_groups::properties::{ENDS, KEPT, ORDERED};
use kernel::{Run, Span, Tone, UserAction};
use lab_kit::guide::Go::{Do, Rest, Said};
use lab_kit::presses::{BREAK, press, pressed, sentence};
use lab_kit::testing::{Driver, broken, times};

const LAB: Driver<ConsumerGroups> = Driver::NEW;

fn after(scene: &str, presses: &[&str]) -> Run {
    pressed(LAB.entry(), scene, presses).0
}

/// The lines of the log that contain a text.
fn lines(run: &Run, text: &str) -> Vec<String> {
    run.log(250).into_iter().map(|line| line.text).filter(|line| line.contains(text)).collect()
}

#[test]
fn the_inputs_of_the_presets_are_in_time() {
    LAB.assert_inputs_in_time();
}

#[test]
fn a_key_stays_in_the_partition_of_its_hash_and_reading_deletes_nothing() {
    let run = after("publish", &["publish foobar", "publish ann", "publish foobar"]);
    let state = LAB.state(&run);
    let names =
        |partition: usize| Vec::from_iter(state.logs[partition].iter().map(ToString::to_string));
    assert_eq!(
        [names(0), names(1), names(2)],
        [vec!["foobar #1", "foobar #2"], vec![], vec!["ann #1"]]
    );
    assert_eq!(state.group(Billing).committed, [2, 0, 1]);
}

#[test]
fn the_customers_spread_evenly() {
    for (keys, partitions) in [(3, 3), (6, 6), (12, 2), (12, 3), (12, 4), (12, 6)] {
        for partition in 0..partitions {
            let is_there = |name: &&&str| Key((**name).into()).partition(partitions) == partition;
            assert_eq!(
                CUSTOMERS[..keys].iter().filter(is_there).count(),
                keys / usize::from(partitions)
            );
        }
    }
}

/// The first case is the example in the comment of Kafka's `RangeAssignor`.
#[test]
fn each_partition_has_one_reader_and_the_first_consumers_get_the_remainder() {
    let ranges = |consumers: u8, partitions| {
        let assignment = Assignment { members: (1..=consumers).collect(), partitions };
        Vec::from_iter((1..=consumers).map(|consumer| assignment.range(consumer)))
    };
    assert_eq!(ranges(2, 3), [0..2, 2..3]);
    assert_eq!(ranges(4, 6), [0..2, 2..4, 4..5, 5..6]);
    assert_eq!(ranges(4, 3), [0..1, 1..2, 2..3, 3..3]);
}

#[test]
fn a_rebalance_lets_a_batch_finish_and_stops_all_fetches() {
    let run =
        LAB.play("publish", &[Do("publish ann"), Do("join billing"), Do("publish ben"), Rest]);
    let [committed, rebalanced, fetched] =
        ["C2 commits offset 1 for partition 2", "in billing", "fetches ben"]
            .map(|text| times(&run, text)[0]);
    assert!(committed < rebalanced && rebalanced < fetched);
    assert_eq!(LAB.state(&run).totals.0.repeated, 0);
}

#[test]
fn a_crashed_consumer_keeps_its_partitions_until_the_session_timeout() {
    let run = LAB.play(
        "publish&session=45000",
        &[Do("crash 2"), Do("publish ann"), Do("publish ben"), Rest],
    );
    let [crash, other, expiry, own] =
        ["C2 crashes", "C1 processes ben", "times out", "C1 processes ann"]
            .map(|text| times(&run, text)[0]);
    assert_eq!(expiry.since(crash), Span::secs(45));
    assert!(other < expiry && expiry < own);
}

#[test]
fn a_rebalance_waits_for_the_session_of_a_crashed_member() {
    for script in
        [[Do("crash 2"), Do("join billing"), Rest], [Do("join billing"), Do("crash 2"), Rest]]
    {
        let run = LAB.play("publish", &script);
        assert_eq!(
            lines(&run, "in billing"),
            ["in billing, C1 reads partitions 0 and 1, C3 reads partition 2"]
        );
        assert!(times(&run, "times out") < times(&run, "in billing"));
    }
}

#[test]
fn a_crash_repeats_or_loses_a_whole_batch() {
    // The batch has the messages 2 to 4, because the first one is fetched alone.
    let crash = |scene, moment| {
        let publish = [Do("publish ann"); 4];
        LAB.play(scene, &[&publish[..], &[Said(moment), Do("crash 2"), Rest]].concat())
    };
    let late = crash("publish&batch=3", "processes ann #4");
    assert_eq!((lines(&late, "again").len(), broken(&late)), (3, vec![]));
    let early = crash("publish&batch=3&mistake=commit-first", "commits offset 4");
    assert_eq!((lines(&early, "is skipped").len(), broken(&early)), (3, vec![KEPT, ENDS]));
    assert!(lines(&early, "again").is_empty());
}

#[test]
fn each_group_has_its_own_offsets() {
    let run = after("publish&consumers=1", &["publish ann", "crash 1", "publish ann", "subscribe"]);
    assert_eq!([Billing, Audit].map(|group| LAB.state(&run).lag(group)), [1, 0]);
    assert_eq!(lines(&run, "C2 processes"), ["C2 processes ann #1", "C2 processes ann #2"]);
}

#[test]
fn a_replay_reads_from_its_offset_in_one_group() {
    let run = after(
        "publish",
        &["subscribe", "publish ann", "publish ann", "publish ben", "replay billing 1"],
    );
    assert_eq!(lines(&run, "again"), ["C2 processes ann #2 again"]);
    assert!(broken(&run).is_empty());
}

#[test]
fn a_replay_recovers_a_skipped_message() {
    let run = after("publish&mistake=commit-first", &[BREAK, "replay billing 0"]);
    assert_eq!(lines(&run, "processes"), ["C1 processes zoe #1"]);
}

#[test]
fn a_partition_is_added_only_without_lag_and_moves_no_message() {
    let behind = LAB.play("publish&partitions=2", &[Do("publish ann")]);
    assert!(behind.machine().resolve("grow").is_err());
    let run = after("publish&partitions=2", &["publish ann", "grow", "publish ann"]);
    assert_eq!([0, 1, 2].map(|partition| LAB.state(&run).end(partition)), [1, 0, 1]);
    assert!(broken(&run).is_empty());
}

#[test]
fn a_new_group_can_read_a_moved_key_out_of_order_and_the_sentence_says_so() {
    let is_out_of_order = |seed: u8| {
        let scene = format!("publish&partitions=2&seed={seed}");
        let run = after(&scene, &["publish ann", "grow", "publish ann", "subscribe"]);
        let outcome = (PLAY.outcome)(run.machine()).unwrap();
        let is_broken = broken(&run) == [ORDERED];
        let words =
            "audit processed ann #2 before ann #1, because they are in different partitions";
        assert_eq!(
            (outcome.tone == Tone::Lost, outcome.text.contains(words)),
            (is_broken, is_broken)
        );
        is_broken
    };
    let orders = Vec::from_iter((0..9).map(is_out_of_order));
    assert!(orders.contains(&true) && orders.contains(&false));
}

#[test]
fn only_the_request_that_broke_the_order_reports_it() {
    let presses = [BREAK, "publish zoe", "replay billing 0", "publish zoe"];
    let text =
        |count| sentence::<ConsumerGroups>("publish&mistake=commit-first", &presses[..count]);
    assert!(text(3).ends_with("zoe #2 before zoe #1, because it had skipped that message."));
    assert!(!text(4).contains("Out of order"));
}

#[test]
fn the_button_of_the_fault_names_all_that_it_does() {
    for (scene, presses, start) in [
        ("publish", &["publish zoe"][..], "Publish, then crash C2 mid-message"),
        ("publish", &[BREAK], "Restart C2, publish, then crash C2"),
        ("publish&consumers=1", &["publish zoe"], "Add a consumer, publish, then crash C2"),
    ] {
        let label = LAB.entry().fault(after(scene, presses).machine()).unwrap().label;
        assert!(label.starts_with(start), "{label}");
    }
}

#[test]
fn each_press_has_its_sentence() {
    for (scene, presses, words) in [
        (
            "publish",
            &["publish zoe"][..],
            "partition 2, where your message got offset 0. C2 processed it",
        ),
        ("publish", &["join billing"], "C2 reads partition 1, C3 reads partition 2."),
        ("publish", &["join billing"; 2], "C4 joined billing, but is idle"),
        ("publish", &["publish zoe", "subscribe"], "read 1 message that the log had kept"),
        ("publish", &["subscribe", "publish zoe"], "C2 for billing, and C3 for audit"),
        ("publish", &["publish zoe", "replay billing 0"], "read 1 message from there"),
        ("publish", &["publish zoe", "replay billing 1"], "Nothing to replay"),
        (
            "publish",
            &["publish ben", BREAK],
            "C2 took over at the committed offset. Nothing is lost, but ben #2",
        ),
        ("publish", &["crash 1", "crash 2"], "no consumer is left"),
        ("publish", &["crash 1", "crash 2", "publish zoe"], "billing has no running consumer"),
        ("publish&mistake=commit-first", &[BREAK], "before it processed zoe #1"),
        ("commit-on-fetch", &[BREAK, "crash 1", "restart 1"], "zoe #1, which stays unprocessed"),
        ("publish&mistake=timed-commit", &[BREAK], "zoe #1 was processed twice"),
        ("publish&mistake=timed-commit&work=3000", &[BREAK], "before it processed zoe #1"),
        ("publish&mistake=timed-commit&work=3000", &["publish zoe"], "C2 processed it"),
        (
            "publish&partitions=2",
            &["publish ann", "grow"],
            "now hashes to partition 2, and not to 0",
        ),
    ] {
        let text = sentence::<ConsumerGroups>(scene, presses);
        assert!(text.contains(words), "{text}");
    }
}

#[test]
fn a_crash_is_not_blamed_for_the_repetitions_of_a_replay() {
    let crashed = |consumer: u8| {
        let mut run = after("publish", &["publish zoe"; 3]);
        run.take(UserAction::Say("replay billing 0".into())).unwrap();
        while lines(&run, "again").is_empty() {
            run.step();
        }
        press(LAB.entry(), &mut run, &format!("crash {consumer}"));
        (PLAY.outcome)(run.machine()).unwrap().text
    };
    assert!(crashed(1).starts_with("C1 crashed. After the session timeout"), "{}", crashed(1));
    assert!(crashed(2).ends_with("but zoe #1 was processed once more."), "{}", crashed(2));
}

#[test]
fn a_long_replay_says_how_it_stands_and_goes_on_at_a_press() {
    let mut run = after("publish", &["publish zoe"; 140]);
    let said = |run: &Run| (PLAY.outcome)(run.machine()).filter(|it| it.is_final).unwrap().text;
    press(LAB.entry(), &mut run, "replay billing 0");
    let (lag, button) = (LAB.state(&run).lag(Billing), LAB.entry().repair(run.machine()).unwrap());
    assert!(said(&run).ends_with(&format!("billing is {lag}. Press “{}”.", button.label)));
    press(LAB.entry(), &mut run, &button.text);
    assert!(said(&run).contains("read 140 messages from there"));
}

#[test]
fn the_limits_on_consumers_and_groups_name_themselves() {
    let run = after("publish&consumers=6", &["subscribe"]);
    for (action, limit) in [("join billing", "6 consumers"), ("subscribe", "two groups")] {
        assert!(run.machine().resolve(action).is_err());
        assert!((PLAY.refusal)(run.machine(), action).unwrap().contains(limit));
    }
}

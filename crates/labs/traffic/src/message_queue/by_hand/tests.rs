//! The sentences about the user's payment.

use super::PLAY;
use crate::message_queue::MessageQueue;
use crate::message_queue::properties::{KEPT, ONCE, RETRIED};
use lab_kit::presses::{pressed, sentence};
use lab_kit::testing::{Driver, broken};

const LAB: Driver<MessageQueue> = Driver::NEW;

#[test]
fn a_message_stays_in_the_queue_until_it_is_acknowledged() {
    const CRASH: &str = "crash-at-work";
    const LATE: &[&str] = &["crash-after-charge", "acknowledge"];
    for (scene, presses, words, laws) in [
        ("publish", &[][..], "Worker 1 received “tea”. The queue keeps it, hidden", &[][..]),
        ("publish", &["receive"], "gets nothing: “tea” is hidden", &[]),
        ("publish", &["acknowledge"], "charged “tea” and acknowledged it", &[]),
        ("publish", &["acknowledge", "receive"], "The queue is empty", &[]),
        ("publish", &[CRASH], "delivered it again, to worker 2", &[]),
        ("publish", &[CRASH; 3], "moved it to the dead-letter queue", &[]),
        ("publish", LATE, "ignored the duplicate", &[]),
        ("publish&mistake=not-idempotent", LATE, "charged “tea” a second time", &[ONCE]),
        ("publish&mistake=delete-first", &[CRASH], "The payment is lost", &[KEPT]),
        ("publish&max-receives=1", &[CRASH], "Delivery 1 was its last", &[RETRIED]),
        ("publish&max-receives=1", &["crash-after-charge"], "Delivery 1 was its last", &[]),
    ] {
        let all = ["publish:tea", "receive"].iter().chain(presses);
        let run = LAB.scripted(scene, &Vec::from_iter(all.map(|press| (*press, 60_000))));
        let text = (PLAY.outcome)(run.machine()).unwrap().text;
        assert!(text.contains(words), "{text}");
        assert_eq!(broken(&run), laws);
    }
}

#[test]
fn the_log_names_each_message_by_the_users_text() {
    let presses = ["publish:rent", "publish:ann 1", "receive", "crash-at-work"];
    let (run, _) = pressed(LAB.entry(), "publish", &presses);
    let log = Vec::from_iter(run.log(256).into_iter().map(|line| line.text));
    assert_eq!(log[..2], ["the queue accepts “rent” (#1)", "the queue accepts “ann 1” (#2)"]);
    assert_eq!(log.last().unwrap(), "“rent” (#1) is delivered again, to worker 2");
}

#[test]
fn the_fault_sends_a_text_that_is_typed() {
    let mut run = LAB.entry().run("publish").unwrap();
    LAB.entry().fault_with(run.machine(), Some("rent")).unwrap().take(&mut run).unwrap();
    assert!((PLAY.outcome)(run.machine()).unwrap().text.contains("wrote “rent” again"));
}

#[test]
fn a_full_queue_names_its_capacity() {
    let text = sentence::<MessageQueue>("publish&capacity=2", &["publish:tea"; 3]);
    assert!(text.starts_with("The queue is full at 2 messages"), "{text}");
}

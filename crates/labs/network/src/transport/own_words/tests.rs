//! The sentences about the user's words.

use super::PLAY;
use crate::transport::Transport;
use crate::transport::properties::ARRIVES;
use lab_kit::testing::{Driver, broken};

const LAB: Driver<Transport> = Driver::NEW;

#[test]
fn udp_skips_a_lost_word_and_tcp_resends_it() {
    for (scene, action, words, laws) in [
        ("send", "send:a b c", "“a b c” arrived by UDP after 0.2", &[][..]),
        (
            "send",
            "lose-2:a b c",
            "UDP delivered “a c”. TCP resent 1 packet, and delivered “a b c”",
            &[],
        ),
        ("send", "lose-1:hello", "UDP delivered nothing. TCP resent 1 packet", &[]),
        ("send&mistake=no-resend", "lose-2:a b c", "TCP waits for ever for “b”", &[ARRIVES]),
        ("send&mistake=no-data-timeout", "lose-2:a b c d e", "Duplicate acknowledgements", &[]),
        ("send&mistake=no-data-timeout", "lose-2:a b c d", "waits for ever for “b”", &[ARRIVES]),
    ] {
        let run =
            LAB.scripted(scene, &[("send:an earlier and longer text", 60_000), (action, 60_000)]);
        let text = (PLAY.outcome)(run.machine()).unwrap().text;
        assert!(text.contains(words), "{text}");
        assert_eq!(broken(&run), laws);
    }
}

#[cfg(feature = "view")]
#[test]
fn the_last_picture_has_the_handshake_and_the_cause_of_a_resend() {
    use lab_kit::play::{Extension, extended};
    use lab_kit::view::{Callbacks, Scene};
    for width in [390, 1_000] {
        let picture = |actions| {
            let run = LAB.scripted("send", actions);
            let (frame, own) = extended::<super::OwnWords>(run.machine()).unwrap();
            let (now, callbacks) = (frame.now, Callbacks::idle());
            let scene = Scene { now, width, is_still: true, callbacks };
            format!("{:?}", own.stage(&frame, &scene))
        };
        assert!(!picture(&[]).contains("SYN-ACK"));
        let last = picture(&[("lose-2:a b c", 60_000)]);
        assert!(last.contains("SYN-ACK") && last.contains("timeout: resent"));
    }
}

#[test]
fn a_link_cannot_lose_a_word_that_the_text_lacks() {
    let run = LAB.scripted("send", &[]);
    for action in ["lose-3:a b", "send: ", "send:1 2 3 4 5 6 7 8", "lose-x:a"] {
        assert!(run.machine().resolve(action).is_err(), "{action}");
    }
}

#[test]
fn each_line_of_the_log_has_the_word_of_its_own_packet() {
    let run =
        LAB.scripted("send", &[("send:good morning", 60_000), ("lose-2:see you soon", 60_000)]);
    let log = Vec::from_iter(run.log(256).into_iter().map(|line| line.text));
    for line in [
        "the application reads TCP packet 2 (“morning”)",
        "the network loses UDP packet 2 (“you”)",
        "TCP packet 3 (“soon”) waits behind a hole",
    ] {
        assert!(log.iter().any(|it| it == line), "{line}: {log:#?}");
    }
}

#[test]
fn the_fault_loses_a_word_that_is_typed_and_not_sent() {
    let run = LAB.scripted("send", &[]);
    let fault = LAB.entry().fault_with(run.machine(), Some("see you soon")).unwrap();
    assert_eq!(fault.label, "Lose the packet with “you”");
}

//! The properties, figures and words of the user's message.

use crate::websocket::WebSocket;
use crate::websocket::properties::{EVENTS, LONG_POLLING, NOTHING, SOCKET};
use lab_kit::presses::pressed;
use lab_kit::testing::{broken, entry};

#[test]
fn only_a_cut_without_a_cursor_violates_properties_of_the_chosen_transport() {
    for (scene, press, laws, lost) in [
        ("send", "cut:Goal", &[][..], 0.0),
        ("send&cursor=off", "send:Goal", &[], 0.0),
        ("send&cursor=off", "cut:Goal", &[LONG_POLLING, EVENTS, SOCKET, NOTHING], 3.0),
        ("send&cursor=off&way=websocket", "cut:Goal", &[SOCKET, NOTHING], 3.0),
        ("send&cursor=off&way=polling", "cut:Goal", &[], 3.0),
    ] {
        let (run, _) = pressed(entry::<WebSocket>(), scene, &["send:Kick-off", press]);
        let mut violated = broken(&run);
        violated.sort_by_key(|law| laws.iter().position(|it| it == law));
        assert_eq!(violated, laws, "{scene}");
        let figures = run.machine().figures();
        let figure = |key| figures.iter().find(|it| it.key == key).unwrap().value;
        assert_eq!((figure("sent"), figure("lost")), (Some(2.0), Some(lost)));
        assert_eq!(figure("socket_latest").is_none(), lost > 0.0);
        assert!(run.log(4).iter().all(|line| line.text.contains("“Goal”")));
    }
}

#[test]
fn the_fault_cuts_a_message_that_is_typed_and_not_sent() {
    let (entry, (mut run, _)) =
        (entry::<WebSocket>(), pressed(entry::<WebSocket>(), "send", &["send:Kick-off"]));
    entry.fault_with(run.machine(), Some("Goal")).unwrap().take(&mut run).unwrap();
    assert_eq!(run.log(1)[0].text, "the server has “Goal” to send");
}

#[cfg(feature = "view")]
#[test]
fn a_chinese_message_is_shortened_to_its_tile() {
    use lab_kit::view::{Callbacks, Scene};
    let (run, _) =
        pressed(entry::<WebSocket>(), "send", &["send:明天下午三点在图书馆门口见面好吗"]);
    let frame = lab_kit::play::frame(run.machine()).unwrap();
    let scene =
        Scene { now: frame.now, width: 1_000, is_still: true, callbacks: Callbacks::idle() };
    let picture = format!("{:?}", super::view::picture(&frame, &scene));
    assert!(picture.contains("明天下午…") || picture.contains("明天下午三…"), "{picture}");
}

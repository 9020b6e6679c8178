//! What the sequence diagram shows of the story and of the presets.

use super::rows::{self, Form, Row};
use crate::oauth::Login;
use kernel::{Run, UserAction, World};
use lab_kit::guide::Stop;
use lab_kit::testing::entry;

fn rows(run: &Run) -> Vec<Row> {
    let frame = World::<Login>::frame(run.machine(), run.playhead().at);
    rows::of(&frame.expect("it is a run of this lab"), true)
}

fn texts(run: &Run) -> Vec<String> {
    let text = |row: &Row| Vec::from_iter(row.pieces.iter().map(|it| &*it.text)).join(" ");
    rows(run).iter().map(text).collect()
}

fn stop(number: usize) -> Run {
    let story = entry::<Login>().guide.story;
    Stop::reach(entry::<Login>(), &story[..number]).expect("the stop is reached").0
}

#[test]
fn each_stop_shows_the_cause_of_its_result() {
    for (number, cause) in [
        (1, "after 10 s: Alice’s password has not expired"),
        (2, "expired token is refused ✕"),
        (3, "token for the forum is not for Photos: refused ✕"),
        (4, "Alice’s code is unused ✓"),
        (5, "✕ Mallory’s state is not Alice’s state"),
        (6, "Alice’s code works in any login"),
    ] {
        let texts = texts(&stop(number));
        assert!(texts.iter().any(|text| text == cause), "stop {number}: {texts:?}");
    }
}

#[test]
fn alices_code_is_still_on_its_way_when_mallory_is_logged_in() {
    let rows = rows(&stop(6));
    let travels = |row: &&Row| matches!(row.form, Form::Arrow { part, .. } if part < 1.0);
    let first_pieces = Vec::from_iter(rows.iter().filter(travels).map(|row| &*row.pieces[0].text));
    assert_eq!(first_pieces, ["code"]);
    assert!(matches!(rows[rows.len() - 1].form, Form::Breach(_)));
}

#[test]
fn a_message_that_an_ambush_ends_is_not_drawn() {
    let mut run = entry::<Login>().run("code-flow").expect("it is a preset");
    run.advance(kernel::Time::END, 4);
    for action in ["ambush", "authorize none"] {
        run.take(UserAction::Say(action.into())).expect("Mallory can make this move");
    }
    let has_password = |run: &Run| texts(run).iter().any(|it| it.contains("Mallory’s password"));
    assert!(has_password(&run));
    let events = run.offers().events;
    let response = events.iter().position(|it| it.label.starts_with("Accounts to Alice"));
    run.take(UserAction::Fire(response.expect("it is on its way") as u32)).expect("it can arrive");
    assert!(!has_password(&run));
}

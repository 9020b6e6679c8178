//! What a press in a run that waits for the user promises.

use super::{Autoplay, Msg, Session};
use kernel::link;

/// A session on the run that *Play* opens on, in which each press has its outcome at once.
fn open(slug: &str) -> Session {
    let session = Session::new(labs::find(slug).expect(slug)).unwrap();
    let mut session = session.with_autoplay(Autoplay::Never);
    session.open_play();
    session
}

/// Presses buttons: `break`, `repair`, `again`, `key=value` for a parameter, `!action` in *More faults*, or a request.
/// Returns the last sentence.
fn press(session: &mut Session, buttons: &[&str]) -> String {
    for button in buttons {
        session.apply_freely(match (*button, Msg::of_view(session.entry, (*button).to_owned())) {
            ("break", _) => Msg::Break,
            ("repair", _) => Msg::Repair,
            ("again", _) => Msg::StartAgain,
            (_, turn @ Msg::Turn(..)) => turn,
            _ => match button.strip_prefix('!') {
                Some(action) => Msg::Act(action.to_owned()),
                None => Msg::Use((*button).to_owned()),
            },
        });
    }
    session.outcome().map(|outcome| outcome.text).unwrap_or_default()
}

fn notices(session: &Session) -> String {
    session.reading().notices.iter().map(|notice| notice.text.clone()).collect()
}

#[test]
fn a_changed_parameter_replays_the_presses_after_a_fault_too() {
    let mut session = open("write-ahead-log");
    press(&mut session, &["log=on"]);
    let sentence = press(&mut session, &["ann-pays:30", "ann-pays:20", "break", "ann-pays:5"]);
    let link = session.link();
    assert!(press(&mut session, &["log=off"]).contains('5'));
    let incident = session.incident().unwrap();
    assert_eq!(
        (&*incident.fault, incident.is_harmful),
        ("Pull the plug during a transfer of 20", true)
    );
    assert_eq!(notices(&session), "");
    assert!(!session.reading().violated.is_empty());
    assert_eq!((press(&mut session, &["log=on"]), session.link()), (sentence, link));
}

#[test]
fn the_fault_is_planned_again_under_other_parameters_also_from_a_link() {
    let mut author = open("replicated-store");
    let put = (author.entry.play.fields[0].buttons[0].1)("42").unwrap();
    press(&mut author, &[&put, "get", "break"]);
    let mut reader = open("replicated-store");
    reader.follow(&author.link());
    reader.frame(16.0, &|| true);
    assert!(press(&mut reader, &["n=5"]).contains("43"), "{}", notices(&reader));
    assert!(!notices(&reader).contains("not possible"), "{}", notices(&reader));
}

#[test]
fn an_impossible_press_is_named_by_its_button_and_comes_back_with_the_old_value() {
    let mut session = open("two-phase-commit");
    press(&mut session, &["order pizza", "order ramen"]);
    let link = session.link();
    assert!(press(&mut session, &["dishes=1"]).contains("ramen"));
    assert!(
        notices(&session).starts_with("“Order pizza” is not possible"),
        "{}",
        notices(&session)
    );
    press(&mut session, &["dishes=2", "dishes=3"]);
    assert_eq!((session.link(), notices(&session)), (link, String::new()));
}

#[test]
fn start_again_keeps_the_parameters_and_leaves_a_way_back() {
    let mut session = open("isolation");
    press(&mut session, &["break", "level=serializable"]);
    let params = session.run().recipe().params.clone();
    assert!(session.is_left_by(&Msg::StartAgain));
    assert_eq!(press(&mut session, &["again"]), "");
    assert_eq!(session.run().recipe().params, params);
    assert!(session.run().recipe().inputs.is_empty());
}

#[test]
fn a_fault_that_needs_a_new_run_says_so_and_leaves_a_way_back() {
    let mut session = open("blocking-queue");
    assert!(!session.is_left_by(&Msg::Break));
    let sentence = press(&mut session, &["break"]);
    assert!(session.fault_label().ends_with(", in a new run") && session.is_left_by(&Msg::Break));
    assert_eq!(press(&mut session, &["break"]), sentence);
}

#[test]
fn each_fault_plays_to_its_outcome_also_as_the_first_action() {
    for entry in labs::entries().filter(|entry| entry.steps().is_some()) {
        for action in open(entry.card.slug).reading().actions.iter().take(6) {
            let mut session = open(entry.card.slug);
            session.apply_freely(Msg::Act(action.text.clone()));
            let is_final = session.outcome().is_some_and(|outcome| outcome.is_final);
            assert!(is_final, "{}: {}", entry.card.slug, action.text);
        }
    }
}

#[test]
fn violated_names_what_the_latest_press_violated_also_in_a_link() {
    let violated = |slug, buttons: &[&str]| {
        let (mut author, mut reader) = (open(slug), open(slug));
        press(&mut author, buttons);
        reader.follow(&author.link());
        reader.frame(16.0, &|| true);
        assert_eq!(reader.reading().violated, author.reading().violated);
        author.reading().violated
    };
    let joins = "When shards join, keys move only to them";
    assert_eq!(violated("hash-ring", &["strategy=modulo", "add:1", "remove:1", "add:1"]), [joins]);
    assert!(!violated("hash-ring", &["strategy=modulo", "add:1", "break"]).contains(&joins.into()));
    assert_eq!(violated("snowflake", &["break"])[0], "No id is made twice");
    assert!(!violated("snowflake", &["break", "ask:1"]).contains(&"No id is made twice".into()));
}

#[test]
fn a_refusal_replaces_the_sentence_until_the_next_press() {
    let mut session = open("coordination");
    let refusal = press(&mut session, &["join"; 5]);
    assert!(session.is_refused() && notices(&session).is_empty(), "{refusal}");
    assert_eq!(session.run().recipe().inputs.len(), 4);
    assert!(press(&mut session, &["break"]) != refusal && !session.is_refused());
}

#[test]
fn on_the_way_to_an_outcome_the_link_leads_to_that_outcome() {
    let mut session = open("two-phase-commit").with_autoplay(Autoplay::Starts);
    press(&mut session, &["order ramen"]);
    let link = session.link();
    assert!(session.is_walking() && link != link::write(session.entry.params, session.run()));
    session.skip_to_outcome();
    assert_eq!(session.link(), link);
}

#[test]
fn check_gets_the_parameters_of_a_run_by_hand() {
    let mut session = open("replicated-store");
    press(&mut session, &["w=3", "break"]);
    session.start_stand_in();
    let link = session.link();
    assert!(link.contains("w=3") && !link.contains("by-hand") && !link.contains("cues"), "{link}");
}

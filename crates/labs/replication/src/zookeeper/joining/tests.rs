//! The sentences after joins and faults.

use crate::zookeeper::Coordination;
use lab_kit::presses::sentence;

#[track_caller]
fn says(params: &str, actions: &[&str], words: &str) {
    let text = sentence::<Coordination>(&["join", params].concat(), actions);
    assert!(text.contains(words), "{text}");
}

#[test]
fn the_first_broker_leads_and_the_others_watch() {
    says("", &["join"], "znode #1. That is the lowest number");
    says("", &["join"; 3], "znode #3. It waits in line, with a watch on #2");
    says("&watch=first", &["join"; 3], "with a watch on #1");
}

#[test]
fn only_an_ephemeral_znode_makes_way_for_the_next_broker() {
    let actions = ["join", "join", "join", "crash 1"];
    says(
        "",
        &actions,
        "znode #1 has left the line. A watch woke broker 2, which is the new controller",
    );
    says("&watch=first", &actions, "Watches woke 2 brokers");
    says("&ephemeral=off", &actions, "There is no controller");
}

#[test]
fn a_crashed_broker_joins_again_once_all_have_been_added() {
    let actions = ["join", "join", "join", "join", "crash 1", "join"];
    says("", &actions, "Broker 1 joined, and has znode #5");
}

#[test]
fn a_pause_costs_the_place_in_line_only_if_the_session_expires() {
    let actions = ["join", "join", "pause 1"];
    says("", &actions, "joined again, and has znode #3. Broker 2 is the controller");
    says("&pause=2", &actions, "It keeps znode #1");
}

#[test]
fn a_fifth_broker_is_refused_with_the_limit() {
    let entry = lab_kit::testing::entry::<Coordination>();
    let (run, _) = lab_kit::presses::pressed(entry, "join", &["join"; 4]);
    assert!(run.machine().resolve("join").is_err());
    let why = (entry.play.refusal)(run.machine(), "join").unwrap();
    assert!(why.contains("room for 4 brokers") && why.contains("Start again"), "{why}");
}

#[test]
fn a_crashed_broker_can_restart_before_all_have_been_added() {
    let entry = lab_kit::testing::entry::<Coordination>();
    let (run, _) = lab_kit::presses::pressed(entry, "join", &["break"]);
    assert_eq!(entry.repair(run.machine()).unwrap().label, "Restart broker 1");
    says("", &["break", "restart 1"], "Broker 1 joined, and has znode #3");
}

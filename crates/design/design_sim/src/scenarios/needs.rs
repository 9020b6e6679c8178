//! Steps that depend on each other. Only what has succeeded counts, whatever stands earlier in the text.

use super::{design, edited, file, play};
use crate::goals::Goal;
use crate::verdict::task::with_needs;

const NEED: &str = ", needs = 'read cell before write ride'";

fn booking(steps: &str) -> String {
    file(
        "api = { kind = 'service' }\nhot = { kind = 'cache' }\ndb = { kind = 'store' }\njobs = { kind = 'queue' }",
        "cell = { keys = 9 }\nride = { keys = 'new' }",
        &format!("api.go = [{steps}]\napi.save = ['write ride to db']"),
        &format!("rate = 20, arrivals = 'steady', reads = 'cell', writes = 'ride'{NEED}"),
        "seconds = 1\ngoals = { lost = 0 }",
    )
}

#[test]
fn a_write_counts_only_after_its_read_has_succeeded() {
    for (steps, lost) in [
        ("'read cell from db', 'write ride to db'", 0),
        ("'read cell from db', 'send api.save via jobs'", 0),
        ("['read cell from db', 'write ride to db']", 20),
        (
            "'read cell from db optional timeout 1us', 'work 50ms', 'call api.save', 'read cell from db'",
            20,
        ),
        ("'read cell from hot', 'write ride to db', 'read cell from db'", 20),
    ] {
        assert_eq!(play(&booking(steps)).harm().lost, lost, "{steps}");
        assert_eq!(play(&edited(&booking(steps), NEED, "")).harm().lost, 0, "{steps}");
    }
}

#[test]
fn the_search_finds_an_order_that_only_luck_keeps() {
    let report =
        crate::judge(&booking("'send api.save via jobs delay 1s', 'read cell from db'")).unwrap();
    assert_eq!((report.lost, report.goals[0].search), (0, Some("broken")));
}

#[test]
fn a_task_that_states_no_needs_has_those_that_it_keeps() {
    let [ordered, parallel] =
        ["'read cell from db', 'write ride to db'", "['read cell from db', 'write ride to db']"]
            .map(booking);
    let silent = |text: &str| design(&edited(text, NEED, ""));
    assert_eq!(with_needs(&silent(&parallel), &silent(&ordered)), Some(design(&parallel)));
    assert_eq!(with_needs(&silent(&ordered), &silent(&parallel)), None);
}

#[test]
fn a_job_can_read_an_upload_only_after_it() {
    let upload = |steps: &str| {
        play(&file(
            "api = { kind = 'service' }\nfiles = { kind = 'blobs' }\njobs = { kind = 'queue' }",
            "film = { keys = 'new', size = '90MB' }\nclip = { keys = 'new', size = '1MB' }",
            &format!(
                "api.go = [{steps}]\napi.cut = ['read film from files', 'write clip to files']"
            ),
            "rate = 5, arrivals = 'steady', writes = ['film', 'clip']",
            "seconds = 1",
        ))
    };
    let right = upload("'write film to files direct', 'send api.cut via jobs'");
    assert_eq!((right.harm().lost, right.tally().flows[0].answered()), (0, 5));
    let early = upload("'send api.cut via jobs', 'write film to files direct'");
    assert!(early.why(Goal::Lost).contains("“read film” came before files had that record"));
}

#[test]
fn a_read_before_the_write_of_a_new_key_stops_a_second_try_also_from_another_endpoint() {
    let steps = "'read cell from db', 'call api.try each 2 at-once 1']\napi.ask = ['read ride from db']\n\
                 api.try = ['call api.ask', 'call api.save'";
    assert_eq!(play(&booking(steps)).harm(), Default::default());
    assert_eq!(play(&edited(&booking(steps), "'call api.ask', ", "")).harm().duplicates, 20);
}

#[test]
fn a_write_that_must_come_before_the_response_cannot_be_queued() {
    let strict = |steps| {
        edited(&booking(steps), "read cell before write ride", "write ride before response")
    };
    let direct = strict("'read cell from db', 'call api.save'");
    assert_eq!(play(&direct).failed(), 0);
    let queued =
        play(&strict("'read cell from db', 'send api.save via jobs', 'work 50ms exactly'"));
    assert_eq!((queued.failed(), queued.harm().lost), (20, 0));
    assert!(queued.why(Goal::Failed).contains("only queued in jobs"));
    let outbox = strict("'read cell from db', 'write cell to db', 'send api.save via jobs outbox'");
    assert_eq!(play(&outbox).failed(), 20);
    let task = design(&direct);
    assert_eq!(with_needs(&task, &task).unwrap().flows[0].needs.len(), 2);
}

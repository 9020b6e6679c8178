//! What agreeing costs, and how an order ends when a message is lost.

use super::costs::{Cost, Writes, costs};
use super::rules::Presumption;
use crate::shop::Outcome;
use kernel::{Class, Deed, Run, Time, Verdict, World};
use lab_kit::Entry;

fn entry() -> &'static Entry {
    lab_kit::testing::entry::<crate::two_phase_commit::TwoPhaseCommit>()
}

/// Mohan, Lindsay and Obermarck 1986, table II, of an order that is committed: what the coordinator
/// writes and forces, what each subordinate writes and forces, and the messages each way.
#[test]
fn a_commit_costs_what_is_published() {
    let writes = |records, forced| Writes { records, forced };
    let published = [
        (Presumption::Nothing, writes(2, 1), writes(2, 2), 2, 2),
        (Presumption::Abort, writes(2, 1), writes(2, 2), 2, 2),
        (Presumption::Commit, writes(2, 2), writes(2, 1), 2, 1),
    ];
    let counted = costs();
    let committed: Vec<_> = counted
        .iter()
        .filter(|cost| cost.outcome == Outcome::Commit)
        .map(|c| (c.presumption, c.coordinator, c.service, c.to_service, c.from_service))
        .collect();
    assert_eq!(committed, published);
}

/// What presuming an abort saves of it, and what presuming a commit costs it.
#[test]
fn an_abort_costs_least_where_it_is_presumed() {
    let counted = costs();
    let of = |presumption| {
        let is_match = |c: &&Cost| c.presumption == presumption && c.outcome == Outcome::Abort;
        let cost = counted.iter().find(is_match).expect("it is counted");
        let Cost { coordinator, service, .. } = cost;
        (coordinator.forced, service.forced, cost.to_service, cost.from_service)
    };
    assert_eq!(of(Presumption::Nothing), (1, 2, 2, 2));
    assert_eq!(of(Presumption::Abort), (0, 1, 2, 1));
    assert_eq!(of(Presumption::Commit), (1, 2, 2, 2));
}

/// A run of the one order in which the first message of a kind is lost.
fn without(kind: &str) -> Run {
    let mut run = entry().run("one-order&refusals=0").expect("it is a scene");
    for _ in 0..100 {
        let offers = run.offers().events;
        let message = offers.iter().position(|offer| {
            let said = offer.label.rsplit(": ").next();
            offer.class == Class::Message && said.is_some_and(|said| said == kind)
        });
        if let Some(index) = message {
            run.take(Deed::Drop(index as u32)).expect("a message can be lost");
            return run;
        }
        assert!(run.step(), "nobody says {kind:?}");
    }
    panic!("nobody says {kind:?}");
}

/// Lost prepare, vote, decision and acknowledgement: each ends as it should, and is a preset.
#[test]
fn whatever_is_lost_the_order_ends_as_it_should() {
    let lost = [
        ("lost-prepare", "prepare order 1", Outcome::Abort),
        ("lost-vote", "yes to order 1", Outcome::Abort),
        ("lost-decision", "commit order 1", Outcome::Commit),
        ("lost-ack", "ack of order 1", Outcome::Commit),
    ];
    for (key, kind, outcome) in lost {
        let mut run = without(kind);
        run.advance(Time::END, 1_000);
        let pinned = entry().begin(key).expect("there is such a preset");
        let link = kernel::link::write(entry().knobs, &run);
        assert_eq!(run.recipe().cues, pinned.cues, "{key}: the way is now {link}");
        let machine = run.machine();
        let frame = World::<super::TwoPhaseCommit>::frame(machine, machine.now());
        let state = frame.expect("it is this lab's machine").state;
        for node in [1, 2] {
            let settled = super::laws::outcome(state, node, 1);
            let nothing = outcome == Outcome::Abort && settled.is_none();
            assert!(settled == Some(outcome) || nothing, "{key}: {settled:?}");
        }
        let broken =
            run.verdicts().into_iter().any(|verdict| matches!(verdict, Verdict::Broken(_)));
        assert!(!broken && machine.next_due().is_none(), "{key} does not come to rest");
    }
}

#[test]
fn a_service_that_aborts_alone_has_still_voted_yes() {
    let scene = "mistake=impatient&order-every=250&jitter=300&loss=50&copies=100&repair=300&nature=0.0.1500000&seed=4";
    let mut run = entry().run(scene).expect("it is a scene");
    run.advance(Time::END, 2_000);
    assert_eq!(
        lab_kit::testing::broken(&run),
        [super::laws::ALL_AGREE, super::laws::DECISIONS_STAY]
    );
}

#[test]
fn a_service_that_voted_no_has_aborted_without_a_record() {
    let mut run = entry().run("hopeful").expect("it is a scene");
    run.advance(Time::END, 100);
    assert!(lab_kit::testing::broken(&run).contains(&super::laws::ALL_AGREE));
}

//! The first steps of *Play*: order a dish, and crash the coordinator. The choices that follow are in `fix.rs`.

use super::ThreePhaseCommit;
use super::protocol::{Message, ProtocolFact, Why};
use super::rules::ThreePhase;
use crate::cluster::{Action, Envelope, Event, Fact, Node, Power, State};
use crate::shop::outcomes::reached;
use crate::shop::play::{self, Answer, named, news, stocked_order_until};
use crate::shop::{self, COORDINATOR, Number, Order, Service};
use kernel::{Frame, Machine, Model, Tone, UserAction};
use lab_kit::play::{Outcome, Play, Script, facts, frame};

pub const PLAY: Play = Play {
    preset: "by-hand",
    script: Some("three-phase"),
    param: "detector",
    buttons: &["order ramen", "order tacos"],
    outcome,
    refusal: play::refusal::<ThreePhase>,
    fault,
    repair: play::REPAIR,
    tested: super::story::TESTED,
    ..Play::NONE
};

/// The coordinator crashes while it sends its pre-commits, so the last service gets none.
fn fault(script: &mut Script) -> Option<String> {
    if script.plays_by_itself() {
        return script.inject(plain_fault);
    }
    script.settle()?;
    let shop = script.frame::<ThreePhaseCommit>()?.model.protocol.shop;
    let is_last = |event: &Event<ThreePhase>| match event {
        Event::Arrive(it) => it.to == shop.services && pre_commit(it).is_some(),
        _ => false,
    };
    stocked_order_until::<ThreePhaseCommit>(script, &shop, |frame| {
        frame.event_queue.iter().any(|it| is_last(&it.event))
    })?;
    script.handle::<ThreePhaseCommit>(is_last, UserAction::Drop)?;
    script.act("crash 0")?;
    Some("Crash the coordinator".to_owned())
}

/// The order that a message of the coordinator pre-commits.
fn pre_commit(envelope: &Envelope<ThreePhase>) -> Option<Number> {
    match envelope.message {
        Message::PreCommit(number) if envelope.from == COORDINATOR => Some(number),
        _ => None,
    }
}

/// A sentence that names the service to which a crashed coordinator has delivered no pre-commit.
fn missed_pre_commit(frame: &Frame<'_, ThreePhaseCommit>, number: Number) -> Option<String> {
    let is_it = |it: &Envelope<ThreePhase>| pre_commit(it) == Some(number);
    let has_arrived = |node| {
        facts(frame).any(|fact| matches!(fact, Fact::Arrived(it) if it.to == node && is_it(it)))
    };
    let node = facts(frame).find_map(|fact| match fact {
        Fact::Sent(it) if is_it(it) && !has_arrived(it.to) => Some(it.to),
        _ => None,
    })?;
    let name = frame.model.protocol.shop.name(node);
    (frame.state.server(COORDINATOR).power == Power::Down)
        .then(|| format!("The coordinator crashed, and its pre-commit never reached the {name}. "))
}

fn plain_fault(lab: &ThreePhaseCommit, state: &State<ThreePhase>) -> Option<Action<ThreePhase>> {
    let crash = |node| Action::Crash(node);
    let mut servers = COORDINATOR..=lab.protocol.shop.services;
    servers.find(|node| lab.accepts(state, &crash(*node))).map(crash)
}

fn outcome(machine: &dyn Machine) -> Option<Outcome> {
    let frame = frame::<ThreePhaseCommit>(machine)?;
    play::outcome(&frame, |order, answer| tell(&frame, order, answer))
}

/// The server that first decided an order, and its reason.
fn decision(frame: &Frame<'_, ThreePhaseCommit>, number: Number) -> Option<(Node, Why)> {
    let decided = |(node, news): (Node, &ProtocolFact)| match *news {
        ProtocolFact::Decided(it, _, why) if it == number => Some((node, why)),
        _ => None,
    };
    news(frame).filter_map(decided).last()
}

fn tell(frame: &Frame<'_, ThreePhaseCommit>, order: Order, answer: Answer) -> Outcome {
    use shop::Outcome::{Abort, Commit};
    let (shop, state, name) = (&frame.model.protocol.shop, frame.state, named(order));
    let result = |node| reached(&state.history.0, order.number, node);
    let first = |it| shop.services().chain([COORDINATOR]).find(|node| result(*node) == Some(it));
    let missed = missed_pre_commit(frame, order.number);
    if let (Some(one), Some(other)) = (first(Commit), first(Abort)) {
        let (one, other) = (shop.name(one), shop.name(other));
        let text = format!(
            "{}The servers disagree: the {one} committed your {name}, but the {other} aborted it.",
            missed.unwrap_or_default()
        );
        return Outcome::new(Tone::Lost, &text);
    }
    let agreed = result(1).filter(|it| shop.services().all(|node| result(node) == Some(*it)));
    let is_down = state.server(COORDINATOR).power == Power::Down;
    let (tone, text) = match (answer, agreed, decision(frame, order.number)) {
        (Some(Commit), _, Some((1.., _))) => (
            Tone::Ok,
            format!(
                "Your {name} is confirmed. The services had committed it without the coordinator, which has \
                 adopted their decision."
            ),
        ),
        (Some(Commit), ..) => (
            Tone::Ok,
            format!(
                "Your {name} is confirmed. Every service voted yes. The coordinator announced that with a \
                 pre-commit, and only then committed."
            ),
        ),
        (Some(Abort), ..) => {
            let why = reason(frame, order.number);
            (Tone::Wait, format!("Your {name} is refused: {why}. So nothing is taken."))
        }
        (None, Some(Commit), _) if let Some(missed) = missed => (
            Tone::Ok,
            format!("{missed}Still, no service is blocked: all of them committed your {name}."),
        ),
        (None, Some(Commit), Some((1.., Why::AllYes))) if is_down => (
            Tone::Ok,
            format!(
                "The coordinator crashed, but no service is blocked. The pre-commit proved that all had voted \
                 yes, so they committed your {name}."
            ),
        ),
        (None, Some(Abort), Some((1.., Why::AllUncertain))) if is_down => (
            Tone::Ok,
            format!(
                "The coordinator crashed, but no service is blocked. None had a pre-commit, so the services \
                 aborted your {name}, and released their locks."
            ),
        ),
        (None, ..) => return play::unanswered(order, agreed, &play::obstacle(shop, state)),
    };
    Outcome::new(tone, &text)
}

/// Why an order was aborted.
fn reason(frame: &Frame<'_, ThreePhaseCommit>, number: Number) -> String {
    let shop = &frame.model.protocol.shop;
    let why = news(frame).filter_map(|(node, news)| match *news {
        ProtocolFact::Lacking(it, true) if it == number => {
            Some("another order has the lock".to_owned())
        }
        ProtocolFact::Lacking(it, false) if it == number => {
            Some(["no ", Service::of(node).unit(), " is left"].concat())
        }
        ProtocolFact::Votes(it, false) if it == number => {
            Some(["the ", shop.name(node), " voted no"].concat())
        }
        ProtocolFact::Decided(it, _, Why::Crash) if it == number => {
            Some("a service has crashed".to_owned())
        }
        ProtocolFact::Decided(it, _, Why::Silence) if it == number => {
            Some("a service did not answer in time".to_owned())
        }
        _ => None,
    });
    why.last()
        .or_else(|| play::never_received(frame))
        .unwrap_or_else(|| "the servers could not finish it together".to_owned())
}

#[cfg(test)]
mod tests {
    #[track_caller]
    fn says(scene: &str, presses: &[&str], words: &str) {
        crate::shop::play::assert_says::<super::ThreePhaseCommit>(scene, presses, words);
    }

    #[test]
    fn the_services_commit_without_the_coordinator_and_it_answers_after_its_restart() {
        let presses = ["order ramen", "break", "restart 0"];
        says(
            "by-hand",
            &presses[..1],
            "Your order of ramen is confirmed. Every service voted yes.",
        );
        says(
            "by-hand",
            &presses[..2],
            "never reached the DeliveryService. Still, no service is blocked: all of them committed",
        );
        says("by-hand", &presses, "ramen is confirmed. The services had committed it without");
    }

    #[test]
    fn services_that_decide_alone_disagree_after_the_crash() {
        let presses = ["order ramen", "order ramen", "break"];
        says("by-hand&mistake=alone", &presses, "but the DeliveryService aborted it.");
    }

    #[test]
    fn an_order_that_cannot_commit_says_why() {
        says("by-hand&stock=1", &["order ramen"; 2], "is refused: no dish is left.");
        says("by-hand", &["cut 0-2", "order ramen"], "has no answer. A link is partitioned");
        says("all-uncertain", &["wait"], "None had a pre-commit");
        says("taken-for-crashed", &["wait"], "but the DeliveryService aborted it.");
    }

    #[test]
    fn an_order_to_a_crashed_coordinator_is_refused_after_the_repair() {
        let presses = ["crash 0", "order tacos", "repair", "order tacos"];
        says(
            "by-hand",
            &presses[..3],
            "tacos is refused: the coordinator was down, and never received it",
        );
        says("by-hand", &presses, "tacos is confirmed");
        says("by-hand", &["break", "repair"], "ramen is confirmed");
    }

    #[test]
    fn a_restocked_shop_serves_300_orders() {
        says("by-hand", &["order ramen"; 3], "Press “Restock the shop”.");
        crate::shop::play::assert_serves::<super::ThreePhaseCommit>("by-hand", 300, "is confirmed");
    }

    #[test]
    fn a_further_fault_is_named_before_the_open_order() {
        says(
            "by-hand",
            &["break", "crash 1"],
            "InventoryService crashed. The coordinator crashed, and",
        );
    }
}

//! The three steps of *Play*: order a dish, crash the coordinator, and ask whether an order can be left half done.

use super::TwoPhaseCommit;
use super::laws::{self, counter};
use super::protocol::{News, Why};
use super::rules::{Agreement, TwoPhase};
use crate::cluster::{Fact, Node, Power, State};
use crate::shop::{self, COORDINATOR, DISHES, Order, PlaceOrder, Served, Service, Shop};
use kernel::{Frame, Machine, Model, Tone};
use lab_kit::measure::numbers::list;
use lab_kit::steps::{Outcome, Script, Steps, facts, frame};

pub(super) const STEPS: Steps = Steps::new(outcome, fault, "half-done");

/// The coordinator crashes at the worst moment: when every service has voted yes to a new order.
fn fault(script: &mut Script) -> Option<String> {
    script.settle()?;
    let shop = script.frame::<TwoPhaseCommit>()?.model.protocol.shop.clone();
    let is_worst = |frame: &Frame<'_, TwoPhaseCommit>| match frame.model.protocol.agreement {
        Agreement::TwoPhase => in_doubt(&shop, frame.state).len() == shop.services().len(),
        _ => laws::desk(frame.state).is_some_and(|desk| !desk.deals.is_empty()),
    };
    PlaceOrder::menu(&shop).find_map(|order| {
        script.attempt(|it| it.act(&order.write()).and_then(|()| it.until(is_worst)))
    })?;
    script.act("crash 0")?;
    Some("Crash the coordinator".to_owned())
}

/// The services that have voted yes and know no decision, each with its order.
fn in_doubt(shop: &Shop, state: &State<TwoPhase>) -> Vec<(Node, Order)> {
    let doubt =
        |node| Some((node, counter(state, node)?.jobs.iter().find(|job| job.is_in_doubt())?.order));
    shop.services().filter_map(doubt).collect()
}

fn news<'a>(frame: &Frame<'a, TwoPhaseCommit>) -> impl Iterator<Item = (Node, News)> + use<'a> {
    facts(frame).filter_map(|fact| {
        if let Fact::News(node, news) = fact { Some((*node, *news)) } else { None }
    })
}

fn dish(order: Order) -> &'static str {
    DISHES[usize::from(order.dish)]
}

fn outcome(machine: &dyn Machine) -> Option<Outcome> {
    let frame = frame::<TwoPhaseCommit>(machine)?;
    let doubts = in_doubt(&frame.model.protocol.shop, frame.state);
    let is_down = frame.state.server(COORDINATOR).power == Power::Down;
    let (order, outcome) = match doubts.first() {
        Some((_, order)) if is_down => (*order, blocked(&frame, &doubts)),
        _ => {
            let mut latest =
                facts(&frame).filter(|fact| is_fault_or_repair(fact) || served(fact).is_some());
            match (facts(&frame).find_map(served), latest.next()?) {
                (Some(Served::Placed(order)), _) => (order, unanswered(&frame, order)),
                (Some(Served::Answered(order, result)), Fact::News(..)) => {
                    (order, answered(&frame, order, result))
                }
                (_, change) => {
                    return Some(Outcome::of_change(&frame.model.say(change), "Order a dish."));
                }
            }
        }
    };
    let outcome =
        match laws::half_done(frame.model, frame.state).filter(|_| frame.agenda.is_empty()) {
            Some(why) => Outcome::new(Tone::Lost, &format!("An order is half done: {why}.")),
            None => outcome,
        };
    Some(outcome.marking(format!("order {}", order.number)))
}

fn served(fact: &Fact<TwoPhase>) -> Option<Served> {
    shop::served(fact).filter(|it| !matches!(it, Served::TurnedAway))
}

fn is_fault_or_repair(fact: &Fact<TwoPhase>) -> bool {
    matches!(
        fact,
        Fact::Crashed(..) | Fact::Restarted(_) | Fact::Paused(_) | Fact::Resumed(_) | Fact::Cut(..)
    )
}

fn blocked(frame: &Frame<'_, TwoPhaseCommit>, doubts: &[(Node, Order)]) -> Outcome {
    let (shop, order) = (&frame.model.protocol.shop, doubts[0].1);
    if !news(frame).any(|(_, news)| matches!(news, News::Asks(number) if number == order.number)) {
        return Outcome::pending(&format!(
            "The coordinator has crashed. Your order of {} waits for a decision.",
            dish(order)
        ));
    }
    let who = match doubts {
        [(node, _)] => format!("{} is blocked: it", shop.name(*node)),
        [_, _] if shop.services().len() == 2 => "Both services are blocked: they".to_owned(),
        _ => {
            list(&Vec::from_iter(doubts.iter().map(|(node, _)| shop.name(*node).to_owned())))
                + " are blocked: they"
        }
    };
    let text = format!(
        "{who} voted yes, and may not decide alone. Your order of {} stays open, and its locks stay held, until the \
         coordinator is back.",
        dish(order)
    );
    Outcome::new(Tone::Lost, &text)
}

fn unanswered(frame: &Frame<'_, TwoPhaseCommit>, order: Order) -> Outcome {
    let (shop, dish) = (&frame.model.protocol.shop, dish(order));
    let is_lost = facts(frame).take_while(|fact| served(fact).is_none()).any(is_fault_or_repair);
    let results =
        Vec::from_iter(shop.services().map(|node| laws::outcome(frame.state, node, order.number)));
    let all = |result| results.iter().all(|it| *it == Some(result));
    let (tone, text) = if !frame.agenda.is_empty()
        && !(is_lost && in_doubt(shop, frame.state).is_empty())
    {
        return Outcome::pending(&format!("Your order of {dish} is under way."));
    } else if all(shop::Outcome::Abort) {
        (
            Tone::Ok,
            format!(
                "Every service has aborted your order of {dish}, and released its locks. Nothing is half done."
            ),
        )
    } else if all(shop::Outcome::Commit) {
        (
            Tone::Ok,
            format!(
                "Every service has committed your order of {dish}, though no answer has reached you."
            ),
        )
    } else {
        (Tone::Wait, format!("Your order of {dish} has no answer."))
    };
    Outcome::new(tone, &text)
}

fn answered(frame: &Frame<'_, TwoPhaseCommit>, order: Order, result: shop::Outcome) -> Outcome {
    let (rules, dish) = (&frame.model.protocol, dish(order));
    let is_atomic = rules.agreement == Agreement::TwoPhase;
    let reason = |(node, news)| match news {
        News::Lacking(number, is_locked) if number == order.number => Some(match is_locked {
            true => format!("another order has the lock at {}", rules.shop.name(node)),
            false => format!("{} has no {} left", rules.shop.name(node), Service::of(node).unit()),
        }),
        News::Decided(number, _, Why::TimeOut) if number == order.number => {
            Some("a service did not answer in time".into())
        }
        News::Votes(number, false) if number == order.number => {
            Some(format!("{} voted no", rules.shop.name(node)))
        }
        _ => None,
    };
    let (tone, text) = match (result, news(frame).find_map(reason)) {
        (shop::Outcome::Commit, None) if is_atomic => (
            Tone::Ok,
            "confirmed. Every service voted yes, so the coordinator told all of them to commit."
                .to_owned(),
        ),
        (shop::Outcome::Commit, _) => (Tone::Ok, "confirmed.".to_owned()),
        (shop::Outcome::Abort, why) => {
            let why =
                why.unwrap_or_else(|| "the coordinator has no decision to commit it".to_owned());
            let rest =
                if is_atomic { " So every service aborts, and nothing is taken." } else { "" };
            (Tone::Wait, format!("refused: {why}.{rest}"))
        }
    };
    Outcome::new(tone, &format!("Your order of {dish} is {text}"))
}

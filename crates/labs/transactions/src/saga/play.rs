//! The first steps of *Play*: order a dish, and lose a compensation. The choices that follow are in `fix.rs`.

use super::Saga;
use super::journal::Mark;
use super::properties::{is_half_done, numbers, store};
use super::protocol::{Message, ProtocolFact, Timer};
use super::rules::Sagas;
use crate::cluster::{Action, Envelope, Event, Fact, Node, Power, State};
use crate::shop::play::{self, Answer, customers, named, news, order_until};
use crate::shop::{self, COORDINATOR, Number, Order, Service};
use kernel::{Frame, Machine, Tone, UserAction};
use lab_kit::play::{Outcome, Play, Script, facts, frame};

pub const PLAY: Play = Play {
    preset: "fire-and-forget",
    script: Some("orchestrated"),
    param: "style",
    buttons: &["order ramen", "order tacos"],
    outcome,
    refusal: play::refusal::<Sagas>,
    fault,
    repair: play::REPAIR,
    tested: super::story::TESTED,
    ..Play::NONE
};

const INVENTORY: Node = Service::Inventory.node();
const DELIVERY: Node = Service::Delivery.node();

/// An order finds no rider when it has taken its dish, and the compensation is lost.
fn fault(script: &mut Script) -> Option<String> {
    if script.plays_by_itself() {
        return script.inject(plain_fault);
    }
    script.settle()?;
    let frame = script.frame::<Saga>()?;
    let shop = frame.model.protocol.shop;
    let free = store(frame.state, DELIVERY).table.left.iter().filter(|left| **left > 0).count();
    for _ in 0..free {
        order_until::<Saga>(script, &shop, |frame| {
            customers(frame.state).is_some_and(|it| it.open.is_empty())
                && matches!(rider(frame.state), Some(Mark::Taken(_)))
        })?;
    }
    order_until::<Saga>(script, &shop, |frame| rider(frame.state) == Some(Mark::Refused))?;
    let is_undo = |event: &Event<Sagas>| {
        matches!(event, Event::Arrive(Envelope { message: Message::Undo(_), .. }))
    };
    script.until::<Saga>(|frame| frame.event_queue.iter().any(|it| is_undo(&it.event)))?;
    script.handle::<Saga>(is_undo, UserAction::Drop)?;
    Some("Lose a compensation".to_owned())
}

fn plain_fault(lab: &Saga, state: &State<Sagas>) -> Option<Action<Sagas>> {
    let shop = &lab.protocol.shop;
    let is_up = |node: &u8| state.server(*node).power != Power::Down;
    let half = numbers(lab, state).into_iter().any(|number| is_half_done(lab, state, number));
    // An order that is half done still needs the last service.
    let first = if half { shop.services } else { 1 };
    let nodes = [first, shop.services, COORDINATOR].into_iter().chain(shop.services());
    nodes.into_iter().find(is_up).map(Action::Crash)
}

/// The second step of the latest order.
fn rider(state: &State<Sagas>) -> Option<Mark> {
    store(state, DELIVERY).mark(customers(state)?.placed)
}

fn outcome(machine: &dyn Machine) -> Option<Outcome> {
    let frame = frame::<Saga>(machine)?;
    let outcome = play::outcome(&frame, |order, answer| tell(&frame, order, answer))?;
    // In a choreography the resends of a step go on for ever, once its compensation is lost.
    let is_stuck =
        |order: &&Order| !outcome.is_final && uncompensated(&frame, order.number).is_some();
    Some(match customers(frame.state)?.open.last().filter(is_stuck) {
        Some(order) => play::marked(tell(&frame, *order, None), *order),
        None => outcome,
    })
}

fn tell(frame: &Frame<'_, Saga>, order: Order, answer: Answer) -> Outcome {
    let (shop, state, name) = (&frame.model.protocol.shop, frame.state, named(order));
    let step = |node| store(state, node).step(order.number);
    let is_done = |node| step(node).is_some_and(|step| matches!(step.mark, Mark::Taken(_)));
    let first = |done| shop.services().find(|node| is_done(*node) == done);
    let twice = shop.services().find(|node| step(*node).is_some_and(|step| step.taken > 1));
    let undone_twice = shop.services().find(|node| step(*node).is_some_and(|step| step.undone > 1));
    let obstacle = play::obstacle(shop, state);
    let (tone, text) = match (twice, first(true), first(false), answer) {
        (Some(node), ..) => (
            Tone::Lost,
            format!(
                "The {} did its step twice for your {name}: it did not recognise a repeated request.",
                shop.name(node)
            ),
        ),
        _ if let Some(node) = undone_twice => (
            Tone::Lost,
            format!(
                "The {} compensated your {name} twice, so its stock is one too high.",
                shop.name(node)
            ),
        ),
        _ if let Some(done) = uncompensated(frame, order.number) => (
            Tone::Lost,
            format!(
                "Your {name} is half done: {}, and the compensation never arrived. The {} stays taken.",
                reason(frame, order.number),
                Service::of(done).unit()
            ),
        ),
        (_, Some(done), Some(missing), _) => {
            let (done, missing) = (Service::of(done).unit(), Service::of(missing).unit());
            let rest = if state.is_calm() { "" } else { " The saga waits, and holds no lock." };
            (
                Tone::Lost,
                format!(
                    "Your {name} is half done: the {done} is taken, the {missing} is not.{obstacle}{rest}"
                ),
            )
        }
        (.., Some(shop::Outcome::Commit)) => {
            let rest = if shop.services > 2 { ", then the rest" } else { "" };
            (
                Tone::Ok,
                format!(
                    "Your {name} is confirmed. Each service committed its own step: first the dish, then the \
                     rider{rest}."
                ),
            )
        }
        (.., Some(shop::Outcome::Abort)) => {
            let (why, undone) = (reason(frame, order.number), compensation(frame, order));
            (Tone::Wait, format!("Your {name} is refused: {why}. {undone}"))
        }
        (_, _, missing, None) => {
            let result = missing.is_none().then_some(shop::Outcome::Commit);
            return play::unanswered(order, result, &obstacle);
        }
    };
    Outcome::new(tone, &text)
}

/// The service that waits for a compensation which no server will send again.
fn uncompensated(frame: &Frame<'_, Saga>, number: Number) -> Option<Node> {
    let (rules, state) = (&frame.model.protocol, frame.state);
    let may_help = |event: &Event<Sagas>| match event {
        Event::Arrive(it) => !matches!(it.message, Message::Do(..) | Message::Asks(_)),
        Event::Timer(_, Timer::Customers(_) | Timer::Back(_)) => false,
        Event::Timer(_, Timer::Retry(_)) => rules.is_orchestrated(),
        _ => true,
    };
    let is_over = state.is_calm()
        && rules.undo_timer(number) != Some(Timer::Retry(number))
        && !frame.event_queue.iter().any(|it| may_help(&it.event));
    let mark = |node| store(state, node).mark(number);
    let waits = |node: &Node| {
        matches!(
            (mark(*node), mark(*node + 1)),
            (Some(Mark::Taken(_)), Some(Mark::Refused | Mark::Undone(_)))
        )
    };
    (INVENTORY..rules.shop.services).find(waits).filter(|_| is_over)
}

/// Why an order was cancelled.
fn reason(frame: &Frame<'_, Saga>, number: Number) -> String {
    let shop = &frame.model.protocol.shop;
    let why = news(frame).find_map(|(node, news)| match *news {
        ProtocolFact::Refused(it, Some(_)) if it == number => {
            Some(["no ", Service::of(node).unit(), " was left"].concat())
        }
        ProtocolFact::Refused(it, None) if it == number => {
            Some(["the ", shop.name(node), " declined its step"].concat())
        }
        ProtocolFact::GaveUp(it, node) if it == number => {
            Some(["the ", shop.name(node), " did not answer in time"].concat())
        }
        _ => None,
    });
    why.or_else(|| play::never_received(frame))
        .unwrap_or_else(|| "a request or a step has failed".to_owned())
}

/// What became of the dish of a cancelled order.
fn compensation(frame: &Frame<'_, Saga>, order: Order) -> &'static str {
    let is_back = news(frame).any(
        |(_, news)| matches!(*news, ProtocolFact::PutBack { number, .. } if number == order.number),
    );
    let is_undo = |fact: &&Fact<Sagas>| matches!(fact, Fact::Sent(it) if it.to == INVENTORY && it.message == Message::Undo(order));
    let has_taken = store(frame.state, INVENTORY).step(order.number).is_some_and(|it| it.taken > 0);
    match (is_back, facts(frame).filter(is_undo).count()) {
        // The dish was cooked again before its compensation came.
        (false, _) if has_taken => "Step 1 was already done, so the saga compensated it.",
        (false, _) => "No step had to be undone.",
        (true, 0 | 1) => "Step 1 had already taken the dish, so a compensation put the dish back.",
        (true, _) => {
            "The compensation was not acknowledged, so the saga resent it. The dish is back."
        }
    }
}

#[cfg(test)]
mod tests {
    #[track_caller]
    fn says(scene: &str, presses: &[&str], words: &str) {
        crate::shop::play::assert_says::<super::Saga>(scene, presses, words);
    }

    #[test]
    fn an_order_without_a_rider_is_compensated_even_if_a_message_is_lost() {
        says("by-hand", &["order tacos"], "Your order of tacos is confirmed.");
        says(
            "by-hand",
            &["order ramen"; 2],
            "no rider was left. Step 1 had already taken the dish",
        );
        says("by-hand", &["break"], "the saga resent it. The dish is back.");
        says(
            "fire-and-forget",
            &["break"],
            "the compensation never arrived. The dish stays taken.",
        );
    }

    #[test]
    fn an_order_is_half_done_until_a_crashed_service_is_back() {
        let presses = ["crash 2", "order ramen", "wait", "restart 2"];
        says("by-hand", &presses[..2], "the rider is not. The DeliveryService is down.");
        says("by-hand", &presses, "Your order of ramen is confirmed.");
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
    }

    #[test]
    fn a_choreography_that_sends_once_leaves_the_dish_taken() {
        says("fire-and-forget&style=choreographed", &["break"], "The dish stays taken.");
    }

    #[test]
    fn one_resend_makes_up_for_one_lost_compensation() {
        for style in ["orchestrated", "choreographed"] {
            says(
                &format!("by-hand&mistake=two-tries&style={style}"),
                &["break"],
                "The dish is back.",
            );
        }
    }

    #[test]
    fn an_early_resend_repeats_a_compensation_without_a_key() {
        says(
            "by-hand&mistake=keyless-undo&retry=50",
            &["order ramen"; 2],
            "ramen twice, so its stock",
        );
    }

    #[test]
    fn a_saga_that_never_ends_leads_to_a_new_start() {
        says("fire-and-forget", &["break", "repair"], "Press “Start again”.");
    }

    #[test]
    fn a_restocked_shop_serves_300_orders() {
        says("by-hand", &["order ramen"; 2], "put the dish back. Press “Restock the shop”.");
        crate::shop::play::assert_serves::<super::Saga>("by-hand", 300, "is confirmed");
    }
}

//! What the labs of the shop share in the steps of *Play*: the user's latest order, and when to report on it.

use super::{
    COORDINATOR, CustomerFact, Customers, DISHES, Order, OrderProtocol, PlaceOrder, Service, Shop,
    Table, remedies, served,
};
use crate::cluster::{Cluster, Envelope, Event, Fact, Node, Power, Protocol, State};
use kernel::{Frame, Machine, Model, Tone};
use lab_kit::measure::numbers::counted;
use lab_kit::play::{Outcome, Script, facts, frame};

/// The repairs, the most urgent first.
pub(crate) const REPAIR: &str = "recover |restart |resume |heal |retry|restock";

/// What the customer of an order was told, if anything.
pub(crate) type Answer = Option<super::Outcome>;

/// Places the first order on the menu that leads to a matching frame, and plays up to that frame.
pub(crate) fn order_until<M: Model>(
    script: &mut Script,
    shop: &Shop,
    is_reached: impl Fn(&Frame<'_, M>) -> bool,
) -> Option<()> {
    PlaceOrder::menu(shop).find_map(|order| {
        script.attempt(|it| it.act(&order.write()).and_then(|()| it.until(&is_reached)))
    })
}

/// The same, after a restock if the shop lacks what every order needs.
pub(crate) fn stocked_order_until<M: Model>(
    script: &mut Script,
    shop: &Shop,
    is_reached: impl Fn(&Frame<'_, M>) -> bool,
) -> Option<()> {
    order_until(script, shop, &is_reached).or_else(|| {
        script.act("restock")?;
        script.settle()?;
        order_until(script, shop, &is_reached)
    })
}

/// “order of ramen”.
pub(crate) fn named(order: Order) -> String {
    ["order of ", DISHES[usize::from(order.dish)]].concat()
}

/// The protocol's facts that a frame still has, the newest first.
pub(crate) fn news<'a, P: Protocol>(
    frame: &Frame<'a, Cluster<P>>,
) -> impl Iterator<Item = (Node, &'a P::ProtocolFact)> + use<'a, P> {
    facts(frame).filter_map(|fact| match fact {
        Fact::Protocol(node, news) => Some((*node, news)),
        _ => None,
    })
}

pub(crate) fn is_fault_or_repair<P: Protocol>(fact: &Fact<P>) -> bool {
    use Fact::{Clogged, Crashed, Cut, Healed, Paused, Restarted, Restocked, Resumed};
    matches!(
        fact,
        Crashed(..)
            | Restarted(_)
            | Paused(_)
            | Resumed(_)
            | Cut(..)
            | Clogged(..)
            | Healed(..)
            | Restocked
    )
}

/// The latest order, if it is open or has its answer among these facts. An open one may be older than all facts,
/// because resends push them out.
pub(crate) fn latest<'a, P: OrderProtocol>(
    customers: &Customers,
    mut facts: impl Iterator<Item = &'a Fact<P>>,
) -> Option<(Order, Answer)> {
    let is_latest = |order: &Order| order.number == customers.placed;
    customers.open.last().copied().filter(is_latest).map(|order| (order, None)).or_else(|| {
        facts.find_map(|fact| match served(fact)? {
            CustomerFact::Answered(order, answer) if is_latest(&order) => {
                Some((order, Some(answer)))
            }
            _ => None,
        })
    })
}

/// The sentence of the latest order, or of a fault or repair that has come after its answer.
pub(crate) fn outcome<P: OrderProtocol>(
    frame: &Frame<'_, Cluster<P>>,
    describe: impl FnOnce(Order, Answer) -> Outcome,
) -> Option<Outcome> {
    let Some((order, answer)) =
        latest(customers(frame.state)?, facts(frame).take_while(|fact| !is_fault_or_repair(fact)))
    else {
        let change = facts(frame).find(|fact| is_fault_or_repair(fact))?;
        return Some(Outcome::of_change(&frame.model.say(change), "Order a dish."));
    };
    let events = frame.event_queue.iter().map(|scheduled| &scheduled.event);
    let is_known = answer.is_some() || has_settled(frame.state, events, facts(frame));
    if !is_known {
        return Some(marked(under_way(order), order));
    }
    let mut outcome = describe(order, answer);
    outcome.text += &advice(frame, order, answer).unwrap_or_default();
    if answer.is_none() {
        outcome.text.insert_str(0, &further_change(frame.model, facts(frame)));
    }
    Some(marked(outcome, order))
}

/// The latest fault or repair that an open order has met, as a sentence before a space. Empty for a crash or restart of
/// the coordinator, of which the order's own sentence tells. The facts come newest first.
pub(crate) fn further_change<'a, P: OrderProtocol>(
    model: &Cluster<P>,
    facts: impl Iterator<Item = &'a Fact<P>>,
) -> String {
    match facts.take_while(|fact| served(fact).is_none()).find(|fact| is_fault_or_repair(fact)) {
        None | Some(Fact::Crashed(COORDINATOR, _) | Fact::Restarted(COORDINATOR)) => String::new(),
        Some(change) => model.say(change).text + ". ",
    }
}

/// The customers of a shop. Theirs is the last node.
pub(crate) fn customers<P: OrderProtocol>(state: &State<P>) -> Option<&Customers> {
    P::customers(state.servers.last()?.memory.as_ref()?)
}

/// How to go on after an order that was not confirmed, as a sentence after a space.
fn advice<P: OrderProtocol>(
    frame: &Frame<'_, Cluster<P>>,
    order: Order,
    answer: Answer,
) -> Option<String> {
    let (model, state) = (frame.model, frame.state);
    match answer {
        None if has_asked_in_vain(frame) => {
            Some(" Asking again brought no answer. Press “Start again”.".to_owned())
        }
        None => way_on(model, state),
        Some(super::Outcome::Abort)
            if !state.is_calm() || needs_restock(&model.protocol, state, order) =>
        {
            way_on(model, state)
        }
        Some(_) => None,
    }
}

/// Whether an order lacks something that a restock brings.
pub(crate) fn needs_restock<P: OrderProtocol>(
    protocol: &P,
    state: &State<P>,
    order: Order,
) -> bool {
    [Service::Inventory, Service::Delivery].into_iter().any(|service| {
        remedies::is_used_up(
            protocol,
            state,
            service,
            Table::wanted(protocol.shop(), service, order),
        )
    })
}

/// Whether the customers have retried since the latest order and repair, though nothing is broken or lost.
fn has_asked_in_vain<P: OrderProtocol>(frame: &Frame<'_, Cluster<P>>) -> bool {
    let customers = frame.model.protocol.shop().customers();
    let mut since = facts(frame).take_while(|fact| {
        !is_fault_or_repair(fact) && served(fact).is_none() && !matches!(fact, Fact::Lost(..))
    });
    frame.state.is_calm()
        && since.any(|fact| matches!(fact, Fact::TimerFired(node, _) if *node == customers))
}

/// Names the button of the repair, as a sentence after a space.
pub(crate) fn way_on<M: Model>(model: &M, state: &M::State) -> Option<String> {
    let mut menu = Vec::new();
    model.actions(state, &mut menu);
    model.by_hand(state, &mut menu);
    let offer = |verb| menu.iter().find(|action| model.write_action(action).starts_with(verb));
    let repair = REPAIR.split('|').find_map(offer)?;
    Some(format!(" Press “{}”.", model.name_action(repair)))
}

/// Why an order is not possible in a lab with one shop.
pub(crate) fn refusal<P: OrderProtocol>(machine: &dyn Machine, action: &str) -> Option<String> {
    let frame = frame::<Cluster<P>>(machine)?;
    let way_on = way_on(frame.model, frame.state).filter(|_| !has_asked_in_vain(&frame));
    why_not(&frame.model.protocol, frame.state, action, way_on)
}

/// The limit that an order has met.
pub(crate) fn why_not<P: OrderProtocol>(
    protocol: &P,
    state: &State<P>,
    action: &str,
    way_on: Option<String>,
) -> Option<String> {
    let (shop, dish) = (protocol.shop(), PlaceOrder::read(action)?.dish);
    if dish >= shop.dishes {
        return Some(format!(
            "The menu has no {}. Raise the parameter “dishes”.",
            DISHES[usize::from(dish)]
        ));
    }
    let Some(oldest) = customers(state)?.open.first() else {
        return Some("The shop has used up its order numbers. Press “Start again”.".to_owned());
    };
    Some(format!(
        "The shop takes only {} at a time, and your {} has no answer yet.{}",
        counted(shop.at_once, "order"),
        named(*oldest),
        way_on.as_deref().unwrap_or(" Press “Start again”.")
    ))
}

/// The reason of a refusal, if the coordinator was down when the latest order was sent.
pub(crate) fn never_received<P: OrderProtocol>(frame: &Frame<'_, Cluster<P>>) -> Option<String> {
    let customers = frame.model.protocol.shop().customers();
    let since =
        facts(frame).take_while(|fact| !matches!(served(fact), Some(CustomerFact::Placed(_))));
    let is_lost = since.filter_map(|fact| match fact {
        Fact::Lost(it, _) | Fact::Arrived(it) if it.from == customers => {
            Some(matches!(fact, Fact::Lost(..)))
        }
        _ => None,
    });
    is_lost.last()?.then(|| "the coordinator was down, and never received it".to_owned())
}

pub(crate) fn marked(outcome: Outcome, order: Order) -> Outcome {
    outcome.marking(format!("order {}", order.number))
}

pub(crate) fn under_way(order: Order) -> Outcome {
    Outcome::pending(&["Your ", &named(order), " is under way."].concat())
}

/// Whether the servers have done all that they can before a repair. Resends to a server that is down never end, so a
/// timer that has fired twice without progress counts as an end. The facts come newest first.
pub(crate) fn has_settled<'a, P: OrderProtocol>(
    state: &State<P>,
    events: impl Iterator<Item = &'a Event<P>>,
    facts: impl Iterator<Item = &'a Fact<P>>,
) -> bool {
    let is_up = |node: Node| state.server(node).power == Power::Up;
    // The last node is that of the customers, who talk only to the coordinator.
    let is_futile =
        |node: Node| usize::from(node) + 1 == state.servers.len() && !is_up(COORDINATOR);
    let mut is_idle = true;
    for event in events {
        match event {
            // The services may still decide among themselves.
            Event::Arrive(it) if !is_up(COORDINATOR) && is_up(it.to) => return false,
            Event::Timer(from, _) | Event::Arrive(Envelope { from, .. }) => {
                is_idle &= is_futile(*from);
            }
            Event::AutoRestart(_) | Event::AutoHeal(..) => {}
            Event::Disk(_) | Event::Boot(_) | Event::Notice(..) => return false,
        }
    }
    let mut fired = Vec::new();
    let is_repeated = |fact: &'a Fact<P>| {
        let Fact::TimerFired(node, timer) = fact else { return false };
        let is_known = fired.contains(&(node, timer));
        fired.push((node, timer));
        is_known
    };
    let is_progress = |fact: &Fact<P>| {
        matches!(fact, Fact::Forced(..) | Fact::Noticed(..))
            || is_fault_or_repair(fact)
            || served(fact).is_some()
    };
    is_idle || !state.is_calm() && facts.take_while(|fact| !is_progress(fact)).any(is_repeated)
}

/// The fault that lasts, as a sentence after a space. Empty without one.
pub(crate) fn obstacle<P: Protocol>(shop: &Shop, state: &State<P>) -> String {
    let of_server = |node: Node| match state.server(node).power {
        Power::Up => None,
        Power::Paused => Some([" The ", shop.name(node), " is paused."].concat()),
        Power::Down => Some([" The ", shop.name(node), " is down."].concat()),
    };
    let of_links = if state.is_calm() { "" } else { " A link is partitioned or stalled." };
    (COORDINATOR..=shop.services).find_map(of_server).unwrap_or_else(|| of_links.to_owned())
}

/// An order without an answer. `result` is how it has ended, where all services agree on that.
pub(crate) fn unanswered(order: Order, result: Answer, obstacle: &str) -> Outcome {
    let order = named(order);
    let Some(result) = result else {
        return Outcome::new(Tone::Wait, &format!("Your {order} has no answer.{obstacle}"));
    };
    let done = result.done();
    let text = format!(
        "Every service has {done} your {order}, though no answer has reached you.{obstacle}"
    );
    Outcome::new(Tone::Ok, &text)
}

/// The sentence after some presses in a scene has these words. “break” is the fault, “repair” its repair,
/// and “wait” lets many resends pass.
#[cfg(test)]
#[track_caller]
pub(crate) fn assert_says<L: lab_kit::Listed>(scene: &str, presses: &[&str], words: &str) {
    let entry = lab_kit::testing::entry::<L>();
    let (steps, mut run) = (entry.steps().unwrap(), entry.run(scene).unwrap());
    for press in presses {
        if *press == "wait" {
            run.advance(kernel::Time::END, 1_000);
            steps.finish(entry, &mut run);
        } else if *press == "repair" {
            let repair = entry.repair(run.machine()).expect("a repair is on offer");
            lab_kit::presses::press(entry, &mut run, &repair.text);
        } else {
            lab_kit::presses::press(entry, &mut run, press);
        }
    }
    let outcome = (steps.outcome)(run.machine()).unwrap();
    assert!(outcome.is_final && outcome.text.contains(words), "{outcome:?}");
}

/// Orders that are confirmed with the repairs on offer, and that violate no property.
#[cfg(test)]
#[track_caller]
pub(crate) fn assert_serves<L: lab_kit::Listed>(scene: &str, orders: usize, confirmed: &str) {
    let entry = lab_kit::testing::entry::<L>();
    let mut run = entry.run(scene).unwrap();
    for nth in 0..orders {
        lab_kit::presses::press(entry, &mut run, "order ramen");
        let text = (entry.play.outcome)(run.machine()).unwrap().text;
        assert!(text.contains(confirmed), "{scene}, order {nth}: {text}");
        if let Some(repair) = entry.repair(run.machine()) {
            assert_eq!(repair.text, "restock");
            lab_kit::presses::press(entry, &mut run, &repair.text);
        }
    }
    assert_eq!(run.broken_since(0), [""; 0]);
}

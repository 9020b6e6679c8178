//! The laws: what must always hold, and what a search has to see at least once.

use super::coordinator::{CoordinatorState, Phase};
use super::journal::{Disk, Ledger, Mark, Record, Store};
use super::protocol::{Memory, Message, ProtocolFact, Timer};
use super::rules::Sagas;
use crate::cluster::{Cluster, Event, Fact, History, Node, State};
use crate::shop::{COORDINATOR, CustomerFact, Number, Outcome, Service, Shop, outcomes};
use kernel::{Bag, Holds, Law};

type Model = Cluster<Sagas>;
type Scheduled<'a> = Bag<'a, Event<Sagas>>;

/// The sentence of the law that says what a saga is for.
pub const EVERY_SAGA_ENDS: &str = "Every saga ends, all done or all compensated";
/// The sentence of the law that what has ended is whole.
pub const WHAT_ENDED_IS_WHOLE: &str = "No order ends half done";
/// The sentence of the law of answers.
pub const ANSWERS_ARE_TRUE: &str = "Every customer is told the true outcome";
/// The sentence of the law of steps.
pub const STEPS_ONCE: &str = "No step takes effect twice";
/// The sentence of the law of compensations.
pub const COMPENSATIONS_ONCE: &str = "No compensation takes effect twice";
pub(super) const ALL_DONE: &str = "An order ends with every step done";
pub(super) const ALL_UNDONE: &str = "An order ends with every step undone";
pub(super) const HALF_DONE: &str = "An order is half done";

pub(super) const LAWS: &[Law<Model>] = &[
    Law::recoverable(EVERY_SAGA_ENDS, every_saga_ends),
    Law::always(WHAT_ENDED_IS_WHOLE, |model, state, scheduled| {
        what_ended_is_whole(model, state)?;
        none_is_abandoned(model, state, scheduled)
    }),
    Law::always_told(ANSWERS_ARE_TRUE, answers_are_true),
    Law::always(STEPS_ONCE, |_, state: &State<_>, _| state.history.0.verdict(STEPS_ONCE)),
    Law::always(COMPENSATIONS_ONCE, |_, state: &State<_>, _| {
        state.history.0.verdict(COMPENSATIONS_ONCE)
    }),
    Law::always("No dish or rider is lost or duplicated", conserved),
    Law::always("No rider has two orders at once", one_order_a_rider),
    Law::sometimes(ALL_DONE, |_, state, _| ended(state, Outcome::Commit)),
    Law::sometimes(ALL_UNDONE, |_, state, _| ended(state, Outcome::Abort)),
    Law::sometimes(HALF_DONE, can_be_half_done),
    Law::sometimes_told("A step is refused", |_, _, facts| {
        told(facts, |news| matches!(news, ProtocolFact::Refused(..)))
    }),
    Law::sometimes_told("A dish or rider is gone, then back", |_, _, facts| {
        told(facts, |news| matches!(news, ProtocolFact::PutBack { .. }))
    }),
    Law::sometimes_told("A participant recognises a resent request", |_, _, facts| {
        told(facts, |news| matches!(news, ProtocolFact::Repeated(_)))
    }),
];

/// What a service has on its disk.
pub(crate) fn store(state: &State<Sagas>, node: Node) -> &Store {
    match state.disk(node) {
        Disk::Service(store) => store,
        _ => unreachable!("a service has a service's disk"),
    }
}

/// What the coordinator has on its disk.
pub(super) fn ledger(state: &State<Sagas>) -> &Ledger {
    match state.disk(COORDINATOR) {
        Disk::Coordinator(ledger) => ledger,
        _ => unreachable!("the coordinator has a coordinator's disk"),
    }
}

/// What the coordinator knows, while it is up.
pub(super) fn coordinator(state: &State<Sagas>) -> Option<&CoordinatorState> {
    match state.memory(COORDINATOR)? {
        Memory::Coordinator(coordinator) => Some(coordinator),
        _ => None,
    }
}

/// Whether a service has done its step of an order and not compensated it, whether or not that has
/// reached its disk.
fn is_done(state: &State<Sagas>, node: Node, number: Number) -> bool {
    let takes =
        |record: &Record| matches!(record, Record::Took { order, .. } if order.number == number);
    let mut unwritten = state.server(node).unwritten.iter().map(|unwritten| &unwritten.record);
    matches!(store(state, node).mark(number), Some(Mark::Taken(_))) || unwritten.any(takes)
}

/// Whether a service has forgotten an order because it has ended.
fn is_over(state: &State<Sagas>, node: Node, number: Number) -> bool {
    number < store(state, node).low_watermark
}

/// Whether one service has done its step of an order and another has not.
pub(crate) fn is_half_done(model: &Model, state: &State<Sagas>, number: Number) -> bool {
    let known = |node: &Node| !is_over(state, *node, number);
    let mut services = model.protocol.shop.services().filter(known);
    let Some(first) = services.next() else { return false };
    let first = is_done(state, first, number);
    services.any(|node| is_done(state, node, number) != first)
}

/// The orders that are on any disk, by number.
pub(super) fn numbers(model: &Model, state: &State<Sagas>) -> Vec<Number> {
    let services = model.protocol.shop.services();
    let steps = services.flat_map(|node| &store(state, node).steps);
    let sagas = ledger(state).sagas.iter().map(|saga| saga.order.number);
    let numbers: Vec<Number> = sagas.chain(steps.map(|step| step.order.number)).collect();
    let mut numbers = kernel::order::sorted(numbers, |number| (u64::from(*number), 0));
    numbers.dedup();
    numbers
}

fn every_saga_ends(model: &Model, state: &State<Sagas>, _: &Scheduled<'_>) -> Holds {
    let open = |phase: Phase| !matches!(phase, Phase::Ended(_));
    if let Some(saga) = ledger(state).sagas.iter().find(|saga| open(saga.phase)) {
        return Err(format!("order {} has not ended", saga.order.number).into());
    }
    let half = numbers(model, state);
    match half.into_iter().find(|number| is_half_done(model, state, *number)) {
        Some(number) => Err(format!("order {number} is half done").into()),
        None => Ok(()),
    }
}

/// Whether all services agree with the outcome that an order is said to have.
fn is_whole(model: &Model, state: &State<Sagas>, number: Number, outcome: Outcome) -> Holds {
    let wanted = outcome == Outcome::Commit;
    let differs =
        |node: &Node| !is_over(state, *node, number) && is_done(state, *node, number) != wanted;
    let Some(node) = model.protocol.shop.services().find(differs) else { return Ok(()) };
    let name = model.protocol.shop.name(node);
    Err(match outcome {
        Outcome::Commit => {
            format!("order {number} ended as done, but {name} has not done its step")
        }
        Outcome::Abort => format!("order {number} ended as undone, but {name} has done its step"),
    }
    .into())
}

pub(crate) fn what_ended_is_whole(model: &Model, state: &State<Sagas>) -> Holds {
    for saga in &ledger(state).sagas {
        if let Phase::Ended(outcome) = saga.phase {
            is_whole(model, state, saga.order.number, outcome)?;
        }
    }
    // The coordinator has dropped older orders from its log.
    answers_stay_true(model, state, ledger(state).low_watermark)
}

/// An order has also ended when all servers run and none will do anything more about it.
fn none_is_abandoned(model: &Model, state: &State<Sagas>, scheduled: &Scheduled<'_>) -> Holds {
    if !state.is_calm() {
        return Ok(());
    }
    let is_pursued = |number| {
        scheduled.iter().any(|event| match event {
            Event::Arrive(it) => {
                !matches!(it.message, Message::Asks(_)) && it.message.number() == number
            }
            Event::Timer(_, timer) => {
                [Timer::Retry(number), Timer::LastRetry(number), Timer::GiveUp(number)]
                    .contains(timer)
            }
            _ => true,
        })
    };
    let steps = model.protocol.shop.services().flat_map(|node| &store(state, node).steps);
    let mut numbers = steps.map(|step| step.order.number);
    match numbers.find(|number| !is_pursued(*number) && is_half_done(model, state, *number)) {
        Some(number) => {
            Err(format!("order {number} is half done, and no server will finish or undo it").into())
        }
        None => Ok(()),
    }
}

/// A warning, if an order is half done during a fault.
pub(crate) fn held_up(model: &Model, state: &State<Sagas>) -> Option<String> {
    let mut numbers = numbers(model, state).into_iter();
    let number = numbers.find(|number| !state.is_calm() && is_half_done(model, state, *number))?;
    Some(format!("Order {number} is half done while a server cannot be reached"))
}

fn answers_are_true(model: &Model, state: &State<Sagas>, facts: &[Fact<Sagas>]) -> Holds {
    for fact in facts {
        if let Fact::Protocol(_, ProtocolFact::Customers(CustomerFact::Answered(order, outcome))) =
            fact
        {
            is_whole(model, state, order.number, *outcome)?;
        }
    }
    answers_stay_true(model, state, Number::MAX)
}

/// Whether the steps that services hold agree with the answers that customers got, however long ago.
fn answers_stay_true(model: &Model, state: &State<Sagas>, below: Number) -> Holds {
    let shop = &model.protocol.shop;
    let steps = shop.services().flat_map(|node| &store(state, node).steps);
    // An order may be on no disk: one service has dropped it, and a crash has lost another's step.
    let floors = || shop.services().map(|node| store(state, node).low_watermark);
    let dropped = floors().min().unwrap_or(0)..floors().max().unwrap_or(0);
    let numbers = steps.map(|step| step.order.number).chain(dropped);
    numbers.filter(|number| *number < below).try_for_each(|number| {
        let answer = outcomes::reached(&state.history.0, number, shop.customers());
        answer.map_or(Ok(()), |answer| is_whole(model, state, number, answer))
    })
}

/// Records answers, steps and compensations. A service's own count goes with its idempotency key.
pub(super) fn observe(shop: &Shop, fact: &Fact<Sagas>, history: &mut History) {
    const TAKEN: u8 = outcomes::FREE_FLAG;
    const UNDONE: u8 = TAKEN << 1;
    let (node, number, flag, law, what) = match *fact {
        Fact::Protocol(node, ProtocolFact::Customers(CustomerFact::Answered(order, outcome))) => {
            return history.set(order.number, node, outcomes::flag(outcome));
        }
        Fact::Forced(node, Record::Took { order, .. }) => {
            (node, order.number, TAKEN, STEPS_ONCE, "step")
        }
        Fact::Forced(node, Record::Undone(order, Some(_))) => {
            (node, order.number, UNDONE, COMPENSATIONS_ONCE, "compensation")
        }
        _ => return,
    };
    if history.has(number, node, flag) {
        let name = shop.name(node);
        history.violate(law, format!("{name} carried out the {what} of order {number} twice"));
    }
    history.set(number, node, flag);
}

fn conserved(model: &Model, state: &State<Sagas>, _: &Scheduled<'_>) -> Holds {
    let shop = &model.protocol.shop;
    let lost = |node: &Node| !store(state, *node).table.is_conserved(shop, Service::of(*node));
    match shop.services().find(lost) {
        Some(node) => {
            let (name, unit) = (shop.name(node), Service::of(node).unit());
            Err(format!("{name} has lost or duplicated a {unit}").into())
        }
        None => Ok(()),
    }
}

fn one_order_a_rider(_: &Model, state: &State<Sagas>, _: &Scheduled<'_>) -> Holds {
    let out = &store(state, Service::Delivery.node()).table.out;
    for (at, (number, rider)) in out.iter().enumerate() {
        if let Some((other, _)) = out[..at].iter().find(|(_, other)| other == rider) {
            return Err(format!("rider {} has orders {other} and {number}", rider + 1).into());
        }
    }
    Ok(())
}

fn ended(state: &State<Sagas>, outcome: Outcome) -> Holds {
    let mut sagas = ledger(state).sagas.iter();
    if sagas.any(|saga| saga.phase == Phase::Ended(outcome)) {
        Ok(())
    } else {
        Err("no order has ended in this way".into())
    }
}

fn can_be_half_done(model: &Model, state: &State<Sagas>, _: &Scheduled<'_>) -> Holds {
    let mut numbers = numbers(model, state).into_iter();
    if numbers.any(|number| is_half_done(model, state, number)) {
        Ok(())
    } else {
        Err("no order is half done".into())
    }
}

fn told(facts: &[Fact<Sagas>], which: fn(&ProtocolFact) -> bool) -> Holds {
    let is_it = |fact: &Fact<Sagas>| matches!(fact, Fact::Protocol(_, news) if which(news));
    if facts.iter().any(is_it) { Ok(()) } else { Err("not seen yet".into()) }
}

//! The laws: what must always hold, and what must be possible.

use super::coordinator::{Coordinator, Transaction};
use super::journal::{CoordinatorLog, Disk, Record, Store};
use super::participant::{Participant, Phase};
use super::protocol::{Memory, Message, ProtocolFact, Reason};
use super::rules::{Agreement, Mistake, TwoPhase};
use crate::cluster::{Cluster, Envelope, Event, Fact, History, Node, Power, State};
use crate::shop::{COORDINATOR, Number, Outcome, Service, Shop, outcomes};
use kernel::{Bag, Holds, Law};

type Model = Cluster<TwoPhase>;

pub(super) const ALL_AGREE: &str = outcomes::ALL_AGREE;
pub(super) const DECISIONS_STAY: &str = outcomes::DECISIONS_STAY;
pub(super) const COMMITTED: &str = "An order is committed everywhere";
pub(super) const BLOCKED: &str = "A coordinator crash blocks every participant";
pub(super) const EVERY_YES: &str = "No order is committed unless all vote yes";
pub(super) const NO_LOCK_STAYS: &str = "No participant stays in doubt or keeps a lock";

pub(super) const LAWS: &[Law<Model>] = &[
    Law::always(ALL_AGREE, |_, state: &State<_>, _| state.history.0.verdict(ALL_AGREE)),
    Law::always(EVERY_YES, every_yes),
    Law::always("No dish or rider is lost or duplicated", conserved),
    Law::always("No rider has two orders at once", one_order_a_rider),
    Law::always(DECISIONS_STAY, |_, state: &State<_>, _| state.history.0.verdict(DECISIONS_STAY)),
    Law::at_rest(NO_LOCK_STAYS, nothing_in_doubt),
    Law::recoverable("After restarts, every order can be finished", nothing_in_doubt),
    Law::sometimes(COMMITTED, committed_everywhere),
    Law::sometimes_told("An order is aborted by a vote", |_, _, facts| {
        decided(facts, Outcome::Abort, Reason::Refused)
    }),
    Law::sometimes_told("An order is aborted by a timeout", |_, _, facts| {
        decided(facts, Outcome::Abort, Reason::TimeOut)
    }),
    Law::sometimes(BLOCKED, blocked),
    Law::sometimes("A rider is on the way", on_the_way),
];

/// What a service has on its disk.
pub(super) fn store(state: &State<TwoPhase>, node: Node) -> &Store {
    match state.disk(node) {
        Disk::Service(store) => store,
        _ => unreachable!("a service has a service's disk"),
    }
}

/// A participant's state in memory, while it is up.
pub(super) fn participant(state: &State<TwoPhase>, node: Node) -> Option<&Participant> {
    match state.memory(node)? {
        Memory::Service(participant) => Some(participant),
        _ => None,
    }
}

/// What the coordinator has on its disk.
pub(super) fn coordinator_log(state: &State<TwoPhase>) -> &CoordinatorLog {
    match state.disk(COORDINATOR) {
        Disk::Coordinator(log) => log,
        _ => unreachable!("the coordinator has a coordinator's disk"),
    }
}

/// The coordinator's state in memory, while it is up.
pub(super) fn coordinator(state: &State<TwoPhase>) -> Option<&Coordinator> {
    match state.memory(COORDINATOR)? {
        Memory::Coordinator(coordinator) => Some(coordinator),
        _ => None,
    }
}

/// How an order ended at a service, even if the record is not on disk yet.
pub(super) fn outcome(state: &State<TwoPhase>, node: Node, number: Number) -> Option<Outcome> {
    let unwritten =
        state.server(node).unwritten.iter().find_map(|unwritten| match unwritten.record {
            Record::Settled { number: other, outcome, .. } if other == number => Some(outcome),
            _ => None,
        });
    store(state, node).outcome(number).or(unwritten)
}

/// The flag of a service that voted yes and then aborted alone. Its log keeps only the abort.
const WITHDREW_YES: u8 = outcomes::FREE_FLAG;

/// Records an outcome once a server acts on it: at once if it does not wait for its disk.
pub(super) fn observe(shop: &Shop, fact: &Fact<TwoPhase>, history: &mut History) {
    if let Fact::Protocol(node, ProtocolFact::DecidesAlone(number)) = *fact {
        history.set(number, node, WITHDREW_YES);
    }
    if let Fact::Wrote(node, Record::Settled { number, outcome, .. })
    | Fact::Forced(node, Record::Settled { number, outcome, .. })
    | Fact::Forced(node, Record::Decided { number, outcome, .. })
    | Fact::Sent(Envelope { from: node, message: Message::Answer(number, outcome), .. }) = *fact
    {
        outcomes::record(shop, history, node, number, outcome);
    }
    // An abort before a yes leaves no record. It shows when the service acknowledges a commit without one.
    if let Fact::Sent(Envelope { from, message: Message::Ack(number), .. }) = *fact
        && outcomes::reached(history, number, COORDINATOR) == Some(Outcome::Commit)
        && outcomes::reached(history, number, from).is_none()
    {
        outcomes::record(shop, history, from, number, Outcome::Abort);
    }
}

/// A warning, if during a fault one service has committed an order and another has not.
pub(super) fn half_done(model: &Model, state: &State<TwoPhase>) -> Option<String> {
    let services = || model.protocol.shop.services();
    let lacks = |node, number| {
        number >= store(state, node).low_watermark && outcome(state, node, number).is_none()
    };
    let mut settled = services().flat_map(|node| &store(state, node).settled);
    let (number, _) = settled.find(|(number, outcome)| {
        *outcome == Outcome::Commit && services().any(|node| lacks(node, *number))
    })?;
    (!state.is_calm()).then(|| format!("Order {number} is half done"))
}

fn every_yes(model: &Model, state: &State<TwoPhase>, _: &Bag<'_, Event<TwoPhase>>) -> Holds {
    let shop = &model.protocol.shop;
    if model.protocol.agreement == Agreement::None {
        return Ok(());
    }
    let decided =
        coordinator_log(state).lines.iter().filter(|line| line.decided == Some(Outcome::Commit));
    let settled = shop.services().flat_map(|node| &store(state, node).settled);
    let settled = settled.filter(|(_, outcome)| *outcome == Outcome::Commit);
    let committed = decided.map(|line| line.number).chain(settled.map(|(number, _)| *number));
    for number in committed {
        if let Some(node) = shop.services().find(|node| !has_voted_yes(state, *node, number)) {
            let name = shop.name(node);
            return Err(
                format!("order {number} is committed, but {name} has no record of a yes").into()
            );
        }
    }
    Ok(())
}

/// Whether a service has voted yes to an order, and has not forgotten it.
fn has_voted_yes(state: &State<TwoPhase>, node: Node, number: Number) -> bool {
    let store = store(state, node);
    let phase = participant(state, node)
        .and_then(|participant| participant.job(number))
        .map(|job| job.phase);
    store.is_prepared(number)
        || state.history.0.has(number, node, WITHDREW_YES)
        || store.outcome(number) == Some(Outcome::Commit)
        || number < store.low_watermark
        || matches!(phase, Some(Phase::Prepared | Phase::Settling(Outcome::Commit) | Phase::Done))
}

fn conserved(model: &Model, state: &State<TwoPhase>, _: &Bag<'_, Event<TwoPhase>>) -> Holds {
    let shop = &model.protocol.shop;
    let lost = |node: &Node| !store(state, *node).table.is_conserved(shop, Service::of(*node));
    match shop.services().find(lost) {
        Some(node) => {
            let (name, unit) = (shop.name(node), Service::of(node).unit());
            Err(format!("{name} took a {unit} twice for one order").into())
        }
        None => Ok(()),
    }
}

fn one_order_a_rider(
    model: &Model,
    state: &State<TwoPhase>,
    _: &Bag<'_, Event<TwoPhase>>,
) -> Holds {
    let node = Service::Delivery.node();
    let out = store(state, node).table.out.iter().copied();
    let jobs = participant(state, node).map_or(&[][..], |participant| &participant.jobs);
    let held = jobs.iter().filter(|job| job.holds_lock()).map(|job| (job.order.number, job.row));
    let mut rides: Vec<Option<Number>> = vec![None; usize::from(model.protocol.shop.riders)];
    for (number, rider) in out.chain(held) {
        let other = rides[usize::from(rider)].replace(number);
        if let Some(other) = other.filter(|other| *other != number) {
            return Err(format!("rider {} has orders {other} and {number}", rider + 1).into());
        }
    }
    Ok(())
}

fn nothing_in_doubt(model: &Model, state: &State<TwoPhase>, _: &Bag<'_, Event<TwoPhase>>) -> Holds {
    let shop = &model.protocol.shop;
    if let Some(Transaction { number, .. }) =
        coordinator(state).and_then(|coordinator| coordinator.transactions.first())
    {
        return Err(format!("the coordinator has not finished order {number}").into());
    }
    for node in shop.services() {
        let held = match participant(state, node) {
            Some(participant) => {
                let job = participant.jobs.iter().find(|job| job.holds_lock());
                job.map(|job| job.order).or(participant.queue.first().map(|(order, _)| *order))
            }
            None => store(state, node).prepared.first().map(|(order, _)| *order),
        };
        if let Some(order) = held {
            let name = shop.name(node);
            return Err(format!("{name} has not finished order {}", order.number).into());
        }
    }
    Ok(())
}

fn committed_everywhere(
    model: &Model,
    state: &State<TwoPhase>,
    _: &Bag<'_, Event<TwoPhase>>,
) -> Holds {
    let decided = coordinator_log(state).lines.iter().map(|line| line.number);
    let mut numbers = decided.chain(
        coordinator(state)
            .into_iter()
            .flat_map(|coordinator| coordinator.answers.iter().map(|(number, _)| *number)),
    );
    let everywhere = |number| {
        let mut services = model.protocol.shop.services();
        services.all(|node| outcome(state, node, number) == Some(Outcome::Commit))
    };
    if numbers.any(everywhere) { Ok(()) } else { Err("no order is committed everywhere".into()) }
}

/// Whether a rider is out with an order, whether or not that has reached the disk.
fn on_the_way(_: &Model, state: &State<TwoPhase>, _: &Bag<'_, Event<TwoPhase>>) -> Holds {
    let node = Service::Delivery.node();
    let jobs = participant(state, node).map_or(&[][..], |participant| &participant.jobs);
    let is_out =
        !store(state, node).table.out.is_empty() || jobs.iter().any(|job| job.phase == Phase::Done);
    if is_out { Ok(()) } else { Err("no rider is on the way".into()) }
}

fn decided(facts: &[Fact<TwoPhase>], outcome: Outcome, why: Reason) -> Holds {
    let is_match = |fact: &Fact<TwoPhase>| match fact {
        Fact::Protocol(_, ProtocolFact::Decided(_, what, reason)) => {
            (*what, *reason) == (outcome, why)
        }
        _ => false,
    };
    if facts.iter().any(is_match) { Ok(()) } else { Err("no order was decided like this".into()) }
}

/// The coordinator is down, every service that is up is in doubt, and no decision is on its way. That lasts until a
/// restart, unless the services abort alone after their timeout.
fn blocked(model: &Model, state: &State<TwoPhase>, scheduled: &Bag<'_, Event<TwoPhase>>) -> Holds {
    let mut up =
        model.protocol.shop.services().filter_map(|node| participant(state, node)).peekable();
    let is_left = up.peek().is_some();
    let in_doubt = |participant: &Participant| participant.jobs.iter().any(|job| job.is_in_doubt());
    let decides = |event: &Event<TwoPhase>| matches!(event, Event::Arrive(it) if matches!(it.message, Message::Decide(..)));
    let is_down = state.server(COORDINATOR).power == Power::Down;
    let is_lasting = !model.protocol.has_mistake(Mistake::Impatient);
    if is_down && is_lasting && is_left && up.all(in_doubt) && !scheduled.iter().any(decides) {
        Ok(())
    } else {
        Err("a server can still decide".into())
    }
}

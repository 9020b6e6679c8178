//! How messages, timers, records and events are called, and what the log says of them.

use super::coordinator::{Phase, Progress};
use super::journal::Record;
use super::properties::{coordinator, is_half_done, ledger};
use super::protocol::{Message, ProtocolFact, Timer};
use super::rules::Sagas;
use crate::cluster::{Cluster, Node, Power, State};
use crate::shop::{OrderRequest, Outcome, Service, Shortage};
use kernel::{Said, Tone};

pub(super) fn name_message(message: &Message) -> String {
    match message {
        Message::Asks(OrderRequest { order, again: false, .. }) => {
            format!("order {}", order.number)
        }
        Message::Asks(OrderRequest { order, .. }) => format!("order {} again", order.number),
        Message::Answer(number, Outcome::Commit) => format!("order {number} confirmed"),
        Message::Answer(number, Outcome::Abort) => format!("order {number} refused"),
        Message::Do(order, _) => format!("do order {}", order.number),
        Message::Done(number) => format!("done with order {number}"),
        Message::Refused(number) => format!("cannot do order {number}"),
        Message::Undo(order) => format!("undo order {}", order.number),
        Message::Undone(number) => format!("order {number} undone"),
        Message::AllDone(number) => format!("order {number} all done"),
        Message::Heard(number) => format!("ack of order {number}"),
    }
}

pub(super) fn name_timer(timer: &Timer) -> String {
    match timer {
        Timer::Customers(pending) => pending.name(),
        Timer::Retry(number) | Timer::LastRetry(number) => {
            format!("no response about order {number} yet")
        }
        Timer::GiveUp(number) => format!("timeout for order {number}"),
        Timer::Back(number) => format!("what order {number} took comes back"),
    }
}

pub(super) fn name_record(rules: &Sagas, record: &Record) -> String {
    match record {
        Record::Reached(progress, _) => {
            format!("{} {}", progress.order.number, name_progress(rules, progress))
        }
        Record::Took { order, .. } => format!("{} done", order.number),
        Record::Refused { order, .. } => format!("{} refused", order.number),
        Record::Undone(order, Some(_)) => format!("{} undone", order.number),
        Record::Undone(order, None) => format!("{} tombstone", order.number),
        Record::Back(number) => format!("{number} back"),
    }
}

/// The progress of a saga, as the coordinator's log says it.
pub(super) fn name_progress(rules: &Sagas, progress: &Progress) -> String {
    match progress.phase {
        Phase::Doing(1) => "begun".to_owned(),
        Phase::Doing(_) if !rules.is_orchestrated() => "passed on".to_owned(),
        Phase::Doing(node) => format!("step {} of {} done", node - 1, rules.shop.services),
        Phase::Undoing(node) => format!("undo step {node}"),
        Phase::Ended(Outcome::Commit) => "all done".to_owned(),
        Phase::Ended(Outcome::Abort) => "none done".to_owned(),
    }
}

pub(super) fn say(rules: &Sagas, node: Node, news: &ProtocolFact) -> Said {
    let name = rules.shop.name(node);
    let toned = |tone: Tone, text: String| Said { tone, ..Said::plain(text) };
    let unit = |row| rules.shop.row_name(Service::of(node), row);
    match *news {
        ProtocolFact::Customers(served) => served.say(),
        ProtocolFact::Took(number, row) => {
            toned(Tone::Ok, format!("{name} has done its step of order {number}: {}", unit(row)))
        }
        ProtocolFact::Refused(number, Some(Shortage::None | Shortage::Locked)) => {
            let what = Service::of(node).unit();
            toned(Tone::Wait, format!("{name} refuses order {number}: no {what} is available"))
        }
        ProtocolFact::Refused(number, None) => {
            toned(Tone::Wait, format!("{name} refuses order {number} for a reason of its own"))
        }
        ProtocolFact::Compensating(number, by) => {
            let by = rules.shop.name(by);
            Said::mark(Tone::Wait, format!("{name} cancels order {number}: {by} refused it"))
        }
        ProtocolFact::GaveUp(number, silent) => {
            let silent = rules.shop.name(silent);
            let text = format!("{name} cancels order {number}: {silent} did not answer in time");
            Said::mark(Tone::Wait, text)
        }
        ProtocolFact::PutBack { number, row, misled } => {
            let unit = unit(row);
            let misled = match misled {
                0 => String::new(),
                1 => ", and an order was refused for lack of it".to_owned(),
                n => format!(", and {n} orders were refused for lack of it"),
            };
            let text = format!(
                "{name} undoes its step of order {number}: {unit} was gone and is back{misled}"
            );
            Said::mark(Tone::Lost, text)
        }
        ProtocolFact::Tombstoned(number) => {
            let text = format!(
                "{name} has to undo a step of order {number} that it has not done, and notes never \
                 to do it"
            );
            Said::mark(Tone::Wait, text)
        }
        ProtocolFact::Repeated(number) => Said::plain(format!(
            "{name} recognises a resent request of order {number}, and changes nothing"
        )),
        ProtocolFact::Ended(number, Outcome::Commit) => {
            Said::mark(Tone::Ok, format!("Order {number} has ended: every step is done"))
        }
        ProtocolFact::Ended(number, Outcome::Abort) => {
            Said::mark(Tone::Wait, format!("Order {number} has ended: no step is done"))
        }
        ProtocolFact::Back(number) => {
            Said::plain(format!("{name}: what order {number} took is back"))
        }
    }
}

/// The picture in words.
pub(super) fn summary(model: &Cluster<Sagas>, state: &State<Sagas>) -> String {
    let shop = &model.protocol.shop;
    let down = (0..shop.nodes()).filter(|node| state.server(*node).power == Power::Down);
    let down: Vec<&str> = down.map(|node| shop.name(node)).collect();
    let down = if down.is_empty() { "none".to_owned() } else { down.join(", ") };
    let open = |phase: Phase| !matches!(phase, Phase::Ended(_));
    let count = match coordinator(state) {
        Some(coordinator) => {
            coordinator.sagas.iter().filter(|saga| open(saga.progress.phase)).count()
        }
        None => ledger(state).sagas.iter().filter(|saga| open(saga.phase)).count(),
    };
    let half: Vec<String> = super::properties::numbers(model, state)
        .into_iter()
        .filter(|number| is_half_done(model, state, *number))
        .map(|number| number.to_string())
        .collect();
    let half = if half.is_empty() { "none".to_owned() } else { half.join(", ") };
    let orders = if count == 1 { "order has" } else { "orders have" };
    format!("{count} {orders} not ended. Half done: {half}. Servers down: {down}.")
}

//! The coordinator: takes orders, and where sagas are orchestrated, leads them step by step.
//!
//! It forces its log before it acts on it: before a saga begins, before it asks for the next step,
//! before it starts to compensate, and when the saga has ended. If a crash made it forget that it
//! had asked for a step, and it then gave up on the step before, it would compensate too little. It
//! writes compensations without waiting for the disk. If a crash loses such a record, it asks for
//! the compensation again, and the idempotency keys of the services make that harmless.

use super::journal::{Ledger, Record};
use super::protocol::{Message, ProtocolFact, Timer};
use super::rules::{Mistake, Sagas, Style};
use crate::cluster::{Input, Node, Outbox, Period};
use crate::shop::{Number, Order, OrderRequest, Outcome};

/// What the coordinator knows.
#[derive(Clone, Debug, PartialEq, Eq, Hash, Default)]
pub struct CoordinatorState {
    /// Orders whose answer customers may not have received yet, by number.
    pub sagas: Vec<Saga>,
    /// Customers have the answer to every order with a lower number.
    pub low_watermark: Number,
}

/// An order at the coordinator.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
pub struct Saga {
    /// Its progress.
    pub progress: Progress,
    /// Whether that is being forced to the log. Until it is on disk, the coordinator does not act.
    pub is_forcing: bool,
}

/// The progress of a saga.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub struct Progress {
    /// Which order.
    pub order: Order,
    /// What is next.
    pub phase: Phase,
}

/// What is next in a saga.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub enum Phase {
    /// The step of this service; those before it are done. Choreographed, the services lead
    /// everything after the first step.
    Doing(Node),
    /// The compensation of this service's step; those after it are compensated.
    Undoing(Node),
    /// Nothing: it has ended.
    Ended(Outcome),
}

impl CoordinatorState {
    /// A saga, by the number of its order.
    pub fn saga(&self, number: Number) -> Option<&Saga> {
        self.sagas.iter().find(|saga| saga.progress.order.number == number)
    }

    fn put(&mut self, saga: Saga) {
        let number = saga.progress.order.number;
        let at = self.sagas.partition_point(|other| other.progress.order.number < number);
        match self.sagas.get_mut(at).filter(|other| other.progress.order.number == number) {
            Some(other) => *other = saga,
            None => self.sagas.insert(at, saga),
        }
    }

    /// The progress of a saga that waits for no disk.
    fn settled(&self, number: Number) -> Option<Progress> {
        self.saga(number).filter(|saga| !saga.is_forcing).map(|saga| saga.progress)
    }
}

impl Phase {
    /// What follows when the step of a service and all steps after it are undone.
    fn before(node: Node) -> Phase {
        if node > 1 { Phase::Undoing(node - 1) } else { Phase::Ended(Outcome::Abort) }
    }

    fn has_ended(self) -> bool {
        matches!(self, Phase::Ended(_))
    }
}

/// What the coordinator does when it starts: it goes on from where its log ends.
pub(super) fn boot(rules: &Sagas, ledger: &Ledger, out: &mut Outbox<Sagas>) -> CoordinatorState {
    let mut coordinator =
        CoordinatorState { low_watermark: ledger.low_watermark, ..CoordinatorState::default() };
    for progress in ledger.sagas.iter().copied() {
        coordinator.put(Saga { progress, is_forcing: false });
        if !progress.phase.has_ended() {
            out.begin(Period::HalfDone, progress.order.number);
            pursue(rules, progress, coordinator.low_watermark, out);
        }
    }
    coordinator
}

/// What the coordinator does with an input.
pub(super) fn handle(
    rules: &Sagas,
    coordinator: &mut CoordinatorState,
    input: Input<Sagas>,
    out: &mut Outbox<Sagas>,
) {
    match input {
        Input::Message(_, Message::Asks(asks)) => order(rules, coordinator, asks, out),
        Input::Message(from, message) => reported(rules, coordinator, from, message, out),
        Input::Timer(Timer::Retry(number)) => {
            if let Some(progress) = coordinator.settled(number) {
                pursue(rules, progress, coordinator.low_watermark, out);
            }
        }
        Input::Timer(Timer::LastRetry(number)) => {
            if let Some(Progress { order, phase: Phase::Undoing(node) }) =
                coordinator.settled(number)
            {
                out.send(node, Message::Undo(order));
            }
        }
        Input::Timer(Timer::GiveUp(number)) => give_up(rules, coordinator, number, out),
        Input::Durable(Record::Reached(progress, _)) => {
            let saga = coordinator.saga(progress.order.number);
            if saga.is_some_and(|saga| saga.progress == progress) {
                coordinator.put(Saga { progress, is_forcing: false });
                pursue(rules, progress, coordinator.low_watermark, out);
            }
        }
        _ => unreachable!("nothing else comes to the coordinator"),
    }
}

/// A customer places an order, or asks about it again.
fn order(
    rules: &Sagas,
    coordinator: &mut CoordinatorState,
    asks: OrderRequest,
    out: &mut Outbox<Sagas>,
) {
    let OrderRequest { order, again, low_watermark } = asks;
    let number = order.number;
    coordinator.low_watermark = coordinator.low_watermark.max(low_watermark);
    let low_watermark = coordinator.low_watermark;
    coordinator.sagas.retain(|saga| saga.progress.order.number >= low_watermark);
    if let Some(saga) = coordinator.saga(number) {
        if let (Phase::Ended(outcome), false) = (saga.progress.phase, saga.is_forcing) {
            out.send(rules.shop.customers(), Message::Answer(number, outcome));
        }
    } else if again {
        // It never began: the coordinator writes that a saga begins before it sends anything.
        out.send(rules.shop.customers(), Message::Answer(number, Outcome::Abort));
    } else {
        reach(rules, coordinator, Progress { order, phase: Phase::Doing(1) }, true, out);
    }
}

/// A service reports the result of its step, or choreographed, the result of all steps.
fn reported(
    rules: &Sagas,
    coordinator: &mut CoordinatorState,
    from: Node,
    message: Message,
    out: &mut Outbox<Sagas>,
) {
    let number = message.number();
    let saga = coordinator.saga(number).copied();
    if saga.is_none_or(|saga| saga.progress.phase.has_ended() && !saga.is_forcing) {
        acknowledge(from, message, out);
        return;
    }
    let Some(Progress { order, phase }) = coordinator.settled(number) else { return };
    let (next, is_forced) = match (message, phase) {
        (Message::Done(_), Phase::Doing(node)) if node == from => {
            if rules.is_orchestrated() && node == rules.shop.services {
                (Phase::Ended(Outcome::Commit), true)
            } else {
                (Phase::Doing(node + 1), rules.is_orchestrated())
            }
        }
        (Message::Refused(_), Phase::Doing(node)) if node == from => {
            out.tell(ProtocolFact::Compensating(number, node));
            (Phase::before(node), true)
        }
        (Message::Undone(_), Phase::Undoing(node)) if node == from => {
            let next = Phase::before(node);
            (next, next.has_ended())
        }
        (Message::AllDone(_), _) => (Phase::Ended(Outcome::Commit), true),
        (Message::Undo(_), _) => (Phase::Ended(Outcome::Abort), true),
        _ => return,
    };
    if phase == Phase::Doing(1) && !next.has_ended() {
        out.begin(Period::HalfDone, number);
    }
    reach(rules, coordinator, Progress { order, phase: next }, is_forced, out);
}

/// The coordinator knows the end of a choreographed saga: the service may stop resending it.
fn acknowledge(from: Node, message: Message, out: &mut Outbox<Sagas>) {
    match message {
        Message::AllDone(number) => out.send(from, Message::Heard(number)),
        Message::Undo(order) => out.send(from, Message::Undone(order.number)),
        _ => {}
    }
}

/// A step was not answered in time. It may have been done, so it is compensated too.
fn give_up(
    rules: &Sagas,
    coordinator: &mut CoordinatorState,
    number: Number,
    out: &mut Outbox<Sagas>,
) {
    if let Some(Progress { order, phase: Phase::Doing(node) }) = coordinator.settled(number) {
        out.tell(ProtocolFact::GaveUp(number, node));
        reach(rules, coordinator, Progress { order, phase: Phase::Undoing(node) }, true, out);
    }
}

/// A saga has made progress: the coordinator logs that, and does what follows.
fn reach(
    rules: &Sagas,
    coordinator: &mut CoordinatorState,
    progress: Progress,
    is_forced: bool,
    out: &mut Outbox<Sagas>,
) {
    let number = progress.order.number;
    let is_forcing = is_forced && !rules.errs(Mistake::Forgetful);
    coordinator.put(Saga { progress, is_forcing });
    rules.cancel_resends(number, out);
    out.cancel(Timer::GiveUp(number));
    let record = Record::Reached(progress, coordinator.low_watermark);
    if is_forcing {
        out.force(record);
    } else {
        out.write(record);
        pursue(rules, progress, coordinator.low_watermark, out);
    }
}

/// Sends the next message of a saga, and resends it until it is answered.
fn pursue(rules: &Sagas, progress: Progress, low_watermark: Number, out: &mut Outbox<Sagas>) {
    let Progress { order, phase } = progress;
    let number = order.number;
    match phase {
        Phase::Doing(node) if rules.is_orchestrated() || node == 1 => {
            out.send(node, Message::Do(order, low_watermark));
            out.set(Timer::Retry(number));
            if rules.is_orchestrated() && rules.give_up_ms > 0 {
                out.set(Timer::GiveUp(number));
            }
        }
        Phase::Doing(_) => {}
        Phase::Undoing(node) => {
            out.send(node, Message::Undo(order));
            if let Some(timer) = rules.undo_timer(number) {
                out.set(timer);
            }
        }
        Phase::Ended(outcome) => {
            out.tell(ProtocolFact::Ended(number, outcome));
            out.end(Period::HalfDone, number);
            out.send(rules.shop.customers(), Message::Answer(number, outcome));
            match (rules.style, outcome) {
                (Style::Orchestrated, _) => {}
                (_, Outcome::Commit) => out.send(rules.shop.services, Message::Heard(number)),
                (_, Outcome::Abort) => out.send(1, Message::Undone(number)),
            }
        }
    }
}

//! A service: does its step at once, where all orders see it, and compensates it when told to.
//!
//! A step is done when its record is on disk. By that record the service recognises a step that is
//! requested again. Choreographed, a service also passes on what happened: to the next service if
//! its step is done, and to the previous one if something was refused. It resends that until the
//! other service has it on disk. It does not log what it passed on: after a crash it passes it on
//! again, and the keys make that harmless. So the log has one record for each order, not two.

use super::journal::{Mark, Record, Step, Store};
use super::protocol::{Message, ProtocolFact, Timer};
use super::rules::{Mistake, Sagas};
use crate::cluster::{Input, Node, Outbox};
use crate::shop::{COORDINATOR, Number, Order, Row, Service};

/// What a service knows.
#[derive(Clone, Debug, PartialEq, Eq, Hash, Default)]
pub struct ParticipantState {
    /// Orders of which a record is being forced to the log, with the row that it takes, by number.
    /// Messages about them are ignored meanwhile, and will be resent.
    pub forcing: Vec<(Number, Option<Row>)>,
    /// Choreographed: orders that the next or the previous service has not acknowledged, by number.
    pub untold: Vec<Number>,
}

/// A service with its rules and its disk.
pub(super) struct ServiceContext<'a> {
    pub rules: &'a Sagas,
    pub node: Node,
    pub store: &'a Store,
}

impl ParticipantState {
    /// Whether the disk is writing about an order.
    pub fn is_forcing(&self, number: Number) -> bool {
        self.forcing.iter().any(|(other, _)| *other == number)
    }

    fn force(&mut self, number: Number, row: Option<Row>, record: Record, out: &mut Outbox<Sagas>) {
        let at = self.forcing.partition_point(|(other, _)| *other < number);
        self.forcing.insert(at, (number, row));
        out.force(record);
    }

    fn forced(&mut self, number: Number) {
        self.forcing.retain(|(other, _)| *other != number);
    }

    fn owe(&mut self, number: Number) {
        if let Err(at) = self.untold.binary_search(&number) {
            self.untold.insert(at, number);
        }
    }

    fn owes_no_more(&mut self, rules: &Sagas, number: Number, out: &mut Outbox<Sagas>) {
        self.untold.retain(|other| *other != number);
        rules.cancel_resends(number, out);
    }
}

impl ServiceContext<'_> {
    fn is_keyless(&self) -> bool {
        self.rules.errs(Mistake::Keyless)
    }

    /// Whether the service repeats a compensation that it has done. Where only compensations lack a key, it does so
    /// once: that shows the harm, and more would make the states of a search infinite.
    fn undoes_again(&self, number: Number) -> bool {
        let is_second = self.store.step(number).is_some_and(|step| step.undone == 1);
        self.is_keyless() || self.rules.errs(Mistake::KeylessUndo) && is_second
    }

    /// Whether the service would do a step now, if it has what the step takes.
    fn is_new(&self, participant: &ParticipantState, number: Number) -> bool {
        let is_known = self.store.step(number).is_some() && !self.is_keyless();
        number >= self.store.low_watermark && !is_known && !participant.is_forcing(number)
    }

    /// The server that asks this service for steps.
    fn asker(&self) -> Node {
        if self.rules.is_orchestrated() { COORDINATOR } else { self.node - 1 }
    }

    /// The server that asks this service for compensations.
    fn undoer(&self) -> Node {
        if self.rules.is_orchestrated() { COORDINATOR } else { self.node + 1 }
    }
}

/// What a service does when it starts. It starts the timers of what orders took, and passes on what
/// it may not have passed on before.
pub(super) fn boot(here: &ServiceContext<'_>, out: &mut Outbox<Sagas>) -> ParticipantState {
    let mut participant = ParticipantState::default();
    for (number, _) in &here.store.table.out {
        release_delay(here, *number, out);
    }
    for step in &here.store.steps {
        pass_on(here, &mut participant, step.order, step.mark, out);
    }
    participant
}

/// Whether to draw at random if the service refuses a step for a reason of its own.
pub(super) fn needs_draw(
    here: &ServiceContext<'_>,
    participant: &ParticipantState,
    order: Order,
) -> bool {
    here.rules.shop.refusal > 0 && here.is_new(participant, order.number)
}

/// What a service does with an input. `refuses` says that it has a reason of its own to refuse.
pub(super) fn handle(
    here: &ServiceContext<'_>,
    participant: &mut ParticipantState,
    input: Input<Sagas>,
    refuses: bool,
    out: &mut Outbox<Sagas>,
) {
    match input {
        Input::Message(from, Message::Do(order, low_watermark)) => {
            let number = order.number;
            if here.is_new(participant, number) {
                begin(here, participant, order, low_watermark, refuses, out);
            } else if let Some(step) = here.store.step(number)
                && !participant.is_forcing(number)
            {
                answer(here, from, step, out);
            }
        }
        Input::Message(from, Message::Undo(order)) => undo(here, participant, from, order, out),
        Input::Message(_, message) => heard(here, participant, message, out),
        Input::Timer(Timer::Retry(number)) => repeat(here, participant, number, out),
        Input::Timer(Timer::LastRetry(number)) => {
            if let Some(step) = here.store.step(number) {
                out.send(here.node - 1, Message::Undo(step.order));
            }
        }
        Input::Timer(Timer::Back(number)) => {
            if here.store.is_out(number) && !participant.is_forcing(number) {
                participant.force(number, None, Record::Back(number), out);
            }
        }
        Input::Durable(record) => durable(here, participant, record, out),
        _ => unreachable!("nothing else comes to a service"),
    }
}

/// The service does a step, if it has what the step takes.
fn begin(
    here: &ServiceContext<'_>,
    participant: &mut ParticipantState,
    order: Order,
    low_watermark: Number,
    refuses: bool,
    out: &mut Outbox<Sagas>,
) {
    let (shop, table) = (&here.rules.shop, &here.store.table);
    let number = order.number;
    let gone = |row: Row| {
        let taking = participant.forcing.iter().filter(|(_, taken)| *taken == Some(row));
        taking.count() as i64
    };
    match table.choose(shop, Service::of(here.node), order, gone, |_| false) {
        Ok(row) if !refuses => {
            participant.force(number, Some(row), Record::Took { order, row, low_watermark }, out);
            if here.rules.errs(Mistake::SendBeforeFlush) {
                done(here, participant, order, row, out);
            }
        }
        Ok(_) => participant.force(
            number,
            None,
            Record::Refused { order, lack: None, low_watermark },
            out,
        ),
        Err(lack) => {
            let record = Record::Refused { order, lack: Some(lack), low_watermark };
            participant.force(number, None, record, out);
        }
    }
}

/// A step is done, and the service reports it.
fn done(
    here: &ServiceContext<'_>,
    participant: &mut ParticipantState,
    order: Order,
    row: Row,
    out: &mut Outbox<Sagas>,
) {
    out.tell(ProtocolFact::Took(order.number, row));
    out.send(here.asker(), Message::Done(order.number));
    pass_on(here, participant, order, Mark::Taken(row), out);
}

/// The request is a duplicate: the service does nothing, and gives the same answer as before.
fn answer(here: &ServiceContext<'_>, from: Node, step: &Step, out: &mut Outbox<Sagas>) {
    let number = step.order.number;
    out.tell(ProtocolFact::Repeated(number));
    match step.mark {
        Mark::Taken(_) => out.send(from, Message::Done(number)),
        Mark::Refused | Mark::Undone(_) if here.rules.is_orchestrated() => {
            out.send(from, Message::Refused(number));
        }
        // Choreographed, the previous service is told to compensate until it acknowledges that.
        Mark::Refused | Mark::Undone(_) => {}
    }
}

/// A compensation is requested, perhaps before its step has arrived.
fn undo(
    here: &ServiceContext<'_>,
    participant: &mut ParticipantState,
    from: Node,
    order: Order,
    out: &mut Outbox<Sagas>,
) {
    let number = order.number;
    if participant.is_forcing(number) {
        return;
    }
    let row = match here.store.mark(number) {
        Some(Mark::Taken(row)) => Some(here.store.is_out(number).then_some(row)),
        Some(Mark::Undone(row)) => here.undoes_again(number).then_some(row),
        Some(Mark::Refused) => None,
        None if number < here.store.low_watermark || here.rules.errs(Mistake::NoTombstone) => None,
        None => Some(None),
    };
    match row {
        Some(row) => {
            out.cancel(Timer::Back(number));
            participant.force(number, None, Record::Undone(order, row), out);
        }
        None => {
            if here.store.step(number).is_some() {
                out.tell(ProtocolFact::Repeated(number));
            }
            out.send(from, Message::Undone(number));
        }
    }
}

/// A record of the service is on disk.
fn durable(
    here: &ServiceContext<'_>,
    participant: &mut ParticipantState,
    record: Record,
    out: &mut Outbox<Sagas>,
) {
    match record {
        Record::Took { order, row, .. } => {
            participant.forced(order.number);
            release_delay(here, order.number, out);
            if !here.rules.errs(Mistake::SendBeforeFlush) {
                done(here, participant, order, row, out);
            }
        }
        Record::Refused { order, lack, .. } => {
            participant.forced(order.number);
            out.tell(ProtocolFact::Refused(order.number, lack));
            if here.rules.is_orchestrated() {
                out.send(COORDINATOR, Message::Refused(order.number));
            }
            pass_on(here, participant, order, Mark::Refused, out);
        }
        Record::Undone(order, row) => {
            let number = order.number;
            participant.forced(number);
            let misled = here.store.step(number).map_or(0, |step| step.misled);
            out.tell(match row {
                Some(row) => ProtocolFact::PutBack { number, row, misled },
                None => ProtocolFact::Tombstoned(number),
            });
            out.send(here.undoer(), Message::Undone(number));
            pass_on(here, participant, order, Mark::Undone(row), out);
        }
        Record::Back(number) => {
            participant.forced(number);
            out.tell(ProtocolFact::Back(number));
        }
        Record::Reached(..) => unreachable!("the coordinator writes this"),
    }
}

/// Choreographed: tells the next server, and resends that until it is acknowledged.
fn pass_on(
    here: &ServiceContext<'_>,
    participant: &mut ParticipantState,
    order: Order,
    mark: Mark,
    out: &mut Outbox<Sagas>,
) {
    if here.rules.is_orchestrated() {
        return;
    }
    let number = order.number;
    participant.owe(number);
    let timer = match mark {
        Mark::Taken(_) if here.node == here.rules.shop.services => {
            out.send(COORDINATOR, Message::AllDone(number));
            Some(Timer::Retry(number))
        }
        Mark::Taken(_) => {
            out.send(here.node + 1, Message::Do(order, here.store.low_watermark));
            Some(Timer::Retry(number))
        }
        Mark::Refused | Mark::Undone(_) => {
            out.send(here.node - 1, Message::Undo(order));
            here.rules.undo_timer(number)
        }
    };
    here.rules.cancel_resends(number, out);
    if let Some(timer) = timer {
        out.set(timer);
    }
}

/// Choreographed: what the service passed on was not acknowledged in time.
fn repeat(
    here: &ServiceContext<'_>,
    participant: &mut ParticipantState,
    number: Number,
    out: &mut Outbox<Sagas>,
) {
    if !participant.untold.contains(&number) {
        return;
    }
    match here.store.step(number) {
        Some(step) => pass_on(here, participant, step.order, step.mark, out),
        None => participant.owes_no_more(here.rules, number, out),
    }
}

/// Choreographed: what the service passed on is acknowledged. That may be out of date: a server
/// that was told of a step must still be told of its compensation.
fn heard(
    here: &ServiceContext<'_>,
    participant: &mut ParticipantState,
    message: Message,
    out: &mut Outbox<Sagas>,
) {
    let (number, is_of_step) = match message {
        Message::Done(number) | Message::Heard(number) => (number, true),
        Message::Undone(number) => (number, false),
        _ => unreachable!("nothing else is sent to a service"),
    };
    let is_of_what_is_told = match here.store.mark(number) {
        Some(mark) => matches!(mark, Mark::Taken(_)) == is_of_step,
        None => true,
    };
    if is_of_what_is_told {
        participant.owes_no_more(here.rules, number, out);
    }
}

/// What an order took comes back after a while.
fn release_delay(here: &ServiceContext<'_>, number: Number, out: &mut Outbox<Sagas>) {
    if here.rules.shop.back_ms > 0 {
        out.set(Timer::Back(number));
    }
}

//! A participant, which is one of the shop's services: locks what an order needs, votes yes or no,
//! and then does what was decided.
//!
//! Until it has voted yes it may abort at any time. From then on, until it learns how the order
//! ended, it is *in doubt*: it holds its locks, and may decide nothing alone.

use super::journal::{Record, Store};
use super::protocol::{Message, ProtocolFact, Timer};
use super::rules::{Agreement, Mistake, TwoPhase};
use crate::cluster::{Input, Node, Outbox, Period};
use crate::shop::{COORDINATOR, Number, Order, Outcome, Row, Service, Shortage};

/// A participant's state in memory, which a crash loses.
///
/// Invariants, unless a mistake is switched on (Mohan, Lindsay and Obermarck, “Transaction Management in the R*
/// Distributed Database Management System”, 1986, section 2):
///
/// - Its prepare record is on disk before it votes yes.
/// - After a yes it is in doubt: it keeps its lock, and does not decide alone, until it learns the outcome.
#[derive(Debug, PartialEq, Eq, Hash, Default)]
pub struct Participant {
    /// Orders that hold a row, by number.
    pub jobs: Vec<Job>,
    /// Orders that wait for another's lock, with their low watermark, in the order in which they came.
    pub queue: Vec<(Order, Number)>,
}

/// An order at a service.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
pub struct Job {
    /// Which order.
    pub order: Order,
    /// What it has locked.
    pub row: Row,
    /// Customers have received the outcome of every order below this number.
    pub low_watermark: Number,
    /// Its phase.
    pub phase: Phase,
}

/// The phase of an order at a participant.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
pub enum Phase {
    /// The row is locked.
    Working,
    /// Its yes is being forced to the log.
    Preparing,
    /// It has voted yes, and is in doubt.
    Prepared,
    /// What was decided is being forced to the log.
    Settling(Outcome),
    /// The order is committed and its lock is released. Its record may not be on disk yet.
    Done,
}

impl Clone for Participant {
    fn clone(&self) -> Participant {
        Participant { jobs: self.jobs.clone(), queue: self.queue.clone() }
    }

    fn clone_from(&mut self, source: &Participant) {
        self.jobs.clone_from(&source.jobs);
        self.queue.clone_from(&source.queue);
    }
}

impl Job {
    /// Whether it holds the lock of its row.
    pub fn holds_lock(&self) -> bool {
        self.phase != Phase::Done
    }

    /// Whether it has voted yes and does not know the decision.
    pub fn is_in_doubt(&self) -> bool {
        self.phase == Phase::Prepared
    }
}

impl Participant {
    /// An order at this service.
    pub fn job(&self, number: Number) -> Option<&Job> {
        self.jobs.iter().find(|job| job.order.number == number)
    }

    /// Whether an order has its row and has not been asked to prepare.
    pub fn is_working(&self, number: Number) -> bool {
        self.job(number).is_some_and(|job| job.phase == Phase::Working)
    }

    fn job_mut(&mut self, number: Number) -> Option<&mut Job> {
        self.jobs.iter_mut().find(|job| job.order.number == number)
    }

    fn insert(&mut self, job: Job) {
        let at = self.jobs.partition_point(|other| other.order < job.order);
        self.jobs.insert(at, job);
    }
}

/// A participant's rules, its node and its disk.
pub(super) struct Context<'a> {
    pub rules: &'a TwoPhase,
    pub node: Node,
    pub store: &'a Store,
}

/// What a service does when it starts. Orders that it voted yes to and whose end it does not know
/// are in doubt, and their rows are locked again.
pub(super) fn boot(
    rules: &TwoPhase,
    node: Node,
    store: &Store,
    out: &mut Outbox<TwoPhase>,
) -> Participant {
    let context = Context { rules, node, store };
    let mut participant = Participant::default();
    for (order, row) in &store.prepared {
        let (order, row) = (*order, *row);
        participant.insert(Job {
            order,
            row,
            low_watermark: store.low_watermark,
            phase: Phase::Prepared,
        });
        out.begin(Period::Locked, order.number);
        out.begin(Period::InDoubt, order.number);
        context.inquire(order.number, out);
    }
    context.schedule_restock(out);
    participant
}

/// What a service does with an input. `refuses` is the random answer to “prepare”.
pub(super) fn handle(
    context: &Context<'_>,
    participant: &mut Participant,
    input: Input<TwoPhase>,
    refuses: bool,
    out: &mut Outbox<TwoPhase>,
) {
    match input {
        Input::Message(_, Message::Work(order, low_watermark)) => {
            context.work(participant, order, low_watermark, refuses, out);
        }
        Input::Message(_, Message::Prepare(number)) => {
            context.prepare(participant, number, refuses, out)
        }
        Input::Message(_, Message::Decide(number, outcome)) => {
            context.on_decision(participant, number, outcome, out);
        }
        Input::Message(from, Message::Inquire(number)) => {
            context.on_inquiry(participant, from, number, out)
        }
        Input::Timer(Timer::Unasked(number)) => context.abort_alone(participant, number, out),
        Input::Timer(Timer::InDoubt(number)) => {
            context.on_decision_timeout(participant, number, out)
        }
        Input::Timer(Timer::Back(number)) => out.force(Record::Back(number)),
        Input::Durable(Record::Back(number)) => {
            out.tell(ProtocolFact::Back(number));
            context.grant(participant, out);
        }
        Input::Durable(Record::Prepared { order, .. }) => {
            context.vote(participant, order.number, out)
        }
        Input::Durable(Record::Settled { number, outcome, .. }) => {
            context.on_outcome_durable(participant, number, outcome, out);
        }
        _ => unreachable!("nothing else comes to a service"),
    }
}

impl Context<'_> {
    /// Locks a row for an order, or queues the order, or refuses it.
    fn work(
        &self,
        participant: &mut Participant,
        order: Order,
        low_watermark: Number,
        refuses: bool,
        out: &mut Outbox<TwoPhase>,
    ) {
        let number = order.number;
        if number < self.store.low_watermark || self.store.outcome(number).is_some() {
            // A late duplicate: the order is over.
            return;
        }
        match participant.job(number) {
            Some(job) if job.phase == Phase::Working => {
                out.send(COORDINATOR, Message::Worked(number, true));
            }
            Some(_) => {}
            None if participant.queue.iter().any(|(queued, _)| *queued == order) => {}
            None if refuses => self.refuse(order, Shortage::None, out),
            None => match self.choose(participant, order) {
                Ok(row) => self.lock(participant, order, row, low_watermark, out),
                Err(Shortage::Locked) if self.rules.waits_for_locks => {
                    participant.queue.push((order, low_watermark));
                    out.tell(ProtocolFact::Queued(number));
                    out.set(Timer::Unasked(number));
                }
                Err(shortage) => self.refuse(order, shortage, out),
            },
        }
    }

    fn choose(&self, participant: &Participant, order: Order) -> Result<Row, Shortage> {
        let service = Service::of(self.node);
        let table = &self.store.table;
        // A committed unit is taken, even if its record is not on disk yet. Once it is, the table counts the unit.
        let gone = |row: Row| {
            let is_gone = |job: &&Job| {
                job.phase == Phase::Done
                    && job.row == row
                    && !self.store.has_settled(job.order.number)
            };
            participant.jobs.iter().filter(is_gone).count() as i64
        };
        let is_locked =
            |row: Row| participant.jobs.iter().any(|job| job.row == row && job.holds_lock());
        table.choose(&self.rules.shop, service, order, gone, is_locked)
    }

    fn refuse(&self, order: Order, shortage: Shortage, out: &mut Outbox<TwoPhase>) {
        let number = order.number;
        out.tell(ProtocolFact::Lacking(number, shortage == Shortage::Locked));
        match self.rules.agreement {
            Agreement::TwoPhase => out.send(COORDINATOR, Message::Worked(number, false)),
            // Without a commit protocol, the order ends here.
            Agreement::None => {
                out.force(Record::Settled { number, outcome: Outcome::Abort, row: 0 });
            }
        }
    }

    fn lock(
        &self,
        participant: &mut Participant,
        order: Order,
        row: Row,
        low_watermark: Number,
        out: &mut Outbox<TwoPhase>,
    ) {
        let number = order.number;
        out.tell(ProtocolFact::Locked(number, row));
        if self.rules.agreement == Agreement::None {
            // Without a commit protocol, the participant commits at once.
            let phase = Phase::Settling(Outcome::Commit);
            participant.insert(Job { order, row, low_watermark, phase });
            out.begin(Period::Locked, number);
            out.force(Record::Settled { number, outcome: Outcome::Commit, row });
            return;
        }
        participant.insert(Job { order, row, low_watermark, phase: Phase::Working });
        out.begin(Period::Locked, number);
        out.send(COORDINATOR, Message::Worked(number, true));
        out.set(Timer::Unasked(number));
    }

    /// Phase one: the participant votes yes only once that vote is on disk.
    fn prepare(
        &self,
        participant: &mut Participant,
        number: Number,
        refuses: bool,
        out: &mut Outbox<TwoPhase>,
    ) {
        match participant.job_mut(number) {
            None if self.store.outcome(number) == Some(Outcome::Commit) => {}
            None => self.send_vote(number, false, out),
            Some(job) if job.phase == Phase::Working && refuses => {
                self.release(participant, number, out);
                self.send_vote(number, false, out);
                self.grant(participant, out);
            }
            Some(job) if job.phase == Phase::Working => {
                out.cancel(Timer::Unasked(number));
                job.phase = Phase::Preparing;
                let Job { order, row, low_watermark, .. } = *job;
                let record = Record::Prepared { order, row, low_watermark };
                if self.rules.has_mistake(Mistake::Forgetful) {
                    out.write(record);
                    self.vote(participant, number, out);
                } else {
                    out.force(record);
                }
            }
            Some(job) if job.phase == Phase::Prepared => self.send_vote(number, true, out),
            Some(_) => {}
        }
    }

    /// Votes yes, now that the prepare record is written.
    fn vote(&self, participant: &mut Participant, number: Number, out: &mut Outbox<TwoPhase>) {
        if let Some(job) = participant.job_mut(number).filter(|job| job.phase == Phase::Preparing) {
            job.phase = Phase::Prepared;
            out.begin(Period::InDoubt, number);
            out.set(Timer::InDoubt(number));
            self.send_vote(number, true, out);
        }
    }

    fn send_vote(&self, number: Number, yes: bool, out: &mut Outbox<TwoPhase>) {
        out.tell(ProtocolFact::Votes(number, yes));
        out.send(COORDINATOR, Message::Vote(number, yes));
    }

    /// The participant holds a lock or waits for one, and no “prepare” has come in time.
    fn abort_alone(
        &self,
        participant: &mut Participant,
        number: Number,
        out: &mut Outbox<TwoPhase>,
    ) {
        let queued = participant.queue.len();
        participant.queue.retain(|(order, _)| order.number != number);
        if participant.is_working(number) || participant.queue.len() < queued {
            out.tell(ProtocolFact::GaveUp(number));
            self.release(participant, number, out);
            self.grant(participant, out);
        }
    }

    /// The participant has voted yes, and no decision has come in time.
    fn on_decision_timeout(
        &self,
        participant: &mut Participant,
        number: Number,
        out: &mut Outbox<TwoPhase>,
    ) {
        if !participant.job(number).is_some_and(Job::is_in_doubt) {
            return;
        }
        if self.rules.has_mistake(Mistake::Impatient) {
            out.tell(ProtocolFact::DecidesAlone(number));
            self.apply_decision(participant, number, Outcome::Abort, out);
        } else {
            self.inquire(number, out);
        }
    }

    fn inquire(&self, number: Number, out: &mut Outbox<TwoPhase>) {
        out.tell(ProtocolFact::Asks(number));
        out.send(COORDINATOR, Message::Inquire(number));
        if self.rules.is_cooperative {
            for peer in self.rules.shop.services().filter(|peer| *peer != self.node) {
                out.send(peer, Message::Inquire(number));
            }
        }
        out.set(Timer::InDoubt(number));
    }

    /// Phase two.
    fn on_decision(
        &self,
        participant: &mut Participant,
        number: Number,
        outcome: Outcome,
        out: &mut Outbox<TwoPhase>,
    ) {
        participant.queue.retain(|(order, _)| order.number != number);
        match participant.job(number).map(|job| job.phase) {
            Some(Phase::Settling(_) | Phase::Done) => {}
            Some(_) => self.apply_decision(participant, number, outcome, out),
            None => self.on_repeated_decision(number, outcome, out),
        }
    }

    /// Handles a decision on an order without a job here: the order is finished, or never began.
    fn on_repeated_decision(&self, number: Number, outcome: Outcome, out: &mut Outbox<TwoPhase>) {
        let took = self.store.table.out.iter().find(|(other, _)| *other == number);
        if let (true, Outcome::Commit, Some((_, row))) =
            (self.rules.has_mistake(Mistake::Repeating), outcome, took)
        {
            out.force(Record::Settled { number, outcome, row: *row });
            return;
        }
        if !self.rules.is_acknowledged(outcome) {
            return;
        }
        let is_known = number < self.store.low_watermark || self.store.outcome(number).is_some();
        if is_known || outcome == Outcome::Commit {
            out.send(COORDINATOR, Message::Ack(number));
        } else {
            // The abort is acknowledged only when it is on disk.
            out.force(Record::Settled { number, outcome, row: 0 });
        }
    }

    /// Does what was decided.
    fn apply_decision(
        &self,
        participant: &mut Participant,
        number: Number,
        outcome: Outcome,
        out: &mut Outbox<TwoPhase>,
    ) {
        let job = participant.job_mut(number).expect("what is settled has a job");
        let (row, was_prepared) = (job.row, job.phase != Phase::Working);
        out.cancel(Timer::Unasked(number));
        out.cancel(Timer::InDoubt(number));
        out.end(Period::InDoubt, number);
        let record = Record::Settled { number, outcome, row };
        if self.rules.is_acknowledged(outcome) {
            job.phase = Phase::Settling(outcome);
            out.force(record);
            return;
        }
        if was_prepared || outcome == Outcome::Commit {
            out.write(record);
        }
        out.tell(ProtocolFact::Settled(number, outcome));
        out.end(Period::Locked, number);
        match outcome {
            Outcome::Commit => job.phase = Phase::Done,
            Outcome::Abort => self.release(participant, number, out),
        }
        self.grant(participant, out);
    }

    /// The outcome is on disk.
    fn on_outcome_durable(
        &self,
        participant: &mut Participant,
        number: Number,
        outcome: Outcome,
        out: &mut Outbox<TwoPhase>,
    ) {
        let is_first = participant.job(number).is_some();
        if is_first {
            out.tell(ProtocolFact::Settled(number, outcome));
        }
        self.release(participant, number, out);
        if self.rules.agreement == Agreement::None {
            out.send(COORDINATOR, Message::Worked(number, outcome == Outcome::Commit));
        } else if self.rules.is_acknowledged(outcome) {
            out.send(COORDINATOR, Message::Ack(number));
        }
        self.grant(participant, out);
    }

    /// A service in doubt asks. If this one has not voted yes, it promises never to, so the order
    /// is aborted.
    fn on_inquiry(
        &self,
        participant: &mut Participant,
        from: Node,
        number: Number,
        out: &mut Outbox<TwoPhase>,
    ) {
        if let Some(outcome) = self.store.outcome(number) {
            out.send(from, Message::Decide(number, outcome));
            return;
        }
        match participant.job(number).map(|job| job.phase) {
            None | Some(Phase::Working) => {}
            Some(Phase::Done) => {
                out.send(from, Message::Decide(number, Outcome::Commit));
                return;
            }
            Some(_) => return,
        }
        if number < self.store.low_watermark {
            return;
        }
        participant.queue.retain(|(order, _)| order.number != number);
        self.release(participant, number, out);
        // The participant answers a later inquiry, once this record is on disk.
        out.force(Record::Settled { number, outcome: Outcome::Abort, row: 0 });
        self.grant(participant, out);
    }

    /// Removes an order's job, and releases its lock.
    fn release(&self, participant: &mut Participant, number: Number, out: &mut Outbox<TwoPhase>) {
        let store = self.store;
        // The job of an unforced commit stays until its record has reached the disk.
        participant.jobs.retain(|job| {
            let is_over = job.phase == Phase::Done && store.outcome(job.order.number).is_some();
            job.order.number != number && !is_over
        });
        out.cancel(Timer::Unasked(number));
        out.cancel(Timer::InDoubt(number));
        out.end(Period::Locked, number);
        out.end(Period::InDoubt, number);
        self.schedule_restock(out);
    }

    /// Grants free rows to the orders that wait for them.
    fn grant(&self, participant: &mut Participant, out: &mut Outbox<TwoPhase>) {
        for (order, low_watermark) in std::mem::take(&mut participant.queue) {
            match self.choose(participant, order) {
                Ok(row) => self.lock(participant, order, row, low_watermark, out),
                Err(Shortage::Locked) => participant.queue.push((order, low_watermark)),
                Err(shortage) => {
                    out.cancel(Timer::Unasked(order.number));
                    self.refuse(order, shortage, out);
                }
            }
        }
    }

    /// Sets a timer for each taken unit, after which the unit is in stock again.
    fn schedule_restock(&self, out: &mut Outbox<TwoPhase>) {
        if self.rules.shop.back_ms > 0 {
            for (number, _) in &self.store.table.out {
                out.set(Timer::Back(*number));
            }
        }
    }
}

//! The rules of producer, workers and database.

use super::messages::{Event, Fact, Short};
use super::params::{DOWNTIME, MessageQueue, Mistake};
use super::payment::{Key, Message, Outcome, Receipt};
use super::state::{State, Worker};
use crate::delivery::Expiry;
use kernel::{Aside, Cx, Draw, Span, Time};

/// The streams of chance. A draw's key is its message, so systems under one seed get the same workload.
const GAP: u8 = 0;
const WORK: u8 = 1;
const FAILURE: u8 = 2;

/// One step of a system.
pub struct Step<'a, 'b> {
    pub params: &'a MessageQueue,
    pub state: &'a mut State,
    pub cx: &'a mut Cx<'b, MessageQueue>,
}

impl Step<'_, '_> {
    /// The producer creates its next message. The keys take turns.
    pub fn produce(&mut self) {
        let producer = &mut self.state.producer;
        let key = Key((producer.created % u32::from(self.params.keys)) as u8);
        producer.created += 1;
        producer.is_running = false;
        self.create(key, false);
    }

    pub fn create(&mut self, key: Key, is_poison: bool) {
        let (created, producer) = (self.instant(), &mut self.state.producer);
        producer.numbers[key.at()] += 1;
        let (serial, number) = (producer.numbers.iter().sum(), producer.numbers[key.at()]);
        let message = Message { serial, key, number, is_poison };
        producer.unsent.push((message, created));
        if !self.has_room() {
            self.cx.tell(Fact::Full { message });
        }
    }

    /// Each idle worker receives a message, as long as the queue has one to deliver.
    pub fn deliver(&mut self) {
        for worker in 1..=self.params.workers {
            if *self.worker(worker) == Worker::Idle {
                self.receive(worker);
            }
        }
    }

    /// An idle worker asks the queue for a message. Returns what it gets.
    pub fn receive(&mut self, worker: u8) -> Option<Message> {
        let receipt = self.state.queue.receive()?;
        self.start(worker, receipt);
        Some(receipt.message)
    }

    fn start(&mut self, worker: u8, receipt: Receipt) {
        let Receipt { message, receive } = receipt;
        *self.worker(worker) = Worker::Working { receipt, since: self.instant() };
        self.state.observer.record(message).deliveries += 1;
        let work = self.cx.delay(draw(WORK, receipt), self.params.work_time());
        self.cx.after(work, Event::Finish { worker });
        if self.params.mistake == Mistake::DeleteFirst {
            self.state.queue.delete(message);
            return self.cx.tell(Fact::Taken { worker, message });
        }
        self.cx.after(self.params.timeout, Event::Expire { message });
        self.schedule_heartbeat(worker);
        self.cx.tell(match receive {
            1 => Fact::Received { worker, message },
            _ => Fact::Redelivered { worker, message, receive },
        });
    }

    fn schedule_heartbeat(&mut self, worker: u8) {
        if self.params.heartbeat {
            let half = Span::micros(self.params.timeout.as_micros() / 2);
            self.cx.after(half, Event::Heartbeat { worker });
        }
    }

    pub fn heartbeat(&mut self, worker: u8) {
        if let Some(receipt) = self.worker(worker).receipt()
            && self.change_visibility(receipt, self.params.timeout)
        {
            self.cx.tell(Fact::Renewed { worker, message: receipt.message });
            self.schedule_heartbeat(worker);
        }
    }

    /// Starts a delivery's time-out again, unless that time-out has ended. Returns whether it did.
    fn change_visibility(&mut self, receipt: Receipt, timeout: Span) -> bool {
        let is_current = self.state.queue.is_current(receipt);
        if is_current {
            let expire = Event::Expire { message: receipt.message };
            self.cx.cancel(&expire);
            self.cx.after(timeout, expire);
        }
        is_current
    }

    /// A worker's work ends, with a failure or with a write to the database.
    pub fn finish(&mut self, worker: u8) {
        let Worker::Working { receipt, since } = *self.worker(worker) else { return };
        let message = receipt.message;
        if message.is_poison || self.cx.chance(draw(FAILURE, receipt), self.params.failures, 100) {
            let delay = self.params.backoff_after(receipt.receive);
            let fact = match self.change_visibility(receipt, delay) {
                true => Fact::Failed { worker, message, delay: Short(delay) },
                false => Fact::Dropped { worker, message },
            };
            self.cx.tell(fact);
            return self.stop(worker, Worker::Idle);
        }
        self.measure(message, since.0);
        let outcome = self.write(worker, message);
        self.cx.record(|_| self.state.totals.0.ledger.write(receipt, outcome));
        if self.params.mistake == Mistake::DeleteFirst {
            return self.stop(worker, Worker::Idle);
        }
        *self.worker(worker) = Worker::Deleting { receipt };
        self.cx.after(self.params.wire, Event::Delete { worker });
    }

    /// The database stores a message's id and its charge in one transaction.
    fn write(&mut self, worker: u8, message: Message) -> Outcome {
        if self.params.mistake != Mistake::NotIdempotent {
            let Err(at) = self.state.known.binary_search(&message) else {
                self.cx.tell(Fact::Ignored { worker, message });
                return Outcome::Ignored;
            };
            self.state.known.insert(at, message);
        }
        self.cx.tell(Fact::Charged { worker, message });
        let faults = self.state.observer.charged(message, worker);
        let outcome = match faults {
            [Some(_), _] => Outcome::Twice,
            [None, Some(_)] => Outcome::Late,
            [None, None] if self.state.observer.overtaken_by(message).is_some() => Outcome::Early,
            [None, None] => Outcome::Charged,
        };
        faults.into_iter().flatten().for_each(|fact| self.cx.tell(fact));
        outcome
    }

    fn measure(&mut self, message: Message, started: Time) {
        let (record, totals) = (self.state.observer.record(message), &mut self.state.totals.0);
        self.cx.record(|now| {
            if record.charged_by.is_some() {
                totals.duplicates += 1;
                return;
            }
            let latency = now.since(record.created.0);
            totals.charged += 1;
            totals.missed += u32::from(latency > self.params.deadline);
            totals.latencies.record(latency);
            totals.work_times.record(now.since(started));
        });
    }

    pub fn delete(&mut self, worker: u8) {
        let Some(receipt) = self.worker(worker).receipt() else { return };
        let message = receipt.message;
        if self.params.refuse_late && !self.state.queue.is_current(receipt) {
            self.cx.tell(Fact::Refused { worker, message });
        } else if self.state.queue.delete(message) {
            self.cx.cancel(&Event::Expire { message });
            self.cx.tell(Fact::Deleted { worker, message });
        }
        self.stop(worker, Worker::Idle);
    }

    pub fn expire(&mut self, message: Message) {
        match self.state.queue.expire(message, self.params.receive_limit()) {
            Some(Expiry::Visible) => self.cx.tell(Fact::Visible { message }),
            Some(Expiry::DeadLetter) => {
                let record = self.state.observer.record(message);
                record.is_dead = true;
                self.cx.tell(Fact::Dead { message, receives: record.deliveries });
                self.cx.record(|_| self.state.totals.0.ledger.add_dead_letter(message));
            }
            None => {}
        }
    }

    /// A worker crashes. The queue does not learn of it.
    pub fn crash(&mut self, worker: u8) {
        self.stop(worker, Worker::Down);
        self.cx.cancel(&Event::Finish { worker });
        self.cx.cancel(&Event::Delete { worker });
        self.cx.after(DOWNTIME, Event::Restart { worker });
        self.cx.tell(Fact::Crashed { worker });
    }

    pub fn restart(&mut self, worker: u8) {
        *self.worker(worker) = Worker::Idle;
        self.cx.tell(Fact::Restarted { worker });
    }

    fn stop(&mut self, worker: u8, next: Worker) {
        *self.worker(worker) = next;
        self.cx.cancel(&Event::Heartbeat { worker });
    }

    /// A new partition changes the partitions of keys. So the old ones must be empty first.
    pub fn grow(&mut self) {
        if self.params.mistake == Mistake::NoDrain {
            return self.add_partition();
        }
        self.state.is_draining = true;
        self.cx.tell(Fact::Draining);
    }

    fn add_partition(&mut self) {
        self.state.is_draining = false;
        self.state.queue.add_lane();
        self.cx.tell(Fact::Grown { lanes: self.state.queue.lanes().len() as u8 });
    }

    /// Ends each step: whatever can go on now does so.
    pub fn settle(&mut self) {
        self.close_records();
        if self.state.is_draining && self.state.queue.length() == 0 {
            self.add_partition();
        }
        self.send();
        if self.state.workers.contains(&Worker::Idle) && self.state.queue.can_deliver() {
            self.cx.after_once(self.params.wire, Event::Deliver);
        }
    }

    /// The producer sends what the queue has room for. It creates nothing while a message waits: backpressure.
    fn send(&mut self) {
        while !self.state.producer.unsent.is_empty() && self.has_room() && !self.state.is_draining {
            let (message, created) = self.state.producer.unsent.remove(0);
            let lane = self.params.lane_of(message.key, self.state.queue.lanes().len());
            self.state.queue.send(lane, message);
            self.state.observer.accepted(message, lane as u8, created);
            self.cx.tell(Fact::Accepted { message });
        }
        let (params, producer) = (self.params, &mut self.state.producer);
        if !producer.is_running && producer.unsent.is_empty() && producer.created < params.messages
        {
            producer.is_running = true;
            let gap = params.arrivals.gap(params.interval, (GAP, producer.created.into()), self.cx);
            self.cx.after(gap, Event::Next);
        }
    }

    fn close_records(&mut self) {
        let State { queue, workers, known, observer, totals: Aside(totals), .. } = self.state;
        let exists = |it| queue.get(it).is_some() || workers.iter().any(|worker| worker.holds(it));
        while let Some(record) = observer.close(exists) {
            let message = record.message;
            known.retain(|it| *it != message);
            totals.closed += 1;
            totals.deliveries += record.deliveries;
            totals.redelivered += u32::from(record.deliveries > 1);
            totals.dead += u32::from(record.is_dead);
            totals.uncharged += u32::from(record.charged_by.is_none());
            if record.charged_by.is_none() && !record.is_dead {
                let receipt = Receipt { message, receive: record.deliveries };
                totals.ledger.write(receipt, Outcome::Lost);
                self.cx.tell(Fact::Gone { message });
            } else if record.charged_by.is_none() && record.deliveries == 1 && !message.is_poison {
                self.cx.tell(Fact::Abandoned { message });
            }
        }
    }

    fn has_room(&self) -> bool {
        self.state.queue.length() < self.params.capacity.into()
    }

    fn worker(&mut self, worker: u8) -> &mut Worker {
        &mut self.state.workers[usize::from(worker) - 1]
    }

    /// The present instant, for measurements only.
    fn instant(&mut self) -> Aside<Time> {
        let mut instant = Time::ZERO;
        self.cx.record(|now| instant = now);
        Aside(instant)
    }
}

fn draw(stream: u8, receipt: Receipt) -> Draw {
    Draw::nth(stream, receipt.message.serial.into(), receipt.receive.into())
}

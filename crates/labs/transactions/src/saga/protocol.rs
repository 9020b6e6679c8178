//! The messages and timers of the protocol, and how its parts fit together.

use super::coordinator::{self, CoordinatorState};
use super::journal::{Disk, Record};
use super::participant::{self, ParticipantState, ServiceContext};
use super::rules::Sagas;
use super::{inspect, metrics, properties, words};
use crate::cluster::{
    Cluster, Fact, History, Input, Line, Node, Outbox, Protocol, RandomDraw, Resource, Server,
    ServerContext, Waiting, budgets,
};
use crate::shop::{
    self, COORDINATOR, CustomerFact, Customers, Number, Order, OrderRequest, Outcome, PendingOrder,
    PlaceOrder, Row, Shortage,
};
use kernel::{Allowance, Delay, Law, Metric, Said};

/// What a server knows while it is up.
#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub enum Memory {
    /// The progress of each saga.
    Coordinator(CoordinatorState),
    /// What a service is writing and has to pass on.
    Service(ParticipantState),
    /// Orders without an answer.
    Customers(Customers),
}

/// What is sent.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub enum Message {
    /// Customers place an order, or ask about it again.
    Asks(OrderRequest),
    /// Customers are told how their order ended.
    Answer(Number, Outcome),
    /// A service is to do its step. Every order below the low watermark has ended.
    Do(Order, Number),
    /// The step is done.
    Done(Number),
    /// The step is refused.
    Refused(Number),
    /// A service is to compensate its step.
    Undo(Order),
    /// The step is compensated, or was never done and will not be.
    Undone(Number),
    /// Choreographed: the last step is done.
    AllDone(Number),
    /// Choreographed: the coordinator has that on its disk.
    Heard(Number),
}

impl Message {
    /// The order that it is about.
    pub fn number(&self) -> Number {
        match self {
            Message::Asks(OrderRequest { order, .. })
            | Message::Do(order, _)
            | Message::Undo(order) => order.number,
            Message::Answer(number, _)
            | Message::Done(number)
            | Message::Refused(number)
            | Message::Undone(number)
            | Message::AllDone(number)
            | Message::Heard(number) => *number,
        }
    }
}

impl From<OrderRequest> for Message {
    fn from(asks: OrderRequest) -> Message {
        Message::Asks(asks)
    }
}

/// What a server waits for.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub enum Timer {
    /// The next order, or an answer.
    Customers(PendingOrder),
    /// A message was not answered in time.
    Retry(Number),
    /// Coordinator: it gives up on a step that was not answered.
    GiveUp(Number),
    /// Service: an order's reservation is released.
    Back(Number),
    /// A compensation was not answered in time, and is resent for the last time.
    LastRetry(Number),
}

impl From<PendingOrder> for Timer {
    fn from(pending: PendingOrder) -> Timer {
        Timer::Customers(pending)
    }
}

/// What the log tells.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum ProtocolFact {
    /// About customers.
    Customers(CustomerFact),
    /// A service has done its step: a unit of this row is gone, and all orders see that.
    Took(Number, Row),
    /// A service has refused its step, and why; `None` for a reason of its own.
    Refused(Number, Option<Shortage>),
    /// The coordinator cancels a saga: this service refused.
    Compensating(Number, Node),
    /// The coordinator cancels a saga: this service did not answer in time.
    GaveUp(Number, Node),
    /// A service has compensated its step: what was gone is back.
    PutBack {
        /// Which order had it.
        number: Number,
        /// What it had.
        row: Row,
        /// How many orders were refused meanwhile for lack of it.
        misled: u8,
    },
    /// A compensation had nothing to put back. Its step must not be done if it arrives later.
    Tombstoned(Number),
    /// A service recognised a duplicate request, and did nothing.
    Repeated(Number),
    /// A saga has ended.
    Ended(Number, Outcome),
    /// What an order took is available again.
    Back(Number),
}

impl From<CustomerFact> for ProtocolFact {
    fn from(served: CustomerFact) -> ProtocolFact {
        ProtocolFact::Customers(served)
    }
}

impl Protocol for Sagas {
    type Memory = Memory;
    type Disk = Disk;
    type Record = Record;
    type Message = Message;
    type Timer = Timer;
    type Command = PlaceOrder;
    type ProtocolFact = ProtocolFact;

    const VERSION: u32 = 2;
    const NUMBERED: &'static str = "order";
    const LAWS: &'static [Law<Cluster<Sagas>>] = properties::LAWS;
    const METRICS: &'static [Metric<Cluster<Sagas>>] = metrics::METRICS;
    const BUDGETS: &'static [Allowance] = &budgets("orders");

    fn nodes(&self) -> u8 {
        self.shop.nodes()
    }

    shop::common_rules!();

    fn name_record(&self, record: &Record) -> String {
        words::name_record(self, record)
    }

    fn are_linked(&self, a: Node, b: Node) -> bool {
        let (low, high) = (a.min(b), a.max(b));
        let is_chain = high == low + 1 || high == self.shop.services;
        let is_led = self.is_orchestrated() || high == self.shop.customers() || is_chain;
        (low == COORDINATOR && is_led) || (!self.is_orchestrated() && high == low + 1)
    }

    fn empty_disk(&self, node: Node) -> Disk {
        Disk::empty_disk(self, node)
    }

    fn apply_record(&self, node: Node, disk: &mut Disk, record: &Record) {
        disk.apply_record(self, node, record);
    }

    fn observe(&self, fact: &Fact<Sagas>, history: &mut History) {
        properties::observe(&self.shop, fact, history);
    }

    fn boot(&self, node: Node, disk: &Disk, out: &mut Outbox<Sagas>) -> Memory {
        match disk {
            Disk::Coordinator(ledger) => Memory::Coordinator(coordinator::boot(self, ledger, out)),
            Disk::Service(store) => {
                let here = ServiceContext { rules: self, node, store };
                Memory::Service(participant::boot(&here, out))
            }
            Disk::Customers => Memory::Customers(Customers::begin(&self.shop, out)),
        }
    }

    fn handle(
        &self,
        on: &mut ServerContext<'_, Sagas>,
        input: Input<Sagas>,
        random_value: u32,
        out: &mut Outbox<Sagas>,
    ) {
        match (&mut *on.memory, on.disk) {
            (Memory::Coordinator(coordinator), _) => {
                coordinator::handle(self, coordinator, input, out)
            }
            (Memory::Service(participant), Disk::Service(store)) => {
                let here = ServiceContext { rules: self, node: on.node, store };
                participant::handle(&here, participant, input, random_value != 0, out);
            }
            (Memory::Customers(customers), _) => serve(self, customers, input, random_value, out),
            _ => unreachable!("a server's memory and disk are of one role"),
        }
    }

    fn requested_draw(
        &self,
        on: &ServerContext<'_, Sagas>,
        input: &Input<Sagas>,
    ) -> Option<RandomDraw> {
        match (input, &*on.memory, on.disk) {
            (Input::Timer(Timer::Customers(pending)), _, _) => pending.requested_draw(&self.shop),
            (
                Input::Message(_, Message::Do(order, _)),
                Memory::Service(participant),
                Disk::Service(store),
            ) => {
                let here = ServiceContext { rules: self, node: on.node, store };
                let num = u32::from(self.shop.refusal);
                let key = u64::from(order.number);
                let needs_draw = participant::needs_draw(&here, participant, *order);
                needs_draw.then_some(RandomDraw::Chance { key, num, den: 1_000 })
            }
            _ => None,
        }
    }

    fn wait(&self, timer: &Timer) -> (Delay, u64) {
        match *timer {
            Timer::Customers(pending) => pending.wait(&self.shop),
            Timer::Retry(number) | Timer::LastRetry(number) => {
                (Delay::Exactly(self.retry()), u64::from(number))
            }
            Timer::GiveUp(number) => (Delay::Exactly(self.give_up()), u64::from(number)),
            Timer::Back(number) => (self.shop.release_delay(), u64::from(number)),
        }
    }

    fn is_decision(&self, news: &ProtocolFact) -> bool {
        matches!(
            news,
            ProtocolFact::Compensating(..) | ProtocolFact::GaveUp(..) | ProtocolFact::Ended(..)
        )
    }

    fn show_memory(&self, _: Node, memory: &Memory) -> Vec<Line> {
        inspect::memory(self, memory)
    }

    fn show_log(&self, _: Node, disk: &Disk) -> Vec<Line> {
        inspect::log(self, disk)
    }

    fn resources(&self, node: Node, server: &Server<Sagas>) -> Vec<Resource> {
        match &server.disk {
            Disk::Service(store) => inspect::shelf(self, node, store),
            _ => Vec::new(),
        }
    }

    fn waits(&self, node: Node, memory: &Memory, disk: &Disk) -> Vec<Waiting> {
        inspect::waits(self, node, memory, disk)
    }
}

/// What customers do with an input.
fn serve(
    rules: &Sagas,
    customers: &mut Customers,
    input: Input<Sagas>,
    random_value: u32,
    out: &mut Outbox<Sagas>,
) {
    match input {
        Input::Command(PlaceOrder { dish }) => customers.order(&rules.shop, dish, out),
        Input::Timer(Timer::Customers(pending)) => {
            customers.on_timer(&rules.shop, pending, random_value, out)
        }
        Input::Message(_, Message::Answer(number, outcome)) => {
            customers.answered(number, outcome, out);
        }
        _ => unreachable!("customers get answers and have timers"),
    }
}

//! What servers do, apart from how they are run.
//!
//! A role is a pure function. It takes a server's memory, its disk and one input, and returns the new memory and a list
//! of effects. It reads no clock, sends nothing and writes nothing itself. So the same code runs in the simulation and
//! the model checker (the driver is [`super::Cluster`]), and between real workers or processes (the drivers use
//! sockets, files and timers). This design is known as *sans-IO*.

use super::detector::DetectorReport;
use super::driver::Cluster;
use super::fact::Fact;
use super::history::History;
use super::inspect::{Line, Resource, Waiting};
use super::remedy::Remedy;
use super::state::{Server, State};
use kernel::{Allowance, Delay, Law, Metric, Said};
use std::fmt::Debug;
use std::hash::Hash;

/// A server, by number: below [`Protocol::nodes`], which is at most [`NODES`].
pub type Node = u8;

/// The most nodes of a cluster.
pub const NODES: usize = 8;

/// A protocol: what each server of a cluster knows, keeps and does. The value is its parameters.
pub trait Protocol: Clone + Ord + Hash + Debug + 'static {
    /// A server's state in memory, which a crash loses.
    type Memory: Clone + Eq + Hash + Debug;
    /// What its disk holds: the fold of all records that have reached it.
    type Disk: Clone + Eq + Hash + Debug;
    /// What is written to a log.
    type Record: Clone + Ord + Hash + Debug;
    /// What is sent from server to server.
    type Message: Clone + Ord + Hash + Debug;
    /// A timer that a server can set.
    type Timer: Clone + Ord + Hash + Debug;
    /// A request that the user can send to a node. Faults are not among them.
    type Command: Clone + Ord + Hash + Debug;
    /// A fact that a server reports, for the log, the laws and the metrics.
    type ProtocolFact: Clone + Debug;

    /// Raised whenever the same recipe gives another trace.
    const VERSION: u32;
    /// What must hold, and what must be seen.
    const LAWS: &'static [Law<Cluster<Self>>];
    /// Numbers folded over facts.
    const METRICS: &'static [Metric<Cluster<Self>>];
    /// The model checker's budgets: [`super::budgets`].
    const BUDGETS: &'static [Allowance];
    /// What the number of a [`Period`] counts, in a word: "term", "lease".
    const NUMBERED: &'static str = "number";

    /// How many nodes there are, clients included.
    fn nodes(&self) -> u8;
    /// A node's name: "Server 1".
    fn name(&self, node: Node) -> &'static str;
    /// Whether a node is a client of the system. A client keeps nothing on disk, and is never crashed, paused or
    /// partitioned. It sends over a connection, which keeps the order and breaks when the server crashes. Messages to a
    /// client may be lost.
    fn is_client(&self, node: Node) -> bool;
    /// Whether the two nodes ever exchange messages, in either direction. Only such a link can be cut.
    fn are_linked(&self, a: Node, b: Node) -> bool;

    /// The disk before anything was written to it.
    fn empty_disk(&self, node: Node) -> Self::Disk;
    /// Applies a record that has reached the disk.
    fn apply_record(&self, node: Node, disk: &mut Self::Disk, record: &Self::Record);

    /// Starts a server, for the first time or after a crash, and recovers its memory from its disk. At the first start,
    /// an input may reach the server before these effects are executed.
    fn boot(&self, node: Node, disk: &Self::Disk, out: &mut Outbox<Self>) -> Self::Memory;
    /// Handles an input. `random_value` is the result of this input's [`RandomDraw`], or zero without one.
    fn handle(
        &self,
        on: &mut ServerContext<'_, Self>,
        input: Input<Self>,
        random_value: u32,
        out: &mut Outbox<Self>,
    );

    /// How long the failure detector takes to report a crash: see [`DetectorReport`]. `None` if the protocol has no
    /// detector, so that a crashed server looks the same as a slow one.
    fn detection(&self) -> Option<Delay> {
        None
    }
    /// Handles a report of a crash or a restart.
    fn hear(
        &self,
        on: &mut ServerContext<'_, Self>,
        notice: DetectorReport,
        out: &mut Outbox<Self>,
    ) {
        let _ = (on, notice, out);
    }

    /// The observer of this crate's laws. It gets each fact `Sent`, `Wrote`, `Forced` and `Protocol`.
    fn observe(&self, fact: &Fact<Self>, history: &mut History) {
        let _ = (fact, history);
    }

    /// The part of the observer's history by which a search keeps states apart.
    fn history_fingerprint(&self, history: &History) -> u64 {
        history.fingerprint()
    }

    /// The random number that this input needs, if any.
    fn requested_draw(
        &self,
        on: &ServerContext<'_, Self>,
        input: &Input<Self>,
    ) -> Option<RandomDraw> {
        let _ = (on, input);
        None
    }
    /// The delay until a timer fires, and the key of that draw (as in a [`RandomDraw`]).
    fn wait(&self, timer: &Self::Timer) -> (Delay, u64);

    /// Lists all user requests, enabled or not, in a fixed order.
    fn commands(&self, offer: &mut dyn FnMut(Node, Self::Command));
    /// Whether a running server accepts a user request now.
    fn admits(&self, on: &Server<Self>, node: Node, command: &Self::Command) -> bool;
    /// A user request in the text form of links: words of lowercase letters, digits and hyphens.
    fn write_work_order(&self, node: Node, command: &Self::Command) -> String;
    /// Reads what [`Protocol::write_work_order`] wrote.
    fn read_work_order(&self, text: &str) -> Option<(Node, Self::Command)>;
    /// The label of a user request's button.
    fn name_work_order(&self, node: Node, command: &Self::Command) -> String;

    /// The remedies that a user may need now.
    fn remedies(&self, _state: &State<Self>) -> Vec<Remedy> {
        Vec::new()
    }
    /// The timers on which clients resend the requests that have no answer.
    fn retry_timers(&self, _state: &State<Self>) -> Vec<(Node, Self::Timer)> {
        Vec::new()
    }
    /// The timers on which servers get back what requests have used up.
    fn restock_timers(&self, _state: &State<Self>) -> Vec<(Node, Self::Timer)> {
        Vec::new()
    }

    /// A message in two or three words, as the picture labels it.
    fn name_message(&self, message: &Self::Message) -> String;
    /// A timer in a few words.
    fn name_timer(&self, timer: &Self::Timer) -> String;
    /// A record as a line of the log.
    fn name_record(&self, record: &Self::Record) -> String;
    /// The names of a period: while it is open, and after it has ended.
    fn name_period(&self, period: Period) -> (&'static str, &'static str) {
        match period {
            Period::Locked => ("locked", "held a lock"),
            Period::InDoubt => ("in doubt", "was in doubt"),
            Period::HalfDone => ("half done", "was half done"),
        }
    }
    /// Whether a fact is an irrevocable decision. The diagrams mark those.
    fn is_decision(&self, news: &Self::ProtocolFact) -> bool;
    /// A fact in plain words.
    fn say(&self, node: Node, news: &Self::ProtocolFact) -> Said;

    /// A server's memory as lines, in a stable order.
    fn show_memory(&self, node: Node, memory: &Self::Memory) -> Vec<Line> {
        let _ = (node, memory);
        Vec::new()
    }
    /// Its log as lines, oldest first, in the words of [`Protocol::name_record`] where possible.
    fn show_log(&self, node: Node, disk: &Self::Disk) -> Vec<Line> {
        let _ = (node, disk);
        Vec::new()
    }
    /// Its resources, in a stable order. A lock that survives a restart also counts as held while the server is down.
    fn resources(&self, node: Node, server: &Server<Self>) -> Vec<Resource> {
        let _ = (node, server);
        Vec::new()
    }
    /// The servers that it waits for and cannot continue without. A server that is down waits for none.
    fn waits(&self, node: Node, memory: &Self::Memory, disk: &Self::Disk) -> Vec<Waiting> {
        let _ = (node, memory, disk);
        Vec::new()
    }
}

/// The server that handles an input.
#[derive(Debug)]
pub struct ServerContext<'a, P: Protocol> {
    /// Which it is.
    pub node: Node,
    /// Its state in memory.
    pub memory: &'a mut P::Memory,
    /// What is on its disk.
    pub disk: &'a P::Disk,
}

/// A message with its sender and receiver.
#[derive(Clone, Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub struct Envelope<P: Protocol> {
    /// The sender.
    pub from: Node,
    /// The receiver.
    pub to: Node,
    /// The payload.
    pub message: P::Message,
}

/// An input of a server.
#[derive(Clone, Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub enum Input<P: Protocol> {
    /// A message, and who sent it.
    Message(Node, P::Message),
    /// A timer has fired. It is no longer set.
    Timer(P::Timer),
    /// A record that was forced is on disk, and everything that was written before it.
    Durable(P::Record),
    /// A request of the user.
    Command(P::Command),
}

/// A request for a random number. Under one seed, equal keys get equal numbers in every system.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum RandomDraw {
    /// A number below `bound`.
    Choose {
        /// The key of the draw, such as a request's number.
        key: u64,
        /// The number of possible results.
        bound: u32,
    },
    /// One with probability `num / den`, else zero.
    Chance {
        /// The key of the draw.
        key: u64,
        /// The numerator.
        num: u32,
        /// The denominator.
        den: u32,
    },
}

/// What a server does in answer to an input.
#[derive(Clone, Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub enum Effect<P: Protocol> {
    /// Sends a message to a node.
    Send(Node, P::Message),
    /// Writes a record that may be lost in a crash until a later one is forced.
    Write(P::Record),
    /// Writes a record and waits for the disk; [`Input::Durable`] says when it is there.
    Force(P::Record),
    /// Sets a timer, unless it is set.
    Set(P::Timer),
    /// Cancels a timer, if it is set.
    Cancel(P::Timer),
    /// Begins the period of this kind and number, unless it is already open.
    Begin(Period, u16),
    /// Ends the period of this kind and number.
    End(Period, u16),
}

/// A kind of period whose duration is measured. Only runs measure it, because a search has no time. A protocol has its
/// own names for the three kinds: [`Protocol::name_period`].
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub enum Period {
    /// A lock is held. If the lock survives a restart, the time while its server is down counts too.
    Locked,
    /// A server waits for a decision that it may not take alone.
    InDoubt,
    /// One part of some work is done and another is not.
    HalfDone,
}

/// Collects a role's effects and facts, in order.
#[derive(Debug)]
pub struct Outbox<P: Protocol> {
    /// The effects to execute.
    pub effects: Vec<Effect<P>>,
    /// The facts to report.
    pub news: Vec<P::ProtocolFact>,
}

impl<P: Protocol> Default for Outbox<P> {
    fn default() -> Outbox<P> {
        Outbox { effects: Vec::new(), news: Vec::new() }
    }
}

impl<P: Protocol> Outbox<P> {
    /// Sends a message.
    pub fn send(&mut self, to: Node, message: impl Into<P::Message>) {
        self.effects.push(Effect::Send(to, message.into()));
    }

    /// Writes a record without waiting for the disk.
    pub fn write(&mut self, record: P::Record) {
        self.effects.push(Effect::Write(record));
    }

    /// Writes a record and waits for the disk.
    pub fn force(&mut self, record: P::Record) {
        self.effects.push(Effect::Force(record));
    }

    /// Sets a timer, unless it is set.
    pub fn set(&mut self, timer: impl Into<P::Timer>) {
        self.effects.push(Effect::Set(timer.into()));
    }

    /// Cancels a timer.
    pub fn cancel(&mut self, timer: impl Into<P::Timer>) {
        self.effects.push(Effect::Cancel(timer.into()));
    }

    /// Begins a period, unless it is already open.
    pub fn begin(&mut self, period: Period, number: u16) {
        self.effects.push(Effect::Begin(period, number));
    }

    /// Ends a period.
    pub fn end(&mut self, period: Period, number: u16) {
        self.effects.push(Effect::End(period, number));
    }

    /// Reports a fact.
    pub fn tell(&mut self, news: impl Into<P::ProtocolFact>) {
        self.news.push(news.into());
    }
}

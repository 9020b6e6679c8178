//! Runs a protocol in virtual time: dispatches events and user actions, and executes the servers' effects.

use super::action::{Action, Direction};
use super::fact::{Fact, Loss};
use super::params::Environment;
use super::port::Port;
use super::protocol::{
    Effect, Envelope, Input, NODES, Node, Outbox, Protocol, RandomDraw, ServerContext,
};
use super::state::{OpenPeriod, PendingWrite, Power, Server, State};
use kernel::{Allowance, Budget, Draw, Span};

/// A cluster of servers that follow a protocol.
#[derive(Clone, Debug)]
pub struct Cluster<P: Protocol> {
    /// What the servers do.
    pub protocol: P,
    /// The behaviour of links and disks.
    pub ground: Environment,
}

/// The model checker's budget of crashes.
pub const CRASHES: Budget = Budget(Budget::FIRST);
/// The budget of partitions: links that are cut, or servers that are isolated.
pub const CUTS: Budget = Budget(Budget::FIRST + 1);
/// The budget of user requests.
pub const COMMANDS: Budget = Budget(Budget::FIRST + 2);

/// The budget of restarts. Restarts are free unless a protocol lists this budget. With it, a law that must be reachable
/// without spending is checked while crashed servers stay down. With free restarts, two-phase commit would satisfy the
/// law that no server waits for a crashed one.
pub const RESTARTS: Budget = Budget(Budget::FIRST + 3);

/// The default budgets of a cluster. `commands` is the protocol's label for user requests.
pub const fn budgets(commands: &'static str) -> [Allowance; 3] {
    [
        Allowance { budget: CRASHES, label: "crashes", limit: 1 },
        Allowance { budget: CUTS, label: "partitions", limit: 0 },
        Allowance { budget: COMMANDS, label: commands, limit: 1 },
    ]
}

/// The streams of random numbers.
pub(super) mod stream {
    pub const WIRE: u8 = 0;
    pub const LOSS: u8 = 1;
    pub const COPY: u8 = 2;
    pub const TIMER: u8 = 3;
    pub const LUCK: u8 = 4;
    pub const REPAIR: u8 = 5;
    pub const COPY_WIRE: u8 = 6;
    pub const NOTICE: u8 = 7;
}

/// An event that happens without a user action.
#[derive(Clone, Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub enum Event<P: Protocol> {
    /// A message arrives at its receiver.
    Arrive(Envelope<P>),
    /// A timer fires.
    Timer(Node, P::Timer),
    /// A forced write completes.
    Disk(Node),
    /// A node starts for the first time.
    Boot(Node),
    /// A crashed server restarts.
    AutoRestart(Node),
    /// A link is healed, both ways.
    AutoHeal(Node, Node),
    /// The failure detector reports to the first node that the second has crashed.
    Notice(Node, Node),
}

impl<P: Protocol> Event<P> {
    /// The server that must be running to handle the event.
    pub(super) fn at(&self) -> Option<Node> {
        match self {
            Event::Arrive(envelope) => Some(envelope.to),
            Event::Timer(node, _)
            | Event::Disk(node)
            | Event::Boot(node)
            | Event::Notice(node, _) => Some(*node),
            Event::AutoRestart(_) | Event::AutoHeal(..) => None,
        }
    }
}

impl<P: Protocol> Cluster<P> {
    /// The initial state, and a boot event for each node whose start has effects.
    pub fn begin(&self) -> (State<P>, Vec<(Span, Event<P>)>) {
        let mut scheduled = Vec::new();
        let mut server = |node: Node| {
            let disk = self.protocol.empty_disk(node);
            let mut out = Outbox::default();
            let memory = self.protocol.boot(node, &disk, &mut out);
            if !out.effects.is_empty() {
                scheduled.push((Span::ZERO, Event::Boot(node)));
            }
            Server { power: Power::Up, memory: Some(memory), disk, unwritten: Vec::new() }
        };
        let nodes = self.protocol.nodes();
        assert!(usize::from(nodes) <= NODES, "a cluster has at most {NODES} nodes");
        let servers = (0..nodes).map(&mut server).collect();
        (State::new(servers), scheduled)
    }

    /// Handles a scheduled event.
    pub fn happen(&self, state: &mut State<P>, event: Event<P>, port: &mut impl Port<P>) {
        if event.at().is_some_and(|node| state.server(node).power == Power::Paused) {
            self.hold(state, event, port);
            return;
        }
        match event {
            Event::Arrive(envelope) => self.arrive(state, envelope, port),
            Event::Timer(node, timer) => {
                port.tell(Fact::TimerFired(node, timer.clone()));
                self.handle_input(state, node, Input::Timer(timer), port);
            }
            Event::Disk(node) => self.complete_write(state, node, port),
            Event::Boot(node) => self.boot_server(state, node, port),
            Event::AutoRestart(node) => self.restart(state, node, port),
            Event::AutoHeal(a, b) => self.heal(state, Direction::Both.of(a, b), port),
            Event::Notice(node, crashed) => self.notice(state, node, crashed, port),
        }
    }

    /// Handles a user action.
    pub fn act(&self, state: &mut State<P>, action: Action<P>, port: &mut impl Port<P>) {
        match action {
            Action::Crash(node) => self.crash(state, node, port),
            Action::Restart(node) => {
                port.cancel_where(&|event| *event == Event::AutoRestart(node));
                self.restart(state, node, port);
            }
            Action::Pause(node) => {
                state.server_mut(node).power = Power::Paused;
                port.tell(Fact::Paused(node));
            }
            Action::Resume(node) => {
                state.server_mut(node).power = Power::Up;
                port.tell(Fact::Resumed(node));
                self.release_held(state, port);
            }
            Action::Cut(a, b, direction) => self.cut(state, direction.of(a, b), port),
            Action::Clog(a, b, direction) => {
                for (from, to) in direction.of(a, b) {
                    state.links.clog(from, to);
                    port.tell(Fact::Clogged(from, to));
                }
            }
            Action::Heal(a, b, direction) => self.heal(state, direction.of(a, b), port),
            Action::Isolate(node) => {
                for peer in self.peers(node) {
                    self.cut(state, Direction::Both.of(node, peer), port);
                }
            }
            Action::Rejoin(node) => {
                for peer in self.peers(node) {
                    self.heal(state, Direction::Both.of(node, peer), port);
                }
            }
            Action::Command(node, command) => {
                self.handle_input(state, node, Input::Command(command), port)
            }
            Action::Remedy(remedy) => self.remedy(state, remedy, port),
        }
    }

    fn arrive(&self, state: &mut State<P>, envelope: Envelope<P>, port: &mut impl Port<P>) {
        let Envelope { from, to, .. } = envelope;
        if state.links.is_clogged(from, to) {
            self.hold(state, Event::Arrive(envelope), port);
        } else if state.server(to).power == Power::Down {
            port.tell(Fact::Lost(envelope, Loss::Down));
        } else {
            port.tell(Fact::Arrived(envelope.clone()));
            self.handle_input(state, to, Input::Message(from, envelope.message), port);
        }
    }

    /// Passes an input to a server, and executes its effects.
    fn handle_input(
        &self,
        state: &mut State<P>,
        node: Node,
        input: Input<P>,
        port: &mut impl Port<P>,
    ) {
        let Server { memory, disk, .. } = state.server_mut(node);
        let memory = memory.as_mut().expect("a server that is up has a memory");
        let mut on = ServerContext { node, memory, disk };
        let random = self
            .protocol
            .requested_draw(&on, &input)
            .map_or(0, |request| draw_random(request, node, port));
        let mut out = Outbox::default();
        self.protocol.handle(&mut on, input, random, &mut out);
        self.execute(state, node, out, port);
    }

    pub(super) fn execute(
        &self,
        state: &mut State<P>,
        node: Node,
        out: Outbox<P>,
        port: &mut impl Port<P>,
    ) {
        for news in out.news {
            self.report(state, Fact::Protocol(node, news), port);
        }
        for effect in out.effects {
            match effect {
                Effect::Send(to, message) => {
                    self.send(state, Envelope { from: node, to, message }, port);
                }
                Effect::Write(record) => self.write(state, node, record, false, port),
                Effect::Force(record) => self.write(state, node, record, true, port),
                Effect::Set(timer) => {
                    let (distribution, key) = self.protocol.wait(&timer);
                    let draw = Draw::nth(stream::TIMER, key, u64::from(node));
                    let wait = port.delay(draw, distribution);
                    port.after_once(wait, Event::Timer(node, timer));
                }
                Effect::Cancel(timer) => {
                    port.cancel_where(&|event| is_timer_event(event, node, &timer));
                }
                Effect::Begin(period, number) => {
                    if let Some(since) = port.instant() {
                        state.begin(OpenPeriod { node, stretch: period, number, since });
                    }
                }
                Effect::End(period, number) => {
                    if let Some(now) = port.instant()
                        && let Some(since) = state.end(node, period, number)
                    {
                        port.tell(Fact::Lasted(node, period, number, now.since(since)));
                    }
                }
            }
        }
    }

    /// Reports a fact to the observer and to the log.
    fn report(&self, state: &mut State<P>, fact: Fact<P>, port: &mut impl Port<P>) {
        self.protocol.observe(&fact, &mut state.history.0);
        port.tell(fact);
    }

    /// Appends a record to the pending writes, unless it is already among them.
    fn write(
        &self,
        state: &mut State<P>,
        node: Node,
        record: P::Record,
        is_forced: bool,
        port: &mut impl Port<P>,
    ) {
        let unwritten = &mut state.server_mut(node).unwritten;
        match unwritten.iter_mut().find(|unwritten| unwritten.record == record) {
            Some(unwritten) => unwritten.is_forced |= is_forced,
            None => {
                unwritten.push(PendingWrite { record: record.clone(), is_forced });
                if is_forced {
                    state.tally.0.forced += 1;
                    port.tell(Fact::Forcing(node, record));
                } else {
                    self.report(state, Fact::Wrote(node, record), port);
                }
            }
        }
        if is_forced {
            port.after_once(self.ground.disk.into(), Event::Disk(node));
        }
    }

    /// Sends a message, unless an equal one is in flight. Otherwise resends would make the state space infinite.
    fn send(&self, state: &mut State<P>, envelope: Envelope<P>, port: &mut impl Port<P>) {
        let Envelope { from, to, .. } = envelope;
        debug_assert!(from != to, "a server does not send to itself");
        let link = u64::from(lane(from, to));
        let nth = u64::from(state.message_counts.0.next(from, to));
        let is_datagram = !self.is_connection(from);
        let has_fault = |budget, stream, rate: u32, port: &mut _| {
            is_datagram
                && rate > 0
                && Port::fault(port, budget, Draw::nth(stream, link, nth), rate, 1_000)
        };
        let why = if state.links.is_cut(from, to) {
            Some(Loss::Cut)
        } else if has_fault(Budget::DROP, stream::LOSS, self.ground.loss, port) {
            Some(Loss::Chance)
        } else {
            None
        };
        if let Some(why) = why {
            state.tally.0.sent += 1;
            self.report(state, Fact::Sent(envelope.clone()), port);
            port.tell(Fact::Lost(envelope, why));
            return;
        }
        let wait = port.delay(Draw::nth(stream::WIRE, link, nth), self.ground.transit());
        let event = Event::Arrive(envelope.clone());
        if !port.after_once(wait, event.clone()) {
            return;
        }
        state.tally.0.sent += 1;
        self.report(state, Fact::Sent(envelope), port);
        if has_fault(Budget::COPY, stream::COPY, self.ground.copy, port) {
            let draw = Draw::nth(stream::COPY_WIRE, link, nth);
            let wait = port.delay(draw, self.ground.transit());
            port.after(wait, event);
        }
    }

    /// Whether a node sends over a connection: its messages keep their order, none is duplicated,
    /// and none is lost unless the connection breaks.
    pub(super) fn is_connection(&self, from: Node) -> bool {
        self.ground.is_ordered || self.protocol.is_client(from)
    }

    /// Completes the pending writes up to and including the first forced one.
    fn complete_write(&self, state: &mut State<P>, node: Node, port: &mut impl Port<P>) {
        let Server { disk, unwritten, .. } = state.server_mut(node);
        let forced = unwritten.iter().position(|unwritten| unwritten.is_forced);
        let forced = forced.expect("a disk writes what is waited for");
        let mut last = None;
        for PendingWrite { record, .. } in unwritten.drain(..=forced) {
            self.protocol.apply_record(node, disk, &record);
            last = Some(record);
        }
        if unwritten.iter().any(|unwritten| unwritten.is_forced) {
            port.after_once(self.ground.disk.into(), Event::Disk(node));
        }
        let record = last.expect("at least the forced record was written");
        self.report(state, Fact::Forced(node, record.clone()), port);
        self.handle_input(state, node, Input::Durable(record), port);
    }

    /// Starts a server, which recovers its memory from its disk.
    pub(super) fn boot_server(&self, state: &mut State<P>, node: Node, port: &mut impl Port<P>) {
        let mut out = Outbox::default();
        let server = state.server_mut(node);
        let memory = self.protocol.boot(node, &server.disk, &mut out);
        // A message may arrive before a server's first boot event. Its changes to the memory must stay.
        if server.memory.is_none() || self.protocol.is_client(node) {
            server.memory = Some(memory);
        }
        // A period from before the crash is dropped, unless the recovery begins it again.
        state.lasting.0.retain(|lasting| {
            lasting.node != node
                || out.effects.contains(&Effect::Begin(lasting.stretch, lasting.number))
        });
        self.execute(state, node, out, port);
    }
}

fn draw_random<P: Protocol>(request: RandomDraw, node: Node, port: &mut impl Port<P>) -> u32 {
    let draw = |key| Draw::nth(stream::LUCK, key, u64::from(node));
    match request {
        RandomDraw::Choose { key, bound } => port.choose(draw(key), bound),
        RandomDraw::Chance { key, num, den } => u32::from(port.chance(draw(key), num, den)),
    }
}

fn is_timer_event<P: Protocol>(event: &Event<P>, at: Node, which: &P::Timer) -> bool {
    matches!(event, Event::Timer(node, timer) if *node == at && timer == which)
}

/// One direction of a link, as a number.
pub(super) fn lane(from: Node, to: Node) -> u32 {
    u32::from(from) << 8 | u32::from(to)
}

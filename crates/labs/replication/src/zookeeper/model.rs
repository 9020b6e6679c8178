//! The parameters, the state, and what brokers do.

use super::joining::{self, Joining};
use super::messages::{Action, Event, FAULTS, Fact, KEEPER, Leaders};
use super::properties;
use super::tree::{Session, Tree};
use kernel::Range::{Linear, Switch};
use kernel::{
    Allowance, Aside, Delay, Draw, Figure, Fingerprint, Law, Metric, Model, NodeStatus, Place, Row,
    Search, Span, nested,
};
use lab_kit::play::ByHand;

pub type Cx<'a> = kernel::Cx<'a, Coordination>;

/// How long a message takes.
pub const WIRE: Delay = Delay::Between(Span::millis(200), Span::millis(300));

kernel::choices! {
    /// The node that a waiting broker watches.
    pub enum Watch {
        /// The one just ahead of its own.
        Previous = "previous",
        /// The controller's.
        First = "first",
    }
}

kernel::params! {
    /// Brokers around a tree of names.
    #[derive(Clone, Debug)]
    pub struct Coordination {
        /// How many servers there are. They start one second apart.
        major brokers: u8 = 4, Linear(2, 6), "Brokers";
        /// After so long without a heartbeat, ZooKeeper ends a broker's session.
        major timeout: u64 = 6, Linear(1, 30), "Session timeout", "s";
        /// A waiting broker watches the znode just ahead of its own, or the first znode of the line.
        major watch: Watch = 0, Watch::RANGE, "Watched znode",
            labels: &["the one just ahead", "the first in line"];
        /// If on, a broker rejects commands from an older controller than the newest that it knows.
        major epochs: bool = 1, Switch, "Check epochs";
        /// Into how many parts the log is divided. The controller chooses a leader for each.
        major partitions: u8 = 3, Linear(0, 4), "Log partitions";
        /// If on, ZooKeeper deletes a broker's znodes when its session ends.
        minor ephemeral: bool = 1, Switch, "Ephemeral znodes";
        /// If on, a znode carries its broker's name. After a lost response the broker finds the znode again.
        minor named: bool = 1, Switch, "Name in the znode";
        /// How long a paused broker does nothing.
        minor pause: u64 = 12, Linear(1, 60), "Pause", "s";
        /// Each controller crashes after it has led for so long. At 0 none crashes by itself.
        minor crash_after: u64 = 0, Linear(0, 60), "Controller crashes after", "s",
            zero: "no automatic crashes";
        /// A crashed broker restarts so long after its session has ended. At 0 it stays down.
        minor back_after: u64 = 0, Linear(0, 60), "Restart after", "s",
            zero: "no automatic restart";
        /// If on, a broker keeps the newest epoch that it knows on disk. If off, a crash erases that epoch.
        minor durable: bool = 0, Switch, "Epoch on disk";
        /// The cluster starts empty, and a broker joins only when you add it.
        hidden by_hand: bool = 0, Switch, "by hand";
    }
}

/// The tree, and what each broker believes.
#[derive(Clone, Debug, Default, PartialEq, Eq, Hash)]
pub struct State {
    pub tree: Tree,
    /// Broker 1 comes first.
    pub brokers: Vec<Broker>,
    /// The next controller will pause.
    is_armed: bool,
    pub wakeups: Aside<u32>,
    /// The highest epoch in which each broker has obeyed or commanded. No broker reads it, and no crash clears it.
    followed: Aside<Vec<u32>>,
    /// The brokers that the user has added, and the latest change.
    pub(super) joining: ByHand<Joining>,
}

#[derive(Clone, Debug, Default, PartialEq, Eq, Hash)]
pub struct Broker {
    pub node_status: NodeStatus,
    pub session: Session,
    /// Its number in the line.
    pub number: Option<u32>,
    /// The epoch in which it believes that it is the controller.
    pub leads: Option<u32>,
    /// The members, as it has read them as the controller.
    members: Vec<u8>,
    /// The highest epoch of any command that it remembers.
    pub seen: u32,
    /// What the last command said that it obeyed.
    pub leaders: Leaders,
    /// The answer to its next `create` will be lost.
    pub loses: bool,
    /// What has arrived during its pause.
    inbox: Vec<Input>,
}

/// What a broker reacts to.
#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub enum Input {
    Join,
    Number(u32),
    First(u32),
    Stored(Leaders, Vec<u8>),
    Deleted,
    Changed,
    Expired,
    Command(u32, Leaders),
}

impl State {
    pub fn on(&mut self, broker: u8) -> &mut Broker {
        &mut self.brokers[usize::from(broker) - 1]
    }

    /// Records that a broker acts in an epoch. Returns the highest epoch in which it has acted before.
    fn observe(&mut self, broker: u8, epoch: u32) -> u32 {
        let highest = &mut self.followed.0[usize::from(broker) - 1];
        std::mem::replace(highest, epoch.max(*highest))
    }

    /// A controller sends the partition leaders to all members that it knows.
    fn command(&mut self, from: u8, cx: &mut Cx) {
        let on = self.on(from);
        let Some(epoch) = on.leads else { return };
        on.seen = on.seen.max(epoch);
        for &to in on.members.iter().filter(|to| **to != from) {
            send(Event::Command { from, to, epoch, leaders: on.leaders }, cx);
        }
        self.observe(from, epoch);
    }

    pub fn running(&self) -> impl Iterator<Item = (u8, &Broker)> {
        (1..).zip(&self.brokers).filter(|(_, on)| on.node_status == NodeStatus::Up)
    }

    /// The controller, if it runs and has its session.
    pub fn controller(&self) -> Option<u8> {
        self.running()
            .find(|(_, on)| on.leads.is_some() && on.session == Session::Open)
            .map(|(broker, _)| broker)
    }
}

pub fn send(event: Event, cx: &mut Cx) {
    let wait = cx.delay(Draw::next(0), WIRE);
    cx.after(wait, event);
}

/// Ends a broker's timers and its connection to ZooKeeper. Its commands to other brokers travel on.
fn disconnect(broker: u8, cx: &mut Cx) {
    cx.cancel_where(|event| match event.about().place {
        Some(
            Place::At(node)
            | Place::Wire { from: node, to: KEEPER }
            | Place::Wire { from: KEEPER, to: node },
        ) => node == broker,
        _ => false,
    });
}

impl Coordination {
    fn happen(&self, state: &mut State, event: Event, cx: &mut Cx) {
        match event {
            Event::Create { broker } | Event::List { broker, .. } | Event::Assign { broker }
                if state.on(broker).session == Session::Expired => {}
            Event::Create { broker } => self.create(state, broker, cx),
            Event::List { broker, number } => self.list(state, broker, number, cx),
            Event::Assign { broker } => self.assign(state, broker, cx),
            Event::Join { broker } => self.receive(state, broker, Input::Join, cx),
            Event::Deleted { broker, .. } => self.receive(state, broker, Input::Deleted, cx),
            Event::Changed { broker } => self.receive(state, broker, Input::Changed, cx),
            Event::Expired { broker } => self.receive(state, broker, Input::Expired, cx),
            Event::Command { to, epoch, leaders, .. } => {
                self.receive(state, to, Input::Command(epoch, leaders), cx)
            }
            Event::TimeOut { broker } => {
                self.expire(state, broker, cx);
                self.revive(state.on(broker), broker, cx);
            }
            Event::Resume { broker } => self.resume(state, broker, cx),
            Event::Fail { broker } => self.act(state, Action::Crash { broker }, cx),
            Event::Return { broker } => self.act(state, Action::Restart { broker }, cx),
        }
    }

    pub(super) fn act(&self, state: &mut State, action: Action, cx: &mut Cx) {
        let controller = state.controller();
        match action {
            Action::Crash { broker } | Action::Pause { broker } => {
                let (on, led) = (state.on(broker), controller == Some(broker));
                if matches!(action, Action::Crash { .. }) {
                    *on = Broker {
                        node_status: NodeStatus::Down,
                        session: on.session,
                        seen: if self.durable { on.seen } else { 0 },
                        ..Broker::default()
                    };
                    cx.tell(Fact::Crashed { broker, led });
                    disconnect(broker, cx);
                    self.revive(on, broker, cx);
                } else {
                    on.node_status = NodeStatus::Paused;
                    cx.tell(Fact::Paused { broker, led, seconds: self.pause });
                    cx.cancel(&Event::Fail { broker });
                    cx.after(Span::secs(self.pause), Event::Resume { broker });
                }
                if on.session == Session::Open {
                    self.fall_silent(broker, cx);
                }
            }
            Action::Restart { broker } => {
                let on = state.on(broker);
                *on = Broker { seen: on.seen, ..Broker::default() };
                cx.tell(Fact::Restarted { broker });
                disconnect(broker, cx);
                send(Event::Create { broker }, cx);
            }
            Action::Lose { broker } => {
                state.on(broker).loses = true;
                cx.tell(Fact::Doomed { broker });
            }
            Action::Join => joining::join(self, state, cx),
            Action::Stall => {
                if let Some(broker) = controller {
                    return self.act(state, Action::Pause { broker }, cx);
                }
                state.is_armed = true;
                cx.tell(Fact::Armed);
            }
        }
    }

    pub(super) fn receive(&self, state: &mut State, broker: u8, input: Input, cx: &mut Cx) {
        let on = state.on(broker);
        match input {
            _ if on.node_status == NodeStatus::Down => {}
            _ if on.node_status == NodeStatus::Paused => on.inbox.push(input),
            Input::Join => send(Event::Create { broker }, cx),
            Input::Number(number) => {
                on.number = Some(number);
                send(Event::List { broker, number }, cx);
            }
            Input::Deleted => {
                let Some(number) = on.number else { return };
                state.wakeups.0 += 1;
                cx.tell(Fact::Woken { broker });
                send(Event::List { broker, number }, cx);
            }
            Input::First(epoch) => {
                on.leads = Some(epoch);
                cx.tell(Fact::Leads { broker, epoch });
                if self.partitions > 0 {
                    send(Event::Assign { broker }, cx);
                }
                self.doom(broker, cx);
                if std::mem::take(&mut state.is_armed) {
                    self.act(state, Action::Pause { broker }, cx);
                }
            }
            Input::Changed => send(Event::Assign { broker }, cx),
            Input::Stored(leaders, members) => {
                (on.leaders, on.members) = (leaders, members);
                state.command(broker, cx);
            }
            Input::Command(epoch, _) if epoch < on.seen && self.epochs => {
                cx.tell(Fact::Rejected { broker, epoch, seen: on.seen });
            }
            Input::Command(epoch, leaders) => {
                let is_new = epoch > on.seen;
                (on.seen, on.leaders) = (on.seen.max(epoch), leaders);
                let highest = state.observe(broker, epoch);
                if epoch < highest {
                    cx.tell(Fact::Misled { broker, epoch, seen: highest });
                } else if is_new {
                    cx.tell(Fact::Follows { broker, epoch });
                }
            }
            Input::Expired => {
                *on = Broker { seen: on.seen, ..Broker::default() };
                cx.tell(Fact::Rejoins { broker });
                disconnect(broker, cx);
                send(Event::Create { broker }, cx);
            }
        }
    }

    /// Schedules a controller's crash.
    fn doom(&self, broker: u8, cx: &mut Cx) {
        if self.crash_after > 0 {
            cx.after(Span::secs(self.crash_after), Event::Fail { broker });
        }
    }

    /// Schedules a restart. A broker cannot register while its old session still owns its name.
    fn revive(&self, on: &Broker, broker: u8, cx: &mut Cx) {
        if self.back_after > 0 && on.may_restart() {
            cx.after(Span::secs(self.back_after), Event::Return { broker });
        }
    }

    fn resume(&self, state: &mut State, broker: u8, cx: &mut Cx) {
        let on = state.on(broker);
        on.node_status = NodeStatus::Up;
        cx.tell(Fact::Resumed { broker });
        cx.cancel(&Event::TimeOut { broker });
        if on.leads.is_some() {
            // This stands for any work that the pause has interrupted.
            state.command(broker, cx);
            self.doom(broker, cx);
        }
        let on = state.on(broker);
        if on.session == Session::Expired {
            send(Event::Expired { broker }, cx);
        }
        for input in std::mem::take(&mut on.inbox) {
            self.receive(state, broker, input, cx);
        }
    }
}

impl Broker {
    pub(super) fn may_restart(&self) -> bool {
        self.node_status == NodeStatus::Down && self.session != Session::Open
    }
}

impl Model for Coordination {
    type State = State;
    type Event = Event;
    type Action = Action;
    type Fact = Fact;

    const VERSION: u32 = 2;
    const LAWS: &'static [Law<Self>] = properties::LAWS;
    const METRICS: &'static [Metric<Self>] = properties::METRICS;
    const MEASURED_FIGURES: &'static [&'static str] = &["wakeups"];
    const BUDGETS: &'static [Allowance] =
        &[Allowance { budget: FAULTS, label: "faults", limit: 1 }];
    const MESSAGES: bool = false;

    kernel::told_by_words!();

    fn search(&self) -> Search {
        Search::Untimed
    }

    fn history_fingerprint(&self, state: &State) -> u64 {
        Fingerprint::of(&state.followed.0)
    }

    fn start(&self) -> (State, Vec<(Span, Event)>) {
        let brokers = vec![Broker::default(); self.brokers.into()];
        let join = |broker| (Span::secs(u64::from(broker) - 1), Event::Join { broker });
        let followed = Aside(vec![0; self.brokers.into()]);
        let state = State { brokers, followed, ..State::default() };
        if self.by_hand {
            return (joining::emptied(state), Vec::new());
        }
        (state, (1..=self.brokers).map(join).collect())
    }

    fn on_event(&self, state: &mut State, event: Event, cx: &mut Cx) {
        let before = nested::told(cx).len();
        self.happen(state, event, cx);
        joining::observe(state, &nested::told(cx)[before..]);
    }

    fn on_action(&self, state: &mut State, action: Action, cx: &mut Cx) {
        let before = nested::told(cx).len();
        self.act(state, action, cx);
        joining::observe(state, &nested::told(cx)[before..]);
    }

    fn actions(&self, state: &State, out: &mut Vec<Action>) {
        if let Some(joining) = state.joining.get() {
            return joining.actions(state, out);
        }
        for (broker, on) in (1..).zip(&state.brokers) {
            if on.node_status == NodeStatus::Up {
                out.extend([Action::Crash { broker }, Action::Pause { broker }]);
                out.extend((on.number.is_none() && !on.loses).then_some(Action::Lose { broker }));
            }
            out.extend(on.may_restart().then_some(Action::Restart { broker }));
        }
    }

    fn by_hand(&self, state: &State, out: &mut Vec<Action>) {
        match state.joining.get() {
            Some(joining) => out.extend(joining.restarts(state)),
            None => out.push(Action::Stall),
        }
    }

    fn figures(&self, state: &State) -> Vec<Figure> {
        let figure =
            |key, label, value: u32| Figure { key, label, value: Some(value.into()), unit: "" };
        vec![
            figure("members", "Members", state.tree.members.len() as u32),
            figure("epoch", "Epoch", state.tree.epoch),
            figure("wakeups", "Wake-ups", state.wakeups.0),
        ]
    }

    fn nodes(&self, _: &State) -> Vec<String> {
        let brokers = (1..=self.brokers).map(|broker| format!("Broker {broker}"));
        std::iter::once("ZooKeeper".to_owned()).chain(brokers).collect()
    }

    fn node_status(&self, state: &State, node: u8) -> NodeStatus {
        if node == KEEPER {
            NodeStatus::Up
        } else {
            state.brokers[usize::from(node) - 1].node_status
        }
    }

    fn outline(&self, State { tree, .. }: &State) -> Vec<Row> {
        let row = |path: String, broker: &u8| Row::new("Tree", path, format!("broker {broker}"));
        let mut rows = vec![Row::new("Tree", "/epoch", tree.epoch.to_string())];
        rows.extend(tree.members.iter().map(|it| row(format!("/brokers/{it}"), it)));
        rows.extend(
            tree.line.iter().map(|it| row(format!("/election/n-{}", it.number), &it.broker)),
        );
        let leaders = (0..).zip(&tree.leaders).filter(|(_, leader)| **leader > 0);
        rows.extend(leaders.map(|(at, leader)| row(format!("/partitions/p{at}"), leader)));
        rows
    }
}

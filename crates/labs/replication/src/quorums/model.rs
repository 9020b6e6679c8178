//! Parameters and state, and what the kernel asks of them.

use super::messages::{Action, CLIENT, CRASHES, Event, Fact, Node, PARTITIONS, READS, WRITES};
use super::properties;
use super::rules::Step;
use super::version::{Cart, Conflicts, Siblings};
use kernel::Range::{Linear, Log, Switch};
use kernel::{Allowance, Aside, Cx, Figure, Law, Metric, Model, NodeStatus, Row, Search, Span};

kernel::choices! {
    /// How a replica gets a write that it missed.
    pub enum Repair {
        /// Only with a later write.
        None = "none",
        /// A read whose replies differ writes back before it returns.
        OnRead = "on-read",
        /// Replicas compare their copies from time to time.
        Background = "background",
        /// In both ways.
        Both = "both",
    }
}

kernel::choices! {
    /// Which node sends a request to the replicas and counts their replies.
    pub enum Coordinator {
        /// Any replica. It counts its own copy at once.
        Any = "any-replica",
        /// The partitioned replica, or else s1.
        SmallSide = "small-side",
        /// Any other replica.
        LargeSide = "large-side",
        /// The client, which is no replica.
        Client = "client",
    }
}

kernel::params! {
    /// Replicas of one key.
    #[derive(Clone, Debug)]
    pub struct ReplicatedStore {
        /// A read waits for the replies of so many servers.
        major r: u8 = 2, Linear(1, 5), "read quorum R";
        /// A write is acknowledged once so many servers have it.
        major w: u8 = 2, Linear(1, 5), "write quorum W";
        /// Vector clocks keep both of two conflicting versions. Last write wins keeps only the later one.
        major conflicts: Conflicts = 0, Conflicts::RANGE, "conflict resolution",
            labels: &["vector clocks", "last write wins"];
        /// When a replica gets the writes that it missed: before a read returns (blocking), in the background
        /// (anti-entropy), or both.
        major repair: Repair = 3, Repair::RANGE, "repair",
            labels: &["none", "read repair", "anti-entropy", "both"];
        /// A fallback server counts in place of an unreachable replica. Hinted handoff returns the copy later.
        major sloppy: bool = 0, Switch, "sloppy quorum";
        /// How many servers hold a copy of the key.
        minor n: u8 = 3, Linear(2, 5), "replicas N";
        /// Which node sends a request to the replicas: any replica, one on a side of the partition, or the client.
        minor coordinator: Coordinator = 0, Coordinator::RANGE, "coordinator",
            labels: &["any replica", "on the minority side", "on the majority side", "the client"];
        /// So many times the client writes and then reads. At 0, only you send requests.
        minor rounds: u8 = 20, Linear(0, 20), "rounds", zero: "requests only by hand";
        /// The time from a write’s acknowledgement to the read after it.
        minor pause: Span = 0, Linear(0, 1_000), "read after", "ms";
        /// The mean time that a write takes to reach a replica.
        minor write_latency: Span = 20, Log(1, 500), "write message latency", "ms";
        /// The mean time that any other message takes.
        minor latency: Span = 20, Log(1, 500), "other message latency", "ms";
        /// Latencies are exponential: most are short, a few are long. Otherwise they stay near their mean.
        minor long_tail: bool = 0, Switch, "tail latency";
        /// Only you send requests, which put and get one number instead of a cart.
        hidden by_hand: bool = 0, Switch, "by hand";
    }
}

/// What a request waits for.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
pub enum Phase {
    /// W servers store the version that adds these letters.
    Write(Cart),
    /// R servers reply. It says whether replies have differed.
    Read(bool),
    /// R servers store what was read.
    WriteBack,
}

/// The client's open request.
#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub struct Request {
    /// Its coordinator.
    pub at: Node,
    /// What it waits for.
    pub phase: Phase,
    /// What is written, or was read so far.
    pub versions: Siblings,
    /// The servers that have replied, one bit each.
    pub replied: u8,
}

/// The copies, the network and the client.
#[derive(Clone, Debug, Default, PartialEq, Eq, Hash)]
pub struct State {
    /// What each node has on its disk. The client has what it last wrote as a coordinator.
    pub copies: Vec<Siblings>,
    /// The servers that have crashed, one bit each.
    pub down: u8,
    /// The replica that is partitioned from the others. The fallback server is on its side, unless the replica
    /// [is alone](Node::is_alone).
    pub apart: Option<Node>,
    /// The replicas to which the fallback server owes its copy, one bit each.
    pub hints: u8,
    /// The open request.
    pub request: Option<Request>,
    /// How many requests the client will still send by itself. At an even number a write is next.
    pub planned: u8,
    /// How many writes have added letters.
    pub writes: u8,
    /// The latest timestamp.
    pub stamp: u8,
    /// How many reads have begun.
    pub reads: u32,
    /// What the last read returned.
    pub read: Siblings,
    /// The letters of all acknowledged writes.
    pub acknowledged: Cart,
    /// Those of them that have vanished from all servers.
    pub lost: Cart,
    /// For figures and the picture.
    pub record: Aside<Record>,
}

/// How requests came out.
#[derive(Clone, Debug, Default)]
pub struct Record {
    /// Requests that were answered.
    pub answered: u32,
    /// Requests that were refused.
    pub refused: u32,
    /// Reads that lacked an acknowledged write.
    pub stale: u32,
    /// How the latest request ended.
    pub last: Option<Fact>,
}

impl State {
    /// What a node has on its disk.
    pub fn copy(&self, at: Node) -> &Siblings {
        &self.copies[usize::from(at.0)]
    }

    /// Whether a node runs.
    pub fn is_up(&self, at: Node) -> bool {
        self.down >> at.0 & 1 == 0
    }

    /// Whether the fallback server owes its copy to a replica.
    pub fn is_owed(&self, owner: Node) -> bool {
        self.hints >> owner.0 & 1 == 1
    }

    /// What the next write adds; `None` when letters or timestamps have run out.
    pub fn next_letter(&self) -> Option<Cart> {
        Cart::added_by(self.writes).filter(|_| self.stamp < u8::MAX)
    }
}

impl ReplicatedStore {
    /// The servers that the key belongs to.
    pub fn replicas(&self) -> impl Iterator<Item = Node> + use<> {
        (1..self.n + 1).map(Node)
    }

    /// The next server of the preference list. It exists under a sloppy quorum.
    pub fn fallback(&self) -> Node {
        Node(self.n + 1)
    }

    /// Whether the partition lies between two nodes.
    pub fn is_cut(&self, state: &State, a: Node, b: Node) -> bool {
        let Some(apart) = state.apart else { return false };
        let is_small = |at: Node| at == apart.server() || at.0 > self.n && !apart.is_alone();
        is_small(a) != is_small(b)
    }

    /// Whether a message from one node would arrive at another.
    pub fn reaches(&self, state: &State, from: Node, to: Node) -> bool {
        state.is_up(to) && !self.is_cut(state, from, to)
    }

    /// How many replies a request needs.
    pub fn quorum(&self, phase: Phase) -> u8 {
        if matches!(phase, Phase::Write(_)) { self.w } else { self.r }
    }

    /// The nodes that may coordinate a request.
    pub(super) fn coordinators(&self, state: &State) -> impl Iterator<Item = Node> {
        let small = state.apart.map_or(Node(1), Node::server);
        let may = move |at: &Node| match self.coordinator {
            Coordinator::Any => at.0 != CLIENT,
            Coordinator::SmallSide => *at == small,
            Coordinator::LargeSide => at.0 != CLIENT && *at != small,
            Coordinator::Client => at.0 == CLIENT,
        };
        (0..self.n + 1).map(Node).filter(may).filter(|at| state.is_up(*at))
    }

    /// The action that partitions the next replica and sends requests to both sides.
    pub(super) fn split(&self, state: &State) -> Option<Action> {
        let at = Node(state.apart.map_or(0, |at| at.server().0) % self.n + 1);
        state.next_letter().map(|_| Action::Split { at })
    }
}

impl Model for ReplicatedStore {
    type State = State;
    type Event = Event;
    type Action = Action;
    type Fact = Fact;

    const LAWS: &'static [Law<Self>] = properties::LAWS;
    const METRICS: &'static [Metric<Self>] = properties::METRICS;
    const MEASURED_FIGURES: &'static [&'static str] = &["refused", "lost"];
    const BUDGETS: &'static [Allowance] = &[
        Allowance { budget: WRITES, label: "writes", limit: 2 },
        Allowance { budget: READS, label: "reads", limit: 2 },
        Allowance { budget: CRASHES, label: "crashes", limit: 0 },
        Allowance { budget: PARTITIONS, label: "partitions", limit: 0 },
    ];

    kernel::told_by_words!();

    fn search(&self) -> Search {
        Search::Untimed
    }

    fn start(&self) -> (State, Vec<(Span, Event)>) {
        let copies = vec![Siblings::default(); usize::from(1 + self.n + u8::from(self.sloppy))];
        let state = State { copies, planned: 2 * self.rounds, ..State::default() };
        (state, Vec::from_iter((self.rounds > 0).then_some((self.latency, Event::Next))))
    }

    fn on_event(&self, state: &mut State, event: Event, cx: &mut Cx<'_, Self>) {
        Step { store: self, state, cx }.happen(event);
    }

    fn on_action(&self, state: &mut State, action: Action, cx: &mut Cx<'_, Self>) {
        Step { store: self, state, cx }.act(action);
    }

    fn actions(&self, state: &State, out: &mut Vec<Action>) {
        for at in self.coordinators(state).filter(|_| state.request.is_none()) {
            if state.next_letter().is_some() {
                out.push(Action::Write { at });
                out.extend((state.read.0.len() > 1).then_some(Action::Merge { at }));
            }
            out.push(Action::Read { at });
        }
        for at in (1..state.copies.len() as u8).map(Node) {
            out.push(if state.is_up(at) { Action::Crash { at } } else { Action::Restart { at } });
        }
        match state.apart {
            Some(at) => out.push(Action::Heal { at: at.server() }),
            None => {
                let alone = self.replicas().filter(|_| self.sloppy).map(Node::alone);
                out.extend(self.replicas().chain(alone).map(|at| Action::Partition { at }));
            }
        }
    }

    fn by_hand(&self, state: &State, out: &mut Vec<Action>) {
        out.extend(self.split(state));
    }

    fn calm(&self, state: &State) -> bool {
        state.down == 0 && state.apart.is_none()
    }

    fn figures(&self, state: &State) -> Vec<Figure> {
        let count =
            |key, label, count: u32| Figure { key, label, value: Some(count.into()), unit: "" };
        vec![
            count("answered", "successful requests", state.record.0.answered),
            count("refused", "requests refused", state.record.0.refused),
            count("stale", "stale reads", state.record.0.stale),
            // The first write has three letters.
            count("lost", "writes lost", (state.lost.0 >> 2).count_ones()),
        ]
    }

    fn nodes(&self, state: &State) -> Vec<String> {
        let servers = (1..state.copies.len()).map(|at| format!("s{at}"));
        ["Client".to_owned()].into_iter().chain(servers).collect()
    }

    fn node_status(&self, state: &State, node: u8) -> NodeStatus {
        if state.is_up(Node(node)) { NodeStatus::Up } else { NodeStatus::Down }
    }

    fn caption(&self, event: &Event) -> String {
        event.words().split(':').take(1).collect()
    }

    fn outline(&self, state: &State) -> Vec<Row> {
        let mut rows = vec![Row::new("Client", "last read", format!("{:#}", state.read))];
        for (name, copy) in self.nodes(state).into_iter().zip(&state.copies).skip(1) {
            rows.push(Row::new(name, "copy", format!("{copy:#}")));
        }
        rows
    }
}

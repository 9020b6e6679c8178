//! Parameters and state, and what the kernel asks of them.

use super::by_hand::{self, Client, names};
use super::log::{EMPTY, Write, Writes};
use super::messages::{Action, CLIENTS, CRASHES, Event, Fact, PARTITIONS, WRITES};
use super::properties;
use super::rules::Step;
use kernel::Range::{Linear, Log, Switch};
use kernel::{
    Allowance, Aside, Budget, Class, Cx, Figure, Law, Metric, Model, NodeStatus, Place, Row, Said,
    Search, Sign, Span, nested,
};
use lab_kit::play::ByHand;

kernel::choices! {
    /// A rule that is left out.
    pub enum Mistake {
        /// All rules are kept.
        None = "none",
        /// The leader acknowledges a write before a follower has it.
        EarlyAck = "early-ack",
        /// Servers vote without comparing logs.
        BlindVote = "blind-vote",
        /// The leader counts the copies of an earlier term's write: figure 8 of the Raft paper.
        OldCopies = "old-copies",
        /// A server that times out leads at once.
        NoVote = "no-vote",
    }
}

kernel::params! {
    /// Servers of which one leads.
    #[derive(Clone, Debug)]
    pub struct Failover {
        /// How many servers there are. At the start, s1 leads.
        major servers: u8 = 3, Linear(2, 7), "servers";
        /// A follower that receives nothing from a leader for this long starts an election.
        major timeout: Span = 150, Log(20, 2_000), "election timeout", "ms";
        /// Each timeout is longer by a random time, up to this much.
        major jitter: Span = 150, Linear(0, 600), "jitter", "ms";
        /// Leaves out one rule: replicate before acknowledging, compare logs, count only this term’s writes, or vote.
        major mistake: Mistake = 0, Mistake::RANGE, "mistake",
            labels: &["none", "acks before replicating", "votes without comparing logs",
                "counts an old term’s replicas", "leads without a vote"];
        /// Each leader crashes soon after this time, and restarts once another leads. At 0, only you crash servers.
        major lifetime: Span = 400, Linear(0, 5_000), "leaders crash after", "ms",
            zero: "no automatic crashes";
        /// How long a message takes from one server to another.
        minor latency: Span = 15, Log(1, 200), "latency", "ms";
        /// An idle leader sends a heartbeat this often. At 0 it resends nothing, and messages without effect vanish.
        minor heartbeat: Span = 75, Linear(0, 500), "heartbeat interval", "ms",
            zero: "no heartbeats";
        /// The time from one write to the next. At 0, only you write.
        minor every: Span = 150, Linear(0, 1_000), "a write every", "ms",
            zero: "writes only by hand";
        /// After so many elections no server times out. This bounds the terms for model checking. At 0 there is no
        /// limit.
        minor elections: u8 = 0, Linear(0, 9), "elections at most",
            zero: "elections without limit";
        /// Only you write and crash servers, and the logs show your texts.
        hidden by_hand: bool = 0, Switch, "by hand";
    }
}

/// What a server does, with what it keeps in memory for that.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
pub enum Role {
    /// It has crashed.
    Down,
    /// It copies a leader's log.
    Follower,
    /// It has the votes of these servers, one bit each.
    Candidate(u8),
    /// It knows that each server, by its number, has this much of its log.
    Leader([Write; 8]),
}

/// A server. Term, vote and log are on its disk.
///
/// Invariants, unless a mistake is switched on (Ongaro and Ousterhout, “In Search of an Understandable Consensus
/// Algorithm”, 2014):
///
/// - `term` never decreases, and a server that sees a higher term becomes a follower (section 5.1).
/// - A server votes at most once in a term, so a term has at most one leader (section 5.2).
/// - A server votes only for a candidate whose `log` is at least as up to date as its own, so a new leader has every
///   acknowledged write (section 5.4.1).
#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
pub struct Server {
    /// What it does.
    pub role: Role,
    /// The highest term that it knows of.
    pub term: u32,
    /// Whether it has voted in that term, or knows the term's leader.
    pub has_voted: bool,
    /// Its log.
    pub log: Write,
    /// Whether it reaches the other servers. Clients reach it either way.
    pub is_connected: bool,
}

impl Server {
    /// Whether it takes itself for the leader.
    pub fn leads(&self) -> bool {
        matches!(self.role, Role::Leader(_))
    }

    /// Its role in a word.
    pub fn title(&self) -> &'static str {
        match self.role {
            Role::Down => "crashed",
            Role::Follower => "follower",
            Role::Candidate(_) => "candidate",
            Role::Leader(_) => "leader",
        }
    }
}

/// The servers, and what the laws remember.
#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub struct State {
    /// From s1 on.
    pub servers: Vec<Server>,
    /// What their logs consist of.
    pub writes: Writes,
    /// The terms that have had a leader, in rising order. Only laws and figures depend on this.
    pub reigns: Vec<u32>,
    /// The log of the last of those leaders.
    pub newest: Write,
    /// How many elections were started.
    pub elections: u32,
    /// How many writes were acknowledged.
    pub acknowledged: Aside<u32>,
    /// How many of them the newest leader lacked.
    pub lost: Aside<u32>,
    /// How many writes found no leader.
    pub refused: Aside<u32>,
    /// The user's texts, and what has come of the latest press.
    pub(super) client: ByHand<Client>,
}

impl State {
    /// A server, by its number.
    pub fn server(&self, server: u8) -> &Server {
        &self.servers[usize::from(server) - 1]
    }

    /// The numbers of the servers that are so.
    pub fn which(&self, is_so: fn(&Server) -> bool) -> impl Iterator<Item = u8> {
        (1..).zip(&self.servers).filter(move |(_, it)| is_so(it)).map(|(server, _)| server)
    }

    /// The leader with the highest term.
    pub fn leader(&self) -> Option<u8> {
        self.which(Server::leads).max_by_key(|server| self.server(*server).term)
    }

    /// The highest term that has had a leader.
    pub fn reign(&self) -> u32 {
        self.reigns.last().copied().unwrap_or(0)
    }

    /// How many servers are up and connected.
    pub fn present(&self) -> usize {
        self.which(|it| it.is_connected && it.role != Role::Down).count()
    }
}

impl Failover {
    /// How many servers are more than half.
    pub fn majority(&self) -> usize {
        usize::from(self.servers / 2 + 1)
    }

    fn menu(&self, state: &State) -> Vec<Action> {
        let mut menu = Vec::new();
        self.actions(state, &mut menu);
        menu
    }

    /// After this time a leader's broadcasts repeat.
    pub(super) fn period(&self) -> Span {
        if self.every > Span::ZERO { self.every } else { self.heartbeat }
    }
}

impl Model for Failover {
    type State = State;
    type Event = Event;
    type Action = Action;
    type Fact = Fact;

    const LAWS: &'static [Law<Self>] = properties::LAWS;
    const METRICS: &'static [Metric<Self>] = properties::METRICS;
    const MEASURED_FIGURES: &'static [&'static str] = &["lost"];
    const BUDGETS: &'static [Allowance] = &[
        Allowance { budget: WRITES, label: "writes", limit: 2 },
        Allowance { budget: CRASHES, label: "crashes", limit: 0 },
        Allowance { budget: PARTITIONS, label: "partitions", limit: 0 },
    ];

    fn search(&self) -> Search {
        Search::Untimed
    }

    fn start(&self) -> (State, Vec<(Span, Event)>) {
        let follower = Server {
            role: Role::Follower,
            term: 1,
            has_voted: true,
            log: EMPTY,
            is_connected: true,
        };
        let mut servers = vec![follower; usize::from(self.servers)];
        servers[0].role = Role::Leader([EMPTY; 8]);
        let state = State {
            servers,
            writes: Writes::default(),
            reigns: vec![1],
            newest: EMPTY,
            elections: 0,
            acknowledged: Aside(0),
            lost: Aside(0),
            refused: Aside(0),
            client: if self.by_hand { ByHand::new(Client::default()) } else { ByHand::default() },
        };
        let mut scheduled = vec![
            (self.every.min(self.latency), Event::Request),
            (self.heartbeat, Event::Beat { server: 1 }),
            (self.lifetime, Event::Fail { server: 1 }),
        ];
        scheduled.retain(|(wait, _)| *wait > Span::ZERO);
        // There is no chance before the first step, so the first time-outs are spread evenly.
        let apart = Span::micros(self.jitter.as_micros() / u64::from(self.servers));
        for server in 2..=self.servers {
            scheduled
                .push((self.timeout + apart * u64::from(server - 1), Event::TimeOut { server }));
        }
        (state, scheduled)
    }

    fn on_event(&self, state: &mut State, event: Event, cx: &mut Cx<'_, Self>) {
        let before = nested::told(cx).len();
        Step { model: self, state, cx }.happen(event);
        by_hand::count_event(self, state);
        by_hand::observe(self, state, &nested::told(cx)[before..]);
    }

    fn on_action(&self, state: &mut State, action: Action, cx: &mut Cx<'_, Self>) {
        let before = nested::told(cx).len();
        Step { model: self, state, cx }.act(action);
        by_hand::observe(self, state, &nested::told(cx)[before..]);
    }

    fn actions(&self, state: &State, out: &mut Vec<Action>) {
        let down = state.which(|it| it.role == Role::Down).filter(|_| self.by_hand);
        out.extend(down.take(1).map(|server| Action::Revive { server }));
        for (server, it) in (1..).zip(&state.servers) {
            out.extend((it.leads() && !self.by_hand).then_some(Action::Write { server }));
            out.push(match it.role {
                Role::Down => Action::Restart { server },
                _ => Action::Crash { server },
            });
            out.push(match it.is_connected {
                true => Action::Disconnect { server },
                false => Action::Reconnect { server },
            });
        }
    }

    fn accepts(&self, state: &State, action: &Action) -> bool {
        match *action {
            Action::Set { ref value } => self.by_hand && by_hand::fits(value),
            Action::Revive { server } => {
                self.by_hand && self.accepts(state, &Action::Restart { server })
            }
            _ => self.menu(state).contains(action),
        }
    }

    fn write_action(&self, action: &Action) -> String {
        if let Action::Set { value } = action {
            [by_hand::WRITE, value].concat()
        } else {
            action.text()
        }
    }

    fn read_action(&self, state: &State, text: &str) -> Option<Action> {
        if let Some(value) = text.strip_prefix(by_hand::WRITE) {
            return Some(Action::Set { value: value.to_owned() });
        }
        match text.strip_prefix("revive ") {
            Some(server) => Some(Action::Revive { server: server.parse().ok()? }),
            None => self.menu(state).into_iter().find(|action| action.text() == text),
        }
    }

    fn name_action(&self, action: &Action) -> String {
        action.words()
    }

    fn price(&self, action: &Action) -> Option<Budget> {
        action.about().price
    }

    fn is_random_fault(&self, action: &Action) -> bool {
        action.about().is_random_fault
    }

    fn aim(&self, action: &Action) -> Option<Place> {
        action.about().place
    }

    fn class(&self, event: &Event) -> Class {
        event.about().class
    }

    fn place(&self, event: &Event) -> Option<Place> {
        event.about().place
    }

    fn name_event(&self, event: &Event) -> String {
        if self.by_hand { names::event(event) } else { event.words() }
    }

    fn say(&self, fact: &Fact) -> Said {
        fact.about().said(if self.by_hand { names::fact(fact) } else { fact.words() })
    }

    fn sign(&self, fact: &Fact) -> Option<Sign> {
        if self.by_hand { names::sign(fact) } else { fact.about().sign }
    }

    fn reword(&self, state: &State, text: String) -> String {
        state.client.get().and_then(|client| client.reword(&text)).unwrap_or(text)
    }

    fn calm(&self, state: &State) -> bool {
        state.present() == state.servers.len()
    }

    fn figures(&self, state: &State) -> Vec<Figure> {
        let figures = [
            ("acknowledged", "writes acknowledged", state.acknowledged.0),
            ("lost", "acknowledged and lost", state.lost.0),
            ("refused", "writes without a leader", state.refused.0),
            ("elections", "elections started", state.elections),
        ];
        figures
            .map(|(key, label, count)| Figure { key, label, value: Some(count.into()), unit: "" })
            .into()
    }

    fn nodes(&self, _: &State) -> Vec<String> {
        let name = |node| if node == CLIENTS { "Clients".to_owned() } else { format!("s{node}") };
        (0..=self.servers).map(name).collect()
    }

    fn node_status(&self, state: &State, node: u8) -> NodeStatus {
        let is_down = node != CLIENTS && state.server(node).role == Role::Down;
        if is_down { NodeStatus::Down } else { NodeStatus::Up }
    }

    fn caption(&self, event: &Event) -> String {
        self.name_event(event).split(':').take(1).collect()
    }

    fn outline(&self, state: &State) -> Vec<Row> {
        let rows = |(server, it): (u8, &Server)| {
            let last = match it.log {
                EMPTY => "none".to_owned(),
                log => {
                    let name = state
                        .client
                        .get()
                        .map_or_else(|| log.to_string(), |it| it.text(log).to_owned());
                    format!("{name}, of term {}", state.writes.get(log).term)
                }
            };
            [("role", it.title().to_owned()), ("term", it.term.to_string()), ("last write", last)]
                .map(|(key, value)| Row::new(format!("s{server}"), key, value))
        };
        (1..).zip(&state.servers).flat_map(rows).collect()
    }
}

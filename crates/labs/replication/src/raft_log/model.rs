//! The parameters, and what the kernel asks of the model.

use super::log::Command;
use super::messages::{
    Action, CLIENT, CRASHES, ELECTIONS, Event, Fact, HEARTBEATS, PARTITIONS, WRITES,
};
use super::state::{Group, Server, State};
use super::step::Step;
use super::{properties, start_states};
use kernel::Range::{Linear, Switch};
use kernel::{Allowance, Cx, Figure, Law, Metric, Model, NodeStatus, Row, Search, Span};

/// The time of a message from one server to another.
pub(super) const LATENCY: Span = Span::millis(15);

kernel::choices! {
    /// A rule that is left out.
    pub(crate) enum Mistake {
        None = "none",
        /// A follower does not compare the term of the preceding entry.
        NoCheck = "no-check",
        /// A follower deletes all entries after the preceding one, even without a conflict.
        Truncate = "truncate",
        /// A leader commits an earlier term's entry because a majority has it.
        OldTerm = "old-term",
        /// A follower keeps its own entry where the leader sends one of another term.
        KeepConflict = "keep-conflict",
        /// A server votes for a candidate whose log is older than its own.
        BlindVote = "blind-vote",
    }
}

kernel::choices! {
    /// The logs at the start.
    pub(crate) enum Logs {
        Empty = "empty",
        Figure7 = "figure-7",
        Figure8 = "figure-8",
    }
}

kernel::params! {
    /// Servers that replicate one log.
    #[derive(Clone, Debug)]
    pub(crate) struct RaftLog {
        /// How many servers there are. At the start, s1 leads.
        major servers: u8 = 3, Linear(2, 7), "servers";
        /// Leaves out one rule: check the preceding entry, delete only on a conflict, count only this term’s
        /// entries, replace a conflicting entry, or compare logs before a vote.
        major mistake: Mistake = 0, Mistake::RANGE, "mistake",
            labels: &["none", "no check of preceding entry", "every append truncates",
                "counts an old term’s copies", "keeps a conflicting entry", "votes without comparing logs"];
        /// One append carries at most so many entries. The leader sends more after the reply, or after 75 ms.
        major batch: u32 = 4, Linear(1, 8), "entries per append";
        /// A message takes 15 ms. To and from the last server, it takes so much longer.
        major slow: Span = 0, Linear(0, 100), "delay of the last server", "ms",
            zero: "no slow server";
        /// The mean time between two writes, which come at random. At 0, only you write.
        minor every: Span = 0, Linear(0, 1_000), "a write every", "ms",
            zero: "writes only by hand";
        /// After so many automatic writes, the leader crashes before it can send the last one. It restarts later.
        minor crash_after: u32 = 0, Linear(0, 20), "writes between crashes",
            zero: "no automatic crashes";
        /// Heartbeats, resends and elections come by themselves. Without timers, you or the model checker start them.
        minor timers: bool = 1, Switch, "timers";
        /// The servers start with empty logs, or with the logs of a figure in the Raft paper.
        minor logs: Logs = 0, Logs::RANGE, "logs at the start",
            labels: &["empty", "Figure 7 (7 servers)", "Figure 8 (5 servers)"];
    }
}

impl RaftLog {
    /// The elections on a server's menu. With timers it asks all that it reaches, and else any smallest majority.
    fn elections(&self, state: &State, server: u8, out: &mut Vec<Action>) {
        let others = state.which(Server::is_reachable).without(server);
        let needed = state.majority() - 1;
        if self.timers {
            let elect = Action::Elect { server, voters: others };
            return out.extend((others.count() >= needed).then_some(elect));
        }
        let groups = (1..=others.0).filter(|bits| bits & !others.0 == 0).map(Group);
        let majorities = groups.filter(|voters| voters.count() == needed);
        out.extend(majorities.map(|voters| Action::Elect { server, voters }));
    }

    fn heartbeats(state: &State, out: &mut Vec<Action>) {
        let reachable = state.which(Server::is_reachable);
        for from in reachable.members().filter(|server| state.server(*server).leads()) {
            out.extend(reachable.without(from).members().map(|to| Action::Heartbeat { from, to }));
        }
    }

    fn menu(&self, state: &State) -> Vec<Action> {
        let mut menu = Vec::new();
        self.actions(state, &mut menu);
        menu
    }
}

/// Whether a server can be a candidate. An old leader can, because a voter's reply would depose it.
fn may_stand(state: &State, server: u8) -> bool {
    state.server(server).is_reachable() && state.leader() != Some(server)
}

/// The election in a text such as `5 by 3 4`.
fn read_election(text: &str) -> Option<Action> {
    let number = |text: &str| text.parse().ok().filter(|server| (1..8).contains(server));
    let (server, voters) = text.split_once(" by ")?;
    let voters = voters.split(' ').map(number).collect::<Option<Group>>()?;
    Some(Action::Elect { server: number(server)?, voters })
}

impl Model for RaftLog {
    type State = State;
    type Event = Event;
    type Action = Action;
    type Fact = Fact;

    const LAWS: &'static [Law<Self>] = properties::LAWS;
    const METRICS: &'static [Metric<Self>] = properties::METRICS;
    const BUDGETS: &'static [Allowance] = &[
        Allowance { budget: WRITES, label: "writes", limit: 2 },
        Allowance { budget: ELECTIONS, label: "elections", limit: 2 },
        Allowance { budget: HEARTBEATS, label: "heartbeats", limit: 0 },
        Allowance { budget: CRASHES, label: "crashes", limit: 0 },
        Allowance { budget: PARTITIONS, label: "partitions", limit: 0 },
    ];

    kernel::told_by_words!();

    fn search(&self) -> Search {
        Search::Untimed
    }

    fn start(&self) -> (State, Vec<(Span, Event)>) {
        let state = start_states::start(self);
        let mut scheduled = Vec::new();
        if self.every > Span::ZERO {
            scheduled.push((LATENCY, Event::Request));
        }
        if self.timers && state.leader().is_none() {
            scheduled.push((LATENCY, Event::Timeout { server: 1 }));
        }
        (state, scheduled)
    }

    fn on_event(&self, state: &mut State, event: Event, cx: &mut Cx<'_, Self>) {
        Step { model: self, state, cx }.happen(event);
    }

    fn on_action(&self, state: &mut State, action: Action, cx: &mut Cx<'_, Self>) {
        Step { model: self, state, cx }.act(action);
    }

    fn actions(&self, state: &State, out: &mut Vec<Action>) {
        for (id, server) in (1..).zip(&state.servers) {
            out.extend(server.leads().then_some(Action::Write { server: id }));
            out.push(match server.is_down() {
                true => Action::Restart { server: id },
                false => Action::Crash { server: id },
            });
            out.push(match server.is_connected {
                true => Action::Disconnect { server: id },
                false => Action::Reconnect { server: id },
            });
            if may_stand(state, id) {
                self.elections(state, id, out);
            }
        }
        Self::heartbeats(state, out);
    }

    fn accepts(&self, state: &State, action: &Action) -> bool {
        match *action {
            Action::Set { .. } => true,
            Action::Elect { server, voters } => {
                let others = state.which(Server::is_reachable).without(server);
                server <= self.servers && may_stand(state, server) && voters.0 & !others.0 == 0
            }
            _ => self.menu(state).contains(action),
        }
    }

    fn read_action(&self, state: &State, text: &str) -> Option<Action> {
        match text.split_once(' ')? {
            ("set", write) => Some(Action::Set { command: Command::parse(write)? }),
            ("elect", election) => read_election(election),
            _ => self.menu(state).into_iter().find(|action| action.text() == text),
        }
    }

    fn calm(&self, state: &State) -> bool {
        state.servers.iter().all(Server::is_reachable)
    }

    fn figures(&self, state: &State) -> Vec<Figure> {
        let figures = [
            ("acknowledged", "writes acknowledged", state.acknowledged.0),
            ("rejections", "appends rejected", state.rejections.0),
            ("replaced", "entries replaced", state.replaced.0),
        ];
        figures
            .map(|(key, label, count)| Figure { key, label, value: Some(count.into()), unit: "" })
            .into()
    }

    fn nodes(&self, _: &State) -> Vec<String> {
        let name = |node| if node == CLIENT { "Client".to_owned() } else { format!("s{node}") };
        (0..=self.servers).map(name).collect()
    }

    fn node_status(&self, state: &State, node: u8) -> NodeStatus {
        if node != CLIENT && state.server(node).is_down() {
            NodeStatus::Down
        } else {
            NodeStatus::Up
        }
    }

    fn caption(&self, event: &Event) -> String {
        match event {
            Event::Arrive { message, .. } => message.to_string(),
            _ => event.words().split(':').take(1).collect(),
        }
    }

    fn outline(&self, state: &State) -> Vec<Row> {
        let mut rows = Vec::new();
        for (id, server) in (1..).zip(&state.servers) {
            let mut add = |key, value| rows.push(Row::new(format!("s{id}"), key, value));
            add("role", server.title().to_owned());
            add("term", server.term.to_string());
            add("last index", server.log.last_index().to_string());
            add("commit index", server.commit.to_string());
            add("applied", server.values());
            let leader = state.leader().filter(|leader| *leader != id);
            if let Some(progress) = leader.and_then(|leader| state.server(leader).progress(id)) {
                add("next index at the leader", progress.next.to_string());
                add("match index at the leader", progress.matched.to_string());
            }
        }
        rows
    }
}

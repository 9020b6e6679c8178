//! One step of the model: clients, faults, the network and the timers.

use super::log::Command;
use super::messages::{Action, Event, Fact, Message};
use super::model::{LATENCY, RaftLog};
use super::state::{Role, Server, State};
use kernel::{Cx, Delay, Draw, Span};

/// After this time without a message to a follower, the leader resends its entries, or sends a heartbeat.
const HEARTBEAT: Span = Span::millis(75);
const ELECTION_TIMEOUT: Delay = Delay::Between(Span::millis(150), Span::millis(300));
/// The time until a leader that has crashed by itself restarts.
const DOWNTIME: Span = Span::millis(500);

const TIMEOUTS: Draw = Draw::next(0);
const ARRIVALS: Draw = Draw::next(1);

pub(super) struct Step<'a, 'b> {
    pub model: &'a RaftLog,
    pub state: &'a mut State,
    pub cx: &'a mut Cx<'b, RaftLog>,
}

impl Step<'_, '_> {
    pub fn happen(mut self, event: Event) {
        if let Some((_, steps)) = &mut self.state.prompted.0 {
            *steps += 1;
        }
        match event {
            Event::Arrive { from, to, term, message } => self.receive(from, to, term, message),
            Event::Resend { from, to } => self.send_append(from, to, self.model.batch),
            Event::Timeout { server } => {
                self.elect(server, self.state.which(Server::is_reachable).without(server));
            }
            Event::Recover { server } => self.restart(server),
            Event::Request => self.request(),
        }
        self.finish();
    }

    pub fn act(mut self, action: Action) {
        let is_prompt = matches!(action, Action::Elect { .. } | Action::Heartbeat { .. });
        self.state.prompted.0 = is_prompt.then(|| (action.clone(), 0));
        match action {
            Action::Set { command } => {
                if let Some(leader) = self.write(command) {
                    let log = &self.state.server(leader).log;
                    self.state.yours.0 = log.0.last().map(|last| (log.last_index(), last.clone()));
                }
            }
            Action::Write { server } => self.append(server, self.state.next_write()),
            Action::Elect { server, voters } => self.elect(server, voters),
            Action::Heartbeat { from, to } => self.send_append(from, to, 0),
            Action::Crash { server } => self.crash(server),
            Action::Restart { server } => self.restart(server),
            Action::Disconnect { server } => {
                self.state.server_mut(server).is_connected = false;
                self.cx.tell(Fact::Disconnected { server });
            }
            Action::Reconnect { server } => {
                self.state.server_mut(server).is_connected = true;
                self.cx.tell(Fact::Reconnected { server });
            }
        }
        self.finish();
    }

    /// Gives a write to the newest leader, and returns that server.
    fn write(&mut self, command: Command) -> Option<u8> {
        let leader = self.state.leader();
        match leader {
            Some(leader) => self.append(leader, command),
            None => self.cx.tell(Fact::Refused { command }),
        }
        leader
    }

    fn request(&mut self) {
        let RaftLog { every: mean, crash_after, .. } = *self.model;
        let wait = self.cx.delay(ARRIVALS, Delay::Exponential { mean, most: mean * 10 });
        self.cx.after(wait, Event::Request);
        let Some(server) = self.write(self.state.next_write()) else { return };
        let is_due = self.state.writes.is_multiple_of(crash_after);
        if is_due && self.state.servers.iter().all(Server::is_reachable) {
            self.crash(server);
            self.cx.after(DOWNTIME, Event::Recover { server });
        }
    }

    fn crash(&mut self, id: u8) {
        let server = self.state.server_mut(id);
        let disk = Server::follower(server.term, std::mem::take(&mut server.log));
        *server = Server { role: Role::Down, is_connected: server.is_connected, ..disk };
        self.cx.tell(Fact::Crashed { server: id });
        // What it sent and has not arrived was still in its buffers.
        self.cx.cancel_where(|event| matches!(event, Event::Arrive { from, .. } if *from == id));
    }

    fn restart(&mut self, server: u8) {
        self.state.server_mut(server).role = Role::Follower;
        self.cx.cancel(&Event::Recover { server });
        self.cx.tell(Fact::Restarted { server });
    }

    pub fn send(&mut self, from: u8, to: u8, message: Message) {
        let is_slow = from.max(to) == self.model.servers;
        let latency = if is_slow { LATENCY + self.model.slow } else { LATENCY };
        let term = self.state.server(from).term;
        self.cx.after(latency, Event::Arrive { from, to, term, message });
    }

    fn receive(&mut self, from: u8, to: u8, term: u32, message: Message) {
        if self.state.server(to).is_down() {
            return;
        }
        if !self.state.server(to).is_connected || !self.state.server(from).is_connected {
            return self.cx.tell(Fact::Dropped { from, to, message });
        }
        self.learn_term(to, term);
        let is_old = term < self.state.server(to).term;
        match message {
            Message::Append(_) if is_old => self.send(to, from, Message::Outdated),
            Message::Append(append) => self.on_append(to, from, append),
            Message::Accept(index) if !is_old => self.on_accept(to, from, index),
            Message::Reject(index) if !is_old => self.on_reject(to, from, index),
            _ => {}
        }
    }

    fn finish(self) {
        if self.model.timers { self.set_timers() } else { self.drop_outdated() }
    }

    /// Only timers that would change something run, so a healthy cluster comes to rest.
    fn set_timers(self) {
        let Step { model, state, cx } = self;
        let is_vacant = needs_election(state);
        cx.cancel_where(|event| match *event {
            Event::Resend { from, to } => !needs_append(state, from, to),
            Event::Timeout { server } => !is_vacant || !state.server(server).is_reachable(),
            _ => false,
        });
        for from in state.which(Server::leads).members() {
            for to in (1..=model.servers).filter(|to| needs_append(state, from, *to)) {
                cx.after_once(HEARTBEAT, Event::Resend { from, to });
            }
        }
        if is_vacant {
            for server in state.which(Server::is_reachable).members() {
                let wait = cx.delay(TIMEOUTS, ELECTION_TIMEOUT);
                cx.after_once(wait, Event::Timeout { server });
            }
        }
    }

    /// Keeps a search small. However late they arrive, these messages change no log and no commit index: those of an
    /// old term, and replies to a server that has stopped leading.
    fn drop_outdated(self) {
        let Step { state, cx, .. } = self;
        cx.cancel_where(|event| {
            let Event::Arrive { to, term, message, .. } = event else { return false };
            let is_reply = !matches!(message, Message::Append(_));
            *term < state.server(*to).term || is_reply && !state.server(*to).leads()
        });
    }
}

/// Whether a majority could elect a leader, and has none.
fn needs_election(state: &State) -> bool {
    let reachable = state.which(Server::is_reachable);
    reachable.count() >= state.majority()
        && !reachable.members().any(|server| state.server(server).leads())
}

/// Whether an append from a leader would change anything at a follower, or at the leader.
fn needs_append(state: &State, from: u8, to: u8) -> bool {
    let (leader, follower) = (state.server(from), state.server(to));
    let Some(progress) = leader.progress(to) else { return false };
    let is_behind = progress.matched.min(follower.log.last_index()) < leader.log.last_index()
        || follower.commit < leader.commit
        || follower.term != leader.term;
    from != to && leader.is_connected && follower.is_reachable() && is_behind
}

//! What a server does with a write, a message and a time-out.

use super::log::{EMPTY, Fate, Write};
use super::messages::{Action, Event, Fact, Message};
use super::model::{Failover, Mistake, Role, Server, State};
use kernel::{Cx, Delay, Draw, Place, Span};

const JITTER: Draw = Draw::next(0);
const LIFETIME: Draw = Draw::next(1);

/// One step of the model.
pub(super) struct Step<'a, 'b> {
    pub model: &'a Failover,
    pub state: &'a mut State,
    pub cx: &'a mut Cx<'b, Failover>,
}

impl Step<'_, '_> {
    pub fn happen(mut self, event: Event) {
        match event {
            Event::Arrive { from, to, term, message } => self.receive(from, to, term, message),
            Event::TimeOut { server } => self.start_election(server),
            Event::Beat { server } => self.broadcast(server),
            Event::Fail { server } => return self.act(Action::Crash { server }),
            Event::Recover { server } => return self.act(Action::Restart { server }),
            Event::Request => {
                // Clients cannot tell an old leader from the new one, so leaders get writes in turn.
                let leaders: Vec<u8> = self.state.which(Server::leads).collect();
                let turn = self.state.writes.latest().0 as usize % leaders.len().max(1);
                self.cx.after(self.model.every, Event::Request);
                if let Some(leader) = leaders.get(turn) {
                    self.write(*leader);
                } else {
                    self.state.refused.0 += 1;
                    self.cx.tell(Fact::Refused);
                }
            }
        }
        self.prune();
    }

    pub fn act(mut self, action: Action) {
        match action {
            Action::Write { server } => self.write(server),
            Action::Set { value } => self.write_text(value),
            Action::Crash { server } => {
                self.cx.tell(Fact::Crashed { server });
                self.set_role(server, Role::Down);
                // What it sent and has not arrived was still in its buffers.
                self.cx
                    .cancel_where(|it| matches!(it, Event::Arrive { from, .. } if *from == server));
            }
            Action::Restart { server } | Action::Revive { server } => {
                self.cx.tell(Fact::Restarted { server });
                self.set_role(server, Role::Follower);
            }
            Action::Disconnect { server } => {
                self.server_mut(server).is_connected = false;
                self.cx.tell(Fact::Disconnected { server });
            }
            Action::Reconnect { server } => {
                self.server_mut(server).is_connected = true;
                self.cx.tell(Fact::Reconnected { server });
            }
        }
        self.prune();
    }

    pub fn write(&mut self, server: u8) {
        let Server { log, term, .. } = *self.server_mut(server);
        let write = self.state.writes.append(log, term);
        self.server_mut(server).log = write;
        if term == self.state.reign() && log == self.state.newest {
            self.state.newest = write;
        }
        self.cx.tell(Fact::Took { server, write });
        if self.model.mistake == Mistake::EarlyAck {
            self.acknowledge(server, write);
        }
        self.broadcast(server);
    }

    /// The leader sends its log to each server that may lack some of it, and a heartbeat to the others.
    fn broadcast(&mut self, server: u8) {
        let Server { role: Role::Leader(stored), log, .. } = *self.server_mut(server) else {
            return;
        };
        for to in 1..=self.model.servers {
            let has_all = stored[usize::from(to)] == log;
            self.send(
                server,
                to,
                if has_all { Message::Heartbeat } else { Message::Append { log } },
            );
        }
        if self.model.heartbeat > Span::ZERO {
            self.cx.cancel(&Event::Beat { server });
            self.cx.after(self.model.heartbeat, Event::Beat { server });
        }
    }

    fn receive(&mut self, from: u8, to: u8, term: u32, message: Message) {
        let was = *self.server_mut(to);
        if was.role == Role::Down || term < was.term {
            return;
        }
        if !was.is_connected || !self.server_mut(from).is_connected {
            return self.cx.tell(Fact::Dropped { from, to, message });
        }
        if term > was.term {
            *self.server_mut(to) = Server { term, has_voted: false, ..was };
            if was.leads() {
                self.cx.tell(Fact::Deposed { server: to, term });
                self.set_role(to, Role::Follower);
            }
            // Any other server keeps its timer, or a hopeless candidate could hold up all elections.
            self.server_mut(to).role = Role::Follower;
        }
        match message {
            Message::Heartbeat => self.follow(to),
            Message::Append { log } => self.copy(to, from, log),
            Message::Stored { log } => self.count_copy(to, from, log),
            Message::Ask { log } => self.vote(to, from, log),
            Message::Vote => self.count_vote(to, from),
        }
    }

    fn copy(&mut self, server: u8, leader: u8, log: Write) {
        self.follow(server);
        let own = self.server_mut(server).log;
        // A message that was overtaken must not shorten the log.
        if !self.state.writes.has(own, log) {
            if !self.state.writes.has(log, own) {
                self.cx.tell(Fact::Discarded { server, write: own });
            }
            self.server_mut(server).log = log;
            self.cx.tell(Fact::Copied { server, log });
        }
        self.send(server, leader, Message::Stored { log });
    }

    fn count_copy(&mut self, server: u8, follower: u8, log: Write) {
        let Server { role: Role::Leader(stored), term, .. } = self.server_mut(server) else {
            return;
        };
        stored[usize::from(follower)] = log.max(stored[usize::from(follower)]);
        let (copies, term) = (1 + stored.iter().filter(|has| **has >= log).count(), *term);
        if copies >= self.model.majority() && self.model.may_count(self.state, log, term) {
            self.acknowledge(server, log);
        }
    }

    /// A write is acknowledged together with all writes before it.
    fn acknowledge(&mut self, server: u8, log: Write) {
        let writes = &self.state.writes;
        let open: Vec<_> =
            writes.back(log).take_while(|it| writes.get(*it).fate == Fate::Open).collect();
        for write in open.into_iter().rev() {
            self.state.writes.set(write, Fate::Acknowledged);
            self.state.acknowledged.0 += 1;
            self.cx.tell(Fact::Acknowledged { server, write });
        }
        self.find_losses(log);
    }

    fn start_election(&mut self, server: u8) {
        self.state.elections += 1;
        let it = self.server_mut(server);
        (it.term, it.has_voted) = (it.term + 1, true);
        let Server { term, log, .. } = *it;
        self.cx.tell(Fact::Stood { server, term });
        if self.model.mistake == Mistake::NoVote {
            return self.lead(server);
        }
        self.set_role(server, Role::Candidate(1 << server));
        (1..=self.model.servers).for_each(|to| self.send(server, to, Message::Ask { log }));
    }

    fn vote(&mut self, server: u8, candidate: u8, log: Write) {
        let it = *self.server_mut(server);
        let why = if it.has_voted {
            "it already voted or has a leader in this term"
        } else if self.model.rejects(self.state, log, &it) {
            "the candidate’s log is older"
        } else {
            self.follow(server);
            self.send(server, candidate, Message::Vote);
            return self.cx.tell(Fact::Voted { server, candidate });
        };
        self.cx.tell(Fact::Denied { server, candidate, why });
    }

    fn count_vote(&mut self, server: u8, voter: u8) {
        let Role::Candidate(votes) = &mut self.server_mut(server).role else { return };
        *votes |= 1 << voter;
        if votes.count_ones() as usize >= self.model.majority() {
            self.lead(server);
        }
    }

    fn lead(&mut self, server: u8) {
        self.set_role(server, Role::Leader([EMPTY; 8]));
        let Server { term, log, .. } = *self.server_mut(server);
        let terms = term.saturating_sub(self.state.reign());
        self.cx.tell(Fact::Elected { server, term, terms });
        match self.state.reigns.binary_search(&term) {
            Ok(_) => self.cx.tell(Fact::Rival { term }),
            Err(at) => self.state.reigns.insert(at, term),
        }
        if terms > 0 {
            let before = std::mem::replace(&mut self.state.newest, log);
            self.find_losses(before);
        }
        self.broadcast(server);
        let lifetime = self.model.lifetime;
        if lifetime > Span::ZERO {
            let wait =
                self.cx.delay(LIFETIME, Delay::Between(lifetime, lifetime + self.model.period()));
            self.cx.after(wait, Event::Fail { server });
            for server in self.state.which(|it| it.role == Role::Down) {
                self.cx
                    .after_once(Span::micros(lifetime.as_micros() / 2), Event::Recover { server });
            }
        }
    }

    /// Tells of the acknowledged writes of a log that the newest leader lacks.
    fn find_losses(&mut self, log: Write) {
        let State { writes, newest, lost, .. } = &mut *self.state;
        let missing =
            writes.missing(log, *newest).take_while(|it| writes.get(*it).fate != Fate::Lost);
        for write in missing.collect::<Vec<_>>() {
            if writes.get(write).fate == Fate::Acknowledged {
                writes.set(write, Fate::Lost);
                lost.0 += 1;
                self.cx.tell(Fact::Missing { write });
            }
        }
    }

    fn follow(&mut self, server: u8) {
        self.server_mut(server).has_voted = true;
        self.set_role(server, Role::Follower);
    }

    /// Gives a server a role. A follower or candidate starts its time-out again.
    fn set_role(&mut self, server: u8, role: Role) {
        let has_led = self.server_mut(server).leads();
        self.server_mut(server).role = role;
        if has_led && self.state.leader().is_none() {
            self.cx.tell(Fact::Vacant);
        }
        self.cx.cancel_where(
            |event| matches!(event.about().place, Some(Place::At(at)) if at == server),
        );
        if matches!(role, Role::Follower | Role::Candidate(_)) {
            let Failover { timeout, jitter, .. } = *self.model;
            let wait = self.cx.delay(JITTER, Delay::Between(timeout, timeout + jitter));
            self.cx.after(wait, Event::TimeOut { server });
        }
    }

    fn send(&mut self, from: u8, to: u8, message: Message) {
        let Server { term, is_connected, .. } = *self.server_mut(from);
        if from != to && is_connected && self.server_mut(to).is_connected {
            self.cx.after(self.model.latency, Event::Arrive { from, to, term, message });
        }
    }

    /// Keeps a search finite, and small.
    fn prune(self) {
        let Step { model, state, cx } = self;
        if model.elections > 0 && state.elections >= model.elections.into() {
            cx.cancel_where(|event| matches!(event, Event::TimeOut { .. }));
        }
        if model.heartbeat == Span::ZERO {
            cx.cancel_where(|event| model.is_spent(state, event));
        }
    }

    fn server_mut(&mut self, server: u8) -> &mut Server {
        &mut self.state.servers[usize::from(server) - 1]
    }
}

impl Failover {
    /// Whether a voter finds a candidate's log too old.
    fn rejects(&self, state: &State, log: Write, voter: &Server) -> bool {
        self.mistake != Mistake::BlindVote && state.writes.is_older(log, voter.log)
    }

    /// Whether the leader of a term acknowledges this write once a majority has it.
    fn may_count(&self, state: &State, write: Write, term: u32) -> bool {
        let entry = state.writes.get(write);
        entry.fate == Fate::Open && (entry.term == term || self.mistake == Mistake::OldCopies)
    }

    /// Whether a message can change no term, vote, role, log or acknowledgement, however late it arrives.
    pub(super) fn is_spent(&self, state: &State, event: &Event) -> bool {
        let Event::Arrive { from, to, term, message } = *event else { return false };
        let it = state.server(to);
        if term != it.term {
            return term < it.term;
        }
        let follows = it.has_voted && matches!(it.role, Role::Follower | Role::Down);
        let awaits = |leader: &Server, log| {
            leader.leads() && leader.term == term && self.may_count(state, log, term)
        };
        match message {
            Message::Heartbeat => follows,
            Message::Append { log } => {
                follows && state.writes.has(it.log, log) && !awaits(state.server(from), log)
            }
            Message::Stored { log } => !awaits(it, log),
            Message::Ask { log } => it.has_voted || self.rejects(state, log, it),
            Message::Vote => !matches!(it.role, Role::Candidate(_)),
        }
    }
}

//! A client sends data to a server, by TCP and by UDP, over a network that loses and delays packets.

use super::history::History;
use super::messages::{Action, EARLY_TIME_OUTS, Event, Fact, LOSSES, Word};
use super::packet::{NEW_SYN, OLD_SYN, Packet, Protocol};
use super::params::{Example, Mistake, TICK, Transport};
use super::reader::Reader;
use super::receiver::{Connection, Fate, Receiver};
use super::sender::{AckEffect, Sender};
use kernel::{Aside, Cx, Delay, Draw, Fingerprint, Span, Wait};
use std::hash::{Hash, Hasher};

/// The streams of chance.
const FIRST_LOSS: u8 = 0;
const LATER_LOSS: u8 = 1;
const JITTER: u8 = 2;
const CERTAIN: u8 = 3;

/// How many losses a user can order in advance.
const ORDERS: usize = 8;

#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub struct Transfer {
    /// How many parts the client's application has written.
    pub written: u32,
    pub sender: Sender,
    pub receiver: Receiver,
    /// How many of TCP's packets are on their way, in both directions.
    pub travelling: u32,
    /// The losses that a user has ordered, for TCP and for UDP.
    pub doomed: [Vec<Victim>; 2],
    /// What the server's application has read from TCP and from UDP.
    pub readers: [Reader; 2],
    /// The SYN that the client was seen to send.
    pub asked: Option<u8>,
    pub pace: Aside<Pace>,
    pub history: Aside<History>,
}

/// The packet that an ordered loss waits for.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
pub enum Victim {
    NextToServer,
    NextToClient,
    Part(u32),
}

/// What changes only how long something takes. A search tries every order of events, so it needs none of this.
#[derive(Clone, Copy, Debug, Default)]
pub struct Pace {
    /// How many time-outs have expired in a row.
    pub expired: u8,
    /// Whether the next data packet is delayed until after its resend.
    holds_next: bool,
}

impl Transfer {
    pub fn start(lab: &Transport) -> (Transfer, Vec<(Span, Event)>) {
        let is_file = lab.example == Example::File;
        let transfer = Transfer {
            written: if is_file { lab.packets } else { 0 },
            sender: Sender::new(lab.window),
            receiver: Receiver::default(),
            travelling: 0,
            doomed: Default::default(),
            readers: Default::default(),
            asked: None,
            pace: Aside::default(),
            history: Aside::default(),
        };
        let connect = lab.has_tcp().then_some((Span::ZERO, Event::Connect));
        let write = (!is_file).then_some((lab.first_write(), Event::Write));
        (transfer, connect.into_iter().chain(write).collect())
    }

    /// The reader that the laws judge.
    pub fn judged(&self, lab: &Transport) -> &Reader {
        &self.readers[usize::from(!lab.has_tcp())]
    }

    /// The last part that TCP may send now.
    pub fn limit(&self, lab: &Transport) -> u32 {
        let room = if lab.mistake == Mistake::IgnoreWindow { u32::MAX } else { self.sender.edge };
        room.min(self.sender.congestion_limit(lab.numbers()))
    }
}

/// One step of a transfer.
pub struct Step<'a, 'b> {
    pub lab: &'a Transport,
    pub state: &'a mut Transfer,
    pub cx: &'a mut Cx<'b, Transport>,
}

impl Step<'_, '_> {
    pub fn on_event(&mut self, event: Event) {
        match event {
            Event::Connect => {
                self.send(Packet::Syn(NEW_SYN), Span::ZERO);
                self.restart_timer();
            }
            Event::Write => self.write(),
            Event::Arrive { packet, .. } => self.arrive(packet),
            Event::TimeOut => self.time_out(),
            Event::Read => {
                self.read();
                self.acknowledge();
                if self.state.receiver.unread > 0 {
                    self.cx.after(self.lab.reading, Event::Read);
                }
            }
            Event::Step => {}
        }
    }

    pub fn on_action(&mut self, action: Action) {
        match action {
            Action::Lose => self.doom(Victim::NextToServer),
            Action::LoseAck => self.doom(Victim::NextToClient),
            Action::Drop { part } => self.doom(Victim::Part(part)),
            Action::Hold => self.state.pace.0.holds_next = true,
            Action::OldSyn => {
                // It has been on its way for long, so it keeps no order with the client's packets.
                let packet = Packet::Syn(OLD_SYN);
                self.schedule(
                    Span::micros(self.lab.one_way().as_micros() / 2).into(),
                    packet,
                    true,
                );
            }
            Action::Again { part } => {
                self.start_again();
                self.doom(Victim::Part(part));
            }
        }
    }

    pub fn start_again(&mut self) {
        self.cx.cancel_where(|_| true);
        let (fresh, events) = Transfer::start(self.lab);
        *self.state = fresh;
        self.cx.record(|now| self.state.history.0.began = now);
        events.into_iter().for_each(|(wait, event)| self.cx.after(wait, event));
    }

    fn word(&self, part: impl Into<Option<u32>>) -> Word {
        let words = &self.state.history.0.words;
        Word(part.into().and_then(|part| words.get(part.checked_sub(1)? as usize).cloned()))
    }

    // The client.

    fn write(&mut self) {
        let was_idle = self.state.sender.acknowledged == self.state.written;
        self.state.written += 1;
        if self.lab.has_udp() {
            self.send(Packet::Datagram(self.state.written), Span::ZERO);
        }
        if self.state.sender.is_open && was_idle {
            self.restart_timer();
        }
        self.fill_window();
        if self.state.written < self.lab.packets {
            self.cx.after(TICK, Event::Write);
        }
    }

    fn fill_window(&mut self) {
        let last = self.state.written.min(self.state.limit(self.lab));
        // Words leave one after the other, so that the eye can follow. A file's packets leave together.
        let is_file = self.lab.example == Example::File;
        let gap = Span::micros(if is_file { 0 } else { self.lab.one_way().as_micros() / 5 });
        let mut wait = Span::ZERO;
        while let Some(packet) = self.state.sender.send(last, self.lab.numbers()) {
            self.send(packet, wait);
            wait = (wait + gap).min(self.lab.one_way());
        }
    }

    fn on_syn_ack(&mut self, syn: u8) {
        if syn != NEW_SYN {
            return self.send(Packet::Reset(syn), Span::ZERO);
        }
        let is_news = !std::mem::replace(&mut self.state.sender.is_open, true);
        if is_news {
            self.cx.tell(Fact::ClientOpened);
            self.state.pace.0.expired = 0;
            self.restart_timer();
        }
        if self.lab.mistake != Mistake::TwoWayHandshake {
            self.send(Packet::Confirm, Span::ZERO);
        }
        self.fill_window();
    }

    fn on_ack(&mut self, next: u32, room: u32) {
        let (sender, numbers) = (&mut self.state.sender, self.lab.numbers());
        let was_waiting = sender.in_flight() == 0;
        let news = sender.on_ack(next, room, numbers);
        let (part, resend) = (sender.acknowledged, sender.resend(numbers));
        let resends = self.lab.mistake != Mistake::NoResend;
        let has_progress = matches!(news, AckEffect::Progress | AckEffect::NextHole);
        match news {
            AckEffect::Nothing => {}
            AckEffect::Progress | AckEffect::NextHole => {
                self.cx.tell(Fact::Acknowledged { part, word: self.word(part) })
            }
            AckEffect::Loss if resends => {
                self.cx.tell(Fact::FastRetransmit { part: part + 1, word: self.word(part + 1) })
            }
            AckEffect::Loss | AckEffect::Duplicate => {
                self.cx.tell(Fact::AskedAgain { part: part + 1, word: self.word(part + 1) })
            }
        }
        if resends && matches!(news, AckEffect::Loss | AckEffect::NextHole) {
            self.send(resend, Span::ZERO);
            let track = &mut self.state.history.0.tracks[0];
            self.cx.record(|_| track.place_mut(part + 1).was_asked_for = news == AckEffect::Loss);
        }
        self.fill_window();
        let is_sending = self.state.sender.in_flight() > 0;
        if has_progress || was_waiting && is_sending {
            self.state.pace.0.expired = 0;
            self.restart_timer();
        }
        if has_progress && !is_sending && part < self.state.written {
            self.cx.tell(Fact::Stalled);
        }
    }

    fn restart_timer(&mut self) {
        self.cx.cancel(&Event::TimeOut);
        let Transfer { sender, written, pace, .. } = &*self.state;
        let is_waiting = !sender.is_open || sender.acknowledged < *written;
        let has_timer = match self.lab.mistake {
            Mistake::NoResend => false,
            Mistake::NoDataTimeout => !sender.is_open,
            _ => true,
        };
        if is_waiting && has_timer {
            self.cx.after(self.lab.time_out(pace.0.expired), Event::TimeOut);
        }
    }

    fn time_out(&mut self) {
        // A search pays for a time-out that does not wait for the packets on their way. That keeps it finite.
        if self.state.travelling > 0 && !self.cx.fault(EARLY_TIME_OUTS, Draw::next(CERTAIN), 1, 1) {
            return self.restart_timer();
        }
        let Transfer { sender, pace: Aside(pace), .. } = &mut *self.state;
        let (ms, has_data) =
            (self.lab.time_out(pace.expired).as_micros() / 1_000, sender.in_flight() > 0);
        self.cx.tell(Fact::TimedOut { ms, has_data });
        pace.expired = pace.expired.saturating_add(1);
        if has_data {
            sender.on_time_out();
            self.fill_window();
        } else {
            let packet = if sender.is_open { Packet::Probe } else { Packet::Syn(NEW_SYN) };
            self.send(packet, Span::ZERO);
        }
        self.restart_timer();
    }

    // The server.

    fn on_syn(&mut self, syn: u8) {
        let known = match self.state.receiver.connection {
            Connection::Listening if self.lab.mistake == Mistake::TwoWayHandshake => {
                self.open(syn);
                syn
            }
            Connection::Listening => {
                self.state.receiver.connection = Connection::SynReceived(syn);
                syn
            }
            Connection::Open(NEW_SYN) if syn != NEW_SYN => {
                return self.cx.tell(Fact::Ignored { packet: Packet::Syn(syn), word: Word(None) });
            }
            Connection::SynReceived(known) | Connection::Open(known) => known,
        };
        self.send(Packet::SynAck(known), Span::ZERO);
    }

    fn open(&mut self, syn: u8) {
        self.state.receiver.connection = Connection::Open(syn);
        self.cx.tell(Fact::ServerOpened { syn: Packet::Syn(syn) });
    }

    fn on_reset(&mut self, syn: u8) {
        let connection = &mut self.state.receiver.connection;
        if [Connection::SynReceived(syn), Connection::Open(syn)].contains(connection) {
            *connection = Connection::Listening;
            self.cx.tell(Fact::WasReset);
        }
    }

    fn on_data(&mut self, packet: Packet, sequence: u32, part: u32) {
        let lab = self.lab;
        match self.state.receiver.on_data(sequence, part, lab.window, lab.numbers()) {
            Fate::InOrder if lab.reading == Span::ZERO => while self.read() {},
            Fate::InOrder => {
                self.cx.tell(Fact::Buffered { part, word: self.word(part) });
                self.cx.after_once(lab.reading, Event::Read);
            }
            Fate::BehindHole => self.cx.tell(Fact::Blocked { part, word: self.word(part) }),
            Fate::Duplicate => {
                self.cx.tell(Fact::Ignored { packet, word: self.word(packet.part()) })
            }
            Fate::NoRoom => {
                self.cx.tell(Fact::Refused { part, word: self.word(part) });
                self.cx
                    .record(|_| self.state.history.0.tracks[0].place_mut(part).was_refused = true);
            }
        }
        self.acknowledge();
    }

    fn acknowledge(&mut self) {
        self.send(self.state.receiver.ack(self.lab.window, self.lab.numbers()), Span::ZERO);
    }

    /// Says whether the application found something to read.
    fn read(&mut self) -> bool {
        let Some(part) = self.state.receiver.read() else { return false };
        self.deliver(Protocol::Tcp, part);
        if self.state.readers[0].count == self.lab.packets {
            self.cx.tell(Fact::Finished);
        }
        true
    }

    fn deliver(&mut self, protocol: Protocol, part: u32) {
        let reader = &mut self.state.readers[protocol as usize];
        let (place, is_late) = match protocol {
            Protocol::Tcp => (reader.count + 1, false),
            Protocol::Udp => (part, part < reader.newest),
        };
        reader.read(part);
        self.cx.tell(Fact::Read { protocol, part, word: self.word(part) });
        let track = &mut self.state.history.0.tracks[protocol as usize];
        self.cx.record(|now| track.read(place, part, is_late, now));
    }

    // The network.

    fn send(&mut self, packet: Packet, later: Span) {
        let (lab, one_way) = (self.lab, self.lab.one_way());
        let is_data = matches!(packet, Packet::Data { .. });
        let wait = if is_data && std::mem::take(&mut self.state.pace.0.holds_next) {
            (lab.time_out(0) + lab.round_trip * 2).into()
        } else if lab.overtaking {
            let least = Span::micros(one_way.as_micros() / 2);
            self.cx.delay(Draw::next(JITTER), Delay::Between(least, least * 3))
        } else {
            one_way.into()
        };
        if let Packet::Syn(syn) = packet {
            self.state.asked = Some(syn);
        }
        match packet {
            Packet::Ack { .. } => {}
            Packet::SynAck(_) => self.cx.tell(Fact::Answered { packet }),
            _ => self.cx.tell(Fact::Sent { packet, word: self.word(packet.part()) }),
        }
        self.schedule(wait + later, packet, lab.overtaking);
    }

    fn schedule(&mut self, wait: Wait, packet: Packet, may_overtake: bool) {
        let lane = if may_overtake {
            let mut hasher = Fingerprint::default();
            packet.hash(&mut hasher);
            hasher.finish() as u32 | 4
        } else {
            2 * packet.protocol() as u32 + u32::from(packet.is_for_server())
        };
        self.cx.after(wait, Event::Arrive { packet, lane });
        self.state.travelling += u32::from(packet.protocol() == Protocol::Tcp);
        let history = &mut self.state.history.0;
        self.cx.record(|now| {
            if let Packet::Data { part, is_resend, .. } = packet {
                history.resent += u32::from(is_resend);
                history.tracks[0].place_mut(part).was_resent = is_resend;
                let round = history.round(now, self.lab.round_trip);
                (round.sent, round.highest) = (round.sent + 1, round.highest.max(part));
            } else if packet.is_of_handshake() {
                history.shake(packet);
            }
        });
    }

    fn arrive(&mut self, packet: Packet) {
        self.state.travelling -= u32::from(packet.protocol() == Protocol::Tcp);
        if self.is_lost(packet) {
            return self.lose(packet);
        }
        // Data confirms the handshake too, in case its third packet was lost.
        let confirms = matches!(packet, Packet::Confirm | Packet::Data { .. });
        if confirms && self.state.receiver.connection == Connection::SynReceived(NEW_SYN) {
            self.open(NEW_SYN);
        }
        match packet {
            Packet::Syn(syn) => self.on_syn(syn),
            Packet::SynAck(syn) => self.on_syn_ack(syn),
            Packet::Confirm => {}
            Packet::Reset(syn) => self.on_reset(syn),
            Packet::Data { sequence, part, .. } => self.on_data(packet, sequence, part),
            Packet::Probe => self.acknowledge(),
            Packet::Ack { next, room } => self.on_ack(next, room),
            Packet::Datagram(part) => self.deliver(Protocol::Udp, part),
        }
    }

    fn doom(&mut self, victim: Victim) {
        let runs = [self.lab.has_tcp(), self.lab.has_udp() && victim != Victim::NextToClient];
        for (orders, runs) in self.state.doomed.iter_mut().zip(runs) {
            if runs && orders.len() < ORDERS {
                orders.push(victim);
            }
        }
    }

    fn is_lost(&mut self, packet: Packet) -> bool {
        let orders = &mut self.state.doomed[packet.protocol() as usize];
        let is_meant = |victim: &Victim| match victim {
            Victim::NextToServer => packet.is_for_server(),
            Victim::NextToClient => !packet.is_for_server(),
            Victim::Part(part) => packet.part() == Some(*part),
        };
        if let Some(order) = orders.iter().position(is_meant) {
            orders.remove(order);
            return true;
        }
        // Chance is keyed by the part, so that both protocols lose the same ones.
        let draw = match (packet, packet.part()) {
            (Packet::Data { is_resend: true, .. }, _) => Draw::next(LATER_LOSS),
            (_, Some(part)) => Draw::nth(FIRST_LOSS, part.into(), 0),
            (_, None) => return false,
        };
        self.lab.loss > 0 && self.cx.fault(LOSSES, draw, self.lab.loss, 1_000)
    }

    fn lose(&mut self, packet: Packet) {
        self.cx.tell(Fact::Lost { packet, word: self.word(packet.part()) });
        let history = &mut self.state.history.0;
        self.cx.record(|_| {
            if let Some(part) = packet.part() {
                history.tracks[packet.protocol() as usize].place_mut(part).losses += 1;
            }
            if let (Packet::Data { .. }, Some(round)) = (packet, history.rounds.back_mut()) {
                round.has_loss = true;
            }
            if let Some(sent) = history.handshake.iter_mut().rfind(|sent| **sent == (packet, false))
            {
                sent.1 = true;
            }
        });
    }
}

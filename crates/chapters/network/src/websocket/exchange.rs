//! The rules: how each transport opens its connections, and how it carries the texts of page and
//! server.

use super::model::{Event, Exchange, Fact, Link, State, WebSocket};
use super::past::Ended;
use super::way::{Party, Transport};
use super::wire::{Channel, Message};
use kernel::{Cx, Span, Time};

impl WebSocket {
    /// Whether the page has reached the server by every transport: nobody sends a text before.
    pub(super) fn is_ready(&self, state: &State) -> bool {
        self.ways().all(|way| state.of(way).has_begun)
    }

    /// A party has a text: each transport sends it as soon as it may.
    pub(super) fn speak(&self, state: &mut State, party: Party, cx: &mut Cx<'_, WebSocket>) {
        let said = match party {
            Party::Page => &mut state.words,
            Party::Server => &mut state.news,
        };
        *said += 1;
        let number = *said;
        cx.record(|now| state.past.0.say(party, now));
        cx.tell(Fact::Spoke(party, number));
        for way in self.ways() {
            match party {
                Party::Page => self.carry_up(state, way, cx),
                Party::Server => self.carry_down(state, way, cx),
            }
        }
    }

    /// The server sends what waits, if it may.
    fn carry_down(&self, state: &mut State, way: Transport, cx: &mut Cx<'_, WebSocket>) {
        let news = state.news;
        let exchange = &mut state.ways[way.place()];
        if !exchange.may_server_speak() || exchange.down.sent == news {
            return;
        }
        let first = exchange.down.sent + 1;
        exchange.down.sent = news;
        if way == Transport::LongPolling {
            self.answer(state, way, first, cx);
        } else {
            for number in first..=news {
                self.send(state, (way, Channel::Hearing), Message::Push(number), cx);
            }
        }
    }

    /// The page sends what waits, if it may: on its WebSocket, or by a request of its own.
    fn carry_up(&self, state: &mut State, way: Transport, cx: &mut Cx<'_, WebSocket>) {
        let words = state.words;
        let exchange = &mut state.ways[way.place()];
        if exchange.up.sent == words {
            return;
        }
        let first = exchange.up.sent + 1;
        let (link, channel) = match way {
            Transport::Socket => (exchange.hearing, Channel::Hearing),
            _ => (exchange.speaking, Channel::Speaking),
        };
        match link {
            Link::Open | Link::Idle => {
                exchange.up.sent = words;
                if way != Transport::Socket {
                    exchange.speaking = Link::Asked;
                }
                self.send(state, (way, channel), Message::Say(first, words), cx);
            }
            Link::Closed if way != Transport::Socket => self.open(state, way, channel, cx),
            _ => {}
        }
    }

    /// The polling page asks, unless its last request is not answered yet.
    pub(super) fn poll(&self, state: &mut State, cx: &mut Cx<'_, WebSocket>) {
        match state.of(Transport::Polling).hearing {
            Link::Closed => self.open(state, Transport::Polling, Channel::Hearing, cx),
            Link::Idle => self.ask(state, Transport::Polling, cx),
            _ => {}
        }
    }

    /// The page opens a connection.
    pub(super) fn open(
        &self,
        state: &mut State,
        way: Transport,
        channel: Channel,
        cx: &mut Cx<'_, WebSocket>,
    ) {
        *link(state, way, channel) = Link::Opening;
        self.turn(state, way, cx);
        self.send(state, (way, channel), Message::Syn, cx);
    }

    /// The page asks for what is new.
    fn ask(&self, state: &mut State, way: Transport, cx: &mut Cx<'_, WebSocket>) {
        let exchange = &mut state.ways[way.place()];
        exchange.hearing = Link::Asked;
        let since = if self.heads.resumes { exchange.down.heard } else { 0 };
        self.send(state, (way, Channel::Hearing), Message::Ask(since), cx);
    }

    /// The server answers with what it has since a number, and may not send any more.
    fn answer(&self, state: &mut State, way: Transport, first: u32, cx: &mut Cx<'_, WebSocket>) {
        state.ways[way.place()].hearing = Link::Answered;
        self.turn(state, way, cx);
        let last = state.news;
        self.send(state, (way, Channel::Hearing), Message::Answer(first, last), cx);
    }

    /// A message arrives.
    pub(super) fn arrive(
        &self,
        state: &mut State,
        (way, channel): (Transport, Channel),
        message: Message,
        cx: &mut Cx<'_, WebSocket>,
    ) {
        match message {
            Message::Syn => self.send(state, (way, channel), Message::SynAck, cx),
            Message::SynAck => {
                *link(state, way, channel) = Link::Idle;
                match channel {
                    Channel::Hearing => self.ask(state, way, cx),
                    Channel::Speaking => self.carry_up(state, way, cx),
                }
            }
            Message::Ask(_) => self.asked(state, way, cx),
            Message::Answer(_, last) => {
                self.hear(state, (way, Party::Server), last, cx);
                state.ways[way.place()].hearing = self.rested();
                if way == Transport::LongPolling {
                    match self.rested() {
                        Link::Idle => self.ask(state, way, cx),
                        _ => self.open(state, way, channel, cx),
                    }
                }
            }
            Message::Open(_) => {
                state.ways[way.place()].has_begun = true;
                if way == Transport::Socket {
                    state.ways[way.place()].hearing = Link::Open;
                    self.turn(state, way, cx);
                    self.carry_up(state, way, cx);
                }
            }
            Message::Push(number) => self.hear(state, (way, Party::Server), number, cx),
            Message::Say(_, last) => {
                if last <= state.of(way).up.heard {
                    cx.tell(Fact::Again(way));
                }
                self.hear(state, (way, Party::Page), last, cx);
                if way != Transport::Socket {
                    state.ways[way.place()].speaking = Link::Answered;
                    self.send(state, (way, channel), Message::Taken, cx);
                }
            }
            Message::Taken => {
                let exchange = &mut state.ways[way.place()];
                exchange.up.known = exchange.up.sent;
                exchange.speaking = self.rested();
                self.carry_up(state, way, cx);
            }
        }
    }

    /// The state of a connection after an answer.
    fn rested(&self) -> Link {
        if self.heads.keeps_alive { Link::Idle } else { Link::Closed }
    }

    /// A request for news reaches the server. Everything follows from where the server thinks that
    /// the page is: at the page's cursor, or else where this transport's server would assume it.
    /// Nothing is lost before that, because the page could still send its cursor.
    fn asked(&self, state: &mut State, way: Transport, cx: &mut Cx<'_, WebSocket>) {
        let news = state.news;
        let exchange = &mut state.ways[way.place()];
        let heard = exchange.down.heard;
        let from = match way {
            _ if self.heads.resumes => heard,
            // The server assumes that everything it has sent was received.
            Transport::Polling => exchange.down.sent,
            // A page that connects receives what is sent from now on.
            _ => news,
        };
        let is_saved = exchange.down.sent > heard || (way != Transport::Polling && news > heard);
        exchange.down.sent = from;
        if from > heard {
            self.miss(state, (way, Party::Server), from, cx);
        } else if is_saved {
            cx.tell(Fact::Resumed(way, Party::Server));
        }
        if way == Transport::Polling || (way == Transport::LongPolling && news > from) {
            state.ways[way.place()].has_begun = true;
            state.ways[way.place()].down.sent = news;
            return self.answer(state, way, from + 1, cx);
        }
        let exchange = &mut state.ways[way.place()];
        exchange.hearing = Link::Held;
        self.turn(state, way, cx);
        match way {
            Transport::Socket => self.greet(state, cx),
            Transport::Events => self.send(state, (way, Channel::Hearing), Message::Open(0), cx),
            _ => state.ways[way.place()].has_begun = true,
        }
        self.carry_down(state, way, cx);
    }

    /// The server accepts a WebSocket. Texts of the page that were lost with the last connection
    /// are sent again if the server names the last one that it received. Otherwise they are lost.
    fn greet(&self, state: &mut State, cx: &mut Cx<'_, WebSocket>) {
        let up = &mut state.ways[Transport::Socket.place()].up;
        let (sent, heard) = (up.sent, up.heard);
        if sent > heard && self.heads.resumes {
            up.sent = heard;
            cx.tell(Fact::Resumed(Transport::Socket, Party::Page));
        } else if sent > heard {
            self.miss(state, (Transport::Socket, Party::Page), sent, cx);
        }
        self.send(state, (Transport::Socket, Channel::Hearing), Message::Open(heard), cx);
    }

    /// Every connection breaks, and what is on its way is lost. The page reopens the connections
    /// that it needs.
    pub(super) fn cut(&self, state: &mut State, cx: &mut Cx<'_, WebSocket>) {
        cx.cancel_where(|event| matches!(event, Event::Arrive(..)));
        cx.record(|now| state.past.0.cut(now));
        cx.tell(Fact::Cut);
        for way in self.ways() {
            let exchange = &mut state.ways[way.place()];
            // The next poll opens a connection anyway.
            if way == Transport::Polling {
                exchange.hearing = Link::Closed;
            } else {
                exchange.hearing = Link::Away;
                self.retry(way, Channel::Hearing, cx);
            }
            let exchange = &mut state.ways[way.place()];
            // A request without an answer is sent again: the page knows which requests have none.
            if way != Transport::Socket {
                exchange.up.sent = exchange.up.known;
                if matches!(exchange.speaking, Link::Closed | Link::Idle) {
                    exchange.speaking = Link::Closed;
                } else {
                    exchange.speaking = Link::Away;
                    self.retry(way, Channel::Speaking, cx);
                }
            }
            self.turn(state, way, cx);
        }
    }

    /// The page waits before it opens a connection again, from now on.
    fn retry(&self, way: Transport, channel: Channel, cx: &mut Cx<'_, WebSocket>) {
        let event = Event::Retry(way, channel);
        cx.cancel(&event);
        cx.after(self.retry, event);
    }

    /// Texts of a party arrive, up to a number.
    fn hear(
        &self,
        state: &mut State,
        (way, party): (Transport, Party),
        last: u32,
        cx: &mut Cx<'_, WebSocket>,
    ) {
        let first = state.of(way).talk(party).heard + 1;
        for number in first..=last {
            let mut waited = Span::ZERO;
            cx.record(|now| waited = end(state, (way, party), (number, false), now));
            cx.tell(Fact::Heard(way, party, number, waited));
        }
        let heard = heard(&mut state.ways[way.place()], party);
        *heard = last.max(*heard);
    }

    /// Texts of a party are lost for good, up to a number.
    fn miss(
        &self,
        state: &mut State,
        (way, party): (Transport, Party),
        last: u32,
        cx: &mut Cx<'_, WebSocket>,
    ) {
        let first = state.of(way).talk(party).heard + 1;
        cx.record(|now| {
            for number in first..=last {
                end(state, (way, party), (number, true), now);
            }
        });
        // A property reads this count, so model checking needs it too.
        state.past.0.ways[way.place()].score.missed[party as usize] += u64::from(last + 1 - first);
        cx.tell(Fact::Missed(way, party, first, last));
        *heard(&mut state.ways[way.place()], party) = last;
    }

    /// Sends a message.
    fn send(
        &self,
        state: &mut State,
        (way, channel): (Transport, Channel),
        message: Message,
        cx: &mut Cx<'_, WebSocket>,
    ) {
        let overhead = self.heads.overhead(way, message);
        cx.record(|now| {
            let told = &mut state.past.0.ways[way.place()];
            told.send(channel, message, now);
            told.score.handshakes += u64::from(message == Message::Syn);
            told.score.messages += u64::from(!message.is_tcp());
            told.score.overhead += overhead;
        });
        cx.tell(Fact::Sent(way, message, overhead));
        cx.after(self.latency, Event::Arrive(way, channel, message));
    }

    /// Records who may send.
    fn turn(&self, state: &mut State, way: Transport, cx: &mut Cx<'_, WebSocket>) {
        let exchange = state.of(way);
        let (page, server) = (exchange.may_page_speak(way), exchange.may_server_speak());
        cx.record(|now| {
            let told = &mut state.past.0.ways[way.place()];
            told.turn(Party::Page, page, now);
            told.turn(Party::Server, server, now);
        });
    }
}

fn link(state: &mut State, way: Transport, channel: Channel) -> &mut Link {
    let exchange = &mut state.ways[way.place()];
    match channel {
        Channel::Hearing => &mut exchange.hearing,
        Channel::Speaking => &mut exchange.speaking,
    }
}

fn heard(exchange: &mut Exchange, party: Party) -> &mut u32 {
    match party {
        Party::Page => &mut exchange.up.heard,
        Party::Server => &mut exchange.down.heard,
    }
}

/// Remembers that a text arrived or is lost; returns how long that took.
fn end(
    state: &mut State,
    (way, party): (Transport, Party),
    (number, is_missed): (u32, bool),
    now: Time,
) -> Span {
    let latest = state.said(party);
    let past = &mut state.past.0;
    let said = past.said(party, number, latest).unwrap_or(now);
    let told = &mut past.ways[way.place()];
    told.end(party, Ended { number, said, at: now, is_missed });
    let waited = now.since(said);
    if !is_missed {
        let (count, total) = &mut told.score.heard[party as usize];
        *count += 1;
        *total = *total + waited;
    }
    waited
}

//! What people and their clients do: send, connect, read, and resend what may have been lost.

use std::cell::RefCell;

use kernel::{Cx, Delay, Draw, Span};

use super::fact::Fact;
use super::member::Delivery;
use super::message::{ClientMessage, Event, ServerMessage};
use super::model::{COMES_LATE, Chat, Mistake, PATIENCE, Policy, WHERE, WIRE};
use super::outbox::Outbox;
use super::room::{Entry, Position, Resumed, Submission};
use super::state::{Link, Name, PersonId, Seen, ServerNo, Stage, State, Text, VIEW, name};

impl Chat {
    /// A person sends a message.
    pub(super) fn speak(&self, state: &mut State, who: PersonId, cx: &mut Cx<'_, Chat>) {
        state.time += u32::from(self.mistake == Mistake::ByTime);
        let time = state.time;
        let person = state.person_mut(who);
        person.said += 1;
        let word = Text { nth: person.said, time };
        let since = person.member.heard();
        let mine = person.member.say(word).mine;
        let link = person.link.as_ref().filter(|link| link.is_in).map(|link| link.server);
        cx.record(|now| state.notes.0.note((who, word.nth), now));
        cx.tell(Fact::Said((who, word.nth)));
        if let Some(server) = link {
            let say = Submission { who: who.into(), mine, since: Some(since), said: word };
            self.ask(who, server, ClientMessage::Say(say), cx);
        }
    }

    fn ask(&self, who: PersonId, server: ServerNo, ask: ClientMessage, cx: &mut Cx<'_, Chat>) {
        let wait = self.travels(cx);
        cx.after(wait, Event::Up(who, server, ask));
    }

    /// How long a message is on its way.
    pub(super) fn travels(&self, cx: &mut Cx<'_, Chat>) -> kernel::Wait {
        let least = self.latency;
        cx.delay(Draw::next(WIRE), Delay::Between(least, Span::micros(least.as_micros() * 3 / 2)))
    }

    /// A person’s connection is lost, with the messages on it. They will reconnect.
    pub(super) fn cut(&self, state: &mut State, who: PersonId, cx: &mut Cx<'_, Chat>) {
        if state.person_mut(who).link.take().is_none() {
            return;
        }
        let said = RefCell::new(Vec::new());
        cx.cancel_where(|event| {
            if let Event::Up(_, server, ClientMessage::Say(say)) = event
                && event.is_with(who)
            {
                said.borrow_mut().push((*server, say.clone()));
            }
            event.is_with(who)
        });
        let mut late = Vec::new();
        for (server, say) in said.into_inner() {
            // A connection keeps the order of its messages, and breaks somewhere in it.
            let is_up = state.server(server).is_up();
            if !is_up || !cx.chance(Draw::next(COMES_LATE), 1, 4) {
                break;
            }
            late.push((who, say.said.nth));
            let wait = self.travels(cx);
            cx.after(wait, Event::Late(who, server, say));
        }
        if self.policy == Policy::AtMostOnce {
            self.give_up(state, who, &late, cx);
        }
        self.connect_later(who, cx);
    }

    pub(super) fn connect_later(&self, who: PersonId, cx: &mut Cx<'_, Chat>) {
        let patience = Delay::Between(Span::millis(500), Span::millis(1_500));
        let wait = cx.delay(Draw::next(PATIENCE), patience);
        cx.after_once(wait, Event::Connect(who));
    }

    /// A client forgets the messages that were not acknowledged.
    fn give_up(&self, state: &mut State, who: PersonId, late: &[Name], cx: &mut Cx<'_, Chat>) {
        let member = &mut state.person_mut(who).member;
        let pending: Vec<_> = member.pending().map(|p| (p.mine, (who, p.said.nth))).collect();
        for (mine, name) in pending {
            state.person_mut(who).member.over(mine);
            cx.tell(Fact::GivenUp(name));
            if !late.contains(&name) && !state.waits(name) && !state.log(who).holds(name) {
                cx.tell(Fact::Lost(name));
            }
        }
    }

    /// A person connects to a server that is up; where none is, they wait for one.
    pub(super) fn connect(&self, state: &mut State, who: PersonId, cx: &mut Cx<'_, Chat>) {
        let up = |number: &ServerNo| state.server(*number).is_up();
        let up: Vec<ServerNo> = state.server_numbers().filter(up).collect();
        if up.is_empty() || state.person(who).link.is_some() {
            return;
        }
        let which = if up.len() > 1 { cx.choose(Draw::next(WHERE), up.len() as u32) } else { 0 };
        let server = up[which as usize];
        let person = state.person_mut(who);
        person.link = Some(Link {
            server,
            stage: Stage::Knocks,
            is_in: false,
            outbox: Outbox::default(),
            flying: 0,
        });
        let (after, time) = (person.member.heard(), person.seen.back().map_or(0, |seen| seen.time));
        cx.tell(Fact::Connected(who, server));
        self.ask(who, server, ClientMessage::Join(after, time), cx);
    }

    /// A person reads what a server has sent.
    pub(super) fn read(
        &self,
        state: &mut State,
        who: PersonId,
        tell: ServerMessage,
        cx: &mut Cx<'_, Chat>,
    ) {
        let is_alone = self.mistake == Mistake::Unordered && matches!(tell, ServerMessage::Said(_));
        if let Some(link) = state.person_mut(who).link.as_mut().filter(|_| !is_alone) {
            link.flying -= 1;
        }
        match tell {
            ServerMessage::Welcome { resumed, from, past, end } => {
                self.come_in(state, who, (resumed, from), &past, end, cx);
            }
            ServerMessage::Said(entry) => self.hear(state, who, &entry, cx),
            ServerMessage::Stored(mine, at) => self.acknowledge(state, who, mine, at, cx),
            ServerMessage::Unknown(mine) => {
                state.person_mut(who).member.over(mine);
            }
        }
        self.send_on(state, who, cx);
    }

    /// A person is in the room again: they receive what they have missed, and resend what may have
    /// been lost.
    fn come_in(
        &self,
        state: &mut State,
        who: PersonId,
        (resumed, from): (Resumed, Position),
        past: &[Entry<Text>],
        end: u64,
        cx: &mut Cx<'_, Chat>,
    ) {
        let person = state.person_mut(who);
        if let Some(link) = &mut person.link {
            link.is_in = true;
        }
        if !self.is_naive() {
            person.member.joined(resumed, from);
        }
        if resumed != Resumed::Whole {
            // The client is warned of the gap, so no property requires the missing messages.
            person.since = from.seq;
            state.notes.0.history.warn(who, from.seq);
        }
        past.iter().for_each(|entry| self.hear(state, who, entry, cx));
        let lacks = state.lacks(who, end);
        cx.tell(Fact::Resumed { who, missed: past.len() as u32, lacks });
        self.say_again(state, who, cx);
    }

    fn say_again(&self, state: &mut State, who: PersonId, cx: &mut Cx<'_, Chat>) {
        let person = state.person_mut(who);
        let Some(server) = person.link.as_ref().map(|link| link.server) else { return };
        let pending: Vec<_> = person.member.pending().cloned().collect();
        for pending in pending {
            let (mut mine, mut since) = (pending.mine, Some(pending.since));
            if self.policy == Policy::AtLeastOnce {
                let member = &mut state.person_mut(who).member;
                member.over(mine);
                (mine, since) = (member.say(pending.said).mine, None);
            }
            cx.tell(Fact::SaidAgain((who, pending.said.nth)));
            let say = Submission { who: who.into(), mine, since, said: pending.said };
            self.ask(who, server, ClientMessage::Say(say), cx);
        }
    }

    /// A message reaches a person.
    fn hear(&self, state: &mut State, who: PersonId, entry: &Entry<Text>, cx: &mut Cx<'_, Chat>) {
        let person = state.person_mut(who);
        if self.is_naive() {
            person.member.joined(Resumed::Whole, entry.at);
        } else {
            match person.member.hear(entry.at) {
                Delivery::Next => {}
                Delivery::Again => return,
                Delivery::Gap => return self.cut(state, who, cx),
            }
        }
        let name = name(entry);
        let is_double = state.has_received(who, name);
        let person = state.person_mut(who);
        if person.seen.len() == VIEW
            && let Some(oldest) = person.seen.pop_front()
        {
            person.since = person.since.max(oldest.seq);
            state.scroll(who, oldest.name);
        }
        state.person_mut(who).seen.push_back(Seen {
            name,
            seq: entry.at.seq,
            time: entry.said.time,
        });
        let mut waited = None;
        cx.record(|now| waited = state.notes.0.since(name, now));
        cx.tell(Fact::Heard { who, name, is_double, waited });
        if entry.who == u64::from(who) {
            self.acknowledge(state, who, entry.mine, entry.at, cx);
        }
    }

    /// An author gets the acknowledgement of a message.
    fn acknowledge(
        &self,
        state: &mut State,
        who: PersonId,
        mine: u64,
        at: Position,
        cx: &mut Cx<'_, Chat>,
    ) {
        let Some(pending) = state.person_mut(who).member.over(mine) else { return };
        let name: Name = (who, pending.said.nth);
        cx.tell(Fact::Acknowledged(name));
        if !state.stream(who).rev().any(|stored| stored == name) {
            state.notes.0.history.unstored.push(name);
        }
        if !state.log(who).has(name, at) {
            state.promised.push(name);
        }
    }
}

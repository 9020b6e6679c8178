//! One step of the model: its parameters, its state, and its ways to send and to report.

use super::fact::{Fact, Logged};
use super::history::Line;
use super::messages::{Event, Message, Person};
use super::params::Login;
use super::state::State;
use kernel::{Cx, Span};

/// The time that a message of Alice takes. It is long, so that a reader can follow.
pub const HOP: Span = Span::secs(1);
/// The time of Alice's way back to Photos. It leaves a reader time to attack.
const SLOW_HOP: Span = Span::secs(3);
/// Mallory's messages are faster, so she can win a race in a run. A search tries every order.
const FAST_HOP: Span = Span::millis(400);

pub struct Step<'a, 'b> {
    pub lab: &'a Login,
    pub state: &'a mut State,
    pub cx: &'a mut Cx<'b, Login>,
}

impl Step<'_, '_> {
    pub fn tell(&mut self, fact: Fact) {
        self.state.record.0.note(fact);
        let is_attack = self.state.is_attacking;
        self.cx.record(|_| self.state.record.0.history.note(fact, is_attack));
        self.cx.tell(Logged { fact, user: self.state.record.0.user.clone() });
    }

    /// Reports what Mallory has read of a message: in an address, or in the log of Photos.
    pub fn leak(&mut self, message: Message, what: &'static str) {
        let origin = self.state.bearer.logged.map(|secret| secret.origin);
        self.keep(Line::Leaked { message, origin });
        self.tell(Fact::Learned(what));
    }

    pub fn send(&mut self, cause: Person, message: Message) {
        let wait = match (cause, message) {
            (Person::Mallory, _) => FAST_HOP,
            (_, Message::Callback { .. }) => SLOW_HOP,
            _ => HOP,
        };
        let secret = match message {
            Message::Read(by) => self.state.bearer.sent[by as usize],
            _ => None,
        };
        let origin = secret.map(|secret| secret.origin);
        self.keep(Line::Sent { cause, message, origin, is_served: false });
        self.cx.after_once(wait, Event::Arrive { cause, message });
    }

    /// Begins a move of Mallory. An ambush may come while another move is under way, and ends that one.
    pub fn attack(&mut self, message: Message) {
        self.cx.cancel_where(|event| matches!(event, Event::Arrive { cause: Person::Mallory, .. }));
        if std::mem::replace(&mut self.state.is_attacking, true) {
            self.cx.record(|_| self.state.record.0.history.withdraw());
        }
        self.send(Person::Mallory, message);
    }

    fn keep(&mut self, line: Line) {
        self.cx.record(|_| self.state.record.0.history.add(line));
    }
}

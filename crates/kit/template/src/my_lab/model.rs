//! Parameters, words, state, laws and rules.

use kernel::Range::{Linear, Switch};
use kernel::{About, Aim, Aside, Cx, Figure, Law, Model, Row, Search, Sense, Span, Tone};

kernel::params! {
    /// A client and a server.
    #[derive(Clone, Debug)]
    pub struct MyLab {
        /// How many payments the client makes, one after the other.
        major payments: u8 = 4, Linear(1, 20), "Payments";
        /// How long the client waits for an acknowledgement before it resends.
        major timeout: Span = 1_500, Linear(300, 3_000), "Timeout", "ms";
        /// Whether the server ignores a payment that it has already charged.
        major deduplicate: bool = 1, Switch, "Deduplicate";
        /// Whether the client waits for you before each payment.
        hidden by_hand: bool = 0, Switch, "By hand";
    }
}

const CLIENT: u8 = 0;
const SERVER: u8 = 1;
const WIRE: Span = Span::millis(400);

kernel::worded! {
    /// What happens by itself.
    pub enum Event: About {
        Pay { id: u8 } = About::wire(CLIENT, SERVER), "pay {id}";
        Ack { id: u8 } = About::wire(SERVER, CLIENT), "ack {id}";
        Send = About::timer(CLIENT), "send";
    }
}

kernel::worded! {
    /// What a user does.
    pub enum Action: Aim {
        Resend = Aim::at(CLIENT), "Resend a payment";
        Pay = Aim::at(CLIENT), "Pay";
    }
}

kernel::worded! {
    /// What the log says.
    pub enum Fact: Sense {
        Asked { id: u8 } = Sense::PLAIN, "you make payment {id}";
        Resent { id: u8 } = Sense::PLAIN, "the client resends payment {id}";
        Sent { id: u8 } = Sense::PLAIN, "the client sends payment {id}";
        Charged { id: u8 } = Sense::note(Tone::Ok, SERVER), "the server charges payment {id}";
        Ignored { id: u8 } = Sense::note(Tone::Wait, SERVER), "the server ignores duplicate {id}";
    }
}

#[derive(Clone, Debug, Default, PartialEq, Eq, Hash)]
pub struct State {
    /// The highest id that the client has an acknowledgement for.
    pub acknowledged: u8,
    /// The highest id that the server has seen.
    pub seen: u8,
    pub charges: u32,
    /// Only measured, so a search ignores it.
    sent: Aside<u32>,
}

pub const ONCE: &str = "No payment is charged twice";
pub const DONE: &str = "All payments are acknowledged";

impl Model for MyLab {
    type State = State;
    type Event = Event;
    type Action = Action;
    type Fact = Fact;

    const LAWS: &'static [Law<Self>] = &[
        Law::always(ONCE, |_, state: &State, _| {
            let holds = state.charges <= u32::from(state.seen);
            holds.then_some(()).ok_or("there are more charges than payments".into())
        }),
        Law::sometimes(DONE, |lab: &Self, state: &State, _| {
            (state.acknowledged == lab.payments).then_some(()).ok_or("not yet".into())
        }),
    ];
    const MEASURED_FIGURES: &'static [&'static str] = &["sent"];

    kernel::told_by_words!();

    fn search(&self) -> Search {
        Search::Untimed
    }

    fn start(&self) -> (State, Vec<(Span, Event)>) {
        (State::default(), if self.by_hand { Vec::new() } else { vec![(WIRE, Event::Send)] })
    }

    fn on_event(&self, state: &mut State, event: Event, cx: &mut Cx<'_, Self>) {
        match event {
            Event::Send => {
                let id = state.acknowledged + 1;
                // One copy on the wire at a time keeps a search finite.
                if cx.after_once(WIRE, Event::Pay { id }) {
                    state.sent.0 += 1;
                    cx.tell(Fact::Sent { id });
                }
                cx.after(self.timeout, Event::Send);
            }
            Event::Pay { id } => {
                if self.deduplicate && id <= state.seen {
                    cx.tell(Fact::Ignored { id });
                } else {
                    state.seen = state.seen.max(id);
                    state.charges += 1;
                    cx.tell(Fact::Charged { id });
                }
                cx.after_once(WIRE, Event::Ack { id });
            }
            Event::Ack { id } if id > state.acknowledged => {
                state.acknowledged = id;
                cx.cancel(&Event::Send);
                if id < self.payments && !self.by_hand {
                    cx.after(WIRE, Event::Send);
                }
            }
            Event::Ack { .. } => {}
        }
    }

    fn on_action(&self, state: &mut State, action: Action, cx: &mut Cx<'_, Self>) {
        match action {
            Action::Pay => {
                cx.tell(Fact::Asked { id: state.acknowledged + 1 });
                cx.cancel(&Event::Send);
                self.on_event(state, Event::Send, cx);
            }
            Action::Resend => {
                let id = state.acknowledged.max(1);
                state.sent.0 += 1;
                cx.tell(Fact::Resent { id });
                cx.after(Span::millis(300), Event::Pay { id });
            }
        }
    }

    /// What a search may do, besides losing and duplicating messages.
    fn actions(&self, _: &State, _: &mut Vec<Action>) {}

    /// What only a user may do.
    fn by_hand(&self, state: &State, out: &mut Vec<Action>) {
        out.extend((self.by_hand && state.acknowledged < self.payments).then_some(Action::Pay));
        out.extend((!self.by_hand || state.acknowledged > 0).then_some(Action::Resend));
    }

    fn figures(&self, state: &State) -> Vec<Figure> {
        let value = Some(state.sent.0.into());
        vec![Figure { key: "sent", label: "Requests sent", value, unit: "" }]
    }

    fn nodes(&self, _: &State) -> Vec<String> {
        vec!["Client".into(), "Server".into()]
    }

    fn outline(&self, state: &State) -> Vec<Row> {
        vec![
            Row::new("Client", "acknowledged", state.acknowledged.to_string()),
            Row::new("Server", "charges", state.charges.to_string()),
        ]
    }
}

//! The model: it hands each event and action to the rules of the chosen login.

use super::fact::{Fact, Logged};
use super::messages::{Action, Event, Node};
use super::params::Login;
use super::state::State;
use super::step::Step;
use super::{bearer, properties};
use kernel::{Class, Cx, Figure, Fold, Lane, Law, Metric, Model, Place, Said, Search, Sign, Span};

impl Model for Login {
    type State = State;
    type Event = Event;
    type Action = Action;
    type Fact = Logged;

    const LAWS: &'static [Law<Self>] = properties::LAWS;
    const MESSAGES: bool = false;
    const METRICS: &'static [Metric<Self>] = &[
        Metric {
            key: "life_left",
            label: "Lifetime left in a logged token",
            unit: "s",
            fold: Fold::Spans(|Logged { fact, .. }| {
                if let Fact::Expired { mean_left, .. } = fact { *mean_left } else { None }
            }),
        },
        Metric {
            key: "tokens",
            label: "Tokens issued",
            unit: "",
            fold: Fold::Count(|Logged { fact, .. }| {
                matches!(fact, Fact::Signed(_) | Fact::CodeChecked { outcome: Ok(_), .. }).into()
            }),
        },
    ];
    const MEASURED_FIGURES: &'static [&'static str] =
        &["served", "passwords", "attacks", "breaches"];

    fn search(&self) -> Search {
        Search::Untimed
    }

    fn start(&self) -> (State, Vec<(Span, Event)>) {
        (State::default(), vec![(Span::millis(500), Event::Start)])
    }

    fn on_event(&self, state: &mut State, event: Event, cx: &mut Cx<'_, Self>) {
        let mut step = Step { lab: self, state, cx };
        match event {
            Event::Start => {
                step.tell(Fact::Began);
                if self.is_code_flow() { step.begin_flow() } else { step.begin_requests() }
            }
            Event::Arrive { cause, message } if self.is_code_flow() => {
                step.receive_in_flow(cause, message)
            }
            Event::Arrive { message, .. } => step.receive_request(message),
            Event::LogOut => step.log_out(),
            Event::Click => step.click(),
            Event::Expire(audience) => step.expire(audience),
            Event::Outlast => step.outlast(),
        }
        step.postpone_log_out();
    }

    fn actions(&self, state: &State, out: &mut Vec<Action>) {
        if !self.is_code_flow() {
            bearer::moves(self, state, out);
        } else if !state.is_attacking {
            state.flow.moves(self, out);
        }
    }

    fn by_hand(&self, _: &State, out: &mut Vec<Action>) {
        out.push(Action::Ambush);
    }

    fn on_action(&self, state: &mut State, action: Action, cx: &mut Cx<'_, Self>) {
        let mut step = Step { lab: self, state, cx };
        match action {
            Action::Ambush => {
                step.state.is_lurking = true;
                step.tell(Fact::Lurks);
            }
            _ if self.is_code_flow() => step.move_in_flow(action),
            _ => step.move_against_requests(action),
        }
        step.postpone_log_out();
    }

    fn is_random_fault(&self, action: &Action) -> bool {
        *action != Action::Ambush
    }

    fn figures(&self, state: &State) -> Vec<Figure> {
        let counts = state.record.0.counts;
        let figure =
            |key, label, count: u32| Figure { key, label, value: Some(count.into()), unit: "" };
        vec![
            figure("served", "Pages for Alice", counts.served),
            figure("passwords", "Times the password was sent", counts.passwords),
            figure("attacks", "Moves of Mallory", counts.attacks),
            figure("breaches", "Successful attacks", counts.breaches),
        ]
    }

    fn nodes(&self, state: &State) -> Vec<String> {
        let mut names = Node::NAMES;
        if let Some(user) = &state.record.0.user {
            names[Node::Alice as usize] = user;
        }
        names.map(String::from).into()
    }

    fn class(&self, event: &Event) -> Class {
        event.about().class
    }

    fn lane(&self, event: &Event) -> Option<Lane> {
        event.about().lane
    }

    fn place(&self, event: &Event) -> Option<Place> {
        event.about().place
    }

    fn name_event(&self, event: &Event) -> String {
        event.words()
    }

    fn caption(&self, event: &Event) -> String {
        event.caption()
    }

    fn name_action(&self, action: &Action) -> String {
        action.words()
    }

    fn write_action(&self, action: &Action) -> String {
        action.text()
    }

    fn say(&self, logged: &Logged) -> Said {
        logged.fact.sense().said(logged.words())
    }

    fn sign(&self, logged: &Logged) -> Option<Sign> {
        logged.fact.sense().sign
    }
}

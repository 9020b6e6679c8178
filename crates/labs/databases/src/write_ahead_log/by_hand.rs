//! The database whose only client is the user, with transfers of any amount.

use super::action::Action;
use super::database::Database;
use super::fact::Fact;
use super::model::WriteAheadLog;
use super::page::{Transfer, name};
use super::params::Settings;
use super::state::{Event, Phase, State};
use kernel::{Cx, Span};
use lab_kit::play::Extension;

/// The greatest amount that a record has room for.
pub(super) const AMOUNT_MAX: i32 = 999;

/// A transfer that the user asks for. It gets its number when the database begins it.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub(super) struct Payment {
    pub from: u8,
    pub amount: i32,
}

/// The user's client.
#[derive(Clone, Debug, Default, PartialEq, Eq, Hash)]
pub(super) struct ByHand {
    /// The payments that wait until the database has done its other work, oldest first.
    waiting: Vec<Payment>,
    /// The latest payment, if nothing has happened since it was asked for.
    pub unsent: Option<Payment>,
}

impl Payment {
    /// The payment of an amount that was typed.
    pub fn of(from: u8, amount: &str) -> Option<Payment> {
        let amount = amount.parse().ok().filter(|it| (1..=AMOUNT_MAX).contains(it))?;
        Some(Payment { from, amount })
    }
}

/// Whether the accounts can still be trusted and reached.
pub(super) fn is_sound(state: &State) -> bool {
    !state.observer.has_stopped && !matches!(state.phase, Phase::Failed(_))
}

impl ByHand {
    fn send(&mut self, model: &WriteAheadLog, state: &mut State, cx: &mut Cx<'_, WriteAheadLog>) {
        while is_sound(state)
            && state.phase == Phase::Open
            && state.memory.jobs.is_empty()
            && !self.waiting.is_empty()
        {
            let Payment { from, amount } = self.waiting.remove(0);
            let transfer = Transfer { number: state.observer.begun + 1, from, amount };
            let mut database = Database { settings: &model.settings, state, cx };
            database.begin(transfer, false);
            database.go_on();
        }
    }
}

impl Extension for ByHand {
    type Lab = WriteAheadLog;
    type Action = Payment;

    fn build(params: &[i64]) -> Result<WriteAheadLog, String> {
        Ok(WriteAheadLog { settings: Settings { transfers: 0, ..Settings::try_read(params)? } })
    }

    fn start(_: &WriteAheadLog) -> (State, Vec<(Span, Event)>) {
        (State::default(), Vec::new())
    }

    /// The user overdraws an account with a large amount.
    fn keeps(action: &Action) -> bool {
        *action != Action::Overdraw
    }

    fn accepts(&self, _: &WriteAheadLog, _: &State, _: &Payment) -> bool {
        true
    }

    fn on_action(
        &mut self,
        model: &WriteAheadLog,
        state: &mut State,
        payment: Payment,
        cx: &mut Cx<'_, WriteAheadLog>,
    ) {
        self.unsent = Some(payment);
        self.waiting.extend(is_sound(state).then_some(payment));
        self.send(model, state, cx);
    }

    fn on_event(
        &mut self,
        model: &WriteAheadLog,
        state: &mut State,
        event: Event,
        cx: &mut Cx<'_, WriteAheadLog>,
    ) {
        kernel::Model::on_event(model, state, event, cx);
        self.send(model, state, cx);
    }

    fn observe(&mut self, _: &WriteAheadLog, _: &State, _: &Fact) {
        self.unsent = None;
    }

    fn name(payment: &Payment) -> String {
        format!("{} pays {}", name(payment.from), payment.amount)
    }

    fn write(payment: &Payment) -> String {
        format!("{}-pays:{}", ["ann", "bob"][usize::from(payment.from)], payment.amount)
    }

    fn read(text: &str) -> Option<Payment> {
        match text.split_once(':')? {
            ("ann-pays", amount) => Payment::of(0, amount),
            ("bob-pays", amount) => Payment::of(1, amount),
            _ => None,
        }
    }

    #[cfg(feature = "view")]
    fn stage(
        &self,
        frame: &kernel::Frame<'_, WriteAheadLog>,
        scene: &lab_kit::view::Scene,
    ) -> yew::Html {
        <WriteAheadLog as lab_kit::view::View>::stage(frame, scene)
    }
}

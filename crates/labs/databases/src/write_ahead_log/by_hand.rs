//! The database whose only client is the user, with transfers of any amount.

use super::database::Database;
use super::model::WriteAheadLog;
use super::page::{Transfer, name};
use super::state::{Phase, State};
use kernel::{Cx, nested};

/// The greatest amount that a record has room for.
pub(super) const AMOUNT_MAX: i32 = 999;

/// A transfer that the user asks for. It gets its number when the database begins it.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub struct Payment {
    pub from: u8,
    pub amount: i32,
}

/// The user's client.
#[derive(Clone, Debug, Default, PartialEq, Eq, Hash)]
pub struct Client {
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

    /// Its text in a link.
    pub fn text(self) -> String {
        format!("{}-pays:{}", ["ann", "bob"][usize::from(self.from)], self.amount)
    }

    /// Reads that text.
    pub fn read(text: &str) -> Option<Payment> {
        match text.split_once(':')? {
            ("ann-pays", amount) => Payment::of(0, amount),
            ("bob-pays", amount) => Payment::of(1, amount),
            _ => None,
        }
    }

    /// What its button says.
    pub fn label(self) -> String {
        format!("{} pays {}", name(self.from), self.amount)
    }
}

/// Whether the accounts can still be trusted and reached.
pub(super) fn is_sound(state: &State) -> bool {
    !state.observer.has_stopped && !matches!(state.phase, Phase::Failed(_))
}

impl Client {
    /// Takes a payment, unless the accounts are damaged.
    pub fn pay(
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

    /// Sends the waiting payments, as far as the database is free.
    pub fn send(
        &mut self,
        model: &WriteAheadLog,
        state: &mut State,
        cx: &mut Cx<'_, WriteAheadLog>,
    ) {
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

/// Ends a step with the client's part in it, in a run by hand.
pub(super) fn end_step(
    state: &mut State,
    cx: &mut Cx<'_, WriteAheadLog>,
    part: impl FnOnce(&mut Client, &mut State, &mut Cx<'_, WriteAheadLog>),
) {
    let mut by_hand = std::mem::take(&mut state.by_hand);
    if let Some(client) = by_hand.get_mut() {
        part(client, state, cx);
        client.unsent.take_if(|_| !nested::told(cx).is_empty());
    }
    state.by_hand = by_hand;
}

//! The laws: what must hold in each shop, and what a run may show.

use super::model::{CommitRace, Fact, PerShop, State, Yours};
use super::racer::is_whole;
use super::score::Score;
use crate::cluster::{self, Fact::Restarted, OpenPeriod, Period};
use crate::saga;
use crate::shop::{COORDINATOR, Number};
use kernel::{Holds, Law};

pub(super) const TWO_IS_WHOLE: &str = "Two-phase commit: no order ends half done";
pub(super) const THREE_IS_WHOLE: &str = "Three-phase commit: no order ends half done";
pub(super) const SAGA_IS_WHOLE: &str = "Saga: no order ends half done";
pub(super) const SAGA_UNDOES: &str = "Saga: a dish or rider is gone, then back";
pub(super) const YOURS_GOES_ON: &str = "Your shop: no order hangs until a restart";
pub(super) const YOURS_IS_WHOLE: &str = "Your shop: no order ends half done";

pub(super) const LAWS: &[Law<CommitRace>] = &[
    Law::always(TWO_IS_WHOLE, |model: &CommitRace, state: &State, _| {
        is_whole(&model.two, &state.two.state)
    }),
    Law::always(THREE_IS_WHOLE, |model: &CommitRace, state: &State, _| {
        is_whole(&model.three, &state.three.state)
    }),
    Law::always(SAGA_IS_WHOLE, |model: &CommitRace, state: &State, _| {
        is_whole(&model.saga, &state.saga.state)
    }),
    Law::sometimes("One protocol commits an order, another aborts it", |_, state: &State, _| {
        differ(state)
    }),
    Law::sometimes("Two-phase commit: a participant is in doubt", |_, state: &State, _| {
        seen(in_doubt(&state.two.state.lasting.0).is_some())
    }),
    Law::sometimes(SAGA_UNDOES, |_, state: &State, _| seen(state.saga.score.0.anomalies > 0)),
    Law::always_told(YOURS_GOES_ON, goes_on),
    Law::always(YOURS_IS_WHOLE, |model: &CommitRace, state: &State, _| match model.yours {
        Yours::None => Ok(()),
        Yours::Two => is_whole(&model.two, &state.two.state),
        Yours::Three => is_whole(&model.three, &state.three.state),
        Yours::Saga => is_whole(&model.saga, &state.saga.state),
    }),
    Law::sometimes("Three-phase commit: a participant is in doubt", |_, state: &State, _| {
        seen(in_doubt(&state.three.state.lasting.0).is_some())
    }),
    Law::sometimes(
        "Saga: an order is half done for now",
        |model: &CommitRace, state: &State, _| seen(half_done(model, state).is_some()),
    ),
];

/// When the coordinator of the user's shop restarts, the services have ended their orders without it.
fn goes_on(model: &CommitRace, state: &State, facts: &[Fact]) -> Holds {
    let is_restart = |fact: &Fact| {
        matches!(
            (model.yours, fact),
            (Yours::Two, PerShop::Two(Restarted(COORDINATOR)))
                | (Yours::Three, PerShop::Three(Restarted(COORDINATOR)))
                | (Yours::Saga, PerShop::Saga(Restarted(COORDINATOR)))
        )
    };
    match facts.iter().any(is_restart).then(|| unsettled(model, state)).flatten() {
        Some(number) => Err(format!("order {number} hung until the coordinator restarted").into()),
        None => Ok(()),
    }
}

/// An order that is in doubt or half done in the user's shop.
fn unsettled(model: &CommitRace, state: &State) -> Option<Number> {
    match model.yours {
        Yours::None => None,
        Yours::Two => in_doubt(&state.two.state.lasting.0),
        Yours::Three => in_doubt(&state.three.state.lasting.0),
        Yours::Saga => half_done(model, state),
    }
}

fn in_doubt(periods: &[OpenPeriod]) -> Option<Number> {
    periods.iter().find(|it| it.stretch == Period::InDoubt).map(|it| it.number)
}

fn half_done(model: &CommitRace, state: &State) -> Option<Number> {
    let mut numbers = state.saga.score.0.orders.iter().map(|(number, _)| *number);
    numbers.find(|number| saga::is_half_done(&model.saga, &state.saga.state, *number))
}

/// A warning, if an order of the user's shop is in doubt or half done while the coordinator is down.
pub(super) fn hanging(model: &CommitRace, state: &State) -> Option<String> {
    let is_down = state.two.state.server(COORDINATOR).power == cluster::Power::Down;
    let number = unsettled(model, state).filter(|_| is_down)?;
    Some(format!("Order {number} hangs while the coordinator is down"))
}

fn seen(is_seen: bool) -> Holds {
    if is_seen { Ok(()) } else { Err("not seen yet".into()) }
}

/// An order that one protocol commits and another aborts.
fn differ(state: &State) -> Holds {
    let others: [&Score; 2] = [&state.three.score.0, &state.saga.score.0];
    let ends = |(number, outcome)| {
        let other = |score: &Score| {
            let line = score.orders.iter().find(|line| line.0 == number);
            line.and_then(|line| line.1)
        };
        let differs = |score: &&Score| other(score).is_some_and(|other| Some(other) != outcome);
        outcome.is_some() && others.iter().any(differs)
    };
    seen(state.two.score.0.orders.iter().any(|line| ends(*line)))
}

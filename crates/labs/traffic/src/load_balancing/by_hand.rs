//! The rules of a run by hand, which *Play* opens on: no load, and a series of requests at one press.

use super::messages::{Event, Fact};
use super::model::FEW;
use super::params::LoadBalancing;
use super::rules::State;
use kernel::{Cx, Span};
use std::ops::RangeInclusive;

/// The number of requests in a series.
pub(super) const SERIES: u32 = 12;
/// The time between two of them.
const GAP: Span = Span::millis(500);

/// The numbers of the first and the last request of the latest series.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, Hash)]
pub struct Series {
    first: u32,
    last: u32,
}

impl State {
    /// The numbers of the requests of the latest press, with those that are still to come.
    pub(super) fn latest(&self) -> RangeInclusive<u32> {
        let Series { first, last } = self.series.get().copied().unwrap_or_default();
        if self.asked > last { self.asked..=self.asked } else { first.max(1)..=last }
    }
}

/// The number and the server of the request whose attempt a fact ends.
pub(super) fn ended(fact: &Fact) -> Option<(u32, u8)> {
    match *fact {
        Fact::Answered { id, server, .. } | Fact::Failed { id, server, .. } => {
            Some((id.number, server))
        }
        _ => None,
    }
}

impl LoadBalancing {
    /// The same system with no client but the user.
    pub(super) fn without_load(self) -> Result<LoadBalancing, String> {
        if self.servers > FEW {
            return Err(format!(
                "Single requests are shown with at most {FEW} servers. Choose another preset for more."
            ));
        }
        Ok(LoadBalancing { load: 0, refresh: Span::ZERO, ..self })
    }

    /// A new series takes the place of one that is under way.
    pub(super) fn begin_series(&self, state: &mut State, cx: &mut Cx<'_, Self>) {
        let Some(series) = state.series.get_mut() else { return };
        *series = Series { first: state.asked + 1, last: state.asked + SERIES };
        cx.cancel_where(|event| *event == Event::Next);
        self.continue_series(state, cx);
    }

    pub(super) fn continue_series(&self, state: &mut State, cx: &mut Cx<'_, Self>) {
        self.ask(state, false, cx);
        if state.series.get().is_some_and(|series| state.asked < series.last) {
            cx.after(GAP, Event::Next);
        }
    }
}

//! The model that *Play* opens on: the lab's own without a load, and with a series of requests at one press.

use super::messages::{Event, Fact};
use super::model::FEW;
use super::params::LoadBalancing;
use super::rules::State;
use kernel::{Cx, Span};
use lab_kit::Lab;
use lab_kit::play::Extension;
use std::ops::RangeInclusive;

/// The number of requests in a series.
pub(super) const SERIES: u32 = 12;
/// The time between two of them.
const GAP: Span = Span::millis(500);

#[derive(Clone, Debug, Default, PartialEq, Eq, Hash)]
pub(super) struct ByHand {
    /// The numbers of the first and the last request of the latest series.
    series: (u32, u32),
}

/// The one added action.
#[derive(Clone, Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub(super) struct SendSeries;

impl ByHand {
    /// The numbers of the requests of the latest press, with those that are still to come.
    pub(super) fn latest(&self, state: &State) -> RangeInclusive<u32> {
        let (first, last) = self.series;
        if state.asked > last { state.asked..=state.asked } else { first.max(1)..=last }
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

impl Extension for ByHand {
    type Lab = LoadBalancing;
    type Action = SendSeries;

    fn build(params: &[i64]) -> Result<LoadBalancing, String> {
        let model = LoadBalancing { load: 0, refresh: Span::ZERO, ..Lab::build(params, None)? };
        if model.servers > FEW {
            return Err(format!(
                "Single requests are shown with at most {FEW} servers. Choose another preset for more."
            ));
        }
        Ok(model)
    }

    fn actions(&self, _: &LoadBalancing, _: &State, out: &mut Vec<SendSeries>) {
        out.push(SendSeries);
    }

    fn accepts(&self, _: &LoadBalancing, _: &State, _: &SendSeries) -> bool {
        true
    }

    fn on_action(
        &mut self,
        model: &LoadBalancing,
        state: &mut State,
        _: SendSeries,
        cx: &mut Cx<'_, LoadBalancing>,
    ) {
        cx.cancel_where(|event| *event == Event::Next);
        self.series = (state.asked + 1, state.asked + SERIES);
        self.on_event(model, state, Event::Next, cx);
    }

    fn on_event(
        &mut self,
        model: &LoadBalancing,
        state: &mut State,
        event: Event,
        cx: &mut Cx<'_, LoadBalancing>,
    ) {
        if event != Event::Next {
            return kernel::Model::on_event(model, state, event, cx);
        }
        model.ask(state, false, cx);
        if state.asked < self.series.1 {
            cx.after(GAP, Event::Next);
        }
    }

    fn name(_: &SendSeries) -> String {
        format!("Send {SERIES} GETs")
    }

    fn write(_: &SendSeries) -> String {
        "series".to_owned()
    }

    fn read(text: &str) -> Option<SendSeries> {
        (text == "series").then_some(SendSeries)
    }

    #[cfg(feature = "view")]
    fn stage(
        &self,
        frame: &kernel::Frame<'_, LoadBalancing>,
        scene: &lab_kit::view::Scene,
    ) -> yew::Html {
        super::view::by_hand(frame, scene, self.latest(frame.state))
    }
}

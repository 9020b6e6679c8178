//! The picture of the lab: what s1 really does, and what the others believe. A few servers are rows, each with
//! its silence as a bar. Many are dots around s1, above their beliefs over time.

mod crowd;
mod history;
mod rows;
mod silence;
mod spread;

use super::FailureDetector;
use super::card::truth;
use super::messages::Status;
use super::rules::State;
use kernel::{Frame, NodeStatus};
use lab_kit::view::{Scene, View};
use widgets::circle::Place;
use widgets::diagram::{Canvas, Colour, Fill, Icon, icon, label};
use widgets::{tag, tag::Tag};
use yew::Html;

impl View for FailureDetector {
    const STYLE: &'static str = include_str!("../style.css");
    const COLOURS: &'static [(&'static str, Colour)] = &[
        ("s1", WATCHED),
        ("alive", Colour::Ok),
        ("suspects", Colour::Wait),
        ("suspicion", Colour::Wait),
        ("dead", Colour::Lost),
    ];

    fn stage(frame: &Frame<'_, Self>, scene: &Scene) -> Html {
        let canvas = Canvas::of(scene.width);
        if frame.model.is_few() {
            rows::rows(frame, canvas, &scene.callbacks)
        } else {
            crowd::crowd(frame, canvas, &scene.callbacks)
        }
    }
}

/// The colour of s1.
const WATCHED: Colour = Colour::Owner(0);

/// The colour of a belief.
fn colour(status: Status) -> Colour {
    [Colour::Ok, Colour::Wait, Colour::Lost][status as usize]
}

/// Server s1 as it really is.
fn watched(state: &State, at: Place, side: f64) -> Tag {
    let colour = if state.truth == NodeStatus::Down { Colour::Lost } else { WATCHED };
    tag!(g, class: "watched")
        .child(
            icon(Icon::Server, at, side).colour(WATCHED).fill(Fill::Solid).node_status(state.truth),
        )
        .child(label(at.moved(0.0, side / 2.0 + 11.0), truth(state)).bold().halo().colour(colour))
}

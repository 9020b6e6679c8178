//! The picture: the query on top, the texts at the left, and beside them the index, the walk or the scores.

mod bar;
mod curve;
mod lists;
mod scores;
mod sight;
mod table;
mod texts;
mod tools;

use super::model::{Focus, FullTextSearch};
use kernel::Frame;
use lab_kit::view::{Scene, View};
use lab_kit::web::real::Real;
use lab_kit::{Chunk, Lab};
use sight::{COLOURS, Sight, Topic};
use widgets::diagram::Colour;
use widgets::tag;
use yew::Html;

impl View for FullTextSearch {
    const STYLE: &'static str = include_str!("style.css");
    const COLOURS: &'static [(&'static str, Colour)] =
        &[("Thai", COLOURS[0]), ("soup", COLOURS[1])];

    fn stage(frame: &Frame<'_, Self>, scene: &Scene) -> Html {
        Self::topic(frame, scene, "")
    }

    fn topic(frame: &Frame<'_, Self>, scene: &Scene, topic: &str) -> Html {
        let has_query = !frame.model.settings.by_hand || frame.state.script.has_asked;
        let sight =
            Sight::new(frame, scene, if has_query { Topic::read(topic) } else { Topic::Index });
        let cards = texts::cards(&sight);
        let panel = match (sight.state.focus, sight.look()) {
            _ if sight.topic == Topic::Scores => scores::draw(&sight).key("scores"),
            (Focus::Index, _) => table::draw(&sight, &cards).key("index"),
            (_, Some(look)) => lists::walked(&sight, look).key("walk"),
            _ => scores::draw(&sight).key("scores"),
        };
        let parts = tag!(g, class: "search")
            .child(bar::draw(&sight).key("query"))
            .child(texts::draw(&sight, &cards).key("texts"))
            .child(panel);
        sight.canvas.svg(frame.model.summary(frame.state)).child(parts).into()
    }

    fn below(_: &Frame<'_, Self>, _: &Scene) -> Option<Html> {
        Some(tools::draw())
    }

    fn real() -> Option<&'static Chunk<Real>> {
        Some(&super::real::REAL)
    }
}

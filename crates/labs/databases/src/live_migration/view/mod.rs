//! The picture: the steps, below them clients and proxy, the two tables with the copier, and the stream.

mod between;
mod caption;
mod lane;
mod layout;
mod progress;
mod routes;
mod services;
mod sheet;
mod tables;

use super::params::{LiveMigration, Plan};
use super::state::State;
use kernel::Frame;
use lab_kit::Lab;
use lab_kit::view::{Scene, View};
use layout::Layout;
use sheet::{COPIER, SIDES, Sheet};
use widgets::diagram::{Canvas, Colour};
use widgets::tag;
use yew::Html;

impl View for LiveMigration {
    const STYLE: &'static str = include_str!("../style.css");
    const COLOURS: &'static [(&'static str, Colour)] = &[
        ("old database", SIDES[0]),
        ("write store", SIDES[0]),
        ("new database", SIDES[1]),
        ("read store", SIDES[1]),
        ("copier", COPIER),
    ];

    fn stage(frame: &Frame<'_, Self>, scene: &Scene) -> Html {
        draw(frame, scene, None)
    }

    fn topic(frame: &Frame<'_, Self>, scene: &Scene, topic: &str) -> Html {
        draw(frame, scene, Some(topic))
    }
}

fn draw(frame: &Frame<'_, LiveMigration>, scene: &Scene, topic: Option<&str>) -> Html {
    let (lab, canvas) = (frame.model, Canvas::of(scene.width));
    let parts = match frame.state {
        State::Services(state) => services::draw(lab, state, canvas),
        State::Migration(state) => {
            let layout = Layout::new(canvas, lab.rows, lab.plan == Plan::Cqrs);
            let sheet = Sheet { lab, state, frame, scene, layout, topic };
            tag!(g, class: "migration")
                .child(progress::draw(&sheet))
                .maybe((topic != Some("copy")).then(|| lane::draw(&sheet)))
                .child(tables::draw(&sheet))
                .child(routes::draw(&sheet))
                .child(between::draw(&sheet))
                .child(caption::draw(&sheet))
        }
    };
    canvas.svg(lab.summary(frame.state)).child(parts).into()
}

//! The picture: the whiteboard diagram of a design.

mod carry;
mod chart;
mod codes;
mod heading;
mod layout;
mod links;
mod machines;
mod menu;
mod path;
mod places;
mod reading;
mod stage;
mod story;
mod weak_points;
mod wires;

use super::components::Component;
use super::params::Architecture;
use super::problems::{CODES, WHOLE_RUN};
use kernel::Frame;
use lab_kit::view::{Scene, View};
use lab_kit::web::real::Real;
use lab_kit::{Chunk, Lab, chunk};
use layout::Layout;
use reading::Reading;
use story::Change;
use widgets::diagram::{Canvas, Colour};
use widgets::tag;
use yew::Html;

impl View for Architecture {
    const STYLE: &'static str = include_str!("../style.css");
    const COLOURS: &'static [(&'static str, Colour)] = &[
        ("CDN", places::colour(Component::Cdn)),
        ("servers", places::colour(Component::Server)),
        ("server", places::colour(Component::Server)),
        ("cache", places::colour(Component::Cache)),
        ("database", places::colour(Component::Database)),
        ("replicas", places::colour(Component::Database)),
        ("replica", places::colour(Component::Database)),
        ("shards", places::colour(Component::Database)),
        ("workers", places::colour(Component::Worker)),
        ("overloaded", Colour::Lost),
    ];

    fn stage(frame: &Frame<'_, Self>, scene: &Scene) -> Html {
        Self::topic(frame, scene, "")
    }

    fn topic(frame: &Frame<'_, Self>, scene: &Scene, topic: &str) -> Html {
        let (reading, layout) = (Reading::of(frame), Layout::new(Canvas::of(scene.width)));
        if topic == CODES {
            return codes::draw(frame.model, layout.canvas).into();
        }
        let change = Change::of(topic);
        let drawing = tag!(g)
            .maybe(change.is_none().then(|| heading::draw(&reading, &layout, topic == WHOLE_RUN)))
            .child(wires::draw(&reading, &layout))
            .maybe(reading.trip.as_ref().map(|trip| path::draw(&reading, &layout, trip)))
            .child(places::draw(&reading, &layout, change.is_some()))
            .child(chart::draw(&reading, &layout));
        let Some(change) = change else { return stage::draw(frame, scene, drawing) };
        let picture = layout.canvas.svg(frame.model.summary(frame.state));
        let picture = picture.child(drawing).child(story::draw(&reading, &layout, change));
        tag!(div, class: "scene arch").child(picture).into()
    }

    fn below(frame: &Frame<'_, Self>, _: &Scene) -> Option<Html> {
        let design = frame.model.clone();
        Some(lab_kit::apart!(page_tools_architecture, design, |design: Architecture| tools(
            &design
        )))
    }

    fn real() -> Option<&'static Chunk<Real>> {
        static REAL: Chunk<Real> = chunk!(real_architecture: Real = super::real::REAL);
        Some(&REAL)
    }
}

/// What stands below the picture. Its code is loaded after the picture's.
fn tools(design: &Architecture) -> Html {
    [weak_points::draw(design), carry::draw(design)].into_iter().collect()
}

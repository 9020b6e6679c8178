//! The picture: the cache above the database, a reader to their left, a writer to their right, and numbered arrows.

mod arrows;
mod lamport;
mod layout;
mod ring;
mod stores;
mod verdict;

use super::params::{CacheStrategies, Mistake, Settings, Workload};
use super::real::REAL;
use crate::caching::Protection;
use kernel::Frame;
use lab_kit::view::{Scene, View};
use lab_kit::web::real::Real;
use lab_kit::{Chunk, Lab};
use layout::{Layout, READER, WRITER};
use widgets::circle::Place;
use widgets::diagram::{Canvas, Colour, Size, label};
use widgets::tag;
use widgets::tag::Tag;
use yew::Html;

impl View for CacheStrategies {
    const STYLE: &'static str = include_str!("../style.css");
    const COLOURS: &'static [(&'static str, Colour)] = &[("reader", READER), ("writer", WRITER)];

    fn stage(frame: &Frame<'_, Self>, scene: &Scene) -> Html {
        let (canvas, settings) = (Canvas::of(scene.width), &frame.model.settings);
        let parts = match &frame.state.lamport {
            Some(memory) => lamport::draw(frame, memory, canvas),
            None if settings.caches > 1 => ring::draw(frame, canvas).child(title(settings, canvas)),
            None => {
                let layout = Layout::new(canvas);
                let (reader, writer) = match settings.workload {
                    Workload::Traffic => ("Readers", "Writers"),
                    _ => ("Reader", "Writer"),
                };
                tag!(g, class: "caching")
                    .child(title(settings, canvas))
                    .child(stores::cache(frame, &layout))
                    .child(stores::database(frame, &layout))
                    .child(layout.clients(reader, arrows::has_writer(frame).then_some(writer)))
                    .child(stores::lease(frame, &layout))
                    .child(stores::results(frame, &layout))
                    .child(arrows::draw(frame, &layout, scene))
                    .child(verdict::middle(frame, &layout))
                    .child(verdict::sentence(frame, canvas))
            }
        };
        canvas.svg(frame.model.summary(frame.state)).child(parts).into()
    }

    fn real() -> Option<&'static Chunk<Real>> {
        Some(&REAL)
    }
}

/// The design that is shown.
fn title(settings: &Settings, canvas: Canvas) -> Tag {
    let parts = [
        Some(settings.strategy.name().to_owned()),
        (settings.protection != Protection::None).then(|| settings.protection.name().to_owned()),
        (settings.ttl > 0).then(|| format!("TTL {} s", settings.ttl)),
        (settings.mistake != Mistake::None).then(|| settings.mistake.name().to_owned()),
    ];
    let text = parts.into_iter().flatten().collect::<Vec<_>>().join(" · ");
    let title = label(Place::new(canvas.width / 2.0, canvas.pick(16.0, 12.0)), text).bold();
    tag!(g).child(title.size(canvas.pick(Size::Large, Size::Normal)).within(canvas.width - 8.0, 1))
}

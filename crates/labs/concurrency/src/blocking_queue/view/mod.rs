//! The picture: producers, the queue under its lock, consumers, and the rooms in which threads sleep.
//! Threads and items glide between these places.

mod buffer;
mod code;
mod events;
mod items;
mod layout;
pub(super) mod observed;
mod plots;
mod threads;
mod words;

use kernel::Frame;
use widgets::diagram::{Canvas, Colour};
use widgets::tag;
use yew::{Html, html};

use self::layout::Layout;
use self::plots::Plots;
use super::BlockingQueue;
use super::real::REAL;
use super::setup::WhenFull;
use lab_kit::view::{Scene, View};
use lab_kit::web::real::Real;
use lab_kit::{Chunk, Lab};

/// The colour of producers, and of the items that they make.
const PRODUCER: Colour = Colour::Owner(2);
const CONSUMER: Colour = Colour::Owner(1);

impl View for BlockingQueue {
    const STYLE: &'static str = include_str!("../style.css");
    const COLOURS: &'static [(&'static str, Colour)] = &[
        ("producer", PRODUCER),
        ("producers", PRODUCER),
        ("P1", PRODUCER),
        ("P2", PRODUCER),
        ("consumer", CONSUMER),
        ("consumers", CONSUMER),
        ("C1", CONSUMER),
        ("C2", CONSUMER),
        ("lock", Colour::Lock),
        ("signal", Colour::Wait),
    ];

    fn real() -> Option<&'static Chunk<Real>> {
        Some(&REAL)
    }

    fn stage(frame: &Frame<'_, Self>, scene: &Scene) -> Html {
        let canvas = Canvas::of(scene.width);
        let wakings = events::wakings(frame);
        let layout = Layout::of(frame, canvas, &wakings);
        let stages = (0..frame.model.stages).map(|stage| buffer::stage(frame, &layout, stage));
        let picture = tag!(g, class: "blocking-queue")
            .child(tag!(g).children(stages))
            .child(events::signals(frame, &layout, &wakings))
            .child(threads::threads(frame, &layout, &wakings, &scene.callbacks.user_action))
            .child(items::items(frame, &layout))
            .maybe(events::headline(frame, &layout));
        canvas.svg(frame.model.summary(frame.state)).child(picture).into()
    }

    fn below(frame: &Frame<'_, Self>, scene: &Scene) -> Option<Html> {
        let model = frame.model;
        let record = frame.state.record.0.clone();
        let is_bounded = model.when_full != WhenFull::Unbounded;
        let room = is_bounded.then(|| u32::from(model.capacity) * u32::from(model.stages));
        let below = tag!(div, class: "queue-below")
            .child(code::listings(model, frame.state, scene.width))
            .child(html!(<Plots {record} {room} width={scene.width} />));
        Some(below.into())
    }
}

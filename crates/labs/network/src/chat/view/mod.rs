//! The picture of the chat: a window for each person, the servers below them, and the room's log.
//!
//! [`conversation`] reads what a window shows. [`windows`], [`servers`] and [`log`] draw the three
//! tiers, and the shared stage adds [`wires`], messages and menus.

mod conversation;
mod layout;
mod log;
pub(super) mod observed;
mod race;
mod servers;
#[cfg(test)]
mod tests;
mod windows;
mod wires;

use super::Chat;
use super::real::REAL;
use super::state::PersonId;
use super::story::RACE;
use super::words::text;
use kernel::Frame;
use lab_kit::view::stage::{draw, signs};
use lab_kit::view::{Scene, View};
use lab_kit::web::real::Real;
use lab_kit::{Chunk, Lab};
use layout::Layout;
use widgets::diagram::{Canvas, Colour, Rect};
use widgets::legend::Sign;
use widgets::tag;
use yew::Html;

impl View for Chat {
    const STYLE: &'static str = include_str!("../style.css");
    const SIGNS: &'static [Sign] = &[
        Sign::usual(signs::CLASS, 30, || signs::message("A1"), "Ada’s first message"),
        Sign::rare(signs::CLASS, 16, signs::TIMER.draw, "reconnects when the clock is full"),
    ];
    const COLOURS: &'static [(&'static str, Colour)] = &[
        ("Ada", colour(0)),
        ("A1", colour(0)),
        ("A2", colour(0)),
        ("Bob", colour(1)),
        ("B1", colour(1)),
        ("Cleo", colour(2)),
        ("Dan", colour(3)),
    ];

    fn real() -> Option<&'static Chunk<Real>> {
        Some(&REAL)
    }

    fn stage(frame: &Frame<'_, Chat>, scene: &Scene) -> Html {
        Self::topic(frame, scene, "")
    }

    fn topic(frame: &Frame<'_, Chat>, scene: &Scene, topic: &str) -> Html {
        let Frame { model, state, .. } = *frame;
        let mut layout = Layout::of(model, Canvas::of(scene.width));
        if topic == RACE {
            layout.clear_wires();
        }
        let mut shown = wires::shown(frame, &layout);
        let mut racing = Vec::new();
        for scheduled in frame.event_queue.iter().filter(|_| topic == RACE) {
            if let Some(message) = race::message(frame, &layout, scheduled) {
                shown.messages.retain(|other| other.number != scheduled.number());
                racing.push(message);
            }
        }
        let picture = tag!(g, class: "chat")
            .children(state.everybody().map(|who| windows::draw(frame, &layout, who)))
            .children(state.everybody().map(|who| wires::trouble(frame, &layout, who)))
            .children(state.server_numbers().map(|number| servers::draw(frame, &layout, number)))
            .child(log::draw(frame, &layout))
            .child(tag!(g).children(racing));
        let mut places = layout.places();
        // Messages keep clear of what is written beside the servers.
        places.sheets.push(Rect { x: 0.0, width: layout.canvas.width, ..layout.servers[0] });
        draw::over(picture, shown, places, model.summary(state), &scene.callbacks)
    }
}

/// The colour of a person and of their messages.
const fn colour(who: PersonId) -> Colour {
    Colour::Owner(who as usize)
}

//! The picture of the lab: a map with visitors, caches and the origin, and below it how long answers take.
//!
//! [`read`] and [`trace`] turn a run into plain data ([`shown`]); everything else is drawn from that. A run with a
//! few requests by hand is shown close up, with each copy as a tile. A run with many shows all regions.

mod copies;
mod land;
mod layout;
mod map;
mod menu;
pub(super) mod observed;
mod parties;
mod read;
pub(super) mod shown;
mod signs;
mod stage;
#[cfg(test)]
mod tests;
mod totals;
mod trace;
mod waits;

use super::Cdn;
use super::real::REAL;
use kernel::Frame;
use lab_kit::Chunk;
use lab_kit::view::{Scene, View};
use lab_kit::web::real::Real;
use widgets::diagram::Colour;
use widgets::legend::Sign;
use yew::Html;

impl View for Cdn {
    const STYLE: &'static str = include_str!("../style.css");
    const SIGNS: &'static [Sign] = signs::SIGNS;
    const COLOURS: &'static [(&'static str, Colour)] = &[
        ("Ada", signs::person(0)),
        ("Mei", signs::person(2)),
        ("Raj", signs::person(3)),
        ("hit", Colour::Ok),
        ("hits", Colour::Ok),
        ("miss", Colour::Wait),
        ("misses", Colour::Wait),
    ];

    fn real() -> Option<&'static Chunk<Real>> {
        Some(&REAL)
    }

    fn stage(frame: &Frame<'_, Cdn>, scene: &Scene) -> Html {
        stage::draw(read::shown(frame), scene)
    }

    fn below(frame: &Frame<'_, Cdn>, _: &Scene) -> Option<Html> {
        Some(totals::totals(frame).into())
    }
}

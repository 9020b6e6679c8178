//! The picture: a sequence diagram of Alice's browser, the two sites and Mallory.
//!
//! `rows` reads the history as arrows and notes, whose parts are the `piece`s. `sequence` draws them.

mod piece;
mod rows;
mod sequence;
#[cfg(test)]
mod tests;

use super::Login;
use super::guide::{CODE_ALONE, PKCE_ALONE};
use super::message::{Node, Person};
use super::real::REAL;
use kernel::Frame;
use lab_kit::view::{Scene, View};
use lab_kit::web::real::Real;
use lab_kit::{Chunk, Lab};
use piece::colour;
use widgets::diagram::{Canvas, Colour};
use yew::Html;

impl View for Login {
    const STYLE: &'static str = include_str!("../style.css");
    const COLOURS: &'static [(&'static str, Colour)] =
        &[("Alice", colour(Person::Alice)), ("Mallory", colour(Person::Mallory))];
    const POSTER: usize = 7;

    fn real() -> Option<&'static Chunk<Real>> {
        Some(&REAL)
    }

    fn stage(frame: &Frame<'_, Self>, scene: &Scene) -> Html {
        Self::topic(frame, scene, "")
    }

    fn topic(frame: &Frame<'_, Self>, scene: &Scene, topic: &str) -> Html {
        let (lab, canvas) = (frame.model, Canvas::of(scene.width));
        let rows = rows::of(frame, lab.state && ![CODE_ALONE, PKCE_ALONE].contains(&topic));
        let parties: &[Node] = match topic {
            _ if !lab.is_code_flow() && !lab.has_tokens() => {
                &[Node::Alice, Node::Photos, Node::Mallory]
            }
            CODE_ALONE => &[Node::Alice, Node::Photos, Node::Accounts],
            _ => &[Node::Alice, Node::Photos, Node::Accounts, Node::Mallory],
        };
        let diagram = sequence::draw(frame, canvas, parties, &rows);
        canvas.svg(lab.summary(frame.state)).child(diagram).into()
    }
}

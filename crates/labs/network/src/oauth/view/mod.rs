//! The picture: a sequence diagram of Alice's browser, the two sites and Mallory.
//!
//! `rows` reads the history as arrows and notes, whose parts are the `piece`s. `sequence` draws them.

mod piece;
mod rows;
mod sequence;
#[cfg(test)]
mod tests;

use super::Login;
use super::messages::{Node, Person};
use super::real::REAL;
use super::story::{CODE_ALONE, THEFT_ALONE};
use kernel::Frame;
use lab_kit::view::{Scene, View};
use lab_kit::web::real::Real;
use lab_kit::{Chunk, Lab};
use piece::colour;
use widgets::circle::Place;
use widgets::diagram::{Canvas, Colour};
use widgets::tag::Tag;
use yew::Html;

impl View for Login {
    const STYLE: &'static str = include_str!("../style.css");
    const COLOURS: &'static [(&'static str, Colour)] =
        &[("Alice", colour(Person::Alice)), ("Mallory", colour(Person::Mallory))];

    fn real() -> Option<&'static Chunk<Real>> {
        Some(&REAL)
    }

    fn stage(frame: &Frame<'_, Self>, scene: &Scene) -> Html {
        Self::topic(frame, scene, "")
    }

    fn topic(frame: &Frame<'_, Self>, scene: &Scene, topic: &str) -> Html {
        let (lab, canvas) = (frame.model, Canvas::of(scene.width));
        let rows = rows::of(frame, lab.state && ![CODE_ALONE, THEFT_ALONE].contains(&topic));
        let parties: &[Node] = match topic {
            _ if !lab.is_code_flow() && !lab.has_tokens() => {
                &[Node::Alice, Node::Photos, Node::Mallory]
            }
            CODE_ALONE => &[Node::Alice, Node::Photos, Node::Accounts],
            _ => &[Node::Alice, Node::Photos, Node::Accounts, Node::Mallory],
        };
        let diagram = sequence::draw(frame, canvas, parties, Node::Alice.name(), &rows);
        canvas.svg(lab.summary(frame.state)).child(diagram).into()
    }
}

/// The diagram below a height, with the user's name in the place of Alice's.
pub(super) fn diagram_of_user(
    frame: &Frame<'_, Login>,
    mut canvas: Canvas,
    top: f64,
    user: &str,
    has_thief: bool,
) -> Tag {
    let mut rows = rows::of(frame, false);
    for piece in rows.iter_mut().flat_map(|row| &mut row.pieces) {
        piece.text = piece.text.replace(Node::Alice.name(), user);
    }
    let parties = [Node::Alice, Node::Photos, Node::Accounts, Node::Mallory];
    canvas.height -= top;
    let diagram =
        sequence::draw(frame, canvas, &parties[..3 + usize::from(has_thief)], user, &rows);
    sequence::placed(Place::new(0.0, top), diagram)
}

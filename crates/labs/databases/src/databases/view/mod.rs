//! The pictures: nine layouts whose pages light up, one layout with a look into a page, the ranking, and two trees.
//! The story has them with fewer parts.

mod answers;
mod close_up;
mod layouts;
mod pages;
mod pair;
mod ranks;
mod shapes;
mod stores;
mod story;
mod two_trees;

use super::model::{Action, Databases, Disks, State};
use super::params::{Compare, Settings};
use kernel::{Frame, Model};
use lab_kit::Lab;
use lab_kit::view::pick::{Hear, press};
use lab_kit::view::{Scene, View};
use widgets::diagram::{Canvas, Colour, Fill, Rect, Size, Tile};
use widgets::tag;
use widgets::tag::Tag;
use yew::Html;

/// The short name of each topic, and last that of a write.
const REQUESTS: [&str; 8] =
    ["one order", "customer", "sum", "one hour", "friends", "word", "similar", "new order"];

/// A frame, with the place in which it is drawn.
struct Picture<'a> {
    frame: &'a Frame<'a, Databases>,
    scene: &'a Scene,
    settings: &'a Settings,
    state: &'a State,
    canvas: Canvas,
    /// Whether a stop of the story shows it.
    is_story: bool,
}

impl Picture<'_> {
    /// Some content below a clear face, which sends an action or the new value of a parameter when it is pressed.
    fn button(&self, text: String, name: String, face: Rect, content: Tag) -> Tag {
        let act = self.scene.callbacks.act.clone();
        let button = tag!(g, role: "button", "aria-label": name, tabindex: "0");
        let button = press(button, Hear::new(move |_| act.emit(text.clone())));
        tag!(g).child(content).child(button.child(face.draw("face", 6.0)))
    }

    fn action_button(&self, action: Action, face: Rect, content: Tag) -> Tag {
        let lab = self.frame.model;
        self.button(lab.write_action(&action), lab.name_action(&action), face, content)
    }

    /// The place of one of the eight requests: in one row, or in two rows on a phone.
    fn request_place(&self, area: Rect, nth: usize) -> Rect {
        let across = self.canvas.pick(8, 4);
        area.row(nth / across, 8 / across, 3.0).column(nth % across, across, 4.0)
    }

    /// The buttons that lead to the other pictures.
    fn navigation(&self) -> Tag {
        let area = self
            .canvas
            .pick(Rect::new(410.0, 493.0, 286.0, 25.0), Rect::new(2.0, 394.0, 336.0, 25.0));
        let button = |(nth, name): (usize, &str)| {
            let (compare, place) = (Compare::ALL[nth], area.column(nth, 3, 4.0));
            let is_set = compare == self.settings.compare;
            let face = chip(name, is_set && self.state.opened.is_none(), Colour::Ink).draw(place);
            match compare {
                Compare::Stores if is_set => self.action_button(Action::Open(None), place, face),
                _ => {
                    self.button(["compare=", compare.name()].concat(), name.to_owned(), place, face)
                }
            }
        };
        tag!(g)
            .children(["Nine stores", "Ranking", "Two trees"].into_iter().enumerate().map(button))
    }
}

/// The face of a small button.
fn chip(text: &str, is_chosen: bool, colour: Colour) -> Tile {
    let (fill, colour) = if is_chosen { (Fill::Tint, colour) } else { (Fill::Wash, Colour::Soft) };
    Tile::new(text).size(Size::Small).fill(fill).colour(colour)
}

fn draw(frame: &Frame<'_, Databases>, scene: &Scene, topic: Option<&str>) -> Html {
    let (settings, canvas) = (&frame.model.settings, Canvas::of(scene.width));
    let (is_story, is_pair) = (topic.is_some(), settings.compare == Compare::Pair);
    let picture = Picture { frame, scene, settings, state: frame.state, canvas, is_story };
    let body = match (&frame.state.disks.0, topic) {
        (Disks::Trees(trees), _) => picture.trees(trees),
        _ if settings.compare == Compare::Ranking => picture.ranking(),
        (Disks::Shop(shop), Some(topic)) => picture.story(shop, topic),
        (Disks::Shop(shop), None) if is_pair => picture.pair(shop),
        (Disks::Shop(shop), None) => picture.stores(shop),
    };
    let navigation = (!is_story && !is_pair).then(|| picture.navigation());
    let parts = tag!(g, class: "databases").child(body).maybe(navigation);
    canvas.svg(frame.model.summary(frame.state)).child(parts).into()
}

impl View for Databases {
    const STYLE: &'static str = include_str!("../style.css");
    const COLOURS: &'static [(&'static str, Colour)] =
        &[("reads", pages::READ), ("writes", pages::WRITTEN)];

    fn stage(frame: &Frame<'_, Self>, scene: &Scene) -> Html {
        draw(frame, scene, None)
    }

    fn topic(frame: &Frame<'_, Self>, scene: &Scene, topic: &str) -> Html {
        draw(frame, scene, Some(topic))
    }

    fn below(frame: &Frame<'_, Self>, _: &Scene) -> Option<Html> {
        (frame.model.settings.compare != Compare::Trees)
            .then(|| ranks::table(frame.model.ranking()).into())
    }
}

//! The diagram of a design, with a numbered pin for each finding, with components to choose from, or with notes.

use design_review::Finding;
use std::rc::Rc;
use whiteboard_picture::draw::reading::Reading;
use whiteboard_picture::draw::stage::Board;
use whiteboard_picture::draw::{controls, rect};
use whiteboard_picture::graph::Thing;
use whiteboard_picture::layout::Node;
use widgets::diagram::{Colour, Rect, Size, label};
use widgets::path::length;
use widgets::tag;
use widgets::tag::Tag;
use yew::Callback;

/// The side of a pin's button, and the most by which a diagram is enlarged.
const PIN: f64 = 24.0;
const SCALE_MAX: f64 = 1.35;
/// The width that a diagram leaves free on both sides together.
pub const MARGINS: f64 = 40.0;

/// What lies over a diagram.
#[derive(Clone, Default, PartialEq)]
pub enum Marks {
    #[default]
    None,
    Findings {
        findings: Rc<[Finding]>,
        open: Option<String>,
        on_toggle: Callback<String>,
    },
    /// A ring and perhaps a few words for some components, by their names.
    Notes(Vec<(String, String)>, Colour),
    /// The components with these names.
    Components {
        among: Rc<[String]>,
        picked: String,
        on_pick: Callback<String>,
    },
}

/// Each shape of a component, with that component's name.
fn named<'a>(reading: &'a Reading, board: &'a Board) -> impl Iterator<Item = (&'a str, &'a Node)> {
    board.layout.nodes.iter().filter_map(|node| match node.thing {
        Thing::Component(component) => Some((reading.model.component_name(component), node)),
        _ => None,
    })
}

/// On a phone the name stands close beside its shape.
fn ring(board: &Board, node: &Node) -> Rect {
    rect(node.shape).inset(board.canvas.pick(-4.0, -1.0), board.canvas.pick(-3.0, -1.0))
}

fn notes(reading: &Reading, board: &Board, notes: &[(String, String)], colour: Colour) -> Tag {
    tag!(g, class: colour.class()).children(named(reading, board).filter_map(|(name, node)| {
        let ((_, words), ring) =
            (notes.iter().find(|(noted, _)| noted == name)?, ring(board, node));
        let has_words = !words.is_empty();
        let words = board.canvas.pick(
            label(ring.at(0.5, 0.0).moved(0.0, -8.0), words.clone()),
            label(ring.at(0.0, 0.5).moved(-4.0, 0.0), words.clone()).end(),
        );
        let words = words.size(Size::Small).bold().halo().colour(colour);
        Some(tag!(g).child(ring.draw("review-noted", 9.0)).maybe(has_words.then_some(words)))
    }))
}

fn components(
    reading: &Reading,
    board: &Board,
    among: &[String],
    picked: &str,
    on_pick: &Callback<String>,
) -> Tag {
    tag!(g).children(named(reading, board).filter_map(|(name, node)| {
        let (name, on_pick) = (among.iter().find(|known| *known == name)?.clone(), on_pick.clone());
        let area = rect(node.shape.with(node.label)).inset(-2.0, -4.0);
        let group = tag!(g, class: "review-choice", "data-picked": name == picked)
            .child(ring(board, node).draw("review-ring", 8.0));
        Some(group.child(controls::button(area, format!("Choose {name}"), Vec::new(), move || {
            on_pick.emit(name.clone())
        })))
    }))
}

fn pins(
    reading: &Reading,
    board: &Board,
    findings: &[Finding],
    open: Option<&str>,
    on_toggle: &Callback<String>,
) -> Tag {
    let mut places = Vec::new();
    for (nth, finding) in findings.iter().enumerate() {
        for member in finding.each() {
            if !places.contains(&(nth, &member.component)) {
                places.push((nth, &member.component));
            }
        }
    }
    let pins = places.iter().enumerate().filter_map(|(place, &(nth, pinned))| {
        let finding = &findings[nth];
        let shape = rect(named(reading, board).find(|(name, _)| name == pinned)?.1.shape);
        let count = |some: &[(usize, &String)]| {
            some.iter().filter(|(_, other)| *other == pinned).count() as f64
        };
        let (before, after) = (count(&places[..place]), count(&places[place + 1..]));
        // On a phone the name stands to the right of its shape.
        let at = board.canvas.pick(
            shape.at(1.0, 0.0).moved(5.0 - PIN * after, -5.0),
            shape.at(0.0, 0.5).moved(-12.0, PIN * (before - after) / 2.0),
        );
        let (id, on_toggle) = (finding.id.clone(), on_toggle.clone());
        let name = format!("Finding {}: {}", nth + 1, finding.title);
        let pin = tag!(g, class: "review-pin", "data-open": open == Some(&finding.id))
            .child(tag!(circle, cx: at.x, cy: at.y, r: 10.0))
            .child(tag!(text, x: at.x, y: at.y + 4.0, "aria-hidden": "true").text(nth + 1));
        Some(pin.child(controls::button(Rect::around(at, PIN, PIN), name, Vec::new(), move || {
            on_toggle.emit(id.clone())
        })))
    });
    tag!(g).children(pins)
}

pub fn draw(reading: &Reading, board: &Board, marks: &Marks) -> Tag {
    let marks = match marks {
        Marks::None => tag!(g),
        Marks::Findings { findings, open, on_toggle } => {
            pins(reading, board, findings, open.as_deref(), on_toggle)
        }
        Marks::Notes(all, colour) => notes(reading, board, all, *colour),
        Marks::Components { among, picked, on_pick } => {
            components(reading, board, among, picked, on_pick)
        }
    };
    let view = rect(board.layout.extent).inset(-12.0, board.canvas.pick(-18.0, -8.0));
    let picture = tag!(svg, class: "picture", role: "group", "aria-label": reading.summary.clone(),
        style: format!("max-width:{}px", length(view.width * board.canvas.pick(SCALE_MAX, 1.05))),
        viewBox: [view.x, view.y, view.width, view.height].map(length).join(" "));
    tag!(div, class: "review-diagram").child(picture.child(board.draw(reading, None)).child(marks))
}

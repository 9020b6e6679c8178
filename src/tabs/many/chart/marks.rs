//! The marks that curves and rows share: dots, intervals, single runs and text.

use super::labels::{LINE, Point};
use super::scales::{Values, write};
use super::{At, Dot, Drawing};
use crate::shell::browser;
use crate::ui::hear::on_click;
use lab_kit::measure::numbers::percentage;
use widgets::path::{command, path};
use widgets::tag;
use widgets::tag::Tag;
use yew::prelude::*;

/// The class of each curve's colour, and its shape: a circle, a square, a diamond and a triangle.
const LOOKS: [(&str, &str); 4] = [
    ("curve-0", "M-6 0a6 6 0 1 0 12 0a6 6 0 1 0-12 0"),
    ("curve-1", "M-5.5-5.5h11v11h-11z"),
    ("curve-2", "M0-7.5L7.5 0 0 7.5-7.5 0z"),
    ("curve-3", "M0-7.5L7 5.5H-7z"),
];
/// The radius of the ring around a dot of which the answer speaks.
pub const RING: f64 = 13.0;

/// Draws the marks of one chart.
pub struct Pen<'a> {
    /// What is drawn.
    pub drawing: &'a Drawing,
    /// The size of its letters.
    pub size: f64,
    on_open: &'a Callback<At>,
    dots: usize,
}

impl<'a> Pen<'a> {
    /// A pen that has drawn nothing. `on_open` hears which dot is pressed.
    pub fn new(drawing: &'a Drawing, size: f64, on_open: &'a Callback<At>) -> Pen<'a> {
        Pen { drawing, size, on_open, dots: 0 }
    }

    /// A group in the colour of a curve. Single dots have labels of their own, and share one look.
    pub fn group(&self, curve: usize) -> Tag {
        tag!(g, class: self.look(curve).0)
    }

    /// The shape of a curve's dots.
    pub fn shape(&self, curve: usize, (x, y): Point, scale: f64) -> Tag {
        let length = widgets::path::length;
        let moved = ["translate(", &length(x), " ", &length(y), ") scale(", &length(scale), ")"];
        tag!(path, class: "shape", d: self.look(curve).1, transform: moved.concat())
    }

    fn look(&self, curve: usize) -> (&'static str, &'static str) {
        LOOKS[if self.drawing.places.is_empty() { 0 } else { curve % LOOKS.len() }]
    }

    /// A dot as a button. The first is in the order of the key Tab, and the arrows lead to the others.
    pub fn dot(&mut self, at: At, dot: &Dot, place: Point, scale: f64) -> Tag {
        let (nth, on_open) = (self.dots, self.on_open.clone());
        self.dots += 1;
        let id = |nth: usize| ["many-dot-", &nth.to_string()].concat();
        let keys = Callback::from(move |event: KeyboardEvent| {
            match &*event.key() {
                "Enter" | " " => on_open.emit(at),
                "ArrowRight" | "ArrowDown" => browser::focus(&["#", &id(nth + 1)].concat()),
                "ArrowLeft" | "ArrowUp" => {
                    browser::focus(&["#", &id(nth.saturating_sub(1))].concat());
                }
                _ => return,
            }
            event.prevent_default();
        });
        let mut name =
            [self.drawing.describe(at), self.drawing.quantity.write(dot.mean)].join(". Mean ");
        name.extend(failed(dot).map(|failed| [", ", &failed].concat()));
        name += ". Open one of its runs";
        let ring = self.drawing.marked.contains(&at);
        let button =
            tag!(g, class: "many-dot", id: id(nth), role: "button", "aria-label": name.clone(),
            tabindex: if nth == 0 { "0" } else { "-1" }, "data-varies": dot.varies,
            "data-hollow": dot.left_out > 0.0)
            .clicked(on_click(self.on_open, at))
            .pressed(keys)
            .child(tag!(title).text(name))
            .child(tag!(circle, class: if ring { "reach ring" } else { "reach" }, cx: place.0,
            cy: place.1, r: RING))
            .child(self.shape(at.0, place, scale));
        self.group(at.0).child(button)
    }

    /// A dot's value as it stands at the dot.
    pub fn value(&self, dot: &Dot) -> String {
        write(self.drawing.quantity, dot.mean)
    }

    /// Lines of text from their upper left corner.
    pub fn lines(&self, class: &'static str, (x, top): Point, lines: Vec<String>) -> Tag {
        let line = |(nth, line): (u32, String)| {
            tag!(tspan, x: x, y: top + self.size * (LINE * f64::from(nth) + 0.97)).text(line)
        };
        tag!(text, class: class).children((0..).zip(lines).map(line))
    }
}

/// What a dot leaves out, where it does.
pub fn failed(dot: &Dot) -> Option<String> {
    (dot.left_out > 0.0).then(|| percentage(dot.left_out) + " failed")
}

/// A straight line.
pub fn line(class: &'static str, from: Point, to: Point) -> Tag {
    tag!(path, class: class, d: path(&[('M', &[from.0, from.1]), ('L', &[to.0, to.1])]))
}

/// A dot's single runs as specks. `place` gets a pixel of the axis, and a share from −0.5 to 0.5 across it.
pub fn specks(dot: &Dot, values: &Values, place: &dyn Fn(f64, f64) -> Point) -> Tag {
    let mut specks = String::new();
    for (nth, run) in (0..).zip(&dot.runs).filter(|(_, run)| dot.varies && values.holds(**run)) {
        // The golden ratio spreads them evenly, and the same at every drawing.
        let (x, y) = place(values.at(*run), (f64::from(nth) * 0.618_034).fract() - 0.5);
        command(&mut specks, 'M', &[x, y]);
        specks.push_str("h0");
    }
    tag!(path, class: "specks", d: specks)
}

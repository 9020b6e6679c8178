//! Draws the sequence diagram: a lifeline for each party, and the latest rows across them.

use super::piece::{self, Piece, colour, words};
use super::rows::{Form, Row};
use crate::oauth::fact::Origin;
use crate::oauth::messages::{Audience, Event, Node, Person};
use crate::oauth::params::{Login, Method};
use kernel::Frame;
use widgets::circle::Place;
use widgets::diagram::{
    Canvas, Colour, Fill, Icon, Rect, Size, Tile, arrow, glide, icon, label, message_dot,
};
use widgets::path::length;
use widgets::tag;
use widgets::tag::Tag;
use widgets::way::Way;

struct Diagram<'a> {
    canvas: Canvas,
    parties: &'a [Node],
    /// The name of the user.
    user: &'a str,
    /// The height of a row.
    pitch: f64,
}

pub fn draw(
    frame: &Frame<'_, Login>,
    canvas: Canvas,
    parties: &[Node],
    user: &str,
    rows: &[Row],
) -> Tag {
    let diagram = Diagram { canvas, parties, user, pitch: canvas.pick(32.0, 26.0) };
    let lifetime = lifetime(frame, canvas);
    let has_lifetime = matches!(frame.model.login, Method::Password | Method::Token);
    let head = if has_lifetime { diagram.pitch } else { 0.0 };
    let top = head + canvas.pick(68.0, 52.0);
    let first = rows.len().saturating_sub(((canvas.height - top) / diagram.pitch) as usize);
    // Each row keeps its place in one long column, which glides upwards.
    let dropped = frame.state.record.0.history.dropped as usize;
    let y = |nth: usize| (dropped + nth) as f64 * diagram.pitch;
    let row = |nth: usize| diagram.row(&rows[nth], y(nth)).key(dropped + nth);
    tag!(g)
        .child(tag!(g).maybe(lifetime.filter(|_| has_lifetime)))
        .child(
            tag!(g).children(parties.iter().map(|it| diagram.party(frame.model, *it, head, top))),
        )
        .child(glide(Place::new(0.0, top - y(first))).children((first..rows.len()).map(row)))
}

/// Alice's secret for Photos, with a bar of the time for which it still works.
fn lifetime(frame: &Frame<'_, Login>, canvas: Canvas) -> Option<Tag> {
    let (audience, lifetime) = (Audience::Photos, f64::from(frame.model.lifetime));
    let token = Origin::Issued { audience, is_old: false };
    let expiry =
        frame.event_queue.iter().find(|scheduled| scheduled.event == Event::Expire(audience));
    let (origin, text, part) = match expiry.map(|scheduled| scheduled.due.since(frame.now)) {
        _ if !frame.model.has_tokens() => {
            (Origin::Password { is_old: false }, "never expires".into(), 1.0)
        }
        Some(left) => {
            let seconds = left.as_micros().div_ceil(1_000_000);
            (token, format!("has {seconds} s left"), left.as_secs_f64() / lifetime)
        }
        None if frame.state.bearer.has_cookie => (token, "has expired".into(), 0.0),
        None => return None,
    };
    let bar = Rect::new(canvas.width * 0.68, 9.0, canvas.width * 0.3, 8.0);
    let (line, width) = piece::line(&[Piece::of(origin), words(text, Colour::Ink)], canvas);
    let left = Rect { width: bar.width * part, ..bar };
    Some(
        tag!(g)
            .child(placed(Place::new(bar.x - width - 6.0, 13.0), line))
            .child(bar.draw("vacant", 4.0))
            .child(left.draw(Fill::Solid.class(colour(Person::Alice)), 4.0)),
    )
}

pub fn placed(at: Place, tag: Tag) -> Tag {
    tag!(g, transform: ["translate(", &length(at.x), " ", &length(at.y), ")"].concat()).child(tag)
}

impl Diagram<'_> {
    /// The place of a party's lifeline.
    fn x(&self, party: Node) -> f64 {
        let nth = self.parties.iter().position(|it| *it == party).unwrap_or_default();
        self.canvas.rect().column(nth, self.parties.len(), 0.0).centre().x
    }

    /// The left edge of what has a middle and a width, kept within the picture.
    fn left(&self, middle: f64, width: f64) -> f64 {
        (middle - width / 2.0).min(self.canvas.width - width - 1.0).max(1.0)
    }

    fn party(&self, lab: &Login, party: Node, head: f64, top: f64) -> Tag {
        let (shape, role, colour) = match party {
            Node::Alice => (Icon::Browser, "user", colour(Person::Alice)),
            Node::Photos => (Icon::Server, "photo site", Colour::Ink),
            Node::Accounts => (Icon::Server, "login site", Colour::Ink),
            Node::Mallory if lab.login == Method::SingleSignOn => {
                (Icon::Client, "runs a forum", colour(Person::Mallory))
            }
            Node::Mallory => (Icon::Client, "attacker", colour(Person::Mallory)),
        };
        let (x, canvas) = (self.x(party), self.canvas);
        let at = |wide: f64, narrow: f64| Place::new(x, head + canvas.pick(wide, narrow));
        let name = if party == Node::Alice { self.user } else { party.name() };
        let name = label(at(42.0, 30.0), name).size(canvas.pick(Size::Large, Size::Normal));
        let name = name.within(canvas.width / self.parties.len() as f64, 1);
        tag!(g)
            .child(icon(shape, at(17.0, 12.0), canvas.pick(28.0, 20.0)).colour(colour))
            .child(name.bold().colour(colour))
            .child(label(at(58.0, 43.0), role).note())
            .child(tag!(line, class: "login-lifeline", x1: x, x2: x, y1: top, y2: canvas.height))
    }

    fn row(&self, row: &Row, y: f64) -> Tag {
        let (line, width) = piece::line(&row.pieces, self.canvas);
        let (above, level) = (y + self.pitch * 0.4, y + self.pitch * 0.82);
        let way = |from, to| Way::straight(Place::new(from, level), Place::new(to, level));
        // What an arrow carries goes from its tail to its head, as far as there is room between them.
        let carried = |from: f64, to: f64, part: f64| {
            let free = ((to - from).abs() - width - 24.0).max(0.0).copysign(to - from);
            Place::new(self.left(from.midpoint(to) + free * (part - 0.5), width), above)
        };
        let boxed = |party, width: f64| {
            Rect::new(self.left(self.x(party), width), y + 3.0, width, self.pitch - 5.0)
        };
        match row.form {
            Form::Arrow { from, to, part, is_served } => {
                let (from, to) = (self.x(from), self.x(to));
                let tip = from + (to - from) * part;
                let ahead = arrow(way(tip, to)).headless().dashed().colour(row.colour);
                let at = carried(from, to, part);
                let served =
                    label(Place::new(to.max(at.x + width) + 6.0, level - 4.0), "✓ sees the album");
                tag!(g)
                    .maybe((part < 1.0).then(|| tag!(g, class: "login-ahead").child(ahead)))
                    .child(message_dot(Place::new(from, level), 6.0, Fill::Solid, row.colour))
                    .maybe((part > 0.0).then(|| arrow(way(from, tip)).colour(row.colour)))
                    .child(placed(at, line))
                    .maybe(is_served.then(|| served.note().colour(Colour::Ok).start().halo()))
            }
            Form::Leak(party) => {
                let (from, to) = (self.x(party), self.x(Node::Mallory));
                let [start, end] = [0.0, 1.0].map(|part| carried(from, to, part));
                let copy = glide(Place::new(end.x - start.x, 0.0)).child(line);
                tag!(g)
                    .child(arrow(way(from, to)).dashed().colour(row.colour))
                    .child(placed(start, tag!(g, class: "login-copy").child(copy)))
            }
            Form::Note(party) => {
                let margin = self.canvas.pick(9.0, 4.0);
                let rect = boxed(party, width + 2.0 * margin);
                tag!(g)
                    .child(rect.draw(Fill::Outline.class(row.colour), 6.0))
                    .child(message_dot(
                        Place::new(self.x(party), rect.y),
                        7.0,
                        Fill::Solid,
                        row.colour,
                    ))
                    .child(placed(rect.at(0.0, 0.5).moved(margin, 0.0), line))
            }
            Form::Breach(party) => {
                let text: String = row.pieces.iter().map(|piece| &*piece.text).collect();
                let tile = Tile::new(text).size(self.canvas.pick(Size::Normal, Size::Small));
                let rect = boxed(party, (width * 1.13 + 16.0).min(self.canvas.width - 2.0));
                tile.colour(row.colour).fill(Fill::Solid).draw(rect)
            }
        }
    }
}

//! The picture of one message: a wire from the server to the page for each transport, and how long it took.

use super::record::{Delivery, Packet};
use super::{Trip, Trips, duration};
use crate::websocket::transport::{Party, Transport};
use crate::websocket::wire::Message;
use kernel::{Frame, Span};
use lab_kit::play::Driver;
use lab_kit::view::Scene;
use widgets::circle::Place;
use widgets::diagram::{
    Canvas, Colour, Fill, Icon, Rect, Size, Tile, arrow, cross, icon, label, message_dot,
};
use widgets::tag;
use widgets::tag::Tag;
use yew::Html;

/// How each transport carries a message of the server, in the order of [`Transport::ALL`].
const HOW: [&str; 4] = [
    "the page asks again and again",
    "the server holds a request until it has news",
    "one response that never ends",
    "both may send at any time",
];

/// One transport's part of the picture.
struct Lane<'a> {
    model: &'a Trips,
    canvas: Canvas,
    way: Transport,
    rect: Rect,
}

pub(super) fn picture(frame: &Frame<'_, Trips>, scene: &Scene) -> Html {
    let canvas = Canvas::of(scene.width);
    let area = canvas.rect().inset(canvas.pick(24.0, 8.0), canvas.pick(12.0, 4.0));
    let head = canvas.pick(44.0, 32.0);
    let end = |kind, name, right: f64| {
        let (inwards, side) = (1.0 - 2.0 * right, head - 8.0);
        let at = area.at(right, 0.0).moved(inwards * side / 2.0, side / 2.0);
        let name =
            label(at.moved(inwards * (side / 2.0 + 6.0), 0.0), name).bold().size(Size::Large);
        tag!(g).child(icon(kind, at, side).draw()).child(if right > 0.0 {
            name.end()
        } else {
            name.start()
        })
    };
    let lanes = Rect { y: area.y + head, height: area.height - head, ..area };
    let lane = |way: Transport| {
        let lane = Lane {
            model: frame.model,
            canvas,
            way,
            rect: lanes.row(way.place(), Transport::ALL.len(), 6.0),
        };
        lane.draw(frame.state.as_ref().map(|trip| (trip, frame.now.since(trip.sent))))
    };
    canvas
        .svg(frame.model.summary(frame.state))
        .child(end(Icon::Server, "Server", 0.0))
        .child(end(Icon::Browser, "Page", 1.0))
        .children(Transport::ALL.map(lane))
        .into()
}

impl Lane<'_> {
    fn inner(&self) -> Rect {
        self.rect.inset(self.canvas.pick(14.0, 8.0), self.canvas.pick(18.0, 14.0))
    }

    /// The tile of the message, so far on its way from the server to the page.
    fn slot(&self, part: f64) -> Rect {
        let (width, height) = self.canvas.pick((150.0, 34.0), (84.0, 28.0));
        Rect::around(self.inner().inset(width / 2.0, 0.0).at(part, 0.5), width, height)
    }

    /// A place on the wire between the two ends.
    fn wire(&self, part: f64) -> Place {
        let (from, to) = (self.slot(0.0).at(1.0, 0.5), self.slot(1.0).at(0.0, 0.5));
        from.moved((to.x - from.x) * part, 0.0)
    }

    fn draw(&self, trip: Option<(&Trip, Span)>) -> Tag {
        let (inner, size) = (self.inner(), self.canvas.pick(Size::Large, Size::Normal));
        let wire = arrow(widgets::way::Way::straight(self.wire(0.0), self.wire(1.0)))
            .colour(Colour::Soft)
            .headless();
        let is_open = matches!(self.way, Transport::Events | Transport::Socket);
        let group = tag!(g)
            .child(self.rect.draw(Fill::Wash.class(Colour::Soft), 8.0))
            .child(label(inner.at(0.0, 0.0), self.way.name()).start().bold().size(size))
            .child(if is_open { wire } else { wire.dashed() }.draw())
            .children([0.0, 1.0].map(|end| {
                self.slot(end).inset(2.0, 2.0).draw(Fill::Dashed.class(Colour::Soft), 6.0)
            }));
        let note = |words: &str, colour| {
            label(inner.at(0.0, 1.0), words)
                .size(self.canvas.pick(Size::Normal, Size::Small))
                .colour(colour)
                .start()
        };
        let Some((trip, now)) = trip else {
            return group.child(note(HOW[self.way.place()], Colour::Soft));
        };
        let delivery = trip.record.of(self.way);
        let (result, colour) = match (now >= delivery.took, delivery.is_lost) {
            (false, _) => (duration(now), Colour::Soft),
            (true, false) => (["✓ ", &duration(delivery.took)].concat(), Colour::Ok),
            (true, true) => ("✕ lost".to_owned(), Colour::Lost),
        };
        let is_cut = trip.record.cut.is_some_and(|cut| cut <= now);
        let (words, tone) = self.status(delivery, now, is_cut);
        group
            .child(note(words, tone))
            .child(label(inner.at(1.0, 0.0), result).end().bold().size(size).colour(colour))
            .child(
                tag!(g).maybe((is_cut && delivery.was_cut()).then(|| cross(self.wire(0.5), 16.0))),
            )
            .child(
                tag!(g)
                    .children(delivery.packets.iter().filter_map(|packet| self.other(packet, now))),
            )
            .child(self.message(&trip.text, delivery, now))
    }

    fn status(&self, delivery: &Delivery, now: Span, is_cut: bool) -> (&'static str, Colour) {
        let is_over = now >= delivery.took;
        match (is_cut && delivery.was_cut(), is_over) {
            (true, false) => ("the connection broke: the page reconnects", Colour::Lost),
            (true, true) if !delivery.is_lost => {
                ("broke, reconnected, and sent again", Colour::Wait)
            }
            (_, true) if delivery.is_lost => ("reconnected, but the message is gone", Colour::Lost),
            (_, false) if self.way == Transport::Polling => {
                ("waits for the page’s next request", Colour::Wait)
            }
            (_, true) if self.way == Transport::Polling => {
                ("had to wait for the page’s next request", Colour::Wait)
            }
            _ => (HOW[self.way.place()], Colour::Soft),
        }
    }

    /// How far a packet has come, while it travels.
    fn travelled(&self, packet: &Packet, now: Span) -> Option<f64> {
        let part = (now.as_secs_f64() - packet.sent.as_secs_f64())
            / self.model.transports.latency.as_secs_f64();
        (packet.sent..packet.end).contains(&now).then_some(part)
    }

    /// The user's message: at the server, on the wire, or at the page.
    fn message(&self, text: &str, delivery: &Delivery, now: Span) -> Tag {
        let travelled = delivery
            .packets
            .iter()
            .filter(|it| it.has_text())
            .find_map(|it| self.travelled(it, now));
        let (part, colour, fill) = match (now >= delivery.took, delivery.is_lost) {
            (true, false) => (1.0, Colour::Owner(0), Fill::Solid),
            (true, true) => (0.0, Colour::Lost, Fill::Dashed),
            (false, _) => (travelled.unwrap_or(0.0), Colour::Owner(0), Fill::Solid),
        };
        let rect = self.slot(part);
        let short =
            label(rect.centre(), text).size(Size::Small).bold().abbreviated(&[], rect.width - 8.0);
        Tile::new(short).colour(colour).fill(fill).draw(rect)
    }

    /// A packet without the message, while it travels.
    fn other(&self, packet: &Packet, now: Span) -> Option<Tag> {
        let part = self.travelled(packet, now).filter(|_| !packet.has_text())?;
        let at = self.wire(if packet.message.sender() == Party::Page { 1.0 - part } else { part });
        let name = match packet.message {
            Message::Syn | Message::SynAck => "connect",
            Message::Ask(_) => "request",
            _ => "response",
        };
        Some(
            tag!(g)
                .child(message_dot(at, 10.0, Fill::Solid, Colour::Soft))
                .child(label(at.moved(0.0, -13.0), name).note()),
        )
    }
}

//! The put comes from above and the get from below. Between them, each quorum is a box around its replicas.

use super::{End, Register, Request, Session, version, words};
use crate::quorums::messages::{CLIENT, Event, Node};
use crate::quorums::view::{READ, WRITE};
use kernel::{Frame, Model, Tone};
use lab_kit::play::Driver;
use lab_kit::view::Scene;
use lab_kit::view::stage::layout::Places;
use lab_kit::view::stage::{Shown, draw};
use widgets::circle::Place;
use widgets::diagram::{
    Canvas, Colour, Fill, Icon, Rect, Size, Tile, arrow, cross, icon, label, spotlight,
};
use widgets::{tag, tag::Tag, way::Way};
use yew::Html;

/// The heights of one request's parts, in the units of a phone.
struct Half {
    colour: Colour,
    client: (f64, f64),
    /// Where the arrows leave the client, and where they end.
    arrows: (f64, f64),
    quorum: (f64, f64),
    title: f64,
    replies: f64,
}

const PUT: Half = Half {
    colour: WRITE,
    client: (14.0, 52.0),
    arrows: (55.0, 87.0),
    quorum: (90.0, 252.0),
    title: 103.0,
    replies: 121.0,
};
const GET: Half = Half {
    colour: READ,
    client: (345.0, 383.0),
    arrows: (342.0, 302.0),
    quorum: (135.0, 299.0),
    title: 286.0,
    replies: 267.0,
};

struct Picture<'a> {
    canvas: Canvas,
    register: &'a Register,
    session: &'a Session,
}

pub(super) fn stage(frame: &Frame<'_, Register>, scene: &Scene) -> Html {
    let (canvas, register, session) = (Canvas::of(scene.width), frame.model, frame.state);
    let picture = Picture { canvas, register, session };
    let mut shown = Shown::of(frame);
    shown.timers.clear();
    shown.messages.retain_mut(|message| {
        let scheduled = frame.event_queue.iter().find(|it| it.number() == message.number);
        let Some(Event::Arrive { message: sent, .. }) = scheduled.map(|it| &it.event) else {
            return false;
        };
        message.text = words::message(sent, &|version| session.written(version));
        true
    });
    for at in register.0.replicas().filter(|at| session.store.is_up(*at)) {
        let copy = session.written(version(session.store.copy(at)));
        shown.nodes[usize::from(at.0)].status = (Tone::Plain, copy);
    }
    draw::over(picture.draw(), shown, picture.places(), register.summary(session), &scene.callbacks)
}

impl Picture<'_> {
    fn y(&self, y: f64) -> f64 {
        y * self.canvas.height / Canvas::NARROW.height
    }

    fn band(&self, (top, bottom): (f64, f64)) -> Rect {
        let all = Rect::new(0.0, self.y(top), self.canvas.width, self.y(bottom - top));
        all.inset(self.canvas.pick(40.0, 4.0), 0.0)
    }

    fn cell(&self, at: Node, heights: (f64, f64)) -> Rect {
        self.band(heights).column(usize::from(at.0) - 1, self.register.0.n.into(), 4.0)
    }

    fn replica(&self, at: Node) -> Rect {
        self.cell(at, (GET.quorum.0, PUT.quorum.1))
    }

    fn way(&self, half: &Half, at: Node) -> Way {
        let (middle, x) = (self.canvas.width / 2.0, self.replica(at).centre().x);
        let from = Place::new(middle + (x - middle) * 0.4, self.y(half.arrows.0));
        Way::straight(from, Place::new(x, self.y(half.arrows.1)))
    }

    /// Messages travel in the half of the latest request.
    fn places(&self) -> Places {
        let Canvas { width, height, is_wide, .. } = self.canvas;
        let replicas = || self.register.0.replicas();
        let sheets = [Rect::default()].into_iter().chain(replicas().map(|at| self.replica(at)));
        let mut places = Places::new((width, height), is_wide, sheets.collect());
        let half = if self.session.get.is_some() { &GET } else { &PUT };
        places.routes.extend(replicas().map(|at| (CLIENT, at.0, self.way(half, at))));
        places
    }

    fn draw(&self) -> Tag {
        let (store, session) = (&self.register.0, self.session);
        let (put, get) = (session.put.as_ref().map(|it| &it.1), session.get.as_ref());
        let overlap = session.overlap();
        let (written, read) = (self.boxes(&PUT, put), self.boxes(&GET, get));
        let wash = |rects: &[Rect], colour| {
            tag!(g).children(rects.iter().map(|it| it.draw(Fill::Wash.class(colour), 9.0)))
        };
        let edge = |rects: &[Rect], colour| {
            tag!(g).children(rects.iter().map(|it| spotlight(it.inset(4.0, 4.0), colour)))
        };
        let both = |at: &Node| self.replica(*at).draw(Fill::Wash.class(Colour::Ok), 0.0);
        let (r, w, n) = (store.r, store.w, store.n);
        // With smaller quorums, the rule would tell the answer of *Fix it*.
        let rule = match (r + w > n, self.canvas.is_wide) {
            (true, true) => format!("R + W > N: {r} + {w} > {n}, so the quorums must overlap"),
            (true, false) => format!("{r} + {w} > {n} replicas: quorums must overlap"),
            (false, _) => format!("N = {n} replicas"),
        };
        tag!(g, class: "register")
            .child(wash(&written, WRITE))
            .child(wash(&read, READ))
            .child(tag!(g).children(overlap.iter().map(both)))
            .child(edge(&written, WRITE))
            .child(edge(&read, READ))
            .child(self.title(&PUT, &written, "write quorum", progress(put, "W", w)))
            .child(self.title(&GET, &read, "read quorum", progress(get, "R", r)))
            .child(self.client(&PUT, self.put_tile()))
            .child(self.client(&GET, self.get_tile()))
            .child(
                tag!(g).children(store.replicas().map(|at| self.column(at, overlap.contains(&at)))),
            )
            .child(label(self.band((404.0, 404.0)).centre(), rule))
    }

    /// A box around each run of neighbours in a quorum.
    fn boxes(&self, half: &Half, request: Option<&Request>) -> Vec<Rect> {
        let members = Vec::from_iter(request.into_iter().flat_map(Request::replicas));
        let around = |run: &[Node]| {
            let [first, last] = [run[0], run[run.len() - 1]].map(|at| self.cell(at, half.quorum));
            Rect { width: last.right() - first.x, ..first }
        };
        members.chunk_by(|a, b| a.0 + 1 == b.0).map(around).collect()
    }

    fn title(&self, half: &Half, boxes: &[Rect], name: &str, size: String) -> Tag {
        let title = |rect: &Rect| {
            let texts: [&str; 2] = [&format!("{name}: {size}"), &size];
            let text = Size::Normal.fitting(&texts, rect.width).unwrap_or(&size);
            label(Place::new(rect.centre().x, self.y(half.title)), text).bold().colour(half.colour)
        };
        tag!(g).maybe(boxes.first().map(title))
    }

    fn put_tile(&self) -> Tile {
        let Some((value, put)) = &self.session.put else { return unsent("no put yet") };
        request_tile(format!("Put x = {value}"), put, "✓ acknowledged", WRITE)
    }

    fn get_tile(&self) -> Tile {
        let session = self.session;
        let Some(get) = &session.get else {
            return unsent(if session.store.reads == 0 { "no get yet" } else { "no get since" });
        };
        let End::Done(version) = get.end else {
            return request_tile("Get x".to_owned(), get, "", READ);
        };
        let text = format!("Get x → {}", self.value(version));
        match version {
            _ if version < session.acknowledged => {
                request_tile(text, get, "✕ stale read", Colour::Lost)
            }
            0 => request_tile(text, get, "x has no value", READ),
            _ => request_tile(text, get, "✓ fresh read", READ),
        }
    }

    fn value(&self, version: u8) -> String {
        self.session.value(version).map_or("none".to_owned(), |it| it.to_string())
    }

    fn client(&self, half: &Half, tile: Tile) -> Tag {
        let band = self.band(half.client);
        let rect = Rect::around(band.centre(), self.canvas.pick(220.0, 164.0), band.height);
        let middle = rect.at(0.0, 0.5).moved(-28.0, -7.0);
        tag!(g)
            .child(icon(Icon::Client, middle, 26.0))
            .child(label(middle.moved(0.0, 21.0), "client").note())
            .child(tile.size(Size::Large).draw(rect))
    }

    /// A replica with its copy, and its part in each request.
    fn column(&self, at: Node, is_in_both: bool) -> Tag {
        let (session, area) = (self.session, self.replica(at));
        let copy = version(session.store.copy(at));
        let is_old = copy < session.acknowledged;
        let (colour, status): (_, &[&str]) = match () {
            _ if !session.store.is_up(at) => (Colour::Lost, &["crashed"]),
            _ if is_old => (Colour::Wait, &["out of date", "old"]),
            _ if is_in_both && self.canvas.is_wide => (Colour::Ok, &["in both quorums", "in both"]),
            _ if is_in_both => (Colour::Ok, &["in both"]),
            _ => (Colour::Soft, &[]),
        };
        let slot = self.cell(at, (190.0, 228.0));
        let slot = Rect::around(slot.centre(), (slot.width - 10.0).min(130.0), slot.height);
        let tile = match copy {
            0 => Tile::new("empty").colour(Colour::Soft).fill(Fill::Dashed),
            _ => {
                let texts: [&str; 2] = [&session.written(copy), &self.value(copy)];
                let notes: [&str; 2] = [&words::numbered(copy), &format!("v{copy}")];
                let text = Size::Large.fitting(&texts, slot.width - 10.0).unwrap_or(texts[1]);
                let tile = Tile::new(text).note(notes[usize::from(slot.width < 70.0)]);
                let colour = if is_old { Colour::Wait } else { Colour::Ink };
                tile.size(Size::Large).colour(colour).fill(Fill::Outline)
            }
        };
        let side = self.canvas.pick(44.0, 30.0);
        let middle = Place::new(area.centre().x - 12.0, self.y(164.0));
        let name = label(middle.moved(side / 2.0 + 2.0, 0.0), at.to_string()).start().bold();
        let node_status = self.register.node_status(session, at.0);
        tag!(g)
            .child(icon(Icon::Database, middle, side).node_status(node_status))
            .child(name.size(self.canvas.pick(Size::Large, Size::Normal)))
            .child(tile.draw(slot))
            .child(self.word(at, 240.0, status, colour))
            .maybe(session.put.as_ref().map(|it| self.stored(at, &it.1, copy)))
            .maybe(session.get.as_ref().map(|it| self.replied(at, it)))
    }

    /// The first of some texts that has room in a replica's column.
    fn word(&self, at: Node, y: f64, texts: &[&str], colour: Colour) -> Tag {
        let (cell, size) = (self.cell(at, (y, y)), self.canvas.pick(Size::Normal, Size::Small));
        let text = size.fitting(texts, cell.width + 4.0).or(texts.last().copied());
        tag!(g).maybe(text.map(|text| label(cell.centre(), text).size(size).bold().colour(colour)))
    }

    fn stored(&self, at: Node, put: &Request, copy: u8) -> Tag {
        if matches!(put.end, End::Refused(_) | End::Unsent) {
            return tag!(g);
        }
        let way = self.way(&PUT, at);
        if put.missed.contains(&at) {
            return tag!(g)
                .child(arrow(way.between(0.0, 0.6)).headless().dashed().colour(Colour::Lost))
                .child(cross(way.at(0.7).0, 13.0))
                .child(self.word(at, PUT.replies, &["missed the put", "missed"], Colour::Lost));
        }
        let (colour, texts): (_, &[&str]) = match put.has(at) {
            true => (WRITE, &["✓ stored", "stored"]),
            false if put.end != End::Open && copy == self.session.store.stamp => {
                (Colour::Soft, &["stored later", "later"])
            }
            false => (Colour::Soft, &[]),
        };
        tag!(g).child(arrow(way).colour(colour)).child(self.word(at, PUT.replies, texts, colour))
    }

    fn replied(&self, at: Node, get: &Request) -> Tag {
        let way = self.way(&GET, at);
        let Some(version) = get.version_at(at) else {
            if matches!(get.end, End::Refused(_)) || !self.session.store.is_up(at) {
                return tag!(g);
            }
            let is_done = matches!(get.end, End::Done(_));
            let texts: &[&str] = if is_done { &["not waited for", "too slow"] } else { &[] };
            return tag!(g)
                .child(arrow(way).dashed().headless().colour(Colour::Soft))
                .child(self.word(at, GET.replies, texts, Colour::Soft));
        };
        let value = self.value(version);
        let (colour, age) =
            if version < self.session.acknowledged { (Colour::Wait, " (old)") } else { (READ, "") };
        let texts: [&str; 3] = [
            &format!("replied {value}{age}"),
            &format!("replied {value}"),
            &format!("had {value}"),
        ];
        tag!(g).child(arrow(way.reversed()).colour(colour)).child(self.word(
            at,
            GET.replies,
            &texts,
            colour,
        ))
    }
}

/// The size of a quorum, or how much of it a request has so far.
fn progress(request: Option<&Request>, letter: &str, needed: u8) -> String {
    match request.map_or(0, |it| it.quorum.len()) {
        count if count < needed.into() => format!("{count} of {needed}"),
        _ => format!("{letter} = {needed}"),
    }
}

fn unsent(text: &str) -> Tile {
    Tile::new(text).colour(Colour::Soft).fill(Fill::Dashed)
}

fn request_tile(text: String, request: &Request, result: &str, colour: Colour) -> Tile {
    let (note, colour, fill) = match request.end {
        End::Open => ("waits for its quorum", colour, Fill::Outline),
        End::Done(_) => (result, colour, Fill::Solid),
        End::Refused(_) => ("✕ refused: no quorum", Colour::Lost, Fill::Solid),
        End::TimedOut => ("✕ timed out: no quorum", Colour::Lost, Fill::Solid),
        End::Unsent => ("not sent", Colour::Soft, Fill::Dashed),
    };
    Tile::new(text).note(note).colour(colour).fill(fill)
}

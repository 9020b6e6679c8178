//! The client and the replicas side by side. Below them stand the latest quorums, and how the versions descend.

mod history;
mod quorums;

use super::messages::{CLIENT, Fact, Node};
use super::model::{Coordinator, Phase, ReplicatedStore, State};
use super::version::{Cart, Siblings, Version};
use kernel::{Frame, Model, Tone};
use lab_kit::Lab;
use lab_kit::view::stage::layout::Places;
use lab_kit::view::stage::{Shown, draw, signs};
use lab_kit::view::{Scene, View};
use widgets::circle::Place;
use widgets::diagram::{Canvas, Colour, Fill, Icon, Rect, Size, Tile, arrow, icon, label};
use widgets::{legend::Sign, tag, tag::Tag, way::Way};
use yew::Html;

pub(super) const WRITE: Colour = Colour::Owner(0);
pub(super) const READ: Colour = Colour::Owner(2);

impl View for ReplicatedStore {
    const SIGNS: &'static [Sign] = &[Sign { meaning: "repair or handoff is due", ..signs::TIMER }];
    const COLOURS: &'static [(&'static str, Colour)] = &[("W", WRITE), ("R", READ)];

    fn stage(frame: &Frame<'_, Self>, scene: &Scene) -> Html {
        Self::topic(frame, scene, "")
    }

    fn topic(frame: &Frame<'_, Self>, scene: &Scene, topic: &str) -> Html {
        let Frame { model: store, state, .. } = *frame;
        let layout = Layout::of(Canvas::of(scene.width), state.copies.len(), topic);
        let (mut shown, places) = (shown(frame), layout.places());

        let mut picture = tag!(g)
            .maybe(layout.quorums.map(|area| quorums::draw(frame, &layout, area)))
            .maybe(layout.history.map(|area| history::draw(frame, layout.canvas, area)))
            .maybe(
                coordinator(state)
                    .filter(|at| at.0 != CLIENT)
                    .map(|at| request(store, state, places.way(CLIENT, at.0))),
            )
            .child(partition(store, state, &layout));
        for (at, node) in (0..).map(Node).zip(&mut shown.nodes) {
            let holding = if at.0 == CLIENT { client(frame) } else { server(store, state, at) };
            node.status = (Tone::Plain, holding.status.clone());
            picture = picture.child(column(frame, &layout, at, holding));
        }
        draw::over(picture, shown, places, store.summary(state), &scene.callbacks)
    }
}

/// One column for each node, and the parts below them that a topic needs.
struct Layout {
    canvas: Canvas,
    count: usize,
    /// The icons, names and versions of all nodes.
    nodes: Rect,
    quorums: Option<Rect>,
    history: Option<Rect>,
}

impl Layout {
    fn of(canvas: Canvas, count: usize, topic: &str) -> Layout {
        let margin = canvas.pick(12.0, 6.0);
        let band = |from: f64, to: f64| {
            let (y, height) = (canvas.height * from, canvas.height * (to - from));
            Rect::new(margin, y, canvas.width - 2.0 * margin, height)
        };
        let (nodes, quorums, history) = match topic {
            "quorums" => (band(0.19, 0.53), Some(band(0.56, 0.98)), None),
            "versions" => (band(0.14, 0.55), None, Some(band(0.58, 0.98))),
            _ => (band(0.13, 0.48), Some(band(0.485, 0.735)), Some(band(0.745, 0.99))),
        };
        Layout { canvas, count, nodes, quorums, history }
    }

    /// A node's part of a band.
    fn column(&self, band: Rect, at: Node) -> Rect {
        band.column(at.0.into(), self.count, self.canvas.pick(20.0, 5.0))
    }

    fn icon(&self, at: Node) -> Rect {
        let share = if self.history.is_some() { 0.27 } else { 0.4 };
        let side = (self.nodes.height * share).min(self.column(self.nodes, at).width * 0.7);
        Rect::around(self.column(self.nodes, at).at(0.5, 0.0).moved(0.0, side / 2.0), side, side)
    }

    /// Links are bows above the icons.
    fn places(&self) -> Places {
        let Canvas { width, height, is_wide, .. } = self.canvas;
        let last = self.count as u8;
        let sheet = |at| {
            let column = self.column(self.nodes, Node(at));
            Rect::around(
                column.centre(),
                column.width.min(self.icon(Node(at)).width + 56.0),
                column.height,
            )
        };
        let mut places = Places::new((width, height), is_wide, (0..last).map(sheet).collect());
        for (a, b) in (0..last).flat_map(|b| (0..b).map(move |a| (a, b))) {
            let far = f64::from(b - a) / f64::from(last - 1);
            let bow = (0.0, -self.nodes.y * (0.3 + 0.85 * far));
            let end = |at, side: f64| self.icon(Node(at)).at(0.5 + side * (1.0 - far) * 0.4, -0.05);
            places.routes.push((a, b, Way::bent(end(a, 1.0), bow, end(b, -1.0), bow)));
        }
        places
    }
}

/// The node that coordinates the open request, or has coordinated the last one.
fn coordinator(state: &State) -> Option<Node> {
    match (&state.request, &state.record.0.last) {
        (Some(request), _) => Some(request.at),
        (
            _,
            Some(
                Fact::Acknowledged { at, .. }
                | Fact::Returned { at, .. }
                | Fact::Refused { at, .. },
            ),
        ) => Some(*at).filter(|at| state.is_up(*at)),
        _ => None,
    }
}

/// The client's open or last request, on its way to the coordinator.
fn request(store: &ReplicatedStore, state: &State, way: Way) -> Tag {
    let is_write = match (&state.request, &state.record.0.last) {
        (Some(request), _) => matches!(request.phase, Phase::Write(_)),
        (_, last) => {
            matches!(last, Some(Fact::Acknowledged { .. } | Fact::Refused { what: "write", .. }))
        }
    };
    let (text, colour) = match is_write {
        true => (format!("write, W = {}", store.w), WRITE),
        false => (format!("read, R = {}", store.r), READ),
    };
    let start = way.at(0.0).0;
    let at = Place::new(start.x.max(52.0), (way.at(0.2).0.y - 22.0).max(12.0));
    tag!(g)
        .child(arrow(way).colour(colour).thick())
        .child(label(at, text).bold().colour(colour).halo())
}

/// Menus, messages, timers, and the links that work.
fn shown(frame: &Frame<'_, ReplicatedStore>) -> Shown {
    let Frame { model: store, state, .. } = *frame;
    let mut shown = Shown::of(frame);
    shown.timers.retain(|timer| timer.node != CLIENT);
    for message in &mut shown.messages {
        message.text = history::listed(&message.text, ",");
    }
    let (first, last) = (u8::from(store.coordinator != Coordinator::Client), shown.nodes.len());
    let pairs = (first..last as u8).flat_map(|b| (first..b).map(move |a| (a, b)));
    shown.wired(pairs.filter(|(a, b)| !store.is_cut(state, Node(*a), Node(*b))))
}

/// A wall between neighbours that a partition separates.
fn partition(store: &ReplicatedStore, state: &State, layout: &Layout) -> Tag {
    let wall = |at: u8| {
        let [left, right] = [at - 1, at].map(|at| layout.column(layout.nodes, Node(at)));
        let top = Place::new((left.right() + right.x) / 2.0, left.y - 4.0);
        let bottom = layout.quorums.map_or(left.bottom(), |area| area.y + area.height * 0.6);
        let line = arrow(Way::straight(top, Place::new(top.x, bottom))).headless().dashed().thick();
        let size = layout.canvas.pick(Size::Normal, Size::Small);
        let name = label(top.moved(0.0, -9.0), "partition").size(size).bold().halo();
        tag!(g).child(line.colour(Colour::Lost)).child(name.colour(Colour::Lost))
    };
    let first = if store.coordinator == Coordinator::Client { 1 } else { 2 };
    let is_cut = |at: &u8| store.is_cut(state, Node(at - 1), Node(*at));
    tag!(g).children((first..layout.count as u8).filter(is_cut).map(wall))
}

/// What a node has, and how that stands.
struct Holding<'a> {
    versions: &'a [Version],
    colour: Colour,
    status: String,
}

/// What the latest request lacked, if it is a read that returned less than the read before it.
fn went_back(frame: &Frame<'_, ReplicatedStore>) -> Option<Cart> {
    frame.recent.iter().rev().find_map(|told| match told.fact {
        Fact::WentBack { missing } => Some(Some(missing)),
        Fact::Asked { .. } | Fact::Wrote { .. } | Fact::Refused { .. } => Some(None),
        _ => None,
    })?
}

fn client<'a>(frame: &Frame<'a, ReplicatedStore>) -> Holding<'a> {
    let Frame { model: store, state, .. } = *frame;
    let holding = |versions: Option<&'a Siblings>, colour, status: &str| Holding {
        versions: versions.map_or(&[], |it| &it.0),
        colour,
        status: status.to_owned(),
    };
    if let Some(request) = &state.request {
        let (verb, colour) = match request.phase {
            Phase::Write(_) => ("writes", WRITE),
            Phase::Read(_) => ("reads", READ),
            Phase::WriteBack => ("repairs", READ),
        };
        let (replies, needed) = (request.replied.count_ones(), store.quorum(request.phase));
        // A client gets no reply before the quorum is complete.
        let written = matches!(request.phase, Phase::Write(_)).then_some(&request.versions);
        return holding(written, colour, &format!("{verb}: {replies}/{needed}"));
    }
    match &state.record.0.last {
        Some(Fact::Acknowledged { versions, .. }) => holding(Some(versions), WRITE, "wrote ✓"),
        Some(Fact::Returned { versions, is_fresh: false, .. }) => {
            holding(Some(versions), Colour::Lost, "stale read")
        }
        Some(Fact::Returned { versions, .. }) if went_back(frame).is_some() => {
            holding(Some(versions), Colour::Lost, "went back")
        }
        Some(Fact::Returned { versions, .. }) if versions.0.len() > 1 => holding(
            Some(versions),
            READ,
            if versions.0.len() == 2 { "read both" } else { "read all" },
        ),
        Some(Fact::Returned { versions, .. }) => holding(Some(versions), READ, "fresh read"),
        Some(Fact::Refused { .. }) => holding(None, Colour::Lost, "refused"),
        Some(_) => holding(None, Colour::Lost, "no reply"),
        None => holding(None, Colour::Soft, ""),
    }
}

fn server<'a>(store: &ReplicatedStore, state: &'a State, at: Node) -> Holding<'a> {
    let copy = state.copy(at);
    let ahead = store.replicas().map(|it| state.copy(it)).filter(|it| copy.lacks(it));
    let newer = Cart(ahead.fold(0, |all, it| all | it.cart().0));
    let missing = state.acknowledged.beyond(copy.cart()).or(newer.beyond(copy.cart()));
    let (colour, status) = match missing {
        _ if !state.is_up(at) => (Colour::Soft, "crashed".to_owned()),
        _ if at == store.fallback() => match store.replicas().find(|owner| state.is_owed(*owner)) {
            Some(owner) => (Colour::Wait, format!("hint for {owner}")),
            None => (Colour::Soft, "fallback".to_owned()),
        },
        _ if copy.0.len() > 1 => (Colour::Wait, "conflict".to_owned()),
        Some(missing) if missing.beyond(state.lost).is_none() => {
            (Colour::Lost, format!("{missing} is lost"))
        }
        Some(missing) => (Colour::Wait, format!("lacks {missing}")),
        None if copy.0.is_empty() => (Colour::Soft, "empty".to_owned()),
        None => (Colour::Ok, "up to date".to_owned()),
    };
    Holding { versions: &copy.0, colour, status: history::listed(&status, ",") }
}

/// A node: its icon, its name, its versions one below the other, and how it stands.
fn column(frame: &Frame<'_, ReplicatedStore>, layout: &Layout, at: Node, holding: Holding) -> Tag {
    let Holding { versions, colour, status } = holding;
    let (area, square) = (layout.column(layout.nodes, at), layout.icon(at));
    let (shape, name) = if at.0 == CLIENT {
        (Icon::Client, "Client".to_owned())
    } else {
        (Icon::Database, at.to_string())
    };
    let symbol = icon(shape, square.centre(), square.width);
    let size = layout.canvas.pick(Size::Large, Size::Normal);
    let top = square.bottom() + size.line() + 4.0;
    let shelf = Rect { y: top, height: area.bottom() - 22.0 - top, ..area }
        .inset((area.width - 130.0).max(0.0) / 2.0, 0.0);
    let has_clocks = layout.history.is_some();
    let rows = versions.len().min(2);
    let one = |(nth, version): (usize, &Version)| {
        let rect = shelf.row(nth, rows, 3.0);
        let text = match versions.len() - rows {
            more if more > 0 && nth == 0 => format!("{} +{more}", version.cart),
            _ => history::items(version, rect.width),
        };
        let note = if has_clocks {
            history::clock(frame.model, version, rect.width)
        } else {
            String::new()
        };
        let (colour, fill) = match colour {
            Colour::Lost if at.0 == CLIENT => (colour, Fill::Solid),
            _ => (history::colour_of(version), Fill::Tint),
        };
        let tile = Tile::new(text).size(if rows > 1 { Size::Normal } else { size });
        tile.note(note).colour(colour).fill(fill).draw(rect)
    };
    let nothing = match colour {
        Colour::Lost => Tile::new("✕").size(size).colour(colour).fill(Fill::Solid).draw(shelf),
        _ => shelf.draw("vacant", 6.0),
    };
    let status = label(area.at(0.5, 1.0).moved(0.0, -10.0), status).colour(colour).bold();
    let status = if status.width() > area.width - 6.0 { status.size(Size::Small) } else { status };
    tag!(g)
        .child(symbol.node_status(frame.model.node_status(frame.state, at.0)))
        .child(
            label(square.at(0.5, 1.0).moved(0.0, size.line() / 2.0 + 1.0), name).size(size).bold(),
        )
        .children(versions[versions.len() - rows..].iter().enumerate().map(one))
        .maybe(versions.is_empty().then_some(nothing))
        .child(status.within(area.width + 8.0, 1))
}

//! Lock servers at the top, each buyer's locks and pauses as bars in time, and the seats in the database below.

mod history;
mod lanes;
mod recorded;
pub(super) mod sale;
mod seats;

use super::messages::{Server, Who};
use super::model::{Buyer, State};
use super::rules::{OneSeat, Phase, Scope};
use history::History;
use kernel::{Frame, NodeStatus};
use lab_kit::view::stage::layout::Places;
use lab_kit::view::stage::{Chip, Shown, draw, signs};
use lab_kit::view::{Scene, View};
use lab_kit::web::real::Real;
use lab_kit::{Chunk, Lab, chunk};
use widgets::circle::Place;
use widgets::diagram::{Canvas, Colour, Fill, Icon, Rect, Size, Tile, icon, label};
use widgets::{legend::Sign, tag, tag::Tag, way::Way};
use yew::Html;

impl View for OneSeat {
    const SIGNS: &'static [Sign] = &[signs::TIMER];
    const COLOURS: &'static [(&'static str, Colour)] =
        &[("A", colour_of(Who(0))), ("B", colour_of(Who(1)))];

    fn stage(frame: &Frame<'_, Self>, scene: &Scene) -> Html {
        let Frame { model, state, .. } = *frame;
        let (layout, history) = (Layout::of(Canvas::of(scene.width), model), History::of(frame));
        let mut shown = Shown::of(frame);
        for message in &mut shown.messages {
            // These cross the lanes, which name what comes of them.
            message.is_quiet = message.text.ends_with("lock") || message.text.ends_with("free?");
        }
        let mut buyers = tag!(g);
        for (who, it) in state.everyone() {
            let status = status(it, shown.timers.iter().any(|timer| timer.node == who.0));
            let node = &mut shown.nodes[usize::from(who.0)];
            node.status.1 = status.to_owned();
            let chip = |seat| Chip { text: format!("seat {seat}"), tone: kernel::Tone::Plain };
            node.chips = it.seats.iter().map(chip).collect();
            buyers = buyers.child(buyer(&layout, who, it, status));
        }
        let axis = lanes::axis(&layout, &history);
        let picture = tag!(g)
            .child(seats::database(frame, &layout))
            .child(lanes::draw(&layout, &history, &axis))
            .child(tag!(g).children(model.redis().map(|at| redis(model, state, &layout, at))))
            .child(buyers);
        let places = layout.places(model, axis.x(history.now));
        draw::over(picture, shown, places, model.summary(state), &scene.callbacks)
    }

    fn real() -> Option<&'static Chunk<Real>> {
        static REAL: Chunk<Real> = chunk!(real_one_seat: Real = Real::in_terminal(recorded::panel));
        Some(&REAL)
    }
}

/// Buyers leave green, amber and red to what becomes of them.
const fn colour_of(who: Who) -> Colour {
    Colour::Owner([0, 2, 5, 4, 7][who.0 as usize % 5])
}

/// The first of some texts that has room in bold letters of a size.
fn fitting<'a>(texts: &[&'a str], size: Size, width: f64) -> &'a str {
    size.fitting(texts, width).unwrap_or_default()
}

/// Three bands, one below the other.
struct Layout {
    canvas: Canvas,
    buyers: usize,
    servers: usize,
    /// The Redis servers.
    top: Rect,
    /// The time axis, with a lane for each buyer.
    lanes: Rect,
    database: Rect,
}

impl Layout {
    fn of(canvas: Canvas, model: &OneSeat) -> Layout {
        let (top, lanes, database) = canvas.pick(
            ((12.0, 8.0, 676.0, 60.0), (136.0, 98.0, 540.0, 216.0), (12.0, 340.0, 676.0, 170.0)),
            ((6.0, 4.0, 328.0, 58.0), (58.0, 84.0, 268.0, 172.0), (6.0, 278.0, 328.0, 138.0)),
        );
        let [top, mut lanes, database] =
            [top, lanes, database].map(|(x, y, width, height)| Rect::new(x, y, width, height));
        let servers = model.redis().count();
        if servers == 0 {
            lanes = Rect { y: 30.0, height: lanes.bottom() - 30.0, ..lanes };
        }
        Layout { canvas, buyers: model.buyers.into(), servers, top, lanes, database }
    }

    fn lane(&self, who: Who) -> Rect {
        self.lanes.row(who.0.into(), self.buyers, 0.0)
    }

    /// A buyer's icon and name, left of its lane.
    fn buyer(&self, who: Who) -> Rect {
        let lane = self.lane(who);
        let row = lane.inset(0.0, ((lane.height - 66.0) / 2.0).max(0.0));
        Rect { x: self.top.x, width: lane.x - self.top.x - 2.0, ..row }
    }

    fn redis(&self, at: Server) -> Rect {
        let column = self.top.column(usize::from(at.number) - 1, self.servers, 4.0);
        Rect { width: column.width.min(280.0), ..column }
    }

    /// The database's icon and name.
    fn cylinder(&self) -> Rect {
        let (width, height) = self.canvas.pick((112.0, 96.0), (50.0, 56.0));
        Rect { width, height, ..self.database }
    }

    /// Requests leave a buyer's lane at the present instant, which has this x.
    fn places(&self, model: &OneSeat, now: f64) -> Places {
        let Canvas { width, height, is_wide, .. } = self.canvas;
        let buyers = (0..model.buyers).map(Who);
        let sheets = buyers.clone().map(|who| self.buyer(who)).chain([self.cylinder()]);
        let sheets = sheets.chain(model.redis().map(|at| self.redis(at))).collect();
        let mut places = Places::new((width, height), is_wide, sheets);
        for who in buyers {
            let start = Place::new(now, self.lane(who).centre().y);
            let down = Way::straight(start, Place::new(now, self.database.y));
            places.routes.push((who.0, model.database().node, down));
            for at in model.redis() {
                let (turn, end) = (Place::new(now, self.lanes.y), self.redis(at).at(0.5, 0.85));
                let way = Way::straight(start, turn).then(Way::bent(
                    turn,
                    (0.0, -30.0),
                    end,
                    (0.0, 30.0),
                ));
                places.routes.push((who.0, at.node, way));
            }
        }
        places
    }
}

fn status(buyer: &Buyer, has_timer: bool) -> &'static str {
    match (buyer.node_status, buyer.phase) {
        (NodeStatus::Down, _) => "crashed",
        (NodeStatus::Paused, _) => "paused",
        (_, Phase::Idle) if has_timer => "waits",
        (_, Phase::Idle) => "has left",
        (_, Phase::Locking) => "wants lock",
        (_, Phase::Reading) => "reads",
        (_, Phase::Paying) => "pays",
        (_, Phase::Writing) => "writes",
        (_, Phase::Unlocking) => "unlocks",
    }
}

fn buyer(layout: &Layout, who: Who, it: &Buyer, status: &str) -> Tag {
    let (area, colour) = (layout.buyer(who), colour_of(who));
    let side = (area.height - 6.0).min(layout.canvas.pick(40.0, 28.0));
    let middle = area.at(0.0, 0.5).moved(side / 2.0, 0.0);
    let fill = if it.phase.is_inside() { Fill::Solid } else { Fill::Tint };
    let symbol =
        icon(Icon::Client, middle, side).colour(colour).fill(fill).node_status(it.node_status);
    let words = middle.moved(side / 2.0 + 5.0, 0.0);
    let name = match layout.canvas.is_wide {
        true => label(words.moved(0.0, -5.0), format!("Buyer {who:?}")),
        false => label(words.moved(0.0, 9.0), format!("{who:?}")),
    };
    let status = label(words.moved(0.0, 11.0), status).note().start();
    tag!(g)
        .child(symbol)
        .child(name.start().bold().colour(colour))
        .maybe(layout.canvas.is_wide.then_some(status))
}

/// A Redis server, and whose locks it keeps.
fn redis(model: &OneSeat, state: &State, layout: &Layout, at: Server) -> Tag {
    let area = layout.redis(at);
    let side = if area.width > 100.0 { 42.0 } else { 0.0 };
    let rest = Rect { x: area.x + side * 1.2, width: area.width - side * 1.2, ..area };
    let locks: Vec<_> = state.locks.iter().filter(|held| held.at == at).collect();
    let shelf = Rect { y: rest.y + 23.0, height: 24.0, width: rest.width.min(230.0), ..rest };
    let lock = |nth: usize| {
        let (held, rect) = (locks[nth], shelf.column(nth, locks.len(), 2.0));
        let what = match model.scope {
            Scope::Stadium => "all".to_owned(),
            scope => format!("{} {}", scope.name(), held.key),
        };
        let who = format!("{:?}", held.who);
        let (long, short) = (format!("{what}: locked by {who}"), format!("{what}: {who}"));
        let text = fitting(&[&long, &short, &who], Size::Normal, rect.width - 4.0);
        Tile::new(text).colour(colour_of(held.who)).fill(Fill::Solid).draw(rect)
    };
    let reach = match (model.reaches(Who(0), at), model.reaches(Who(1), at)) {
        (true, true) => None,
        (true, false) => Some("only for A"),
        (false, _) => Some("not for A"),
    };
    let names = [at.to_string(), format!("R{at:?}")];
    let name = fitting(&[&names[0], &names[1]], Size::Normal, rest.width - 16.0);
    let free = Tile::new("no lock").colour(Colour::Soft).fill(Fill::Dashed);
    let symbol = icon(Icon::Cache, area.at(0.0, 0.0).moved(side / 2.0, 26.0), side);
    tag!(g)
        .maybe((side > 0.0).then_some(symbol))
        .child(label(rest.at(0.0, 0.0).moved(0.0, 12.0), name).start().bold())
        .children((0..locks.len()).map(lock))
        .maybe(locks.is_empty().then(|| free.draw(shelf)))
        .maybe(reach.map(|text| label(shelf.at(0.5, 1.0).moved(0.0, 8.0), text).note()))
}

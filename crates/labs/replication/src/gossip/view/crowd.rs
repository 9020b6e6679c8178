//! Many servers: a dot for each around s1, the gossip between them, and how many believe what.

use super::history::history;
use super::silence::{Silence, measure, seconds};
use super::spread::Spread;
use super::{colour, watched};
use crate::gossip::FailureDetector;
use crate::gossip::messages::{Fact, Kind, Message, Status};
use crate::gossip::params::Detector;
use crate::gossip::rules::Server;
use kernel::{Model, NodeStatus};
use lab_kit::Lab;
use lab_kit::view::Callbacks;
use lab_kit::view::news::{self, Lasts};
use lab_kit::view::stage::layout::Places;
use lab_kit::view::stage::{Node, Shown, draw};
use widgets::circle::{Circle, Place};
use widgets::diagram::{Canvas, Colour, Fill, Rect, Size, Tile, arrow, cross, label, spotlight};
use widgets::path::command;
use widgets::way::Way;
use widgets::{tag, tag::Tag};
use yew::Html;

type Frame<'a> = kernel::Frame<'a, FailureDetector>;

/// So many messages are drawn. More would hide the dots.
const ARROWS: usize = 24;

/// The look of a dot: one of the three beliefs, or “alive” in the newest incarnation.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
enum Dot {
    Alive,
    Suspect,
    Dead,
    Refuted,
}

impl Dot {
    const ALL: [Dot; 4] = [Dot::Alive, Dot::Suspect, Dot::Dead, Dot::Refuted];

    fn of(server: &Server, s1: &Server) -> Dot {
        let is_refuted = server.belief.incarnation > 0 && server.belief == s1.belief;
        if is_refuted { Dot::Refuted } else { Dot::ALL[server.belief.status as usize] }
    }

    fn colour(self) -> Colour {
        [Colour::Soft, Colour::Wait, Colour::Lost, Colour::Ok][self as usize]
    }

    /// Adds one to a path: a small disc, a diamond, a cross or a large disc.
    fn add(self, path: &mut String, Place { x, y }: Place, size: f64) {
        let r = size * [0.6, 1.3, 0.75, 1.05][self as usize];
        match self {
            Dot::Suspect => command(path, 'M', &[x - r, y, x, y - r, x + r, y, x, y + r]),
            Dot::Dead => {
                [r, -r].iter().for_each(|it| command(path, 'M', &[x - r, y - it, x + r, y + it]))
            }
            Dot::Alive | Dot::Refuted => {
                command(path, 'M', &[x - r, y]);
                [r, -r]
                    .iter()
                    .for_each(|it| command(path, 'a', &[r, r, 0.0, 0.0, 0.0, 2.0 * it, 0.0]));
            }
        }
    }

    fn draw(self, path: String) -> Tag {
        tag!(path, class: ["alive", "suspect", "dead", "refuted"][self as usize], d: path)
    }
}

/// Servers stand like a sunflower's seeds, evenly for any number, around a hole for s1.
struct Field {
    disc: Circle,
    hole: f64,
    count: f64,
}

impl Field {
    fn place(&self, server: u16) -> Place {
        let (nth, inner) = (f64::from(server), (self.hole / self.disc.radius).powi(2));
        let part =
            if server == 1 { 0.0 } else { (inner + (1.0 - inner) * nth / self.count).sqrt() };
        self.disc.with_radius(self.disc.radius * part).at((nth * 0.381_966).fract())
    }

    /// From one server to another, clear of the icon of s1.
    fn way(&self, from: u16, to: u16) -> Way {
        let (start, end) = (self.place(from), self.place(to));
        let clear =
            |server| (if server == 1 { self.hole * 0.7 } else { 5.0 }) / start.distance(end);
        Way::straight(start.towards(end, clear(from)), end.towards(start, clear(to)))
    }
}

/// Draws it, with the menu of s1.
pub fn crowd(frame: &Frame<'_>, canvas: Canvas, callbacks: &Callbacks) -> Html {
    let Frame { model, state, .. } = *frame;
    let (centre, radius) =
        canvas.pick((Place::new(226.0, 220.0), 206.0), (Place::new(170.0, 140.0), 132.0));
    let shrunk = lift(model, canvas) / 2.0;
    let (centre, radius) = (centre.moved(0.0, -shrunk), radius - shrunk);
    let field = Field {
        disc: Circle { centre, radius },
        hole: canvas.pick(74.0, 63.0),
        count: model.servers.into(),
    };
    let size = (radius / field.count.sqrt() * 0.56).min(9.0);
    let (mut paths, mut alive) = (<[String; 4]>::default(), Dot::Alive);
    for (number, server) in (2..).zip(&state.servers[1..]) {
        let dot = Dot::of(server, &state.servers[0]);
        dot.add(&mut paths[dot as usize], field.place(number), size);
        alive = if dot == Dot::Refuted { dot } else { alive };
    }
    let s1 =
        Rect::around(centre.moved(0.0, -12.0), canvas.pick(52.0, 40.0), canvas.pick(52.0, 40.0));
    let spread = Spread::of(frame).filter(|_| model.detector == Detector::Gossip);
    let picture = tag!(g, class: "detector")
        .children(Dot::ALL.into_iter().zip(paths).map(|(dot, path)| dot.draw(path)))
        .child(messages(frame, &field))
        .maybe(state.is_cut.then(|| partition(&field, s1)))
        .child(watched(state, s1.centre(), s1.width))
        .maybe(refutation(frame, s1.at(0.5, 0.0)))
        .maybe(false_positive(frame, s1.at(0.5, 0.0)))
        .maybe(first(frame, &field, canvas))
        .maybe(model.gossips().then(|| key(model)))
        .child(tally(frame, alive, canvas))
        .maybe(timer(frame, canvas))
        .child(spread.map_or_else(|| history(frame, canvas), |it| it.draw(model, canvas)));
    let mut actions = Vec::new();
    model.actions(state, &mut actions);
    model.by_hand(state, &mut actions);
    let menu = actions.iter().map(|action| (action.text(), action.words())).collect();
    let node = Node { name: "s1".into(), node_status: state.truth, menu, ..Node::default() };
    let shown = Shown { nodes: vec![node], ..Shown::default() };
    let places = Places::new((canvas.width, canvas.height), canvas.is_wide, vec![s1]);
    draw::over(picture, shown, places, model.summary(state), callbacks)
}

/// How far all else moves up for the chart of a rumour's rounds.
fn lift(lab: &FailureDetector, canvas: Canvas) -> f64 {
    if lab.detector == Detector::Gossip { canvas.pick(44.0, 22.0) } else { 0.0 }
}

/// Some of the messages on their way, but none that would cross s1. Gossip has the colour of its rumour.
fn messages(frame: &Frame<'_>, field: &Field) -> Tag {
    let is_clear = |it: &&Message| {
        let (from, to) = (field.place(it.from), field.place(it.to));
        let is_outside = from.towards(to, 0.5).distance(field.disc.centre) > field.hole;
        it.from.min(it.to) == 1 || is_outside && from.distance(to) < field.disc.radius * 0.8
    };
    let drawn = frame.state.flying.iter().map(|(_, it)| it).filter(is_clear);
    let step = drawn.clone().count() / ARROWS + 1;
    tag!(g, class: "rumours").children(drawn.step_by(step).map(|it| {
        let colour = if it.kind == Kind::Gossip { colour(it.belief.status) } else { Colour::Lock };
        arrow(field.way(it.from, it.to)).colour(colour)
    }))
}

/// The broken link between s1 and s2, which stands at the left of s1.
fn partition(field: &Field, s1: Rect) -> Tag {
    let s2 = field.place(2);
    let way = Way::straight(s1.edge(s2), s2);
    let words = |at: Place, text| label(at, text).size(Size::Small).end().bold().halo();
    tag!(g, class: "partition")
        .child(arrow(way.between(0.0, 0.85)).headless().dashed().thick().colour(Colour::Lost))
        .child(cross(way.at(0.45).0, 13.0))
        .child(spotlight(Rect::around(s2, 6.0, 6.0), Colour::Lost))
        .child(words(s2.moved(-10.0, 0.0), "s2"))
        .child(words(Place::new(s1.x - 3.0, s2.y + 17.0), "partition").colour(Colour::Lost))
}

/// The name of the method, and what the arrows are.
fn key(lab: &FailureDetector) -> Tag {
    let name = if lab.detector == Detector::Swim { "SWIM" } else { "Gossip" };
    tag!(g)
        .child(label(Place::new(10.0, 18.0), name).size(Size::Large).start().bold())
        .child(label(Place::new(10.0, 37.0), "→ gossip").note().start())
}

/// The answer of s1 to a rumour, while that rumour is still about.
fn refutation(frame: &Frame<'_>, above: Place) -> Option<Tag> {
    let (state, version) = (frame.state, frame.state.servers[0].belief.incarnation);
    let is_news = state.truth == NodeStatus::Up && version > 0 && !state.all(Status::Alive);
    let words = Tile::new("“I am alive”")
        .note(format!("incarnation {version}"))
        .colour(Colour::Ok)
        .fill(Fill::Outline);
    is_news.then(|| words.draw(Rect::around(above.moved(0.0, -21.0), 112.0, 36.0)))
}

/// Without these words, a paused server among crosses would look like a crashed one.
fn false_positive(frame: &Frame<'_>, above: Place) -> Option<Tag> {
    let is_wrong = frame.state.truth == NodeStatus::Paused && frame.state.counts.dead > 0;
    let words =
        Tile::new("False positive").note("s1 is alive").colour(Colour::Lost).fill(Fill::Outline);
    is_wrong.then(|| words.draw(Rect::around(above.moved(0.0, -21.0), 112.0, 36.0)))
}

/// The server that has begun a rumour, while few others know.
fn first(frame: &Frame<'_>, field: &Field, canvas: Canvas) -> Option<Tag> {
    let (by, verb, status) = frame.recent.iter().rev().find_map(|told| match told.fact {
        Fact::Suspected { by } => Some((by, "suspects s1", Status::Suspect)),
        Fact::Declared { by } => Some((by, "declares s1 dead", Status::Dead)),
        _ => None,
    })?;
    let counts = frame.state.counts;
    let believers = if status == Status::Dead { counts.dead } else { counts.suspect };
    if !(1..=4).contains(&believers)
        || frame.state.servers[usize::from(by) - 1].belief.status != status
    {
        return None;
    }
    let (at, centre, colour) = (field.place(by), field.disc.centre, colour(status));
    let is_ping = frame.model.detector == Detector::Swim && status == Status::Suspect;
    let down =
        if (at.y < centre.y && at.y > 56.0) || at.y > 2.0 * centre.y - 56.0 { -34.0 } else { 34.0 };
    let reach = field.disc.radius - 72.0;
    let wanted = Place::new(at.x.max(centre.x - reach).min(centre.x + reach), at.y + down);
    let ground = clear_of_s1(Rect::around(wanted, canvas.pick(164.0, 156.0), 40.0), centre);
    let words = ground.centre();
    let why = if is_ping { "its ping got no ack" } else { "its timeout expired" };
    let mark = tag!(g)
        .maybe(is_ping.then(|| arrow(field.way(by, 1)).dashed().thick().colour(colour)))
        .child(spotlight(Rect::around(at, 10.0, 10.0), colour))
        .child(ground.draw("clearing", 8.0))
        .child(label(words.moved(0.0, -8.0), format!("s{by} {verb}")).bold().colour(colour))
        .child(label(words.moved(0.0, 9.0), why).colour(colour));
    Some(mark)
}

/// A box that would cover s1 or its words moves below them.
fn clear_of_s1(rect: Rect, centre: Place) -> Rect {
    let s1 = Rect::new(centre.x - 58.0, centre.y - 78.0, 116.0, 112.0);
    let is_clear = rect.right() <= s1.x
        || rect.x >= s1.right()
        || rect.bottom() <= s1.y
        || rect.y >= s1.bottom();
    if is_clear { rect } else { Rect { y: s1.bottom(), ..rect } }
}

/// How many servers believe what, each number beside its kind of dot.
fn tally(frame: &Frame<'_>, alive: Dot, canvas: Canvas) -> Tag {
    let (counts, lift) = (frame.state.counts, lift(frame.model, canvas));
    let one = |(nth, (dot, count, words)): (usize, (Dot, u16, &'static str))| {
        let step = nth as f64;
        let at = canvas.pick(
            Place::new(478.0, 40.0 + (102.0 - lift / 3.0) * step),
            Place::new(18.0 + 110.0 * step, 291.0 - lift),
        );
        let mut sample = String::new();
        dot.add(&mut sample, at, canvas.pick(8.0, 5.0));
        let (left, colour) =
            (canvas.pick(22.0, 12.0), if count > 0 { dot.colour() } else { Colour::Soft });
        let number = label(at.moved(left, 0.0), count.to_string())
            .size(canvas.pick(Size::Huge, Size::Large));
        let words = label(
            at.moved(left, canvas.pick(29.0, 17.0)),
            [canvas.pick("servers ", ""), words].concat(),
        );
        // Plain gossip has these numbers in its chart.
        let has_growth = canvas.is_wide && frame.model.detector != Detector::Gossip;
        let growth = growth(frame, nth).filter(|_| has_growth);
        tag!(g)
            .child(dot.draw(sample))
            .child(number.start().bold().colour(colour))
            .child(words.start().size(canvas.pick(Size::Normal, Size::Small)))
            .maybe(growth.map(|it| label(at.moved(left, 48.0), it).start().colour(colour)))
    };
    let kinds = [
        (alive, counts.alive, "say s1 is alive"),
        (Dot::Suspect, counts.suspect, "suspect s1"),
        (Dot::Dead, counts.dead, "say s1 is dead"),
    ];
    tag!(g, class: "tally").children(kinds.into_iter().enumerate().map(one))
}

/// One of the three counts in the latest rounds, while it grows: “59 → 113 → 204”.
fn growth(frame: &Frame<'_>, nth: usize) -> Option<String> {
    let rounds = news::facts(frame, Lasts::For(frame.model.round() * 3));
    let counts = rounds.filter_map(|told| match told.fact {
        Fact::Counted { alive, suspect, dead } => Some([alive, suspect, dead][nth]),
        _ => None,
    });
    let [c, b, a] = counts.collect::<Vec<_>>()[..] else { return None };
    (a < b && b < c).then(|| format!("last rounds: {a} → {b} → {c}"))
}

/// The time-out that is nearest to its end.
fn timer(frame: &Frame<'_>, canvas: Canvas) -> Option<Tag> {
    let (lab, servers) = (frame.model, (2..).zip(&frame.state.servers[1..]));
    let all = servers.filter_map(|(number, server)| Silence::of(lab, number, server));
    let silence = all.min_by_key(|it| it.limit - it.waited)?;
    let track =
        canvas.pick(Rect::new(476.0, 366.0, 208.0, 20.0), Rect::new(10.0, 338.0, 318.0, 10.0));
    let track = Rect { y: track.y - lift(lab, canvas), ..track };
    let words = [measure(lab), &seconds(lab, silence.waited)].concat();
    let words = label(track.at(0.0, 0.0).moved(0.0, -11.0), words).start().bold();
    let limit =
        canvas.pick(track.at(1.0, 1.0).moved(0.0, 14.0), track.at(1.0, 0.0).moved(0.0, -12.0));
    let limit = label(limit, ["timeout ", &seconds(lab, silence.limit)].concat()).note().end();
    Some(silence.draw(track).child(words.colour(silence.colour())).child(limit))
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn the_words_about_s2_do_not_cover_the_answer_of_s1() {
        let centre = Place::new(226.0, 198.0);
        let above_s2 = Rect::around(centre.moved(-74.0, -40.0), 164.0, 40.0);
        assert!(clear_of_s1(above_s2, centre).y > centre.y + 30.0);
        let far = Rect::around(centre.moved(0.0, -120.0), 164.0, 40.0);
        assert_eq!(clear_of_s1(far, centre), far);
    }
}

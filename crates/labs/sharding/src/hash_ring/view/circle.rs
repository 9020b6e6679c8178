//! The ring: shards at their points, arcs in the colour of their owners, and keys at their hashes.

use std::f64::consts::TAU;

use kernel::order;
use widgets::circle::{Circle, Place};
use widgets::diagram::{Colour, Fill, Rect, Size, Tile, arrow, callout, cross, glide, label};
use widgets::path::path;
use widgets::tag;
use widgets::tag::Tag;
use widgets::way::Way;

use super::arcs::{Arc, apart, arcs, gaps};
use super::news::Caption;
use super::sample::{Named, sample};
use super::shown::{LookUp, clockwise, colour, continuum, position, turn};
use super::{Areas, Still, shares};
use crate::hash_ring::continuum::{Continuum, Point};
use crate::hash_ring::members::NodeId;
use crate::hash_ring::strategy::Strategy;

/// With more points, they have no marks of their own.
const MARKS_MAX: usize = 400;
/// A ring is searched for the next point of a shard over so many points at most.
const SEARCH_MAX: usize = 2_000;

/// The ring on its canvas.
pub struct Dial<'a> {
    still: &'a Still,
    ring: Circle,
    /// The shard whose tile is under the hand, and drawn elsewhere.
    held: Option<NodeId>,
}

/// How the points of the shards are shown.
#[derive(Clone, Copy, PartialEq)]
enum Seating {
    /// Each is a tile on the ring.
    On,
    /// Tiles would cover a key or each other, so they stand outside, on stems.
    Pinned,
    /// They are too many for names.
    Marks,
}

impl<'a> Dial<'a> {
    pub fn of(still: &'a Still) -> Dial<'a> {
        let x = if still.has_shares { 262.0 } else { 322.0 };
        let wide = Circle { centre: Place::new(x, 260.0), radius: 196.0 };
        let narrow = Circle { centre: Place::new(170.0, 168.0), radius: 122.0 };
        Dial { still, ring: still.canvas.pick(wide, narrow), held: None }
    }

    /// The same, on which nothing makes way for this shard's tile.
    pub fn without_tile(self, id: NodeId) -> Dial<'a> {
        Dial { held: Some(id), ..self }
    }

    /// The circle so far outside of the ring, on a laptop and on a phone.
    pub fn outside(&self, wide: f64, narrow: f64) -> Circle {
        self.ring.with_radius(self.ring.radius + self.still.canvas.pick(wide, narrow))
    }

    fn strategy(&self) -> &Strategy {
        &self.still.shown.placed.strategy
    }

    fn turn_of(&self, key: &Named) -> f64 {
        position(self.strategy(), key.digest).map_or(0.0, turn)
    }

    pub fn draw(&self) -> (Tag, Areas) {
        let Still { shown, news, canvas, has_shares } = self.still;
        let Some(now) = continuum(self.strategy()) else { return (tag!(g), Vec::new()) };
        let before = news.movement(shown).map(|it| shown.model.places().of(&it.before));
        let before = before.as_ref().and_then(|before| continuum(&before.strategy));
        let arcs = arcs(now, before);
        let keys = sample(self.still);
        let keys = order::sorted(keys, |key| (order::rank(self.turn_of(key)), 0));
        let mut points = self.named_points(now, before);
        points.retain(|point| Some(point.owner) != self.held);
        let seating = self.seating(&points, &keys);
        let (tiles, mut areas) = self.tiles(&points, seating, &keys);
        let room =
            canvas.pick(Rect::new(524.0, 30.0, 166.0, 460.0), Rect::new(12.0, 334.0, 316.0, 80.0));
        let (chart, rows) = has_shares.then(|| shares::draw(self.still, room)).unzip();
        if areas.len() != shown.members().shards().len() {
            areas = rows.unwrap_or_default();
        }
        let caption = Caption::of(self.still, &keys);
        let caption = match (canvas.is_wide, has_shares) {
            (true, _) => caption.draw(self.ring.centre.moved(0.0, -20.0), 210.0, 5),
            (false, true) => caption.draw(self.ring.centre.moved(0.0, -24.0), 112.0, 5),
            (false, false) => caption.draw(Place::new(170.0, 346.0), 328.0, 1),
        };
        let picture = tag!(g)
            .child(self.band(&arcs))
            .maybe((seating == Seating::Marks).then(|| self.marks(now)))
            .maybe(
                (seating != Seating::Marks && self.held.is_none())
                    .then(|| self.handovers(now, &arcs, seating)),
            )
            .maybe(keys.iter().find(|key| key.is_asked).map(|key| self.walk(key, seating)))
            .maybe((!has_shares).then(|| self.copies(&keys)))
            .child(tiles)
            .child(self.keys(&keys, seating))
            .child(caption)
            .maybe(chart);
        (picture, areas)
    }

    /// The points of the members and of shards that have just left, clockwise; none where they are many.
    fn named_points(&self, now: &Continuum, before: Option<&Continuum>) -> Vec<Point> {
        let has_left = |point: &&Point| self.still.shown.members().get(point.owner).is_none();
        let gone = before.map_or(&[][..], Continuum::points).iter().filter(has_left);
        let most = self.still.canvas.pick(24, 20);
        let points: Vec<_> = now.points().iter().chain(gone).copied().take(most + 1).collect();
        let points = if points.len() > most { Vec::new() } else { points };
        order::sorted(points, |point| (point.position.into(), 0))
    }

    fn seating(&self, points: &[Point], keys: &[Named]) -> Seating {
        let turns: Vec<_> = points.iter().map(|point| turn(point.position)).collect();
        let is_covered = |key: &Named| {
            let apart = |turn: &f64| (turn - self.turn_of(key)).abs();
            turns.iter().map(apart).any(|apart| apart.min(1.0 - apart) < 0.028)
        };
        match points {
            [] => Seating::Marks,
            _ if gaps(&turns).any(|gap| gap < 0.056) || keys.iter().any(is_covered) => {
                Seating::Pinned
            }
            _ => Seating::On,
        }
    }

    /// The arcs, as one path for each paint. Those that have a new owner are thick.
    fn band(&self, arcs: &[Arc]) -> Tag {
        let mut paths: Vec<((&str, bool), String)> = Vec::new();
        for arc in arcs {
            // Colours repeat, so two owners may have one path.
            let paint = (self.still.shown.colour(arc.owner).class(), arc.was.is_some());
            let data = self.ring.arc(arc.from, arc.to);
            match paths.iter_mut().find(|(other, _)| *other == paint) {
                Some((_, path)) => *path += &data,
                None => paths.push((paint, data)),
            }
        }
        let width = self.still.canvas.pick(12.0, 9.0);
        let draw = |((colour, has_moved), data): ((&str, bool), String)| {
            let class = [if has_moved { "arc moved " } else { "arc " }, colour].concat();
            let width = if has_moved { 2.0 * width } else { width };
            tag!(path, class: class.clone(), d: data, "stroke-width": width).key(class)
        };
        tag!(g, class: if arcs.len() > MARKS_MAX { "arcs fine" } else { "arcs" })
            .children(paths.into_iter().map(draw))
    }

    /// A mark in its shard's colour at each virtual node.
    fn marks(&self, now: &Continuum) -> Tag {
        let points = Some(now.points()).filter(|points| points.len() <= MARKS_MAX);
        let (inner, outer) = (self.outside(-6.0, -4.5), self.outside(12.0, 9.0));
        let mark = |point: &Point| {
            let (a, b) = (inner.at(turn(point.position)), outer.at(turn(point.position)));
            let class = ["mark ", self.still.shown.colour(point.owner).class()].concat();
            tag!(path, class: class, d: path(&[('M', &[a.x, a.y]), ('L', &[b.x, b.y])]))
        };
        let named = points.filter(|_| self.still.canvas.is_wide).map(|_| {
            let at = turn(now.successor(u32::MAX / 19 * 17).position);
            let from = self.outside(44.0, 0.0).at(at);
            let words = label(from.moved(-20.0, -10.0), "a tick is a virtual node");
            callout(words, from, self.outside(15.0, 0.0).at(at), Colour::Soft)
        });
        tag!(g).children(points.unwrap_or_default().iter().map(mark)).maybe(named)
    }

    /// A tile for each point, and the areas of the members among them.
    fn tiles(&self, points: &[Point], seating: Seating, keys: &[Named]) -> (Tag, Areas) {
        let Still { shown, canvas, .. } = self.still;
        let mut turns: Vec<_> = points.iter().map(|point| turn(point.position)).collect();
        let (mut circle, mut size) = (self.ring, canvas.pick((54.0, 42.0), (32.0, 26.0)));
        if seating == Seating::Pinned {
            (circle, size) = (self.outside(36.0, 28.0), canvas.pick((36.0, 24.0), (30.0, 20.0)));
            turns = apart(turns, (size.0 + 7.0) / (TAU * circle.radius));
        }
        let asked = keys.iter().find(|key| key.is_asked);
        let (mut stems, mut tiles, mut areas) = (tag!(g), tag!(g, class: "shards"), Vec::new());
        for (point, seat) in points.iter().zip(turns) {
            let (id, at) = (point.owner, circle.at(seat));
            if seating == Seating::Pinned {
                let foot = self.outside(-7.0, -5.0).at(turn(point.position));
                let knee = self.outside(13.0, 10.0).at(turn(point.position));
                let data = path(&[('M', &[foot.x, foot.y]), ('L', &[knee.x, knee.y, at.x, at.y])]);
                stems = stems.child(
                    tag!(path, class: ["mark ", shown.colour(id).class()].concat(), d: data),
                );
            }
            let is_replica = asked.is_some_and(|key| key.list[1..].contains(&id));
            let rect = Rect::around(Place::new(0.0, 0.0), size.0, size.1);
            let tile = shares::tile(self.still, id, rect, if is_replica { "replica" } else { "" });
            let key = u64::from(id) << 32 | u64::from(point.position);
            tiles = tiles.child(
                glide(at).key(key).child(rect.inset(-2.0, -2.0).draw("rim", 8.0)).child(tile),
            );
            areas.extend(shown.members().get(id).map(|_| (id, Rect::around(at, size.0, size.1))));
        }
        (tag!(g).child(stems).child(tiles), areas)
    }

    /// The circle on which arrows run.
    fn lane(&self, seating: Seating) -> Circle {
        match seating {
            Seating::On => self.outside(42.0, 27.0),
            Seating::Pinned => self.outside(18.0, 13.0),
            Seating::Marks => self.outside(34.0, 28.0),
        }
    }

    /// The way of an arrow along its lane. Its end turns towards a tile on the ring.
    fn way(&self, seating: Seating, from: f64, to: f64) -> Way {
        let (lane, bend) = (self.lane(seating), to - 0.045);
        if seating != Seating::On || bend <= from {
            return along(lane, from, to);
        }
        let (start, end) = (lane.at(bend), self.outside(29.0, 18.0).at(to - 0.012));
        let pull = |from: Place, to: Place| (to.x - from.x, to.y - from.y);
        let (ahead, above) = (lane.at(bend + 0.015), lane.at(to - 0.02));
        along(lane, from, bend).then(Way::bent(start, pull(start, ahead), end, pull(end, above)))
    }

    /// An arrow along each arc that has a new owner, up to the point of that owner.
    fn handovers(&self, now: &Continuum, arcs: &[Arc], seating: Seating) -> Tag {
        // Under multi-probe hashing a key does not stay on its arc.
        let is_plain = !matches!(self.strategy(), Strategy::MultiProbe(_));
        let moved: Vec<_> = arcs.iter().filter(|arc| is_plain && arc.was.is_some()).collect();
        let handover = |arc: &&Arc| {
            let to = arc.to + turn(now.successor(arc.end).position.wrapping_sub(arc.end));
            let name = |id| self.still.shown.name(id);
            let was = ["were on ", &name(arc.was.unwrap_or_default()), ","].concat();
            let is = ["now stop at ", &name(arc.owner)].concat();
            let words =
                self.beside(arc.from.midpoint(arc.to), was, is).filter(|_| moved.len() == 1);
            let from = arc.from + (to - arc.from) * 0.12;
            tag!(g).child(arrow(self.way(seating, from, to)).thick()).maybe(words)
        };
        tag!(g, class: "handovers").children(moved.iter().map(handover))
    }

    /// Two lines beside the right half of the ring, where no chart stands.
    fn beside(&self, turn: f64, first: String, second: String) -> Option<Tag> {
        let at = self.outside(56.0, 0.0).at(turn);
        let has_room =
            self.still.canvas.is_wide && !self.still.has_shares && (0.1..0.4).contains(&turn);
        has_room.then(|| {
            tag!(g)
                .child(label(at.moved(0.0, -9.0), first).start().within(690.0 - at.x, 1))
                .child(label(at.moved(0.0, 9.0), second).start().bold().within(690.0 - at.x, 1))
        })
    }

    /// The turn of a key, and that at which it meets a shard clockwise.
    fn way_to(&self, digest: u64, id: NodeId) -> Option<(f64, f64)> {
        let from = position(self.strategy(), digest)?;
        let mut ahead = clockwise(continuum(self.strategy())?, from).take(SEARCH_MAX);
        let met = ahead.find(|point| point.owner == id)?;
        Some((turn(from), turn(from) + turn(met.position.wrapping_sub(from))))
    }

    /// The way of the key that is looked up, to the shard that answers.
    fn walk(&self, key: &Named, seating: Seating) -> Tag {
        let by = key.answers.unwrap_or(key.owner());
        let Some((from, to)) = self.way_to(key.digest, by) else { return tag!(g) };
        let lane = self.lane(seating);
        let ink = if key.answers.is_some() { Colour::Ink } else { Colour::Lost };
        let way = self.way(seating, from, to.max(from + 0.001));
        let stem = Way::straight(self.outside(12.0, 9.0).at(from), lane.at(from));
        let name = |id| self.still.shown.name(id);
        let words = match by == key.owner() {
            true => self.beside(
                from + (to - from) * 0.3,
                "clockwise,".to_owned(),
                ["up to ", &name(by)].concat(),
            ),
            false => {
                let past = ["past ", &name(key.owner()), ","].concat();
                self.beside(from + (to - from) * 0.3, past, ["on to ", &name(by)].concat())
            }
        };
        // A way that is too short for an arrow gets a pointer to its key.
        let way = if way.length() < 16.0 { stem.reversed() } else { stem.then(way) };
        let probe = |position| {
            let at = self.outside(-11.0, -8.0).at(turn(position));
            tag!(circle, class: Fill::Solid.class(Colour::Ink), cx: at.x, cy: at.y, r: "2")
        };
        let probes = match self.strategy() {
            Strategy::MultiProbe(probes) => probes.positions(key.digest).map(probe).collect(),
            _ => Vec::new(),
        };
        tag!(g, class: "journey")
            .child(arrow(way).thick().colour(ink))
            .maybe(words)
            .children(probes)
    }

    /// The copies of the key in focus, if it has several. Each hangs on the shard that holds it.
    fn copies(&self, keys: &[Named]) -> Tag {
        let Still { shown, canvas, .. } = self.still;
        let focus = shown.model.key_name(&shown.focus());
        let key = keys.iter().find(|key| key.name == focus && key.list.len() > 1);
        let Some(key) = key else { return tag!(g) };
        let copy = |(nth, id): (u32, &NodeId)| {
            let (_, turn) = self.way_to(key.digest, *id)?;
            let (at, paint) = (self.outside(-74.0, -56.0).at(turn), shown.colour(*id));
            let rect = Rect::around(at, canvas.pick(66.0, 38.0), canvas.pick(38.0, 18.0));
            let role = if nth == 0 { "owner".to_owned() } else { format!("replica {nth}") };
            let tile = Tile::new(focus.clone()).note(role).colour(paint);
            let stem = arrow(Way::straight(self.ring.at(turn), at)).headless().colour(paint);
            let mark = shown.is_dead(*id).then(|| cross(rect.at(1.0, 0.0), canvas.pick(11.0, 8.0)));
            Some(tag!(g).child(stem).child(tile.draw(rect)).maybe(mark))
        };
        tag!(g, class: "copies").children((0..).zip(&key.list).filter_map(copy))
    }

    /// The keys on the ring, with their names inside.
    fn keys(&self, keys: &[Named], seating: Seating) -> Tag {
        let Still { shown, canvas, .. } = self.still;
        let turns = keys.iter().map(|key| self.turn_of(key)).collect();
        let draw = |(key, seat): (&Named, f64)| {
            let at = self.ring.at(self.turn_of(key));
            let is_strong = key.is_asked || key.was.is_some();
            let radius = canvas.pick(7.5, 5.5) + if is_strong { 1.5 } else { 0.0 };
            let owner = key.answers.unwrap_or(key.owner());
            let class = ["dot ", colour(owner).class()].concat();
            let name = |at| {
                let (size, width) = canvas.pick((Size::Normal, 66.0), (Size::Small, 42.0));
                let name = label(at, key.short(size, is_strong, width)).size(size);
                (if is_strong { name.bold() } else { name }).halo()
            };
            // Among many points, the place of a key does not show whose it is.
            let note = ((seating == Seating::Marks || self.held.is_some() && key.was.is_some())
                && canvas.is_wide)
                .then(|| match key.was {
                    Some(was) => [&shown.name(was), " → ", &shown.name(owner)].concat(),
                    None => shown.name(owner),
                });
            let high = if note.is_some() { 26.0 } else { 10.0 };
            let wide =
                name(at).width().max(if key.was.is_some() && note.is_some() { 52.0 } else { 0.0 });
            let wide = wide.min(canvas.pick(66.0, 42.0));
            let edge = self.outside(-20.0, -13.0);
            let inwards = Circle { centre: Place::new(0.0, 0.0), radius: -0.5 }.at(seat);
            let middle = edge.at(seat).moved(inwards.x * wide, inwards.y * high);
            let is_shifted = (seat - self.turn_of(key)).abs() > 0.012;
            let stem = is_shifted
                .then(|| arrow(Way::straight(at, edge.at(seat))).headless().colour(Colour::Soft));
            let note = note.map(|note| {
                label(middle.moved(0.0, 7.0), note)
                    .note()
                    .bold()
                    .colour(colour(owner))
                    .within(90.0, 1)
            });
            tag!(g, class: if key.was.is_some() { "key moved" } else { "key" })
                .maybe(stem)
                .child(match key.answers {
                    Some(_) => tag!(circle, class: class, cx: at.x, cy: at.y, r: radius),
                    None => cross(at, 1.5 * radius),
                })
                .child(name(middle.moved(0.0, 5.0 - high / 2.0)))
                .maybe(note)
        };
        tag!(g, class: "keys")
            .children(keys.iter().zip(apart(turns, canvas.pick(0.046, 0.05))).map(draw))
    }

    /// The place of a look-up: it comes in from outside, and follows the ring to its shard.
    pub fn look_up(&self, look_up: &LookUp) -> Option<Place> {
        let (from, to) = self.way_to(look_up.digest, look_up.to)?;
        let start = self.outside(48.0, 34.0).at(from);
        let way = Way::straight(start, self.ring.at(from)).then(along(self.ring, from, to));
        Some(way.at(look_up.part).0)
    }
}

/// The way along a circle from one turn to a later one.
fn along(circle: Circle, from: f64, to: f64) -> Way {
    let pieces = ((to - from) * 120.0) as u32 + 1;
    let at = |nth: u32| circle.at(from + (to - from) * f64::from(nth) / f64::from(pieces));
    (1..pieces)
        .fold(Way::straight(at(0), at(1)), |way, nth| way.then(Way::straight(at(nth), at(nth + 1))))
}

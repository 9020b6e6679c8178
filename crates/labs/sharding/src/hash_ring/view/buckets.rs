//! The strategies without a ring: a column for each shard, and a row for each key.

use kernel::order;
use lab_kit::measure::numbers::percentage;
use widgets::circle::Place;
use widgets::diagram::{Colour, Fill, Rect, Size, Tile, arrow, cross, glide, label};
use widgets::tag;
use widgets::tag::Tag;
use widgets::way::Way;

use super::news::Caption;
use super::sample::{Named, sample};
use super::shown::{LookUp, colour};
use super::{Areas, Still, shares};
use crate::hash_ring::members::NodeId;
use crate::hash_ring::numbers;
use crate::hash_ring::placement::Placement;
use crate::hash_ring::strategy::Kind;

/// The least width of a column whose keys have their names on them.
const COLUMN_MIN: f64 = 52.0;

/// The columns on their canvas.
pub struct Buckets<'a> {
    still: &'a Still,
    /// The members and the shards that have just left, in order.
    ids: Vec<u64>,
    table: Rect,
    /// Whether the columns are too narrow for names. Keys are then dots, with their names at the left.
    is_dense: bool,
}

impl<'a> Buckets<'a> {
    pub fn of(still: &'a Still) -> Buckets<'a> {
        let Still { shown, news, canvas, .. } = still;
        let left = news.movement(shown).map_or(&[][..], |movement| movement.change.removed());
        let ids = shown.members().shards().iter().map(|shard| shard.id).chain(left.iter().copied());
        let mut ids: Vec<_> = ids.map(u64::from).collect();
        order::numbers(&mut ids);
        ids.dedup();
        let table =
            canvas.pick(Rect::new(12.0, 108.0, 676.0, 402.0), Rect::new(6.0, 98.0, 328.0, 316.0));
        let is_dense = table.width / (ids.len() as f64) < COLUMN_MIN;
        let names = if is_dense { canvas.pick(150.0, 130.0) } else { 0.0 };
        let table = Rect { x: table.x + names, width: table.width - names, ..table };
        Buckets { still, ids, table, is_dense }
    }

    fn column(&self, id: NodeId) -> Rect {
        let nth = self.ids.partition_point(|other| *other < u64::from(id));
        let gap = if self.is_dense { 0.0 } else { self.still.canvas.pick(10.0, 4.0) };
        self.table.column(nth, self.ids.len(), gap)
    }

    /// The part of the table below the heads of its columns.
    fn body(&self) -> Rect {
        let head = if self.is_dense { 26.0 } else { self.still.canvas.pick(74.0, 54.0) };
        Rect { y: self.table.y + head, height: self.table.height - head - 6.0, ..self.table }
    }

    pub fn draw(&self) -> (Tag, Areas) {
        let Still { shown, canvas, .. } = self.still;
        // A key keeps its row, whatever becomes of the shards.
        let first = shown.model.places().of(&shown.model.first);
        let keys =
            order::sorted(sample(self.still), |key| (first.strategy.locate(key.digest).into(), 0));
        let caption = Caption::of(self.still, &keys);
        let caption = caption.draw(Place::new(canvas.width / 2.0, 26.0), canvas.width - 24.0, 2);
        let row = |(nth, key): (usize, &Named)| {
            let row = self.body().row(nth, keys.len().max(12), 3.0);
            if self.is_dense { self.dots(key, row) } else { self.tiles(key, row) }
        };
        let (columns, areas) =
            if self.is_dense { (self.axis(), Vec::new()) } else { self.columns() };
        let rows = tag!(g, class: "keys").children(keys.iter().enumerate().map(row));
        (tag!(g).child(caption).child(columns).child(rows), areas)
    }

    fn columns(&self) -> (Tag, Areas) {
        let Still { shown, news, canvas, .. } = self.still;
        let (mut columns, mut areas) = (tag!(g, class: "shards"), Vec::new());
        for id in self.ids.iter().map(|id| *id as NodeId) {
            let (column, index) = (self.column(id), shown.members().index(id));
            // A column is drawn around its own axis, so that it glides aside for a new one.
            let (axis, high) = (Place::new(column.centre().x, 0.0), canvas.pick(42.0, 28.0));
            areas.extend(index.map(|_| (id, Rect { height: high, ..column })));
            let column = Rect { x: -column.width / 2.0, ..column };
            let head = Rect { height: high, ..column };
            let rule = match (index, shown.model.places().kind()) {
                (None, _) => String::new(),
                (Some(index), Kind::Modulo) if column.width >= 74.0 => format!("remainder {index}"),
                (Some(index), Kind::Jump) if column.width >= 56.0 => format!("bucket {index}"),
                (Some(_), _) => percentage(shown.share(id)),
            };
            let size = if column.width >= 100.0 { Size::Normal } else { Size::Small };
            let rule = label(head.at(0.5, 1.0).moved(0.0, canvas.pick(15.0, 12.0)), rule);
            let paint = if index.is_some() { shown.colour(id) } else { Colour::Soft };
            let bucket = glide(axis)
                .child(column.draw(["bucket ", paint.class()].concat(), 6.0))
                .child(shares::tile(self.still, id, head, ""))
                .child(rule.size(size).colour(paint));
            let is_new = news.movement(shown).is_some_and(|it| it.change.adds(id));
            let class = if is_new { "column new" } else { "column" };
            columns = columns.child(tag!(g, class: class).key(u64::from(id)).child(bucket));
        }
        (columns, areas)
    }

    /// Many shards, side by side without borders.
    fn axis(&self) -> Tag {
        let members = self.still.shown.members();
        let shards = numbers::things(members.count(), "shard", "shards") + ", side by side";
        tag!(g, class: "shards")
            .child(self.table.draw("bucket c-soft", 6.0))
            .child(label(self.table.at(0.5, 0.0).moved(0.0, 13.0), shards).colour(Colour::Soft))
    }

    /// A key in the column of its owner, its replicas, and an arrow from where it was.
    fn tiles(&self, key: &Named, row: Rect) -> Tag {
        let cell = |id| {
            let column = self.column(id);
            let middle = Place::new(column.centre().x, row.centre().y);
            Rect::around(middle, (column.width * 0.45 + 21.0).min(92.0), row.height)
        };
        let size = self.still.canvas.pick(Size::Normal, Size::Small);
        let name = key.short(Size::Small, true, cell(key.owner()).width - 4.0);
        let tile = |id, fill| Tile::new(name.clone()).size(size).colour(colour(id)).fill(fill);
        let (owner, at) = (key.owner(), cell(key.owner()));
        let moved = key.was.map(|was| {
            let from = cell(was);
            let way = Way::straight(from.edge(at.centre()), at.edge(from.centre()));
            let ghost = tile(was, Fill::Dashed).colour(Colour::Soft);
            let trail = tag!(g, class: "trail").child(ghost.draw(from));
            trail.child(arrow(way).colour(colour(owner)))
        });
        let copies = key.list[1..].iter().filter(|id| Some(**id) != key.was);
        let copies = copies.map(|id| {
            Tile::new("replica")
                .size(Size::Small)
                .colour(colour(*id))
                .fill(Fill::Wash)
                .draw(cell(*id))
        });
        let is_strong = key.is_asked || key.was.is_some();
        let own = tile(owner, if is_strong { Fill::Solid } else { Fill::Outline });
        let own = if key.answers.is_some() { own } else { own.colour(Colour::Lost) };
        let local = Rect::around(Place::new(0.0, 0.0), at.width, at.height);
        // A key first glides with its old column, and then crosses to its new one. Two groups take turns
        // in crossing, so that a change can undo the last crossing at once while its own waits.
        let start = cell(key.was.unwrap_or(owner)).centre();
        let cross_over = |tile: Tag, turn: u32| {
            let is_due = key.was.is_some() && self.still.shown.members().count() % 2 == turn;
            let by = Place::new(if is_due { at.centre().x - start.x } else { 0.0 }, 0.0);
            tag!(g, class: if is_due { "crossing" } else { "" }).child(glide(by).child(tile))
        };
        tag!(g, class: if key.was.is_some() { "key moved" } else { "key" })
            .child(tag!(g).children(copies))
            .maybe(moved)
            .child(glide(start).child((0..2).fold(own.draw(local), cross_over)))
            .maybe(key.answers.is_none().then(|| cross(at.at(1.0, 0.5), 9.0)))
    }

    /// A key among many shards: its name and owner at the left, and a dot at the place of that owner.
    fn dots(&self, key: &Named, row: Rect) -> Tag {
        let Still { shown, canvas, .. } = self.still;
        let at = |id| Place::new(self.column(id).centre().x, row.centre().y);
        let (owner, size) = (key.owner(), canvas.pick(Size::Normal, Size::Small));
        let is_strong = key.is_asked || key.was.is_some();
        let name = key.short(size, is_strong, canvas.pick(56.0, 38.0));
        let name = label(Place::new(12.0, row.centre().y), name).size(size).start();
        let name = if is_strong { name.bold() } else { name };
        let from = key.was.map(|was| shown.name(was) + "→").unwrap_or_default();
        let whose = label(row.at(0.0, 0.5).moved(-8.0, 0.0), from + &shown.name(owner));
        let way =
            key.was.map(|was| Way::straight(at(was), at(owner))).filter(|way| way.length() > 14.0);
        let way = way.map(|way| way.between(0.0, 1.0 - 6.0 / way.length()));
        let dot = match key.answers {
            Some(_) => tag!(circle, class: ["dot ", colour(owner).class()].concat(), r: "6"),
            None => cross(Place::new(0.0, 0.0), 9.0),
        };
        tag!(g, class: if key.was.is_some() { "key moved" } else { "key" })
            .child(name)
            .child(whose.note().colour(colour(owner)).end().within(80.0, 1))
            .maybe(way.map(|way| arrow(way).colour(colour(owner))))
            .child(glide(at(owner)).child(dot))
    }

    /// The place of a look-up: it rises beside the keys of its shard.
    pub fn look_up(&self, look_up: &LookUp) -> Option<Place> {
        self.still.shown.members().get(look_up.to)?;
        let column = self.column(look_up.to);
        let x = column.x + (column.width / 2.0).min(7.0);
        Some(Place::new(x, column.bottom()).towards(Place::new(x, column.y + 24.0), look_up.part))
    }
}

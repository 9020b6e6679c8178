//! The B+ tree on the left, and the LSM tree on the right.

use super::super::measures::lsm_amplification;
use super::super::model::Fact;
use super::super::order::{Field, ORDERS_PER_PAGE};
use super::super::trees::{B_TREE, Batch, LSM_TREE, NAMES, Trees};
use super::super::words;
use super::Picture;
use super::layouts::Drawing;
use super::pages::{Grid, Light, Sketch, WRITTEN, lines};
use kernel::decimal::fixed;
use lab_kit::measure::numbers::counted;
use widgets::circle::Place;
use widgets::diagram::{Colour, Fill, Rect, Size, Tile, label};
use widgets::tag;
use widgets::tag::Tag;

impl Picture<'_> {
    pub fn trees(&self, trees: &Trees) -> Tag {
        let batch =
            if let Some(Fact::Batch(batch)) = &self.state.latest.0 { Some(&**batch) } else { None };
        let key = if trees.key == Field::Id { "id" } else { "customer" };
        let title =
            format!("{} of {} orders, sorted by {key}", trees.orders.len(), self.settings.orders);
        let title = label(Place::new(self.canvas.width / 2.0, self.canvas.pick(14.0, 9.0)), title);
        let area = self
            .canvas
            .pick(Rect::new(8.0, 36.0, 684.0, 450.0), Rect::new(2.0, 22.0, 336.0, 368.0));
        let half = |tree| {
            self.tree(trees, tree, batch, area.column(tree, 2, self.canvas.pick(36.0, 10.0)))
        };
        tag!(g)
            .child(title.bold().size(self.canvas.pick(Size::Large, Size::Normal)))
            .children([B_TREE, LSM_TREE].map(half))
    }

    fn tree(&self, trees: &Trees, tree: usize, batch: Option<&Batch>, place: Rect) -> Tag {
        let size = self.canvas.pick(Size::Normal, Size::Small);
        let light = batch.map_or(Light::default(), |it| Light::all(&it.changed[tree], WRITTEN));
        let mut drawing = Drawing::new(self.settings, light, true);
        drawing.key = batch.filter(|it| it.wrong.is_some()).map(|it| it.key);
        let area = Rect {
            y: place.y + 52.0,
            height: place.height - self.canvas.pick(172.0, 178.0),
            ..place
        };
        let room = usize::from(self.settings.orders).div_ceil(ORDERS_PER_PAGE);
        if tree == B_TREE {
            self.leaves(&mut drawing, trees, area, room * 3 / 2);
        } else {
            drawing.lsm(trees.lsm(), area, room * 3 / 2);
        }
        let event =
            batch.map(|it| label(place.at(0.5, 0.0).moved(0.0, 27.0), event(trees, it, tree)));
        tag!(g)
            .child(label(place.at(0.5, 0.0).moved(0.0, 8.0), NAMES[tree]).bold().size(Size::Large))
            .maybe(event.map(|it| it.bold().size(size).colour(WRITTEN).within(place.width, 2)))
            .child(drawing.finish())
            .child(self.totals(trees, tree, batch, Rect { y: area.bottom(), ..place }))
    }

    /// The leaves in the order of their keys, below the inner pages.
    fn leaves(&self, drawing: &mut Drawing<'_>, trees: &Trees, area: Rect, room: usize) {
        let pages = trees.stores[B_TREE].files[0].pages();
        let root = Rect::around(area.at(0.5, 0.0).moved(0.0, 12.0), 92.0, 22.0);
        let below = Rect { y: area.y + 52.0, height: area.height - 52.0, ..area };
        let grid = Grid::fitting(below, pages.len().max(room).max(16), 1.5);
        let first_row = (0..grid.across.min(pages.len()))
            .map(|nth| (root.at(0.5, 1.0), grid.cell(nth).at(0.5, 0.0)));
        drawing.marks.push(lines(first_row, false, Colour::Soft));
        drawing.marks.push(
            Tile::new("inner pages")
                .size(Size::Small)
                .fill(Fill::Dashed)
                .colour(Colour::Soft)
                .draw(root),
        );
        for (nth, page) in pages.iter().enumerate() {
            drawing.page(0, page.number, grid.cell(nth), Sketch::Values);
        }
    }

    /// The write amplification with its closed form, and the pages of a read.
    fn totals(&self, trees: &Trees, tree: usize, batch: Option<&Batch>, place: Rect) -> Tag {
        let size = self.canvas.pick(Size::Normal, Size::Small);
        let line =
            |down: f64, text: String| label(place.at(0.5, 0.0).moved(0.0, down), text).size(size);
        let (written, pages) =
            (trees.stores[tree].pages_written(), trees.orders.len().div_ceil(ORDERS_PER_PAGE));
        let sum = self.canvas.pick(
            format!("{} written for {pages} pages of orders", counted(written, "page")),
            format!("{} for {pages}", counted(written, "page")),
        );
        let read = match batch {
            Some(it) if it.wrong == Some(tree) => {
                let text = format!(
                    "✕ {}: {} of {}",
                    words::key(self.settings, it),
                    it.found.1[tree],
                    it.found.0
                );
                line(110.0, text + self.canvas.pick(" orders found", ""))
                    .bold()
                    .colour(Colour::Lost)
            }
            _ if trees.wrong[tree] > 0 => {
                line(110.0, ["✕ ", &counted(trees.wrong[tree], "wrong read")].concat())
                    .bold()
                    .colour(Colour::Lost)
            }
            _ => line(110.0, format!("{} pages per read", fixed(trees.pages_per_read(tree), 1)))
                .bold(),
        };
        tag!(g)
            .child(
                line(26.0, fixed(trees.amplification(tree), 1) + "×")
                    .size(Size::Huge)
                    .bold()
                    .colour(WRITTEN),
            )
            .child(line(55.0, "write amplification".to_owned()).bold())
            .child(line(72.0, sum))
            .maybe(
                self.formula()
                    .filter(|_| tree == LSM_TREE)
                    .map(|it| line(89.0, it).colour(Colour::Soft)),
            )
            .child(read)
    }

    /// The closed form for the end of the run.
    fn formula(&self) -> Option<String> {
        let value = fixed(lsm_amplification(self.settings)?, 1);
        Some(format!("{}: {value}×", self.canvas.pick("at the end, by its formula", "at the end")))
    }
}

/// What the latest orders did to a tree.
fn event(trees: &Trees, batch: &Batch, tree: usize) -> String {
    let count = batch.changed[tree].count;
    let pages = counted(count, "page");
    let new = counted(((batch.orders - 1) % ORDERS_PER_PAGE + 1) as u64, "new order");
    let flushed: usize = trees.lsm().runs.last().map_or(0, |run| run.pages().map(<[_]>::len).sum());
    match (tree, count, batch.merged) {
        (B_TREE, ..) => format!("{pages} changed for {new}"),
        (_, 0, _) => "the latest orders go to the memtable".to_owned(),
        (_, _, 0) => format!("{pages} written for {}", counted(flushed as u64, "new order")),
        (_, _, runs) => format!("the memtable is merged with {}", counted(runs as u64, "run")),
    }
}

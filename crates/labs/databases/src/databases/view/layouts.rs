//! The layout of a store, at any size: where its files and pages are.

use super::super::file::{File, Role};
use super::super::lsm::Lsm;
use super::super::order::{Field, ORDERS_PER_PAGE};
use super::super::params::Settings;
use super::super::shop::{Asked, Shop};
use super::super::store::Store;
use super::pages::{Grid, Light, Pages, Sketch, WRITTEN, dots, lines};
use lab_kit::measure::numbers::counted;
use widgets::circle::Place;
use widgets::diagram::{Colour, Fill, Rect, Size, Tile, arrow, cross, label, spotlight};
use widgets::tag;
use widgets::tag::Tag;
use widgets::way::Way;

/// The height of a file's name.
const CAPTION: f64 = 18.0;

/// A store while it is drawn.
pub struct Drawing<'a> {
    pub settings: &'a Settings,
    pub light: Light<'a>,
    /// The question whose orders are marked, with the shop that has them.
    pub asked: Option<(&'a Asked, &'a Shop)>,
    /// The key that the Bloom filters of an LSM tree were asked for.
    pub key: Option<u16>,
    /// Whether its files are named.
    pub is_large: bool,
    /// The files that are left out.
    pub hidden: &'static [Role],
    /// The file and number of a page that is looked into.
    pub focus: Option<(usize, u32)>,
    /// The place of that page, once it is drawn.
    pub focus_place: Option<Rect>,
    pages: Pages,
    /// The file and the middle of each lit page.
    lit: Vec<(usize, Place)>,
    /// Everything above the pages.
    pub marks: Vec<Tag>,
}

impl<'a> Drawing<'a> {
    pub fn new(settings: &'a Settings, light: Light<'a>, is_large: bool) -> Drawing<'a> {
        let (pages, lit, marks) = Default::default();
        Drawing {
            settings,
            light,
            asked: None,
            key: None,
            is_large,
            hidden: &[],
            focus: None,
            focus_place: None,
            pages,
            lit,
            marks,
        }
    }

    pub fn finish(self) -> Tag {
        tag!(g).child(self.pages.draw(self.light.colour)).children(self.marks)
    }

    pub fn page(&mut self, file: usize, page: u32, place: Rect, sketch: Sketch) {
        let is_lit = self.light.is_on(file, page);
        self.pages.add(place, sketch, is_lit);
        self.lit.extend(is_lit.then_some((file, place.centre())));
        if self.focus == Some((file, page)) {
            self.focus_place = Some(place);
        }
    }

    pub fn store(&mut self, store: &Store, area: Rect) {
        if let Some(lsm) = &store.lsm {
            return self.lsm(lsm, area, lsm.page_count() as usize);
        }
        if matches!(store.files[0].role, Role::Column(_)) {
            return self.columns(store, area);
        }
        // The files that make the layout are on the left, and the others beside them.
        let files = store.files.iter().enumerate().filter(|it| !self.hidden.contains(&it.1.role));
        let files: Vec<_> = files.collect();
        let main = 1 + usize::from(files.iter().any(|it| it.1.role == Role::Dishes));
        let (others, gap) = (files.len() - main, area.width / 30.0);
        let left = Rect { width: area.width * if others > 0 { 0.66 } else { 1.0 }, ..area };
        let right =
            Rect::new(left.right() + gap, area.y, area.width - left.width - gap, area.height);
        for (at, (nth, file)) in files.into_iter().enumerate() {
            let place = match (at, main) {
                (0, 1) => left,
                (0, _) => Rect { height: area.height * 0.66, ..left },
                (1, 2) => {
                    Rect { y: area.y + area.height * 0.68, height: area.height * 0.32, ..left }
                }
                _ => right.row(at - main, others, gap / 4.0),
            };
            let lit = file.pages().iter().filter(|page| self.light.is_on(nth, page.number)).count();
            let place = self.captioned(place, name(file.role), lit, file.pages().len());
            match file.role {
                Role::Edges => self.graph(file, place),
                Role::Points => self.series(file, place),
                Role::Words if nth == 0 => self.words(file, place),
                Role::Tastes if nth == 0 => self.vectors(file, place),
                _ => self.plain(nth, file, place),
            }
        }
    }

    /// Draws lines from the page of an index to the few pages that it led to.
    pub fn pointers(&mut self, index: usize) {
        let Some(&(_, from)) =
            self.lit.iter().find(|it| it.0 == index).filter(|_| self.lit.len() <= 24)
        else {
            return;
        };
        let targets = || self.lit.iter().filter(|it| it.0 != index).map(|it| it.1);
        let marks = [
            lines(targets().map(|to| (from, to)), true, self.light.colour),
            dots(targets(), 5.0, self.light.colour),
        ];
        self.marks.splice(0..0, marks);
    }

    /// Draws the pointer that an index lacks: a broken line to the page in focus, which holds this order.
    pub fn missing_pointer(&mut self, index: usize, id: u64, note: Rect) {
        let from = self.lit.iter().find(|it| it.0 == index).map(|it| it.1);
        let Some((from, page)) = from.zip(self.focus_place) else { return };
        let to = page.inset(-4.0, -4.0).edge(from);
        let words = Tile::new(format!("Order {id} is in the table, not in the index"));
        let foot = page.at(0.5, 1.0).moved(0.0, 2.0);
        self.marks.extend([
            arrow(Way::straight(from, to)).dashed().headless().colour(Colour::Lost).draw(),
            cross(Place::new((from.x + to.x) / 2.0, (from.y + to.y) / 2.0), 12.0),
            spotlight(page.inset(2.0, 2.0), Colour::Lost),
            arrow(Way::straight(foot, Place::new(foot.x, note.y)))
                .headless()
                .colour(Colour::Lost)
                .draw(),
            words.colour(Colour::Lost).draw(note),
        ]);
    }

    /// Writes a name with its count of lit pages above a place, and returns the rest of the place.
    fn captioned(&mut self, place: Rect, name: &str, lit: usize, all: usize) -> Rect {
        if !self.is_large {
            return place;
        }
        let (long, short) = (format!("{name}: {lit} of {all}"), format!("{name}: {lit}"));
        let words = if lit == 0 {
            name
        } else {
            Size::Small.fitting(&[&long, &short], place.width).unwrap_or(name)
        };
        let text = label(place.at(0.0, 0.0).moved(0.0, 7.0), words).start().note();
        self.marks
            .push(if lit > 0 { text.bold().colour(self.light.colour) } else { text }.halo().draw());
        Rect { y: place.y + CAPTION, height: place.height - CAPTION, ..place }
    }

    fn plain(&mut self, nth: usize, file: &File, place: Rect) {
        let sketch = match file.role {
            Role::Rows | Role::Dishes => Sketch::Table,
            Role::Sorted(_) => Sketch::Document,
            Role::Buckets => Sketch::Pair,
            _ => Sketch::Blank,
        };
        let pages = file.pages();
        let grid = Grid::fitting(place, pages.len().max(12), sketch.aspect());
        for (at, page) in pages.iter().enumerate() {
            self.page(nth, page.number, grid.cell(at), sketch);
        }
    }

    /// Draws the pages of each list side by side in the place of that list.
    pub fn lists(&mut self, file: &File, count: usize, place: impl Fn(usize) -> Rect) {
        let (pages, mut lengths) = (file.pages(), vec![(0, 0); count]);
        pages.iter().for_each(|page| lengths[usize::from(page.list)].1 += 1);
        for page in pages {
            let (drawn, length) = &mut lengths[usize::from(page.list)];
            self.page(
                0,
                page.number,
                place(page.list.into()).column(*drawn, *length, 0.0),
                Sketch::Blank,
            );
            *drawn += 1;
        }
    }

    fn columns(&mut self, store: &Store, area: Rect) {
        let head = if self.is_large { 30.0 } else { 0.0 };
        let width = |file: &File| f64::from(file.role.bytes() + 14);
        let unit = area.width / store.files.iter().map(width).sum::<f64>();
        let mut x = area.x;
        for (nth, file) in store.files.iter().enumerate() {
            let column =
                Rect::new(x, area.y + head, (width(file) - 3.0) * unit, area.height - head);
            let pages = file.pages();
            let gap = (column.height / pages.len() as f64 / 8.0).min(3.0);
            for (at, page) in pages.iter().enumerate() {
                self.page(nth, page.number, column.row(at, pages.len(), gap), Sketch::Values);
            }
            if self.is_large {
                // The names of the narrow columns take turns in two lines. The third gives way to the long first.
                let at = column.at(0.0, 0.0).moved(
                    if nth == 2 { 5.0 } else { 0.0 },
                    if nth < 5 && nth % 2 == 0 { -23.0 } else { -9.0 },
                );
                let text = label(at, name(file.role)).start().note();
                let is_lit = pages.iter().any(|page| self.light.is_on(nth, page.number));
                self.marks
                    .push(if is_lit { text.bold().colour(self.light.colour) } else { text }.draw());
            }
            x += width(file) * unit;
        }
    }

    /// Draws the memtable above the runs, with pages of a size at which so many would fit.
    pub fn lsm(&mut self, lsm: &Lsm, area: Rect, room: usize) {
        let memory = usize::from(self.settings.memory);
        let top = Rect { height: (area.height / 6.0).min(46.0), ..area };
        let orders = counted(lsm.memtable.len() as u64, "order");
        let memtable = self
            .captioned(
                top,
                &format!(
                    "memtable{}: {orders}",
                    if area.width > 200.0 { ", in memory" } else { "" }
                ),
                0,
                0,
            )
            .inset(1.0, 1.0);
        let share = lsm.memtable.len() as f64 / (memory * ORDERS_PER_PAGE) as f64;
        self.marks.push(memtable.draw(Fill::Dashed.class(Colour::Soft), 2.0));
        let filled = Rect { width: memtable.width * share, ..memtable };
        self.marks.push(filled.draw(Fill::Tint.class(WRITTEN), 2.0));

        let gap = area.height / 40.0;
        let rest = Rect { y: top.bottom() + gap, height: area.height - top.height - gap, ..area };
        let has_captions = self.is_large && lsm.runs.len() as f64 * 2.2 * CAPTION < rest.height;
        let step = if has_captions {
            CAPTION + 3.0
        } else {
            gap.min(rest.height / 3.0 / lsm.runs.len().max(1) as f64)
        };
        let across = Grid::fitting(rest, room.max(16), Sketch::WideRow.aspect()).across;
        let rows: usize = lsm.runs.iter().map(|run| run.pages().len().div_ceil(across)).sum();
        let width = area.width / across as f64;
        let height =
            ((rest.height - step * lsm.runs.len() as f64) / rows.max(1) as f64).min(width * 0.6);
        let (mut y, mut end) = (rest.y, lsm.page_count());
        for run in lsm.runs.iter().rev() {
            let count = run.pages().len();
            let pages = end - count as u32..end;
            if has_captions {
                let lit = pages.clone().filter(|page| self.light.is_on(0, *page)).count();
                let name = match self.key.filter(|key| run.rules_out(self.settings, *key)) {
                    Some(_) if area.width < 200.0 => "its filter says no".to_owned(),
                    Some(key) => {
                        format!("run, level {}: its Bloom filter says no to {key}", run.level + 1)
                    }
                    None => format!("sorted run, level {}", run.level + 1),
                };
                self.captioned(Rect { y, ..rest }, &name, lit, count);
            }
            let grid = Grid::new(
                Rect::new(area.x, y + if has_captions { CAPTION } else { 0.0 }, width, height),
                across,
            );
            for (at, page) in pages.clone().enumerate() {
                self.page(0, page, grid.cell(at), Sketch::WideRow);
            }
            (y, end) = (y + step + height * count.div_ceil(across) as f64, pages.start);
        }
    }
}

pub fn name(role: Role) -> &'static str {
    match role {
        Role::Rows => "table of orders",
        Role::Dishes => "table of dishes",
        Role::Sorted(_) => "documents",
        Role::ByCustomer => "customer index",
        Role::ByTime => "time index",
        Role::ByCustomerAndTime => "(customer, time) index",
        Role::Buckets => "hash table",
        Role::Numbered => "orders",
        Role::Edges => "customers and their edges",
        Role::Points => "prices over time",
        Role::Words => "word index",
        Role::Tastes => "vector index",
        Role::Column(Field::Customer) => "customer",
        Role::Column(Field::Friend) => "friend",
        Role::Column(Field::Minute) => "time",
        Role::Column(Field::Price) => "price",
        Role::Column(Field::Dishes) => "dishes",
        Role::Column(Field::Note) => "note",
        Role::Column(Field::Taste) => "taste",
        Role::Column(Field::Id) => "id",
    }
}

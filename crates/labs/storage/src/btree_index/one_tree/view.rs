//! The picture of one tree: the request above the root, its path, what it has split, and the disk below the leaves.

use super::layout::{Sheet, sheets};
use super::words::Request;
use super::{Key, OneTree, PAGE_KEYS, Phase, State, Trip};
use crate::btree_index::tree::{Page, PageId};
use kernel::Frame;
use lab_kit::measure::numbers::counted;
use lab_kit::play::Driver;
use lab_kit::view::Scene;
use widgets::circle::Place;
use widgets::diagram::{Canvas, Colour, Fill, Rect, Size, Tile, arrow, glide, label};
use widgets::tag;
use widgets::tag::Tag;
use widgets::way::Way;
use yew::Html;

const PATH: Colour = Colour::Owner(0);
const SPLIT: Colour = Colour::Owner(2);

struct Picture<'a> {
    state: &'a State,
    trip: Option<&'a Trip>,
    canvas: Canvas,
    sheets: Vec<Sheet>,
    /// The pages that the request has reached.
    reached: Vec<PageId>,
}

pub(super) fn picture(frame: &Frame<'_, OneTree>, scene: &Scene) -> Html {
    let (state, canvas) = (frame.state, Canvas::of(scene.width));
    let trip = state.trip.as_ref();
    // After a split, the key has another path.
    let reached = trip.map_or_else(Vec::new, |trip| match trip.phase {
        Phase::Inserted | Phase::Shared => state.path(trip.request.key()),
        _ => trip.pages[..trip.read].to_vec(),
    });
    let picture = Picture { state, trip, canvas, sheets: sheets(state, canvas), reached };
    let pages = || 0..state.tree.pages();
    let (words, colour) = picture.caption();
    let caption = label(canvas.rect().at(0.5, 1.0).moved(0.0, -18.0), words).bold().colour(colour);
    let parts = tag!(g, class: "one-tree")
        .child(tag!(g).children(pages().map(|id| picture.pointers(id))))
        .child(tag!(g).children(pages().map(|id| picture.page(id))))
        .child(picture.keys(true))
        .child(picture.keys(false))
        .child(picture.names())
        .child(picture.request())
        .child(picture.disk())
        .child(picture.notes())
        .child(caption.size(canvas.pick(Size::Large, Size::Normal)));
    canvas.svg(frame.model.summary(state)).child(parts).into()
}

impl Picture<'_> {
    fn sheet(&self, page: PageId) -> Sheet {
        self.sheets[page as usize]
    }

    fn leaf(&self) -> Rect {
        self.sheet(self.state.tree.leaf_of(0)).rect
    }

    fn is_split(&self, page: PageId) -> bool {
        self.trip.is_some_and(|trip| trip.splits.iter().any(|it| it.halves.contains(&page)))
    }

    fn is_followed(&self, from: PageId, to: PageId) -> bool {
        self.reached.windows(2).any(|two| two == [from, to])
    }

    /// The arrows from a page to its children, or to the next leaf.
    fn pointers(&self, id: PageId) -> Tag {
        let sheet = self.sheet(id);
        let line = |from: Place, to: Place, page: PageId| {
            let line = arrow(Way::straight(from, to));
            let line = if from.distance(to) < 12.0 { line.headless() } else { line };
            if self.is_followed(id, page) {
                line.thick().colour(PATH)
            } else {
                line.colour(Colour::Soft)
            }
        };
        let child = |(nth, child): (usize, &PageId)| {
            let to = self.sheet(*child);
            let line = line(sheet.pointer(nth), to.rect.at(0.5, 0.0), *child);
            if to.slots == 0 { line.headless() } else { line }
        };
        let next = match self.state.tree.page(id) {
            Some(Page::Leaf(leaf)) => leaf.next,
            _ => None,
        };
        let link = |next| line(sheet.rect.at(1.0, 0.5), self.sheet(next).rect.at(0.0, 0.5), next);
        tag!(g)
            .children(self.state.children_of(id).iter().enumerate().map(child))
            .maybe(next.map(link))
    }

    fn page(&self, id: PageId) -> Tag {
        let Sheet { rect, slots, .. } = self.sheet(id);
        let colour = match self.trip {
            Some(trip) if trip.from_disk.contains(&id) => Colour::Lost,
            _ if self.is_split(id) => SPLIT,
            _ if self.reached.contains(&id) => PATH,
            _ => Colour::Soft,
        };
        let fill = if self.state.is_on_disk(id) { Fill::Dashed } else { Fill::Outline };
        let class = fill.class(colour) + if colour == Colour::Soft { "" } else { " strong" };
        let at = Sheet { rect: Rect { x: 0.0, y: 0.0, ..rect }, ..self.sheet(id) };
        let slot = |nth| at.cell(nth).inset(2.5, 2.5).draw("vacant", 3.0);
        glide(rect.at(0.0, 0.0))
            .child(at.rect.draw(class, 5.0))
            .children((0..slots).filter(|_| fill != Fill::Dashed).map(slot))
    }

    /// The keys of all leaves, or of all inner pages. They keep their order in the document, so that they glide.
    fn keys(&self, of_leaves: bool) -> Tag {
        let overflow =
            self.trip.filter(|it| it.phase == Phase::Overflowing).map(|it| it.request.key());
        let mut placed: Vec<(Key, Tag)> = Vec::new();
        for (id, sheet) in (0..).zip(&self.sheets) {
            if sheet.is_leaf != of_leaves || sheet.slots == 0 {
                continue;
            }
            let mut keys = self.state.keys_of(id).to_vec();
            if let Some(key) = overflow.filter(|key| self.state.tree.leaf_of(*key) == id) {
                keys.insert(keys.partition_point(|it| *it < key), key);
            }
            for (nth, key) in keys.into_iter().enumerate() {
                let drawn = self.key(id, key, sheet.cell(nth)).key(key as u32);
                placed.insert(placed.partition_point(|it| it.0 < key), (key, drawn));
            }
        }
        tag!(g).children(placed.into_iter().map(|it| it.1))
    }

    fn key(&self, page: PageId, key: Key, cell: Rect) -> Tag {
        let is_leaf = self.sheet(page).is_leaf;
        let paint = self.trip.and_then(|trip| {
            let is_wanted = match trip.request {
                Request::Scan(from, to) => (from..=to).contains(&key),
                request => request.key() == key,
            };
            let has_risen =
                trip.splits.iter().any(|it| it.separator == key && (it.is_leaf || !is_leaf));
            match trip.request {
                _ if !is_leaf => has_risen.then_some((SPLIT, Fill::Solid)),
                Request::Insert(_) if is_wanted && self.reached.contains(&page) => {
                    Some((PATH, Fill::Solid))
                }
                _ if is_wanted && self.reached.contains(&page) => Some((Colour::Ok, Fill::Solid)),
                _ => has_risen.then_some((SPLIT, Fill::Tint)),
            }
        });
        let at = Rect::around(Place::new(0.0, 0.0), cell.width - 2.0, cell.height - 4.0);
        let size = if cell.width >= 42.0 {
            Size::Large
        } else if key < 100 {
            Size::Normal
        } else {
            Size::Small
        };
        let ink = if self.state.is_on_disk(page) { Colour::Soft } else { Colour::Ink };
        let is_solid = paint.is_some_and(|(_, fill)| fill == Fill::Solid);
        let face = tag!(g, class: is_solid.then_some("on-solid"))
            .child(tag!(g).maybe(
                paint.map(|(colour, fill)| at.inset(1.0, 0.0).draw(fill.class(colour), 4.0)),
            ))
            .child(label(at.centre(), key.to_string()).size(size).bold().colour(ink));
        glide(cell.centre()).child(face)
    }

    fn names(&self) -> Tag {
        let root = self.sheet(self.state.tree.root()).rect;
        let name = |at: Place, text| label(at, text).colour(Colour::Soft).end();
        let has_leaves = self.canvas.is_wide && self.state.tree.height() > 1;
        let leaves = self.leaf().at(0.0, 0.5).moved(-8.0, 0.0);
        tag!(g)
            .child(name(root.at(0.0, 0.5).moved(-8.0, 0.0), "root"))
            .maybe(has_leaves.then(|| name(leaves, "leaves")))
    }

    /// The request, on its way into the root.
    fn request(&self) -> Tag {
        let root = self.sheet(self.state.tree.root()).rect.at(0.5, 0.0);
        let (height, gap) = self.canvas.pick((34.0, 54.0), (26.0, 36.0));
        let middle = root.moved(0.0, -gap);
        let Some(trip) = self.trip else {
            let keys = counted(self.state.keys.len() as u32, "key");
            let words = format!("{keys} in {}", counted(self.state.tree.pages(), "page"));
            return tag!(g).child(label(middle.moved(0.0, 10.0), words).size(Size::Large).bold());
        };
        let words = trip.request.words();
        let width = label(middle, &words).size(Size::Large).bold().width() + 20.0;
        let rect = Rect::around(middle, width, height);
        tag!(g)
            .child(arrow(Way::straight(rect.at(0.5, 1.0), root)).thick().colour(PATH))
            .child(Tile::new(words).size(Size::Large).colour(PATH).fill(Fill::Solid).draw(rect))
    }

    /// The comparisons that chose the path, or else the splits that changed it.
    fn notes(&self) -> Tag {
        let Some(trip) = self.trip else { return tag!(g) };
        let (key, size) = (trip.request.key(), self.canvas.pick(Size::Normal, Size::Small));
        let pill = |at: Place, words: String, colour| {
            let half = label(at, &words).size(size).bold().width() / 2.0 + 6.0;
            let at = Place { x: at.x.clamp(half, self.canvas.width - half), ..at };
            let tile = Tile::new(words).size(size).colour(colour).fill(Fill::Outline);
            tile.draw(Rect::around(at, 2.0 * half, size.line() + 4.0))
        };
        let comparison = |two: &[PageId]| {
            let nth = self.state.children_of(two[0]).iter().position(|it| *it == two[1])?;
            let keys = self.state.keys_of(two[0]);
            let low = nth.checked_sub(1).map(|it| format!("{} ≤ ", keys[it])).unwrap_or_default();
            let high = keys.get(nth).map(|it| format!(" < {it}")).unwrap_or_default();
            let (from, to) =
                (self.sheet(two[0]).pointer(nth), self.sheet(two[1]).rect.at(0.5, 0.0));
            Some(pill(from.towards(to, 0.45), format!("{low}{key}{high}"), PATH))
        };
        let Some((leaf, top)) = trip.splits.first().zip(trip.splits.last()) else {
            return tag!(g).children(self.reached.windows(2).filter_map(comparison));
        };
        let [a, b] = leaf.halves.map(|id| self.sheet(id).rect.at(0.5, 1.0));
        let [low_a, low_b] = [a, b].map(|it| it.moved(0.0, 15.0));
        let bracket =
            Way::straight(a, low_a).then(Way::straight(low_a, low_b)).then(Way::straight(low_b, b));
        let holds = |id: &&PageId| self.state.children_of(**id).contains(&top.halves[1]);
        let parent = self.reached.iter().find(holds).map(|id| self.sheet(*id).rect);
        let words =
            format!("{} {} up", top.separator, if top.is_leaf { "copied" } else { "moved" });
        let beside = |rect: Rect| {
            let words = |at| label(at, &words).size(size).bold().colour(SPLIT).halo();
            match rect.right() + 100.0 < self.canvas.width {
                true => words(rect.at(1.0, 0.5).moved(7.0, 0.0)).start(),
                false => words(rect.at(1.0, 0.0).moved(0.0, -9.0)).end(),
            }
        };
        // Beside a lower page, the words would cover its neighbour.
        let root = self.sheet(self.state.tree.root()).rect;
        let bracket = tag!(g).child(arrow(bracket).headless().colour(SPLIT)).child(pill(
            low_a.towards(low_b, 0.5),
            "split".to_owned(),
            SPLIT,
        ));
        // The arrows of the disk need the same room.
        let has_room =
            trip.from_disk.iter().chain(&trip.to_disk).all(|id| !leaf.halves.contains(id));
        tag!(g)
            .maybe(has_room.then_some(bracket))
            .maybe(parent.filter(|it| *it == root).map(beside))
    }

    /// The disk, once the tree has outgrown its memory.
    fn disk(&self) -> Tag {
        let strip = self
            .canvas
            .pick(Rect::new(58.0, 452.0, 620.0, 30.0), Rect::new(3.0, 360.0, 334.0, 26.0));
        let away = (0..self.state.tree.pages()).filter(|id| self.state.is_on_disk(*id)).count();
        let size = self.canvas.pick(Size::Normal, Size::Small);
        if away == 0 {
            let words =
                format!("A page holds up to {PAGE_KEYS} keys. Each leaf links to the next.");
            return tag!(g).child(label(strip.centre(), words).size(size).colour(Colour::Soft));
        }
        // Neighbouring arrows have no room for a word each.
        let mut named = Vec::new();
        let traffic = |id: PageId| {
            let trip = self.trip.filter(|it| it.phase != Phase::Overflowing)?;
            let Sheet { rect, is_leaf: true, slots: 1.., .. } = self.sheet(id) else { return None };
            let down = Way::straight(rect.at(0.5, 1.0), Place::new(rect.centre().x, strip.y));
            let (way, words, part) =
                match (trip.from_disk.contains(&id), trip.to_disk.contains(&id)) {
                    (true, _) => (down.reversed(), "read", 0.25),
                    (_, true) => (down, "write", 0.45),
                    _ => return None,
                };
            let is_first = !named.contains(&words);
            named.push(words);
            let words = label(way.at(part).0, words).size(size).bold().colour(Colour::Lost).halo();
            Some(
                tag!(g)
                    .child(arrow(way).thick().colour(Colour::Lost))
                    .maybe(is_first.then_some(words)),
            )
        };
        let are = if away == 1 { "is" } else { "are" };
        let words = format!("Disk: {} {are} not in memory", counted(away as u32, "dashed page"));
        tag!(g)
            .child(Tile::new(words).size(size).colour(Colour::Soft).draw(strip))
            .children((0..self.state.tree.pages()).filter_map(traffic))
    }

    fn caption(&self) -> (String, Colour) {
        let Some(trip) = self.trip else { return (String::new(), Colour::Ink) };
        let (key, height) = (trip.request.key(), usize::from(self.state.tree.height()));
        let (words, colour) = match (trip.phase, trip.request) {
            (Phase::Reading, _) if trip.read > height => ("Follow the link to the next leaf", PATH),
            (Phase::Reading, _) if trip.read == height => ("This is the leaf for the key", PATH),
            (Phase::Reading, _) if trip.read > 0 => ("Compare with the keys of this page", PATH),
            (Phase::Reading, _) => ("Begin at the root", PATH),
            (Phase::Overflowing, _) => ("The leaf overflows", SPLIT),
            (Phase::Duplicate, _) => ("✕ Duplicate key", Colour::Wait),
            (Phase::NoRoom, _) => ("✕ This picture takes no more keys", Colour::Wait),
            _ if !trip.from_disk.is_empty() => {
                let (read, written) =
                    (counted(trip.from_disk.len() as u32, "page"), trip.to_disk.len());
                return (format!("Slow: {read} read from disk, {written} written"), Colour::Lost);
            }
            (Phase::Shared, _) => ("✓ Inserted: neighbours share their keys", Colour::Ok),
            (Phase::Inserted, _) => match trip.splits[..] {
                [] => ("✓ Inserted: the leaf had room", Colour::Ok),
                [.., top] if top.is_root => ("✓ Inserted: the root split, a new level", SPLIT),
                [_] => ("✓ Inserted: the full leaf split", SPLIT),
                _ => ("✓ Inserted: leaf and parent split", SPLIT),
            },
            (Phase::Answered, request) => {
                let (result, colour) = match request {
                    Request::Scan(from, to) => {
                        (counted(self.state.range(from, to).len() as u32, "key"), Colour::Ok)
                    }
                    _ if self.state.has(key) => ("✓ Found".to_owned(), Colour::Ok),
                    _ => ("✕ Not there".to_owned(), Colour::Wait),
                };
                let pages = counted(self.state.tree.pages(), "page");
                return (format!("{result}: {} of {pages} read", trip.read), colour);
            }
        };
        (words.to_owned(), colour)
    }
}

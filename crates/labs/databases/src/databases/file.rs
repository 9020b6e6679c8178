//! A file of pages: a B+ tree, or lists of pages that grow at their ends.
//!
//! Only pages with data count. The directory that leads to them is in memory: the inner pages of a tree, the first
//! and last key of each page, and the pages of each list.

use super::order::{Field, Order, PAGE_BYTES};
use super::params::Settings;
use super::question::ROW;
use btree::tree::{self, HEADER_BYTES, Policy, Shape, Split, Touch, Tree};
use kernel::rng::mix;
use std::rc::Rc;

/// The minutes that one chunk of a time series covers.
pub const CHUNK_MINUTES: u16 = 120;

/// The purpose of a file. It decides what the file holds of an order, and where.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Role {
    /// A table of orders without their dishes, sorted by id.
    Rows,
    /// A table with one row for each dish, sorted by the id of its order.
    Dishes,
    /// Whole orders, sorted by a field.
    Sorted(Field),
    /// An index by customer, which also covers the friend.
    ByCustomer,
    /// An index by time, which also covers the price.
    ByTime,
    /// An index by customer and then by time, which also covers friend and price.
    ByCustomerAndTime,
    /// A hash table of whole orders by id.
    Buckets,
    /// Whole orders as they arrived, so that an id gives the page.
    Numbered,
    /// One field of all orders. The position of a value gives its id.
    Column(Field),
    /// The edges that leave a few nodes.
    Edges,
    /// The times and prices of each chunk of time.
    Points,
    /// The ids of the orders with each word.
    Words,
    /// The vectors in each cell of a grid.
    Tastes,
}

impl Role {
    /// Whether it is derived from the orders, so that a write can forget it.
    pub fn is_index(self) -> bool {
        use Role::*;
        matches!(self, ByCustomer | ByTime | ByCustomerAndTime | Edges | Points | Words | Tastes)
    }

    /// The field by which it is sorted, if it is a tree.
    fn key(self) -> Option<Field> {
        match self {
            Role::Rows | Role::Dishes => Some(Field::Id),
            Role::Sorted(field) => Some(field),
            // Entries with the same key are sorted by id, and ids ascend with the time.
            Role::ByCustomer | Role::ByCustomerAndTime => Some(Field::Customer),
            Role::ByTime => Some(Field::Minute),
            _ => None,
        }
    }

    /// The fields of an entry.
    fn fields(self) -> Vec<Field> {
        use Field::*;
        match self {
            Role::Rows => ROW.to_vec(),
            Role::Dishes => vec![Id, Dishes],
            Role::Sorted(_) | Role::Buckets | Role::Numbered => Field::ALL.to_vec(),
            Role::ByCustomer | Role::Edges => vec![Id, Customer, Friend],
            Role::ByCustomerAndTime => vec![Id, Customer, Friend, Minute, Price],
            Role::Column(field) => vec![Id, field],
            Role::ByTime | Role::Points => vec![Id, Minute, Price],
            Role::Words => vec![Id, Note],
            Role::Tastes => vec![Id, Taste],
        }
    }

    /// The bytes of an entry.
    pub fn bytes(self) -> u32 {
        match self {
            Role::Dishes => Field::Id.bytes() + Field::Dishes.bytes() / 2,
            Role::Column(field) => field.bytes(),
            // The word is the name of the list.
            Role::Words => Field::Id.bytes(),
            _ => self.fields().into_iter().map(Field::bytes).sum(),
        }
    }

    /// The list that an entry belongs to.
    pub fn list(self, settings: &Settings, entry: &Order) -> u16 {
        match self {
            Role::Buckets => (mix(entry[Field::Id].into()) % u64::from(settings.buckets())) as u16,
            Role::Edges => (entry[Field::Customer] - 1) / settings.nodes_per_page(),
            Role::Points => entry[Field::Minute] / CHUNK_MINUTES,
            Role::Words => entry[Field::Note] - 1,
            Role::Tastes => {
                let [column, row] = entry.pair(Field::Taste).map(|it| it * settings.grid() / 256);
                row * settings.grid() + column
            }
            _ => 0,
        }
    }

    /// The entries that it makes of an order.
    fn entries(self, order: Order) -> Vec<Order> {
        let part = order.only(&self.fields());
        match self {
            Role::Dishes => [0xff00, 0xff]
                .map(|half| part.with(Field::Dishes, order[Field::Dishes] & half))
                .to_vec(),
            Role::Words => {
                order.pair(Field::Note).map(|word| part.with(Field::Note, word)).to_vec()
            }
            _ => vec![part],
        }
    }
}

/// A page in the directory of its file.
#[derive(Clone, Copy, Debug)]
pub struct Page {
    pub number: u32,
    pub list: u16,
}

#[derive(Clone, Debug)]
enum Body {
    /// Each key is a whole entry, packed by this field.
    Tree(Tree, Field),
    /// The pages by their numbers, each with its list.
    Lists(Vec<(u16, Rc<Vec<Order>>)>),
}

/// A file of pages.
#[derive(Clone, Debug)]
pub struct File {
    pub role: Role,
    /// The entries that a page holds.
    pub capacity: usize,
    body: Body,
}

impl File {
    pub fn new(role: Role) -> File {
        let Some(key) = role.key() else {
            let capacity = ((PAGE_BYTES - HEADER_BYTES) / role.bytes()) as usize;
            return File { role, capacity, body: Body::Lists(Vec::new()) };
        };
        let shape =
            Shape::new(PAGE_BYTES, 8, role.bytes() - 8).expect("several entries fit on a page");
        let body = Body::Tree(Tree::new(shape, Policy::full(Split::Edge)), key);
        File { role, capacity: shape.leaf_rows() as usize, body }
    }

    /// Adds an order, and returns the pages that changed, each with whether it is new.
    pub fn insert(&mut self, settings: &Settings, order: Order) -> Vec<(u32, bool)> {
        let mut changed = Vec::new();
        for entry in self.role.entries(order) {
            match &mut self.body {
                Body::Tree(tree, key) => {
                    let is_empty = tree.rows() == 0;
                    let note = |touch| match touch {
                        Touch::Write(page) => changed.push((page, is_empty)),
                        Touch::Made(page) => changed.push((page, true)),
                        _ => {}
                    };
                    tree.insert(entry.packed(*key), 0, note).expect("ids are unique");
                    changed.retain(|(page, _)| tree.page(*page).is_some_and(tree::Page::is_leaf));
                }
                Body::Lists(pages) => {
                    let list = self.role.list(settings, &entry);
                    let last = pages.iter().rposition(|page| page.0 == list);
                    let open = last.filter(|&at| pages[at].1.len() < self.capacity);
                    let at = open.unwrap_or_else(|| {
                        pages.push((list, Rc::default()));
                        pages.len() - 1
                    });
                    Rc::make_mut(&mut pages[at].1).push(entry);
                    changed.push((at as u32, open.is_none()));
                }
            }
        }
        changed
    }

    /// Its pages: those of a tree in the order of their keys, and others by their age.
    pub fn pages(&self) -> Vec<Page> {
        match &self.body {
            Body::Tree(tree, _) => {
                leaves(tree, 0).map(|(number, _)| Page { number, list: 0 }).collect()
            }
            Body::Lists(pages) => {
                (0..).zip(pages).map(|(number, page)| Page { number, list: page.0 }).collect()
            }
        }
    }

    /// The pages that hold values of a field from `low` to `high`. The field must ascend through the file.
    pub fn pages_between(&self, field: Field, low: u16, high: u16) -> Vec<u32> {
        match &self.body {
            Body::Tree(tree, _) => {
                let (low, high) = (u128::from(low) << 112, (u128::from(high) + 1) << 112);
                let leaves = leaves(tree, low)
                    .take_while(|(_, keys)| keys.first().is_some_and(|it| *it < high));
                leaves
                    .filter(|(_, keys)| keys.last() >= Some(&low))
                    .map(|(number, _)| number)
                    .collect()
            }
            Body::Lists(pages) => {
                let numbered = (0..).zip(pages);
                numbered
                    .filter(|(_, page)| overlaps(&page.1, field, low, high))
                    .map(|it| it.0)
                    .collect()
            }
        }
    }

    /// The entries on a page.
    pub fn entries(&self, page: u32) -> Vec<Order> {
        match &self.body {
            Body::Tree(tree, key) => {
                let keys = tree.page(page).map_or(&[][..], tree::Page::keys);
                keys.iter().map(|bits| Order::unpacked(*bits, *key)).collect()
            }
            Body::Lists(pages) => {
                pages.get(page as usize).map(|page| page.1.to_vec()).unwrap_or_default()
            }
        }
    }
}

/// Whether a page that is sorted by a field reaches into the values from `low` to `high`.
pub fn overlaps(page: &[Order], field: Field, low: u16, high: u16) -> bool {
    page.first()
        .zip(page.last())
        .is_some_and(|(first, last)| first[field] <= high && last[field] >= low)
}

/// The leaves from that of a key on, each with its keys.
fn leaves(tree: &Tree, from: u128) -> impl Iterator<Item = (u32, &[u128])> {
    let mut next = Some(tree.leaf_of(from));
    std::iter::from_fn(move || {
        let number = next?;
        let tree::Page::Leaf(leaf) = tree.page(number)? else { return None };
        next = leaf.next;
        Some((number, &leaf.keys[..]))
    })
}

/// The pages of one store that a request touched. A page counts once, because it then stays in memory.
#[derive(Clone, Debug, Default)]
pub struct Trace {
    /// The turn of each page from 1, by its address; 0 for an untouched page.
    turns: Vec<u16>,
    pub count: u16,
}

impl Trace {
    /// The number of a page among all pages of a store, which has at most eight files.
    pub fn address(file: usize, page: u32) -> u32 {
        page * 8 + file as u32
    }

    pub fn touch(&mut self, file: usize, page: u32) {
        if self.turn(file, page).is_none() {
            let at = Trace::address(file, page) as usize;
            self.turns.resize(self.turns.len().max(at + 1), 0);
            self.count += 1;
            self.turns[at] = self.count;
        }
    }

    /// When a page was first touched, counted from 1.
    pub fn turn(&self, file: usize, page: u32) -> Option<u16> {
        self.turns.get(Trace::address(file, page) as usize).copied().filter(|turn| *turn > 0)
    }
}

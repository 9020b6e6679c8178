//! The one query planner of all stores: it uses a file that suits the question, and otherwise scans.

use super::file::{Role, Trace};
use super::order::{Field, Order};
use super::params::Settings;
use super::question::{Answer, Question, ROW, Topic, distinct};
use super::store::Store;
use kernel::order::sorted;

/// The way in which a store found its answer.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub enum Plan {
    #[default]
    Scan,
    /// The key led to the page.
    Key,
    /// The id led to a page in each of two tables.
    Join,
    /// Only the columns of the question were read.
    Columns,
    /// Each run that may have the key was read.
    Runs,
    /// A file of this role had the whole answer.
    Only(Role),
    /// A file of this role gave ids, and each id led to a page.
    Through(Role),
}

/// The reply of one store.
#[derive(Clone, Debug)]
pub struct Reply {
    pub answer: Answer,
    pub plan: Plan,
    pub trace: Trace,
}

/// Answers a question from the pages of a store.
pub fn ask(settings: &Settings, store: &Store, question: &Question) -> Reply {
    let mut reader = Reader { settings, store, plan: Plan::Scan, trace: Trace::default() };
    let orders = match question.topic {
        Topic::Order => reader.order(question.about[Field::Id]),
        Topic::Customer => reader.customer(question),
        Topic::Sum => reader
            .only(Role::Points, None)
            .or_else(|| reader.only(Role::ByTime, None))
            .unwrap_or_else(|| reader.scan(&[Field::Price])),
        Topic::Hour => reader.hour(question),
        Topic::Friends => reader.friends(question.about),
        Topic::Word => reader
            .only(Role::Words, Some(question.word() - 1))
            .unwrap_or_else(|| reader.scan(&[Field::Note])),
        Topic::Similar => reader.similar(question.about),
    };
    Reply { answer: question.answer(&orders), plan: reader.plan, trace: reader.trace }
}

/// The cells that a vector index reads: that of the order, and those with the nearest centres.
pub fn probed_cells(settings: &Settings, about: Order) -> Vec<u16> {
    let (grid, own) = (settings.grid(), Role::Tastes.list(settings, &about));
    let centre = |cell: u16| [cell % grid, cell / grid].map(|it| (256 * it + 128) / grid);
    let mut cells = sorted((0..grid * grid).collect(), |&cell| {
        ((cell != own).into(), about.distance(centre(cell)))
    });
    cells.truncate(settings.probes.into());
    cells
}

/// A store while it answers one question. Its methods return entries among which the answer is.
struct Reader<'a> {
    settings: &'a Settings,
    store: &'a Store,
    plan: Plan,
    trace: Trace,
}

impl Reader<'_> {
    fn order(&mut self, id: u16) -> Vec<Order> {
        let Some(mut order) = self.fetch(id, &Field::ALL) else { return self.scan(&Field::ALL) };
        self.plan = if self.is_columnar() { Plan::Columns } else { Plan::Key };
        if let Some(dishes) = self.between(Role::Dishes, Field::Id, id, id) {
            self.plan = Plan::Join;
            order = dishes.into_iter().fold(order, Order::joined);
        }
        vec![order]
    }

    fn customer(&mut self, question: &Question) -> Vec<Order> {
        match self.edges(question.about) {
            Some(orders) if self.plan == Plan::Runs => orders,
            Some(edges) => self.complete(edges, ROW),
            None if self.is_columnar() => {
                let found = question.matches(&self.scan(&[Field::Customer]));
                self.complete(found, ROW)
            }
            None => self.scan(ROW),
        }
    }

    fn hour(&mut self, question: &Question) -> Vec<Order> {
        let (first, last) = question.hour();
        if let Some(points) =
            self.only(Role::Points, Some(Role::Points.list(self.settings, &question.about)))
        {
            return points;
        }
        if let Some(entries) = self.between(Role::ByTime, Field::Minute, first, last) {
            self.plan = Plan::Only(Role::ByTime);
            return entries;
        }
        if let Some(times) = self.between(Role::Column(Field::Minute), Field::Minute, first, last) {
            self.plan = Plan::Columns;
            return self.complete(times, &[Field::Price]);
        }
        // Each customer may have an order in that hour, so the whole composite index is read.
        self.only(Role::ByCustomerAndTime, None)
            .unwrap_or_else(|| self.scan(&[Field::Minute, Field::Price]))
    }

    fn friends(&mut self, about: Order) -> Vec<Order> {
        let Some(mut edges) = self.edges(about) else {
            return self.scan(&[Field::Customer, Field::Friend]);
        };
        for friend in distinct(&edges, Field::Friend) {
            edges
                .extend(self.edges(about.with(Field::Customer, friend as u16)).unwrap_or_default());
        }
        edges
    }

    /// Reads the probed cells. A nearer vector in another cell is missed.
    fn similar(&mut self, about: Order) -> Vec<Order> {
        if self.store.find(Role::Tastes).is_none() {
            return self.scan(&[Field::Taste]);
        }
        let probed = probed_cells(self.settings, about).into_iter();
        probed.flat_map(|cell| self.only(Role::Tastes, Some(cell)).unwrap_or_default()).collect()
    }

    /// The orders of this order's customer, with at least their ids and friends, if the store can look them up.
    fn edges(&mut self, of: Order) -> Option<Vec<Order>> {
        let customer = of[Field::Customer];
        if let Some(lsm) = &self.store.lsm {
            self.plan = Plan::Runs;
            return Some(lsm.read(self.settings, Some(customer), &mut self.trace));
        }
        for index in [Role::ByCustomer, Role::ByCustomerAndTime] {
            if let Some(edges) = self.between(index, Field::Customer, customer, customer) {
                self.plan = Plan::Only(index);
                return Some(edges);
            }
        }
        let mut edges = self.only(Role::Edges, Some(Role::Edges.list(self.settings, &of)))?;
        edges.retain(|it| it[Field::Customer] == customer);
        Some(edges)
    }

    /// Joins more fields to the entries of an index or of a column.
    fn complete(&mut self, entries: Vec<Order>, fields: &[Field]) -> Vec<Order> {
        if let Plan::Only(role) = self.plan {
            self.plan = Plan::Through(role);
        }
        entries
            .into_iter()
            .filter_map(|it| Some(it.joined(self.fetch(it[Field::Id], fields)?)))
            .collect()
    }

    /// An order with at least these fields, but for the dishes of a row, if the store can look it up.
    fn fetch(&mut self, id: u16, fields: &[Field]) -> Option<Order> {
        if self.is_columnar() {
            let columns = fields.iter().filter_map(|field| self.numbered(Role::Column(*field), id));
            return columns.reduce(Order::joined);
        }
        if let Some(file) = self.store.find(Role::Buckets) {
            let bucket = Role::Buckets.list(self.settings, &Order::default().with(Field::Id, id));
            let mut pages =
                self.store.files[file].pages().into_iter().filter(|page| page.list == bucket);
            return pages.find_map(|page| {
                self.read(file, page.number).into_iter().find(|it| it[Field::Id] == id)
            });
        }
        let mut tables = [Role::Rows, Role::Sorted(Field::Id)].into_iter();
        let row = tables.find_map(|role| self.between(role, Field::Id, id, id)?.pop());
        row.or_else(|| self.numbered(Role::Numbered, id))
    }

    /// All orders, with at least these fields.
    fn scan(&mut self, fields: &[Field]) -> Vec<Order> {
        if let Some(lsm) = &self.store.lsm {
            return lsm.read(self.settings, None, &mut self.trace);
        }
        if !self.is_columnar() {
            let file = self.store.files.iter().position(|file| !file.role.is_index());
            return self.list(file.unwrap_or_default(), None);
        }
        self.plan = Plan::Columns;
        let store = self.store;
        let files = fields.iter().filter_map(|field| store.find(Role::Column(*field)));
        let join = |left: Vec<Order>, right: Vec<Order>| {
            left.iter().zip(right).map(|(a, b)| a.joined(b)).collect()
        };
        files.map(|file| self.list(file, None)).reduce(join).unwrap_or_default()
    }

    /// One list or all lists of the file with a role, as the plan.
    fn only(&mut self, role: Role, list: Option<u16>) -> Option<Vec<Order>> {
        let file = self.store.find(role)?;
        self.plan = Plan::Only(role);
        Some(self.list(file, list))
    }

    fn list(&mut self, file: usize, list: Option<u16>) -> Vec<Order> {
        let pages = self.store.files[file].pages().into_iter();
        let wanted = pages.filter(|page| list.is_none_or(|list| page.list == list));
        wanted.flat_map(|page| self.read(file, page.number)).collect()
    }

    /// The entries with values of an ascending field from `low` to `high`.
    fn between(&mut self, role: Role, field: Field, low: u16, high: u16) -> Option<Vec<Order>> {
        let file = self.store.find(role)?;
        let pages = self.store.files[file].pages_between(field, low, high).into_iter();
        Some(
            pages
                .flat_map(|page| self.read(file, page))
                .filter(|it| (low..=high).contains(&it[field]))
                .collect(),
        )
    }

    /// The entry at the position that an id gives.
    fn numbered(&mut self, role: Role, id: u16) -> Option<Order> {
        let (file, position) = (self.store.find(role)?, usize::from(id) - 1);
        let capacity = self.store.files[file].capacity;
        self.read(file, (position / capacity) as u32).get(position % capacity).copied()
    }

    /// The only way to the entries of a file, so that each page is counted.
    fn read(&mut self, file: usize, page: u32) -> Vec<Order> {
        self.trace.touch(file, page);
        self.store.files[file].entries(page)
    }

    fn is_columnar(&self) -> bool {
        self.store.find(Role::Column(Field::Price)).is_some()
    }
}

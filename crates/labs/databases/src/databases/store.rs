//! The nine stores: the files of each, and a write to them.

use super::file::{File, Role, Trace};
use super::lsm::Lsm;
use super::order::{Field, Order};
use super::params::{Indexes, Mistake, Settings};
use btree::pool::Pool;
use btree::tree::Touch;

kernel::choices! {
    /// The layout of a store.
    pub enum Layout {
        Rows = "rows",
        KeyValue = "key-value",
        Documents = "documents",
        WideColumns = "wide-columns",
        Columns = "columns",
        Graph = "graph",
        TimeSeries = "time-series",
        Text = "text",
        Vectors = "vectors",
    }
}

impl Layout {
    pub const TITLES: [&str; 9] = [
        "Rows",
        "Key-value",
        "Documents",
        "Wide columns",
        "Columns",
        "Graph",
        "Time series",
        "Text index",
        "Vectors",
    ];

    /// One SQL store and one NoSQL store.
    pub const PAIR: [Layout; 2] = [Layout::Rows, Layout::KeyValue];

    pub const fn title(self) -> &'static str {
        Layout::TITLES[self as usize]
    }

    /// Its files. The first one gives the layout its name.
    fn roles(self, settings: &Settings) -> Vec<Role> {
        let indexes = &secondary_indexes(settings)[..];
        match self {
            Layout::Rows => [&[Role::Rows, Role::Dishes], indexes].concat(),
            Layout::KeyValue => vec![Role::Buckets],
            Layout::Documents => [&[Role::Sorted(Field::Id)], indexes].concat(),
            Layout::WideColumns => Vec::new(),
            Layout::Columns => Field::ALL[1..].iter().map(|field| Role::Column(*field)).collect(),
            Layout::Graph => vec![Role::Edges, Role::Numbered],
            Layout::TimeSeries => vec![Role::Points, Role::Numbered],
            Layout::Text => vec![Role::Words, Role::Numbered],
            Layout::Vectors => vec![Role::Tastes, Role::Numbered],
        }
    }
}

/// The secondary indexes of the rows and of the documents.
pub fn secondary_indexes(settings: &Settings) -> Vec<Role> {
    let weights = [
        (Role::ByCustomer, settings.mix_customer + settings.mix_friends),
        (Role::ByTime, settings.mix_sum + settings.mix_hour),
        (Role::Words, settings.mix_word),
        (Role::Tastes, settings.mix_similar),
    ];
    let is_built = |(role, weight): &(Role, u16)| match settings.indexes {
        Indexes::None => false,
        Indexes::CustomerAndTime => matches!(role, Role::ByCustomer | Role::ByTime),
        Indexes::ForTheMix => *weight > 0,
        Indexes::All => true,
        Indexes::Customer => *role == Role::ByCustomer,
        Indexes::CustomerThenTime => false,
    };
    let composite =
        (settings.indexes == Indexes::CustomerThenTime).then_some(Role::ByCustomerAndTime);
    weights.into_iter().filter(is_built).map(|it| it.0).chain(composite).collect()
}

/// A store: files with a buffer pool for their writes, or an LSM tree.
#[derive(Clone, Debug)]
pub struct Store {
    pub files: Vec<File>,
    pub pool: Pool,
    pub lsm: Option<Lsm>,
}

impl Store {
    pub fn new(settings: &Settings, layout: Layout) -> Store {
        let lsm = (layout == Layout::WideColumns).then(|| Lsm::new(Field::Customer));
        Store::of(settings, &layout.roles(settings), lsm)
    }

    /// An empty store of these parts.
    pub fn of(settings: &Settings, roles: &[Role], lsm: Option<Lsm>) -> Store {
        Store {
            files: roles.iter().copied().map(File::new).collect(),
            pool: Pool::new(settings.memory.into()),
            lsm,
        }
    }

    /// The place of the file with a role.
    pub fn find(&self, role: Role) -> Option<usize> {
        self.files.iter().position(|file| file.role == role)
    }

    /// Adds an order, and notes the pages that change.
    pub fn write(&mut self, settings: &Settings, order: Order, changed: &mut Trace) {
        if let Some(lsm) = &mut self.lsm {
            lsm.insert(settings, order, changed);
        }
        for (nth, file) in self.files.iter_mut().enumerate() {
            if file.role.is_index() && settings.mistake == Mistake::ForgottenIndex {
                continue;
            }
            for (page, is_new) in file.insert(settings, order) {
                changed.touch(nth, page);
                let address = Trace::address(nth, page);
                self.pool.touch(if is_new { Touch::Made(address) } else { Touch::Write(address) });
            }
        }
    }

    /// Writes all that is only in memory.
    pub fn flush(&mut self, settings: &Settings, changed: &mut Trace) {
        self.pool.flush();
        if let Some(lsm) = &mut self.lsm {
            lsm.flush(settings, changed);
        }
    }

    /// The pages that its writes have sent to the disk.
    pub fn pages_written(&self) -> u32 {
        self.lsm.as_ref().map_or(self.pool.traffic().written as u32, |lsm| lsm.pages_written)
    }

    /// The pages that its writes have moved to the disk or from it.
    pub fn traffic(&self) -> u32 {
        self.pages_written()
            + self.lsm.as_ref().map_or(self.pool.traffic().read as u32, |lsm| lsm.pages_merged)
    }
}

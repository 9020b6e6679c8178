//! The parameters, and the parameters that turn them.

use super::keys::KeyKind;
use super::tree::{Policy, Shape, Split};
use kernel::{Param, Range};

/// The parameters.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Setup {
    /// Bytes of a page.
    pub page_bytes: u32,
    /// Bytes of a row beside its key.
    pub row_bytes: u32,
    /// How many pages of each table fit into memory.
    pub pool_pages: u32,
    /// Rows a second.
    pub rate: u32,
    /// How pages are filled and split.
    pub policy: Policy,
    /// How many rows come in all.
    pub rows: u32,
    /// How many rows are inserted in a step.
    pub batch: u32,
    /// How many rows wait to arrive, of which any one comes next: 1 for rows in order.
    pub late: u32,
    /// Among how many workers ids are made.
    pub workers: u16,
    /// Whether each table has a secondary index.
    pub has_index: bool,
    /// The ids of the rows by which one tree grows. Of the four tables, it chooses one to measure.
    pub key: KeyKind,
}

const PAGES: &[&str] =
    &["128", "256", "512", "1024", "2048", "4096", "8192", "16384", "32768", "65536"];

/// The splits, in the order of the parameter.
pub(super) const SPLITS: [Split; 3] = [Split::Middle, Split::Edge, Split::Shared];

/// The kinds of keys, in the order of the parameter.
const KEYS: [KeyKind; 4] = [KeyKind::UuidV4, KeyKind::UuidV7, KeyKind::Snowflake, KeyKind::Auto];

/// The most rows of a run.
pub const ROWS_MAX: u32 = 100_000;
/// The most pages of a pool.
pub const POOL_PAGES_MAX: u32 = 16_384;
/// The fewest, so that the way down to a row fits.
pub const POOL_PAGES_MIN: u32 = 4;

kernel::params! {
    /// The values of the parameters, in the order of the link.
    struct Values {
        /// The size of a page. Pages are read and written as a whole.
        major page: u32 = 2, Range::Choice(PAGES), "page", "bytes";
        /// The size of a row without its key.
        major row: u32 = 32, Range::Log(8, 1_000), "row", "bytes";
        /// How many pages of each table fit in memory. When the pool is full, the page used least
        /// recently leaves it.
        major pool: u32 = 40, Range::Log(POOL_PAGES_MIN as i64, POOL_PAGES_MAX as i64),
            "buffer pool", "pages";
        /// How a full page is split. The last page of a level can be split at its right edge, as in PostgreSQL. Or a
        /// page shares its rows until its neighbours are full too, as in SQLite.
        major split: u32 = 1, Range::Choice(&["middle", "edge", "shared"]), "split",
            labels: &["in the middle", "at the right edge", "share with neighbours"];
        /// Rows arrive out of order: each time, any one of so many waiting rows arrives next. With
        /// 1 they arrive in order.
        major late: u32 = 1, Range::Log(1, 64), "reorder window", "rows";
        /// How many rows are inserted in all. Then every changed page is written.
        minor rows: u32 = 2_000, Range::Log(4, ROWS_MAX as i64), "rows";
        /// How many rows are made in a second. With more than 1,000, several ids have the same
        /// millisecond.
        minor rate: u32 = 50, Range::Log(1, 1_000_000), "rate", "rows a second";
        /// How many rows are inserted in one step.
        minor batch: u32 = 5, Range::Log(1, 1_000), "rows a step";
        /// How full a page may get at the right edge, and when sorted rows are loaded. The rest is
        /// room for late rows.
        minor fill: u8 = 100, Range::Linear(50, 100), "fill factor", "%";
        /// How many workers make the rows in turn. Each makes its own Snowflake ids.
        minor workers: u16 = 4, Range::Log(1, 64), "workers";
        /// Another column of each row has an index too. Its entries hold the row’s key, so longer
        /// keys make it larger.
        minor index: bool = 0, Range::Switch, "secondary index";
        /// The ids of the rows by which one tree grows: random for UUIDv4, and else ascending. Of the
        /// four tables, it only chooses the one that is measured as “your primary key”.
        minor key: u32 = 0, Range::Choice(&["uuid-v4", "uuid-v7", "snowflake", "auto-increment"]),
            "primary key", labels: &["UUIDv4", "UUIDv7", "Snowflake", "auto-increment"];
        /// No row comes by itself. The picture is one small tree with your keys.
        hidden by_hand: bool = 0, Range::Switch, "one tree, by hand";
    }
}

pub(super) const PARAMS: &[Param] = Values::PARAMS;

impl Setup {
    /// From the values of the parameters, in the order of their list.
    ///
    /// # Errors
    /// When a page would hold too few rows; the sentence says what would be right.
    pub(super) fn of(params: &[i64]) -> Result<Setup, String> {
        let set = Values::try_read(params)?;
        let split = SPLITS[(set.split as usize).min(SPLITS.len() - 1)];
        let setup = Setup {
            page_bytes: 128 << set.page,
            policy: Policy { split, fill_percent: set.fill },
            row_bytes: set.row,
            pool_pages: set.pool,
            rate: set.rate,
            rows: set.rows,
            batch: set.batch,
            late: set.late,
            workers: set.workers,
            has_index: set.index,
            key: KEYS[(set.key as usize).min(KEYS.len() - 1)],
        };
        for kind in KeyKind::ALL {
            let shape = Shape::new(setup.page_bytes, kind.bytes(), setup.row_bytes);
            shape.map_err(|why| why.to_string())?;
        }
        Ok(setup)
    }

    /// Whether rows come in every order there is: then which bits a random key has adds nothing, and
    /// they are not drawn.
    pub fn is_every_order(&self) -> bool {
        self.late >= self.rows
    }

    /// Whether keys that are counted come in their order.
    pub fn is_in_order(&self) -> bool {
        self.late == 1
    }
}

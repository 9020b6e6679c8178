//! Numbers folded over facts: the same of each kind of key.

use super::keys::KeyKind;
use super::model::{Fact, IndexPages, Sum};
use super::table::Work;
use kernel::{Fold, Metric};

/// Four metrics beside each other for each quantity of the four tables, and then single ones.
macro_rules! metrics {
    (
        $(($key:literal, $label:literal, $unit:literal, $fold:ident, $of:path, $what:expr),)*
        [$($single:expr,)*]
    ) => {
        &[$(
            Metric {
                key: concat!("snowflake_", $key),
                label: concat!($label, ", Snowflake"),
                unit: $unit,
                fold: Fold::$fold(|fact| $of(fact, KeyKind::Snowflake, $what)),
            },
            Metric {
                key: concat!("uuid4_", $key),
                label: concat!($label, ", UUIDv4"),
                unit: $unit,
                fold: Fold::$fold(|fact| $of(fact, KeyKind::UuidV4, $what)),
            },
            Metric {
                key: concat!("uuid7_", $key),
                label: concat!($label, ", UUIDv7"),
                unit: $unit,
                fold: Fold::$fold(|fact| $of(fact, KeyKind::UuidV7, $what)),
            },
            Metric {
                key: concat!("auto_", $key),
                label: concat!($label, ", auto-increment"),
                unit: $unit,
                fold: Fold::$fold(|fact| $of(fact, KeyKind::Auto, $what)),
            },
        )* $($single),*]
    };
}

/// The keys of two metrics of the table whose kind of key the parameters choose.
pub(super) const READS: &str = "reads";
pub(super) const PAGES: &str = "pages";

pub(super) const METRICS: &[Metric<IndexPages>] = metrics! {
    ("reads", "pages read", "per 1,000 rows", Sample, of_rows, |work| work.read.into()),
    ("fill", "how full the leaves are", "‰", Sample, at_end, |sum| {
        i64::from(sum.fill_ppm.div_ceil(1_000))
    }),
    ("splits", "page splits", "", Count, count, |work| work.inner_splits.into()),
    ("pages", "pages", "", Sample, at_end, |sum| sum.pages.into()),
    ("written", "bytes written per row", "B", Sample, at_end, |sum| {
        (sum.bytes_written / u64::from(sum.rows.max(1))) as i64
    }),
    ("touched", "pages visited", "per 1,000 rows", Sample, of_rows, |work| {
        work.touched.into()
    }),
    [
        Metric {
            key: READS,
            label: "pages read, your primary key",
            unit: "per 1,000 rows",
            fold: Fold::Sample(|fact| {
                chosen(fact).map(|sum| i64::from(sum.read) * 1_000 / i64::from(sum.rows.max(1)))
            }),
        },
        Metric {
            key: PAGES,
            label: "pages, your primary key",
            unit: "",
            fold: Fold::Sample(|fact| chosen(fact).map(|sum| sum.pages.into())),
        },
    ]
};

/// The keys of each quantity's metrics, for the curves that are drawn together.
pub(super) const FAMILIES: &[&[&str]] = &[
    &["snowflake_reads", "uuid4_reads", "uuid7_reads", "auto_reads"],
    &["snowflake_fill", "uuid4_fill", "uuid7_fill", "auto_fill"],
    &["snowflake_splits", "uuid4_splits", "uuid7_splits", "auto_splits"],
    &["snowflake_pages", "uuid4_pages", "uuid7_pages", "auto_pages"],
    &["snowflake_written", "uuid4_written", "uuid7_written", "auto_written"],
    &["snowflake_touched", "uuid4_touched", "uuid7_touched", "auto_touched"],
];

/// What rows that came together have cost, a thousand of them.
fn of_rows(fact: &Fact, of: KeyKind, what: fn(&Work) -> i64) -> Option<i64> {
    match fact {
        Fact::Inserted(kind, rows, work) if *kind == of && !rows.is_empty() => {
            Some(what(work) * 1_000 / rows.len() as i64)
        }
        _ => None,
    }
}

fn count(fact: &Fact, of: KeyKind, what: fn(&Work) -> u64) -> u64 {
    match fact {
        Fact::Inserted(kind, _, work) | Fact::Loaded(kind, _, work, _) if *kind == of => what(work),
        _ => 0,
    }
}

fn chosen(fact: &Fact) -> Option<&Sum> {
    match fact {
        Fact::Finished(_, sum) if sum.is_chosen => Some(sum),
        _ => None,
    }
}

fn at_end(fact: &Fact, of: KeyKind, what: fn(&Sum) -> i64) -> Option<i64> {
    match fact {
        Fact::Finished(kind, sum) if *kind == of => Some(what(sum)),
        _ => None,
    }
}

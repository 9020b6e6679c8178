//! Metrics, figures, and the closed form of write amplification.

use super::lesson::sources::{ROCKSDB, SQLITE};
use super::model::{Databases, Disks, Fact, State};
use super::order::ORDERS_PER_PAGE;
use super::params::{Compaction, Compare, Key, Settings};
use super::question::{NEAREST, Topic};
use super::store::Layout;
use super::trees::{B_TREE, LSM_TREE};
use kernel::{Figure, Fold, Metric};
use lab_kit::measure::Formula;
use std::borrow::Cow;

const fn sample(
    key: &'static str,
    label: &'static str,
    unit: &'static str,
    of: fn(&Fact) -> Option<i64>,
) -> Metric<Databases> {
    Metric { key, label, unit, fold: Fold::Sample(of) }
}

pub const METRICS: &[Metric<Databases>] = &[
    sample("rows_pages", "Rows: pages a request", "", |it| pages(it, Layout::Rows)),
    sample("key_value_pages", "Key-value: pages a request", "", |it| pages(it, Layout::KeyValue)),
    sample("documents_pages", "Documents: pages a request", "", |it| pages(it, Layout::Documents)),
    sample("wide_columns_pages", "Wide columns: pages a request", "", |it| {
        pages(it, Layout::WideColumns)
    }),
    sample("columns_pages", "Columns: pages a request", "", |it| pages(it, Layout::Columns)),
    sample("graph_pages", "Graph: pages a request", "", |it| pages(it, Layout::Graph)),
    sample("time_series_pages", "Time series: pages a request", "", |it| {
        pages(it, Layout::TimeSeries)
    }),
    sample("text_pages", "Text index: pages a request", "", |it| pages(it, Layout::Text)),
    sample("vectors_pages", "Vectors: pages a request", "", |it| pages(it, Layout::Vectors)),
    sample("found", "Recall of the vector index", "%", |fact| match fact {
        Fact::Asked(it) if it.question.topic == Topic::Similar => {
            Some((100 - 100 * it.missed() / NEAREST) as i64)
        }
        _ => None,
    }),
    sample("b_tree_written", "B+ tree: pages written for 100 pages of orders", "", |it| {
        written(it, B_TREE)
    }),
    sample("lsm_written", "LSM tree: pages written for 100 pages of orders", "", |it| {
        written(it, LSM_TREE)
    }),
    sample("b_tree_read", "B+ tree: pages a read", "", |it| read(it, B_TREE)),
    sample("lsm_read", "LSM tree: pages a read", "", |it| read(it, LSM_TREE)),
    sample("rows_read", "Rows: pages that a query reads", "", |fact| match fact {
        Fact::Asked(_) => pages(fact, Layout::Rows),
        _ => None,
    }),
    sample("rows_changed", "Rows: pages that a new order changes", "", |fact| match fact {
        Fact::Written(it) => Some(it.changed[Layout::Rows as usize].count.into()),
        _ => None,
    }),
];

fn pages(fact: &Fact, layout: Layout) -> Option<i64> {
    match fact {
        Fact::Asked(it) => Some(it.reply(layout).trace.count.into()),
        Fact::Written(it) => Some(it.traffic[layout as usize].into()),
        Fact::Batch(_) | Fact::Unknown(_) => None,
    }
}

fn written(fact: &Fact, tree: usize) -> Option<i64> {
    let Fact::Batch(batch) = fact else { return None };
    Some((batch.amplification?[tree] * 100.0).round() as i64)
}

fn read(fact: &Fact, tree: usize) -> Option<i64> {
    if let Fact::Batch(batch) = fact { Some(batch.read[tree].count.into()) } else { None }
}

pub fn figures(lab: &Databases, state: &State) -> Vec<Figure> {
    let figure = |key, label, value, unit| Figure { key, label, value: Some(value), unit };
    let mut figures = vec![figure("answers", "Queries answered", state.answers.0.into(), "")];
    match &state.disks.0 {
        Disks::Trees(trees) => figures.extend([
            figure(
                "b_tree_amplification",
                "Write amplification of the B+ tree",
                trees.amplification(B_TREE),
                "",
            ),
            figure(
                "lsm_amplification",
                "Write amplification of the LSM tree",
                trees.amplification(LSM_TREE),
                "",
            ),
            figure(
                "lsm_pages",
                "Pages per read of the LSM tree",
                trees.pages_per_read(LSM_TREE),
                "pages",
            ),
        ]),
        Disks::Shop(_) if lab.settings.compare == Compare::Ranking => {
            let (ranking, settings) = (lab.ranking(), &lab.settings);
            let similar = ranking.of(Layout::Vectors).pages[Topic::Similar as usize];
            figures.extend([
                figure(
                    "rows_mean",
                    "Mean request to Rows",
                    ranking.of(Layout::Rows).mean(settings),
                    "pages",
                ),
                figure("recall", "Recall", 100.0 * ranking.recall, "%"),
                figure("similar_pages", "Mean vector search", similar, "pages"),
            ]);
        }
        Disks::Shop(shop) => figures.push(figure("stored", "Orders", shop.orders.len() as f64, "")),
    }
    figures
}

/// The number of full memtables that the orders make, if they leave no rest.
fn memtables(settings: &Settings) -> Option<u32> {
    let (orders, memtable) =
        (u32::from(settings.orders), u32::from(settings.memory) * ORDERS_PER_PAGE as u32);
    orders.is_multiple_of(memtable).then_some(orders / memtable)
}

/// The write amplification of the LSM tree after its last flush.
///
/// Level p receives m = ⌊n / T^p⌋ deliveries of T^p memtables each. Every T-th goes on to the next level. Delivery i
/// writes (i mod T) times its size if compaction is leveled, and its own size if it is tiered.
pub fn lsm_amplification(settings: &Settings) -> Option<f64> {
    let (count, ratio) = (memtables(settings)?, u32::from(settings.ratio));
    let at_level = |level| {
        let size = ratio.pow(level);
        let (rounds, rest) = (count / size / ratio, count / size % ratio);
        size * match settings.compaction {
            Compaction::Leveled => rounds * ratio * (ratio - 1) / 2 + rest * (rest + 1) / 2,
            Compaction::Tiered => rounds * (ratio - 1) + rest,
        }
    };
    Some(f64::from((0..=count.ilog(ratio)).map(at_level).sum::<u32>()) / f64::from(count))
}

fn of_trees(params: &[i64]) -> Result<Settings, Cow<'static, str>> {
    let settings = Settings::read(params);
    if settings.compare == Compare::Trees {
        Ok(settings)
    } else {
        Err("It needs Compare at “two trees”.".into())
    }
}

const DERIVED: &str = "The formula is derived here. The source describes the mechanism.";

pub const FORMULAS: &[Formula] = &[
    Formula {
        metric: "lsm_written",
        name: "Write amplification of an LSM tree",
        gives: "1 + L(T − 1)/2 pages for each page of orders if compaction is leveled, and 1 + L(T − 1)/T if it is \
                tiered",
        assumptions: &[
            "T is the size ratio. The orders fill T to the power of L memtables.",
            "For another number of memtables, the same sum is taken level by level.",
            "No order is changed or deleted. A merge that fills several levels writes only its last run.",
            DERIVED,
        ],
        source: ROCKSDB,
        value: |params| {
            let value = lsm_amplification(&of_trees(params)?);
            Ok((100.0
                * value.ok_or(
                    "It needs orders that fill whole memtables: a multiple of 8 × Memory.",
                )?)
            .round())
        },
    },
    Formula {
        metric: "b_tree_written",
        name: "A B+ tree with ascending keys",
        gives: "one written page for each page of orders, because only the last leaf changes",
        assumptions: &[
            "Keys ascend, and a full leaf at the right edge stays full.",
            "Only leaves are counted.",
            DERIVED,
        ],
        source: SQLITE,
        value: |params| {
            let Settings { sort_key, orders, memory, .. } = of_trees(params)?;
            let holds = sort_key == Key::Id
                && memory > 1
                && usize::from(orders).is_multiple_of(ORDERS_PER_PAGE);
            if holds {
                Ok(100.0)
            } else {
                Err("It needs Sort key at id, Memory above 1, and a multiple of 8 orders.".into())
            }
        },
    },
];

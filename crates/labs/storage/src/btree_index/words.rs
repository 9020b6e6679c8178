//! The words of the log, the events and the buttons, the figures, and the picture in words.

use super::action::{Action, Which};
use super::keys::KeyKind;
use super::model::{Event, Fact, IndexPages, State, Sum};
use super::table::{Table, Work};
use kernel::decimal::fixed;
use kernel::{Figure, Said, Tone};
use lab_kit::check::words::whole;
use lab_kit::measure::numbers::{counted, percentage};

/// A fact in plain words.
pub(super) fn say(fact: &Fact) -> Said {
    match fact {
        Fact::Inserted(kind, rows, work) => inserted(*kind, rows, work),
        Fact::Loaded(kind, rows, work, is_appended) => {
            let how = if *is_appended { "appended" } else { "sorted and inserted one by one" };
            let (name, rows) = (kind.label(), whole(u64::from(*rows)));
            Said::plain(format!("{name}: {rows} rows {how}, {} read", counted(work.read, "page")))
        }
        Fact::LookedUp(kind, which, [found, _], work) => {
            let which = match which {
                Which::Recent => "recent",
                Which::Any => "random",
            };
            let (name, read) = (kind.label(), counted(work.read, "page"));
            let tone = if work.read > *found / 4 { Tone::Wait } else { Tone::Ok };
            let text = format!("{name}: {found} {which} rows looked up, {read} read from the disk");
            Said { text, tone, mark: false }
        }
        Fact::Rebuilt(kind, before, after) => {
            let name = kind.label();
            Said::plain(format!(
                "{name}: rebuilt, {} become {}",
                counted(*before, "page"),
                counted(*after, "page")
            ))
        }
        Fact::Resized(room) => {
            Said::mark(Tone::Wait, format!("each pool now has room for {}", counted(*room, "page")))
        }
        Fact::Finished(kind, sum) => finished(*kind, sum),
    }
}

fn inserted(kind: KeyKind, rows: &[u32], work: &Work) -> Said {
    let name = kind.label();
    let which = match rows {
        [] => return Said::plain(format!("{name}: no row is left")),
        [row] => format!("row {}", whole(u64::from(*row))),
        rows => format!("{} rows", whole(rows.len() as u64)),
    };
    let part =
        |count: u32, what: &str| (count > 0).then(|| [&*counted(count, "page"), what].concat());
    let parts = [
        part(work.inner_splits, " split"),
        part(work.edge_splits, " added at the end"),
        part(work.read, " read"),
        part(work.written, " written"),
    ];
    let said: Vec<String> = parts.into_iter().flatten().collect();
    let said = if said.is_empty() { "all pages in memory".to_owned() } else { said.join(", ") };
    if work.grown > 0 {
        let text = format!("{name}: {which}, and the tree is a level higher; {said}");
        return Said::mark(Tone::Lock, text);
    }
    let tone = match work {
        Work { read: 1.., .. } => Tone::Wait,
        Work { inner_splits: 1.., .. } => Tone::Lost,
        Work { edge_splits: 1.., .. } => Tone::Ok,
        _ => Tone::Plain,
    };
    Said { text: format!("{name}: {which}, {said}"), tone, mark: false }
}

fn finished(kind: KeyKind, sum: &Sum) -> Said {
    let Sum { rows, pages: count, fill_ppm, bytes_written, .. } = *sum;
    let text = format!(
        "{}: {} rows in {}, leaves {} % full, {} bytes written per row",
        kind.label(),
        whole(u64::from(rows)),
        counted(count, "page"),
        fixed(f64::from(fill_ppm) / 10_000.0, 0),
        whole(bytes_written / u64::from(rows.max(1))),
    );
    Said::mark(Tone::Ok, text)
}

/// Parts of a million as a percentage.
pub(super) fn percent(ppm: u32) -> String {
    percentage(f64::from(ppm) / 1e6)
}

pub(super) fn name_event(model: &IndexPages, event: &Event) -> String {
    match event {
        Event::Draw => "the random bits are drawn".to_owned(),
        Event::Arrive if model.setup.batch == 1 => "the next row".to_owned(),
        Event::Arrive => format!("the next {} rows", model.setup.batch),
        Event::Flush => "every changed page is written".to_owned(),
    }
}

pub(super) fn name_action(action: &Action) -> String {
    match action {
        Action::Insert(rows) => format!("insert {} rows at once", whole(u64::from(*rows))),
        Action::Load(rows) => format!("sort {} rows, then insert", whole(u64::from(*rows))),
        Action::LookUp(Which::Recent) => "look up 100 recent rows".to_owned(),
        Action::LookUp(Which::Any) => "look up 100 random rows".to_owned(),
        Action::Pool(room) => format!("make each pool {}", counted(*room, "page")),
        Action::Rebuild => "rebuild each tree".to_owned(),
    }
}

/// What a table has cost a row so far.
pub(super) fn a_row(table: &Table, sum: u64) -> Option<f64> {
    let rows = table.tree.rows();
    (rows > 0).then(|| sum as f64 / f64::from(rows))
}

/// The numbers beside the picture.
pub(super) fn figures(state: &State) -> Vec<Figure> {
    const KEYS: [[&str; 3]; 4] = [
        ["snowflake_pages", "snowflake_fill", "snowflake_reads"],
        ["uuid4_pages", "uuid4_fill", "uuid4_reads"],
        ["uuid7_pages", "uuid7_fill", "uuid7_reads"],
        ["auto_pages", "auto_fill", "auto_reads"],
    ];
    const LABELS: [[&str; 3]; 4] = [
        ["pages, Snowflake", "leaves full, Snowflake", "pages read per row, Snowflake"],
        ["pages, UUIDv4", "leaves full, UUIDv4", "pages read per row, UUIDv4"],
        ["pages, UUIDv7", "leaves full, UUIDv7", "pages read per row, UUIDv7"],
        [
            "pages, auto-increment",
            "leaves full, auto-increment",
            "pages read per row, auto-increment",
        ],
    ];
    let tables = state.tables.iter().zip(KEYS).zip(LABELS);
    let of_table = |((table, keys), labels): ((&Table, [&'static str; 3]), [&'static str; 3])| {
        let values = [
            (Some(f64::from(table.pages())), ""),
            (Some(f64::from(table.tree.fill_ppm()) / 10_000.0), "%"),
            (a_row(table, table.sum.0.read.into()), ""),
        ];
        let figure = |((key, label), (value, unit))| Figure { key, label, value, unit };
        keys.into_iter().zip(labels).zip(values).map(figure).collect::<Vec<_>>()
    };
    tables.flat_map(of_table).collect()
}

/// The picture in a few sentences.
pub(super) fn summary(state: &State) -> String {
    let table = |(table, kind): (&Table, KeyKind)| {
        let full = percent(table.tree.fill_ppm());
        let read = table.sum.0.read;
        let name = kind.label();
        format!(
            "{name}: {}, leaves {full} full, {} read.",
            counted(table.pages(), "page"),
            whole(read.into())
        )
    };
    let rows = format!("{} rows in each of four tables.", whole(u64::from(state.rows())));
    let tables = state.tables.iter().zip(KeyKind::ALL).map(table);
    std::iter::once(rows).chain(tables).collect::<Vec<_>>().join(" ")
}

//! The numbers below the picture: what moved, how the keys are spread, and what others measured.

use std::rc::Rc;

use kernel::decimal::{fixed, thousands};
use widgets::bars::{Bar, Histogram};
use widgets::meter::Meter;
use widgets::tag;
use widgets::tag::Tag;
use yew::{Html, Properties, component, use_state};

use super::deciding::deciding;
use super::scenery::Scenery;
use super::shown::Shown;
use crate::hash_ring::comparison::{self, Spreading};
use crate::hash_ring::export::{HEADER, Reader, to_csv};
use crate::hash_ring::model::State;
use crate::hash_ring::movement::{Cause, Movement};
use crate::hash_ring::numbers;
use crate::hash_ring::placed::Load;
use crate::hash_ring::spread::Spread;
use crate::hash_ring::strategy::Kind;
use lab_kit::web::download;
use placements::compatibility;

/// With more shards than this, a histogram counts them by their number of keys.
const FEW: u32 = 16;

/// Into how many bars the numbers of keys are sorted.
const BINS: u32 = 24;

/// The plots: how the key in focus finds its shards, what moved, and how the keys are spread.
pub fn plots(scenery: &Scenery, width: u32) -> Tag {
    let has_histogram = scenery.shown.members().count() > FEW && !scenery.shown.model.is_large();
    tag!(div, class: "figures")
        .child(deciding(scenery, width.into()))
        .child(moved(scenery, width))
        .maybe(has_histogram.then(|| distribution(scenery, width)))
}

/// What the latest change moved, beside modulo hashing on the same keys.
fn moved(scenery: &Scenery, width: u32) -> Tag {
    let figure = tag!(figure, class: "moved-keys");
    let Some(movement) = scenery.shown.movement() else {
        return figure.child(tag!(figcaption).text("No shard has joined or left yet."));
    };
    let kind = scenery.shown.model.places().kind();
    let meter = |label: &'static str, moved: u32, is_bad: bool| {
        let meter = Meter {
            label: label.into(),
            value: numbers::percent(moved, movement.keys).into(),
            part: numbers::share(moved, movement.keys),
            expected: Some(movement.expected_share()),
            is_bad,
            width,
        };
        meter.draw()
    };
    let what = format!(
        " {}. The mark shows the expected share, {}.",
        movement.outcome(),
        numbers::percent(movement.expected.0, movement.expected.1),
    );
    let modulo = (kind != Kind::Modulo).then(|| meter("modulo", movement.modulo_moved, true));
    figure
        .child(tag!(figcaption).child(tag!(b).text(headline(movement))).text(what))
        .child(meter(kind.slug(), movement.moved, movement.stray.is_some()))
        .maybe(modulo)
}

/// Who came or went: "s9 joined."
pub fn headline(movement: &Movement) -> String {
    match joined_weight(movement) {
        Some(weight) => format!("{} with weight {weight}.", movement.event()),
        None => movement.event() + ".",
    }
}

/// The weight of all shards that have joined, where others have another.
fn joined_weight(movement: &Movement) -> Option<u32> {
    let members = movement.after.members();
    let mut joined = movement.change.added().iter().filter_map(|id| members.get(*id));
    let weight = joined.next().filter(|_| movement.cause() == Cause::Joined)?.weight;
    let differs = members.shards().iter().any(|shard| shard.weight != weight);
    (differs && joined.all(|shard| shard.weight == weight)).then_some(weight)
}

/// How many shards have how many keys, before and after.
fn distribution(scenery: &Scenery, width: u32) -> Tag {
    let after = &scenery.shown.placed.load;
    let before = scenery.shown.movement().map(|movement| &movement.load_before);
    let spread = after.spread;
    let summary = format!(
        "Keys per shard: from {} to {}, {} on average, standard deviation {}",
        numbers::count(spread.min),
        numbers::count(spread.max),
        one_decimal(spread.mean),
        one_decimal(spread.standard_deviation),
    );
    let plot = Histogram {
        bars: bar_bins(after, before),
        x_label: "keys per shard".into(),
        y_label: "shards".into(),
        is_numeric: true,
        mean: Some(spread.mean),
        summary: summary.into(),
        width,
        height: 150,
    };
    tag!(figure, class: "distribution").child(plot.draw())
}

/// How many shards have a number of keys: the same bins before and after.
fn bar_bins(after: &Load, before: Option<&Load>) -> Vec<Bar> {
    let loads = || [Some(after), before].into_iter().flatten();
    let min = loads().map(|load| load.spread.min).min().unwrap_or(0);
    let max = loads().map(|load| load.spread.max).max().unwrap_or(0);
    let width = (max - min) / BINS + 1;
    let count = |load: &Load| {
        let mut shards = vec![0_u32; ((max - min) / width + 1) as usize];
        for &keys in &*load.counts {
            shards[((keys - min) / width) as usize] += 1;
        }
        shards
    };
    let (after, before) = (count(after), before.map(count));
    let bar = |(at, shards): (usize, &u32)| Bar {
        from: f64::from(min + at as u32 * width),
        to: f64::from(min + (at as u32 + 1) * width),
        before: before.as_ref().map(|before| f64::from(before[at])),
        after: Some(f64::from(*shards)),
        name: "".into(),
    };
    after.iter().enumerate().map(bar).collect()
}

/// What [`Tables`] show.
#[derive(Clone, PartialEq, Properties)]
pub struct TablesProps {
    /// What is drawn.
    pub scenery: Rc<Scenery>,
}

/// How evenly the keys are spread, now and before the latest change.
fn numbers(scenery: &Scenery) -> Tag {
    let now = scenery.shown.placed.load.spread;
    let before = scenery.shown.movement().map(|movement| movement.load_before.spread);
    type Read = fn(&Spread) -> String;
    let numbers: [(&str, Read); 6] = [
        ("fewest keys", |spread| numbers::count(spread.min)),
        ("mean", |spread| one_decimal(spread.mean)),
        ("most keys", |spread| numbers::count(spread.max)),
        ("peak to mean", |spread| fixed(spread.peak_to_mean, 2)),
        ("standard deviation", |spread| one_decimal(spread.standard_deviation)),
        ("relative deviation", |spread| percent(spread.relative_deviation, 1)),
    ];
    tag!(dl, class: "spread").children(numbers.into_iter().map(|(name, read)| {
        let was = before.as_ref().map(|before| format!("was {}", read(before)));
        tag!(div)
            .key(name)
            .child(tag!(dt).text(name))
            .child(tag!(dd).text(read(&now)))
            .child(tag!(dd, class: "before").text(was))
    }))
}

/// A share as a percentage with so many places.
fn percent(share: f64, places: u32) -> String {
    fixed(share * 100.0, places) + " %"
}

/// A number with one digit behind the point: `1,250.0`.
fn one_decimal(number: f64) -> String {
    thousands(&fixed(number, 1))
}

/// All that is shown as numbers: the spread, what others measured compared with what was expected
/// and what was found here, and the places of the keys as a file.
#[component]
pub fn Tables(props: &TablesProps) -> Html {
    let is_open = use_state(|| false);
    let scenery = &*props.scenery;
    let is_ring = scenery.shown.model.places().kind() == Kind::Ring;
    let are_compared = is_ring && *is_open;
    let compare = is_ring.then(|| {
        tag!(button, type: "button", "aria-expanded": if *is_open { "true" } else { "false" })
            .on_click(move |_| is_open.set(!*is_open))
            .text("Compare 1, 10, 100 and 1,000 virtual nodes")
    });
    let shown = props.scenery.clone();
    let save = tag!(button, type: "button")
        .on_click(move |_| save_places(&shown.shown))
        .text("Download key → shard (CSV)");
    let notes = compatibility::notes(scenery.shown.model.places().kind(), scenery.shown.members());
    let published = tag!(div, class: "published")
        .child(tag!(div, class: "group").maybe(compare).child(save))
        .maybe((!notes.is_empty()).then(|| tag!(p, class: "empty").text(notes.join(" "))))
        .maybe(are_compared.then(|| spread_table(scenery)));
    [numbers(scenery), published].into_iter().collect()
}

/// Hands over where every key lies.
fn save_places(shown: &Shown) {
    let keys = shown.model.places().keys();
    let csv = to_csv(keys, &shown.placed.assignment, shown.members(), Reader::Spreadsheet);
    download::save("keys-and-shards.csv", "text/csv", &[HEADER, &csv].concat());
}

/// A table of numbers: a heading for each column, and for each row its heading and its cells.
fn table(caption: &str, columns: &[&'static str], rows: Vec<(String, Vec<String>)>) -> Tag {
    let column = |name: &&'static str| tag!(th, scope: "col").text(*name);
    let row = |(at, (name, cells)): (usize, (String, Vec<String>))| {
        let cells = cells.into_iter().map(|cell| tag!(td).text(cell));
        tag!(tr).key(at).child(tag!(th, scope: "row").text(name)).children(cells)
    };
    let heads = tag!(tr).children(columns.iter().map(column));
    tag!(table, class: "numbers")
        .child(tag!(caption).text(caption.to_owned()))
        .child(tag!(thead).child(heads))
        .child(tag!(tbody).children(rows.into_iter().enumerate().map(row)))
}

/// What the changes moved, where an earlier experiment made the same.
pub fn earlier(state: &State) -> Option<Tag> {
    let rows = comparison::moved(state);
    let has_earlier = rows.iter().any(|row| row.earlier.is_some());
    has_earlier.then(|| tag!(div, class: "published").child(moved_table(&rows)))
}

fn moved_table(rows: &[comparison::MovedRow]) -> Tag {
    let percent = |percent: f64| fixed(percent, 2) + " %";
    let row = |row: &comparison::MovedRow| {
        let earlier = row.earlier.map_or("–".to_owned(), percent);
        let cells = vec![earlier, percent(row.expected), percent(row.ours), percent(row.modulo)];
        (row.what.to_string(), cells)
    };
    let columns = ["change", "earlier", "expected", "here", "modulo"];
    let caption = "Keys moved. “Earlier” is an experiment with 10,000 keys that removed 50 of \
                   1,000 shards and added 50";
    table(caption, &columns, rows.iter().map(row).collect())
}

fn spread_table(scenery: &Scenery) -> Tag {
    let model = &scenery.shown.model;
    let rows = match comparison::virtual_nodes(model) {
        Ok(rows) => rows,
        Err(cannot) => return tag!(p, class: "refused").text(cannot.to_string()),
    };
    let spreading = |spreading: &Spreading| {
        let (low, high) = (fixed(spreading.low, 2), fixed(spreading.high, 2));
        format!("{}, {low} to {high}", percent(spreading.deviation, 1))
    };
    let row = |row: &comparison::SpreadRow| {
        let published = row.published.as_ref().map_or("–".to_owned(), spreading);
        let cells = vec![published, percent(row.expected_deviation, 1), spreading(&row.ours)];
        (numbers::count(row.virtual_nodes), cells)
    };
    let caption = format!(
        "{} on {}: standard deviation, and the range of 99 % of the shards, relative to the mean. \
         Published by D. Gryski, 2018",
        numbers::things(model.places().keys().count(), "key", "keys"),
        numbers::things(model.first.members().count(), "shard", "shards"),
    );
    let columns = ["virtual nodes", "published", "expected", "here"];
    table(&caption, &columns, rows.iter().map(row).collect())
}

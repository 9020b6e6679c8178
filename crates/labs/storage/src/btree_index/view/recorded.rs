//! *For real*, in *Play*: what `faultline index-bench` measured on two real stores.

use super::{WIDE, reality};
use crate::btree_index::keys::KeyKind;
use crate::btree_index::reality::{Reality, Row, Store};
use kernel::decimal::fixed;
use lab_kit::measure::numbers::count;
use lab_kit::web::real::{PanelContext, noted, screen};
use lab_kit::web::recorded::{recorded, steps};
use widgets::diagram::{Bar, Canvas, Colour, Rect, Size, bar_chart, label};
use widgets::tag;
use widgets::tag::Tag;
use yew::Html;

const QUESTION: &str = "Do random keys make a real database write more pages?";
const HOW: &str =
    "Run this. It fills SQLite and redb in a temporary folder, under four kinds of keys.";

pub fn panel(context: &PanelContext) -> Html {
    let it = match Reality::committed() {
        Ok(it) => it,
        Err(why) => return tag!(p, class: "error").text(why.to_string()).into(),
    };
    let about = |name| it.about(name).unwrap_or_default();
    let source = [about("stores"), ", ", about("machine")].concat();
    let rows = count(about("rows").parse::<u64>().unwrap_or_default());
    let note =
        ["Each database got ", &rows, " rows, and could keep ", about("cache"), " in memory."]
            .concat();
    let picture = recorded(source, noted(writes(&it, Canvas::of(context.width)).into(), note));
    let first =
        screen(QUESTION, tag!(p).text(answer(&it)), picture, steps(HOW, "faultline index-bench"));
    [first, reality::sheet(&it, context.width >= WIDE)].into_iter().map(Html::from).collect()
}

fn written(row: &Row) -> u64 {
    row.measured.pages_written.unwrap_or_default()
}

fn answer(it: &Reality) -> String {
    let times = |store| {
        let of = |kind| {
            it.rows.iter().find(|row| (row.store, row.kind) == (store, kind)).map_or(0, written)
        };
        of(KeyKind::UuidV4) as f64 / of(KeyKind::Auto).max(1) as f64
    };
    let (sqlite, redb) = (times(Store::Sqlite), times(Store::Redb));
    let word = if sqlite.min(redb) > 1.0 { "Yes" } else { "No" };
    let (sqlite, redb) = (fixed(sqlite, 0), fixed(redb, 0));
    format!(
        "{word}. With random UUIDv4 keys, SQLite wrote {sqlite} times as many pages as with a counter. \
         The database redb wrote {redb} times as many."
    )
}

/// A bar for each store and kind of key, all on one scale.
fn writes(it: &Reality, canvas: Canvas) -> Tag {
    let most = it.rows.iter().map(written).fold(1, u64::max) as f64;
    let bar = |row: &Row| Bar {
        name: row.kind.label().to_owned(),
        part: written(row) as f64 / most,
        value: count(written(row)),
        colour: if row.kind == KeyKind::UuidV4 { Colour::Lost } else { Colour::Owner(0) },
    };
    let store = |(nth, store): (usize, Store)| {
        let area =
            canvas.rect().inset(canvas.pick(32.0, 10.0), canvas.pick(40.0, 20.0)).row(nth, 2, 40.0);
        let bars: Vec<Bar> = it.rows.iter().filter(|row| row.store == store).map(bar).collect();
        let title = label(area.at(0.0, 0.05), [store.label(), ": pages written"].concat());
        tag!(g)
            .child(title.size(Size::Large).start().bold())
            .child(bar_chart(Rect { y: area.y + 32.0, height: area.height - 32.0, ..area }, &bars))
    };
    let summary = "The pages that each database wrote, by kind of key".to_owned();
    canvas.svg(summary).children(Store::ALL.into_iter().enumerate().map(store))
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn the_answer_is_read_from_the_measurement() {
        let answer = answer(&Reality::committed().unwrap());
        assert!(
            answer.starts_with("Yes. ") && answer.contains("SQLite wrote 48 times"),
            "{answer}"
        );
    }
}

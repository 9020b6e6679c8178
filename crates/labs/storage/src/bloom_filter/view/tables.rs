//! Published false positive rates, beside those of the lab's formulas.

use crate::bloom_filter::lesson::sources::{CASSANDRA_TABLE, CHRISTENSEN, ROCKSDB};
use bloom::sizing::{blocked_rate, exact_rate, usual_rate};
use kernel::decimal::significant;
use lab_kit::Source;
use lab_kit::measure::numbers::{count, precise_percentage};
use widgets::tag;
use widgets::tag::Tag;
use yew::{Html, component};

/// Rows of the table of Fan and Cao: bits per name, and the rates in per cent for 1, 2, 3 and more hashes.
const PUBLISHED: [(u64, &str); 7] = [
    (2, "39.3 40.0"),
    (4, "22.1 15.5 14.7 16.0"),
    (6, "15.4 8.04 6.09 5.61 5.78 6.38"),
    (8, "11.8 4.89 3.06 2.4 2.17 2.16 2.29"),
    (10, "9.52 3.29 1.74 1.18 0.943 0.844 0.819 0.846"),
    (12, "8 2.36 1.08 0.646 0.459 0.371 0.329 0.314"),
    (16, "6.06 1.38 0.5 0.239 0.139 0.0935 0.0702 0.0574"),
];

/// Small filters: bits, names and hashes.
const SMALL: [(u64, u64, u32); 4] = [(18, 3, 3), (32, 8, 3), (64, 8, 5), (1_024, 128, 5)];

#[component]
pub fn Tables() -> Html {
    let blocked = format!(
        "With blocks of 512 bits, 10 bits per name and 6 hashes, RocksDB measures about 0.957 %. The exact value for \
         independent hashes, derived here, is {}. RocksDB gives 0.9535 % as the theoretical best, which is about what \
         the usual formula yields within each block. A plain filter has {}.",
        precise_percentage(blocked_rate(10_000_000, 1_000_000, 6), 3),
        precise_percentage(usual_rate(10, 1, 6), 3)
    );
    let large = "False positives in %, for large filters. The upper number is from the table of Fan and Cao. The \
                 lower is the usual formula (1 − e^(−kn/m))^k, for m bits, n names and k hashes.";
    let small = "The usual formula is too low for small filters. The exact value is the mean over all seeds, which \
                 Check measures under “How often? How slow?”.";
    [
        section("The published table", large.to_owned(), Some(published()), CASSANDRA_TABLE),
        section("Small filters", small.to_owned(), Some(exact()), CHRISTENSEN),
        section("Blocked filters", blocked, None, ROCKSDB),
    ]
    .into_iter()
    .map(Html::from)
    .collect()
}

fn section(title: &'static str, text: String, table: Option<Tag>, source: Source) -> Tag {
    let scrolls = tag!(div, class: "scrolls", tabindex: "0", role: "region", "aria-label": title);
    tag!(section)
        .child(tag!(h2).text(title))
        .child(tag!(p).text(text))
        .maybe(table.map(|table| scrolls.child(table)))
        .child(
            tag!(p, class: "soft")
                .child(tag!(a, href: source.url, rel: "noreferrer").text(source.title)),
        )
}

fn table(heads: &[&'static str], rows: impl Iterator<Item = Tag>) -> Tag {
    let heads = tag!(tr).children(heads.iter().map(|head| tag!(th, scope: "col").text(*head)));
    tag!(table, class: "plot-table")
        .child(tag!(thead).child(heads))
        .child(tag!(tbody).children(rows))
}

fn published() -> Tag {
    let row = |(bits, rates): (u64, &'static str)| {
        let cell = |(hashes, rate): (u32, &'static str)| {
            let ours = significant(100.0 * usual_rate(bits, 1, hashes), 3);
            tag!(td).child(tag!(div).text(rate)).child(tag!(div, class: "soft").text(ours))
        };
        tag!(tr)
            .child(tag!(th, scope: "row").text(bits))
            .children((1..).zip(rates.split(' ')).map(cell))
    };
    table(
        &["Bits per name", "1 hash", "2", "3", "4", "5", "6", "7", "8"],
        PUBLISHED.into_iter().map(row),
    )
}

fn exact() -> Tag {
    let row = |(bits, names, hashes): (u64, u64, u32)| {
        let rates =
            [usual_rate, exact_rate].map(|rate| precise_percentage(rate(bits, names, hashes), 3));
        let cells = [count(names), count(hashes)].into_iter().chain(rates);
        tag!(tr)
            .child(tag!(th, scope: "row").text(count(bits)))
            .children(cells.map(|cell| tag!(td).text(cell)))
    };
    table(&["Bits", "Names", "Hashes", "Formula", "Exact"], SMALL.into_iter().map(row))
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn the_formula_gives_every_published_digit() {
        for (bits, rates) in PUBLISHED {
            for (hashes, rate) in (1..).zip(rates.split(' ')) {
                let ours = significant(100.0 * usual_rate(bits, 1, hashes), 3);
                assert_eq!(ours.parse::<f64>(), rate.parse(), "{bits} bits, {hashes} hashes");
            }
        }
    }
}

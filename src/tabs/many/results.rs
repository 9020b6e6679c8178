//! All figures of an experiment: its metrics, theory, laws, and the small print.

use super::broken::{Found, broken};
use super::figure::{Shown, What};
use super::metrics::metrics;
use super::sheet::Sheet;
use super::theory::theory;
use crate::terms::Explainer;
use crate::ui::words::thousands;
use kernel::sweep::Ended;
use lab_kit::Entry;
use widgets::tag;
use widgets::tag::Tag;
use yew::prelude::*;

/// The figures. `on_show` hears what is to be shown large, and `on_watch` which run is to be watched.
pub fn results(
    entry: &Entry,
    sheet: &Sheet,
    shown: Shown,
    scope: Option<Tag>,
    on_show: &Callback<Shown>,
    on_watch: &Callback<Found>,
) -> Tag {
    let laws = sheet.plan.judges().then(|| broken(sheet, shown.only_point(sheet), on_watch));
    let left = tag!(div, class: "many-column")
        .child(scrolling("Metrics", metrics(sheet, shown, on_show)))
        .child(Explainer::of_page().text(tag!(p, class: "soft"), &small_print(sheet, shown)));
    let right = tag!(div, class: "many-column")
        .maybe(laws)
        .maybe((!entry.measure.formulas.is_empty()).then(|| theory(entry, sheet, shown)))
        .maybe(scope);
    tag!(div, class: "many-results").child(left).child(right)
}

/// A table that may be wider than its place. The keyboard can scroll it.
pub fn scrolling(name: &'static str, table: Tag) -> Tag {
    tag!(div, class: "many-beside", role: "group", "aria-label": name, tabindex: "0").child(table)
}

/// How the runs were, in sentences.
fn small_print(sheet: &Sheet, shown: Shown) -> String {
    let points = shown.points(sheet);
    let count = |so: fn(&kernel::sweep::Run) -> bool| -> u64 {
        points.clone().map(|point| u64::from(sheet.table.share(point, so).hits)).sum()
    };
    let rest = count(|run| run.ended == Ended::Rest);
    let steps = count(|run| run.ended == Ended::Steps);
    let dropped = count(|run| run.dropped > 0);
    let missing: u64 = match shown.what {
        What::Metric(metric) => points
            .filter_map(|point| sheet.digest(point, metric))
            .map(|digest| u64::from(digest.distribution.missing))
            .sum(),
        What::Law(_) => 0,
    };
    let number = |count: u64| thousands(&count.to_string());
    let mut text = "Ranges are 95 % confidence intervals.".to_owned();
    for (count, words) in [
        (missing, "runs this metric had no value."),
        (rest, "runs no event was left before the end."),
        (steps, "runs measuring ended after the steps set under “At most”."),
        (dropped, "runs a user action was not possible, and was left out."),
    ] {
        if count > 0 {
            text += &[" In ", &number(count), " ", words].concat();
        }
    }
    text
}

//! The figures of a win, before and after.

use super::session::Session;
use design_sim::case::SECOND;
use design_sim::gauges::timeline::Quantity;
use widgets::tag;
use widgets::tag::Tag;

const FIGURES_MAX: usize = 4;

fn figure(label: &str, before: Option<&str>, after: &str) -> Tag {
    let before = before.map(|before| tag!(span).text(format!("{before} → ")));
    tag!(div)
        .child(tag!(dt).text(label.to_owned()))
        .child(tag!(dd).maybe(before).child(tag!(b).text(after.to_owned())))
}

/// The charts at the alert and at the end. A figure is left out if it is the same, or missing once.
fn of_incident(session: &Session) -> Option<Vec<Tag>> {
    let (case, ending) = (session.case(), session.ending().filter(|ending| ending.is_won)?);
    let time = ending.well_at.map(|at| format!("{} s", at.saturating_sub(case.alert)));
    let time = time.map(|time| figure("Time to recover, from the alert", None, &time));
    let change = |(label, quantity): (&str, Quantity)| {
        let [before, after] = [case.alert, case.seconds()].map(|second| {
            let sample = ending.timeline.at(u64::from(second) * SECOND);
            sample.map(|sample| quantity.of(sample)).filter(|value| !value.is_nan())
        });
        let (before, after) = before.zip(after)?;
        // Only responses have a latency, so the few quick ones of an outage can look better than all.
        let misleads = quantity == Quantity::P99(None) && before < after;
        let [before, after] = [before, after].map(|value| quantity.write(value));
        (before != after && !misleads).then(|| figure(label, Some(&before), &after))
    };
    let charts = [
        ("Error rate", Quantity::ErrorRate(None)),
        ("Throughput", Quantity::Answers),
        ("Consumer lag", Quantity::OldestJob),
        ("p99 latency", Quantity::P99(None)),
    ];
    Some(time.into_iter().chain(charts.into_iter().filter_map(change)).collect())
}

/// Each SLO that the task misses, and the solution's figure under the same seed.
fn of_prevention(session: &Session) -> Option<Vec<Tag>> {
    let (before, after) =
        (session.unfixed.as_ref()?.ending.as_ref()?, session.shown().ending.as_ref()?);
    let missed = before.lines.iter().rev().filter(|line| !line.is_met);
    let figures = missed.filter_map(|line| {
        let own = after.lines.iter().find(|own| own.text == line.text)?;
        Some(figure(&line.label, Some(&line.value), &own.value))
    });
    Some(figures.collect())
}

pub fn draw(session: &Session) -> Tag {
    let figures = of_incident(session).or_else(|| of_prevention(session)).unwrap_or_default();
    tag!(dl, class: "oc-score", hidden: figures.is_empty())
        .children(figures.into_iter().take(FIGURES_MAX))
}

//! What an own experiment came to: as a question, as a chart, and as a sentence.

use super::chart::{At, Curve, Dot, Drawing, numbers};
use super::figure::{Shown, What};
use super::sheet::Sheet;
use super::units::Scaled;
use crate::ui::words::capital;
use kernel::metric::MetricInfo;
use lab_kit::Entry;
use lab_kit::answer::Chart;
use lab_kit::measure::numbers::{count, percentage};
use lab_kit::question::{Failures, Measure, Quantity};

/// The question that what is shown answers.
pub fn question(entry: &Entry, sheet: &Sheet, shown: Shown) -> String {
    let turned = sheet.plan.axes().first().filter(|_| shown.point.is_none());
    let turned = turned.map(|axis| capital(axis.dial.label(entry.params)));
    match (shown.what, turned) {
        (What::Law(law), _) => ["How often is “", sheet.laws[law].name, "” violated?"].concat(),
        (What::Metric(metric), turned) => {
            let metric = capital(sheet.metrics[metric].label);
            match turned {
                Some(turned) => ["How does “", &metric, "” change with “", &turned, "”?"].concat(),
                None => {
                    let subject = entry.input.document.unwrap_or("system");
                    format!("What is “{metric}” over many runs of your {subject}?")
                }
            }
        }
    }
}

/// The answer for one point, and the share of requests that it leaves out.
pub fn of_point(entry: &Entry, sheet: &Sheet, point: u32, metric: usize) -> (String, f64) {
    let info = &sheet.metrics[metric];
    let Some(digest) = sheet.digest(point, metric) else { return (NOTHING.to_owned(), 0.0) };
    let (of, quantity) = (&digest.distribution, quantity(info));
    let [mean, low, high] =
        [of.mean, digest.p05, of.p95.value].map(|it| quantity.write(it * quantity.factor));
    let mean = capital(&mean);
    let answer = match of.interval {
        _ if of.missing > 0 => {
            let (some, all) = (count(of.n), count(of.n + of.missing));
            [&mean, " on average. Only ", &some, " of ", &all, " runs give a value."].concat()
        }
        None => mean + " in every run.",
        Some(_) if low == high => mean + " on average.",
        Some(_) => {
            [&mean, " on average. Nine of ten runs give ", &low, " to ", &high, "."].concat()
        }
    };
    (answer, left_out(entry, sheet, point, info))
}

/// The answer for a curve, and the dots of which it speaks: its least and its greatest.
pub fn of_curve(drawing: &Drawing, entry: &Entry, sheet: &Sheet, what: What) -> (String, Vec<At>) {
    let curve = match what {
        What::Metric(metric) => family(entry, sheet, metric).iter().position(|it| *it == metric),
        What::Law(_) => None,
    };
    let dots = (0..drawing.places.len()).map(|point| (curve.unwrap_or(0), point));
    let means = dots.filter_map(|at| Some((at, drawing.dot(at)?.mean)));
    let least = means.clone().reduce(|best, next| if next.1 < best.1 { next } else { best });
    let most = means.reduce(|best, next| if next.1 > best.1 { next } else { best });
    let Some((least, most)) = least.zip(most) else { return (NOTHING.to_owned(), Vec::new()) };
    let (first, last) = if least.0 < most.0 { (least, most) } else { (most, least) };
    let [from, to] = [first.1, last.1].map(|mean| drawing.quantity.write(mean));
    if from == to {
        return (from + " at every value that was measured.", Vec::new());
    }
    let [here, there] = [first.0, last.0].map(|at| &*drawing.places[at.1]);
    let mut answer = ["From ", &from, " (at ", here, ") to ", &to, " (at ", there, ")."].concat();
    let [low, high] = [least.0, most.0].map(|at| drawing.dot(at).and_then(|dot| dot.interval));
    if low.zip(high).is_some_and(|(low, high)| low.high >= high.low) {
        answer += " That may be chance.";
    }
    (answer, vec![first.0, last.0])
}

const NOTHING: &str = "No run has a value.";

/// What an answer adds where its times leave out a share of all requests.
pub fn failures(left_out: f64) -> String {
    match left_out > 0.0 {
        true => {
            [" Up to ", &percentage(left_out), " of requests failed, and are left out."].concat()
        }
        false => String::new(),
    }
}

/// The chart of a metric or a law over what is turned.
pub fn drawing(entry: &Entry, sheet: &Sheet, what: What) -> Drawing {
    let (title, quantity, curves) = match what {
        What::Law(law) => {
            let title = ["Runs that violate “", sheet.laws[law].name, "”"].concat();
            (title, Quantity::new("", "%"), vec![law_curve(sheet, law as u32)])
        }
        What::Metric(metric) => {
            let (info, family) = (&sheet.metrics[metric], family(entry, sheet, metric));
            // The metrics of a family are named "quantity, whose".
            let split = |metric: usize| {
                let label = sheet.metrics[metric].label;
                match label.rsplit_once(", ") {
                    _ if family.len() == 1 => (label, ""),
                    parts => parts.unwrap_or((label, label)),
                }
            };
            let curve = |metric: &usize| metric_curve(entry, sheet, *metric, split(*metric).1);
            (split(metric).0.to_owned(), quantity(info), family.iter().map(curve).collect())
        }
    };
    let axis = &sheet.plan.axes()[0];
    let places = Chart::places(entry, axis);
    let (name, unit) = (axis.dial.label(entry.params), Scaled::of(entry, axis.dial).unit);
    let across = match unit {
        _ if places[0].ends_with(unit) => name.to_owned(),
        _ if unit.starts_with("a ") => [name, unit].join(" "),
        _ => [name, unit].join(", "),
    };
    let numbers = numbers(entry, axis);
    Drawing { title, quantity, across, places, numbers, curves, marked: Vec::new() }
}

/// The run to watch for a dot, and the step at which it breaks the law, where that is what is shown.
pub fn example(
    entry: &Entry,
    sheet: &Sheet,
    what: What,
    (curve, point): At,
) -> Option<(u32, Option<u64>)> {
    let (point, table) = (point as u32, &sheet.table);
    match what {
        What::Law(law) => {
            let run = table.broken(point, law as u32).first.unwrap_or(0);
            Some((run, table.broken_at(point, run, law as u32)))
        }
        What::Metric(metric) => {
            let metric = *family(entry, sheet, metric).get(curve)?;
            let mean = sheet.digest(point, metric)?.distribution.mean;
            let runs = (0..).zip(table.column(point, metric));
            let distances = runs.filter_map(|(run, value)| Some((run, (value? - mean).abs())));
            Some((distances.min_by(|left, right| left.1.total_cmp(&right.1))?.0, None))
        }
    }
}

/// The metrics that are drawn together with one, itself among them.
fn family(entry: &Entry, sheet: &Sheet, metric: usize) -> Vec<usize> {
    let Some(keys) = entry.family_of(sheet.metrics[metric].key) else { return vec![metric] };
    (0..sheet.metrics.len()).filter(|metric| keys.contains(&sheet.metrics[*metric].key)).collect()
}

fn quantity(info: &MetricInfo) -> Quantity {
    Quantity::new("", info.unit).times(if info.unit == "%" { 0.01 } else { 1.0 })
}

/// The share of requests that a time leaves out, where one of the lab's questions says how to measure it.
fn left_out(entry: &Entry, sheet: &Sheet, point: u32, info: &MetricInfo) -> f64 {
    let is_it = |measure| matches!(measure, Measure::Metric(key) if key == info.key);
    let share = entry.questions.many.iter().find_map(|question| match question.failures {
        Some(Failures::LeftOut(share)) if question.curves.iter().any(|it| is_it(it.measure)) => {
            Some(share)
        }
        _ => None,
    });
    share.and_then(|share| share.mean(&sheet.of_lab(entry), point)).unwrap_or(0.0)
}

fn metric_curve(entry: &Entry, sheet: &Sheet, metric: usize, title: &'static str) -> Curve {
    let (info, points) = (&sheet.metrics[metric], 0..sheet.plan.points());
    let factor = quantity(info).factor;
    let dot = |point| {
        let digest = sheet.digest(point, metric)?;
        let mut interval = digest.distribution.interval;
        if let Some(it) = &mut interval {
            (it.low, it.high) = (it.low * factor, it.high * factor);
        }
        Some(Dot {
            mean: digest.distribution.mean * factor,
            interval,
            runs: digest.runs.iter().map(|run| run * factor).collect(),
            varies: interval.is_some(),
            left_out: left_out(entry, sheet, point, info),
        })
    };
    let formulas = entry.formulas_of(info.key).filter_map(|formula| {
        let value = |point| Some(formula.of(&sheet.plan.recipe(point, 0)).ok()? * factor);
        let values: Vec<_> = points.clone().map(value).collect();
        values.iter().any(Option::is_some).then_some((formula.name, values))
    });
    Curve { label: title, formulas: formulas.collect(), dots: points.clone().map(dot).collect() }
}

fn law_curve(sheet: &Sheet, law: u32) -> Curve {
    let dot = |point| {
        let share = sheet.table.broken(point, law);
        (share.of > 0).then(|| Dot {
            mean: f64::from(share.hits) / f64::from(share.of),
            interval: share.interval,
            runs: Vec::new(),
            varies: share.hits > 0 && share.hits < share.of,
            left_out: 0.0,
        })
    };
    Curve { label: "", dots: (0..sheet.plan.points()).map(dot).collect(), formulas: Vec::new() }
}

//! What an experiment shows large, and how a metric is distributed over the runs of one point.

use super::sheet::{Digest, Sheet};
use crate::panels::figures::{amount, estimate};
use crate::ui::words::capital;
use kernel::Tone;
use kernel::metric::MetricInfo;
use kernel::sweep::{Bin, Interval};
use lab_kit::Entry;
use std::ops::Range;
use widgets::axis::Spacing;
use widgets::plot::{Axis, Layer, Plot, Shape};
use yew::AttrValue;

/// The tones of the formulas in one picture.
const FORMULA_TONES: [Tone; 3] = [Tone::Lock, Tone::Wait, Tone::Ok];

/// What is shown large.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub struct Shown {
    /// The metric or the law.
    pub what: What,
    /// The point whose runs are shown; `None` for the curve over all points.
    pub point: Option<u32>,
}

/// A metric or a law, by its number in the model's order.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum What {
    /// A metric.
    Metric(usize),
    /// The share of runs in which a law broke.
    Law(usize),
}

impl Default for What {
    fn default() -> What {
        What::Metric(0)
    }
}

impl Shown {
    /// The point whose runs are shown; `None` where it is a curve over several.
    pub fn only_point(self, sheet: &Sheet) -> Option<u32> {
        self.point.or_else(|| sheet.plan.axes().is_empty().then_some(0))
    }

    /// The points that the picture is of.
    pub fn points(self, sheet: &Sheet) -> Range<u32> {
        self.point.map_or(0..sheet.plan.points(), |point| point..point + 1)
    }
}

impl What {
    /// The metric that the lab names, or the first for which a formula holds in these runs, or else the first of all.
    pub fn first(entry: &Entry, sheet: &Sheet) -> What {
        let recipe = sheet.plan.recipe(0, 0);
        let has_formula = |info: &MetricInfo| {
            entry.formulas_of(info.key).any(|formula| formula.of(&recipe).is_ok())
        };
        let named = sheet.metrics.iter().position(|it| entry.measure.own_metric == Some(it.key));
        What::Metric(named.or_else(|| sheet.metrics.iter().position(has_formula)).unwrap_or(0))
    }
}

/// A metric's name with its unit, as an axis has it.
pub fn title(metric: &MetricInfo) -> AttrValue {
    match metric.unit {
        "" => capital(metric.label).into(),
        unit => [&capital(metric.label), ", ", unit].concat().into(),
    }
}

/// How many runs of a point came to about what, with what theory gives.
pub fn histogram(entry: &Entry, sheet: &Sheet, point: u32, metric: usize) -> Plot {
    let info = &sheet.metrics[metric];
    let mut plot = spread(title(info), info, sheet.digest(point, metric).map(|digest| &**digest));
    let recipe = sheet.plan.recipe(point, 0);
    let formulas = entry.formulas_of(info.key);
    let values = formulas.filter_map(|formula| Some((formula.name, formula.of(&recipe).ok()?)));
    for ((name, value), tone) in values.zip(FORMULA_TONES.into_iter().cycle()) {
        plot.layers.push(Layer::toned(name, tone, Shape::Mark(value, None)));
    }
    plot
}

/// How many runs came to about what.
pub fn spread(title: AttrValue, info: &MetricInfo, digest: Option<&Digest>) -> Plot {
    let (x, y) = (Axis::even(title), Axis::from_zero("Runs"));
    let mut plot = Plot { x, y, layers: Vec::new(), summary: "".into(), width: 0, height: 300 };
    plot.y.spacing = Spacing::Counts;
    let Some(digest) = digest else {
        plot.summary = [info.label, ": no run has a value"].concat().into();
        return plot;
    };
    // A bar of whole numbers stands around them, not from the first on.
    let shift = if digest.is_whole { 0.5 } else { 0.0 };
    let bar = |bin: Bin| (bin.low - shift, bin.high - shift, f64::from(bin.count));
    let bars: Vec<_> = digest.histogram.bins().map(bar).collect();
    if let [(low, high, _)] = bars[..] {
        // A single bar does not fill the picture, and the axis has no negative numbers of its own.
        let mean = digest.distribution.mean;
        let room = (4.0 * (high - low)).max(mean.abs() / 4.0);
        plot.x.reach = Some(((mean - room).max(low.min(0.0)), mean + room));
    }
    plot.layers.push(Layer::plain("", Shape::Bars(bars)));
    plot.layers.extend(marks(digest));
    plot.summary = spread_words(info, digest).into();
    plot
}

/// Mean and quantiles; those that fall together share a mark.
fn marks(digest: &Digest) -> Vec<Layer> {
    let of = &digest.distribution;
    let interval = of.interval.map(|interval| (interval.low, interval.high));
    let mut marks = vec![("mean".to_owned(), of.mean, interval)];
    for (name, quantile) in [("p50", &of.p50), ("p95", &of.p95), ("p99", &of.p99)] {
        match marks.iter_mut().find(|(_, at, _)| *at == quantile.value) {
            Some((names, ..)) => *names += &[", ", name].concat(),
            None => marks.push((name.to_owned(), quantile.value, None)),
        }
    }
    let mark = |(name, at, interval): (String, f64, _)| {
        Layer::plain([&name, " ", &amount(at, "")].concat(), Shape::Mark(at, interval))
    };
    marks.into_iter().map(mark).collect()
}

/// A distribution in a sentence.
fn spread_words(info: &MetricInfo, digest: &Digest) -> String {
    let of = &digest.distribution;
    let say = |value: f64| amount(value, info.unit);
    format!(
        "{} over {} runs: mean {}, half of them up to {}, 95 % up to {}, 99 % up to {}",
        capital(info.label),
        of.n,
        mean_words(info, digest),
        say(of.p50.value),
        say(of.p95.value),
        say(of.p99.value),
    )
}

/// A mean with its interval: "3.21 ms (95 %: 3.1 to 3.3)".
pub fn mean_words(info: &MetricInfo, digest: &Digest) -> String {
    let of = &digest.distribution;
    let mean = amount(of.mean, info.unit);
    match of.interval {
        Some(Interval { low, high }) => estimate(of.mean, info.unit, (low, high)).join(" "),
        None if of.is_constant() => mean + " in every run",
        None => mean,
    }
}

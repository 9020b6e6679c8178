//! The results of a question of many runs, as the data of its chart.

use crate::Entry;
use crate::measure::numbers::{count, percentage, precise_percentage};
use crate::measure::sheet::{Csv, Sheet};
use crate::question::{Failures, ManyQuestion, Measure};
use kernel::Range;
use kernel::decimal::thousands;
use kernel::sweep::{Axis, Dial, Distribution, Interval};

/// The curves of a question, as far as its runs are in.
#[derive(Clone, Debug)]
pub struct Chart {
    /// The question.
    pub question: &'static ManyQuestion,
    /// The horizontal axis, where the question has one.
    pub axis: Option<Axis>,
    /// Each value of that axis in words, with its unit.
    pub places: Vec<String>,
    /// The curves, in the order of the question.
    pub series: Vec<Series>,
}

/// One curve.
#[derive(Clone, Debug)]
pub struct Series {
    /// The words at the curve.
    pub label: &'static str,
    /// The index of its plan.
    pub plan: usize,
    /// One dot for each point of the plan; `None` where no run has given a value.
    pub dots: Vec<Option<Dot>>,
}

/// The runs of one curve at one point. All values are in the unit of the question's quantity.
#[derive(Clone, Debug)]
pub struct Dot {
    /// The value of each run, by its number; `None` where it has none.
    pub runs: Vec<Option<f64>>,
    /// Their mean.
    pub mean: f64,
    /// The 95 % confidence interval of the mean; `None` where all runs are alike.
    pub interval: Option<Interval>,
    /// The name and value of a formula that holds here.
    pub formula: Option<(&'static str, f64)>,
    /// The share of requests that failed, and that the value leaves out.
    pub left_out: f64,
    /// The run to watch: the first that breaks the law, or else the one nearest to the mean.
    pub example: u32,
    /// The step at which that run breaks the law, where a broken law is what is measured.
    pub broken_at: Option<u64>,
}

impl Chart {
    /// The chart of a question. It needs one sheet for each of [`ManyQuestion::plans`].
    ///
    /// # Errors
    /// When the question names a metric or law that the lab does not have, or the lab refuses one of its points.
    pub fn new(question: &'static ManyQuestion, sheets: &[Sheet<'_>]) -> Result<Chart, String> {
        let changes = question.changes();
        let first = sheets.first().filter(|_| sheets.len() == changes.len());
        let entry = first.ok_or("each plan needs its sheet")?.entry;
        let axis = question.axis(entry)?;
        let places = axis.as_ref().map(|axis| Chart::places(entry, axis)).unwrap_or_default();
        let mut series = Vec::new();
        for curve in question.curves {
            let plan = changes.iter().position(|change| *change == curve.change).unwrap_or(0);
            let points = 0..sheets[plan].plan.points();
            let dots = points.map(|point| Dot::new(question, &sheets[plan], point, curve.measure));
            series.push(Series { label: curve.label, plan, dots: dots.collect::<Result<_, _>>()? });
        }
        Ok(Chart { question, axis, places, series })
    }

    /// Each value of an axis in words.
    pub fn places(entry: &Entry, axis: &Axis) -> Vec<String> {
        axis.values.iter().map(|value| place(entry, axis.dial, *value)).collect()
    }

    /// All dots.
    pub fn dots(&self) -> impl Iterator<Item = &Dot> {
        self.series.iter().flat_map(|series| series.dots.iter().flatten())
    }

    /// The scope of the answer, as a sentence.
    pub fn scope(&self) -> String {
        let ManyQuestion { system, seeds, .. } = self.question;
        ["For ", system, ": ", &count(*seeds), " runs for each dot."].concat()
    }

    /// How the dots compare with their formulas, as a sentence; `None` where no formula holds.
    pub fn agreement(&self) -> Option<String> {
        let gaps = self.dots().filter_map(|dot| {
            let (_, value) = dot.formula?;
            let is_inside = dot.interval.is_some_and(|interval| interval.holds(value));
            let gap = (dot.mean - value).abs() / value.abs().max(dot.mean.abs()).max(f64::EPSILON);
            Some(if is_inside { 0.0 } else { gap })
        });
        Some(match gaps.reduce(f64::max)? {
            ..0.001 => "The formula agrees.".to_owned(),
            gap @ ..0.05 => ["The formula agrees within ", &percentage(gap), "."].concat(),
            gap => ["The formula is off by up to ", &percentage(gap), "."].concat(),
        })
    }

    /// What the times leave out, as a sentence; `None` where there is nothing to say.
    pub fn failures(&self) -> Option<String> {
        let most = self.dots().map(|dot| dot.left_out).fold(0.0, f64::max);
        match self.question.failures? {
            Failures::Counted => Some("A failed request counts with the time that it took.".into()),
            Failures::LeftOut(_) if most > 0.0 => Some(
                ["The times leave out failed requests: up to ", &percentage(most), " of all."]
                    .concat(),
            ),
            Failures::LeftOut(_) | Failures::Impossible => None,
        }
    }

    /// One row for each dot. Values are in the unit of the quantity, so a share runs from 0 to 1.
    pub fn csv(&self, entry: &Entry) -> String {
        let mut csv = Csv::default();
        let key = self.axis.iter().map(|axis| axis.dial.key(entry.params));
        let figures =
            ["unit", "n", "mean", "mean_low", "mean_high", "left_out", "formula", "formula_value"];
        ["curve"].into_iter().chain(key).chain(figures).for_each(|name| csv.text(name));
        csv.end();
        for series in &self.series {
            for (point, dot) in series.dots.iter().enumerate() {
                let Some(dot) = dot else { continue };
                csv.text(series.label);
                if let Some(axis) = &self.axis {
                    csv.text(&axis.dial.write(entry.params, axis.values[point]));
                }
                csv.text(self.unit());
                csv.whole(dot.runs.iter().flatten().count() as u64);
                csv.number(Some(dot.mean));
                csv.number(dot.interval.map(|interval| interval.low));
                csv.number(dot.interval.map(|interval| interval.high));
                csv.number(Some(dot.left_out));
                csv.text(dot.formula.map_or("", |(name, _)| name));
                csv.number(dot.formula.map(|(_, value)| value));
                csv.end();
            }
        }
        csv.text
    }

    /// The unit of its values, as a file names it.
    pub fn unit(&self) -> &'static str {
        match self.question.quantity.unit {
            "%" => "share",
            unit => unit,
        }
    }
}

impl Measure {
    /// Its mean over the runs of a point; `None` where no run has a value.
    pub fn mean(self, sheet: &Sheet<'_>, point: u32) -> Option<f64> {
        let values: Vec<f64> = column(sheet, point, self).ok()?.into_iter().flatten().collect();
        (!values.is_empty()).then(|| values.iter().sum::<f64>() / values.len() as f64)
    }
}

impl Dot {
    fn new(
        question: &ManyQuestion,
        sheet: &Sheet<'_>,
        point: u32,
        measure: Measure,
    ) -> Result<Option<Dot>, String> {
        if let Some(why) = sheet.table.refused(point) {
            return Err(why.to_owned());
        }
        let factor = question.quantity.factor;
        let runs: Vec<_> =
            column(sheet, point, measure)?.into_iter().map(|it| Some(it? * factor)).collect();
        let Some(Distribution { mean, interval, .. }) = Distribution::of(&runs) else {
            return Ok(None);
        };
        let left_out = match question.failures {
            Some(Failures::LeftOut(share)) => Distribution::of(&column(sheet, point, share)?),
            _ => None,
        };
        let distances = (0..).zip(&runs).filter_map(|(run, it)| Some((run, ((*it)? - mean).abs())));
        let nearest = distances.min_by(|left, right| left.1.total_cmp(&right.1));
        let mut dot = Dot {
            mean,
            interval,
            formula: None,
            left_out: left_out.map_or(0.0, |share| share.mean),
            example: nearest.map_or(0, |(run, _)| run),
            broken_at: None,
            runs,
        };
        match measure {
            Measure::Metric(key) => {
                let recipe = sheet.plan.recipe(point, 0);
                let mut formulas = sheet.entry.formulas_of(key);
                dot.formula =
                    formulas.find_map(|it| Some((it.name, it.of(&recipe).ok()? * factor)));
            }
            Measure::Broken(name) => {
                let law = law(sheet, name)?;
                let share = sheet.table.broken(point, law);
                dot.interval = share.interval;
                dot.example = share.first.unwrap_or(dot.example);
                dot.broken_at = sheet.table.broken_at(point, dot.example, law);
            }
            Measure::Ratio(..) => {}
        }
        Ok(Some(dot))
    }

    /// Whether its runs differ from each other.
    pub fn varies(&self) -> bool {
        let mut values = self.runs.iter().flatten();
        values.next().is_some_and(|first| values.any(|value| value != first))
    }
}

/// The value of each run at a point.
fn column(sheet: &Sheet<'_>, point: u32, measure: Measure) -> Result<Vec<Option<f64>>, String> {
    let metric = |key: &str| match sheet.metrics.iter().position(|metric| metric.key == key) {
        Some(metric) => Ok(sheet.table.column(point, metric)),
        None => Err(["there is no metric “", key, "”"].concat()),
    };
    match measure {
        Measure::Metric(key) => metric(key),
        Measure::Ratio(part, whole) => {
            let whole = whole.iter().map(|key| metric(key)).collect::<Result<Vec<_>, _>>()?;
            let ratio = |(run, part): (usize, Option<f64>)| {
                let sum = whole.iter().map(|column| column[run]).sum::<Option<f64>>()?;
                (sum != 0.0).then_some(part? / sum)
            };
            Ok(metric(part)?.into_iter().enumerate().map(ratio).collect())
        }
        Measure::Broken(name) => {
            let (law, table) = (law(sheet, name)?, sheet.table);
            let is_broken = |run| f64::from(u8::from(table.broken_at(point, run, law).is_some()));
            let runs = 0..sheet.plan.seeds();
            Ok(runs.map(|run| table.run(point, run).map(|_| is_broken(run))).collect())
        }
    }
}

fn law(sheet: &Sheet<'_>, name: &str) -> Result<u32, String> {
    let law = sheet.breakable().find(|(_, law)| law.name == name);
    law.map(|(law, _)| law).ok_or_else(|| ["no run can violate a property “", name, "”"].concat())
}

/// A value of the horizontal axis in words. Only a unit of measure follows a number, and no phrase such as “a shard”.
fn place(entry: &Entry, dial: Dial, value: i64) -> String {
    match dial {
        Dial::Param(index) => match &entry.params[index as usize] {
            param if matches!(param.range, Range::Choice(_) | Range::Switch) => {
                param.in_words(value)
            }
            param if param.unit == "ms" && value >= 1_000 && value % 100 == 0 => {
                kernel::decimal::plain(value as f64 / 1e3) + " s"
            }
            param if param.unit == "‰" => kernel::decimal::plain(value as f64 / 10.0) + " %",
            param if ["%", "µs", "ms", "s", "min"].contains(&param.unit) => {
                [&thousands(&value.to_string()), " ", param.unit].concat()
            }
            _ => thousands(&value.to_string()),
        },
        Dial::Loss | Dial::Doubling => precise_percentage(value as f64 / 1e6, 3),
        Dial::RandomFaults => dial.write(entry.params, value) + " s",
    }
}

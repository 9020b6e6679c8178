//! The computation of a row. The native test and the page's worker run the same.

use kernel::decimal::{fixed, significant, thousands};
use kernel::sweep::Distribution;
use kernel::{Caps, Recipe};
use lab_kit::Entry;
use lab_kit::check::findings::{End, Order};
use lab_kit::check::grid::{Judged, Outcome};
use lab_kit::check::job::Job;
use lab_kit::check::tally::WorkOrder;
use lab_kit::check::words::whole;
use lab_kit::guide::measure;

/// What to compute in a lab.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Task<'a> {
    /// The mean of a metric, or one of the lab's counts.
    Mean {
        /// The scene.
        scene: &'a str,
        /// The key of the metric or the count.
        metric: &'a str,
        /// The number of seeds, from 0 on.
        seeds: u64,
        /// The significant digits of a result without an interval.
        digits: u32,
    },
    /// The states behind a published count: the tally's key, and the count's place in it.
    States(&'a str, usize),
    /// Each cell of the grid with this key.
    Grid(&'a str),
}

/// The result of a [`Task`].
#[derive(Clone, Debug, PartialEq)]
pub enum Found {
    /// A mean over seeds.
    Mean {
        /// The mean.
        mean: f64,
        /// Half the width of its 95 % interval; 0 where there is one seed, or all give the same.
        margin: f64,
        /// The significant digits that it is written with if the margin is 0.
        digits: u32,
        /// The metric's unit.
        unit: &'static str,
    },
    /// Distinct states, and where they are published also generated states and depth.
    States(u64, Option<u64>, Option<u32>),
    /// The verdict of each cell, and their sums.
    Cells(Vec<Judged>, Outcome),
}

impl<'a> Task<'a> {
    /// Reads what [`Task::write`] wrote.
    pub fn read(text: &'a str) -> Option<Task<'a>> {
        Some(match text.splitn(5, ' ').collect::<Vec<_>>()[..] {
            ["mean", metric, seeds, digits, scene] => Task::Mean {
                scene,
                metric,
                seeds: seeds.parse().ok()?,
                digits: digits.parse().ok()?,
            },
            ["states", tally, nth] => Task::States(tally, nth.parse().ok()?),
            ["grid", key] => Task::Grid(key),
            _ => return None,
        })
    }

    /// The task as one line.
    pub fn write(self) -> String {
        match self {
            Task::Mean { scene, metric, seeds, digits } => {
                format!("mean {metric} {seeds} {digits} {scene}")
            }
            Task::States(tally, nth) => format!("states {tally} {nth}"),
            Task::Grid(key) => format!("grid {key}"),
        }
    }

    /// Computes it to its end. [`Entry::load_search`] must come first.
    ///
    /// # Errors
    /// When the lab lacks what the task names, a seed gives no value, or a count does not end.
    pub fn compute(self, entry: &'static Entry) -> Result<Found, String> {
        match self {
            Task::Mean { scene, metric, seeds, digits } => {
                mean(entry, scene, metric, seeds, digits)
            }
            Task::States(tally, nth) => states(entry, tally, nth),
            Task::Grid(key) => cells(entry, key),
        }
    }
}

impl Found {
    /// The result as the page shows it.
    pub fn say(&self) -> String {
        match *self {
            Found::Mean { mean, margin, digits, unit } => {
                let number = if margin > 0.0 {
                    // Two digits of the margin, and the mean to the same place.
                    let is_enough = |places: &u32| margin * 10_u64.pow(*places) as f64 >= 9.5;
                    let places = (0..9).find(is_enough).unwrap_or(9);
                    format!("{} ± {}", thousands(&fixed(mean, places)), fixed(margin, places))
                } else {
                    thousands(without_last_zeros(&significant(mean, digits)))
                };
                format!("{number} {unit}").trim_end().to_owned()
            }
            Found::States(distinct, generated, depth) => {
                let generated = generated.map(|all| format!(", {} generated", whole(all)));
                let depth = depth.map(|depth| format!(", depth {depth}"));
                let (generated, depth) = (generated.unwrap_or_default(), depth.unwrap_or_default());
                format!("{} states{generated}{depth}", whole(distinct))
            }
            Found::Cells(_, Outcome { hold, broken, .. }) => {
                format!("{hold} hold, {broken} violated")
            }
        }
    }
}

fn without_last_zeros(number: &str) -> &str {
    if number.contains('.') { number.trim_end_matches('0').trim_end_matches('.') } else { number }
}

fn mean(
    entry: &Entry,
    scene: &str,
    metric: &str,
    seeds: u64,
    digits: u32,
) -> Result<Found, String> {
    let recipe = entry.begin(scene)?;
    if let Some((_, count)) = entry.check.counts.iter().find(|count| count.0 == metric) {
        return Ok(Found::Mean { mean: count(&recipe.params)?, margin: 0.0, digits, unit: "" });
    }
    let under = |seed| measure(entry, &Recipe { seed, ..recipe.clone() }, metric);
    let values: Vec<_> = (0..seeds).map(under).collect::<Result<_, _>>()?;
    // A mean over the seeds that happen to have a value would be biased.
    let found = Distribution::of(&values).filter(|found| found.missing == 0);
    let found = found.ok_or("a seed gives no value")?;
    let metrics = entry.start(recipe)?.machine().metrics();
    let unit = metrics.iter().find(|it| it.key == metric).map_or("", |it| it.unit);
    let margin = found.interval.map_or(0.0, |interval| interval.half());
    Ok(Found::Mean { mean: found.mean, margin, digits, unit })
}

fn states(entry: &'static Entry, key: &str, nth: usize) -> Result<Found, String> {
    let tally = entry
        .check
        .tallies
        .iter()
        .find(|tally| tally.key == key)
        .ok_or("there is no such tally")?;
    let published = tally.published.get(nth).ok_or("there is no such count")?;
    let row = tally.rows.values.iter().position(|value| *value == published.setting);
    let work_order = WorkOrder { row: row.ok_or("the count is of no row")?, symmetry: false };
    let order =
        tally.order(entry, work_order, Caps::default().states).map_err(|why| why.to_string())?;
    let found = search(entry, &order)?.findings(0);
    if found.end != End::Complete {
        return Err("model checking ended before all states were counted".to_owned());
    }
    let count = found.count;
    let (generated, depth) = (Some(count.generated), Some(count.depth));
    Ok(Found::States(
        count.distinct,
        published.generated.and(generated),
        published.depth.and(depth),
    ))
}

fn cells(entry: &'static Entry, key: &str) -> Result<Found, String> {
    let grid =
        entry.check.grids.iter().find(|grid| grid.key == key).ok_or("there is no such grid")?;
    let mut cells = Vec::new();
    for cell in 0..grid.cells() {
        let order =
            grid.order(entry, cell, Caps::default().states).map_err(|why| why.to_string())?;
        let mut job = search(entry, &order)?;
        cells.push(Some(grid.judged(&job.laws(), &job.findings(0))));
    }
    let outcome = grid.outcome(entry.params, &cells);
    Ok(Found::Cells(cells.into_iter().flatten().collect(), outcome))
}

fn search(entry: &'static Entry, order: &Order) -> Result<Job, String> {
    let mut job = crate::search::of(entry, order, None, false)?;
    while job.advance(1 << 16) {}
    Ok(job)
}

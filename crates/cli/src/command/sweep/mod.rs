//! `faultline sweep`: a lab's recipe under many seeds, on all cores.

mod pool;
mod question;
mod report;
mod request;

use std::num::NonZero;
use std::path::PathBuf;
use std::process::ExitCode;
use std::time::Instant;

use anyhow::Context;
use clap::Args;
use command_kit::links::print_linked;
use command_kit::output::{bad_input, note, print, print_json};
use command_kit::recipe::{DataFile, pair, param, turned};
use kernel::Recipe;
use kernel::sweep::{Dial, Plan, Table};
use lab_kit::Entry;
use lab_kit::check::scope::Scope;
use lab_kit::measure::sheet::Sheet;
use serde_json::Value;

use self::report::Report;
use super::address::data_file;
use super::lab_name::choose_lab;
use super::{exercise, script};

/// Simulate a lab under many seeds, and print its metrics and violated properties.
///
/// Means have 95 % confidence intervals. Where a formula is known for a metric, its value stands
/// below the metric. The same seeds give the same results, bit for bit, on the page's tab Check.
///
/// Exit codes: 0 when every run was measured, even if properties were violated, 64 when the input cannot be
/// used.
#[derive(Debug, Args)]
pub struct Sweep {
    /// The lab: a name that `faultline labs` lists, or a term such as raft, 2pc or cap.
    #[arg(value_name = "LAB")]
    lab: String,

    /// Answer one of the lab's questions, as the page's tab Check does. `faultline labs LAB`
    /// lists them. A question brings its own settings, seeds and length.
    #[arg(long, value_name = "KEY", conflicts_with_all = [
        "from", "preset", "data", "script", "params", "loss", "doubling", "random_fault_every", "seeds",
        "first_seed", "steps", "time", "warm_up", "no_laws", "against",
    ])]
    question: Option<String>,

    /// Start from the run of a link: its parameters, its seed and its user actions.
    #[arg(long, value_name = "LINK", conflicts_with = "preset")]
    from: Option<String>,

    /// Start from this preset instead of the defaults.
    #[arg(long, value_name = "KEY")]
    preset: Option<String>,

    /// A file of your own data, for labs that can load one.
    #[arg(long, value_name = "FILE")]
    data: Option<PathBuf>,

    /// Your script for the lab own-protocol, or `-` for standard input.
    #[arg(long, value_name = "FILE", conflicts_with = "from")]
    script: Option<PathBuf>,

    /// The exercise of the lab own-protocol. By default, the one whose requests the script answers.
    #[arg(long, value_name = "KEY", value_parser = exercise::keys(), conflicts_with_all = ["from", "question"])]
    exercise: Option<String>,

    /// Set a parameter (capacity=4), or sweep it: over a list (capacity=1,2,8), over a range
    /// (capacity=1..64), or over 7 values of a range (capacity=1..64/7). Can be repeated.
    #[arg(long = "param", visible_alias = "knob", value_name = "KEY=VALUES")]
    params: Vec<String>,

    /// Share of messages that are lost at random, from 0 to 1, or a sweep: 0..0.1/11.
    #[arg(long = "drops", visible_alias = "loss", value_name = "SHARES")]
    loss: Option<String>,

    /// Share of messages that are duplicated at random, from 0 to 1, or a sweep.
    #[arg(long = "duplicates", visible_aliases = ["copies", "doubling"], value_name = "SHARES")]
    doubling: Option<String>,

    /// Mean time between random faults, in seconds, or a sweep; 0 for none. The faults are those
    /// for which `faultline check` has a budget, such as crashes and partitions.
    #[arg(long = "fault-every", visible_alias = "mishap-every", value_name = "SECONDS")]
    random_fault_every: Option<String>,

    /// Number of seeds, and so of runs for each combination of values.
    #[arg(long, value_name = "N", default_value_t = 1_000)]
    seeds: u32,

    /// The first seed; the others follow it. By default, the seed of the link or preset, or else 1.
    #[arg(long, value_name = "N")]
    first_seed: Option<u64>,

    /// End each run after N steps.
    #[arg(long, value_name = "N")]
    steps: Option<u64>,

    /// End each run when this much simulated time was measured, such as 10s or 500ms.
    #[arg(long, value_name = "TIME", value_parser = super::duration::duration)]
    time: Option<humantime::Duration>,

    /// Leave this much simulated time at the start of each run out of the metrics.
    #[arg(long, value_name = "TIME", value_parser = super::duration::duration)]
    warm_up: Option<humantime::Duration>,

    /// Do not check the properties. This is faster where an invariant looks at the whole state.
    #[arg(long = "no-properties", visible_alias = "no-laws")]
    no_laws: bool,

    /// Compare with a second configuration, in which this parameter has another value. Both run under
    /// the same seeds. For each metric, the difference is printed: second minus first. Can be
    /// repeated.
    #[arg(long, value_name = "KEY=VALUE")]
    against: Vec<String>,

    /// Write CSV to a file, or to standard output if FILE is `-` or left out.
    #[arg(long, value_name = "FILE", num_args = 0..=1, default_missing_value = "-")]
    csv: Option<PathBuf>,

    /// Write one row per run instead of one row per metric.
    #[arg(long, requires = "csv", conflicts_with = "against")]
    per_seed: bool,

    /// Print JSON.
    #[arg(long)]
    json: bool,

    /// Number of threads. By default, as many as the machine runs at once.
    #[arg(long, value_name = "N")]
    threads: Option<NonZero<usize>>,
}

impl Sweep {
    /// Measures and prints.
    pub fn run(mut self) -> anyhow::Result<ExitCode> {
        let entry = choose_lab(&self.lab, self.json)?;
        if let Some(key) = &self.question {
            return self.answer(entry, key);
        }
        let data = self
            .data
            .as_deref()
            .map(|path| data_file(entry, path, self.from.as_deref()))
            .transpose()?;
        let script = script::read(entry, self.script.as_deref())?;
        // A preset names its exercise.
        let unassigned = script.filter(|_| self.preset.is_none());
        let inferred = exercise::choose(
            entry,
            self.exercise.as_deref(),
            unassigned,
            exercise::Purpose::Measurement,
            &mut self.params,
        )?;
        match inferred.filter(|_| !self.json) {
            Some(line) if self.csv.is_some() => note(line),
            Some(line) => print(&format!("{line}\n"))?,
            None => {}
        }
        let recipe = script::put(self.recipe(entry, data.as_ref())?, script);
        let plan = self.plan(entry, recipe.clone())?;
        let against = self.against(entry, recipe, &plan)?;
        let parsed = data.as_ref().map(DataFile::parse).transpose()?;
        let machine = (0..plan.points())
            .map(|point| entry.machine(&plan.recipe(point, 0), parsed.as_ref()))
            .reduce(|first, next| first.or(next))
            .context("a plan has a point")?
            .map_err(bad_input)?;

        let threads = self.threads();
        let begun = Instant::now();
        let measure = |plan: &Plan| -> anyhow::Result<Table> {
            let mut table = Table::new(plan, machine.metrics().len());
            pool::measure(entry, plan, data.as_ref(), threads, &mut table)?;
            Ok(table)
        };
        let table = measure(&plan)?;
        let other = against.as_ref().map(measure).transpose()?;
        let took = begun.elapsed();

        let sheet = Sheet::new(entry, &plan, &table, &*machine);
        let other_scope = against.map(|plan| Scope::of_runs(entry, &plan, parsed.as_ref()));
        let report = Report {
            sheet,
            other: other.as_ref(),
            other_scope,
            data: parsed.as_ref(),
            took,
            threads,
        };
        let csv = || match &other {
            _ if self.per_seed => report.sheet.per_seed(),
            Some(other) => report.sheet.differences(other),
            None => report.sheet.summary(),
        };
        self.write(csv, || report.json(), || report.text())
    }

    fn threads(&self) -> usize {
        self.threads.map_or_else(pool::cores, NonZero::get)
    }

    /// Writes the forms of a result that are asked for.
    fn write(
        &self,
        csv: impl FnOnce() -> String,
        json: impl FnOnce() -> anyhow::Result<Value>,
        text: impl FnOnce() -> anyhow::Result<String>,
    ) -> anyhow::Result<ExitCode> {
        if let Some(path) = &self.csv {
            if path.as_os_str() == "-" {
                print(&csv())?;
            } else {
                std::fs::write(path, csv()).with_context(|| path.display().to_string())?;
            }
        }
        if self.json {
            print_json(&json()?)?;
        } else if self.csv.as_deref().is_none_or(|path| path.as_os_str() != "-") {
            print_linked(&text()?)?;
        }
        Ok(ExitCode::SUCCESS)
    }

    /// The same plan for the second recipe, if there is one.
    fn against(&self, entry: &Entry, recipe: Recipe, first: &Plan) -> anyhow::Result<Option<Plan>> {
        for given in &self.against {
            let (key, _) = pair(given, "KEY=VALUE")?;
            let dial = Dial::Param(param(entry, key)? as u32);
            if first.axes().iter().any(|axis| axis.dial == dial) {
                return Err(bad_input(format!(
                    "--param sweeps {key}, so --against cannot set it: set another parameter, or do not \
                     sweep this one"
                )));
            }
        }
        let turn = |recipe, given: &String| turned(entry, recipe, given);
        let second = |recipe| self.against.iter().try_fold(recipe, turn);
        let plan = || self.plan_with(entry, recipe, second);
        (!self.against.is_empty()).then(plan).transpose()
    }
}

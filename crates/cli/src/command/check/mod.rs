//! `faultline check`: exhaustive search of a lab's model, without a browser.

mod counts;
mod grid;
pub(super) mod judged;
mod question;
mod scripted;

use std::path::PathBuf;
use std::process::ExitCode;
use std::sync::Arc;

use clap::Args;
use command_kit::check::{Means, Report, Request, Searched, exit_code, means, rests_on};
use command_kit::links::print_linked;
use command_kit::output::{bad_input, print, print_json, printable};
use command_kit::recipe::{DataFile, link_of, of_preset, pair, turned};
use kernel::Recipe;
use lab_kit::check::Small;
use lab_kit::check::findings::{From, Order};
use lab_kit::check::scope::beyond::Beyond;
use lab_kit::check::scope::rests_on::RestsOn;
use lab_kit::check::scope::{Scope, ticks};
use lab_kit::{Data, Entry};
use labs::search;
use labs_own_protocol::verdict::Depth;

use super::address::{address, data_file};
use super::lab_name::{choose_lab, find_lab};
use super::{exercise, script};
use scripted::Scripted;

/// The default limit on the states of each search that follows a proof.
const BEYOND_STATES: u64 = 300_000;

/// Model-check a lab: prove its properties, or find the shortest counterexample.
///
/// The model checker tries every possible run within budgets. A budget says how many faults or user
/// actions of a kind a run may have. For a violated property, the command prints the counterexample's
/// steps, and a link that replays them. Some properties only ask whether something can happen. For
/// these, it prints an example.
///
/// Many labs have too many states at their default parameters. If no option describes the search, the
/// command checks the lab's small system instead, and says so.
///
/// The verdict names its scope: size, faults allowed, faults not tried, and mistakes that are switched
/// on. A mistake or a preset brings the budgets that expose its failure, unless --budget sets them.
///
/// After a proof, the command names the settings that the proof rests on. It also plays a few runs with your
/// settings at their full size. If one violates a proved property, that property's line names the difference.
///
/// In the lab own-protocol, the exercise sets several small searches and random runs. A script's error
/// is a violation. Options that describe a search add one, in which timers have no budget.
///
/// If there are too many states, the command says so early, with an estimate. It stops at the limit
/// of states or of memory, and reports what it has found.
///
/// Exit codes: 0 when every state was checked and all properties hold, 1 when one is violated, 2 when
/// the search was not finished, 64 when the input cannot be used. With --grid and --counts: 0 when
/// every result is as published, 1 when one differs, 2 when one was not finished. With
/// --question: 0 for no, 1 for yes, 2 when the search was not finished.
#[derive(Debug, Args)]
pub struct Check {
    /// The lab: a name that `faultline labs` lists, or a term such as raft, 2pc or cap.
    #[arg(value_name = "LAB")]
    lab: String,

    /// Answer one of the lab's questions with yes or no, as the tab Check does. `faultline labs LAB`
    /// lists their keys.
    #[arg(long, value_name = "KEY", conflicts_with_all = [
        "preset", "params", "from", "budgets", "small", "full", "beyond", "no_beyond", "depth", "all",
        "symmetry", "grid", "counts", "script",
    ])]
    question: Option<String>,

    /// Use the parameters of this preset instead of the defaults.
    #[arg(long, value_name = "KEY")]
    preset: Option<String>,

    /// Set a parameter. `faultline labs LAB` lists them. Can be repeated.
    #[arg(long = "param", visible_alias = "knob", value_name = "KEY=VALUE")]
    params: Vec<String>,

    /// Your script for the lab own-protocol, or `-` for standard input. `faultline new script` writes one
    /// to start from.
    #[arg(long, value_name = "FILE", conflicts_with_all = ["from", "grid", "counts"])]
    script: Option<PathBuf>,

    /// The exercise of the lab own-protocol. By default, the one whose requests the script answers.
    #[arg(long, value_name = "KEY", value_parser = exercise::keys(), conflicts_with_all = ["from", "grid", "counts", "question"])]
    exercise: Option<String>,

    /// If the script shows no bug, search deeper: about ten times the random runs, on all cores. That can
    /// take minutes, and Ctrl-C stops it. The verdict is the same on every machine.
    #[arg(long, conflicts_with_all = [
        "question", "from", "budgets", "small", "beyond", "limit", "memory", "depth", "all",
        "symmetry", "grid", "counts",
    ])]
    deep: bool,

    /// Start from the moment that a link shows. Give its URL, the part from the `#` on, or only the
    /// part after the `?`.
    #[arg(long, value_name = "LINK", conflicts_with_all = ["preset", "params"])]
    from: Option<String>,

    /// The file that was loaded for the run of the link, if the link contains `data=`.
    #[arg(long, value_name = "FILE", requires = "from")]
    data: Option<PathBuf>,

    /// How many faults or user actions of a kind a run may have. `drops` and `duplicates` are lost
    /// and duplicated messages. `faultline labs LAB` lists all names, such as `crashes`. Can be repeated.
    #[arg(long = "budget", value_name = "NAME=N")]
    budgets: Vec<String>,

    /// Search the lab's small system, if it has one. That fixes the parameters for size and load, and
    /// leaves the others. With --from, the search begins at the start of the link's run.
    #[arg(long, conflicts_with_all = ["data", "grid", "counts"])]
    small: bool,

    /// Search the lab at its default parameters, not its small system.
    #[arg(long, conflicts_with = "small")]
    full: bool,

    /// After a proof, try one more fault of each kind, and each other value of each switch and choice. Each
    /// search has N states at most (default 300000). This is on if no option describes the search. It changes
    /// neither the counts nor the exit code.
    #[arg(long, value_name = "N", num_args = 0..=1, require_equals = true, conflicts_with_all = ["grid", "counts"])]
    beyond: Option<Option<u64>>,

    /// Do not try more faults or other settings after a proof. Without this option, JSON waits for those
    /// searches.
    #[arg(long, conflicts_with = "beyond")]
    no_beyond: bool,

    #[command(flatten)]
    means: Means,

    /// Stop after N levels. The initial state is level 1, and each step leads to the next level.
    #[arg(long, value_name = "N")]
    depth: Option<u32>,

    /// Continue after the first violated property.
    #[arg(long)]
    all: bool,

    /// Treat identical components, such as servers, as interchangeable: states that differ only in their
    /// names count as one. Both counts are printed.
    #[arg(long)]
    symmetry: bool,

    /// Instead, check a property under each combination of settings in the lab's grids, and compare the
    /// verdicts with published ones. ✓ means that the property holds, ✕ that it is violated, and ◷ that
    /// the search was not finished.
    #[arg(long, conflicts_with_all = ["preset", "params", "from", "budgets", "depth", "all", "symmetry"])]
    grid: bool,

    /// Instead, count the lab's states for each of several settings, and compare the counts with
    /// published ones. ✓ means equal, ≠ different, · that nothing is published, and ◷ that the
    /// count was not finished.
    #[arg(long, conflicts_with_all = ["preset", "params", "from", "budgets", "depth", "all", "symmetry", "grid"])]
    counts: bool,

    /// Print JSON.
    #[arg(long)]
    json: bool,
}

impl Check {
    /// Searches and prints the report.
    pub fn run(mut self) -> anyhow::Result<ExitCode> {
        let entry = choose_lab(&self.lab, self.json)?;
        if let Some(key) = &self.question {
            return question::run(entry, key, &self.means, self.json);
        }
        if self.grid {
            return grid::run(entry, &self.means, self.json);
        }
        if self.counts {
            return counts::run(entry, &self.means, self.json);
        }
        let file = self
            .data
            .as_deref()
            .map(|path| data_file(entry, path, self.from.as_deref()))
            .transpose()?
            .map(Arc::new);
        let data = file.as_deref().map(DataFile::parse).transpose()?;
        let script = script::read(entry, self.script.as_deref())?;
        // A preset names its exercise.
        let unassigned = script.filter(|_| self.preset.is_none());
        let inferred = exercise::choose(
            entry,
            self.exercise.as_deref(),
            unassigned,
            exercise::Purpose::Verdict,
            &mut self.params,
        )?;
        if let Some(line) = inferred.filter(|_| !self.json) {
            print(&format!("{line}\n"))?;
        }
        let small = self.small(entry);
        if script::is_run_by(entry) && small.is_none() && !self.shapes_search() {
            let (recipe, sizes) = (script::put(self.recipe(entry)?, script), entry.listed_params);
            if sizes.iter().zip(&recipe.params).all(|(param, value)| *value == param.default) {
                let depth =
                    if self.deep { Depth::Deep(self.means.threads()) } else { Depth::Usual };
                return judged::run(entry, &recipe, depth, self.json).map(exit_code);
            }
        }
        if self.deep {
            return Err(bad_input(match script::is_run_by(entry) {
                true => "--deep chooses its own sizes: set no parameter but the exercise",
                false => "--deep is for scripts, in the lab own-protocol",
            }));
        }
        let (order, scope) = self.order(entry, data.as_ref(), script)?;
        let begin = |order: &Order| match small {
            Some(_) => search::begin_small(order).map_err(bad_input),
            None => search::begin(order, data.as_ref()).map_err(bad_input),
        };
        for advice in self.advice(entry)?.into_iter().chain(scripted::growth(entry, &order)) {
            eprintln!("faultline: {}", printable(&advice));
        }
        let job = begin(&order)?;
        let (laws, unrelated) = (job.laws(), job.unrelated());
        let mut findings = self.means.search(job, file.clone(), !self.json);
        let peak_bytes = means::peak();
        let scripted = Scripted::after(entry, &order, small, &laws, &mut findings)?;
        let mut beyond =
            self.beyond_states().and_then(|states| Beyond::after(entry, &order, &findings, states));
        while let Some(beyond) = &mut beyond
            && let Some(order) = beyond.next_order()
        {
            beyond.record(&laws, &self.means.search(begin(&order)?, file.clone(), false));
        }
        let ticked = ticks::ticked(&laws, &findings);
        let searched = Searched {
            headline: search::headline(entry, &laws, &findings),
            small,
            limits: order.limits,
            scope,
            is_from_link: self.from.is_some(),
            peak_bytes,
            beyond,
            scripted,
            transcribe: scripted::transcribe,
            broken_in_runs: ticks::broken_in_runs(entry, &order, small, &ticked, data.as_ref()),
        };
        let report = Report::new(entry, searched, &laws, &findings, data.as_ref())?;
        if !self.json {
            // The verdict does not wait for the searches with other settings.
            print_linked(&printable(&report.text(&unrelated)?))?;
        }
        let mut rests_on = self
            .beyond_states()
            .and_then(|states| RestsOn::after(entry, &order, small, &laws, &findings, states));
        while let Some(rests_on) = &mut rests_on
            && let Some(order) = rests_on.next_order()
        {
            rests_on.record(&laws, &self.means.search(begin(&order)?, file.clone(), false));
        }
        if self.json {
            print_json(&report.json(rests_on.as_ref()))?;
        } else if let Some(rests_on) = &rests_on {
            print_linked(&rests_on::text(entry, rests_on))?;
        }
        Ok(exit_code(report.verdict()))
    }

    /// Whether an option describes the search.
    fn is_described(&self) -> bool {
        let names_a_run = self.preset.is_some() || self.from.is_some() || !self.params.is_empty();
        let is_bounded =
            self.means.limit.is_some() || self.depth.is_some() || !self.budgets.is_empty();
        let is_on_script = self.script.is_some() || self.deep;
        names_a_run || is_bounded || is_on_script || self.all || self.symmetry || self.full
    }

    /// Whether an option says where a search begins or ends, or what it tries.
    fn shapes_search(&self) -> bool {
        let is_bounded =
            self.means.limit.is_some() || self.means.memory.is_some() || self.depth.is_some();
        let tries_more = !self.budgets.is_empty() || self.beyond.is_some() || self.all;
        is_bounded || tries_more || self.from.is_some() || self.symmetry
    }

    /// The small system, where that is what is searched.
    fn small(&self, entry: &Entry) -> Option<Small> {
        entry.check.small.filter(|_| self.small || !self.is_described())
    }

    /// Advice before a search of the large system, where the options chose neither its size nor a limit.
    fn advice(&self, entry: &Entry) -> anyhow::Result<Option<String>> {
        let is_bounded = self.means.limit.is_some() || self.depth.is_some();
        let is_chosen = self.full || self.from.is_some() || self.small(entry).is_some();
        let Some(small) = entry.check.small.filter(|_| !(is_bounded || is_chosen || self.json))
        else {
            return Ok(None);
        };
        let mut keys = self.params.iter().filter_map(|given| Some(given.split_once('=')?.0));
        let is_sized = keys.any(|key| small.value(entry, key).is_some());
        let is_large = !is_sized && small.is_needed(entry, &self.recipe(entry)?.params);
        Ok(is_large.then(|| {
            format!(
                "This searches the lab at its full size, which can take very long. Add --small to \
                 search its small system with the same options: {}.",
                small.parts
            )
        }))
    }

    /// The limit on the states of each search that follows a proof, where those are wanted.
    fn beyond_states(&self) -> Option<u64> {
        let is_wanted = self.beyond.is_some() || !(self.no_beyond || self.is_described());
        is_wanted.then(|| self.beyond.flatten().unwrap_or(BEYOND_STATES))
    }

    /// The search that is asked for, and its scope.
    fn order(
        &self,
        entry: &'static Entry,
        data: Option<&Data>,
        script: Option<u64>,
    ) -> anyhow::Result<(Order, Scope)> {
        let small = self.small(entry);
        let (link, from) = match &self.from {
            Some(given) if small.is_some() => (self.link(entry, given)?, From::Start),
            Some(given) => (self.link(entry, given)?, From::Playhead),
            None => (link_of(entry, script::put(self.recipe(entry)?, script))?, From::Start),
        };
        let request =
            Request { link, from, small, preset: self.preset.as_deref(), budgets: &self.budgets };
        let (order, scope) = request.order(entry, data, &self.means)?;
        let depth = self.depth.unwrap_or(u32::MAX);
        let order = Order { depth, go_on: self.all, symmetry: self.symmetry, ..order };
        Ok((order, scope))
    }

    /// The link's own text.
    fn link(&self, entry: &'static Entry, given: &str) -> anyhow::Result<String> {
        let (slug, link) = address(given, Some(entry.card.slug))?;
        let of = find_lab(&slug)?;
        if of.card.slug != entry.card.slug {
            return Err(bad_input(format!(
                "the link belongs to {}, not to {}",
                of.card.slug, entry.card.slug
            )));
        }
        match entry.presets.first() {
            // A page without a link shows its opening preset.
            Some(preset) if link.is_empty() => link_of(entry, entry.recipe(preset)),
            _ => Ok(link),
        }
    }

    fn recipe(&self, entry: &Entry) -> anyhow::Result<Recipe> {
        let recipe = match &self.preset {
            Some(key) => Recipe { inputs: Vec::new(), ..of_preset(entry, key)? },
            None => Recipe { params: entry.corrected_defaults(), ..Recipe::default() },
        };
        for given in &self.params {
            let (key, _) = pair(given, "KEY=VALUE")?;
            if self.small(entry).is_some_and(|small| small.value(entry, key).is_some()) {
                return Err(bad_input(format!(
                    "--small fixes the parameter {key}: leave out one of the two"
                )));
            }
        }
        self.params.iter().try_fold(recipe, |recipe, given| turned(entry, recipe, given))
    }
}

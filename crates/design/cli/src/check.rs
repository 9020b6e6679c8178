//! `faultline design check`: the search of the whiteboard's small system, for one design.

use std::path::PathBuf;
use std::process::ExitCode;

use clap::Args;
use command_kit::check::{Means, Report, Request, Searched, exit_code, means};
use command_kit::links::print_linked;
use command_kit::misplaced::{Input, with_hint};
use command_kit::output::{bad_input, print_json, printable};
use command_kit::recipe::link_of;
use kernel::Recipe;
use lab_kit::check::findings::From;
use lab_kit::check::job::{self, Job};
use lab_kit::check::scope::ticks;

use crate::file::{open, require_flows, warn, warnings};
use crate::link::{recipe, whiteboard};

/// Model-check every order of two requests and one fault for a lost, duplicate or stale write.
///
/// The requests use the same key. For a violated property, the command prints the shortest
/// counterexample and a link that replays it.
///
/// Exit codes: 0 when all properties hold, 1 when one is violated, 2 when the search was not
/// finished, 64 when the file cannot be used.
#[derive(Debug, Args)]
pub struct Check {
    /// The design, or `-` for standard input.
    file: PathBuf,

    /// How many `requests` or `faults` a run may have. Can be repeated.
    #[arg(long = "budget", value_name = "NAME=N")]
    budgets: Vec<String>,

    #[command(flatten)]
    means: Means,

    /// Print JSON.
    #[arg(long)]
    json: bool,
}

impl Check {
    pub fn run(self) -> anyhow::Result<ExitCode> {
        let file = open(&self.file).map_err(|why| with_hint(why, &self.file, &[Input::Design]))?;
        require_flows(&file)?;
        let link = link_of(whiteboard(), Recipe { seed: 1, ..recipe(&file.text) })?;
        let (entry, small) = (whiteboard(), whiteboard().check.small);
        let request =
            Request { link, from: From::Start, small, preset: None, budgets: &self.budgets };
        let (order, scope) = request.order(entry, None, &self.means)?;
        let job = Job::of(entry, &order, None, true).map_err(bad_input)?;
        let (laws, unrelated) = (job.laws(), job.unrelated());
        let findings = self.means.search(job, None, !self.json);
        let ticked = ticks::ticked(&laws, &findings);
        let searched = Searched {
            headline: job::headline(entry, &laws, &findings),
            small,
            limits: order.limits,
            scope,
            is_from_link: true,
            peak_bytes: means::peak(),
            beyond: None,
            scripted: None,
            transcribe: |_, _| None,
            broken_in_runs: ticks::broken_in_runs(entry, &order, small, &ticked, None),
        };
        let report = Report::new(entry, searched, &laws, &findings, None)?;
        if self.json {
            let mut json = report.json(None);
            json["warnings"] = warnings(&file, &file.text).into();
            print_json(&json)?;
        } else {
            print_linked(&printable(&report.text(&unrelated)?))?;
            warn(&file);
        }
        Ok(exit_code(report.verdict()))
    }
}

//! `faultline design`: files of the lab *Whiteboard*, without a browser.

mod case;
mod import;
pub(super) mod judge;
mod report;
pub(super) mod review;

use std::fs;
use std::path::{Path, PathBuf};
use std::process::ExitCode;

use clap::{Args, Subcommand};
use kernel::{Recipe, Time};
use lab_kit::Entry;
use lab_kit::document::{Document, TEXT_MAX, pack};
use labs_whiteboard::command;

use super::check::{Check, Means};
use super::lab_name::find_lab;
use super::misplaced::{Input, with_hint};
use super::new::create;
use super::output::{bad_input, print};
use super::recipe::fragment;
use super::text_file::TextFile;

const LAB: &str = "whiteboard";
/// An empty file must not pass in CI.
const NO_FLOWS: &str = "the design has no [flows], so no request would be sent";

/// Review a system design, judge it against its SLOs, or import it from traces.
///
/// A design is a TOML file of components, data, endpoints, flows and service level objectives (SLOs).
/// The lab Whiteboard shows and saves such files. `faultline design problems` writes some to start from.
#[derive(Debug, Args)]
pub struct Design {
    #[command(subcommand)]
    action: Action,
}

#[derive(Debug, Subcommand)]
enum Action {
    Review(review::Review),
    Judge(judge::Judge),
    Import(import::Import),
    /// Model-check every order of two requests and one fault for a lost, duplicate or stale write.
    ///
    /// The requests use the same key. For a violated property, the command prints the shortest
    /// counterexample and a link that replays it.
    ///
    /// Exit codes: 0 when all properties hold, 1 when one is violated, 2 when the search was not
    /// finished, 64 when the file cannot be used.
    Check {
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
    },

    /// Write the design problems as files. Each has a naive design that misses an SLO.
    ///
    /// If one of the files is there already, nothing is written, and the exit code is 64.
    #[command(name = "problems", visible_alias = "briefs")]
    Briefs {
        /// The folder for the files. It is made if it is missing.
        #[arg(default_value = ".")]
        dir: PathBuf,
    },
}

impl Design {
    /// Runs the subcommand.
    pub fn run(self) -> anyhow::Result<ExitCode> {
        match self.action {
            Action::Review(review) => review.run(),
            Action::Judge(judge) => judge.run(),
            Action::Import(import) => import.run(),
            Action::Check { file, budgets, means, json } => {
                let link =
                    link_to_check(&file).map_err(|why| with_hint(why, &file, &[Input::Design]))?;
                Check::of_small_system(LAB, link, budgets, means, json).run()
            }
            Action::Briefs { dir } => write_briefs(&dir),
        }
    }
}

fn open(path: &Path) -> anyhow::Result<TextFile> {
    TextFile::open(path, "design", TEXT_MAX)
}

/// The address of a design's run under a seed, at an instant or at its start, from the `#` on.
pub(super) fn link(design: &str, seed: u64, at: Option<Time>) -> anyhow::Result<String> {
    let entry = find_lab(LAB)?;
    link_of_run(entry, Recipe { seed, ..recipe(entry, design) }, at.map(|at| (at, u64::MAX)))
}

fn recipe(entry: &Entry, design: &str) -> Recipe {
    let data = Some(Document { key: "design", packed: pack(design) }.register());
    Recipe { knobs: entry.defaults(), data, ..Recipe::default() }
}

/// The address of a run at its start, or at the earlier of an instant and a step.
fn link_of_run(
    entry: &'static Entry,
    recipe: Recipe,
    until: Option<(Time, u64)>,
) -> anyhow::Result<String> {
    let mut run = entry.start(recipe).map_err(bad_input)?;
    if let Some((at, steps)) = until {
        run.advance(at, steps);
    }
    Ok(fragment(entry, &kernel::link::write(entry.knobs, &run)))
}

fn link_to_check(path: &Path) -> anyhow::Result<String> {
    let file = open(path)?;
    if !command::has_flows(&file.text).map_err(|why| file.refuse(why))? {
        return Err(file.refuse(NO_FLOWS));
    }
    link(&file.text, 1, None)
}

fn write_briefs(folder: &Path) -> anyhow::Result<ExitCode> {
    let file = |(key, text)| (folder.join(format!("{key}.toml")), text);
    let files: Vec<(PathBuf, &str)> = command::briefs().into_iter().map(file).collect();
    if let Some((path, _)) = files.iter().find(|(path, _)| path.symlink_metadata().is_ok()) {
        return Err(bad_input(format!("{} is there already: name another folder", path.display())));
    }
    fs::create_dir_all(folder)
        .map_err(|why| bad_input(format!("cannot write {}: {why}", folder.display())))?;
    for (path, text) in &files {
        create(path, text)?;
        print(&format!("{}\n", path.display()))?;
    }
    Ok(ExitCode::SUCCESS)
}

//! `cargo xtask test`: every check that the project has, in stages that can each be run alone.
//!
//! Compiling is most of the time, so the stages share four builds of the labs: optimised models without views,
//! unoptimised views, the quick page, and the released page.

mod browser;
mod changed;
mod count;
pub mod e2e;
mod first_labs;
mod install;
mod lab;
mod lints;
mod native;
mod new_lab;
mod outside;
pub mod programs;
mod pure_wasm;
mod stages;
mod static_checks;
mod subset;
pub mod update;

use std::sync::OnceLock;
use std::thread::Scope;
use std::time::Instant;
use std::{env, thread};

use anyhow::{Result, bail};
pub use count::Counts;
pub use install::{Installed, from_git};
pub use lab::{lab_tests, one_lab};
use stages::{Group, STAGES, Stage};
pub use stages::{all_needs, is_stage};
use subset::Subset;

use crate::project::Project;
use crate::setup::{Background, Need, Packages, Toolbox};
use crate::{parts, run, site};

/// What a stage may use.
struct Context<'a> {
    project: &'a Project,
    tools: &'a Toolbox,
    shared: &'a Shared,
}

/// What the stages of a run share. The first stage that needs a build makes it.
#[derive(Default)]
struct Shared {
    /// Without one, each stage runs all its tests.
    subset: Option<Subset>,
    models: OnceLock<Result<Vec<programs::Program>, String>>,
}

fn once<T: Clone>(
    end: &OnceLock<Result<T, String>>,
    work: impl FnOnce() -> Result<T>,
) -> Result<T> {
    let end = end.get_or_init(|| work().map_err(|error| format!("{error:#}")));
    end.clone().map_err(anyhow::Error::msg)
}

/// How a stage ended.
enum Outcome {
    /// It ran its cases.
    Counted(Counts),
    /// It could not run, for this reason.
    Skipped(String),
}

/// A stage that has run.
struct Done {
    name: &'static str,
    seconds: f64,
    counts: Counts,
    verdict: String,
}

/// How many of the slowest tests the summary names.
const SLOWEST: usize = 10;

/// Whether this is continuous integration, where a skipped stage fails.
fn is_ci() -> bool {
    env::var_os("CI").is_some()
}

/// Prints the stages, and what they check.
pub fn list() {
    let commands = [
        (Group::Check, "check"),
        (Group::First, "test"),
        (Group::Gate, "test gate"),
        (Group::All, "test all"),
    ];
    for Stage { name, groups, about, .. } in STAGES {
        let command = commands.iter().find(|(group, _)| groups.contains(group));
        println!("{name:<14} {:<9} {about}", command.map_or("by name", |(_, words)| words));
    }
    println!("cargo xtask test quick: {}", stages::QUICK.join(", "));
}

/// Runs the named stages, or those that need Rust alone; the answer is whether nothing failed.
pub fn test(project: &Project, names: &[String]) -> Result<bool> {
    let stages = stages::chosen(names)?;
    let start = Instant::now();
    let shared = Shared { subset: Subset::named(project, names)?, ..Shared::default() };
    let done = thread::scope(|scope| {
        let setup = Background::start(scope, project, &stages::needs(&stages))?;
        run_stages(scope, project, &shared, &stages, setup)
    })?;
    let is_first = stages::group(names) == Some(Group::First);
    let mut total = Counts::default();
    done.iter().for_each(|stage| total += stage.counts.clone());
    for (title, lines) in [("Builds", parts::table()), ("Slowest", total.slowest(SLOWEST))] {
        if !lines.is_empty() && !is_first {
            print!("\n{title}:\n{lines}");
        }
    }
    println!("\nWhat ran:");
    for Done { name, seconds, counts, verdict } in &done {
        println!("{name:<16} {seconds:>7.1} s  {verdict}");
        counts.notes.iter().for_each(|note| println!("    {note}"));
        counts.failures.iter().for_each(|name| println!("    failed: {name}"));
    }
    if is_first {
        println!(
            "\n`cargo xtask test all` adds linters, long searches, real databases and browsers."
        );
    }
    println!("\ntotal time {:.1} s", start.elapsed().as_secs_f64());
    println!("{total}");
    Ok(total.failed == 0)
}

fn run_stages<'scope, 'env>(
    scope: &'scope Scope<'scope, 'env>,
    project: &'env Project,
    shared: &'env Shared,
    stages: &[&'static Stage],
    mut setup: Background,
) -> Result<Vec<Done>> {
    // npm replaces `node_modules`, which builds read.
    let node = [Need::Node(Packages::All)];
    if stages::needs(stages).contains(&node[0]) {
        setup.wait_for(&node);
    }
    let mut wants_release = stages.iter().any(|stage| stages::OF_THE_RELEASE.contains(&stage.name));
    let (mut _released_page, mut beside, mut done) = (None, Vec::new(), Vec::<Done>::new());
    for (index, &stage) in stages.iter().enumerate() {
        let Stage { name, about, needs, .. } = *stage;
        println!("\n== [{}/{}] {name}: {about}", index + 1, stages.len());
        let lack = parts::timed("wait for the set-up", || setup.wait_for(needs));
        let can_release = wants_release && setup.has_ended(Need::SITE);
        let tools = Toolbox::gather(project)?;
        if can_release && setup.wait_for(Need::SITE).is_none() {
            _released_page = site::compile_ahead(project, &tools)?;
            wants_release = false;
        }
        let work = move || run_stage(stage, &Context { project, tools: &tools, shared }, lack);
        if stages::BESIDE_THE_COMPILER.contains(&name) {
            beside.push(scope.spawn(work));
        } else {
            done.push(work());
        }
        if ends_checks(&stages[index..]) {
            done.extend(beside.drain(..).map(joined));
            if done.iter().any(|stage| stage.counts.failed > 0) {
                println!("\nA check has failed, so no test runs.");
                break;
            }
        }
    }
    done.extend(beside.into_iter().map(joined));
    Ok(done)
}

fn joined(stage: thread::ScopedJoinHandle<'_, Done>) -> Done {
    stage.join().expect("no stage panics")
}

/// Runs a stage, unless the set-up has named what it lacks.
fn run_stage(stage: &Stage, context: &Context<'_>, lack: Option<String>) -> Done {
    let (name, start) = (stage.name, Instant::now());
    let end = lack.map_or_else(|| (stage.run)(context), |why| Ok(Outcome::Skipped(why)));
    let (counts, verdict) = judge(end, !is_ci() || stages::MAY_BE_SKIPPED.contains(&name));
    let seconds = start.elapsed().as_secs_f64();
    println!("== {name}: {verdict} ({seconds:.1} s)");
    Done { name, seconds, counts, verdict }
}

/// Whether the first of these stages is the last check.
fn ends_checks(stages: &[&Stage]) -> bool {
    stages.iter().take_while(|stage| stage.groups.contains(&Group::Check)).count() == 1
}

/// What a stage's end counts, and how it is told. Unless it `may_skip`, what did not run has failed.
fn judge(end: Result<Outcome>, may_skip: bool) -> (Counts, String) {
    let (mut counts, verdict) = match end {
        Ok(Outcome::Counted(counts)) => (counts.clone(), counts.to_string()),
        Ok(Outcome::Skipped(reason)) => (Counts::SKIPPED, format!("SKIPPED: {reason}")),
        Err(error) => (Counts::FAILED, format!("FAILED: {error:#}")),
    };
    if may_skip || counts.skipped == 0 {
        return (counts, verdict);
    }
    counts.failed += std::mem::take(&mut counts.skipped);
    (counts, format!("FAILED, because CI may skip nothing: {verdict}"))
}

/// Runs a command that either succeeds or not: one case.
fn one_case(command: &mut std::process::Command) -> Result<Outcome> {
    run::run(command)?;
    Ok(Outcome::Counted(Counts::PASSED))
}

/// Runs a command that prints its cases, and reads them with `count`.
fn cases(command: &mut std::process::Command, count: fn(&str) -> Counts) -> Result<Counts> {
    let counts = cases_or_none(command, count)?;
    if counts.passed + counts.failed == 0 {
        bail!("no test ran, which proves nothing");
    }
    Ok(counts)
}

fn cases_or_none(command: &mut std::process::Command, count: fn(&str) -> Counts) -> Result<Counts> {
    let told = run::tee(command)?;
    let mut counts = count(&told.text);
    if !told.success && counts.failed == 0 {
        // It did not come to a count: a compilation that failed, a runner that crashed.
        counts.failed = 1;
    }
    Ok(counts)
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn an_error_counts_as_a_failure_and_a_skip_is_no_pass() {
        assert_eq!(judge(Err(anyhow::anyhow!("broken")), true).0, Counts::FAILED);
        let skipped = judge(Ok(Outcome::Skipped("no browser".to_owned())), true);
        assert_eq!(skipped.0, Counts::SKIPPED);
        assert!(skipped.1.contains("no browser"));
    }

    #[test]
    fn where_nothing_may_be_skipped_a_skipped_stage_or_case_fails() {
        let (counts, verdict) = judge(Ok(Outcome::Skipped("no browser".to_owned())), false);
        assert_eq!(counts, Counts::FAILED);
        assert!(verdict.starts_with("FAILED") && verdict.contains("no browser"), "{verdict}");
        let mut in_part = Counts::PASSED;
        in_part += Counts::SKIPPED;
        let (counts, _) = judge(Ok(Outcome::Counted(in_part)), false);
        assert_eq!(counts.to_string(), "1 passed, 1 failed, 0 skipped");
        assert_eq!(judge(Ok(Outcome::Counted(Counts::PASSED)), false).0, Counts::PASSED);
    }
}

//! `cargo xtask test`: every check that the project has, in stages that can each be run alone.
//!
//! Compiling is most of the time, so the stages share four builds of the labs: optimised models without views,
//! unoptimised views, the quick page, and the released page.

mod api;
mod browser;
mod changed;
mod count;
mod install;
mod lab;
mod lints;
mod native;
pub mod programs;
mod pure_wasm;
mod shares;
mod stages;
mod static_checks;

use std::sync::OnceLock;
use std::time::Instant;
use std::{env, thread};

use anyhow::{Result, bail};
pub use count::Counts;
pub use install::{try_installing, try_program};
pub use lab::{lab_tests, one_lab};
use shares::Shares;
pub use stages::all_needs;
use stages::{Group, STAGES, Stage};

use crate::project::Project;
use crate::setup::{Background, Need, Packages, StdFrom, Toolbox};
use crate::{parts, run, site};

/// What a stage may use.
struct Context<'a> {
    project: &'a Project,
    tools: &'a Toolbox,
    shared: &'a Shared,
}

/// Work that several stages need, and the first of them does.
#[derive(Default)]
struct Shared {
    models: OnceLock<Result<Vec<programs::Program>, String>>,
    rustdoc: OnceLock<Result<(), String>>,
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

/// Prints the stages, how long they take, and what they check.
pub fn list(project: &Project) -> Result<()> {
    let shares = Shares::committed(project)?;
    for (group, title) in [
        (Group::First, "cargo xtask test"),
        (Group::All, "cargo xtask test all"),
        (Group::ByName, "only by name"),
    ] {
        println!("{title}:");
        for stage in STAGES.iter().filter(|stage| stage.group == group) {
            let time = shares.seconds([stage.name]).map(parts::rounded).unwrap_or_default();
            println!("  {:<14} {time:>6}  {}", stage.name, stage.about);
        }
    }
    println!("cargo xtask test quick: {}", stages::QUICK.join(", "));
    Ok(())
}

/// Runs the named stages, or those that need Rust alone; the answer is whether nothing failed.
pub fn test(project: &Project, names: &[String], std_from: StdFrom) -> Result<bool> {
    let (stages, shares) = (stages::chosen(names)?, Shares::committed(project)?);
    let start = Instant::now();
    let done = thread::scope(|scope| {
        let setup = Background::start(scope, project, &stages::needs(&stages), std_from)?;
        run_stages(project, &stages, &shares, setup, std_from)
    })?;
    let mut total = Counts::default();
    done.iter().for_each(|stage| total += stage.counts.clone());
    for (title, lines) in [("Builds", parts::table()), ("Slowest", total.slowest(SLOWEST))] {
        if !lines.is_empty() {
            print!("\n{title}:\n{lines}");
        }
    }
    println!("\nWhat ran:");
    for Done { name, seconds, counts, verdict } in &done {
        println!("{name:<16} {seconds:>7.1} s  {verdict}");
        counts.notes.iter().for_each(|note| println!("    {note}"));
        counts.failures.iter().for_each(|name| println!("    failed: {name}"));
    }
    let group = stages::group(names);
    if let Some(group) = group {
        let seconds = done.iter().map(|stage| (stage.name.to_owned(), stage.seconds)).collect();
        print!("{}", shares.report(project, seconds, group == Group::All)?);
    }
    print!("{}", group.map(|group| what_did_not_run(group, &shares)).unwrap_or_default());
    println!("\ntotal time {:.1} s", start.elapsed().as_secs_f64());
    println!("{total}");
    Ok(total.failed == 0)
}

fn run_stages(
    project: &Project,
    stages: &[&'static Stage],
    shares: &Shares,
    mut setup: Background,
    std_from: StdFrom,
) -> Result<Vec<Done>> {
    // npm replaces `node_modules`, which builds read.
    let node = [Need::Node(Packages::All)];
    if stages::needs(stages).contains(&node[0]) {
        setup.wait_for(&node);
    }
    let mut wants_release = stages.iter().any(|stage| stages::OF_THE_RELEASE.contains(&stage.name));
    let (mut _released_page, shared, mut done) = (None, Shared::default(), Vec::new());
    for (index, stage) in stages.iter().enumerate() {
        let Stage { name, about, needs, run, .. } = **stage;
        println!("\n== [{}/{}] {name}: {about}", index + 1, stages.len());
        let left = shares.seconds(stages[index..].iter().map(|stage| stage.name));
        if let Some((own, left)) = shares.seconds([name]).zip(left) {
            let (own, left) = (parts::rounded(own), parts::rounded(left));
            println!("   About {own} the first time on two cores, {left} to the end.");
        }
        let lack = parts::timed("wait for the set-up", || setup.wait_for(needs));
        let can_release = wants_release && setup.has_ended(Need::SITE);
        let tools = Toolbox::gather(project, std_from)?;
        if can_release && setup.wait_for(Need::SITE).is_none() {
            _released_page = site::compile_ahead(project, &tools)?;
            wants_release = false;
        }
        let start = Instant::now();
        let context = Context { project, tools: &tools, shared: &shared };
        let end = lack.map_or_else(|| run(&context), |why| Ok(Outcome::Skipped(why)));
        let (counts, verdict) = judge(end, !is_ci() || stages::MAY_BE_SKIPPED.contains(&name));
        let seconds = start.elapsed().as_secs_f64();
        println!("== {name}: {verdict} ({seconds:.1} s)");
        done.push(Done { name, seconds, counts, verdict });
    }
    Ok(done)
}

/// What the other of the two commands runs.
fn what_did_not_run(group: Group, shares: &Shares) -> String {
    let others = || STAGES.iter().filter(|stage| ![group, Group::ByName].contains(&stage.group));
    let time = shares.seconds(others().map(|stage| stage.name)).map(parts::rounded);
    let title = match group {
        Group::First => format!(
            "`cargo xtask test all` adds these, in about {}. It needs Node, browsers and databases",
            time.unwrap_or_default()
        ),
        _ => "Not repeated here, `cargo xtask test` runs these".to_owned(),
    };
    let lines = others().map(|stage| format!("  {:<14} {}\n", stage.name, stage.about));
    format!("\n{title}:\n{}", lines.collect::<String>())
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
    let told = run::tee(command)?;
    let mut counts = count(&told.text);
    if !told.success && counts.failed == 0 {
        // It did not come to a count: a compilation that failed, a runner that crashed.
        counts.failed = 1;
    }
    if counts.passed + counts.failed == 0 {
        bail!("no test ran, which proves nothing");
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

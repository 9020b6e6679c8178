//! End-to-end tests: a built site, served by the companion and as plain files, driven by Node.

use std::fs;
use std::path::{Path, PathBuf};
use std::process::Command;
use std::time::Duration;

use anyhow::{Context as _, Result, ensure};

use super::count::Counts;
use super::{Context, Outcome, browser, budget, cases, count, native};
use crate::companion::{self, Running};
use crate::project::Project;
use crate::setup::Toolbox;
use crate::{chapters, parts, run, site};

/// The folder of the tests that Node runs.
const END_TO_END: &str = "tests/e2e";

/// How long one file of them may take: several times what the slowest took on two cores. A file
/// that hangs fails, and the next one is run.
const LONGEST_FILE: Duration = Duration::from_mins(30);

/// How the name of such a file ends.
const ENDING: &str = ".test.mjs";

/// Some of the tests.
#[derive(Debug, PartialEq, Eq)]
pub struct Selection {
    /// Paths, names, or the beginnings of names. None means the visits of the labs.
    pub files: Vec<String>,
    /// The only lab to visit.
    pub lab: Option<String>,
    /// Whether they need the released site, with its chunks, static pages and offline use.
    pub is_release: bool,
}

/// All tests, on the released site.
pub(super) fn whole(context: &Context<'_>) -> Result<Outcome> {
    let Context { project, tools, .. } = context;
    let mut node = match node(tools) {
        Ok(node) => node,
        Err(lack) => return Ok(Outcome::Skipped(lack.to_string())),
    };
    browser::released_site(context)?;
    run::run(&mut native::program(native::models(context, "build"), "faultline"))?;
    let usage = project.target.join("browser-usage.txt");
    fs::write(&usage, "")?;
    node.args(files(project, "")?).env("FAULTLINE_USAGE", &usage).env_remove("LAB");
    let mut counts = drive(node, &project.site(), companion::program(project)?)?;
    counts += budget::judge(project, &budget::tally(&fs::read_to_string(usage)?))?;
    Ok(Outcome::Counted(counts))
}

/// Runs some tests, on the quick page unless they ask for the other. The answer is whether nothing failed.
pub fn selected(project: &Project, tools: &Toolbox, selection: &Selection) -> Result<bool> {
    let mut node = node(tools)?;
    let names = selection.files.iter().map(String::as_str);
    for name in names.chain(selection.files.is_empty().then_some("all_labs")) {
        node.args(files(project, name)?);
    }
    if let Some(slug) = &selection.lab {
        let chapter = chapters::of_lab(project, &slug.replace('-', "_"))?;
        ensure!(chapter.is_some(), "there is no lab `{slug}`; `faultline labs` lists them");
        node.env("LAB", slug.replace('_', "-"));
    }
    let site = if selection.is_release {
        site::release(project, tools)?;
        project.site()
    } else {
        site::after_edit(project, tools)?
    };
    let counts = drive(node, &site, companion::for_browser(project)?)?;
    println!("{}total time {:.1} s\n{counts}", parts::table(), parts::elapsed().as_secs_f64());
    if counts.failed > 0 && site != project.site() {
        println!("A test of chunks, static pages or offline use needs --release.");
    }
    Ok(counts.failed == 0)
}

/// Node's test runner, with the browsers. The error says what is missing.
fn node(tools: &Toolbox) -> Result<Command> {
    ensure!(tools.has_node_packages(), "no Node 20.11 or later with the packages of package.json");
    let mut node = tools.command("node");
    node.args(["--test", "--test-reporter=spec"])
        // One file more than there are cores, because each waits at times.
        .arg(format!("--test-concurrency={}", run::cores() + 1))
        .arg(format!("--test-timeout={}", LONGEST_FILE.as_millis()))
        .env("CHROMIUM", tools.headless_chromium().context("no chromium to drive")?);
    if let Some((full, _)) = tools.chromium() {
        node.env("FULL_CHROMIUM", full);
    }
    if let Some((firefox, driver)) = tools.firefox() {
        node.env("FIREFOX", firefox).env("GECKODRIVER", driver);
    }
    Ok(node)
}

fn drive(mut node: Command, site: &Path, program: PathBuf) -> Result<Counts> {
    node.env("FAULTLINE_SITE", site).env("FAULTLINE_PROGRAM", &program);
    let companion = Running::on_free_port(site, program)?;
    cases(node.env("FAULTLINE_URL", companion.url()), count::in_node_output)
}

/// The file of a name, or else all whose names begin so. Node 20 takes no patterns.
fn files(project: &Project, wanted: &str) -> Result<Vec<PathBuf>> {
    let name = |path: &Path| path.file_name().unwrap_or_default().to_string_lossy().into_owned();
    let (folder, start) = (project.root.join(END_TO_END), name(wanted.as_ref()));
    let mut files = site::files(&folder.join([&start, ENDING].concat()))?;
    if files.is_empty() {
        files = site::files(&folder)?;
        files.retain(|file| name(file).starts_with(&start) && name(file).ends_with(ENDING));
    }
    ensure!(!files.is_empty(), "`{wanted}` is no stage, and no file of tests in {END_TO_END}");
    Ok(files)
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_file_is_found_by_path_name_or_beginning() {
        let count = |name| files(&Project::locate().unwrap(), name).map(|files| files.len()).ok();
        let names = ["tests/e2e/cdn.test.mjs", "cdn", "all_labs", "film"];
        assert_eq!(names.map(count), [Some(1), Some(1), Some(2), None]);
    }
}

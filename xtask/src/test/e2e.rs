//! End-to-end tests: a built site, served by the companion and as plain files, driven by Node.

use std::fs;
use std::path::{Path, PathBuf};
use std::process::Command;
use std::time::Duration;

use anyhow::{Context as _, Result, ensure};

use super::count::Counts;
use super::{Context, Outcome, browser, cases, count, native};
use crate::companion::{self, Running};
use crate::project::Project;
use crate::setup::Toolbox;
use crate::{chapters, parts, run, site};

/// The folder of the tests that Node runs.
const END_TO_END: &str = "tests/e2e";

/// How long one batch of them may take: several times what the slowest took on two cores. A batch
/// that hangs fails, and the next one is run.
const LONGEST_BATCH: Duration = Duration::from_mins(30);

/// How many files share a process and a browser.
const BATCH_SIZE: usize = 8;

/// How the names of the files begin that visit the labs. Each is long enough for a batch of its own.
const LAB_VISITS: &str = "all_labs";

/// How the name of such a file ends.
const ENDING: &str = ".test.mjs";

/// The files of the gate, in batches of about the same length. A file joins only in the place of another.
const MAIN_PATHS: [&[&str]; 3] = [
    &[
        "labs_open",
        "lab",
        "hash_ring",
        "snowflake",
        "two_phase_commit",
        "queue_model",
        "figure",
        "manual",
        "nginx",
    ],
    &[
        "usage",
        "presses",
        "fix_it",
        "way",
        "interview",
        "walkthrough",
        "on_call",
        "chat_model",
        "chat_real",
        "chat_reload",
        "cdn",
        "cdn_real",
    ],
    &[
        "whiteboard",
        "whiteboard_board",
        "whiteboard_review",
        "whiteboard_live",
        "whiteboard_outage",
        "my_designs",
        "released",
    ],
];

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

/// All tests, or those of a chapter's labs.
pub(super) fn whole(context: &Context<'_>) -> Result<Outcome> {
    let mut chosen = Vec::new();
    for file in files(context.project, "")? {
        let text = fs::read_to_string(context.project.root.join(END_TO_END).join(&file))?;
        let subset = context.shared.subset.as_ref();
        if file.starts_with(LAB_VISITS)
            || subset.is_none_or(|subset| subset.has_browser_test(&file, &text))
        {
            chosen.push(file);
        }
    }
    on_released_site(context, &batches(&chosen))
}

/// The tests of the gate.
pub(super) fn main_paths(context: &Context<'_>) -> Result<Outcome> {
    let batches =
        MAIN_PATHS.map(|names| Vec::from_iter(names.iter().map(|name| [name, ENDING].concat())));
    for file in batches.iter().flatten() {
        ensure!(
            context.project.root.join(END_TO_END).join(file).is_file(),
            "{END_TO_END} has no {file}"
        );
    }
    on_released_site(context, &batches)
}

/// The main paths in WebKit. Playwright cannot drive Debian's build, so these tests are apart from the others.
pub(super) fn in_webkit(context: &Context<'_>) -> Result<Outcome> {
    let Context { project, tools, .. } = context;
    let Some((driver, display)) = tools.webkit().filter(|_| tools.has_node_packages()) else {
        return Ok(Outcome::Skipped("it needs Node, WebKitGTK's driver and xvfb-run".to_owned()));
    };
    browser::released_site(context)?;
    let program = native::all_programs(context)?.full;
    let mut node = tools.command("node");
    node.args(["--test", "--test-reporter=spec"])
        .arg(format!("--test-timeout={}", LONGEST_BATCH.as_millis()))
        .arg("tests/webkit/main_paths.test.mjs")
        .env("WEBKIT_DRIVER", driver)
        .env("XVFB_RUN", display);
    Ok(Outcome::Counted(drive(node, &project.site(), program)?))
}

fn on_released_site(context: &Context<'_>, batches: &[Vec<String>]) -> Result<Outcome> {
    let Context { project, tools, .. } = context;
    let mut node = match node(tools) {
        Ok(node) => node,
        Err(lack) => return Ok(Outcome::Skipped(lack.to_string())),
    };
    browser::released_site(context)?;
    let program = native::all_programs(context)?.full;
    node.args(write_batches(project, batches)?);
    node.envs(context.shared.subset.as_ref().map(|subset| ("LABS", subset.labs.join(","))));
    Ok(Outcome::Counted(drive(node, &project.site(), program)?))
}

/// Runs some tests, on the quick page unless they ask for the other. The answer is whether nothing failed.
pub fn selected(project: &Project, tools: &Toolbox, selection: &Selection) -> Result<bool> {
    let mut node = node(tools)?;
    let names = selection.files.iter().map(String::as_str);
    let names = names.chain(selection.files.is_empty().then_some(LAB_VISITS));
    let chosen = names.map(|name| files(project, name)).collect::<Result<Vec<_>>>()?;
    node.args(write_batches(project, &batches(&chosen.concat()))?);
    if let Some(slug) = &selection.lab {
        let Some(lab) = chapters::find(project, slug)? else {
            anyhow::bail!("there is no lab `{slug}`; `faultline labs` lists them");
        };
        node.env("LABS", lab.slug);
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
    ensure!(tools.has_node_packages(), "no Node 26 or later with the packages of package.json");
    let mut node = tools.command("node");
    node.args(["--test", "--test-reporter=spec"])
        // One batch more than there are cores, because each waits at times.
        .arg(format!("--test-concurrency={}", run::cores() + 1))
        .arg(format!("--test-timeout={}", LONGEST_BATCH.as_millis()))
        .env_remove("LABS")
        .envs(tools.nginx().map(|nginx| ("NGINX_PROGRAM", nginx)))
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

/// The file of a name, or else all whose names begin so.
fn files(project: &Project, wanted: &str) -> Result<Vec<String>> {
    let name = |path: &Path| path.file_name().unwrap_or_default().to_string_lossy().into_owned();
    let (folder, start) = (project.root.join(END_TO_END), name(wanted.as_ref()));
    let mut files = site::files(&folder.join([&start, ENDING].concat()))?;
    if files.is_empty() {
        files = site::files(&folder)?;
        files.retain(|file| name(file).starts_with(&start) && name(file).ends_with(ENDING));
    }
    ensure!(!files.is_empty(), "`{wanted}` is no stage, and no file of tests in {END_TO_END}");
    Ok(files.iter().map(|file| name(file)).collect())
}

/// Each file is in one batch. The longest batches come first.
fn batches(files: &[String]) -> Vec<Vec<String>> {
    let (visits, others): (Vec<_>, Vec<_>) =
        files.iter().cloned().partition(|file| file.starts_with(LAB_VISITS));
    visits.chunks(1).chain(others.chunks(BATCH_SIZE)).map(<[_]>::to_vec).collect()
}

/// Writes a script for each batch, because Node starts a process for each file that it is given.
fn write_batches(project: &Project, batches: &[Vec<String>]) -> Result<Vec<PathBuf>> {
    let folder = project.target.join("xtask").join("e2e");
    fs::create_dir_all(&folder)?;
    let runner = serde_json::to_string(&project.root.join(END_TO_END).join("support/batch.mjs"))?;
    let write = |(nth, batch)| {
        let (path, files) = (folder.join(format!("{nth:02}.mjs")), serde_json::to_string(&batch)?);
        let import = r#"import { pathToFileURL } from "node:url";"#;
        let run = format!("(await import(pathToFileURL({runner}))).runBatch({files});");
        fs::write(&path, format!("{import}\n{run}\n"))?;
        Ok(path)
    };
    batches.iter().enumerate().map(write).collect()
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn every_file_is_in_exactly_one_batch() {
        let files = files(&Project::locate().unwrap(), "").unwrap();
        let mut batched = batches(&files).concat();
        batched.sort();
        assert_eq!(batched, files);
    }

    #[test]
    fn a_file_is_found_by_path_name_or_beginning() {
        let count = |name| files(&Project::locate().unwrap(), name).map(|files| files.len()).ok();
        let names = ["tests/e2e/cdn.test.mjs", "cdn", "all_labs", "film"];
        assert_eq!(names.map(count), [Some(1), Some(1), Some(4), None]);
    }
}

//! Tests in real browsers: the page's own, and the built site driven from outside.

use std::net::TcpListener;
use std::path::PathBuf;
use std::process::Command;
use std::thread;
use std::time::Duration;

use anyhow::Result;

use super::count::Counts;
use super::{Context, Outcome, cases, count, native};
use crate::companion::{self, Running};
use crate::{run, site};

/// The test that starts `trunk serve` and opens its page.
const TRUNK_TEST: &str = "tests/trunk/serve.test.mjs";

/// The folder of the tests that Node runs.
const END_TO_END: &str = "tests/e2e";

/// How long one file of them may take: several times what the slowest took on two cores. A file
/// that hangs fails, and the next one is run.
const LONGEST_FILE: Duration = Duration::from_mins(15);

/// The page's tests in Chromium and in Firefox at the same time: each keeps one core busy.
pub fn page(context: &Context<'_>) -> Result<Outcome> {
    if context.tools.find("wasm-pack").is_none() {
        return Ok(Outcome::Skipped("no wasm-pack".to_owned()));
    }
    let chromium = context.tools.chromium().map(|_| "--chrome");
    let firefox = context.tools.firefox().map(|_| "--firefox");
    if chromium.is_none() && firefox.is_none() {
        return Ok(Outcome::Skipped("no Chromium and no Firefox with their drivers".to_owned()));
    }
    let mut counts = Counts::default();
    for (name, flag) in [("Chromium", &chromium), ("Firefox", &firefox)] {
        if flag.is_none() {
            counts +=
                Counts::skipped(&format!("the tests in {name}: it is not here with its driver"));
        }
    }
    let results = thread::scope(|scope| {
        let flags = [chromium, firefox].into_iter().flatten();
        let runs: Vec<_> = flags
            .map(|flag| {
                let mut tests = wasm_pack(context, flag);
                scope.spawn(move || cases(&mut tests, count::in_cargo_output))
            })
            .collect();
        runs.into_iter().map(|run| run.join().expect("a run does not panic")).collect::<Vec<_>>()
    });
    for result in results {
        counts += result?;
    }
    Ok(Outcome::Counted(counts))
}

/// The README's command, without any variable that could hide a fault of it.
fn wasm_pack(context: &Context<'_>, browser: &str) -> Command {
    let mut command = context.tools.web_command("wasm-pack");
    command.args(["test", "--headless", browser]);
    for variable in ["CHROMEDRIVER", "GECKODRIVER", "SAFARIDRIVER", "WASM_BINDGEN_TEST_TIMEOUT"] {
        command.env_remove(variable);
    }
    command
}

/// The page as `trunk serve` builds and serves it. Trunk replaces the site in `dist`.
pub fn trunk(context: &Context<'_>) -> Result<Outcome> {
    let tools = context.tools;
    let has_tools = tools.has_node_packages() && tools.find("trunk").is_some();
    let Some(chromium) = tools.headless_chromium().filter(|_| has_tools) else {
        return Ok(Outcome::Skipped("it needs Trunk, Node and Chromium".to_owned()));
    };
    if TcpListener::bind(companion::TRUNK.trim_start_matches("http://")).is_err() {
        return Ok(Outcome::Skipped(format!("another program serves {}", companion::TRUNK)));
    }
    let mut node = tools.web_command("node");
    node.args(["--test", "--test-reporter=spec", TRUNK_TEST])
        .env("FAULTLINE_URL", format!("{}/", companion::TRUNK))
        .env("CHROMIUM", chromium)
        // Trunk would read the usual value of this as a malformed flag.
        .env_remove("NO_COLOR");
    Ok(Outcome::Counted(cases(&mut node, count::in_node_output)?))
}

/// Builds the site that is released, unless it stands already.
pub fn released_site(context: &Context<'_>) -> Result<()> {
    site::release_with(context.project, context.tools, |name| {
        native::program(native::with_views(context, "build"), name)
    })
}

/// The built site, served by the companion and as plain files, driven by Node.
pub fn end_to_end(context: &Context<'_>) -> Result<Outcome> {
    if !context.tools.has_node_packages() {
        return Ok(Outcome::Skipped(
            "no Node 20.11 or later with the packages of package.json".to_owned(),
        ));
    }
    let Some(chromium) = context.tools.headless_chromium() else {
        return Ok(Outcome::Skipped("no chromium to drive".to_owned()));
    };
    released_site(context)?;
    run::run(&mut native::program(native::models(context, "build"), "faultline"))?;
    let program = companion::program(context.project)?;
    let companion = Running::on_free_port(&context.project.site(), program.clone())?;
    // One file more than there are cores, because each waits at times.
    let at_once = run::cores() + 1;
    let mut node = context.tools.command("node");
    node.args(["--test", "--test-reporter=spec"])
        .arg(format!("--test-concurrency={at_once}"))
        .arg(format!("--test-timeout={}", LONGEST_FILE.as_millis()))
        .args(test_files(context)?)
        .env("FAULTLINE_URL", companion.url())
        .env("FAULTLINE_SITE", context.project.site())
        .env("FAULTLINE_PROGRAM", &program)
        .env("CHROMIUM", &chromium);
    if let Some((full, _)) = context.tools.chromium() {
        node.env("FULL_CHROMIUM", full);
    }
    if let Some((firefox, driver)) = context.tools.firefox() {
        node.env("FIREFOX", firefox).env("GECKODRIVER", driver);
    }
    Ok(Outcome::Counted(cases(&mut node, count::in_node_output)?))
}

/// Node 20 takes no patterns, so the files are named one by one.
fn test_files(context: &Context<'_>) -> Result<Vec<PathBuf>> {
    let folder = context.project.root.join(END_TO_END);
    let mut files = site::files(&folder)?;
    files.retain(|file| file.to_string_lossy().ends_with(".test.mjs"));
    Ok(files)
}

//! `cargo xtask pictures`: the pictures of the docs, of the cards and of link previews, taken of the real page.
//! `cargo xtask film SLUG`: the frames of each stop of a story, on one sheet.
//! `cargo xtask screenshot ROUTE`: a page on both screens and in both themes.
//! `cargo xtask bench page`: how long a lab takes to show its first picture, and to be playable.

use std::path::Path;
use std::process::Command;

use anyhow::{Context, Result, bail, ensure};

use crate::bench::Length;
use crate::companion::{self, Running};
use crate::project::Project;
use crate::setup::Toolbox;
use crate::{run, site};

/// The scripts of `cargo xtask bench page`, in `tests/e2e`.
const BENCHMARKS: [&str; 10] = [
    "first_picture.mjs",
    "fast_play.mjs",
    "busy_page.mjs",
    "design_verdicts.mjs",
    "design_sizes.mjs",
    "walkthrough_waits.mjs",
    "design_reviews.mjs",
    "board_drag.mjs",
    "board_live.mjs",
    "script_checks.mjs",
];

/// Builds the site, serves it, and lets the script write the pictures where they belong.
pub fn take(project: &Project, tools: &Toolbox) -> Result<()> {
    site::release(project, tools)?;
    drive(project, tools, &project.site(), script(tools, "pictures.mjs"))
}

/// Builds the quick site, serves it, and lets the script of a `name` write into the target folder of that name.
pub fn capture(project: &Project, tools: &Toolbox, name: &str, arguments: &[String]) -> Result<()> {
    let site = site::after_edit(project, tools)?;
    let mut node = script(tools, &format!("{name}.mjs"));
    node.arg("--into").arg(project.target.join(name)).args(arguments);
    drive(project, tools, &site, node)
}

/// Serves the site as a host does, compressed, and lets the scripts print the times.
pub fn time_first(project: &Project, tools: &Toolbox, length: Length) -> Result<()> {
    site::for_host(project, tools)?;
    let mut failed = Vec::new();
    // The scripts take minutes each, so one that fails does not hide the others.
    for name in BENCHMARKS {
        let mut node = script(tools, name);
        node.envs((length == Length::Short).then_some(("FAULTLINE_SHORT_RUN", "1")));
        if let Err(why) = drive(project, tools, &project.site(), node) {
            println!("FAILED {name}: {why:#}");
            failed.push(name);
        }
    }
    ensure!(failed.is_empty(), "these benchmarks failed: {}", failed.join(", "));
    Ok(())
}

fn script(tools: &Toolbox, name: &str) -> Command {
    let mut node = tools.command("node");
    node.arg(Path::new("tests/e2e").join(name));
    node
}

/// Serves a site to a script that drives Chromium.
fn drive(project: &Project, tools: &Toolbox, site: &Path, mut node: Command) -> Result<()> {
    if !tools.has_node_packages() {
        bail!("the pictures need Node 26 or later, with the packages of package.json");
    }
    let (chromium, _) = tools.chromium().context("the pictures need Chromium with chromedriver")?;
    let program = companion::for_browser(project)?;
    let companion = Running::on_free_port(site, program)?;
    run::run(node.env("FAULTLINE_URL", companion.url()).env("CHROMIUM", chromium))
}

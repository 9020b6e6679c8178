//! `cargo xtask pictures`: the pictures of the docs, of the cards and of link previews, taken of the real page.
//! `cargo xtask bench page`: how long a lab takes to show its first picture, and to be playable.

use anyhow::{Context, Result, bail};

use crate::companion::{self, Profile, Running};
use crate::project::Project;
use crate::setup::Toolbox;
use crate::{run, site};

/// Builds the site, serves it, and lets the script write the pictures where they belong.
pub fn take(project: &Project, tools: &Toolbox) -> Result<()> {
    site::release(project, tools)?;
    drive(project, tools, "tests/e2e/pictures.mjs")
}

/// Serves the site as a host does, compressed, and lets the scripts print the times.
pub fn time_first(project: &Project, tools: &Toolbox) -> Result<()> {
    site::for_host(project, tools)?;
    drive(project, tools, "tests/e2e/first_picture.mjs")?;
    drive(project, tools, "tests/e2e/fast_play.mjs")?;
    drive(project, tools, "tests/e2e/busy_page.mjs")
}

/// Serves the built site to a script that drives Chromium.
fn drive(project: &Project, tools: &Toolbox, script: &str) -> Result<()> {
    if !tools.has_node_packages() {
        bail!("the pictures need Node 20.11 or later, with the packages of package.json");
    }
    let (chromium, _) = tools.chromium().context("the pictures need Chromium with chromedriver")?;
    let program = companion::build(project, Profile::Dev)?;
    let companion = Running::on_free_port(project, program)?;
    run::run(
        tools
            .command("node")
            .arg(script)
            .env("FAULTLINE_URL", companion.url())
            .env("CHROMIUM", chromium),
    )
}

//! `cargo xtask dev`, for those who change the page.

use anyhow::Result;

use crate::companion::Running;
use crate::package::COMPANION;
use crate::project::Project;
use crate::run;
use crate::setup::Toolbox;

/// Trunk's server, which rebuilds and reloads on every change, and a companion for its requests.
pub fn dev(project: &Project, tools: &Toolbox) -> Result<()> {
    run::run(project.cargo().args(["build", "--package", "companion"]))?;
    let _companion = Running::for_development(project.program(COMPANION))?;
    let mut trunk = tools.web_command("trunk");
    trunk.arg("serve").env_remove("NO_COLOR");
    run::run(&mut trunk)
}

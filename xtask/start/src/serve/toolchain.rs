//! The toolchain that compiles the page. Nothing is installed for the whole system unless the user agrees.

use std::io::{IsTerminal, Write, stdin, stdout};
use std::process::Command;

use anyhow::{Context, Result, ensure};

use super::options::Options;
use crate::project::Project;
use crate::wasm_std::{self, DEBIAN_PACKAGES, StdFrom, TARGET, Toolchain};
use crate::{commands, run};

/// The toolchain with the standard library for wasm32. Only where rustup cannot add that is `xtask` compiled.
pub fn find(project: &Project, options: &Options) -> Result<Toolchain> {
    let std_from = options.std_from;
    if wasm_std::present(std_from).is_none() {
        println!("Rust's standard library for {TARGET} is missing.");
        if std_from == StdFrom::Debian || needs_debian(std_from)? {
            // npm waits for the steps that need it.
            run::run(
                commands::by_cargo(project)
                    .args(["setup", "--std-from=debian"])
                    .env(npm_packages::NO_NPM, "1"),
            )?;
        }
    }
    wasm_std::present(std_from).context("no toolchain has the standard library for wasm32")
}

/// Tries rustup. If that fails, the answer is yes only with the user's consent.
fn needs_debian(std_from: StdFrom) -> Result<bool> {
    let Err(why) = wasm_std::from_rustup() else { return Ok(false) };
    let failure = format!("rustup could not add it: {why:#}");
    ensure!(
        std_from == StdFrom::Any && run::succeeds(Command::new("apt-get").arg("--version")),
        "{failure}. Install the target {TARGET} from where you got Rust, and start again"
    );
    let install = format!("apt-get install --no-install-recommends {}", DEBIAN_PACKAGES.join(" "));
    println!(
        "{failure}.\nIt can be built with Debian's packages. That runs, as root:\n    {install}"
    );
    ensure!(
        stdin().is_terminal() && stdout().is_terminal() && agrees()?,
        "nothing was installed. To allow it, run:\n    cargo run -- --std-from debian"
    );
    Ok(true)
}

fn agrees() -> Result<bool> {
    print!("Install them? [y/N] ");
    stdout().flush()?;
    let mut answer = String::new();
    stdin().read_line(&mut answer)?;
    Ok(["y", "yes"].contains(&&*answer.trim().to_ascii_lowercase()))
}

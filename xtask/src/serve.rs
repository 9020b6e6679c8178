//! `cargo xtask serve` for those who play and `cargo xtask dev` for those who build.

use std::env;
use std::path::Path;
use std::process::{Command, Stdio};
use std::sync::mpsc;
use std::thread;

use anyhow::{Context, Result, bail};

use crate::companion::{self, Profile, Running};
use crate::host::Host;
use crate::parts::{self, Progress, timed};
use crate::project::{self, Project};
use crate::setup::Toolbox;
use crate::{run, site};

/// Builds what has changed, then becomes the companion. The page is there as soon as it is built.
pub fn serve(project: &Project, tools: &Toolbox) -> Result<()> {
    let (site, program) = thread::scope(|scope| {
        let progress = Progress::start(scope);
        let (ready, bundler) = mpsc::channel();
        let companion = scope.spawn(move || {
            // The receiver may have given up.
            let _ = ready.send(site::quick_bundler(project));
            timed("compile the companion, after the bundler", || {
                companion::build(project, Profile::Quick)
            })
        });
        let bundler = || bundler.recv().context("the bundler could not be compiled")?;
        let site = site::for_here(project, tools, bundler)?;
        drop(progress);
        let _host = if companion.is_finished() { None } else { host_meanwhile(&site) };
        anyhow::Ok((site, companion.join().expect("a build does not panic")?))
    })?;
    print!("{}", parts::table());
    println!("Faultline is at http://{}/ (stop with Ctrl-C).", companion::ADDRESS);
    if site != project.site() {
        println!("== A faster page is being built in the background.");
        let mut optimise = project::behind_others(env::current_exe()?);
        optimise
            .arg("optimise")
            .stdin(Stdio::null())
            .spawn()
            .context("could not start that build")?;
    }
    become_it(companion::serve_command(&site, program, companion::ADDRESS, companion::EDGE))
}

/// Builds the release site, and swaps it into the quick one that is being served.
pub fn optimise(project: &Project, tools: &Toolbox) -> Result<()> {
    site::release(project, tools)?;
    site::overlay(&project.site(), &site::quick(project))?;
    println!("== The faster page is ready: reload it.");
    Ok(())
}

/// Shows the page while the companion is compiled; where that cannot be, it comes with the companion.
fn host_meanwhile(site: &Path) -> Option<Host> {
    let host = Host::start(site.to_owned(), companion::PORT).ok()?;
    let seconds = parts::elapsed().as_secs();
    println!("== The page is ready at http://{}/, after {seconds} s.", companion::ADDRESS);
    println!("== Chat, edge, echo and clock follow once the companion is compiled.");
    Some(host)
}

/// Trunk's server, which rebuilds and reloads on every change, and a companion for its requests.
pub fn dev(project: &Project, tools: &Toolbox) -> Result<()> {
    let program = companion::build(project, Profile::Quick)?;
    let _companion = Running::for_development(program)?;
    let mut trunk = tools.web_command("trunk");
    trunk.arg("serve").env_remove("NO_COLOR");
    run::run(&mut trunk)
}

/// Replaces this process, so that signals reach the companion itself.
#[cfg(unix)]
fn become_it(mut command: Command) -> Result<()> {
    use std::os::unix::process::CommandExt;

    let error = command.exec();
    bail!("could not start `{}`: {error}", run::display(&command))
}

/// Runs the companion and waits for its end, where a process cannot be replaced.
#[cfg(not(unix))]
fn become_it(mut command: Command) -> Result<()> {
    let status = command.status()?;
    if !status.success() {
        bail!("`{}` ended with {status}", run::display(&command));
    }
    Ok(())
}

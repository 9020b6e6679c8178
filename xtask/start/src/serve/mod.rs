//! `cargo run` and `cargo xtask serve`: builds the playground step by step, and serves each step once it is ready.
//!
//! A small host answers from the first second. When the companion is compiled, this process becomes it. The later steps
//! go on in a second process, which ends with the companion. All write into one folder, which is being served.

mod host;
mod served;
mod steps;

use std::env;
use std::ffi::OsStr;
use std::net::{SocketAddr, TcpListener, TcpStream};
use std::process::{Command, ExitCode, Stdio};
use std::thread;
use std::time::Duration;

use anyhow::{Context, Result, bail};
use bundler::Build;

use crate::project::{self, Project};
use crate::site::{self, Inputs};
use crate::wasm_std::{self, StdFrom, Toolchain};
use crate::{commands, run};
use host::Host;
use served::Served;
use steps::{Step, Steps};

/// Where the playground is, unless `FAULTLINE_LISTEN` says otherwise. Trunk.toml's proxies point here.
pub const ADDRESS: &str = "127.0.0.1:3000";

/// Where its caching proxy is, unless `FAULTLINE_EDGE` says otherwise.
pub const EDGE: &str = "127.0.0.1:3001";

/// Warnings, and the one line with the token that a purge from a terminal needs.
const LOG: &str = "warn,companion::edge_desk::access=info";

/// Tells the second process that it is that one, and the address of the companion.
const BESIDE: &str = "FAULTLINE_BUILD_BESIDE";

/// Between two looks at the companion.
const LOOK: Duration = Duration::from_millis(100);

/// Serves until a signal ends it.
pub fn serve(project: &Project, std_from: StdFrom) -> Result<ExitCode> {
    if let Ok(address) = env::var(BESIDE) {
        return beside_the_companion(project, std_from, address.parse()?);
    }
    let (listener, edge) = (listen("FAULTLINE_LISTEN", ADDRESS)?, listen("FAULTLINE_EDGE", EDGE)?);
    let (address, edge_address) = (listener.local_addr()?, edge.local_addr()?);
    let served = Served::empty(project, address.port())?;
    let host = Host::start(listener, served.folder.clone())?;
    println!(
        "Faultline is at http://{address}/ (stop with Ctrl-C). The page opens by itself when it is compiled."
    );
    let builder = Builder { project, toolchain: toolchain(project, std_from)?, served };
    let plan = builder.plan()?;
    let mut steps = Steps::plan(&builder.served, address, plan)?;
    if !steps.take(plan[0], || builder.build(plan[0]))? {
        // An open tab learns it from the host.
        thread::sleep(steps::TOLD);
        return Ok(ExitCode::FAILURE);
    }
    if !steps.begin(Step::Companion, || builder.build(Step::Companion))? {
        // The labs work without it.
        builder.build_the_rest(&mut steps)?;
        return host.wait();
    }
    drop((host, edge));
    start_second_process(address, &steps)?;
    let mut companion = Command::new(project.program("faultline-companion"));
    companion.args([
        "--listen",
        &address.to_string(),
        "--edge",
        &edge_address.to_string(),
        "--site",
    ]);
    companion
        .arg(&builder.served.folder)
        .env("FAULTLINE_LOG", env::var_os("FAULTLINE_LOG").unwrap_or(LOG.into()));
    run::become_it(companion)
}

/// Takes an address at once, so that nobody learns after minutes that it is in use.
fn listen(variable: &str, default: &str) -> Result<TcpListener> {
    let address = env::var(variable).unwrap_or_else(|_| default.to_owned());
    let Ok(parsed) = address.parse::<SocketAddr>() else {
        bail!("{variable} is `{address}`; write an IP address and a port, such as {default}");
    };
    TcpListener::bind(parsed).with_context(|| {
        format!("could not listen on {address}; stop the program that uses it, or name another address in {variable}")
    })
}

/// The toolchain with the standard library for wasm32. Only where rustup cannot add that is `xtask` compiled.
fn toolchain(project: &Project, std_from: StdFrom) -> Result<Toolchain> {
    if wasm_std::present(std_from).is_none() {
        println!("Rust's standard library for {} is missing.", wasm_std::TARGET);
        if std_from == StdFrom::Debian || wasm_std::from_rustup().is_err() {
            let source = (std_from != StdFrom::Any)
                .then(|| format!("--std-from={std_from:?}").to_lowercase());
            run::run(commands::by_cargo(project).arg("setup").args(source))?;
        }
    }
    wasm_std::present(std_from).context("no toolchain has the standard library for wasm32")
}

struct Builder<'a> {
    project: &'a Project,
    toolchain: Toolchain,
    served: Served,
}

impl Builder<'_> {
    /// The first labs come alone only where all labs were never built.
    fn plan(&self) -> Result<&'static [Step]> {
        Ok(if self.inputs()?.made(&self.project.site()).is_some() {
            &[Step::Optimised, Step::Companion]
        } else if site::folder(self.project, Build::Quick).exists() {
            &[Step::AllLabs, Step::Companion, Step::Optimised]
        } else {
            &[Step::FirstLabs, Step::Companion, Step::AllLabs, Step::Optimised]
        })
    }

    fn build(&self, step: Step) -> Result<()> {
        let quick = |build| self.inputs()?.quick(build, |program| self.web_tool(program));
        let site = match step {
            Step::FirstLabs => quick(Build::First)?,
            Step::AllLabs => quick(Build::Quick)?,
            Step::Companion => {
                return run::run(self.tool("cargo").args(["build", "--package", "companion"]));
            }
            Step::Optimised => {
                if self.inputs()?.made(&self.project.site()).is_none() {
                    run::run(
                        commands::by_cargo(self.project)
                            .arg("optimise")
                            .env("CARGO_TERM_QUIET", "true"),
                    )?;
                }
                self.project.site()
            }
        };
        // The released page lists the digests of its files for offline use, so it stays as it is.
        self.served.overlay(&site, (step != Step::Optimised).then(|| step.key()))
    }

    /// Each step needs the one before it, so the first failure ends them.
    fn build_the_rest(&self, steps: &mut Steps) -> Result<()> {
        while let Some(step) = steps.next_planned() {
            if !steps.take(step, || self.build(step))? {
                break;
            }
        }
        Ok(())
    }

    fn inputs(&self) -> Result<Inputs<'_>> {
        Inputs::read(self.project, self.web_tool("rustc".as_ref()))
    }

    fn tool(&self, program: impl AsRef<OsStr>) -> Command {
        let mut command = self.project.command(program);
        // Caches for later edits would make each step take longer. An error needs no list of what was compiled.
        command.env("CARGO_INCREMENTAL", env::var_os("CARGO_INCREMENTAL").unwrap_or("0".into()));
        command.env("CARGO_TERM_QUIET", "true");
        let folders = env::var_os("PATH").unwrap_or_default();
        let path =
            env::join_paths(self.project.node().into_iter().chain(env::split_paths(&folders)));
        command.envs(path.map(|path| ("PATH", path)));
        command
    }

    fn web_tool(&self, program: &OsStr) -> Command {
        let mut command = self.tool(program);
        wasm_std::select(&mut command, self.toolchain);
        command
    }
}

/// Starts this program again, with a low priority: somebody plays meanwhile.
fn start_second_process(address: SocketAddr, steps: &Steps) -> Result<()> {
    let mut second = project::behind_others(env::current_exe()?);
    second.args(env::args_os().skip(1)).env(BESIDE, address.to_string()).stdin(Stdio::null());
    second.envs([steps.start_as_variable()]);
    #[cfg(unix)]
    {
        std::os::unix::process::CommandExt::process_group(&mut second, 0);
        second.env(PARENT, std::process::id().to_string());
    }
    second.spawn().context("could not start the remaining builds")?;
    Ok(())
}

/// The second process.
fn beside_the_companion(
    project: &Project,
    std_from: StdFrom,
    address: SocketAddr,
) -> Result<ExitCode> {
    #[cfg(unix)]
    end_with_parent(env::var(PARENT)?.parse()?);
    let served = Served::at(project, address.port());
    let mut steps = Steps::resume(&served, address)?;
    // A system may not connect to the address that stands for all its interfaces.
    while !address.ip().is_unspecified() && TcpStream::connect(address).is_err() {
        thread::sleep(LOOK);
    }
    steps.end(Step::Companion)?;
    Builder { project, toolchain: toolchain(project, std_from)?, served }
        .build_the_rest(&mut steps)?;
    Ok(ExitCode::SUCCESS)
}

/// Names the process of the companion.
#[cfg(unix)]
const PARENT: &str = "FAULTLINE_BUILD_PARENT";

/// Ends this process group, with its compilers, however the companion ends. On Windows, Ctrl-C reaches them all.
#[cfg(unix)]
fn end_with_parent(parent: u32) {
    thread::spawn(move || {
        while std::os::unix::process::parent_id() == parent {
            thread::sleep(LOOK);
        }
        run::succeeds(Command::new("sh").args(["-c", "kill 0"]))
    });
}

//! `cargo run` and `cargo xtask serve`: builds the playground step by step, and serves each step once it is ready.
//!
//! A small host answers from the first second. When the companion is compiled, this process becomes it. The later steps
//! go on in a second process, which ends with the companion. All write into one folder, which is being served.

mod host;
mod options;
mod served;
mod steps;

use std::env;
use std::ffi::{OsStr, OsString};
use std::net::{Ipv4Addr, Ipv6Addr, SocketAddr, TcpListener, TcpStream};
use std::process::{Command, ExitCode, Stdio};
use std::thread;
use std::time::Duration;

use anyhow::{Context, Result, bail};
use bundler::Build;

use crate::project::{self, Project};
use crate::site::{self, Inputs};
use crate::{commands, run, wasm_std};
use host::Host;
use options::Options;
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

/// Serves until a signal ends it. The `words` are its options.
pub fn serve(project: &Project, words: &[OsString]) -> Result<ExitCode> {
    let Some(options) = &Options::read(words)? else {
        println!("{}", options::HELP);
        return Ok(ExitCode::SUCCESS);
    };
    if let Ok(address) = env::var(BESIDE) {
        return beside_the_companion(project, options, address.parse()?);
    }
    let (listener, edge) = (listen("FAULTLINE_LISTEN", ADDRESS)?, listen("FAULTLINE_EDGE", EDGE)?);
    let (listen_address, edge_address) = (listener.local_addr()?, edge.local_addr()?);
    let address = local(listen_address);
    let served = Served::empty(project, address.port())?;
    let host = Host::start(listener, served.folder.clone())?;
    println!(
        "Faultline is at http://{address}/ (stop with Ctrl-C). The page opens by itself when it is compiled."
    );
    let builder = Builder::new(project, options, served)?;
    let plan = &builder.plan()?;
    let mut steps = Steps::plan(&builder.served, address, plan)?;
    if !steps.take(plan[0], || builder.build(plan[0]))? {
        // An open tab learns it from the host.
        thread::sleep(steps::TOLD);
        return Ok(ExitCode::FAILURE);
    }
    let companion = || {
        let mut companion = Command::new(project.program("faultline-companion"));
        companion.args([format!("--listen={listen_address}"), format!("--edge={edge_address}")]);
        companion.arg("--site").arg(&builder.served.folder).args(&options.passed);
        companion.env("FAULTLINE_LOG", env::var_os("FAULTLINE_LOG").unwrap_or(LOG.into()));
        companion
    };
    // A wrong variable would end the companion after it has taken over the port, and the labs with it.
    let ready =
        || builder.build(Step::Companion).and_then(|()| run::run(companion().arg("--dry-run")));
    if !steps.begin(Step::Companion, ready)? {
        // The labs work without it.
        builder.build_the_rest(&mut steps)?;
        return host.wait();
    }
    drop((host, edge));
    start_second_process(address, &steps)?;
    run::become_it(companion())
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

/// The address at which this machine reaches a listener. A page at 0.0.0.0 is no secure context, and gets no shared
/// memory.
fn local(mut address: SocketAddr) -> SocketAddr {
    if address.ip().is_unspecified() {
        address.set_ip(if address.is_ipv4() {
            Ipv4Addr::LOCALHOST.into()
        } else {
            Ipv6Addr::LOCALHOST.into()
        });
    }
    address
}

struct Builder<'a> {
    project: &'a Project,
    declines_npm: bool,
    served: Served,
}

impl<'a> Builder<'a> {
    fn new(project: &'a Project, options: &Options, served: Served) -> Result<Self> {
        if !wasm_std::is_installed() {
            println!("Rust's standard library for {} is missing.", wasm_std::TARGET);
            wasm_std::install()?;
        }
        Ok(Self { project, declines_npm: options.declines_npm, served })
    }

    /// The first labs come alone only where all labs were never built.
    fn plan(&self) -> Result<Vec<Step>> {
        if self.inputs()?.made(&self.project.site()).is_some() {
            return Ok(vec![Step::Optimised, Step::Companion]);
        }
        let mut plan = if site::folder(self.project, Build::Quick).exists() {
            vec![Step::AllLabs, Step::Companion]
        } else {
            vec![Step::FirstLabs, Step::Companion, Step::AllLabs]
        };
        plan.extend((!self.declines_npm).then_some(Step::Optimised));
        Ok(plan)
    }

    fn build(&self, step: Step) -> Result<()> {
        let quick = |build| self.inputs()?.quick(build, |program| self.web_tool(program));
        let site = match step {
            Step::FirstLabs => quick(Build::First)?,
            Step::AllLabs => quick(Build::Quick)?,
            Step::Companion => {
                return run::run(self.tool("cargo").args([
                    "build",
                    "--locked",
                    "--package",
                    "companion",
                ]));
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
        command.envs(self.declines_npm.then_some((npm_packages::NO_NPM, "1")));
        let folders = env::var_os("PATH").unwrap_or_default();
        let path =
            env::join_paths(self.project.node().into_iter().chain(env::split_paths(&folders)));
        command.envs(path.map(|path| ("PATH", path)));
        command
    }

    fn web_tool(&self, program: &OsStr) -> Command {
        let mut command = self.tool(program);
        wasm_std::clear_rustflags(&mut command);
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
    options: &Options,
    address: SocketAddr,
) -> Result<ExitCode> {
    #[cfg(unix)]
    end_with_parent(env::var(PARENT)?.parse()?);
    let served = Served::at(project, address.port());
    let mut steps = Steps::resume(&served, address)?;
    while TcpStream::connect(address).is_err() {
        thread::sleep(LOOK);
    }
    steps.end(Step::Companion)?;
    Builder::new(project, options, served)?.build_the_rest(&mut steps)?;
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

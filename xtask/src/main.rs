//! The project's own commands: `cargo xtask help` lists them.

mod bench;
mod chapters;
mod command_line;
mod companion;
mod dev;
mod fuzz;
mod new_lab;
mod notices;
mod package;
mod parts;
mod pictures;
mod setup;
mod site;
mod size;
mod split;
mod test;
mod tidy;

use std::process::ExitCode;
use std::sync::LazyLock;

use anyhow::Result;
use command_line::Task;
use setup::{Need, Packages};
use start::{project, run};

fn main() -> ExitCode {
    match work() {
        Ok(code) => code,
        Err(error) => {
            eprintln!("error: {error:#}");
            ExitCode::FAILURE
        }
    }
}

fn work() -> Result<ExitCode> {
    LazyLock::force(&parts::START);
    let project = project::Project::locate()?;
    match command_line::parse(std::env::args_os().skip(1))? {
        Task::Help => print!("{}", command_line::HELP),
        Task::Setup { with_tests } => {
            let needs = if with_tests { test::all_needs() } else { Need::SITE.to_vec() };
            setup::ensure(&project, &needs)?;
            println!("Everything is set up.");
        }
        Task::Build => {
            let tools = setup::ensure(&project, Need::SITE)?;
            site::for_host(&project, &tools)?;
        }
        Task::Package => {
            let tools = setup::ensure(&project, Need::SITE_IN_CHROMIUM)?;
            package::package(&project, &tools)?;
        }
        Task::Serve => {
            return start::serve::serve(&project, &Vec::from_iter(std::env::args_os().skip(2)));
        }
        Task::Optimise => {
            site::release(&project, &setup::ensure(&project, Need::SITE)?)?;
        }
        Task::Dev => {
            let tools = setup::ensure(&project, &Need::with_page_tool(Need::Trunk))?;
            dev::dev(&project, &tools)?;
        }
        Task::Tool { name, mut arguments } => {
            let tool = if name == "trunk" { Need::Trunk } else { Need::WasmPack };
            if tool == Need::WasmPack {
                setup::ensure_drivers(&project, &mut arguments)?;
            }
            let tools = setup::ensure(&project, &Need::with_page_tool(tool))?;
            // Trunk would read the usual value of this as a malformed flag.
            run::run(tools.web_command(name).args(arguments).env_remove("NO_COLOR"))?;
        }
        Task::Size => {
            let tools = setup::ensure(&project, Need::SITE)?;
            site::release(&project, &tools)?;
            size::check_in_detail(&project)?;
        }
        Task::Pictures => {
            let tools = setup::ensure(&project, Need::SITE_IN_CHROMIUM)?;
            pictures::take(&project, &tools)?;
        }
        Task::Capture { script, arguments } => {
            let tools = setup::ensure(&project, Need::SITE_IN_CHROMIUM)?;
            pictures::capture(&project, &tools, script, &arguments)?;
        }
        Task::Bench => {
            let tools = setup::ensure(&project, Need::SITE)?;
            bench::compare(&project, &tools, bench::Length::Whole)?;
        }
        Task::BenchShort => {
            let tools = setup::ensure(&project, Need::SITE_IN_CHROMIUM)?;
            bench::short::all(&project, &tools)?;
        }
        Task::BenchPage => {
            let tools = setup::ensure(&project, Need::SITE_IN_CHROMIUM)?;
            pictures::time_first(&project, &tools, bench::Length::Whole)?;
        }
        Task::BenchChat => bench::chat(&project)?,
        Task::CacheTests { suite } => companion::judge_cache(&project, &suite)?,
        Task::BenchEdge => bench::edge(&project)?,
        Task::BenchReality { cases, record } => {
            bench::reality(&project, &with_node(&project)?, &cases, record)?;
        }
        Task::BenchTraces { script } => bench::traces(&project, &with_node(&project)?, &script)?,
        Task::NewLab { slug, chapter } => new_lab::new_lab(&project, &slug, chapter.as_deref())?,
        Task::Fuzz { names, seconds, keep } => fuzz::fuzz(&project, &names, seconds, keep)?,
        Task::Update { kinds } => {
            test::update::update(&project, &with_node(&project)?, &kinds)?;
        }
        Task::TestPage { selection } => {
            let tools = setup::ensure(&project, Need::SITE_IN_CHROMIUM)?;
            if !test::e2e::selected(&project, &tools, &selection)? {
                return Ok(ExitCode::FAILURE);
            }
        }
        Task::ListStages => test::list(),
        Task::TestLab { slug } => {
            if !test::one_lab(&project, &slug)? {
                return Ok(ExitCode::FAILURE);
            }
        }
        Task::Test { stages } => {
            if !test::test(&project, &stages)? {
                return Ok(ExitCode::FAILURE);
            }
        }
    }
    Ok(ExitCode::SUCCESS)
}

fn with_node(project: &project::Project) -> Result<setup::Toolbox> {
    setup::ensure(project, &[Need::Node(Packages::Shipped)])
}

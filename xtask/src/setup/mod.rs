//! The set-up: finds out what is missing, says what it will do, and does it.
//!
//! Only Debian's packages and rustup's parts go outside the workspace and the cache of tools. Whatever needs root is
//! listed before the first step.

mod apt;
mod background;
mod browsers;
mod cargo_tools;
mod components;
mod conda;
mod drivers;
mod node;
mod python;
pub mod reality;
mod servers;
mod toolbox;

use anyhow::Result;

use cargo_tools::Tool;

pub use background::Background;
pub use components::cargo_brings;
pub use drivers::ensure as ensure_drivers;
pub use node::Packages;
pub use python::with_packages as python;
pub use servers::{peer_of_chat, peers_of_edge};
pub use start::wasm_std::TARGET as WASM_TARGET;
pub use toolbox::Toolbox;

use crate::parts::timed;
use crate::project::Project;

/// What a command or a stage needs beside Rust.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub enum Need {
    /// Rust's standard library for wasm32.
    WasmStd,
    /// Node, with these of the packages of `package.json`.
    Node(Packages),
    WasmBindgen,
    Trunk,
    WasmPack,
    CargoDeny,
    Actionlint,
    Rustfmt,
    Clippy,
    /// Chromium with its driver and its headless shell.
    Chromium,
    /// Firefox with its driver.
    Firefox,
    /// WebKitGTK with its driver and a display.
    WebKit,
    Nginx,
    /// The databases and proxies that the companion's tests start.
    Servers,
}

impl Need {
    /// To build the site for a host.
    pub const SITE: &[Need] = &[Need::WasmStd, Need::Node(Packages::All)];

    /// To build the site, and drive it.
    pub const SITE_IN_CHROMIUM: &[Need] =
        &[Need::WasmStd, Need::Node(Packages::All), Need::Chromium];

    /// To run Trunk or wasm-pack.
    pub const fn with_page_tool(tool: Need) -> [Need; 4] {
        [Need::WasmStd, Need::Node(Packages::All), Need::WasmBindgen, tool]
    }

    /// The steps that get it; none where it is here.
    fn missing(self, project: &Project) -> Result<Vec<Missing<'_>>> {
        let steps = match self {
            Need::WasmStd => [components::missing_wasm_std(), None],
            Need::Node(packages) => return node::missing(project, packages),
            Need::WasmBindgen => [Tool::wasm_bindgen(project)?.missing(project, false), None],
            Need::Trunk => [Tool::trunk().missing(project, false), None],
            Need::WasmPack => [Tool::wasm_pack().missing(project, false), None],
            Need::CargoDeny => [Tool::cargo_deny().missing(project, true), None],
            Need::Actionlint => [Tool::actionlint().missing(project, true), None],
            Need::Rustfmt => [components::missing("rustfmt", "fmt"), None],
            Need::Clippy => [components::missing("clippy", "clippy"), None],
            Need::Chromium => [browsers::missing_chromium(), browsers::missing_shell()],
            Need::Firefox => [browsers::missing_firefox(), cargo_tools::geckodriver(project)],
            Need::WebKit => [browsers::missing_webkit(), None],
            Need::Nginx => [servers::missing_nginx(), None],
            Need::Servers => {
                let steps = [servers::missing(), servers::mysql(project), servers::redis(project)];
                return Ok(steps.into_iter().flatten().collect());
            }
        };
        Ok(steps.into_iter().flatten().collect())
    }
}

/// One thing that is missing, and how to get it.
struct Missing<'a> {
    /// What is missing and where it comes from, for the person who waits. The name ends at the first
    /// comma.
    plan: String,
    /// The packages of Debian's that it may install as root.
    as_root: Vec<&'static str>,
    /// Gets it.
    install: Box<dyn Fn() -> Result<()> + Send + 'a>,
    /// Whether the work can go on without it; stages that need it are then skipped by name.
    optional: bool,
}

impl Missing<'_> {
    fn name(&self) -> &str {
        // A version has dots.
        self.plan.split(',').next().unwrap_or_default().trim_end_matches('.')
    }
}

/// Makes sure that the tools are there and returns them. Prints nothing where nothing is missing.
pub fn ensure(project: &Project, needs: &[Need]) -> Result<Toolbox> {
    let mut missing = Vec::new();
    for need in needs {
        missing.extend(need.missing(project)?);
    }
    install(&missing)?;
    Toolbox::gather(project)
}

fn install(missing: &[Missing<'_>]) -> Result<()> {
    print!("{}", announcement(missing, apt::is_root()));
    for (index, step) in missing.iter().enumerate() {
        println!("[{}/{}] {}", index + 1, missing.len(), step.plan);
        match timed(step.name(), &step.install) {
            Ok(()) => {}
            Err(error) if step.optional => println!("      not installed: {error:#}"),
            Err(error) => return Err(error),
        }
    }
    Ok(())
}

/// The list of steps, and of all that they install as root.
fn announcement<'a>(missing: impl IntoIterator<Item = &'a Missing<'a>>, is_root: bool) -> String {
    let (mut lines, mut as_root) = (Vec::new(), Vec::new());
    for (index, step) in missing.into_iter().enumerate() {
        lines.push(format!("  {}. {}\n", index + 1, step.plan));
        as_root.extend_from_slice(&step.as_root);
    }
    if lines.is_empty() {
        return String::new();
    }
    let as_root = match (as_root.join(" "), is_root) {
        (packages, _) if packages.is_empty() => packages,
        (packages, true) => format!("As root, apt-get may install: {packages}\n"),
        (packages, false) => format!(
            "Nothing is installed as root. To get Debian's packages, run:\n    \
             sudo apt-get install --no-install-recommends {packages}\n"
        ),
    };
    format!("Set-up: these are missing.\n{}{as_root}", lines.concat())
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn all_that_needs_root_is_listed_with_the_steps() {
        let step = |plan: &str, as_root: &[&'static str]| Missing {
            plan: plan.to_owned(),
            as_root: as_root.to_vec(),
            install: Box::new(|| Ok(())),
            optional: true,
        };
        let steps = [step("A.", &["chromium"]), step("B.", &[]), step("C.", &["redis-server"])];
        assert_eq!(
            announcement(&steps, true),
            "Set-up: these are missing.\n  1. A.\n  2. B.\n  3. C.\n\
             As root, apt-get may install: chromium redis-server\n"
        );
        let command = "sudo apt-get install --no-install-recommends chromium redis-server\n";
        assert!(announcement(&steps, false).ends_with(command));
        assert!(!announcement(&steps[1..2], true).contains("root"));
        assert_eq!(announcement(&[], true), "");
    }
}

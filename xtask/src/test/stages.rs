//! The list of stages, and which of them a command means.

use anyhow::{Result, bail};

use super::{Context, Outcome};
use super::{api, browser, changed, install, lints, native, pure_wasm, static_checks};
use crate::setup::{Need, Packages};

/// A named part of the tests.
pub struct Stage {
    pub name: &'static str,
    pub group: Group,
    pub about: &'static str,
    /// What the set-up gets for it. A stage gets nothing else.
    pub needs: &'static [Need],
    pub(super) run: fn(&Context<'_>) -> Result<Outcome>,
}

/// The command that runs a stage.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub enum Group {
    /// `cargo xtask test`, which needs Rust alone.
    First,
    /// `cargo xtask test all`, which continuous integration runs next.
    All,
    /// Neither.
    ByName,
}

const NODE: Need = Need::Node(Packages::All);

/// All stages. Those that need few tools come first, so that the set-up has time for the others.
pub const STAGES: &[Stage] = &[
    Stage {
        name: "tidy",
        group: Group::First,
        about: "the project's own rules hold",
        needs: &[],
        run: static_checks::tidy,
    },
    Stage {
        name: "compile",
        group: Group::First,
        about: "the models, the companion and their tests compile",
        needs: &[],
        run: native::compile,
    },
    Stage {
        name: "unit",
        group: Group::First,
        about: "kernel, libraries, every lab's rules, golden traces, released links, chat, edge and commands",
        needs: &[],
        run: native::unit,
    },
    Stage {
        name: "fmt",
        group: Group::All,
        about: "the code is formatted",
        needs: &[Need::Rustfmt],
        run: lints::format,
    },
    Stage {
        name: "javascript",
        group: Group::All,
        about: "the linter and the type checker find nothing in the JavaScript",
        needs: &[NODE],
        run: static_checks::javascript,
    },
    Stage {
        name: "notices",
        group: Group::All,
        about: "the third-party notices are current",
        needs: &[NODE],
        run: static_checks::notices,
    },
    Stage {
        name: "searches",
        group: Group::All,
        about: "the labs' long searches and measurements: trials, questions, mistakes, published numbers",
        needs: &[],
        run: native::searches,
    },
    Stage {
        name: "loom",
        group: Group::All,
        about: "data that threads share, tested in every possible order of their steps",
        needs: &[],
        run: native::interleavings,
    },
    Stage {
        name: "views",
        group: Group::All,
        about: "the labs' views and pictures, the page's logic, and the tools of the build",
        needs: &[NODE],
        run: native::views,
    },
    Stage {
        name: "examples",
        group: Group::All,
        about: "the examples in the documentation pass",
        needs: &[],
        run: native::examples,
    },
    Stage {
        name: "clippy",
        group: Group::All,
        about: "clippy over the whole workspace for this machine, warnings are errors",
        needs: &[Need::Clippy],
        run: lints::clippy_native,
    },
    Stage {
        name: "doc",
        group: Group::All,
        about: "the documentation builds without a warning",
        needs: &[],
        run: api::documentation,
    },
    Stage {
        name: "api",
        group: Group::All,
        about: "released public items keep their signatures, and new ones are listed",
        needs: &[],
        run: api::api,
    },
    Stage {
        name: "clippy-wasm32",
        group: Group::All,
        about: "clippy over the page for wasm32, warnings are errors",
        needs: &[Need::Clippy, Need::WasmStd],
        run: lints::clippy_wasm32,
    },
    Stage {
        name: "workflows",
        group: Group::All,
        about: "actionlint finds nothing in GitHub's workflows",
        needs: &[Need::Actionlint],
        run: static_checks::workflows,
    },
    Stage {
        name: "licences",
        group: Group::All,
        about: "third-party packages have allowed licences and known sources",
        needs: &[Need::CargoDeny],
        run: static_checks::licences,
    },
    Stage {
        name: "advisories",
        group: Group::All,
        about: "no package has a published security advisory",
        needs: &[Need::CargoDeny],
        run: static_checks::advisories,
    },
    Stage {
        name: "servers",
        group: Group::All,
        about: "the companion with real Redis, PostgreSQL, MariaDB, MySQL and nginx",
        needs: &[Need::Servers],
        run: native::servers,
    },
    Stage {
        name: "browser",
        group: Group::All,
        about: "`wasm-pack test --headless --chrome` passes, and so does `--firefox`",
        needs: &[
            Need::WasmStd,
            NODE,
            Need::WasmBindgen,
            Need::WasmPack,
            Need::Chromium,
            Need::Firefox,
        ],
        run: browser::page,
    },
    Stage {
        name: "pure-wasm",
        group: Group::All,
        about: "kernel and labs need no browser, and have the same golden traces in wasm32",
        needs: &[Need::WasmStd, NODE, Need::WasmBindgen],
        run: pure_wasm::pure_wasm,
    },
    Stage {
        name: "size",
        group: Group::All,
        about: "what a first visit loads stays within the budget",
        needs: Need::SITE,
        run: static_checks::size,
    },
    Stage {
        name: "e2e",
        group: Group::All,
        about: "end-to-end tests of the built site in Chromium and Firefox",
        needs: &[Need::WasmStd, NODE, Need::Chromium, Need::Firefox],
        run: browser::end_to_end,
    },
    // Before the release is compiled, Trunk's hook would wait for it. And Trunk replaces the released site.
    Stage {
        name: "trunk",
        group: Group::All,
        about: "`trunk serve` serves a page that works",
        needs: &[Need::WasmStd, NODE, Need::WasmBindgen, Need::Trunk, Need::Chromium],
        run: browser::trunk,
    },
    Stage {
        name: "changed",
        group: Group::ByName,
        about: "the tests of the labs and packages that have changed",
        needs: &[],
        run: changed::changed,
    },
    Stage {
        name: "install",
        group: Group::ByName,
        about: "`cargo install` gives a program that works; `cargo xtask package` tries that too",
        needs: Need::SITE_IN_CHROMIUM,
        run: install::install,
    },
];

/// The stages of `cargo xtask test quick`, which answer within two minutes on a warm machine.
pub const QUICK: [&str; 4] = ["tidy", "fmt", "javascript", "changed"];

/// The stages that may be skipped in CI: one needs the internet, and one may have nothing to test.
pub const MAY_BE_SKIPPED: [&str; 2] = ["advisories", "changed"];

/// The stages that need the released site.
pub const OF_THE_RELEASE: [&str; 2] = ["size", "e2e"];

/// The group that the words behind `cargo xtask test` mean, unless they name stages.
pub fn group(names: &[String]) -> Option<Group> {
    match names {
        [] => Some(Group::First),
        [name] if name == "all" => Some(Group::All),
        _ => None,
    }
}

/// The stages that these words mean, in the order of the list.
pub fn chosen(names: &[String]) -> Result<Vec<&'static Stage>> {
    if let Some(group) = group(names) {
        return Ok(STAGES.iter().filter(|stage| stage.group == group).collect());
    }
    let names = if names == ["quick"] { &QUICK.map(str::to_owned)[..] } else { names };
    for name in names {
        if !STAGES.iter().any(|stage| stage.name == name) {
            bail!("there is no stage `{name}`; `cargo xtask test --list` names them all");
        }
    }
    Ok(STAGES.iter().filter(|stage| names.iter().any(|name| name == stage.name)).collect())
}

/// What these stages need, each once, in the order in which the set-up gets it. The page's needs come first, because
/// the released page is compiled beside the first stages.
pub fn needs(stages: &[&Stage]) -> Vec<Need> {
    let mut needs = Vec::new();
    for need in stages.iter().flat_map(|stage| stage.needs) {
        if !needs.contains(need) {
            needs.push(*need);
        }
    }
    needs.sort_by_key(|need| (*need != NODE, *need != Need::WasmStd));
    needs
}

/// What any stage needs.
pub fn all_needs() -> Vec<Need> {
    needs(&STAGES.iter().collect::<Vec<_>>())
}

#[cfg(test)]
mod tests {
    use super::*;

    fn stages(words: &str) -> Vec<&'static Stage> {
        chosen(&words.split_whitespace().map(str::to_owned).collect::<Vec<_>>()).unwrap()
    }

    fn names(words: &str) -> Vec<&'static str> {
        stages(words).iter().map(|stage| stage.name).collect()
    }

    #[test]
    fn stages_run_in_the_order_of_the_list() {
        assert_eq!(names("e2e fmt unit"), ["unit", "fmt", "e2e"]);
        assert_eq!(names("quick"), QUICK);
    }

    #[test]
    fn an_unknown_stage_is_an_error_that_names_it() {
        let error = chosen(&["lint".to_owned()]).err().unwrap().to_string();
        assert!(error.contains("`lint`"));
    }

    #[test]
    fn the_first_command_needs_nothing_and_a_stage_only_its_own_tools() {
        assert_eq!(needs(&stages("")), []);
        assert_eq!(needs(&stages("fmt")), [Need::Rustfmt]);
        assert_eq!(
            needs(&stages("size licences advisories")),
            [NODE, Need::WasmStd, Need::CargoDeny]
        );
    }

    #[test]
    fn the_jobs_of_the_workflow_have_each_stage_of_the_two_commands_once() {
        let workflow = include_str!("../../../.github/workflows/ci.yml");
        let jobs = workflow.lines().filter_map(|line| line.trim().strip_prefix("stages: "));
        let mut named: Vec<&str> = jobs.flat_map(str::split_whitespace).collect();
        let mut both = [names(""), names("all")].concat();
        named.sort_unstable();
        both.sort_unstable();
        assert_eq!(named, both);
    }

    #[test]
    fn each_stage_of_the_two_commands_has_a_committed_share() {
        let shares = super::super::Shares::committed(&crate::project::Project::locate().unwrap());
        let shares = shares.unwrap();
        for name in [names(""), names("all")].concat() {
            assert!(shares.seconds([name]).is_some(), "xtask/shares.toml lacks {name}");
        }
    }
}

//! `cargo xtask bench --short`: a short run of every benchmark, which shows that it still works. Its figures mean
//! little.

use std::env::consts::EXE_SUFFIX;
use std::time::Instant;

use anyhow::{Result, ensure};

use super::Length;
use super::targets::{self, COMPARISONS, Targets};
use crate::project::Project;
use crate::setup::Toolbox;
use crate::{pictures, run, setup};

/// The arguments that make a benchmark short. One that is not listed runs whole.
const ARGUMENTS: [(&str, &[&str]); 5] = [
    ("chat", &[Length::FLAG]),
    ("edge", &[Length::FLAG]),
    ("mistakes", &["duplicate-vote"]),
    ("planted", &["1000..1002", "1000..1001"]),
    ("public", &["--fixes", "incidents/duo"]),
];

/// The case of `bench reality`.
const FAULT: &str = "shop-db-stop";

/// Runs them all, also after one has failed, and lists each with its time.
pub fn all(project: &Project, tools: &Toolbox) -> Result<()> {
    let (mut lines, mut failed) = (String::new(), Vec::new());
    let mut attempt = |name: &str, benchmark: &dyn Fn() -> Result<()>| {
        println!("== {name}");
        let begun = Instant::now();
        let outcome = benchmark().inspect_err(|why| println!("FAILED {name}: {why:#}"));
        let word = if outcome.is_ok() { "works" } else { "FAILED" };
        lines += &format!("{name:<20} {:>5} s  {word}\n", begun.elapsed().as_secs());
        failed.extend(outcome.is_err().then(|| name.to_owned()));
    };
    setup::peer_of_chat();
    setup::peers_of_edge();
    attempt("comparisons", &|| super::compare(project, tools, Length::Short));
    for target in Targets::of(project)?.0.iter().filter(|it| it.package != COMPARISONS) {
        let arguments = ARGUMENTS.iter().filter(|it| it.0 == target.name).flat_map(|it| it.1);
        attempt(&target.name, &|| {
            run::run(targets::named(project, &target.name)?.args(arguments.clone()))
        });
    }
    attempt("page", &|| pictures::time_first(project, tools, Length::Short));
    attempt("real servers", &|| super::reality(project, tools, &[FAULT.to_owned()], false));
    // Cargo has compiled this program for the benchmark of the chat.
    let program = project.target.join(format!("release/faultline{EXE_SUFFIX}"));
    attempt("traces", &|| {
        run::run(super::traced(project, tools, "predict")?.env("FAULTLINE_PROGRAM", &program))
    });
    print!("\nWhat ran, with the time to compile it:\n{lines}");
    ensure!(failed.is_empty(), "these benchmarks failed: {}", failed.join(", "));
    Ok(())
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn each_list_of_arguments_is_for_exactly_one_benchmark() {
        let targets = Targets::of(&Project::locate().unwrap()).unwrap();
        for (name, _) in ARGUMENTS {
            assert_eq!(targets.0.iter().filter(|it| it.name == name).count(), 1, "{name}");
        }
    }
}

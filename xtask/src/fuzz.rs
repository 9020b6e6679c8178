//! `cargo xtask fuzz`: libFuzzer on each target of bolero's, guided by coverage.
//!
//! As an ordinary test a target replays its corpus, which stands beside it in `__fuzz__`. cargo-bolero would compile
//! the labs again for each package. This command compiles them once, with the same flags, and needs no other tool
//! than a C++ compiler.

use std::collections::BTreeSet;
use std::fs;
use std::path::{Path, PathBuf};
use std::process::{Command, Stdio};

use anyhow::{Context, Result, bail, ensure};
use cargo_metadata::MetadataCommand;
use sha2::{Digest, Sha256};

use crate::parts::part;
use crate::project::{self, Project};
use crate::test::programs::{self, Program};
use crate::{run, site, tidy};

/// Counters of coverage, and bolero's switches. A stable compiler has no sanitizer, and the parsers are safe Rust.
/// Cargo also links programs that have no target, and so no libFuzzer for the counters to call.
const FLAGS: &str = "--cfg fuzzing --cfg fuzzing_libfuzzer -Cpasses=sancov-module \
    -Cllvm-args=-sanitizer-coverage-level=3 -Cllvm-args=-sanitizer-coverage-inline-8bit-counters \
    -Cllvm-args=-sanitizer-coverage-pc-table -Cllvm-args=-sanitizer-coverage-trace-compares \
    -Clink-arg=-Wl,--unresolved-symbols=ignore-all";

/// These simulate each input that they accept. Unoptimised, their targets try only a few inputs a second.
const OPTIMISED: [&str; 3] = ["design", "design_import", "design_sim"];

/// A corpus has about so many inputs beside the named ones: those that reach the most edges, and then others of all
/// lengths. It has more only where these reach less than nine tenths of all edges.
const KEPT: usize = 12;

/// A test that calls bolero.
struct Target {
    program: Program,
    test: String,
    /// The folder of its committed inputs.
    corpus: PathBuf,
}

/// Fuzzes the targets that have one of the names in theirs, or all. With `keep`, each corpus becomes the few
/// inputs that reach the most code.
pub fn fuzz(project: &Project, names: &[String], seconds: u32, keep: bool) -> Result<()> {
    let folder = project.target.join("fuzz");
    let mut targets = part("compile the fuzz targets", || targets(project, &folder))?;
    targets.retain(|it| names.is_empty() || names.iter().any(|name| it.test.contains(name)));
    ensure!(!targets.is_empty(), "no fuzz target has {} in its name", names.join(" or "));
    println!("== {} targets, {seconds} s each, {} at once.", targets.len(), run::cores());
    fs::create_dir_all(folder.join("found"))?;
    let failures = run::side_by_side(&targets, run::cores(), |target| {
        let end = target.fuzz(&folder, seconds, keep);
        println!(
            "{}: {}",
            target.test,
            end.as_ref().map_or_else(|why| format!("{why:#}"), Clone::clone)
        );
        end.is_err()
    });
    let failed = failures.iter().filter(|has_failed| **has_failed).count();
    println!("{} passed, {failed} failed", targets.len() - failed);
    ensure!(failed == 0, "the inputs that fail are in {}", folder.join("found").display());
    Ok(())
}

fn targets(project: &Project, folder: &Path) -> Result<Vec<Target>> {
    let mut cargo = project.cargo();
    // With a named target, the flags do not reach build scripts and macros.
    cargo.args(["test", "--tests", "--features", "labs/view", "--target", &project::host()?]);
    for package in MetadataCommand::new().current_dir(&project.root).no_deps().exec()?.packages {
        if package.dependencies.iter().any(|dependency| dependency.name == "bolero") {
            cargo.args(["--package", &package.name]);
        }
    }
    for package in OPTIMISED {
        cargo.arg(format!("--config=profile.dev.package.{package}.opt-level=2"));
    }
    cargo.env("RUSTFLAGS", FLAGS).env("CARGO_TARGET_DIR", folder).env("CARGO_INCREMENTAL", "0");
    let sources = tidy::sources(project)?;
    let declared = tidy::fuzz_targets(&sources);
    let mut targets = Vec::new();
    for program in programs::compile(project, &mut cargo)? {
        // A program without a target does not start.
        for test in program.tests().unwrap_or_default() {
            let name = test.rsplit("::").next().unwrap_or_default();
            if declared.iter().any(|target| target.test == name) {
                let corpus = corpus_of(&program, &test)?;
                targets.extend(corpus.map(|corpus| Target {
                    program: program.clone(),
                    test,
                    corpus,
                }));
            }
        }
    }
    let (found, declared) = (targets.len(), declared.len());
    ensure!(
        found == declared,
        "the code has {declared} fuzz targets, and its programs have {found}"
    );
    Ok(targets)
}

fn one_test(program: &Program, test: &str) -> Command {
    let mut command = Command::new(&program.path);
    command.args([test, "--exact", "--nocapture"]).stdin(Stdio::null());
    command
}

/// Asks bolero where a test has its corpus. A test that is no target does not answer.
fn corpus_of(program: &Program, test: &str) -> Result<Option<PathBuf>> {
    let mut ask = one_test(program, test);
    let said = run::read(ask.current_dir(&program.folder).env("CARGO_BOLERO_SELECT", "all"))?;
    let answer = said.lines().find_map(|line| serde_json::from_str::<serde_json::Value>(line).ok());
    Ok(answer.and_then(|answer| Some(Path::new(answer["work_dir"].as_str()?).join("corpus"))))
}

impl Target {
    /// Fuzzes it in a folder of its own, and says how far that came.
    fn fuzz(&self, folder: &Path, seconds: u32, keep: bool) -> Result<String> {
        let name = self.test.replace("::", "-");
        let work = folder.join("work").join(&name);
        fs::create_dir_all(work.join("inputs"))?;
        for file in site::files(&self.corpus)? {
            fs::copy(&file, work.join("inputs").join(file.file_name().unwrap_or_default()))?;
        }
        let limits = format!("-max_total_time={seconds} -timeout=20 -print_final_stats=1");
        let found = format!("-artifact_prefix=../../found/{name}-");
        let log = self.libfuzzer(&work, &format!("inputs {limits} {found}"))?;
        let runs =
            log.lines().find_map(|line| line.strip_prefix("stat::number_of_executed_units: "));
        let runs = runs.context("libFuzzer did not run")?;
        let kept = if keep { format!(", {} are kept", self.keep(&work)?) } else { String::new() };
        Ok(format!("none of {runs} inputs fails{kept}"))
    }

    /// Runs libFuzzer, and returns its log. bolero divides the arguments at spaces, so their paths are relative.
    fn libfuzzer(&self, work: &Path, arguments: &str) -> Result<String> {
        let mut command = one_test(&self.program, &self.test);
        let output = command.current_dir(work).env("BOLERO_LIBFUZZER_ARGS", arguments).output()?;
        if !output.status.success() {
            let log = work.join("log");
            fs::write(&log, output.stderr)?;
            bail!(
                "FAILED, as {} tells. Once mended, put the input into {}",
                log.display(),
                self.corpus.display()
            );
        }
        Ok(String::from_utf8_lossy(&output.stderr).into_owned())
    }

    /// Writes the corpus again, and returns the number of its inputs. One that a person has named stays.
    ///
    /// libFuzzer's own merge starts the program again, which a test cannot do. So this runs its inner step, which
    /// lists the edges of each input.
    fn keep(&self, work: &Path) -> Result<usize> {
        let mut inputs = site::files(&work.join("inputs"))?;
        inputs.sort_by_cached_key(|file| file.metadata().map_or(0, |it| it.len()));
        let names: String = inputs.iter().map(|file| format!("{}\n", file.display())).collect();
        fs::write(work.join("merge"), format!("{}\n0\n{names}", inputs.len()))?;
        self.libfuzzer(work, "inputs -merge_control_file=merge -merge_inner=2 -use_counters=0")?;
        let listed = fs::read_to_string(work.join("merge"))?;
        let edges = listed.lines().filter_map(|line| line.strip_prefix("FT "));
        let edges: Vec<BTreeSet<&str>> =
            edges.map(|line| line.split(' ').skip(1).collect()).collect();
        ensure!(edges.len() == inputs.len(), "libFuzzer has not listed the edges of each input");
        for file in site::files(&self.corpus)? {
            if file
                .file_name()
                .is_some_and(|name| name.as_encoded_bytes().iter().all(u8::is_ascii_hexdigit))
            {
                fs::remove_file(file)?;
            }
        }
        fs::create_dir_all(&self.corpus)?;
        let mut kept = BTreeSet::from_iter(cover(edges, KEPT));
        let spare = KEPT.saturating_sub(kept.len());
        kept.extend((0..spare).map(|nth| nth * inputs.len() / spare));
        for &input in &kept {
            let bytes = fs::read(&inputs[input])?;
            let name: String =
                Sha256::digest(&bytes)[..6].iter().map(|it| format!("{it:02x}")).collect();
            fs::write(self.corpus.join(name), bytes)?;
        }
        Ok(kept.len())
    }
}

/// The places of a few sets that together have most elements. Each is the first that adds the most. There are more than
/// `wanted` only until nine tenths are covered.
fn cover<T: Ord + Clone>(mut sets: Vec<BTreeSet<T>>, wanted: usize) -> Vec<usize> {
    let all = BTreeSet::from_iter(sets.iter().flatten()).len();
    let (mut chosen, mut count) = (Vec::new(), 0);
    while let Some(best) = (0..sets.len()).rev().max_by_key(|&at| sets[at].len())
        && !sets[best].is_empty()
        && (chosen.len() < wanted || count * 10 < all * 9)
    {
        let covered = sets[best].clone();
        sets.iter_mut().for_each(|set| set.retain(|element| !covered.contains(element)));
        chosen.push(best);
        count += covered.len();
    }
    chosen
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn the_kept_inputs_reach_every_edge_and_the_shorter_of_two_wins() {
        let edges: [&[u8]; 5] = [&[1], &[4], &[1, 2, 3], &[3, 4], &[]];
        assert_eq!(cover(edges.map(|it| it.iter().copied().collect()).to_vec(), 12), [2, 1]);
    }

    #[test]
    fn more_inputs_than_wanted_are_kept_only_up_to_nine_tenths_of_the_edges() {
        assert_eq!(cover((0..20).map(|edge| BTreeSet::from([edge])).collect(), 2).len(), 18);
    }
}

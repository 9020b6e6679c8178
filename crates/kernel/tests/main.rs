//! The kernel's tests as one program, so that the probe models are compiled once.

mod common;

mod assertions;
mod atomic_commitment;
mod chart;
mod estimate;
mod link;
mod metric;
mod paxos;
mod probes;
mod rng;
mod rules_faults;
mod rules_history;
mod rules_reports;
mod rules_time;
mod run;
mod run_long;
mod search_limits;
mod sweep;
mod sweep_statistics;
mod symmetry;
mod trace;
mod two_phase;

/// The programs of their own, as `Cargo.toml` lists them.
const PROGRAMS: [&str; 3] = ["golden", "link_bounds", "main"];

/// Cargo does not look for tests in this folder, so a file that is not listed would never run.
#[test]
fn every_file_of_this_folder_is_run() {
    for file in std::fs::read_dir(concat!(env!("CARGO_MANIFEST_DIR"), "/tests")).unwrap() {
        let file = file.unwrap().file_name().into_string().unwrap();
        if let Some(name) = file.strip_suffix(".rs").filter(|name| !PROGRAMS.contains(name)) {
            let line = format!("mod {name};");
            assert!(include_str!("main.rs").lines().any(|it| it == line), "add `{line}`");
        }
    }
}

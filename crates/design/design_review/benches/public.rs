//! The review of other people's systems: public incidents and repositories. `designs/README.md` has their grades.
//!
//! `cargo bench -p design_review --bench public -- incidents/duo` takes the designs whose path begins so.
//! With `--fixes` it also searches for fixes.

use design_review::{Scope, review};
use std::path::{Path, PathBuf};
use std::time::Instant;

fn files(folder: &Path) -> Vec<PathBuf> {
    let entries = std::fs::read_dir(folder).expect("the designs are in the repository");
    let mut files = Vec::from_iter(entries.flatten().map(|entry| entry.path()));
    files.sort();
    files
}

fn main() {
    let (flags, wanted): (Vec<_>, Vec<_>) =
        std::env::args().skip(1).partition(|word| word.starts_with("--"));
    let has_fixes = flags.iter().any(|flag| flag == "--fixes");
    let scope = if has_fixes { Scope::FindingsAndFixes } else { Scope::Findings };
    let root = Path::new(env!("CARGO_MANIFEST_DIR")).join("benches/designs");
    let mut entries = 0;
    for file in files(&root).iter().filter(|path| path.is_dir()).flat_map(|folder| files(folder)) {
        let name = file.strip_prefix(&root).unwrap_or(&file).to_string_lossy();
        if !wanted.is_empty() && !wanted.iter().any(|start| name.starts_with(start)) {
            continue;
        }
        let (text, begin) = (std::fs::read_to_string(&file).expect("it is text"), Instant::now());
        let report = review(&text, scope).unwrap_or_else(|why| panic!("{name}: {why}"));
        println!("{name}: {}, in {:.1} s", report.headline(), begin.elapsed().as_secs_f64());
        for entry in &report.findings {
            let fix = entry.fix.found().map_or(String::new(), |fix| format!(" → {}", fix.name));
            println!("    {}: {}{fix}", entry.label, entry.title);
            entry.members.iter().for_each(|member| println!("        {}", member.title));
        }
        entries += report.findings.len();
    }
    println!("{entries} entries");
}

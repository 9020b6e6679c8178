//! What makes a run of the tests long, counted and held against `xtask/budget.toml`.

use std::collections::{BTreeMap, BTreeSet};
use std::fs;
use std::path::{Path, PathBuf};
use std::time::SystemTime;

use anyhow::{Context, Result};
use ignore::WalkBuilder;

use super::count::Counts;
use crate::project::Project;
use crate::setup::WASM_TARGET;

/// Below the workspace root.
const FILE: &str = "xtask/budget.toml";

/// Numbers by their keys in that file.
pub type Usage = BTreeMap<String, u64>;

/// A case for each count. It fails above its limit.
pub fn judge(project: &Project, usage: &Usage) -> Result<Counts> {
    let read = || anyhow::Ok(toml::from_str(&fs::read_to_string(project.root.join(FILE))?)?);
    Ok(compare(usage, &read().with_context(|| format!("could not read {FILE}"))?))
}

fn compare(usage: &Usage, limits: &Usage) -> Counts {
    let mut counts = Counts::default();
    for (key, &used) in usage {
        let limit = limits.get(key).copied().unwrap_or(0);
        let line = format!("{key}: {used}, and {FILE} allows {limit}");
        counts += if used <= limit {
            Counts { notes: vec![line], ..Counts::PASSED }
        } else {
            Counts::failed(&line)
        };
    }
    counts
}

/// The counts of a text with a key on each line.
pub fn tally(text: &str) -> Usage {
    let mut usage = Usage::new();
    text.lines().for_each(|key| *usage.entry(key.to_owned()).or_default() += 1);
    usage
}

/// The compiler's passes over the chapters, whichever tool has started them. Each writes a file of its dependencies.
pub struct Builds {
    target: PathBuf,
    seen: BTreeSet<(PathBuf, SystemTime)>,
    /// By key of the budget, and by chapter.
    passes: BTreeMap<&'static str, Usage>,
}

impl Builds {
    /// Counts from now on.
    pub fn watch(target: &Path) -> Self {
        let mut builds =
            Self { target: target.to_owned(), seen: BTreeSet::new(), passes: BTreeMap::new() };
        builds.note("");
        Self { passes: BTreeMap::new(), ..builds }
    }

    /// Counts what was compiled during a stage. The released page is compiled beside any.
    pub fn note(&mut self, stage: &str) {
        for entry in WalkBuilder::new(&self.target).standard_filters(false).build().flatten() {
            let (path, name) = (entry.path(), entry.file_name().to_string_lossy());
            if let Some((chapter, _hash)) =
                name.strip_suffix(".d").and_then(|stem| stem.split_once('-'))
                && chapter.starts_with("labs_")
                && let Ok(written) = path.metadata().and_then(|file| file.modified())
                && self.seen.insert((path.to_owned(), written))
            {
                let is_model =
                    stage == "compile" && !path.starts_with(self.target.join(WASM_TARGET));
                let key = if is_model { "model-builds" } else { "other-builds" };
                *self.passes.entry(key).or_default().entry(chapter.to_owned()).or_default() += 1;
            }
        }
    }

    /// The passes of the median chapter. Some commands take one chapter alone.
    pub fn usage(&self) -> Usage {
        let median = |chapters: &Usage| {
            let mut passes: Vec<u64> = chapters.values().copied().collect();
            passes.sort_unstable();
            passes[passes.len() / 2]
        };
        self.passes.iter().map(|(key, chapters)| ((*key).to_owned(), median(chapters))).collect()
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_count_fails_above_its_limit_or_without_one() {
        let counts = compare(&tally("at\nabove\nabove\nunlisted\n"), &tally("at\nabove\n"));
        assert_eq!((counts.passed, counts.failed), (1, 2));
        assert_eq!(counts.failures[0], "above: 2, and xtask/budget.toml allows 1");
    }

    #[test]
    fn a_new_or_repeated_pass_counts_and_an_earlier_one_does_not() {
        let target = tempfile::tempdir().unwrap();
        let compile = |name| fs::File::create(target.path().join(name)).unwrap();
        compile("labs_a-0.d");
        let mut builds = Builds::watch(target.path());
        compile("labs_a-1.d");
        builds.note("compile");
        compile("labs_a-1.d").set_modified(SystemTime::UNIX_EPOCH).unwrap();
        compile("labs_a-2.d");
        compile("kernel-2.d");
        builds.note("views");
        assert_eq!(builds.usage(), tally("model-builds\nother-builds\nother-builds\n"));
    }
}

//! As a test, a fuzz target replays its corpus and nothing else. Without one it could not fail.

use super::{Breach, Source, numbered};

/// The folder beside a target's file with the corpus of each target. What is in it is no text of ours.
pub const FOLDER: &str = "__fuzz__";

/// A test that calls bolero.
#[derive(Debug, PartialEq, Eq)]
pub struct FuzzTarget<'a> {
    pub path: &'a str,
    pub line: usize,
    /// The name of its function.
    pub test: &'a str,
}

/// All targets below `crates`.
pub fn fuzz_targets(sources: &[Source]) -> Vec<FuzzTarget<'_>> {
    let mut targets = Vec::new();
    for Source { path, text } in sources {
        if !(path.starts_with("crates/") && path.ends_with(".rs") && text.contains("bolero")) {
            continue;
        }
        let (mut test, mut is_next) = ("", false);
        for (line, code) in numbered(text).map(|(line, code)| (line, code.trim_start())) {
            if code == "#[test]" {
                is_next = true;
            } else if let Some(rest) = code.strip_prefix("fn ").filter(|_| is_next) {
                (test, is_next) = (rest.split('(').next().unwrap_or_default(), false);
            } else if code.trim_start_matches("bolero::").starts_with("check!(") {
                targets.push(FuzzTarget { path, line, test });
            }
        }
    }
    targets
}

/// Looks for targets without inputs. `files` lists the files below a folder of the workspace.
pub fn check(sources: &[Source], files: impl Fn(&str) -> Vec<String>) -> Vec<Breach> {
    let breach = |FuzzTarget { path, line, test }| {
        let (folder, _) = path.rsplit_once('/')?;
        let own = format!("{test}/corpus/");
        let has_input = files(&format!("{folder}/{FOLDER}")).iter().any(|file| file.contains(&own));
        let what = format!("this target has no corpus; `cargo xtask fuzz {test} --keep` makes one");
        (!has_input).then(|| Breach { path: path.to_owned(), line, what })
    };
    fuzz_targets(sources).into_iter().filter_map(breach).collect()
}

#[cfg(test)]
mod tests {
    use super::super::source;
    use super::*;

    #[test]
    fn a_target_needs_inputs_of_its_own() {
        let code = "#[test]\nfn heads() {\n    fn helper() {}\n    bolero::check!();\n}\n\
                    #[test]\nfn bodies() {\n    check!();\n}\n";
        let files = |folder: &str| vec![format!("{folder}/a__tests__heads/corpus/00ff")];
        let breaches = check(&[source("crates/a/src/a.rs", code)], files);
        let [Breach { line: 8, what, .. }] = &breaches[..] else { panic!("{breaches:?}") };
        assert!(what.contains("fuzz bodies --keep"), "{what}");
    }
}

//! What a release offered goes on to work: its flags and JSON keys are still there, and its tasks get the same
//! verdicts. `src/command/replay/released.rs` replays all its links.

use std::collections::BTreeMap;

use serde_json::Value;

use super::faultline;

/// Every command with its flags.
const FLAGS: [&str; 8] = [
    include_str!("../released/e6e8a32/flags.txt"),
    include_str!("../released/d4c6b59/flags.txt"),
    include_str!("../released/d0872f40/flags.txt"),
    include_str!("../released/cbc77f03/flags.txt"),
    include_str!("../released/2d6ad6df/flags.txt"),
    include_str!("../released/4ecd1adb/flags.txt"),
    include_str!("../released/a8caf2b8/flags.txt"),
    include_str!("../released/bca53e20/flags.txt"),
];
/// Links with a task, each with the exit code of `faultline judge`.
const TASKS: [&str; 5] = [
    include_str!("../released/d4c6b59/tasks.tsv"),
    include_str!("../released/d0872f40/tasks.tsv"),
    include_str!("../released/cbc77f03/tasks.tsv"),
    include_str!("../released/2d6ad6df/tasks.tsv"),
    include_str!("../released/c9d8a648/tasks.tsv"),
];
/// Commands on the files of that release, each with the keys that it prints.
const KEYS: &str = include_str!("../released/cbc77f03/keys.tsv");

/// The rows of a sample, without its header.
pub fn rows(sample: &str) -> impl Iterator<Item = Vec<&str>> {
    sample.lines().skip(1).map(|line| line.split('\t').collect())
}

fn runs_scripts(row: &[&str]) -> bool {
    row.iter().any(|cell| cell.contains("own-protocol"))
}

#[test]
fn the_program_prints_the_digest_of_a_released_link() {
    let first = rows(include_str!("../released/e6e8a32/links.tsv")).next().unwrap();
    let done = faultline(&["replay", first[2], "--json"], b"");
    assert_eq!((done.code, done.json()["digest"].as_str()), (Some(0), Some(first[3])));
}

#[test]
fn released_flags_are_still_there() {
    let mut commands = BTreeMap::<&str, Vec<&str>>::new();
    for line in FLAGS.into_iter().flat_map(str::lines) {
        let (command, flag) = line.rsplit_once(' ').unwrap_or(("", line));
        commands.entry(command).or_default().push(flag);
    }
    commands.retain(|command, _| cfg!(unix) || *command != "one-seat");
    for (command, flags) in commands {
        let words: Vec<&str> = command.split_whitespace().chain(["--help"]).collect();
        let help = faultline(&words, b"").out;
        for flag in flags {
            assert!(help.contains(flag), "{command} {flag}");
        }
    }
}

fn judge_tasks(with_scripts: bool) {
    for row in TASKS.into_iter().flat_map(rows).filter(|row| runs_scripts(row) == with_scripts) {
        let [code, link] = row[..] else { panic!("{row:?}") };
        let done = faultline(&["judge", link], b"");
        assert_eq!(done.code, code.parse().ok(), "{link}: {}{}", done.out, done.err);
    }
}

fn find_keys(with_scripts: bool) {
    for row in rows(KEYS).filter(|row| runs_scripts(row) == with_scripts) {
        let [command, keys] = row[..] else { panic!("{row:?}") };
        let (words, file) = command.rsplit_once(' ').unwrap();
        let file = format!("{}/tests/released/cbc77f03/{file}", env!("CARGO_MANIFEST_DIR"));
        let words: Vec<&str> = words.split(' ').chain([&*file, "--json"]).collect();
        let report = faultline(&words, b"").json();
        for key in keys.split(' ') {
            assert!(report.pointer(key).is_some(), "{command} lacks {key}");
        }
    }
}

#[test]
fn released_tasks_get_the_same_verdicts() {
    judge_tasks(false);
}

#[test]
fn released_keys_are_still_printed() {
    find_keys(false);
}

/// The exit code and the JSON of a command for designs. Its files are samples of one release.
fn on_samples(release: &str, line: &str) -> (Option<i32>, Value) {
    any_on_samples(release, &format!("design {line}"))
}

fn any_on_samples(release: &str, line: &str) -> (Option<i32>, Value) {
    let folder = format!("{}/tests/released/{release}/", env!("CARGO_MANIFEST_DIR"));
    let place = |word: &str| [if word.ends_with(".toml") { &folder } else { "" }, word].concat();
    let words = Vec::from_iter(line.split(' ').map(place));
    let words = Vec::from_iter(words.iter().map(String::as_str).chain(["--json"]));
    let done = faultline(&words, b"");
    (done.code, done.json())
}

/// All values at a path such as `findings[].fix.name`.
fn values_at<'a>(report: &'a Value, path: &str) -> Vec<&'a Value> {
    path.replace("[]", ".[]").split('.').fold(vec![report], |values, key| {
        let inside = |value: &'a Value| match value.as_array().filter(|_| key == "[]") {
            Some(list) => Vec::from_iter(list),
            None => Vec::from_iter(value.get(key)),
        };
        values.into_iter().flat_map(inside).collect()
    })
}

/// Asserts that a path is there, with only these types, as in `object or null`. A released `null` may get a value.
fn assert_types(report: &Value, path: &str, types: &str) {
    let type_of = |value: &Value| match value {
        Value::Object(_) => "object",
        Value::Array(_) => "list",
        Value::String(_) => "string",
        Value::Number(_) => "number",
        Value::Bool(_) => "boolean",
        Value::Null => "null",
    };
    let found = Vec::from_iter(values_at(report, path).into_iter().map(type_of));
    let fits = |found: &&str| types == "null" || types.split(" or ").any(|it| it == *found);
    assert!(!found.is_empty() && found.iter().all(fits), "{path} is {found:?}, not {types}");
}

#[test]
fn the_keys_of_a_review_keep_their_types() {
    let (code, mut report) = on_samples("4ecd1adb", "review review.toml");
    assert_eq!(code, Some(1));
    // The sample has the types of the first finding.
    report["findings"].as_array_mut().unwrap().truncate(1);
    for row in rows(include_str!("../released/4ecd1adb/review-keys.tsv")) {
        assert_types(&report, row[0], row[1]);
    }
}

#[test]
fn a_review_with_a_baseline_keeps_its_keys_and_the_ids_of_its_findings() {
    let (code, report) = on_samples("a8caf2b8", "review review.toml --baseline baseline.toml");
    assert_eq!(code, Some(1));
    for row in rows(include_str!("../released/a8caf2b8/review-keys.tsv")) {
        assert_types(&report, row[0], row[1]);
    }
    for row in rows(include_str!("../released/a8caf2b8/finding-ids.tsv")) {
        let list = match row[3] {
            "new" => "findings[]".to_owned(),
            "accepted" => "accepted[]".to_owned(),
            status => format!("baseline.{status}[]"),
        };
        let finding = values_at(&report, &list).into_iter().find(|it| it["id"] == row[0]);
        let finding = finding.unwrap_or_else(|| panic!("{list} lacks {}", row[0]));
        assert_eq!([&finding["kind"], &finding["part"]], [row[1], row[2]]);
    }
}

#[test]
fn the_keys_of_a_sizing_keep_their_types() {
    for (file, expected) in [("size.toml", 0), ("size-limit.toml", 1)] {
        let (code, report) = on_samples("a8caf2b8", &format!("size {file}"));
        assert_eq!(code, Some(expected), "{file}");
        for row in rows(include_str!("../released/a8caf2b8/size-keys.tsv")) {
            if row[2] == file {
                assert_types(&report, row[0], row[1]);
            }
        }
    }
}

#[test]
fn the_keys_of_assumptions_warnings_and_notes_keep_their_types() {
    let mut reports = BTreeMap::new();
    for row in rows(include_str!("../released/bca53e20/json-keys.tsv")) {
        let report = reports.entry(row[2]).or_insert_with(|| any_on_samples("bca53e20", row[2]).1);
        assert_types(report, row[0], row[1]);
    }
}

#[test]
fn an_import_takes_the_released_kinds() {
    let traces = concat!(env!("CARGO_MANIFEST_DIR"), "/tests/designs/traces.json");
    let import =
        |kind| faultline(&["design", "import", traces, "--kind", &format!("consumer={kind}")], b"");
    for kind in ["service", "database", "cache", "queue", "object-storage", "third-party"] {
        let done = import(kind);
        assert!(!done.err.contains("There is no kind"), "{kind}: {}", done.err);
    }
    let done = import("teapot");
    assert!(done.err.contains("There is no kind “teapot”"), "{}", done.err);
}

/// These need the engine.
mod scripts {
    #[test]
    fn released_tasks_get_the_same_verdicts() {
        super::judge_tasks(true);
    }

    #[test]
    fn released_keys_are_still_printed() {
        super::find_keys(true);
    }
}

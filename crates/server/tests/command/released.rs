//! What a release offered goes on to work: its flags and JSON keys are still there, and its tasks get the same
//! verdicts. `src/command/replay/released.rs` replays all its links.

use std::collections::BTreeMap;

use serde_json::Value;

use super::faultline;

/// Every command with its flags.
const FLAGS: [&str; 6] = [
    include_str!("../released/e6e8a32/flags.txt"),
    include_str!("../released/d4c6b59/flags.txt"),
    include_str!("../released/d0872f40/flags.txt"),
    include_str!("../released/cbc77f03/flags.txt"),
    include_str!("../released/2d6ad6df/flags.txt"),
    include_str!("../released/4ecd1adb/flags.txt"),
];
/// Links with a task, each with the exit code of `faultline judge`.
const TASKS: [&str; 4] = [
    include_str!("../released/d4c6b59/tasks.tsv"),
    include_str!("../released/d0872f40/tasks.tsv"),
    include_str!("../released/cbc77f03/tasks.tsv"),
    include_str!("../released/2d6ad6df/tasks.tsv"),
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

#[test]
fn the_keys_of_a_review_keep_their_types() {
    let design = include_bytes!("../released/4ecd1adb/review.toml");
    let done = faultline(&["design", "review", "-", "--json"], design);
    assert_eq!(done.code, Some(1));
    let report = done.json();
    for row in rows(include_str!("../released/4ecd1adb/review-keys.tsv")) {
        let pointer = format!("/{}", row[0].replace("[]", "/0").replace('.', "/"));
        let found = match report.pointer(&pointer) {
            Some(Value::Object(_)) => "object",
            Some(Value::Array(_)) => "list",
            Some(Value::String(_)) => "string",
            Some(Value::Number(_)) => "number",
            Some(Value::Bool(_)) => "boolean",
            Some(Value::Null) | None => "nothing",
        };
        assert_eq!(found, row[1], "{}", row[0]);
    }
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

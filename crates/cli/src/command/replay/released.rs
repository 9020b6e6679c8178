//! Released links, design files and scripts show the same runs. They are a thousand replays, so they share a process.

use std::fs;
use std::path::PathBuf;

use kernel::Tone;

use super::{Replay, Replayed};

const RELEASES: [&str; 9] = [
    "e6e8a32", "d4c6b59", "d0872f40", "cbc77f03", "2d6ad6df", "4ecd1adb", "a8caf2b8", "bca53e20",
    "2a204147",
];

/// The released digests of wrong results, each with the right one. `CHANGELOG.md` has the corrections.
const CORRECTED: [(&str, &str); 13] = [
    // `own:slack-2022-b`: request coalescing works while the cache is dead.
    ("115d59f085eb9d12", "cdde4c870906d1e1"),
    // `own:deploy`: with three instances, each serves until its successor is ready. Its products have real defaults
    // too.
    ("ef555eaa59182fde", "60f0d8bd605c6253"),
    // `own:stacks-others`: Rails has three threads, and does not hold its connection.
    ("102ff5bf6a24afca", "91ad8141a5afed58"),
    // The products and stacks of these have their real defaults.
    ("a4a20c48a3caaeff", "122c6eb64e23aec7"), // own:outbox
    ("7d28ca7f2067f003", "6d5dba8040f68bf4"), // own:rails
    ("a0d7e06415e8fbe3", "1b2acbd9f119034c"), // own:saga
    ("5d68372a7e792315", "530db02572207a3b"), // own:zones
    ("bb18e79c6fa5b5bc", "1ff0f9c448c83a8b"), // own:wallet-notes
    (SAME_MOMENT, "9874468762769971"),
    ("f577b171fcff1493", "93d3cc4206987d94"), // own:stacks-workers
    ("a931c042ee4626b2", "eb9459e08808e229"), // own:synonyms
    ("07837a8f2e2bd6a5", "6fbfd9b2d451159c"), // own:caches
    ("7be16b4ed3a9512f", "a1d6666ad4e3b32e"), // own:managed
];

/// `review:counterexample`. Its failover is scheduled for a later time, but its steps and the linked moment are the
/// same.
const SAME_MOMENT: &str = "815644979d86ddfd";

fn sample(path: &str) -> String {
    let path = PathBuf::from(env!("CARGO_MANIFEST_DIR")).join("tests/released").join(path);
    fs::read_to_string(&path).unwrap_or_else(|why| panic!("{}: {why}", path.display()))
}

/// The rows of a sample, without its header.
fn rows(path: &str) -> Vec<Vec<String>> {
    let row = |line: &str| line.split('\t').map(str::to_owned).collect();
    sample(path).lines().skip(1).map(row).collect()
}

fn replay(what: &str, link: &str) -> Replayed {
    let command = Replay { link: link.to_owned(), lab: None, data: None, facts: 20, json: true };
    command.replay().unwrap_or_else(|why| panic!("{what}: {why}: {link}"))
}

fn assert_digest(what: &str, link: &str, digest: &str) {
    let replayed = replay(what, link);
    let json = replayed.json();
    let corrected = CORRECTED.iter().find(|(wrong, _)| *wrong == digest).map(|(_, right)| *right);
    assert_eq!(json["digest"], corrected.unwrap_or(digest), "{what}: {link}");
    // The fingerprint of a corrected run tells the reader of its link that it has changed.
    let differs = corrected.is_some() && link.contains("&fp=") && digest != SAME_MOMENT;
    assert_eq!(replayed.differs(), differs, "{what}: {link}: {}", json["notices"]);
}

/// Replays the links of the wanted labs, and returns their number.
fn replay_links(is_wanted: fn(&str) -> bool) -> usize {
    let mut links = RELEASES.map(|release| rows(&format!("{release}/links.tsv"))).concat();
    links.retain(|row| is_wanted(&row[0]));
    for row in &links {
        let [_, preset, link, digest] = &row[..] else { panic!("{row:?}") };
        assert_digest(preset, link, digest);
        // As it looks once the model's version has been raised. Only a fingerprint can show that the run is the same.
        if let Some((head, tail)) = link.split_once("&v=").filter(|_| link.contains("&fp=")) {
            let older = format!("{head}&v=0{}", tail.trim_start_matches(char::is_numeric));
            assert_digest(preset, &older, digest);
        }
    }
    links.len()
}

/// Replays the files of format 1 in a folder, and returns their number.
fn replay_files(folder: &str) -> usize {
    let mut runs = rows("cbc77f03/runs.tsv");
    runs.retain(|row| row[0].starts_with(folder));
    for row in &runs {
        let [file, link, digest] = &row[..] else { panic!("{row:?}") };
        let packed = lab_kit::document::pack(&sample(&format!("cbc77f03/{file}")));
        assert_digest(file, &link.replace("TEXT", &packed), digest);
    }
    runs.len()
}

#[test]
fn links_show_the_same_runs() {
    assert_eq!(replay_links(|lab| !["own-protocol", labs::on_call::SLUG].contains(&lab)), 768);
}

/// What released sentences said of other versions of their system. That would give away the answer of *Fix it*.
const WITHHELD: [&str; 3] = [
    " Writer 1 still had leased numbers, and four schemes never need that server.",
    "In BM25, ",
    " To fix that, choose “Read your writes”.",
];

/// The numbers of a sentence, and the values that it quotes.
fn values(sentence: &str) -> Vec<&str> {
    let numbers = sentence.split(|sign: char| !sign.is_ascii_digit() && !".,".contains(sign));
    let quoted = sentence.split(['“', '”']).skip(1).step_by(2);
    let numbers = numbers.map(|number| number.trim_matches(['.', ',']));
    numbers.chain(quoted).filter(|value| !value.is_empty()).collect()
}

#[test]
fn the_steps_of_play_have_the_same_outcomes() {
    let (links, sentences) = (rows("2a204147/links.tsv"), rows("2a204147/sentences.tsv"));
    assert_eq!([links.len(), sentences.len()], [133; 2]);
    let mut changed = Vec::new();
    for (link, row) in links.iter().zip(&sentences) {
        let [lab, preset, sentence, tone] = &row[..] else { panic!("{row:?}") };
        assert_eq!(link[..2], row[..2]);
        let Replayed { entry, run, .. } = replay(preset, &link[2]);
        let outcome = (entry.steps().unwrap().outcome)(run.machine()).unwrap();
        let what = format!("{lab}, {preset}: “{}” was “{sentence}”", outcome.text);
        assert!(outcome.is_final, "{what}");
        let shown = match outcome.tone {
            Tone::Plain => "plain",
            Tone::Ok => "ok",
            Tone::Wait | Tone::Lock => "wait",
            Tone::Lost => "lost",
        };
        // A false positive is the harm that *Fix it* asks about.
        let tone = if sentence.starts_with("False positive") { "lost" } else { tone };
        let sentence = WITHHELD.iter().fold(sentence.clone(), |rest, it| rest.replace(it, ""));
        let present = values(&outcome.text);
        if shown != tone || !values(&sentence).iter().all(|value| present.contains(value)) {
            changed.push(format!("{what}; {shown} was {tone}"));
        }
    }
    assert!(changed.is_empty(), "{}", changed.join("\n"));
}

#[test]
fn designs_of_format_1_run_as_they_did() {
    assert_eq!(replay_files("designs/"), 57);
}

#[test]
fn incidents_end_as_they_did_by_key_and_with_their_file_in_the_link() {
    let played_outages = rows("2d6ad6df/shifts.tsv");
    assert_eq!(played_outages.len(), 9);
    for row in &played_outages {
        let address = labs::marking::incident::address_in(&row[0]).unwrap();
        let (case, query) = address.split_once('?').unwrap();
        let packed = lab_kit::document::pack(&sample(&format!("2d6ad6df/cases{case}.toml")));
        for address in [&address, &format!("?{query}&design={packed}")] {
            let incident = labs::on_call::replay(address).unwrap();
            assert_eq!(
                [incident.recovery(), incident.ending.failed.to_string()],
                row[1..],
                "{case}"
            );
            assert_eq!(incident.notice, None, "{case}");
        }
    }
}

#[test]
fn incidents_with_the_common_actions_show_the_same_runs() {
    let mut incidents = ["4ecd1adb/links.tsv", "a8caf2b8/links.tsv"].map(rows).concat();
    incidents.retain(|row| row[0] == labs::on_call::SLUG);
    assert_eq!(incidents.len(), 3);
    for row in &incidents {
        let address = labs::marking::incident::address_in(&row[2]).unwrap();
        let digest = labs::on_call::replay(&address).unwrap().digest;
        assert_eq!(format!("{digest:016x}"), row[3], "{address}");
    }
}

/// These need the engine.
mod scripts {
    use super::*;

    #[test]
    fn links_show_the_same_runs() {
        assert_eq!(replay_links(|lab| lab == "own-protocol"), 15);
    }

    #[test]
    fn scripts_of_format_1_run_as_they_did() {
        assert_eq!(replay_files("scripts/"), 51);
    }
}

//! The judge is tested by mechanical mutants of all solutions. Each fails, or `designs/right-mutants.txt` says why it
//! is still right. A seeded sample is judged, and with `MUTANTS=all` each one.

use super::tests::{files, passes};
use design::{Design, Step};
use kernel::Fingerprint;

/// The sample has one of so many.
const SAMPLE: u64 = 8;

/// The valid mutants of a design, each with the words for its change.
fn mutants_of(design: &Design) -> Vec<(String, Design)> {
    let mut all = Vec::new();
    for (at, endpoint) in design.endpoints.iter().enumerate() {
        let mut mutate = |words: String, change: &dyn Fn(&mut Vec<Vec<Step>>)| {
            let mut mutant = design.clone();
            change(&mut mutant.endpoints[at].stages);
            mutant.endpoints[at].stages.retain(|stage| !stage.is_empty());
            if mutant != *design && mutant.validate().is_ok() {
                all.push((format!("{}: {words}", endpoint.address), mutant));
            }
        };
        for (stage, steps) in endpoint.stages.iter().enumerate() {
            for (nth, Step { verb, .. }) in steps.iter().enumerate() {
                mutate(format!("without {verb}"), &|it| drop(it[stage].remove(nth)));
                mutate(format!("no once in {verb}"), &|it| it[stage][nth].options.is_once = false);
                mutate(format!("no if-free in {verb}"), &|it| {
                    it[stage][nth].options.is_if_free = false
                });
                mutate(format!("no outbox in {verb}"), &|it| {
                    it[stage][nth].options.has_outbox = false
                });
                mutate(format!("no compensate in {verb}"), &|it| {
                    it[stage][nth].options.is_compensated = false
                });
                mutate(format!("optional {verb}"), &|it| it[stage][nth].options.is_optional = true);
            }
            let Some(next) = endpoint.stages.get(stage + 1) else { continue };
            let (first, second) = (&steps[0].verb, &next[0].verb);
            mutate(format!("{first} after {second}"), &|it| it.swap(stage, stage + 1));
            mutate(format!("{first} beside {second}"), &|it| {
                let next = it.remove(stage + 1);
                it[stage].extend(next);
            });
        }
    }
    all
}

fn mutants() -> Vec<(String, Design)> {
    let of_file = |(file, text): (String, String)| {
        let mutants = mutants_of(&Design::read(&text).unwrap()).into_iter();
        mutants.map(move |(words, mutant)| (format!("{file} {words}"), mutant))
    };
    files("solutions").into_iter().flat_map(of_file).collect()
}

/// The patterns of the mutants that are still right.
fn patterns() -> impl Iterator<Item = &'static str> {
    let lines = include_str!("../../../designs/right-mutants.txt").lines();
    lines.filter(|line| !line.is_empty() && !line.starts_with('#'))
}

/// A star stands for any text, and any text may follow a pattern.
fn fits(pattern: &str, name: &str) -> bool {
    pattern.split('*').try_fold(name, |rest, piece| Some(rest.split_once(piece)?.1)).is_some()
}

#[test]
fn each_pattern_has_a_mutant() {
    let mutants = mutants();
    for pattern in patterns() {
        assert!(mutants.iter().any(|(name, _)| fits(pattern, name)), "{pattern}");
    }
}

#[test]
fn each_mutant_fails_or_is_listed() {
    let is_all = std::env::var("MUTANTS").is_ok_and(|it| it == "all");
    let (mut counts, mut wrong) = ([0; 2], Vec::new());
    for (name, mutant) in mutants() {
        let is_right = patterns().any(|pattern| fits(pattern, &name));
        if is_all || !is_right && Fingerprint::of(&name).is_multiple_of(SAMPLE) {
            let has_passed = passes(&mutant.write());
            counts[usize::from(has_passed)] += 1;
            wrong
                .extend((has_passed != is_right).then(|| format!("{name} (passes: {has_passed})")));
        }
    }
    println!("{} mutants fail, and {} pass", counts[0], counts[1]);
    assert!(wrong.is_empty() && counts[0] >= 10, "\n{}", wrong.join("\n"));
}

//! Each law is broken by some setting, and each situation is seen.

use super::{Search, exceptions, play, unexcused};
use kernel::{Kind, LawInfo, Verdict};
use lab_kit::Entry;
use lab_kit::check::Trial;

tests! {
    each_lab: every_law_is_broken_by_some_setting_and_every_situation_is_seen;
}

/// The limit of the search of each preset. A law that needs more states needs a trial.
const STATES: u64 = 3_000;

fn every_law_is_broken_by_some_setting_and_every_situation_is_seen(
    entry: &'static Entry,
) -> Vec<Result<(), String>> {
    let failure = |law: LawInfo| match law.kind {
        Kind::Sometimes => (law.name, "is seen in no trial and no preset".to_owned()),
        _ => (law.name, "is broken in no trial and no preset".to_owned()),
    };
    let failures: Vec<_> = without_evidence(entry).into_iter().map(failure).collect();
    unexcused(entry, &failures, exceptions::LAWS)
}

fn without_evidence(entry: &'static Entry) -> Vec<LawInfo> {
    let laws = entry.run(entry.presets[0].key).unwrap().laws();
    let mut open: Vec<_> = (0..laws.len()).filter(|law| !has_trial(entry, &laws[*law])).collect();
    for preset in entry.searched_presets() {
        if !open.is_empty() {
            let verdicts = play(entry, preset).verdicts();
            open.retain(|law| !matches!(verdicts[*law], Verdict::Broken(_) | Verdict::Seen(_)));
        }
    }
    // A lab without a small system has presets that are far too large for a search.
    for preset in entry.searched_presets().filter(|_| entry.check.small.is_some()) {
        if !open.is_empty() {
            let mut search = Search::of_preset(entry, preset, STATES);
            search.order.go_on = true;
            let findings = search.finish(entry);
            open.retain(|law| findings.laws[*law].counterexample().is_none());
        }
    }
    open.into_iter().map(|law| laws[law]).collect()
}

/// Whether a trial claims that the law is broken or seen. The test `trials_hold` verifies the claim.
fn has_trial(entry: &Entry, law: &LawInfo) -> bool {
    entry.check.trials.iter().any(|trial| match *trial {
        Trial::Broken(_, _, name, _)
        | Trial::Shortest(_, _, name, ..)
        | Trial::Breaks(_, name)
        | Trial::Shows(_, name) => name == law.name,
        Trial::AllSeen => law.kind == Kind::Sometimes,
        Trial::Grids(_) => {
            entry.check.grids.iter().filter(|grid| grid.law == law.name).any(|grid| {
                (0..grid.cells()).any(|cell| !(grid.claim.holds)(&grid.params(entry.params, cell)))
            })
        }
        _ => false,
    })
}

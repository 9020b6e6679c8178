//! A scenario for each rule, and random runs against a ledger that is kept outside the model.

mod against_prototype;
mod lesson_claims;

use super::WriteAheadLog;
use super::fact::{Fact, Replay};
use super::params::Mistake;
use super::properties::*;
use super::state::Phase;
use kernel::check::{Answer, Caps, Checker};
use kernel::{Recipe, Run, Time, UserAction, World, rng};
use lab_kit::Lab;
use lab_kit::guide::Go::{self, Do, Rest, Said};
use lab_kit::guide::measure;
use lab_kit::testing::{Driver, broken};

const LAB: Driver<WriteAheadLog> = Driver::NEW;
const OPENED: Go = Said("the database opens");

fn balances(run: &Run) -> [i32; 2] {
    LAB.state(run).memory.pages.map(|page| page.balance)
}

#[test]
fn the_actions_of_presets_come_in_time() {
    LAB.assert_inputs_in_time();
}

#[test]
fn each_preset_breaks_the_laws_that_its_note_is_about() {
    for preset in WriteAheadLog::SPEC.presets {
        let expected: &[&str] = match preset.key {
            "no-log" | "page-before-log" => &[ATOMIC],
            "no-read-lock" => &[ISOLATED],
            "fsync-later" | "commits-at-risk" => &[DURABLE],
            "lying-disk" | "fsync-error" | "wal-reset" => &[DURABLE, COVERED],
            _ => &[],
        };
        let mut run = LAB.run(LAB.recipe(preset.key));
        run.advance(Time::END, if preset.key == "lying-disk" { 22 } else { 2_000 });
        assert_eq!(broken(&run), expected, "{}", preset.key);
    }
}

#[test]
fn a_commit_is_confirmed_after_fsync_and_before_any_page_is_written() {
    let run = LAB.play("with-log", &[Said("confirmed")]);
    let disk = &LAB.state(&run).disk;
    assert_eq!((disk.log.stored, disk.pages.map(|page| page.balance)), (3, [100, 100]));
}

#[test]
fn an_early_page_waits_for_its_record() {
    let run = LAB.play("with-log", &[Said("takes"), Do("write-ann"), Said("writes Ann")]);
    assert_eq!(LAB.state(&run).disk.log.stored, 1);
}

#[test]
fn a_commit_that_was_never_confirmed_may_survive() {
    for (cut, expected) in
        [("cut-keep", [90, 110]), ("cut-lose", [100, 100]), ("cut-gap", [100, 100])]
    {
        let run = LAB.play("with-log", &[Said("calls fsync"), Do(cut), OPENED]);
        assert_eq!((balances(&run), broken(&run)), (expected, vec![]), "{cut}");
    }
}

#[test]
fn an_undo_that_is_cut_off_is_not_done_twice() {
    let run =
        LAB.play("atomicity", &[Said("undo takes"), Said("writes Ann"), Do("cut-keep"), OPENED]);
    assert_eq!((balances(&run), broken(&run)), ([90, 110], vec![]));
    assert_eq!(broken(&LAB.play("atomicity&mistake=no-undo", &[OPENED])), [ATOMIC]);
}

#[test]
fn without_page_lsns_a_second_recovery_takes_the_money_again() {
    assert_eq!(balances(&LAB.play("recovery-cut-off", &[OPENED])), [90, 110]);
    assert_eq!(balances(&LAB.play("recovery-cut-off&mistake=no-page-lsn", &[OPENED])), [80, 110]);
}

#[test]
fn a_duplicate_does_not_pass_for_a_transfer_that_was_never_stored() {
    let cut = Do("cut-lose");
    let run = LAB.play(
        "with-log&mistake=no-page-lsn&checkpoint-every=100",
        &[Said("transfer 2 takes"), cut, Said("stored the written pages"), cut, OPENED],
    );
    assert_eq!((balances(&run), broken(&run)), ([80, 120], vec![ONCE]));
}

#[test]
fn an_unconfirmed_transfer_does_not_pass_for_a_lost_one() {
    let run = LAB.play(
        "with-log&mistake=ignored-fsync-error&checkpoint-every=1",
        &[Do("fail-fsync"), Said("transfer 2 adds"), Said("calls fsync"), Do("cut-keep"), OPENED],
    );
    assert_eq!((balances(&run), broken(&run)), ([90, 110], vec![DURABLE, COVERED]));
}

#[test]
fn a_transfer_that_is_lost_as_a_whole_is_not_half_done() {
    let run = LAB.play(
        "with-log&mistake=ignored-fsync-error&checkpoint-every=1",
        &[
            Said("transfer 5 takes"),
            Do("fail-fsync"),
            Said("transfer 6 is confirmed"),
            Do("cut-lose"),
            OPENED,
        ],
    );
    assert_eq!((balances(&run), broken(&run)), ([70, 130], vec![DURABLE, COVERED]));
}

#[test]
fn a_torn_page_needs_an_image() {
    assert_eq!(balances(&LAB.play("torn-page", &[OPENED])), [80, 120]);
    assert_eq!(broken(&LAB.play("torn-page&page-images=off", &[Rest])), [INTACT]);
}

#[test]
fn only_a_disk_that_reorders_leaves_a_gap() {
    assert!(matches!(LAB.state(&LAB.play("wrong-end", &[Rest])).phase, Phase::Failed(_)));
    for scene in ["wrong-end&disk=in-order", "wrong-end&mistake=none"] {
        assert_eq!(balances(&LAB.play(scene, &[OPENED])), [90, 110], "{scene}");
    }
}

#[test]
fn a_failed_fsync_leads_to_recovery() {
    let run = LAB.play("with-log", &[Do("fail-fsync"), Said("the database stops"), OPENED]);
    assert_eq!((balances(&run), broken(&run)), ([80, 120], vec![]));
}

#[test]
fn a_checkpoint_that_sees_the_reset_does_nothing() {
    let run = LAB.play("wal-reset&mistake=none", &[Said("finds its work done")]);
    assert_eq!(LAB.state(&run).disk.log.mark, 0);
}

#[test]
fn the_log_stays_short_in_a_long_run() {
    for scene in ["with-log&disk=lies", "with-log&fsync=later", "group-commit"] {
        let mut run = LAB.run(LAB.recipe(scene));
        run.advance(Time::END, 3_000);
        let disk = &LAB.state(&run).disk;
        assert!(disk.log.length() <= 24 && disk.cache.len() <= 4, "{scene}");
    }
}

/// The answer of a whole search about one law, and the number of states.
fn search(scene: &str, limits: [u8; 8], law: &str) -> (Answer, u64) {
    let run = LAB.run(LAB.recipe(scene));
    let law = run.laws().iter().position(|it| it.name == law).unwrap();
    let caps = Caps { law: Some(law), ..Caps::default() };
    let mut report = Checker::new(run.machine(), limits, caps).finish();
    let answer = report.laws.swap_remove(law).answer;
    assert!(answer != Answer::Holds || report.frontier == 0, "{scene} was cut");
    (answer, report.distinct)
}

#[test]
fn a_late_fsync_never_leaves_a_transfer_half_done_but_a_lying_disk_does() {
    const TWO_CUTS_AND_A_WRITE: [u8; 8] = [0, 0, 2, 1, 0, 0, 0, 0];
    let answer = |scene| search(scene, TWO_CUTS_AND_A_WRITE, ATOMIC).0;
    assert_eq!(answer("with-log&transfers=3&fsync=later"), Answer::Holds);
    assert!(matches!(answer("with-log&transfers=3&disk=lies"), Answer::Broken(_)));
}

#[test]
fn the_loss_by_a_stale_length_is_found_among_few_states() {
    const A_CUT_AND_A_CHECKPOINT: [u8; 8] = [0, 0, 1, 0, 0, 0, 1, 0];
    let scene = "with-log&transfers=4&mistake=stale-length";
    let (answer, states) = search(scene, A_CUT_AND_A_CHECKPOINT, DURABLE);
    assert!(matches!(answer, Answer::Broken(_)));
    assert_eq!(states, 2_274);
}

fn mean(scene: &str, metric: &str, seeds: u64) -> f64 {
    let under = |seed| measure(LAB.entry(), &Recipe { seed, ..LAB.recipe(scene) }, metric);
    (0..seeds).map(|seed| under(seed).unwrap().unwrap()).sum::<f64>() / seeds as f64
}

#[test]
fn the_formulas_hold_away_from_the_presets() {
    for (nth, scene, seeds, tolerance) in [
        (0, "with-log&fsync-time=100", 1, 0.01),
        (0, "group-commit&group-size=64&fsync-time=20&checkpoint-every=100", 1, 0.01),
        (1, "commits-at-risk&window=8&fsync-time=2&cut-every=200", 10, 0.06),
        (2, "long-recovery&checkpoint-every=4&cut-every=300", 10, 0.05),
    ] {
        let formula = &WriteAheadLog::SPEC.measure.formulas[nth];
        let (theory, is) =
            (formula.of(&LAB.recipe(scene)).unwrap(), mean(scene, formula.metric, seeds));

        assert!((is / theory - 1.0).abs() < tolerance, "{scene}: {is}, not {theory}");
    }
}

#[test]
fn youngs_interval_beats_half_and_twice_of_it() {
    let rate = |every| mean(&format!("long-recovery&checkpoint-every={every}"), "commit_rate", 12);
    let [half, best, twice] = [18, 37, 74].map(rate);

    assert!(best > half && best > twice, "{half}, {best}, {twice}");
}

/// Whether a run ever opens with balances that no list of whole transfers gives, if the list has all confirmed ones.
#[derive(Default)]
struct Ledger {
    /// What each transfer moved from Ann to Bob.
    moved: Vec<i32>,
    confirmed: usize,
    is_wrong: bool,
    /// Whether redo has applied a record to a page that had it.
    has_repeated: bool,
}

impl Ledger {
    fn note(&mut self, fact: Fact) {
        match fact {
            Fact::Debited(it) => self.moved.push(if it.from == 0 { it.amount } else { -it.amount }),
            Fact::Confirmed { count, .. } => self.confirmed += usize::from(count),
            Fact::Replayed { how: Replay::Repeated, .. } => self.has_repeated = true,
            Fact::Opened(audit) => {
                let gives = |count: &usize| {
                    let moved: i32 = self.moved[..*count].iter().sum();
                    audit.balances == [100 - moved, 100 + moved]
                };
                let kept = (self.confirmed..=self.moved.len()).find(gives);
                self.is_wrong |= kept.is_none();
                self.confirmed = kept.unwrap_or(self.confirmed);
                self.moved.truncate(self.confirmed);
            }
            _ => {}
        }
    }
}

/// Five transfers go one way, so the balances alone tell how many of them are there. They do not tell which,
/// so the laws may find more than the ledger where redo has repeated a record, or a checkpoint has forgotten one.
#[test]
fn the_laws_agree_with_a_ledger_under_random_actions() {
    let mut wrong = 0;
    for seed in 0..1_500 {
        let mut count = 0;
        let mut below = |bound: usize| {
            count += 1;
            rng::below(rng::keyed(seed, 0, 0, count), bound as u64) as i64
        };
        let is_sound = seed % 2 == 0;
        let (choices, mistakes) =
            if is_sound { (2, 1) } else { (3, Mistake::NoConstraint as usize) };
        let params = [
            ("transfers", 5),
            ("fsync", below(choices)),
            ("disk", below(choices)),
            ("mistake", below(mistakes)),
            ("checkpoint-every", 1 + below(4)),
            ("window", 1 + below(9)),
        ];
        let mut run = LAB.run(Recipe { seed, ..LAB.turned("with-log", &params) });
        let mut ledger = Ledger::default();
        for _ in 0..90 {
            let actions = run.offers().actions.len();
            if actions > 0 && below(if actions > 1 { 4 } else { 12 }) == 0 {
                run.take(UserAction::Act(below(actions) as u32)).unwrap();
            } else if !run.step() {
                break;
            }
            let frame = World::<WriteAheadLog>::frame(run.machine(), run.playhead().at).unwrap();
            frame
                .recent
                .iter()
                .filter(|it| it.step == frame.step)
                .for_each(|it| ledger.note(it.fact));
        }
        let (broken, link) = (broken(&run), kernel::link::write(WriteAheadLog::SPEC.params, &run));
        let is_judged_wrong = [ATOMIC, DURABLE, ONCE].iter().any(|law| broken.contains(law));
        let may_be_hidden = ledger.has_repeated || broken.contains(&COVERED);
        assert!(is_judged_wrong == ledger.is_wrong || is_judged_wrong && may_be_hidden, "{link}");
        assert!(!is_sound || broken.is_empty(), "{broken:?}: {link}");
        wrong += u32::from(ledger.is_wrong);
    }
    assert!(wrong > 100, "only {wrong} runs went wrong");
}

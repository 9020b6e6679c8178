//! The first steps of *Play*: transfer an amount, and pull the plug in the middle of a transfer.

use super::action::Action;
use super::by_hand::{AMOUNT_MAX, Payment, is_sound};
use super::disk::Fate;
use super::fact::{Fact, Replay};
use super::model::WriteAheadLog;
use super::observer::Audit;
use super::page::{TOTAL, Transfer, name};
use super::params::{Drive, Fsync};
use super::state::Phase;
use kernel::{Frame, Machine, Tone};
use lab_kit::measure::numbers::counted;
use lab_kit::play::{Field, Outcome, Play, Script, Typed, facts, frame};

const EXAMPLE: Payment = Payment { from: 0, amount: 10 };

pub const PLAY: Play = Play {
    preset: "in-place",
    script: Some("with-log"),
    param: "disk",
    by_hand_params: &[
        "disk",
        "fsync",
        "log",
        "checkpoint-every",
        "mistake",
        "torn-pages",
        "page-images",
    ],
    fields: &[Field {
        label: "Amount",
        example: "10",
        typed: Typed::Number,
        buttons: &[("Transfer", |it| pay(0, it)), ("Transfer back", |it| pay(1, it))],
    }],
    outcome,
    refusal,
    fault,
    tested: super::story::TESTED,
    ..Play::NONE
};

fn pay(from: u8, amount: &str) -> Result<String, String> {
    let payment = Payment::of(from, amount.trim());
    payment.map(Payment::text).ok_or(format!("Type a whole amount from 1 to {AMOUNT_MAX}."))
}

/// The power fails when a transfer has changed both pages in memory, and is not confirmed yet.
fn fault(script: &mut Script) -> Option<String> {
    if script.plays_by_itself() {
        return script.inject::<WriteAheadLog>(|_, _| Some(Action::Cut(Fate::Chance)));
    }
    script.settle()?;
    let frame = script.frame::<WriteAheadLog>().filter(|it| is_sound(it.state))?;
    let memory = &frame.state.memory;
    let covers = |it: &Payment| memory.pages[usize::from(it.from)].balance >= it.amount;
    let latest =
        frame.state.history.0.transfer.map(|it| Payment { from: it.from, amount: it.amount });
    let typed = script.typed().and_then(|amount| Payment::of(0, amount.trim()));
    let examples = [EXAMPLE, Payment { from: 1, ..EXAMPLE }];
    let payment = typed.into_iter().chain(latest).chain(examples).find(covers)?;
    script.act(&payment.text())?;
    script
        .until::<WriteAheadLog>(|frame| matches!(facts(frame).next(), Some(Fact::Credited(_))))?;
    script.act(&Action::Cut(Fate::Lose).words().0)?;
    let back = if payment.from == 0 { "" } else { " back" };
    Some(format!("Pull the plug during a transfer{back} of {}", payment.amount))
}

/// A transfer is always taken. The other actions need an open database, and a reason to act.
fn refusal(machine: &dyn Machine, action: &str) -> Option<String> {
    let frame = frame::<WriteAheadLog>(machine)?;
    let why = match action {
        _ if !is_sound(frame.state) => "The accounts are damaged. Press “Start again”.",
        "checkpoint" | "write-ann" | "write-bob" if !frame.model.settings.log => {
            "This database writes each changed page at once."
        }
        "write-ann" | "write-bob" => "The page has no change to write. Transfer an amount first.",
        _ => return None,
    };
    Some(why.to_owned())
}

fn outcome(machine: &dyn Machine) -> Option<Outcome> {
    let frame = frame::<WriteAheadLog>(machine)?;
    let client = frame.state.by_hand.get()?;
    let outcome = if !frame.event_queue.is_empty() {
        Outcome::pending(&under_way(&frame))
    } else if let Some(Payment { amount, .. }) = client.unsent {
        let text = format!(
            "Your transfer of {amount} is not sent, because the accounts are damaged. \
             Press “Start again”."
        );
        return Some(Outcome::new(Tone::Lost, &text));
    } else {
        let (tone, text) = result(&frame)?;
        Outcome::new(tone, &text)
    };
    let history = &frame.state.history.0;
    let begun = history.transfer.map(|it| format!("Transfer {}:", it.number));
    let mark = history.refused.map(|_| "Refused:".to_owned()).or(begun);
    Some(Outcome { mark, ..outcome })
}

fn under_way(frame: &Frame<'_, WriteAheadLog>) -> String {
    let state = frame.state;
    match (state.phase, state.history.0.transfer) {
        (Phase::Off, _) => "The database is down, and its memory is lost.".to_owned(),
        (Phase::Recovering, _) => "The database restarts from what its disk has.".to_owned(),
        (_, Some(it)) if state.memory.unconfirmed > 0 => {
            format!("Your transfer of {} is not confirmed yet.", it.amount)
        }
        _ => "The database writes to its disk.".to_owned(),
    }
}

fn result(frame: &Frame<'_, WriteAheadLog>) -> Option<(Tone, String)> {
    let said = |fact: &Fact| (fact.say().tone, fact.say().text + ".");
    facts(frame).find_map(|fact| match *fact {
        Fact::Confirmed { balances, .. } => {
            Some(confirmed(frame, frame.state.history.0.transfer?, balances))
        }
        Fact::Refused(Transfer { from, amount, .. }) => {
            let (name, balance) = (name(from), frame.state.memory.pages[usize::from(from)].balance);
            let text = format!(
                "Your transfer of {amount} is refused: {name} has only {balance}, and a constraint \
                 forbids a balance below zero."
            );
            Some((Tone::Wait, text))
        }
        Fact::Opened(audit) => Some(recovered(frame, audit)),
        Fact::Failed(_) => Some((Tone::Lost, said(fact).1 + " Press “Start again”.")),
        Fact::Read(_) | Fact::ErrorArmed | Fact::CheckpointSkipped => Some(said(fact)),
        Fact::Locked | Fact::Evicting(_) => facts(frame).next().map(said),
        _ => None,
    })
}

fn confirmed(
    frame: &Frame<'_, WriteAheadLog>,
    transfer: Transfer,
    [ann, bob]: [i32; 2],
) -> (Tone, String) {
    let (settings, log) = (&frame.model.settings, &frame.state.disk.log);
    let (tone, how) = match () {
        () if ann.min(bob) < 0 => (Tone::Lost, ", though it overdraws the account"),
        () if !settings.log => {
            (Tone::Ok, ". The database wrote and synced one page after the other")
        }
        () if log.stored < log.end() => {
            (Tone::Wait, ", but the disk lied: it has not stored the records")
        }
        () if settings.fsync == Fsync::Later => {
            (Tone::Wait, ", and fsync stored its records only afterwards")
        }
        () => (Tone::Ok, ", because fsync has stored its records in the log"),
    };
    let balances = match frame.state.memory.is_dirty {
        [true, true] => format!("The new pages, Ann {ann} and Bob {bob}, are only in memory."),
        _ => format!("Ann has {ann}, and Bob {bob}."),
    };
    (tone, format!("Your transfer of {} is confirmed{how}. {balances}", transfer.amount))
}

/// What a crash has left of the latest transfer since the crash before it.
fn recovered(frame: &Frame<'_, WriteAheadLog>, audit: Audit) -> (Tone, String) {
    let (settings, [ann, bob]) = (&frame.model.settings, audit.balances);
    let is_opened = |fact: &&Fact| matches!(fact, Fact::Opened(_));
    let (mut transfer, mut is_confirmed, mut is_redone) =
        (frame.state.history.0.transfer, false, false);
    let (mut trigger, mut is_undone) = ("", false);
    // A long recovery is all that the frame still has.
    for fact in facts(frame).skip_while(|it| !is_opened(it)).skip(1) {
        match *fact {
            Fact::SyncFailed { is_ignored: false } => {
                trigger = "An fsync failed, so the database crashed on purpose. "
            }
            Fact::Cut { .. } if !trigger.is_empty() => {
                trigger = "An fsync failed during recovery, so recovery began again. "
            }
            Fact::Confirmed { .. } => is_confirmed = true,
            Fact::Replayed { how: Replay::Redone | Replay::Repaired, .. } => is_redone = true,
            Fact::Replayed { how: Replay::Undone, .. } => is_undone = true,
            Fact::Debited(_) => break,
            Fact::Opened(_) => {
                transfer = None;
                break;
            }
            _ => {}
        }
    }
    let yours = format!("your transfer of {}", transfer.map_or(0, |it| it.amount));
    let survives =
        transfer.map(|it| frame.state.memory.pages.iter().all(|page| page.newest >= it.number));
    let cause = match (settings.disk, settings.fsync) {
        (Drive::Lies, _) => "the disk had lied about fsync",
        (_, Fsync::Later) if settings.log => "it came before fsync",
        _ => "the stored pages lacked what recovery skipped",
    };
    let text = match survives {
        _ if audit.is_duplicated => "Recovery applied a change twice".to_owned(),
        Some(false) if audit.is_half_done && !settings.log && ann + bob < TOTAL => format!(
            "The crash came between the two pages of {yours}. The disk has only the first one, so {} vanished",
            TOTAL - ann - bob
        ),
        _ if audit.is_half_done => "Since the crash, a transfer is half done".to_owned(),
        Some(false) if is_confirmed => {
            format!("{yours} was confirmed, but the crash lost it, because {cause}")
        }
        _ if audit.lost > 0 => {
            format!(
                "The crash lost {}, because {cause}",
                counted(audit.lost as u32, "confirmed transfer")
            )
        }
        None if trigger.is_empty() => format!(
            "Power cut {} lost nothing, because no new transfer had begun",
            frame.state.history.0.cuts
        ),
        None => "The crash lost nothing, because no new transfer had begun".to_owned(),
        Some(false) => {
            let rest = match (is_undone, is_redone) {
                (true, _) => ". Recovery undid the part that the disk had",
                (false, true) => ". Recovery redid the earlier transfers from the log",
                (false, false) => "",
            };
            format!("The crash came before the disk had all of {yours}, so none of it counts{rest}")
        }
        Some(true) if is_redone => {
            format!(
                "The crash erased the memory, but {yours} survived: recovery redid it from the log"
            )
        }
        Some(true) => format!("{yours} survived the crash, because the disk had both pages"),
    };
    let text = Outcome::new(Tone::Plain, &text).text;
    (Fact::Opened(audit).say().tone, format!("{trigger}{text}. Ann has {ann}, and Bob {bob}."))
}

#[cfg(test)]
mod tests {
    use super::*;
    use lab_kit::presses::{pressed, sentence};
    use lab_kit::testing::entry;

    fn after(scene: &str, presses: &[&str]) -> String {
        sentence::<WriteAheadLog>(scene, presses)
    }

    #[test]
    fn a_transfer_is_confirmed_from_the_log_and_redone_after_a_power_cut() {
        assert_eq!(
            after("by-hand", &["ann-pays:37"]),
            "Your transfer of 37 is confirmed, because fsync has stored its records in the log. \
             The new pages, Ann 63 and Bob 137, are only in memory."
        );
        assert_eq!(
            after("by-hand", &["ann-pays:37", "bob-pays:7", "cut-lose"]),
            "The crash erased the memory, but your transfer of 7 survived: recovery redid it from the log. \
             Ann has 70, and Bob 130."
        );
    }

    #[test]
    fn the_fault_cuts_a_transfer_in_half_unless_there_is_a_log() {
        assert!(after("in-place", &["break"]).ends_with("10 vanished. Ann has 90, and Bob 100."));
        assert_eq!(
            after("by-hand", &["ann-pays:37", "break"]),
            "The crash came before the disk had all of your transfer of 37, so none of it counts. \
             Recovery redid the earlier transfers from the log. Ann has 63, and Bob 137."
        );
    }

    #[test]
    fn the_sentence_blames_a_disk_that_lies() {
        let text = after("by-hand&disk=lies", &["ann-pays:10", "cut-lose"]);
        assert!(text.contains("lost it, because the disk had lied"), "{text}");
    }

    #[test]
    fn picture_and_sentence_name_the_same_transfer() {
        let after = |presses: &[&str]| {
            let (run, text) = pressed(entry::<WriteAheadLog>(), "by-hand", presses);
            let history = &frame::<WriteAheadLog>(run.machine()).unwrap().state.history.0;
            let shown = history.refused.or(history.transfer).unwrap();
            assert!(text.contains(&format!("transfer of {} ", shown.amount)), "{text}");
            outcome(run.machine()).unwrap().mark.unwrap()
        };
        let presses = ["ann-pays:37", "bob-pays:7", "ann-pays:500", "cut-lose"];
        assert_eq!([after(&presses[..3]), after(&presses)], ["Refused:", "Transfer 2:"]);
    }

    #[test]
    fn the_fault_names_amount_and_direction_of_its_transfer() {
        let entry = entry::<WriteAheadLog>();
        let (run, _) = pressed(entry, "by-hand", &["ann-pays:100", "break"]);
        assert_eq!(
            entry.fault(run.machine()).unwrap().label,
            "Pull the plug during a transfer back of 10"
        );
        let typed = entry.fault_with(entry.run("by-hand").unwrap().machine(), Some("42"));
        assert_eq!(typed.unwrap().label, "Pull the plug during a transfer of 42");
    }

    #[test]
    fn a_long_recovery_still_names_the_latest_transfer() {
        let presses = [["ann-pays:3", "bob-pays:3"].repeat(50), vec!["cut-lose"]].concat();
        assert!(after("by-hand", &presses).contains("your transfer of 3 survived"));
    }

    #[test]
    fn an_overdraft_is_refused_and_damaged_accounts_get_no_transfer() {
        assert!(after("by-hand", &["ann-pays:101"]).contains("refused: Ann has only 100"));
        assert!(after("by-hand&log=off", &["break", "ann-pays:5"]).contains("5 is not sent"));
    }
}

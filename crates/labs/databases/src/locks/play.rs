//! The first steps of *Play*: step two transactions, and cross their orders so that they deadlock.

use super::by_hand::{can_cross, open_deadlock};
use super::fact::{Cause, Fact, What};
use super::model::{Action, Locks};
use super::params::{Deadlocks, Settings, Workload};
use super::state::{Phase, State, deadlock};
use crate::lock_table::Mode;
use kernel::{Machine, Model, Tone};
use lab_kit::play::{Outcome, Play, Script, frame};

pub const PLAY: Play = Play {
    preset: "plain-locks",
    script: Some("readers"),
    param: "control",
    by_hand_params: &[
        "control",
        "workload",
        "transactions",
        "deadlocks",
        "release",
        "managers",
        "mistake",
    ],
    buttons: &["step-a", "step-b"],
    outcome,
    refusal,
    fault,
    repair: "end-deadlock:",
    tested: super::story::TESTED,
    ..Play::NONE
};

fn fault(script: &mut Script) -> Option<String> {
    if script.plays_by_itself() {
        return script
            .inject::<Locks>(|_, state| state.round.has_rounds().then_some(Action::Cross));
    }
    script.settle()?;
    let frame = script.frame::<Locks>()?;
    let keeps_round = frame.step == 0 || can_cross(frame.state);
    script.act(&Action::Cross.text())?;
    Some(
        ["Use the rows in opposite orders", if keeps_round { "" } else { ", in a new round" }]
            .concat(),
    )
}

/// Why a transaction cannot take a step.
fn refusal(machine: &dyn Machine, action: &str) -> Option<String> {
    let frame = frame::<Locks>(machine)?;
    let (settings, state) = (&frame.model.settings, frame.state);
    if !state.round.has_rounds() {
        return Some(
            "The transactions of this workload take their steps by themselves.".to_owned(),
        );
    }
    let who = state.owners().find(|who| Action::Step(*who).text() == action)?;
    if state.is_round_over() {
        return Some(
            "All transactions have committed. Press “Start again” for a new round.".to_owned(),
        );
    }
    let (name, waits) = (settings.name(who), state.waits());
    let why = match waits.iter().find(|wait| wait.who == who) {
        _ if state.client(who).phase == Phase::Done => name + " has committed",
        Some(wait) => format!("{name} waits for {}’s lock", settings.name(wait.on)),
        None => name + " waits for a lock",
    };
    let can_step = |who: &_| frame.model.accepts(state, &Action::Step(*who));
    let way_on = match state.owners().find(can_step) {
        _ if open_deadlock(state).is_some() => "Abort a transaction to end the deadlock".to_owned(),
        Some(other @ 2..) => {
            format!("Press {}’s lane in the picture to take a step", settings.name(other))
        }
        Some(other) => format!("Take {}’s next step", settings.name(other)),
        None => "Press “Start again” for a new round".to_owned(),
    };
    Some(format!("{why}. {way_on}."))
}

fn outcome(machine: &dyn Machine) -> Option<Outcome> {
    let frame = frame::<Locks>(machine).filter(|it| it.step > 0)?;
    let turns = frame.state.by_hand.get()?;
    let (settings, state) = (&frame.model.settings, frame.state);
    let latest = frame.recent.iter().filter(|told| told.step == frame.step);
    let facts = Vec::from_iter(latest.map(|told| &told.fact));
    let mut steps = Vec::from_iter(facts.iter().filter_map(|it| step(settings, it, &facts)));
    if steps.is_empty() {
        steps.push(match turns.latest {
            Some(who) => settings.name(who) + " takes a step that changes no row and no lock.",
            None => "The transactions use the rows in opposite orders.".to_owned(),
        });
    }
    let is_waiting = facts.iter().any(|it| matches!(it.what, What::Waits { .. }));
    Some(match result(settings, state, &facts) {
        _ if !frame.event_queue.is_empty() => Outcome::pending(&steps.join(" ")),
        Some((tone, text)) => Outcome::new(tone, &text),
        None => Outcome::new(if is_waiting { Tone::Wait } else { Tone::Plain }, &steps.join(" ")),
    })
}

/// What outweighs the single steps: a breach, an abort, a deadlock, or the end of the round.
fn result(settings: &Settings, state: &State, facts: &[&Fact]) -> Option<(Tone, String)> {
    if let Some(breach) = facts.iter().find(|it| matches!(it.what, What::Breach(_))) {
        return Some((Tone::Lost, breach.words(settings) + "."));
    }
    let cycle = deadlock(&state.waits());
    let stuck = cycle.as_ref().map(|cycle| {
        let names = if cycle.len() == 2 {
            settings.names(&[cycle[0].min(cycle[1]), cycle[0].max(cycle[1])])
        } else {
            settings.names(cycle)
        };
        format!("Deadlock: {names} wait for each other’s locks.")
    });
    for fact in facts {
        let What::Aborted(cause) = fact.what else { continue };
        let (name, said) = (settings.name(fact.who), fact.words(settings));
        let text = match (cause, &stuck) {
            (Cause::Deadlock, Some(stuck)) => format!(
                "{stuck} The lock manager finds the cycle, and aborts {name}. Take {name}’s next step to roll back."
            ),
            (Cause::Invalid { .. }, _) => {
                format!("{said}. Without locks there is no deadlock, but {name} must start over.")
            }
            _ => format!("{said}. {name} must roll back, and start over."),
        };
        return Some((Tone::Wait, text));
    }
    if let Some(stuck) = stuck.filter(|_| open_deadlock(state).is_some()) {
        return Some((
            Tone::Lost,
            stuck + " Each keeps the lock that it has, so they wait for ever.",
        ));
    }
    let last = facts.iter().find(|it| matches!(it.what, What::RoundEnded))?;
    let why = match (state.round, settings.fix()) {
        (Workload::Crossed, Some(Deadlocks::LockOrder)) => {
            " The fixed lock order has prevented a deadlock."
        }
        _ => "",
    };
    Some((
        Tone::Ok,
        format!("{} commits. Now all transactions have committed.{why}", settings.name(last.who)),
    ))
}

/// A sentence about one of the facts of a step, unless another one of them says it too.
fn step(settings: &Settings, fact: &Fact, all: &[&Fact]) -> Option<String> {
    let has = |which: fn(&What) -> bool| all.iter().any(|it| it.who == fact.who && which(&it.what));
    let (row_name, is_optimistic) = (|row| settings.row_name(row), settings.is_optimistic());
    let releases =
        if has(|it| matches!(it, What::Released { .. })) { ", and releases all locks" } else { "" };
    let did = match fact.what {
        What::Locked { row, mode: Mode::Shared, .. } => {
            format!("gets a shared lock on {}, and reads the row", row_name(row))
        }
        What::Locked { row, .. } => {
            format!("gets an exclusive lock on {}, and writes the row", row_name(row))
        }
        What::Waits { row, ref on } => format!(
            "must wait for {}, because their locks on {} conflict",
            settings.names(on),
            row_name(row)
        ),
        What::Read { row, version } if is_optimistic => {
            format!(
                "takes a private copy of {} at version {version}, without a lock",
                row_name(row)
            )
        }
        What::Wrote { row, version } if is_optimistic => {
            format!("writes version {version} of {}", row_name(row))
        }
        What::Committed(_) => ["commits", releases].concat(),
        What::RolledBack { .. } => ["rolls back", releases].concat(),
        What::Released { .. }
            if has(|it| matches!(it, What::Committed(_) | What::RolledBack { .. })) =>
        {
            return None;
        }
        What::Began { is_restart: false, .. } | What::Read { .. } | What::Wrote { .. } => {
            return None;
        }
        _ => return Some(fact.words(settings) + "."),
    };
    Some(format!("{} {did}.", settings.name(fact.who)))
}

#[cfg(test)]
mod tests {
    use crate::locks::Locks;
    use lab_kit::presses::{pressed, sentence};
    use lab_kit::testing::entry;

    fn after(scene: &str, presses: &[&str]) -> String {
        sentence::<Locks>(scene, presses)
    }

    #[test]
    fn a_transaction_waits_until_the_user_lets_the_other_one_commit() {
        assert_eq!(
            after("by-hand", &["step-a", "step-b"]),
            "Bob must wait for Ann, because their locks on x conflict."
        );
        assert_eq!(
            after("by-hand", &["step-a", "step-b", "step-a", "step-a"]),
            "Ann commits, and releases all locks. Bob gets an exclusive lock on x, and writes the row."
        );
    }

    #[test]
    fn the_sentence_says_what_each_control_makes_of_opposite_orders() {
        for (scene, words) in [
            ("by-hand", "finds the cycle, and aborts Bob"),
            ("by-hand&control=optimistic", "Bob fails validation"),
            ("by-hand&deadlocks=lock-order", "has prevented a deadlock"),
            ("plain-locks", "wait for ever"),
            ("by-hand&mistake=pairs-only", "aborts Bob"),
            ("by-hand&mistake=local-graphs&managers=primary-copy", "wait for ever"),
        ] {
            for presses in [&["break"][..], &["step-a", "break"], &["step-b", "break"]] {
                let text = after(scene, presses);
                assert!(text.contains(words), "{scene}: {text}");
            }
        }
    }

    #[test]
    fn a_search_for_pairs_misses_a_cycle_of_three() {
        let text = after("by-hand&mistake=pairs-only&transactions=3", &["break"]);
        assert!(
            text.starts_with("Deadlock: 3 transactions") && text.ends_with("for ever."),
            "{text}"
        );
    }

    #[test]
    fn a_step_that_is_not_possible_says_how_to_go_on() {
        let refusal = |presses: &[&str]| {
            let (run, _) = pressed(entry::<Locks>(), "by-hand", presses);
            super::refusal(run.machine(), "step-b").unwrap()
        };
        assert_eq!(
            refusal(&["step-a", "step-b"]),
            "Bob waits for Ann’s lock. Take Ann’s next step."
        );
        assert_eq!(refusal(&["step-b"; 3]), "Bob has committed. Take Ann’s next step.");
        assert!(refusal(&[["step-a"; 3], ["step-b"; 3]].concat()).contains("“Start again”"));
    }

    #[test]
    fn a_deadlock_that_no_lock_manager_ends_has_a_repair() {
        let repair = |scene, presses: &[&str]| {
            let (run, _) = pressed(entry::<Locks>(), scene, presses);
            entry::<Locks>().repair(run.machine()).map(|offer| offer.label)
        };
        let ignored = "by-hand&mistake=ignore-deadlocks";
        assert_eq!(repair(ignored, &["break"]).unwrap(), "Abort Bob to end the deadlock");
        assert_eq!(repair(ignored, &["break", "end-deadlock:b"]), None);
        assert_eq!(repair("by-hand", &["break"]), None);
    }

    #[test]
    fn a_deadlock_that_the_user_makes_is_found() {
        let text = after("by-hand&workload=crossed", &["step-a", "step-b", "step-a", "step-b"]);
        assert!(text.starts_with("Deadlock: Ann and Bob") && text.contains("aborts Bob"), "{text}");
    }
}

//! The first steps of *Play*: take a step of the specification, and let a manager abort. The choices that follow are in
//! `fix.rs`.

use super::model::{Fact, Mistake, Move, State, TextbookTwoPhaseCommit as Lab, is_undecided};
use super::spec::{Action, Layout, Message, Rm, RmState, TmState};
use super::words::{self, manager};
use kernel::{Frame, Machine, Model, Tone};
use lab_kit::play::{Outcome, Play, Script, facts, frame};

pub const PLAY: Play = Play {
    preset: "by-hand",
    script: Some("the-seed-draws"),
    param: "managers",
    buttons: &["prepare:", "deliver", "decide"],
    outcome,
    refusal,
    fault,
    tested: super::story::TESTED,
    ..Play::NONE
};

/// The last manager that has not voted aborts, or else the transaction manager does. All others still try to commit.
fn fault(script: &mut Script) -> Option<String> {
    if script.plays_by_itself() {
        return script.inject(|lab, state| plain_fault(lab, state).map(Move::Step));
    }
    let frame = script.frame::<Lab>()?;
    let working = frame.model.spec.everybody().filter(|rm| frame.state.rm(*rm) == RmState::Working);
    let (action, label) = match working.max() {
        Some(rm) => (Action::RmChooseToAbort(rm), ["Let ", &manager(rm), " abort alone"].concat()),
        None => (Action::TmAbort, "Abort after the votes".to_owned()),
    };
    script.act(&words::write(action))?;
    while let Some(action) = towards_commit(&script.frame::<Lab>()?) {
        script.act(&words::write(action))?;
    }
    Some(label)
}

fn plain_fault(lab: &Lab, state: &State) -> Option<Action> {
    if is_undecided(state) {
        return Some(if lab.spec.is_guarded { Action::TmAbort } else { Action::TmCommit });
    }
    let first = |is| lab.spec.first(state, is);
    Some(match (state.tm(), first(RmState::Working)) {
        (TmState::Committed, Some(rm)) => Action::RmChooseToAbort(rm),
        (TmState::Committed, None) => {
            Action::RmRcvCommitMsg(first(RmState::Committed).unwrap_or(0))
        }
        _ => Action::RmRcvAbortMsg(first(RmState::Aborted).unwrap_or(0)),
    })
}

/// The next step that changes something, with an abort as the last resort.
fn towards_commit(frame: &Frame<'_, Lab>) -> Option<Action> {
    let (model, state) = (frame.model, frame.state);
    let rank = |action: Action| match action {
        Action::RmRcvCommitMsg(rm) | Action::RmRcvAbortMsg(rm) => {
            matches!(state.rm(rm), RmState::Working | RmState::Prepared).then_some(0)
        }
        Action::RmPrepare(_) => Some(1),
        Action::TmRcvPrepared(rm) => (!state.tm_prepared(rm)).then_some(2),
        Action::TmCommit => Some(3),
        Action::TmAbort => Some(4),
        Action::RmChooseToAbort(_) => None,
    };
    let ranked = model.enabled(state).into_iter().filter_map(|it| Some((rank(it)?, it)));
    ranked.min_by_key(|(rank, _)| *rank).map(|(_, action)| action)
}

fn outcome(machine: &dyn Machine) -> Option<Outcome> {
    let frame = frame::<Lab>(machine)?;
    let fact = facts(&frame).next()?;
    let (tone, mut text) = ending(&frame, fact).unwrap_or_else(|| step(&frame, fact));
    if next_button(&frame).is_none() {
        text += " Press “Start again”.";
    }
    let mark = match fact.action {
        Action::TmCommit => words::message(Message::Commit),
        Action::TmAbort => words::message(Message::Abort),
        Action::RmPrepare(rm) | Action::TmRcvPrepared(rm) => words::message(Message::Prepared(rm)),
        Action::RmChooseToAbort(rm) | Action::RmRcvCommitMsg(rm) | Action::RmRcvAbortMsg(rm) => {
            manager(lone_abort(&frame).filter(|_| fact.outcome.is_some()).unwrap_or(rm))
        }
    };
    Some(Outcome::new(tone, &text).marking(mark))
}

/// The label of a button that leads on, until the transaction is over.
fn next_button(frame: &Frame<'_, Lab>) -> Option<String> {
    let Frame { model, state, .. } = *frame;
    let prepare =
        model.spec.first(state, RmState::Working).map(|rm| Move::Step(Action::RmPrepare(rm)));
    let mut moves = [Move::Deliver, Move::Decide].into_iter().chain(prepare);
    let label = model.name_action(&moves.find(|it| model.accepts(state, it))?);
    Some(label[..1].to_uppercase() + &label[1..])
}

fn refusal(machine: &dyn Machine, action: &str) -> Option<String> {
    let frame = frame::<Lab>(machine)?;
    let Some(button) = next_button(&frame) else {
        return Some(
            "The specification has only one transaction, and that is over. Press “Start again”."
                .to_owned(),
        );
    };
    let why = match action {
        "deliver" => "No message would change anything now",
        "decide" if is_undecided(frame.state) => {
            "The transaction manager does not have every vote yet"
        }
        "decide" => "The transaction manager decides only once",
        _ if action.starts_with("prepare:") => {
            "A manager prepares only once, and only before it has decided"
        }
        _ => "The specification does not allow that step now",
    };
    Some(format!("{why}. Press “{button}”."))
}

/// A manager that aborted by itself before the transaction manager had decided to abort.
fn lone_abort(frame: &Frame<'_, Lab>) -> Option<Rm> {
    let mut before = facts(frame).map(|fact| fact.action).skip_while(|it| *it != Action::TmAbort);
    before.find_map(|it| if let Action::RmChooseToAbort(rm) = it { Some(rm) } else { None })
}

/// How many votes the transaction manager has, and of how many.
fn votes(frame: &Frame<'_, Lab>) -> (usize, usize) {
    let spec = frame.model.spec;
    (spec.everybody().filter(|rm| frame.state.tm_prepared(*rm)).count(), spec.managers.into())
}

/// The result, if the managers disagree, or if all have decided with this step.
fn ending(frame: &Frame<'_, Lab>, fact: &Fact) -> Option<(Tone, String)> {
    let (spec, (heard, all)) = (frame.model.spec, votes(frame));
    let first = |is| spec.first(frame.state, is).map(manager);
    if let (Some(one), Some(other)) = (first(RmState::Committed), first(RmState::Aborted)) {
        let why = match frame.state.tm() {
            _ if heard < all => {
                format!("The transaction manager decided to commit with {heard} of {all} votes.")
            }
            TmState::Aborted => "The transaction manager has sent both decisions.".to_owned(),
            _ => "That manager had voted, and then aborted alone.".to_owned(),
        };
        return Some((Tone::Lost, format!("{one} has committed, but {other} has aborted. {why}")));
    }
    if fact.outcome == Some(RmState::Committed) && heard < all {
        let text = format!(
            "All managers have committed, but the transaction manager decided with only {heard} of {all} votes. A \
             commit needs every vote."
        );
        return Some((Tone::Lost, text));
    }
    let text = match (fact.outcome?, lone_abort(frame).filter(|_| spec.is_guarded)) {
        (RmState::Committed, _) => format!(
            "All managers have committed, so they agree. The transaction manager decided with {heard} of {all} votes."
        ),
        (_, Some(rm)) if !frame.state.sent(Message::Prepared(rm)) => format!(
            "{} aborted alone, and sent no vote. The transaction manager then decided to abort, so all managers \
             agree.",
            manager(rm)
        ),
        _ if frame.state.sent(Message::Commit) => {
            let text = "All managers have aborted, though the transaction manager had decided to commit.";
            return Some((Tone::Lost, text.to_owned()));
        }
        _ => "All managers have aborted, so they agree. An undecided transaction manager may always abort, as a \
              real one does after a crash."
            .to_owned(),
    };
    Some((Tone::Ok, text))
}

/// What the latest step has changed.
fn step(frame: &Frame<'_, Lab>, fact: &Fact) -> (Tone, String) {
    let (heard, all) = votes(frame);
    let may_commit = frame.model.enabled(frame.state).contains(&Action::TmCommit);
    let text = match fact.action {
        Action::TmRcvPrepared(rm) if !fact.is_new => {
            format!("The vote of {} arrived again. A duplicate changes nothing.", manager(rm))
        }
        Action::RmRcvCommitMsg(rm) | Action::RmRcvAbortMsg(rm) if !fact.is_new => {
            format!(
                "{} has received the decision, which changes nothing: it had already decided so.",
                manager(rm)
            )
        }
        Action::RmPrepare(rm) => {
            let may = match frame.model.mistake {
                Mistake::Impatient => "It waits for the decision, but may still abort alone.",
                _ => "It may no longer abort alone, so it waits for the decision.",
            };
            format!("{} is prepared, and has sent its vote. {may}", manager(rm))
        }
        Action::RmChooseToAbort(rm) if frame.state.sent(Message::Prepared(rm)) => {
            format!("{} has aborted alone, though it had voted.", manager(rm))
        }
        Action::RmChooseToAbort(rm) => {
            format!("{} has aborted alone. That is allowed, because it had not voted.", manager(rm))
        }
        Action::TmRcvPrepared(_) => {
            let missing = frame.model.spec.everybody().find(|rm| !frame.state.tm_prepared(*rm));
            let may = match missing.filter(|_| !may_commit) {
                Some(rm) => ["has none from ", &manager(rm)].concat(),
                None => "may commit, or still abort".to_owned(),
            };
            format!("The transaction manager has received {heard} of {all} votes. It {may}.")
        }
        Action::TmAbort if frame.model.outcome(frame.state).is_some() => {
            "The transaction manager has decided to abort. Every manager had already aborted alone."
                .to_owned()
        }
        Action::TmCommit | Action::TmAbort => {
            let decision = if fact.action == Action::TmCommit { "commit" } else { "abort" };
            format!(
                "The transaction manager has decided to {decision}, with {heard} of {all} votes. Each manager \
                 follows when it receives that message."
            )
        }
        Action::RmRcvCommitMsg(rm) | Action::RmRcvAbortMsg(rm) => format!(
            "{} has received the decision, and has {}. Not every manager has done so yet.",
            manager(rm),
            words::of_rm(frame.state.rm(rm))
        ),
    };
    (if is_undecided(frame.state) { Tone::Wait } else { Tone::Plain }, text)
}

#[cfg(test)]
mod tests {
    #[track_caller]
    fn says(scene: &str, presses: &[&str], words: &str) {
        crate::shop::play::assert_says::<super::Lab>(scene, presses, words);
    }

    #[test]
    fn a_commit_is_allowed_with_the_last_vote() {
        let presses =
            ["prepare:1", "hear:1", "prepare:2", "hear:2", "tm-commit", "commit:1", "commit:2"];
        says("by-hand", &presses[..2], "1 of 2 votes. It has none from manager 2.");
        says("by-hand", &presses[..4], "2 of 2 votes. It may commit");
        says("by-hand", &presses, "All managers have committed");
    }

    #[test]
    fn a_lone_abort_does_harm_only_if_the_commit_does_not_wait() {
        says("by-hand", &["prepare:1", "break"], "then decided to abort, so all managers agree");
        says(
            "by-hand&guard=off",
            &["break"],
            "Manager 1 has committed, but manager 2 has aborted.",
        );
        says("by-hand", &["prepare:1", "prepare:2", "break"], "All managers have aborted");
    }

    #[test]
    fn the_buttons_finish_the_transaction_and_then_lead_to_a_new_start() {
        let entry = lab_kit::testing::entry::<super::Lab>();
        for (scene, first, steps, end) in [
            ("by-hand", "prepare:1", 6, "committed"),
            ("by-hand&managers=5", "prepare:1", 15, "committed"),
            ("by-hand", "choose-abort:1", 4, "then decided to abort"),
        ] {
            let (mut run, _) = lab_kit::presses::pressed(entry, scene, &[first]);
            let next = |run: &kernel::Run| {
                entry.ordinary_actions(run.machine()).into_iter().flatten().next()
            };
            for _ in 0..steps {
                let offer = next(&run).expect("a button leads on");
                lab_kit::presses::press(entry, &mut run, &offer.text);
            }
            assert_eq!(next(&run), None);
            let text = (entry.play.outcome)(run.machine()).unwrap().text;
            assert!(text.contains(end) && text.ends_with("Press “Start again”."), "{text}");
            let refusal = (entry.play.refusal)(run.machine(), "deliver").unwrap();
            assert!(refusal.ends_with("is over. Press “Start again”."), "{refusal}");
        }
    }

    #[test]
    fn an_abort_after_a_vote_or_after_the_commit_splits_the_managers() {
        let commit = ["prepare:1", "prepare:2", "hear:1", "hear:2", "tm-commit", "commit:1"];
        let then = |rest: &[&'static str]| [&commit[..], rest].concat();
        says(
            "by-hand&mistake=impatient",
            &then(&["choose-abort:2"]),
            "had voted, and then aborted alone",
        );
        says(
            "by-hand&mistake=revoking",
            &then(&["tm-abort", "abort:2"]),
            "has sent both decisions",
        );
    }

    #[test]
    fn a_commit_without_every_vote_is_no_success() {
        says("by-hand&guard=off", &["decide", "deliver", "deliver"], "with only 0 of 2 votes");
    }
}

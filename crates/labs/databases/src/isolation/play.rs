//! The first steps of *Play*: run statements, and interleave them so that an update is lost.

use super::model::{Action, Isolation, State};
use super::program::NAMES;
use super::sql::{Sql, serial_order};
use super::step::{Anomaly, Reply, Step};
use kernel::{Machine, Model, Tone};
use lab_kit::play::{Outcome, Play, Script, frame};

const NEXT: &str = "Choose whose statement runs next.";

pub const PLAY: Play = Play {
    preset: "by-hand",
    script: Some("serializable"),
    param: "level",
    buttons: &["run-a", "run-b"],
    outcome,
    refusal,
    fault,
    tested: super::story::TESTED,
    ..Play::NONE
};

fn fault(script: &mut Script) -> Option<String> {
    if script.plays_by_itself() {
        return script.inject::<Isolation>(|_, _| Some(Action::Worst));
    }
    script.settle()?;
    let frame = script.frame::<Isolation>()?;
    let (lab, action) = (frame.model, Action::Interleave);
    let is_new = lab.bad_continuation(&frame.state.round).is_none();
    let label = lab.name_action(&action) + if is_new { ", in a new round" } else { "" };
    script.act(&lab.write_action(&action))?;
    Some(label)
}

/// Why a transaction cannot run a statement.
fn refusal(machine: &dyn Machine, action: &str) -> Option<String> {
    let frame = frame::<Isolation>(machine)?;
    let round = &frame.state.round;
    let is_it = |who: &usize| frame.model.write_action(&Action::Run(*who as u8)) == action;
    let who = (0..round.clients.len()).find(is_it)?;
    let Some(other) = round.runnable().next() else {
        let why = if round.is_over() {
            "All transactions have ended"
        } else {
            "The transactions are in a deadlock"
        };
        return Some(format!("{why}. Press “Start again” for a new round."));
    };
    let why = if round.clients[who].fate.is_some() { "has ended" } else { "waits for a lock" };
    let place = if other < PLAY.buttons.len() { "" } else { ", under “More faults”" };
    Some(format!(
        "{}’s transaction {why}. Run {}’s next statement{place}.",
        NAMES[who], NAMES[other]
    ))
}

fn outcome(machine: &dyn Machine) -> Option<Outcome> {
    let frame = frame::<Isolation>(machine)?;
    let (lab, state, round) = (frame.model, frame.state, &frame.state.round);
    let Some(step) = state.steps.0.last() else {
        return (frame.step > 0).then(|| Outcome::pending("The transactions begin together."));
    };
    let did = Sql::of(&lab.program).sentence(step);
    if round.is_over() {
        let (tone, text) = result(lab, state);
        // Two rounds often end alike.
        let rounds = state.totals.0.rounds;
        let number = if rounds > 1 { format!(" That was round {rounds}.") } else { String::new() };
        return Some(Outcome::new(tone, &(text + &number)));
    }
    let (tone, next) = match step.reply {
        _ if round.runnable().next().is_none() => (
            Tone::Lost,
            "Deadlock: the transactions wait for each other, and the database does not notice. \
             Press “Start again”.",
        ),
        _ if !step.anomalies.is_empty() => (Tone::Lost, NEXT),
        Reply::Waits(_) => (Tone::Wait, "The statement goes on when that lock is released."),
        Reply::Refused(_) => (Tone::Wait, NEXT),
        Reply::Wrote(_) => (Tone::Plain, "The transaction has not committed yet."),
        _ => (Tone::Plain, NEXT),
    };
    Some(match frame.event_queue.is_empty() {
        true => Outcome::new(tone, &[&did, ". ", next].concat()),
        false => Outcome::pending(&(did + ".")),
    })
}

/// How a round has ended.
fn result(lab: &Isolation, state: &State) -> (Tone, String) {
    let (program, steps, outcome) = (&*lab.program, &state.steps.0, state.round.outcome());
    let (sql, level) = (Sql::of(program), lab.settings.level.words());
    let rows = sql.rows(&outcome.rows);
    let Some(order) = outcome.explanations(program).next() else {
        let is_committed = |step: &&Step| outcome.committed().any(|who| who == step.who);
        let anomalous = steps.iter().filter(is_committed).find(|it| !it.anomalies.is_empty());
        let others = outcome.alternatives(program);
        let serial = others.first().filter(|_| others.iter().all(|it| it.1.rows != outcome.rows));
        let cause = match anomalous.map(|it| (it, it.anomalies[0])) {
            Some((step, Anomaly::Overwrites(unseen))) => {
                format!("Lost update: {} overwrote the committed {unseen}", NAMES[step.who])
            }
            Some((step, _)) => sql.sentence(step),
            None => match lab.settings.program.damage(&outcome.rows) {
                Some(damage) => damage.to_owned(),
                None => format!("At {level}, the transactions interfered"),
            },
        };
        let text = match serial {
            Some((_, serial)) => format!(
                "{cause}. The result is {rows}, but a serial order gives {}.",
                sql.rows(&serial.rows)
            ),
            None => cause + ". No serial order gives these results.",
        };
        return (Tone::Lost, text);
    };
    let reply = |wanted: fn(Reply) -> bool| steps.iter().find(|it| wanted(it.reply));
    let hindered =
        reply(|it| matches!(it, Reply::Refused(_))).or(reply(|it| matches!(it, Reply::Waits(_))));
    let serial = format!("The result is {rows}, as in a serial order: {}.", serial_order(&order));
    if let Some(step) = steps.iter().find(|it| !it.anomalies.is_empty()) {
        return (Tone::Wait, format!("{}. {serial}", sql.sentence(step)));
    }
    let text = match hindered.map(|it| (NAMES[it.who], it.reply)) {
        Some((name, Reply::Refused(why))) => format!(
            "At {level}, the database aborted {name}: {}. The result, {rows}, is right, but {name} must retry.",
            why.words()
        ),
        Some((name, Reply::Waits(other))) => {
            format!("{name} had to wait for {}’s lock. {serial}", NAMES[other])
        }
        _ => ["The transactions have ended. ", &serial].concat(),
    };
    (Tone::Ok, text)
}

#[cfg(test)]
mod tests {
    use super::*;
    use lab_kit::presses::{pressed, sentence};
    use lab_kit::testing::entry;

    const LOST: &str = "Lost update: Ann overwrote the committed 120. \
                        The result is x = 130, but a serial order gives x = 150.";

    fn after(scene: &str, presses: &[&str]) -> String {
        sentence::<Isolation>(scene, presses)
    }

    #[test]
    fn a_press_runs_one_statement_and_no_other() {
        assert_eq!(
            after("by-hand", &["run-a"]),
            "Ann reads x = 100. Choose whose statement runs next."
        );
        let serial = after("by-hand", &["run-a", "run-a", "run-a", "run-b", "run-b", "run-b"]);
        assert!(serial.ends_with("x = 150, as in a serial order: Ann, then Bob."), "{serial}");
    }

    #[test]
    fn the_fault_loses_an_update_unless_the_level_is_serializable() {
        for presses in [&["break"][..], &["run-a", "break"], &["run-a", "run-a", "run-a", "break"]]
        {
            assert_eq!(after("by-hand", presses), LOST);
        }
        assert_eq!(after("by-hand", &["break", "break"]), [LOST, " That was round 2."].concat());
        let saved = after("by-hand&level=serializable", &["run-a", "break"]);
        assert!(saved.starts_with("At serializable, the database aborted Ann"), "{saved}");
    }

    #[test]
    fn a_statement_that_cannot_run_says_how_to_go_on() {
        let refusal = |presses: &[&str]| {
            refusal(pressed(entry::<Isolation>(), "by-hand", presses).0.machine(), "run-a").unwrap()
        };
        assert_eq!(
            refusal(&["run-a"; 3]),
            "Ann’s transaction has ended. Run Bob’s next statement."
        );
        assert!(refusal(&["run-b", "run-b", "run-a", "run-a"]).contains("waits for a lock"));
        assert!(refusal(&["break"]).contains("“Start again”"));
    }

    #[test]
    fn a_statement_that_has_waited_finishes_when_it_gets_its_lock() {
        let woken = after("by-hand", &["run-a", "run-b", "run-a", "run-b", "run-a"]);
        assert!(woken.starts_with("Bob writes x = 120: overwrites 130"), "{woken}");
    }
}

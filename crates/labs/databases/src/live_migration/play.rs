//! The first steps of *Play*: change a row and take the next step, and then let two clients change one row at once.

use super::messages::{Action, Carrier, Event, Fact};
use super::migration::{Difference, Migration, Progress};
use super::names::{ROWS, Side, Step, Value, capital};
use super::params::{Capture, LiveMigration};
use super::state::State;
use kernel::{Frame, Machine, Tone, UserAction};
use lab_kit::play::{Outcome, Play, Script, facts, frame};

pub const PLAY: Play = Play {
    preset: "write-to-both",
    script: Some("seven-steps"),
    param: "capture",
    buttons: &["write-soup", "step-1|step-2|step-3|step-4|step-5|step-6|step-7"],
    outcome,
    refusal,
    fault,
    repair: "go-back",
    tested: super::story::TESTED,
    ..Play::NONE
};

/// Both clients write the first row. The later write finishes first, if the capture lets it.
fn fault(script: &mut Script) -> Option<String> {
    if script.plays_by_itself() {
        return script.inject(plain_fault);
    }
    script.settle()?;
    let frame = script.frame::<LiveMigration>()?;
    // Both writes must go to one database, and the other one must still be there.
    let state = frame.state.migration().filter(|state| {
        let is_routed = state.routes.iter().all(|it| state.reach(*it) == Some(state.primary));
        is_routed && !state.is_old_removed
    })?;
    let later = Event::Finish(state.arrived + 1);
    if state.is(Step::Capture, Progress::Waiting) {
        script.act(&Action::Begin(Step::Capture).text())?;
    }
    let write = Action::Write(0).text();
    script.act(&write)?;
    script.act(&write)?;
    _ = script.handle::<LiveMigration>(|event| *event == later, UserAction::Fire);
    Some(format!("Let both clients change {} at once", ROWS[0]))
}

fn plain_fault(_: &LiveMigration, state: &State) -> Option<Action> {
    Some(state.migration().map_or(Action::Rename, |state| {
        Action::Write(state.copier.chunk.first().map_or(0, |value| value.row))
    }))
}

/// Why no step can begin.
fn refusal(machine: &dyn Machine, action: &str) -> Option<String> {
    let frame = frame::<LiveMigration>(machine)?;
    let why = match frame.state.migration().filter(|_| frame.model.plan.moves()) {
        None => "This plan has no steps. Choose the preset “Move it yourself”.",
        Some(_) if !action.starts_with("step-") => return None,
        Some(state) if state.is_returning => {
            "The move is rolled back. Press “Start again” for a new move."
        }
        Some(state) if state.has_moved() => {
            "All seven steps are done. Press “Start again” for a new move."
        }
        Some(_) => {
            "This step has begun already, or needs the proxy. Take another step, or press “Start again”."
        }
    };
    Some(why.to_owned())
}

fn outcome(machine: &dyn Machine) -> Option<Outcome> {
    let frame = frame::<LiveMigration>(machine)?;
    let state = frame.state.migration()?;
    let latest = facts(&frame).find(|fact| {
        !matches!(
            fact,
            Fact::Stored { .. }
                | Fact::Kept { .. }
                | Fact::Outdated { .. }
                | Fact::CaughtUp(_)
                | Fact::Repointed { .. }
                | Fact::Switched { .. }
                | Fact::Acknowledged { .. }
        )
    })?;
    let said = latest.say(frame.model);
    if !frame.event_queue.is_empty() {
        return Some(Outcome { is_final: false, ..Outcome::new(Tone::Plain, &(said.text + ".")) });
    }
    if let Some((side, value)) = state.lost() {
        let place = side.name(frame.model.plan);
        let text = format!(
            "{}. A write is lost: {value} was acknowledged, but clients now use the {place}, which lacks it.",
            said.text
        );
        return Some(Outcome::new(Tone::Lost, &text));
    }
    Some(match *latest {
        Fact::Wrote { side, value, .. } => of_two_writes(&frame, state, side, value)
            .unwrap_or_else(|| of_write(&frame, state, side, value)),
        Fact::Began(step) => of_step(frame.model, state, step),
        _ => Outcome::new(said.tone, &(said.text + ".")),
    })
}

/// What became of a write that began before the row's previous write had reached the other database.
fn of_two_writes(
    frame: &Frame<'_, LiveMigration>,
    state: &Migration,
    side: Side,
    value: Value,
) -> Option<Outcome> {
    let (here, there) = (side.name(frame.model.plan), side.other().name(frame.model.plan));
    let (first, second) = (Value { version: value.version - 1, ..value }, value.version);
    let is_write = |fact: &Fact, of| matches!(*fact, Fact::Wrote { value, .. } if value == of);
    let mut after = facts(frame).take_while(|fact| !is_write(fact, value));
    let arrival = after.find_map(|fact| match *fact {
        Fact::Stored { by, value, over, .. } if value == first && by != Carrier::Copier => {
            Some(match over {
                Some(_) => "The older write arrived last, and overwrote the newer one",
                None => "Both changes arrived in the order of their commits",
            })
        }
        Fact::Outdated { value, .. } if value == first => {
            Some("The older write arrived last, and was refused")
        }
        _ => None,
    });
    let before = facts(frame).skip_while(|fact| !is_write(fact, first)).nth(1);
    let has_waited = matches!(before, Some(Fact::Blocked { row, .. }) if *row == value.row);
    let how = has_waited.then_some("The second client waited for the row’s lock").or(arrival)?;
    let version = state.table(side.other())[usize::from(value.row)]?;
    let (tone, end) = match version == second {
        true => (Tone::Ok, format!("Both databases have v{second}")),
        false => (Tone::Lost, format!("The {there} keeps v{version}, and no error says so")),
    };
    let text = format!("The clients wrote {first} and v{second} to the {here}. {how}. {end}.");
    Some(Outcome::new(tone, &text))
}

fn of_write(
    frame: &Frame<'_, LiveMigration>,
    state: &Migration,
    side: Side,
    value: Value,
) -> Outcome {
    let lab = frame.model;
    let (here, there) = (side.name(lab.plan), side.other().name(lab.plan));
    let is_it = |fact: &&Fact| matches!(fact, Fact::Wrote { value: it, .. } if *it == value);
    let has_arrived = state.table(side.other())[usize::from(value.row)] == Some(value.version);
    let carrier = if lab.capture == Capture::DualWrites {
        "the client’s second write"
    } else {
        "the change stream"
    };
    // What the copier did with an older version of the row, after the write.
    let copied = facts(frame).take_while(|fact| !is_it(fact)).find_map(|fact| match *fact {
        Fact::Kept { carried, .. } if carried.row == value.row => {
            Some((carried, "so the copier dropped its stale copy"))
        }
        Fact::Stored { by: Carrier::Copier, value: carried, over, .. }
            if carried.row == value.row =>
        {
            Some((
                carried,
                if over.is_some() { "but the copier overwrote it" } else { "after the stale copy" },
            ))
        }
        _ => None,
    });
    // A held write is the first that follows the switch.
    let mut before = facts(frame).skip_while(|fact| !is_it(fact)).skip(1);
    let was_held =
        matches!(before.find(|it| !matches!(it, Fact::Opened { .. })), Some(Fact::Switched { .. }))
            && before
                .take_while(|it| !matches!(it, Fact::Began(_)))
                .any(|it| matches!(it, Fact::Held { .. }));
    let is_captured = state.stream(side).is_on;
    let (tone, text) = match copied
        .filter(|(carried, _)| side == Side::Old && carried.version < value.version)
    {
        Some((carried, then)) => {
            let race = format!("You wrote {value} while the copier carried v{}.", carried.version);
            let rest = match is_captured {
                true => format!("{} brought v{}, {then}", capital(carrier), value.version),
                false => format!("No capture was running, so the {there} keeps the stale copy"),
            };
            (if has_arrived { Tone::Ok } else { Tone::Lost }, format!("{race} {rest}."))
        }
        None if was_held => (
            Tone::Ok,
            format!(
                "The proxy held your write until the {here} had every earlier change. Then it switched, and \
                 {value} went there. No write is lost."
            ),
        ),
        None if state.is_old_removed => {
            (Tone::Ok, format!("You wrote {value} to the {here}, the only one that is left."))
        }
        None if has_arrived => (
            Tone::Ok,
            format!("You wrote {value} to the {here}, and {carrier} brought it to the {there}."),
        ),
        None if is_captured => {
            (Tone::Lost, format!("You wrote {value} to the {here}, but the {there} lacks it."))
        }
        None => (
            if state.difference(value.row) == Difference::Diverged {
                Tone::Lost
            } else {
                Tone::Wait
            },
            format!(
                "You wrote {value} to the {here}. No capture is running there, so no stream forwards the change to \
                 the {there}."
            ),
        ),
    };
    Outcome::new(tone, &text)
}

fn of_step(lab: &LiveMigration, state: &Migration, step: Step) -> Outcome {
    let text = match step {
        Step::Capture if lab.capture == Capture::DualWrites => {
            "From now on the clients write each change to both databases. Unchanged rows still need the backfill."
        }
        Step::Capture => {
            "The capture is running: a stream forwards each change from now on. Earlier writes need the backfill."
        }
        Step::Copy => {
            "The backfill is done: the copier has read every row, and the clients could write all the time."
        }
        Step::AddProxy => "The proxy is in place. It lets one switch move all clients at once.",
        Step::UseProxy if state.has_proxy => "Both clients write through the proxy.",
        Step::UseProxy => {
            "Both clients point at a proxy that is not there, so their writes will fail."
        }
        Step::Switch if state.primary == Side::Old => {
            let text = "The rollback is done: the proxy sends writes to the old database again.";
            return match state.observer.missing(state.table(Side::New)).next() {
                Some(value) => {
                    Outcome::new(Tone::Wait, &format!("{text} The new database lacks {value}."))
                }
                None => Outcome::new(Tone::Ok, text),
            };
        }
        Step::Switch => "The cutover is done: the proxy sends writes to the new database.",
        Step::GoDirect => "Both clients write straight to the new database.",
        Step::RemoveProxy if state.has_moved() => {
            "The proxy is removed, and the move is complete. The new database has every write."
        }
        Step::RemoveProxy => "The proxy is removed, though an earlier step is not done.",
    };
    let is_early = state.totals.0.overtaken[step as usize].is_some();
    Outcome::new(
        if is_early { Tone::Wait } else { Tone::Ok },
        &format!("Step {} of 7. {text}", step.number()),
    )
}

#[cfg(test)]
mod tests {
    use super::*;
    use lab_kit::testing::Driver;

    const LAB: Driver<LiveMigration> = Driver::NEW;

    #[test]
    fn the_button_of_the_steps_never_rolls_back() {
        let steps = ["step-2", "step-3", "step-4", "step-5", "step-6", "step-7"];
        let (run, _) = lab_kit::presses::pressed(LAB.entry(), "step-by-step", &steps);
        assert!(LAB.entry().ordinary_actions(run.machine())[1].is_none());
        assert!(refusal(run.machine(), "step-7").unwrap().starts_with("All seven steps are done."));
        assert_eq!(LAB.entry().repair(run.machine()).unwrap().text, "go-back");
    }

    #[test]
    fn the_fault_does_not_send_clients_back_to_the_old_database() {
        let (run, _) =
            lab_kit::presses::pressed(LAB.entry(), "step-by-step", &["step-2", "step-6"]);
        assert!(LAB.entry().fault(run.machine()).is_none());
    }

    #[test]
    fn the_fault_crosses_dual_writes_in_each_phase_of_the_move() {
        let steps = ["step-2", "step-3", "step-4", "step-5", "step-6", "step-7"];
        for count in 0..=steps.len() {
            let presses = [&steps[..count], &["break"]].concat();
            for (scene, words) in [
                ("write-to-both", "keeps v2, and no error says so."),
                ("write-to-both&compare-versions=on", "was refused. Both databases have v3."),
                ("write-to-both&capture=trigger", "the row’s lock. Both databases have v3."),
                ("step-by-step", "of their commits. Both databases have v3."),
            ] {
                let text = lab_kit::presses::sentence::<LiveMigration>(scene, &presses);
                assert!(text.ends_with(words), "{scene}, {presses:?}: {text}");
            }
        }
    }

    #[test]
    fn the_sentence_follows_a_write_through_each_race() {
        const UNCAPTURED: &str = "step-by-step&mistake=copy-first";
        const WRITE: (&str, u64) = ("write-soup", 60_000);
        const DURING_COPY: &[(&str, u64)] = &[("step-2", 0), WRITE];
        const DURING_CUTOVER: &[(&str, u64)] = &[
            ("step-2", 60_000),
            ("step-3", 60_000),
            ("step-4", 60_000),
            ("write-soup", 0),
            ("step-5", 0),
            WRITE,
        ];
        for (scene, presses, words) in [
            ("step-by-step", &[WRITE][..], "the change stream brought it"),
            (UNCAPTURED, &[WRITE], "No capture is running"),
            (UNCAPTURED, &[("step-1", 60_000), WRITE], "the change stream brought it"),
            ("step-by-step", &[("step-6", 60_000)], "A write is lost: soup v1"),
            ("step-by-step", DURING_COPY, "so the copier dropped its stale copy"),
            ("step-by-step&mistake=copy-overwrites", DURING_COPY, "but the copier overwrote it"),
            (UNCAPTURED, DURING_COPY, "keeps the stale copy"),
            ("step-by-step", DURING_CUTOVER, "The proxy held your write"),
        ] {
            let run = LAB.scripted(scene, presses);
            let text = outcome(run.machine()).unwrap().text;
            assert!(text.contains(words), "{text}");
        }
    }
}

//! The user's presses in a run, and their replay under other parameters.
//!
//! A recorded input names a step and an index, which mean something else in another run. A press names its action,
//! and waits for the outcome of the press before it. *Break it* is one press, which is planned again.

use super::Fault;
use crate::Entry;
use kernel::{Machine, Playhead, RecordedInput, Run, Time, UserAction, Watch};

/// The way to an instant takes at most so many steps of an ordinary model.
pub const STEPS_MAX: u64 = 200_000;
/// An action that is not possible at its instant waits for so many steps.
const STEPS_LATE: u64 = 64;
/// The latest press is looked for among so many recorded inputs.
pub(super) const INPUTS_OF_FAULT: usize = 16;
/// A fault sends a typed text within so many of its first inputs.
const INPUTS_WITH_TEXT: usize = 4;

/// An instant between two steps of a run.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Instant {
    at: Time,
    /// Whether the events of that same instant come first.
    is_after_events: bool,
}

impl Instant {
    /// That of a recorded input which is the machine's next step.
    pub fn of(input: &RecordedInput, machine: &dyn Machine) -> Instant {
        Instant { at: input.at, is_after_events: machine.now() >= input.at }
    }

    /// Plays a run up to it.
    pub fn reach(self, run: &mut Run) {
        let until = self.at.as_micros().saturating_sub(u64::from(!self.is_after_events));
        run.advance(Time::from_micros(until), STEPS_MAX);
        run.wait(self.at);
        run.idle_until(self.at);
    }
}

/// A user action in a form that does not depend on the steps before it.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Portable {
    user_action: UserAction,
    /// The name of the event that it delivers, loses, duplicates or delays.
    event: Option<String>,
}

impl Portable {
    /// That of a user action which is the machine's next step.
    pub fn of(user_action: &UserAction, machine: &dyn Machine) -> Option<Portable> {
        let (user_action, event) = match *user_action {
            UserAction::Say(_) => (user_action.clone(), None),
            UserAction::Act(nth) => (
                UserAction::Say(machine.offers().actions.get(nth as usize)?.text.as_str().into()),
                None,
            ),
            UserAction::Fire(nth)
            | UserAction::Drop(nth)
            | UserAction::Copy(nth)
            | UserAction::Delay(nth, _) => (
                user_action.clone(),
                Some(machine.offers().events.get(nth as usize)?.label.clone()),
            ),
        };
        Some(Portable { user_action, event })
    }

    fn is_request(&self, entry: &Entry) -> bool {
        matches!(&self.user_action, UserAction::Say(text) if entry.is_request(text))
    }

    /// Its user action on a machine, if it is possible there.
    fn on(&self, machine: &dyn Machine) -> Option<UserAction> {
        let nth = || {
            let events = machine.offers().events;
            Some(events.iter().position(|event| Some(&event.label) == self.event.as_ref())? as u32)
        };
        let user_action = match &self.user_action {
            UserAction::Fire(_) => UserAction::Fire(nth()?),
            UserAction::Drop(_) => UserAction::Drop(nth()?),
            UserAction::Copy(_) => UserAction::Copy(nth()?),
            UserAction::Delay(_, span) => UserAction::Delay(nth()?, *span),
            action => action.clone(),
        };
        machine.describe(&user_action).ok().map(|_| user_action)
    }

    /// After how many steps it is possible, if that is soon, and its user action then.
    pub fn soonest(&self, machine: &dyn Machine) -> Option<(u64, UserAction)> {
        let mut scout = machine.fork();
        for steps in 0..STEPS_LATE {
            if let Some(user_action) = self.on(&*scout) {
                return Some((steps, user_action));
            }
            scout.next_due()?;
            scout.advance(Time::END, 1, None);
        }
        None
    }

    /// Does it at the playhead, or as soon as it is possible. If it is not, the run stays where it is.
    pub fn take(&self, run: &mut Run) -> Option<()> {
        let (steps, user_action) = self.soonest(run.machine())?;
        run.advance(Time::END, steps);
        run.take(user_action).ok()
    }
}

/// A press of the user's in a run that waits for the user.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Press {
    /// What its button said.
    pub label: String,
    /// The step after which it was made.
    pub step: u64,
    /// Whether it is *Break it*, or does the same.
    pub is_fault: bool,
    when: When,
    /// `None` for a fault that is planned again.
    action: Option<Portable>,
    /// The text of the first field that such a fault has sent.
    typed: Option<String>,
}

impl Press {
    /// *Break it*, at the outcome of the press before it.
    pub fn fault(typed: Option<String>) -> Press {
        let (label, when) = ("Break it".to_owned(), When::AtOutcome(Time::ZERO));
        Press { label, step: 0, is_fault: true, when, action: None, typed }
    }
}

/// When a press was made, seen from the press before it.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
enum When {
    /// After so many steps on the way to that one's outcome.
    During(u64, Time),
    /// At that outcome. The clock may have run on, but nothing has happened.
    AtOutcome(Time),
    /// After further heartbeats.
    Later(Instant),
}

/// The presses that made these recorded inputs. The machine stands before the first of them, just after a press or at
/// the start of its run.
pub fn presses(entry: &Entry, machine: &dyn Machine, mut inputs: &[RecordedInput]) -> Vec<Press> {
    let (mut machine, mut presses) = (machine.fork(), Vec::new());
    while let Some(input) = inputs.first() {
        let gap = (input.step - 1).saturating_sub(machine.step());
        let to_outcome = entry.play.steps_to_outcome(entry, &*machine);
        machine.advance(Time::END, gap.min(to_outcome), None);
        let mut when = match gap < to_outcome {
            true => When::During(gap, input.at),
            false => When::AtOutcome(input.at),
        };
        let mut fault = planned_fault(entry, &*machine, inputs);
        if gap > to_outcome && fault.is_some() {
            // The fault itself has let these steps pass.
            when = When::AtOutcome(machine.now());
        } else if gap > to_outcome {
            machine.advance(Time::END, gap - to_outcome, None);
            when = When::Later(Instant::of(input, &*machine));
            fault = planned_fault(entry, &*machine, inputs);
        }
        let (fault, typed) = fault.unzip();
        let (step, count) = (machine.step(), fault.as_ref().map_or(1, |it| it.actions(0).count()));
        let (is_fault, action) = (fault.is_some(), Portable::of(&input.user_action, &*machine));
        // One ordinary request stays the user's own, whatever the fault would send under other parameters.
        let fault =
            fault.filter(|_| count > 1 || !action.as_ref().is_some_and(|it| it.is_request(entry)));
        let action = action.filter(|_| fault.is_none());
        let label = fault.map(|fault| fault.label);
        let Some(label) = label.or_else(|| machine.describe(&input.user_action).ok()) else {
            break;
        };
        presses.push(Press { label, step, is_fault, when, action, typed: typed.flatten() });
        for input in inputs.split_off(..count).unwrap_or_default() {
            apply(&mut *machine, input, None);
        }
    }
    presses
}

/// Plays to a recorded input, and takes it.
pub(super) fn apply(
    machine: &mut dyn Machine,
    input: &RecordedInput,
    mut watch: Option<&mut Watch>,
) {
    machine.advance(
        Time::END,
        (input.step - 1).saturating_sub(machine.step()),
        watch.as_deref_mut(),
    );
    _ = machine.apply(&RecordedInput { at: input.at.max(machine.now()), ..input.clone() }, watch);
}

/// The fault of *Break it*, if the inputs begin with it, and the text of the first field that it has sent.
fn planned_fault(
    entry: &Entry,
    machine: &dyn Machine,
    inputs: &[RecordedInput],
) -> Option<(Fault, Option<String>)> {
    let plan = |typed: Option<&str>| {
        let fault = entry.fault_with(machine, typed)?;
        let inputs = inputs.get(..fault.actions(0).count())?;
        let recorded = inputs.iter().map(|input| (input.step, &input.user_action));
        let is_it = !inputs.is_empty() && fault.actions(machine.step()).eq(recorded);
        is_it.then(|| (fault, typed.map(str::to_owned)))
    };
    plan(None).or_else(|| {
        // A typed text stands at the end of an action. Requests alone are the user's own.
        let next = &inputs[..inputs.len().min(INPUTS_WITH_TEXT)];
        let texts = Vec::from_iter(next.iter().filter_map(|input| match &input.user_action {
            UserAction::Say(text) => Some(&**text),
            _ => None,
        }));
        let has_fault = texts.len() < next.len() || texts.iter().any(|it| !entry.is_request(it));
        (has_fault && !entry.play.fields.is_empty()).then_some(())?;
        let mut ends = texts
            .iter()
            .flat_map(|text| text.match_indices([' ', ':']).take(2).map(|(at, _)| &text[at + 1..]));
        ends.find_map(|typed| plan(Some(typed)))
    })
}

/// What became of replayed presses.
#[derive(Debug, Default)]
pub struct Replayed {
    /// Where the last possible press was made. The run stands just after that press.
    pub last: Option<Playhead>,
    /// The labels of those that were not possible.
    pub left_out: Vec<String>,
}

/// Makes these presses in a run without recorded inputs.
pub fn replay(entry: &Entry, run: &mut Run, presses: &[Press]) -> Replayed {
    let (mut replayed, mut end) = (Replayed::default(), run.playhead());
    for press in presses {
        let to_outcome = entry.play.steps_to_outcome(entry, run.machine());
        let steps = if let When::During(steps, _) = press.when { steps } else { to_outcome };
        run.advance(Time::END, steps.min(to_outcome));
        match press.when {
            When::During(_, at) | When::AtOutcome(at) => {
                run.wait(at);
                run.idle_until(at);
            }
            When::Later(instant) => instant.reach(run),
        }
        let here = run.playhead();
        let made = match &press.action {
            Some(action) => action.take(run),
            None => entry
                .fault_with(run.machine(), press.typed.as_deref())
                .and_then(|fault| fault.take(run).ok()),
        };
        match made {
            Some(()) => (replayed.last, end) = (Some(here), run.playhead()),
            None => replayed.left_out.push(press.label.clone()),
        }
    }
    _ = run.seek_playhead(end);
    replayed
}

/// The step after which the latest press before the playhead was made.
pub fn latest_press(entry: &Entry, run: &Run) -> Option<u64> {
    let inputs = &run.recipe().inputs;
    let inputs = &inputs[..inputs.partition_point(|input| input.step <= run.playhead().step)];
    let (earlier, latest) = inputs.split_at(inputs.len().saturating_sub(INPUTS_OF_FAULT));
    let machine = run.machine_at(earlier.last().map_or(0, |input| input.step));
    Some(presses(entry, &*machine, latest).last()?.step)
}

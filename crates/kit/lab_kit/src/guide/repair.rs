//! The rules that tell a repair from a setting that only avoids the failure.
//!
//! A system that does nothing breaks no law, and nearly any parameter moves a crash to a harmless moment. So changed
//! parameters that meet a task's goals in its one run are tested further.

use super::goal::Spread;
use super::judging::{Judging, Ruling, SEEDS, pause};
use super::{Goal, Task, verdict};
use crate::Entry;
use kernel::{Machine, Recipe, RecordedInput, Run, Time, UserAction, Verdict, link};

/// The key of the parameter that leaves out a rule. Its default is the right protocol.
const MISTAKE: &str = "mistake";
/// The most steps that a repaired system may take for each step of the task, to cover the same time.
const STEP_FACTOR: u64 = 5;
/// The numbers of steps by which the task's actions are moved.
const SHIFTS: std::ops::RangeInclusive<i64> = -6..=12;
/// The number of steps that are judged after moved actions.
const STEPS_AFTER_SHIFT: u64 = 200;

/// A sentence that says why a setting is no repair, if it is none.
type Objection = Result<Option<String>, String>;

/// The start of a task, against which repairs are tested.
pub(super) struct Baseline<'a> {
    entry: &'a Entry,
    task: &'a Task<'a>,
    start: &'a Recipe,
    /// The instant that the judged steps reach. A run that comes to rest has no such limit.
    end: Time,
    /// The start without its mistake, or else the default design under its scenario. It shows what can be asked of
    /// a right system: one that waits for a crashed server does less than one that wrongly carries on.
    standard: Vec<i64>,
}

impl<'a> Baseline<'a> {
    pub fn new(entry: &'a Entry, task: &'a Task<'a>, start: &'a Recipe) -> Result<Self, String> {
        let mut run = entry.start(start.clone())?;
        run.advance(Time::END, task.steps);
        let end = run.next_instant().map_or(Time::END, |_| run.playhead().at);
        let mut standard = start.params.clone();
        match mistake(entry, &start.params) {
            Some(at) => standard[at] = entry.params[at].default,
            None => standard = with_scenario(entry, start, &entry.defaults()),
        }
        Ok(Baseline { entry, task, start, end, standard })
    }

    /// The first objection to parameter values that meet the task's goals.
    pub async fn objection(&self, params: &[i64]) -> Objection {
        let rules = [
            Self::stalls,
            Self::changes_scenario,
            Self::keeps_mistake,
            Self::avoids_action,
            Self::breaks_another_law,
        ];
        for rule in rules {
            pause().await;
            if let Some(objection) = rule(self, params)? {
                return Ok(Some(objection));
            }
        }
        Ok(None)
    }

    /// The objection to a system that does less than half of the work in the same time.
    fn stalls(&self, params: &[i64]) -> Objection {
        let inputs = &self.start.inputs;
        for work in self.entry.practice.scenario.work {
            // Where the task's faults stop all work, it is measured without them. A first action may be the work.
            for given in [inputs.len(), 0, inputs.len().min(1)] {
                let done = |params| work.done(self.entry, &self.play(params, &inputs[..given])?.0);
                let ((label, is), (_, was)) = (done(params)?, done(&self.start.params)?);
                if was > 0 && 2 * is >= was {
                    break;
                }
                let needed = done(&self.standard).map_or(was, |(_, it)| it.min(was)).div_ceil(2);
                if is < needed {
                    return Ok(Some(format!(
                        "A fix must keep the system working. The count of “{label}” falls from {was} to {is}, and \
                         must be at least {needed}."
                    )));
                }
                if needed > 0 {
                    break;
                }
            }
        }
        Ok(None)
    }

    /// The objection to a setting that fails once workload and faults are those of the task again.
    fn changes_scenario(&self, params: &[i64]) -> Objection {
        let restored = with_scenario(self.entry, self.start, params);
        let Some(at) = (0..params.len()).find(|&at| params[at] != restored[at]) else {
            return Ok(None);
        };
        if self.meets_goals(&restored) {
            if let Some(objection) = Judging::new(self.objection(&restored)).finish()? {
                return Ok(Some(objection));
            }
            let run = self.judged_run(&restored)?;
            let findings = self.task.goals.iter().map(|goal| goal.finding(self.entry, &run));
            let mut ruling = Ruling::of(Vec::new(), None, findings.collect::<Result<_, _>>()?);
            Judging::new(self.try_luck(&run, &mut ruling)).finish()?;
            if ruling.outcome.is_solved() {
                return Ok(None);
            }
        }
        Ok(Some(format!(
            "Changing “{}” only avoids the problem. A fix must work under the task's own workload and faults.",
            self.entry.params[at].label
        )))
    }

    /// The objection to a new mistake, and to one that causes the failure and could have been switched off.
    fn keeps_mistake(&self, params: &[i64]) -> Objection {
        let Some(at) = mistake(self.entry, params) else { return Ok(None) };
        let is_kept = self.task.allows_param(MISTAKE)
            && (params[at] != self.start.params[at] || self.meets_goals(&self.standard));
        Ok(is_kept.then(|| {
            format!(
                "The mistake “{}” is switched on. This run only hides it.",
                self.entry.params[at].in_words(params[at])
            )
        }))
    }

    /// The objection to a setting without the server or link that an action of the task is about.
    fn avoids_action(&self, params: &[i64]) -> Objection {
        let left_out = |params| self.play(params, &self.start.inputs).map(|(_, action)| action);
        let is_possible = |params| left_out(params) == Ok(None);
        let action = left_out(params)?
            .filter(|_| is_possible(&self.start.params) && is_possible(&self.standard));
        Ok(action.map(|action| {
            format!("The task's action “{action}” cannot happen now. A fix must survive it.")
        }))
    }

    /// The objection to a setting that trades one failure for another, where the standard needs no such trade.
    fn breaks_another_law(&self, params: &[i64]) -> Objection {
        let run = self.judged_run(params)?;
        for (at, law) in run.laws().iter().enumerate() {
            let breaks = |run: &Run| matches!(run.verdicts()[at], Verdict::Broken(_));
            let keeps = |params| self.judged_run(params).is_ok_and(|run| !breaks(&run));
            if breaks(&run)
                && keeps(&self.start.params)
                && keeps(&self.standard)
                && self.meets_goals(&self.standard)
            {
                return Ok(Some(format!("This change violates another property: “{}”.", law.name)));
            }
        }
        Ok(None)
    }

    /// Judges the laws and figures that a run meets again: under other seeds, and with the task's actions moved.
    pub async fn try_luck(&self, own: &Run, ruling: &mut Ruling) -> Result<(), String> {
        let (entry, Recipe { seed, inputs, .. }) = (self.entry, self.start);
        let (mut spreads, mut kept, mut laws) = (Vec::new(), Vec::new(), Vec::new());
        for (at, goal) in self.task.goals.iter().enumerate() {
            spreads.extend(Spread::of(goal).map(|spread| (at, spread)));
            if let Goal::Keep(law) = goal {
                kept.push(goal);
                // Under another seed a situation may have an innocent cause, such as a refused order.
                laws.extend((verdict(own, law)? != Verdict::NotYet).then_some(goal));
            }
        }
        let seeds = if spreads.is_empty() && laws.is_empty() { 1 } else { SEEDS };
        let shifts = SHIFTS.filter(|_| !inputs.is_empty() && !kept.is_empty());
        let timings = shifts.map(|shift| (0, Some(shift))).chain((0..seeds).map(|nth| (nth, None)));
        for (nth, shift) in timings {
            pause().await;
            let mut run = self.fresh(own.machine(), &own.recipe().params, seed.wrapping_add(nth));
            self.perform(&mut run, inputs, shift);
            if shift.is_none() {
                ruling.seeds = nth + 1;
                // Figures count over the task's steps, as in the solution's own run.
                advance(&mut run, Time::END, self.task.steps);
                for (_, spread) in &mut spreads {
                    spread.add(entry, if nth == 0 { own } else { &run })?;
                }
            }
            self.play_on(&mut run, shift);
            for goal in if nth == 0 { &kept } else { &laws } {
                let Some(step) = goal.decided_at(entry, &run)? else { continue };
                let timing = match nth {
                    0 => "It fails with other timing.".to_owned(),
                    _ => format!("It fails under seed {:x}.", run.recipe().seed),
                };
                let how = goal.judge(entry, &run)?.1;
                ruling.outcome.violated_rule =
                    Some(format!("This setting is only lucky. {timing} {how}"));
                run.seek(step).map_err(|drift| drift.to_string())?;
                ruling.missed = Some(link::write(entry.params, &run));
                return Ok(());
            }
        }
        for (at, spread) in spreads {
            ruling.findings[at] = spread.finding();
            ruling.outcome.goals[at] = ruling.findings[at].outcome();
            ruling.missed = ruling.missed.take().or(spread.missed());
        }
        Ok(())
    }

    fn recipe(&self, params: &[i64]) -> Recipe {
        Recipe { params: params.to_vec(), ..self.start.clone() }
    }

    /// The task's run under these parameter values, at its last judged step.
    fn judged_run(&self, params: &[i64]) -> Result<Run, String> {
        let mut run = self.entry.start(self.recipe(params))?;
        run.advance(Time::END, self.task.steps);
        Ok(run)
    }

    fn meets_goals(&self, params: &[i64]) -> bool {
        self.judged_run(params).is_ok_and(|run| {
            self.task.goals.iter().all(|goal| matches!(goal.judge(self.entry, &run), Ok((true, _))))
        })
    }

    /// A run without actions. It shares what the machine's model has computed.
    fn fresh(&self, machine: &dyn Machine, params: &[i64], seed: u64) -> Run {
        Run::new(machine.reseeded(seed), Recipe { seed, inputs: Vec::new(), ..self.recipe(params) })
    }

    /// The run with these actions at their instants, and the first action that was impossible.
    fn play(
        &self,
        params: &[i64],
        inputs: &'a [RecordedInput],
    ) -> Result<(Run, Option<&'a str>), String> {
        let mut run = self.entry.start(Recipe { inputs: Vec::new(), ..self.recipe(params) })?;
        let left_out = self.perform(&mut run, inputs, None);
        self.play_on(&mut run, None);
        Ok((run, left_out))
    }

    /// Plays actions at their instants, or at their steps plus a shift. Returns the first action that was impossible.
    fn perform(
        &self,
        run: &mut Run,
        inputs: &'a [RecordedInput],
        shift: Option<i64>,
    ) -> Option<&'a str> {
        let mut left_out = None;
        for input in inputs {
            match shift {
                Some(shift) => advance(run, Time::END, input.step.saturating_add_signed(shift - 1)),
                None => advance(run, input.at, self.task.steps.saturating_mul(STEP_FACTOR)),
            }
            if let (Err(_), UserAction::Say(action)) =
                (run.take(input.user_action.clone()), &input.user_action)
            {
                left_out = left_out.or(Some(&**action));
            }
        }
        left_out
    }

    /// Plays on after the actions, for as long as the task's own run lasts.
    fn play_on(&self, run: &mut Run, shift: Option<i64>) {
        match shift {
            Some(_) => _ = run.advance(self.end, STEPS_AFTER_SHIFT),
            None if self.end == Time::END => advance(run, Time::END, self.task.steps),
            None => advance(run, self.end, self.task.steps.saturating_mul(STEP_FACTOR)),
        }
    }
}

/// Plays to an instant, but not past a step.
fn advance(run: &mut Run, until: Time, step: u64) {
    run.advance(until, step.saturating_sub(run.playhead().step));
}

/// Parameter values with the scenario of a recipe in place of their own.
fn with_scenario(entry: &Entry, recipe: &Recipe, params: &[i64]) -> Vec<i64> {
    let mut params = params.to_vec();
    for (at, param) in entry.params.iter().enumerate() {
        let scenario = entry.practice.scenario;
        if scenario.has(param.key)
            || scenario.has(&[param.key, "=", &param.write(params[at])].concat())
        {
            params[at] = recipe.params[at];
        }
    }
    params
}

/// The place of the parameter for mistakes, if these values switch one on.
fn mistake(entry: &Entry, params: &[i64]) -> Option<usize> {
    entry
        .params
        .iter()
        .zip(params)
        .position(|(param, value)| param.key == MISTAKE && *value != param.default)
}

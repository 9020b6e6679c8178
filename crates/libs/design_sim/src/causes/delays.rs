//! Why a request or a job took long.

use super::{Case, Reason, bottleneck_words, time};
use crate::gauges::bottleneck::{Bottleneck, Cause};
use crate::plan::{Action, Caller, OpId, Outage, PartId, Trouble};
use crate::system::call::Outcome;
use crate::system::timing::Waited;
use crate::system::trace::{Bar, Trace};
use number_words::{percentage, share};

impl Case<'_> {
    /// The reason why calls wait at the part of an op.
    pub(super) fn root_cause(&self, op: OpId) -> Reason {
        let plan = &self.model.plan;
        let reached = plan.awaited(op);
        let found =
            self.bottleneck(op).filter(|it| matches!(it.cause, Cause::Cores | Cause::Lock { .. }));
        let busiest = |part: Option<PartId>| {
            let steps =
                reached.iter().filter(|it| **it != op || reached.len() == 1 || part.is_some());
            let steps = steps.filter(|it| part.is_none_or(|part| plan.op(**it).part == part));
            let leaves = steps.filter(|it| !matches!(plan.op(**it).action, Action::Run { .. }));
            leaves.max_by_key(|it| self.tally.ops[usize::from(**it)].time).copied()
        };
        if let Some((found, guilty)) = found.and_then(|it| Some((it, busiest(Some(it.part))?))) {
            let (cause, load) = (bottleneck_words(self.model, found), self.main_load(found));
            return (Some(guilty), format!("The cause: {cause}.{}", load.unwrap_or_default()));
        }
        if 2 * self.tally.ops[usize::from(op)].waits[Waited::Link as usize] > self.thread_time(op)
            && matches!(plan.op(op).action, Action::Run { .. })
        {
            return (Some(op), "Transfers hold its threads while their bytes move.".to_owned());
        }
        match busiest(None).filter(|_| matches!(plan.op(op).action, Action::Run { .. })) {
            Some(step) if self.tally.ops[usize::from(step)].cut_off > 0 => (
                Some(step),
                format!(
                    "A partition kept {} from answering {}.",
                    self.part(step),
                    self.model.op_name(step)
                ),
            ),
            Some(step) if matches!(plan.op(step).action, Action::Limit(_)) => (
                Some(step),
                format!("They wait for their turn at the limit in {}.", self.part(step)),
            ),
            Some(step) => (
                Some(step),
                format!(
                    "Most of their time goes to {} at {}.",
                    self.model.op_name(step),
                    self.part(step)
                ),
            ),
            None => {
                let busy = percentage(self.tally.part_busy(plan, plan.op(op).part));
                (Some(op), format!("Its CPU was at {busy} {}.", self.period()))
            }
        }
    }

    /// The sentence that names the step with most calls at a part whose cores are all busy.
    fn main_load(&self, found: Bottleneck) -> Option<String> {
        let (plan, sent) = (&self.model.plan, |op: &OpId| self.tally.ops[usize::from(*op)].sent);
        let is_call =
            |op: OpId| plan.op(op).part == found.part && plan.op(op).action.data().is_some();
        let op = (0..plan.ops.len() as OpId).filter(|op| is_call(*op)).max_by_key(sent)?;
        let share = percentage(share(sent(&op), self.tally.of_ops(is_call).sent));
        (found.cause == Cause::Cores)
            .then(|| format!(" {share} of its calls are {}.", self.model.op_name(op)))
    }

    /// The time for which the calls of an endpoint have held threads.
    fn thread_time(&self, op: OpId) -> u64 {
        self.tally.ops[usize::from(op)].held
    }

    /// The calls that hold most of the threads for which an op waits. They may be those of another endpoint.
    pub(super) fn thread_holder(&self, op: OpId) -> OpId {
        let plan = &self.model.plan;
        let is_rival = |it: &OpId| {
            plan.op(*it).part == plan.op(op).part
                && matches!(plan.op(*it).action, Action::Run { .. })
        };
        (0..plan.ops.len() as OpId)
            .filter(is_rival)
            .max_by_key(|it| self.thread_time(*it))
            .unwrap_or(op)
    }

    /// The longest delay on a path of calls.
    pub(super) fn slowest(&self, path: &[&Bar], who: &str) -> Option<Reason> {
        let (model, plan) = (self.model, &self.model.plan);
        let waited = |bar: &Bar| bar.timing.waited.map_or(0, |it| it.1);
        let served = |bar: &Bar| match plan.op(bar.op).action {
            Action::Run { .. } if bar.timing.is_cut_off => bar.left() - bar.timing.sent,
            Action::Run { .. } if bar.timing.is_far => 2 * plan.far_hop,
            Action::Run { .. } => 0,
            _ => (bar.left() - bar.timing.sent).saturating_sub(waited(bar)),
        };
        let bar = path.iter().max_by_key(|bar| waited(bar).max(served(bar)))?;
        if let Some(reason) = self.pause(path, who, waited(bar).max(served(bar))) {
            return Some(reason);
        }
        let whole = path.first().map(|first| (first.op, first.left() - first.timing.sent));
        if let Some((op, length)) = whole.filter(|it| waited(bar).max(served(bar)) < it.1 / 10) {
            let (guilty, root) = self.root_cause(op);
            return Some((guilty, format!("{who} took {} in many calls. {root}", time(length))));
        }
        if let Some(storm) = self.reconnect_storm(bar).filter(|_| waited(bar) > served(bar)) {
            let why =
                format!("{who} waited {} at {}. {storm}", time(waited(bar)), self.part(bar.op));
            return Some((Some(bar.op), why));
        }
        let (op, part, step) = (bar.op, self.part(bar.op), model.op_name(bar.op));
        let (wait, work) = (time(waited(bar)), time(served(bar)));
        let data = plan.op(op).action.data();
        let why = match bar.timing.waited.filter(|_| waited(bar) > served(bar)) {
            // The holder of a lock may itself wait for a core.
            Some((Waited::Lock, _)) if self.tally.machine_busy(bar.machine?) < 0.9 => {
                format!(
                    "{who} waited {wait} in {part} for the lock of {}: its writes take turns.",
                    model.record_name(data?, bar.key)
                )
            }
            Some((Waited::Core | Waited::Lock, _)) => {
                let cause = match self.tally.machine_busy(bar.machine?) {
                    busy @ 0.7.. => {
                        format!("That machine’s CPU was at {} {}.", percentage(busy), self.period())
                    }
                    _ => "For a while, that machine had more work than cores.".to_owned(),
                };
                format!("{who} waited {wait} for a core of {part}. {cause}")
            }
            Some((Waited::Link, _)) => {
                let busy = percentage(self.tally.link_busy(plan, bar.machine?));
                let far = if bar.timing.is_far { ", in another region" } else { "" };
                format!(
                    "The bytes of {step} needed {wait} at {part}{far}. That link was {busy} full {}.",
                    self.period()
                )
            }
            Some((Waited::Pause, _)) => format!("{who} waited {wait}, because {part} was paused."),
            Some((Waited::Token, _)) => {
                format!("{who} waited {wait} for its turn at the limit in {part}.")
            }
            Some(_) => {
                let (guilty, root) = self.root_cause(self.thread_holder(op));
                return Some((
                    guilty,
                    format!("{who} waited {wait} for a thread of {part}. {root}"),
                ));
            }
            None if bar.timing.is_cut_off => format!(
                "A partition kept {part} from answering {step}, and {} waited {work}.",
                self.caller(op)
            ),
            None if bar.timing.is_slowed => format!(
                "The step {step} took {work}, because {} was slow.",
                model.machine_name(bar.machine?)
            ),
            None if plan.site(plan.op(op).part).is_sync
                && plan.site(plan.op(op).part).spread > 1
                && bar.timing.effect.is_some() =>
            {
                format!(
                    "The step {step} took {work}: {part} waits for its replica in another region."
                )
            }
            None if bar.timing.is_far && served(bar) < 4 * plan.far_hop => format!(
                "The step {step} went to {part} in the region {}. That round trip takes {}.",
                model.region_name(plan.region(bar.machine?)),
                time(2 * plan.far_hop)
            ),
            None if bar.timing.is_dropped => format!(
                "The third-party API {part} never answered {step}, and {} waited {work}.",
                self.caller(op)
            ),
            None if bar.timing.has_stalled => {
                format!("A call stalled at {part}, so {step} took {work}.")
            }
            None => format!("The step {step} took {work} at {part}."),
        };
        let is_parallel = plan.op(op).options.each.is_some() && plan.op(op).at_once > 1;
        Some((
            Some(op),
            if is_parallel { why + " The slowest of the parallel calls decides." } else { why },
        ))
    }

    /// The back-off before a retry on a path, if it is longer than this.
    fn pause(&self, path: &[&Bar], who: &str, longest: u64) -> Option<Reason> {
        let pause = |failed: &Bar| {
            let is_retry = |it: &&&Bar| {
                (it.op, it.key) == (failed.op, failed.key) && it.timing.sent >= failed.left()
            };
            path.iter().filter(is_retry).map(|retry| retry.timing.sent - failed.left()).min()
        };
        let failed = path.iter().filter(|bar| bar.outcome.is_failure());
        let (length, bar) =
            failed.filter_map(|bar| Some((pause(bar)?, bar))).max_by_key(|it| it.0)?;
        let origin =
            path.iter().filter(|it| it.outcome == bar.outcome).max_by_key(|it| it.timing.number)?;
        let (part, failure) = (self.part(origin.op), origin.outcome.word());
        let why = format!(
            "{who} failed at {part}: {failure}. Then {} waited {} before its retry.",
            self.caller(bar.op),
            time(length)
        );
        (length > longest).then_some((Some(origin.op), why))
    }

    /// The reason why a job of a request took long.
    pub(super) fn lagging(&self, trace: &Trace) -> Option<Reason> {
        let (model, plan) = (self.model, &self.model.plan);
        let (jobs, longest) = (|| trace.jobs(plan), trace.longest_job(plan)?);
        let (op, length) = (longest.op, time(longest.end - longest.timing.sent));
        let (queue, job) = (self.caller(op), model.op_words(op).1);
        if jobs().filter(|bar| bar.outcome == Outcome::Limited).count() > 1 {
            return Some((
                Some(op),
                format!(
                    "The job “{job}” was over a limit again and again, and went back to {queue}."
                ),
            ));
        }
        if jobs()
            .filter(|bar| {
                bar.machine.is_some() && bar.outcome.is_failure() && bar.outcome != Outcome::Open
            })
            .count()
            > 1
        {
            let failed = trace.bars.iter().filter(|bar| {
                bar.outcome.is_failure() && bar.outcome != Outcome::Open || bar.is_late()
            });
            let origin = failed.max_by_key(|bar| bar.timing.number)?;
            let (step, part) = (model.op_name(origin.op), self.part(origin.op));
            return Some((
                Some(origin.op),
                format!("The job “{job}” failed again and again, at {step} in {part}."),
            ));
        }
        if longest.machine.is_some() {
            let (guilty, _) = self.root_cause(op);
            return Some((
                guilty,
                format!("One job “{job}” ran for {length}, and blocked its partition of {queue}."),
            ));
        }
        let delay = plan.ops.iter().find_map(|send| match send.action {
            Action::Send { delay } if send.next == Some(op) => Some(delay),
            _ => None,
        });
        if let Some(delay) = delay.filter(|delay| 2 * delay >= longest.end - longest.timing.sent) {
            return Some((
                Some(op),
                format!("The job “{job}” has a delay of {} in {queue}.", time(delay)),
            ));
        }
        let is_during = |outage: &&Outage| {
            let is_over = outage.lasts.is_some_and(|lasts| outage.at + lasts < longest.timing.sent);
            outage.at < longest.end && !is_over
        };
        let parts: Vec<PartId> = plan.reached(op).iter().map(|it| plan.op(*it).part).collect();
        let is_needed = |part| parts.contains(&part) || plan.op(op).caller == Caller::Part(part);
        let trouble = |outage: &Outage| match outage.trouble {
            Trouble::Death(part) | Trouble::Slowdown(part, _) | Trouble::Pause(part)
                if !is_needed(part) =>
            {
                None
            }
            _ => Some(self.trouble_words(outage)),
        };
        let overloaded =
            self.bottleneck(op).filter(|it| matches!(it.cause, Cause::Cores | Cause::Lock { .. }));
        if let Some(trouble) =
            plan.outages.iter().filter(is_during).find_map(trouble).filter(|_| overloaded.is_none())
        {
            return Some((
                Some(op),
                format!("The job “{job}” waited {length} in {queue}, after {trouble}."),
            ));
        }
        let (guilty, root) = self.root_cause(op);
        Some((
            guilty,
            format!("The job “{job}” waited {length} in {queue}, behind earlier jobs. {root}"),
        ))
    }
}

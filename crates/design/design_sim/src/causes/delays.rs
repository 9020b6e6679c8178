//! Where a request or a job spent its time.

use super::failures::{has_failed, origin};
use super::{Case, Reason, time};
use crate::plan::{Action, Caller};
use crate::system::call::Outcome;
use crate::system::timing::Waited;
use crate::system::trace::{Bar, Trace};
use number_words::percentage;

impl Case<'_> {
    /// The longest delay on a path of calls.
    pub(super) fn slowest(&self, path: &[&Bar], who: &str) -> Option<Reason> {
        let (model, plan) = (self.model, &self.model.plan);
        let waited = |bar: &Bar| bar.timing.waited.map_or(0, |it| it.1);
        let served = |bar: &Bar| match plan.op(bar.op).action {
            _ if bar.timing.is_hung => bar.left() - bar.timing.sent,
            Action::Run { .. } | Action::Forward(_) if bar.timing.is_cut_off => {
                bar.left() - bar.timing.sent
            }
            Action::Run { .. } | Action::Forward(_) if bar.timing.is_far => 2 * plan.far_hop,
            Action::Run { .. } | Action::Forward(_) => 0,
            _ => (bar.left() - bar.timing.sent).saturating_sub(waited(bar)),
        };
        let bar = path.iter().max_by_key(|bar| waited(bar).max(served(bar)))?;
        if let Some(reason) = self.pause(path, who, waited(bar).max(served(bar))) {
            return Some(reason);
        }
        let whole = path.first().map(|first| (first.op, first.left() - first.timing.sent));
        if let Some((op, length)) = whole.filter(|it| waited(bar).max(served(bar)) < it.1 / 10) {
            return Some(self.with_load(op, format!("{who} took {} in many calls.", time(length))));
        }
        if let Some(storm) = self.reconnect_storm(bar).filter(|_| waited(bar) > served(bar)) {
            let why = format!(
                "{who} waited {} at {}. {storm}",
                time(waited(bar)),
                self.component(bar.op)
            );
            return Some((Some(bar.op), why));
        }
        let (op, component, step) = (bar.op, self.component(bar.op), model.op_name(bar.op));
        let (wait, work) = (time(waited(bar)), time(served(bar)));
        let data = plan.op(op).action.data();
        let why = match bar.timing.waited.filter(|_| waited(bar) > served(bar)) {
            // The holder of a lock may itself wait for a core.
            Some((Waited::Lock, _)) if self.tally.machine_busy(bar.machine?) < 0.9 => {
                format!(
                    "{who} waited {wait} in {component} for the row lock of {}.",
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
                format!("{who} waited {wait} for a core of {component}. {cause}")
            }
            Some((Waited::Link, _)) => {
                let busy = percentage(self.tally.link_busy(plan, bar.machine?));
                let far = if bar.timing.is_far { ", in another region" } else { "" };
                format!(
                    "The bytes of {step} needed {wait} at {component}{far}. That link was {busy} full {}.",
                    self.period()
                )
            }
            Some((Waited::Table, _)) => {
                format!("{who} waited {wait} for a locked table of {component}.")
            }
            Some((Waited::Replica, _)) if bar.timing.is_cut_off => {
                format!("A partition kept {component} from its replica, so {step} waited {wait}.")
            }
            Some((Waited::Replica, _)) => {
                format!("{who} waited {wait} for a dead synchronous replica of {component}.")
            }
            Some((Waited::Pause, _)) => {
                format!("{who} waited {wait}, because {component} was paused.")
            }
            Some((Waited::Token, _)) => {
                format!("{who} waited {wait} for its turn at the limit in {component}.")
            }
            Some((Waited::Connection, _)) => {
                let why = format!(
                    "{who} waited {wait} in the connection pool of {} for a connection to {component}.",
                    self.caller(op)
                );
                return Some(self.with_load(op, why));
            }
            Some((Waited::Thread | Waited::Queue, _)) => {
                return Some(
                    self.with_load(op, format!("{who} waited {wait} for a thread of {component}.")),
                );
            }
            None if bar.timing.is_hung || bar.timing.barrier.is_some() => self.failure(bar),
            None if bar.timing.is_cut_off => format!(
                "A partition kept {component} from answering {step}, and {} waited {work}.",
                self.caller(op)
            ),
            None if bar.timing.is_slowed => format!(
                "The step {step} took {work}, because {} was slow.",
                model.machine_name(bar.machine?)
            ),
            None if plan.site(plan.op(op).component).is_sync
                && plan.site(plan.op(op).component).spread > 1
                && bar.timing.effect.is_some() =>
            {
                format!(
                    "The step {step} took {work}: {component} waits for its replica in another region."
                )
            }
            None if bar.timing.is_far && served(bar) < 4 * plan.far_hop => format!(
                "The step {step} went to {component} in the region {}. That round trip takes {}.",
                model.region_name(plan.region(bar.machine?)),
                time(2 * plan.far_hop)
            ),
            None if bar.timing.is_dropped => format!(
                "The third-party API {component} never answered {step}, and {} waited {work}.",
                self.caller(op)
            ),
            None if bar.timing.has_stalled => {
                format!("A call stalled at {component}, so {step} took {work}.")
            }
            None => format!("The step {step} took {work} at {component}."),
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
        let (component, failure) = (self.component(origin.op), origin.outcome.word());
        let why = format!(
            "{who} failed at {component}: {failure}. Then {} waited {} before its retry.",
            self.caller(bar.op),
            time(length)
        );
        (length > longest).then_some((Some(origin.op), why))
    }

    /// Where the oldest job waits that is not done.
    pub(super) fn oldest_job(&self) -> Option<Reason> {
        let system = &self.state.system;
        let op = system.jobs().chain(system.unsent()).min_by_key(|job| job.queued.0)?.op;
        let why = match self.model.plan.op(op).caller {
            Caller::Component(_) => {
                format!(
                    "The oldest job in {} still waits for {}.",
                    self.caller(op),
                    self.component(op)
                )
            }
            _ => {
                format!("The oldest message for {} still waits in the outbox.", self.component(op))
            }
        };
        Some((Some(op), why))
    }

    /// Where a job of a request spent its time.
    pub(super) fn lagging(&self, trace: &Trace) -> Option<Reason> {
        let (model, plan) = (self.model, &self.model.plan);
        let relayed = trace.bars.iter().rfind(|bar| plan.op(bar.op).options.has_outbox);
        if let Some(bar) = relayed.filter(|bar| 2 * bar.end.saturating_sub(trace.sent) > trace.lag)
        {
            let why = format!(
                "A message for {} waited {} in the outbox.",
                self.component(bar.op),
                time(bar.end - trace.sent)
            );
            return Some((Some(bar.op), why));
        }
        let longest = trace.longest_job(plan)?;
        let failed = || trace.jobs(plan).filter(|bar| has_failed(bar));
        let has_waited = 2 * (longest.end - longest.timing.sent) > trace.lag;
        let last_failure = failed().last().filter(|_| !has_waited || failed().count() > 1);
        let (op, length) =
            (last_failure.unwrap_or(longest).op, time(longest.end - longest.timing.sent));
        let (queue, job, consumer) = (self.caller(op), model.op_words(op).1, self.component(op));
        if let Some(bar) = last_failure {
            let origin = origin(plan, trace, bar);
            let how = if failed().count() > 1 { " again and again" } else { "" };
            let why = format!(
                "The job “{job}” failed{how}, and went back to {queue}. {}",
                self.failure(origin)
            );
            return Some((Some(origin.op), why));
        }
        let delay = plan.ops.iter().find_map(|send| match send.action {
            Action::Send { delay } if send.deliveries.contains(&op) => Some(delay),
            _ => None,
        });
        let is_ordered = matches!(plan.op(op).caller, Caller::Component(queue) if !plan.site(queue).is_work_queue);
        let why = match delay {
            _ if longest.machine.is_some() && is_ordered => {
                format!("One job “{job}” ran for {length}, and blocked its partition of {queue}.")
            }
            _ if longest.machine.is_some() => {
                format!("One job “{job}” ran for {length} at {consumer}.")
            }
            Some(delay) if 2 * delay >= longest.end - longest.timing.sent => {
                format!("The job “{job}” has a delay of {} in {queue}.", time(delay))
            }
            _ if longest.outcome == Outcome::Open => {
                format!("The job “{job}” waited {length} in {queue}, and {consumer} never did it.")
            }
            _ => format!("The job “{job}” waited {length} in {queue} for {consumer}."),
        };
        let hung = trace
            .bars
            .iter()
            .find(|bar| bar.timing.is_hung)
            .map(|bar| (Some(bar.op), self.failure(bar)));
        Some(match hung.or_else(|| self.saturation(op)) {
            Some((step, load)) => (step, format!("{why} {load}")),
            None => (Some(op), why),
        })
    }
}

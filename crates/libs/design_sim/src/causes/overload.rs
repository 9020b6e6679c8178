//! Why a part that used to keep up did not in an incident. `scenarios/causes.rs` takes each cause away again.

use super::{Case, Reason, bottleneck_words, time};
use crate::gauges::bottleneck::{self, Bottleneck, Cause};
use crate::gauges::incidents::{Impaired, Incident};
use crate::gauges::{OpTally, Tally};
use crate::plan::{Action, Caller, OpId, Outage, PartId, Trouble, nanos};
use crate::simulation::kind_label;
use crate::system::timing::Waited;
use kernel::Span;
use number_words::{percentage, share};

/// A run begins with idle machines, so its utilisation is measured as if this time were missing.
const WARM_UP: Span = Span::millis(200);
/// The share of a part's calls from which retries count as a cause.
const RETRIED: f64 = 0.3;
/// The factor by which misses or the time of a call must have grown.
const GROWTH: f64 = 2.0;
/// The longest time from the end of a fault to an incident that it has started.
const AFTERMATH: Span = Span::secs(15);

/// The cause of an overload.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Root {
    /// One of its machines is slow, or has been.
    Slow(PartId),
    /// The others must do the work of a dead machine.
    Dead(PartId),
    /// The misses of this read of a cache.
    ColdCache(OpId),
    /// Its threads wait for this op, which takes longer than it did.
    FurtherOn(OpId),
    /// The repeated tries of this op.
    Retries(OpId),
    /// It works on calls of this op whose callers have given up.
    Backlog(OpId),
    /// It has too few cores or threads for its load, or one key has too many writes.
    Capacity(PartId, Cause),
}

/// An incident, and its overloaded part.
struct Overload<'a> {
    case: &'a Case<'a>,
    incident: &'a Incident,
    calm: &'a Tally,
    found: Bottleneck,
}

impl Case<'_> {
    /// The cause of the overload that the calls of an op have met.
    pub(super) fn overload(&self, first: OpId) -> Option<(Root, Reason)> {
        let (plan, incident) = (&self.model.plan, self.incident?);
        let found =
            self.bottleneck(first).filter(|it| !matches!(it.cause, Cause::Jobs | Cause::Link))?;
        let overload =
            Overload { case: self, incident, calm: &self.state.gauges.0.incidents.calm, found };
        let root = overload.root()?;
        // Retries also overload the parts before the one at which the calls fail.
        let deeper = plan
            .awaited(first)
            .into_iter()
            .filter(|_| matches!(root, Root::Retries(_) | Root::Backlog(_)))
            .find_map(|op| {
                let found =
                    bottleneck::find(plan, self.tally, None, &|part| part == plan.op(op).part);
                let other = Overload {
                    found: found
                        .filter(|it| matches!(it.cause, Cause::Cores | Cause::Lock { .. }))?,
                    ..overload
                };
                Some((other.lasting_root()?, other))
            });
        let (root, overload) = deeper.unwrap_or((root, overload));
        let guilty = match root {
            Root::FurtherOn(op) => Some(op),
            _ => overload.most(&|op| plan.op(op).part == overload.found.part, |it| it.time),
        };
        Some((root, (guilty, overload.words(root))))
    }

    /// The overloaded part on the way of an op, or on that of the calls whose threads it waits for.
    pub(super) fn bottleneck(&self, first: OpId) -> Option<Bottleneck> {
        let plan = &self.model.plan;
        let mut ops = plan.awaited(first);
        for op in ops.clone() {
            let tally = &self.tally.ops[usize::from(op)];
            if 2 * tally.waits[Waited::Thread as usize] > tally.time {
                ops.extend(plan.awaited(self.thread_holder(op)));
            }
        }
        let is_on_way = |part| ops.iter().any(|op| plan.op(*op).part == part);
        let is_refusing = |op: &&OpId| {
            let tally = &self.tally.ops[usize::from(**op)];
            matches!(plan.op(**op).action, Action::Run { .. }) && tally.shed * 10 > tally.ended
        };
        // A service with a short backlog is full while few calls wait.
        let full = || {
            ops.iter().rfind(is_refusing).map(|op| Bottleneck {
                part: plan.op(*op).part,
                cause: Cause::Threads,
                busy: 0.0,
            })
        };
        bottleneck::find(plan, self.tally, None, &is_on_way)
            .filter(Bottleneck::is_overloaded)
            .or_else(full)
    }
}

impl Overload<'_> {
    /// A cause that still lasts comes before the loops that it feeds. A partition is left to the trace of a request.
    fn root(&self) -> Option<Root> {
        if self.awaited_step().is_some_and(|op| self.tally(op).cut_off > 0) {
            return None;
        }
        let trigger = self.trigger().map(|it| it.trouble);
        self.lasting_root()
            .or_else(|| self.retried().map(Root::Retries))
            .or_else(|| self.abandoned().filter(|_| trigger.is_some()).map(Root::Backlog))
            .or(if let Some(Trouble::Slowdown(part, _)) = trigger {
                Some(Root::Slow(part))
            } else {
                None
            })
    }

    fn lasting_root(&self) -> Option<Root> {
        let (plan, Bottleneck { part, cause, .. }) = (&self.case.model.plan, self.found);
        let Impaired { slow, dead } = self.incident.impaired;
        let has = |parts: u32, part: PartId| parts >> part & 1 == 1;
        let has_grown = |op: &OpId| {
            let usual = mean_time(&self.calm.ops[usize::from(*op)]);
            has(slow, plan.op(*op).part)
                || usual > 0.0 && mean_time(self.tally(*op)) > GROWTH * usual
        };
        let cold = self.cold_read().map(Root::ColdCache);
        if let Some(op) = self.awaited_step().filter(has_grown) {
            cold.or(Some(Root::FurtherOn(op)))
        } else if has(slow, part) {
            Some(Root::Slow(part))
        } else if !self.has_kept_up() {
            Some(Root::Capacity(part, cause))
        } else {
            cold.or(has(dead, part).then_some(Root::Dead(part)))
        }
    }

    /// Whether the part had room for its load before the trouble.
    fn has_kept_up(&self) -> bool {
        let (plan, calm, part) = (&self.case.model.plan, self.calm, self.found.part);
        let (site, length) = (plan.site(part), calm.length as f64);
        let used = match self.found.cause {
            Cause::Lock { op, key } => {
                let root = plan
                    .op(op)
                    .action
                    .data()
                    .map(|data| (plan.table(plan.table(data).root), plan.table(data).split));
                let share = root.map_or(1.0, |(it, split)| {
                    f64::from(it.popularity.chance(key) / split) / f64::from(u32::MAX)
                });
                calm.ops[usize::from(op)].sent as f64 * share * plan.op(op).work(site.work).0 as f64
                    / length
            }
            Cause::Threads => {
                let calls = calm.of_ops(|op| {
                    plan.op(op).part == part && matches!(plan.op(op).action, Action::Run { .. })
                });
                let held = calls.held.saturating_sub(calls.ended * plan.hop) as f64
                    * calls.sent as f64
                    / calls.ended.max(1) as f64;
                held / length
                    / ((site.machines.len() - usize::from(site.spare)) * site.threads.machines)
                        as f64
            }
            _ => site.machines.clone().map(|id| calm.machine_busy(id)).fold(0.0, f64::max),
        };
        // The fewer calls were seen, the more room is needed to be sure.
        let doubt = 1.0 / (calm.of_ops(|op| plan.op(op).part == part).ended.max(100) as f64).sqrt();
        match calm.length.checked_sub(nanos(WARM_UP)) {
            Some(warm) => used * length < (1.0 - doubt) * warm as f64,
            None => self.trigger().is_some(),
        }
    }

    fn tally(&self, op: OpId) -> &OpTally {
        &self.incident.tally.ops[usize::from(op)]
    }

    /// Of the ops that `which` picks, the one with the greatest figure, unless that is 0.
    fn most(&self, which: &dyn Fn(OpId) -> bool, figure: fn(&OpTally) -> u64) -> Option<OpId> {
        let ops =
            (0..).zip(&self.incident.tally.ops).filter(|(op, it)| figure(it) > 0 && which(*op));
        ops.max_by_key(|(_, it)| figure(it)).map(|(op, _)| op)
    }

    /// The sums of the calls at the overloaded part.
    fn load(&self) -> OpTally {
        self.incident.tally.of_ops(|op| self.case.model.plan.op(op).part == self.found.part)
    }

    fn leads_there(&self, op: OpId) -> bool {
        let plan = &self.case.model.plan;
        plan.awaited(op).iter().any(|it| plan.op(*it).part == self.found.part)
    }

    /// The step at another part that holds the threads of the overloaded one longest.
    fn awaited_step(&self) -> Option<OpId> {
        let (plan, part) = (&self.case.model.plan, self.found.part);
        let is_run = |op| matches!(plan.op(op).action, Action::Run { .. });
        let entry = self.most(&|op| plan.op(op).part == part && is_run(op), |it| it.time);
        let steps = plan.awaited(
            self.case.thread_holder(entry.filter(|_| self.found.cause == Cause::Threads)?),
        );
        self.most(&|op| steps.contains(&op) && !is_run(op), |it| it.time)
            .filter(|op| plan.op(*op).part != part)
    }

    /// The read of a cache whose new misses are a large share of the load.
    fn cold_read(&self) -> Option<OpId> {
        let plan = &self.case.model.plan;
        let is_cold = |id: OpId| {
            let (op, usual) = (plan.op(id), miss_ratio(&self.calm.ops[usize::from(id)]));
            let next = op.next.filter(|_| plan.site(op.part).kind == design::Kind::Cache);
            let is_heavy = |next| match self.awaited_step() {
                Some(step) => step == next,
                None => {
                    plan.op(next).part == self.found.part
                        && 3 * self.tally(next).ended > self.load().ended
                }
            };
            let misses = miss_ratio(self.tally(id));
            (self.calm.length > 0
                || self.trigger().is_some_and(|it| it.trouble == Trouble::Death(op.part)))
                && !matches!(self.found.cause, Cause::Lock { .. })
                && next.is_some_and(is_heavy)
                && (misses > GROWTH * usual || GROWTH * (1.0 - misses) < 1.0 - usual)
        };
        self.most(&is_cold, |it| it.missed + it.failed)
    }

    fn retried(&self) -> Option<OpId> {
        let load = self.load();
        self.most(&|op| self.leads_there(op), |it| it.retries)
            .filter(|_| share(load.in_retries, load.ended) >= RETRIED)
    }

    fn abandoned(&self) -> Option<OpId> {
        self.most(&|op| self.leads_there(op), |it| it.wasted)
            .filter(|op| waste(self.tally(*op)) >= 0.5)
    }

    /// The latest fault of the file that can have started the incident. One at the overloaded part comes first.
    fn trigger(&self) -> Option<&Outage> {
        let from = self.incident.since;
        let is_near = |it: &&Outage| {
            it.at < from + nanos(crate::gauges::WINDOW)
                && it.lasts.is_none_or(|lasts| it.at + lasts + nanos(AFTERMATH) > from)
        };
        let is_there = |it: &Outage| match it.trouble {
            Trouble::Death(part) | Trouble::Slowdown(part, _) | Trouble::Pause(part) => {
                part == self.found.part
            }
            _ => false,
        };
        self.case.model.plan.outages.iter().filter(is_near).max_by_key(|it| (is_there(it), it.at))
    }

    fn words(&self, root: Root) -> String {
        let (case, model, name) =
            (self.case, self.case.model, self.case.model.part_name(self.found.part));
        let usual = |op: OpId| &self.calm.ops[usize::from(op)];
        let cause = match root {
            Root::Capacity(_, Cause::Cores) => "it has too few cores for its load.".to_owned(),
            Root::Capacity(_, Cause::Threads) => {
                "it has too few threads for calls that take so long.".to_owned()
            }
            Root::Capacity(_, Cause::Lock { .. }) => {
                bottleneck_words(model, self.found)
                    + ". It is a hot key, so more cores or shards do not help."
            }
            Root::Capacity(..) => bottleneck_words(model, self.found) + ".",
            Root::Slow(part) => {
                let which = if self.trigger().is_some_and(|it| it.is_all) { "each" } else { "a" };
                format!(
                    "calls piled up while {which} machine of {} was slow.",
                    model.part_name(part)
                )
            }
            Root::Dead(_) => {
                "one of its machines was dead, and the others were too few.".to_owned()
            }
            Root::ColdCache(op) => format!(
                "{} was a cold cache. {} of its reads went on to {}{}.",
                case.part(op),
                percentage(miss_ratio(self.tally(op))),
                model.plan.op(op).next.map_or(name, |it| case.part(it)),
                if self.calm.length > 0 {
                    format!(", and {} did before", percentage(miss_ratio(usual(op))))
                } else {
                    String::new()
                }
            ),
            Root::FurtherOn(op) => {
                let how = if 2 * self.tally(op).far > self.tally(op).ended && usual(op).far == 0 {
                    "now in another region"
                } else {
                    "slow"
                };
                let took = time(mean_time(self.tally(op)) as u64);
                format!(
                    "its threads waited for {}, which was {how}. Each {} took {took}.",
                    case.part(op),
                    model.op_name(op)
                )
            }
            Root::Retries(op) => {
                let (load, step) = (self.load(), model.op_name(op));
                let who = match model.plan.op(op).caller {
                    Caller::Flow(_) => format!("clients sent {step} again"),
                    Caller::Part(_) => format!("{} delivered a failed job again", case.caller(op)),
                    Caller::Balancer(_) | Caller::Step { .. } => {
                        format!("{} sent {step} again", case.caller(op))
                    }
                };
                format!(
                    "retries multiplied its load (a retry storm). {} of its calls came because {who}.",
                    percentage(share(load.in_retries, load.ended))
                )
            }
            Root::Backlog(op) => format!(
                "a backlog of calls that nobody waited for. {} of {} finished after their deadline.",
                percentage(waste(self.tally(op))),
                model.op_name(op)
            ),
        };
        let symptom = if self.found.cause == Cause::Threads {
            "exhausted its thread pool"
        } else {
            "could not keep up"
        };
        let is_told = |fault: &Outage| match root {
            Root::FurtherOn(op) => {
                matches!(fault.trouble, Trouble::Slowdown(part, _) if part == model.plan.op(op).part)
            }
            _ => matches!(root, Root::Slow(_) | Root::Dead(_) | Root::Capacity(..)),
        };
        let trigger = self.trigger().filter(|fault| !is_told(fault));
        let start = trigger.map(|it| format!(" It began after {}.", case.trouble_words(it)));
        format!(
            "The {} {name} {symptom} {}. The cause: {cause}{}",
            kind_label(model.plan.site(self.found.part).kind),
            case.period(),
            start.unwrap_or_default()
        )
    }
}

/// The mean time of a call, without its waits behind others.
fn mean_time(tally: &OpTally) -> f64 {
    tally.time.saturating_sub(tally.waits.iter().sum()) as f64 / tally.ended.max(1) as f64
}

fn miss_ratio(tally: &OpTally) -> f64 {
    (tally.missed + tally.failed).min(tally.ended) as f64 / tally.ended.max(1) as f64
}

/// Of the calls that were done, the share whose caller had given up.
fn waste(tally: &OpTally) -> f64 {
    share(tally.wasted, tally.wasted + tally.ended - tally.failed)
}

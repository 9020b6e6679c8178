//! Why a goal was missed: the guilty requests, and a sentence that names the part and the cause.
//!
//! Every sentence is read off the trace of a request, or off the sums of the incident in which the goal was missed.

mod anomalies;
mod data;
mod delays;
mod failures;
mod lapses;
mod outage;
mod overload;

pub use outage::outage;
pub use overload::Root;

use crate::engine::State;
use crate::gauges::bottleneck::{Bottleneck, Cause};
use crate::gauges::incidents::Incident;
use crate::gauges::{Gauges, Tally, cost};
use crate::goals::{self, Goal};
use crate::plan::{OpId, Outage, PartId, Trouble, nanos};
use crate::simulation::{Simulation, kind_label};
use crate::system::call::Outcome;

use crate::system::trace::{Lack, Trace};
use number_words::{count, duration, percentage};
use std::rc::Rc;

/// The explanation of a missed goal.
#[derive(Clone, Debug, Default)]
pub struct Guilt {
    /// What went wrong, in a few words without a full stop.
    pub headline: String,
    /// The part and the cause, in a sentence or two.
    pub why: String,

    pub part: Option<PartId>,
    /// The guilty step.
    pub op: Option<OpId>,
    /// The cause of the overload behind the miss.
    pub root: Option<Root>,
    /// One request, or two that met. A cost has none.
    pub traces: Vec<Rc<Trace>>,
}

/// A cause: its step, and its sentence.
type Reason = (Option<OpId>, String);

/// A headline, its cause, and the requests that show it.
type Finding = (String, Reason, Vec<Rc<Trace>>);

/// The explanation of the first missed goal. Harm to data is explained without a goal too.
pub fn first(model: &Simulation, state: &State) -> Option<Guilt> {
    let goals = model.design.run.goals;
    let unbounded = [
        (Goal::Duplicates, goals.duplicates),
        (Goal::Lost, goals.lost),
        (Goal::Partial, goals.partial),
        (Goal::LostUpdates, goals.lost_updates),
        (Goal::DeadLetters, goals.dead_letters),
    ];
    let unbounded = unbounded.into_iter().filter(|it| it.1.is_none()).map(|it| it.0);
    let missed =
        goals::lines(model, state).into_iter().filter(|line| !line.is_met).map(|line| line.goal);
    missed.chain(unbounded).find_map(|goal| explain(model, state, goal))
}

/// The explanation of a goal's figure, if the run has evidence for it.
pub fn explain(model: &Simulation, state: &State, goal: Goal) -> Option<Guilt> {
    let total = state.gauges.0.so_far();
    let (first, incident) = incident(model, state, &total, goal).unzip();
    let case = Case {
        model,
        state,
        tally: incident.map_or(&total, |it| &it.tally),
        total: &total,
        incident,
    };
    let evidence = &state.gauges.0.evidence;
    let (headline, (op, why), traces) = match goal {
        Goal::Duplicates => {
            let (headline, reason) = case.duplicate(&evidence.duplicate)?;
            (headline, reason, evidence.duplicate.clone())
        }
        Goal::Lost => {
            let (data, trace) = evidence.lost.as_ref()?;
            case.uncrawled(*data, trace).unwrap_or_else(|| {
                let name = model.data_name(*data);
                let headline = match (trace.premature, trace.lack) {
                    (Some(step), _) => {
                        format!("The step {} came too early", model.op_name(step.op))
                    }
                    (_, Some(Lack::Data(lacking))) if lacking == *data => {
                        format!("A stored {name} could not be read")
                    }
                    _ => format!("An acknowledged write of {name} was lost"),
                };
                (headline, case.lost(*data, trace), vec![trace.clone()])
            })
        }
        Goal::Stale => {
            let trace = evidence.stale.as_ref()?;
            let (op, key) = trace.stale?;
            let headline = format!("A client got a stale {}", model.op_words(op).1);
            (headline, case.stale(op, key)?, vec![trace.clone()])
        }
        Goal::OwnStale => case.own_stale(evidence.own_stale.as_ref()?)?,
        Goal::Late => case.late(evidence.late.as_ref()?)?,
        Goal::Throttled => case.throttled(evidence.throttled.as_ref()?)?,
        Goal::FlowAnswered(flow) => case.unanswered(flow)?,
        Goal::Partial => case.partial(evidence.partial.as_ref()?)?,
        Goal::LostUpdates => case.lost_update(evidence.lost_update.as_ref()?)?,
        Goal::DeadLetters => case.dead_letter(evidence.dead_letter.as_ref()?)?,
        Goal::Traffic => case.traffic()?,
        Goal::Answered => case.unanswered(goals::answered(&total)?.0)?,
        Goal::P99(flow) => {
            let Some(p99) = total.flows[usize::from(flow)].latencies.percentile(99) else {
                return explain(model, state, Goal::Answered);
            };
            let trace = evidence.slow(flow, nanos(p99))?;
            let headline = format!("The p99 latency is {}", time(nanos(p99)));
            (
                headline,
                case.slowest(&trace.critical_path(&model.plan), "A traced request")?,
                vec![trace.clone()],
            )
        }
        Goal::Lag => {
            let trace = evidence.lagging.as_ref()?;
            (format!("A job needed {}", time(trace.lag)), case.lagging(trace)?, vec![trace.clone()])
        }
        Goal::Cost => return case.cost(),
        Goal::Failed => return explain(model, state, Goal::Answered),
        Goal::Recovers => {
            let cause =
                explain(model, state, Goal::Answered).or_else(|| explain(model, state, Goal::Lag));
            let headline = match goals::recovery(model, state) {
                None => "The system did not recover",
                Some(_) if state.gauges.0.recovery.is_unwell => "The system has not recovered yet",
                Some(_) => "The system recovered too late",
            };
            return Some(Guilt { headline: headline.into(), ..cause.unwrap_or_default() });
        }
    };
    let (root, reason) = first.and_then(|first| case.overload(first)).unzip();
    // A request of the incident shows a lack of capacity better than the sums do.
    let is_shown = matches!(root, Some(Root::Capacity(..)))
        && traces.first().zip(incident).is_some_and(|(trace, it)| {
            trace.sent < it.to && trace.bars.iter().any(|bar| bar.end > it.from)
        });
    let prefix = if goal == Goal::Lost { "Its job was never done. " } else { "" };
    let (op, why) =
        reason.filter(|_| !is_shown).map_or((op, why), |(op, why)| (op, [prefix, &why].concat()));
    Some(Guilt { headline, why, part: op.map(|op| model.plan.op(op).part), op, root, traces })
}

/// The worst incident of a goal that is missed by waiting, and the first op of the requests or jobs that waited.
fn incident<'a>(
    model: &Simulation,
    state: &'a State,
    total: &Tally,
    goal: Goal,
) -> Option<(OpId, &'a Incident)> {
    let (plan, Gauges { incidents, evidence, .. }) = (&model.plan, &*state.gauges.0);
    let of_job = |trace: &Trace| Some((trace.longest_job(plan)?.op, incidents.jobs.worst()?));
    match goal {
        Goal::P99(flow) => plan.source(flow).op.zip(incidents.of(flow).delays.worst()),
        Goal::Answered => {
            let flow = goals::answered(total)?.0;
            let outcome = evidence.commonest_failure(flow, total)?.answer?.0;
            let has_waited = matches!(outcome, Outcome::TimedOut | Outcome::Refused);
            plan.source(flow).op.zip(incidents.of(flow).failures.worst()).filter(|_| has_waited)
        }
        Goal::Lag => of_job(evidence.lagging.as_ref()?),
        Goal::Lost => of_job(&evidence.lost.as_ref().filter(|it| it.1.is_unfinished)?.1),
        _ => None,
    }
}

fn time(nanos: u64) -> String {
    duration(nanos as f64 / 1e9)
}

fn capital(text: String) -> String {
    let mut letters = text.chars();
    letters.next().into_iter().flat_map(char::to_uppercase).chain(letters).collect()
}

/// A bottleneck as a sentence without its full stop.
pub fn bottleneck_words(model: &Simulation, bottleneck: Bottleneck) -> String {
    let name = model.part_name(bottleneck.part);
    match bottleneck.cause {
        Cause::Busiest => {
            format!("{name} has the highest CPU, at {}", percentage(bottleneck.busy))
        }
        Cause::Cores => format!("{name} cannot keep up"),
        Cause::Lock { op, key } => {
            let record = model.plan.op(op).action.data().map(|data| model.record_name(data, key));
            format!("the writes of {} take turns in {name}", record.unwrap_or_default())
        }
        Cause::Threads => format!("the thread pool of {name} is exhausted"),
        Cause::Link => format!("the network link of {name} is full"),
        Cause::Jobs => format!("jobs pile up in {name}"),
    }
}

struct Case<'a> {
    model: &'a Simulation,
    state: &'a State,
    incident: Option<&'a Incident>,
    /// The sums of the incident, or else those of the whole run.
    tally: &'a Tally,
    total: &'a Tally,
}

impl Case<'_> {
    fn part(&self, op: OpId) -> &str {
        self.model.part_name(self.model.plan.op(op).part)
    }

    fn caller(&self, op: OpId) -> &str {
        self.model.caller_name(op, "the client")
    }

    /// The time that the sums are about.
    fn period(&self) -> String {
        let second = |nanos: u64| kernel::decimal::plain(nanos as f64 / 1e9);
        self.incident.map_or("over the whole run".into(), |it| {
            format!("from {} s to {} s", second(it.from), second(it.to))
        })
    }

    fn trouble_words(&self, outage: &Outage) -> String {
        let machines = |part: PartId| {
            let which = match (self.model.plan.site(part).kind, outage.is_all) {
                (design::Kind::Service, true) => "all instances",
                (design::Kind::Service, false) => "an instance",
                (_, true) => "all machines",
                (_, false) => "a machine",
            };
            format!("{which} of {}", self.model.part_name(part))
        };
        match outage.trouble {
            Trouble::Hang(part) => format!("{} hung", self.model.part_name(part)),
            Trouble::Deploy(part) => format!("{} was deployed", self.model.part_name(part)),
            Trouble::RegionDeath(region) => {
                format!("all machines in {} died", self.model.region_name(region))
            }
            Trouble::Pause(part) => format!("{} was paused", self.model.part_name(part)),
            Trouble::Surge(flow, factor) => {
                format!("“{}” rose to {factor} times its rate", self.model.flow_name(flow))
            }
            Trouble::Death(part) => format!("{} died", machines(part)),
            Trouble::Slowdown(part, _) => {
                format!("{} became slow", machines(part))
            }
            Trouble::Partition(region) => {
                format!("a partition cut {} off", self.model.region_name(region))
            }
        }
    }

    /// The part whose idle cores cost most.
    fn cost(&self) -> Option<Guilt> {
        let (design, plan) = (&self.model.design, &self.model.plan);
        let idle = |id: PartId| {
            f64::from(cost::price(design, &design.parts[usize::from(id)]))
                * (1.0 - self.tally.part_busy(plan, id))
        };
        let id = (0..design.parts.len() as PartId).max_by(|a, b| idle(*a).total_cmp(&idle(*b)))?;
        let (part, busy) =
            (&design.parts[usize::from(id)], percentage(self.tally.part_busy(plan, id)));
        Some(Guilt {
            headline: format!("The design costs ${} a month", count(cost::total(design))),
            why: format!(
                "The {} {} wastes most: it costs ${}, at a utilisation of {busy}.",
                kind_label(part.kind),
                part.name,
                count(cost::price(design, part))
            ),
            part: Some(id),
            ..Guilt::default()
        })
    }
}

//! A run over time, for charts. A longer run has longer intervals, so the memory is bounded.
//!
//! Tries and answers end with the last request. They would fall to zero, which looks like an outage.

mod endless;

use super::tally::{FlowTally, Tally};
use super::traces::replaces;
use crate::plan::{Action, Caller, ComponentId, FlowId, Op, Plan, nanos};
use crate::system::controls::Duty;
use crate::system::events::{Fact, Wrong};
use crate::system::trace::Trace;
use crate::system::{Machine, System};
use number_words::{amount, duration, percentage};
use std::rc::Rc;

pub const SAMPLES_MAX: usize = 240;
const MARKS_MAX: usize = 128;

#[derive(Clone, Debug, Default)]
pub struct Timeline {
    /// The nanoseconds of one sample.
    pub interval: u64,
    pub samples: Vec<Rc<Sample>>,
    /// The first faults and recoveries, and the first case of each harm, with their instants.
    pub marks: Vec<(u64, Fact)>,
    /// The sums of the latest sample under load.
    pub latest: Rc<Tally>,
    /// For each interval, the worst request that ended in it.
    requests: Vec<Option<Rc<Trace>>>,
    /// The interval under way, and the most calls that waited at each component in it.
    open: Rc<Tally>,
    waiting: Vec<usize>,
    /// For each component, the machines that its autoscaler has last asked for.
    wanted: Vec<Option<u32>>,
}

/// The figures of one interval. One that does not exist is NaN.
#[derive(Clone, Debug)]
pub struct Sample {
    pub end: u64,
    tries: f64,
    answers: f64,
    failures: f64,
    p99: f64,
    flows: Vec<FlowSample>,
    oldest_job: f64,
    /// The counts since the start, by [`Wrong`].
    cases: [u32; 9],
    components: Vec<ComponentSample>,
}

#[derive(Clone, Debug)]
struct FlowSample {
    tries: f64,
    answers: f64,
    failures: f64,
    p99: f64,
}

#[derive(Clone, Debug)]
struct ComponentSample {
    waiting: f64,
    busy: f64,
    hit_ratio: f64,
    calls: f64,
    too_late: f64,
    machines: f64,
    wanted: f64,
    connections: f64,
    calls_out: f64,
    errors: f64,
    latency: f64,
    threads: f64,
    in_flight: f64,
}

/// What a chart can show. Rates are per second, and times in milliseconds.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Quantity {
    /// What clients send, with their retries.
    Tries,
    Answers,
    Failures,
    /// The share of the requests that have ended.
    Answered,
    /// Of one flow, or of all.
    P99(Option<FlowId>),
    OldestJob,
    Cases(Wrong),
    /// At one component, or at all.
    Waiting(Option<ComponentId>),
    Busy(ComponentId),
    HitRatio(ComponentId),
    /// What a component gets, with retries.
    Calls(ComponentId),
    /// Those that get calls.
    Machines(ComponentId),
    /// The machines that an autoscaler asks for. It removes none for five minutes.
    Wanted(ComponentId),
    /// The calls that a component has done after their time-out.
    TooLate(ComponentId),
    Connections(ComponentId),
    /// The share of the ended requests that have failed, of one flow or of all.
    ErrorRate(Option<FlowId>),
    FlowTries(FlowId),
    FlowAnswers(FlowId),
    /// What a component sends to others, with retries.
    CallsOut(ComponentId),
    /// The share of the calls to a component that have failed or timed out.
    CallErrors(ComponentId),
    /// The mean time of the calls that a component has ended, with their waiting.
    Latency(ComponentId),
    /// The share of a service's threads that are in use.
    Threads(ComponentId),
    /// The calls to a component that have not ended.
    InFlight(ComponentId),
}

impl Quantity {
    pub fn of(self, sample: &Sample) -> f64 {
        let component = |id: ComponentId| &sample.components[usize::from(id)];
        let flow = |id: FlowId| &sample.flows[usize::from(id)];
        match self {
            Quantity::Tries => sample.tries,
            Quantity::Answers => sample.answers,
            Quantity::Failures => sample.failures,
            Quantity::Answered if sample.answers == 0.0 && sample.tries > 0.0 => 0.0,
            Quantity::Answered => sample.answers / (sample.answers + sample.failures),
            Quantity::P99(id) => id.map_or(sample.p99, |id| flow(id).p99),
            Quantity::OldestJob => sample.oldest_job,
            Quantity::Cases(wrong) => sample.cases[wrong as usize].into(),
            Quantity::Waiting(None) => sample.components.iter().map(|it| it.waiting).sum(),
            Quantity::Waiting(Some(id)) => component(id).waiting,
            Quantity::Busy(id) => component(id).busy,
            Quantity::HitRatio(id) => component(id).hit_ratio,
            Quantity::Calls(id) => component(id).calls,
            Quantity::Machines(id) => component(id).machines,
            Quantity::Wanted(id) => component(id).wanted,
            Quantity::TooLate(id) => component(id).too_late,
            Quantity::Connections(id) => component(id).connections,
            Quantity::ErrorRate(None) => sample.failures / (sample.answers + sample.failures),
            Quantity::ErrorRate(Some(id)) => {
                flow(id).failures / (flow(id).answers + flow(id).failures)
            }
            Quantity::FlowTries(id) => flow(id).tries,
            Quantity::FlowAnswers(id) => flow(id).answers,
            Quantity::CallsOut(id) => component(id).calls_out,
            Quantity::CallErrors(id) => component(id).errors,
            Quantity::Latency(id) => component(id).latency,
            Quantity::Threads(id) => component(id).threads,
            Quantity::InFlight(id) => component(id).in_flight,
        }
    }

    /// The component that it is about.
    pub fn component(self) -> Option<ComponentId> {
        match self {
            Quantity::Waiting(component) => component,
            Quantity::Busy(component)
            | Quantity::HitRatio(component)
            | Quantity::Calls(component)
            | Quantity::Machines(component)
            | Quantity::Wanted(component)
            | Quantity::TooLate(component)
            | Quantity::CallsOut(component)
            | Quantity::CallErrors(component)
            | Quantity::Latency(component)
            | Quantity::Threads(component)
            | Quantity::InFlight(component)
            | Quantity::Connections(component) => Some(component),
            _ => None,
        }
    }

    pub fn name(self) -> &'static str {
        match self {
            Quantity::Tries | Quantity::FlowTries(_) => "attempts",
            Quantity::Answers | Quantity::FlowAnswers(_) => "throughput",
            Quantity::Failures => "failed requests",
            Quantity::Answered => "availability",
            Quantity::P99(_) => "p99 latency",
            Quantity::OldestJob => "consumer lag",
            Quantity::Cases(Wrong::Lost) => "lost so far",
            Quantity::Cases(Wrong::Duplicate) => "duplicates so far",
            Quantity::Cases(Wrong::Stale | Wrong::OwnStale) => "stale so far",
            Quantity::Cases(Wrong::Late) => "late so far",
            Quantity::Cases(Wrong::Throttled) => "throttled so far",
            Quantity::Cases(Wrong::Partial) => "partial writes so far",
            Quantity::Cases(Wrong::LostUpdate) => "lost updates so far",
            Quantity::Cases(Wrong::DeadLetter) => "dead letters so far",
            Quantity::Waiting(_) => "queue depth",
            Quantity::Busy(_) => "CPU",
            Quantity::HitRatio(_) => "hit ratio",
            Quantity::Calls(_) => "calls",
            Quantity::Machines(_) => "in service",
            Quantity::Wanted(_) => "autoscaler’s target",
            Quantity::TooLate(_) => "deadline exceeded",
            Quantity::Connections(_) => "connected",
            Quantity::ErrorRate(_) | Quantity::CallErrors(_) => "error rate",
            Quantity::CallsOut(_) => "calls out",
            Quantity::Latency(_) => "mean latency",
            Quantity::Threads(_) => "threads in use",
            Quantity::InFlight(_) => "calls in flight",
        }
    }

    /// Whether its values are milliseconds.
    pub fn is_time(self) -> bool {
        matches!(self, Quantity::P99(_) | Quantity::Latency(_) | Quantity::OldestJob)
    }

    /// A value with its unit.
    pub fn write(self, value: f64) -> String {
        match self {
            _ if value.is_nan() => "–".to_owned(),
            Quantity::Tries
            | Quantity::Answers
            | Quantity::Failures
            | Quantity::Calls(_)
            | Quantity::FlowTries(_)
            | Quantity::FlowAnswers(_)
            | Quantity::CallsOut(_)
            | Quantity::TooLate(_) => amount(value) + "/s",
            Quantity::P99(_) | Quantity::Latency(_) | Quantity::OldestJob => duration(value / 1e3),
            Quantity::Cases(_)
            | Quantity::Waiting(_)
            | Quantity::Machines(_)
            | Quantity::Wanted(_)
            | Quantity::InFlight(_)
            | Quantity::Connections(_) => amount(value),
            Quantity::Busy(_)
            | Quantity::HitRatio(_)
            | Quantity::ErrorRate(_)
            | Quantity::CallErrors(_)
            | Quantity::Threads(_)
            | Quantity::Answered => percentage((value * 100.0).round() / 100.0),
        }
    }
}

/// Whether a component makes a call to another.
fn is_sent_by(op: &Op, component: ComponentId) -> bool {
    op.component != component
        && matches!(op.caller, Caller::Step { service: caller, .. } | Caller::Component(caller) | Caller::Balancer(caller) if caller == component)
}

fn is_mark(fact: Fact) -> bool {
    use Fact::*;
    let of_machine = matches!(
        fact,
        Died(_)
            | Emptied(_)
            | Slowed(..)
            | TookOver(_)
            | Restarted(_)
            | Probed(..)
            | Deployed(_)
            | Ejected(_)
    );
    let of_component = matches!(
        fact,
        AllDied(_)
            | AllRestarted(_)
            | AllSlowed(..)
            | Paused(..)
            | Scaled(..)
            | Hung(..)
            | Stalled(..)
    );
    of_machine
        || of_component
        || matches!(
            fact,
            Partitioned(_) | Healed(_) | RegionDied(..) | Surged(..) | Executed(_) | Wrong(_)
        )
}

/// A failure is worse than any answer, and a slow request is worse than a quick one.
fn badness(trace: &Trace) -> Option<(bool, u64)> {
    trace.answer.map(|(outcome, took)| (outcome.is_failure(), took))
}

impl Timeline {
    /// The timeline of a run that is read after each `window` of nanoseconds.
    pub(super) fn new(plan: &Plan, window: u64) -> Timeline {
        let interval = plan.last_event.div_ceil(SAMPLES_MAX as u64 - 1).next_multiple_of(window);
        Timeline {
            interval: if plan.is_endless() { window } else { interval },
            requests: vec![
                None;
                if plan.is_manual || plan.is_endless() {
                    0
                } else {
                    plan.last_event.div_ceil(interval) as usize
                }
            ],
            latest: Rc::new(Tally::new(plan)),
            open: Rc::new(Tally::new(plan)),
            waiting: vec![0; plan.sites.len()],
            wanted: vec![None; plan.sites.len()],
            ..Timeline::default()
        }
    }

    /// The last sample that has ended by an instant.
    pub fn at(&self, now: u64) -> Option<&Sample> {
        self.samples.iter().rfind(|it| it.end <= now).map(Rc::as_ref)
    }

    /// The worst request that ended in a sample's interval. It is there once its jobs are done.
    pub fn request(&self, sample: &Sample) -> Option<&Rc<Trace>> {
        self.requests.get(((sample.end - 1) / self.interval) as usize)?.as_ref()
    }

    /// The first sample in which a quantity is highest, or a count rises most. There is none if all are zero.
    pub fn worst(&self, quantity: Quantity) -> Option<&Sample> {
        let (mut worst, mut most, mut before) = (None, 0.0, 0.0);
        for sample in &self.samples {
            let value = quantity.of(sample);
            if value - before > most {
                (worst, most) = (Some(&**sample), value - before);
            }
            before = if matches!(quantity, Quantity::Cases(_)) { value } else { 0.0 };
        }
        worst
    }

    pub(crate) fn mark(timeline: &mut Rc<Timeline>, now: u64, facts: &[Fact]) {
        for fact in facts {
            if is_mark(*fact) && timeline.marks.len() < MARKS_MAX {
                Rc::make_mut(timeline).marks.push((now, *fact));
            }
        }
    }

    /// Notes an autoscaler's latest wish, or its end.
    pub(crate) fn want(timeline: &mut Rc<Timeline>, component: ComponentId, machines: Option<u32>) {
        Rc::make_mut(timeline).wanted[usize::from(component)] = machines;
    }

    /// Keeps a settled request if it is the worst of its interval.
    #[inline]
    pub(super) fn offer(
        timeline: &mut Rc<Timeline>,
        trace: &Trace,
        keep: impl FnOnce() -> Rc<Trace>,
    ) {
        let nth = ((trace.sent + trace.answer.map_or(0, |it| it.1)) / timeline.interval) as usize;
        if timeline
            .requests
            .get(nth)
            .map(Option::as_deref)
            .is_some_and(|kept| replaces(trace, kept, kept.and_then(badness) < badness(trace)))
        {
            Rc::make_mut(timeline).requests[nth] = Some(keep());
        }
    }

    /// Takes in a window that ends now.
    pub(super) fn note(
        &mut self,
        plan: &Plan,
        system: &System,
        window: &Tally,
        now: u64,
        is_last: bool,
    ) {
        Rc::make_mut(&mut self.open).add(window);
        (0..)
            .zip(&mut self.waiting)
            .for_each(|(component, most)| *most = system.waiting(plan, component).max(*most));
        let (harm, lapses) = (system.observer.harm, system.observer.lapses.0);
        let anomalies = system.observer.anomalies.0;
        let cases = [
            harm.lost,
            harm.duplicates,
            harm.stale,
            lapses.own_stale,
            lapses.late,
            lapses.throttled,
            anomalies.partial,
            anomalies.lost_updates,
            anomalies.dead_letters,
        ];
        // The moment in which a run's last calls end is a sample only if it adds a case, or ends a long interval.
        let has_news =
            || now > plan.last_event || self.samples.last().is_none_or(|it| it.cases != cases);
        // A run that goes on for its jobs has ever longer intervals.
        let interval = self.interval * now.div_ceil(plan.last_event).next_power_of_two().pow(2);
        if !(now.is_multiple_of(interval) || now == plan.last_request || is_last && has_news()) {
            return;
        }
        let tally = std::mem::replace(&mut self.open, Rc::new(Tally::new(plan)));
        let sample = self.sample(plan, system, &tally, now, cases);
        self.samples.push(Rc::new(sample));
        if now <= plan.last_request {
            self.latest = tally;
        }
    }

    /// The figures of an interval that ends now.
    fn sample(
        &mut self,
        plan: &Plan,
        system: &System,
        tally: &Tally,
        now: u64,
        cases: [u32; 9],
    ) -> Sample {
        let all = tally.all_flows();
        let rate = |count: u64| count as f64 * 1e9 / tally.length as f64;
        let under_load = |count| if now > plan.last_request { f64::NAN } else { rate(count) };
        let p99 = |flow: &FlowTally| {
            flow.latencies.percentile(99).map_or(f64::NAN, |it| nanos(it) as f64 / 1e6)
        };
        let sources = plan.sources.iter().zip(&tally.flows);
        let tries = sources.map(|(source, flow)| {
            source.op.map_or(flow.ended(), |op| tally.ops[usize::from(op)].sent)
        });
        let flows = tally.flows.iter().zip(tries.clone()).map(|(flow, tries)| FlowSample {
            tries: under_load(tries),
            answers: under_load(flow.answered()),
            failures: rate(flow.ended() - flow.answered()),
            p99: p99(flow),
        });
        let mut connected = vec![0_u32; plan.sites.len()];
        let sessions = system.users.0.iter().flat_map(|users| users.online());
        for gateway in sessions.filter_map(|it| it.1.connection()) {
            connected[usize::from(plan.owner(gateway))] += 1;
        }
        let component = |(id, waiting): (ComponentId, &mut usize)| {
            let is_call = |op: &Op| {
                op.component == id
                    && !matches!(op.action, Action::Work { .. } | Action::Limit(_) | Action::Apply)
            };
            let calls = tally.of_ops(|op| is_call(plan.op(op)));
            let machines = plan.site(id).machines.clone().map(|id| system.machine(id));
            let serves = |it: &&Machine| !it.is_dead && !it.is_out && it.duty.0 == Duty::Running;
            let sent = tally.of_ops(|op| is_sent_by(plan.op(op), id));
            let running = machines.clone().filter(|machine| machine.runs());
            let pool = running.clone().count() as f64 * plan.site(id).threads.machines as f64;
            let in_flight = self.samples.last().map_or(0.0, |last| Quantity::InFlight(id).of(last));
            ComponentSample {
                calls_out: under_load(sent.sent),
                errors: calls.failed as f64 / calls.ended as f64,
                latency: match calls.ended - calls.barred {
                    0 => f64::NAN,
                    ended => calls.time as f64 / 1e6 / ended as f64,
                },
                threads: running.map(|machine| machine.threads.serving.len() as f64).sum::<f64>()
                    / pool,
                in_flight: in_flight + calls.sent as f64 - calls.ended as f64,
                waiting: std::mem::take(waiting) as f64,
                busy: if plan.site(id).kind.is_managed() {
                    f64::NAN
                } else {
                    tally.component_busy(plan, id)
                },
                hit_ratio: tally.hit_ratio(plan, |it| it == id).unwrap_or(f64::NAN),
                calls: under_load(calls.arrived()),
                too_late: rate(calls.wasted),
                machines: machines.filter(serves).count() as f64,
                wanted: self.wanted[usize::from(id)].map_or(f64::NAN, f64::from),
                connections: connected[usize::from(id)].into(),
            }
        };
        Sample {
            end: now,
            tries: under_load(tries.sum()),
            answers: under_load(all.answered()),
            failures: rate(all.ended() - all.answered()),
            p99: p99(&all),
            flows: flows.collect(),
            oldest_job: system.oldest_job(now) as f64 / 1e6,
            cases,
            components: (0..).zip(&mut self.waiting).map(component).collect(),
        }
    }
}

//! How a run stands, in a few words.

use super::hops;
use super::symptoms::{Moment, Symptom};
use design_sim::causes::{self, RootCause};
use design_sim::engine::State;
use design_sim::plan::ComponentId;

use design_sim::gauges::bottleneck::{Bottleneck, Cause};
use design_sim::gauges::snapshot::{Peak, Snapshot, Status};
use design_sim::goals::{self, Goal};
use design_sim::simulation::{Simulation, machine_label};

use design_sim::system::Machine;
use design_sim::system::controls::Duty;
use design_sim::system::events::{End, Fact};
use design_sim::system::observer::{Anomalies, Harm};
use kernel::Tone;

/// The share of answers below which failures are news, in a design without a goal for it.
const ANSWERED: f64 = 0.99;

#[derive(Debug)]
pub struct Headline {
    pub text: String,
    pub tone: Tone,
    pub root_cause: Option<RootCause>,
}

impl Headline {
    /// The moment that the diagram shows in place of a failed run's end, when all queues are empty again.
    pub fn peak<'a>(&self, state: &'a State) -> Option<&'a Peak> {
        let Harm { lost, duplicates, .. } = state.system.observer.harm;
        let Anomalies { partial, lost_updates, .. } = state.system.observer.anomalies.0;
        let has_request = self.root_cause.as_ref().is_some_and(|it| !it.traces.is_empty());
        state.gauges.0.peak.as_deref().filter(|_| {
            state.is_over()
                && self.tone == Tone::Lost
                && has_request
                && [lost, duplicates, partial, lost_updates] == [0; 4]
        })
    }

    /// The words for a design without a run.
    pub fn at_rest(model: &Simulation) -> Headline {
        let text = match (model.design.flows.is_empty(), model.design.components.is_empty()) {
            (true, true) => "An empty board",
            (true, false) => "No clients send requests yet",
            (false, _) => "No request is sent yet",
        };
        Headline { text: text.to_owned(), tone: Tone::Plain, root_cause: None }
    }

    /// What is wrong at present, or no words at all. It gives no verdict.
    pub fn of_present(model: &Simulation, state: &State) -> Headline {
        let overload = (state.gauges.0.bottleneck)
            .filter(|component| {
                component.is_overloaded() && !is_by_design(model, state, *component)
            })
            .map(|component| sentence(model, &causes::bottleneck_words(model, component)));
        let tone = if overload.is_some() { Tone::Lost } else { Tone::Plain };
        let lack = model.design.flows.is_empty() && !model.design.components.is_empty();
        let lack = lack.then(|| "Add clients, to send requests".to_owned());
        Headline {
            text: lack.or(overload).or_else(|| news(model, state)).unwrap_or_default(),
            tone,
            root_cause: None,
        }
    }

    /// `latest` is the newest fact, which single requests have as their headline.
    pub fn of(model: &Simulation, state: &State, latest: Option<Fact>) -> Headline {
        let plain = |text: &str, tone| Headline { text: text.to_owned(), tone, root_cause: None };
        if model.design.flows.is_empty() {
            return Headline::at_rest(model);
        }
        let gauges = &state.gauges.0;
        let (root_cause, is_met) = judge(model, state);
        if state.calendar.as_ref().is_some_and(|it| it.end == Some(End::Overrun)) {
            let root_cause = Some(RootCause {
                why: format!("The run is too large: {}.", model.plan.overrun()),
                ..root_cause.unwrap_or_default()
            });
            return Headline { root_cause, ..plain("The run stopped early", Tone::Lost) };
        }
        let is_down = !model.plan.is_manual && causes::outage(model, state).is_some();
        if let Some(root_cause) = root_cause {
            if is_met && state.is_over() && !is_down {
                let text = format!("{}, but no SLO is missed", root_cause.headline);
                return Headline { text, tone: Tone::Wait, root_cause: Some(root_cause) };
            }
            // A share is of the whole run, and the diagram may look well again.
            let is_share =
                !state.is_over() && root_cause.headline.starts_with(|it: char| it.is_ascii_digit());
            let text = [if is_share { "So far " } else { "" }, &root_cause.headline].concat();
            return Headline { text, tone: Tone::Lost, root_cause: Some(root_cause) };
        }
        if model.plan.is_manual {
            let text = latest.map(|fact| sentence(model, &model.fact_words(fact).text));
            return plain(text.as_deref().unwrap_or("No request is sent yet"), Tone::Plain);
        }
        // Goals are about the whole run. What is wrong now comes before them.
        if is_down && state.is_over() {
            return plain("The system is still down at the end", Tone::Lost);
        }
        let named = |it| sentence(model, &causes::bottleneck_words(model, it));
        let news = news(model, state);
        let is_strained =
            gauges.bottleneck.is_some_and(|it| it.is_overloaded() && it.cause != Cause::Jobs);
        if let Some(news) = news.filter(|_| !state.is_over() && !is_strained) {
            return plain(&news, if is_down { Tone::Lost } else { Tone::Plain });
        }
        let is_clean = state.system.observer.harm == Harm::default()
            && model.plan.sources.iter().any(|source| source.changes.0 != 0);
        let is_expected =
            is_met && gauges.bottleneck.is_some_and(|it| is_by_design(model, state, it));
        match gauges.bottleneck {
            _ if is_met && is_clean && state.is_over() => {
                plain("Every SLO is met: 0 lost, 0 duplicates", Tone::Ok)
            }
            Some(it) if it.is_overloaded() && !is_expected && !state.is_over() => {
                plain(&named(it), Tone::Lost)
            }
            _ if is_down => plain("The system is down", Tone::Lost),
            _ if is_met && state.is_over() => plain("This run meets every SLO", Tone::Ok),
            _ if is_met => plain("Every SLO is met so far", Tone::Ok),
            // The component's label has the figure, as a mean of its machines and of the charts' interval.
            Some(Bottleneck { component, cause: Cause::Busiest, .. }) => plain(
                &format!("{} has the highest CPU", model.component_name(component)),
                Tone::Plain,
            ),
            Some(it) => plain(&named(it), Tone::Plain),
            None if state.is_over() => plain("No machine had work in this run", Tone::Plain),
            None if state.system.observer.sent == 0 => plain("No request is sent yet", Tone::Plain),
            None => plain("The first requests arrive", Tone::Plain),
        }
    }
}

/// The fault or the symptom that the system has at present.
fn news(model: &Simulation, state: &State) -> Option<String> {
    let gauges = &state.gauges.0;
    let heir = took_over(model, state).map(|store| format!("A replica of {store} has taken over"));
    let cut = hops::regions(state.system.cut_off.0).next();
    let snapshot = Snapshot::of(&model.plan, &state.system);
    let moment = Moment {
        plan: &model.plan,
        gauges,
        snapshot: &snapshot,
        now: state.calendar.as_ref().map_or(0, |calendar| calendar.now),
    };
    let dead = hops::regions(snapshot.dead_regions).next();
    let stalled = (0..model.plan.sites.len() as ComponentId)
        .find(|component| state.system.controls.0.is_paused(*component));
    cut.map(|it| sentence(model, &model.fact_words(Fact::Partitioned(it)).text))
        .or(dead.map(|region| format!("Region {} is down", model.region_name(region))))
        .or_else(|| symptom(model, &moment, Moment::fault))
        .or(stalled.map(|component| {
            format!("{} is stalled, and its calls wait", model.component_name(component))
        }))
        .or(heir)
        .or_else(|| impaired(model, state))
        .or_else(|| symptom(model, &moment, Moment::strain))
}

/// The jobs of a crawl's busiest hosts pile up in every design. Batches grow until their store just keeps up.
fn is_by_design(model: &Simulation, state: &State, bottleneck: Bottleneck) -> bool {
    let (plan, system) = (&model.plan, &state.system);
    let keeps_up = (0..).zip(&plan.sites).any(|(queue, site)| {
        site.batch > 1
            && system.waiting(plan, queue) < site.batch * site.slices.len()
            && (queue == bottleneck.component
                || system.waiting(plan, bottleneck.component) < 2 * site.slices.len())
    });
    keeps_up || bottleneck.cause == Cause::Jobs && plan.sources.iter().any(|it| it.crawl.is_some())
}

/// The sentence for the first component that has a symptom of some kind.
fn symptom<'a>(
    model: &Simulation,
    moment: &Moment<'a>,
    of_component: fn(&Moment<'a>, ComponentId, &[Status]) -> Option<Symptom>,
) -> Option<String> {
    (0..).zip(&model.plan.sites).find_map(|(component, site)| {
        let machines = site.machines.clone().map(|id| moment.snapshot.machines[usize::from(id)]);
        let machines = Vec::from_iter(machines.filter(|machine| machine.duty != Duty::Spare));
        Some(of_component(moment, component, &machines)?.news(model.component_name(component)))
    })
}

/// The sentence for the first component with machines that are dead, or else slow.
fn impaired(model: &Simulation, state: &State) -> Option<String> {
    let words = |how: &str, is_so: fn(&Machine) -> bool| {
        let in_use = (0..).zip(&state.system.machines).filter(|it| it.1.duty.0 != Duty::Spare);
        let first = in_use.clone().find(|it| is_so(it.1))?.0;
        let component = model.plan.owner(first);
        let own = in_use.filter(|it| model.plan.owner(it.0) == component);
        Some(match (own.clone().filter(|it| is_so(it.1)).count(), own.count()) {
            (1, _) => format!("{} is {how}", model.machine_name(first)),
            (some, all) if some == all => format!("{} is {how}", model.component_name(component)),
            (some, _) => {
                let unit = machine_label(model.plan.site(component).kind);
                format!("{some} {unit}s of {} are {how}", model.component_name(component))
            }
        })
    };
    let words =
        words("dead", |it| it.is_dead).or_else(|| words("slow", |it| it.slowdown.0.is_some()));
    Some(sentence(model, &words?))
}

/// A store whose former primary is still dead, and replaced.
fn took_over<'a>(model: &'a Simulation, state: &State) -> Option<&'a str> {
    let (plan, system) = (&model.plan, &state.system);
    let is_heir = |primary: &u16| {
        let site = plan.site(plan.owner(*primary));
        let first = primary - (primary - site.machines.start) % site.copies;
        first != *primary && system.machine(first).is_dead && !system.machine(*primary).is_dead
    };
    let heir = system.shards.iter().map(|shard| shard.primary).find(is_heir)?;
    Some(model.component_name(plan.owner(heir)))
}

/// The first failure that the run is long enough to show, and whether there are goals and all were tested and met.
fn judge(model: &Simulation, state: &State) -> (Option<RootCause>, bool) {
    let (bounds, total) = (model.design.run.goals, &state.gauges.0.total);
    let is_verdict = |goal: &Goal| goals::is_measured(model, state, *goal);
    let lines = goals::lines(model, state);
    let has_failures = || {
        goals::answered(total).is_some_and(|it| it.1 < ANSWERED)
            && total
                .flows
                .iter()
                .zip(&model.design.flows)
                .any(|(tally, flow)| tally.errors() > 0 && flow.answered.is_none())
    };
    let unbounded = [
        bounds.duplicates.is_none().then_some(Goal::Duplicates),
        bounds.lost.is_none().then_some(Goal::Lost),
        (bounds.stale.is_none() && model.plan.is_manual).then_some(Goal::Stale),
        (bounds.answered.is_none() && bounds.failed.is_none() && has_failures())
            .then_some(Goal::Answered),
        bounds.partial.is_none().then_some(Goal::Partial),
        bounds.lost_updates.is_none().then_some(Goal::LostUpdates),
        bounds.dead_letters.is_none().then_some(Goal::DeadLetters),
    ];
    let missed = lines.iter().filter(|line| !line.is_met).map(|line| line.goal);
    let mut failures = missed.chain(unbounded.into_iter().flatten()).filter(is_verdict);
    let root_cause = failures.find_map(|goal| causes::explain(model, state, goal));
    (
        root_cause,
        is_verdict(&Goal::Answered) && !lines.is_empty() && lines.iter().all(|line| line.is_met),
    )
}

/// Words with a capital, unless they begin with the name of a component.
fn sentence(model: &Simulation, words: &str) -> String {
    let mut words = words.to_owned();
    if words.split(' ').next().is_some_and(|first| model.design.component(first).is_none())
        && let Some(first) = words.get_mut(..1)
    {
        first.make_ascii_uppercase();
    }
    words
}

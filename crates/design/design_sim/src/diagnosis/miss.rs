//! One missed goal under one seed: which rerun it needs next, and what the reruns have shown.

use super::faults::AFTERMATH;
use super::rerun::{Change, Rerun};
use super::shortlist::{STRONG, Shortlist, Suspect};
use super::suspects;
use crate::causes::{self, capital};
use crate::engine::State;
use crate::goals::{self, Goal, Line};
use crate::plan::{FlowId, nanos};
use crate::simulation::Simulation;
use crate::system::observer::Anomalies;
use number_words::duration;

/// The shares of a miss that a rerun must take away: to end the search, to name the cause, and to name a part of it.
const DECISIVE: f64 = 0.75;
const CONFIRMED: f64 = 0.5;
const PARTLY: f64 = 0.2;
/// The gain by which a later suspect must beat an earlier, more specific one that is not decisive.
const MARGIN: f64 = 0.1;

pub struct Miss {
    pub line: Line,
    pub seed: u64,
    /// The least harm under any seed. A rerun that does no better may just have had other luck.
    pub luckiest: f64,
    /// The flow that suffers, and its share of failures.
    victim: (FlowId, f64),
    anomalies: Anomalies,
    /// What the traced request shows, and when it was sent and ended.
    observed: (String, u64, u64),
    suspects: Vec<Suspect>,
    results: Vec<Tried>,
    spares_faults: bool,
}

/// What a rerun has shown of a miss.
struct Tried {
    /// One, or two together.
    suspects: Vec<Suspect>,
    /// The share of the miss that is gone, and the new figure.
    gain: f64,
    value: String,
    /// The suspects that the rerun itself points to strongly.
    behind: Vec<Suspect>,
}

/// A figure as a number that is 0 at best.
pub fn harm(goal: Goal, number: Option<f64>) -> f64 {
    number
        .map_or(f64::INFINITY, |number| if goal.is_availability() { 1.0 - number } else { number })
}

pub fn changes(suspects: &[Suspect]) -> Vec<Change> {
    suspects.iter().flat_map(|suspect| suspect.changes.clone()).collect()
}

fn failing(state: &State, flow: FlowId) -> f64 {
    1.0 - state.gauges.0.total.flows[usize::from(flow)].share().unwrap_or(0.0)
}

impl Miss {
    /// The miss of a run that has ended, if it is one of load or time.
    pub fn new(model: &Simulation, state: &State, line: Line, seed: u64) -> Option<Miss> {
        let shortlist = Shortlist::new(model, state, line.goal)?;
        let trace = shortlist.scene.trace;
        let end = trace.sent + trace.lag.max(trace.answer?.1);
        Some(Miss {
            observed: (causes::explain(model, state, line.goal)?.why, trace.sent, end),
            line,
            seed,
            luckiest: 0.0,
            victim: (trace.flow, failing(state, trace.flow)),
            anomalies: state.system.observer.anomalies.0,
            suspects: suspects::all(shortlist),
            results: Vec::new(),
            spares_faults: false,
        })
    }

    fn is_tried(&self, suspects: &[Suspect]) -> bool {
        self.results.iter().any(|tried| changes(&tried.suspects) == changes(suspects))
    }

    /// The reruns without faults, or the others: its own suspects in their order, and then the rest.
    fn tried(&self, are_faults: bool) -> Vec<&Tried> {
        let alone = self.suspects.iter().filter_map(|suspect| {
            self.results.iter().find(|tried| changes(&tried.suspects) == suspect.changes)
        });
        let is_own =
            |tried: &Tried| self.suspects.iter().any(|own| own.changes == changes(&tried.suspects));
        // A pair counts only if it does better than each of its halves.
        let is_needed = |tried: &Tried| {
            let is_half = |half: &&Tried| {
                tried.suspects.iter().any(|suspect| suspect.changes == changes(&half.suspects))
            };
            tried.suspects.len() == 1
                || self.results.iter().filter(is_half).all(|half| tried.gain > half.gain + MARGIN)
        };
        let rest = self.results.iter().filter(|tried| !is_own(tried) && is_needed(tried));
        alone
            .chain(rest)
            .filter(|tried| tried.suspects.iter().all(Suspect::is_fault) == are_faults)
            .collect()
    }

    fn best(&self, are_faults: bool) -> Option<&Tried> {
        self.tried(are_faults).into_iter().reduce(|best, other| {
            if best.gain < DECISIVE && other.gain > best.gain + MARGIN { other } else { best }
        })
    }

    fn gain(&self, are_faults: bool) -> f64 {
        self.best(are_faults).map_or(0.0, |best| best.gain)
    }

    /// The suspects that the next rerun should be without.
    pub fn next(&self) -> Option<Vec<Suspect>> {
        let single = |is_fault: bool, least: f64| {
            let all = self
                .suspects
                .iter()
                .filter(|suspect| suspect.is_fault() == is_fault && suspect.weight >= least);
            all.map(|suspect| vec![suspect.clone()])
                .find(|alone| !self.is_tried(alone))
                .filter(|_| self.gain(is_fault) < DECISIVE)
        };
        // One bottleneck or fault may hide the next, so the partner is what its own rerun points to.
        let pair = |is_fault: bool, with_fault: bool| {
            let firsts = self.best(is_fault).into_iter().chain(self.tried(is_fault));
            let mut pairs =
                firsts.filter(|first| first.suspects.len() == 1).take(3).filter_map(|first| {
                    let own = &first.suspects[0];
                    let other = first
                        .behind
                        .iter()
                        .find(|other| other.is_fault() == with_fault && other.cause != own.cause)?;
                    if !self.is_tried(std::slice::from_ref(other)) {
                        return Some(vec![other.clone()]);
                    }
                    (!self.is_tried(&[other.clone(), own.clone()]))
                        .then(|| vec![own.clone(), other.clone()])
                });
            pairs
                .find(|pair| !self.is_tried(pair))
                .filter(|_| self.gain(false).max(self.gain(true)) < DECISIVE)
        };
        // The budget may end at any time, so faults and weaknesses take turns.
        single(true, STRONG)
            .filter(|_| 2 * self.tried(true).len() < self.tried(false).len())
            .or_else(|| single(false, STRONG))
            .or_else(|| single(true, 0.0))
            .or_else(|| pair(true, true))
            .or_else(|| pair(false, false))
            .or_else(|| {
                single(false, 0.0).filter(|_| self.gain(false).max(self.gain(true)) < CONFIRMED)
            })
            .or_else(|| pair(false, true))
            .or_else(|| self.skipped())
    }

    /// A more specific suspect than the best, which another goal's rerun has confirmed out of turn.
    fn skipped(&self) -> Option<Vec<Suspect>> {
        let best = changes(&self.best(false)?.suspects);
        let earlier = self.suspects.iter().take_while(|suspect| suspect.changes != best);
        earlier
            .filter(|suspect| !suspect.is_fault() && suspect.weight >= STRONG)
            .map(|suspect| vec![suspect.clone()])
            .find(|alone| !self.is_tried(alone))
    }

    /// Takes in a rerun of its seed, or the news that there can be none. Another goal may have asked for it.
    pub fn note(&mut self, model: &Simulation, suspects: &[Suspect], rerun: Option<&Rerun>) {
        let own = |suspect: &Suspect| {
            self.suspects
                .iter()
                .find(|own| own.changes == suspect.changes)
                .unwrap_or(suspect)
                .clone()
        };
        let suspects = Vec::from_iter(suspects.iter().map(own));
        let (gain, value) =
            rerun.and_then(|rerun| self.compare(model, &suspects, rerun)).unwrap_or_default();
        let shortlist = rerun
            .filter(|_| gain < DECISIVE)
            .and_then(|rerun| Shortlist::new(&rerun.model, &rerun.state, self.line.goal));
        let mut behind = shortlist.map(suspects::all).unwrap_or_default();
        behind.retain(|suspect| {
            suspect.weight >= STRONG && !(self.spares_faults && suspect.is_fault())
        });
        self.results.push(Tried { suspects, gain, value, behind });
    }

    /// The gain and the figure of a rerun, unless it owes them to luck or to work that it has dropped.
    fn compare(
        &self,
        model: &Simulation,
        suspects: &[Suspect],
        rerun: &Rerun,
    ) -> Option<(f64, String)> {
        let (Line { goal, bound, .. }, state) = (self.line.clone(), &rerun.state);
        let number = match goal {
            Goal::Lag if state.system.observer.anomalies.0.unfinished_jobs > 0 => return None,
            // The clock starts when it did, even without that fault.
            Goal::Recovers => goals::recovery(model, state)? as f64 / 1e6,
            _ => goals::lines(&rerun.model, state).iter().find(|line| line.goal == goal)?.number?,
        };
        let [before, after, allowed] =
            [self.line.number, Some(number), Some(bound)].map(|number| harm(goal, number));
        // Where another seed does as well, the run itself must point to the suspects too.
        let is_evident = suspects.iter().all(|suspect| suspect.weight >= STRONG);
        let is_clear = is_evident && after <= 0.5 * before || after < 0.9 * self.luckiest;
        let (failed, fails) = (self.victim.1, failing(state, self.victim.0));
        let has_fewer_flows =
            changes(suspects).iter().any(|change| matches!(change, Change::NoFlow(_)));
        let is_fair = match goal {
            _ if changes(suspects).contains(&Change::NoFlow(self.victim.0)) => false,
            Goal::Answered | Goal::Failed if has_fewer_flows => fails < 0.8 * failed,
            _ => fails <= failed + 0.01,
        };
        let set_aside = state
            .system
            .observer
            .anomalies
            .0
            .dead_letters
            .saturating_sub(self.anomalies.dead_letters);
        let does_jobs = 4 * u64::from(set_aside) <= state.gauges.0.total.all_flows().ended();
        let gain = match after <= allowed {
            true => 1.0,
            false if before.is_infinite() => CONFIRMED,
            false => (before - after) / (before - allowed),
        };
        (is_clear && is_fair && does_jobs).then(|| {
            (gain, goals::figure(goal, number, if goal.is_availability() { bound } else { number }))
        })
    }

    /// Leaves the faults out of the suspects.
    pub fn spare_faults(&mut self) {
        self.suspects.retain(|suspect| !suspect.is_fault());
        self.spares_faults = true;
    }

    /// The change that has taken away the weakness which its words name.
    pub fn confirmed(&self) -> Option<&Change> {
        self.best(false)
            .filter(|tried| tried.gain >= PARTLY)
            .map(|tried| &tried.suspects[0].changes[0])
    }

    /// The sentences of the verdict, whose line has this figure.
    pub fn words(&self, worst: &str) -> String {
        let (weakness, fault) = (self.best(false), self.best(true));
        let confirmed = |tried: &&Tried| tried.gain >= CONFIRMED;
        let greater = if self.gain(true) > self.gain(false) { fault } else { weakness };
        let (observed, sent, end) = &self.observed;
        let Some(named) =
            weakness.filter(confirmed).or(greater).filter(|tried| tried.gain >= PARTLY)
        else {
            return format!("{observed} No rerun confirmed a single cause.");
        };
        let lead = if named.gain >= CONFIRMED { "The cause" } else { "A part of the cause" };
        let words = self.sentences(lead, named, worst);
        match (&named.suspects[0].changes[0], fault.filter(confirmed)) {
            (Change::NoFault(fault), _) => {
                let is_over =
                    fault.lasts.is_some_and(|lasts| nanos(fault.at + lasts) + AFTERMATH < *sent);
                if nanos(fault.at) <= *end && !is_over {
                    format!("{words} {observed}")
                } else {
                    words
                }
            }
            (_, Some(trigger)) if !named.suspects.iter().any(Suspect::is_fault) => {
                format!("{words} {}", self.sentences("The trigger", trigger, worst))
            }
            _ => words,
        }
    }

    /// The weakness that its words name, and its rerun, as a sentence each.
    pub fn cause_and_rerun(&self) -> Option<(String, String)> {
        let tried = self.best(false).filter(|tried| tried.gain >= PARTLY)?;
        let clauses = Vec::from_iter(tried.suspects.iter().map(|suspect| &suspect.cause[..]));
        let lead = if tried.gain >= CONFIRMED { "" } else { "in part, " };
        let cause = capital(format!("{lead}{}.", clauses.join(", and ")));
        Some((cause, self.rerun(tried, &self.line.value, false)))
    }

    fn sentences(&self, lead: &str, tried: &Tried, worst: &str) -> String {
        let (first, rerun) = (&tried.suspects[0], self.rerun(tried, worst, lead == "The trigger"));
        match tried.suspects.get(1) {
            None => format!("{lead}: {}. {rerun}", first.cause),
            Some(second) => {
                format!(
                    "{lead} is twofold. First, {}. Second, {}. {rerun}",
                    first.cause, second.cause
                )
            }
        }
    }

    /// “With 16 cores, availability rises from 70 % to 100 %.”
    fn rerun(&self, tried: &Tried, worst: &str, is_trigger: bool) -> String {
        let (before, after) = (&self.line.value, &tried.value);
        let (name, verb) = match self.line.goal {
            Goal::P99(_) => ("p99 latency", "falls"),
            Goal::Failed => ("the number of failures", "falls"),
            Goal::DeadLetters => ("the number of dead letters", "falls"),
            Goal::Lag | Goal::FlowLag(_) => ("consumer lag", "falls"),
            Goal::Recovers => ("the time to recover", "falls"),
            _ => ("availability", "rises"),
        };
        let effect = match self.line.number {
            _ if is_trigger => format!("{name} is {after}"),
            Some(lag) if self.line.goal == Goal::Lag && self.anomalies.unfinished_jobs > 0 => {
                format!("{name} {verb} from over {} to {after}", duration(lag / 1e3))
            }
            Some(_) => {
                let seed =
                    if before == worst { String::new() } else { format!(" (seed {})", self.seed) };
                format!("{name} {verb} from {before} to {after}{seed}")
            }
            None => format!("{name} is {after}"),
        };
        match &tried.suspects[..] {
            [only] => format!("{}, {effect}.", capital(only.without.clone())),
            _ => format!("Without both, {effect}."),
        }
    }
}

//! A verdict under a task and the charts of its SLOs, in a form that a worker can send.

use super::witness::{PlainInput, Witness};
use crate::marks::plain;
use design::Design;
use design_sim::diagnosis::{self, Flaw};
use design_sim::engine::State;
use design_sim::gauges::timeline::Quantity;
use design_sim::goals::{Goal, Line};
use design_sim::simulation::Simulation;
use design_sim::verdict::Judge;
use serde::{Deserialize, Serialize};

const SECOND: u64 = 1_000_000_000;

#[derive(Clone, Debug, Default, PartialEq, Serialize, Deserialize)]
pub struct Judgement {
    pub violated_rule: Option<String>,
    pub slos: Vec<JudgedSlo>,
    /// The seed that was worst for the first SLO that a run has missed.
    pub missed_seed: Option<u64>,
    /// What model checking has tried, in sentences.
    pub scope: String,
    pub caveats: Vec<String>,
}

#[derive(Clone, Debug, PartialEq, Serialize, Deserialize)]
pub struct JudgedSlo {
    /// Its key in the file, which several flows can share.
    pub key: String,
    /// The position of the flow, if it is that flow's own.
    pub flow: Option<usize>,
    pub label: String,
    pub value: String,
    pub is_met: bool,
    /// Its figure, or the errors of an availability. The greater is the worse.
    pub harm: f64,
    pub why: String,
    /// The same, marked.
    pub marked_why: String,
    pub witness: Option<Witness>,
}

/// The figure of an SLO in one run.
#[derive(Clone, Debug, PartialEq, Serialize, Deserialize)]
pub struct SloChart {
    /// The label of the SLO, and its figure at the end.
    pub slo: String,
    pub value: String,
    /// What the series shows.
    pub label: String,
    pub is_time: bool,
    /// The worst value of each second. A second without a response has no latency.
    pub series: Vec<Option<f64>>,
}

impl SloChart {
    /// Its series, with NaN for a second without a value.
    pub fn values(&self) -> Vec<f64> {
        self.series.iter().map(|value| value.unwrap_or(f64::NAN)).collect()
    }
}

/// Why a run misses its SLO, as a verdict says it.
#[derive(Clone, Debug, Default, PartialEq, Serialize, Deserialize)]
pub struct Explanation {
    pub why: String,
    /// Its two halves, marked.
    pub cause: String,
    pub rerun: Option<String>,
    pub has_more_slots: bool,
    /// The position of the confirmed flaw among all, and its subject.
    flaw: Option<(usize, String)>,
    pub place: Option<String>,
}

impl Explanation {
    pub fn of(model: &Simulation, seed: u64) -> Explanation {
        diagnosis::explain(model, seed).map_or_else(Explanation::default, |found| Explanation {
            why: plain(&found.why),
            cause: found.cause,
            rerun: found.rerun,
            has_more_slots: found.has_more_slots,
            flaw: found.flaw.map(|(flaw, subject)| (flaw as usize, plain(&subject))),
            place: found.place.as_deref().map(plain),
        })
    }

    pub fn flaw(&self) -> Option<(Flaw, &str)> {
        self.flaw.as_ref().map(|(nth, subject)| (Flaw::ALL[*nth], &subject[..]))
    }
}

pub fn judge(model: Simulation, task: Option<&str>, has_reruns: bool) -> Judgement {
    let judge = Judge::new(model, task.and_then(|task| Design::read(task).ok()).as_ref());
    let verdict = if has_reruns { judge } else { judge.without_reruns() }.finish();
    let lines = verdict.lines.into_iter().zip(verdict.why).zip(verdict.searched);
    let slos = lines.map(|((Line { goal, label, value, is_met, number, .. }, why), searched)| {
        let witness = searched.counterexample().map(|found| Witness {
            fault: None,
            inputs: found.inputs.iter().filter_map(PlainInput::of).collect(),
            steps: found.steps,
        });
        let harm = number
            .map_or(f64::MAX, |number| if goal.is_availability() { 1.0 - number } else { number });
        let (key, marked_why) = (goal.key().to_owned(), why);
        let [label, value, why] = [&label, &value, &marked_why].map(|text| plain(text));
        let flow = match goal {
            Goal::FlowAnswered(flow) | Goal::P99(flow) | Goal::FlowLag(flow) => Some(flow.into()),
            _ => None,
        };
        JudgedSlo { harm, key, flow, label, value, is_met, why, marked_why, witness }
    });
    Judgement {
        violated_rule: verdict.violated_rule.as_deref().map(plain),
        slos: slos.collect(),
        missed_seed: verdict.missed_seed,
        scope: plain(&verdict.scope),
        caveats: verdict.caveats.into_iter().map(str::to_owned).collect(),
    }
}

pub fn chart(model: &Simulation, state: &State, line: &Line) -> SloChart {
    let quantity = line.goal.quantity().unwrap_or(Quantity::Answers);
    let ((label, series), is_time) = (over_time(model, state, quantity), quantity.is_time());
    // The observer may find the first case only after the last request.
    let first_case = series.iter().position(|value| *value > 0.0).map_or(0, |nth| nth + 1);
    let shown = series.into_iter().take(first_case.max(model.design.run.seconds as usize));
    let series = shown.map(|value| (!value.is_nan()).then_some(value)).collect();
    SloChart { slo: line.label.clone(), value: line.value.clone(), label, is_time, series }
}

/// The label of a quantity's chart, and its worst value in each second of a run. A second without a value has NaN.
pub fn over_time(model: &Simulation, state: &State, quantity: Quantity) -> (String, Vec<f64>) {
    let mut series = Vec::new();
    for sample in &state.gauges.0.timeline.samples {
        let (second, value) = (sample.end.div_ceil(SECOND) as usize, quantity.of(sample));
        series.resize(second.max(series.len()), value);
        series.last_mut().into_iter().for_each(|worst| *worst = value.max(*worst));
    }
    let label = match quantity {
        Quantity::P99(Some(flow)) => {
            format!("{}: {}", plain(model.flow_name(flow)), quantity.name())
        }
        Quantity::Failures => "failed requests a second".to_owned(),
        Quantity::Calls(component) => {
            format!("calls a second to {}", plain(model.component_name(component)))
        }
        Quantity::Answers => "responses a second".to_owned(),
        _ => quantity.name().to_owned(),
    };
    (label, series)
}

//! What users see of a fault, and what model checking finds.

use super::{Answer, Defect, Exhibit};
use crate::deep_dive::question::{BRIEF, HARM, LASTING, NONE, THROUGHOUT};
use crate::deep_dive::replay::{Metric, Recording, Setup, counterexample};
use crate::deep_dive::subject::{DATA_SLOS, Subject, crash_of_a_writer};
use design::{Effect, Kind};
use design_review::baseline::{Baseline, SEED};
use design_review::experiments::{Demand, Experiment};
use design_review::survey::Outcome;
use design_review::symptom::{Cause, Symptom};
use design_review::trial::{Counts, WARM_UP};
use design_review::{Observation, Weakness, wiring, wording};
use std::rc::Rc;

/// The seconds that play after a fault, at least.
const AFTERMATH: u32 = 5;

/// The choices on errors that are true of a run. Where one or two requests decide between two, both count.
fn errors(baseline: &Baseline, experiment: &Experiment, run: &Observation) -> Vec<&'static str> {
    let (end, length) = (experiment.end(), run.length());
    let judge = |fails: fn(Counts, Counts) -> bool| {
        let since = |from: u32| {
            (0..run.totals.len()).any(|flow| {
                (from + 1..=length)
                    .any(|to| fails(run.counts(flow, from, to), baseline.usual(flow)))
            })
        };
        if length >= end + experiment.recovery && since(length.saturating_sub(experiment.window)) {
            LASTING
        } else if since(if experiment.demand == Demand::Nothing {
            WARM_UP
        } else {
            end.saturating_sub(experiment.window)
        }) {
            THROUGHOUT
        } else if since(WARM_UP) {
            BRIEF
        } else {
            NONE
        }
    };
    let mut keys = vec![
        judge(|counts, usual| counts.is_worse(usual, 0.0)),
        judge(|counts, usual| {
            counts.is_worse(usual, 0.0) || usual.failed == 0 && counts.failed > 0
        }),
    ];
    keys.dedup();
    keys
}

pub async fn of_fault(
    subject: &Subject,
    experiment: &Experiment,
    watches_data: bool,
    load: f64,
) -> Answer {
    let baseline = subject.baseline(load).await;
    let outcome = subject.fault(&baseline, experiment.clone(), watches_data).await;
    let experiment = outcome.experiment.as_ref().unwrap_or(experiment);
    let mut file = experiment.on(&baseline.design);
    file.run.seconds = outcome.run.length().max(experiment.end() + AFTERMATH);
    let run = subject.trials.run(&file, SEED, None).await;
    let mut truths = errors(&baseline, experiment, &run);
    if outcome.symptoms.iter().any(|symptom| symptom.kind.harms_data()) {
        truths.retain(|key| *key != NONE);
        truths.push(HARM);
    }
    let symptom = subject.news(&outcome);
    let is_struck =
        |flow| experiment.component().is_some_and(|component| wiring::uses(&file, flow, component));
    let metric = match symptom {
        Some(symptom) => Metric::of(symptom),
        None if truths == [NONE] => {
            Metric::Throughput(file.flows.iter().position(is_struck).unwrap_or(0))
        }
        None => Metric::Failures,
    };
    let setup = Setup::new(metric, file.run.seconds);
    let mut before = setup.record(subject, &baseline.design, Some(experiment)).await;
    before.replay.is_lasting |= truths.contains(&LASTING);
    let (title, why) = match symptom {
        Some(symptom) => explain(&baseline, symptom),
        None => {
            let toll = wording::survived(&baseline, &Outcome { run, ..outcome.clone() });
            let toll = toll
                .filter(|toll| !toll.figure.is_empty())
                .map(|toll| format!(" Measured: {}.", toll.figure));
            let (title, reason) = survival(&baseline, experiment, truths[0]);
            (title.to_owned(), reason.to_owned() + &toll.unwrap_or_default())
        }
    };
    let lab = match (experiment.effect(), victim(&baseline, experiment)) {
        (_, Some(Kind::Cache)) => "cache-strategies",
        (Some(Effect::Kill), Some(Kind::Store)) => "database-scaling",
        (Some(Effect::Kill), Some(Kind::Queue)) => "message-queue",
        (Some(Effect::Kill), Some(_)) => "load-balancing",
        (Some(Effect::Kill | Effect::Partition), None) => "replicated-store",
        _ => "retry-storm",
    };
    Answer {
        truths: truths.into_iter().map(str::to_owned).collect(),
        title,
        why,
        scope: "This is one run with one fault. A request counts as an error once it is past its timeout.".to_owned(),
        slos: Vec::new(),
        exhibit: Exhibit::Run(Rc::new(before.replay.clone())),
        sheet: None,
        caption: experiment.label(),
        labs: vec![symptom.and_then(data_lab).unwrap_or(lab).to_owned()],
        defect: symptom.map(|symptom| defect(symptom, &outcome, load, setup, before)),
    }
}

pub async fn of_data(subject: &Subject, load: f64) -> Answer {
    let baseline = subject.baseline(load).await;
    let (outcome, crash, system) =
        (subject.data(&baseline).await, crash_of_a_writer(&baseline), &baseline.design);
    let symptom = subject.news(&outcome);
    let seconds = symptom.map_or(0, |symptom| symptom.run.length()).max(crash.end() + AFTERMATH);
    let setup = Setup::new(Metric::Cases(symptom.map(|symptom| symptom.kind)), seconds);
    let before = match symptom.filter(|symptom| symptom.run.length() == 0) {
        Some(found) => counterexample(
            &found.file(system),
            wording::playback(system, found, &found.run),
            wording::CASES[found.kind as usize],
        ),
        None => setup.record(subject, system, Some(&crash)).await,
    };
    let (title, why) = symptom.map(|symptom| explain(&baseline, symptom)).unwrap_or_else(|| {
        let tried = wording::survived(&baseline, &outcome)
            .map(|tried| format!("The model checker tried {}.", tried.figure));
        ("No harm to data was found".to_owned(), tried.unwrap_or_default())
    });
    let kinds = outcome.symptoms.iter().map(|symptom| symptom.kind.key());
    Answer {
        truths: kinds.chain(outcome.symptoms.is_empty().then_some(NONE)).map(str::to_owned).collect(),
        title,
        why,
        scope: "Model checking has at most two requests and one fault, and can stop at its limit of work. One crash also ran under load.".to_owned(),
        slos: Vec::new(),
        exhibit: Exhibit::Run(Rc::new(before.replay.clone())),
        sheet: None,
        caption: format!("One such crash under load. {}", crash.label()),
        labs: vec![symptom.and_then(data_lab).unwrap_or("message-queue").to_owned()],
        defect: symptom.map(|symptom| defect(symptom, &outcome, load, setup, before)),
    }
}

fn explain(baseline: &Baseline, symptom: &Symptom) -> (String, String) {
    (wording::title(&baseline.design, symptom), wording::why(&baseline.design, symptom))
}

fn victim(baseline: &Baseline, experiment: &Experiment) -> Option<Kind> {
    Some(baseline.design.component(experiment.component()?)?.kind)
}

pub fn data_lab(symptom: &Symptom) -> Option<&'static str> {
    Some(match symptom.cause {
        Cause::Failover => "database-scaling",
        Cause::Data(Weakness::DataLoss) => "write-ahead-log",
        Cause::Data(Weakness::Duplicate) if symptom.violation()?.is_race => "one-seat",
        Cause::Data(Weakness::Duplicate) => "message-queue",
        Cause::Data(Weakness::Partial) => "saga",
        Cause::Data(_) => "locks",
        _ => return None,
    })
}

/// The title and the reason of an experiment without a finding.
fn survival(
    baseline: &Baseline,
    experiment: &Experiment,
    errors: &str,
) -> (&'static str, &'static str) {
    let title = match errors {
        NONE => "The design holds",
        BRIEF => "The design holds, after some errors",
        THROUGHOUT => "Requests fail or time out, and the design recovers by itself",
        _ => "Requests fail, and the recovery is slow",
    };
    let design = &baseline.design;
    let component = experiment.component().and_then(|name| design.component(name));
    let is_awaited = component.is_none_or(|component| {
        design.flows.iter().any(|flow| wiring::uses(design, flow, &component.name))
    });
    let has_spare = component.is_some_and(|component| wiring::has_spare(design, component));
    let reason = match (experiment.demand, component.map(|component| component.kind), errors) {
        (.., NONE) if !is_awaited => "No response waits for that component.",
        (Demand::Redundancy, Some(Kind::Store), _) if has_spare => {
            "A replica takes over after the failover."
        }
        (Demand::Redundancy, Some(_), _) if has_spare => {
            "The other machines take over, and carry the load."
        }
        (Demand::Redundancy, Some(Kind::Cache), _) => {
            "Its reads become misses, and the rest of the design carries them."
        }
        (Demand::Redundancy, None, THROUGHOUT) => {
            "Users who live in that region fail with it. The others go on."
        }
        (.., NONE) => "The requests still end before their timeouts.",
        (Demand::Isolation, ..) => {
            "Flows that need that component fail with it, which is expected. No other flow goes down."
        }
        _ => "The backlog drains once the trigger has ended.",
    };
    (title, reason)
}

fn defect(
    symptom: &Symptom,
    outcome: &Outcome,
    load: f64,
    setup: Setup,
    before: Recording,
) -> Defect {
    let goal = match symptom.experiment.demand {
        _ if symptom.kind.harms_data() => {
            &format!("Allow no {}.", wording::CASES[symptom.kind as usize])
        }
        Demand::Redundancy => {
            "Keep all flows and jobs going in this fault. Errors during a failover are allowed."
        }
        Demand::Isolation => {
            "Recover once this fault is over. Meanwhile, only flows that need the component may fail."
        }
        Demand::Goodput | Demand::Nothing | Demand::Figure => "Recover once this is over.",
    };
    let others = outcome.symptoms.iter().filter(|other| {
        other.id() != symptom.id() && (other.kind.harms_data() || symptom.kind.harms_data())
    });
    let slo = DATA_SLOS.get(symptom.kind as usize).map(|slo| (*slo).to_owned());
    Defect {
        goal: goal.to_owned(),
        causes: [symptom.id()].into_iter().chain(slo).collect(),
        load,
        is_required: false,
        symptom: Some(symptom.clone()),
        tolerated: others.map(Symptom::id).collect(),
        run: Some((setup, before)),
    }
}

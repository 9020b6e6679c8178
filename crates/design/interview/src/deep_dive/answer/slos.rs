//! The verdict on the problem's SLOs, under its own faults.

use super::faults::data_lab;
use super::{Answer, Defect, Exhibit};
use crate::deep_dive::progress::Slo;
use crate::deep_dive::question::{NONE, Question};
use crate::deep_dive::replay::{Metric, Setup, counterexample};
use crate::deep_dive::subject::Subject;
use design_review::Playback;
use design_review::baseline::SEED;
use design_review::trial::{JudgedSlo, Judgement};
use design_sim::verdict::SEEDS;
use number_words::counted;
use std::rc::Rc;

pub async fn answer(subject: &Subject, question: &Question) -> Answer {
    let (verdict, design) = (subject.verdict().await, subject.judged());
    let own = question.scenario.own();
    let key = |slo: &JudgedSlo| if own.is_some() { slo.key.clone() } else { slo.label.clone() };
    let is_asked = |slo: &&JudgedSlo| question.choices.iter().any(|choice| choice.key == key(slo));
    let missed = Vec::from_iter(verdict.slos.iter().filter(is_asked).filter(|slo| !slo.is_met));
    let seed = verdict.missed_seed.unwrap_or(SEED);
    let run = subject.trials.run(&design, seed, None).await;
    // The best miss to watch happens in this run, and before its last request.
    let is_visible = |slo: &JudgedSlo| {
        let chart = run.charts.iter().find(|chart| chart.slo == slo.label);
        run.missed.contains(&slo.label)
            && chart.is_some_and(|chart| chart.series.len() <= design.run.seconds as usize)
    };
    let first = missed
        .iter()
        .min_by_key(|slo| (slo.key == "cost", slo.witness.is_some(), !is_visible(slo)))
        .copied();
    let charted = first.or(verdict.slos.iter().filter(is_asked).min_by_key(|slo| slo.key != "p99"));
    let setup = Setup {
        metric: charted.map_or(Metric::Failures, |slo| Metric::Slo(slo.label.clone())),
        seed,
        seconds: design.run.seconds,
    };
    let before = match first.and_then(|slo| Some((slo, slo.witness.as_ref()?))) {
        Some((slo, witness)) => counterexample(
            &design,
            Playback::Counterexample { inputs: witness.inputs(), steps: witness.steps },
            &slo.label,
        ),
        None => setup.record(subject, &design, None).await,
    };
    let (title, why) = match own.filter(|_| first.is_none() && verdict.violated_rule.is_none()) {
        Some(own) => (own.success().to_owned(), String::new()),
        None => explain(&verdict, first, &missed),
    };
    let mut answer = Answer {
        truths: missed
            .iter()
            .map(|slo| key(slo))
            .chain(first.is_none().then(|| NONE.to_owned()))
            .collect(),
        title,
        why,
        scope: format!(
            "Each figure is the worst of {} runs. {} {}",
            SEEDS.len(),
            verdict.scope,
            verdict.caveats.join(" ")
        ),
        slos: verdict
            .slos
            .iter()
            .filter(|slo| own.is_none() || is_asked(slo))
            .map(Slo::from)
            .collect(),
        exhibit: Exhibit::Run(Rc::new(before.replay.clone())),
        sheet: None,
        caption: format!("One of {} runs. The SLOs count the worst", SEEDS.len()),
        labs: own.map_or_else(
            || subject.problem.labs.iter().take(2).cloned().collect(),
            |own| vec![own.lab.clone()],
        ),
        defect: None,
    };
    if first.is_some() || verdict.violated_rule.is_some() {
        let symptom = subject.suspect(&verdict).await;
        if let Some(lab) = symptom.as_ref().and_then(data_lab) {
            answer.labs = vec![lab.to_owned()];
        }
        answer.defect = Some(Defect {
            goal: own
                .map_or("Meet all SLOs, under the same load and faults", |own| own.success())
                .to_owned()
                + ".",
            causes: missed
                .iter()
                .map(|slo| slo.key.clone())
                .chain(symptom.iter().map(|symptom| symptom.id()))
                .collect(),
            load: 1.0,
            is_required: true,
            symptom,
            tolerated: Vec::new(),
            run: Some((setup, before)),
        });
    }
    answer
}

/// The title and the reasons. `first` is the miss that plays.
fn explain(
    verdict: &Judgement,
    first: Option<&JudgedSlo>,
    missed: &[&JudgedSlo],
) -> (String, String) {
    match (first, &verdict.violated_rule) {
        (Some(slo), _) => {
            let other = missed.iter().find(|other| !other.why.is_empty() && other.why != slo.why);
            let second =
                other.map(|other| format!("\nIt also misses “{}”. {}", other.label, other.why));
            let more = (missed.len() > 1)
                .then(|| format!(" and {}", counted(missed.len() as u64 - 1, "other SLO")));
            (
                format!("The design misses “{}”{}", slo.label, more.unwrap_or_default()),
                slo.why.clone() + &second.unwrap_or_default(),
            )
        }
        (None, Some(violated_rule)) => {
            ("The design meets these SLOs, but breaks a rule".to_owned(), violated_rule.clone())
        }
        _ if verdict.slos.iter().all(|slo| slo.is_met) => {
            ("The design meets all SLOs".to_owned(), String::new())
        }
        _ => (
            "The design misses only SLOs on speed and availability".to_owned(),
            "It is still overloaded.".to_owned(),
        ),
    }
}

//! What held, and what was not tried.

use crate::baseline::Baseline;
use crate::experiments::{can_scale_in, has_unmodelled_breaker, is_light};
use crate::report::Survived;
use crate::survey::Outcome;
use design::Design;
use number_words::{counted, list};

/// The requests in a window below which a flow's outage can be missed.
const TOO_FEW: f64 = 5.0;

/// An experiment that has come to its end without a symptom.
pub fn survived(baseline: &Baseline, outcome: &Outcome) -> Option<Survived> {
    let run =
        Some(&outcome.run).filter(|run| outcome.symptoms.is_empty() && !run.is_past_limits)?;
    let Some(experiment) = &outcome.experiment else {
        let figure = match run.searched[..] {
            [] => return None,
            [.., (2, 1)] => "every order of 2 requests and 1 fault",
            [_, _] => "every order of 1 request and 1 fault, and of 2 requests",
            [(1, _)] => "every order of 1 request and 1 fault",
            _ => "every order of 2 requests without a fault",
        };
        return Some(Survived {
            experiment: "Model checking".to_owned(),
            figure: figure.to_owned(),
        });
    };
    let (mut names, mut failed) = (Vec::new(), 0);
    for (flow, (counts, _)) in
        baseline.design.flows.iter().zip(&run.totals).filter(|(_, (counts, _))| counts.failed > 0)
    {
        names.push(flow.name.clone());
        failed += counts.failed;
    }
    let fails_in = |second: &u32| {
        (0..run.totals.len()).any(|flow| run.counts(flow, second - 1, *second).failed > 0)
    };
    let seconds = (1..=run.length()).filter(fails_in).count().max(1);
    let figure = match failed {
        0 => String::new(),
        _ => format!("{} of {} in {seconds} s", counted(failed, "failed request"), list(&names)),
    };
    Some(Survived { experiment: experiment.label(), figure })
}

/// What a review of `design` has left out.
pub fn not_tried(
    design: &Design,
    baseline: &Baseline,
    outcomes: &[&Outcome],
    has_tried_faults: bool,
) -> Vec<String> {
    let mut all = Vec::from_iter(
        (!has_tried_faults).then(|| "faults under load, until the overload is fixed".to_owned()),
    );
    all.extend(["two faults at once", "disks", "deploys", "stale reads"].map(str::to_owned));
    all.extend((design.run.regions.len() < 2).then(|| "the loss of a zone".to_owned()));
    all.extend(design_sim::goals::has_any(design).then(|| "the design’s own SLOs".to_owned()));
    all.extend(
        (design.parts.iter().any(can_scale_in) && !is_light(baseline))
            .then(|| "scaling in".to_owned()),
    );
    for flow in design.flows.iter().filter(|flow| flow.rate * f64::from(baseline.window) < TOO_FEW)
    {
        all.push(format!("outages of {} (too few requests)", flow.name));
    }
    all.extend(
        design
            .flows
            .iter()
            .any(|flow| flow.fetches.is_some())
            .then(|| "the backlog of a crawl".to_owned()),
    );
    for cache in design.parts.iter().filter(|part| has_unmodelled_breaker(design, part)) {
        all.push(format!("a hang of {} behind its circuit breaker", cache.name));
    }
    for outcome in outcomes.iter().filter(|outcome| outcome.symptoms.is_empty()) {
        match &outcome.experiment {
            Some(experiment) if outcome.run.is_past_limits => {
                all.push(format!("“{}” (past the simulator’s limits)", experiment.words))
            }
            None if !outcome.run.searched.contains(&(2, 1)) => {
                all.push("every order of 2 requests and 1 fault (too many)".to_owned())
            }
            _ => {}
        }
    }
    all
}

//! The component that saturates first, and whether that leaves room to grow.

use super::{Answer, Defect, Exhibit};
use crate::deep_dive::replay::{Metric, Setup};
use crate::deep_dive::subject::Subject;
use design::Kind;
use design_review::baseline::Baseline;
use design_review::capacity::{self, two_digits};
use design_review::symptom::{self, Symptom};
use design_review::{Bottleneck, Resource, wording};
use kernel::decimal::plain;
use number_words::list;
use std::rc::Rc;

/// The factor of today's load that a design should carry.
const GROWTH: f64 = 2.0;
/// The factor within which two components saturate together. No estimate on paper can tell them apart.
const TIE: f64 = 1.3;
/// The load of the run that plays, as a factor of the capacity, and its most events a second.
const BEYOND: f64 = 1.25;
const EVENTS_MAX: f64 = 300_000.0;
const SECONDS: u32 = 12;

fn times(factor: f64) -> String {
    plain(two_digits(factor)) + "×"
}

fn next_limits(others: &[Bottleneck]) -> String {
    let limits = others.iter().take(2).map(|next| {
        format!("{} ({}) at {}", next.component, next.resource.label(), times(next.factor))
    });
    match others {
        [] => String::new(),
        _ => format!("Next in line: {}. ", list(&Vec::from_iter(limits))),
    }
}

/// The tightest resource of each component, the tightest first, and whether runs have confirmed the first.
async fn ranking(
    subject: &Subject,
    baseline: &Baseline,
    overload: Option<&Symptom>,
) -> (Vec<Bottleneck>, bool) {
    let (first, is_confirmed) = match overload {
        Some(Symptom { bottleneck, shortfall, .. }) => {
            let factor = 1.0 / shortfall.unwrap_or(1.0);
            (
                bottleneck.clone().map(|(component, resource)| Bottleneck {
                    factor,
                    component,
                    resource,
                }),
                false,
            )
        }
        None => capacity::measure(&subject.trials, baseline)
            .await
            .map_or((None, false), |found| (Some(found.first), found.is_confirmed)),
    };
    let mut all = Vec::from_iter(first);
    for next in capacity::estimate(&subject.trials, baseline).await {
        // A second shortage of one component is named too, such as a hot key behind too few cores.
        let is_other = |known: &Bottleneck| {
            known.component != next.component
                || known.resource != next.resource && next.factor < 1.0
        };
        if all.iter().all(is_other) {
            let factor = all.first().map_or(0.0, |first| first.factor).max(next.factor);
            all.push(Bottleneck { factor, ..next });
        }
    }
    (all, is_confirmed)
}

pub async fn answer(subject: &Subject) -> Answer {
    let baseline = subject.baseline(1.0).await;
    let overload =
        subject.overload(&baseline).await.filter(|overload| overload.bottleneck.is_some());
    let (all, is_confirmed) = ranking(subject, &baseline, overload.as_ref()).await;
    let first = all.first().expect("the question is asked only where resources are in use");
    let most = if overload.is_some() {
        1.0
    } else {
        (EVENTS_MAX / baseline.design.events_a_second()).max(1.0)
    };
    let shown = two_digits((BEYOND * first.factor).min(most));
    let refuses =
        matches!(first.resource, Resource::RateLimit | Resource::Quota | Resource::Connections);
    let scaled = capacity::scaled(&baseline, shown);
    let setup = Setup::new(
        if refuses { Metric::Failures } else { Metric::Backlog },
        scaled.run.seconds.clamp(SECONDS, 60),
    );
    let replay = Rc::new(setup.record(subject, &scaled, None).await.replay);
    let defect = match overload {
        Some(_) => defect(subject, 1.0).await,
        None if first.factor < BEYOND * GROWTH => defect(subject, GROWTH).await,
        None => None,
    };
    let verdict =
        match defect.as_ref().and_then(|defect| Some((defect.load, defect.symptom.as_ref()?))) {
            Some((1.0, symptom)) => format!(
                "Today’s load is already too much. {}.",
                wording::title(&baseline.design, symptom)
            ),
            Some(_) => "Next year brings twice today’s load, which is too much.".to_owned(),
            None if first.factor < GROWTH => {
                "Beyond that load, work queues up. A run at twice today’s load still answers its requests.".to_owned()
            }
            None => "Next year brings twice today’s load, and the design carries that.".to_owned(),
        };
    let method = if is_confirmed {
        "Runs just below and above the first factor confirm it."
    } else {
        "The factors are estimated from utilisation."
    };
    Answer {
        truths: all
            .iter()
            .filter(|other| other.factor <= TIE * first.factor)
            .map(|other| other.component.clone())
            .collect(),
        title: format!(
            "{} saturates first ({}), at about {} today’s load",
            first.component,
            first.resource.label(),
            times(first.factor)
        ),
        why: next_limits(&all[1..]) + &verdict,
        scope: format!(
            "{method} Caches are warm, and all machines are up. Latency rises well before saturation."
        ),
        slos: Vec::new(),
        exhibit: Exhibit::Run(replay),
        sheet: None,
        caption: format!(
            "A run at {} today’s load{}",
            times(shown),
            if shown < first.factor { ", the most that can play here" } else { "" }
        ),
        labs: vec![lab(&baseline, first).to_owned()],
        defect,
    }
}

/// The lab that teaches a bottleneck.
fn lab(baseline: &Baseline, first: &Bottleneck) -> &'static str {
    match (
        first.resource,
        baseline.design.component(&first.component).map(|component| component.kind),
    ) {
        (Resource::HotKey, _) => "locks",
        (Resource::Threads, _) => "threads",
        (Resource::RateLimit | Resource::Quota, _) => "rate-limiter",
        (_, Some(Kind::Store)) => "database-scaling",
        (_, Some(Kind::Queue)) => "message-queue",
        (_, Some(Kind::Cache)) => "cache-strategies",
        _ => "load-balancing",
    }
}

async fn defect(subject: &Subject, load: f64) -> Option<Defect> {
    let baseline = subject.baseline(load).await;
    let symptom =
        subject.overload(&baseline).await.filter(|overload| overload.bottleneck.is_some());
    let symptom = symptom.or_else(|| symptom::of_saturation(&baseline))?;
    let (setup, is_required) =
        (Setup::new(Metric::of(&symptom), baseline.design.run.seconds), load == 1.0);
    Some(Defect {
        goal: if is_required {
            "Keep up with today’s load."
        } else {
            "Keep up with twice today’s load."
        }
        .to_owned(),
        causes: vec![symptom.id()],
        load,
        is_required,
        symptom: Some(symptom),
        tolerated: Vec::new(),
        run: Some((setup.clone(), setup.record(subject, &baseline.design, None).await)),
    })
}

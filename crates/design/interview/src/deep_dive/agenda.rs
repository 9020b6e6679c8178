//! The choice of the next question.
//!
//! The problem's own two questions come first, and the death of a machine is always asked. The whole load and launch
//! day come up if the design fails them. One finding of the review ends the deep dive.

use super::grade::FullSize;
use super::progress::{QUESTIONS_MAX, Repair, Stake};
use super::question::{COSTLY, LIMIT, NONE, Question, SLOW, Scenario};
use super::subject::{Subject, duties};
use crate::problem::Rubric;
use design::Kind;
use design_review::baseline::Baseline;
use design_review::schedule::join;
use design_review::{experiments, wiring, wording};
use design_size::Fix;
use kernel::Fingerprint;
use kernel::order::sorted;

/// The experiments that are compared with each other, and the most that one question may cost.
const BATCH: usize = 3;
const TRIED_MAX: usize = 6;
/// The most questions from the review.
const REVIEWED_MAX: usize = 3;
/// One in so many of them looks for something that holds, so that being asked says nothing.
const HOLDING: u64 = 3;

/// The family of a scenario's key, if it is from the review. The earlier tend to do more harm.
fn family(key: &str) -> Option<u64> {
    Some(match key.split(' ').next()? {
        "own" | "slos" | "load" => return None,
        "data" => 0,
        "kill" => 1,
        "hang" | "slow" | "outage" => 2,
        "region" => 4,
        _ => 3,
    })
}

/// The next question, or the one whose key is `stored`. There is none after the last.
pub async fn next(subject: &Subject, stored: &str) -> Option<Question> {
    match &subject.problem.rubric {
        _ if subject.earlier.len() >= QUESTIONS_MAX => None,
        Some(rubric) => by_rubric(subject, rubric, stored).await,
        None => of_format_1(subject, stored).await,
    }
}

fn is_new(subject: &Subject, key: &str) -> bool {
    subject.earlier.iter().all(|round| round.scenario != key)
}

/// The choices on the whole load that *Size it* has settled. It says whether a design holds, and not what a good one
/// costs.
async fn shown_by_sizing(subject: &Subject) -> &'static [&'static str] {
    let (sized, now) =
        (FullSize::of(&subject.with(&subject.sized)).await, FullSize::of(subject).await);
    let outcome =
        |full: &FullSize| (full.failure(), full.run.sheet.limits.first().map(|limit| limit.fix));
    match now.ratio {
        _ if outcome(&sized) != outcome(&now) => &[],
        Some(_) => &[LIMIT, SLOW],
        None => &[LIMIT, SLOW, COSTLY, NONE],
    }
}

async fn by_rubric(subject: &Subject, rubric: &Rubric, stored: &str) -> Option<Question> {
    let earlier = &subject.earlier;
    let ask = |scenario, load| {
        Some(Question { stake: Stake::Fix, ..Question::new(scenario, subject, load) })
    };
    // A miss that was left would only come up again.
    let is_clean = earlier.iter().all(|round| round.causes.is_empty() || round.repair.is_applied());
    let is_news = |full: FullSize| {
        !full.is_good()
            && (is_clean
                || full.run.holds()
                || full.run.sheet.limits.iter().any(|limit| limit.fix != Fix::FewerCalls))
    };
    if let Some(own) = rubric.questions.get(earlier.len())
        && (earlier.len() < 2 || is_news(FullSize::of(subject).await))
    {
        let shown = if own.is_load() && subject.problem.format >= 4 {
            shown_by_sizing(subject).await
        } else {
            &[]
        };
        return Some(Question { shown, ..ask(Scenario::Own(own.clone()), 1.0)? });
    }
    if earlier.iter().any(|round| round.stake == Stake::Nothing) {
        return None;
    }
    let load = subject.bearable_load().await;
    let baseline =
        Some(subject.baseline(load).await).filter(|baseline| baseline.run.length() > 0)?;
    let (watches_data, deaths) = (subject.watches_data(&baseline), subject.deaths(&baseline).await);
    let scenario = |(experiment, _): &(experiments::Experiment, _)| Scenario::Fault {
        experiment: experiment.clone(),
        watches_data,
    };
    let weak = deaths
        .iter()
        .find(|death| subject.news(&death.1).is_some() && is_new(subject, &scenario(death).key()));
    let is_first = earlier.iter().all(|round| family(&round.scenario).is_none());
    let holding = deaths.iter().find(|death| is_first && death.1.symptoms.is_empty());
    if let Some(death) = weak.or(holding) {
        return ask(scenario(death), load);
    }
    if is_clean
        && is_new(subject, "slos")
        && subject.verdict().await.slos.iter().any(|slo| !slo.is_met)
    {
        return ask(Scenario::Slos { asks_speed: load == 1.0 }, 1.0);
    }
    Some(Question { stake: Stake::Nothing, ..from_review(subject, stored).await? })
}

/// An overload comes first, since it hides all else. The SLOs follow while the problem's own budget still holds, so
/// no later budget can buy off its central difficulty. The rest are growth, and the worst findings of the review.
async fn of_format_1(subject: &Subject, stored: &str) -> Option<Question> {
    let (earlier, is_new) = (&subject.earlier, |key| is_new(subject, key));
    let ask = |scenario, load| Some(Question::new(scenario, subject, load));
    let full = subject.baseline(1.0).await;
    let overload = subject.overload(&full).await.filter(|overload| overload.bottleneck.is_some());
    let has_rivals =
        full.run.usage.iter().any(|usage| usage.component != full.run.usage[0].component);
    if is_new("load") && has_rivals && (overload.is_some() || earlier.len() >= 2) {
        return ask(Scenario::Load, 1.0);
    }
    if is_new("slos") {
        return ask(Scenario::Slos { asks_speed: overload.is_none() || is_new("load") }, 1.0);
    }
    if earlier.iter().filter_map(|round| family(&round.scenario)).count() >= REVIEWED_MAX {
        return None;
    }
    from_review(subject, stored).await
}

async fn from_review(subject: &Subject, stored: &str) -> Option<Question> {
    let ask = |scenario, load| Some(Question::new(scenario, subject, load));
    let load = subject.bearable_load().await;
    let baseline =
        Some(subject.baseline(load).await).filter(|baseline| baseline.run.length() > 0)?;
    let mut all = scenarios(subject, &baseline);
    all.retain(|scenario| is_new(subject, &scenario.key()));
    if subject.is_structure() {
        // The worst finding would nearly always be a missing timeout. So the kind of fault is drawn first.
        let kind = |scenario: &Scenario| scenario.key().split(' ').next().map(str::to_owned);
        let kinds = all.iter().filter_map(kind).filter(|kind| kind != "kill");
        let drawn = kinds.min_by_key(|kind| Fingerprint::of(&(baseline.design.key(), kind)));
        all.retain(|scenario| kind(scenario) == drawn);
    }
    match all.iter().position(|scenario| scenario.key() == stored) {
        Some(nth) => ask(all.swap_remove(nth), load),
        None => ask(choose(subject, &baseline, all).await?, load),
    }
}

/// The review's experiments on components that are in use. Those that will likely find something come first.
fn scenarios(subject: &Subject, baseline: &Baseline) -> Vec<Scenario> {
    let (design, watches_data) = (&baseline.design, subject.watches_data(baseline));
    let mut faults = experiments::basic(baseline);
    faults.retain(|experiment| {
        experiment.component().is_none_or(|component| !duties(design, component).is_empty())
    });
    // Only clients that may go to any region can outlast the loss of one, and a candidate cannot move clients.
    let has_anycast = design.flows.iter().any(|flow| design.is_anycast(flow));
    faults.retain(|experiment| has_anycast || experiment.region().is_none());
    let faults = sorted(faults, |experiment| {
        let victim = experiment.component().and_then(|name| design.component(name));
        (victim.is_some_and(|component| component.kind == Kind::Cache).into(), 0)
    });
    let data = design.steps().any(wiring::is_write).then_some(Scenario::Data);
    data.into_iter()
        .chain(faults.into_iter().map(|experiment| Scenario::Fault { experiment, watches_data }))
        .collect()
}

async fn choose(subject: &Subject, baseline: &Baseline, all: Vec<Scenario>) -> Option<Scenario> {
    let lot = Fingerprint::of(&(baseline.design.key(), subject.earlier.len() as u64));
    let reviewed = || subject.earlier.iter().filter(|round| family(&round.scenario).is_some());
    let wants_holding =
        lot.is_multiple_of(HOLDING) && reviewed().all(|round| round.repair != Repair::NotNeeded);
    let keys = Vec::from_iter(all.iter().map(Scenario::key));
    let repeats = |nth: usize| {
        reviewed().filter(|round| family(&round.scenario) == family(&keys[nth])).count() as u64
    };
    let chance = |nth: usize| Fingerprint::of(&(lot, &keys[nth]));
    let order = sorted(Vec::from_iter(0..all.len()), |nth| {
        let own = family(&keys[*nth]);
        let rank = keys[..*nth].iter().filter(|key| family(key) == own).count() as u64;
        (repeats(*nth), if wants_holding { chance(*nth) } else { rank << 8 | own.unwrap_or(0) })
    });
    let (mut weak, mut holding) = (Vec::new(), Vec::new());
    for (done, batch) in (1..).zip(order.chunks(BATCH)) {
        let tasks = batch.iter().map(|nth| match &all[*nth] {
            Scenario::Fault { experiment, watches_data } => {
                subject.fault(baseline, experiment.clone(), *watches_data)
            }
            _ => subject.data(baseline),
        });
        for (nth, outcome) in batch.iter().zip(join(tasks.collect()).await) {
            weak.extend(subject.news(&outcome).map(|symptom| (*nth, symptom.harm())));
            // Dead letters are no finding, and are worse than delays. So no choice would be true.
            let holds =
                outcome.run.dead_letters == 0 && wording::survived(baseline, &outcome).is_some();
            holding.extend(holds.then_some(*nth));
        }
        let is_found = if wants_holding { !holding.is_empty() } else { !weak.is_empty() };
        if is_found || done * BATCH >= TRIED_MAX && weak.len() + holding.len() > 0 {
            break;
        }
    }
    let worst =
        weak.into_iter().max_by_key(|(nth, harm)| (!repeats(*nth), *harm)).map(|(nth, _)| nth);
    let held = holding.into_iter().min_by_key(|nth| (repeats(*nth), chance(*nth)));
    all.into_iter().nth(if wants_holding { held.or(worst) } else { worst.or(held) }?)
}

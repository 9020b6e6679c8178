//! A fix that has passed the candidate's own check, and the budget that follows from it.

use super::check::Check;
use crate::task;
use design::Design;
use design::differences::differences;
use design_review::repair::{self, Chain};
use design_review::wording;
use design_sim::gauges::cost;

/// The most changed designs that are tried.
const CHAINS_MAX: usize = 10;
/// The dollars a month that a budget has beyond a fix and a quarter of its price: two cores.
const SLACK: u32 = 30;

pub struct Solution {
    /// The most dollars a month for the whole design. Without a known fix, only the problem can set one.
    pub budget: Option<u32>,
    pub hint: String,
    /// The fixed design, if a fix is known.
    pub design: Option<Design>,
    /// What it changes, in sentences.
    pub changes: Vec<String>,
}

/// The budget that needs no search.
pub fn given_budget(check: Check<'_>) -> Option<u32> {
    check.subject.problem.design.run.goals.cost.filter(|_| check.defect.is_required)
}

pub async fn find(check: Check<'_>) -> Solution {
    let (problem, budget) = (&check.subject.problem, given_budget(check));
    if let Some(Chain { design, changes, .. }) = search(check, budget).await {
        let (before, after) = (cost::total(&check.subject.design), cost::total(&design));
        let slack = after.saturating_sub(before) / 4 + SLACK;
        let place = check.defect.symptom.as_ref().map_or("", |symptom| &symptom.part);
        return Solution {
            budget: budget.or(Some((before.max(after) + slack).next_multiple_of(5))),
            hint: format!(
                "Begin at {place} and the calls to it. Think of: {}.",
                wording::patterns(&changes)
            ),
            design: Some(design),
            changes: changes
                .iter()
                .map(|change| format!("{}. {}", change.edit, change.trade_off))
                .collect(),
        };
    }
    if check.defect.is_required
        && let Ok(reference) = Design::read(&check.subject.reference)
        && check.run(&reference, budget).await.is_ok()
    {
        let reference = task::bare(&reference);
        let changed = format!("What differs: {}.", differences(&reference, &check.subject.design));
        let replaced =
            "No small edit was found within the budget. So a model solution replaces your design.";
        return Solution {
            budget,
            hint: problem.hint.clone(),
            design: Some(reference),
            changes: vec![replaced.to_owned(), problem.why.clone(), changed],
        };
    }
    let hint = "The search has found no fix. You may find one, and skipping costs no point.";
    Solution { budget, hint: hint.to_owned(), design: None, changes: Vec::new() }
}

/// A chain of edits from the review's table.
async fn search(check: Check<'_>, budget: Option<u32>) -> Option<Chain> {
    let (subject, symptom) = (check.subject, check.defect.symptom.as_ref()?);
    let baseline = &subject.baseline(check.defect.load).await;
    let problem = repair::Problem {
        trials: &subject.trials,
        design: &subject.design,
        baseline,
        symptom,
        known: &[],
    };
    let test: &repair::Test<'_, Chain> = &|chain| {
        Box::pin(async move {
            match check.run(&chain.design, budget).await {
                Ok(()) => Ok(chain),
                Err(rejection) => {
                    Err(chain.reject(repair::Check::Finding, rejection.symptom.as_deref()))
                }
            }
        })
    };
    problem.search(CHAINS_MAX, test).await.ok()
}

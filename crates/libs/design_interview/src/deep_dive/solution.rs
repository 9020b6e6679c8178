//! A fix that has passed the candidate's own check, and the budget that follows from it.

use super::check::Check;
use super::sizing::{cost_with_spares, right_size};
use super::trade_offs::{NO_SPARE, trade_offs};
use crate::task;
use design::Design;
use design::differences::differences;
use design_review::repair::{self, Chain};
use design_review::symptom::{Cause, Symptom};
use design_review::{Change, wording};
use number_words::list;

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
    /// Whether that is the model solution, and no edit of the candidate’s design.
    pub is_model: bool,
    /// What it changes, in sentences.
    pub changes: Vec<String>,
}

/// The budget that needs no search.
pub fn given_budget(check: Check<'_>) -> Option<u32> {
    check.subject.problem.design.run.goals.cost.filter(|_| check.defect.is_required)
}

pub async fn find(check: Check<'_>) -> Solution {
    let budget = given_budget(check);
    if let Some((design, changes)) = edits(check, budget).await {
        let (before, after) = (task::price(&check.subject.design), task::price(&design));
        let slack = after.saturating_sub(before) / 4 + SLACK;
        let enough = (before.max(after) + slack).next_multiple_of(5);
        let place = check
            .defect
            .symptom
            .as_ref()
            .map(|symptom| format!("Begin at {} and the calls to it. ", symptom.part));
        return Solution {
            budget: budget.or(Some(enough).max(check.subject.allowance())),
            hint: format!(
                "{}Think of: {}.",
                place.unwrap_or_default(),
                wording::patterns(&changes)
            ),
            design: Some(design),
            is_model: false,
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
        return model_solution(check, task::bare(&reference));
    }
    let hint = "The search has found no fix. You may find one, and skipping costs no point.";
    Solution { budget, hint: hint.to_owned(), design: None, is_model: false, changes: Vec::new() }
}

/// The two designs may share no name, so they are compared by their patterns.
fn model_solution(check: Check<'_>, reference: Design) -> Solution {
    let (subject, own) = (check.subject, trade_offs(&check.subject.design));
    let patterns = trade_offs(&reference).into_iter().map(|said| said.pattern);
    let is_new =
        |pattern: &&str| *pattern != NO_SPARE && own.iter().all(|said| said.pattern != *pattern);
    let added = Vec::from_iter(patterns.filter(is_new).map(str::to_owned));
    // An earlier repair may have ended what the problem's hint is about.
    let is_repaired = subject.earlier.iter().any(|round| round.repair.is_applied());
    let hint = match is_repaired && !added.is_empty() {
        true => format!("Think of: {}.", list(&added)),
        false => subject.problem.hint.clone(),
    };
    let changed = match added.is_empty() {
        true => format!("What differs: {}.", differences(&reference, &subject.design)),
        false => format!("New in this design: {}.", list(&added)),
    };
    let replaced =
        "No small edit was found within the budget. So a model solution replaces your design.";
    Solution {
        budget: given_budget(check),
        hint,
        design: Some(reference),
        is_model: true,
        changes: vec![replaced.to_owned(), subject.problem.why.clone(), changed],
    }
}

/// Edits of the candidate's design. The review's table only adds, so a fixed budget may need smaller services first.
async fn edits(check: Check<'_>, budget: Option<u32>) -> Option<(Design, Vec<Change>)> {
    let (subject, symptom) = (check.subject, check.defect.symptom.as_ref());
    let is_overloaded = symptom.is_some_and(|symptom| symptom.cause == Cause::Overload);
    let lacks_money = budget.is_some_and(|budget| cost_with_spares(subject.judged()) > budget);
    if let Some(symptom) = symptom.filter(|_| is_overloaded || !lacks_money)
        && let Some(chain) = search(check, &subject.design, symptom, budget).await
    {
        return Some((chain.design, chain.changes));
    }
    if budget.is_none() || is_overloaded {
        return None;
    }
    let (sized, change) = right_size(&subject.design, &subject.baseline(1.0).await)?;
    let Err(rejection) = check.run(&sized, budget).await else {
        return Some((sized, vec![change]));
    };
    let mut chain = search(check, &sized, rejection.symptom.as_deref()?, budget).await?;
    chain.changes.insert(0, change);
    Some((chain.design, chain.changes))
}

/// A chain of edits from the review's table.
async fn search(
    check: Check<'_>,
    design: &Design,
    symptom: &Symptom,
    budget: Option<u32>,
) -> Option<Chain> {
    let baseline = &check.subject.baseline(check.defect.load).await;
    let problem =
        repair::Problem { trials: &check.subject.trials, design, baseline, symptom, known: &[] };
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

//! Tasks whose solution is one of the choices of *Fix it*. They have the judge of *Prove it*.

use super::Examination;
use crate::Entry;
use crate::fix::{Form, Judge};
use crate::guide::{Assignment, Finding, Judging, Outcome, Ruling, pause};
use kernel::Recipe;

impl Assignment {
    /// Begins to judge a recipe: by the verdict on its choice, or else as [`Task::judge`](crate::guide::Task::judge)
    /// does.
    pub fn judging(&self, entry: &'static Entry, recipe: &Recipe) -> Judging<'static> {
        if !self.is_choice() {
            return self.judging_runs(entry, recipe);
        }
        let (start, recipe) = (self.with(|task| entry.begin(task.from)), recipe.clone());
        Judging::new(async move { rule(entry, &start?, &recipe).await })
    }

    /// Judges a recipe to the end.
    ///
    /// # Errors
    /// When the recipe does not fit this lab.
    pub fn judge(&self, entry: &'static Entry, recipe: &Recipe) -> Result<Outcome, String> {
        Ok(self.judging(entry, recipe).finish()?.outcome)
    }
}

/// Judges the parameter values of a recipe. Its seed and its user actions do not count.
async fn rule(entry: &'static Entry, start: &Recipe, recipe: &Recipe) -> Result<Ruling, String> {
    let spec = entry.load_fix().await.map_err(|why| why.to_string())?;
    let is_solution =
        |nth: &usize| spec.with_choice(entry, &start.params, Some(*nth)) == recipe.params;
    let words = vec![spec.question().to_owned()];
    let Some(nth) = (0..spec.choices.len()).find(is_solution) else {
        let rule = match recipe.params == start.params {
            true => "No choice was made.",
            false => "The parameters must be those of one of the choices.",
        };
        let finding = Finding::new(spec.question(), false, "not judged".to_owned(), String::new());
        return Ok(Ruling {
            words,
            ..Ruling::of(Vec::new(), Some(rule.to_owned()), vec![finding])
        });
    };
    let mut examination = Examination::begin(entry, &recipe.params, None).await?;
    while examination.advance() {
        pause().await;
    }
    let report = examination.report();
    let incident = entry.incident(&entry.broken_opening(recipe.params.clone())?);
    let is_harmful = incident.is_some_and(|it| it.is_harmful);
    let is_right = spec.is_right(report.standing, is_harmful);
    let is_other_rule = spec.form == Form::Rule && !is_harmful;
    let replay =
        if is_other_rule { "This run survives without that rule. In other runs: " } else { "" };
    let note = [replay, &report.headline, " ", &report.explanation].concat().trim_end().to_owned();
    let finding = Finding::new(spec.question(), is_right, report.standing.label().to_owned(), note);
    Ok(Ruling {
        seeds: if let Judge::Measurement(it) = spec.judge { it.seeds.into() } else { 1 },
        words,
        scope: Some(report.scope),
        missed: report.counterexample.and_then(|it| it.link).filter(|_| !is_right),
        ..Ruling::of(vec![spec.choices[nth].text.to_owned()], None, vec![finding])
    })
}

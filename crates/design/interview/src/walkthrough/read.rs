//! The tables `walkthrough` and `steps` of a problem's file.

use super::{Choice, Guess, Step, Walkthrough};
use crate::problem::design_before;
use crate::problem::table::{Table, wrong};
use crate::task;
use design::syntax::{self, Entry};
use design::{Design, Mistake};

impl Walkthrough {
    pub fn read(key: &str, text: &str) -> Result<Walkthrough, Mistake> {
        let (value, answer) = (syntax::parse(text)?, design_before("interview", text)?);
        let root = Table::root(key, text, &value)?;
        let head = Table::of(root.get("walkthrough")?, &["intro", "start"])?;
        let (mut calm, mut steps) =
            (changed(&task::start(&answer), head.get("start")?)?, Vec::new());
        for entry in root.get("steps")?.entries()? {
            let step = step(entry, calm)?;
            calm = task::bare(&step.choices[step.kept].design);
            steps.push(step);
        }
        if steps.is_empty() {
            return Err(wrong(root.get("steps")?, "needs a step"));
        }
        Ok(Walkthrough { intro: head.text("intro")?, steps, answer })
    }
}

fn step(entry: Entry<'_>, mut calm: Design) -> Result<Step, Mistake> {
    let keys =
        ["title", "situation", "event", "ask", "guesses", "finding", "chart", "keep", "choices"];
    let table = Table::of(entry, &keys)?;
    let (event, offered) = (table.get("event")?, table.get("choices")?.entries()?);
    let choice = |entry: &Entry<'_>| {
        let table = Table::of(*entry, &["label", "detail", "change", "result", "lab"])?;
        Ok(Choice {
            key: entry.key.to_owned(),
            label: table.text("label")?,
            detail: table.text("detail")?,
            design: changed(&changed(&calm, table.get("change")?)?, event)?,
            result: table.text("result")?,
            lab: table.text("lab")?,
        })
    };
    let guess =
        |entry: Entry<'_>| Ok(Guess { key: entry.key.to_owned(), label: entry.text()?.to_owned() });
    let choices = offered.iter().map(choice).collect::<Result<_, Mistake>>()?;
    let (failing, keep) = (changed(&calm, event)?, table.get("keep")?);
    let kept = keep.text()?;
    calm.run.seconds = failing.run.seconds;
    Ok(Step {
        key: entry.key.to_owned(),
        title: table.text("title")?,
        situation: table.text("situation")?,
        ask: table.text("ask")?,
        guesses: table
            .get("guesses")?
            .entries()?
            .into_iter()
            .map(guess)
            .collect::<Result<_, Mistake>>()?,
        calm,
        failing,
        finding: table.text("finding")?,
        chart: table.find("chart").map(|_| table.text("chart")).transpose()?,
        choices,
        kept: (offered.iter().position(|choice| choice.key == kept))
            .ok_or_else(|| wrong(keep, "must name a choice"))?,
    })
}

/// A design with the lines of an entry laid over it, and without what no request reaches then.
fn changed(design: &Design, lines: Entry<'_>) -> Result<Design, Mistake> {
    let mut design = design.overlaid(lines.text()?).map_err(|why| lines.mistake(why.message))?;
    let starts = design.flows.iter().filter_map(|flow| flow.to.as_ref());
    let reached = Vec::from_iter(starts.flat_map(|to| design.reached(to)).map(|(nth, _)| nth));
    for nth in (0..design.endpoints.len()).rev().filter(|nth| !reached.contains(nth)) {
        design.endpoints.remove(nth);
    }
    let is_used = |name: &str| {
        design.flows.iter().any(|flow| flow.via.as_deref() == Some(name))
            || design.endpoints.iter().any(|endpoint| endpoint.address.service == name)
            || design.steps().any(|step| step.verb.components().any(|callee| callee == name))
    };
    design.components =
        design.components.iter().filter(|component| is_used(&component.name)).cloned().collect();
    Ok(design)
}

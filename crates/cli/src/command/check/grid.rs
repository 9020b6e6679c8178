//! What `faultline check --grid` does: every cell of a lab's grids, compared with what is published.

use std::fmt::Write;
use std::process::ExitCode;

use command_kit::check::{Means, exit_code};
use command_kit::links::print_linked;
use command_kit::output::{bad_input, print_json};
use command_kit::recipe::fragment;
use command_kit::scope;
use lab_kit::Entry;
use lab_kit::check::findings::Verdict;
use lab_kit::check::grid::{Grid, Judged};
use lab_kit::check::scope::Scope;
use labs::search;
use serde_json::{Value, json};

/// Judges the lab's grids and prints them.
pub fn run(entry: &'static Entry, means: &Means, is_json: bool) -> anyhow::Result<ExitCode> {
    if entry.check.grids.is_empty() {
        return Err(bad_input(format!("{} has no grid", entry.card.slug)));
    }
    let mut verdict = Verdict::Holds;
    let mut all = Vec::new();
    for grid in entry.check.grids {
        let cells = 0..grid.cells();
        let cells =
            cells.map(|cell| judge(entry, grid, cell, means)).collect::<Result<Vec<_>, _>>()?;
        let outcome = grid.outcome(entry.params, &cells);
        if outcome.differ > 0 {
            verdict = Verdict::Broken;
        } else if outcome.open > 0 && verdict == Verdict::Holds {
            verdict = Verdict::Unfinished;
        }
        if is_json {
            all.push(json(entry, grid, &cells));
        } else {
            print_linked(&text(entry, grid, &cells)?)?;
        }
    }
    if is_json {
        print_json(&json!({ "lab": entry.card.slug, "grids": all }))?;
    }
    Ok(exit_code(verdict))
}

fn judge(
    entry: &'static Entry,
    grid: &Grid,
    cell: usize,
    means: &Means,
) -> anyhow::Result<Option<Judged>> {
    let order = grid.order(entry, cell, means.states())?;
    let job = search::begin(&order, None).map_err(anyhow::Error::msg)?;
    Ok(Some(grid.judged(&job.laws(), &means.search(job, None, false))))
}

fn text(entry: &Entry, grid: &Grid, cells: &[Option<Judged>]) -> anyhow::Result<String> {
    let mut text = format!(
        "{}: the property “{}”\npublished: {} ({})\n",
        grid.title,
        grid.law,
        grid.claim.say(),
        grid.claim.source.title
    );
    text += &scope::text(entry, &Scope::of_grid(entry, grid));
    for (cell, judged) in cells.iter().enumerate() {
        let sign = match judged {
            Some(Judged::Holds(_)) => "✓",
            Some(Judged::Broken(..)) => "✕",
            Some(Judged::Open(_)) | None => "◷",
        };
        writeln!(text, "  {sign} {}", grid.describe(entry, cell, judged.as_ref()))?;
        if let Some(Judged::Broken(_, way)) = judged
            && let Some(link) = &way.link
        {
            writeln!(text, "      {}", fragment(entry, link))?;
        }
    }
    let outcome = grid.outcome(entry.params, cells);
    writeln!(text, "{}", grid.claim.summary(outcome))?;
    if let Some(why) = grid.claim.remark(outcome) {
        writeln!(text, "{why}")?;
    }
    text.push('\n');
    Ok(text)
}

fn json(entry: &Entry, grid: &Grid, cells: &[Option<Judged>]) -> Value {
    let cell = |(cell, judged): (usize, &Option<Judged>)| {
        let settings: serde_json::Map<_, _> =
            grid.settings(cell).map(|(key, value)| (key.to_owned(), value.into())).collect();
        let (verdict, why, way) = match judged {
            Some(Judged::Holds(_)) => ("holds", None, None),
            Some(Judged::Broken(why, way)) => ("broken", Some(why), Some(way)),
            Some(Judged::Open(why)) => ("unfinished", Some(why), None),
            None => ("unfinished", None, None),
        };
        let link = way.and_then(|way| way.link.as_ref()).map(|link| fragment(entry, link));
        let agrees = judged.as_ref().and_then(|judged| grid.agrees(entry.params, cell, judged));
        json!({
            "knobs": settings,
            "verdict": verdict,
            "why": why,
            "steps": way.map(|way| way.steps),
            "link": link,
            "is_as_published": agrees,
        })
    };
    json!({
        "key": grid.key,
        "title": grid.title,
        "law": grid.law,
        "published": grid.claim.say(),
        "budgets": scope::budgets_json(entry, &grid.limits),
        "scope": scope::json(&Scope::of_grid(entry, grid)),
        "source": grid.claim.source.url,
        "cells": cells.iter().enumerate().map(cell).collect::<Vec<_>>(),
    })
}

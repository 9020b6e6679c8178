//! What `faultline check --counts` does: a lab's states, counted row by row and compared with what is
//! published.

use std::fmt::Write;
use std::process::ExitCode;

use command_kit::check::{Means, exit_code};
use command_kit::output::{bad_input, print, print_json};
use lab_kit::Entry;
use lab_kit::check::findings::Verdict;
use lab_kit::check::tally::{Counting, Row, WorkOrder};
use lab_kit::check::words;
use labs::search;
use serde_json::{Value, json};

/// Counts the lab's tallies and prints them.
pub fn run(entry: &'static Entry, means: &Means, is_json: bool) -> anyhow::Result<ExitCode> {
    if entry.check.tallies.is_empty() {
        return Err(bad_input(format!("no counts of {} are published", entry.card.slug)));
    }
    let mut verdict = Verdict::Holds;
    let mut all = Vec::new();
    for tally in entry.check.tallies {
        let mut counting = Counting::new(tally);
        while let Some(work_order) = counting.next() {
            count(entry, &mut counting, work_order, means)?;
        }
        let rows = 0..counting.rows().len();
        if rows.clone().any(|row| counting.agrees(row) == Some(false)) {
            verdict = Verdict::Broken;
        } else if verdict == Verdict::Holds && counting.rows().iter().any(|row| !is_counted(row)) {
            verdict = Verdict::Unfinished;
        }
        if is_json {
            let rows = rows.map(|row| row_json(entry, &counting, row)).collect::<Vec<_>>();
            all.push(json!({ "key": tally.key, "title": tally.title, "rows": rows }));
        } else {
            print(&text(entry, &counting)?)?;
        }
    }
    if is_json {
        print_json(&json!({ "lab": entry.card.slug, "tallies": all }))?;
    }
    Ok(exit_code(verdict))
}

fn is_counted(row: &Row) -> bool {
    matches!(row.all, Some(Ok(_)))
}

fn count(
    entry: &'static Entry,
    counting: &mut Counting,
    work_order: WorkOrder,
    means: &Means,
) -> anyhow::Result<()> {
    let order = counting.tally.order(entry, work_order, means.states())?;
    match search::begin(&order, None) {
        Ok(job) => counting.note(work_order, &means.search(job, None, false)),
        // A single part has no other that it could be exchanged with.
        Err(why) => counting.refuse(work_order, why),
    }
    Ok(())
}

fn text(entry: &Entry, counting: &Counting) -> anyhow::Result<String> {
    let param = counting.tally.rows.param(entry.params);
    let mut text = format!("{}, by {}\n", counting.tally.title, param.key);
    for (at, row) in counting.rows().iter().enumerate() {
        let setting = counting.setting(entry.params, at);
        let sign = match (counting.agrees(at), is_counted(row)) {
            (Some(true), _) => "✓",
            (Some(false), _) => "≠",
            (None, true) => "·",
            (None, false) => "◷",
        };
        let counted = match &row.all {
            Some(Ok(count)) => format!(
                "{} distinct, {} generated, depth {}",
                words::whole(count.distinct),
                words::whole(count.generated),
                count.depth
            ),
            Some(Err(why)) => why.clone(),
            None => String::new(),
        };
        let alike = match &row.alike {
            Some(Ok(count)) => format!(", {} up to renaming", words::whole(count.distinct)),
            _ => String::new(),
        };
        let published = counting.tally.published(at).map(|published| published.say());
        let published = published.collect::<Vec<_>>().join("; ");
        let published =
            if published.is_empty() { published } else { format!(" (published: {published})") };
        writeln!(text, "  {sign} {setting}: {counted}{alike}{published}")?;
    }
    Ok(text)
}

fn row_json(entry: &Entry, counting: &Counting, at: usize) -> Value {
    let row = &counting.rows()[at];
    let count = row.all.as_ref().and_then(|all| all.as_ref().ok());
    let alike = row.alike.as_ref().and_then(|alike| alike.as_ref().ok());
    let published = counting.tally.published(at).map(|published| {
        json!({
            "distinct": published.distinct,
            "generated": published.generated,
            "depth": published.depth,
            "by": published.by,
            "source": published.source.url,
        })
    });
    json!({
        counting.tally.rows.param: counting.setting(entry.params, at),
        "distinct": count.map(|count| count.distinct),
        "generated": count.map(|count| count.generated),
        "depth": count.map(|count| count.depth),
        "up_to_renaming": alike.map(|alike| alike.distinct),
        "published": published.collect::<Vec<_>>(),
        "is_as_published": counting.agrees(at),
    })
}

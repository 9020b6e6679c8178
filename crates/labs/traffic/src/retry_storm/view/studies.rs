//! Runs side by side: the grid of load and retries, and the mitigations. The model plays them when they are first
//! drawn.

use super::chart::Plot;
use super::heading;
use super::reading::{name, retries};
use crate::retry_storm::history::History;
use crate::retry_storm::params::Mitigation;
use crate::retry_storm::study::{self, LENGTH, LOADS, MITIGATION_LOADS, RETRIES};
use kernel::{Span, Time};
use lab_kit::measure::numbers::stopwatch;
use std::sync::LazyLock;
use widgets::circle::Place;
use widgets::diagram::{Canvas, Colour, Fill, Rect, Size, Tile, TimeAxis, label};
use widgets::path::command;
use widgets::tag;
use widgets::tag::Tag;
use yew::{Html, Properties, component};

const MITIGATIONS: [(Mitigation, &str); 7] = [
    (Mitigation::None, "retry at once"),
    (Mitigation::Backoff, "wait 1, 2, 4 s before a retry"),
    (Mitigation::Jitter, "random waits, same mean"),
    (Mitigation::Budget, "one retry for ten requests"),
    (Mitigation::Deadline, "drop late attempts"),
    (Mitigation::ShortQueue, "shed load when 50 wait"),
    (Mitigation::Breaker, "send nothing for a while"),
];

static GRID: LazyLock<[[Option<Span>; RETRIES.len()]; LOADS.len()]> =
    LazyLock::new(|| LOADS.map(|load| RETRIES.map(|retries| study::recovery(load, retries))));
static MITIGATED: LazyLock<[[History; MITIGATION_LOADS.len()]; MITIGATIONS.len()]> =
    LazyLock::new(|| {
        MITIGATIONS
            .map(|(mitigation, _)| MITIGATION_LOADS.map(|load| study::mitigated(load, mitigation)))
    });

#[derive(Properties, PartialEq)]
pub struct StudiesProps {
    pub canvas: Canvas,
}

/// Both pictures. A new frame does not draw them again.
#[component]
pub fn Studies(props: &StudiesProps) -> Html {
    tag!(div, class: "storm-studies")
        .child(mitigations(props.canvas))
        .child(limit(props.canvas))
        .into()
}

fn outcome(recovery: Option<Span>, canvas: Canvas) -> (String, Colour) {
    match recovery {
        Some(took) => (
            [canvas.pick("up after ", "up: "), &stopwatch(took.as_secs_f64())].concat(),
            Colour::Ok,
        ),
        None => (canvas.pick("stays down", "down").into(), Colour::Lost),
    }
}

/// Each load with each number of retries. The line is the formula's, and the cells are measured.
pub fn limit(canvas: Canvas) -> Tag {
    let table =
        canvas.pick(Rect::new(104.0, 120.0, 580.0, 364.0), Rect::new(44.0, 92.0, 292.0, 300.0));
    let size = canvas.pick(Size::Normal, Size::Small);
    let (mut parts, mut line) = (Vec::new(), String::new());
    for (row, load) in LOADS.into_iter().enumerate() {
        let name = format!("{}{load} %", canvas.pick("load ", ""));
        let at = table.row(row, LOADS.len(), 0.0).at(0.0, 0.5).moved(-6.0, 0.0);
        parts.push(label(at, name).size(size).end().bold().draw());
    }
    if !canvas.is_wide {
        parts.push(
            label(table.at(0.0, 0.0).moved(-6.0, -14.0), "load").size(size).end().bold().draw(),
        );
    }
    for (nth, count) in RETRIES.into_iter().enumerate() {
        let (column, tries) = (table.column(nth, RETRIES.len(), 0.0), u64::from(count) + 1);
        let (top, formula) = (
            column.at(0.5, 0.0),
            format!("{}1/{tries} = {} %", canvas.pick("limit ", ""), 100 / tries),
        );
        parts.push(label(top.moved(0.0, -32.0), retries(count)).size(size).bold().draw());
        parts.push(label(top.moved(0.0, -14.0), formula).size(size).draw());
        for (row, load) in LOADS.into_iter().enumerate() {
            let (words, colour) = outcome(GRID[row][nth], canvas);
            let demand = format!("{} {}", load * tries, canvas.pick("attempts/s max", "req/s"));
            let tile = Tile::new(words).note(demand).size(size).colour(colour).fill(Fill::Wash);
            parts.push(
                tile.draw(column.row(row, LOADS.len(), 0.0).inset(canvas.pick(4.0, 1.0), 3.0)),
            );
        }
        let below = LOADS.iter().filter(|load| **load * tries < 100).count();
        let y = column.at(0.0, below as f64 / LOADS.len() as f64).y;
        command(&mut line, if nth == 0 { 'M' } else { 'L' }, &[column.x, y, column.right(), y]);
    }
    let summary = "A grid of loads and retries. After a pause, the server recovers where the load is below \
                   1 / (1 + retries): 100, 50, 33 and 25 % for none to three retries.";
    let note = "pause 3 s · capacity 100/s · steady arrivals";
    let foot = label(
        table.at(0.5, 1.0).moved(-16.0, 17.0),
        "The line is the limit: load = 1 / (1 + retries)",
    );
    canvas
        .svg(summary.into())
        .child(heading(canvas, "Does the server recover?".into(), Colour::Ink, note.into()))
        .child(tag!(g).children(parts))
        .child(tag!(path, class: "storm-line c-ink", d: line))
        .child(foot.size(size).bold())
}

/// The answers of each second under each mitigation, at two loads.
fn mitigations(canvas: Canvas) -> Tag {
    let table =
        canvas.pick(Rect::new(14.0, 84.0, 676.0, 430.0), Rect::new(4.0, 56.0, 332.0, 362.0));
    let (size, names) = (canvas.pick(Size::Normal, Size::Small), canvas.pick(186.0, 0.0));
    let column = |row: Rect, nth| {
        Rect { x: row.x + names, width: row.width - names, ..row }.column(
            nth,
            MITIGATION_LOADS.len(),
            8.0,
        )
    };
    let mut parts = Vec::new();
    for (nth, load) in MITIGATION_LOADS.into_iter().enumerate() {
        let at = column(table, nth).at(0.0, 0.0).moved(0.0, -10.0);
        parts.push(label(at, format!("load {load} %")).size(size).start().bold().draw());
    }
    for (nth, (mitigation, rule)) in MITIGATIONS.into_iter().enumerate() {
        let row = table.row(nth, MITIGATIONS.len(), canvas.pick(8.0, 3.0));
        let corner = row.at(0.0, 0.0);
        let (name, rule) = match canvas.is_wide {
            true => (
                label(corner.moved(0.0, 19.0), name(mitigation)),
                label(corner.moved(0.0, 36.0), rule).start(),
            ),
            false => {
                let name = label(corner.moved(0.0, 9.0), name(mitigation)).size(size).bold();
                let rule = label(corner.moved(name.width() + 6.0, 9.0), rule).start();
                (name, rule)
            }
        };
        parts.extend([name.size(size).start().bold().draw(), rule.note().draw()]);
        let top = canvas.pick(0.0, 18.0);
        let row = Rect { y: row.y + top, height: row.height - top, ..row };
        parts.extend(
            MITIGATED[nth]
                .iter()
                .enumerate()
                .map(|(at, run)| run_of_mitigation(run, canvas, column(row, at))),
        );
    }
    let mitigated = |(mitigation, runs): (&(Mitigation, _), &[History; 2])| {
        runs[1].recovery.map(|_| name(mitigation.0))
    };
    let mitigated: Vec<_> =
        MITIGATIONS.iter().zip(MITIGATED.iter()).filter_map(mitigated).collect();
    let note = canvas.pick(
        "responses around the pause: green is goodput, hollow red too late",
        "green is goodput, hollow red is too late",
    );
    canvas
        .svg(format!(
            "At 70 % load, the server recovers from a pause with: {}.",
            mitigated.join(", ")
        ))
        .child(heading(canvas, "Which fix ends the storm?".into(), Colour::Ink, note.into()))
        .child(tag!(g).children(parts))
}

fn run_of_mitigation(history: &History, canvas: Canvas, cell: Rect) -> Tag {
    let rect = Rect { width: cell.width - canvas.pick(112.0, 68.0), ..cell };
    let axis = TimeAxis::new(rect, 0.0..LENGTH as f64);
    let plot = Plot { history, rect, axis, seconds: 0..LENGTH, top: 104.0 };
    let (words, colour) = outcome(history.recovery, canvas);
    let at = Place::new(rect.right() + 5.0, rect.centre().y);
    let words = label(at.moved(0.0, -7.0), words).size(canvas.pick(Size::Normal, Size::Small));
    let failed = format!("{} failed", history.total.failed);
    tag!(g)
        .child(plot.draw(Time::END))
        .child(words.start().bold().colour(colour))
        .maybe(history.recovery.map(|_| label(at.moved(0.0, 8.0), failed).note().start()))
}

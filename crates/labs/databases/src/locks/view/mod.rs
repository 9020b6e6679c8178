//! The picture: a lane for each transaction with its locks over time, and below them the waits-for graph.
//! The story shows one part at a time.

mod bars;
mod chart;
mod graph;
mod lanes;
mod load;
mod one_row;
mod paint;
mod story;
mod table;

use super::fact::{Breach, Fact, What};
use super::model::Locks;
use super::params::{Release, Workload};
use super::state::{Phase, SITES, deadlock};
use super::workload::NAMES;
use kernel::Frame;
use lab_kit::Lab;
use lab_kit::view::{Scene, View};
use paint::{COLOURS, headline};
use widgets::diagram::{Canvas, Colour, Rect};
use widgets::tag;
use widgets::tag::Tag;
use yew::Html;

impl View for Locks {
    const STYLE: &'static str = include_str!("../style.css");
    const COLOURS: &'static [(&'static str, Colour)] =
        &[(NAMES[0], COLOURS[0]), (NAMES[1], COLOURS[1]), (NAMES[2], COLOURS[2])];

    fn stage(frame: &Frame<'_, Self>, scene: &Scene) -> Html {
        let canvas = Canvas::of(scene.width);
        let parts = if frame.state.round.is_load() {
            load::draw(frame, canvas)
        } else {
            small(frame, scene, canvas)
        };
        picture(frame, canvas, parts)
    }

    fn topic(frame: &Frame<'_, Self>, scene: &Scene, topic: &str) -> Html {
        let canvas = Canvas::of(scene.width);
        match topic {
            "throughput" => chart::draw(canvas),
            _ => picture(frame, canvas, story::draw(frame, scene, canvas, topic)),
        }
    }
}

fn picture(frame: &Frame<'_, Locks>, canvas: Canvas, parts: Tag) -> Html {
    canvas.svg(frame.model.summary(frame.state)).child(tag!(g, class: "locks").child(parts)).into()
}

/// The picture of two or three transactions.
fn small(frame: &Frame<'_, Locks>, scene: &Scene, canvas: Canvas) -> Tag {
    let (settings, state) = (&frame.model.settings, frame.state);
    let lanes = canvas.pick(Rect::new(6.0, 54.0, 688.0, 280.0), Rect::new(4.0, 50.0, 332.0, 228.0));
    let below =
        canvas.pick(Rect::new(6.0, 358.0, 688.0, 158.0), Rect::new(2.0, 296.0, 336.0, 122.0));
    let (left, right) =
        (below.column(0, 2, canvas.pick(36.0, 12.0)), below.column(1, 2, canvas.pick(36.0, 12.0)));
    let panels = match &state.timeline.0.breach {
        Some(Fact { what: What::Breach(Breach::Cycle(cycle)), .. }) => tag!(g)
            .child(graph::order(settings, cycle, left))
            .child(table::rows(settings, state, right)),
        _ if settings.is_optimistic() => tag!(g)
            .child(table::reads(settings, state, left))
            .child(table::rows(settings, state, right)),
        _ if graph::is_split(settings) => graph::sites(settings, state, below),
        _ => tag!(g)
            .child(graph::waits(settings, state, left))
            .child(table::rows(settings, state, right)),
    };
    let (text, colour) = event(frame);
    tag!(g)
        .child(headline(canvas, &text, colour))
        .child(lanes::draw(frame, scene, canvas, lanes, None))
        .child(panels)
}

/// What matters most at this moment, in a few words.
fn event(frame: &Frame<'_, Locks>) -> (String, Colour) {
    let (settings, state) = (&frame.model.settings, frame.state);
    if let Some(breach) = &state.timeline.0.breach {
        return (breach.words(settings), Colour::Lost);
    }
    if let Some(cycle) = deadlock(&state.waits()).filter(|_| state.round != Workload::Allocator) {
        let victim =
            cycle.iter().find(|who| matches!(state.client(**who).phase, Phase::RollingBack { .. }));
        let is_missed =
            frame.recent.back().is_some_and(|it| matches!(it.fact.what, What::Missed { .. }));
        let rest = match victim {
            Some(victim) => {
                ["the lock manager aborts the youngest, ", &settings.name(*victim)].concat()
            }
            None if is_missed => "no single site sees the cycle".to_owned(),
            None => "the waits form a cycle".to_owned(),
        };
        return (["Deadlock: ", &rest].concat(), Colour::Lost);
    }
    if let Some(aborts) = state.livelock(settings) {
        return (format!("Livelock: {aborts} aborts, and no commit"), Colour::Lost);
    }
    let lanes = &state.timeline.0.lanes;
    let is_abort = |fact: &Fact| matches!(fact.what, What::Aborted(_));
    if state.is_round_over() {
        let rest =
            match (lanes.iter().flatten().filter(|it| is_abort(&it.1)).count(), settings.release) {
                (0, Release::AfterLastLock) if !settings.is_optimistic() => {
                    ", and none took a lock after a release".to_owned()
                }
                (0, _) => ", without an abort".to_owned(),
                (1, _) => ", after 1 abort".to_owned(),
                (aborts, _) => format!(", after {aborts} aborts"),
            };
        return (["All have committed", &rest].concat(), Colour::Ok);
    }
    // An abort stays the news until its transaction starts over.
    let turns = lanes.iter().filter_map(|it| {
        it.iter().rfind(|it| is_abort(&it.1) || matches!(it.1.what, What::Began { .. }))
    });
    if let Some((_, abort)) = turns.filter(|it| is_abort(&it.1)).max_by_key(|it| it.0) {
        return (abort.words(settings), Colour::Lost);
    }
    let weight = |fact: &Fact| match fact.what {
        What::Committed(_) | What::Validated | What::Waits { .. } => 2,
        What::Locked { .. } => 1,
        _ => 0,
    };
    match lanes.iter().flatten().max_by_key(|(at, fact)| (*at, weight(fact))) {
        Some((_, fact)) => {
            let waiter = state.owners().find_map(|who| match state.client(who).phase {
                Phase::Waiting(item) if who != fact.who => {
                    let row = settings.row_name(item / SITES);
                    Some([". ", &settings.name(who), " still waits for ", &row].concat())
                }
                _ => None,
            });
            (fact.words(settings) + &waiter.unwrap_or_default(), Colour::Ink)
        }
        None if state.round != settings.workload => (
            "For one round, the transactions will ask for rows in opposite orders".to_owned(),
            Colour::Ink,
        ),
        None if settings.by_hand => ("No transaction has begun".to_owned(), Colour::Soft),
        None => ("The transactions are about to begin".to_owned(), Colour::Soft),
    }
}

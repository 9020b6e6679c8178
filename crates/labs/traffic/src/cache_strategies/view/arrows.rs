//! The steps of requests: numbered arrows for a few, and flowing dots for traffic.

use super::layout::{Edge, LANES, Layout, READER, WRITER};
use crate::cache_strategies::messages::{Event, Fact, Key};
use crate::cache_strategies::params::{CacheStrategies, Mistake, Settings, Workload};
use crate::caching::{Protection, Strategy};
use kernel::{Frame, Span, UserAction};
use lab_kit::view::Scene;
use lab_kit::view::pick::{Hear, press};
use widgets::diagram::{Colour, Fill, Rect, Size, Tile, arrow, message_dot};
use widgets::tag;
use widgets::tag::Tag;
use widgets::way::Way;

/// So many steps of the traffic are drawn.
const DOTS: usize = 150;

/// A step as an arrow.
struct Hop {
    edge: Edge,
    /// Whether it leads from the second party of its edge to the first.
    is_back: bool,
    words: String,
    colour: Colour,
}

/// How far a step has come.
enum Progress {
    /// It is done, and has this number.
    Done(u32),
    /// It has this part of its way behind it, and this place among the events on offer.
    Travelling(f64, Option<u32>),
}

/// The arrow of a step that is done. `None` where it has none.
fn hop(frame: &Frame<'_, CacheStrategies>, fact: &Fact) -> Option<Hop> {
    let (settings, value) =
        (&frame.model.settings, |key, version| frame.state.log.0.value(key, version));
    let Settings { strategy, protection, keys, .. } = *settings;
    let is_aside = strategy == Strategy::CacheAside;
    let is_cached_write = matches!(strategy, Strategy::WriteThrough | Strategy::WriteBack);
    let of = |key: Key| if keys > 1 { format!(" {key}") } else { String::new() };
    let (fetch, fill, store) = match is_aside {
        true => (Edge::ReaderDatabase, Edge::ReaderCache, "set"),
        false => (Edge::CacheDatabase, Edge::CacheDatabase, "store"),
    };
    let (edge, colour, words) = match *fact {
        Fact::Hit { key, version } => {
            (Edge::ReaderCache, READER, format!("get{}: hit {}", of(key), value(key, version)))
        }
        Fact::Miss { .. } if protection == Protection::Lease => {
            (Edge::ReaderCache, READER, "miss + lease".to_owned())
        }
        Fact::Miss { key } => (Edge::ReaderCache, READER, format!("get{}: miss", of(key))),
        Fact::Waits { key } => (Edge::ReaderCache, Colour::Wait, format!("get{}: wait", of(key))),
        Fact::Read { key, version } => {
            (fetch, READER, format!("read{} {}", of(key), value(key, version)))
        }
        Fact::Filled { key, version } => {
            (fill, READER, format!("{store}{} {}", of(key), value(key, version)))
        }
        Fact::Refused { key, version } => {
            (fill, Colour::Ok, format!("{} refused", value(key, version)))
        }
        Fact::Sent { key, version } => {
            (Edge::WriterCache, WRITER, format!("write {}", value(key, version)))
        }
        Fact::Buffered { key, version } => {
            (Edge::WriterCache, WRITER, format!("write {}: OK", value(key, version)))
        }
        Fact::Wrote { key, version } if is_cached_write => {
            let verb = if strategy == Strategy::WriteBack { "flush" } else { "write" };
            (Edge::CacheDatabase, WRITER, format!("{verb} {}", value(key, version)))
        }
        Fact::Wrote { key, version } => {
            (Edge::WriterDatabase, WRITER, format!("write {}", value(key, version)))
        }
        Fact::Deleted { key } => (Edge::WriterCache, WRITER, format!("delete {key}")),
        Fact::Set { key, version } if is_cached_write => {
            (Edge::CacheDatabase, WRITER, format!("saved {}", value(key, version)))
        }
        Fact::Set { key, version } => {
            (Edge::WriterCache, WRITER, format!("set {}", value(key, version)))
        }
        Fact::Acknowledged { key, version } => {
            (Edge::WriterCache, Colour::Ok, format!("OK for {}", value(key, version)))
        }
        _ => return None,
    };
    let is_answer = matches!(fact, Fact::Filled { .. } | Fact::Refused { .. } | Fact::Set { .. });
    let is_back =
        is_answer && edge == Edge::CacheDatabase || matches!(fact, Fact::Acknowledged { .. });
    Some(Hop { edge, is_back, words, colour })
}

/// The arrow of a step that is to come, and the time for which it travels.
fn coming(frame: &Frame<'_, CacheStrategies>, event: &Event) -> Option<(Hop, Span)> {
    let settings = &frame.model.settings;
    let strategy = settings.strategy;
    let is_cached_write = matches!(strategy, Strategy::WriteThrough | Strategy::WriteBack);
    let is_delete_first = strategy.deletes() && settings.mistake == Mistake::DeleteFirst;
    let (fact, words) = match *event {
        Event::Get { key } => (Fact::Miss { key }, Some("get")),
        Event::Put { key } if is_cached_write => (Fact::Deleted { key }, Some("write")),
        Event::Put { key } if is_delete_first => (Fact::Deleted { key }, None),
        Event::Put { key } => (Fact::Wrote { key, version: 0 }, Some("write")),
        Event::Read { key, .. } => (Fact::Read { key, version: 0 }, Some("read")),
        Event::Fill { key, version, .. } => (Fact::Filled { key, version }, None),
        Event::Write { key, version, .. } | Event::Forward { key, version, .. } => {
            (Fact::Wrote { key, version }, None)
        }
        Event::Delete { key, .. } => (Fact::Deleted { key }, None),
        Event::Set { key, version, .. } | Event::Confirm { key, version, .. } => {
            (Fact::Set { key, version }, None)
        }
        Event::Next | Event::Flush | Event::Tick => return None,
    };
    let hop = hop(frame, &fact)?;
    let hop = Hop { words: words.map_or(hop.words, str::to_owned) + "…", ..hop };
    let is_fill = matches!(event, Event::Fill { .. });
    Some((hop, if is_fill { settings.fetch - settings.hop() } else { settings.hop() }))
}

/// Whether the writer has a part in the run. In traffic that only reads, it has none.
pub fn has_writer(frame: &Frame<'_, CacheStrategies>) -> bool {
    let (settings, records) = (&frame.model.settings, &frame.state.observer.records);
    settings.workload != Workload::Traffic
        || settings.writes > 0
        || records.iter().any(|record| record.issued > 1)
}

pub fn draw(frame: &Frame<'_, CacheStrategies>, layout: &Layout, scene: &Scene) -> Tag {
    if frame.model.settings.workload == Workload::Traffic {
        return flow(frame, layout);
    }
    let steps = steps(frame);
    let edges = Edge::ALL.into_iter().map(|edge| {
        let own: Vec<_> = steps.iter().filter(|step| step.0.edge == edge).collect();
        let latest = own[own.len().saturating_sub(LANES)..].iter().enumerate();
        tag!(g).children(
            latest.map(|(nth, (hop, progress))| numbered(hop, progress, nth, layout, scene)),
        )
    });
    tag!(g).children(edges)
}

/// The trail, and then what is on its way. A step that brings an overtaken value is red, as is a lost write.
fn steps(frame: &Frame<'_, CacheStrategies>) -> Vec<(Hop, Progress)> {
    let (settings, trail) = (&frame.model.settings, &frame.state.log.0.trail);
    let mut steps = Vec::new();
    for (at, (number, fact)) in trail.iter().enumerate() {
        let Some(mut hop) = hop(frame, fact) else { continue };
        match *fact {
            Fact::Filled { key, version }
            | Fact::Set { key, version }
            | Fact::Hit { key, version }
                if is_overtaken(&trail[..at], key, version) =>
            {
                (hop.colour, hop.words) = (Colour::Lost, hop.words + ", old");
            }
            Fact::Buffered { key, version } if is_lost(&trail[at..], key) => {
                let value = frame.state.log.0.value(key, version);
                (hop.colour, hop.words) = (Colour::Lost, format!("{value}: OK, but lost"));
            }
            Fact::Deleted { key }
                if settings.protection == Protection::Lease && is_fetched(&trail[..at], key) =>
            {
                "delete + cancel".clone_into(&mut hop.words);
            }
            _ => {}
        }
        steps.push((hop, Progress::Done(*number)));
    }
    let offers = frame.event_queue.offers();
    for scheduled in frame.event_queue.in_order() {
        let Some((hop, whole)) = coming(frame, &scheduled.event) else { continue };
        let offer =
            offers.iter().position(|it| it.number() == scheduled.number()).map(|at| at as u32);
        let part = frame.final_progress(scheduled, whole);
        steps.extend(part.map(|part| (hop, Progress::Travelling(part, offer))));
    }
    steps
}

/// Whether the database has stored a newer version within a trail.
fn is_overtaken(trail: &[(u32, Fact)], wanted: Key, old: u32) -> bool {
    trail
        .iter()
        .any(|it| matches!(it.1, Fact::Wrote { key, version } if key == wanted && version > old))
}

/// Whether a trail comes to a crash before it comes to the flush of a key.
fn is_lost(trail: &[(u32, Fact)], wanted: Key) -> bool {
    let first = trail.iter().find_map(|it| match it.1 {
        Fact::Crashed { .. } => Some(true),
        Fact::Wrote { key, .. } if key == wanted => Some(false),
        _ => None,
    });
    first == Some(true)
}

/// Whether a trail ends while a key is fetched.
fn is_fetched(trail: &[(u32, Fact)], wanted: Key) -> bool {
    let latest = trail.iter().rev().find_map(|it| match it.1 {
        Fact::Miss { key } if key == wanted => Some(true),
        Fact::Filled { key, .. } | Fact::Refused { key, .. } if key == wanted => Some(false),
        _ => None,
    });
    latest == Some(true)
}

fn numbered(hop: &Hop, progress: &Progress, nth: usize, layout: &Layout, scene: &Scene) -> Tag {
    let lane = layout.lane(hop.edge, nth);
    let words = layout.words(&lane, hop.words.clone()).colour(hop.colour);
    let way = if hop.is_back { lane.way.reversed() } else { lane.way };
    let (line, side) = (arrow(way.clone()).colour(hop.colour), layout.canvas.pick(22.0, 17.0));
    match *progress {
        Progress::Done(number) => {
            let size = layout.canvas.pick(Size::Normal, Size::Small);
            let badge =
                Tile::new(number.to_string()).size(size).colour(hop.colour).fill(Fill::Solid);
            let digits = f64::from(number.ilog10());
            tag!(g)
                .child(if hop.colour == Colour::Lost { line.thick() } else { line })
                .child(badge.draw(Rect::around(lane.badge, side + 5.0 * digits, side)))
                .child(words.bold())
        }
        Progress::Travelling(part, offer) => {
            let at = way.at(0.08 + 0.84 * part).0;
            let dot = message_dot(at, 13.0, Fill::Solid, hop.colour);
            let step = tag!(g).child(line.dashed()).child(words).child(dot);
            let Some(offer) = offer else { return step };
            let name = ["Let this step arrive now: ", &hop.words].concat();
            let button =
                tag!(g, class: "travelling", role: "button", "aria-label": name, tabindex: "0");
            let user_action = scene.callbacks.user_action.clone();
            press(button, Hear::new(move |_| user_action.emit(UserAction::Fire(offer))))
                .child(step)
                .child(Rect::around(at, 30.0, 30.0).draw("face", 15.0))
        }
    }
}

/// One arrow for each edge that is in use, with its total, and a dot for each step on its way.
fn flow(frame: &Frame<'_, CacheStrategies>, layout: &Layout) -> Tag {
    let (settings, log) = (&frame.model.settings, &frame.state.log.0);
    let (strategy, has_writes) = (settings.strategy, has_writer(frame));
    let is_aside = strategy == Strategy::CacheAside;
    let is_cached_write = matches!(strategy, Strategy::WriteThrough | Strategy::WriteBack);
    let writes = format!("{} writes", log.acknowledged);
    // With one key, the picture counts the reads of this moment. Totals would be mistaken for them.
    let total = |count: u32, name: &str| match settings.keys {
        1 => name.to_owned(),
        _ => format!("{count} {name}"),
    };
    let lanes = [
        (Edge::ReaderCache, 0, true, total(log.hits, "hits")),
        (Edge::ReaderCache, 1, true, total(log.misses, "misses")),
        (Edge::ReaderCache, 2, is_aside, "stores a copy".to_owned()),
        (Edge::ReaderDatabase, 1, is_aside, "fetches".to_owned()),
        (Edge::WriterDatabase, 1, has_writes && !is_cached_write, writes.clone()),
        (Edge::WriterCache, 1, has_writes && is_cached_write, writes),
        (
            Edge::WriterCache,
            1,
            has_writes && strategy.deletes() && settings.mistake != Mistake::NoDelete,
            String::new(),
        ),
    ];
    let line = |(edge, nth, _, words): (Edge, usize, bool, String)| {
        let lane = layout.lane(edge, nth);
        tag!(g)
            .maybe(layout.leader(&lane).filter(|_| !words.is_empty()))
            .child(layout.words(&lane, words).bold())
            .child(arrow(lane.way).colour(Colour::Soft))
    };
    let down = || layout.lane(Edge::CacheDatabase, 0).way;
    let way = |edge| if edge == Edge::CacheDatabase { down() } else { layout.lane(edge, 1).way };
    let dot = |way: Way, part: f64, colour| message_dot(way.at(part).0, 9.0, Fill::Solid, colour);
    let travelling = frame.event_queue.iter().take(DOTS).filter_map(|scheduled| {
        let (hop, whole) = coming(frame, &scheduled.event)?;
        let part = frame.final_progress(scheduled, whole)?;
        Some(match scheduled.event {
            Event::Fill { .. } if is_aside && part < 0.5 => {
                dot(way(Edge::ReaderDatabase), 1.0 - 2.0 * part, hop.colour)
            }
            Event::Fill { .. } if is_aside => {
                dot(layout.lane(hop.edge, 2).way, 2.0 * part - 1.0, hop.colour)
            }
            _ => dot(way(hop.edge), if hop.is_back { 1.0 - part } else { part }, hop.colour),
        })
    });
    let hits = frame.recent.iter().filter(|told| matches!(told.fact, Fact::Hit { .. }));
    let hits = hits.filter_map(|told| frame.progress_since(told.at, Span::millis(500)));
    tag!(g)
        .children(lanes.into_iter().filter(|lane| lane.2).map(line))
        .maybe((!is_aside).then(|| arrow(down()).colour(Colour::Soft)))
        .children(travelling)
        .children(
            hits.map(|part| dot(layout.lane(Edge::ReaderCache, 0).way, 1.0 - part, Colour::Ok)),
        )
}

//! What the picture comes to: a sign or a number between cache and database, and a sentence below them.

use super::layout::Layout;
use super::stores::{crash, waiting};
use crate::cache_strategies::messages::{Fact, Key};
use crate::cache_strategies::params::{CacheStrategies, Mistake, Settings, Workload};
use crate::caching::{Eviction, Protection, Strategy};
use kernel::Frame;
use kernel::decimal::significant;
use lab_kit::view::news::{self, Lasts};
use widgets::circle::Place;
use widgets::diagram::{Canvas, Colour, Fill, Rect, Size, Tile, figure, label};
use widgets::tag;
use widgets::tag::Tag;

/// So many of the latest reads are drawn.
const READS: usize = 7;

/// The facts of the latest step that told any.
fn latest<'a>(frame: &'a Frame<'_, CacheStrategies>) -> impl Iterator<Item = &'a Fact> {
    news::facts(frame, Lasts::UntilNext).rev().map(|told| &told.fact)
}

pub fn middle(frame: &Frame<'_, CacheStrategies>, layout: &Layout) -> Tag {
    let Frame { model, state, .. } = *frame;
    let (settings, at) = (&model.settings, layout.middle());
    let is_traffic = settings.workload == Workload::Traffic;
    let is_cached_write = matches!(settings.strategy, Strategy::WriteThrough | Strategy::WriteBack);
    let has_arrow = state.log.0.trail.iter().any(|it| match it.1 {
        Fact::Wrote { .. } => is_cached_write,
        _ => matches!(it.1, Fact::Read { .. } | Fact::Filled { .. } | Fact::Refused { .. }),
    });
    let is_free = settings.strategy == Strategy::CacheAside
        || !is_traffic && !has_arrow && state.requests.is_empty();
    // Arrows between cache and database take the middle. On a phone, so do the words of traffic.
    let aside =
        if is_traffic { layout.canvas.pick(0.0, 40.0) } else { layout.canvas.pick(104.0, 60.0) };
    let at = at.moved(if is_free && !is_traffic { 0.0 } else { aside }, 0.0);
    let number = |count: u32, words: &str, colour| {
        figure(at.moved(0.0, layout.canvas.pick(-14.0, 2.0)), count.to_string(), words, colour)
    };
    let log = &state.log.0;
    let fetches = state.observer.fetching(Key(0));
    match crash(frame) {
        Some(1) => number(1, "write lost", Colour::Lost),
        Some(lost @ 2..) => number(lost, "writes lost", Colour::Lost),
        _ if is_traffic && settings.strategy == Strategy::WriteBack => {
            number(state.observer.unsaved(), "unsaved", Colour::Wait)
        }
        _ if is_traffic && settings.keys == 1 && fetches > 1 => {
            number(fetches, "fetches at once", Colour::Lost)
        }
        _ if is_traffic && settings.keys == 1 && fetches == 1 => match waiting(frame) {
            0 => number(1, "fetch", Colour::Ok),
            others => number(1, &format!("fetch for {} reads", others + 1), Colour::Ok),
        },
        _ if is_traffic => {
            let percent = 100 * u64::from(log.hits) / u64::from(log.hits + log.misses).max(1);
            number(percent as u32, "% hits so far", Colour::Ink)
        }
        _ if settings.keys > 1 => tag!(g).maybe(is_free.then(|| reads(frame, layout))),
        _ => {
            let cached = model.cache(state, Key(0)).peek(0, frame.now);
            tag!(g).maybe(cached.map(|value| {
                let (sign, colour) = match value.version.cmp(&state.database[0]) {
                    std::cmp::Ordering::Less => ("≠", Colour::Lost),
                    std::cmp::Ordering::Equal => ("=", Colour::Ok),
                    std::cmp::Ordering::Greater => ("≠", Colour::Wait),
                };
                label(at, sign).size(Size::Huge).bold().colour(colour)
            }))
        }
    }
}

/// The latest reads in their order. Those of a key that was just evicted are marked.
fn reads(frame: &Frame<'_, CacheStrategies>, layout: &Layout) -> Tag {
    let keys = frame.recent.iter().filter_map(|told| match told.fact {
        Fact::Hit { key, .. } | Fact::Miss { key } | Fact::Waits { key } => Some(key),
        _ => None,
    });
    let keys: Vec<_> = keys.collect();
    let row = Rect::around(layout.middle(), layout.canvas.pick(320.0, 200.0), 26.0);
    let read = |(nth, key): (usize, &Key)| {
        let is_gone = latest(frame).any(|fact| *fact == Fact::Evicted { key: *key });
        let (colour, fill) =
            if is_gone { (Colour::Wait, Fill::Solid) } else { (Colour::Soft, Fill::Tint) };
        let room = row.column(nth, READS, 4.0);
        match layout.canvas.is_wide {
            true => Tile::new(key.to_string()).colour(colour).fill(fill).draw(room),
            false if is_gone => {
                label(room.centre(), key.to_string()).note().bold().colour(colour).draw()
            }
            false => label(room.centre(), key.to_string()).note().draw(),
        }
    };
    let words = label(row.at(0.0, 0.0).moved(0.0, -12.0), "reads, oldest first").start().note();
    tag!(g)
        .maybe(layout.canvas.is_wide.then_some(words))
        .children(keys[keys.len().saturating_sub(READS)..].iter().enumerate().map(read))
}

pub fn sentence(frame: &Frame<'_, CacheStrategies>, canvas: Canvas) -> Tag {
    let (text, colour) = match crash(frame) {
        Some(0) => ("The cache has crashed. This crash lost no write.".to_owned(), Colour::Ink),
        Some(lost) => (
            format!("The cache crashed before its flush. Acknowledged writes lost: {lost}."),
            Colour::Lost,
        ),
        None if is_ttl_too_short(&frame.model.settings) => (
            "The TTL ends before a fetch is back, so no fetched value is served.".to_owned(),
            Colour::Wait,
        ),
        None if frame.model.settings.workload == Workload::Traffic => of_traffic(frame),
        None => of_step(frame),
    };
    footer(canvas, text, colour)
}

fn is_ttl_too_short(settings: &Settings) -> bool {
    settings.mistake != Mistake::TtlFromArrival
        && settings.policy().ttl.is_some_and(|ttl| ttl <= settings.fetch)
}

/// A sentence at the foot of a picture.
pub fn footer(canvas: Canvas, text: String, colour: Colour) -> Tag {
    let at = Place::new(canvas.width / 2.0, canvas.height - canvas.pick(34.0, 27.0));
    let words = label(at, text).size(canvas.pick(Size::Large, Size::Small)).bold().colour(colour);
    tag!(g).child(words.within(canvas.width - 8.0, 2))
}

fn of_traffic(frame: &Frame<'_, CacheStrategies>) -> (String, Colour) {
    let Frame { model, state, .. } = *frame;
    let (settings, waiting, misses) = (&model.settings, waiting(frame), state.log.0.misses);
    let is_served = model.cache(state, Key(0)).peek(0, frame.now).is_some();
    let is_fetched = state.observer.fetching(Key(0)) > 0;
    if settings.strategy == Strategy::WriteBack {
        let lost = state.observer.lost;
        (
            format!(
                "The cache flushes every {} s. Writes lost by crashes: {lost}.",
                settings.flush
            ),
            Colour::Ink,
        )
    } else if settings.keys > 1 && settings.writes == 0 {
        let (slots, keys, policy) = (settings.slots, settings.keys, settings.eviction.name());
        (format!("Keys: {keys}. Slots: {slots}. Eviction: {policy}."), Colour::Ink)
    } else if settings.writes > 0 {
        (format!("Stale reads: {} of {}.", state.log.0.stale, state.log.0.answered), Colour::Ink)
    } else if waiting > 0 {
        ("One read fetches tea. The others wait for its value.".to_owned(), Colour::Ok)
    } else if !is_served && is_fetched && settings.protection == Protection::None {
        let (rate, fetch) = (settings.rate, settings.fetch.as_secs_f64());
        let (expected, fetch) =
            (significant(1.0 + f64::from(rate) * fetch, 3), significant(fetch, 3));
        (
            format!(
                "Stampede: 1 + {rate} reads/s × {fetch} s of fetch time = {expected} on average."
            ),
            Colour::Lost,
        )
    } else if is_served && model.cache(state, Key(0)).line(0).flight.is_some() {
        (
            format!(
                "Reads keep hitting while the cache fetches tea again. Misses so far: {misses}."
            ),
            Colour::Ok,
        )
    } else if is_served {
        (format!("The cache has tea, so reads hit. Misses so far: {misses}."), Colour::Ink)
    } else {
        ("The cache cannot serve tea.".to_owned(), Colour::Ink)
    }
}

fn of_step(frame: &Frame<'_, CacheStrategies>) -> (String, Colour) {
    let Frame { model, state, .. } = *frame;
    let (settings, log) = (&model.settings, &state.log.0);
    for fact in latest(frame) {
        let text = match *fact {
            Fact::Evicted { key } if state.log.0.trail.is_empty() => {
                format!("The cache evicts {key}.")
            }
            Fact::Evicted { key } => match settings.eviction {
                Eviction::Lru => format!("LRU evicts {key}: its last use is the oldest."),
                Eviction::Fifo => format!("FIFO evicts {key}: it came first."),
                Eviction::Lfu => format!("LFU evicts {key}: it has the fewest uses."),
            },
            Fact::Refused { key, version } if settings.protection == Protection::Lease => {
                let has_crashed =
                    state.log.0.trail.iter().any(|it| matches!(it.1, Fact::Crashed { .. }));
                let cause = if has_crashed { "A crash or a write" } else { "A write" };
                return (
                    format!(
                        "{cause} cancelled the lease, so the cache refuses to store {}.",
                        log.value(key, version)
                    ),
                    Colour::Ok,
                );
            }
            Fact::Acknowledged { key, version } if settings.strategy == Strategy::WriteThrough => {
                return (
                    format!(
                        "The database saves {} first. Only then does the writer get its OK.",
                        log.value(key, version)
                    ),
                    Colour::Ok,
                );
            }
            Fact::TooOld { .. } => {
                return (format!("Older than the TTL: {}.", fact.words()), Colour::Lost);
            }
            _ => continue,
        };
        return (text, Colour::Wait);
    }
    let stale = model.keys().find_map(|key| {
        let (cached, stored) = (model.differing(state, key, frame.now)?, state.database[key.at()]);
        (cached < stored).then_some((key, cached, stored))
    });
    if let Some((key, cached, stored)) = stale.filter(|_| state.requests.is_empty()) {
        let end = if settings.ttl > 0 { "until its TTL ends" } else { "and it never expires" };
        let (stored, cached) = (log.priced(format!("{key} v{stored}")), log.value(key, cached));
        return (
            format!("The database has {stored}. The cache serves {cached}, {end}."),
            Colour::Lost,
        );
    }
    let fact = latest(frame).find(|fact| !matches!(fact, Fact::FirstBack { .. }));
    let Some(mut text) = fact.map(|fact| log.priced(fact.words())) else {
        return ("The cache is empty.".to_owned(), Colour::Soft);
    };
    text[..1].make_ascii_uppercase();
    let is_acknowledged = latest(frame).any(|fact| matches!(fact, Fact::Acknowledged { .. }));
    (text + if is_acknowledged { ". The write is acknowledged." } else { "." }, Colour::Ink)
}

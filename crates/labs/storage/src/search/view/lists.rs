//! The lists of a query: large with their cursors during the walk, and small above the scores.

use super::sight::{Sight, entry, width};
use super::texts::PHONE_CARD;
use crate::search::query;
use crate::search::walk::{List, Look, Verdict};
use text_index::{Posting, Query};
use widgets::circle::Place;
use widgets::diagram::{Colour, Fill, Rect, Size, arrow, glide, label};
use widgets::tag;
use widgets::tag::Tag;
use widgets::way::Way;

/// The places of a list's entries in a row.
#[derive(Clone, Copy)]
struct Strip {
    start: f64,
    slot: f64,
    height: f64,
}

impl Strip {
    fn new(sight: &Sight<'_>, words: f64, height: f64, spare: usize) -> Strip {
        let longest = sight.walk.lists.iter().map(|list| list.postings.len() + spare);
        let (panel, longest) =
            (sight.panel(), longest.fold(sight.reply.hits.len().max(1), usize::max));
        Strip {
            start: panel.x + words,
            slot: ((panel.width - words) / longest as f64).min(height * 1.3),
            height,
        }
    }

    fn at(self, nth: usize, y: f64) -> Rect {
        Rect::around(
            Place::new(self.start + (nth as f64 + 0.5) * self.slot, y),
            self.slot * 0.82,
            self.height,
        )
    }
}

fn name(sight: &Sight<'_>, list: &List, at: Place, size: Size, room: f64) -> Tag {
    let sign = if list.is_excluded { "NOT " } else { "" };
    let text = [sign, &list.term].concat();
    let size = [size, Size::Normal]
        .into_iter()
        .find(|it| width(&text, *it) <= room)
        .unwrap_or(Size::Small);
    let face = |text: &str| {
        label(at, text)
            .start()
            .bold()
            .size(size)
            .colour(sight.colour(&list.term).unwrap_or_default())
    };
    let terms = Vec::from_iter(sight.walk.lists.iter().map(|it| it.term.as_str()));
    let short = face(&list.term).abbreviated(&terms, room);
    face(&[sign, &short].concat()).within(room, if list.is_excluded { 2 } else { 1 }).draw()
}

/// The lists above the scores, and their lower edge.
pub fn small(sight: &Sight<'_>) -> (Tag, f64) {
    let (panel, pitch) = (sight.panel(), sight.canvas.pick(32.0, 25.0));
    let size = sight.canvas.pick(Size::Normal, Size::Small);
    let (words, strip) =
        (100.0, Strip::new(sight, sight.canvas.pick(224.0, 208.0), pitch - 6.0, 0));
    let texts = sight
        .state
        .index
        .segments
        .iter()
        .flat_map(|it| it.docs())
        .filter(|it| !it.is_deleted)
        .count();
    let row = |(row, list): (usize, &List)| {
        let y = panel.y + (row as f64 + 0.5) * pitch;
        let colour = sight.colour(&list.term).unwrap_or_default();
        let tile = |(nth, it): (usize, &Posting)| {
            let fill = if sight.is_found(it.doc) { Fill::Tint } else { Fill::Outline };
            entry(it.doc, strip.at(nth, y), colour, fill, it.is_deleted)
        };
        let live = list.postings.iter().filter(|it| !it.is_deleted).count();
        tag!(g)
            .child(name(sight, list, Place::new(panel.x, y), Size::Normal, words))
            .child(
                label(Place::new(panel.x + words + 4.0, y), format!("in {live} of {texts} texts"))
                    .start()
                    .size(size),
            )
            .children(list.postings.iter().enumerate().map(tile))
    };
    let lists = &sight.walk.lists;
    (tag!(g).children(lists.iter().enumerate().map(row)), panel.y + lists.len() as f64 * pitch)
}

/// The lists with their cursors, and the hits so far.
pub fn walked(sight: &Sight<'_>, look: &Look) -> Tag {
    let (panel, lists, top) =
        (sight.panel(), &sight.walk.lists, sight.canvas.pick(26.0, PHONE_CARD));
    let area = Rect { y: panel.y + top, height: panel.height - top, ..panel };
    let band = |row: usize| area.row(row, lists.len() + 1, 0.0);
    let words = sight.canvas.pick(100.0, 76.0);
    let strip =
        Strip::new(sight, words, (band(0).height - 38.0).min(sight.canvas.pick(48.0, 38.0)), 1);
    let has_positions = has_phrase(&query::as_run(&sight.state.query, &sight.model.settings));
    let row = |(row, (list, cursor)): (usize, (&List, &usize))| {
        let (y, colour) =
            (band(row).centre().y + 4.0, sight.colour(&list.term).unwrap_or_default());
        let tile = |(nth, it): (usize, &Posting)| {
            let (colour, fill) = match nth {
                _ if nth == *cursor && it.doc == look.id => (colour, Fill::Solid),
                _ if nth >= *cursor => (colour, Fill::Tint),
                _ => (Colour::Soft, Fill::Outline),
            };
            let at = strip.at(nth, y);
            let note = (has_positions && strip.slot >= 28.0)
                .then(|| positions(it, at, nth == *cursor, strip.slot));
            tag!(g).child(entry(it.doc, at, colour, fill, it.is_deleted)).maybe(note)
        };
        let end = label(strip.at(list.postings.len(), y).centre(), "end").note();
        tag!(g)
            .child(name(sight, list, Place::new(panel.x, y), Size::Large, words - 4.0))
            .children(list.postings.iter().enumerate().map(tile))
            .maybe((strip.slot >= 22.0).then_some(end))
            .maybe(has_positions.then(|| {
                label(Place::new(panel.x, y + strip.height / 2.0 + 10.0), "position").start().note()
            }))
            .child(trail(strip, *cursor, y))
            .child(
                glide(strip.at(*cursor, y).at(0.5, 0.0))
                    .child(self::cursor(colour, band(0).height >= 90.0)),
            )
    };
    let heading = sight
        .canvas
        .is_wide
        .then(|| label(panel.at(0.0, 0.0).moved(0.0, 10.0), "Posting lists").start().bold());
    tag!(g)
        .maybe(heading)
        .child(tag!(g).children(lists.iter().zip(&look.cursors).enumerate().map(row)))
        .child(found(sight, strip, band(lists.len())))
        .child(sight.notes(notes(sight, look, has_positions)))
}

fn has_phrase(query: &Query) -> bool {
    match query {
        Query::Phrase(terms) => terms.len() > 1,
        Query::And(clauses) | Query::Or(clauses) => clauses.iter().any(has_phrase),
        Query::Not(inner) => has_phrase(inner),
    }
}

/// The first position of a word in a text, from 1.
fn position(posting: &Posting) -> String {
    let first = posting.positions.first().map_or(0, |it| it + 1);
    format!("{first}{}", if posting.positions.len() > 1 { "…" } else { "" })
}

fn positions(posting: &Posting, at: Rect, is_current: bool, room: f64) -> Tag {
    let note = label(at.at(0.5, 1.0).moved(0.0, 10.0), ["at ", &position(posting)].concat());
    if is_current && room >= 44.0 { note.bold().draw() } else { note.note().draw() }
}

fn cursor(colour: Colour, is_named: bool) -> Tag {
    tag!(g).child(tag!(path, class: Fill::Solid.class(colour), d: "M0-3l-8-12h16z")).maybe(
        is_named.then(|| label(Place::new(0.0, -24.0), "cursor").size(Size::Small).colour(colour)),
    )
}

/// An arrow over the entries that a cursor has passed.
fn trail(strip: Strip, cursor: usize, y: f64) -> Tag {
    let above = |nth| strip.at(nth, y).at(0.5, 0.0).moved(0.0, -9.0);
    let way = Way::straight(above(0), above(cursor).moved(-12.0, 0.0));
    tag!(g).maybe(
        (cursor as f64 * strip.slot > 24.0).then(|| arrow(way).dashed().colour(Colour::Soft)),
    )
}

fn found(sight: &Sight<'_>, strip: Strip, band: Rect) -> Tag {
    let ids = sight.state.texts.iter().map(|text| text.id).filter(|id| sight.is_found(*id));
    let tile =
        |(nth, id)| entry(id, strip.at(nth, band.centre().y), Colour::Ok, Fill::Solid, false);
    tag!(g)
        .child(tag!(line, class: "hairline", x1: band.x, x2: band.right(), y1: band.y + 6.0, y2: band.y + 6.0))
        .child(label(band.at(0.0, 0.5), "hits").start().bold().size(Size::Large).colour(Colour::Ok))
        .children(ids.enumerate().map(tile))
}

/// The verdict, and what the cursors show.
fn notes(sight: &Sight<'_>, look: &Look, has_positions: bool) -> Vec<(Colour, String)> {
    let heads =
        sight.walk.lists.iter().zip(&look.cursors).map(|(list, at)| (list, list.postings.get(*at)));
    let here: Vec<_> = heads
        .filter_map(|(list, head)| Some((&list.term, head.filter(|it| it.doc == look.id)?)))
        .collect();
    let reason = match &here[..] {
        [_, _, ..] if has_positions => {
            let each: Vec<_> =
                here.iter().map(|(term, it)| format!("“{term}” at {}", position(it))).collect();
            ["positions: ", &each.join(", ")].concat()
        }
        [(term, _)] => format!("the cursor of “{term}” is behind, and moves on"),
        _ if here.len() == 2 && look.cursors.len() == 2 => {
            "both cursors are on the same number".to_owned()
        }
        _ => format!("{} cursors are on the same number", here.len()),
    };
    let colour = match look.verdict {
        Verdict::Hit => Colour::Ok,
        Verdict::Lacks(_) => Colour::Ink,
        _ => Colour::Wait,
    };
    let wrong = sight.difference(look.id).map(|it| (Colour::Lost, it.words(look.id)));
    [Some((colour, look.verdict.words(look.id))), Some((Colour::Ink, reason)), wrong]
        .into_iter()
        .flatten()
        .collect()
}

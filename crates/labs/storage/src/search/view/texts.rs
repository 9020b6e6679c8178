//! The texts as cards, cut into their words. A phone shows the one text that matters now.

use super::sight::{Sight, Topic, entry, strike, width};
use crate::search::index;
use crate::search::messages::{Action, Fact};
use crate::search::model::Focus;
use crate::search::observer::Difference;
use crate::search::query;
use crate::search::walk::{Look, Verdict};
use std::rc::Rc;
use text_index::{DocId, Form, Simple};
use widgets::diagram::{Colour, Fill, Rect, Size, Tile, glide, label, spotlight};
use widgets::tag;
use widgets::tag::Tag;

/// The number of places for cards, unless there are more cards.
const SLOTS: usize = 6;
const CARDS_MAX: usize = 9;
/// The height of a phone's card, with the gap below it.
pub const PHONE_CARD: f64 = 40.0;

/// A text at its place.
pub struct Card {
    pub id: DocId,
    pub at: Rect,
    words: Rc<str>,
    is_deleted: bool,
    is_waiting: bool,
}

/// The live texts, and as many deleted ones of the index as there is room for.
pub fn cards(sight: &Sight<'_>) -> Vec<Card> {
    let (state, at) = (sight.state, Rect::new(4.0, 42.0, 332.0, PHONE_CARD - 6.0));
    if sight.topic == Topic::Scores {
        return Vec::new();
    }
    let mut stored = index::marked(&state.index.segments);
    stored.extend(
        sight
            .facts
            .iter()
            .flat_map(|it| if let Fact::Merged(it) = it { &it.dropped[..] } else { &[] }),
    );
    let shown = state
        .texts
        .iter()
        .filter(|it| !it.is_deleted || stored.contains(&it.id) || sight.has_lost_mark(it.id));
    let mut cards: Vec<_> = shown
        .map(|it| Card {
            id: it.id,
            at,
            words: it.words.clone(),
            is_deleted: it.is_deleted,
            is_waiting: !it.is_refreshed,
        })
        .collect();
    // The texts that the run has yet to write fill the first places. The one that it is reading always has a place.
    let room = SLOTS.saturating_sub(cards.len()).max(usize::from(state.script.words > 0));
    let coming = (state.next_id()..).zip(sight.model.coming_texts(state)).take(room);
    cards.extend(coming.map(|(id, words)| Card {
        id,
        at,
        words,
        is_deleted: false,
        is_waiting: true,
    }));
    if !sight.canvas.is_wide {
        let wanted = subject(sight)
            .or(Some((state.next_id() - 1).max(1)))
            .filter(|_| state.focus != Focus::Ranking);
        cards.retain(|card| Some(card.id) == wanted);
        return cards;
    }
    while cards.len() > CARDS_MAX {
        let spare =
            cards.iter().position(|card| card.is_deleted && sight.difference(card.id).is_none());
        cards.remove(spare.or(cards.iter().position(|card| card.is_deleted)).unwrap_or(0));
    }
    let (area, slots) = (Rect::new(6.0, 80.0, 228.0, 434.0), cards.len().max(SLOTS));
    cards.iter_mut().enumerate().for_each(|(nth, card)| card.at = area.row(nth, slots, 6.0));
    cards
}

/// The text that the last step was about.
fn subject(sight: &Sight<'_>) -> Option<DocId> {
    let wrong =
        sight.reply.differences.iter().find(|(_, it)| *it != Difference::NotYet).map(|(id, _)| *id);
    let told = sight.facts.iter().find_map(|fact| match fact {
        Fact::Deleted { id, .. } | Fact::Refreshed { id, .. } => Some(*id),
        Fact::Merged(merge) => merge.dropped.first().copied(),
        _ => None,
    });
    sight.look().map(|look| look.id).or(sight.arrival.as_ref().map(|it| it.id)).or(wrong).or(told)
}

pub fn draw(sight: &Sight<'_>, cards: &[Card]) -> Tag {
    let heading = (sight.canvas.is_wide && sight.topic != Topic::Scores)
        .then(|| label(widgets::circle::Place::new(6.0, 64.0), "Texts").start().bold());
    let card =
        |card: &Card| glide(card.at.at(0.0, 0.0)).key(card.id).child(self::card(sight, card));
    tag!(g).maybe(heading).child(tag!(g).children(cards.iter().map(card)))
}

fn card(sight: &Sight<'_>, card: &Card) -> Tag {
    let at = Rect { x: 0.0, y: 0.0, ..card.at };
    let is_wrong = sight.difference(card.id).is_some_and(|it| it != Difference::NotYet);
    let is_arriving = sight.arrival.as_ref().is_some_and(|it| it.id == card.id);
    // A text that one list lacks is passed over unseen.
    let is_met = |look: &Look| look.id == card.id && !matches!(look.verdict, Verdict::Lacks(_));
    let is_current = is_arriving || sight.look().is_some_and(is_met);
    let (colour, fill, status) = match sight.is_found(card.id) {
        true => (if is_wrong { Colour::Lost } else { Colour::Ok }, Fill::Solid, "hit"),
        false if is_wrong => (Colour::Lost, Fill::Outline, "miss"),
        false if is_unread(sight, card) => (Colour::Soft, Fill::Dashed, "to do"),
        false if card.is_waiting && !card.is_deleted => (Colour::Wait, Fill::Dashed, "new"),
        false if sight.has_lost_mark(card.id) => (Colour::Lost, Fill::Solid, "back"),
        false
            if card.is_deleted && index::marked(&sight.state.index.segments).contains(&card.id) =>
        {
            (Colour::Lost, Fill::Outline, "mark")
        }
        false if card.is_deleted => (Colour::Soft, Fill::Wash, "gone"),
        false => (Colour::Ink, Fill::Outline, ""),
    };
    let has_status = !status.is_empty() && at.height >= 42.0;
    let number =
        Rect::around(at.at(0.0, 0.5).moved(22.0, if has_status { -6.0 } else { 0.0 }), 26.0, 22.0);
    let close = Rect::around(at.at(1.0, 0.5).moved(-14.0, 0.0), 24.0, 26.0);
    let is_live = !card.is_deleted && card.id < sight.state.next_id();
    let delete = (is_live && sight.topic == Topic::All).then(|| {
        let (face, action) = (
            label(close.centre(), "×").size(Size::Large).colour(Colour::Soft),
            Action::Delete(card.id),
        );
        sight.button(face.draw(), close, action.words(), action.text())
    });
    let paint = if card.is_deleted {
        Fill::Dashed.class(Colour::Soft)
    } else {
        Fill::Wash.class(Colour::Ink)
    };
    let ring = if is_wrong { Colour::Lost } else { Colour::Ink };
    tag!(g)
        .child(at.draw(paint, 8.0))
        .maybe((is_wrong || is_current).then(|| spotlight(at.inset(4.0, 4.0), ring)))
        .child(entry(card.id, number, colour, fill, card.is_deleted && fill == Fill::Outline))
        .maybe(has_status.then(|| {
            label(number.centre().moved(0.0, 19.0), status).size(Size::Small).colour(colour)
        }))
        .child(words(sight, card, Rect::new(44.0, 0.0, at.width - 70.0, at.height)))
        .maybe(delete)
}

/// Whether the analyzer has not begun with a text.
fn is_unread(sight: &Sight<'_>, card: &Card) -> bool {
    card.id >= sight.state.next_id() + DocId::from(sight.state.script.words > 0)
        && sight.arrival.as_ref().is_none_or(|it| it.id != card.id)
}

/// The words of a text as they are written, each with its term. A long run of one word is counted.
fn pieces(sight: &Sight<'_>, text: &str) -> Vec<(String, String)> {
    let (words, terms) = (
        query::terms(text, Simple(Form::AsWritten)),
        query::terms(text, sight.model.settings.analyzer()),
    );
    let pairs: Vec<_> = words.into_iter().zip(terms).collect();
    let run = |run: &[(String, String)]| match run {
        [(word, term), _, _, _, ..] => vec![(format!("{word} ×{}", run.len()), term.clone())],
        _ => run.to_vec(),
    };
    pairs.chunk_by(|one, other| one == other).flat_map(run).collect()
}

/// The words of a hit that has no card. The room begins at the top of its group.
pub fn of_hit(sight: &Sight<'_>, id: DocId, at: Rect) -> Tag {
    let text = sight.state.texts[id as usize - 1].words.clone();
    words(sight, &Card { id, at, words: text, is_deleted: false, is_waiting: false }, at)
}

/// Lays the words out in lines, in the larger size that fits.
fn words(sight: &Sight<'_>, card: &Card, room: Rect) -> Tag {
    let pieces = pieces(sight, &card.words);
    let lay_out = |size: Size| {
        let (height, mut x, mut y) = (size.line() + 2.0, 0.0, 0.0);
        let place = |(word, _): &(String, String)| {
            let wide = (width(word, size) + 5.0).min(room.width);
            if x + wide > room.width {
                (x, y) = (0.0, y + height + 1.0);
            }
            x += wide + 1.0;
            Rect::new(room.x + x - wide - 1.0, y, wide, height)
        };
        (size, pieces.iter().map(place).collect::<Vec<_>>())
    };
    let fits = |place: &Rect| place.bottom() <= room.height - 2.0;
    let (size, mut places) = Some(lay_out(Size::Normal))
        .filter(|it| it.1.iter().all(fits))
        .unwrap_or_else(|| lay_out(Size::Small));
    places.retain(fits);
    let down = (room.height - places.last().map_or(0.0, Rect::bottom)) / 2.0;
    let word = |(nth, ((word, term), at)): (usize, (&(String, String), &Rect))| {
        let at = Rect { y: at.y + down, ..*at };
        let word =
            if nth + 1 == places.len() && places.len() < pieces.len() { "…" } else { word };
        let plain =
            |colour| label(at.centre(), word).size(size).colour(colour).within(at.width, 1).draw();
        match sight.colour(term) {
            _ if is_unread(sight, card) => plain(Colour::Soft),
            _ if card.is_deleted => {
                tag!(g).child(plain(Colour::Soft)).child(strike(at.at(0.0, 0.5), at.at(1.0, 0.5)))
            }
            Some(colour) => Tile::new(word).size(size).colour(colour).fill(Fill::Wash).draw(at),
            None => plain(Colour::Ink),
        }
    };
    tag!(g).children(pieces.iter().zip(&places).enumerate().map(word))
}

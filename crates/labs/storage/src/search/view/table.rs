//! The whole index: a row for each word, and a column for each segment and for the buffer.

use super::sight::{Sight, Topic, entry, width};
use super::texts::{Card, PHONE_CARD};
use crate::search::messages::{Fact, Merge, named};
use crate::search::observer::Difference;
use crate::search::query;
use text_index::{DocId, Segment};
use widgets::circle::Place;
use widgets::diagram::{Colour, Fill, Rect, Size, arrow, glide, label};
use widgets::tag;
use widgets::tag::Tag;
use widgets::way::Way;

const HEADER: f64 = 24.0;
const GAP: f64 = 6.0;

#[derive(Clone, Copy, PartialEq)]
enum Status {
    Live,
    Marked,
    /// The last merge has dropped it.
    Dropped,
}

struct Entry {
    term: String,
    id: DocId,
    status: Status,
}

struct Column {
    /// Its names, the longest first.
    names: [String; 2],
    colour: Colour,
    /// By id within each term.
    entries: Vec<Entry>,
}

impl Column {
    fn new(names: [String; 2], colour: Colour, segment: &Segment) -> Column {
        let of_term = |term| {
            segment.postings(term).map(move |posting| {
                let status = if posting.is_deleted { Status::Marked } else { Status::Live };
                Entry { term: String::from(term), id: posting.doc, status }
            })
        };
        Column { names, colour, entries: segment.terms().flat_map(of_term).collect() }
    }

    /// Adds a text that the segment does not hold.
    fn add(&mut self, id: DocId, terms: &[String], status: Status) {
        for term in terms {
            if !self.list(term).any(|entry| entry.id == id) {
                let at = self.entries.iter().position(|it| it.term == *term && it.id > id);
                self.entries.insert(
                    at.unwrap_or(self.entries.len()),
                    Entry { term: term.clone(), id, status },
                );
            }
        }
    }

    fn list<'a>(&'a self, term: &'a str) -> impl Iterator<Item = &'a Entry> {
        self.entries.iter().filter(move |entry| entry.term == term)
    }

    /// The length of its longest list.
    fn slots(&self) -> f64 {
        self.entries.iter().map(|entry| self.list(&entry.term).count()).fold(1, usize::max) as f64
    }
}

/// The merge of the last step, unless it is only a part of a write.
fn merge<'a>(sight: &Sight<'a>) -> Option<&'a Merge> {
    let merge = sight
        .facts
        .iter()
        .rev()
        .find_map(|fact| if let Fact::Merged(it) = fact { Some(it) } else { None })?;
    let is_of_write = sight.facts.iter().any(|fact| matches!(fact, Fact::Written(..)));
    (!is_of_write || !merge.dropped.is_empty() || !merge.is_neutral).then_some(merge)
}

fn columns(sight: &Sight<'_>) -> Vec<Column> {
    let (index, settings) = (&sight.state.index, &sight.model.settings);
    let segment = |(nth, segment)| {
        Column::new([format!("segment {nth}"), format!("seg. {nth}")], Colour::Soft, segment)
    };
    let mut columns: Vec<_> = (1_u32..).zip(&index.segments).map(segment).collect();
    if let Some(merge) =
        merge(sight).filter(|merge| merge.copied() > 0 && merge.of.start < columns.len())
    {
        let column = &mut columns[merge.of.start];

        (column.names, column.colour) =
            (["merged segment".to_owned(), "merged".to_owned()], Colour::Ok);
        for id in &merge.dropped {
            let terms =
                query::terms(&sight.state.texts[*id as usize - 1].words, settings.analyzer());
            column.add(*id, &terms, Status::Dropped);
        }
    }
    if settings.is_buffered() || columns.is_empty() {
        let names = ["buffer".to_owned(), "buf.".to_owned()];
        columns.push(Column::new(names, Colour::Wait, &index.buffer.clone().flush()));
    }
    if let (Some(arrival), Some(last)) = (&sight.arrival, columns.last_mut()) {
        last.add(arrival.id, &arrival.terms, Status::Live);
    }
    if let ([only], false, None) = (&mut columns[..], settings.is_buffered(), merge(sight)) {
        only.names =
            ["posting list: the texts with this word".to_owned(), "posting list".to_owned()];
        only.colour = Colour::Soft;
    }
    columns
}

/// The terms in the order of the alphabet, and the number of those without room. The busy ones stay.
fn rows<'a>(sight: &Sight<'_>, columns: &'a [Column], most: usize) -> (Vec<&'a str>, usize) {
    let mut terms: Vec<&str> = Vec::new();
    for entry in columns.iter().flat_map(|column| &column.entries) {
        if let Err(at) = terms.binary_search(&entry.term.as_str()) {
            terms.insert(at, &entry.term);
        }
    }
    let all = terms.len();
    let is_idle = |term: &&str| sight.colour(term).is_none() && !is_arriving(sight, term);
    while all > most && terms.len() >= most {
        terms.remove(terms.iter().rposition(is_idle).unwrap_or(0));
    }
    let hidden = all - terms.len();
    (terms, hidden)
}

fn is_arriving(sight: &Sight<'_>, term: &str) -> bool {
    sight.arrival.as_ref().is_some_and(|arrival| arrival.terms.iter().any(|it| it == term))
}

/// The places of rows, columns and entries.
struct Grid {
    area: Rect,
    /// The width of the words.
    words: f64,
    row: f64,
    /// The distance between two entries of a list.
    slot: f64,
    columns: Vec<Rect>,
}

impl Grid {
    fn new(area: Rect, words: f64, rows: usize, columns: &[Column]) -> Grid {
        let (count, slots) = (columns.len() as f64, columns.iter().map(Column::slots).sum::<f64>());
        let room = area.width - words - (count - 1.0) * GAP - count * 6.0;
        let row = ((area.height - HEADER - 4.0) / rows.max(1) as f64).min(46.0);
        // With many columns, small entries leave room for the names of short ones.
        let slot = (room / slots).min(if columns.len() > 3 { 30.0 } else { row + 6.0 });
        let (spare, mut x) = ((room - slot * slots) / count, area.x + words);
        let column = |column: &Column| {
            let width = column.slots() * slot + 6.0 + spare;
            x += width + GAP;
            Rect { x: x - width - GAP, width, ..area }
        };
        Grid { area, words, row, slot, columns: columns.iter().map(column).collect() }
    }

    fn word(&self, row: usize) -> Rect {
        Rect::new(
            self.area.x,
            self.area.y + HEADER + row as f64 * self.row,
            self.words - GAP,
            self.row,
        )
    }

    fn entry(&self, column: usize, row: usize, nth: usize) -> Rect {
        let x = self.columns[column].x + 3.0 + nth as f64 * self.slot;
        Rect { x, width: self.slot, ..self.word(row) }.inset(self.slot * 0.07, self.row * 0.12)
    }
}

pub fn draw(sight: &Sight<'_>, cards: &[Card]) -> Tag {
    let (panel, columns, top) =
        (sight.panel(), columns(sight), sight.canvas.pick(26.0, PHONE_CARD));
    let area = Rect { y: panel.y + top, height: panel.height - top, ..panel };
    let (terms, hidden) = rows(sight, &columns, sight.canvas.pick(16, 13));
    let grid = Grid::new(
        area,
        sight.canvas.pick(84.0, 72.0),
        terms.len() + usize::from(hidden > 0),
        &columns,
    );
    let frame = |(column, at): (&Column, &Rect)| {
        // The outline of a merged segment must not cross its name.
        let margin = if column.colour == Colour::Ok { -12.0 } else { 4.0 };
        let name = Size::Small
            .fitting(&[&column.names[0], &column.names[1]], at.width + margin)
            .unwrap_or("");
        let fill = match column.colour {
            Colour::Wait => Fill::Dashed,
            Colour::Ok => Fill::Outline,
            _ => Fill::Wash,
        };
        let name = label(at.at(0.5, 0.0).moved(0.0, 13.0), name)
            .size(Size::Small)
            .bold()
            .colour(column.colour);
        tag!(g).child(at.draw(fill.class(column.colour), 8.0)).child(name)
    };
    let word = |(row, term): (usize, &&str)| {
        let at = grid.word(row);
        let size = if width(term, Size::Normal) > at.width { Size::Small } else { Size::Normal };
        let face = |text: &str| {
            let word = label(Rect::default().centre(), text)
                .start()
                .size(size)
                .colour(sight.colour(term).unwrap_or_default());
            if sight.colour(term).is_some() || is_arriving(sight, term) {
                word.bold()
            } else {
                word
            }
        };
        let short = face(term).abbreviated(&terms, at.width + 4.0);
        glide(at.at(0.0, 0.5)).key(*term).child(face(&short))
    };
    let more = (hidden > 0).then(|| {
        label(grid.word(terms.len()).at(0.0, 0.5), format!("+{hidden} words")).start().note()
    });
    tag!(g)
        .maybe(
            sight.canvas.is_wide.then(|| {
                label(panel.at(0.0, 0.0).moved(0.0, 10.0), "Inverted index").start().bold()
            }),
        )
        .child(label(area.at(0.0, 0.0).moved(0.0, 13.0), "word").start().note().bold())
        .child(tag!(g).children(columns.iter().zip(&grid.columns).map(frame)))
        .child(tag!(g).children(terms.iter().enumerate().map(word)))
        .maybe(more)
        .child(entries(sight, &columns, &terms, &grid))
        .maybe(flights(sight, cards, &terms, &grid))
        .child(sight.notes(notes(sight)))
}

/// Each entry keeps its key, so it glides from the buffer into a segment, and on into a merged one.
fn entries(sight: &Sight<'_>, columns: &[Column], terms: &[&str], grid: &Grid) -> Tag {
    let mut drawn = Vec::new();
    for (place, column) in columns.iter().enumerate() {
        for (row, term) in terms.iter().enumerate() {
            for (nth, it) in column.list(term).enumerate() {
                let arrival = sight.arrival.as_ref().filter(|arrival| arrival.id == it.id);
                let is_flying = arrival.is_some_and(|it| {
                    it.flight.is_some() && it.terms.last().is_some_and(|last| last == term)
                });
                let is_wrong = sight.has_lost_mark(it.id);
                let colour =
                    if is_wrong { Colour::Lost } else { sight.colour(term).unwrap_or_default() };
                let fill = match colour {
                    _ if is_flying => Fill::Dashed,
                    _ if arrival.is_some() || is_wrong => Fill::Solid,
                    Colour::Ink => Fill::Outline,
                    _ => Fill::Tint,
                };
                let at = grid.entry(place, row, nth);
                let face = Rect { x: 0.0, y: 0.0, ..at };
                let tile = match it.status {
                    Status::Dropped => gap(face),
                    status => entry(it.id, face, colour, fill, status == Status::Marked),
                };
                drawn.push(glide(at.at(0.0, 0.0)).key(format!("{} {term}", it.id)).child(tile));
            }
        }
    }
    tag!(g).children(drawn)
}

/// The place of an entry that the merge has dropped.
fn gap(at: Rect) -> Tag {
    let word = (at.width >= 27.0).then(|| label(at.centre(), "gone").note());
    tag!(g).child(at.draw(Fill::Wash.class(Colour::Soft), 6.0)).maybe(word)
}

/// An arrow from the arriving text to each of its words, and the text's number on its way to the last one.
fn flights(sight: &Sight<'_>, cards: &[Card], terms: &[&str], grid: &Grid) -> Option<Tag> {
    let arrival = sight.arrival.as_ref()?;
    let card = cards.iter().find(|card| card.id == arrival.id)?;
    let from = card.at.at(1.0, 0.5);
    let way = |row: usize| {
        Way::bent(from, (22.0, 0.0), grid.word(row).at(0.0, 0.5).moved(-4.0, 0.0), (-28.0, 0.0))
    };
    let rows = terms
        .iter()
        .enumerate()
        .filter(|(_, term)| sight.canvas.is_wide && is_arriving(sight, term));
    let arrows =
        rows.map(|(row, term)| arrow(way(row)).colour(sight.colour(term).unwrap_or_default()));
    let flying = arrival.terms.last().zip(arrival.flight).and_then(|(term, flight)| {
        let row = terms.iter().position(|it| it == term)?;
        // The number stays in the gap beside the words, where it covers nothing.
        let gap = grid.word(row).at(1.0, 0.5).moved(-2.0, 0.0);
        let down = Way::straight(Place::new(gap.x, grid.area.y), gap);
        let at = sight.canvas.pick(way(row), down).at(flight).0;
        let x = sight.canvas.pick(at.x.max(from.x + 9.0).min(grid.area.x - 13.0), at.x);
        let at = Rect::around(Place::new(x, at.y), 20.0, 20.0);
        Some(entry(arrival.id, at, sight.colour(term).unwrap_or_default(), Fill::Solid, false))
    });
    Some(tag!(g, class: "flight").children(arrows).maybe(flying))
}

/// What has just happened, and what the query finds now.
fn notes(sight: &Sight<'_>) -> Vec<(Colour, String)> {
    let refreshed: Vec<_> = sight
        .facts
        .iter()
        .filter_map(|fact| if let Fact::Refreshed { id, .. } = fact { Some(*id) } else { None })
        .collect();
    let full = sight.facts.iter().find(|fact| matches!(fact, Fact::Full(_)));
    let first = sight.facts.iter().find(|fact| !matches!(fact, Fact::Forced { .. }));
    let event = match (merge(sight), first, &sight.arrival) {
        _ if full.is_some() => full.map(|fact| fact.said().text),
        (Some(merge), ..) => Some(Fact::Merged(merge.clone()).said().text),
        (_, Some(fact @ Fact::Deleted { .. }), _) => Some(fact.said().text),
        (_, Some(Fact::Refreshed { .. }), None) => {
            Some(format!("a refresh makes a segment of {}", named(&refreshed)))
        }
        (.., Some(arrival)) if sight.model.settings.is_buffered() => {
            Some(format!("segments never change: text {} is buffered", arrival.id))
        }
        (.., Some(arrival)) => {
            let lists = arrival
                .terms
                .iter()
                .enumerate()
                .filter(|(nth, it)| !arrival.terms[..*nth].contains(it));
            let lists: Vec<_> = lists.map(|(_, term)| term.as_str()).collect();
            Some(format!("text {} joins the lists of: {}", arrival.id, lists.join(", ")))
        }
        _ => None,
    };
    let unknown = sight
        .walk
        .lists
        .iter()
        .find(|list| list.postings.is_empty() && sight.complaint().is_some());
    let hits: Vec<_> =
        sight.state.texts.iter().map(|text| text.id).filter(|id| sight.is_found(*id)).collect();
    let is_good = !hits.is_empty() && sight.complaint().is_none();
    let found = match unknown {
        Some(list) => (Colour::Lost, format!("no segment has a list for “{}”", list.term)),
        None => (
            if is_good { Colour::Ok } else { Colour::Soft },
            format!("the query finds {}", named(&hits)),
        ),
    };
    let waiting = sight
        .reply
        .first(Difference::NotYet)
        .map(|id| (Colour::Wait, Difference::NotYet.words(id)));
    let event = event.map(|text| (Colour::Ink, text));
    let sources = merge(sight).and_then(|merge| match &merge.sources[..] {
        [first, second] => Some((
            Colour::Ink,
            format!("one had {}; the other had {}", named(first), named(second)),
        )),
        _ => None,
    });
    let found = (sight.topic != Topic::Index).then_some(found);
    [event, sight.complaint().or(waiting).or(sources), found].into_iter().flatten().collect()
}

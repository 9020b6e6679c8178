//! What all parts of the picture read off a frame, and the shapes that they share.

use crate::search::collection::Collection;
use crate::search::messages::{Event, Fact};
use crate::search::model::{Focus, FullTextSearch, State};
use crate::search::observer::{Difference, Reply};
use crate::search::query::{self, TEXT_WORDS_MAX};
use crate::search::walk::{Look, Walk};
use kernel::{Frame, Span};
use lab_kit::view::Scene;
use lab_kit::view::pick::{Hear, press};

use text_index::{DocId, Segment};
use widgets::circle::Place;
use widgets::diagram::{Canvas, Colour, Fill, Rect, Size, Tile, label};
use widgets::tag;
use widgets::tag::Tag;
use yew::Callback;

/// The colours of a query's words. Green, amber and red are left for how things stand.
pub const COLOURS: [Colour; 4] =
    [Colour::Owner(0), Colour::Owner(2), Colour::Owner(5), Colour::Owner(4)];

/// A text's number travels to a word for so long, before that word's list gets it.
const FLIGHT: Span = Span::millis(450);

/// How much of the picture a stop of the story needs.
#[derive(Clone, Copy, PartialEq, Eq)]
pub enum Topic {
    /// No stop: everything, with all buttons.
    All,
    /// Texts and lists, without the query and its hits.
    Index,
    /// The query too.
    Query,
    /// The query and its hits with their scores, over the whole width.
    Scores,
}

impl Topic {
    pub fn read(name: &str) -> Topic {
        match name {
            "index" => Topic::Index,
            "query" => Topic::Query,
            "scores" => Topic::Scores,
            _ => Topic::All,
        }
    }
}

/// A text whose words go into the lists.
pub struct Arrival {
    pub id: DocId,
    /// The terms that have been read, or are being read.
    pub terms: Vec<String>,
    /// How far the text's number is on its way to the last of them, from 0 to 1, until it is there.
    pub flight: Option<f64>,
}

/// One frame, as the picture sees it.
pub struct Sight<'a> {
    pub canvas: Canvas,
    pub topic: Topic,
    pub model: &'a FullTextSearch,
    pub state: &'a State,
    pub reply: &'a Reply,
    pub walk: Walk,
    /// The facts of the last step that told any.
    pub facts: Vec<&'a Fact>,
    pub arrival: Option<Arrival>,
    pub act: &'a Callback<String>,
}

impl<'a> Sight<'a> {
    pub fn new(frame: &Frame<'a, FullTextSearch>, scene: &'a Scene, topic: Topic) -> Sight<'a> {
        let Frame { model, state, recent, .. } = *frame;
        let last = recent.back();
        let told = recent.iter().filter(|told| Some(told.step) == last.map(|last| last.step));
        let facts: Vec<_> = told.map(|told| &told.fact).collect();
        // The changing menu may delete a text instead of beginning one.
        let will_read = state.script.words > 0 || model.settings.texts != Collection::Changing;
        let next =
            frame.event_queue.in_order().find(|booked| matches!(booked.event, Event::Script));
        let flight = next
            .filter(|_| will_read && !scene.is_still)
            .and_then(|booked| frame.final_progress(booked, FLIGHT));
        let written = facts
            .iter()
            .find_map(|fact| if let Fact::Written(id, _) = fact { Some(*id) } else { None });
        let read = usize::from(state.script.words) + usize::from(flight.is_some());
        let text = match written.filter(|_| flight.is_none()) {
            Some(id) => Some((id, state.texts[id as usize - 1].words.clone(), TEXT_WORDS_MAX)),
            None if read == 0 => None,
            None => model.next_text(state).map(|words| (state.next_id(), words, read)),
        };
        let arrival = text.filter(|_| state.focus == Focus::Index).map(|(id, words, read)| {
            let mut terms = query::terms(&words, model.settings.analyzer());
            terms.truncate(read);
            Arrival { id, terms, flight }
        });
        let (canvas, walk) = (Canvas::of(scene.width), model.walk(state));
        Sight {
            canvas,
            topic,
            model,
            state,
            reply: &state.reply.0,
            walk,
            facts,
            arrival,
            act: &scene.callbacks.act,
        }
    }

    /// The area of the index, the lists and the scores.
    pub fn panel(&self) -> Rect {
        let left = if self.topic == Topic::Scores { 6.0 } else { 282.0 };
        self.canvas
            .pick(Rect::new(left, 54.0, 694.0 - left, 412.0), Rect::new(4.0, 42.0, 332.0, 326.0))
    }

    /// The look at which the walk stands.
    pub fn look(&self) -> Option<&Look> {
        let Focus::Walk(nth) = self.state.focus else { return None };
        self.walk.looks.get(usize::from(nth))
    }

    /// The colour of a term of the query.
    pub fn colour(&self, term: &str) -> Option<Colour> {
        self.walk
            .lists
            .iter()
            .position(|list| list.term == term && self.topic != Topic::Index)
            .map(|nth| COLOURS[nth % COLOURS.len()])
    }

    /// Whether a text is a hit that the walk has reached.
    pub fn is_found(&self, id: DocId) -> bool {
        self.topic != Topic::Index
            && self.reply.hit(id).is_some()
            && self.look().is_none_or(|look| id <= look.id)
    }

    pub fn difference(&self, id: DocId) -> Option<Difference> {
        self.reply.differences.iter().find(|(of, _)| *of == id).map(|(_, difference)| *difference)
    }

    /// Whether a segment holds a deleted text without its mark.
    pub fn has_lost_mark(&self, id: DocId) -> bool {
        let is_deleted = self.state.texts.get(id as usize - 1).is_some_and(|text| text.is_deleted);
        let mut docs = self.state.index.segments.iter().flat_map(Segment::docs);
        is_deleted && docs.any(|doc| doc.id == id && !doc.is_deleted)
    }

    /// A button that does an action.
    pub fn button(&self, face: Tag, at: Rect, name: String, action: String) -> Tag {
        let act = self.act.clone();
        button(face, at, name, Hear::new(move |_| act.emit(action.clone())))
    }

    /// Up to three sentences at the foot of the panel. The first one is the main one.
    pub fn notes(&self, notes: Vec<(Colour, String)>) -> Tag {
        let panel = self.panel();
        let mut at = panel.at(0.5, 1.0).moved(0.0, 12.0);
        let note = |(nth, (colour, text)): (usize, (Colour, String))| {
            let note = label(at, capital(&text)).caption().colour(colour);
            let note = if nth == 0 { note.bold() } else { note };
            let note = if note.width() > panel.width { note.size(Size::Small) } else { note };
            at.y += 16.0;
            note.within(panel.width + 8.0, 1)
        };
        tag!(g, class: "notes").children(notes.into_iter().take(3).enumerate().map(note))
    }

    /// The observer's first complaint.
    pub fn complaint(&self) -> Option<(Colour, String)> {
        let (id, difference) =
            self.reply.differences.iter().find(|(_, it)| *it != Difference::NotYet)?;
        Some((Colour::Lost, difference.words(*id)))
    }
}

pub fn button(face: Tag, at: Rect, name: String, hear: Hear) -> Tag {
    press(tag!(g, class: "button", role: "button", tabindex: "0", "aria-label": name), hear)
        .child(face)
        .child(at.draw("face", 6.0))
}

/// The number of a text in a list. A deleted one is struck through.
pub fn entry(id: DocId, at: Rect, colour: Colour, fill: Fill, is_deleted: bool) -> Tag {
    let (colour, fill) = if is_deleted { (Colour::Lost, Fill::Outline) } else { (colour, fill) };
    let (text, is_large) = (id.to_string(), at.height >= 36.0 && at.width >= 32.0);
    let tile = |text: &str| {
        Tile::new(text)
            .size(if is_large { Size::Large } else { Size::Normal })
            .colour(colour)
            .fill(fill)
    };
    // A narrow entry has no margin for its number, and the narrowest has no number.
    let bare = label(at.centre(), &text).size(Size::Small);
    let face = match width(&text, Size::Small) + 5.0 <= at.width {
        true => tile(&text).draw(at),
        false => tile("").draw(at).maybe((bare.width() <= at.width).then_some(bare)),
    };
    face.maybe(is_deleted.then(|| strike(at.at(0.1, 0.9), at.at(0.9, 0.1))))
}

pub fn strike(from: Place, to: Place) -> Tag {
    tag!(line, class: "struck", x1: from.x, y1: from.y, x2: to.x, y2: to.y)
}

/// The width of a text in bold letters.
pub fn width(text: &str, size: Size) -> f64 {
    label(Place::new(0.0, 0.0), text).size(size).bold().width()
}

/// A sentence with its capital. A name with an underscore stays as it is.
fn capital(text: &str) -> String {
    let mut text = text.to_owned();
    let is_name = text.split(' ').next().is_some_and(|word| word.contains('_'));
    if let Some(first) = text.get_mut(..1).filter(|_| !is_name) {
        first.make_ascii_uppercase();
    }
    text
}

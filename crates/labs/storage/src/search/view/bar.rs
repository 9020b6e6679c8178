//! The query, above everything else. A press on a word or on the operator changes it.

use super::sight::{COLOURS, Sight, Topic, button, width};
use crate::search::collection::Operator;
use crate::search::messages::Action;
use crate::search::model::Focus;
use crate::search::query;
use gloo::timers::callback::Timeout;
use lab_kit::view::pick::Hear;
use text_index::{Form, Simple};
use wasm_bindgen::JsCast;
use web_sys::HtmlElement;
use widgets::circle::Place;
use widgets::diagram::{Colour, Fill, Rect, Size, Tile, label};
use widgets::tag;
use widgets::tag::Tag;

pub fn draw(sight: &Sight<'_>) -> Tag {
    let canvas = sight.canvas;
    let query = canvas.pick(Rect::new(66.0, 6.0, 470.0, 34.0), Rect::new(2.0, 3.0, 230.0, 30.0));
    let tools = canvas.pick(Rect::new(552.0, 6.0, 142.0, 34.0), Rect::new(238.0, 3.0, 100.0, 30.0));
    if sight.topic == Topic::Index {
        let at = Place::new(canvas.width / 2.0, query.centre().y);
        let title = label(at, "Each word lists the texts that have it").bold();
        return tag!(g).child(title.size(canvas.pick(Size::Large, Size::Normal)));
    }
    let face = |text: &str, at| Tile::new(text).colour(Colour::Soft).fill(Fill::Outline).draw(at);
    let (typing, turning) = (tools.column(0, 2, 4.0), tools.column(1, 2, 4.0));
    let (other, action) = match sight.state.focus {
        Focus::Index => ("Hits", Action::Ask(sight.state.query.clone())),
        _ => ("Index", Action::Browse),
    };
    let name = ["Show the ", &other.to_ascii_lowercase()].concat();
    let title = label(query.at(0.0, 0.5).moved(-60.0, 0.0), "Query").start().bold();
    let has_tools = sight.topic == Topic::All;
    let query = if has_tools { query } else { Rect { width: tools.right() - query.x, ..query } };
    let tools = has_tools.then(|| {
        let (words, open) = ("Type a query".to_owned(), Hear::new(|_| open_field()));
        tag!(g).child(button(face("Type", typing), typing, words, open)).child(sight.button(
            face(other, turning),
            turning,
            name,
            action.text(),
        ))
    });
    tag!(g)
        .maybe(canvas.is_wide.then_some(title))
        .child(composer(sight, query).unwrap_or_else(|| plain(sight, query)))
        .maybe(tools)
}

fn element(selector: &str) -> Option<HtmlElement> {
    gloo::utils::document().query_selector(selector).ok()??.dyn_into().ok()
}

/// Leads to the field of the tab *Play*.
fn open_field() {
    if let Some(tab) = element("#tab-play[aria-selected=false]") {
        tab.click();
    }
    focus_field(100);
}

/// The tab scrolls to its top when it opens, and the field's code may still be on its way. So this waits, and tries
/// again.
fn focus_field(tries: u8) {
    let focus = move || match element("#own-field").filter(|field| field.offset_parent().is_some())
    {
        Some(field) => {
            _ = field.focus();
        }
        None if tries > 0 => focus_field(tries - 1),
        None => {}
    };
    Timeout::new(100, focus).forget();
}

fn plain(sight: &Sight<'_>, at: Rect) -> Tag {
    let (text, room) = (&*sight.state.query, at.width - 6.0);
    let size = [Size::Large, Size::Normal].into_iter().find(|size| width(text, *size) <= room);
    let words = |lift: f64| {
        label(at.centre().moved(0.0, -lift), text)
            .size(size.unwrap_or(Size::Small))
            .bold()
            .within(room, 2)
    };
    let lift = if words(0.0).lines().len() > 1 { 7.0 } else { 0.0 };
    tag!(g).child(at.draw(Fill::Wash.class(Colour::Ink), 6.0)).child(words(lift))
}

/// A query of two words, as three buttons.
fn composer(sight: &Sight<'_>, at: Rect) -> Option<Tag> {
    let words = query::terms(&sight.state.query, Simple(Form::AsWritten));
    let (first, second) = (words.first()?, words.last()?);
    let nth = Operator::ALL.iter().position(|it| it.join(first, second) == *sight.state.query)?;
    let (operator, next) = (Operator::ALL[nth], Operator::ALL[(nth + 1) % Operator::ALL.len()]);
    let part = |nth: usize, text: &str, colour: Colour, query: String| {
        let at = at.column(nth, 3, sight.canvas.pick(8.0, 4.0));
        let fill = if nth == 1 { Fill::Outline } else { Fill::Tint };
        let tile = Tile::new([text, sight.canvas.pick("  ›", " ›")].concat());
        let face = tile
            .size(sight.canvas.pick(Size::Large, Size::Normal))
            .colour(colour)
            .fill(fill)
            .draw(at);
        let name = format!("{text}: change the query to {query}");
        sight.button(face, at, name, Action::Ask(query.into()).text())
    };
    let sign = ["AND", "OR", "NOT", "phrase"][nth];
    let colour = if sight.walk.lists.len() > 1 { COLOURS[1] } else { COLOURS[0] };
    Some(
        tag!(g)
            .child(part(
                0,
                first,
                COLOURS[0],
                operator.join(&next_word(sight, first, second), second),
            ))
            .child(part(1, sign, Colour::Ink, next.join(first, second)))
            .child(part(2, second, colour, operator.join(first, &next_word(sight, second, first)))),
    )
}

/// The word of the live texts that follows a word in the alphabet, or else the first. It is not the other word.
fn next_word(sight: &Sight<'_>, word: &str, other: &str) -> String {
    let analyzer = sight.model.settings.analyzer();
    let form = if analyzer.0 == Form::AsWritten { Form::AsWritten } else { Form::LowerCase };
    let own = |text: &str| query::terms(text, Simple(form));
    let (now, other) = (own(word).concat(), own(other).concat());
    let is_usable =
        |it: &String| *it != other && query::check_query(&Operator::And.join(it, &other)).is_ok();
    let all: Vec<_> =
        sight.state.live().filter(|it| !it.is_stuffed).flat_map(|it| own(&it.words)).collect();
    let usable = all.iter().filter(|it| is_usable(it));
    usable.min_by_key(|it| (**it <= now, *it)).map_or(word, |it| it).to_owned()
}

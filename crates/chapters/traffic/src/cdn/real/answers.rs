//! What a cache answered, on the map and line by line: the same for every cache that the panels ask.

use lab_kit::measure::numbers::measured_duration;
use lab_kit::web::browser::now_ms;
use lab_kit::web::real::{noted, screen};
use widgets::tag;
use widgets::tag::Tag;

use super::knowledge::Knowledge;
use super::told::Told;
use crate::cdn::message::Version;
use crate::cdn::view::observed;

/// So many answers are shown.
const SHOWN_MAX: usize = 6;
const QUESTION: &str = "How much faster is a real cache, and can its response be old?";
const NOTE: &str = "Raj is this page. Versions and times are real, and the places on the map are not. The demo origin \
    can answer late on purpose, to simulate distance.";

/// What was done last, or why not.
pub type Done = Option<Result<&'static str, String>>;

/// A text as a part of an address.
pub fn quoted(text: &str) -> String {
    form_urlencoded::byte_serialize(text.as_bytes()).collect()
}

/// One answer.
#[derive(Clone, Debug, PartialEq)]
pub struct Answer {
    /// Tells it from the others.
    pub number: u32,
    /// What was asked for.
    pub address: String,
    /// The status code.
    pub status: u16,
    /// The field `Age`, where there is one.
    pub age: Option<String>,
    /// The field `Cache-Status` (RFC 9211).
    pub cache_status: String,
    /// Until its last byte came, in milliseconds.
    pub took_ms: f64,
    /// What was said of it beforehand, where something was.
    pub remark: &'static str,
    /// The contents, where they are a picture as SVG.
    pub picture: Option<String>,
    /// The version that its contents name, where they are of the demo origin.
    pub version: Option<Version>,
}

/// The latest answers, and what is known from them.
#[derive(Default)]
pub struct Answers {
    /// The latest last, each with whether it was an old version.
    latest: Vec<(Answer, bool)>,
    pub known: Knowledge,
}

impl Answers {
    /// Adds one; the oldest goes.
    pub fn push(&mut self, answer: Answer) {
        if self.latest.len() == SHOWN_MAX {
            self.latest.remove(0);
        }
        let is_old = self.known.learn(&answer, now_ms());
        self.latest.push((answer, is_old));
    }

    /// The first screen: the latest event in a sentence and on the map. The places are those of origin and edge.
    pub fn screen(&self, done: &Done, places: [&'static str; 2], width: u32, controls: Tag) -> Tag {
        let (text, tone) = match done {
            Some(Ok(done)) => ((*done).to_owned(), ""),
            Some(Err(why)) => (["✕ ", why].concat(), "tone-lost"),
            None => (self.known.sentence(), ""),
        };
        let map = observed::draw(&self.known.observed(places, now_ms()), width);
        screen(
            QUESTION,
            tag!(p, class: tone, role: "status").text(text),
            noted(map.into(), NOTE),
            controls,
        )
    }

    /// Draws them with their headers, the latest first.
    pub fn draw(&self) -> Tag {
        let lines = self.latest.iter().rev().map(|(answer, is_old)| line(answer, *is_old));
        tag!(ol, class: "cdn-answers", "aria-label": "Responses").children(lines)
    }

    /// Draws the last answer, where it was a picture.
    pub fn picture(&self) -> Tag {
        let picture =
            self.latest.last().and_then(|(answer, _)| answer.picture.as_ref()).map(|svg| {
                let svg = quoted(svg).replace('+', "%20");
                let source = ["data:image/svg+xml,", &svg].concat();
                tag!(img, src: source, alt: "The picture as it came")
            });
        tag!(div, class: "cdn-picture").maybe(picture)
    }
}

fn line(answer: &Answer, is_old: bool) -> Tag {
    let told = Told::of(&answer.cache_status);
    let (outcome, tone) =
        if is_old { ("✕ old version", "tone-lost") } else { told.outcome().sign() };
    let age = answer.age.as_ref().map(|age| [" · Age: ", age].concat()).unwrap_or_default();
    let status = answer.status.to_string();
    let said = [&status, &age, " · Cache-Status: ", &answer.cache_status].concat();
    tag!(li)
        .key(answer.number)
        .child(
            tag!(div)
                .child(tag!(b, class: tone).text(outcome))
                .child(tag!(small).text(answer.remark)),
        )
        .child(tag!(div).text(measured_duration(answer.took_ms)))
        .child(
            tag!(div)
                .child(tag!(p).text(told.explained()))
                .child(tag!(code).text(answer.address.clone()))
                .child(tag!(code).text(said)),
        )
}

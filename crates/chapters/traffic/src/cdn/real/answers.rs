//! What a cache answered, line by line: the same for every cache that the panels ask.

use lab_kit::measure::numbers::measured_duration;
use widgets::tag;
use widgets::tag::Tag;

use super::told::Told;

/// So many answers are shown.
const SHOWN_MAX: usize = 6;
/// What stands there before the first one.
const EMPTY: &str =
    "Press “Fetch” twice: the first time the origin is asked, the second time the cache answers.";
/// The longest bar, in pixels.
const BAR: f64 = 96.0;

/// A text as a part of an address.
pub fn quoted(text: &str) -> String {
    form_urlencoded::byte_serialize(text.as_bytes()).collect()
}

/// Draws what was done last, or why not.
pub fn done(done: &Option<Result<&'static str, String>>) -> Tag {
    let (sign, text, tone) = match done {
        Some(Ok(done)) => ("✓ ", *done, "tone-ok"),
        Some(Err(why)) => ("✕ ", why.as_str(), "tone-lost"),
        None => ("", "", ""),
    };
    tag!(p, class: tone, role: "status").text([sign, text].concat())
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
    /// Until its first byte came, in milliseconds.
    pub waited_ms: f64,
    /// Until its last byte came, in milliseconds.
    pub took_ms: f64,
    /// What was said of it beforehand, where something was.
    pub remark: &'static str,
    /// The contents, where they are a picture as SVG.
    pub picture: Option<String>,
}

/// The latest answers, the latest last.
#[derive(Default)]
pub struct Answers(Vec<Answer>);

impl Answers {
    /// Adds one; the oldest goes.
    pub fn push(&mut self, answer: Answer) {
        if self.0.len() == SHOWN_MAX {
            self.0.remove(0);
        }
        self.0.push(answer);
    }

    /// Forgets them.
    pub fn clear(&mut self) {
        self.0.clear();
    }

    /// Draws them, the latest first, each with a bar for the time that it took.
    pub fn draw(&self) -> Tag {
        let most_ms = self.0.iter().map(|answer| answer.took_ms).fold(1.0, f64::max);
        let empty = self.0.is_empty().then(|| tag!(p, class: "soft").text(EMPTY));
        let lines = self.0.iter().rev().map(|answer| line(answer, most_ms));
        tag!(div)
            .child(tag!(ol, class: "cdn-answers", "aria-label": "Answers").children(lines))
            .maybe(empty)
    }

    /// Draws the last answer, where it was a picture.
    pub fn picture(&self) -> Tag {
        let picture = self.0.last().and_then(|answer| answer.picture.as_ref()).map(|svg| {
            let svg = quoted(svg).replace('+', "%20");
            let source = ["data:image/svg+xml,", &svg].concat();
            tag!(img, src: source, alt: "The picture as it came")
        });
        let none = picture.is_none().then(|| tag!(span).text("Pictures are shown here."));
        tag!(div, class: "cdn-picture").maybe(picture).maybe(none)
    }
}

fn line(answer: &Answer, most_ms: f64) -> Tag {
    let told = Told::of(&answer.cache_status);
    let (outcome, tone) = told.outcome().sign();
    let long = (BAR * answer.took_ms / most_ms).max(2.0);
    // Waiting is pale, receiving is full.
    let pale = long * (answer.waited_ms / answer.took_ms.max(f64::MIN_POSITIVE)).min(1.0);
    let bar = tag!(svg, class: tone, width: BAR, height: 8u32, "aria-hidden": "true")
        .child(tag!(rect, width: long, height: 8u32, fill: "currentColor", opacity: 0.4))
        .child(tag!(rect, x: pale, width: long - pale, height: 8u32, fill: "currentColor"));
    let waited = [&measured_duration(answer.waited_ms), " to the first byte"].concat();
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
        .child(
            tag!(div)
                .child(bar)
                .text(measured_duration(answer.took_ms))
                .child(tag!(div).child(tag!(small).text(waited))),
        )
        .child(
            tag!(div)
                .child(tag!(p).text(told.explained()))
                .child(tag!(code).text(answer.address.clone()))
                .child(tag!(code).text(said)),
        )
}

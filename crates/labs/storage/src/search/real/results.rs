//! The answer to a query: where its words are, and the best hits with their scores.

use kernel::decimal::{fixed, significant};
use lab_kit::measure::numbers::{count, measured_duration, things};
use widgets::tag;
use widgets::tag::Tag;
use yew::Html;

use super::messages::{Answer, Hit, Part, Piece, Spread, Summary};
use crate::search::query::{foreign_syntax, missed_operator};

/// The classes that colour words and phrases. The picture has a row for so many of them.
const COLOURS: [&str; 6] = ["word-0", "word-1", "word-2", "word-3", "word-4", "word-5"];

/// The height of a row of the picture, and of its lowest bar, in units.
const ROW: f64 = 20.0;
const LOWEST: f64 = 4.0;

const PICTURE: &str = "A row shows all passages, from the first on the left to the last on the right. A bar marks \
                       where a word occurs. The higher the bar, the more passages there have the word.";

const BM25: &str = "Each word adds idf × tf to a score. The idf (inverse document frequency) is high for a rare word. \
                    The tf (term frequency) part grows ever more slowly with repeats, \
                    and is lower in a long passage.";

fn colour(phrase: usize) -> &'static str {
    COLOURS[phrase % COLOURS.len()]
}

pub fn verdict(answer: &Answer, summary: &Summary, query: &str) -> String {
    let (all, time) =
        (things(summary.passages, "passage", "passages"), measured_duration(answer.ms));
    let hint = foreign_syntax(query).map(str::to_owned).or_else(|| missed_operator(query));
    let hint = hint.map(|why| [" Note that ", &why, "."].concat()).unwrap_or_default();
    match answer.matches.passages {
        0 => format!("No hit among {all}. The search took {time}.{hint}"),
        hits => format!(
            "{} among {all}, found and ranked in {time}.{hint}",
            things(hits, "hit", "hits")
        ),
    }
}

pub fn results(answer: &Answer) -> Tag {
    let average = fixed(answer.average_length, 0);
    let legend = (!answer.is_count && !answer.hits.is_empty()).then(|| {
        tag!(p, class: "soft").text(format!("{BM25} The average passage has {average} words."))
    });
    tag!(div, class: "stack")
        .child(picture(answer))
        .child(tag!(ol, class: "hits").children(answer.hits.iter().map(|it| hit(it, answer))))
        .child(tag!(div).maybe(legend))
}

/// The posting list of each word above the hits.
fn picture(answer: &Answer) -> Tag {
    let rows =
        answer.phrases.iter().zip(COLOURS).map(|((name, spread), class)| row(name, spread, class));
    let more = answer.phrases.len().saturating_sub(COLOURS.len()) as u64;
    let more = (more > 0)
        .then(|| [" Not shown: ", &things(more, "more word", "more words"), "."].concat());
    tag!(figure, class: "lists")
        .children(rows.chain([row("Hits", &answer.matches, "matches")]))
        .child(tag!(figcaption, class: "soft").text(PICTURE.to_owned() + &more.unwrap_or_default()))
}

fn row(name: &str, spread: &Spread, class: &'static str) -> Tag {
    let bar = |(nth, share): (usize, &f64)| {
        let height = fixed(LOWEST + share * (ROW - LOWEST), 1);
        (*share > 0.0).then(|| format!("M{nth}.1 {}v-{height}h.8v{height}z", fixed(ROW, 0)))
    };
    let bars: String = spread.shares.iter().enumerate().filter_map(bar).collect();
    tag!(div, class: class)
        .child(tag!(bdi).text(name.to_owned()))
        .child(stretched(spread.shares.len() as u32).child(tag!(path, d: bars)))
        .child(tag!(span).text(things(spread.passages, "passage", "passages")))
}

/// A drawing that fills its place. The text beside it says the same.
fn stretched(width: u32) -> Tag {
    let view = format!("0 0 {width} {}", fixed(ROW, 0));
    tag!(svg, viewBox: view, preserveAspectRatio: "none", "aria-hidden": "true")
}

fn hit(hit: &Hit, answer: &Answer) -> Tag {
    let piece = |(text, phrase): &Piece| match phrase {
        Some(phrase) => tag!(mark, class: colour(*phrase)).text(text.clone()).into(),
        None => Html::from(text.clone()),
    };
    let place = format!(" line {} · {}", count(hit.line), things(hit.length, "word", "words"));
    let head = tag!(div, class: "head")
        .child(
            tag!(p)
                .child(tag!(bdi).text(hit.file.clone()))
                .child(tag!(span, class: "soft").text(place)),
        )
        .child(score_bar(hit, answer.hits[0].score))
        .child(
            tag!(b)
                .child(tag!(span, class: "unseen").text("Score "))
                .text(significant(hit.score, 3)),
        );
    tag!(li)
        .child(head)
        .child(tag!(p, class: "snippet", dir: "auto").children(hit.snippet.iter().map(piece)))
        .child(tag!(ul, class: "parts").children(hit.parts.iter().map(|it| part(it, answer))))
}

/// The parts of a score end to end. The best score fills the bar.
fn score_bar(hit: &Hit, best: f64) -> Tag {
    let mut end = 0.0;
    let part = |part: &Part| {
        let (x, width) = (end, part.idf * part.tf / best * 100.0);
        end += width;
        tag!(rect, class: colour(part.phrase), x: x, width: width, height: ROW)
    };
    stretched(100).children(hit.parts.iter().map(part))
}

fn part(part: &Part, answer: &Answer) -> Tag {
    let mut text = [" ", &things(part.frequency, "time", "times")].concat();
    if !answer.is_count {
        let [idf, tf, score] = [part.idf, part.tf, part.idf * part.tf].map(|it| significant(it, 3));
        text += &format!(": idf {idf} × tf {tf} = {score}");
    }
    tag!(li)
        .child(tag!(bdi, class: colour(part.phrase)).text(answer.phrases[part.phrase].0.clone()))
        .text(text)
}

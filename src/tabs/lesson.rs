//! The text of a lab, with pictures of its story.

use super::code::code;
use super::illustration::illustration;
use crate::shell::route::Route;
use crate::terms::Explainer;
use crate::ui::lab_ref::LabRef;
use lab_kit::Illustration;
use widgets::tag;
use widgets::tag::Tag;
use yew::prelude::*;

/// What it is, why, when and when not, what can go wrong, trade-offs, the code, what is modelled, sources. A
/// term is explained where the lesson has it first.
pub fn lesson(lab: LabRef) -> Html {
    let lesson = &lab.0.lesson;
    let terms = Explainer::of_lab();
    let sources = lesson.sources.iter().map(|source| {
        let link = tag!(a, href: source.url, rel: "noreferrer").text(source.title);
        tag!(li).key(source.url).child(link)
    });
    let list = |title, sentences| points(lab, title, sentences, &terms);
    let all = tag!(a, href: Route::Terms.write()).text("All terms, each in one sentence");
    // A picture belongs to one lab: the key keeps its run from another.
    tag!(article, class: "lesson")
        .key(lab.card.slug)
        .child(tag!(p, class: "lesson-question").text(lab.card.question))
        .child(paragraph(lab, "What it is", lesson.what, &terms))
        .child(paragraph(lab, "Why", lesson.why, &terms))
        .child(list("When to use it", lesson.when))
        .child(list("When not to", lesson.when_not))
        .child(list("What can go wrong", lesson.wrong))
        .child(list("Trade-offs", lesson.trade_offs))
        .maybe(code(lab))
        .child(list("Modelled here", lesson.modelled))
        .child(list("Not modelled", lesson.not_modelled))
        .child(afterwards(lab, &terms))
        .child(section("Sources").child(tag!(ul).children(sources)).child(tag!(p).child(all)))
        .into()
}

/// Real systems, a card for interviews, and what to do next.
fn afterwards(lab: LabRef, terms: &Explainer) -> Tag {
    let guide = &lab.0.guide;
    let text = |text| prose(tag!(p), text, terms);
    let systems = guide.systems.iter().map(|system| {
        let source = tag!(a, href: system.source.url, rel: "noreferrer").text(system.source.title);
        tag!(div)
            .child(tag!(h3).text(system.name))
            .child(text(system.setting))
            .child(prose(
                tag!(p).child(tag!(i).text("When it goes wrong: ")),
                system.symptom,
                terms,
            ))
            .child(tag!(p, class: "empty").child(source))
    });
    let systems = section("In real systems").children(systems);
    let follow_ups =
        guide.interview.follow_ups.iter().map(|&(question, answer)| {
            tag!(div).child(tag!(h4).text(question)).child(text(answer))
        });
    let interview = tag!(section, id: "interview")
        .child(tag!(h2).text("In an interview"))
        .child(tag!(h3).text(guide.interview.question))
        .children(guide.interview.answer.iter().map(|&part| text(part)))
        .child(tag!(h3).text("Follow-up questions"))
        .children(follow_ups);
    let next = guide.next.iter().filter_map(|&(slug, why)| {
        let link = tag!(a, href: Route::lab(slug).write()).text(labs::listed(slug)?.card.title);
        Some(tag!(li).child(link).child(text(why)))
    });
    tag!(div, class: "afterwards")
        .child(interview)
        .child(systems)
        .child(points(lab, "Remember", guide.remember, terms))
        .child(section("What to do next").child(tag!(ul).children(next)))
}

/// A part of a text, under its title.
pub fn section(title: &'static str) -> Tag {
    tag!(section).child(tag!(h2).text(title))
}

/// A paragraph, which its pictures may interrupt.
fn paragraph(lab: LabRef, title: &'static str, text: &str, terms: &Explainer) -> Tag {
    let (mut section, mut start) = (section(title), 0);
    for picture in pictures(lab, title) {
        let before = prose(tag!(p), text[start..picture.after].trim(), terms);
        section = section.child(before).child(figure(lab, picture, terms));
        start = picture.after;
    }
    section.maybe((start < text.len()).then(|| prose(tag!(p), text[start..].trim(), terms)))
}

/// A list. Each picture stands within the point that it shows.
fn points(lab: LabRef, title: &'static str, sentences: &[&'static str], terms: &Explainer) -> Tag {
    let points = (1..).zip(sentences).map(|(nth, text)| {
        let own = pictures(lab, title).filter(|it| it.after == nth);
        prose(tag!(li).key(*text), text, terms).children(own.map(|it| figure(lab, it, terms)))
    });
    section(title).child(tag!(ul).children(points))
}

fn pictures(lab: LabRef, title: &'static str) -> impl Iterator<Item = &'static Illustration> {
    lab.0.illustrations.iter().filter(move |it| it.section == title)
}

fn figure(lab: LabRef, picture: &Illustration, terms: &Explainer) -> Tag {
    illustration(lab, picture.stop, prose(tag!(figcaption), picture.caption, terms))
}

/// Plain prose, in which what stands between backticks is to be typed.
pub fn prose(into: Tag, text: &str, terms: &Explainer) -> Tag {
    text.split('`').enumerate().fold(into, |into, (nth, part)| match nth % 2 {
        0 => terms.text(into, part),
        _ => into.child(tag!(code).text(part.to_owned())),
    })
}

thread_local! {
    /// The sentence at which the next lesson opens.
    static WANTED: std::cell::Cell<Option<&'static str>> = const { std::cell::Cell::new(None) };
}

/// Lets the next lesson open at a sentence.
pub fn open_at(sentence: Option<&'static str>) {
    WANTED.set(sentence);
}

/// Marks the paragraph with that sentence and brings it into view, once the lesson is drawn.
pub fn show_wanted() -> Option<()> {
    let sentence = WANTED.take()?.replace('`', "");
    let mut paragraphs = crate::shell::browser::find_all(".lesson :is(p, li)").into_iter();
    let paragraph = paragraphs.find(|it| {
        it.text_content().is_some_and(|text| text.replace('\u{a0}', " ").contains(&sentence))
    })?;
    paragraph.set_id("matched");
    paragraph.scroll_into_view();
    Some(())
}

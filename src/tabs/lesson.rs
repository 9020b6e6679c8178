//! The text of a lab.

use crate::shell::route::Route;
use crate::terms::Explainer;
use crate::ui::lab_ref::LabRef;
use lab_kit::guide::Guide;
use widgets::tag;
use widgets::tag::Tag;
use yew::prelude::*;

/// What it is, why, when and when not, what can go wrong, trade-offs, what is modelled, sources. A
/// term is explained where the lesson has it first.
pub fn lesson(lab: LabRef) -> Html {
    let lesson = &lab.0.lesson;
    let terms = Explainer::of_lab();
    let lead = |title: &'static str, text| section(title).child(prose(tag!(p), text, &terms));
    let sources = lesson.sources.iter().map(|source| {
        let link = tag!(a, href: source.url, rel: "noreferrer").text(source.title);
        tag!(li).key(source.url).child(link)
    });
    let lists = [
        ("When to use it", lesson.when),
        ("When not to", lesson.when_not),
        ("What can go wrong", lesson.wrong),
        ("Trade-offs", lesson.trade_offs),
        ("Modelled here", lesson.modelled),
        ("Not modelled", lesson.not_modelled),
    ];
    let lists = lists.into_iter().filter(|(_, sentences)| !sentences.is_empty());
    let all = tag!(a, href: Route::Terms.write()).text("All terms, each in one sentence");
    tag!(article, class: "lesson")
        .child(tag!(p, class: "lesson-question").text(lab.card.question))
        .child(
            tag!(div, class: "lead")
                .child(lead("What it is", lesson.what))
                .child(lead("Why", lesson.why)),
        )
        .children(lists.map(|(title, sentences)| points(title, sentences, &terms)))
        .child(afterwards(&lab.0.guide, &terms))
        .child(section("Sources").child(tag!(ul).children(sources)).child(tag!(p).child(all)))
        .into()
}

/// Real systems, a card for interviews, and what to do next.
fn afterwards(guide: &Guide, terms: &Explainer) -> Tag {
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
    tag!(div, class: "lead afterwards")
        .child(interview)
        .child(systems)
        .child(points("Remember", guide.remember, terms))
        .child(section("What to do next").child(tag!(ul).children(next)))
}

/// A part of a text, under its title.
pub fn section(title: &'static str) -> Tag {
    tag!(section).child(tag!(h2).text(title))
}

fn points(title: &'static str, sentences: &'static [&'static str], terms: &Explainer) -> Tag {
    let points = sentences.iter().map(|text| prose(tag!(li).key(*text), text, terms));
    section(title).child(tag!(ul).children(points))
}

/// Plain prose, in which what stands between backticks is to be typed.
pub fn prose(into: Tag, text: &str, terms: &Explainer) -> Tag {
    text.split('`').enumerate().fold(into, |into, (nth, part)| match nth % 2 {
        0 => terms.text(into, part),
        _ => into.child(tag!(code).text(part.to_owned())),
    })
}

//! The lesson, with everything open, for reading and printing. Its addresses are relative to the site.

use lab_kit::guide::{Interview, System};
use lab_kit::{Entry, Source};
use widgets::tag;
use widgets::tag::Tag;

/// The whole lesson of a lab.
pub fn lesson(lab: &Entry) -> Tag {
    let Entry { lesson, guide, .. } = lab;
    let points = |texts: &[&'static str]| list(texts.iter().map(|text| prose(tag!(li), text)));
    let next = guide.next.iter().filter_map(|&(slug, why)| {
        let link = tag!(a, href: format!("lab/{slug}/")).text(labs::listed(slug)?.card.title);
        Some(prose(tag!(li).child(link).text(": "), why))
    });
    let sections = [
        ("What it is", vec![prose(tag!(p), lesson.what)]),
        ("Why", vec![prose(tag!(p), lesson.why)]),
        ("When to use it", points(lesson.when)),
        ("When not to", points(lesson.when_not)),
        ("What can go wrong", points(lesson.wrong)),
        ("Trade-offs", points(lesson.trade_offs)),
        ("Remember", points(guide.remember)),
        ("In an interview", interview(&guide.interview)),
        ("In real systems", guide.systems.iter().flat_map(system).collect()),
        ("Modelled here", points(lesson.modelled)),
        ("Not modelled", points(lesson.not_modelled)),
        ("Sources", list(lesson.sources.iter().map(|it| tag!(li).child(source(it))))),
        ("What to do next", list(next)),
    ];
    let sections = sections.into_iter().filter(|(_, parts)| !parts.is_empty());
    tag!(article).children(
        sections.map(|(title, parts)| tag!(section).child(tag!(h2).text(title)).children(parts)),
    )
}

fn interview(card: &Interview) -> Vec<Tag> {
    let mut parts = Vec::new();
    if !card.question.is_empty() {
        parts.push(prose(tag!(h3), card.question));
    }
    parts.extend(card.answer.iter().map(|text| prose(tag!(p), text)));
    for (question, answer) in card.follow_ups {
        parts.extend([prose(tag!(h3), question), prose(tag!(p), answer)]);
    }
    parts
}

fn system(system: &System) -> [Tag; 4] {
    [
        tag!(h3).text(system.name),
        prose(tag!(p), system.setting),
        prose(tag!(p).child(tag!(i).text("When it goes wrong: ")), system.symptom),
        tag!(p).child(source(&system.source)),
    ]
}

fn source(source: &Source) -> Tag {
    tag!(a, href: source.url, rel: "noreferrer").text(source.title)
}

/// A list, or nothing where there are no items.
fn list(items: impl Iterator<Item = Tag>) -> Vec<Tag> {
    let items: Vec<Tag> = items.collect();
    if items.is_empty() { items } else { vec![tag!(ul).children(items)] }
}

/// Plain prose, in which what stands between backticks is code.
pub fn prose(into: Tag, text: &'static str) -> Tag {
    text.split('`').enumerate().fold(into, |into, (nth, part)| match nth % 2 {
        0 => into.text(part),
        _ => into.child(tag!(code).text(part)),
    })
}

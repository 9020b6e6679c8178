//! The lesson's section “The code”: lines of the source that runs, with notes that link to failing runs.
//!
//! `build.rs` cuts and highlights the lines with `generate`, as each lab's `code.md` says. So the page has no
//! highlighter, and a lab's story loads none of this.

#[cfg(test)]
mod generate;

use super::lesson::{prose, section};
use crate::shell::route::Route;
use crate::terms::Explainer;
use crate::ui::lab_ref::LabRef;
use kernel::{Time, link};
use widgets::tag;
use widgets::tag::Tag;
use yew::Html;

struct Code {
    slug: &'static str,
    text: &'static str,
    excerpts: &'static [Excerpt],
}

/// Lines of one file.
struct Excerpt {
    title: &'static str,
    path: &'static str,
    /// The lines, escaped and highlighted.
    html: &'static str,
    notes: &'static [Note],
}

struct Note {
    /// The number at its line.
    number: u32,
    text: &'static str,
    /// The words of its link.
    failure: &'static str,
    scene: &'static str,
    /// The step at which the scene fails.
    step: u64,
}

static ALL: &[Code] = include!(concat!(env!("OUT_DIR"), "/code.rs"));

/// The section, if the lab has one.
pub fn code(lab: LabRef, terms: &Explainer) -> Option<Tag> {
    let code = ALL.iter().find(|it| it.slug == lab.card.slug)?;
    let introduction = prose(tag!(p), code.text, terms);
    let excerpts = code.excerpts.iter().map(|it| excerpt(lab, it, terms));
    Some(section("The code").child(introduction).children(excerpts))
}

fn excerpt(lab: LabRef, excerpt: &Excerpt, terms: &Explainer) -> Tag {
    let notes = excerpt.notes.iter().map(|note| {
        let link = address(lab, note).map(|href| tag!(a, href: href).text(note.failure));
        let paragraph = tag!(p, class: "excerpt-note", "data-note": note.number);
        prose(paragraph, note.text, terms).text(" ").maybe(link)
    });
    // It takes the focus, so that keys can scroll it.
    let lines = tag!(pre, tabindex: "0", role: "group", "aria-label": excerpt.title)
        .child(tag!(code).child(Html::from_html_unchecked(excerpt.html.into())));
    tag!(div, class: "excerpt")
        .child(tag!(h3).text(excerpt.title))
        .child(tag!(small).text(excerpt.path))
        .child(lines)
        .children(notes)
}

/// The address of a note's run, at its failure.
fn address(lab: LabRef, note: &Note) -> Option<String> {
    let mut run = lab.run(note.scene).ok()?;
    run.advance(Time::END, note.step);
    Some(Route::run(lab.card.slug, link::write(lab.knobs, &run)).write())
}

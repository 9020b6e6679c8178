//! The lesson's section “The code”: the idea of a lab in the lines of its prototype, with notes that link to failing
//! runs.
//!
//! `build.rs` cuts and highlights the lines with `generate`, as each lab's `code.md` says. So the page has no
//! highlighter. The programs are a chunk of their own.

#[cfg(test)]
mod generate;

use super::lesson::prose;
use crate::shell::route::Route;
use crate::terms::Explainer;
use crate::ui::lab_ref::LabRef;
use kernel::{Time, link};
use widgets::tag;
use widgets::tag::Tag;
use yew::Html;

/// The id of the section.
pub const ID: &str = "code";

struct Code {
    slug: &'static str,
    text: &'static str,
    path: &'static str,
    command: &'static str,
    /// The lines that are the idea, escaped and highlighted.
    excerpt: &'static str,
    notes: &'static [Note],
    /// The whole file, in the same form.
    program: &'static str,
    /// How many lines that has.
    length: usize,
}

struct Note {
    text: &'static str,
    /// The words of its link.
    failure: &'static str,
    scene: &'static str,
    /// The step at which the scene fails.
    step: u64,
}

static ALL: &[Code] = include!(concat!(env!("OUT_DIR"), "/code.rs"));

/// The slugs of those, which the page knows without their chunk.
static SLUGS: &[&str] = include!(concat!(env!("OUT_DIR"), "/code_slugs.rs"));

/// Whether a lab has the section.
pub fn has_code(lab: LabRef) -> bool {
    SLUGS.contains(&lab.card.slug)
}

/// The section, if the lab has one.
pub fn code(lab: LabRef) -> Option<Tag> {
    let content = || lab_kit::apart!(page_code, lab, |lab: LabRef| content(lab));
    has_code(lab).then(|| tag!(section, id: ID).child(tag!(h2).text("The code")).child(content()))
}

fn content(lab: LabRef) -> Html {
    let Some(code) = ALL.iter().find(|code| code.slug == lab.card.slug) else {
        return Html::default();
    };
    // A reader may begin here, so the terms are explained again.
    let terms = Explainer::of_lab();
    let notes = (1_u32..).zip(code.notes).map(|(number, note)| {
        let link = address(lab, note).map(|href| tag!(a, href: href).text(note.failure));
        let paragraph = tag!(p, class: "excerpt-note", "data-note": number);
        prose(paragraph, note.text, &terms).text(" ").maybe(link)
    });
    let program = tag!(details, class: "more")
        .child(tag!(summary).text(format!("The whole program: {} lines", code.length)))
        .child(tag!(small).text(code.path))
        .child(listing(code.program));
    tag!(div, class: "excerpt")
        .child(prose(tag!(p), code.text, &terms))
        .child(listing(code.excerpt))
        .children(notes)
        .child(tag!(p).text("Run it in a clone of Faultline’s repository:"))
        .child(tag!(pre, class: "command").child(tag!(code).text(code.command)))
        .child(program)
        .into()
}

fn listing(html: &'static str) -> Tag {
    tag!(pre, class: "listing").child(tag!(code).child(Html::from_html_unchecked(html.into())))
}

/// The address of a note's run, at its failure.
fn address(lab: LabRef, note: &Note) -> Option<String> {
    let mut run = lab.run(note.scene).ok()?;
    run.advance(Time::END, note.step);
    Some(Route::run(lab.card.slug, link::write(lab.knobs, &run)).write())
}

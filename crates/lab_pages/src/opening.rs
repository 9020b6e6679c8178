//! The first screen: the first stop of the story, where the app will show it.

use lab_kit::guide::Stop;
use lab_kit::view::{Callbacks, Scene};
use lab_kit::{Card, Entry};
use widgets::diagram::Colour;
use widgets::tag;
use widgets::tag::Tag;
use yew::Html;

use crate::render;

/// The widths of the stage on a laptop and on a phone. The style sheet shows one of the two pictures.
const WIDTHS: [(&str, u32); 2] = [("static-wide", 920), ("static-narrow", 390)];

/// The names of site and lab.
pub fn header(card: &Card) -> Tag {
    tag!(header)
        .child(tag!(a, href: "./").text("Faultline"))
        .child(tag!(span, "aria-hidden": "true").text("/"))
        .child(tag!(h1).text(card.title))
}

/// Question, sentence and picture.
///
/// # Errors
/// When the story has no first stop, or does not reach it.
pub fn opening(lab: &Entry) -> Result<Tag, String> {
    let stop = lab.guide.story.first().ok_or("the story is empty")?;
    let (run, _) = Stop::reach(lab, &[*stop])?;
    let pictures = WIDTHS.map(|(class, width)| {
        let (now, hand) = (run.playhead().at, Callbacks::idle());
        let scene = Scene { now, width, is_thumb: false, is_still: true, hand };
        let picture = render::text((lab.picture)(run.machine(), &scene, stop.topic()));
        let picture = Html::from_html_unchecked(with_own_ids(&picture, class).into());
        tag!(div, class: class, inert: true).child(picture)
    });
    let words = tag!(div, class: "static-words")
        .child(tag!(p, class: "static-question").text(lab.card.question))
        .child(coloured(tag!(p, class: "static-sentence"), stop.say, lab.colours))
        .child(loading());
    let summary = lab.summary(run.machine());
    let picture = tag!(div, class: "static-picture", role: "img", "aria-label": summary);
    Ok(tag!(div, class: "static-opening").child(words).child(picture.children(pictures)))
}

/// A picture whose ids differ from those of the other one in the page.
fn with_own_ids(picture: &str, prefix: &str) -> String {
    [" id=\"", "url(#", " href=\"#"].iter().fold(picture.to_owned(), |picture, start| {
        picture.replace(start, &format!("{start}{prefix}-"))
    })
}

/// A sentence in which names have the colours of their things.
fn coloured(mut into: Tag, sentence: &'static str, colours: &[(&'static str, Colour)]) -> Tag {
    let mut done = 0;
    for (at, _) in sentence.char_indices() {
        if at < done || sentence[..at].ends_with(char::is_alphanumeric) {
            continue;
        }
        let is_here = |name: &str| {
            let rest = sentence[at..].strip_prefix(name);
            rest.is_some_and(|rest| !rest.starts_with(char::is_alphanumeric))
        };
        let here = colours.iter().filter(|(name, _)| is_here(name));
        if let Some(&(name, colour)) = here.max_by_key(|(name, _)| name.len()) {
            into = into.text(&sentence[done..at]).child(tag!(b, class: colour.class()).text(name));
            done = at + name.len();
        }
    }
    into.text(&sentence[done..])
}

/// How far the app has come, or why it does not start. `static/loader.mjs` fills it in.
fn loading() -> Tag {
    let failure = tag!(p, id: "loading-failure", role: "alert", hidden: true)
        .text("The lab did not start. It needs WebAssembly and a complete download. ")
        .text("You can read its lesson below. The browser said: ")
        .child(tag!(code, id: "loading-reason"));
    let without_script =
        tag!(p).text("To play this lab, allow JavaScript and WebAssembly. Its lesson is below.");
    tag!(div, class: "static-loading")
        .child(tag!(progress, id: "loading-bar", "aria-label": "Loading the lab"))
        .child(failure)
        .child(tag!(noscript).child(without_script))
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn whole_names_are_coloured_and_the_longest_wins() {
        let colours = [("s1", Colour::Ok), ("s1 log", Colour::Lost)];
        let sentence = coloured(tag!(p), "“s1”, s10, as1 < s1 log", &colours);
        assert_eq!(
            render::text(sentence.into()),
            "<p>“<b class=\"c-ok\">s1</b>”, s10, as1 &lt; <b class=\"c-lost\">s1 log</b></p>"
        );
    }

    #[test]
    fn an_id_and_its_uses_get_the_same_prefix() {
        let picture = with_own_ids("<clipPath id=\"a\"/><g clip-path=\"url(#a)\"/>", "x");
        assert_eq!(picture, "<clipPath id=\"x-a\"/><g clip-path=\"url(#x-a)\"/>");
    }
}

//! The lesson of a static page. Its addresses are relative to the site.
//!
//! Its pictures are files of their own, which `lab_page.js` loads when a reader comes near. In the page they would
//! delay the lab for every visitor.

use std::cell::Cell;

use lab_kit::Entry;
use lab_kit::guide::Stop;
use lab_kit::view::lesson::{Code, Note, Page, Place, draw};
use lab_list::terms::{Told, pieces};
use widgets::tag;
use widgets::tag::Tag;
use yew::Html;

use crate::opening;

static CODES: &[Code] = include!(concat!(env!("OUT_DIR"), "/code.rs"));

/// The widths of a picture on a laptop and on a phone.
const WIDTHS: [u32; 2] = [700, 358];

/// The whole lesson of a lab, and the stops whose pictures it has.
pub fn lesson(lab: &'static Entry) -> (Tag, Vec<usize>) {
    let page = Static { lab, told: Cell::new(Told::in_lab(lab.card.slug)), stops: Cell::default() };
    let lesson = tag!(section, id: "static-lesson", "aria-label": "Lesson");
    (lesson.child(draw(lab, CODES, &page)), page.stops.take())
}

/// The name of a picture's file, without its ending.
pub fn name(lab: &Entry, stop: usize) -> String {
    format!("{}-{stop}", lab.card.slug)
}

/// What that file shows.
///
/// # Errors
/// When the story does not reach the stop.
pub fn still(lab: &Entry, stop: usize) -> Result<Tag, String> {
    let stops = &lab.guide.story[..stop];
    let (run, _) = Stop::reach(lab, stops)?;
    let pictures = opening::pictures(lab, &run, &stops[stop - 1], WIDTHS, &format!("stop-{stop}"));
    Ok(tag!(div, class: "fit").children(pictures))
}

struct Static {
    lab: &'static Entry,
    told: Cell<Told>,
    stops: Cell<Vec<usize>>,
}

impl Page for Static {
    fn text(&self, into: Tag, text: &'static str) -> Tag {
        let (pieces, told) = pieces(text, self.told.get());
        self.told.set(told);
        pieces.into_iter().fold(into, |into, piece| match piece.term {
            None => into.text(piece.text),
            Some(term) => into.child(
                tag!(span, class: "term", role: "button", tabindex: "0", "aria-description": term.meaning)
                    .text(piece.text),
            ),
        })
    }

    fn address(&self, place: Place) -> String {
        let own = self.lab.card.slug;
        match place {
            Place::Lab(slug) => format!("lab/{slug}/"),
            Place::Lesson(slug) => format!("lab/{slug}/#problem"),
            Place::Stop(stop) => format!("#/lab/{own}?story={stop}"),
            Place::Run(link) => format!("#/lab/{own}?{link}"),
            Place::Terms => "#/terms".to_owned(),
        }
    }

    fn title(&self, slug: &str) -> Option<&'static str> {
        Some(lab_list::listed(slug)?.card.title)
    }

    fn picture(&self, stop: usize) -> Html {
        self.stops.set([self.stops.take(), vec![stop]].concat());
        let file = format!("stills/{}.html", name(self.lab, stop));
        let says = self.lab.guide.story[stop - 1].say;
        let frame = tag!(iframe, src: file.clone(), title: "A picture of the story");
        let room = tag!(div, class: "fit", "data-still": file).child(tag!(noscript).child(frame));
        tag!(div, class: "illustration", role: "img", "aria-label": says).child(room).into()
    }

    fn to_section(&self, id: &'static str) -> Tag {
        tag!(a, href: format!("lab/{}/#{id}", self.lab.card.slug))
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::render;

    /// The sheet drops words for which it has no room.
    #[test]
    fn each_message_of_a_sequence_diagram_has_its_words_in_both_widths() {
        let mut diagrams = 0;
        for lab in lab_list::entries() {
            let html = render::text(lesson(lab).0.into());
            for diagram in html.split("class=\"picture space-time\"").skip(1) {
                let (diagram, _) = diagram.split_once("</svg>").unwrap();
                let arrows = diagram.matches("data-message=").count();
                let (_, captions) = diagram.split_once("class=\"captions\"").unwrap();
                assert_eq!(
                    captions.matches("class=\"message").count(),
                    arrows,
                    "{}",
                    lab.card.slug
                );
                assert!(arrows > 0 && !captions.contains('…'), "{}", lab.card.slug);
                diagrams += 1;
            }
        }
        assert!(diagrams > 0);
    }
}

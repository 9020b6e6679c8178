//! The tab *Lesson*. The kit draws it, in a chunk of its own, so a lab is playable without that code.

mod figure;
mod illustration;

use super::code;
use crate::shell::route::{Route, STORY};
use crate::shell::{browser, styles};
use crate::terms::Explainer;
use crate::ui::lab_ref::LabRef;
use gloo::timers::callback::Timeout;
use lab_kit::view::lesson::{Example, Page, Place, draw};
use std::cell::Cell;
use widgets::tag;
use widgets::tag::Tag;
use yew::prelude::*;

/// The lesson of a lab.
pub fn lesson(lab: LabRef) -> Html {
    // A picture belongs to one lab: the key keeps its run from another.
    lab_kit::apart!(page_lesson, lab, |lab: LabRef| html! { <Lesson key={lab.card.slug} {lab} /> })
}

#[derive(Properties, PartialEq)]
struct Props {
    lab: LabRef,
}

struct Lesson;

impl Component for Lesson {
    type Message = ();
    type Properties = Props;

    fn create(_ctx: &Context<Self>) -> Lesson {
        styles::adopt(include_str!("../../../style/lesson.css"));
        styles::adopt(include_str!("../../../style/example.css"));
        styles::adopt(widgets::space_time::STYLE);
        Lesson
    }

    fn view(&self, ctx: &Context<Self>) -> Html {
        let lab = ctx.props().lab;
        draw(lab.0, code::ALL, &Tab { lab, terms: Explainer::of_lab(), figures: Cell::new(0) })
            .into()
    }

    fn rendered(&mut self, _ctx: &Context<Self>, _is_first: bool) {
        // The lab's page scrolls to its top after this.
        Timeout::new(0, || _ = show_wanted()).forget();
    }
}

/// A term is explained where the lesson has it first.
struct Tab {
    lab: LabRef,
    terms: Explainer,
    figures: Cell<usize>,
}

impl Page for Tab {
    fn text(&self, into: Tag, text: &'static str) -> Tag {
        self.terms.text(into, text)
    }

    fn address(&self, place: Place) -> String {
        let own = self.lab.card.slug;
        match place {
            Place::Lab(slug) => Route::lab(slug).write(),
            Place::Lesson(slug) => Route::lab(slug).write() + "?tab=lesson",
            Place::Stop(stop) => Route::lab(own).guided(format!("{STORY}{stop}")).write(),
            Place::Run(link) => Route::run(own, link).write(),
            Place::Terms => Route::Terms.write(),
        }
    }

    fn title(&self, slug: &str) -> Option<&'static str> {
        Some(labs::listed(slug)?.card.title)
    }

    fn picture(&self, stop: usize) -> Html {
        illustration::picture(self.lab, stop)
    }

    fn example(&self, example: Example) -> Html {
        self.figures.set(self.figures.get() + 1);
        figure::example(self.lab, self.figures.get(), example)
    }

    /// The fragment of the address is the route, so no link can name a section.
    fn to_section(&self, id: &'static str) -> Tag {
        tag!(button).on_click(move |_| _ = show_section(id))
    }
}

/// A part of a text, under its title.
pub fn section(title: &'static str) -> Tag {
    tag!(section).child(tag!(h2).text(title))
}

/// Plain prose, in which what stands between backticks is to be typed.
pub fn prose(into: Tag, text: &str, terms: &Explainer) -> Tag {
    text.split('`').enumerate().fold(into, |into, (nth, part)| match nth % 2 {
        0 => terms.text(into, part),
        _ => into.child(tag!(code).text(part.to_owned())),
    })
}

/// Where a lesson opens.
#[derive(Clone, Copy)]
pub enum Wanted {
    /// A section, by its id.
    Section(&'static str),
    /// The paragraph that has this sentence.
    Sentence(&'static str),
    /// The line of “The code” that has the note with this number.
    Line(u8),
}

thread_local! {
    static WANTED: Cell<Option<Wanted>> = const { Cell::new(None) };
}

/// Lets the next lesson open at a place.
pub fn open_at(place: Option<Wanted>) {
    WANTED.set(place);
}

fn show_wanted() -> Option<()> {
    let paragraph = match WANTED.take()? {
        Wanted::Section(id) => return show_section(id),
        Wanted::Line(note) => browser::find(&format!("#app .excerpt mark[data-note='{note}']"))?,
        Wanted::Sentence(sentence) => {
            let sentence = sentence.replace('`', "");
            browser::find_all("#app .lesson-text :is(p, li)").into_iter().find(|it| {
                it.text_content()
                    .is_some_and(|text| text.replace('\u{a0}', " ").contains(&sentence))
            })?
        }
    };
    paragraph.set_id("matched");
    while let Ok(Some(fold)) = paragraph.closest("details:not([open])") {
        fold.set_attribute("open", "").ok()?;
    }
    paragraph.scroll_into_view();
    Some(())
}

/// Brings a section into view, and the keyboard there. One that is folded as a whole opens.
fn show_section(id: &str) -> Option<()> {
    let section = ["#app #", id].concat();
    if let Some(fold) = browser::find(&[&section, " > details:only-child:has(h2)"].concat()) {
        fold.set_attribute("open", "").ok()?;
    }
    browser::focus(&section);
    browser::scroll_to(id);
    Some(())
}

//! The lesson, below the story. The kit draws it, in a chunk of its own, so a lab is playable without that code.

mod figure;

use super::code;
use crate::guide::Ask;
use crate::session::Msg;
use crate::shell::route::Route;
use crate::shell::{browser, styles};
use crate::terms::Explainer;
use crate::ui::hear::on_click;
use crate::ui::lab_ref::LabRef;
use crate::ui::tab_row::Tab;
use gloo::timers::callback::Timeout;
use lab_kit::view::lesson::{Example, Page, Place, draw};
use std::cell::Cell;
use widgets::tag;
use widgets::tag::Tag;
use yew::prelude::*;

/// The id of the room that the page keeps for it.
pub const ID: &str = "lesson";

/// The lesson of a lab.
pub fn lesson(lab: LabRef, on: &Callback<Msg>) -> Html {
    // A picture belongs to one lab: the key keeps its run from another.
    lab_kit::apart!(page_lesson, Props { lab, on: on.clone() }, |props: Props| {
        let key = props.lab.card.slug;
        html! { <Lesson {key} ..props /> }
    })
}

#[derive(Properties, PartialEq, Clone)]
struct Props {
    lab: LabRef,
    on: Callback<Msg>,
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
        let Props { lab, on } = ctx.props().clone();
        draw(
            lab.0,
            code::ALL,
            &InApp { lab, on, terms: Explainer::of_lab(), figures: Cell::new(0) },
        )
        .into()
    }

    fn rendered(&mut self, _ctx: &Context<Self>, _is_first: bool) {
        // Its figures take their room first.
        Timeout::new(0, || _ = show_wanted()).forget();
    }
}

/// A term is explained where the lesson has it first.
struct InApp {
    lab: LabRef,
    on: Callback<Msg>,
    terms: Explainer,
    figures: Cell<usize>,
}

impl Page for InApp {
    fn text(&self, into: Tag, text: &'static str) -> Tag {
        self.terms.text(into, text)
    }

    fn address(&self, place: Place) -> String {
        let own = self.lab.card.slug;
        match place {
            Place::Lab(slug) => Route::lab(slug).write(),
            Place::Lesson(slug) => Route::lab(slug).write() + "?tab=lesson",
            Place::Run(link) => Route::run(own, link).write(),
            Place::Terms => Route::Terms.write(),
        }
    }

    fn title(&self, slug: &str) -> Option<&'static str> {
        Some(labs::listed(slug)?.card.title)
    }

    fn example(&self, example: Example) -> Html {
        self.figures.set(self.figures.get() + 1);
        figure::example(self.lab, self.figures.get(), example)
    }

    /// The fragment of the address is the route, so no link can name a section.
    fn to_section(&self, id: &'static str) -> Tag {
        tag!(button).on_click(move |_| _ = show_section(id))
    }

    fn to_practice(&self) -> Tag {
        tag!(button).clicked(on_click(&self.on, Msg::Guide(Ask::Tab(Tab::Practice))))
    }

    fn has_interview(&self) -> bool {
        false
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
    /// Its beginning.
    Top,
    /// A section, by its id.
    Section(&'static str),
    /// “Your turn”.
    Exercise,
    /// The heading or paragraph that has these words. It may be an answer of the interview, on *Practice*.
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

/// Lets it open at its beginning, unless a place is wanted.
pub fn open() {
    WANTED.set(WANTED.get().or(Some(Wanted::Top)));
}

/// Brings that place into view, and the keyboard there. Until the text is drawn, its room is shown.
pub fn show_wanted() -> Option<()> {
    WANTED.get()?;
    if browser::find("#app :is(.lesson-text, .interview-questions)").is_none() {
        browser::scroll_to(ID);
        return None;
    }
    if let Some(before) = browser::find("#matched") {
        before.remove_attribute("id").ok()?;
    }
    let paragraph = match WANTED.take()? {
        Wanted::Exercise => return browser::find("#app .exercise").map(|it| it.scroll_into_view()),
        Wanted::Top => return show_section(ID),
        Wanted::Section(id) => return show_section(id),
        Wanted::Line(note) => browser::find(&format!("#app .excerpt mark[data-note='{note}']"))?,
        Wanted::Sentence(sentence) => {
            let sentence = sentence.replace('`', "");
            browser::find_all("#app :is(.lesson-text, .interview-questions) :is(h3, p, li)")
                .into_iter()
                .find(|it| {
                    it.text_content()
                        .is_some_and(|text| text.replace('\u{a0}', " ").contains(&sentence))
                })?
        }
    };
    paragraph.set_id("matched");
    while let Ok(Some(fold)) = paragraph.closest("details:not([open])") {
        fold.set_attribute("open", "").ok()?;
    }
    paragraph.set_attribute("tabindex", "-1").ok()?;
    browser::focus("#matched");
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

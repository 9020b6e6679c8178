//! The gallery: where to start, a path through the labs, and every lab by chapters.

mod thumb;

use crate::shell::masthead::masthead;
use crate::shell::progress::{self, Progress};
use crate::shell::route::Route;
use crate::ui::hear;
use crate::ui::lab_ref::LabRef;
use lab_kit::Listing;
use labs::LABS;
use labs::path::{LEVELS, Level, finds};
use std::rc::Rc;
use thumb::{THUMB, ThumbProps};
use widgets::tag;
use widgets::tag::Tag;
use yew::html::onpointerenter;
use yew::prelude::*;

/// The list of all labs. A card has a picture from the start. It plays under the pointer, so a long list loads
/// no lab's program.
pub struct Gallery {
    search: String,
    pointed: &'static str,
}

/// What happens to the gallery.
pub enum GalleryMsg {
    /// The user searches for these words.
    Search(String),
    /// The pointer is on the card of this lab.
    Point(&'static str),
    /// Cards can play.
    Here,
}

impl Component for Gallery {
    type Message = GalleryMsg;
    type Properties = ();

    fn create(ctx: &Context<Self>) -> Gallery {
        // Where it does not come, the pictures stand still.
        ctx.link().send_future(async {
            let _ = THUMB.load(|_| ()).await;
            GalleryMsg::Here
        });
        Gallery { search: String::new(), pointed: "" }
    }

    fn update(&mut self, _ctx: &Context<Self>, msg: GalleryMsg) -> bool {
        match msg {
            GalleryMsg::Search(search) => self.search = search,
            GalleryMsg::Point(slug) => self.pointed = slug,
            GalleryMsg::Here => {}
        }
        true
    }

    fn view(&self, ctx: &Context<Self>) -> Html {
        let levels = tag!(ol, class: "levels").children((1..).zip(LEVELS).map(level));
        let path =
            tag!(section).child(tag!(header).child(tag!(h2).text("A path through the labs")));
        let main = tag!(main, class: "gallery", id: "main")
            .child(hero())
            .child(path.child(levels))
            .child(self.all(ctx))
            .child(html! { <crate::shell::offline::KeepAll /> });
        tag!(div).child(masthead(None, vec![])).child(main).into()
    }
}

impl Gallery {
    /// The labs that the search finds, by chapters.
    fn all(&self, ctx: &Context<Self>) -> Tag {
        let found: Vec<_> = LABS.iter().filter(|lab| finds(&self.search, lab)).collect();
        let search = tag!(input, "type": "search", "aria-label": "Search the labs", placeholder: "Search: quorum, cache, lock …")
            .value(self.search.clone().into())
            .typed(ctx.link().callback(|event: InputEvent| GalleryMsg::Search(hear::input(&event).value())));
        let count = match found.len() {
            0 => "No lab has these words. Try fewer.".to_owned(),
            count => format!("{count} of {}", LABS.len()),
        };
        let card = |&lab: &&'static Listing| {
            let point = ctx.link().callback(move |_| GalleryMsg::Point(lab.card.slug));
            card(lab, self.pointed == lab.card.slug, None)
                .on(Rc::new(onpointerenter::Wrapper::new(point)))
        };
        let chapters = found.chunk_by(|a, b| a.card.chapter == b.card.chapter).map(|labs| {
            tag!(section, class: "chapter", "data-cards": labs.len())
                .key(labs[0].card.slug)
                .child(tag!(h2).text(labs[0].card.chapter))
                .child(tag!(div, class: "cards").children(labs.iter().map(card)))
        });
        let count = tag!(p, class: "empty", role: "status").text(count);
        tag!(section, class: "all-labs")
            .child(tag!(header).child(tag!(h2).text("All labs")).child(count).child(search))
            .child(tag!(div, class: "chapters").children(chapters))
    }
}

/// What this is, and the first lab of the path whose story is still to be seen.
fn hero() -> Tag {
    let lead = tag!(p, class: "lead").text(
        "Each lab simulates one system. Watch it work, crash its servers, search it for errors \
         and measure it.",
    );
    let words = tag!(div, class: "hero-text")
        .child(tag!(h1).text("Play with a distributed system. Break it. Prove it."))
        .child(lead);
    let mut path = LEVELS.iter().flat_map(Level::listed).enumerate();
    let next = path.find(|(_, lab)| !Progress::of(lab.card.slug).has(progress::STORY));
    let (nth, lab) = next.unwrap_or((0, &LABS[0]));
    let call = if nth == 0 { "Start here" } else { "Go on here" };
    tag!(div, class: "hero").child(words).child(ways()).child(card(lab, true, Some(call)))
}

/// What one can do here, in a few words each.
fn ways() -> Tag {
    const WAYS: [(&str, &str); 6] = [
        ("Play", "Step forward and back. Change its settings. Choose what arrives next."),
        ("Break", "Crash a server or lose a message, and see which promise the system breaks."),
        ("Prove", "Search every order of events. The shortest failure comes back as a run."),
        ("Measure", "Repeat a run thousands of times, and compare the result with the formula."),
        ("For real", "Let real threads do the same in this tab, and compare them with the model."),
        ("Send", "Copy the address: it is a link to the exact moment that you see."),
    ];
    let ways = WAYS.iter().map(|(name, what)| {
        tag!(div).key(*name).child(tag!(dt).text(*name)).child(tag!(dd).text(*what))
    });
    tag!(dl, class: "ways").children(ways)
}

/// The labs of a level, each with what the learner has done there.
fn level((number, level): (u32, &Level)) -> Tag {
    let labs = level.listed().map(|lab| {
        let progress = Progress::of(lab.card.slug);
        let (sign, name) = if progress.has(progress::STORY) {
            ("✓", "story seen")
        } else {
            ("○", "story not seen")
        };
        let solved = progress.solved();
        tag!(li)
            .child(tag!(span, role: "img", "aria-label": name, title: name).text(sign))
            .child(tag!(a, href: Route::lab(lab.card.slug).write()).text(lab.card.title))
            .child(tag!(small, hidden: solved == 0).text(format!("{solved} solved")))
    });
    tag!(li)
        .child(tag!(h3).text(format!("{number}. {}", level.name)))
        .child(
            tag!(p, class: "empty").text(["Afterwards you know ", level.afterwards, "."].concat()),
        )
        .child(tag!(ol).children(labs))
}

/// One lab: its picture, its name, its question. A large card has a call.
fn card(lab: &'static Listing, is_live: bool, call: Option<&'static str>) -> Tag {
    // The picture of the other theme is not displayed, and so it is not loaded.
    let picture = |theme: &'static str| tag!(img, class: theme, loading: "lazy", alt: "", src: ["cards/", lab.card.slug, "-", theme, ".webp"].concat());
    let live = THUMB.here().filter(|_| is_live).map(|draw| draw(ThumbProps { lab: LabRef(lab) }));
    let thumb =
        tag!(div, class: "thumb", "aria-hidden": "true").children(["light", "dark"].map(picture));
    tag!(a, class: call.map_or("card", |_| "card large"), href: Route::lab(lab.card.slug).write())
        .key(lab.card.slug)
        .child(thumb.maybe(live))
        .child(tag!(small, hidden: call.is_none() || lab.picture.is_empty()).text(lab.picture))
        .child(tag!(b).text(lab.card.title))
        .child(tag!(span).text(lab.card.question))
        .child(tag!(span, class: "button", hidden: call.is_none()).text(call))
}

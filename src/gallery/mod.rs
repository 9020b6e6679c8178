//! The gallery: a search, three ways in, and every lab by chapters in the order of learning.

mod lines;
mod search;
mod thumb;

use crate::shell::masthead::masthead;
use crate::shell::offline::KeepAll;
use crate::shell::progress::{self, Progress};
use crate::shell::route::Route;
use crate::ui::lab_ref::LabRef;
use lab_kit::Listing;
use labs::LABS;
use labs::path::{LEVELS, Level};
use labs::roles::{self, Role};
use search::{Found, Search, SearchMsg};
use std::rc::Rc;
use thumb::{THUMB, ThumbProps};
use widgets::tag;
use widgets::tag::Tag;
use yew::html::onpointerenter;
use yew::prelude::*;

/// The list of all labs. A card has a picture from the start. It plays under the pointer, so a long list loads
/// no lab's program.
pub struct Gallery {
    search: Search,
    pointed: &'static str,
}

/// What happens to the gallery.
pub enum GalleryMsg {
    /// The user searches.
    Search(SearchMsg),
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
        Gallery { search: Search::default(), pointed: "" }
    }

    fn update(&mut self, ctx: &Context<Self>, msg: GalleryMsg) -> bool {
        match msg {
            GalleryMsg::Search(msg) => {
                self.search.update(msg, ctx.link().callback(GalleryMsg::Search))
            }
            GalleryMsg::Point(slug) => self.pointed = slug,
            GalleryMsg::Here => {}
        }
        true
    }

    fn view(&self, ctx: &Context<Self>) -> Html {
        let found = self.search.found(&|lab, route| self.pointable(ctx, lab, route));
        let hero = self.hero(ctx, found.as_ref());
        let path = found.is_none().then(path);
        let chapters = (1..).zip(LEVELS).map(|(number, level)| self.chapter(ctx, number, level));
        let list = match found {
            Some(found) => found.results.unwrap_or_else(|| tag!(div)),
            None => tag!(div, class: "chapters").children(chapters),
        };
        let terms = link(&Route::Terms, "All terms, each in one sentence");
        let numbers = link(&Route::Numbers, "Check our numbers");
        let footer = tag!(div, class: "row onwards")
            .child(terms)
            .child(numbers)
            .child(html! { <KeepAll /> });
        let main = tag!(main, class: "gallery", id: "main")
            .child(hero)
            .maybe(path)
            .child(list)
            .child(modes())
            .child(footer);
        let lists = vec![link(&Route::Terms, "Terms"), link(&Route::Numbers, "Numbers")];
        tag!(div).child(masthead(None, lists)).child(main).into()
    }
}

impl Gallery {
    /// What this is, where to start, the search, the ways in, and a picture to touch. Ways and picture
    /// give way to what a search finds.
    fn hero(&self, ctx: &Context<Self>, found: Option<&Found>) -> Tag {
        let lead = tag!(p, class: "lead").text(
            "System design in your browser. Each lab runs one system: Raft, consistent hashing, two-phase commit. \
             Follow its story, inject faults, and find its bugs by model checking.",
        );
        let search = self.search.field(&ctx.link().callback(GalleryMsg::Search));
        let count = match found {
            Some(found) => found.status.clone(),
            None => format!("{} labs, in the order of learning", LABS.len()),
        };
        let words = tag!(div, class: "hero-text")
            .child(tag!(h1).text("Play with a distributed system. Break it. Prove it."))
            .child(lead)
            .child(calls())
            .child(search)
            .child(tag!(p, class: "empty", role: "status").text(count))
            .maybe(found.is_none().then(on_call))
            .maybe(found.is_none().then(ways));
        tag!(div, class: "hero").child(words).maybe(found.is_none().then(start).flatten())
    }

    /// The card of a lab, which plays under the pointer.
    fn pointable(&self, ctx: &Context<Self>, lab: &'static Listing, route: &Route) -> Tag {
        let point = ctx.link().callback(move |_| GalleryMsg::Point(lab.card.slug));
        card_to(lab, self.pointed == lab.card.slug, route)
            .on(Rc::new(onpointerenter::Wrapper::new(point)))
    }

    /// The labs of a chapter.
    fn chapter(&self, ctx: &Context<Self>, number: u32, level: &Level) -> Tag {
        let cards = level.listed().map(|lab| self.pointable(ctx, lab, &Route::lab(lab.card.slug)));
        let head = tag!(div).child(tag!(h2).text(format!("{number}. {}", level.name))).child(
            tag!(p, class: "empty").text(["Afterwards you know ", level.afterwards, "."].concat()),
        );
        let chapter = tag!(section, class: "chapter", id: format!("chapter-{number}"))
            .key(level.name)
            .child(head);
        chapter.child(tag!(div, class: "cards").children(cards))
    }
}

fn link(route: &Route, text: &'static str) -> Tag {
    tag!(a, href: route.write()).text(text)
}

/// The first story that is still to be seen, and the labs that have a shortcut.
fn calls() -> Tag {
    let next =
        LABS.iter().position(|lab| !Progress::of(lab.card.slug).has(progress::STORY)).unwrap_or(0);
    let call =
        [if next == 0 { "Start here: " } else { "Go on here: " }, LABS[next].card.title].concat();
    let shortcuts = roles::all().filter_map(|(lab, role)| {
        let Role::Shortcut(label, query) = role else { return None };
        Some(tag!(a, class: "button", href: Route::lab(lab.card.slug).write() + query).text(label))
    });
    tag!(div, class: "calls")
        .child(tag!(a, class: "button", href: Route::lab(LABS[next].card.slug).write()).text(call))
        .children(shortcuts)
}

fn on_call() -> Tag {
    tag!(a, class: "outages", href: Route::OnCall(String::new()).write())
        .children(still("brief-square-2017"))
        .child(tag!(p).child(tag!(b).text("On call: ")).text("mitigate eight real outages"))
}

/// The hero's lab at the stop that stands for it, where a thing can be dragged.
fn start() -> Option<Tag> {
    let (lab, caption) = roles::all().find_map(|(lab, role)| match role {
        Role::Hero(caption) => Some((LabRef(lab), caption)),
        _ => None,
    })?;
    let live = THUMB.here().map(|draw| draw(ThumbProps { lab, is_touchable: true }));
    let picture = tag!(div, class: "thumb").children(still("start")).maybe(live);
    Some(tag!(figure, class: "start").child(picture).child(tag!(figcaption).text(caption)))
}

/// A way for each kind of reader.
fn ways() -> Tag {
    let learn = tag!(a, href: "#path").text("Learn");
    let interview = link(&Route::Interview, "Prepare for an interview");
    let way = |link: Tag, what: &'static str| tag!(li).child(link).text(what);
    tag!(ul, class: "ways")
        .child(way(learn, "The whole path, from one shard to your own design."))
        .child(way(interview, "A plan of eight days, and cards to print."))
        .child(way(
            link(&Route::Teach, "Teach"),
            "Embed a lab, set a task, and judge the solutions.",
        ))
}

/// The chapters as links, and the lab at which the path ends.
fn path() -> Tag {
    let mut chapters = tag!(ol);
    for (number, level) in (1_u32..).zip(LEVELS) {
        let link = tag!(a, href: format!("#chapter-{number}")).text(level.name);
        chapters = chapters.child(tag!(li).child(link));
    }
    let goal = roles::lab(Role::EndOfPath)
        .map(|lab| card(lab, false).child(tag!(em).text("Where the path ends")));
    tag!(nav, class: "path beside", id: "path", "aria-label": "Chapters")
        .child(chapters)
        .maybe(goal)
}

/// What one can do in a lab, in a few words each.
fn modes() -> Tag {
    const MODES: [(&str, &str); 8] = [
        ("Story", "A few moments of real runs, each with one sentence."),
        (
            "Play",
            "Step through a deterministic simulation. Crash a server, and see which invariant is violated.",
        ),
        (
            "Check",
            "Model checking tries every order of events, and plays the shortest counterexample.",
        ),
        (
            "Many runs",
            "Measure latency, throughput and error rate over thousands of seeds, beside the formula.",
        ),
        ("For real", "Let real threads and sockets do the same, and compare them with the model."),
        ("Practice", "Solve a challenge, or set a task for others."),
        ("Lesson", "Read when to use it, what can go wrong, and the interview card."),
        ("Copy link", "The address is a link to the exact moment that you see."),
    ];
    let mode = |(name, what)| tag!(div).child(tag!(dt).text(name)).child(tag!(dd).text(what));
    tag!(section, class: "chapter")
        .child(tag!(h2).text("Inside a lab"))
        .child(tag!(dl, class: "modes").children(MODES.map(mode)))
}

/// What the learner has done in a lab, if anything.
fn done(lab: &Listing) -> Option<String> {
    let progress = Progress::of(lab.card.slug);
    match (progress.has(progress::STORY), progress.solved()) {
        (false, 0) => None,
        (true, 0) => Some("✓ Story seen".to_owned()),
        (false, solved) => Some(format!("{solved} solved")),
        (true, solved) => Some(format!("✓ Story seen · {solved} solved")),
    }
}

/// A stored picture, in both themes. That of the other theme is not displayed, and so it is not loaded.
pub fn still(name: &str) -> [Tag; 2] {
    ["light", "dark"].map(|theme| {
        tag!(img, class: theme, loading: "lazy", alt: "",
        src: ["cards/", name, "-", theme, ".webp"].concat())
    })
}

/// One lab: its picture, its name, its question, the minutes of its story.
pub fn card(lab: &'static Listing, is_live: bool) -> Tag {
    card_to(lab, is_live, &Route::lab(lab.card.slug))
}

fn card_to(lab: &'static Listing, is_live: bool, route: &Route) -> Tag {
    let live = THUMB
        .here()
        .filter(|_| is_live)
        .map(|draw| draw(ThumbProps { lab: LabRef(lab), is_touchable: false }));
    let thumb = tag!(div, class: "thumb", "aria-hidden": "true", title: lab.picture)
        .children(still(lab.card.slug));
    let minutes =
        labs::minutes::of(lab).map(|minutes| tag!(i).text(format!("{minutes} min story")));
    tag!(a, class: "card", href: route.write())
        .key(lab.card.slug)
        .child(thumb.maybe(live))
        .child(tag!(b).text(lab.card.title))
        .child(tag!(span).text(lab.card.question).text(" ").maybe(minutes))
        .maybe(done(lab).map(|done| tag!(small, class: "tone-ok").text(done)))
}

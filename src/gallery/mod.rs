//! The gallery: a search, and every lab once. The prototypes fill the first screen, and the chapters follow.

mod first_screen;
mod lines;
mod manual;
mod programs;
mod search;
mod thumb;

use crate::shell::masthead::named;
use crate::shell::offline::KeepAll;
use crate::shell::progress::Progress;
use crate::shell::route::Route;
use crate::shell::theme::ThemeSwitch;
use lab_kit::Listing;
use labs::path::{LEVELS, Level};
use labs::roles::FEATURED;
use search::{Found, Search, SearchMsg};
use thumb::THUMB;
use widgets::tag;
use widgets::tag::Tag;
use yew::prelude::*;

/// The list of all labs. A card has a sketch, so the list loads no lab's program.
pub struct Gallery {
    search: Search,
}

/// Properties of [`Gallery`].
#[derive(Properties, PartialEq)]
pub struct GalleryProps {
    /// Counts the addresses that were followed.
    pub visit: u32,
}

/// What happens to the gallery.
pub enum GalleryMsg {
    /// The user searches.
    Search(SearchMsg),
    /// The lab at the top can be touched.
    Here,
}

impl Component for Gallery {
    type Message = GalleryMsg;
    type Properties = GalleryProps;

    fn create(ctx: &Context<Self>) -> Gallery {
        crate::quiz::end();
        // Where it does not come, the picture stands still.
        ctx.link().send_future(async {
            let _ = THUMB.load(|_| ()).await;
            GalleryMsg::Here
        });
        Gallery { search: Search::new(ctx.link().callback(GalleryMsg::Search)) }
    }

    fn changed(&mut self, ctx: &Context<Self>, _: &GalleryProps) -> bool {
        self.search = Search::new(ctx.link().callback(GalleryMsg::Search));
        true
    }

    fn update(&mut self, _: &Context<Self>, msg: GalleryMsg) -> bool {
        match msg {
            GalleryMsg::Search(msg) => self.search.update(msg),
            GalleryMsg::Here => {}
        }
        true
    }

    fn view(&self, _: &Context<Self>) -> Html {
        let found = self.search.found();
        let hero = hero(found.as_ref());
        let list = match found {
            Some(found) => found.results.unwrap_or_else(|| tag!(div)),
            None => labs(),
        };
        let terms = link(&Route::Terms, "All terms, each in one sentence");
        let numbers = link(&Route::Numbers, "Check our numbers");
        let footer = tag!(div, class: "row onwards")
            .child(terms)
            .child(numbers)
            .child(html! { <KeepAll /> });
        let main = tag!(main, class: "gallery", id: "main").child(hero).child(list);
        #[cfg(not(feature = "all-labs"))]
        let main = main.child(crate::first_labs::more_labs());
        let main = main.child(footer);
        let masthead = named(None)
            .child(self.search.field())
            .child(first_screen::navigation())
            .child(tag!(div, class: "tools").child(html! { <ThemeSwitch /> }));
        tag!(div, class: "front").child(masthead).child(main).into()
    }
}

/// The prototypes, and then the other labs of each chapter that has any.
fn labs() -> Tag {
    let featured = FEATURED.into_iter().filter_map(labs::listed);
    let featured = tag!(ul, class: "featured", "aria-label": "Labs to begin with")
        .children(featured.map(|lab| first_screen::featured(lab, card(lab))))
        .child(first_screen::further_labs());
    let mut chapters = tag!(div, class: "chapters", id: first_screen::CHAPTERS);
    let others = |level: &Level| level.listed().filter(|lab| !FEATURED.contains(&lab.card.slug));
    for level in LEVELS.iter().filter(|level| others(level).next().is_some()) {
        let cards = tag!(div, class: "cards").children(others(level).map(card));
        chapters =
            chapters.child(tag!(section, class: "chapter").child(heading(level)).child(cards));
    }
    tag!(div).child(featured).child(chapters)
}

/// What this is, how far the learner is, and what a search has found.
fn hero(found: Option<&Found>) -> Tag {
    let lead = format!(
        "Each lab is one system. Begin with these {} prototypes; {} more labs follow. ",
        FEATURED.len(),
        first_screen::further_count()
    );
    let problems = tag!(a, href: Route::Interview.write()).text("Or design a whole system.");
    let words = tag!(div)
        .child(tag!(h1).text("Play with a distributed system. Break it. Fix it."))
        .child(tag!(p, class: "lead", hidden: found.is_some()).text(lead).child(problems))
        .child(tag!(p, class: "empty", role: "status").text(found.map(|it| it.status.clone())));
    tag!(div, class: "hero")
        .child(words)
        .maybe(found.is_none().then(first_screen::progress).flatten())
}

/// A chapter's name, what it teaches, and which of its labs stand among the prototypes.
fn heading(level: &Level) -> Tag {
    let mut about = ["Learn ", level.afterwards].concat();
    let mut separator = ". Above, see also “";
    for lab in level.listed().filter(|lab| FEATURED.contains(&lab.card.slug)) {
        about = about + separator + lab.card.title + "”";
        separator = " and “";
    }
    tag!(div).child(tag!(h2).text(level.name)).child(tag!(p, class: "empty").text(about + "."))
}

fn link(route: &Route, text: &'static str) -> Tag {
    tag!(a, href: route.write()).text(text)
}

/// What the learner has done in a lab, if anything.
fn done(lab: &Listing, progress: &Progress) -> Option<String> {
    let solved =
        if labs::replaced::has_replacements(lab.card.slug) { 0 } else { progress.solved() };
    let how = match progress.is_complete() {
        true => Some("✓ Done".to_owned()),
        false => progress.is_begun().then(|| "Begun".to_owned()),
    };
    how.map(|how| if solved > 0 { format!("{how} · {solved} solved") } else { how })
}

/// A stored picture, in both themes. That of the other theme is not displayed, and so it is not loaded.
pub fn still(name: &str) -> [Tag; 2] {
    ["light", "dark"].map(|theme| {
        tag!(img, class: theme, loading: "lazy", alt: "",
        src: ["cards/", name, "-", theme, ".webp"].concat())
    })
}

/// One lab: its picture, its name, its question, the minutes of its story. It opens that story.
pub fn card(lab: &'static Listing) -> Tag {
    card_to(lab, &Route::lab(lab.card.slug))
}

/// The same, which leads to a place in the lab. The sketch has few things, so that its labels can be read on the
/// smallest card.
fn card_to(lab: &'static Listing, route: &Route) -> Tag {
    let file = ["cards/", lab.card.slug, ".svg"].concat();
    let sketch = tag!(img, class: "sketch", loading: "lazy", alt: "", src: file);
    let progress = Progress::of(lab.card.slug);
    let number = FEATURED.iter().position(|slug| *slug == lab.card.slug).map(|nth| nth + 1);
    let minutes =
        labs::minutes::of(lab).map(|minutes| tag!(i).text(format!("{minutes} min story")));
    let (name, rest) =
        lab.card.title.split_at(lab.card.title.find(": ").unwrap_or(lab.card.title.len()));
    tag!(a, class: "card", href: route.write())
        .key(lab.card.slug)
        .child(tag!(div, class: "thumb").child(sketch))
        .child(
            tag!(b, "data-number": number, "data-complete": progress.is_complete())
                .text(name)
                .child(tag!(span).text(rest)),
        )
        .child(tag!(span).text(lab.card.question).text(" ").maybe(minutes))
        .maybe(first_screen::tagline(lab).map(|line| tag!(span, class: "tagline").text(line)))
        .maybe(done(lab, &progress).map(|done| {
            tag!(small, class: if progress.is_complete() { "tone-ok" } else { "tone-soft" })
                .text(done)
        }))
}

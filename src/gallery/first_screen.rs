//! The front page's first screen: the links of the masthead, the prototypes with their ordinary use, and the learner's
//! place among them.

use super::still;
use super::thumb::{THUMB, ThumbProps};
use crate::shell::progress::{self, Progress};
use crate::shell::route::Route;
use crate::ui::lab_ref::LabRef;
use crate::ui::words::short_title;
use lab_kit::Listing;
use labs::LABS;
use labs::roles::{self, FEATURED, Role};
use widgets::tag;
use widgets::tag::Tag;

/// The id of the chapters, which stand below the prototypes.
pub const CHAPTERS: &str = "chapters";

/// The id of the masthead's menu.
const MENU: &str = "site-menu";

/// The links to all that is no lab. A link whose name needs a sentence stands in a menu, with that sentence.
pub fn navigation() -> Tag {
    let link = |label: &'static str, href: String| tag!(a, href: href).text(label);
    let item = |(label, route): (&'static str, Route), about: &'static str| {
        tag!(li).child(link(label, route.write())).child(tag!(p, class: "empty").text(about))
    };
    let judge = roles::lab(Role::CodeJudge).and_then(shortcut);
    let menu = tag!(ul, id: MENU, popover: "auto")
        .child(item(("On call", Route::OnCall(String::new())), "Mitigate real outages."))
        .children(judge.map(|judge| item(judge, "Write a protocol, and have it model-checked.")))
        .child(tag!(li, class: "for-phones").child(link("Manual", "docs/".to_owned())))
        .child(item(("Teach", Route::Teach), "Embed a lab, and set tasks for a class."));
    tag!(nav, "aria-label": "Site")
        .child(link("Prepare for an interview", Route::Interview.write()))
        .child(link("Review a design", Route::Board(String::new()).write()))
        .child(link("Manual", "docs/".to_owned()))
        .child(tag!(button, popovertarget: MENU).text("More"))
        .child(menu)
}

/// How many labs follow the prototypes, also those that the first page of `cargo run` lacks.
pub fn further_count() -> usize {
    LABS.len() + labs::minutes::absent().count() - FEATURED.len()
}

/// The tile after the last prototype, which leads down to the chapters.
pub fn further_labs() -> Tag {
    let link = tag!(a, href: ["#", CHAPTERS].concat())
        .child(tag!(b).text(further_count()))
        .text(" more labs")
        .child(tag!(span, "aria-hidden": "true").text(" ↓"));
    tag!(li, class: "further").key(CHAPTERS).child(link)
}

/// How many labs are done, the quiz, and the way to what was studied last. From the end of a lab that is done, it
/// leads to the first lab that is not. A newcomer sees none of these.
pub fn progress() -> Option<Tag> {
    let all = Vec::from_iter(LABS.iter().map(|lab| Progress::of(lab.card.slug)));
    let latest = progress::latest();
    if latest.is_none() && !all.iter().any(Progress::is_begun) {
        return None;
    }
    let mut path = FEATURED.into_iter().chain(LABS.iter().map(|lab| lab.card.slug));
    let undone = || Some(Route::lab(path.find(|slug| !Progress::of(slug).is_complete())?).write());
    let is_at_end = |address: &String| match Route::read(address) {
        Route::Lab { slug, tab, guide, .. } if tab == "practice" && guide.is_empty() => {
            labs::listed(&slug).is_some_and(|lab| Progress::of(lab.card.slug).is_complete())
        }
        _ => false,
    };
    let next = latest.filter(|address| !is_at_end(address)).or_else(undone).and_then(|href| {
        let Route::Lab { slug, .. } = Route::read(&href) else { return None };
        let title = short_title(labs::listed(&slug)?.card.title);
        Some(
            tag!(a, class: "button", href: href)
                .child(tag!(span).text(["Continue: ", title].concat())),
        )
    });
    let (count, of) =
        (all.iter().filter(|it| it.is_complete()).count(), FEATURED.len() + further_count());
    let count = tag!(label)
        .text(format!("{count} of {of} done"))
        .child(tag!(progress, max: of, value: count));
    Some(tag!(div, class: "resume").child(count).maybe(crate::quiz::offer()).maybe(next))
}

/// The label and the page of a lab's shortcut.
pub fn shortcut(lab: &Listing) -> Option<(&'static str, Route)> {
    lab.card.roles.iter().find_map(|role| match *role {
        Role::Shortcut(label, query) => {
            Some((label, Route::read(&(Route::lab(lab.card.slug).write() + query))))
        }
        _ => None,
    })
}

/// The line on a prototype's card.
pub fn tagline(lab: &Listing) -> Option<&'static str> {
    lab.card
        .roles
        .iter()
        .find_map(|role| if let Role::Tagline(line) = *role { Some(line) } else { None })
}

/// A prototype: its card, which leads to its story, and the link to its ordinary use.
pub fn featured(lab: &'static Listing, card: Tag) -> Tag {
    let link = shortcut(lab).map(|(label, route)| {
        tag!(a, class: "use", href: route.write())
            .text(label)
            .child(tag!(span, "aria-hidden": "true").text("\u{a0}→"))
    });
    tag!(li).key(lab.card.slug).child(card).maybe(hero(lab)).maybe(link)
}

/// The lab at the stop that stands for it, where a thing can be dragged. It takes the place of the card's picture.
fn hero(lab: &'static Listing) -> Option<Tag> {
    let (caption, stop) = lab.card.roles.iter().find_map(|role| {
        if let Role::Hero(caption, stop) = *role { Some((caption, stop)) } else { None }
    })?;
    let live = THUMB.here().map(|draw| draw(ThumbProps { lab: LabRef(lab), stop }));
    let picture = tag!(div, class: "thumb").children(still("start")).maybe(live);
    Some(tag!(figure, class: "start").child(picture).child(tag!(figcaption).text(caption)))
}

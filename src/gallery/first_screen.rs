//! The front page's first screen: the links of the masthead, the prototypes with their ordinary use, and the learner's
//! place among them.

use super::still;
use super::thumb::{THUMB, ThumbProps};
use crate::shell::progress::Progress;
use crate::shell::route::Route;
use crate::ui::lab_ref::LabRef;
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
        .child(item(("Interview", Route::Interview), "Practise for a system design interview."))
        .child(item(("On call", Route::OnCall(String::new())), "Mitigate real outages."))
        .children(judge.map(|judge| item(judge, "Write a protocol, and have it model-checked.")))
        .child(item(("Teach", Route::Teach), "Embed a lab, and set tasks for a class."));
    tag!(nav, "aria-label": "Site")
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

/// How many prototypes count, and the link to the first lab that does not. A newcomer sees neither.
pub fn progress() -> Option<Tag> {
    let all = FEATURED.map(Progress::of);
    if all.iter().all(|progress| *progress == Progress::default()) {
        return None;
    }
    let count = all.iter().filter(|progress| progress.is_complete()).count();
    let mut path = FEATURED.into_iter().filter_map(labs::listed).chain(LABS);
    let next = path.find(|lab| !Progress::of(lab.card.slug).is_complete()).map(|lab| {
        let href = Route::lab(lab.card.slug).write() + "?tab=play";
        tag!(a, class: "button", href: href, title: lab.card.title).text("Continue")
    });
    let count = tag!(label)
        .text(format!("{count} of {} done", FEATURED.len()))
        .child(tag!(progress, max: FEATURED.len(), value: count));
    Some(tag!(div, class: "resume").child(count).maybe(next))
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
    let caption = lab
        .card
        .roles
        .iter()
        .find_map(|role| if let Role::Hero(it) = *role { Some(it) } else { None })?;
    let live = THUMB.here().map(|draw| draw(ThumbProps { lab: LabRef(lab), is_touchable: true }));
    let picture = tag!(div, class: "thumb").children(still("start")).maybe(live);
    Some(tag!(figure, class: "start").child(picture).child(tag!(figcaption).text(caption)))
}

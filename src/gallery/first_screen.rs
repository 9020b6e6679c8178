//! The front page's first screen: the links of the masthead, and the featured labs with their ordinary use.

use super::still;
use super::thumb::{THUMB, ThumbProps};
use crate::shell::route::Route;
use crate::ui::lab_ref::LabRef;
use lab_kit::Listing;
use lab_list::roles::{self, Role};
use widgets::tag;
use widgets::tag::Tag;

/// The links to all that is no lab.
pub fn navigation() -> Tag {
    let link = |label: &'static str, href: String| tag!(a, href: href).text(label);
    let judge = roles::lab(Role::CodeJudge).and_then(shortcut);
    tag!(nav, "aria-label": "Site")
        .child(link("Review a design", Route::Board(String::new()).write()))
        .child(link("Interview", Route::Interview.write()))
        .child(link("On call", Route::OnCall(String::new()).write()))
        .children(judge.map(|(label, route)| link(label, route.write())))
        .child(link("Teach", Route::Teach.write()))
        .child(link("Manual", "docs/".to_owned()))
}

/// The label and the page of a lab's shortcut.
pub fn shortcut(lab: &Listing) -> Option<(&'static str, Route)> {
    lab.roles.iter().find_map(|role| match *role {
        Role::Shortcut(label, query) => {
            Some((label, Route::read(&(Route::lab(lab.card.slug).write() + query))))
        }
        _ => None,
    })
}

/// The line on a featured lab's card.
pub fn tagline(lab: &Listing) -> Option<&'static str> {
    lab.roles
        .iter()
        .find_map(|role| if let Role::Tagline(line) = *role { Some(line) } else { None })
}

/// A featured lab: its card, which leads to its story, and the link to its ordinary use.
pub fn featured(lab: &'static Listing, card: Tag) -> Tag {
    let link = shortcut(lab).map(|(label, route)| {
        tag!(a, class: "use", href: route.write())
            .text(label)
            .child(tag!(span, "aria-hidden": "true").text(" →"))
    });
    tag!(li).key(lab.card.slug).child(card).maybe(hero(lab)).maybe(link)
}

/// The lab at the stop that stands for it, where a thing can be dragged. It takes the place of the card's picture.
fn hero(lab: &'static Listing) -> Option<Tag> {
    let caption = lab
        .roles
        .iter()
        .find_map(|role| if let Role::Hero(it) = *role { Some(it) } else { None })?;
    let live = THUMB.here().map(|draw| draw(ThumbProps { lab: LabRef(lab), is_touchable: true }));
    let picture = tag!(div, class: "thumb").children(still("start")).maybe(live);
    Some(tag!(figure, class: "start").child(picture).child(tag!(figcaption).text(caption)))
}

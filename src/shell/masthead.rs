//! The head that all pages share, with room for the tools of the page below it.

use crate::shell::route::Route;
use crate::shell::theme::ThemeSwitch;
use crate::ui::icons;
use crate::ui::lab_ref::LabRef;
use lab_kit::{Card, Unbuildable};
use widgets::tag;
use widgets::tag::Tag;
use yew::prelude::*;

/// The site's name, the lab that the page is about, the switch of the theme, and the tools of the page.
pub fn masthead(lab: Option<&Card>, tools: Vec<Tag>) -> Tag {
    titled(lab.map(|card| (card.title, Route::lab(card.slug))), tools)
}

/// The same for any page with a name and an address.
pub fn titled(page: Option<(&'static str, Route)>, tools: Vec<Tag>) -> Tag {
    let link = |(name, route): (&'static str, Route)| {
        tag!(a, class: "title", href: route.write()).text(name)
    };
    let tools = tag!(div, class: "tools").child(html! { <ThemeSwitch /> }).children(tools);
    named(page.map(link)).child(tools)
}

/// The head of a lab's page, up to its title. Tabs and tools follow.
pub fn lab_masthead(card: &Card) -> Tag {
    named(Some(tag!(h1, class: "title").text(card.title)))
}

/// The head up to any title.
pub fn named(title: Option<Tag>) -> Tag {
    let brand = tag!(a, class: "brand", href: Route::Gallery.write(), title: "All labs")
        .child(icons::mark())
        .child(tag!(span).text("Faultline"));
    tag!(header, class: "masthead")
        .child(tag!(a, class: "skip", href: "#main").text("Skip to the content"))
        .child(tag!(div, class: "where").child(brand).children(title))
}

/// A page that is no more than a few words, with the way back.
pub fn message(lab: Option<&Card>, title: &'static str, what: String, hint: Option<Tag>) -> Html {
    let back = tag!(a, href: Route::Gallery.write()).text("All labs");
    let main = tag!(main, class: "message", id: "main")
        .child(tag!(h1).text(title))
        .child(tag!(p, role: "alert").text(what))
        .children(hint)
        .child(tag!(p).child(back));
    tag!(div).key(title).child(masthead(lab, vec![])).child(main).into()
}

/// A lab whose recipe makes no system.
pub fn unplayable(lab: LabRef, why: &Unbuildable) -> Html {
    message(Some(&lab.card), lab.card.title, format!("This lab cannot be started: {why}."), None)
}

//! What the panel shows.

use web_sys::HtmlInputElement;
use widgets::tag;
use widgets::tag::Tag;
use yew::prelude::*;

use super::panel::{LIFETIMES, Panel, SWITCHES, Wish};
use super::words::foretold;
use crate::cdn::real::LANGUAGES;
use crate::cdn::real::choice::choice;
use http_cache::protocol::{About, Happened};

/// Draws the panel.
pub fn panel(panel: &Panel, width: u32, on: &Callback<Wish>) -> Html {
    let inside = match &panel.about {
        None if panel.is_asked => {
            tag!(p, class: "soft", role: "status").text("◷ Asking for an edge.")
        }
        None | Some(Err(_)) => how_to_start(),
        Some(Ok(about)) => edge(panel, about, width, on),
    };
    tag!(section, class: "cdn-edge", "aria-labelledby": "cdn-edge-title")
        .child(tag!(h2, id: "cdn-edge-title").text("A real cache beside this page"))
        .child(inside)
        .into()
}

fn how_to_start() -> Tag {
    tag!(p, class: "soft")
        .text(
            "The companion is a program for your own machine that can be a real cache in front of \
             any site. No companion with a cache serves this page: ",
        )
        .child(tag!(code).text("cargo run"))
        .text(" starts it with one; a companion of yours takes ")
        .child(tag!(code).text("--edge 127.0.0.1:3001"))
        .text(".")
}

fn edge(panel: &Panel, about: &About, width: u32, on: &Callback<Wish>) -> Tag {
    let behind = match panel.own_origin() {
        None => "a small origin to try it with".to_owned(),
        Some(origin) => origin.to_owned(),
    };
    let introduction = [
        "The companion that serves this page is also an edge: a cache in front of ",
        &behind,
        ". Before each request the rules of this lab predict the response.",
    ];
    let next = ["The rules say: ", &foretold(panel.foresee()), "."].concat();
    let controls = tag!(div)
        .child(changes(panel, about, on))
        .child(tag!(p, class: "cdn-next soft").text(next))
        .child(if panel.own_origin().is_none() { switches(panel, on) } else { path(panel, on) });
    let origin = if panel.own_origin().is_none() { "demo" } else { "your own" };
    let below = tag!(div, class: "cdn-desk")
        .child(tag!(div).child(panel.answers.draw()).child(events(&panel.events, &about.address)))
        .child(panel.answers.picture());
    tag!(div)
        .child(panel.answers.screen(&panel.done, [origin, "companion"], width, controls))
        .child(tag!(p, class: "soft").text(introduction.concat()))
        .child(below)
}

fn button(class: &'static str, label: &'static str, wish: Wish, on: &Callback<Wish>) -> Tag {
    tag!(button, class: class).clicked(on.reform(move |_| wish.clone())).text(label)
}

/// An entry of text, which says each stroke.
fn entry(label: &'static str, input: Tag, on: &Callback<Wish>, wish: fn(String) -> Wish) -> Tag {
    let hear = on.reform(move |event: InputEvent| {
        wish(event.target_unchecked_into::<HtmlInputElement>().value())
    });
    tag!(label, class: "cdn-choice").child(tag!(span).text(label)).child(input.typed(hear))
}

/// What the origin to try a cache with does, and who asks.
fn switches(panel: &Panel, on: &Callback<Wish>) -> Tag {
    let switch = |nth: usize| {
        let turn = on.reform(move |event: Event| {
            Wish::Switch(nth, event.target_unchecked_into::<HtmlInputElement>().checked())
        });
        let input = tag!(input, "type": "checkbox").checked(panel.switches[nth]).changed(turn);
        tag!(label).key(nth).child(input).text([" ", SWITCHES[nth].0].concat())
    };
    let lifetimes = LIFETIMES.map(|(text, _)| text);
    tag!(fieldset)
        .child(tag!(legend).text("What the origin sends"))
        .child(choice("Cache-Control", lifetimes, panel.lifetime, on.reform(Wish::Lifetime)))
        .children((0..SWITCHES.len()).map(switch))
        .child(language(panel, on))
}

/// What is asked for where the origin is a person's own: that does as it does.
fn path(panel: &Panel, on: &Callback<Wish>) -> Tag {
    let input = tag!(input, "type": "text", autocomplete: "off",
        autocorrect: "off", autocapitalize: "off", spellcheck: "false")
    .value(panel.path.clone().into());
    tag!(fieldset)
        .child(tag!(legend).text("What is asked for"))
        .child(entry("Path", input, on, Wish::Path))
        .child(language(panel, on))
}

fn language(panel: &Panel, on: &Callback<Wish>) -> Tag {
    choice("The reader’s language", LANGUAGES, panel.language, on.reform(Wish::Language))
}

/// The buttons. Those that change something may need the token.
fn changes(panel: &Panel, about: &About, on: &Callback<Wish>) -> Tag {
    let publish = panel
        .own_origin()
        .is_none()
        .then(|| button("", "Publish a new version", Wish::Publish, on));
    let token = (!about.is_trusted).then(|| {
        let input = tag!(input, "type": "password", autocomplete: "off");
        let input = input.value(panel.token.clone().into());
        entry("Token, from the companion’s log or --edge-token", input, on, Wish::Token)
    });
    tag!(div, class: "row")
        .child(button("go", "Fetch", Wish::Fetch, on))
        .maybe(publish)
        .child(button("", "Purge the edge", Wish::Purge, on))
        .maybe(token)
}

/// The requests at the edge, whoever sends them.
fn events(events: &[(u32, Happened)], address: &str) -> Tag {
    let line = |(number, event): &(u32, Happened)| {
        let status = event.status.to_string();
        let words =
            [&event.method, " ", &event.path, " · ", &status, " · ", &event.outcome].concat();
        tag!(li).key(*number).text(words)
    };
    tag!(div)
        .child(tag!(h3).text("Live at the edge"))
        .child(
            tag!(p, class: "soft")
                .text(
                    "Every request to the edge is shown here, whoever sends it. The edge listens \
                     at ",
                )
                .child(tag!(code).text(["http://", address, "/"].concat()))
                .text("."),
        )
        .child(tag!(ol, class: "cdn-edge-events").children(events.iter().rev().map(line)))
}

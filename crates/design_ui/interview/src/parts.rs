//! What the pages of the mock interview and of the walkthrough both draw.

use crate::host::Host;
use widgets::tag;
use widgets::tag::Tag;
use yew::Html;

pub const STYLE: &str = include_str!("style.css");

/// A page without tools of its own.
pub fn frame(host: Host, content: Html) -> Html {
    tag!(div, class: "mock")
        .child((host.masthead)(Vec::new()))
        .child(tag!(main, id: "main").child(content))
        .into()
}

pub fn refusal(host: Host, title: &'static str, why: String) -> Tag {
    tag!(div, class: "message")
        .child(tag!(h1).text(title))
        .child(tag!(p, role: "alert").text(why))
        .child(tag!(p).child(tag!(a, href: (host.link)("")).text("All problems")))
}

pub fn unknown_problem(host: Host, key: &str) -> Tag {
    refusal(host, "Nothing is here", format!("There is no design problem “{key}”."))
}

pub fn verdict(is_good: bool, words: &str) -> Tag {
    tag!(h3, class: if is_good { "tone-ok" } else { "tone-lost" })
        .text([if is_good { "✓ " } else { "✕ " }, words].concat())
}

/// A row of a list of figures. That of an SLO says whether it is met.
pub fn figure(is_met: Option<bool>, label: &str, value: String) -> Tag {
    let sign = is_met.map(|is_met| {
        let (tone, sign, name) =
            if is_met { ("tone-ok", "✓", "Met") } else { ("tone-lost", "✕", "Missed") };
        tag!(i, class: tone, role: "img", "aria-label": name).text(sign)
    });
    tag!(li).maybe(sign).child(tag!(span).text(label.to_owned())).child(tag!(b).text(value))
}

/// A figure before and after a change.
pub fn change(before: &str, after: &str) -> String {
    if before == after { format!("still {after}") } else { format!("{before} → {after}") }
}

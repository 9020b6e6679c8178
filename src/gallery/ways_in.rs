//! The links of the front page's first screen.

use crate::shell::progress::{self, Progress};
use crate::shell::route::Route;
use labs::LABS;
use labs::roles::{self, Role};
use widgets::tag;
use widgets::tag::Tag;

// Icons, on a grid of 24 by 24.
const BOOK: &str = "M12 6Q8 3 2 5v14q6-2 10 1q4-3 10-1V5q-6-2-10 1v14";
const DIAGRAM: &str = "M8 3h8v6H8zM2 16h8v5H2zM14 16h8v5h-8zM12 9v3M6 16v-4h12v4";
const SPEECH: &str = "M3 4h18v13H11l-5 4v-4H3zM7 9h10M7 12h6";
const PULSE: &str = "M2 13h5l3-9l4 16l3-7h5";

/// The four ways in.
pub fn primary() -> Tag {
    let review = way(
        DIAGRAM,
        "Review my design",
        "Draw or import a system, and see where it breaks.".into(),
        Route::Board(String::new()).write(),
    );
    let interview = way(
        SPEECH,
        "Practise an interview",
        "Answer questions that come from your own design.".into(),
        Route::Interview.write(),
    );
    let on_call = way(
        PULSE,
        "Be on call",
        "Mitigate eight real outages, and then prevent them.".into(),
        Route::OnCall(String::new()).write(),
    );
    tag!(ul, class: "ways").child(learn()).child(review).child(interview).child(on_call)
}

/// The links of the masthead.
pub fn secondary() -> Vec<Tag> {
    let mut links = vec![
        tag!(a, href: Route::Teach.write()).text("Teach"),
        tag!(a, href: "docs/").text("Manual"),
    ];
    if let Some((label, href)) = shortcut(Role::CodeJudge) {
        links.insert(0, tag!(a, href: href).text(label));
    }
    links
}

/// The way to the first story that is still to be seen.
fn learn() -> Tag {
    let next =
        LABS.iter().position(|lab| !Progress::of(lab.card.slug).has(progress::STORY)).unwrap_or(0);
    let (card, verb) = (&LABS[next].card, if next == 0 { "Start" } else { "Go on" });
    let about = [verb, " with the story “", card.title, "”."].concat();
    way(BOOK, "Learn a concept", about, Route::lab(card.slug).write())
}

/// The label and the address of the shortcut into the lab that has a role.
fn shortcut(role: Role) -> Option<(&'static str, String)> {
    let lab = roles::lab(role)?;
    lab.roles.iter().find_map(|role| match *role {
        Role::Shortcut(label, query) => Some((label, Route::lab(lab.card.slug).write() + query)),
        _ => None,
    })
}

fn way(icon: &'static str, label: &'static str, about: String, href: String) -> Tag {
    let icon = tag!(svg, class: "line-icon", "viewBox": "0 0 24 24", "aria-hidden": "true")
        .child(tag!(path, d: icon));
    tag!(li).child(icon).child(tag!(a, href: href).text(label)).child(tag!(p).text(about))
}

//! The words and buttons of each act.

mod diagnosis;
mod ending;
mod pager;
mod postmortem;
mod prevention;
mod slos;

pub use postmortem::account;

use super::Host;
use super::session::{Press, Session};
use crate::SLUG;
use crate::address::Act;
use crate::cases::CASES;
use design_sim::case::{Case, Ending, clock};
use lab_kit::measure::numbers::count;
use widgets::tag;
use widgets::tag::Tag;
use yew::{Callback, MouseEvent, NodeRef};

pub struct Side<'a> {
    pub session: &'a Session,
    pub host: &'a Host,
    pub send: &'a Callback<Press>,
    pub copy_link: Callback<MouseEvent>,
    pub heading: &'a NodeRef,
}

fn paragraph(class: Option<&'static str>, text: &str) -> Option<Tag> {
    (!text.is_empty()).then(|| tag!(p, class: class).text(text.to_owned()))
}

pub fn disclaimer(case: &Case) -> Option<Tag> {
    (!case.after.is_empty()).then(|| {
        tag!(p, class: "empty")
            .text(format!("A model after {}. Its sizes and times are invented.", case.after))
    })
}

fn outcome(ending: &Ending) -> String {
    let recovery = ending.well_at.map_or("Requests still fail at the end".to_owned(), |at| {
        format!("Recovered at {}", clock(at))
    });
    let harms = [
        (ending.failed, "Failed requests"),
        (ending.harm.duplicates, "Requests that took effect twice or more"),
        (ending.unwritten, "Writes left undone"),
    ];
    let done = harms.into_iter().filter(|(number, _)| *number > 0);
    done.fold(recovery, |all, (number, what)| format!("{all}. {what}:\u{a0}{}", count(number)))
        + "."
}

impl Side<'_> {
    pub fn draw(&self) -> Tag {
        let session = self.session;
        match (session.address.act, &session.diagnosis, session.ending()) {
            (Act::Stop, Some(diagnosis), _) => self.diagnosis(diagnosis),
            (Act::Stop, _, Some(ending)) => self.ending(ending),
            (Act::Stop, ..) => self.pager(),
            (Act::Review, ..) => self.postmortem(),
            (Act::Prevent, ..) => self.prevention(),
        }
    }

    /// Each screen has a key of its own, so its heading is new and takes the focus.
    fn column(&self, key: &'static str, head: Tag, body: Tag) -> Tag {
        tag!(div, class: "oc-column")
            .child(tag!(div, class: "oc-side").key(key).child(head).child(body))
    }

    fn head(&self, tone: &'static str, title: &str) -> Tag {
        let (session, redraw) = (self.session, self.send.reform(|()| Press::Notice(String::new())));
        let heading = tag!(h1, class: tone, tabindex: "-1").node_ref(self.heading.clone());
        let warning = tag!(p, class: "error", role: "alert", hidden: session.warning.is_empty());
        let is_shown = session.ending().is_some_and(|ending| ending.is_won) && session.is_own;
        let has_left_win = session.win.is_some() && session.address.act == Act::Stop && !is_shown;
        let win = tag!(p, hidden: !has_left_win)
            .child(tag!(b, class: "tone-ok").text("✓ You have mitigated it. "))
            .child(self.button("plain", "Show that run", Press::Return));
        tag!(div, class: "oc-head")
            .maybe(session.address.shipped.and_then(|case| (self.host.place)(case.key, &redraw)))
            .child(heading.text(title.to_owned()))
            .child(warning.text(session.warning.clone()))
            .child(win)
    }

    fn button(&self, class: &'static str, name: &'static str, press: Press) -> Tag {
        tag!(button, class: class).text(name).clicked(self.send.reform(move |_| press.clone()))
    }

    fn copy_button(&self) -> Tag {
        tag!(button).text("Share this win").clicked(self.copy_link.clone())
    }

    fn next_case(&self) -> Tag {
        let own = self.session.address.shipped;
        let next = own.and_then(|own| CASES.iter().skip_while(|case| case.key != own.key).nth(1));
        let (path, name) = next.map_or((String::new(), "All outages"), |next| {
            (["/", next.key].concat(), "The next outage")
        });
        tag!(a, class: "button", href: format!("#/lab/{SLUG}{path}")).text(name)
    }
}

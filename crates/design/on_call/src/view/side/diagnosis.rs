//! The question for the cause, and its answer.

use super::{Side, paragraph};
use crate::address::Act;
use crate::view::session::{Diagnosis, Press};
use design_sim::case::{CAUSES, Cause};
use widgets::tag;
use widgets::tag::Tag;

impl Side<'_> {
    pub(super) fn diagnosis(&self, diagnosis: &Diagnosis) -> Tag {
        let choice = |cause: &'static Cause| {
            let radio = tag!(input, "type": "radio", name: "cause")
                .checked(diagnosis.suspect == Some(cause))
                .changed(self.send.reform(move |_| Press::Suspect(cause)));
            tag!(label)
                .child(radio)
                .child(tag!(b).text(cause.name))
                .child(tag!(small).text(cause.definition))
        };
        let causes = tag!(div, class: "oc-causes", role: "radiogroup", "aria-label": "Cause")
            .children(CAUSES.iter().map(choice));
        let confirm = tag!(button, class: "go", disabled: diagnosis.suspect.is_none())
            .text("Check my diagnosis")
            .clicked(self.send.reform(|_| Press::Confirm));
        let onwards = tag!(div, class: "row oc-onwards").child(confirm).child(self.button(
            "",
            "Not yet",
            Press::Act(Act::Stop),
        ));
        let head = self.head("", "What was the cause?").child(tag!(p).text(
            "Name what made the harm go on, and not its trigger. The charts are still open.",
        ));
        self.column("diagnosis", head, tag!(div, class: "oc-body").child(causes).child(onwards))
    }

    /// The usual name of the outage, whether the player has named its cause, and the charts that show that.
    pub(super) fn pattern(&self) -> Option<Tag> {
        let (case, named) = (self.session.case(), self.session.address.cause);
        let verdict = named.zip(case.causes.first()).map(|(named, main)| {
            let (own, right) = (named.name, main.name);
            let (tone, words) = match case.causes.iter().position(|cause| *cause == named) {
                Some(0) => ("tone-ok", format!("✓ The diagnosis is right: {own}.")),
                Some(_) => {
                    ("tone-ok", format!("✓ {own} is a part of it. The main cause: {right}."))
                }
                None => {
                    ("tone-lost", format!("✕ The diagnosis is wrong: {own}. The cause: {right}."))
                }
            };
            tag!(p, class: tone).text(words)
        });
        (!case.pattern.is_empty()).then(|| {
            tag!(section, class: "oc-pattern")
                .child(tag!(h2).text(case.pattern.clone()))
                .maybe(verdict)
                .maybe(paragraph(None, &case.evidence))
        })
    }
}

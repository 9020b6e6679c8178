//! The side of the third act: the way to the whiteboard, and the player's solution.

use super::{Side, disclaimer, paragraph};
use crate::view::session::Press;
use design::Design;
use design::differences::differences;
use widgets::tag;
use widgets::tag::Tag;

/// The board writes out the needs that a task only implies. They are no change by the player.
fn changes(solution: &Design, task: &Design) -> String {
    let mut own = solution.clone();
    for (flow, given) in own.flows.iter_mut().zip(&task.flows) {
        flow.needs.clone_from(&given.needs);
    }
    differences(&own, task)
}

impl Side<'_> {
    pub(super) fn prevention(&self) -> Tag {
        let (session, case) = (self.session, self.session.case());
        let task = case.prevention.as_ref().expect("only a case with a task has a third act");
        let open = |class: &'static str, name: String, solution: Option<String>| {
            let address = session.address.write(session.playback.fingerprint(session.address.at));
            let (task, open) = (task.text.clone(), self.host.open_task);
            let on_failure = self.send.reform(Press::Notice);
            tag!(button, class: class).text(name).on_click(move |_| {
                on_failure.emit("Opening the whiteboard…".to_owned());
                open(&address, &task, solution.as_deref(), on_failure.clone());
            })
        };
        let shipped = |text: &str| {
            let Design { title, about, .. } = Design::read(text).unwrap_or_default();
            tag!(div)
                .child(tag!(p).child(open("plain", title, Some(text.to_owned()))))
                .maybe(paragraph(Some("empty"), &about))
        };
        let solutions = session.address.shipped.map(|case| {
            tag!(details)
                .child(tag!(summary).text("Two solutions"))
                .children(case.solutions.map(shipped))
        });
        let slos = |name: &'static str| tag!(section).child(tag!(h2).text(name)).child(self.slos());
        let body = tag!(div, class: "oc-body");
        let Some(own) = &session.solution else {
            let head = self.head("", &task.design.title).maybe(paragraph(None, &task.design.about));
            let body = body
                .child(open("go", "Fix it on the whiteboard".to_owned(), None))
                .child(slos("The design as it is"))
                .maybe(solutions)
                .child(tag!(p).child(self.next_case()));
            return self.column("task", head, body.maybe(disclaimer(case)));
        };
        let head = self
            .head("tone-ok", "✓ The outage is prevented")
            .maybe(
                paragraph(None, &case.pattern)
                    .map(|pattern| pattern.text(": your design survives it, with nobody on call.")),
            )
            .child(tag!(div, class: "row").child(self.copy_button()).child(self.next_case()));
        let change = tag!(section)
            .child(tag!(h2).text("What you changed"))
            .maybe(paragraph(None, &changes(&own.design, &task.design)))
            .child(tag!(p).child(open(
                "plain",
                "Open your design".to_owned(),
                Some(own.text.to_string()),
            )));
        let body = body.child(change).child(slos("In the first of its five runs")).maybe(solutions);
        self.column("prevented", head, body.maybe(disclaimer(case)))
    }
}

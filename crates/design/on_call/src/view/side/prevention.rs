//! The side of the third act: the way to the whiteboard, and the player's solution.

use super::{Side, disclaimer, paragraph};
use crate::view::session::Press;
use design::Design;
use design::differences::differences;
use design_sim::case::TASK_TITLE;
use widgets::tag;
use widgets::tag::Tag;

/// The board writes out the needs that a task only implies. They are no change by the player.
fn changes(solution: &Design, task: &Design) -> String {
    let mut own = Design { title: task.title.clone(), ..solution.clone() };
    for (flow, given) in own.flows.iter_mut().zip(&task.flows) {
        flow.needs.clone_from(&given.needs);
    }
    differences(&own, task)
}

impl Side<'_> {
    pub(super) fn prevention(&self) -> Tag {
        let (session, case) = (self.session, self.session.case());
        let task = case.prevention.as_ref().expect("only a case with a task has a third act");
        let open_under =
            |task: &str, class: &'static str, name: String, solution: Option<String>| {
                let address = session.link_so_far();
                let (task, open) = (task.to_owned(), self.host.open_task);
                let on_failure = self.send.reform(Press::Notice);
                tag!(button, class: class).text(name).on_click(move |_| {
                    on_failure.emit("Opening the whiteboard…".to_owned());
                    open(&address, &task, solution.as_deref(), on_failure.clone());
                })
            };
        let open = |class, name, solution| open_under(&task.text, class, name, solution);
        // A solution has the faults and SLOs of its own task.
        let earlier = session.earlier_solution.as_ref().map(|text| {
            let again = case.graft(text).ok().map(|grafted| {
                let (title, about) = (task.design.title.clone(), task.design.about.clone());
                let design = Design { title, about, ..(*grafted.model.design).clone() };
                open("", "Judge it again".to_owned(), Some(design.write()))
            });
            let as_stored =
                open_under(text, "plain", "Open your design".to_owned(), Some(text.clone()));
            tag!(section)
                .child(tag!(h2).text("Your earlier solution"))
                .child(tag!(p).text("It met easier SLOs. For this task, it counts after an edit."))
                .child(tag!(div, class: "row").maybe(again).child(as_stored))
        });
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
            let head = self.head("", TASK_TITLE).maybe(paragraph(None, &task.design.about));
            let body = body
                .child(open("go", "Fix it on the whiteboard".to_owned(), None))
                .maybe(earlier)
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

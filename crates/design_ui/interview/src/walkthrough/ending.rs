//! The end of a walkthrough: its steps in short, and where to go from there.

use super::sidebar::Sidebar;
use design::Design;
use design_catalog::interviews::LIST;
use design_review::marks::plain;
use lab_kit::document;
use widgets::tag;
use widgets::tag::Tag;

const LAST_WORDS: &str = "This structure is the model answer of the mock interview, in which you draw it yourself. \
    On the board you can edit it while it runs.";
const ON_THE_BOARD: &str = "This is the design that you have built. Try the slider “Load”, or press a component \
    and then “Kill”.";

impl Sidebar<'_> {
    pub fn recap(&self, body: Tag) -> Tag {
        let steps = self.walkthrough.steps.iter().map(|step| {
            tag!(li)
                .child(tag!(small).text(plain(&step.title)))
                .child(self.text(tag!(b), &step.choices[step.kept].label))
        });
        body.child(tag!(ol, class: "walk-recap").children(steps)).child(tag!(p).text(LAST_WORDS))
    }

    pub fn ways_on(&self, actions: Tag) -> Tag {
        let design = Design {
            title: self.problem.name.to_owned(),
            about: ON_THE_BOARD.to_owned(),
            ..self.walkthrough.last()
        };
        let board = (self.host.board)(["design=", &document::pack(&design.text())].concat());
        let next = LIST.iter().cycle().skip_while(|problem| problem.key != self.problem.key).nth(1);
        actions
            .child(tag!(a, class: "button walk-board", href: board).text("Try it on the board"))
            .child(
                tag!(a, class: "button", href: (self.host.counterpart)(self.problem.key))
                    .text("Take the mock interview"),
            )
            .maybe(next.map(|next| {
                tag!(a, class: "button", href: (self.host.link)(next.key))
                    .text(["Next: ", next.name].concat())
            }))
    }
}

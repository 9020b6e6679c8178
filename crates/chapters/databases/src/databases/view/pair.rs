//! One SQL store beside one NoSQL store, each with the pages of the latest request.

use super::super::reader::Plan;
use super::super::shop::{Grade, Shop};
use super::super::store::Layout;
use super::super::words;
use super::Picture;
use lab_kit::measure::numbers::counted;
use widgets::circle::Place;
use widgets::diagram::{Colour, Rect, Size, label};
use widgets::tag;
use widgets::tag::Tag;

impl Picture<'_> {
    pub fn pair(&self, shop: &Shop) -> Tag {
        let at = self.canvas.pick(Place::new(10.0, 28.0), Place::new(8.0, 22.0));
        let title = label(at, self.title(shop)).start().bold();
        tag!(g).child(title.size(self.canvas.pick(Size::Large, Size::Normal))).children(
            Layout::PAIR.into_iter().enumerate().map(|(nth, it)| self.side(shop, it, nth)),
        )
    }

    /// A store below its name and what the request has cost it. A phone has no room for a look into a page.
    fn side(&self, shop: &Shop, layout: Layout, nth: usize) -> Tag {
        let area = match self.canvas.is_wide {
            true => Rect::new(6.0, 54.0, 688.0, 322.0).column(nth, 2, 32.0),
            false => [Rect::new(5.0, 40.0, 332.0, 222.0), Rect::new(5.0, 272.0, 332.0, 146.0)][nth],
        };
        let page = self.canvas.is_wide.then_some(Rect { y: 388.0, height: 129.0, ..area });
        let (light, line) = (self.light(layout), self.canvas.pick(23.0, 19.0));
        let pages = counted(light.count, "page");
        let (cost, colour) = match self.asked() {
            Some(asked) if asked.grade(layout) == Grade::Wrong => {
                let reply = asked.reply(layout);
                let [given, truth] =
                    [&reply.answer, &asked.truth].map(|it| words::answer(asked.question.topic, it));
                let wrong = if given == truth {
                    "wrong ids".to_owned()
                } else {
                    format!("{given}, not {truth}")
                };
                let has_index = matches!(reply.plan, Plan::Only(_) | Plan::Through(_));
                (
                    ["✕ ", &wrong, if has_index { ": stale index" } else { "" }].concat(),
                    Colour::Lost,
                )
            }
            Some(asked) => {
                (format!("{pages} read: {}", words::plan(asked.reply(layout).plan)), light.colour)
            }
            None if light.trace.is_some() => (pages + " changed", light.colour),
            None => ("each box is a page of a disk".to_owned(), Colour::Soft),
        };
        let corner = area.at(0.0, 0.0).moved(0.0, 11.0);
        let name = [["SQL: ", "NoSQL: "][nth], layout.title()].concat();
        let head = 2.0 * line + 6.0;
        let files = Rect { y: area.y + head, height: area.height - head, ..area };
        tag!(g)
            .child(
                label(corner, name)
                    .start()
                    .bold()
                    .size(self.canvas.pick(Size::Large, Size::Normal)),
            )
            .child(label(corner.moved(0.0, line), cost).start().bold().colour(colour))
            .child(self.store(shop, layout, &[], files, page))
    }
}

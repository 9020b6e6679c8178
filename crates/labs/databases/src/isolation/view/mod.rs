//! The picture: each transaction's statements in a column, with time running down, and the rows between the columns.

mod columns;
mod editor;
mod layout;
mod levels;
mod recorded;
mod table;
mod tools;
mod verdict;

use super::examples::Example;
use super::model::Isolation;
use super::program::NAMES;
use columns::Entry;
use kernel::Frame;
use lab_kit::view::{Scene, View};
use lab_kit::web::real::Real;
use lab_kit::{Chunk, Lab, chunk};
use layout::Layout;
use table::Table;
use widgets::diagram::{Canvas, Colour, arrow, spotlight};
use widgets::tag;
use widgets::tag::Tag;
use widgets::way::Way;
use yew::Html;

/// The colour of each transaction. Green, amber and red are left for how things stand.
const COLOURS: [Colour; 3] = [Colour::Owner(0), Colour::Owner(2), Colour::Owner(5)];

impl View for Isolation {
    const STYLE: &'static str = include_str!("../style.css");
    const COLOURS: &'static [(&'static str, Colour)] =
        &[(NAMES[0], COLOURS[0]), (NAMES[1], COLOURS[1]), (NAMES[2], COLOURS[2])];

    fn stage(frame: &Frame<'_, Self>, scene: &Scene) -> Html {
        let Frame { model, state, .. } = *frame;
        let layout = Layout::new(Canvas::of(scene.width), state.round.clients.len());
        let (table, entries) =
            (Table::new(model, state, &layout), columns::entries(model, state, &layout));
        let column = |who| columns::column(frame, &layout, &entries, who, &scene.callbacks.act);
        let latest = entries[..state.steps.0.len()].last();
        let latest = latest.filter(|_| model.is_by_hand() && !state.round.is_over());
        let parts = tag!(g, class: "isolation")
            .children((0..state.round.clients.len()).map(column))
            .maybe(latest.map(|it| spotlight(it.rect.inset(2.0, 2.0), it.colour)))
            .child(table.draw())
            .maybe(layout.canvas.is_wide.then(|| arrows(&entries, &table)))
            .maybe(
                (model.settings.program == Example::Own)
                    .then(|| editor::shortcut(layout.shortcut())),
            )
            .child(verdict::draw(model, state, &layout));
        layout.canvas.svg(model.summary(state)).child(parts).into()
    }

    fn topic(_: &Frame<'_, Self>, scene: &Scene, _: &str) -> Html {
        levels::draw(Canvas::of(scene.width))
    }

    fn below(frame: &Frame<'_, Self>, scene: &Scene) -> Option<Html> {
        Some(tools::draw(frame.model, scene))
    }

    fn real() -> Option<&'static Chunk<Real>> {
        static REAL: Chunk<Real> =
            chunk!(real_isolation: Real = Real::in_terminal(recorded::panel));
        Some(&REAL)
    }
}

/// An arrow from each version to the statement that read it, and from each write to its version.
fn arrows(entries: &[Entry], table: &Table) -> Tag {
    let arrows = entries.iter().flat_map(|entry| {
        let touched = (0..).zip(entry.touched).filter_map(|(row, it)| table.tile(row, it?.into()));
        touched.map(|tile| {
            // 1 where the table is to the right of the statement, and −1 where it is to the left.
            let side = (tile.x - entry.rect.x).signum();
            let start = entry.rect.at(0.5 + side / 2.0, 0.5);
            let end = tile.at(0.5 - side / 2.0, if entry.is_write { 0.68 } else { 0.36 });
            let mut bend = start;
            bend.x = end.x - side * layout::GAP;
            let curve = Way::bent(bend, (side * 22.0, 0.0), end, (-side * 30.0, 0.0));
            let way = if (bend.x - start.x).abs() > 1.0 {
                Way::straight(start, bend).then(curve)
            } else {
                curve
            };
            arrow(if entry.is_write { way } else { way.reversed() }).colour(entry.colour)
        })
    });
    tag!(g).children(arrows)
}

//! The diagram of a design without a run.

use super::form::note;
use design_interview::task::structure;
use design_sim::simulation::Simulation;
use design_size::{Limit, Sheet};
use whiteboard_picture::draw::reading::Reading;
use whiteboard_picture::draw::stage::Board;
use whiteboard_picture::draw::{rect, stickies};
use whiteboard_review::page::sizing;
use widgets::diagram::Canvas;
use widgets::path::length;
use widgets::tag;
use widgets::tag::Tag;

/// The width of a diagram beyond which a laptop would shrink its labels. Its calls go downwards there too.
const LONG: f64 = 900.0;

/// A sized design. One at a limit shows only its structure, since no size is right.
pub fn of_sheet(sheet: &Sheet) -> Tag {
    match sheet.limits.is_empty() && sheet.design.validate().is_ok() {
        true => draw(&sheet.design.write(), false),
        false => {
            with_limits(&structure::of(&sheet.design, &sheet.design).write(), true, &sheet.limits)
        }
    }
}

/// That diagram above its arithmetic.
pub fn with_arithmetic(sheet: &Sheet) -> Tag {
    tag!(div, class: "mock-sheet", role: "group", "aria-label": "Sizes", tabindex: "0")
        .child(of_sheet(sheet))
        .child(sizing::arithmetic(sheet))
}

/// It has a wide and a narrow layout. The style sheet chooses, so a phone prints the wide one.
pub fn draw(text: &str, is_structure: bool) -> Tag {
    with_limits(text, is_structure, &[])
}

fn with_limits(text: &str, is_structure: bool, limits: &[Limit]) -> Tag {
    let Ok(model) = Simulation::of_text(text) else {
        return note("The design is damaged, so it has no diagram.");
    };
    let limits =
        limits.iter().map(|limit| (limit.component.clone(), limit.title.clone())).collect();
    let reading = Reading { is_structure, limits, ..Reading::at_rest(model) };
    let design = &reading.model.design;
    let names: Vec<_> = design.components.iter().map(|component| component.name.as_str()).collect();
    let picture = |class: &'static str, board: Board| {
        let view = rect(board.layout.extent).inset(-10.0, -10.0);
        tag!(svg, class: class, role: "img", "aria-label": ["The design: ", &names.join(", ")].concat(),
            width: view.width * 1.25, viewBox: [view.x, view.y, view.width, view.height].map(length).join(" "))
        .child(board.draw(&reading, None))
        .child(stickies::draw(&board.layout.stickies))
    };
    let wide = Board::printed(&reading, Canvas::WIDE);
    tag!(div, class: "mock-diagram wb-picture", "data-long": rect(wide.layout.extent).width > LONG)
        .child(picture("picture mock-wide", wide))
        .child(picture("picture mock-narrow", Board::printed(&reading, Canvas::NARROW)))
}

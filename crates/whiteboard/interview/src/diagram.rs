//! The diagram of a design without a run.

use super::form::note;
use design_sim::simulation::Simulation;
use whiteboard_picture::draw::reading::Reading;
use whiteboard_picture::draw::stage::Board;
use whiteboard_picture::draw::{rect, stickies};
use whiteboard_picture::places::pins;
use widgets::diagram::Canvas;
use widgets::path::length;
use widgets::tag;
use widgets::tag::Tag;

/// It has a wide and a narrow layout. The style sheet chooses, so a phone prints the wide one.
pub fn draw(text: &str) -> Tag {
    let Ok(reading) = Simulation::of_text(text).map(Reading::at_rest) else {
        return note("The design is damaged, so it has no diagram.");
    };
    let design = &reading.model.design;
    let names: Vec<_> = design.parts.iter().map(|part| part.name.as_str()).collect();
    let picture = |class: &'static str, board: Board| {
        let view = rect(board.layout.extent).inset(-10.0, -10.0);
        tag!(svg, class: class, role: "img", "aria-label": ["The design: ", &names.join(", ")].concat(),
            width: view.width * 1.2, viewBox: [view.x, view.y, view.width, view.height].map(length).join(" "))
        .child(board.draw(&reading, None))
        .child(stickies::draw(&board.layout.stickies))
    };
    tag!(div, class: "mock-diagram wb-picture")
        .child(picture("picture mock-wide", Board::printed(&reading)))
        .child(picture(
            "picture mock-narrow",
            Board::endless(&reading, &pins(design), Canvas::NARROW),
        ))
}

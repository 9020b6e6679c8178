//! The lab's two pictures and its own column.
//!
//! `reading` gathers what the network shows of a frame, `layout` says where it stands, and `stage` draws it.
//! `sequence` draws the whole run, and `switch` chooses between the two.

mod code;
mod foot;
mod headline;
mod layout;
mod panel;
mod reading;
mod sequence;
mod side;
mod stage;
mod step;
mod switch;
#[cfg(test)]
mod tests;
mod traffic;
mod values;
mod wires;

use super::OwnProtocol;
use super::exercises::Example;
use code::Excerpt;
use kernel::Frame;
use lab_kit::Chunk;
use lab_kit::guide::TextJudge;
use lab_kit::view::side::Side;
use lab_kit::view::space_time::SpaceTime;
use lab_kit::view::{Scene, View};
use lab_kit::web::real::Work;
use reading::{Foot, Reading};
use step::Step;
use widgets::circle::Place;
use widgets::diagram::{Canvas, Colour, Fill, Icon, Rect, icon, spotlight};
use widgets::legend::Sign;
use yew::Html;

const CLASS: &str = "op-picture";
const ORIGIN: Place = Place { x: 0.0, y: 0.0 };
const SAMPLE: Rect = Rect::new(-13.0, -7.0, 26.0, 14.0);

impl View for OwnProtocol {
    const STYLE: &'static str =
        concat!(include_str!("style.css"), include_str!("sequence/style.css"));
    const SIGNS: &'static [Sign] = &[
        Sign::usual(
            CLASS,
            22,
            || spotlight(Rect::around(ORIGIN, 9.0, 9.0), stage::colour(0)),
            "a handler ran on this server",
        ),
        Sign::usual(CLASS, 28, || SAMPLE.draw("op-changed", 3.0), "changed by this step"),
        Sign::usual(
            CLASS,
            28,
            || SAMPLE.draw(Fill::Tint.class(stage::colour(0)), 7.0),
            "a message: press it to drop it",
        ),
        Sign::rare(CLASS, 16, || stage::clock(0.7), "a timer: press it to fire it"),
        Sign::rare(
            CLASS,
            20,
            || icon(Icon::Disk, ORIGIN, 18.0).draw(),
            "on the disk: it survives a crash",
        ),
    ];
    const COLOURS: &'static [(&'static str, Colour)] = &[
        ("n1", stage::colour(0)),
        ("n2", stage::colour(1)),
        ("n3", stage::colour(2)),
        ("lost", Colour::Lost),
    ];
    const SPACE_TIME: Option<SpaceTime> = None;

    fn stage(frame: &Frame<'_, Self>, scene: &Scene) -> Html {
        switch::draw(frame, scene.width, Self::topic(frame, scene, ""))
    }

    fn topic(frame: &Frame<'_, Self>, scene: &Scene, topic: &str) -> Html {
        let canvas = Canvas::of(scene.width);
        stage::draw(Reading::of(frame, foot_of(frame, topic, canvas)), canvas, &scene.callbacks)
    }

    fn side() -> Option<&'static Chunk<Side>> {
        Some(&side::SIDE)
    }

    fn side_work() -> Option<&'static Chunk<Work>> {
        Some(&side::worker::WORK)
    }

    fn judge() -> Option<&'static Chunk<TextJudge>> {
        static JUDGE: Chunk<TextJudge> =
            lab_kit::chunk!(page_judge_own_protocol: TextJudge = super::judge::deliberate);
        Some(&JUDGE)
    }
}

/// What stands below the servers while a stop speaks of a topic. Three topics are the repairs of the story.
fn foot_of(frame: &Frame<'_, OwnProtocol>, topic: &str, canvas: Canvas) -> Foot {
    let (model, room) = (frame.model, foot::code_room(canvas));
    let repair_of = |earlier: Example| {
        Foot::Code(Excerpt::of_repair(
            earlier.source(model.params.exercise),
            model.script.source(),
            room,
        ))
    };
    match topic {
        "servers" => Foot::Nothing,
        "code" => Foot::Code(Excerpt::of_handler(frame, room)),
        "resend" => repair_of(Example::Opening),
        "disk" => repair_of(Example::Solution),
        "restart" => repair_of(Example::Disk),
        _ => Foot::Step(Step::of(frame)),
    }
}

//! The lab's picture: three lanes on one time axis, with what becomes of the dish and the rider in each.

mod lane;
mod picture;
mod table;

use super::CommitRace;
use kernel::Frame;
use lab_kit::Lab;
use lab_kit::view::{Scene, View};
use widgets::diagram::{Canvas, Colour};
use yew::Html;

impl View for CommitRace {
    const STYLE: &'static str =
        concat!(include_str!("../../shop/view/style.css"), include_str!("../style.css"));
    const COLOURS: &'static [(&'static str, Colour)] = &[
        ("lock", Colour::Lock),
        ("locks", Colour::Lock),
        ("in doubt", Colour::Wait),
        ("half done", Colour::Lost),
    ];

    fn stage(frame: &Frame<'_, CommitRace>, scene: &Scene) -> Html {
        let canvas = Canvas::of(scene.width);
        canvas.svg(frame.model.summary(frame.state)).child(picture::timeline(frame, canvas)).into()
    }

    /// The one topic is the number of messages.
    fn topic(frame: &Frame<'_, CommitRace>, scene: &Scene, _: &str) -> Html {
        let (canvas, lanes) = (Canvas::of(scene.width), lane::lanes(frame));
        let counts = lanes.each_ref().map(|lane| format!("{}: {} messages.", lane.name, lane.sent));
        canvas.svg(counts.join(" ")).child(picture::messages(&lanes, canvas)).into()
    }

    fn below(frame: &Frame<'_, CommitRace>, _: &Scene) -> Option<Html> {
        Some(table::table(frame).into())
    }
}

//! The lab's picture: one order as a chain of steps, with the compensations on the way back.

mod chain;
mod picture;

use super::Saga;
use crate::shop::view::{self, Source, signs};
use chain::Chain;
use kernel::Frame;
use lab_kit::Lab;
use lab_kit::view::{Scene, View};
use widgets::diagram::Colour;
use widgets::legend::Sign;
use yew::Html;

impl View for Saga {
    const STYLE: &'static str = view::STYLE;
    const SIGNS: &'static [Sign] = &[signs::TIMER];
    const COLOURS: &'static [(&'static str, Colour)] = &[("compensation", Colour::Wait)];

    fn stage(frame: &Frame<'_, Saga>, scene: &Scene) -> Html {
        let source = Source::alone(frame, frame.model.summary(frame.state));
        let mut shown = source.shown();
        // The wire to the customers has room for one word.
        for message in &mut shown.messages {
            match message.text.rsplit(' ').next() {
                Some("confirmed") => "done".clone_into(&mut message.text),
                Some("refused") => "refused".clone_into(&mut message.text),
                _ => {}
            }
        }
        picture::draw(&Chain::of(&source, &shown), shown, scene)
    }
}

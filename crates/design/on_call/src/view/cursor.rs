//! The moment whose values the charts show. A mouse, a finger or the arrow keys choose it.

use design_sim::case::SECOND;
use std::rc::Rc;
use whiteboard_picture::draw::readout::{instant, values};
use whiteboard_picture::draw::size::Measured;
use whiteboard_picture::draw::strips::Strips;
use widgets::circle::Place;
use widgets::diagram::Rect;
use widgets::tag::Tag;
use yew::html::{onblur, onpointercancel, onpointerdown, onpointerleave, onpointermove};
use yew::prelude::*;

/// The most presses of an arrow key from one end of the axis to the other.
const STEPS: u64 = 60;

#[derive(Clone, Copy, Default)]
pub enum Cursor {
    #[default]
    Hidden,
    /// The pixel under a mouse. Its moment changes as the axis grows.
    Hovering(f64),
    /// The instant that a finger or a key has chosen.
    Placed(u64),
}

/// The numbers are pixels of the window.
pub enum Gesture {
    Hover(i32),
    Touch(i32),
    Click(i32),
    Step { is_back: bool },
    Leave,
}

impl Cursor {
    /// Returns the second to which a click moves the playhead. A finger only reads, because it cannot hover.
    pub fn follow(&mut self, gesture: Gesture, all: &Strips, size: &Measured) -> Option<u32> {
        let within = |x: i32| size.within(Place::new(x.into(), 0.0)).x;
        let under = |x| instant(all.axis(size.area), within(x));
        *self = match gesture {
            Gesture::Click(_) if matches!(self, Cursor::Placed(_)) => *self,
            Gesture::Click(x) => return Some(((under(x) + SECOND / 2) / SECOND) as u32),
            Gesture::Hover(x) => Cursor::Hovering(within(x)),
            Gesture::Touch(x) => Cursor::Placed(under(x)),
            Gesture::Step { is_back } => {
                let at = self.instant(all, size.area).unwrap_or(all.now);
                let step = all.end.div_ceil(STEPS * SECOND) * SECOND;
                Cursor::Placed(if is_back { at.saturating_sub(step) } else { at + step })
            }
            Gesture::Leave => Cursor::Hidden,
        };
        None
    }

    /// It stays within what was measured.
    fn instant(self, all: &Strips, area: Rect) -> Option<u64> {
        let at = match self {
            Cursor::Hovering(x) if x >= all.axis(area).start => instant(all.axis(area), x),
            Cursor::Placed(at) => at,
            _ => return None,
        };
        let samples = &all.rows.first()?.lines[0].timeline.samples;
        Some(at.clamp(samples.first()?.end, samples.last()?.end).min(all.end))
    }

    pub fn draw(self, all: &Strips, area: Rect) -> Option<Tag> {
        self.instant(all, area).map(|at| values(all, all.axis(area), at))
    }
}

/// Lets the element of the charts hear the gestures. The values stay after a finger has lifted.
pub fn listen(charts: Tag, send: &Callback<Gesture>) -> Tag {
    let is_touch = |event: &PointerEvent| event.pointer_type() == "touch";
    let point = send.reform(move |event: PointerEvent| match is_touch(&event) {
        true => Gesture::Touch(event.client_x()),
        false => Gesture::Hover(event.client_x()),
    });
    let (on_leave, on_key) = (send.clone(), send.clone());
    let leave = move |event: PointerEvent| {
        if !is_touch(&event) {
            on_leave.emit(Gesture::Leave);
        }
    };
    let key = move |event: KeyboardEvent| match &*event.key() {
        "ArrowLeft" => on_key.emit(Gesture::Step { is_back: true }),
        "ArrowRight" => on_key.emit(Gesture::Step { is_back: false }),
        "Escape" => on_key.emit(Gesture::Leave),
        _ => {}
    };
    charts
        .on(Rc::new(onpointerdown::Wrapper::new(point.clone())))
        .on(Rc::new(onpointermove::Wrapper::new(point)))
        .on(Rc::new(onpointerleave::Wrapper::new(leave.into())))
        .on(Rc::new(onpointercancel::Wrapper::new(send.reform(|_| Gesture::Leave))))
        .on(Rc::new(onblur::Wrapper::new(send.reform(|_| Gesture::Leave))))
        .pressed(key.into())
}

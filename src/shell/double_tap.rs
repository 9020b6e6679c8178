//! The second tap of a double tap is ignored where it would do something else than the first.

use crate::shell::browser;
use gloo::events::{EventListener, EventListenerOptions, EventListenerPhase};
use gloo::timers::callback::Timeout;
use wasm_bindgen::JsCast;
use web_sys::{Element, MouseEvent};

/// The usual limit for a double click in desktop systems, in milliseconds.
const DOUBLE_TAP_MS: u32 = 500;
/// Two taps at most so many pixels apart are in the same place.
const NEAR: i32 = 24;
/// The buttons that change a run, and those of the story, of a walkthrough and of a lesson's figure.
const BUTTONS: &str = ":is(.play-step, .play-outcome, .actions, .figure-keys, .guesses, .walk, \
                       .guide:is([data-kind=story], [data-kind=ask], [data-kind=end])) button";

/// A press by mouse or finger.
#[derive(Clone)]
struct Tap {
    at: (i32, i32),
    ms: f64,
    /// What its button said. A button with `data-once` says nothing, so that it never counts as the same.
    label: Option<String>,
}

impl Tap {
    fn is_same(&self, button: &Element) -> bool {
        self.label.is_some() && self.label == label(button)
    }

    /// Until the double tap is over, another button in this place does not answer the pointer.
    fn hold_successor(&self) {
        let document = gloo::utils::document();
        let there = document.element_from_point(self.at.0 as f32, self.at.1 as f32);
        if let Some(button) = there.and_then(button_of).filter(|button| !self.is_same(button)) {
            _ = button.set_attribute("data-held", "");
            Timeout::new(DOUBLE_TAP_MS, move || _ = button.remove_attribute("data-held")).forget();
        }
    }
}

fn label(button: &Element) -> Option<String> {
    button.text_content().filter(|_| !button.has_attribute("data-once"))
}

fn button_of(element: Element) -> Option<Element> {
    element.closest(BUTTONS).ok()?
}

/// Guards the page's buttons while the listener lives.
pub fn listen() -> EventListener {
    let mut latest: Option<Tap> = None;
    let options = EventListenerOptions { phase: EventListenerPhase::Capture, passive: false };
    EventListener::new_with_options(&browser::window(), "click", options, move |event| {
        // A click by the keyboard has no count.
        let Some(click) = event.dyn_ref::<MouseEvent>().filter(|click| click.detail() > 0) else {
            return;
        };
        let Some(button) = event.target().and_then(|it| button_of(it.dyn_into().ok()?)) else {
            return;
        };
        let tap = Tap {
            at: (click.client_x(), click.client_y()),
            ms: event.time_stamp(),
            label: label(&button),
        };
        let is_second = |first: &Tap| {
            let distance = (tap.at.0 - first.at.0).abs().max((tap.at.1 - first.at.1).abs());
            tap.ms - first.ms < f64::from(DOUBLE_TAP_MS)
                && distance <= NEAR
                && !first.is_same(&button)
        };
        if latest.as_ref().is_some_and(is_second) {
            event.prevent_default();
            return event.stop_propagation();
        }
        latest = Some(tap.clone());
        Timeout::new(0, move || tap.hold_successor()).forget();
    })
}

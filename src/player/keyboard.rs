//! The keyboard: one list from which the keys are read and the help sheet is written.

use crate::session::Msg;
use crate::shell::browser;
use gloo::events::{EventListener, EventListenerOptions, EventListenerPhase};
use wasm_bindgen::JsCast;
use web_sys::{Element, KeyboardEvent};
use yew::Callback;

/// What a key asks for.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Intent {
    /// Play or pause.
    Toggle,
    /// One step.
    Step,
    /// One step back.
    Back,
    /// The next stop of the story.
    NextStop,
    /// The stop before.
    PreviousStop,
    /// The mark after.
    MarkAfter,
    /// The mark before.
    MarkBefore,
    /// The start.
    ToStart,
    /// Slower.
    Slower,
    /// Faster.
    Faster,
    /// The first injected fault.
    Break,
    /// The preset again.
    Reset,
    /// Another seed.
    NewSeed,
    /// The help sheet.
    Help,
}

/// A key as [`KeyboardEvent::key`] names it, what the help sheet calls it, and what it does.
pub struct Binding {
    key: &'static str,
    /// What the help sheet calls the key.
    pub cap: &'static str,
    /// What the key does, in a few words.
    pub what: &'static str,
    intent: Intent,
}

/// All keys.
pub const BINDINGS: [Binding; 14] = [
    bind(" ", "Space", "play or pause", Intent::Toggle),
    bind("ArrowRight", "→", "one step", Intent::Step),
    bind("ArrowLeft", "←", "one step back", Intent::Back),
    bind("PageDown", "Page Down", "to the next stop of the story", Intent::NextStop),
    bind("PageUp", "Page Up", "to the previous stop", Intent::PreviousStop),
    bind(".", ".", "to the next mark on the timeline", Intent::MarkAfter),
    bind(",", ",", "to the previous mark", Intent::MarkBefore),
    bind("Home", "Home", "to the start", Intent::ToStart),
    bind("[", "[", "slower", Intent::Slower),
    bind("]", "]", "faster", Intent::Faster),
    bind("b", "b", "the button “Break it”", Intent::Break),
    bind("r", "r", "start the preset again", Intent::Reset),
    bind("n", "n", "start again from a new seed", Intent::NewSeed),
    bind("?", "?", "open or close this help", Intent::Help),
];

const fn bind(key: &'static str, cap: &'static str, what: &'static str, intent: Intent) -> Binding {
    Binding { key, cap, what, intent }
}

impl Intent {
    /// What a session does for it; `None` where it is the page's own matter.
    pub fn msg(self, has_ended: bool) -> Option<Msg> {
        Some(match self {
            Intent::Toggle if has_ended => Msg::Again,
            Intent::Toggle => Msg::Toggle,
            Intent::Step => Msg::Step,
            Intent::Back => Msg::Back,
            Intent::MarkAfter => Msg::MarkAfter,
            Intent::MarkBefore => Msg::MarkBefore,
            Intent::ToStart => Msg::ToStart,
            Intent::Slower => Msg::Slower,
            Intent::Faster => Msg::Faster,
            Intent::Break => Msg::Break,
            Intent::Reset => Msg::Reset,
            Intent::NewSeed => Msg::Reseed(browser::fresh_seed()),
            Intent::Help | Intent::NextStop | Intent::PreviousStop => return None,
        })
    }
}

/// Listens to the keys wherever the focus is, as long as the listeners live. Space is taken before the
/// element with the focus gets it: Enter presses a button. Firefox would press it when Space goes up.
pub fn listen(on: &Callback<Intent>) -> [EventListener; 3] {
    [("keydown", true), ("keyup", true), ("keydown", false)].map(|(kind, is_space)| {
        let phase = if is_space { EventListenerPhase::Capture } else { EventListenerPhase::Bubble };
        let (options, on) = (EventListenerOptions { phase, passive: false }, on.clone());
        EventListener::new_with_options(&browser::window(), kind, options, move |event| {
            let Some(event) = event.dyn_ref::<KeyboardEvent>() else { return };
            if let Some(intent) = heard(event).filter(|it| (*it == Intent::Toggle) == is_space) {
                event.prevent_default();
                event.stop_propagation();
                if kind == "keydown" && !(is_space && event.repeat()) {
                    on.emit(intent);
                }
            }
        })
    })
}

/// What a pressed key asks of the page: nothing while a person types, while a control has its own
/// use for the key, and with a modifier that belongs to the browser.
fn heard(event: &KeyboardEvent) -> Option<Intent> {
    if event.ctrl_key() || event.meta_key() || event.alt_key() || event.default_prevented() {
        return None;
    }
    let key = event.key();
    let target = event.target().and_then(|target| target.dyn_into::<Element>().ok());
    if target.is_some_and(|target| keeps(&target, &key)) {
        return None;
    }
    let intent = BINDINGS.iter().find(|binding| binding.key == key)?.intent;
    let is_at_top = || {
        browser::find("#main").is_some_and(|main| {
            main.get_bounding_client_rect().top() >= browser::head_height() - 1.0
        })
    };
    let is_meant = match intent {
        Intent::Help => true,
        // A clicker sends these. After the last stop, and in the lesson, they scroll.
        Intent::NextStop => {
            is_at_top() && browser::find(".guide:is([data-kind=story], [data-kind=ask])").is_some()
        }
        Intent::PreviousStop => {
            is_at_top()
                && browser::find(".guide:is([data-kind=story], [data-kind=ask], [data-kind=end])")
                    .is_some()
        }
        // Where no run is in sight, Space and Home scroll the page.
        _ => browser::find(".stage:not([data-reading] *)").is_some() && !is_replaced(),
    };
    is_meant.then_some(intent)
}

/// Whether a lab's column shows a player of its own, in the place of the page's.
pub fn is_replaced() -> bool {
    browser::find("[data-own-player]").is_some()
}

/// Whether an element has a use of its own for a key.
fn keeps(element: &Element, key: &str) -> bool {
    // Behind an open dialog nothing moves.
    if matches!(element.closest("dialog[open]"), Ok(Some(_))) {
        return key != "?";
    }
    // A lab's own column has an editor, and a lesson has figures, with keys of their own.
    if matches!(element.closest(".own-side, .lesson"), Ok(Some(_))) {
        return true;
    }
    if key == " " && matches!(element.closest("[data-kind=ask] button"), Ok(Some(_))) {
        return true;
    }
    let is_moving = matches!(key, "ArrowLeft" | "ArrowRight" | "Home");
    let role = element.get_attribute("role").unwrap_or_default();
    match element.tag_name().to_ascii_lowercase().as_str() {
        "textarea" | "select" => true,
        "input" => match element.get_attribute("type").as_deref() {
            Some("range") => is_moving,
            Some("checkbox") => key == " ",
            _ => true,
        },
        _ => match role.as_str() {
            "log" | "tab" => is_moving,
            "slider" => key != " ",
            "textbox" => true,
            _ => false,
        },
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn no_key_does_two_things_and_nothing_has_two_keys() {
        for (nth, one) in BINDINGS.iter().enumerate() {
            for other in &BINDINGS[nth + 1..] {
                assert_ne!(one.key, other.key);
                assert_ne!(one.intent, other.intent, "{} and {}", one.cap, other.cap);
            }
        }
    }
}

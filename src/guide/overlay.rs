//! What a story lays over a picture that is drawn, and takes out of it. So no picture has to know of stories.

use super::{Mode, Shown, pointer, touch};
use crate::shell::browser;
use gloo::events::EventListener;
use yew::Callback;

/// The attribute that hides a caption of the stop before. Its value is that caption's text.
const OLD: &str = "data-old";

/// What was laid over the picture last.
#[derive(Default)]
pub struct Overlay {
    mode: Mode,
    is_waiting: bool,
    has_old_captions: bool,
    listeners: Vec<EventListener>,
}

impl Overlay {
    /// Follows a drawing of the page. `touched` hears that the reader has made the stop's gesture.
    /// `yours` is the label of the user's latest request.
    pub fn follow(&mut self, shown: &Shown, yours: Option<&str>, touched: Callback<()>) {
        let (gesture, is_new) = (shown.gesture, shown.mode != self.mode);
        pointer::point(
            [shown.look.or(gesture.and_then(|it| it.to)), gesture.map(|it| it.on)],
            yours,
        );
        if shown.has_old_captions || self.has_old_captions {
            hide_captions(shown.has_old_captions, is_new || !self.has_old_captions);
        }
        if is_new || self.is_waiting != gesture.is_some() {
            self.listeners = gesture.map(|it| touch::listen(it, touched)).unwrap_or_default();
            // A page has no focus at first, and loses it when the button goes that was pressed.
            if matches!(shown.mode, Mode::Story(_)) && browser::find(":focus").is_none() {
                browser::focus_in_place(".lab .run-caption");
            }
        }
        (self.mode, self.is_waiting) = (shown.mode, gesture.is_some());
        self.has_old_captions = shown.has_old_captions;
    }
}

/// Hides the captions of a stop's first frame, each until it changes or the stop is reached.
fn hide_captions(is_underway: bool, is_first_frame: bool) {
    for caption in browser::find_all(".stage :is(.story-caption, [data-old])") {
        let text = caption.text_content();
        let is_old = is_underway && (is_first_frame || caption.get_attribute(OLD) == text);
        let _ = match text.filter(|_| is_old) {
            Some(text) => caption.set_attribute(OLD, &text),
            None => caption.remove_attribute(OLD),
        };
    }
}

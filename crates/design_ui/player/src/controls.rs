//! The player's frames, its key, and its bar with button, clock and ruler.

use super::Track;
use design_sim::case::clock;
use gloo::events::{EventListener, EventListenerOptions};
use gloo::render::{AnimationFrame, request_animation_frame};
use lab_kit::web::browser::now_ms;
use wasm_bindgen::JsCast;
use web_sys::{Element, HtmlInputElement};
use widgets::path::length;
use widgets::tag;
use widgets::tag::Tag;
use yew::prelude::*;

pub const STYLE: &str = include_str!("style.css");

/// The least milliseconds that one picture stands for. Fewer pictures leave the cores to the simulation.
const FRAME_MIN: f64 = 45.0;
/// The same for a run that has the cores to itself: every second frame of a usual screen. A dot moves a few pixels
/// in that time.
const SMOOTH_FRAME_MIN: f64 = 28.0;
/// The most that a picture stands for. So a run waits while its tab is hidden.
const FRAME_MAX: f64 = 250.0;

/// The animation frames of a player.
#[derive(Default)]
pub struct Frames {
    requested: Option<AnimationFrame>,
    drawn_ms: f64,
    is_smooth: bool,
}

impl Frames {
    pub fn new(is_smooth: bool) -> Frames {
        Frames { is_smooth, ..Frames::default() }
    }

    pub fn request(&mut self, on_frame: Callback<()>) {
        self.requested.get_or_insert_with(|| request_animation_frame(move |_| on_frame.emit(())));
    }

    /// Takes the requested frame, and returns its seconds. An early one is skipped, unless work waits.
    pub fn take(&mut self, has_work: bool) -> Option<f64> {
        self.requested = None;
        let elapsed = now_ms() - self.drawn_ms;
        (has_work || elapsed >= if self.is_smooth { SMOOTH_FRAME_MIN } else { FRAME_MIN }).then(
            || {
                self.drawn_ms += elapsed;
                elapsed.min(FRAME_MAX) / 1e3
            },
        )
    }

    /// The test whether a frame that begins now may simulate on.
    pub fn budget() -> impl Fn() -> bool {
        let until = now_ms() + FRAME_MIN;
        move || now_ms() < until
    }
}

/// Space plays and pauses on the elements of a selector. Other controls keep their own use of it.
pub fn listen_to_space(selector: &'static str, on_space: Callback<()>) -> EventListener {
    let on_key = move |event: &Event| {
        let target = event.target_dyn_into::<Element>();
        if event.dyn_ref::<KeyboardEvent>().is_some_and(|event| event.key() == " ")
            && target.is_some_and(|target| target.matches(selector) == Ok(true))
        {
            event.prevent_default();
            on_space.emit(());
        }
    };
    let options = EventListenerOptions::enable_prevent_default();
    EventListener::new_with_options(&gloo::utils::document(), "keydown", options, on_key)
}

/// The button that pauses, or else plays under this name.
pub fn play_button(is_playing: bool, name: &'static str, on_toggle: Callback<()>) -> Tag {
    let (name, shape) = if is_playing {
        ("Pause", "M4.5 3h2v10h-2zM9.5 3h2v10h-2z")
    } else {
        (name, "M5 3l8 5-8 5z")
    };
    let icon = tag!(svg, class: "icon-shape", viewBox: "0 0 16 16", "aria-hidden": "true")
        .child(tag!(path, d: shape));
    tag!(button, class: "icon", "aria-label": name, title: name)
        .child(icon)
        .clicked(on_toggle.reform(|_| ()))
}

pub struct Transport<'a> {
    pub track: &'a dyn Track,
    pub is_playing: bool,
    /// The pixels to the left and right of the charts' axis. The ruler has the same.
    pub margins: (f64, f64),
    /// The distance between two positions of the ruler.
    pub step: f64,
    pub on_toggle: Callback<()>,
    pub on_seek: Callback<f64>,
}

impl Transport<'_> {
    pub fn draw(self) -> Tag {
        let Transport { track, margins: (left, right), step, .. } = self;
        let (position, end) = ((track.position() / step).floor() * step, track.end());
        let button = play_button(
            self.is_playing,
            if position >= end { "Play again" } else { "Play" },
            self.on_toggle,
        );
        let words = |position: f64| match track.is_by_steps() {
            true => format!("step {} of {}", position as u32, end as u32),
            false => clock(position as u32),
        };
        let seek = self.on_seek.reform(|event: InputEvent| {
            event.target_unchecked_into::<HtmlInputElement>().value_as_number()
        });
        let ruler = tag!(input, "type": "range", "aria-label": "Moment", "aria-valuetext": words(position),
            max: end, step: step, style: format!("--share:{}%", length(100.0 * position / end.max(1.0))));
        // A fast run is often a frame behind.
        let is_late = position - track.reached() > if self.is_playing { 3.0 } else { 1.0 };
        let time = if is_late { "Simulating…".to_owned() } else { words(track.reached()) };
        tag!(div, class: "wb-player", style: format!("--left:{}px;--right:{}px", length(left), length(right)))
            .child(tag!(div).child(button).child(tag!(b).text(time)))
            .child(ruler.value(kernel::decimal::fixed(position, 2).into()).typed(seek))
    }
}

//! Play, pause, step, step back, to the start, speed; the ruler with the time; and *Break it*.

use crate::session::{Msg, SPEEDS, speed_label};
use crate::ui::hear::{self, on_click};
use crate::ui::icons;
use kernel::Time;
use widgets::tag;
use widgets::tag::Tag;
use yew::prelude::*;

/// What a transport shows, and who hears it.
pub struct Transport<'a> {
    /// Whether time goes on by itself.
    pub is_playing: bool,
    /// Whether nothing will happen by itself any more.
    pub is_at_rest: bool,
    /// Whether this is the very start.
    pub is_start: bool,
    /// An index among the speeds.
    pub speed: usize,
    /// Whether time can run by events. Two runs side by side share a clock.
    pub has_events: bool,
    /// Whether it goes without *To the start* and the speed, which *Play* has among its parameters.
    pub is_plain: bool,
    /// The instant shown.
    pub at: Time,
    /// The number of the step, where there is one run.
    pub step: Option<u64>,
    /// The name of the button that breaks the system, where there is one.
    pub injected_fault: Option<&'static str>,
    /// Hears what is asked.
    pub on: &'a Callback<Msg>,
}

/// The row of buttons below a picture, and in it the ruler.
pub fn transport(props: &Transport<'_>, ruler: Html) -> Html {
    let Transport {
        is_playing,
        is_at_rest,
        is_start,
        speed,
        has_events,
        at,
        step,
        injected_fault,
        ..
    } = *props;
    let (on, is_whole) = (props.on, !props.is_plain);
    let button = |name: &'static str, key: &str, is_off: bool, command: Msg, sign: Html| {
        let class = if matches!(command, Msg::Toggle | Msg::Again) { "icon play" } else { "icon" };
        let title = format!("{name} ({key})");
        tag!(button, class: class, "aria-label": name, title: title, disabled: is_off)
            .clicked(on_click(on, command))
            .child(sign)
    };
    let (name, command, face) = match (is_at_rest && !is_start, is_playing) {
        (true, _) => ("Play again", Msg::Again, icons::again()),
        (false, true) if !is_at_rest => ("Pause", Msg::Toggle, icons::pause()),
        (false, _) => ("Play", Msg::Toggle, icons::play()),
    };
    let injected_fault = injected_fault
        .map(|name| tag!(button, class: "go").clicked(on_click(on, Msg::Break)).text(name));
    let position = tag!(div, class: "position")
        .child(
            tag!(output, class: "clock", "aria-live": "off", "aria-label": "Time")
                .text(at.to_string()),
        )
        .maybe(step.map(|step| tag!(span, class: "step").text(format!("step {step}"))));
    tag!(div, class: "transport", role: "group", "aria-label": "Transport")
        .maybe(
            is_whole
                .then(|| button("To the start", "Home", is_start, Msg::ToStart, icons::to_start())),
        )
        .child(button("Step back", "←", is_start, Msg::Back, icons::back()))
        .child(button(name, "Space", is_at_rest && is_start, command, face))
        .child(button("Step", "→", is_at_rest, Msg::Step, icons::step()))
        .maybe(is_whole.then(|| choice_of_speed(speed, has_events, on)))
        .child(ruler)
        .child(position)
        .children(injected_fault)
        .into()
}

/// Chooses how fast virtual time goes.
pub fn choice_of_speed(speed: usize, has_events: bool, on: &Callback<Msg>) -> Tag {
    let options = (0..SPEEDS.len() + usize::from(has_events))
        .map(|nth| tag!(option, selected: nth == speed).key(nth).text(speed_label(nth)));
    tag!(select, class: "speed", "aria-label": "Speed", title: "Speed ([ slower, ] faster)")
        .changed(on.reform(|event: Event| Msg::Speed(hear::chosen(&event))))
        .children(options)
}

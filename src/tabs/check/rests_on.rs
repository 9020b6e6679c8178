//! The list after a proof: the settings that it rests on, each with the run that breaks a law without it.

use super::counterexample::unreplayed;
use crate::session::{Msg, Watch};
use crate::ui::hear::on_click;
use lab_kit::check::scope::rests_on::{Breach, Change, RestsOn};
use widgets::tag;
use widgets::tag::Tag;
use yew::prelude::*;

/// The list. `staged` has the parameter values of the run in the picture.
pub fn rests_on(rests_on: &RestsOn, is_searching: bool, staged: &[i64], on: &Callback<Msg>) -> Tag {
    let broken: Vec<_> = rests_on.broken().collect();
    let rows = broken.chunk_by(|one, next| one.0.param.key == next.0.param.key).map(|changes| {
        let buttons = changes.iter().map(|(change, breach)| button(change, breach, staged, on));
        let setting = tag!(dt).text(changes[0].0.proved());
        tag!(div).key(changes[0].0.param.key).child(setting).child(tag!(dd).children(buttons))
    });
    let remainder = match rests_on.next_order() {
        Some(_) if is_searching => "Trying other settings, one at a time …".to_owned(),
        _ => rests_on.remainder(),
    };
    let hint =
        if broken.is_empty() { "" } else { "Press another value to watch a counterexample. " };
    tag!(section, class: "rests-on", "aria-label": "What this proof rests on")
        .child(tag!(h2, hidden: broken.is_empty()).text("This proof rests on"))
        .child(tag!(dl).children(rows))
        .child(tag!(p, class: "soft").text([hint, &remainder].concat()))
}

/// The button that plays the counterexample of a change.
fn button(change: &Change, breach: &Breach, staged: &[i64], on: &Callback<Msg>) -> Tag {
    let (effect, is_staged) = (change.effect(breach), change.params == staged);
    let button = tag!(button, class: "small", "aria-label": effect.clone(),
        "aria-pressed": if is_staged { "true" } else { "false" })
    .text([if is_staged { "▶ " } else { "▷ " }, &change.param.in_words(change.to)].concat());
    let Some(link) = breach.trace.link.clone() else { return unreplayed() };
    let note = format!(
        "the proof rests on “{}”. {effect} {}",
        change.proved(),
        change.mistake.unwrap_or_default()
    );
    let note = note.trim_end_matches([' ', '.']).to_owned();
    button.clicked(on_click(on, Msg::Watch(Watch { link, first: breach.trace.first, note })))
}

//! One knob: a slider with an exact number, a choice, or a switch.

use super::scale::Scale;
use crate::session::Msg;
use crate::ui::hear;
use crate::ui::words::{capital, thousands, truth};
use kernel::{Knob, Range};
use lab_kit::Entry;
use widgets::path::length;
use widgets::tag;
use widgets::tag::Tag;
use yew::prelude::*;

/// The control of one parameter, the `nth` of the lab.
pub fn dial(entry: &Entry, nth: usize, value: i64, on: &Callback<Msg>) -> Html {
    let knob = &entry.knobs[nth];
    let line = tag!(div, class: "knob one-line").key(knob.key).child(label(knob));
    match knob.range {
        Range::Linear(..) | Range::Log(..) => {
            html! { <Number key={knob.key} {nth} knob={*knob} {value} {on} /> }
        }
        Range::Choice(names) => line.child(choice(entry, nth, names, value, on)).into(),
        Range::Switch => line.child(switch(nth, knob, value, on)).into(),
    }
}

/// A knob that a person's data replace.
pub fn replaced(knob: &Knob, number: Option<u32>) -> Html {
    let number = number.map(|number| thousands(&number.to_string()) + " ").unwrap_or_default();
    let value = tag!(output, id: id(knob)).text(number + "from your file");
    tag!(div, class: "knob one-line").key(knob.key).child(label(knob)).child(value).into()
}

fn id(knob: &Knob) -> String {
    ["knob-", knob.key].concat()
}

/// The name of a knob. What the knob does stands beside it as the meaning of a term does, and is said
/// of the control to those who do not see it.
fn label(knob: &Knob) -> Tag {
    tag!(label, class: "term", "for": id(knob), "aria-description": knob.help)
        .text(capital(knob.label))
}

#[derive(Properties, PartialEq)]
struct NumberProps {
    nth: usize,
    knob: Knob,
    value: i64,
    on: Callback<Msg>,
}

/// A slider for the hand, and a field for an exact number.
#[component]
fn Number(props: &NumberProps) -> Html {
    let NumberProps { nth, knob, value, on } = props;
    let (nth, value) = (*nth, *value);
    let error = use_state(|| None::<String>);
    let scale = Scale::of(knob.range);
    let turned = {
        let (on, error) = (on.clone(), error.clone());
        Callback::from(move |event: InputEvent| {
            let place = hear::input(&event).value_as_number();
            error.set(None);
            on.emit(Msg::Turn(nth, scale.value(place, value)));
        })
    };
    let written = {
        let (on, error, knob) = (on.clone(), error.clone(), *knob);
        Callback::from(move |event: Event| {
            match knob.read(&hear::input(&event).value().replace([',', ' '], "")) {
                Ok(value) => {
                    error.set(None);
                    on.emit(Msg::Turn(nth, value));
                }
                Err(why) => error.set(Some(why.to_string())),
            }
        })
    };
    let number = thousands(&value.to_string());
    let shown = [&number, " ", knob.unit].concat().trim_end().to_owned();
    let (low, high) = knob.range.bounds();
    let exactly = tag!(input, "type": "text", inputmode: "numeric", size: number.len().max(2),
        "aria-label": format!("{}, exactly, from {low} to {high}", knob.label),
        "aria-invalid": truth(error.is_some()))
    .value(number.into())
    .changed(written);
    let exact = tag!(span, class: "exact")
        .child(exactly)
        .child(tag!(span, class: "unit", hidden: knob.unit.is_empty()).text(knob.unit));
    let share = length(scale.share(value) * 100.0);
    let slider = tag!(input, "type": "range", id: id(knob), min: scale.start(), max: scale.end(),
        step: "1", style: format!("--share: {share}%"), "aria-valuetext": shown,
        "aria-description": knob.help)
    .value(scale.place(value).to_string().into())
    .typed(turned);
    tag!(div, class: "knob")
        .child(label(knob))
        .child(exact)
        .child(slider)
        .child(
            tag!(small, class: "error", role: "alert", hidden: error.is_none())
                .text((*error).clone()),
        )
        .into()
}

fn choice(
    entry: &Entry,
    nth: usize,
    names: &[&'static str],
    value: i64,
    on: &Callback<Msg>,
) -> Tag {
    let knob = &entry.knobs[nth];
    let hear = on.reform(move |event: Event| Msg::Turn(nth, hear::chosen(&event) as i64));
    let options = names.iter().enumerate().map(|(place, name)| {
        let is_chosen = place as i64 == value;
        // Once a hand has chosen, a browser heeds `selected` on new options alone.
        let key = if is_chosen { [*name, "!"].concat() } else { (*name).to_owned() };
        tag!(option, value: *name, selected: is_chosen)
            .key(key)
            .text(entry.in_words(knob, place as i64))
    });
    tag!(select, id: id(knob), "aria-description": knob.help).changed(hear).children(options)
}

fn switch(nth: usize, knob: &Knob, value: i64, on: &Callback<Msg>) -> Tag {
    let hear =
        on.reform(move |event: Event| Msg::Turn(nth, i64::from(hear::input(&event).checked())));
    tag!(input, "type": "checkbox", role: "switch", id: id(knob), "aria-description": knob.help)
        .checked(value != 0)
        .changed(hear)
}

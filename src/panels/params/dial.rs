//! One parameter: a slider with an exact number, a choice, or a switch.

use super::scale::Scale;
use crate::session::Msg;
use crate::ui::hear;
use crate::ui::words::{capital, thousands, truth};
use kernel::{Param, Range};
use lab_kit::Entry;
use widgets::path::length;
use widgets::tag;
use widgets::tag::Tag;
use yew::prelude::*;

/// The control of one parameter, the `nth` of the lab.
pub fn dial(entry: &Entry, nth: usize, value: i64, on: &Callback<Msg>) -> Html {
    let param = &entry.params[nth];
    let line = tag!(div, class: "param one-line").key(param.key).child(label(param));
    match param.range {
        Range::Linear(..) | Range::Log(..) => {
            html! { <Number key={param.key} {nth} param={*param} {value} {on} /> }
        }
        Range::Choice(names) => line.child(choice(entry, nth, names, value, on)).into(),
        Range::Switch => line.child(switch(nth, param, value, on)).into(),
    }
}

/// A parameter that a person's data replace.
pub fn replaced(param: &Param, number: Option<u32>) -> Html {
    let number = number.map(|number| thousands(&number.to_string()) + " ").unwrap_or_default();
    let value = tag!(output, id: id(param)).text(number + "from your file");
    tag!(div, class: "param one-line").key(param.key).child(label(param)).child(value).into()
}

fn id(param: &Param) -> String {
    ["param-", param.key].concat()
}

/// The name of a parameter. What the parameter does stands beside it as the meaning of a term does, and is said
/// of the control to those who do not see it.
fn label(param: &Param) -> Tag {
    tag!(label, class: "term", "for": id(param), "aria-description": param.help)
        .text(capital(param.label))
}

#[derive(Properties, PartialEq)]
struct NumberProps {
    nth: usize,
    param: Param,
    value: i64,
    on: Callback<Msg>,
}

/// A slider for the hand, and a field for an exact number.
#[component]
fn Number(props: &NumberProps) -> Html {
    let NumberProps { nth, param, value, on } = props;
    let (nth, value) = (*nth, *value);
    let error = use_state(|| None::<String>);
    let scale = Scale::of(param.range);
    let turned = {
        let (on, error) = (on.clone(), error.clone());
        Callback::from(move |event: InputEvent| {
            let place = hear::input(&event).value_as_number();
            error.set(None);
            on.emit(Msg::Turn(nth, scale.value(place, value)));
        })
    };
    let written = {
        let (on, error, param) = (on.clone(), error.clone(), *param);
        Callback::from(move |event: Event| {
            match param.read(&hear::input(&event).value().replace([',', ' '], "")) {
                Ok(value) => {
                    error.set(None);
                    on.emit(Msg::Turn(nth, value));
                }
                Err(why) => error.set(Some(why.to_string())),
            }
        })
    };
    let number = thousands(&value.to_string());
    let shown = [&number, " ", param.unit].concat().trim_end().to_owned();
    let (low, high) = param.range.bounds();
    let exactly = tag!(input, "type": "text", inputmode: "numeric", size: number.len().max(2),
        "aria-label": format!("{}, exactly, from {low} to {high}", param.label),
        "aria-invalid": truth(error.is_some()))
    .value(number.into())
    .changed(written);
    let exact = tag!(span, class: "exact")
        .child(exactly)
        .child(tag!(span, class: "unit", hidden: param.unit.is_empty()).text(param.unit));
    let share = length(scale.share(value) * 100.0);
    let slider = tag!(input, "type": "range", id: id(param), min: scale.start(), max: scale.end(),
        step: "1", style: format!("--share: {share}%"), "aria-valuetext": shown,
        "aria-description": param.help)
    .value(scale.place(value).to_string().into())
    .typed(turned);
    tag!(div, class: "param")
        .child(label(param))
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
    let param = &entry.params[nth];
    let hear = on.reform(move |event: Event| Msg::Turn(nth, hear::chosen(&event) as i64));
    let options = names.iter().enumerate().map(|(place, name)| {
        let is_chosen = place as i64 == value;
        // Once a hand has chosen, a browser heeds `selected` on new options alone.
        let key = if is_chosen { [*name, "!"].concat() } else { (*name).to_owned() };
        tag!(option, value: *name, selected: is_chosen).key(key).text(param.in_words(place as i64))
    });
    tag!(select, id: id(param), "aria-description": param.help).changed(hear).children(options)
}

fn switch(nth: usize, param: &Param, value: i64, on: &Callback<Msg>) -> Tag {
    let hear =
        on.reform(move |event: Event| Msg::Turn(nth, i64::from(hear::input(&event).checked())));
    tag!(input, "type": "checkbox", role: "switch", id: id(param), "aria-description": param.help)
        .checked(value != 0)
        .changed(hear)
}

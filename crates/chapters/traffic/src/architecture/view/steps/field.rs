//! The control of one knob: a text field with its message, or a row of choices.

use super::content::knob;
use super::quantity::{Quantity, Reading};
use crate::architecture::knobs::{Architecture, Design};
use kernel::{Knob, Range};
use lab_kit::{Lab, in_words};
use std::rc::Rc;
use web_sys::HtmlInputElement;
use widgets::tag;
use yew::html::onblur;
use yew::prelude::*;

/// The design with some knobs turned, if it can be simulated.
fn turned(design: &Architecture, turns: &[(usize, i64)]) -> Result<Architecture, String> {
    let mut values = design.values().to_vec();
    for &(nth, value) in turns {
        values[nth] = value;
    }
    Architecture::new(&values)
}

/// The turns that give a field its value. They come one by one, so the design between two must be valid too.
pub fn turns(design: &Architecture, key: &str, value: i64) -> Vec<String> {
    let mut turns = Quantity::of(key).split(value);
    if turned(design, &turns[..1]).is_err() {
        turns.reverse();
    }
    turns.retain(|&(nth, value)| design.values()[nth] != value);
    turns.iter().map(|&(nth, value)| format!("{}={value}", Design::KNOBS[nth].key)).collect()
}

/// The value that a text gives a field, if the whole design can be simulated with it.
pub fn accept(design: &Architecture, key: &str, text: &str) -> Result<Reading, String> {
    let quantity = Quantity::of(key);
    let build = |value| turned(design, &quantity.split(value));
    let reading = quantity.read(text)?;
    let (mut good, mut bad) = (quantity.get(design.values()), reading.value);
    let Err(why) = build(bad) else { return Ok(reading) };
    if bad < good {
        return Err(why);
    }
    while bad - good > 1 {
        let middle = good.midpoint(bad);
        *if build(middle).is_ok() { &mut good } else { &mut bad } = middle;
    }
    Err(format!("{why} With the other settings, the most is {}.", quantity.write(good)))
}

#[derive(PartialEq, Properties)]
pub struct Props {
    pub design: Architecture,
    /// The knob's key.
    pub name: &'static str,
    pub act: Callback<String>,
}

impl Props {
    fn value(&self) -> i64 {
        Quantity::of(self.name).get(self.design.values())
    }
}

/// A field turns its knob on Enter, or when it loses the focus.
#[derive(Default)]
pub struct Field {
    /// The typed text, until the knob has it.
    draft: Option<String>,
    message: Option<String>,
    /// The latest text that was rounded, and its value.
    rounded: Option<(String, i64)>,
}

pub enum Msg {
    Typed(String),
    Finished,
    Cancelled,
}

impl Component for Field {
    type Message = Msg;
    type Properties = Props;

    fn create(_: &Context<Self>) -> Field {
        Field::default()
    }

    fn changed(&mut self, ctx: &Context<Self>, old: &Props) -> bool {
        if (ctx.props().name, ctx.props().value()) != (old.name, old.value()) {
            let rounded = self.rounded.take().filter(|_| ctx.props().name == old.name);
            *self = Field { rounded, ..Field::default() };
        }
        true
    }

    fn update(&mut self, ctx: &Context<Self>, msg: Msg) -> bool {
        let props = ctx.props();
        match (msg, &self.draft) {
            (Msg::Typed(text), _) => self.draft = Some(text),
            (Msg::Finished, Some(text)) => match accept(&props.design, props.name, text) {
                Ok(Reading { value, is_rounded }) => {
                    let rounded = is_rounded.then(|| (text.trim().to_owned(), value));
                    *self = Field { rounded, ..Field::default() };
                    for turn in turns(&props.design, props.name, value) {
                        props.act.emit(turn);
                    }
                }
                Err(message) => self.message = Some(message),
            },
            (Msg::Finished | Msg::Cancelled, _) => (self.draft, self.message) = (None, None),
        }
        true
    }

    fn view(&self, ctx: &Context<Self>) -> Html {
        let (props, link) = (ctx.props(), ctx.link());
        let (_, knob) = knob(props.name);
        if let Range::Choice(names) = knob.range {
            return choices(props, knob, names);
        }
        let text =
            self.draft.clone().unwrap_or_else(|| Quantity::of(knob.key).write(props.value()));
        let rounded =
            self.rounded.as_ref().filter(|it| it.1 == props.value() && self.draft.is_none());
        let note = |(typed, _): &(String, i64)| {
            tag!(p, class: "design-note", role: "status").text(format!("Rounded from {typed}."))
        };
        let (id, is_wrong) = (format!("design-{}-message", knob.key), self.message.is_some());
        let typed =
            |it: InputEvent| Msg::Typed(it.target_unchecked_into::<HtmlInputElement>().value());
        let pressed = |it: KeyboardEvent| match it.key().as_str() {
            "Enter" => Some(Msg::Finished),
            "Escape" => Some(Msg::Cancelled),
            _ => None,
        };
        let input = tag!(input, "type": "text", autocomplete: "off", autocapitalize: "off",
            spellcheck: "false", enterkeyhint: "done", title: knob.help,
            "aria-invalid": is_wrong.then_some("true"), "aria-describedby": is_wrong.then(|| id.clone()))
        .value(text.into())
        .typed(link.callback(typed))
        .pressed(link.batch_callback(pressed))
        .on(Rc::new(onblur::Wrapper::new(link.callback(|_| Msg::Finished))));
        let message = |text| tag!(p, class: "error", role: "alert", id: id).text(text);
        tag!(div, class: "design-field")
            .child(tag!(label).child(tag!(span).text(knob.label)).child(input))
            .maybe(self.message.clone().map(message))
            .maybe(rounded.map(note))
            .into()
    }
}

fn choices(props: &Props, knob: &Knob, names: &'static [&'static str]) -> Html {
    let button = |(value, name): (i64, &&'static str)| {
        let (act, turn) = (props.act.clone(), format!("{}={name}", props.name));
        let is_chosen = value == props.value();
        tag!(button, "aria-pressed": is_chosen.to_string())
            .on_click(move |_| act.emit(turn.clone()))
            .text(in_words(Architecture::CHOICES, knob, value))
    };
    tag!(fieldset, class: "design-choices")
        .child(tag!(legend).text(knob.label))
        .child(tag!(div, class: "row").children((0..).zip(names).map(button)))
        .into()
}

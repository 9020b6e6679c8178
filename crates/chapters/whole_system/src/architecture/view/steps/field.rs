//! The control of one knob: a text field with its message, or a row of choices.

use super::content::knob;
use super::paper::Typed;
use super::quantity::{Quantity, Reading};
use crate::architecture::knobs::Architecture;
use kernel::{Knob, Range};
use lab_kit::web::browser::command_key;
use lab_kit::{Lab, in_words};
use std::rc::Rc;
use web_sys::HtmlInputElement;
use widgets::tag;
use yew::html::onblur;
use yew::prelude::*;

#[derive(PartialEq, Properties)]
pub struct Props {
    /// The knob's key.
    pub name: &'static str,
    pub value: i64,
    /// Whether it takes values that its knob cannot hold.
    pub is_on_paper: bool,
    /// Hears a number that was typed.
    pub on_number: Callback<Typed>,
    /// Hears a choice, as the turn of its knob.
    pub act: Callback<String>,
}

impl Props {
    fn read(&self, text: &str) -> Result<Reading, String> {
        let quantity = Quantity::of(self.name);
        if self.is_on_paper { quantity.read_on_paper(text) } else { quantity.read(text) }
    }
}

/// A field gives its value on Enter, or when it loses the focus.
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
        if (ctx.props().name, ctx.props().value) != (old.name, old.value) {
            let rounded = self.rounded.take().filter(|_| ctx.props().name == old.name);
            *self = Field { rounded, ..Field::default() };
        }
        true
    }

    fn update(&mut self, ctx: &Context<Self>, msg: Msg) -> bool {
        let props = ctx.props();
        match (msg, &self.draft) {
            (Msg::Typed(text), _) => self.draft = Some(text),
            (Msg::Finished, Some(text)) => match props.read(text) {
                Ok(Reading { value, is_rounded }) => {
                    let rounded = is_rounded.then(|| (text.trim().to_owned(), value));
                    *self = Field { rounded, ..Field::default() };
                    props.on_number.emit((props.name, value));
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
        let text = self.draft.clone().unwrap_or_else(|| Quantity::of(knob.key).write(props.value));
        let rounded =
            self.rounded.as_ref().filter(|it| it.1 == props.value && self.draft.is_none());
        let note = |(typed, _): &(String, i64)| {
            tag!(p, class: "design-note", role: "status").text(format!("Rounded from {typed}."))
        };
        let (id, is_wrong) = (format!("design-{}-message", knob.key), self.message.is_some());
        let typed =
            |it: InputEvent| Msg::Typed(it.target_unchecked_into::<HtmlInputElement>().value());
        let pressed = |event: KeyboardEvent| match command_key(&event).as_str() {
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
        let is_chosen = value == props.value;
        tag!(button, "aria-pressed": is_chosen.to_string())
            .on_click(move |_| act.emit(turn.clone()))
            .text(in_words(Architecture::CHOICES, knob, value))
    };
    tag!(fieldset, class: "design-choices")
        .child(tag!(legend).text(knob.label))
        .child(tag!(div, class: "row").children((0..).zip(names).map(button)))
        .into()
}

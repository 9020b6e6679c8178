//! The field in which a reader types a name. The picture follows each letter, and only a button makes a step.

use super::picture;
use crate::bloom_filter::knobs::BloomFilter;
use crate::bloom_filter::names::Name;
use crate::bloom_filter::state::State;
use crate::bloom_filter::words::Action;
use kernel::Model;
use lab_kit::web::browser::command_key;
use std::rc::Rc;
use web_sys::HtmlInputElement;
use widgets::diagram::Canvas;
use widgets::tag;
use widgets::tag::Tag;
use yew::html::{onfocusin, onfocusout};
use yew::prelude::*;

#[derive(Properties)]
pub struct Props {
    pub model: BloomFilter,
    pub state: State,
    pub step: u64,
    pub topic: String,
    pub canvas: Canvas,
    pub act: Callback<String>,
}

/// States are equal whatever the picture remembers, so each frame is drawn.
impl PartialEq for Props {
    fn eq(&self, _: &Props) -> bool {
        false
    }
}

pub enum Msg {
    Typed(String),
    Focus(bool),
}

/// The picture with its field.
#[derive(Default)]
pub struct Stage {
    text: String,
    /// While the field has the focus, the picture stays with its name.
    has_focus: bool,
}

impl Component for Stage {
    type Message = Msg;
    type Properties = Props;

    fn create(_: &Context<Self>) -> Stage {
        Stage::default()
    }

    fn update(&mut self, _: &Context<Self>, msg: Msg) -> bool {
        match msg {
            Msg::Typed(text) => (self.text, self.has_focus) = (text, true),
            Msg::Focus(has_focus) => self.has_focus = has_focus,
        }
        true
    }

    /// A name that was typed for one run does not stay for the next.
    fn changed(&mut self, ctx: &Context<Self>, old: &Props) -> bool {
        let Props { model, step, .. } = ctx.props();
        if *step < old.step || (model.settings, model.seed) != (old.model.settings, old.model.seed)
        {
            self.text.clear();
        }
        true
    }

    fn view(&self, ctx: &Context<Self>) -> Html {
        let Props { model, state, topic, canvas, .. } = ctx.props();
        let typed = if self.has_focus { self.text.as_str() } else { "" };
        let reply = Name::read(typed).map(|name| model.reply(state, name).words());
        tag!(div, class: "bloom")
            .child(picture::draw(model, state, typed, topic, *canvas))
            .child(
                self.field(ctx)
                    .child(tag!(span, class: "unseen", "aria-live": "polite").text(reply)),
            )
            .into()
    }
}

impl Stage {
    fn field(&self, ctx: &Context<Self>) -> Tag {
        let (Props { model, state, act, canvas, .. }, link) = (ctx.props(), ctx.link());
        let name = Name::read(&self.text);
        let (ask, change) =
            (name.clone().map(Action::Ask), name.map(|name| model.toggle(state, name)));
        let verb = if matches!(change, Some(Action::Remove(_))) { "Remove" } else { "Sign up" };
        let doing = |action: Option<Action>| {
            let (text, act) =
                (action.filter(|it| model.accepts(state, it)).map(|it| it.text()), act.clone());
            (
                text.is_none(),
                Callback::from(move |()| text.iter().for_each(|text| act.emit(text.clone()))),
            )
        };
        let button = |words: &'static str, action| {
            let (is_off, press) = doing(action);
            tag!(button, "aria-disabled": is_off.then_some("true"))
                .clicked(press.reform(drop))
                .text(words)
        };
        let (_, submit) = doing(ask.clone());
        let enter = Callback::from(move |event: KeyboardEvent| {
            if command_key(&event) == "Enter" {
                submit.emit(());
            }
        });
        let typed = |event: InputEvent| {
            Msg::Typed(event.target_unchecked_into::<HtmlInputElement>().value())
        };
        let hint = canvas.pick("Type a user name", "Type a name");
        let input = tag!(input, "type": "text", "aria-label": "User name", placeholder: hint,
             autocomplete: "off", autocapitalize: "none", spellcheck: "false",
            autocorrect: "off");
        tag!(div, class: "bloom-field")
            .on(Rc::new(onfocusin::Wrapper::new(link.callback(|_| Msg::Focus(true)))))
            .on(Rc::new(onfocusout::Wrapper::new(link.callback(|_| Msg::Focus(false)))))
            .child(input.value(self.text.clone().into()).typed(link.callback(typed)).pressed(enter))
            .child(button("Ask", ask))
            .child(button(verb, change))
    }
}

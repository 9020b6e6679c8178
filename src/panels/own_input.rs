//! A reader's own input beside the picture: a field for one key or id, and the way to the box for many.

use crate::session::Msg;
use crate::shell::browser;
use crate::ui::lab_ref::LabRef;
use crate::ui::words::truth;
use lab_kit::steps::Steps;
use lab_kit::view::Field;
use web_sys::HtmlInputElement;
use widgets::tag;
use widgets::tag::Tag;
use yew::prelude::*;

/// Properties of [`OwnInput`].
#[derive(Properties, PartialEq)]
pub struct OwnInputProps {
    /// The lab.
    pub lab: LabRef,
    /// Does an action, given in the lab's text form.
    pub act: Callback<String>,
}

/// The lab's field.
#[component]
pub fn OwnInput(OwnInputProps { lab, act }: &OwnInputProps) -> Html {
    let typed = use_typed();
    let form = lab.field.map(|Field { label, example, button, submit }| {
        let act = act.clone();
        typed.form([label, example, button], move |text| submit(text, &act))
    });
    tag!(div, class: "own-input", hidden: form.is_none()).maybe(form).into()
}

/// Properties of [`ValueButton`].
#[derive(Properties, PartialEq)]
pub struct ValueButtonProps {
    /// A lab whose first step has a field.
    pub lab: LabRef,
    /// Hears the request.
    pub on: Callback<Msg>,
}

/// The button of the first step that takes the user's own value. Its field begins with the example.
#[component]
pub fn ValueButton(ValueButtonProps { lab, on }: &ValueButtonProps) -> Html {
    let (typed, field) = (use_typed(), Steps::of(lab).and_then(|steps| steps.field));
    use_effect_with((typed.node.clone(), field.map(|it| it.example)), |(node, example)| {
        if let Some((input, example)) = node.cast::<HtmlInputElement>().zip(*example) {
            input.set_value(example);
        }
    });
    let form = field.map(|field| {
        let on = on.clone();
        let submit = move |text: &str| (field.action)(text).map(|action| on.emit(Msg::Use(action)));
        typed.form([field.label, field.example, field.button], submit)
    });
    tag!(div, class: "own-input").maybe(form).into()
}

/// A field, and why its text was refused.
struct Typed {
    node: NodeRef,
    error: UseStateHandle<Option<String>>,
}

#[hook]
fn use_typed() -> Typed {
    Typed { node: use_node_ref(), error: use_state(|| None) }
}

impl Typed {
    fn form(
        self,
        [label, example, button]: [&'static str; 3],
        submit: impl Fn(&str) -> Result<(), String> + 'static,
    ) -> Tag {
        let Typed { node, error } = self;
        let input = tag!(input, "type": "text", id: "own-field", placeholder: example,
            autocomplete: "off", autocapitalize: "off", spellcheck: "false",
            "aria-invalid": truth(error.is_some()),
            autocorrect: "off")
        .node_ref(node.clone());
        let why = tag!(small, class: "error", role: "alert", hidden: error.is_none())
            .text((*error).clone());
        tag!(form)
            .on_submit(move |event| {
                event.prevent_default();
                let text = node.cast::<HtmlInputElement>().map(|it| it.value()).unwrap_or_default();
                error.set(submit(text.trim()).err());
            })
            .child(tag!(label, "for": "own-field").text(label))
            .child(input)
            .child(tag!(button, "type": "submit").text(button))
            .child(why)
    }
}

/// The button that opens the paste box, where the lab takes data.
pub fn paste_button(lab: LabRef) -> Option<Tag> {
    let button = || tag!(button, class: "plain paste").on_click(|_| open_paste_box());
    lab.read_data.map(|_| button().text("Paste your own data ↓"))
}

fn open_paste_box() {
    for folded in browser::find_all(".details .fold, .drop-zone details") {
        let _ = folded.set_attribute("open", "");
    }
    browser::focus(".drop-zone textarea");
}

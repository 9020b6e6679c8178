//! A reader's own input beside the picture: a field for one key or id, and the way to the box for many.

use super::typed;
use crate::session::Msg;
use crate::shell::browser;
use crate::ui::lab_ref::LabRef;
use crate::ui::words::truth;
use web_sys::HtmlInputElement;
use widgets::tag;
use widgets::tag::Tag;
use yew::prelude::*;

/// Properties of [`ValueField`].
#[derive(Properties, PartialEq)]
pub struct ValueFieldProps {
    /// A lab whose first step has fields.
    pub lab: LabRef,
    /// Which of them it is.
    pub nth: usize,
    /// What the ids of these fields begin with.
    pub id: AttrValue,
    /// The branch of the run and the number of its inputs. A refusal is about one such moment.
    pub run: (u64, usize),
    /// Hears the requests.
    pub on: Callback<Msg>,
}

/// A field of the first step with its buttons. It begins with the example.
#[component]
pub fn ValueField(ValueFieldProps { lab, nth, id, run, on }: &ValueFieldProps) -> Html {
    let (node, refusal) = (use_node_ref(), use_state(|| None::<((u64, usize), String)>));
    let field = &lab.0.play.fields[*nth];
    use_effect_with((node.clone(), field.example), |(node, example)| {
        node.cast::<HtmlInputElement>().inspect(|input| input.set_value(example));
    });
    let id = [id, "-field", &"-next".repeat(*nth)].concat();
    let why = refusal.as_ref().filter(|(when, _)| when == run).map(|(_, why)| why.clone());
    let input = tag!(input, "type": "text", id: id.clone(), placeholder: field.example,
        autocomplete: "off", autocapitalize: "off", spellcheck: "false", autocorrect: "off",
        "aria-invalid": truth(why.is_some()))
    .node_ref(node.clone());
    let (on, run, is_first) = (on.clone(), *run, *nth == 0);
    let hear = Callback::from(move |what: Use| {
        let Some(input) = node.cast::<HtmlInputElement>() else { return };
        let text = typed::read(&input.value(), field.typed);
        let actions = match what {
            Use::Edit => {
                is_first.then(|| on.emit(Msg::Typed(text)));
                Ok(Vec::new())
            }
            Use::Button(button) => field.press(button, &text),
            // The next value replaces this one.
            Use::Enter => field.enter(&text).inspect(|_| input.select()),
        };
        refusal.set(actions.clone().err().map(|why| (run, why)));
        actions.into_iter().flatten().for_each(|action| on.emit(Msg::Use(action)));
    });
    let button = |(nth, (name, _)): (usize, &(&'static str, _))| {
        tag!(button, "type": "button").clicked(hear.reform(move |_| Use::Button(nth))).text(*name)
    };
    let enter = hear.clone();
    let form = tag!(form)
        .on_submit(move |event| {
            event.prevent_default();
            enter.emit(Use::Enter);
        })
        .child(tag!(label, "for": id).text(field.label))
        .child(input.typed(hear.reform(|_| Use::Edit)))
        .children(field.buttons.iter().enumerate().map(button))
        .child(tag!(small, class: "error", role: "alert", hidden: why.is_none()).text(why));
    tag!(div, class: "own-input").child(form).into()
}

/// What a user does with a field.
enum Use {
    Edit,
    Enter,
    Button(usize),
}

/// The button that opens the paste box, where the lab takes data.
pub fn paste_button(lab: LabRef) -> Option<Tag> {
    let button = || tag!(button, class: "plain paste").on_click(|_| open_paste_box());
    lab.input.intake.map(|_| button().text("Paste your own data ↓"))
}

fn open_paste_box() {
    for folded in browser::find_all(".details .fold, .drop-zone details") {
        let _ = folded.set_attribute("open", "");
    }
    browser::focus(".drop-zone textarea");
}

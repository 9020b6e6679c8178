//! Two texts side by side, in a lab whose system is a text: what differs, and the field for a second one.

use super::pair::Pair;
use super::{CompareMsg, ComparePage};
use wasm_bindgen_futures::spawn_local;
use web_sys::HtmlInputElement;
use widgets::tag;
use widgets::tag::Tag;
use yew::prelude::*;

/// Loads the code that tells texts apart, and that of their charts. Without it the page still shows both runs.
pub fn load(ctx: &Context<ComparePage>) {
    let Some(chunk) = (ctx.props().lab.side)() else { return };
    let (page, charts) = (ctx.link().clone(), (ctx.props().lab.workspace)());
    spawn_local(async move {
        _ = chunk.load(|_| ()).await;
        if let Some(charts) = charts {
            _ = charts.load(|_| ()).await;
        }
        page.send_message(CompareMsg::Here);
    });
}

/// What the text of each side has and the other has not, in words.
pub fn differences(pair: &Pair) -> [String; 2] {
    let Some(side) = (pair.sides()[0].entry().side)().and_then(|chunk| chunk.here()) else {
        return Default::default();
    };
    let [left, right] = pair.sides().each_ref().map(|it| it.run().machine());
    [(side.differences)(left, right), (side.differences)(right, left)]
}

/// The field for the link of another text. `key` is the lab's word for a text.
pub fn link_field(key: &str, field: &NodeRef, on_link: Callback<String>) -> Tag {
    let input = tag!(input, "type": "text", spellcheck: "false", autocomplete: "off",
        autocorrect: "off", autocapitalize: "off");
    let label =
        tag!(label).text(["Link of another ", key].concat()).child(input.node_ref(field.clone()));
    let field = field.clone();
    tag!(form, class: "compare-link")
        .child(label)
        .child(tag!(button).text("Show it as B"))
        .on_submit(move |event| {
            event.prevent_default();
            on_link.emit(field.cast::<HtmlInputElement>().map(|it| it.value()).unwrap_or_default());
        })
}

//! The field for the reader's own query. Below the picture: one for their texts, and the published results.

use crate::search::model::{FullTextSearch, IDS_MAX};
use crate::search::published::{PUBLISHED, Published};
use crate::search::query::{check_query, check_text};
use crate::search::steps::Action;
use kernel::{Time, World, link};
use lab_kit::Lab;
use lab_kit::view::{Field, Scene};
use web_sys::HtmlInputElement;
use widgets::tag;
use widgets::tag::Tag;
use yew::{Callback, Html, Properties, component, html, use_node_ref, use_state};

/// The field beside the picture.
pub const QUERY: Field =
    Field { label: "Your query", example: "fish NOT rice", button: "Search", submit: search };

fn search(query: &str, act: &Callback<String>) -> Result<(), String> {
    check_query(query).map_err(|why| format!("Not searched: {why}."))?;
    act.emit(Action::Ask(query.into()).text());
    Ok(())
}

/// Draws what is below the picture, by code that is loaded after the picture.
pub fn draw(has_room: bool, scene: &Scene) -> Html {
    type Given = (bool, Callback<String>);
    lab_kit::apart!(
        page_tools_search,
        (has_room, scene.hand.act.clone()),
        |(has_room, act): Given| {
            let own = tag!(section, "aria-labelledby": "own-texts")
            .child(tag!(h2, id: "own-texts").text("Your own texts"))
            .child(html!(<TextField {has_room} {act} />))
            .child(tag!(p, class: "soft").text(
                "A query has up to four words, with AND, OR, NOT, \"phrases\" and parentheses. What you type \
                 becomes part of the link. For your own files, open For real.",
            ));
            tag!(div, class: "search-tools").child(own).child(html!(<Results />)).into()
        }
    )
}

#[derive(PartialEq, Properties)]
struct TextFieldProps {
    has_room: bool,
    act: Callback<String>,
}

#[component]
fn TextField(TextFieldProps { has_room, act }: &TextFieldProps) -> Html {
    let (node, refusal) = (use_node_ref(), use_state(|| None::<String>));
    let submit = {
        let (node, refusal, act, has_room) =
            (node.clone(), refusal.clone(), act.clone(), *has_room);
        move |event: yew::SubmitEvent| {
            event.prevent_default();
            let Some(field) = node.cast::<HtmlInputElement>() else { return };
            let action = action(field.value().trim(), has_room);
            refusal.set(action.as_ref().err().cloned());
            if let Ok(action) = action {
                act.emit(action.text());
                // The result is in the picture, at the top of the page.
                gloo::utils::window().scroll_to_with_x_and_y(0.0, 0.0);
            }
        }
    };
    let field = tag!(input, "type": "text", placeholder: "Cold noodle soup", autocapitalize: "off",
        autocorrect: "off", spellcheck: "false")
    .node_ref(node);
    tag!(form)
        .on_submit(submit)
        .child(tag!(label).text("Text").child(field))
        .child(tag!(button, "type": "submit").text("Write"))
        .maybe((*refusal).clone().map(|why| tag!(p, class: "error", role: "alert").text(why)))
        .into()
}

/// The action of a typed line, or the reason against it.
fn action(text: &str, has_room: bool) -> Result<Action, String> {
    if !has_room {
        return Err(format!(
            "Not written: a run has at most {IDS_MAX} texts. Choose a preset to start again."
        ));
    }
    check_text(text).map_err(|why| format!("Not written: {why}."))?;
    Ok(Action::Add(text.into()))
}

#[component]
fn Results() -> Html {
    let heads = ["source", "there", "here"].map(|it| tag!(th, scope: "col").text(it));
    let table = tag!(table)
        .child(tag!(thead).child(tag!(tr).children(heads)))
        .child(tag!(tbody).children(PUBLISHED.iter().filter_map(result)));
    tag!(section, "aria-labelledby": "published-scores")
        .child(tag!(h2, id: "published-scores").text("Results from elsewhere, compared with this model"))
        .child(table)
        .child(tag!(p, class: "soft").text(
            "Each result here opens its run. The textbook’s bits say which of six plays match. The next three rows \
             score “windy London”: SQLite’s value was measured, and Lucene’s is computed from its source. \
             Elasticsearch’s manuals score a word in one of five texts, of length 3, or 4 in the last row. \
             Elasticsearch computes with 32 bits, so its last digit varies.",
        ))
        .into()
}

/// A published result beside the end of its run.
fn result(published: &Published) -> Option<Tag> {
    let slug = FullTextSearch::CARD.slug;
    let entry = crate::LABS.iter().find(|it| it.card.slug == slug)?.here()?;
    let mut run = entry.run(&published.scene()).ok()?;
    run.advance(Time::END, u64::MAX);
    let here =
        published.here(World::<FullTextSearch>::frame(run.machine(), run.playhead().at)?.state);
    let address = format!("#/lab/{slug}?{}", link::write(entry.knobs, &run));
    let source = tag!(a, href: published.source.url, target: "_blank", rel: "noreferrer")
        .text(published.name);
    Some(
        tag!(tr)
            .child(tag!(th, scope: "row").child(source))
            .child(tag!(td).text(published.value))
            .child(tag!(td).child(tag!(a, href: address).text(here))),
    )
}

//! The named recipes of a lab.

use crate::session::Msg;
use crate::ui::hear;
use crate::ui::lab_ref::LabRef;
use js_sys::{Function, Reflect};
use lab_kit::Entry;
use wasm_bindgen::JsCast;
use web_sys::HtmlSelectElement;
use widgets::tag;
use yew::prelude::*;

#[derive(Properties, PartialEq)]
struct PresetsProps {
    lab: LabRef,
    chosen: Option<usize>,
    is_searched: bool,
    on: Callback<Msg>,
}

/// A list to choose from. Of a long one it has the lab's first group, and “More…” brings the others.
pub fn presets(lab: LabRef, chosen: Option<usize>, is_searched: bool, on: &Callback<Msg>) -> Html {
    html! { <Presets {lab} {chosen} {is_searched} {on} /> }
}

#[component]
fn Presets(props: &PresetsProps) -> Html {
    let (lab, chosen) = (props.lab.0, props.chosen);
    let (is_whole, node) = (use_state(|| false), use_node_ref());
    use_effect_with((*is_whole, node.clone()), |(is_whole, node)| {
        node.cast().filter(|_| *is_whole).into_iter().for_each(show_picker);
    });
    // An option that was chosen by hand ignores its attribute, so it is replaced when that changes.
    let option = |nth: usize| {
        let is_chosen = chosen == Some(nth);
        let is_off = props.is_searched && lab.is_by_hand(&lab.recipe(&lab.presets[nth]).params);
        tag!(option, selected: is_chosen, disabled: is_off)
            .key(2 * nth + usize::from(is_chosen))
            .text(lab.presets[nth].label)
    };
    let mut order = listed_order(lab);
    let group = |nth: &usize| lab.presets[*nth].group;
    let first = group(&order[0]);
    let listed: Vec<_> = if *is_whole {
        let groups = order.chunk_by(|one, other| group(one) == group(other));
        let titled = |presets: &[usize]| {
            let title = group(&presets[0]);
            tag!(optgroup, label: title).key(title).children(presets.iter().copied().map(option))
        };
        groups.map(titled).collect()
    } else {
        order
            .retain(|nth| group(nth) == first || chosen == Some(*nth) || *nth == lab.play_preset());
        order.iter().copied().map(option).collect()
    };
    let more = (order.len() < lab.presets.len()).then(|| tag!(option).key("more").text("More…"));
    // Keyed by the list's length, because “More…” has been chosen by hand meanwhile.
    let own = || tag!(option, selected: true, disabled: true).key(format!("own {}", order.len()));
    let own = chosen.is_none().then(|| own().text("Your own run"));
    let on = props.on.clone();
    let list = tag!(select)
        .node_ref(node)
        .on_change(move |event| match order.get(hear::chosen(&event)) {
            Some(nth) => on.emit(Msg::Preset(*nth)),
            None => is_whole.set(true),
        })
        .children(listed)
        .children(more)
        .children(own);
    tag!(label, class: "presets").child(tag!(span).text("Preset")).child(list).into()
}

/// The indexes of the presets, group by group. The first preset is that of an empty link, so it does not place its
/// group. That of *Play* leads its group.
fn listed_order(lab: &Entry) -> Vec<usize> {
    let place = |nth: &usize| {
        let group = lab.presets.iter().rposition(|other| other.group == lab.presets[*nth].group);
        (group.unwrap_or(0) as u64, u64::from(*nth != lab.play_preset()))
    };
    kernel::order::sorted((0..lab.presets.len()).collect(), place)
}

/// Opens the list again. In Safari, which cannot, the user does.
fn show_picker(list: HtmlSelectElement) {
    let method = Reflect::get(&list, &"showPicker".into()).ok();
    if let Some(show) = method.and_then(|it| it.dyn_into::<Function>().ok()) {
        // A frame of another origin may not.
        let _ = show.call0(&list);
    }
}

//! The named recipes of a lab.

use crate::session::Msg;
use crate::ui::hear;
use crate::ui::lab_ref::LabRef;
use widgets::tag;
use yew::prelude::*;

/// A list to choose from. A long one has the lab's headings.
pub fn presets(lab: LabRef, chosen: Option<usize>, on: &Callback<Msg>) -> Html {
    let (presets, groups) = (lab.0.presets, lab.0.preset_groups);
    // An option that was chosen by hand ignores its attribute, so it is replaced when that changes.
    let option = |nth: usize| {
        let is_chosen = chosen == Some(nth);
        tag!(option, selected: is_chosen)
            .key(2 * nth + usize::from(is_chosen))
            .text(presets[nth].label)
    };
    let place = |key: &&str| presets.iter().position(|preset| preset.key == *key);
    let mut order: Vec<usize> = groups.iter().flat_map(|group| group.1).filter_map(place).collect();
    let mut listed: Vec<_> = groups
        .iter()
        .map(|(title, keys)| {
            tag!(optgroup, label: *title)
                .key(*title)
                .children(keys.iter().filter_map(place).map(option))
        })
        .collect();
    if groups.is_empty() {
        order.extend(0..presets.len());
        listed.extend(order.iter().copied().map(option));
    }
    let own = || tag!(option, selected: true, disabled: true).key("own").text("Your own run");
    let choose =
        on.reform(move |event| Msg::Preset(order[hear::chosen(&event).min(order.len() - 1)]));
    let list = tag!(select).changed(choose).children(listed).children(chosen.is_none().then(own));
    tag!(label, class: "presets").child(tag!(span).text("Preset")).child(list).into()
}

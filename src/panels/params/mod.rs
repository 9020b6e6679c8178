//! The parameters of a lab: at most five beside the stage, the rest under *More*.

mod dial;
mod scale;

use crate::session::Msg;
use crate::terms::Explainer;
use crate::ui::lab_ref::LabRef;
use dial::{dial, replaced};
use kernel::Rank;
use lab_kit::intake::Fixed;
use widgets::tag;
use yew::prelude::*;

/// More major parameters than this go under *More* all the same.
const MAJOR_MOST: usize = 5;

/// All parameters of a lab, or only some, with the value of each.
pub fn params(
    lab: LabRef,
    values: &[i64],
    fixed: &[Fixed],
    only: Option<&[usize]>,
    on: &Callback<Msg>,
) -> Html {
    let params = if only.is_some() { lab.0.params } else { lab.0.listed_params };
    let mut minors = only.map_or_else(|| (0..params.len()).collect(), <[usize]>::to_vec);
    let are_few = only.is_some_and(|only| only.len() <= MAJOR_MOST);
    let majors = minors.iter().copied().filter(|&nth| are_few || params[nth].rank == Rank::Major);
    let majors: Vec<usize> = majors.take(MAJOR_MOST).collect();
    minors.retain(|nth| !majors.contains(nth));
    let list = |which: &[usize]| {
        let dials = which.iter().map(|&nth| param(lab, nth, values[nth], fixed, on));
        tag!(div, class: "params").children(dials)
    };
    let more = tag!(details, class: "more", hidden: minors.is_empty(), open: majors.is_empty())
        .child(tag!(summary).text("More"))
        .child(list(&minors));
    let is_empty = majors.is_empty() && minors.is_empty();
    tag!(section, class: "panel", "aria-labelledby": "params-title", hidden: is_empty)
        .child(Explainer::of_page().text(tag!(h2, id: "params-title"), "Parameters"))
        .child(list(&majors))
        .child(more)
        .into()
}

/// The `nth` parameter of a lab, or what a person's data put in its place.
pub fn param(lab: LabRef, nth: usize, value: i64, fixed: &[Fixed], on: &Callback<Msg>) -> Html {
    let param = &lab.0.params[nth];
    match fixed.iter().find(|one| one.0 == param.key) {
        Some((_, number)) => replaced(param, *number),
        None => dial(lab.0, nth, value, on),
    }
}

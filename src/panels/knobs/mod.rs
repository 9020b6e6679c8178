//! The knobs of a lab: at most five beside the stage, the rest under *More*.

mod dial;
mod scale;

use crate::session::Msg;
use crate::terms::Explainer;
use crate::ui::lab_ref::LabRef;
use dial::{dial, replaced};
use lab_kit::intake::Fixed;
use widgets::tag;
use yew::prelude::*;

/// More major knobs than this go under *More* all the same.
const MAJOR_MOST: usize = 5;

/// All knobs of a lab, or only some, with the value of each.
pub fn knobs(
    lab: LabRef,
    values: &[i64],
    fixed: &[Fixed],
    only: Option<&[usize]>,
    on: &Callback<Msg>,
) -> Html {
    let knobs = if only.is_some() { lab.0.knobs } else { lab.0.listed_knobs };
    let mut minors = only.map_or_else(|| (0..knobs.len()).collect(), <[usize]>::to_vec);
    let are_few = only.is_some_and(|only| only.len() <= MAJOR_MOST);
    let majors = minors.iter().copied().filter(|&nth| are_few || knobs[nth].major);
    let majors: Vec<usize> = majors.take(MAJOR_MOST).collect();
    minors.retain(|nth| !majors.contains(nth));
    let list = |which: &[usize]| {
        let dials = which.iter().map(|&nth| knob(lab, nth, values[nth], fixed, on));
        tag!(div, class: "knobs").children(dials)
    };
    let more = tag!(details, class: "more", hidden: minors.is_empty(), open: majors.is_empty())
        .child(tag!(summary).text("More"))
        .child(list(&minors));
    let is_empty = majors.is_empty() && minors.is_empty();
    tag!(section, class: "panel", "aria-labelledby": "knobs-title", hidden: is_empty)
        .child(Explainer::of_page().text(tag!(h2, id: "knobs-title"), "Parameters"))
        .child(list(&majors))
        .child(more)
        .into()
}

/// The `nth` knob of a lab, or what a person's data put in its place.
pub fn knob(lab: LabRef, nth: usize, value: i64, fixed: &[Fixed], on: &Callback<Msg>) -> Html {
    let knob = &lab.0.knobs[nth];
    match fixed.iter().find(|one| one.0 == knob.key) {
        Some((_, number)) => replaced(knob, *number),
        None => dial(lab.0, nth, value, on),
    }
}

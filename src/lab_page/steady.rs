//! What the user points at stays in its place.

use crate::shell::browser;
use std::rc::Rc;
use widgets::tag::Tag;
use yew::html::{onpointerenter, onpointerleave};
use yew::prelude::*;

/// Controls that stand below the laws. A law grows by its reason when it breaks, so the laws keep their
/// height while the pointer is on these controls.
pub fn below_laws(controls: Tag) -> Tag {
    let hold = |is_held: bool| {
        Callback::from(move |_: PointerEvent| {
            let Some(laws) = browser::find(".verdicts") else { return };
            let height = widgets::path::length(laws.get_bounding_client_rect().height());
            let held = ["overflow-y:clip;height:", &height, "px"].concat();
            let _ = laws.set_attribute("style", if is_held { &held } else { "" });
        })
    };
    controls
        .on(Rc::new(onpointerenter::Wrapper::new(hold(true))))
        .on(Rc::new(onpointerleave::Wrapper::new(hold(false))))
}

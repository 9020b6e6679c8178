//! The controls with which a user sends requests: in the first step of *Play*, and below a lesson's figure.

use super::actions::Buttons;
use super::own_input::ValueField;
use crate::session::{Msg, Session};
use crate::ui::hear::on_click;
use crate::ui::lab_ref::LabRef;
use crate::ui::words::truth;
use kernel::Tone;
use lab_kit::play::{Play, Switch};
use widgets::tag;
use widgets::tag::Tag;
use yew::prelude::*;

/// The switch, the fields and the `plain` buttons. The fields' ids begin with `id`. A run whose model lacks
/// these actions has the way to the run by hand instead.
pub fn requests(
    lab: LabRef,
    session: &Session,
    steps: &Play,
    id: &AttrValue,
    plain: Html,
    on: &Callback<Msg>,
) -> [Html; 3] {
    let params = &session.run().recipe().params;
    let is_offered = steps.by_hand_params.is_empty() || lab.is_by_hand(params);
    let run = (session.branch(), session.run().recipe().inputs.len());
    let field = |nth| html! { <ValueField {lab} {nth} id={id.clone()} {run} {on} /> };
    let own = if is_offered {
        (0..steps.fields.len()).map(field).collect()
    } else {
        let start = tag!(button).clicked(on_click(on, Msg::Preset(lab.play_preset())));
        start.text(["Start “", lab.presets[lab.play_preset()].label, "”"].concat()).into()
    };
    let switch = steps.switch.filter(|_| is_offered).and_then(|Switch { param, values }| {
        let nth = lab.params.iter().position(|it| it.key == param)?;
        let choice = |(value, name): (i64, &'static str)| {
            tag!(button, "aria-pressed": truth(params.get(nth) == Some(&value)))
                .clicked(on_click(on, Msg::Turn(nth, value)))
                .text(name)
        };
        Some(
            tag!(div, class: "switch", role: "group", "aria-label": lab.params[nth].label)
                .children(values.map(choice)),
        )
    });
    let switch = switch.map(Html::from).unwrap_or_default();
    if steps.fields_first { [switch, own, plain] } else { [switch, plain, own] }
}

/// The button that starts a run with the same parameters. It keeps its place, and stands out when nothing else leads on.
pub fn start_again(session: &Session, buttons: &Buttons, on: &Callback<Msg>) -> Tag {
    let steps = session.steps().filter(|_| !session.run().recipe().inputs.is_empty());
    let is_stuck = steps.is_some_and(|steps| steps.fields.is_empty() && buttons.is_stuck());
    tag!(button, class: "place again", "data-next": is_stuck, "aria-disabled": steps.is_none().then_some("true"))
        .clicked(steps.map(|_| on_click(on, Msg::StartAgain)).unwrap_or_default())
        .text("Start again")
}

/// The colour of the sentence on a request, as the style sheet names it.
pub fn tone_of(tone: Tone) -> Option<&'static str> {
    match tone {
        Tone::Lost => Some("lost"),
        Tone::Wait | Tone::Lock => Some("wait"),
        Tone::Ok => Some("ok"),
        _ => None,
    }
}

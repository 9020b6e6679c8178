//! The step *Design*: the workbench, with the API as a checklist and the requirements that were asked for.

use super::workbench::{self, Workbench};
use design::{Design, Flow};
use design_interview::task::{self, Gap};
use lab_kit::measure::numbers::{amount, count, duration};
use std::rc::Rc;
use whiteboard_editor::board::Board;
use whiteboard_editor::hint;
use widgets::tag;
use widgets::tag::Tag;
use yew::prelude::*;

const BY_PRESSES: &str = " Or press one, and then the other.";
const SHARE: &str = "Sizes and prices are for that share. \
    A popular key gets less load, more of the data fits a cache, and fewer machines can fail.";
const READY: &str = "Press a component to size it, or an arrow for its options. \
    Load and faults come in the deep dive.";

#[derive(PartialEq, Properties)]
pub struct Props {
    /// The problem's first design.
    pub task: Rc<Design>,
    /// It is empty before the first edit.
    pub text: Rc<str>,
    /// The requirements that were asked for, in words.
    pub slos: Vec<String>,
    pub budget: Option<u32>,
    /// The name of each flow, with its signature.
    pub api: Vec<(String, String)>,
    /// The board has one in so many requests of the whole system.
    pub one_in: u32,
    pub on_text: Callback<String>,
    pub on_first_design: Callback<()>,
    pub on_done: Callback<()>,
}

/// How far a design has come.
struct Status {
    gaps: Vec<Gap>,
    /// The first thing that keeps it from the deep dive, and what to do about that.
    obstacle: Option<(String, String)>,
}

impl Status {
    fn of((text, given): &(Rc<str>, Rc<Design>)) -> Status {
        let design = workbench::model(text, given).design;
        let board = Board { design: design.clone(), task: Some(workbench::rules(given)) };
        let foul = task::foul(&design, given);
        let gaps = task::gaps(&design, given);
        let how = if design.parts.is_empty() { BY_PRESSES } else { "" };
        let obstacle = match foul {
            Some(rule) => Some((rule, "Change that in “As text”, or open “Stuck?”.".to_owned())),
            None => gaps.first().map(|gap| (gap.sentence.clone(), hint(&board, gap) + how)),
        };
        Status { gaps, obstacle }
    }
}

#[component]
pub fn DesignStep(props: &Props) -> Html {
    let Props { task, text, on_text, .. } = props;
    let status = use_memo((text.clone(), task.clone()), Status::of);
    let ready = || ("Each call reaches its data.".to_owned(), READY.to_owned());
    let (state, advice) = status.obstacle.clone().unwrap_or_else(ready);
    let next = tag!(p, id: "design-next", role: "status", "data-ready": status.obstacle.is_none())
        .child(tag!(b).text(state))
        .text(advice);
    let calls =
        task.flows.iter().enumerate().map(|(index, flow)| {
            call(props, flow, status.gaps.iter().all(|gap| gap.flow != index))
        });
    let top: Html = tag!(div, class: "design-step")
        .child(tag!(h2, class: "unseen").text("Design"))
        .child(next)
        .child(tag!(ul, "aria-label": "API").children(calls))
        .maybe(share(props.one_in))
        .child(requirements(&props.slos))
        .into();
    let foot: Html = foot(props, status.obstacle.is_none()).into();
    html!(<Workbench text={text.clone()} {task} {on_text} budget={props.budget} {top} {foot} />)
}

/// A line of the checklist, with the figures that a service is sized by.
fn call(props: &Props, flow: &Flow, is_done: bool) -> Tag {
    let signature = props.api.iter().find(|(name, _)| *name == flow.name);
    let (class, state, sign) =
        if is_done { ("tone-ok", "done", "✓") } else { ("tone-soft", "to do", "○") };
    let work = match flow.work.as_micros() {
        0 => String::new(),
        micros => format!(" × {} CPU", duration(micros as f64 / 1e6)),
    };
    let name = tag!(span)
        .child(tag!(strong).text(format!("{} ", flow.name)))
        .maybe(signature.map(|(_, signature)| tag!(code).text(signature.clone())));
    tag!(li)
        .child(tag!(span, class: class, role: "img", "aria-label": state).text(sign))
        .child(name)
        .child(tag!(span, class: "tone-soft").text(format!("{}/s{work}", amount(flow.rate))))
}

/// The share of the estimated load that is simulated, and what that gives away.
fn share(one_in: u32) -> Option<Tag> {
    (one_in > 1).then(|| {
        let summary =
            format!("About 1 in {} requests is simulated, which is easier", count(one_in));
        tag!(details, class: "design-share")
            .child(tag!(summary).text(summary))
            .child(tag!(p).text(SHARE))
    })
}

fn requirements(slos: &[String]) -> Tag {
    let none = slos.is_empty().then(|| "None yet. The deep dive will bring them up.".to_owned());
    let lines = slos.iter().cloned().chain(none).map(|line| tag!(li).text(line));
    tag!(details, class: "design-requirements", open: true)
        .child(tag!(summary).text("Requirements that you asked for"))
        .child(tag!(ul).children(lines))
}

fn foot(props: &Props, is_ready: bool) -> Tag {
    let (given, on_text, on_first_design) =
        (props.task.clone(), props.on_text.clone(), props.on_first_design.clone());
    let take = tag!(button).text("Start from a first design").on_click(move |_| {
        on_first_design.emit(());
        on_text.emit(task::first_design(&given).write());
    });
    let stuck = tag!(details, class: "design-stuck")
        .child(tag!(summary).text("Stuck?"))
        .child(
            tag!(p).text("A simple design with weaknesses replaces yours. The report will say so."),
        )
        .child(take);
    let done = tag!(button, class: "go", disabled: !is_ready, "aria-describedby": "design-next")
        .text("Start the deep dive")
        .clicked(props.on_done.reform(drop));
    tag!(div, class: "design-foot").child(stuck).child(done)
}

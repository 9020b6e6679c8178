//! The page of one problem: the candidate's own interview, or a report that came by a link.

use super::clock::Countdown;
use super::deep_dive::DeepDive;
use super::design_step::DesignStep;
use super::form::{Edit, Form};
use super::host::{Host, Props};
use super::parts::{self, refusal};
use super::report::{LINK_KEY, ReportPage};
use super::storage::Kept;
use super::{api, diagram, estimate, history, requirements, sized};
use design_catalog::interviews;
use design_interview::attempt::{Attempt, Step};
use design_interview::problem::Problem;
use gloo::events::EventListener;
use lab_kit::document;
use lab_kit::web::library::LOCAL;
use std::rc::Rc;
use wasm_bindgen::JsCast;
use web_sys::HtmlElement;
use widgets::tag;
use widgets::tag::Tag;
use yew::prelude::*;

const START_OVER: &str =
    "Start over? Your answers, design and report for this problem are deleted.";
const UNSAVED: &str =
    "This browser’s storage is full or blocked. You can go on, but a reload loses your work.";
const REFUSED: &str =
    "Another tab has changed this interview. You see that version, without your last action here.";

pub fn draw(Props { address, host }: Props) -> Html {
    [whiteboard_picture::draw::STYLE, parts::STYLE].into_iter().for_each(host.adopt_style);
    super::workbench::STYLES.into_iter().for_each(host.adopt_style);
    super::deep_dive::STYLES.iter().copied().for_each(host.adopt_style);
    let frame = |content| parts::frame(host, content);
    let (key, query) = address.split_once('?').unwrap_or((&address, ""));
    let Some(problem) =
        interviews::LIST.iter().map(|listed| listed.key).find(|known| *known == key)
    else {
        return frame(parts::unknown_problem(host, key).into());
    };
    let Some(packed) = query.split('&').find_map(|pair| pair.strip_prefix(LINK_KEY)) else {
        return html!(<Interview {key} {problem} {host} />);
    };
    frame(match document::unpack(packed).and_then(|text| Ok(Attempt::read(&text)?)) {
        Ok(attempt) => {
            html!(<ReportPage key={packed} problem={edition(problem, &attempt)} attempt={attempt.clone()} is_sent=true {host} />)
        }
        Err(why) => refusal(
            host,
            "The report cannot be opened",
            format!("The link cannot be read, because {why}."),
        )
        .into(),
    })
}

fn edition(key: &str, attempt: &Attempt) -> Rc<Problem> {
    Rc::new(interviews::read(key, attempt).expect("a test reads each listed problem"))
}

#[derive(PartialEq, Properties)]
struct InterviewProps {
    problem: &'static str,
    host: Host,
}

struct Interview {
    kept: Kept,
    problem: Rc<Problem>,
    /// Whether the latest change was refused, because another tab had gone on.
    is_refused: bool,
    /// The selector of what gets the focus after the next drawing.
    focus: Option<String>,
    _history: EventListener,
}

enum Msg {
    Edit(Edit),
    Seconds(u32),
    /// *Back* or *Forward* has led to this step.
    Revisit(Step),
    StartOver,
}

impl Component for Interview {
    type Message = Msg;
    type Properties = InterviewProps;

    fn create(ctx: &Context<Self>) -> Interview {
        let key = ctx.props().problem;
        let mut kept = Kept::default();
        kept.load(LOCAL, key);
        // No step has been drawn with another attempt.
        kept.is_unseen = false;
        let _history = history::listen(ctx.link().callback(Msg::Revisit));
        Interview {
            problem: edition(key, &kept.attempt),
            kept,
            _history,
            is_refused: false,
            focus: None,
        }
    }

    fn update(&mut self, ctx: &Context<Self>, msg: Msg) -> bool {
        let key = ctx.props().problem;
        let (shown, had_failed) = (self.kept.attempt.shown(), self.kept.has_failed);
        let (is_tick, is_edit) = (matches!(msg, Msg::Seconds(_)), matches!(msg, Msg::Edit(_)));
        let is_made = match msg {
            Msg::StartOver if !gloo::dialogs::confirm(START_OVER) => return false,
            Msg::StartOver => self.kept.start_over(LOCAL, key),
            Msg::Edit(edit) => {
                self.focus = edit.focus;
                self.kept.change(LOCAL, key, edit.apply)
            }
            Msg::Revisit(step) => {
                self.kept.change(LOCAL, key, |attempt| attempt.go_to(step.min(attempt.step)))
            }
            Msg::Seconds(seconds) => {
                self.kept.change(LOCAL, key, |it| it.clock.count(it.step, seconds))
            }
        };
        if self.kept.attempt.format() != self.problem.format {
            self.problem = edition(key, &self.kept.attempt);
        }
        if !is_tick {
            self.is_refused = !is_made;
        }
        if !is_made {
            return true;
        }
        if self.kept.attempt.shown() != shown {
            if is_edit {
                history::push(shown, self.kept.attempt.shown());
            }
            gloo::utils::window().scroll_to_with_x_and_y(0.0, 0.0);
            self.focus = Some(".mock h1".to_owned());
        }
        !is_tick || self.kept.has_failed != had_failed
    }

    fn view(&self, ctx: &Context<Self>) -> Html {
        let (problem, host) = (&self.problem, &ctx.props().host);
        let form =
            Form { problem, attempt: &self.kept.attempt, on_edit: &ctx.link().callback(Msg::Edit) };
        let start_over =
            tag!(button).clicked(ctx.link().callback(|_| Msg::StartOver)).text("Start over");
        let (tools, content) = match self.kept.damage {
            Some(why) => {
                let why = format!(
                    "The stored interview cannot be read, because {why}. “Start over” replaces it."
                );
                (vec![start_over], refusal(*host, "The interview cannot be continued", why))
            }
            None => (
                vec![steps(form), clock(form, ctx.link().callback(Msg::Seconds)), start_over],
                self.step(form, *host),
            ),
        };
        let warning =
            self.is_refused.then_some(REFUSED).or(self.kept.has_failed.then_some(UNSAVED));
        let warning =
            tag!(p, class: "mock-warning", role: "alert", hidden: warning.is_none()).text(warning);
        let content =
            content.key(format!("{} {}", self.kept.attempt.shown().name(), self.kept.generation));
        let main = tag!(main, id: "main").child(warning.key("warning")).child(content);
        tag!(div, class: "mock").child((host.masthead)(tools)).child(main).into()
    }

    fn rendered(&mut self, _: &Context<Self>, _: bool) {
        self.kept.is_unseen = false;
        if let Some(element) = self
            .focus
            .take()
            .and_then(|selector| gloo::utils::document().query_selector(&selector).ok()?)
        {
            _ = element.unchecked_into::<HtmlElement>().focus();
        }
    }
}

impl Interview {
    fn step(&self, form: Form<'_>, host: Host) -> Tag {
        let (problem, attempt, step) =
            (&self.problem, &self.kept.attempt, self.kept.attempt.shown());
        let filled = |content: Html| {
            let title = tag!(h1, class: "unseen", tabindex: "-1")
                .text([&problem.name, ": ", step.name()].concat());
            tag!(div, class: "mock-fill").child(title).child(content)
        };
        match step {
            Step::Requirements => requirements::draw(form),
            Step::Estimate => estimate::draw(form),
            Step::Api => api::draw(form),
            Step::Design if attempt.deep_dive.rounds.is_empty() => {
                let is_sized = !attempt.sized.is_empty() && attempt.sized == attempt.design;
                filled(if is_sized { sized::draw(form) } else { design(form, problem.clone()) })
            }
            Step::Design => form
                .layout(
                    "The design that you drew",
                    "The deep dive’s questions come from it. You change it there, with each fix.",
                )
                .child(diagram::draw(&attempt.design, problem.rubric.is_some()))
                .child(tag!(div, class: "mock-foot").child(form.next(Step::DeepDive, true))),
            Step::DeepDive => filled(deep_dive(form, problem.clone())),
            Step::Report => {
                let (problem, attempt) = (problem.clone(), attempt.clone());
                tag!(div).child(html!(<ReportPage {problem} {attempt} is_sent=false {host} />))
            }
        }
    }
}

fn steps(form: Form<'_>) -> Tag {
    let button = |step: Step| {
        let is_shown = step == form.attempt.shown();
        let is_timed = step != Step::Report;
        tag!(button, "aria-current": is_shown.then_some("step"), disabled: step > form.attempt.step)
            .clicked(form.go_to(step))
            .maybe(is_timed.then(|| tag!(b, "aria-hidden": "true").text(step.number())))
            .child(tag!(span).text(step.name()))
            .maybe(is_timed.then(|| tag!(small).text(format!("{} min", step.minutes()))))
    };
    tag!(nav, class: "mock-steps", "aria-label": "Steps").children(Step::ALL.map(button))
}

fn clock(form: Form<'_>, on_seconds: Callback<u32>) -> Tag {
    let (clock, frame) = (&form.attempt.clock, tag!(div, class: "mock-clock"));
    if form.attempt.step == Step::Report {
        return frame;
    }
    let switch = tag!(input, "type": "checkbox", role: "switch", "aria-label": "Clock", title: "Switch the clock on or off")
        .checked(!clock.is_off)
        .changed(form.edit(|attempt, _| attempt.clock.switch()));
    let time = match clock.is_off {
        true => tag!(span, class: "tone-soft").text("Clock off").into(),
        false => html!(<Countdown seconds={clock.total()} {on_seconds} />),
    };
    frame.child(time).child(switch)
}

fn design(form: Form<'_>, problem: Rc<Problem>) -> Html {
    let (known, text) =
        (form.attempt.requirements(form.problem), Rc::<str>::from(form.attempt.design.as_str()));

    // An edited design must be handed in again.
    let on_text =
        form.edit(|attempt, text: String| (attempt.design, attempt.step) = (text, Step::Design));
    let (typed, on_typed) =
        (form.attempt.unfinished.clone(), form.edit(|attempt, text| attempt.unfinished = text));
    let on_first_design = form.edit(|attempt, ()| {
        (attempt.took_first_design, attempt.unfinished) = (true, String::new());
    });
    let on_done = match problem.rubric {
        Some(_) => form.edit_and_focus(Some(".mock h1".to_owned()), |attempt, ()| attempt.size()),
        None => form.go_to(Step::DeepDive),
    };
    let is_scored = !form.attempt.first_drawing.is_empty();
    html!(<DesignStep {problem} {text} {typed} slos={known.notes()} budget={known.budget()} {is_scored} {on_text} {on_typed} {on_first_design} {on_done} />)
}

fn deep_dive(form: Form<'_>, problem: Rc<Problem>) -> Html {
    let unasked: Rc<[usize]> =
        form.attempt.requirements(form.problem).missed().map(|(position, _)| position).collect();
    let (text, progress) =
        (Rc::<str>::from(form.attempt.design.as_str()), form.attempt.deep_dive.clone());
    let on_progress = form.edit(|attempt, progress| attempt.deep_dive = progress);
    let first = form.attempt.first_drawing.clone();
    html!(<DeepDive {problem} {unasked} {first} {text} {progress} {on_progress} on_done={form.go_to::<()>(Step::Report)} />)
}

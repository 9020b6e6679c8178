//! The page of one problem: the candidate's own interview, or a report that came by a link.

use super::clock::Countdown;
use super::deep_dive::DeepDive;
use super::design_step::DesignStep;
use super::form::{Edit, Form};
use super::host::{Host, Props};
use super::report::{LINK_KEY, ReportPage};
use super::storage::Store;
use super::{api, diagram, estimate, requirements};
use crate::whiteboard::problems;
use design::Design;
use design_interview::attempt::{Attempt, Step};
use design_interview::problem::Problem;
use lab_kit::document;
use std::rc::Rc;
use wasm_bindgen::JsCast;
use web_sys::HtmlElement;
use widgets::tag;
use widgets::tag::Tag;
use yew::prelude::*;

pub fn draw(Props { address, host }: Props) -> Html {
    (host.adopt_style)(include_str!("style.css"));
    super::workbench::STYLES.into_iter().for_each(host.adopt_style);
    super::deep_dive::STYLES.iter().copied().for_each(host.adopt_style);
    let frame = |content: Html| {
        tag!(div, class: "mock")
            .child((host.masthead)(Vec::new()))
            .child(tag!(main, id: "main").child(content))
            .into()
    };
    let (key, query) = address.split_once('?').unwrap_or((&address, ""));
    let Some(problem) = problems::text(key).and_then(|text| Problem::read(text).ok()).map(Rc::new)
    else {
        return frame(
            refusal(host, "Nothing is here", format!("There is no design problem “{key}”.")).into(),
        );
    };
    let Some(packed) = query.split('&').find_map(|part| part.strip_prefix(LINK_KEY)) else {
        return html!(<Interview {key} {problem} {host} />);
    };
    frame(match document::unpack(packed).and_then(|text| Ok(Attempt::read(&text)?)) {
        Ok(attempt) => html!(<ReportPage key={packed} {problem} {attempt} is_sent=true {host} />),
        Err(why) => refusal(
            host,
            "The report cannot be opened",
            format!("The link cannot be read, because {why}."),
        )
        .into(),
    })
}

fn refusal(host: Host, title: &'static str, why: String) -> Tag {
    tag!(div, class: "message")
        .child(tag!(h1).text(title))
        .child(tag!(p, role: "alert").text(why))
        .child(tag!(p).child(tag!(a, href: (host.link)("")).text("All problems")))
}

#[derive(PartialEq, Properties)]
struct InterviewProps {
    problem: Rc<Problem>,
    host: Host,
}

struct Interview {
    attempt: Attempt,
    task: Rc<Design>,
    store: Store,
    /// Why the stored attempt cannot be read. It is kept until the user starts over.
    damage: Option<&'static str>,
    /// How often another tab has changed the deep dive, which must then be mounted again.
    generation: u32,
    /// The selector of what gets the focus after the next drawing.
    focus: Option<String>,
}

enum Msg {
    Edit(Edit),
    Seconds(u32),
    StartOver,
}

impl Component for Interview {
    type Message = Msg;
    type Properties = InterviewProps;

    fn create(ctx: &Context<Self>) -> Interview {
        let problem = &ctx.props().problem;
        let (attempt, store, task) =
            (Attempt::default(), Store::default(), Rc::new(problem.design.clone()));
        let mut interview =
            Interview { attempt, task, store, damage: None, generation: 0, focus: None };
        interview.load(&problem.key);
        interview
    }

    fn update(&mut self, ctx: &Context<Self>, msg: Msg) -> bool {
        let key = &ctx.props().problem.key;
        let (shown, had_failed) = (self.attempt.shown(), self.store.has_failed);
        let is_outdated = self.load(key);
        let is_tick = matches!(msg, Msg::Seconds(_));
        match msg {
            Msg::StartOver
                if gloo::dialogs::confirm(
                    "Start over? Your answers, design and report for this problem are deleted.",
                ) =>
            {
                (self.attempt, self.damage) = (Attempt::default(), None);
            }
            Msg::Edit(edit) if !is_outdated => {
                (edit.apply)(&mut self.attempt);
                self.focus = edit.focus;
            }
            Msg::Seconds(seconds) if !is_outdated => {
                self.attempt.clock.count(self.attempt.step, seconds)
            }
            _ => return true,
        }
        self.store.save(key, &self.attempt);
        if self.attempt.shown() != shown {
            gloo::utils::window().scroll_to_with_x_and_y(0.0, 0.0);
            self.focus = Some(".mock h1".to_owned());
        }
        !is_tick || self.store.has_failed != had_failed
    }

    fn view(&self, ctx: &Context<Self>) -> Html {
        let InterviewProps { problem, host } = ctx.props();
        let form =
            Form { problem, attempt: &self.attempt, on_edit: &ctx.link().callback(Msg::Edit) };
        let start_over =
            tag!(button).clicked(ctx.link().callback(|_| Msg::StartOver)).text("Start over");
        let (tools, content) = match self.damage {
            Some(why) => {
                let why = format!(
                    "The stored interview cannot be read, because {why}. “Start over” replaces it."
                );
                (vec![start_over], refusal(*host, "The interview cannot be continued", why))
            }
            None => (
                vec![steps(form), clock(form, ctx.link().callback(Msg::Seconds)), start_over],
                self.step(form, ctx.props()),
            ),
        };
        let warning = tag!(p, class: "mock-warning", role: "alert", hidden: !self.store.has_failed)
            .text("This browser’s storage is full or blocked. You can go on, but a reload loses your work.");
        let content = content.key(format!("{} {}", self.attempt.shown().name(), self.generation));
        let main = tag!(main, id: "main").child(warning.key("warning")).child(content);
        tag!(div, class: "mock").child((host.masthead)(tools)).child(main).into()
    }

    fn rendered(&mut self, _: &Context<Self>, _: bool) {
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
    /// Takes over what is stored. Returns whether that differs from the shown attempt in more than its time.
    fn load(&mut self, key: &str) -> bool {
        match self.store.load_if_changed(key) {
            None => false,
            Some(Err(why)) => {
                self.damage = Some(why);
                true
            }
            Some(Ok(stored)) => {
                let mut shown = std::mem::replace(&mut self.attempt, stored);
                shown.clock.seconds.clone_from(&self.attempt.clock.seconds);
                self.generation += u32::from(shown.deep_dive != self.attempt.deep_dive);
                self.damage.take().is_some() || shown.write() != self.attempt.write()
            }
        }
    }

    fn step(&self, form: Form<'_>, InterviewProps { problem, host }: &InterviewProps) -> Tag {
        let (attempt, step) = (&self.attempt, self.attempt.shown());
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
                filled(design(form, self.task.clone()))
            }
            Step::Design => form
                .layout(
                    "The design that you drew",
                    "The deep dive’s questions come from it. You change it there, with each fix.",
                )
                .child(diagram::draw(&attempt.design))
                .child(tag!(div, class: "mock-foot").child(form.next(Step::DeepDive, true))),
            Step::DeepDive => filled(deep_dive(form, problem.clone())),
            Step::Report => {
                let (problem, attempt, host) = (problem.clone(), attempt.clone(), *host);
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

fn design(form: Form<'_>, task: Rc<Design>) -> Html {
    let (known, text) =
        (form.attempt.requirements(form.problem), Rc::<str>::from(form.attempt.design.as_str()));
    let api: Vec<_> =
        form.problem.calls.iter().map(|call| (call.flow.clone(), call.signature.clone())).collect();
    // An edited design must be handed in again.
    let on_text =
        form.edit(|attempt, text: String| (attempt.design, attempt.step) = (text, Step::Design));
    let on_first_design = form.edit(|attempt, ()| attempt.took_first_design = true);
    let (one_in, on_done) = (form.problem.scale.one_in, form.go_to::<()>(Step::DeepDive));
    html!(<DesignStep {task} {text} slos={known.notes()} budget={known.budget()} {api} {one_in} {on_text} {on_first_design} {on_done} />)
}

fn deep_dive(form: Form<'_>, problem: Rc<Problem>) -> Html {
    let unasked: Rc<[usize]> =
        form.attempt.requirements(form.problem).missed().map(|(position, _)| position).collect();
    let (text, progress) =
        (Rc::<str>::from(form.attempt.design.as_str()), form.attempt.deep_dive.clone());
    let on_progress = form.edit(|attempt, progress| attempt.deep_dive = progress);
    html!(<DeepDive {problem} {unasked} {text} {progress} {on_progress} on_done={form.go_to::<()>(Step::Report)} />)
}

//! Step 5, the deep dive. This is its state and its workers, and `sidebar` has the words of each phase.

mod sidebar;

use super::workbench::Workbench;
use design::Design;
use design_interview::deep_dive::{Command, Phase, Progress, Scenario, Session};
use design_interview::problem::Problem;
use design_interview::task;
use lab_kit::web::real::Hire;
use labs_whiteboard::problems;
use sidebar::{HEADING, Sidebar};
use std::cell::RefCell;
use std::rc::Rc;
use whiteboard_editor::focus;
use whiteboard_review::page::{self as review, Marks, Pool, Stage};
use widgets::tag;
use yew::prelude::*;

pub static STYLES: &[&str] = &[review::STYLES[0], review::STYLES[1], include_str!("style.css")];

#[derive(PartialEq, Properties)]
pub struct Props {
    pub problem: Rc<Problem>,
    /// The positions of the clarifying questions that matter and were not asked.
    pub unasked: Rc<[usize]>,
    /// The design as it was drawn.
    pub text: Rc<str>,
    /// It is read once, at the start.
    pub progress: Progress,
    pub on_progress: Callback<Progress>,
    pub on_done: Callback<()>,
}

pub struct DeepDive {
    /// Otherwise the reason why it cannot go on.
    pool: Result<Rc<RefCell<Pool<Session>>>, String>,
    task: Rc<Design>,
    /// The progress that the parent knows.
    saved: Progress,
    /// The key of the choice that is selected, and not yet final.
    picked: String,
    has_hint: bool,
    /// The question, the phase, and whether a rejection and a hint were there at the last drawing.
    seen: Option<(usize, Option<Phase>, [bool; 2])>,
}

#[derive(Clone)]
pub enum Msg {
    News(Result<(), String>),
    Do(Command),
    Pick(String),
    Hint,
    Retry,
}

fn start(
    ctx: &Context<DeepDive>,
    progress: &Progress,
) -> Result<Rc<RefCell<Pool<Session>>>, String> {
    let Props { problem, text, .. } = ctx.props();
    let reference = problems::solution(&problem.key).unwrap_or_default();
    let session = Session::new(problem.clone(), reference, text, progress.clone())?;
    let (hire, _) =
        ctx.link().context::<Hire>(Callback::noop()).expect("the interview has workers");
    Pool::start(session, hire, &ctx.link().callback(Msg::News))
}

impl Component for DeepDive {
    type Message = Msg;
    type Properties = Props;

    fn create(ctx: &Context<Self>) -> DeepDive {
        let Props { problem, progress, .. } = ctx.props();
        DeepDive {
            pool: start(ctx, progress),
            task: Rc::new(problem.design.clone()),
            saved: progress.clone(),
            picked: String::new(),
            has_hint: false,
            seen: None,
        }
    }

    fn update(&mut self, ctx: &Context<Self>, msg: Msg) -> bool {
        match (msg, &self.pool) {
            (Msg::News(Err(why)), _) => self.pool = Err(format!("A worker has failed: {why}.")),
            (Msg::Retry, _) => self.pool = start(ctx, &self.saved),
            (Msg::Pick(key), _) => self.picked = key,
            (Msg::Hint, _) => self.has_hint = !self.has_hint,
            (Msg::Do(command), Ok(pool)) => {
                if matches!(command, Command::Next) {
                    (self.picked, self.has_hint) = (String::new(), false);
                }
                pool.borrow_mut().workload.apply(command);
                ctx.link().send_message(Msg::News(pool.borrow_mut().dispatch()));
            }
            _ => {}
        }
        if let Ok(pool) = &self.pool
            && *pool.borrow().workload.progress() != self.saved
        {
            self.saved = pool.borrow().workload.progress().clone();
            if self.saved.is_done() {
                pool.borrow_mut().stop();
            }
            ctx.props().on_progress.emit(self.saved.clone());
        }
        true
    }

    fn view(&self, ctx: &Context<Self>) -> Html {
        let (props, send) = (ctx.props(), &ctx.link().callback(|msg: Msg| msg));
        let pool = match &self.pool {
            Ok(pool) => pool.borrow(),
            Err(why) => return sidebar::failure(why, send, &props.on_done).into(),
        };
        let session = &pool.workload;
        let sidebar =
            Sidebar { props, session, picked: &self.picked, has_hint: self.has_hint, send };
        let phase = session.phase();
        let root =
            tag!(section, class: "dive", "aria-label": "Deep dive", "data-phase": sidebar.state());
        if phase == Some(Phase::Fix) {
            let (top, foot) = (Html::from(sidebar.task()), Html::from(sidebar.task_actions()));
            let on_text = send.reform(|text| Msg::Do(Command::Edit(text)));
            let (text, task, budget) =
                (Rc::<str>::from(session.draft()), self.task.clone(), session.budget());
            return root
                .child(html!(<Workbench {text} {task} {budget} {on_text} {top} {foot} />))
                .into();
        }
        let (body, actions) = sidebar.body();
        let stage = tag!(div, class: "dive-stage").child(self.stage(session, phase, send));
        root.child(
            tag!(div, class: "dive-side")
                .child(sidebar.head())
                .child(stage)
                .child(body)
                .child(actions),
        )
        .into()
    }

    fn rendered(&mut self, _: &Context<Self>, _: bool) {
        let Ok(pool) = &self.pool else { return };
        let now = {
            let session = &pool.borrow().workload;
            let is_rejected = session.rejection().is_some() && !session.is_checking();
            (self.saved.rounds.len(), session.phase(), [is_rejected, self.has_hint])
        };
        match (self.seen.replace(now), now) {
            (Some(before), _) if before == now => {}
            (Some((_, Some(Phase::Watch), _)), (_, Some(Phase::Answer), _)) => {
                focus::reveal(".dive-result");
            }
            (Some((_, Some(Phase::Fix), _)), (_, Some(Phase::Fix), _)) => {
                focus::reveal(".dive-notes:not(:empty)");
            }
            _ => {
                focus::give(&[HEADING.to_owned()]);
                // On a phone, each phase begins at the top of the page.
                gloo::utils::window().scroll_to_with_x_and_y(0.0, 0.0);
                if matches!(now, (_, Some(Phase::Watch), _)) {
                    focus::reveal(".dive-stage");
                }
            }
        }
    }
}

fn priced_caption(text: &str) -> String {
    let caption = |design| format!("Your design: {}", task::price_words(&design));
    Design::read(text).map(caption).unwrap_or_default()
}

impl DeepDive {
    fn stage(&self, session: &Session, phase: Option<Phase>, send: &Callback<Msg>) -> Html {
        let is_load =
            session.question().is_some_and(|question| question.scenario == Scenario::Load);
        let text = Rc::<str>::from(session.progress().final_design(session.text()));
        let (mut marks, mut fixed) = (Marks::None, None);
        let (replay, caption) = match (phase, session.answer(), session.comparison()) {
            (Some(Phase::Done), _, Some(comparison)) => {
                fixed = Some(comparison.after.clone());
                (Some(comparison.before.clone()), String::new())
            }
            (Some(Phase::Watch | Phase::Answer), Some(answer), _) => {
                (Some(answer.replay.clone()), answer.caption.clone())
            }
            (Some(Phase::Predict), ..) if is_load => {
                marks = Marks::Components {
                    picked: self.picked.clone(),
                    on_pick: send.reform(Msg::Pick),
                };
                (None, "Press the component that saturates first.".to_owned())
            }
            _ => (None, priced_caption(&text)),
        };
        html! {
            <Stage {text} {replay} has_switch={fixed.is_some()} fixed={fixed.clone()} {marks} {caption}
                is_answer=true on_end={send.reform(|()| Msg::Do(Command::Reveal))} />
        }
    }
}

//! Step 5, the deep dive. This is its state and its workers, and `sidebar` has the words of each phase.

mod sidebar;

use super::diagram;
use super::workbench::Workbench;
use design::Design;
use design_interview::deep_dive::{Command, Exhibit, Phase, Progress, Repair, Scenario, Session};
use design_interview::problem::Problem;
use design_interview::task;
use lab_kit::web::real::WorkerSpawner;
use sidebar::{HEADING, Sidebar};
use std::cell::RefCell;
use std::rc::Rc;
use whiteboard_editor::focus;
use whiteboard_editor::hub::Unfinished;
use whiteboard_review::page::{self as review, Marks, Pool, Purpose, Stage};
use widgets::diagram::Colour;
use widgets::tag;
use yew::prelude::*;

pub const STYLE: &str = include_str!("style.css");
pub static STYLES: &[&str] = &[review::STYLES[0], review::STYLES[1], review::sizing::STYLE, STYLE];

#[derive(PartialEq, Properties)]
pub struct Props {
    pub problem: Rc<Problem>,
    /// The positions of the clarifying questions that matter and were not asked.
    pub unasked: Rc<[usize]>,
    /// The design as it was first sized, and as it was handed in.
    pub first: String,
    pub text: Rc<str>,
    /// It is read once, at the start.
    pub progress: Progress,
    pub on_progress: Callback<Progress>,
    pub on_done: Callback<()>,
}

pub struct DeepDive {
    /// Otherwise the reason why it cannot go on.
    pool: Result<Rc<RefCell<Pool<Session>>>, String>,
    /// The progress that the parent knows.
    saved: Progress,
    /// The key of the choice that is selected, and not yet final.
    picked: String,
    /// The mistake in the text of the repair.
    unfinished: Option<Unfinished>,
    /// The question, the phase, and whether a rejection and a hint were there at the last drawing.
    seen: Option<(usize, Option<Phase>, [bool; 2])>,
}

#[derive(Clone)]
pub enum Msg {
    News(Result<(), String>),
    Do(Command),
    Pick(String),
    Unfinished(Option<Unfinished>),
    Retry,
}

fn start(
    ctx: &Context<DeepDive>,
    progress: &Progress,
) -> Result<Rc<RefCell<Pool<Session>>>, String> {
    let Props { problem, first, text, .. } = ctx.props();
    let session = Session::new(problem.clone(), first, text, progress.clone())?;
    let (spawner, _) =
        ctx.link().context::<WorkerSpawner>(Callback::noop()).expect("the interview has workers");
    Pool::start(session, spawner, &ctx.link().callback(Msg::News))
}

impl Component for DeepDive {
    type Message = Msg;
    type Properties = Props;

    fn create(ctx: &Context<Self>) -> DeepDive {
        let progress = &ctx.props().progress;
        DeepDive {
            pool: start(ctx, progress),
            saved: progress.clone(),
            picked: String::new(),
            unfinished: None,
            seen: None,
        }
    }

    fn update(&mut self, ctx: &Context<Self>, msg: Msg) -> bool {
        match (msg, &self.pool) {
            (Msg::News(Err(why)), _) => self.pool = Err(format!("A worker has failed: {why}.")),
            (Msg::Retry, _) => self.pool = start(ctx, &self.saved),
            (Msg::Pick(key), _) => self.picked = key,
            (Msg::Unfinished(text), _) => {
                return std::mem::replace(&mut self.unfinished, text) != text;
            }
            (Msg::Do(command), Ok(pool)) => {
                if matches!(command, Command::Next) {
                    self.picked.clear();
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
        let sidebar = Sidebar { props, session, picked: &self.picked, send };
        let phase = session.phase();
        let root =
            tag!(section, class: "dive", "aria-label": "Deep dive", "data-phase": sidebar.state());
        if phase == Some(Phase::Fix) {
            let (top, foot) =
                (Html::from(sidebar.task()), Html::from(sidebar.task_actions(self.unfinished)));
            let on_text = send.reform(|text| Msg::Do(Command::Edit(text)));
            let on_typed = send.reform(|text| Msg::Do(Command::Type(text)));
            let (typed, on_unfinished) =
                (session.progress().unfinished.clone(), send.reform(Msg::Unfinished));
            let (text, problem, budget) =
                (Rc::<str>::from(session.draft()), props.problem.clone(), session.budget());
            return root
                .child(html!(<Workbench {text} {typed} {problem} {budget} {on_text} {on_typed} {on_unfinished} {top} {foot} />))
                .into();
        }
        let (body, actions) = sidebar.body();
        let stage = tag!(div, class: "dive-stage").child(self.stage(session, props, send));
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
            (
                self.saved.rounds.len(),
                session.phase(),
                [is_rejected, session.round().is_some_and(|round| round.has_hint)],
            )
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
    fn stage(&self, session: &Session, props: &Props, send: &Callback<Msg>) -> Html {
        let is_structure = props.problem.rubric.is_some();
        let (phase, question) = (session.phase(), session.question());
        let mut text = Rc::<str>::from(session.progress().final_design(session.text()));
        let (exhibit, after, mut caption) = match (phase, session.answer(), session.comparison()) {
            (Some(Phase::Done), _, Some(both)) => {
                (Some(&both.before), Some(&both.after), String::new())
            }
            (Some(Phase::Watch | Phase::Answer), Some(answer), _) => {
                (Some(&answer.exhibit), None, answer.caption.clone())
            }
            _ => (None, None, priced_caption(&text)),
        };
        let limits =
            session.answer().filter(|_| after.is_none()).and_then(|answer| answer.sheet.as_ref());
        let limits = limits.iter().flat_map(|sized| &sized.sheet.limits);
        let mut marks = Marks::Notes(
            limits.map(|limit| (limit.component.clone(), "at a limit".to_owned())).collect(),
            Colour::Lost,
        );
        match (after.or(exhibit), question.filter(|question| !question.scenario.is_full_size())) {
            (Some(Exhibit::Sheet(result)), _) => {
                return diagram::with_arithmetic(&result.sheet).into();
            }
            (None, None) if is_structure => {
                // The grade at the end is that of the first drawing.
                let shown = if session.progress().is_done() { &props.first } else { &*text };
                return tag!(div, class: "mock-sheet").child(diagram::draw(shown, true)).into();
            }
            (None, Some(question)) if is_structure => {
                (text, caption) = (question.text.clone(), question.share.clone())
            }
            (_, Some(question)) if is_structure => caption.clone_from(&question.share),
            (None, Some(question))
                if question.scenario == Scenario::Load && phase == Some(Phase::Predict) =>
            {
                marks = Marks::Components {
                    among: question.choices.iter().map(|choice| choice.key.clone()).collect(),
                    picked: self.picked.clone(),
                    on_pick: send.reform(Msg::Pick),
                };
                caption = String::from("Press the component that saturates first.");
            }
            _ => {}
        }
        let [replay, fixed] = [exhibit, after].map(|exhibit| match exhibit? {
            Exhibit::Run(replay) => Some(replay.clone()),
            Exhibit::Sheet(_) => None,
        });
        let is_model = session.round().is_some_and(|round| round.repair == Repair::Explained);
        let fixed_name = if is_model { "The model answer" } else { "With the fix" };
        html! {
            <Stage {text} {replay} has_switch={fixed.is_some()} fixed={fixed.clone()} {fixed_name} {marks} {caption}
                purpose={Purpose::Answer} has_answer={phase != Some(Phase::Watch)} on_end={send.reform(|()| Msg::Do(Command::Reveal))} />
        }
    }
}

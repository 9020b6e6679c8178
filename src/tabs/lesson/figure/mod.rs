//! A worked example whose steps play in the lab's picture. It has a session of its own, so it changes neither the run
//! of *Play* nor the address.

mod actions;
mod chart;
mod labels;
mod reveal;
mod slider;
mod state;
mod steps;
mod view;
mod worker;

pub use worker::ChartWorker;

use crate::guide::pointer;
use crate::quiz::Round;
use crate::session::Msg;
use crate::shell::browser;
use crate::ui::lab_ref::LabRef;
use crate::ui::measured::Watch;
use crate::ui::sight::Sight;
use gloo::render::{AnimationFrame, request_animation_frame};
use gloo::timers::callback::Timeout;
use kernel::UserAction;
use lab_kit::article::figure::Figure;
use lab_kit::view::Callbacks;
use lab_kit::view::lesson::Example;
use state::{Guess, State};
use std::cell::RefCell;
use std::rc::Rc;
use web_sys::Element;
use yew::prelude::*;

/// How long a frame may work on the run, in milliseconds.
const FRAME_WORK_MS: f64 = 8.0;
/// A run that takes longer than that waits until the slider's thumb has rested for so many milliseconds.
const THUMB_REST_MS: u32 = 60;

thread_local! {
    /// Each figure on the page hears whether the page is being printed.
    static PRINTED: RefCell<Vec<Callback<bool>>> = const { RefCell::new(Vec::new()) };
}

/// What the figures of a lesson share.
#[derive(Clone, PartialEq)]
pub struct Shared {
    pub charts: Rc<ChartWorker>,
    /// Hears a figure's block and the HTML of its picture, whenever that has come to rest.
    pub on_picture: Callback<(&'static str, String)>,
}

/// The example that is the `nth` of its lesson.
pub fn example(lab: LabRef, nth: usize, example: Example, shared: Shared) -> Html {
    html! { <LiveFigure {lab} id={format!("figure-{nth}")} {example} {shared} /> }
}

/// Draws all figures at once. Yew pauses after a slow frame, and the browser would print in that pause.
pub fn print_all(is_printing: bool) {
    PRINTED.with_borrow(Vec::clone).iter().for_each(|figure| figure.emit(is_printing));
    #[cfg(target_arch = "wasm32")]
    {
        let mut context = std::task::Context::from_waker(std::task::Waker::noop());
        _ = std::pin::pin!(yew::scheduler::flush()).poll(&mut context);
    }
}

#[derive(Properties, PartialEq)]
struct Props {
    lab: LabRef,
    id: AttrValue,
    example: Example,
    shared: Shared,
}

struct LiveFigure {
    figure: Figure,
    state: State,
    is_printing: bool,
    /// The state to return to, while an untouched figure is printed at its last step.
    unprinted: Option<State>,
    /// Whether the reader has yet to be shown the step's text, or the reason for the answer.
    is_text_wanted: bool,
    /// Whether the lesson has yet to hear of the picture.
    is_picture_new: bool,
    /// The value under the slider's thumb, until its run is shown.
    thumb: Option<(i64, Timeout)>,
    /// How long the latest run took to compute, in milliseconds.
    run_ms: f64,
    /// The label of the word that the reader points at.
    pointed: Option<String>,
    width: u32,
    on: Callback<Msg>,
    on_print: Callback<bool>,
    callbacks: Callbacks,
    /// The box of the picture.
    node: NodeRef,
    watches: Option<((Sight, Sight), Watch)>,
    frame: Option<AnimationFrame>,
    frame_ms: Option<f64>,
    /// Keeps the marks on their labels.
    marks: Option<pointer::Marks>,
}

enum FigureMsg {
    Seen(bool),
    /// The middle of the picture has come into sight, or has left it.
    Reached(bool),
    Print(bool),
    Width(u32),
    /// Plays a step.
    Play(usize),
    /// Shows the end of the step before this one, and stops at its question.
    Ask(usize),
    /// Asks the next step's question, or plays that step, or else the first.
    Next,
    /// Shows the end of the step before.
    Back,
    /// The reader chooses an answer in a step.
    Guess(usize, usize),
    /// The slider's thumb is on this value.
    Drag(i64),
    /// Shows the run of this value, and the way there if it is a switch.
    Vary(i64),
    /// The reader points at the word with this label, or at none.
    Point(Option<String>),
    /// The chart has more points.
    Charted,
    /// The reader acts on the run.
    Do(Msg),
    /// A frame of the browser, at this many milliseconds.
    Frame(f64),
}

impl Component for LiveFigure {
    type Message = FigureMsg;
    type Properties = Props;

    fn create(ctx: &Context<Self>) -> LiveFigure {
        let (lab, block) = (ctx.props().lab, ctx.props().example.block);
        let (on, on_print) =
            (ctx.link().callback(FigureMsg::Do), ctx.link().callback(FigureMsg::Print));
        let callbacks = Callbacks {
            act: on.reform(move |text| Msg::of_view(&lab, text)),
            user_action: on.reform(|user_action: UserAction| Msg::UserAction(user_action)),
        };
        PRINTED.with_borrow_mut(|figures| figures.push(on_print.clone()));
        let figure = Figure::read(block);
        // A quiz asks again.
        let kept = State::kept(block).filter(|_| Round::in_lab(lab.card.slug).is_none());
        LiveFigure {
            is_text_wanted: figure.is_guess && kept.as_ref().is_some_and(|state| state.step > 0),
            state: kept.unwrap_or_else(|| State::new(&figure)),
            figure,
            unprinted: None,
            is_printing: false,
            is_picture_new: true,
            thumb: None,
            run_ms: 0.0,
            pointed: None,
            width: 0,
            on,
            on_print,
            callbacks,
            node: NodeRef::default(),
            watches: None,
            frame: None,
            frame_ms: None,
            marks: None,
        }
    }

    fn update(&mut self, ctx: &Context<Self>, msg: FigureMsg) -> bool {
        let State { step, is_own, is_asking, .. } = self.state;
        match msg {
            FigureMsg::Seen(false) | FigureMsg::Do(Msg::Typed(_)) => return false,
            FigureMsg::Seen(true) if self.state.session.is_none() => self.show(ctx, 0, false),
            FigureMsg::Seen(true) => {}
            FigureMsg::Reached(true) if self.may_start_itself() => {
                self.show(ctx, 1, true);
                self.state.is_automatic = true;
            }
            FigureMsg::Reached(_) => return false,
            FigureMsg::Print(is_printing) => self.print(ctx, is_printing),
            FigureMsg::Width(width) => return std::mem::replace(&mut self.width, width) != width,
            FigureMsg::Point(label) if label == self.pointed => return false,
            FigureMsg::Point(label) => self.pointed = label,
            FigureMsg::Charted => return true,
            FigureMsg::Play(step) => self.show(ctx, step, true),
            FigureMsg::Ask(step) => {
                self.show(ctx, step - 1, false);
                (self.state.is_asking, self.is_text_wanted) = (true, true);
            }
            FigureMsg::Next => {
                let next = step % self.figure.steps() + 1;
                self.is_text_wanted = true;
                match self.is_open_question(next) && !is_asking && next > step {
                    true => self.state.is_asking = true,
                    false => self.show(ctx, next, true),
                }
            }
            FigureMsg::Back => {
                self.is_text_wanted = true;
                self.show(ctx, step.saturating_sub(usize::from(!is_own && !is_asking)), false);
            }
            FigureMsg::Guess(step, chosen) => self.guess(ctx, step, chosen),
            FigureMsg::Drag(value) => {
                let (link, is_quick) = (ctx.link().clone(), self.run_ms < FRAME_WORK_MS);
                let vary = move || link.send_message(FigureMsg::Vary(value));
                self.thumb =
                    Some((value, Timeout::new(if is_quick { 0 } else { THUMB_REST_MS }, vary)));
                return true;
            }
            FigureMsg::Vary(value) => _ = self.vary(ctx, value),
            FigureMsg::Do(msg) => self.state.act(msg),
            FigureMsg::Frame(now_ms) => self.play_on(now_ms),
        }
        self.follow(ctx);
        true
    }

    fn view(&self, ctx: &Context<Self>) -> Html {
        self.layout(ctx).into()
    }

    fn rendered(&mut self, ctx: &Context<Self>, is_first: bool) {
        let Some(picture) = self.node.cast::<Element>() else { return };
        if is_first {
            let sight = Sight::new(&picture, ctx.link().callback(FigureMsg::Seen));
            let middle = picture.previous_element_sibling();
            let reached =
                middle.and_then(|it| Sight::new(&it, ctx.link().callback(FigureMsg::Reached)));
            self.watches =
                sight.zip(reached).zip(Watch::new(&picture, ctx.link().callback(FigureMsg::Width)));
        }
        let awaits_verdict =
            self.state.is_moving() && self.state.guesses[self.state.step].chosen.is_some();
        if !awaits_verdict && std::mem::take(&mut self.is_text_wanted) {
            _ = match self.figure.is_guess && self.state.step > 0 {
                true => reveal::answer(&picture),
                false => reveal::step(&picture),
            };
        }
        if self.figure.introduces_labels() {
            self.hide_later_labels(ctx);
        }
        let is_drawn = self.width > 0 && self.state.session.is_some() && !self.state.is_moving();
        if is_drawn && std::mem::take(&mut self.is_picture_new) {
            ctx.props().shared.on_picture.emit((ctx.props().example.block, picture.inner_html()));
        }
        let labels = self.marked();
        self.marks = (!labels.is_empty()).then(|| pointer::Marks::new(&ctx.props().id, labels));
    }

    fn destroy(&mut self, ctx: &Context<Self>) {
        PRINTED.with_borrow_mut(|figures| figures.retain(|figure| *figure != self.on_print));
        std::mem::take(&mut self.state).keep(ctx.props().example.block);
    }
}

impl LiveFigure {
    fn play_on(&mut self, now_ms: f64) {
        self.frame = None;
        let Some(Ok(session)) = &mut self.state.session else { return };
        let elapsed_ms = self.frame_ms.replace(now_ms).map_or(0.0, |before| now_ms - before);
        let end = browser::now_ms() + FRAME_WORK_MS;
        session.frame(elapsed_ms, &|| browser::now_ms() < end);
    }

    /// Asks for what the chart lacks, and for the next frame while the run moves.
    fn follow(&mut self, ctx: &Context<Self>) {
        self.state.follow();
        if self.state.session.is_some() {
            let on_result = ctx.link().callback(|()| FigureMsg::Charted);
            ctx.props().shared.charts.ask(&self.chart_jobs(ctx), &on_result);
        }
        if !self.state.is_moving() {
            self.frame_ms = None;
        } else if self.frame.is_none() {
            let link = ctx.link().clone();
            let hear = move |now_ms| link.send_message(FigureMsg::Frame(now_ms));
            self.frame = Some(request_animation_frame(hear));
        }
    }
}

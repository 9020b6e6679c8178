//! A worked example whose steps play in the lab's picture. It has a session of its own, so it changes neither the run
//! of *Play* nor the address.

mod reveal;
mod view;

use crate::guide::pointer;
use crate::panels::actions::Buttons;
use crate::quiz;
use crate::session::{Autoplay, Msg, Session};
use crate::shell::browser;
use crate::ui::lab_ref::LabRef;
use crate::ui::sight::Sight;
use gloo::events::EventListener;
use gloo::render::{AnimationFrame, request_animation_frame};
use kernel::UserAction;
use lab_kit::article::figure::Figure;
use lab_kit::view::Callbacks;
use lab_kit::view::lesson::Example;
use web_sys::Element;
use yew::prelude::*;

/// How long a frame may work on the run, in milliseconds.
const FRAME_WORK_MS: f64 = 8.0;

/// The example that is the `nth` of its lesson.
pub fn example(lab: LabRef, nth: usize, example: Example) -> Html {
    html! { <LiveFigure {lab} id={format!("figure-{nth}")} {example} /> }
}

#[derive(Properties, PartialEq)]
struct Props {
    lab: LabRef,
    id: AttrValue,
    example: Example,
}

/// The option that the reader has chosen, and the one that came true.
#[derive(Clone, Copy)]
struct Guess {
    chosen: usize,
    right: Option<usize>,
}

struct LiveFigure {
    figure: Figure,
    /// It is made when the figure comes into sight. The error says why a step was not reached.
    session: Option<Result<Session, String>>,
    /// The step that was asked for last. Step 0 is the start.
    step: usize,
    /// Whether the reader has acted since that step.
    is_own: bool,
    /// Whether the reader has yet to be shown the step's text, or the reason for the answer.
    is_text_wanted: bool,
    guess: Option<Guess>,
    /// Only the first guess counts for the quiz.
    has_guessed: bool,
    topic: Option<&'static str>,
    buttons: Buttons,
    width: u32,
    on: Callback<Msg>,
    callbacks: Callbacks,
    node: NodeRef,
    sight: Option<Sight>,
    frame: Option<AnimationFrame>,
    frame_ms: Option<f64>,
    /// Keeps the marks on their labels.
    marks: Option<pointer::Marks>,
    _print: EventListener,
}

enum FigureMsg {
    Seen(bool),
    Print,
    Width(u32),
    /// Plays a step.
    Play(usize),
    /// Plays the step after this one, or else the first.
    Next,
    /// Shows the end of the step before.
    Back,
    Guess(usize),
    /// The reader acts on the run.
    Do(Msg),
    /// A frame of the browser, at this many milliseconds.
    Frame(f64),
}

impl Component for LiveFigure {
    type Message = FigureMsg;
    type Properties = Props;

    fn create(ctx: &Context<Self>) -> LiveFigure {
        let (lab, link) = (ctx.props().lab, ctx.link().clone());
        let on = link.callback(FigureMsg::Do);
        let callbacks = Callbacks {
            act: on.reform(move |text| Msg::of_view(&lab, text)),
            user_action: on.reform(|user_action: UserAction| Msg::UserAction(user_action)),
        };
        let print = move |_: &Event| link.send_message(FigureMsg::Print);
        LiveFigure {
            figure: Figure::read(ctx.props().example.block),
            session: None,
            step: 0,
            is_own: false,
            is_text_wanted: false,
            guess: None,
            has_guessed: false,
            topic: None,
            buttons: Buttons::default(),
            width: 0,
            on,
            callbacks,
            node: NodeRef::default(),
            sight: None,
            frame: None,
            frame_ms: None,
            marks: None,
            _print: EventListener::new(&browser::window(), "beforeprint", print),
        }
    }

    fn update(&mut self, ctx: &Context<Self>, msg: FigureMsg) -> bool {
        let lab = ctx.props().lab;
        match msg {
            FigureMsg::Seen(true) if self.session.is_none() => self.show(lab, 0, false),
            FigureMsg::Print if self.step == 0 && !self.is_own => {
                self.show(lab, self.figure.still(), false);
            }
            FigureMsg::Seen(_) | FigureMsg::Print => return false,
            FigureMsg::Width(width) => return std::mem::replace(&mut self.width, width) != width,
            FigureMsg::Play(step) => self.show(lab, step, true),
            FigureMsg::Next => {
                self.is_text_wanted = true;
                self.show(lab, self.step % self.figure.steps() + 1, true);
            }
            FigureMsg::Back => {
                self.is_text_wanted = true;
                self.show(lab, self.step.saturating_sub(usize::from(!self.is_own)), false);
            }
            FigureMsg::Guess(chosen) => {
                self.guess = Some(Guess { chosen, right: None });
                self.is_text_wanted = true;
                self.show(lab, 1, true);
                if !std::mem::replace(&mut self.has_guessed, true) {
                    let is_right = self.guess.is_some_and(|it| it.right == Some(chosen));
                    quiz::note(lab.card.slug, quiz::TURN, is_right);
                }
            }
            FigureMsg::Do(Msg::Typed(_)) => return false,
            FigureMsg::Do(msg) => self.act(msg),
            FigureMsg::Frame(now_ms) => self.play_on(now_ms),
        }
        self.follow(ctx);
        true
    }

    fn view(&self, ctx: &Context<Self>) -> Html {
        self.layout(ctx).into()
    }

    fn rendered(&mut self, ctx: &Context<Self>, is_first: bool) {
        if is_first {
            let on_seen = ctx.link().callback(FigureMsg::Seen);
            self.sight = self.node.cast::<Element>().and_then(|node| Sight::new(&node, on_seen));
        }
        if self.is_text_wanted
            && let Some(screen) = self.node.cast::<Element>()
        {
            self.is_text_wanted = self.guess.is_some() && self.is_moving();
            match self.guess {
                Some(_) if self.is_moving() => {}
                Some(_) => _ = reveal::answer(&screen),
                None => _ = reveal::step(&screen),
            }
        }
        let labels = self.marked();
        self.marks = (!labels.is_empty()).then(|| pointer::Marks::new(&ctx.props().id, labels));
    }
}

impl LiveFigure {
    fn session(&self) -> Option<&Session> {
        self.session.as_ref()?.as_ref().ok()
    }

    fn is_moving(&self) -> bool {
        self.session().is_some_and(Session::is_moving)
    }

    /// Shows the end of a step, and the way there if it `is_played`.
    fn show(&mut self, lab: LabRef, step: usize, is_played: bool) {
        (self.step, self.is_own, self.buttons) = (step, false, Buttons::default());
        self.session = Some(self.figure.reach(lab.0, step).and_then(|mut moment| {
            let autoplay =
                if browser::is_motion_reduced() { Autoplay::Never } else { Autoplay::Starts };
            let session = Session::new(lab.0).map_err(|why| why.to_string())?;
            let mut session = session.with_autoplay(autoplay);
            self.guess = self.guess.filter(|_| step > 0).map(|guess| Guess {
                right: self.figure.right_options(&lab, &mut moment).first().copied(),
                ..guess
            });
            self.topic = moment.topic;
            match is_played {
                true => session.show_from(moment.run, moment.from, &moment.directions),
                false => session.show(moment.run, None),
            }
            Ok(session)
        }));
    }

    /// The reader goes on from the end of the step.
    fn act(&mut self, msg: Msg) {
        let Some(Ok(session)) = &mut self.session else { return };
        session.apply_to_outcome(msg);
        (self.is_own, self.topic) = (true, None);
    }

    fn play_on(&mut self, now_ms: f64) {
        self.frame = None;
        let Some(Ok(session)) = &mut self.session else { return };
        let elapsed_ms = self.frame_ms.replace(now_ms).map_or(0.0, |before| now_ms - before);
        let end = browser::now_ms() + FRAME_WORK_MS;
        session.frame(elapsed_ms, &|| browser::now_ms() < end);
    }

    /// Renews the buttons, and asks for the next frame while the run moves.
    fn follow(&mut self, ctx: &Context<Self>) {
        let Some(Ok(session)) = &self.session else { return };
        self.buttons.set_ordinary(&session.coming_ordinary_actions(), &[]);
        self.buttons.set_repair(session.repair_offer(), false);
        if !session.is_moving() {
            self.frame_ms = None;
        } else if self.frame.is_none() {
            let link = ctx.link().clone();
            let hear = move |now_ms| link.send_message(FigureMsg::Frame(now_ms));
            self.frame = Some(request_animation_frame(hear));
        }
    }

    /// The labels that are outlined once the picture is at rest: those of the step, or the reader's request.
    fn marked(&self) -> Vec<String> {
        match self.session().filter(|session| !session.is_moving()) {
            Some(session) if self.is_own => {
                Vec::from_iter(session.outcome().and_then(|outcome| outcome.mark))
            }
            Some(_) => self.figure.values(self.step, "Mark").map(str::to_owned).collect(),
            None => Vec::new(),
        }
    }
}

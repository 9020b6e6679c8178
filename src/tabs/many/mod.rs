//! Many runs on the tab *Check*: how often, how slow, how unfair? A question of the lab is answered with one
//! sentence and one chart. A pool of workers measures the runs. A user's own experiment is folded away below.

mod answers;
mod broken;
mod chart;
pub mod engine;
pub mod experiment;
pub mod export;
pub mod figure;
pub mod form;
mod layout;
pub mod metrics;
mod outcome;
mod own;
mod pool;
pub mod progress;
mod queue;
mod results;
pub mod sheet;
mod theory;
mod units;
mod watch;

use crate::session::{Msg, Watch};
use crate::shell::browser;
use crate::tabs::question::Question;
use crate::ui::lab_ref::LabRef;
use crate::ui::tab_row::Tab;
use answers::Answers;
use broken::Found;
use chart::{At, Room};
use engine::EngineEvent;
use experiment::Experiment;
use export::Saved;
use figure::Shown;
use kernel::FaultRates;
use lab_kit::view::lazy::Draw;
use lab_kit::{Chunk, chunk};
use own::Own;
use std::rc::Rc;
use yew::prelude::*;

/// The view, which comes when it is wanted.
pub static MANY: Chunk<Draw<ManyProps>> = chunk!(page_many: Draw<ManyProps> = draw);

fn draw(props: ManyProps) -> Html {
    html! { <ManyTab ..props /> }
}

/// What stands before the key of a question in the address.
pub const QUESTION: &str = "question:";

/// The run on the stage at the moment at which many runs were asked for.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Asked {
    /// Tells it from the one before.
    pub number: u32,
    /// The run, as a link carries it; where two are compared, both.
    pub links: Vec<String>,
}

/// What the view asks of its page.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum PageCommand {
    /// Runs are wanted: the page says of what.
    Run,
    /// This is measured: it belongs into the address.
    Tell(String),
}

/// Properties of [`ManyTab`].
#[derive(Properties, PartialEq)]
pub struct ManyProps {
    /// The lab.
    pub lab: LabRef,
    /// Whether the view is in sight.
    pub is_shown: bool,
    /// Whether the user has changed the run of *Play*.
    pub has_own_run: bool,
    /// Counts the presses on the question about that run.
    pub own_presses: u32,
    /// The preset and the parameters of the run on the stage.
    pub system: Html,
    /// How many user actions the run on the stage has.
    pub user_actions: usize,
    /// What goes wrong by itself in the run on the stage.
    pub fault_rates: FaultRates,
    /// Whether the run is made with the person's own data.
    pub is_own_data: bool,
    /// The question or the experiment in the address.
    pub text: String,
    /// The runs that were asked for last.
    pub asked: Option<Rc<Asked>>,
    /// Hears what the view asks. It stays the same callback, or what is being typed would be
    /// overwritten whenever the page is drawn.
    pub on_command: Callback<PageCommand>,
    /// Hears which question of the list is pressed.
    pub on_question: Callback<Question>,
    /// Hears what the session is to do.
    pub on: Callback<Msg>,
}

/// The view. It lives as long as the page, so that the runs go on behind another tab.
pub struct ManyTab {
    answers: Answers,
    own: Own,
    /// The question that is shown, by its place; `None` for the own experiment.
    question: Option<usize>,
    /// What was wrong with the address, or with what was asked last.
    complaint: Option<String>,
    room: Room,
    is_form_open: bool,
    are_figures_open: bool,
    /// Whether the address is to be followed once the view is in sight.
    is_behind: bool,
    /// What was told to the address last.
    told: String,
}

/// What happens to the view.
pub enum ManyMsg {
    /// A question whose runs failed is to be measured again, by its place.
    Again(usize),
    /// The engine of the questions is to go on.
    AnswersEvent(EngineEvent),
    /// The engine of the own experiment is to go on.
    OwnEvent(EngineEvent),
    /// The form says another experiment.
    Choose(Experiment),
    /// Something else of it is to be shown large.
    Show(Shown),
    /// Its runs are no longer wanted.
    Cancel,
    /// The form is unfolded, or folded.
    UnfoldForm(bool),
    /// All figures are unfolded, or folded.
    UnfoldFigures(bool),
    /// The picture has another size, and this width.
    Resize(u32),
    /// A dot is pressed.
    Open(At),
    /// A run that broke a law is to be watched.
    Watch(Found),
    /// A file of the results is wanted.
    Save(Saved),
}

impl Component for ManyTab {
    type Message = ManyMsg;
    type Properties = ManyProps;

    fn create(ctx: &Context<Self>) -> ManyTab {
        let (props, link) = (ctx.props(), ctx.link());
        let mut tab = ManyTab {
            answers: Answers::new(props.lab.0, link.callback(ManyMsg::AnswersEvent)),
            own: Own::new(props.lab.0, link.callback(ManyMsg::OwnEvent)),
            question: None,
            complaint: None,
            room: Room::default(),
            is_form_open: false,
            are_figures_open: false,
            is_behind: true,
            told: String::new(),
        };
        tab.own.experiment.fault_rates = props.fault_rates;
        tab.follow(props);
        if props.own_presses > 0 {
            tab.measure_own_run(props);
        }
        tab
    }

    fn changed(&mut self, ctx: &Context<Self>, old: &ManyProps) -> bool {
        let props = ctx.props();
        // The rates of the stage's run are measured, unless a person chose others.
        if self.own.experiment.fault_rates == old.fault_rates && !self.own.engine.is_busy() {
            self.own.experiment.fault_rates = props.fault_rates;
        }
        self.is_behind |= props.text != old.text && props.text != self.told;
        self.follow(props);
        if props.own_presses != old.own_presses {
            self.measure_own_run(props);
        }
        if let Some(asked) = props.asked.as_ref().filter(|_| props.asked != old.asked) {
            self.open(None);
            self.complaint = self.own.begin(asked.links.clone()).err();
            self.are_figures_open = true;
            self.tell(props);
        }
        props.is_shown || old.is_shown
    }

    fn update(&mut self, ctx: &Context<Self>, msg: ManyMsg) -> bool {
        let props = ctx.props();
        match msg {
            ManyMsg::Again(nth) => self.open(Some(nth)),
            ManyMsg::AnswersEvent(engine_event) => {
                return self.answers.engine_event(engine_event) && props.is_shown;
            }
            ManyMsg::OwnEvent(engine_event) => {
                let is_new = self.own.engine_event(engine_event);
                if is_new && self.question.is_none() && self.own.engine.is_done() {
                    self.tell(props);
                }
                return is_new && props.is_shown;
            }
            ManyMsg::Choose(experiment) => {
                (self.own.experiment, self.complaint) = (experiment, None);
                self.tell(props);
            }
            ManyMsg::Show(shown) => {
                self.own.show(shown);
                self.tell(props);
            }
            ManyMsg::Cancel => self.own.engine.cancel(),
            ManyMsg::UnfoldForm(is_open) => self.is_form_open = is_open,
            ManyMsg::UnfoldFigures(is_open) => self.are_figures_open = is_open,
            ManyMsg::Resize(width) => {
                let height =
                    browser::find(".many-figure > .fit").map_or(0, |it| it.client_height());
                let room = Room { width, height: height as u32 };
                return width > 0 && std::mem::replace(&mut self.room, room) != room;
            }
            ManyMsg::Open(at) => {
                let way = match self.question {
                    Some(nth) => self.answers.example(nth, at),
                    None => self.own.example(at),
                };
                self.watch(props, way);
            }
            ManyMsg::Watch(found) => self.watch(props, self.own.breach(found)),
            ManyMsg::Save(saved) => {
                let (chart, sheets) = match self.question.and_then(|it| self.answers.results(it)) {
                    Some((chart, sheets)) => (Some(chart), sheets),
                    None => (None, &self.own.engine.sheets[..]),
                };
                self.complaint = export::save(props.lab.0, sheets, chart, saved).err();
            }
        }
        true
    }

    fn view(&self, ctx: &Context<Self>) -> Html {
        if ctx.props().is_shown { self.layout(ctx).into() } else { Html::default() }
    }
}

impl ManyTab {
    fn measure_own_run(&mut self, props: &ManyProps) {
        let (usual, runs) = (Experiment::of(props.lab.0), experiment::RUNS[0]);
        self.own.experiment = Experiment { runs, fault_rates: props.fault_rates, ..usual };
        props.on_command.emit(PageCommand::Run);
    }

    /// Opens what the address names, where that is due.
    fn follow(&mut self, props: &ManyProps) {
        if !props.is_shown || !std::mem::take(&mut self.is_behind) {
            return;
        }
        let questions = props.lab.questions;
        let named = match props.text.strip_prefix(QUESTION) {
            Some(key) => Some(questions.find_many(key)),
            None => props.text.is_empty().then_some(Ok(0)),
        };
        let named = named.filter(|_| !questions.many.is_empty());
        self.open(named.as_ref().map(|nth| *nth.as_ref().unwrap_or(&0)));
        (self.is_form_open, self.are_figures_open) = (named.is_none(), false);
        self.complaint = named.map_or_else(|| self.own.read(props).err(), Result::err);
        self.told.clone_from(&props.text);
    }

    /// Shows a question or the own experiment. Only what is shown keeps its workers.
    fn open(&mut self, question: Option<usize>) {
        (self.question, self.complaint) = (question, None);
        match question {
            Some(nth) => {
                self.own.engine.rest();
                self.answers.ask(nth);
            }
            None => self.answers.rest(),
        }
    }

    /// Tells the address what is shown.
    fn tell(&mut self, props: &ManyProps) {
        self.told = match self.question {
            Some(nth) => [QUESTION, props.lab.questions.many[nth].key].concat(),
            None => self.own.write(),
        };
        props.on_command.emit(PageCommand::Tell(self.told.clone()));
    }

    /// Shows a run in *Play*.
    fn watch(&mut self, props: &ManyProps, way: Option<Result<Watch, String>>) {
        match way {
            Some(Ok(watch)) => {
                browser::focus(&["#", &Tab::Play.id()].concat());
                props.on.emit(Msg::Watch(watch));
            }
            Some(Err(why)) => self.complaint = Some(why),
            None => {}
        }
    }
}

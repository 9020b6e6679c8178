//! The column's own state: the judgement that is under way, the latest verdict, and the version before.

use super::estimate::Estimate;
use super::slo_status::{SloStatus, in_words, slo_status};
use super::tools::Tools;
use crate::whiteboard::column::agreement::Observed;
use crate::whiteboard::design_problems::judge;
use design::edit::Edit;
use design::{Design, Fault};
use design_catalog::problems::{self, Problem};
use design_sim::goals::Line;
use design_sim::verdict::{Judge, SEEDS, Verdict};
use gloo::timers::callback::Timeout;
use lab_kit::document;
use lab_kit::view::side::Request;
use std::rc::Rc;
use whiteboard_editor::Editor;
use whiteboard_editor::board::Board;
use whiteboard_editor::files;
use whiteboard_editor::hub::{Hub, Status, Subscription, ToCharts, ToEditor, Unfinished};
use whiteboard_editor::library::{LIBRARY, rescue_solution};
use whiteboard_editor::my_designs::my_designs;
use whiteboard_review as review;
use widgets::tag;
use widgets::tag::Tag;
use yew::prelude::*;

/// How long a simulation works before the page may draw and hear the user, in milliseconds.
pub const SLICE_MS: f64 = 40.0;

/// A design with its text.
pub type Written = (Rc<Design>, Rc<str>);

#[derive(Properties, PartialEq)]
pub struct ColumnProps {
    pub design: Rc<Design>,
    pub text: Rc<str>,
    /// The start of the page's task.
    pub task: Option<Written>,
    /// The goals in the picture's run.
    pub lines: Rc<[Line]>,
    pub observed: Observed,
    /// What is down in that run.
    pub outage: Option<String>,
    pub is_manual: bool,
    pub has_begun: bool,
    /// What the user has broken in that run.
    pub hand_faults: Vec<Fault>,
    pub is_over: bool,
    pub fits_address: bool,
    /// The page's ways on from a solved task.
    pub onwards: Html,
    pub act: Callback<String>,
    pub request: Callback<Request>,
}

pub struct Column {
    hub: Rc<Hub>,
    _presses: Subscription<()>,
    _status: Subscription<Status>,
    unfinished: Option<Unfinished>,
    tab: Tab,
    /// The number of times that the user has asked for a review. Its code comes with the first.
    reviews: u32,
    /// The design problem whose rules hold.
    problem: Option<&'static Problem>,
    /// The start of the page's task, or else that of the design problem.
    start: Option<Written>,
    judging: Option<(Judge, Option<Timeout>)>,
    /// The latest verdict, and the text that it is about.
    judged: Option<(Rc<str>, Verdict)>,
    /// For each of its goals, the link to the search's run that misses it.
    links: Vec<Option<String>>,
    /// Why this text cannot be judged.
    refusal: Option<String>,
    /// The text before the latest change.
    before: Option<Rc<str>>,
    on_text: Callback<String>,
    /// The line of the verdict, and whether it is to come into view.
    headline: (NodeRef, bool),
}

#[derive(Clone, Copy, PartialEq)]
pub enum Tab {
    Design,
    Review,
}

pub enum Msg {
    Show(Tab),
    /// Begins to judge, or cancels that.
    Press,
    JudgeOn,
    Typed(Option<Unfinished>),
}

impl Component for Column {
    type Message = Msg;
    type Properties = ColumnProps;

    fn create(ctx: &Context<Self>) -> Column {
        let props = ctx.props();
        let problem = problem_of(props);
        // A teacher opens the link of a solution to see its verdict.
        if problem.is_none() && props.task.as_ref().is_some_and(|it| it.1 != props.text) {
            ctx.link().send_message(Msg::Press);
        }
        let of_problem =
            |it: &Problem| Some((Rc::new(Design::read(it.text).ok()?), it.text.into()));
        Column {
            hub: Hub::of(ctx),
            _presses: Hub::of(ctx).judge.listen(ctx.link().callback(|()| Msg::Press)),
            _status: Hub::of(ctx)
                .status
                .listen(ctx.link().callback(|it: Status| Msg::Typed(it.unfinished))),
            unfinished: None,
            tab: Tab::Design,
            reviews: 0,
            problem,
            start: props.task.clone().or_else(|| problem.and_then(of_problem)),
            judging: None,
            judged: None,
            links: Vec::new(),
            refusal: None,
            before: None,
            on_text: props.act.reform(|text: String| ["design=", &document::pack(&text)].concat()),
            headline: Default::default(),
        }
    }

    fn changed(&mut self, ctx: &Context<Self>, old: &ColumnProps) -> bool {
        let props = ctx.props();
        let start = |props: &ColumnProps| props.task.as_ref().map(|it| it.1.clone());
        if start(props) != start(old) || props.design.problem != old.design.problem {
            *self = Column { unfinished: self.unfinished, ..Component::create(ctx) };
        }
        if props.design.is_moved(&old.design) {
            // The verdict holds wherever the components stand, and whatever notes and title say.
            self.judged
                .iter_mut()
                .filter(|it| it.0 == old.text)
                .for_each(|it| it.0 = props.text.clone());
        } else if props.text != old.text {
            (self.refusal, self.before) = (None, Some(old.text.clone()));
            // The single requests were those of the verdict on the old text.
            if props.is_manual
                && self
                    .judged
                    .as_ref()
                    .is_some_and(|it| it.0 == old.text && it.1.counterexample().is_some())
            {
                props.act.emit("traffic=flows".to_owned());
            }
            // A typed text comes after a pause, and so may come after the press on the button.
            if self.judging.take().is_some() {
                self.begin(ctx);
            }
            // A verdict says nothing about another system.
            self.judged.take_if(|_| props.design.title != old.design.title);
        }
        true
    }

    fn update(&mut self, ctx: &Context<Self>, msg: Msg) -> bool {
        let props = ctx.props();
        match (msg, self.judging.take()) {
            (Msg::Typed(unfinished), judging) => {
                self.judging = judging.filter(|_| unfinished.is_none());
                return std::mem::replace(&mut self.unfinished, unfinished) != unfinished;
            }
            (Msg::Press, None) if self.unfinished.is_some() => {}
            (Msg::Show(Tab::Design), judging) => (self.tab, self.judging) = (Tab::Design, judging),
            (Msg::Show(Tab::Review), _) => self.show_review(self.reviews.max(1)),
            (Msg::Press, None) => self.begin(ctx),
            (Msg::JudgeOn, Some((mut judge, _))) => match work(&mut judge) {
                Some(verdict) => self.announce(props, &judge, verdict),
                None => self.judging = Some((judge, None)),
            },
            (Msg::Press, Some(_)) | (Msg::JudgeOn, None) => {}
        }
        true
    }

    fn view(&self, ctx: &Context<Self>) -> Html {
        let props = ctx.props();
        let ColumnProps { design, text, .. } = props;
        // A task speaks for itself, whatever its solution is called.
        let asked = self.start.as_ref().map_or(design, |it| &it.0);
        let title = if asked.title.is_empty() { "Your design" } else { &asked.title };
        let about = tag!(p, class: "board-about", hidden: asked.about.is_empty());
        let slo_status = slo_status(&SloStatus {
            props,
            judged: self
                .judged
                .as_ref()
                .map(|(judged, verdict)| (verdict, judged == text && self.unfinished.is_none())),
            links: &self.links,
            is_judging: self.judging.is_some(),
            why: self.own_problem().map(|problem| problem.why),
            headline: &self.headline.0,
        });
        let review = (self.reviews > 0).then(|| {
            review::page::draw(review::page::Props {
                design: design.clone(),
                text: text.clone(),
                unfinished: self.unfinished,
                is_graded: self.start.is_some(),
                is_shown: self.tab == Tab::Review,
                requests: self.reviews,
                exports: 0,
                address: String::new(),
                on_address: Callback::noop(),
            })
        });
        tag!(section, class: "board-side", "aria-label": "Design", "data-reviewing": self.tab == Tab::Review)
            .child(tag!(h2).text(title.to_owned()))
            .maybe(self.start.is_some().then(|| self.tabs(ctx))).child(about.text(asked.about.clone()))
            .child(slo_status)
            .child(html! {
                <Editor {design} text={text.clone()} task={self.start.as_ref().map(|it| it.0.clone())}
                    on_text={&self.on_text} act={&props.act} />
            })
            .child(tag!(div, class: "board-review", hidden: self.tab != Tab::Review).maybe(review)).child(self.foot(ctx))
            .into()
    }

    fn rendered(&mut self, ctx: &Context<Self>, _is_first: bool) {
        // Yew calls `rendered` last. A slice that was scheduled earlier would starve it in all components, and so their
        // focus.
        if let Some((_, timer @ None)) = &mut self.judging {
            *timer = Some(wake(ctx));
        }
        if std::mem::take(&mut self.headline.1)
            && let Some(line) = self.headline.0.cast::<web_sys::HtmlElement>()
        {
            _ = line.focus();
        }
    }
}

impl Column {
    fn show_review(&mut self, reviews: u32) {
        (self.tab, self.reviews) = (Tab::Review, reviews);
        self.hub.unfold.listener().into_iter().for_each(|board| board.emit(()));
    }

    fn tabs(&self, ctx: &Context<Self>) -> Tag {
        let button = |(tab, name): (Tab, &'static str)| {
            tag!(button, "aria-pressed": (self.tab == tab).to_string())
                .text(name)
                .clicked(ctx.link().callback(move |_| Msg::Show(tab)))
        };
        tag!(div, class: "board-tabs", role: "group", "aria-label": "View")
            .children([(Tab::Design, "Design"), (Tab::Review, "Review")].map(button))
    }

    /// The design problem, unless a teacher has made another task of it.
    fn own_problem(&self) -> Option<&'static Problem> {
        self.problem.filter(|problem| self.start.as_ref().is_some_and(|it| *it.1 == *problem.text))
    }

    fn begin(&mut self, ctx: &Context<Self>) {
        let ColumnProps { text, task, .. } = ctx.props();
        match judge::begin(text, task.as_ref().map(|it| &*it.0)) {
            Ok(judge) => {
                // The picture must run what is judged, with the needs of its task.
                if judge.model.text != *text {
                    self.on_text.emit(judge.model.text.to_string());
                }
                self.judging = Some((judge, None));
            }
            Err(why) => self.refusal = Some(why),
        }
    }

    fn announce(&mut self, props: &ColumnProps, judge: &Judge, verdict: Verdict) {
        self.links = verdict
            .searched
            .iter()
            .map(|it| Some(judge::link_to(&judge.model, it.counterexample()?)))
            .collect();
        let has_faults =
            props.task.is_some() && self.problem.is_none() && !props.design.run.faults.is_empty();
        let shown = verdict
            .missed_seed
            .map(Request::ShowEnd)
            .or_else(|| self.links.iter().flatten().next().cloned().map(Request::Show))
            .or(verdict.outage.as_ref().map(|it| Request::ShowEnd(it.1)))
            // A recovery shows only at the end. Before that, the picture may be down beside a “Yes”.
            .or(props.design.run.goals.recovers.map(|_| Request::ShowEnd(SEEDS[0])))
            // So may one whose task has faults.
            .or(has_faults.then_some(Request::ShowEnd(SEEDS[0])))
            // So may a picture with faults or a load that the verdict lacks.
            .or(props.hand_faults.first().map(|_| Request::ShowEnd(SEEDS[0])))
            .or(props.observed.objection(&verdict).map(|_| Request::ShowEnd(SEEDS[0])));
        // Any other task has no key. Only an edited design counts for it: that of a link is not in My designs.
        let edited = props.task.as_ref().filter(|(task, start)| {
            LIBRARY.open_id().is_some()
                && verdict.is_met()
                && rescue_solution(LIBRARY, task, start).is_ok()
        });
        let key = self.own_problem().map(|problem| problem.key).or(edited.map(|_| ""));
        let solved = key.filter(|_| verdict.is_met()).map(Request::Solved);
        shown.into_iter().chain(solved).for_each(|request| props.request.emit(request));
        if let Some(charts) = self.hub.charts.listener() {
            charts.emit(ToCharts::Judged);
        }
        self.judged = Some((props.text.clone(), verdict));
        // A user who has gone on to type keeps the focus.
        let focused = gloo::utils::document().query_selector(":is(input, textarea, select):focus");
        self.headline.1 = matches!(focused, Ok(None));
    }

    /// The note on faults by hand, and the button that writes them into the design. A task may forbid that.
    fn by_hand(&self, props: &ColumnProps) -> Tag {
        let board = Board {
            design: props.design.clone(),
            task: self.start.as_ref().map(|it| it.0.clone()),
        };
        let keep =
            |edit: &mut Edit| edit.design.run.faults.extend(props.hand_faults.iter().cloned());
        let kept = props.hand_faults.first().and_then(|_| board.edit(&keep).ok()).map(Rc::new);
        let button = kept.map(|edit| {
            let hub = self.hub.clone();
            tag!(button, class: "plain").text("Add this fault to the design").on_click(move |_| {
                let editor = hub.editor.listener().expect("the column draws the editor");
                editor.emit(ToEditor::Apply(edit.clone()));
            })
        });
        tag!(p, class: "board-by-hand", hidden: props.hand_faults.is_empty())
            .child(tag!(span, class: "board-damage").text(props.observed.damage()))
            .child(tag!(span).text(
                "Only this run has what you broke by hand. An edit or a verdict leaves it out.",
            ))
            .maybe(button)
    }

    /// The main buttons and the tools. In a task the verdict comes first, and else the way to the board.
    fn foot(&self, ctx: &Context<Self>) -> Tag {
        let props = ctx.props();
        let to_board = self.start.is_none().then(|| {
            let text = props.text.clone();
            tag!(button, class: "go", title: "Change it while it runs, and review it")
                .text("Open on board")
                .on_click(move |_| {
                    _ = gloo::utils::window()
                        .location()
                        .set_hash(&["#/board?design=", &document::pack(&text)].concat());
                })
        });
        let button = match &self.judging {
            Some((judge, _)) => {
                let percent = (judge.progress() * 100.0) as u32;
                tag!(button, class: if to_board.is_some() { "judging" } else { "go judging" }, style: format!("--judged:{percent}%"), disabled: false)
                    .text("Cancel judging")
            }
            None => tag!(button, class: to_board.is_none().then_some("go"), style: None::<String>, disabled: self.unfinished.is_some())
                .text(if self.unfinished.is_some() { Unfinished::WAITING } else { "Run and judge" }),
        };
        let (design, text) = (props.design.clone(), props.text.clone());
        let too_long = (!props.fits_address).then(|| {
            let (design, text, hub) = (design.clone(), text.clone(), self.hub.clone());
            let save = tag!(button, class: "plain").on_click(move |_| files::save(&design.title, &hub.latest_text(&text)));
            tag!(p, class: "error", role: "alert")
                .text("This design is too long for an address, so a link or a reload cannot open it. ")
                .child(save.text("Save it as a file"))
        });
        let judged = self.judged.as_ref().filter(|it| it.0 == text);
        let goals = judged.map(|it| in_words(&it.1)).unwrap_or_default();
        tag!(div, class: "board-foot")
            .child(self.by_hand(props))
            .maybe(too_long)
            .maybe(self.refusal.as_ref().map(|why| {
                tag!(p, class: "error", role: "alert").text(format!("It cannot be judged: {why}."))
            }))
            .child(
                tag!(div, class: "board-main").maybe(to_board)
                    .child(button.clicked(ctx.link().callback(|_| Msg::Press)))
                    .child(my_designs(text.clone(), props.task.clone(), self.hub.clone())),
            )
            .child(html! {
                <Tools {design} {text} {goals} start={self.start.clone()} before={self.before.clone()}
                    unfinished={self.unfinished}
                    advice={self.own_problem().map(|it| (it.hint, html! { <Estimate problem={it} /> }))}
                    on_text={&self.on_text} request={&props.request} />
            })
    }
}

/// The design problem that the task names, or else the design.
fn problem_of(props: &ColumnProps) -> Option<&'static Problem> {
    let key = props.task.as_ref().map_or(&props.design, |it| &it.0).problem.as_deref()?;
    problems::ALL.iter().find(|problem| problem.key.eq_ignore_ascii_case(key))
}

fn wake(ctx: &Context<Column>) -> Timeout {
    let link = ctx.link().clone();
    Timeout::new(0, move || link.send_message(Msg::JudgeOn))
}

/// Judges for one slice of time.
fn work(judge: &mut Judge) -> Option<Verdict> {
    let end = js_sys::Date::now() + SLICE_MS;
    loop {
        let verdict = judge.advance();
        if verdict.is_some() || js_sys::Date::now() >= end {
            return verdict;
        }
    }
}

//! The Check tab: can it ever go wrong? It opens on a question of the lab. A user's own search, the grids and the
//! tallies use the same worker.

mod answer;
mod beyond;
mod check_worker;
mod counterexample;
mod follow_up;
mod form;
mod grid;
mod plan;
mod progress;
mod props;
mod questions;
mod replies;
mod report;
mod rests_on;
mod searched;
mod side;
mod table;
mod tally;
mod variants;

pub use props::{Asked, CheckProps, Heading, Inquiry, PageCommand};

use crate::session::{Msg, Watch};

use crate::ui::words::sentence;
use crate::worker::WorkerEvent;
use crate::worker::protocol::{self, Bounds, System};
use answer::Answering;
use check_worker::CheckWorker;
use follow_up::FollowUp;
use grid::{Board, Shown, grid};
use kernel::Budget;
use lab_kit::check::findings::{Answer, Count, Findings, Order};
use lab_kit::check::tally::WorkOrder;
use lab_kit::view::lazy::Draw;
use lab_kit::{Chunk, chunk};
use plan::{Plan, Turn};
use searched::Searched;
use std::rc::Rc;
use tally::{TallyProgress, tally};
use widgets::tag;
use widgets::tag::Tag;
use yew::prelude::*;

/// The tab, which comes when it is wanted.
pub static CHECK: Chunk<Draw<CheckProps>> = chunk!(page_check: Draw<CheckProps> = draw);

fn draw(props: CheckProps) -> Html {
    html! { <CheckTab ..props /> }
}

/// How the search stands.
enum Phase {
    /// Nothing was asked yet.
    Idle,
    /// A worker is on its way, or reads its order.
    Starting,
    /// It searches, within so many states.
    Searching(Count, u64),
    /// A person has ended it.
    Cancelled(Count, u64),
    /// It has ended.
    Done(Rc<Findings>),
    /// It could not be carried out, and why.
    Failed(String),
}

/// What the worker is at.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
enum Task {
    /// A search of a question, by the question's index.
    Question(usize),
    /// The search that a user asked for.
    Search,
    /// What follows its verdict.
    FollowUp,
    /// A cell of a grid.
    Cell(usize, usize),
    /// A search of a tally.
    Row(usize, WorkOrder),
}

/// The tab. It lives as long as the page, so that a search goes on behind another tab.
pub struct CheckTab {
    /// The lab's questions, from the time that each is first asked.
    answers: Vec<Option<Answering>>,
    /// The two variants beside the answer that is shown.
    variants: Option<variants::Variants>,
    plan: Plan,
    phase: Phase,
    /// The last search.
    searched: Option<Searched>,
    /// What follows its verdict.
    follow_up: FollowUp,
    /// The lab's grids, as far as they were judged.
    boards: Vec<Board>,
    /// The lab's tallies, as far as they were counted.
    desks: Vec<TallyProgress>,
    task: Option<Task>,
    /// Whether the next run on the stage is the counterexample, which leaves the form as it is.
    is_watching: bool,
    check_worker: CheckWorker,
}

/// What happens to the tab.
pub enum CheckMsg {
    /// The trace of one of the question's searches is to be played.
    Play(usize),
    /// The picture is to show this variant.
    Switch(usize),
    /// The trace of another law of the question's search is to be played.
    Watch(Watch),
    /// Something of the plan is another.
    Turn(Turn),
    /// The small system is chosen, or the one on the stage.
    Resize(bool),
    /// The last search is repeated with a higher limit for a budget.
    Allow(Budget, u8),
    /// What is under way is no longer wanted.
    Cancel,
    /// A grid, by its place, is to be judged.
    Judge(usize),
    /// A tally, by its place, is to be counted.
    Count(usize),
    /// A cell of a grid is looked at.
    Look(usize, usize),
    /// The worker says something.
    WorkerEvent(WorkerEvent),
    /// The worker has not started in time.
    Late,
}

impl Component for CheckTab {
    type Message = CheckMsg;
    type Properties = CheckProps;

    fn create(ctx: &Context<Self>) -> CheckTab {
        let props = ctx.props();
        let mut tab = CheckTab {
            answers: props.lab.questions.check.iter().map(|_| None).collect(),
            searched: None,
            follow_up: FollowUp::default(),
            plan: Plan::new(),
            phase: Phase::Idle,
            variants: None,
            boards: props.lab.check.grids.iter().map(Board::new).collect(),
            desks: props.lab.check.tallies.iter().map(TallyProgress::new).collect(),
            task: None,
            is_watching: false,
            check_worker: CheckWorker::default(),
        };
        tab.resize(props, props.proposes_small());
        if props.visit > 0 {
            tab.open_question(ctx);
        }
        // The search of a user's text is asked for before this code is here.
        if let Some(asked) = props.asked.as_ref().filter(|_| props.inquiry == Inquiry::OwnRun) {
            tab.begin(ctx, Searched::new(props, &tab.plan, asked));
        }
        tab
    }

    fn changed(&mut self, ctx: &Context<Self>, old: &CheckProps) -> bool {
        let props = ctx.props();
        if props.visit != old.visit {
            self.open_question(ctx);
            if props.inquiry == Inquiry::Form && self.task != Some(Task::Search) {
                self.make_way();
                (self.phase, self.searched) = (Phase::Idle, None);
            }
        }
        match &props.asked {
            Some(asked) if props.asked != old.asked && props.inquiry == Inquiry::OwnRun => {
                self.plan = Plan::new();
                self.resize(props, props.proposes_small());
                self.begin(ctx, Searched::new(props, &self.plan, asked));
            }
            // "Check without the mistake" turns parameters and asks at once. Its search keeps the same faults.
            Some(asked) if props.asked != old.asked => {
                self.begin(ctx, Searched::new(props, &self.plan, asked));
            }
            _ if (&props.params, props.preset) == (&old.params, old.preset) => {}
            _ if std::mem::take(&mut self.is_watching) => {}
            _ if props.proposes_small() == old.proposes_small() => {
                self.resize(props, self.plan.is_small);
            }
            _ => self.resize(props, props.proposes_small()),
        }
        true
    }

    fn update(&mut self, ctx: &Context<Self>, msg: CheckMsg) -> bool {
        match msg {
            CheckMsg::Play(nth) => self.play(ctx, nth),
            CheckMsg::Switch(nth) => self.switch(ctx, nth),
            CheckMsg::Watch(watch) => self.play_other(ctx.props(), watch),
            CheckMsg::Turn(turn) => self.plan.turn(turn),
            CheckMsg::Resize(is_small) => self.resize(ctx.props(), is_small),
            CheckMsg::Allow(budget, limit) => {
                self.plan.turn(Turn::Limit(budget, limit));
                if let Some(mut searched) = self.searched.take() {
                    searched.order.limits[usize::from(budget.0)] = limit;
                    searched.order.states = self.plan.most_states();
                    self.begin(ctx, searched);
                }
            }
            CheckMsg::Cancel => self.cancel(ctx),
            CheckMsg::Judge(grid) => {
                self.boards[grid].clear();
                self.judge(ctx, grid);
            }
            CheckMsg::Count(nth) => {
                self.desks[nth] = TallyProgress::new(self.desks[nth].counting.tally);
                self.count(ctx, nth);
            }
            CheckMsg::Look(grid, cell) => self.boards[grid].chosen = Some(cell),
            CheckMsg::Late => self.fail("the worker did not start in time"),
            CheckMsg::WorkerEvent(WorkerEvent::Broke(why)) => self.fail(&why),
            CheckMsg::WorkerEvent(WorkerEvent::Said(reply)) => self.hear(ctx, reply),
        }
        self.resume_question(ctx);
        true
    }

    fn view(&self, ctx: &Context<Self>) -> Html {
        let grids = (0..self.boards.len()).map(|nth| self.grid(ctx, nth));
        let is_bare = self.desks.is_empty() && self.boards.is_empty();
        let tables = tag!(div, class: "check details", id: "check-tables", hidden: is_bare)
            .children((0..self.desks.len()).map(|nth| self.tally(ctx, nth)))
            .children(grids);
        [Html::from(self.side(ctx, is_bare)), tables.into()].into_iter().collect()
    }
}

impl CheckTab {
    fn resize(&mut self, props: &CheckProps, is_small: bool) {
        self.plan.is_small = is_small;
        self.plan.propose(props.default_limits(is_small));
    }

    /// Whether the worker does what a user asked for. A question, and what follows a verdict, give way to that.
    fn is_busy(&self) -> bool {
        self.task.is_some_and(|task| !matches!(task, Task::FollowUp | Task::Question(_)))
    }

    fn grid(&self, ctx: &Context<Self>, nth: usize) -> Tag {
        let (props, link) = (ctx.props(), ctx.link());
        let is_judging = matches!(self.task, Some(Task::Cell(grid, _)) if grid == nth);
        grid(&Shown {
            lab: props.lab,
            board: &self.boards[nth],
            is_judging,
            is_busy: self.is_busy(),
            on_judge: link.callback(move |()| CheckMsg::Judge(nth)),
            on_cancel: link.callback(|()| CheckMsg::Cancel),
            on_look: link.callback(move |cell| CheckMsg::Look(nth, cell)),
            on: &props.on,
        })
    }

    fn tally(&self, ctx: &Context<Self>, nth: usize) -> Tag {
        let link = ctx.link();
        tally(&tally::Shown {
            lab: ctx.props().lab,
            desk: &self.desks[nth],
            is_counting: matches!(self.task, Some(Task::Row(tally, _)) if tally == nth),
            is_busy: self.is_busy(),
            on_count: link.callback(move |()| CheckMsg::Count(nth)),
            on_cancel: link.callback(|()| CheckMsg::Cancel),
        })
    }

    fn begin(&mut self, ctx: &Context<Self>, searched: Searched) {
        if self.task.is_some() {
            self.dismiss();
        }
        let order = searched.order.clone();
        self.searched = Some(searched);
        self.follow_up = FollowUp::default();
        self.phase = Phase::Starting;
        self.send(ctx, Task::Search, order);
    }

    /// Plays the first counterexample beside its verdict, unless the user has gone on to something else.
    fn watch(&mut self, props: &CheckProps, findings: &Findings) {
        let broken = props.laws.iter().zip(&findings.laws).find_map(|(law, answer)| match answer {
            Answer::Broken(why, trace) => Some((
                counterexample::watched(counterexample::To::Break(law.name), trace)?,
                why,
                trace.steps,
            )),
            _ => None,
        });
        let is_wanted = props.is_shown && !matches!(props.inquiry, Inquiry::Question(_));
        let Some((watch, why, steps)) = broken.filter(|_| is_wanted && !props.is_own_data) else {
            return;
        };
        let is_resized = self.searched.as_ref().is_some_and(|it| it.params != props.params);
        self.is_watching = is_resized || props.preset.is_some();
        let replay = variants::Replay {
            link: watch.link,
            steps: (watch.first, watch.first + steps),
            ending: sentence(why),
        };
        match (props.inquiry, answer::shortest(replay)) {
            // The verdict says what the picture shows.
            (Inquiry::Form, PageCommand::Show(watch, _)) => props.on.emit(Msg::Watch(watch)),
            (_, command) => props.on_command.emit(command),
        }
    }

    /// Begins the next of what follows a verdict, where something is left.
    fn follow_up(&mut self, ctx: &Context<Self>) {
        let bounds = self.bounds(Task::FollowUp);
        let work_order =
            self.searched.as_ref().and_then(|it| self.follow_up.next_work_order(it, bounds));
        self.task = work_order.as_ref().map(|_| Task::FollowUp);
        if let Some(work_order) = work_order {
            let sent = self.check_worker.send(ctx.link(), work_order);
            self.settle(sent);
        }
    }

    /// Ends what gives way to a user's command.
    fn make_way(&mut self) {
        if self.task.is_some() && !self.is_busy() {
            self.dismiss();
        }
    }

    /// Judges the next cell of a grid, where there is one.
    fn judge(&mut self, ctx: &Context<Self>, nth: usize) {
        let lab = ctx.props().lab;
        self.make_way();
        self.task = None;
        while let Some(cell) = self.boards[nth].next() {
            match self.boards[nth].grid.order(lab.0, cell, self.plan.most_states()) {
                Ok(order) => return self.send(ctx, Task::Cell(nth, cell), order),
                Err(why) => self.boards[nth].refuse(cell, why.to_string()),
            }
        }
    }

    /// Counts the next row of a tally, where there is one.
    fn count(&mut self, ctx: &Context<Self>, nth: usize) {
        let lab = ctx.props().lab;
        self.make_way();
        self.task = None;
        while let Some(work_order) = self.desks[nth].counting.next() {
            let counting = &mut self.desks[nth].counting;
            match counting.tally.order(lab.0, work_order, self.plan.most_states()) {
                Ok(order) => return self.send(ctx, Task::Row(nth, work_order), order),
                Err(why) => counting.refuse(work_order, why.to_string()),
            }
        }
    }

    fn bounds(&self, task: Task) -> Bounds {
        let is_small = self.searched.as_ref().is_some_and(|searched| searched.small.is_some());
        let is_up_to_horizon = self.searched.as_ref().is_some_and(|it| it.is_up_to_horizon);
        let system = match task {
            Task::Question(_) => System::OfQuestion,
            Task::Search | Task::FollowUp if is_up_to_horizon => System::OfQuestion,
            Task::Search | Task::FollowUp if is_small => System::Small,
            _ => System::Linked,
        };
        Bounds { memory: self.plan.most_memory(), system }
    }

    fn send(&mut self, ctx: &Context<Self>, task: Task, order: Order) {
        self.task = Some(task);
        let sent = self
            .check_worker
            .send(ctx.link(), protocol::WorkOrder::Search(order, self.bounds(task)));
        self.settle(sent);
    }

    fn cancel(&mut self, ctx: &Context<Self>) {
        match self.phase {
            Phase::Searching(count, limit) => self.phase = Phase::Cancelled(count, limit),
            Phase::Starting => self.phase = Phase::Idle,
            _ => {}
        }
        self.dismiss();
        // The next one is ready before it is wanted.
        let spawned = self.check_worker.spawn(ctx.link());
        self.settle(spawned);
    }

    /// Ends the worker, whatever it does.
    fn dismiss(&mut self) {
        self.task = None;
        self.check_worker = CheckWorker::default();
    }

    /// Notes what went wrong with the worker, where something did.
    fn settle(&mut self, done: Result<(), String>) {
        if let Err(why) = done {
            self.fail(&why);
        }
    }

    fn fail(&mut self, why: &str) {
        let why = why.trim_end_matches('.').to_owned();
        // What the worker itself could still say of its end says more than the browser does.
        match self.task {
            Some(Task::Question(nth)) => {
                if let Some(answering) = &mut self.answers[nth] {
                    answering.failure = Some(why);
                }
            }
            Some(Task::Search) => self.phase = Phase::Failed(why),
            Some(Task::Cell(grid, _)) => self.boards[grid].failure = Some(why),
            Some(Task::Row(tally, _)) => self.desks[tally].failure = Some(why),
            // The proof stands, and the rows that are left say that they were not searched.
            Some(Task::FollowUp) | None => {}
        }
        self.dismiss();
    }
}

//! The panel: it starts a run, shows it, and checks it against the model when all servers are idle.

use super::controls;
use super::opfs::{self, Folder};
use super::picture;
use super::plan::Plan;
use super::results;
use super::run::{self, Phase, Run};
use super::verdict::{self, Report};
use crate::shop::view::picture::draw;
use crate::two_phase_commit::rules::TwoPhase;
use gloo::render::{AnimationFrame, request_animation_frame};
use kernel::{Time, UserAction};
use lab_kit::view::{Callbacks, Scene};
use lab_kit::web::browser::now_ms;
use lab_kit::web::download;
use lab_kit::web::real::{PanelContext, noted, screen};
use wasm_bindgen_futures::spawn_local;
use widgets::tag;
use widgets::tag::Tag;
use yew::prelude::*;

/// The shortest time between two redraws, in milliseconds.
const FRAME_MS: f64 = 30.0;
/// The longest time between two redraws, because the picture shows running durations.
const IDLE_MS: f64 = 250.0;

/// Properties of [`Panel`].
#[derive(Properties, PartialEq)]
pub struct PanelProps {
    /// The panel's surroundings: its width, whether it is shown, and how to spawn workers.
    pub context: PanelContext,
}

/// A user action.
#[derive(Clone)]
pub enum PanelAction {
    /// Change a setting.
    Set(Plan),
    /// Start the servers.
    Start,
    /// Let the open orders finish, then check the run.
    Finish,
    /// Continue a finished run.
    Resume,
    /// End the run, and delete its files.
    Remove,
    /// Toggle whether the coordinator crashes when all services are in doubt.
    CrashInDoubt,
    /// An action of the model, in its text form.
    Act(String),
    /// Deliver, drop, duplicate or delay a message in flight.
    UserAction(UserAction),
    /// Download the journal.
    Save,
}

/// What happens to the panel.
pub enum PanelMsg {
    /// The user has acted.
    User(PanelAction),
    /// Whether the browser has the origin-private file system.
    Probed(Result<(), String>),
    /// The result of creating the folder for the run of this epoch.
    FolderCreated(u32, Result<Folder, String>),
    /// An event of the run of this epoch.
    Run(u32, run::Event),
    /// A frame of the browser.
    Frame,
}

/// The panel.
pub struct Panel {
    plan: Plan,
    run: Option<Run>,
    /// Grows with every stop, so that events of earlier runs are ignored.
    epoch: u32,
    is_creating_folder: bool,
    began_ms: f64,
    report: Option<Report>,
    /// Why there are no files.
    missing: Option<String>,
    failed: Option<String>,
    frame: Option<AnimationFrame>,
    is_dirty: bool,
    drawn_ms: f64,
}

impl Component for Panel {
    type Message = PanelMsg;
    type Properties = PanelProps;

    fn create(ctx: &Context<Self>) -> Panel {
        let link = ctx.link().clone();
        spawn_local(async move { link.send_message(PanelMsg::Probed(opfs::probe().await)) });
        Panel {
            plan: Plan::default(),
            run: None,
            epoch: 0,
            is_creating_folder: false,
            began_ms: 0.0,
            report: None,
            missing: None,
            failed: None,
            frame: None,
            is_dirty: false,
            drawn_ms: 0.0,
        }
    }

    fn update(&mut self, ctx: &Context<Self>, msg: PanelMsg) -> bool {
        match msg {
            PanelMsg::User(action) => self.on_action(ctx, action),
            PanelMsg::Probed(probed) => self.missing = probed.err(),
            // The folder of an earlier run is dropped here, which removes it.
            PanelMsg::FolderCreated(epoch, _) if epoch != self.epoch => return false,
            PanelMsg::FolderCreated(_, folder_result) => self.begin(ctx, folder_result),
            PanelMsg::Run(epoch, _) if epoch != self.epoch => return false,
            PanelMsg::Run(_, event) => {
                self.with_run(|run, now_ms| run.handle(event, now_ms));
                // The next frame draws it, with what else has happened by then.
                self.is_dirty = true;
                return self.failed.is_some();
            }
            PanelMsg::Frame => return self.frame(ctx),
        }
        true
    }

    fn view(&self, ctx: &Context<Self>) -> Html {
        let on = ctx.link().callback(PanelMsg::User);
        let panel = tag!(div, class: "commit-real");
        if let Some(why) = &self.missing {
            return panel.child(missing(why)).into();
        }
        let run = self.run.as_ref();
        let now = now_ms();
        let (report, failed) = (self.report.as_ref(), self.failed.as_deref());
        let story = results::story(run, self.is_creating_folder, report, failed, now);
        let stage = stage(self.plan, run, &ctx.props().context, &on, now);
        let controls = controls::buttons(run, self.is_creating_folder, &on).child(match run {
            Some(run) => results::figures(run, now),
            None => tag!(p, class: "soft").text(results::INTRODUCTION),
        });
        panel
            .child(screen(results::QUESTION, story, stage, controls))
            .child(controls::settings(self.plan, run, self.is_creating_folder, &on))
            .child(tag!(div).maybe(run.zip(report).map(|(run, of)| laws(run, of, &on))))
            .child(tag!(div).maybe(run.map(|run| self.below(run))))
            .into()
    }
}

impl Panel {
    fn below(&self, run: &Run) -> Tag {
        tag!(div, class: "commit-below")
            .child(results::recent_events(run, self.began_ms))
            .child(results::files(run))
    }

    fn on_action(&mut self, ctx: &Context<Self>, action: PanelAction) {
        match action {
            PanelAction::Set(plan) => {
                self.plan = plan;
                if let Some(run) = self.run.as_mut().filter(|run| run.plan.is_compatible(&plan)) {
                    run.set_plan(plan);
                }
            }
            PanelAction::Start => self.start(ctx),
            PanelAction::Finish => self.with_run(Run::settle),
            PanelAction::Resume => {
                self.report = None;
                self.with_run(|run, _| {
                    run.resume();
                    Ok(())
                });
            }
            PanelAction::Remove => self.stop(),
            PanelAction::CrashInDoubt => {
                if let Some(run) = &mut self.run {
                    run.crashes_in_doubt = !run.crashes_in_doubt;
                }
            }
            PanelAction::Act(text) => self.with_run(|run, now_ms| run.act(&text, now_ms)),
            PanelAction::UserAction(user_action) => self.with_run(|run, now_ms| {
                run.act_on_message(&user_action, now_ms);
                Ok(())
            }),
            PanelAction::Save => {
                if let (Some(run), Some(report)) = (&self.run, &self.report) {
                    let text = report.text(&run.cluster);
                    download::save("two-phase-commit-journal.txt", "text/plain", &text);
                }
            }
        }
    }

    /// Makes a folder; the rest follows when it is there.
    fn start(&mut self, ctx: &Context<Self>) {
        self.stop();
        self.is_creating_folder = true;
        let (link, epoch) = (ctx.link().clone(), self.epoch);
        spawn_local(async move {
            link.send_message(PanelMsg::FolderCreated(epoch, Folder::make().await));
        });
    }

    fn begin(&mut self, ctx: &Context<Self>, folder_result: Result<Folder, String>) {
        self.is_creating_folder = false;
        let epoch = self.epoch;
        let on = ctx.link().callback(move |event| PanelMsg::Run(epoch, event));
        let spawner = ctx.props().context.spawner;
        self.began_ms = now_ms();
        let run = folder_result
            .and_then(|folder| Run::start(self.plan, folder, spawner, on, self.began_ms));
        match run {
            Ok(run) => {
                self.run = Some(run);
                self.await_frame(ctx);
            }
            Err(why) => self.fail(why),
        }
    }

    /// Applies an operation to the run. An error ends the run.
    fn with_run(&mut self, what: impl FnOnce(&mut Run, f64) -> Result<(), String>) {
        if let Some(Err(why)) = self.run.as_mut().map(|run| what(run, now_ms())) {
            self.fail(why);
        }
    }

    fn stop(&mut self) {
        self.epoch += 1;
        self.run = None;
        self.is_creating_folder = false;
        self.report = None;
        self.failed = None;
        self.frame = None;
    }

    fn fail(&mut self, why: String) {
        self.stop();
        self.failed = Some(why);
    }

    fn await_frame(&mut self, ctx: &Context<Self>) {
        let link = ctx.link().clone();
        self.frame = Some(request_animation_frame(move |_| link.send_message(PanelMsg::Frame)));
    }

    /// Checks whether the run has finished, and returns whether to redraw.
    fn frame(&mut self, ctx: &Context<Self>) -> bool {
        let now_ms = now_ms();
        let Some(run) = &mut self.run else { return false };
        if run.is_journal_full() && run.phase == Phase::Running {
            self.with_run(Run::settle);
        } else if run.poll_settled(now_ms) {
            match verdict::judge(run) {
                Ok(report) => self.report = Some(report),
                Err(why) => self.fail(why),
            }
        }
        if self.run.is_none() {
            return true;
        }
        self.await_frame(ctx);
        let context = &ctx.props().context;
        let moves = self.run.as_ref().is_some_and(|run| run.moves()) && !context.is_still;
        let rest = now_ms - self.drawn_ms;
        let is_time = rest >= IDLE_MS || rest >= FRAME_MS && (self.is_dirty || moves);
        if is_time {
            (self.drawn_ms, self.is_dirty) = (now_ms, false);
        }
        is_time && context.is_shown
    }
}

/// The servers, their links and what is on its way.
fn stage(
    plan: Plan,
    run: Option<&Run>,
    context: &PanelContext,
    on: &Callback<PanelAction>,
    now_ms: f64,
) -> Tag {
    let scene = Scene {
        now: Time::ZERO,
        width: context.width,
        is_still: context.is_still,
        callbacks: Callbacks {
            act: on.reform(PanelAction::Act),
            user_action: on.reform(PanelAction::UserAction),
        },
    };
    let (board, shown) = match run {
        Some(run) => {
            let shown = picture::shown(run, now_ms);
            (picture::board(run, &shown), shown)
        }
        None => picture::idle(&TwoPhase::of(&plan.params())),
    };
    noted(draw(&board, shown, &scene), results::NOTE)
}

/// The verdict on each law, and a button that saves the journal.
fn laws(run: &Run, report: &Report, on: &Callback<PanelAction>) -> Tag {
    let save = tag!(button).clicked(on.reform(|_| PanelAction::Save)).text("Save the journal");
    tag!(section, class: "commit-verdict", "aria-labelledby": "commit-verdict-title")
        .child(tag!(h2, id: "commit-verdict-title").text("What the model says about this run"))
        .child(report.table(&run.cluster))
        .child(tag!(div, class: "row").child(save))
}

/// A notice that the browser has no file system for the logs, with the reason and the remedy.
fn missing(why: &str) -> Tag {
    let what = [
        "The browser gives this page no files of its own, so the servers cannot keep their logs (",
        why,
        "). Everything else on this page works.",
    ];
    let how = "The logs need the origin-private file system (navigator.storage.getDirectory). \
               Browsers have it since 2023: Chrome 102, Firefox 111, Safari 16.4. Open the page in \
               an ordinary window, not a private one, over HTTPS or on this machine.";
    tag!(div, class: "notice", role: "note")
        .child(tag!(div).child(tag!(p).text(what.concat())).child(tag!(p).text(how)))
}

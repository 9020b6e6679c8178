//! A lab's page: the owner of the session. Only here a run is changed; everything below is drawn
//! from what the session lets be read.

mod address;
mod archive;
mod controls;
mod first_steps;
mod fix_steps;
mod fixing;
mod guided;
mod layout;
mod learn;
mod message;
mod onward;
mod own_side;
mod panels;
mod play_column;
mod runs;
mod sharing;
mod show;
mod stage;
mod steps;

use crate::guide::{self, Ask, Guide};
use crate::player::keyboard;
use crate::session::{Autoplay, Msg, Pacing, Session};
use crate::share::{Embed, Feedback, Wanted};
use crate::shell::masthead::unplayable;
use crate::shell::{browser, help};
use crate::tabs::lesson;
use crate::tabs::many::{self, PageCommand};
use crate::tabs::question::Question;
use crate::ui::lab_ref::LabRef;
use crate::ui::tab_row::Tab;
use address::Address;
pub use controls::Controls;
use controls::Pending;
pub use first_steps::FirstSteps;
use gloo::events::EventListener;
use gloo::render::{AnimationFrame, request_animation_frame};
use kernel::{UserAction, link};
use lab_kit::view::Callbacks;
use lab_kit::view::lazy::Draw;
use lab_kit::view::side::Request;
use lab_kit::view::space_time::PageCommand as StoryCommand;
use lab_kit::view::workspace::SharedState;
use lab_kit::{Chunk, Unbuildable, chunk};
pub use message::PageMsg;
use show::Show;
use std::rc::Rc;
use widgets::diagram::Canvas;
use yew::prelude::*;

/// How long a frame may work on the run, in milliseconds.
const FRAME_WORK_MS: f64 = 8.0;
/// While the run plays, what is read beside the picture is renewed this often, in milliseconds.
const READING_MS: f64 = 200.0;

/// The page, which comes with the first lab that is opened.
pub static LAB_PAGE: Chunk<Draw<LabPageProps>> = chunk!(page_lab: Draw<LabPageProps> = draw);

fn draw(props: LabPageProps) -> Html {
    html! { <LabPage ..props /> }
}

/// Properties of [`LabPage`].
#[derive(Properties, PartialEq)]
pub struct LabPageProps {
    /// The lab.
    pub lab: LabRef,
    /// The run, as a link carries it.
    pub link: String,
    /// The options of a frame in another page; `None` for the whole page.
    pub embed: Option<String>,
    /// What is measured over many runs, as the address says it.
    pub many: String,
    /// What is shown for real, as the address says it.
    pub real: String,
    /// What the guide shows, as the address says it.
    pub guide: String,
    /// The key of the tab, as the address says it.
    pub tab: String,
    /// Counts the visits, so that the same link can be followed twice.
    pub visit: u32,
}

/// The owner of a session.
pub struct LabPage {
    session: Result<Session, Unbuildable>,
    controls: Option<&'static Controls>,
    /// What stands in for them on *Play* until they are here.
    first_steps: Option<&'static FirstSteps>,
    pending: Pending,
    guide: Guide,
    overlay: guide::Overlay,
    runs: runs::Runs,
    steps: steps::Steps,
    fixing: fixing::Fixing,
    address: Address,
    show: Show,
    on: Callback<Msg>,
    on_command: Callback<PageCommand>,
    on_here: Callback<()>,
    on_question: Callback<Question>,
    on_want: Callback<AttrValue>,
    on_request: Callback<Request>,
    callbacks: Callbacks,
    shared: SharedState,
    /// The help sheet.
    sheet: NodeRef,
    frame: Option<AnimationFrame>,
    frame_ms: Option<f64>,
    /// What is to come into view once the page is drawn, by its id.
    wanted: Option<&'static str>,
    /// What is to get the keyboard once it is drawn, by a selector.
    focus: Option<String>,
    _scrolls: [EventListener; 3],
    _keys: [EventListener; 3],
    _taps: EventListener,
}

impl Component for LabPage {
    type Message = PageMsg;
    type Properties = LabPageProps;

    fn create(ctx: &Context<Self>) -> LabPage {
        let LabPageProps { lab, embed, many, real, .. } = ctx.props();
        let autoplay = match browser::is_motion_reduced() {
            true => Autoplay::Never,
            false => Embed(embed.as_deref().unwrap_or_default()).autoplay(),
        };
        let pacing = if embed.is_some() { Pacing::Most } else { Pacing::Presets };
        let session = Session::new(lab.0)
            .map(|it| it.with_autoplay(autoplay).with_pacing(pacing).with_clock(js_sys::Date::now));
        crate::shell::styles::adopt(guide::STYLE);
        crate::terms::speak_of(lab.card.slug);
        let on = ctx.link().callback(PageMsg::Do);
        let entry = lab.0;
        let callbacks = Callbacks {
            act: on.reform(move |text| Msg::of_view(entry, text)),
            user_action: on.reform(|user_action: UserAction| Msg::UserAction(user_action)),
        };
        let mut address = Address::new(lab.card.slug, embed.clone());
        address.measured(many);
        address.shown(real);
        let (link, guide) = (ctx.link().clone(), Guide::new(lab.0, embed.is_some()));
        let mut page = LabPage {
            address,
            controls: Controls::here(*lab),
            first_steps: FirstSteps::here(*lab),
            pending: Pending::default(),
            overlay: guide::Overlay::default(),
            runs: runs::Runs::default(),
            steps: steps::Steps::new(&guide.progress, !ctx.props().link.is_empty()),
            guide,
            fixing: fixing::Fixing::default(),
            show: Show::new(session.as_ref().ok()),
            session,
            on,
            on_command: ctx.link().callback(PageMsg::Many),
            on_here: ctx.link().callback(|()| PageMsg::Here),
            on_question: ctx.link().callback(PageMsg::Ask),
            on_want: ctx.link().callback(PageMsg::Real),
            on_request: ctx.link().callback(PageMsg::Side),
            callbacks,
            shared: SharedState::default(),
            sheet: NodeRef::default(),
            frame: None,
            frame_ms: None,
            wanted: None,
            focus: None,
            _scrolls: learn::listen(&link),
            _keys: keyboard::listen(&ctx.link().callback(PageMsg::Key)),
            _taps: crate::shell::double_tap::listen(),
        };
        page.follow(ctx);
        page.follow_tab(ctx);
        page
    }

    fn changed(&mut self, ctx: &Context<Self>, old: &LabPageProps) -> bool {
        let LabPageProps { link, embed, many, real, guide, tab, .. } = ctx.props();
        self.controls = Controls::here(ctx.props().lab);
        self.first_steps = FirstSteps::here(ctx.props().lab);
        self.address.embed.clone_from(embed);
        // The page may have written another experiment since it followed the last address.
        if *many != old.many || ctx.props().visit != old.visit {
            self.address.measured(many);
        }
        if *real != old.real || ctx.props().visit != old.visit {
            self.address.shown(real);
        }
        let is_new = self.address.is_new(link, guide) || self.controls.is_none() && *tab != old.tab;
        if is_new {
            self.pending.messages.clear();
            self.follow(ctx);
            // The link may have stood far below the picture.
            self.wanted = embed.is_none().then_some(guided::TOP);
        }
        if self.address.has_other_tab(tab) || is_new || *many != old.many || *real != old.real {
            self.follow_tab(ctx);
        }
        true
    }

    fn update(&mut self, ctx: &Context<Self>, msg: PageMsg) -> bool {
        let Ok(session) = &mut self.session else { return false };
        match msg {
            PageMsg::Frame(now_ms) => return self.play_on(ctx, now_ms),
            PageMsg::Width(width) => {
                // The layout needs only the canvas.
                let width = Canvas::of(width).width as u32;
                return std::mem::replace(&mut self.show.width, width) != width;
            }
            PageMsg::Below(width) => {
                // Behind another tab it has none.
                return width > 0 && std::mem::replace(&mut self.show.below, width) != width;
            }
            PageMsg::Do(msg)
                if matches!(msg, Msg::Guide(Ask::Touch))
                    || matches!(msg, Msg::Act(_))
                        && self.guide.gesture_topic(session).is_some() =>
            {
                self.guide.touch(session);
                self.renew(ctx);
            }
            PageMsg::Do(Msg::Typed(text)) => {
                session.note_typed(text);
                self.renew(ctx);
            }
            PageMsg::Scrolled => return self.scrolled(ctx),
            PageMsg::Here => {}
            PageMsg::Help(is_helping) => self.help(is_helping),
            PageMsg::LoadControls => self.load_controls(ctx),
            PageMsg::ControlsLoaded(missing) => self.controls_loaded(ctx, missing),
            PageMsg::Address => {
                self.write_address();
                // Only a frame shows the address: in its way to the whole page.
                return ctx.props().embed.is_some();
            }
            msg => match self.controls {
                Some(controls) => (controls.update)(self, ctx, msg),
                None => self.update_story(ctx, msg),
            },
        }
        true
    }

    fn view(&self, ctx: &Context<Self>) -> Html {
        match &self.session {
            Ok(session) => self.layout(ctx, session),
            Err(why) => unplayable(ctx.props().lab, why),
        }
    }

    fn rendered(&mut self, ctx: &Context<Self>, _is_first: bool) {
        if self.show.width > 0 {
            self.prefetch_controls(ctx);
            let is_free = self.show.tab == Tab::Play && self.guide.mode() == guide::Mode::Free;
            let yours = self
                .show
                .reading
                .outcome
                .as_ref()
                .filter(|_| is_free)
                .and_then(|it| it.mark.as_deref());
            self.overlay.follow(&self.show.guided, yours, self.on_touch());
        }
        self.pass_focus();
        if let Some(id) = self.wanted.take() {
            browser::scroll_to(id);
        }
        if let Some(selector) = self.focus.take_if(|it| browser::find(it).is_some()) {
            browser::focus_in_place(&selector);
        }
        lesson::show_wanted();
    }

    fn destroy(&mut self, _ctx: &Context<Self>) {
        lesson::open_at(None);
    }
}

impl LabPage {
    fn on_touch(&self) -> Callback<()> {
        self.on.reform(|()| Msg::Guide(Ask::Touch))
    }

    /// Does what needs the controls.
    fn control(&mut self, ctx: &Context<Self>, msg: PageMsg) {
        let is_own_run = self.is_play_on_stage();
        let Ok(session) = &mut self.session else { return };
        if is_own_run {
            self.guide.keep_solution(session);
        }
        match msg {
            PageMsg::Do(Msg::Guide(Ask::CopyLink)) => {
                ctx.link().send_message(PageMsg::Share(Wanted::Link))
            }
            PageMsg::Do(Msg::Guide(Ask::Tab(tab))) | PageMsg::Onward(tab) => {
                self.choose(ctx, tab);
                self.focus = Some(["#", &tab.id()].concat());
            }
            PageMsg::Do(msg) => self.apply(ctx, msg),
            PageMsg::Key(intent) => {
                match self.guide.key(intent).or_else(|| intent.msg(session.has_ended())) {
                    Some(msg) => self.apply(ctx, msg),
                    None => self.help(!self.show.is_helping),
                }
            }
            PageMsg::Story(command) => self.tell(ctx, command),
            PageMsg::Side(request) => self.grant_side(ctx, request),
            PageMsg::Choose(tab) => self.choose_from_row(ctx, tab),
            PageMsg::Switch(tab) => {
                self.choose(ctx, tab);
                self.focus = Some(".reality-switch [aria-pressed=true]".to_owned());
            }
            PageMsg::Ask(question) => self.ask_from_list(ctx, question),
            PageMsg::Fix(msg) => self.fix(ctx, msg),
            PageMsg::BreakAfterReal => self.break_after_real(ctx),
            PageMsg::Read(place) => self.read_lesson(ctx, place),
            PageMsg::Check(command) => {
                self.grant(command);
                self.renew(ctx);
            }
            PageMsg::Many(PageCommand::Run) => {
                let number = self.show.many_asked.as_ref().map_or(0, |asked| asked.number) + 1;
                let links = vec![link::write(session.entry().params, session.run())];
                self.show.many_asked = Some(Rc::new(many::Asked { number, links }));
            }
            PageMsg::Many(PageCommand::Tell(many)) => {
                self.address.measure(many);
                self.renew(ctx);
            }
            PageMsg::Real(real) => {
                self.address.show(real.to_string());
                // A reload must not find the room before this one.
                self.write_address();
                self.renew(ctx);
            }
            PageMsg::Share(wanted) => {
                if let Ok(session) = &self.session {
                    self.hand_on(ctx, session, wanted);
                }
            }
            PageMsg::Told(told) => {
                self.show.telling = Feedback::new(told, ctx.link().callback(PageMsg::Told))
            }
            PageMsg::Open(saved) => self.opened(ctx, &saved),
            _ => unreachable!("`update` handles all other messages"),
        }
    }

    /// One frame: plays on, and renews what is due. Whether there is anything to draw.
    fn play_on(&mut self, ctx: &Context<Self>, now_ms: f64) -> bool {
        self.frame = None;
        let Ok(session) = &mut self.session else { return false };
        let elapsed = self.frame_ms.replace(now_ms).map_or(0.0, |before| now_ms - before);
        let branch = session.branch();
        let end = browser::now_ms() + FRAME_WORK_MS;
        let has_time = || browser::now_ms() < end;
        let is_new = session.frame(elapsed, &has_time)
            | self.controls.is_some_and(|it| (it.judge_on)(&mut self.guide, session, &has_time));
        self.guide.follow(session);
        if session.journey().is_some() {
            self.wake(ctx);
            return true;
        }
        if session.entry().input.document.is_some()
            && session.is_playing()
            && keyboard::is_replaced()
        {
            session.pause();
            self.show.is_behind = true;
        }
        if session.branch() != branch {
            // A link has arrived.
            (self.show.buttons, self.show.is_arranged) = Default::default();
            self.show.reading_ms = f64::MIN;
            if let Some(outdated) = session.take_outdated() {
                archive::look_up(ctx.link().clone(), session.entry().card.slug, outdated);
            }
        }
        // A run may come to rest between two readings, and then nothing new follows: what was
        // not read yet is read all the same.
        self.show.is_behind |= is_new;
        let is_due = now_ms - self.show.reading_ms >= READING_MS || !session.is_active();
        let is_read = self.show.is_behind && is_due;
        if is_read {
            self.renew(ctx);
        }
        self.wake(ctx);
        (is_new || is_read) && self.show.tab.has_stage()
    }

    /// Reads the session anew, and arranges for all that follows from a change.
    fn renew(&mut self, ctx: &Context<Self>) {
        self.show.tab = guided::tab_of(&self.guide, self.show.tab);
        if self.show.tab != Tab::Learn {
            (self.show.has_lesson, self.address.is_reading) = (false, false);
        }
        if self.show.tab.in_row() == Tab::Check {
            self.show.check_view = self.show.tab;
        }
        let of_controls = self.controls.map(|controls| controls.prepare);
        if let Some(prepare) = of_controls.or(self.first_steps.map(|first| first.prepare)) {
            prepare(self);
        }
        let Ok(session) = &self.session else { return };
        self.show.read(session, &self.guide, browser::now_ms());
        let link = ctx.link().clone();
        let is_playing = session.is_playing();
        self.address.schedule(is_playing, move || link.send_message(PageMsg::Address));
        if let Some(controls) = self.controls {
            (controls.load_fix)(self, ctx);
        }
        self.wake(ctx);
    }

    /// Does what the space-time diagram asks.
    fn tell(&mut self, ctx: &Context<Self>, command: StoryCommand) {
        let Ok(session) = &mut self.session else { return };
        match command {
            StoryCommand::Look(look) => {
                self.show.look = look;
                self.show.tell(session);
            }
            StoryCommand::Seek(at) => ctx.link().send_message(PageMsg::Do(Msg::Seek(at))),
            StoryCommand::SeekStep(step) => {
                ctx.link().send_message(PageMsg::Do(Msg::SeekStep(step)))
            }
            StoryCommand::Copy(text) => sharing::copy_diagram(ctx, session, text),
            StoryCommand::Save => ctx.link().send_message(PageMsg::Share(Wanted::Diagram)),
        }
    }

    /// Opens the help sheet, or closes it.
    fn help(&mut self, is_helping: bool) {
        self.show.is_helping = is_helping;
        help::open(&self.sheet, is_helping);
    }

    /// Asks for the next frame where there is something to do in it.
    fn wake(&mut self, ctx: &Context<Self>) {
        if !self.session.as_ref().is_ok_and(Session::is_active) && !self.guide.is_judging() {
            self.frame_ms = None;
        } else if self.frame.is_none() {
            let link = ctx.link().clone();
            let hear = move |now_ms| link.send_message(PageMsg::Frame(now_ms));
            self.frame = Some(request_animation_frame(hear));
        }
    }
}

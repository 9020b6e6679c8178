//! All of a lab's page beyond the stops of its story: the other tabs, the player, tasks, exports, and the terms.
//!
//! It is a chunk of its own. An address of a stop is shown without it, and it is loaded once the picture is drawn.
//! What a user asks of it before then waits. The opening of *Play* has the [first steps](super::first_steps)
//! meanwhile. Any other address is shown only with it.

use super::steps::Step;
use super::{LabPage, PageMsg, first_steps};
use crate::guide::{Ask, Guide};
use crate::session::{Msg, Session};
use crate::shell::arrival::failure;
use crate::shell::styles;
use crate::terms;
use crate::ui::lab_ref::LabRef;
use crate::ui::still::{self, DrawPart};
use lab_kit::view::Scene;
use lab_kit::{Chunk, Missing, chunk};
use wasm_bindgen_futures::spawn_local;
use widgets::tag;
use widgets::tag::Tag;
use yew::prelude::*;

/// The functions of the chunk. The page calls them only through this table, which keeps them out of its own file.
pub struct Controls {
    pub(super) update: fn(&mut LabPage, &Context<LabPage>, PageMsg),
    pub(super) follow: fn(&mut LabPage, &Context<LabPage>),
    pub(super) follow_tab: fn(&mut LabPage, &Context<LabPage>),
    pub(super) prepare: fn(&mut LabPage),
    pub(super) load_fix: fn(&mut LabPage, &Context<LabPage>),
    pub(super) fix_step: fn(&LabPage, &Context<LabPage>, Step) -> Vec<Html>,
    pub(super) judge_on: fn(&mut Guide, &mut Session, &dyn Fn() -> bool) -> bool,
    pub(super) embed: Layout<Tag>,
    pub(super) side: Layout<Option<Vec<Html>>>,
    pub(super) panels: Layout<[Option<Html>; 3]>,
    pub(super) onward: fn(&LabPage, &Context<LabPage>) -> Option<Tag>,
    pub(super) quiz: fn(&LabPage, &Context<LabPage>) -> Option<Tag>,
    pub(super) heading: Layout<Option<Tag>>,
    pub(super) board: fn(&LabPage, &Context<LabPage>, &Session, &Scene) -> Option<Html>,
    pub(super) plan: Layout<Option<Tag>>,
    pub(super) transport: fn(&LabPage, &Context<LabPage>, &Session, bool) -> Html,
    pub(super) details: Layout<Html>,
    pub(super) part: DrawPart,
    styles: [&'static [&'static str]; 2],
    pub(super) meanings: fn() -> Html,
}

/// The style of the last two steps, and of the other tabs.
const STYLES: [&str; 5] = [
    include_str!("../../style/fix.css"),
    include_str!("../../style/check.css"),
    include_str!("../../style/real.css"),
    include_str!("../../style/many.css"),
    include_str!("../../style/practice.css"),
];

/// Draws a piece of the page.
type Layout<T> = fn(&LabPage, &Context<LabPage>, &Session) -> T;

static CONTROLS: Chunk<&'static Controls> = chunk!(page_controls: &'static Controls = &Controls {
    update: LabPage::control,
    follow: LabPage::follow_run,
    follow_tab: LabPage::follow_named_tab,
    prepare: LabPage::prepare,
    load_fix: LabPage::load_fix,
    fix_step: LabPage::fix_step,
    judge_on: Guide::judge_on,
    embed: LabPage::embed,
    side: LabPage::side_controls,
    panels: LabPage::panel_contents,
    onward: LabPage::onward_bar,
    quiz: LabPage::quiz_bar,
    heading: LabPage::heading,
    board: LabPage::board,
    plan: LabPage::plan,
    transport: LabPage::transport,
    details: LabPage::detail_contents,
    part: still::draw,
    meanings: terms::beside,
    styles: [&first_steps::STYLES, &STYLES],
});

impl Controls {
    /// The controls, where they are here, and also what this lab has below its picture. Their style is adopted.
    pub fn here(lab: LabRef) -> Option<&'static Controls> {
        lab.below_here().and(CONTROLS.here()).inspect(|controls| {
            controls.styles.into_iter().flatten().copied().for_each(styles::adopt)
        })
    }

    /// Begins to load them, which needs no lab yet.
    pub fn prefetch() {
        spawn_local(async { _ = CONTROLS.load(|_| ()).await });
    }

    /// Loads both at once.
    ///
    /// # Errors
    /// When one of them cannot be loaded; asking again tries again.
    pub async fn load(lab: LabRef) -> Result<(), Missing> {
        Controls::prefetch();
        lab.load_below(styles::adopt_below).await?;
        CONTROLS.load(|_| ()).await.map(|_| ())
    }
}

/// The state of a page whose controls are not here.
#[derive(Default)]
pub(super) struct Pending {
    /// What the user has asked meanwhile, in order.
    pub(super) messages: Vec<PageMsg>,
    is_loading: bool,
    is_retry: bool,
    missing: Option<Missing>,
}

impl LabPage {
    /// Asks for the controls, unless they are here, on their way, or have failed to come.
    pub(super) fn prefetch_controls(&mut self, ctx: &Context<Self>) {
        if self.pending.missing.is_none() {
            self.load_controls(ctx);
        }
    }

    pub(super) fn load_controls(&mut self, ctx: &Context<Self>) {
        if self.controls.is_some() || self.pending.is_loading {
            return;
        }
        self.pending.is_loading = true;
        self.pending.is_retry = self.pending.missing.take().is_some();
        let (link, lab) = (ctx.link().clone(), ctx.props().lab);
        spawn_local(async move {
            link.send_message(PageMsg::ControlsLoaded(Controls::load(lab).await.err()));
        });
    }

    /// Does what has waited. After a failure that is dropped, so that the story can go on.
    pub(super) fn controls_loaded(&mut self, ctx: &Context<Self>, missing: Option<Missing>) {
        let waiting =
            std::mem::replace(&mut self.pending, Pending { missing, ..Pending::default() });
        self.controls = Controls::here(ctx.props().lab);
        if self.controls.is_some() {
            ctx.link().send_message_batch(waiting.messages);
        } else {
            self.guide.skip_question();
        }
    }

    /// Pauses, goes to a stop or sends a request at once. Anything else waits for the controls, unless a stop is asked
    /// for after it.
    pub(super) fn update_story(&mut self, ctx: &Context<Self>, msg: PageMsg) {
        let asked = match &msg {
            PageMsg::Do(msg) => Some(msg.clone()),
            PageMsg::Key(intent) => self.guide.key(*intent),
            _ => None,
        };
        let stops = ctx.props().lab.guide.story.len();
        match (asked, &mut self.session) {
            (Some(Msg::Guide(Ask::Stop(nth))), Ok(session))
                if nth < stops && !self.guide.asks_before(nth) =>
            {
                self.pending.messages.clear();
                self.guide.go_to(nth, session);
                self.wanted = Some(super::guided::TOP);
                self.show.is_arranged = false;
                self.renew(ctx);
            }
            // The story's question needs the controls.
            (Some(Msg::Guide(Ask::Stop(nth))), _) if nth < stops => {
                self.pending.messages = vec![msg];
                self.load_controls(ctx);
            }
            (Some(Msg::Use(action)), _)
                if let Some(first) =
                    self.first_steps.filter(|_| self.pending.messages.is_empty()) =>
            {
                (first.request)(self, ctx, action);
            }
            (Some(Msg::Toggle), Ok(session)) if session.is_playing() => {
                session.toggle();
                self.renew(ctx);
            }
            (Some(Msg::Guide(Ask::Pause)), Ok(session)) => {
                self.guide.toggle(session);
                self.renew(ctx);
            }
            (Some(Msg::Guide(Ask::Again)), Ok(session)) => {
                self.guide.again(session);
                self.renew(ctx);
            }
            (asked, session) => {
                // These name something of this moment, so the run must not go on.
                if let (Some(Msg::UserAction(_) | Msg::Act(_) | Msg::Event(..)), Ok(session)) =
                    (asked, session)
                    && session.is_playing()
                {
                    session.toggle();
                }
                self.pending.messages.push(msg);
                self.load_controls(ctx);
            }
        }
    }

    /// Says that a command waits for the controls, or that they did not come.
    pub(super) fn controls_status(&self, ctx: &Context<Self>) -> Option<Tag> {
        if self.controls.is_some() {
            return None;
        }
        if let Some(why) = self.pending.missing {
            let again = ctx.link().callback(|_| PageMsg::LoadControls);
            return Some(failure("The rest of this page", why, again));
        }
        let loading = || tag!(p, role: "status").text("Loading the rest of this page…");
        (self.pending.is_retry || !self.pending.messages.is_empty()).then(loading)
    }
}

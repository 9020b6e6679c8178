//! *For real*, in *Play*: what a lab does with real threads. The panel is the lab's own; the page
//! tells it on what it stands, and spawns its workers.

use crate::shell::browser;
use crate::shell::styles;
use crate::ui::lab_ref::LabRef;
use crate::ui::measured::measured;
use crate::worker;
use gloo::events::EventListener;
use lab_kit::Chunk;
use lab_kit::view::lazy::coming;
use lab_kit::web::real::{PanelContext, WorkerSpawner};
use wasm_bindgen_futures::spawn_local;
use widgets::tag;
use yew::prelude::*;

/// Where the companion says that it runs.
const HEALTH: &str = "healthz";
/// What it says there. A host of plain files may answer with a page for any address.
const WELL: &str = "ok\n";
/// The event by which `cargo run` says that it has started the companion, after the page.
const STARTED: &str = "faultline-companion";

/// Properties of [`RealTab`].
#[derive(Properties, PartialEq)]
pub struct RealProps {
    /// The lab.
    pub lab: LabRef,
    /// Whether it is the view that is shown.
    pub is_shown: bool,
    /// What the address says to the panel.
    pub wanted: AttrValue,
    /// Puts what the panel says into the address.
    pub on_want: Callback<AttrValue>,
}

/// The view. From the first time that it is shown it lives as long as the page, so that what runs
/// there goes on behind another tab; until then it costs nothing.
pub struct RealTab {
    was_shown: bool,
    context: PanelContext,
    _started: EventListener,
}

/// What happens to the view.
pub enum RealMsg {
    /// It has another width.
    Width(u32),
    /// The companion answers.
    Companion,
    /// The panel's code is here.
    Here,
}

impl Component for RealTab {
    type Message = RealMsg;
    type Properties = RealProps;

    fn create(ctx: &Context<Self>) -> RealTab {
        let context = PanelContext {
            width: 0,
            is_shown: false,
            is_isolated: browser::is_isolated(),
            cores: browser::cores(),
            has_companion: false,
            is_still: browser::is_motion_reduced(),
            wanted: AttrValue::default(),
            on_want: ctx.props().on_want.clone(),
            spawner: WorkerSpawner { slug: ctx.props().lab.card.slug, start: worker::spawn },
        };
        let link = ctx.link().clone();
        let _started = EventListener::new(&browser::window(), STARTED, move |_| {
            link.send_message(RealMsg::Companion)
        });
        let mut tab = RealTab { was_shown: false, context, _started };
        tab.show(ctx);
        tab
    }

    fn changed(&mut self, ctx: &Context<Self>, _old: &RealProps) -> bool {
        self.show(ctx);
        true
    }

    fn update(&mut self, ctx: &Context<Self>, msg: RealMsg) -> bool {
        match msg {
            // Behind another tab it has none.
            RealMsg::Width(0) => return false,
            RealMsg::Width(width) => self.context.width = width,
            RealMsg::Companion => self.context.has_companion = true,
            RealMsg::Here => dress(ctx.props().lab),
        }
        true
    }

    fn view(&self, ctx: &Context<Self>) -> Html {
        let real = (ctx.props().lab.real)().filter(|_| self.was_shown);
        let panel = real.map(|real| match real.here() {
            Some(real) => (real.panel)(&self.context),
            None => coming(real, true, &ctx.link().callback(|()| RealMsg::Here)),
        });
        let panel = panel.unwrap_or_default();
        let panel = tag!(section, class: "real", "aria-label": "For real").child(panel);
        measured(ctx.link().callback(RealMsg::Width), panel.into())
    }
}

impl RealTab {
    fn show(&mut self, ctx: &Context<Self>) {
        self.context.is_shown = ctx.props().is_shown;
        self.context.wanted = ctx.props().wanted.clone();
        if self.context.is_shown && !self.was_shown {
            self.was_shown = true;
            dress(ctx.props().lab);
            let link = ctx.link().clone();
            spawn_local(async move {
                if browser::fetch(HEALTH).await.is_ok_and(|text| text == WELL) {
                    link.send_message(RealMsg::Companion);
                }
            });
        }
    }
}

/// Adopts the style of a lab's panel, where its code is here.
fn dress(lab: LabRef) {
    (lab.real)().and_then(Chunk::here).into_iter().for_each(styles::adopt_panel);
}

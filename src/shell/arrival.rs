//! The code of a lab, and that of the page which shows it, may be on their way: what is shown until
//! both are here, and when one does not come.

use crate::lab_page::{Controls, FirstSteps};
use crate::shell::masthead::lab_masthead;
use crate::shell::styles;
use crate::ui::lab_ref::LabRef;
use lab_kit::view::lazy::LazyProp;
use lab_kit::{Entry, Listing, Missing};
use wasm_bindgen_futures::spawn_local;
use widgets::tag;
use widgets::tag::Tag;
use yew::prelude::*;

/// All of a lab, loaded where it is not here yet, and its pictures dressed.
///
/// # Errors
/// When its code cannot be loaded; asking again tries again.
pub async fn arrive(lab: &'static Listing) -> Result<&'static Entry, Missing> {
    lab.load(styles::adopt_lab).await
}

/// What else a page needs before it can be shown.
#[derive(Clone, Copy, PartialEq, Eq)]
pub enum Needs {
    /// Nothing.
    Nothing,
    /// The [`FirstSteps`], or else the controls.
    FirstSteps,
    /// The [`Controls`].
    Controls,
}

/// Properties of [`Arrival`].
#[derive(Properties, PartialEq)]
pub struct ArrivalProps {
    /// The lab that is waited for.
    pub lab: LabRef<Listing>,
    /// The page is a frame in another one.
    pub is_embed: bool,
    /// The code of the page that shows it.
    pub part: LazyProp,
    /// What else that page needs.
    pub needs: Needs,
    /// What is shown once both are here.
    pub page: Callback<LabRef, Html>,
}

/// A page that needs all of a lab.
pub struct Arrival {
    missing: Option<Missing>,
}

/// What happens to a lab that is waited for.
pub enum ArrivalMsg {
    /// One of the two is here, or cannot be loaded.
    Ended(Result<(), Missing>),
    /// They are to be loaded once more.
    Again,
}

impl Component for Arrival {
    type Message = ArrivalMsg;
    type Properties = ArrivalProps;

    fn create(ctx: &Context<Self>) -> Arrival {
        if here(ctx.props()).is_none() {
            load(ctx);
        }
        Arrival { missing: None }
    }

    fn changed(&mut self, ctx: &Context<Self>, old: &ArrivalProps) -> bool {
        if ctx.props().needs != old.needs {
            *self = Component::create(ctx);
        }
        true
    }

    fn update(&mut self, ctx: &Context<Self>, msg: ArrivalMsg) -> bool {
        match msg {
            ArrivalMsg::Ended(end) => self.missing = self.missing.or(end.err()),
            ArrivalMsg::Again => {
                self.missing = None;
                load(ctx);
            }
        }
        true
    }

    fn view(&self, ctx: &Context<Self>) -> Html {
        match here(ctx.props()) {
            Some(lab) => ctx.props().page.emit(lab),
            None => self.waiting(ctx, ctx.props().lab),
        }
    }
}

impl Arrival {
    /// The page as far as the card knows it, and in the place of the picture how things stand.
    fn waiting(&self, ctx: &Context<Self>, lab: LabRef<Listing>) -> Html {
        let stage = tag!(section, class: "stage", "aria-label": "Stage")
            .child(tag!(div, class: "stage-blank arriving").child(self.node_status(ctx)));
        let question = lab.card.question;
        if ctx.props().is_embed {
            let question = tag!(h1, class: "unseen").text(question);
            return tag!(main, class: "embed", id: "main").child(question).child(stage).into();
        }
        let side = tag!(div, class: "side").child(tag!(p, class: "question").text(question));
        let lab_page = tag!(div, class: "lab", "data-tab": "learn")
            .child(side)
            .child(tag!(div, class: "scenery").child(stage));
        let main = tag!(main, id: "main").child(lab_page);
        tag!(div, class: "lab-page").child(lab_masthead(&lab.0.card)).child(main).into()
    }

    fn node_status(&self, ctx: &Context<Self>) -> Tag {
        let Some(why) = self.missing else {
            let loading = tag!(p).text("Loading this lab…");
            return tag!(div, class: "loading", role: "status").child(loading);
        };
        failure("This lab", why, ctx.link().callback(|_| ArrivalMsg::Again))
    }
}

/// Says what could not be loaded, and offers to try again.
pub fn failure(what: &str, why: Missing, again: Callback<MouseEvent>) -> Tag {
    tag!(div, role: "alert")
        .child(tag!(p).text([what, " could not be loaded: ", &why.to_string(), "."].concat()))
        .child(tag!(button, class: "go").clicked(again).text("Try again"))
}

/// The lab, where all that shows it is here.
fn here(ArrivalProps { lab, part, needs, .. }: &ArrivalProps) -> Option<LabRef> {
    let lab = lab.here().filter(|_| part.0.is_here()).map(LabRef)?;
    let has_enough = match needs {
        Needs::Nothing => true,
        Needs::FirstSteps if FirstSteps::here(lab).is_some() => true,
        _ => Controls::here(lab).is_some(),
    };
    has_enough.then_some(lab)
}

/// Asks for both at once.
fn load(ctx: &Context<Arrival>) {
    let ArrivalProps { lab, part, needs, .. } = *ctx.props();
    let ended = ctx.link().callback(ArrivalMsg::Ended);
    let other = ended.clone();
    match needs {
        Needs::Nothing => {}
        Needs::FirstSteps => spawn_local(FirstSteps::load()),
        Needs::Controls => Controls::prefetch(),
    }
    spawn_local(async move { ended.emit(load_lab(lab, needs).await) });
    spawn_local(async move { other.emit(part.0.come().await) });
}

async fn load_lab(lab: LabRef<Listing>, needs: Needs) -> Result<(), Missing> {
    let lab = LabRef(arrive(lab.0).await?);
    if needs == Needs::FirstSteps {
        FirstSteps::load().await;
    }
    match needs {
        Needs::Nothing => Ok(()),
        Needs::FirstSteps if FirstSteps::here(lab).is_some() => Ok(()),
        _ => Controls::load(lab).await,
    }
}

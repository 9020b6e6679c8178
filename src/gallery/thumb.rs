//! A small live stage: a lab at a stop of its story, for a hand to touch.

use crate::shell::arrival::arrive;
use crate::shell::browser;
use crate::ui::lab_ref::LabRef;
use kernel::Run;
use lab_kit::guide::Stop;
use lab_kit::view::lazy::Draw;
use lab_kit::view::{Callbacks, Scene};
use lab_kit::{Chunk, Listing, chunk};
use widgets::diagram::Canvas;
use widgets::tag;
use yew::prelude::*;

/// The small stage, which comes after the front page is drawn.
pub static THUMB: Chunk<Draw<ThumbProps>> = chunk!(page_thumb: Draw<ThumbProps> = draw);

fn draw(props: ThumbProps) -> Html {
    html! { <Thumb ..props /> }
}

/// Properties of [`Thumb`].
#[derive(Properties, PartialEq)]
pub struct ThumbProps {
    /// The lab.
    pub lab: LabRef<Listing>,
    /// The stop, counted from 1.
    pub stop: usize,
}

/// A small live stage. Until the lab's code is here, or if it does not come, a stored picture shows through.
pub struct Thumb(Option<(LabRef, Run)>);

impl Component for Thumb {
    type Message = Option<LabRef>;
    type Properties = ThumbProps;

    fn create(ctx: &Context<Self>) -> Thumb {
        let lab = ctx.props().lab;
        ctx.link().send_future(async move { arrive(lab.0).await.ok().map(LabRef) });
        Thumb(None)
    }

    fn update(&mut self, ctx: &Context<Self>, lab: Option<LabRef>) -> bool {
        let reach = |lab: LabRef| Stop::reach(lab.0, &lab.guide.story[..ctx.props().stop]).ok();
        self.0 = lab.and_then(|lab| Some((lab, reach(lab)?.0)));
        true
    }

    fn view(&self, ctx: &Context<Self>) -> Html {
        let picture = self.0.as_ref().map(|(lab, run)| {
            let scene = Scene {
                now: run.playhead().at,
                width: Canvas::NARROW.width as u32,
                is_still: browser::is_motion_reduced(),
                callbacks: Callbacks::idle(),
            };
            (lab.picture)(run.machine(), &scene, lab.guide.story[ctx.props().stop - 1].topic())
        });
        tag!(div, class: "live").maybe(picture).into()
    }
}

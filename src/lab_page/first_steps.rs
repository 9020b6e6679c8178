//! What *Play* needs until its first button works, which is where a card leads.
//!
//! It is a chunk of its own, and much smaller than the [controls](super::controls). Those follow once the picture is
//! drawn, and add the folds and the player. Any command but a request waits for them.

use super::LabPage;
use super::steps::Step;
use crate::session::Session;
use crate::shell::styles;
use crate::ui::lab_ref::LabRef;
use crate::ui::still::{self, DrawPart};
use crate::ui::tab_row::Tab;
use lab_kit::{Chunk, chunk};
use yew::prelude::*;

/// The functions of the chunk.
pub struct FirstSteps {
    pub(super) open: fn(&mut LabPage),
    pub(super) prepare: fn(&mut LabPage),
    pub(super) request: fn(&mut LabPage, &Context<LabPage>, String),
    pub(super) column: fn(&LabPage, &Context<LabPage>, &Session) -> Vec<Html>,
    pub(super) part: DrawPart,
    styles: &'static [&'static str],
}

/// The style of the column of *Play*.
pub(super) const STYLES: [&str; 2] =
    [include_str!("../../style/play.css"), include_str!("../../style/steps.css")];

static FIRST_STEPS: Chunk<&'static FirstSteps> = chunk!(page_steps: &'static FirstSteps = &FirstSteps {
    open: LabPage::open_first_steps,
    prepare: LabPage::name_fault,
    request: LabPage::request,
    column: LabPage::steps_column,
    part: still::draw_steps,
    styles: &STYLES,
});

impl FirstSteps {
    /// The chunk, where it is here and the lab has the steps. Its style is adopted.
    pub fn here(lab: LabRef) -> Option<&'static FirstSteps> {
        lab.steps()
            .and(FIRST_STEPS.here())
            .inspect(|first| first.styles.iter().copied().for_each(styles::adopt))
    }

    /// Loads it. Where that fails, the controls can do the same.
    pub async fn load() {
        _ = FIRST_STEPS.load(|_| ()).await;
    }
}

impl LabPage {
    fn open_first_steps(&mut self) {
        let Ok(session) = &mut self.session else { return };
        self.guide.leave();
        session.open_play();
        self.address.has_other_tab(Tab::Play.key());
        (self.show.tab, self.show.buttons, self.show.is_arranged) =
            (Tab::Play, Default::default(), false);
    }

    fn request(&mut self, ctx: &Context<Self>, action: String) {
        let Ok(session) = &mut self.session else { return };
        session.request(action);
        self.show.is_arranged = false;
        self.tick(Step::Use);
        self.renew(ctx);
    }
}

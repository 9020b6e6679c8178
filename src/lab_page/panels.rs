//! The views with a life of their own: model checking, many runs, and *For real*.

use super::{LabPage, PageMsg};
use crate::session::Session;
use crate::tabs::check::{CHECK, CheckProps};
use crate::tabs::many::{MANY, ManyProps};
use crate::tabs::real::RealTab;
use crate::ui::tab_row::Tab;
use lab_kit::view::lazy::later;
use widgets::tag;
use widgets::tag::Tag;
use yew::prelude::*;

impl LabPage {
    /// What a tab does goes on behind another, so its panel is hidden and not taken away.
    pub(super) fn panels(&self, ctx: &Context<Self>, session: &Session) -> [Tag; 3] {
        let contents = self.controls.map(|controls| (controls.panels)(self, ctx, session));
        let [check, many, real] = contents.unwrap_or_default();
        let panel = |tab: Tab, class: &'static str, shown: Option<Html>| {
            tag!(div, class: class, hidden: tab != self.show.tab).maybe(shown)
        };
        [
            panel(Tab::Check, "check-panel", check),
            panel(Tab::Many, "many-panel", many),
            panel(Tab::Real, "wide-panel", real),
        ]
    }

    /// What these panels hold, in their order.
    pub(super) fn panel_contents(
        &self,
        ctx: &Context<Self>,
        session: &Session,
    ) -> [Option<Html>; 3] {
        let (lab, chosen) = (ctx.props().lab, self.show.tab);
        let check = lab.card.check.map(|_| self.check_panel(ctx, session));
        let real = (lab.real)().map(|_| {
            let (wanted, on_want) = (self.address.real().to_owned(), self.on_want.clone());
            let onward = lab.steps().map(|_| {
                let button = tag!(button, class: "go")
                    .clicked(ctx.link().callback(|_| PageMsg::BreakAfterReal))
                    .text("Next: break it, in the simulation →");
                Html::from(tag!(div, class: "onward-bar").child(button))
            });
            let switch = self.switch(ctx).filter(|_| chosen == Tab::Real).map(Html::from).unwrap_or_default();
            html! { <>{switch}<RealTab {lab} is_shown={chosen == Tab::Real} {wanted} {on_want} />{onward}</> }
        });
        [check, Some(self.many_panel(ctx, session)), real]
    }

    fn check_panel(&self, ctx: &Context<Self>, session: &Session) -> Html {
        let (run, is_shown) = (session.run(), self.show.tab == Tab::Check);
        later(&CHECK, is_shown, &self.on_here, || CheckProps {
            lab: ctx.props().lab,
            laws: self.show.laws.clone(),
            allowances: run.machine().allowances(),
            params: run.recipe().params.clone(),
            preset: self.show.reading.preset,
            has_messages: run.machine().has_messages(),
            interchangeable: run.machine().interchangeable(),
            is_own_data: session.has_loaded_data(),
            document: ctx.props().lab.only_document(run.recipe().data),
            system: if is_shown { self.system(ctx).into() } else { Html::default() },
            is_shown,
            inquiry: self.runs.inquiry,
            visit: self.runs.visit,
            unknown_key: self.runs.unknown_key.clone(),
            has_own_run: self.has_own_run(),
            asked: self.runs.asked.clone(),
            on_command: ctx.link().callback(PageMsg::Check),
            on_question: self.on_question.clone(),
            on: self.on.clone(),
        })
    }

    fn many_panel(&self, ctx: &Context<Self>, session: &Session) -> Html {
        let (recipe, is_shown) = (session.run().recipe(), self.show.tab == Tab::Many);
        later(&MANY, is_shown, &self.on_here, || ManyProps {
            lab: ctx.props().lab,
            is_shown,
            has_own_run: self.has_own_run(),
            own_presses: self.show.many_presses,
            system: if is_shown { self.system(ctx).into() } else { Html::default() },
            user_actions: recipe.inputs.len(),
            fault_rates: recipe.fault_rates,
            is_own_data: session.has_loaded_data(),
            text: self.address.many().to_owned(),
            asked: self.show.many_asked.clone(),
            on_command: self.on_command.clone(),
            on_question: self.on_question.clone(),
            on: self.on.clone(),
        })
    }
}

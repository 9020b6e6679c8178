//! What a user or an address asks goes through the guide, and from there to the session. The tab follows.
//!
//! All tabs share one run. A story shows only on *Story*, and a task only on *Practice*. A user who changes the
//! story's run comes to *Play*.

use super::{LabPage, sharing};
use crate::guide::{Ask, Guide, Mode};
use crate::session::Msg;
use crate::shell::browser;
use crate::ui::tab_row::Tab;
use yew::prelude::*;

/// The id of the page's content: its top.
pub(super) const TOP: &str = "main";

/// The tab that shows what the guide is at. A tab without a picture stays.
pub fn tab_of(guide: &Guide, tab: Tab) -> Tab {
    match (guide.mode(), tab) {
        _ if !tab.has_stage() => tab,
        _ if guide.is_in_task() => Tab::Practice,
        (Mode::Story(_), _) => Tab::Story,
        (_, Tab::Story) => Tab::Play,
        _ => tab,
    }
}

impl LabPage {
    /// The tabs of this lab.
    pub(super) fn tabs(ctx: &Context<Self>) -> Vec<Tab> {
        let lab = ctx.props().lab;
        let is_there = |tab: &Tab| match tab {
            Tab::Check => lab.card.check.is_some(),
            Tab::Real => (lab.real)().is_some(),
            _ => true,
        };
        Tab::ALL.into_iter().filter(is_there).collect()
    }

    /// Shows the run of the address. One that names none opens the story.
    pub(super) fn follow(&mut self, ctx: &Context<Self>) {
        let (Ok(session), props) = (&mut self.session, ctx.props()) else { return };
        let parts = [&props.link, &props.many, &props.real, &props.guide];
        let is_bare = props.embed.is_none()
            && parts.iter().all(|part| part.is_empty())
            && !matches!(Tab::of(&props.tab), Some(Tab::Play | Tab::Check | Tab::Practice));
        self.guide.open(if is_bare { "story=1" } else { &props.guide }, &props.link, session);
        self.address.followed(&props.link, &props.guide);
        (self.show.buttons, self.show.is_arranged) = Default::default();
        // Most links arrive at once. Then no other run is seen before theirs.
        if session.journey().is_some() {
            self.play_on(ctx, browser::now_ms());
        }
    }

    /// Shows the tab of the address.
    pub(super) fn follow_tab(&mut self, ctx: &Context<Self>) {
        let props = ctx.props();
        self.address.has_other_tab(&props.tab);
        let named = Tab::of(&props.tab).filter(|_| props.embed.is_none());
        let tab = named.unwrap_or_else(|| Tab::implied(&props.guide, &props.many, &props.real));
        let is_shown = props.embed.is_none() && LabPage::tabs(ctx).contains(&tab);
        match if is_shown { tab } else { tab_of(&self.guide, Tab::Play) } {
            tab @ (Tab::Play | Tab::Check | Tab::Practice) if named.is_none() => {
                self.show.tab = tab
            }
            tab => self.open(tab),
        }
        self.renew(ctx);
    }

    /// Opens the tab that the user has chosen.
    pub(super) fn choose(&mut self, ctx: &Context<Self>, tab: Tab) {
        let Ok(session) = &mut self.session else { return };
        if tab == Tab::Story && self.guide.is_left_by(&Msg::Guide(Ask::Stop(0)), session) {
            self.address.keep(session, &self.guide, self.show.tab);
        }
        self.open(tab);
        self.wanted = Some(TOP);
        self.renew(ctx);
    }

    /// Opens a tab, and lets the guide show what belongs to it. The run stays, except for the story.
    fn open(&mut self, tab: Tab) {
        let Ok(session) = &mut self.session else { return };
        if tab != tab_of(&self.guide, tab) {
            let ask = if tab == Tab::Story { self.guide.resumed_story() } else { Ask::Leave };
            self.guide.apply(Msg::Guide(ask), session);
            (self.show.buttons, self.show.is_arranged) = Default::default();
        }
        if tab != self.show.tab
            && !matches!(tab, Tab::Story | Tab::Play)
            && session.journey().is_none()
        {
            self.guide.hold(session);
        }
        self.show.tab = tab;
    }

    /// Does what a person asks.
    pub(super) fn apply(&mut self, ctx: &Context<Self>, msg: Msg) {
        let Ok(session) = &mut self.session else { return };
        if self.guide.is_left_by(&msg, session) {
            self.address.keep(session, &self.guide, self.show.tab);
        }
        let (is_preset, here) = (matches!(msg, Msg::Preset(_)), self.show.tab);
        let restarts = is_preset || matches!(msg, Msg::Turn(..));
        let tab = match &msg {
            Msg::Guide(Ask::Stop(_) | Ask::Try(_) | Ask::Unshield(_) | Ask::Task(_)) => {
                Some(Tab::Play)
            }
            Msg::Preset(_) => Some(here),
            // A counterexample plays beside its verdict.
            Msg::Watch(_) | Msg::Follow(_) => {
                Some(if here == Tab::Check { here } else { Tab::Play })
            }
            _ => None,
        };
        if let Some(tab) = tab {
            (self.show.tab, self.show.buttons) = (tab, Default::default());
            self.wanted = (!is_preset).then_some(TOP);
        }
        let tab = self.guide.apply(msg, session);
        self.show.is_arranged = false;
        if !self.show.tab.has_stage() && restarts {
            session.pause();
        }
        if let Some(tab) = tab {
            self.lead_to(tab);
        }
        self.renew(ctx);
    }

    /// Opens a tab as [`lab_kit::guide::Go::Tab`] names it. The lesson may name one of its parts.
    fn lead_to(&mut self, tab: &'static str) {
        let (key, part) = tab.split_once('=').unwrap_or((tab, ""));
        match (Tab::of(key), &self.session) {
            (Some(tab), _) => {
                if tab == Tab::Many {
                    self.address.measure(part.to_owned());
                }
                self.open(tab);
                self.wanted = Some(if tab == Tab::Lesson && !part.is_empty() { part } else { TOP });
                browser::focus(&["#", tab.id()].concat());
            }
            (None, Ok(session)) => sharing::compare(session),
            (None, Err(_)) => {}
        }
    }
}

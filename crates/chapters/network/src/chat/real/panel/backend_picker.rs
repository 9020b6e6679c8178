//! Where a user chooses who keeps the rooms.

use super::{Choice, Panel, PanelMsg};
use crate::chat::real::room_link::RoomLink;
use crate::socket::passage;
use web_sys::{HtmlInputElement, HtmlSelectElement};
use widgets::tag;
use widgets::tag::Tag;
use yew::prelude::*;

impl Panel {
    /// Who keeps the rooms, and what the user has to do first if that is a companion elsewhere.
    pub(super) fn backend_picker(&self, ctx: &Context<Self>) -> Tag {
        let link = ctx.link();
        let choices = self.choices(&ctx.props().context);
        let option = |(choice, label): &(Choice, String)| {
            tag!(option, selected: Some(*choice) == self.choice)
                .key(label.clone())
                .text(label.clone())
        };
        let choose = link.callback(|event: Event| {
            let index = event.target_unchecked_into::<HtmlSelectElement>().selected_index();
            PanelMsg::Choose(usize::try_from(index).unwrap_or(0))
        });
        let select = tag!(select).changed(choose).children(choices.iter().map(option));
        let picker = tag!(label, class: "socket-entry")
            .child(tag!(span).text("The rooms are kept by"))
            .child(select);
        let is_elsewhere = self.choice == Some(Choice::Elsewhere);
        let is_asked = is_elsewhere && self.backend.is_none();
        let linked =
            RoomLink::read(&ctx.props().context.wanted).ok().and_then(|wanted| wanted.server);
        let note = match self.choice {
            Some(Choice::Tabs) => Some(
                "No server is needed: one tab keeps the rooms for all. When that tab is closed, \
                 another takes over. Messages stay in this browser.",
            ),
            _ if is_asked && linked.as_ref() == Some(&self.address) => Some(
                "The link names this server. Connect only if you trust the people who run it: \
                 they can read every message there.",
            ),
            _ => None,
        };
        let first = is_asked.then(|| passage::notice(&self.address, &self.origin)).flatten();
        tag!(div)
            .child(
                tag!(div, class: "row")
                    .child(picker)
                    .maybe(is_elsewhere.then(|| self.elsewhere(ctx))),
            )
            .child(tag!(div).maybe(note.map(|note| tag!(p, class: "soft").text(note))))
            .child(tag!(div).maybe(first))
    }

    fn elsewhere(&self, ctx: &Context<Self>) -> Tag {
        let link = ctx.link();
        let typed = link.callback(|event: InputEvent| {
            PanelMsg::Address(event.target_unchecked_into::<HtmlInputElement>().value())
        });
        let on_connect = link.callback(|()| PanelMsg::Connect);
        let why = self
            .invalid
            .as_ref()
            .map(|why| tag!(span, class: "error", role: "alert").text(["✕ ", why, "."].concat()));
        let input = tag!(input, type: "text", spellcheck: "false", autocomplete: "off",
            autocapitalize: "off", "aria-invalid": why.as_ref().map(|_| "true"),
            autocorrect: "off")
        .value(self.address.clone().into())
        .typed(typed);
        let label = tag!(label, class: "socket-entry")
            .child(tag!(span).text("Address of the chat"))
            .child(input)
            .maybe(why);
        tag!(form, class: "row")
            .on_submit(move |event| {
                event.prevent_default();
                on_connect.emit(());
            })
            .child(label)
            .child(tag!(button, class: "go").text("Connect"))
    }
}

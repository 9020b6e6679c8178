//! What stands on the page. `style.css` gives each its place.

use super::Page;
use crate::charts::Charts;
use crate::dialogs::Modal;
use crate::header::Header;
use crate::message::{FileMsg, Msg, Notice, button};
use crate::{start, transport};
use design_sim::live::Fault;
use lab_kit::apart;
use web_sys::File;
use whiteboard_editor::traces::{Import, Next};
use whiteboard_editor::{Editor, surface};
use whiteboard_picture::draw::stage::Shared;
use whiteboard_review::page as review;
use widgets::diagram::Canvas;
use widgets::tag;
use widgets::tag::Tag;
use yew::prelude::*;

impl Page {
    pub(super) fn draw(&self) -> Tag {
        let (run, send, is_reviewing) = (&self.run, &self.callbacks.send, self.is_reviewing());
        let header = html! {
            <Header host={self.host} hub={Shared(self.hub())} title={run.design.title.clone()} text={run.live.text()}
                status={self.editor} is_empty={run.is_empty()} has_traffic={run.has_traffic()}
                has_hand_faults={!run.live.hand_faults().is_empty()} {is_reviewing} {send} />
        };
        let review = tag!(div, class: "own-review", hidden: !is_reviewing).maybe(self.review());
        let import = self.traces.clone().map(|file| {
            let on_end = send.reform(|end| Msg::File(FileMsg::Imported(end)));
            apart!(page_import, (file, on_end), |(file, on_end): (
                File,
                Callback<Option<(String, Next)>>
            )| html!(<Import {file} {on_end} />))
        });
        let main = tag!(main, id: "main", tabindex: "-1", class: "own-board", "data-empty": run.is_empty(), "data-review": is_reviewing)
            .node_ref(self.size.node.clone())
            .child(self.work())
            .child(tag!(div).child(review.key(self.opened.0)))
            .child(tag!(div, class: "own-notice", role: "status").maybe(self.notice()))
            .child(tag!(div).maybe(self.dialog.map(|dialog| html!(<Modal {dialog} design={&run.design} unfinished={self.editor.unfinished} {send} />))))
            .child(tag!(div).maybe(import));
        tag!(div, class: "own-page").child(header).child(main)
    }

    /// Canvas, editor, charts and player. They stay behind a review, with their history and their view.
    fn work(&self) -> Tag {
        let (run, callbacks) = (&self.run, &self.callbacks);
        let surface = self.size.area.is_seen().then(|| {
            let canvas = Canvas::of(self.size.area.width as u32);
            tag!(div).key(self.opened.0).child(surface::draw(
                run.reading(self.is_still),
                canvas,
                Callback::noop(),
            ))
        });
        let faults =
            Vec::from_iter(self.faults().unwrap_or_default().1.into_iter().map(Fault::name));
        // An edit may make it untrue.
        let about = if run.live.text() == self.opened.1 { &*run.design.about } else { "" };
        let below = run.has_traffic().then(|| {
            tag!(div)
                .child(
                    html!(<Charts past={Shared(self.past.clone())} on_seek={&callbacks.on_seek} />),
                )
                .child(transport::draw(run, &callbacks.send))
        });
        tag!(div, class: "own-work")
            .child(tag!(div, class: "own-canvas").maybe(surface))
            .child(match run.is_empty() {
                true => start::draw(&callbacks.send),
                false => tag!(p, class: "own-about", hidden: about.is_empty()).text(about.to_owned()),
            })
            .child(html! {
                <Editor design={&run.design} text={run.live.text()} task={None} on_text={&callbacks.on_text}
                    act={&callbacks.on_fault} is_card=true {faults} />
            })
            .child(tag!(div, class: "own-below").maybe(below))
    }

    fn review(&self) -> Option<Html> {
        (self.reviews > 0).then(|| {
            review::draw(review::Props {
                design: self.run.design.clone(),
                text: self.run.live.text(),
                unfinished: self.editor.unfinished,
                is_graded: self.run.design.problem.is_some(),
                is_shown: self.is_reviewing(),
                requests: self.reviews,
                exports: self.exports,
                address: self.address.review.0.clone(),
                on_address: self.callbacks.on_address.clone(),
            })
        })
    }

    fn notice(&self) -> Option<Tag> {
        let close = tag!(button, class: "own-sign", "aria-label": "Hide this note");
        let close = button(close, "×", &self.callbacks.send, Msg::Notify(None));
        Some(match &self.notice.as_ref()?.0 {
            Notice::Brief(words) => tag!(p).text(*words),
            Notice::Failure(why) => {
                tag!(div, class: "error").child(tag!(span).text(why.clone())).child(close)
            }
            Notice::Refusal(why) => {
                tag!(div, class: "error").child(why.write(tag!(span))).child(close)
            }
            Notice::Link(link) => {
                let field = tag!(input, "type": "text", readonly: true).value(link.clone().into());
                let words = tag!(label)
                    .text("This page may not use the clipboard. Copy the link from here: ");
                tag!(div).child(words.child(field)).child(close)
            }
        })
    }
}

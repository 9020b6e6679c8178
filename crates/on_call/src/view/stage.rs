//! What stands beside the words: headline, board, charts and player.

use super::session::{Press, SPEEDS, Session};
use super::{board, charts, settings};
use crate::address::Act;
use design_sim::case::clock;
use kernel::Tone;
use labs_whiteboard::for_on_call::{Measured, Reading, strips, waterfall};
use web_sys::HtmlInputElement;
use widgets::diagram::{Canvas, Rect};
use widgets::tag;
use widgets::tag::Tag;
use yew::prelude::*;

pub struct Stage<'a> {
    pub session: &'a Session,
    pub send: &'a Callback<Press>,
}

impl Stage<'_> {
    pub fn draw(&self, size: &Measured, on_chart: Callback<MouseEvent>) -> Tag {
        let (session, area) = (self.session, size.area);
        let (reading, act) = (board::reading(&session.shown().shift), session.address.act);
        let headline = match act {
            Act::Stop => reading.headline.text.clone(),
            _ => format!(
                "With nobody on call, at {} · {}",
                clock(session.shown().second()),
                reading.headline.text
            ),
        };
        let feedback = if act == Act::Review { &session.case().feedback[..] } else { &[] };
        let choice = Some((session.chosen, self.send.reform(Press::Choose)));
        let diagram = area
            .is_seen()
            .then(|| board::draw(&reading, Canvas::of(area.width as u32), feedback, choice));
        let below = match session.chosen {
            None if !feedback.is_empty() => {
                tag!(ol, class: "oc-steps", "aria-label": "The feedback loop")
                    .children(feedback.iter().map(|it| tag!(li).text(it.1.clone())))
            }
            None => tag!(p, class: "oc-inspect empty")
                .text("Press a component to see its settings and its charts."),
            Some(stop) => settings::draw(&reading.model.design, stop),
        };
        let tone = if reading.headline.tone == Tone::Lost { " tone-lost" } else { "" };
        let upper = tag!(section, class: "oc-board wb-picture", "aria-label": "Board")
            .child(tag!(p, class: ["oc-headline", tone].concat()).text(headline))
            .child(tag!(div, class: "oc-diagram").maybe(diagram))
            .child(below);
        let drawn = area.is_seen().then(|| {
            if session.shows_request {
                request(&reading, area)
            } else {
                strips::draw(
                    &charts::strips(session, Canvas::of(area.width as u32).is_wide),
                    area,
                    on_chart,
                )
            }
        });
        let tabs = [("Over time", false), ("Trace", true)].map(|(name, it)| {
            self.switch(name.to_owned(), session.shows_request == it, Press::Request(it))
        });
        let lower = tag!(section, class: "wb-time wb-picture", "aria-label": "Charts")
            .node_ref(size.node.clone())
            .child(tag!(div, class: "wb-tabs", hidden: act != Act::Stop).children(tabs))
            .child(
                tag!(svg, class: "picture", role: "group", width: area.width, height: area.height)
                    .maybe(drawn),
            );
        tag!(div, class: "oc-stage")
            .child(upper)
            .child(tag!(div, class: "oc-time").child(lower).child(self.player(area)))
    }

    fn switch(&self, name: String, is_on: bool, press: Press) -> Tag {
        tag!(button, "aria-pressed": is_on.to_string())
            .text(name)
            .clicked(self.send.reform(move |_| press.clone()))
    }

    /// Its slider is the axis of the charts.
    fn player(&self, area: Rect) -> Tag {
        let (session, shown) = (self.session, self.session.shown());
        let (at, end) = (shown.second(), shown.shift.model.design.run.seconds);
        let slider = tag!(input, "type": "range", "aria-label": "Time",
            "aria-valuetext": clock(at), min: 0_u32, max: end,
            style: format!("--share:{}%", 100 * at / end));
        let seek = self.send.reform(|event: InputEvent| {
            Press::Seek(event.target_unchecked_into::<HtmlInputElement>().value_as_number() as u32)
        });
        let (class, name) =
            if session.is_playing { ("oc-play", "Pause") } else { ("oc-play go", "Play") };
        let play = tag!(button, class: class,
    disabled: shown.is_at_end())
        .text(name)
        .clicked(self.send.reform(|_| Press::Play));
        let keys = tag!(div, class: "oc-keys", hidden: session.address.act != Act::Stop)
            .child(play)
            .children(
                SPEEDS
                    .map(|it| self.switch(format!("{it}×"), session.speed == it, Press::Speed(it))),
            )
            .child(
                tag!(button,
    disabled: shown.is_at_end())
                .text("Skip to the end")
                .clicked(self.send.reform(move |_| Press::Seek(end))),
            );
        tag!(div, class: "oc-player",
            style: format!("--names:{}px", strips::axis(area, 1).start as u32))
        .child(tag!(span).child(tag!(b).text(clock(at))).text(format!(" of {}", clock(end))))
        .child(slider.value(at.to_string().into()).typed(seek))
        .child(keys)
    }
}

/// The latest request whose calls have all ended.
fn request(reading: &Reading, area: Rect) -> Tag {
    let timeline = &reading.gauges.timeline;
    let subject = timeline
        .samples
        .iter()
        .rev()
        .find_map(|it| waterfall::subject_of(&reading.model, timeline, it));
    let below = Rect::new(0.0, strips::HEAD, area.width, area.height - strips::HEAD);
    waterfall::draw(
        reading,
        subject.unwrap_or_else(|| waterfall::subject(reading, 0)),
        below,
        Canvas::of(area.width as u32),
    )
}

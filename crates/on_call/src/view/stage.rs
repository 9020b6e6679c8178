//! What stands beside the words: headline, board, charts and player.

use super::session::{Press, SPEEDS, Session};
use super::{board, charts};
use crate::address::Act;
use design::{Design, Kind, Setting};
use design_sim::case::{Stop, clock};
use design_sim::simulation::machine_label;
use kernel::Tone;
use lab_kit::measure::numbers::{amount, counted, seconds, things};
use labs_whiteboard::for_on_call::{Measured, Reading, sentence, strips, waterfall};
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
            Some(stop) => tag!(p, class: "oc-inspect").text(describe(&reading.model.design, stop)),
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

/// What the file says of a thing, before any action.
fn describe(design: &Design, stop: Stop) -> String {
    let part = match stop {
        Stop::Part(id) => &design.parts[usize::from(id)],
        Stop::Flow(id) => {
            let flow = &design.flows[usize::from(id)];
            let retries = if flow.receives.is_some() {
                "retries until it is connected".to_owned()
            } else {
                things(flow.retries, "retry", "retries")
            };
            return format!(
                "{}, as designed: {} a second. Each has a timeout of {}, and {retries}.",
                flow.name,
                amount(flow.rate),
                seconds(flow.timeout)
            );
        }
    };
    let size = format!(
        "{} of {}",
        counted(part.machines(), machine_label(part.kind)),
        counted(part.cores(), "core")
    );
    let work = format!("a call takes about {}", seconds(part.span(Setting::Work)));
    let mut said = vec![match part.kind {
        Kind::Service => format!("{size} and {}", counted(part.get(Setting::Threads), "thread")),
        Kind::Cache => format!(
            "{}, filled after each miss",
            things(part.get(Setting::Entries), "entry", "entries")
        ),
        Kind::Queue => format!(
            "up to {} at a time. A job that fails runs again",
            counted(part.get(Setting::Partitions), "job")
        ),
        Kind::Outside | Kind::Blobs => work,
        Kind::Store | Kind::Gateway | Kind::LoadBalancer => format!("{size}, and {work}"),
    }];
    said.extend(
        part.probe.iter().map(|it| format!("Its health check asks for “{}”", it.endpoint.name)),
    );
    said.extend(
        (part.get(Setting::Autoscale) > 0)
            .then(|| "An autoscaler removes instances after 5 minutes below 50 % CPU".to_owned()),
    );
    let own = design.endpoints.iter().filter(|it| it.address.service == part.name);
    said.extend(own.map(|it| {
        format!(
            "“{}”: {}",
            it.address.name,
            Vec::from_iter(it.stages.iter().flatten().map(sentence)).join(", then ")
        )
    }));
    format!("{}, as designed: {}.", part.name, said.join(". "))
}

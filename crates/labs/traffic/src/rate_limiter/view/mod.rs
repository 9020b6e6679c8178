//! The picture of the lab: the client's requests over time, and below them what each algorithm made of them.
//! One algorithm alone also gets a diagram of its servers and its count. A few requests by hand are a table.

mod answers;
mod client;
mod diagram;
mod gauge;
mod headline;
mod timeline;

use super::params::RateLimiter;
use super::state::Lane;
use gauge::reading;
use kernel::Frame;
use lab_kit::view::{Scene, View};
use lab_kit::web::real::Real;
use lab_kit::{Chunk, Lab};
use timeline::Timeline;
use widgets::circle::Place;
use widgets::diagram::{Canvas, Colour, Icon, Rect, Size, icon, label};
use widgets::tag;
use widgets::tag::Tag;
use yew::Html;

impl View for RateLimiter {
    const STYLE: &'static str = include_str!("style.css");
    const COLOURS: &'static [(&'static str, Colour)] =
        &[("refused", Colour::Lost), ("wait", Colour::Wait)];

    fn stage(frame: &Frame<'_, Self>, scene: &Scene) -> Html {
        let canvas = Canvas::of(scene.width);
        let picture = canvas.svg(frame.model.summary(frame.state));
        if answers::suits(frame) {
            return picture.child(answers::draw(frame, canvas)).into();
        }
        let body = match &frame.state.lanes[..] {
            [lane] => alone(frame, lane, canvas, scene),
            lanes => side_by_side(frame, lanes, canvas, scene),
        };
        picture.child(body).child(headline::headline(frame, canvas)).into()
    }

    fn real() -> Option<&'static Chunk<Real>> {
        Some(&super::real::REAL)
    }
}

/// The row of the requests that were sent, and the area of the five algorithms.
fn rows(canvas: Canvas) -> (Rect, Rect) {
    let area =
        canvas.pick(Rect::new(200.0, 96.0, 432.0, 400.0), Rect::new(108.0, 91.0, 198.0, 308.0));
    (Rect { y: area.y - canvas.pick(62.0, 46.0), height: canvas.pick(58.0, 42.0), ..area }, area)
}

fn side_by_side(
    frame: &Frame<'_, RateLimiter>,
    lanes: &[Lane],
    canvas: Canvas,
    scene: &Scene,
) -> Tag {
    let (sent, area) = rows(canvas);
    let timeline = Timeline::new(frame, canvas, area, canvas.pick(4.2, 2.8));
    let lane = |(nth, lane): (usize, &Lane)| {
        let row = area.row(nth, lanes.len(), 0.0);
        let rule = tag!(line, class: "hairline", x1: 0.0, x2: canvas.width, y1: row.y, y2: row.y);
        tag!(g)
            .child(timeline.lane(lane.algorithm, row))
            .child(rule)
            .child(heading(frame, lane, row, canvas))
    };
    let buttons =
        canvas.pick(Rect::new(52.0, 50.0, 136.0, 32.0), Rect::new(1.0, 48.0, 102.0, 34.0));
    tag!(g, class: "rate-limiter")
        .children(lanes.iter().enumerate().map(lane))
        .child(timeline.sent(sent))
        .child(timeline.axis(sent.y))
        .maybe(canvas.is_wide.then(|| icon(Icon::Client, Place::new(26.0, 65.0), 34.0)))
        .child(client::buttons(frame.model, [0, 1].map(|nth| buttons.column(nth, 2, 4.0)), scene))
}

/// An algorithm's name and its present count, to the left of its row.
fn heading(frame: &Frame<'_, RateLimiter>, lane: &Lane, row: Rect, canvas: Canvas) -> Tag {
    let (rule, limiter) = (frame.model.rule(), &lane.limiters[0]);
    let at = |x, y| Place::new(x, row.y + y);
    let name = label(canvas.pick(at(72.0, 30.0), at(1.0, 10.0)), lane.algorithm.title());
    let state =
        label(canvas.pick(at(72.0, 49.0), at(1.0, 54.0)), reading(limiter, &rule, frame.now));
    let place = canvas
        .pick(Rect::new(10.0, row.y + 14.0, 54.0, 52.0), Rect::new(2.0, row.y + 20.0, 60.0, 25.0));
    tag!(g)
        .child(gauge::gauge(limiter, &rule, frame.now, place))
        .child(name.start().bold().size(canvas.pick(Size::Normal, Size::Small)))
        .child(state.start().note())
}

fn alone(frame: &Frame<'_, RateLimiter>, lane: &Lane, canvas: Canvas, scene: &Scene) -> Tag {
    let area =
        canvas.pick(Rect::new(72.0, 360.0, 560.0, 136.0), Rect::new(54.0, 293.0, 252.0, 106.0));
    let sent =
        Rect { y: area.y - canvas.pick(74.0, 52.0), height: canvas.pick(70.0, 48.0), ..area };
    let timeline = Timeline::new(frame, canvas, area, canvas.pick(5.6, 3.6));
    let base = timeline.baseline(area);
    let name = |y, text, colour| {
        label(Place::new(area.x - 8.0, y), text)
            .end()
            .size(canvas.pick(Size::Normal, Size::Small))
            .colour(colour)
    };
    tag!(g, class: "rate-limiter")
        .child(diagram::diagram(frame, lane, canvas, scene))
        .child(timeline.lane(lane.algorithm, area))
        .child(timeline.sent(sent))
        .child(timeline.axis(sent.y))
        .child(name(sent.bottom() - 8.0, "sent", Colour::Ink))
        .child(name(base - 11.0, "passed", Colour::Ok))
        .child(name(base + 11.0, "refused", Colour::Lost))
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn on_a_phone_now_keeps_clear_of_the_headline() {
        let now = rows(Canvas::NARROW).0.y - timeline::NOW_ABOVE;
        assert!(now - headline::SECOND_LINE >= Size::Small.line());
    }
}

//! The whiteboard's diagram with a symptom for a headline, and the loop of an outage over it.

use design_sim::case::{Incident, Stop};
use design_sim::gauges::timeline::Quantity;
use design_sim::simulation::Simulation;
use design_sim::system::events::Wrong;
use kernel::Tone;
use lab_kit::measure::numbers::counted;
use whiteboard_picture::draw::reading::{Reading, Topic};
use whiteboard_picture::draw::stage::Board;
use whiteboard_picture::draw::{controls, rect};
use whiteboard_picture::graph::Thing;
use whiteboard_picture::headline::Headline;
use whiteboard_picture::layout::Node;
use whiteboard_picture::places::pins;
use widgets::circle::Place;
use widgets::diagram::{Canvas, Colour, Rect, arrow, label};
use widgets::path::length;
use widgets::tag;
use widgets::tag::Tag;
use widgets::way::Way;
use yew::Callback;

/// A count that has risen within so many samples is still a symptom.
const RISING: usize = 5;

/// Its headline blames no component. Unless it `explains`, neither does the diagram.
pub fn reading(incident: &Incident, explains: bool) -> Reading {
    let gauges = &incident.state.gauges.0;
    let all = gauges.timeline.latest.all_flows();
    let (text, tone) = match (all.answered(), all.ended()) {
        (0, 0) if !gauges.recovery.is_unwell => ("Error rate 0\u{a0}%".to_owned(), Tone::Plain),
        (0, _) => ("Error rate 100\u{a0}%: no request succeeds".to_owned(), Tone::Lost),
        (answered, ended) if answered == ended => ("Error rate 0\u{a0}%".to_owned(), Tone::Plain),
        (answered, ended) => (
            format!(
                "Error rate {}\u{a0}%",
                100 - ((100 * answered + ended / 2) / ended).clamp(1, 99)
            ),
            Tone::Lost,
        ),
    };
    // A system can answer every request, and still do harm.
    let twice = |earlier| {
        let sample = gauges.timeline.samples.iter().nth_back(earlier);
        sample.map_or(0, |sample| Quantity::Cases(Wrong::Duplicate).of(sample) as u64)
    };
    let (text, tone) = match incident.model.design.run.goals.duplicates.filter(|_| twice(0) > 0) {
        Some(most) => (
            format!("{text}. {} took effect twice", counted(twice(0), "request")),
            if twice(0) > twice(RISING).min(most.into()) { Tone::Lost } else { tone },
        ),
        None => (text, tone),
    };
    let reading = Reading::of_state(
        &incident.model,
        &incident.state,
        Headline { text, tone, root_cause: None },
        incident.now() as f64 / 1e9,
    );
    Reading { topic: if explains { Topic::Diagram } else { Topic::Symptoms }, ..reading }
}

pub fn name(model: &Simulation, stop: Stop) -> &str {
    match stop {
        Stop::Flow(id) => model.flow_name(id),
        Stop::Component(id) => model.component_name(id),
    }
}

fn stop(node: &Node) -> Option<Stop> {
    match node.thing {
        Thing::Client(flow) => Some(Stop::Flow(flow)),
        Thing::Component(component) => Some(Stop::Component(component)),
        Thing::Next => None,
    }
}

/// With `choice`, things can be pressed, and one may be chosen.
pub fn draw(
    reading: &Reading,
    canvas: Canvas,
    feedback: &[(Stop, String)],
    choice: Option<(Option<Stop>, Callback<Stop>)>,
) -> Tag {
    let model = &reading.model;
    let board = Board::endless(reading, &pins(&model.design), canvas, None);
    let nodes = &board.layout.nodes;
    let buttons = nodes.iter().filter_map(|node| {
        let ((chosen, choose), stop) = (choice.clone()?, stop(node)?);
        let button = controls::button(
            rect(node.shape.with(node.label)).inset(0.0, -4.0),
            format!("Inspect {}", name(model, stop)),
            Vec::new(),
            move || choose.emit(stop),
        );
        Some(tag!(g, class: (chosen == Some(stop)).then_some("oc-chosen")).child(button))
    });
    let shapes =
        Vec::from_iter(feedback.iter().filter_map(|it| {
            Some(rect(nodes.iter().find(|node| stop(node) == Some(it.0))?.shape))
        }));
    let room = if shapes.is_empty() { 0.0 } else { 36.0 };
    let view = rect(board.layout.extent).inset(canvas.pick(-6.0, -6.0 - room), -6.0);
    let above = canvas.pick(room, 0.0);
    let view = Rect { y: view.y - above, height: view.height + above, ..view };
    let style = format!("--wide:{}px", length(view.width));
    tag!(svg, class: "picture", role: if choice.is_some() { "group" } else { "img" },
        "aria-label": reading.summary.clone(), style: style,
        viewBox: [view.x, view.y, view.width, view.height].map(length).join(" "))
    .child(feedback_loop(&shapes, canvas))
    .child(board.draw(reading, None))
    .child(tag!(g).children(buttons))
}

/// A number beside each shape, and a bow from each number to the next. Bows turn one way, so two make a ring.
fn feedback_loop(shapes: &[Rect], canvas: Canvas) -> Tag {
    let badge = |(nth, shape): (usize, &Rect)| {
        // The numbers of one shape stand side by side.
        let alike = |some: &[Rect]| some.iter().filter(|it| *it == shape).count() as f64;
        let (aside, out) = (
            alike(&shapes[..nth]) - alike(&shapes[nth + 1..]),
            if alike(shapes) > 1.0 { -24.0 } else { -16.0 },
        );
        if canvas.is_wide {
            shape.at(0.5, 0.0).moved(40.0 * aside, out)
        } else {
            shape.at(0.0, 0.5).moved(out, 28.0 * aside)
        }
    };
    let badges: Vec<Place> = shapes.iter().enumerate().map(badge).collect();
    let bows =
        badges.iter().zip(badges.iter().cycle().skip(1)).filter(|(from, to)| from != to).map(
            |(&from, &to)| {
                let distance = from.distance(to);
                let (right, down, bend) = (
                    (to.x - from.x) / 3.0,
                    (to.y - from.y) / 3.0,
                    (80.0 / distance).min(0.7) * canvas.pick(1.0, -1.0),
                );
                let bow = Way::bent(
                    from,
                    (right + down * bend, down - right * bend),
                    to,
                    (down * bend - right, -down - right * bend),
                );
                let gap = 13.0 / bow.length();
                arrow(bow.between(gap, 1.0 - gap)).colour(Colour::Lock).thick()
            },
        );
    let numbers = (1_u32..).zip(&badges).map(|(number, at)| {
        tag!(g)
            .child(tag!(circle, cx: at.x, cy: at.y, r: 10.0))
            .child(label(*at, number.to_string()).bold().colour(Colour::Lock))
    });
    tag!(g, class: "oc-loop").children(bows).children(numbers)
}

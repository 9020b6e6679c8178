//! The whole picture. It keeps its layout from frame to frame, and the flow or component that a user has chosen.

use super::controls::{self, Next};
use super::reading::{Reading, Topic};
use super::{arrows, messages, nodes, place, regions, waterfall};
use crate::bytes::Payloads;
use crate::focus;
use crate::graph::Thing;
use crate::layout::{Layout, Point, Sheet};
use crate::places::pins;
use design::{Design, Note};
use design_sim::plan::{ComponentId, FlowId, Plan, RegionId};
use lab_kit::measure::numbers::duration;
use lab_kit::view::Scene;
use std::rc::Rc;
use widgets::circle::Place;
use widgets::diagram::{Canvas, Colour, Label, Rect, Size, label};
use widgets::tag;
use widgets::tag::Tag;
use widgets::way::Way;
use yew::{Callback, Html, Properties, component, html, use_memo, use_state_eq};

/// The flows that a phone shows together if they explain each other: by hand, across regions, or with online users.
const MEETING_FLOWS: usize = 3;

/// The room of the words below the diagram.
const KEY: f64 = 14.0;

/// A layout with the way of each arrow.
pub struct Board {
    pub layout: Layout,
    pub ways: Vec<Way>,
    pub payloads: Payloads,
    pub canvas: Canvas,
    /// Whether its services need room for their handles, or for a review's marks.
    pub has_handles: bool,
}

/// A shared value that equals only itself.
pub struct Shared<T>(pub Rc<T>);

impl<T> PartialEq for Shared<T> {
    fn eq(&self, other: &Shared<T>) -> bool {
        Rc::ptr_eq(&self.0, &other.0)
    }
}

#[derive(PartialEq, Properties)]
struct StageProps {
    reading: Shared<Reading>,
    canvas: Canvas,
}

pub fn draw(reading: Reading, scene: &Scene) -> Html {
    let canvas = Canvas::of(scene.width);
    html!(<Stage reading={Shared(Rc::new(reading))} {canvas} />)
}

#[component]
fn Stage(props: &StageProps) -> Html {
    let (reading, canvas) = (&*props.reading.0, props.canvas);
    let (plan, chosen) = (&reading.model.plan, use_state_eq(|| None::<FlowId>));
    let flows = plan.sources.len();
    let flow =
        chosen.filter(|it| usize::from(*it) < flows).unwrap_or_else(|| telling_flow(reading));
    let regions = reading.model.design.run.regions.len() as RegionId;
    let do_meet =
        plan.is_manual || regions == 2 || plan.sources.iter().any(|it| it.sessions.is_some());
    let shows_all = canvas.is_wide || flows <= if do_meet { MEETING_FLOWS } else { 1 };
    let centres = use_memo(Shared(plan.clone()), |plan| focus::centres(&plan.0));
    let chosen_component = use_state_eq(|| None::<ComponentId>);
    let centre = centres.first().filter(|_| !canvas.is_wide).map(|first| {
        let chosen = chosen_component.filter(|it| centres.contains(it));
        chosen.or_else(|| reading.root_cause()?.component).unwrap_or(*first)
    });
    let sheet = Sheet {
        width: canvas.width,
        height: canvas.height,
        is_wide: canvas.is_wide,
        is_endless: false,
        is_printed: false,
        is_roomy: None,
        room: None,
        has_waterfall: reading.topic != Topic::Diagram,
        only: (!shows_all && centre.is_none()).then_some(flow),
        centre,
        regions,
        failovers: reading.failovers,
    };
    let board = use_memo((Shared(plan.clone()), sheet), |it| {
        Board::new(&it.0.0, it.1, &pins(&reading.model.design), &[], canvas)
    });
    let picture = canvas.svg(reading.summary.clone()).child(headline(reading, canvas));
    let picture = if board.layout.nodes.is_empty() {
        picture
    } else {
        let key =
            key(reading, Place::new(4.0, (board.layout.bottom + 5.0).min(canvas.height - 7.0)));
        let top = board.layout.bottom + if key.is_some() { KEY } else { 0.0 };
        let below = Rect::new(0.0, top, canvas.width, canvas.height - top);
        let choose = Callback::from(move |flow| chosen.set(Some(flow)));
        let next = match centre {
            Some(component) => {
                let next = centres.iter().find(|it| **it > component).or(centres.first()).copied();
                let shown = format!(
                    "Only {} and its neighbours are shown",
                    reading.model.component_name(component)
                );
                Next {
                    name: "More components",
                    shown,
                    press: Callback::from(move |()| chosen_component.set(next)),
                }
            }
            None => Next {
                name: "Next flow",
                shown: format!("{} of {flows} is shown", flow + 1),
                press: choose.reform(move |()| (flow + 1) % flows as FlowId),
            },
        };
        picture
            .child(board.draw(reading, None))
            .maybe(sheet.has_waterfall.then(|| {
                waterfall::draw(reading, waterfall::subject(reading, flow), below, canvas)
            }))
            .maybe(key)
            .maybe(controls::draw(&board, next))
    };
    tag!(div, class: "scene wb-picture").child(picture).into()
}

impl Board {
    /// The diagram. With `act`, a press partitions a region.
    pub fn draw(&self, reading: &Reading, act: Option<&Callback<String>>) -> Tag {
        let (arrows, captions) = arrows::draw(reading, self);
        tag!(g, class: "wb-diagram")
            .child(regions::draw(reading, self, act))
            .child(arrows)
            .child(nodes::draw(reading, self))
            .child(captions)
            .child(messages::draw(reading, self))
    }

    /// The middle of the handle from which a service with this shape is connected.
    pub fn handle(&self, shape: Rect) -> Place {
        self.canvas
            .pick(shape.at(1.0, 0.0).moved(-4.0, -11.0), shape.at(0.0, 0.5).moved(-12.0, 0.0))
    }

    /// The diagram of all things, on a sheet without edges. See [`Sheet::room`].
    pub fn endless(
        reading: &Reading,
        pins: &[(Thing, Point)],
        canvas: Canvas,
        room: Option<f64>,
    ) -> Board {
        let sheet = Sheet { room, ..endless_sheet(reading, canvas) };
        Board::new(&reading.model.plan, sheet, pins, &reading.model.design.notes, canvas)
    }

    /// The same with the places and notes of a design that is being edited. See [`Sheet::is_roomy`].
    pub fn edited(
        reading: &Reading,
        design: &Design,
        canvas: Canvas,
        is_roomy: Option<bool>,
    ) -> Board {
        let sheet = Sheet { is_roomy, ..endless_sheet(reading, canvas) };
        Board::new(&reading.model.plan, sheet, &pins(design), &design.notes, canvas)
    }

    /// The same for a document.
    pub fn printed(reading: &Reading, canvas: Canvas) -> Board {
        let (design, sheet) =
            (&reading.model.design, Sheet { is_printed: true, ..endless_sheet(reading, canvas) });
        Board::new(&reading.model.plan, sheet, &pins(design), &design.notes, canvas)
    }

    fn new(
        plan: &Plan,
        sheet: Sheet,
        pins: &[(Thing, Point)],
        notes: &[Note],
        canvas: Canvas,
    ) -> Board {
        let layout = Layout::new(plan, sheet, pins, notes);
        let piece = |pair: &[Point]| Way::straight(place(pair[0]), place(pair[1]));
        let way =
            |corners: &[Point]| corners[1..].windows(2).map(piece).fold(piece(corners), Way::then);
        let has_handles = sheet.is_endless && !sheet.is_printed;
        let ways = layout.arrows.iter().map(|(_, corners)| way(corners)).collect();
        Board { layout, ways, payloads: Payloads::new(plan), canvas, has_handles }
    }
}

fn endless_sheet(reading: &Reading, canvas: Canvas) -> Sheet {
    Sheet {
        width: canvas.width,
        height: canvas.height,
        is_wide: canvas.is_wide,
        regions: reading.model.design.run.regions.len() as RegionId,
        failovers: reading.failovers,
        ..Sheet::ENDLESS
    }
}

/// The flow of the blamed request, or else the first.
pub fn telling_flow(reading: &Reading) -> FlowId {
    reading
        .root_cause()
        .and_then(|root_cause| root_cause.traces.last())
        .map_or(0, |trace| trace.flow)
}

/// The words below the diagram: the instant that it shows, and the meaning of dashes.
pub fn key(reading: &Reading, at: Place) -> Option<Label> {
    let design = &reading.model.design;
    let has_guess = design.components.iter().any(|it| it.is_guess)
        || design.flows.iter().any(|it| it.is_guess)
        || design.data.iter().any(|it| it.is_guess);

    let peak = reading
        .peak_at
        .map(|at| format!("Showing the worst moment, at {}", duration(at as f64 / 1e9)));
    let text = match (peak, has_guess) {
        (Some(peak), true) => peak + " · dashed: guess",
        (None, true) => "dashed: guessed size or keys".to_owned(),
        (peak, false) => peak?,
    };
    let key = label(at, text).note().start().halo();
    Some(if reading.peak_at.is_some() { key.bold().colour(Colour::Ink) } else { key })
}

pub fn headline(reading: &Reading, canvas: Canvas) -> Label {
    let (headline, room) = (&reading.headline, canvas.width - 12.0);
    let size = if Size::Large.fitting(&[&headline.text], room).is_some() {
        Size::Large
    } else {
        Size::Normal
    };
    let is_one_line = size.fitting(&[&headline.text], room).is_some();
    let at = Place::new(canvas.width / 2.0, if is_one_line { 21.0 } else { 11.0 });
    label(at, headline.text.clone())
        .caption()
        .size(size)
        .bold()
        .colour(headline.tone.into())
        .within(room, 2)
}

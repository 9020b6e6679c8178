//! The picture. Each kind of program has its own: work over time, accesses to a shared counter, or
//! threads around their locks.

mod code;
mod counter;
mod curves;
mod disc;
mod history;
mod machine;
mod shown;
mod table;
mod timeline;

use kernel::Frame;
use widgets::circle::Place;
use widgets::diagram::{Canvas, Colour, Rect, Size, label};
use widgets::tag;
use widgets::tag::Tag;
use yew::{Html, html};

use self::curves::Curves;
use self::shown::Shown;
use crate::threads::model::What;
use crate::threads::real::REAL;
use crate::threads::setup::Program;
use crate::threads::{Threads, properties};
use lab_kit::view::{Scene, View};
use lab_kit::web::real::Real;
use lab_kit::{Chunk, Lab};

/// What every part of a picture is drawn from.
struct Picture<'a> {
    frame: &'a Frame<'a, Threads>,
    scene: &'a Scene,
    canvas: Canvas,
    /// By number.
    threads: Vec<Shown>,
}

impl View for Threads {
    const STYLE: &'static str = include_str!("../style.css");
    const COLOURS: &'static [(&'static str, Colour)] = &[
        ("t1", Colour::Owner(0)),
        ("t2", Colour::Owner(1)),
        ("t3", Colour::Owner(2)),
        ("t4", Colour::Owner(3)),
        ("t5", Colour::Owner(4)),
    ];

    fn real() -> Option<&'static Chunk<Real>> {
        Some(&REAL)
    }

    fn stage(frame: &Frame<'_, Threads>, scene: &Scene) -> Html {
        let picture = Picture::of(frame, scene);
        let parts = match frame.model.setup.program {
            Program::Counter => counter::counter(&picture),
            Program::TwoLocks | Program::Philosophers => table::table(&picture),
            Program::Compute => timeline::by_core(&picture),
            Program::Wait | Program::Mixed | Program::Lifecycle => timeline::by_thread(&picture),
        };
        let svg = picture.canvas.svg(frame.model.summary(frame.state));
        svg.child(tag!(g, class: "threads-picture").child(parts)).into()
    }

    fn below(frame: &Frame<'_, Threads>, scene: &Scene) -> Option<Html> {
        let (picture, width) = (Picture::of(frame, scene), scene.width.max(272) - 32);
        let program = frame.model.setup.program;
        let curves = program.is_measured().then(|| {
            let width = width.min(560);
            html!(<Curves model={frame.model.clone()} {width} />)
        });
        let below = tag!(div, class: "threads")
            .child(caption(frame))
            .maybe((program != Program::Compute).then(|| timeline::recent(&picture, width)))
            .child(code::listings(&picture))
            .maybe(curves);
        Some(below.into())
    }
}

/// The picture of the counter, in which no thread can be stepped by hand.
pub(super) fn watched_counter(frame: &Frame<'_, Threads>, scene: &Scene) -> Html {
    let mut picture = Picture::of(frame, scene);
    picture.threads.iter_mut().for_each(|thread| thread.offer = None);
    let svg = picture.canvas.svg(frame.model.summary(frame.state));
    svg.child(tag!(g, class: "threads-picture").child(counter::counter(&picture))).into()
}

impl<'a> Picture<'a> {
    fn of(frame: &'a Frame<'a, Threads>, scene: &'a Scene) -> Picture<'a> {
        Picture { frame, scene, canvas: Canvas::of(scene.width), threads: shown::threads(frame) }
    }

    /// The canvas without its margin.
    fn area(&self) -> Rect {
        self.canvas.rect().inset(self.canvas.pick(14.0, 8.0), 12.0)
    }

    /// The facts of this round that are still kept, each with its second.
    fn round(&self) -> impl DoubleEndedIterator<Item = (f64, What)> + Clone + 'a {
        let recent = self.frame.recent;
        let first = recent.iter().rposition(|told| told.fact.what == What::Began).unwrap_or(0);
        recent.range(first..).map(|told| (told.at.as_secs_f64(), told.fact.what))
    }

    /// How the run stands, in a line at a height. A crash or starvation comes before what a picture says.
    fn verdict(&self, y: f64, own: Option<(String, Colour)>) -> Option<Tag> {
        let Frame { model, state, .. } = *self.frame;
        let crash = self.round().rev().find_map(|(_, what)| match what {
            What::Crashed(id) if model.is_same_process(0, 1) => {
                Some(format!("{} crashed, and its whole process with it", model.script(id).name))
            }
            What::Crashed(id) => {
                Some(format!("{} crashed alone: it is a process", model.script(id).name))
            }
            _ => None,
        });
        let harm = crash.or_else(|| properties::starved(model, state));
        let (text, colour) = harm.map(|text| (text, Colour::Lost)).or(own)?;
        let at = |y| label(Place::new(self.canvas.width / 2.0, y), &text).bold().colour(colour);
        let (line, room) =
            (at(y).size(self.canvas.pick(Size::Large, Size::Normal)), self.canvas.width);
        let small = at(y - 5.0).size(Size::Small).within(room - 60.0, 2);
        Some(if line.width() <= room { line } else { small }.draw())
    }
}

/// Concurrency and parallelism in two numbers.
fn caption(frame: &Frame<'_, Threads>) -> Tag {
    let begun = frame.state.threads.iter().filter(|thread| thread.is_going()).count();
    let running = frame.state.room.running().count();
    tag!(p, class: "caption")
        .text("Begun and not ended: ")
        .child(tag!(b).text(begun))
        .text(match begun {
            0 => " threads",
            1 => " thread",
            _ => " threads (concurrency)",
        })
        .text(". Running at this instant: ")
        .child(tag!(b).text(running))
        .text(match running {
            0 => " threads.",
            1 => " thread, so no parallelism.",
            _ => " threads (parallelism).",
        })
}

/// Looks at the picture after a way through a scene.
#[cfg(test)]
fn after<R>(scene: &'static str, way: &[lab_kit::guide::Go], see: fn(&Picture<'_>) -> R) -> R {
    let run = lab_kit::testing::Driver::<Threads>::NEW.play(scene, way);
    let now = run.playhead().at;
    let frame = kernel::World::frame(run.machine(), now).expect("a run of this lab");
    let callbacks = lab_kit::view::Callbacks::idle();
    see(&Picture::of(&frame, &Scene { now, width: 920, is_still: true, callbacks }))
}

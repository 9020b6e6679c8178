//! The picture of the job: three lanes on one time axis, with a row for each worker. After the fault, it is the
//! picture of the counter.

use super::lane::{Activity, Lane, Runner};
use super::{Job, Race, count};
use crate::threads::view::watched_counter;
use kernel::{Frame, Time, World};
use lab_kit::measure::numbers::{counted, stopwatch};
use lab_kit::play::Driver;
use lab_kit::view::Scene;
use widgets::diagram::{Canvas, Colour, Fill, Rect, Size, TimeAxis, cross, label};
use widgets::tag;
use widgets::tag::Tag;
use yew::Html;

/// What all lanes are drawn from.
struct Picture<'a> {
    canvas: Canvas,
    job: Option<&'a Job>,
    axis: TimeAxis,
    /// The seconds since the job began.
    now: f64,
}

pub(super) fn picture(frame: &Frame<'_, Race>, scene: &Scene) -> Html {
    if let Some(count) = frame.state.count.get() {
        let round = count::round(&frame.model.setup, count.steps);
        let now = Time::ZERO + frame.now.since(count.began);
        let picture = |frame| watched_counter(&frame, &Scene { now, ..scene.clone() });
        return World::frame(&round, now).map(picture).unwrap_or_default();
    }
    let (canvas, job, setup) =
        (Canvas::of(scene.width), frame.state.job.as_ref(), &frame.model.setup);
    let area = canvas.rect().inset(canvas.pick(24.0, 8.0), canvas.pick(14.0, 6.0));
    let longest = job.into_iter().flat_map(|job| job.lanes.iter()).map(|lane| lane.took).max();
    let axis = TimeAxis::new(area.inset(8.0, 0.0), 0.0..longest.map_or(1.0, |it| it.as_secs_f64()));
    let now = job.map_or(0.0, |job| frame.now.since(job.began).as_secs_f64());
    let picture = Picture { canvas, job, axis, now };
    let kind = if frame.model.is_computing() { "compute" } else { "wait for I/O" };
    let title =
        format!("{} that {kind}, on {}", counted(setup.work, "task"), counted(setup.cores, "core"));
    let (head, row) = canvas.pick((40.0, 25.0), (32.0, 20.0));
    let mut top = area.y + canvas.pick(24.0, 20.0);
    let lanes = Runner::SHOWN.into_iter().enumerate().map(|(nth, runner)| {
        let rows = Rect { y: top + head, height: row * f64::from(runner.workers()) + 8.0, ..area };
        top = rows.bottom();
        picture.lane(nth, runner, rows)
    });
    let foot = Rect { y: area.bottom() - 34.0, height: 12.0, ..area };
    let caveat = "The job divides evenly, and has no serial part.";
    canvas
        .svg(frame.model.summary(frame.state))
        .child(label(area.at(0.0, 0.0).moved(0.0, 10.0), title).start().colour(Colour::Soft))
        .child(tag!(g).children(lanes))
        .child(legend(foot))
        .child(label(area.at(0.0, 1.0).moved(0.0, -6.0), caveat).note().start())
        .into()
}

fn paint(activity: Activity, colour: Colour) -> String {
    match activity {
        Activity::Computes => Fill::Solid.class(colour),
        Activity::Ready => Fill::Tint.class(Colour::Wait),
        Activity::WaitsForIo => Fill::Dashed.class(colour),
        Activity::Dead => Fill::Wash.class(Colour::Lost),
    }
}

fn legend(row: Rect) -> Tag {
    let signs = [
        (Activity::Computes, "computes", 0.0),
        (Activity::Ready, "waits for GIL or core", 80.0),
        (Activity::WaitsForIo, "waits for I/O", 226.0),
    ];
    tag!(g).children(signs.map(|(activity, words, x)| {
        let sample = Rect { x: row.x + x, width: 14.0, ..row };
        let words = label(sample.at(1.0, 0.5).moved(4.0, 0.0), words).note().start();
        tag!(g).child(sample.draw(paint(activity, Colour::Owner(0)), 2.0)).child(words)
    }))
}

impl Picture<'_> {
    fn lane(&self, nth: usize, runner: Runner, rows: Rect) -> Tag {
        let size = self.canvas.pick(Size::Large, Size::Normal);
        let above = |right| rows.at(right, 0.0).moved(0.0, -self.canvas.pick(14.0, 11.0));
        let group = tag!(g)
            .child(label(above(0.0), runner.name()).start().bold().size(size))
            .child(rows.draw(Fill::Wash.class(Colour::Soft), 6.0));
        let Some(lane) = self.job.map(|job| &job.lanes[nth]) else { return group };
        let (words, colour) = self.result(lane);
        let row = |worker| rows.inset(0.0, 6.0).row(worker, lane.workers.len(), 4.0);
        let crash = lane.crash.map(|at| at.as_secs_f64()).filter(|at| *at <= self.now);
        let crash =
            crash.map(|at| cross(self.axis.span(at..at, row(0).y, row(0).height).centre(), 18.0));
        group
            .child(label(above(1.0), words).end().bold().size(size).colour(colour))
            .child(tag!(g).children(
                (0..lane.workers.len()).map(|worker| self.worker(lane, worker, row(worker))),
            ))
            .maybe(crash)
    }

    /// The lane's stopwatch, or how it has ended.
    fn result(&self, lane: &Lane) -> (String, Colour) {
        let took = lane.took.as_secs_f64();
        match (lane.crash, lane.finished) {
            _ if self.now < took => (stopwatch(self.now), Colour::Soft),
            (None, _) => (["✓ ", &stopwatch(took)].concat(), Colour::Ok),
            (Some(_), 0) if lane.workers.len() == 1 => ("died".to_owned(), Colour::Lost),
            (Some(_), 0) => ("all died".to_owned(), Colour::Lost),
            (Some(_), count) => {
                (format!("{count} of {} finished", lane.workers.len()), Colour::Wait)
            }
        }
    }

    fn worker(&self, lane: &Lane, worker: usize, row: Rect) -> Tag {
        let changes = &lane.workers[worker];
        let bar = |(nth, (from, activity)): (usize, &(kernel::Span, Option<Activity>))| {
            let from = from.as_secs_f64();
            let to =
                changes.get(nth + 1).map_or(self.now, |(to, _)| to.as_secs_f64().min(self.now));
            let class = paint(activity.filter(|_| from < to)?, Colour::Owner(0));
            Some(self.axis.span(from..to, row.y, row.height).draw(class, 2.0))
        };
        tag!(g).children(changes.iter().enumerate().filter_map(bar))
    }
}

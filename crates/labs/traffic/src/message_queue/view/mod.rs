//! The model's frames as pictures.

mod history;
mod latency;
mod timeline;

use super::messages::{Event, Fact, Short};
use super::params::{MessageQueue, Mistake, Order, WorkTimes};
use super::payment::{KEYS, Key, Message};
use super::picture::{self, Activity, Board, COLOURS, Database, Layout, Note, Timer, WorkerCard};
use super::state::Worker;
use kernel::{Frame, Scheduled, Span, Tone};
use lab_kit::view::news::{self, Lasts};
use lab_kit::view::{Scene, View};
use lab_kit::web::real::Real;
use lab_kit::{Chunk, Lab};
use widgets::diagram::{Canvas, Colour};
use widgets::tag::Tag;
use yew::Html;

/// The time for which a fault stays in the headline, though ordinary events follow it.
const LINGER: Span = Span::millis(1_500);

impl View for MessageQueue {
    const COLOURS: &'static [(&'static str, Colour)] =
        &[(KEYS[0], COLOURS[0]), (KEYS[1], COLOURS[1]), (KEYS[2], COLOURS[2])];

    fn stage(frame: &Frame<'_, Self>, scene: &Scene) -> Html {
        draw(frame, &Layout::new(Canvas::of(scene.width))).into()
    }

    /// The only topic is a system with one key. Below a single lane stands the timeline of one message.
    fn topic(frame: &Frame<'_, Self>, scene: &Scene, _: &str) -> Html {
        let (model, lanes) = (frame.model, frame.state.queue.lanes().len());
        if model.keys > 1 || model.workers > 2 || lanes > 3 || model.deadline > Span::ZERO {
            return Self::stage(frame, scene);
        }
        let layout = Layout::small(Canvas::of(scene.width), lanes, model.workers.into());
        let timeline = timeline::draw(frame, layout.canvas, layout.bottom).filter(|_| lanes == 1);
        draw(frame, &layout).maybe(timeline).into()
    }

    fn real() -> Option<&'static Chunk<Real>> {
        Some(&super::real::REAL)
    }
}

fn draw(frame: &Frame<'_, MessageQueue>, layout: &Layout) -> Tag {
    let Frame { model, state, .. } = *frame;
    let (totals, lanes) = (&state.totals.0, state.queue.lanes().len());
    let has_deadline = model.deadline > Span::ZERO;
    let has_ids = model.mistake != Mistake::NotIdempotent;
    let has_poison = state.queue.lanes().iter().flatten().any(|it| it.message.is_poison);
    let number = state.producer.numbers[0] + 1;
    let next = Message { serial: number, key: Key(0), number, is_poison: false };
    let board = Board {
        headline: if has_deadline { latency::headline(model, totals) } else { headline(frame) },
        queue: &state.queue,
        lanes: (0..lanes).map(|nth| lane(model, layout.canvas, nth, lanes)).collect(),
        moves: moves(model, lanes).collect(),
        headings: headings(frame, layout.canvas),
        timers: frame.event_queue.iter().filter_map(|scheduled| timer(frame, scheduled)).collect(),
        unsent: state.producer.unsent.first().map(|(message, _)| *message),
        next: (layout.is_small && state.producer.is_running).then_some(next),
        workers: (1..).zip(&state.workers).map(|(nth, it)| desk(frame, nth, it)).collect(),
        database: (!has_deadline).then_some(Database {
            ledger: &totals.ledger,
            keys: model.keys,
            shows_ids: has_ids && (!layout.is_small || model.work > model.timeout),
            has_dead_letters: totals.ledger.dead > 0
                || has_poison && model.receive_limit().is_some(),
        }),
    };
    let svg = layout.canvas.svg(model.summary(state)).child(picture::draw(&board, layout));
    svg.maybe(has_deadline.then(|| latency::draw(model, totals, layout)))
}

/// The latest fault or wait, while it is recent. Otherwise the latest event.
fn headline(frame: &Frame<'_, MessageQueue>) -> Note {
    let words = |fact: &Fact| notable(frame, fact).unwrap_or_else(|| plain(fact));
    news::headline(frame, Lasts::For(LINGER), |told| notable(frame, &told.fact))
        .or_else(|| frame.recent.back().map(|told| words(&told.fact)))
        .unwrap_or_default()
}

fn plain(fact: &Fact) -> Note {
    (fact.words(), fact.about().tone.into())
}

/// The words for a fault or a wait.
fn notable(frame: &Frame<'_, MessageQueue>, fact: &Fact) -> Option<Note> {
    match *fact {
        Fact::Charged { message, .. } => {
            let older = frame.state.observer.overtaken_by(message)?;
            let place = match frame.model.order {
                Order::Partition => format!(", which is still in partition {}", older.lane),
                _ => String::new(),
            };
            Some((format!("{message} overtakes {}{place}", older.message), Colour::Lost))
        }
        Fact::Crashed { worker } => {
            let is_hidden =
                |it: &Message| frame.state.queue.get(*it).is_some_and(|it| it.is_hidden);
            let hidden = last_held(frame, worker).filter(is_hidden);
            let rest = hidden.map(|it| format!(", and the queue keeps {it} hidden"));
            Some((fact.words() + &rest.unwrap_or_default(), Colour::Lost))
        }
        Fact::Ignored { worker, message } => Some((
            format!("worker {worker} writes {message} again: the database ignores the duplicate"),
            Colour::Wait,
        )),
        _ => matches!(fact.about().tone, Tone::Lost | Tone::Wait).then(|| plain(fact)),
    }
}

/// The message that a worker has received last, unless it has finished its work on it.
fn last_held(frame: &Frame<'_, MessageQueue>, of: u8) -> Option<Message> {
    frame.recent.iter().rev().find_map(|told| match told.fact {
        Fact::Received { worker, message }
        | Fact::Taken { worker, message }
        | Fact::Redelivered { worker, message, .. } => (worker == of).then_some(Some(message)),
        Fact::Charged { worker, .. }
        | Fact::Ignored { worker, .. }
        | Fact::Failed { worker, .. }
        | Fact::Dropped { worker, .. }
        | Fact::Restarted { worker } => (worker == of).then_some(None),
        _ => None,
    })?
}

fn headings(frame: &Frame<'_, MessageQueue>, canvas: Canvas) -> [Note; 2] {
    let Frame { model, state, .. } = *frame;
    let is_fixed = model.work_times == WorkTimes::Fixed;
    let is_protected = model.heartbeat || model.mistake == Mistake::DeleteFirst;
    let is_slow = is_fixed && model.work > model.timeout && !is_protected;
    let colour = if is_slow { Colour::Lost } else { Colour::Ink };
    let (timeout, work) = (Short(model.timeout), Short(model.work));
    let queue = match state.queue.length() {
        length if length >= model.capacity.into() => {
            (format!("Queue is full: {length} of {length}"), Colour::Wait)
        }
        _ if state.is_draining => ("Queue is draining".to_owned(), Colour::Wait),
        _ => (format!("Queue: {}timeout {timeout}", canvas.pick("visibility ", "")), colour),
    };
    let workers = match (is_slow, is_fixed) {
        (true, _) => format!("Work: {work} > {timeout}"),
        (false, true) => format!("Work: {work}"),
        (false, false) => format!("Work: ≈ {work}"),
    };
    [queue, (workers, colour)]
}

/// A lane's name, and the keys that go there. A key that an added partition has moved is named in both its lanes.
fn lane(model: &MessageQueue, canvas: Canvas, nth: usize, lanes: usize) -> (String, Note) {
    let plain = |name: String, remark: &str| (name, (remark.to_owned(), Colour::Soft));
    match model.order {
        Order::None => return plain("no order".to_owned(), "oldest first"),
        Order::Total => return plain("all keys".to_owned(), "one at a time"),
        Order::Key => return plain(format!("key {}", KEYS[nth]), "one at a time"),
        Order::Partition => {}
    }
    let name = format!("partition {nth}");
    let hash = |when: &str, key: Key, lanes: usize| {
        let of = canvas.pick(format!("({key})"), String::new());
        (format!("{when}: hash{of} mod {lanes} = {nth}"), COLOURS[key.at()])
    };
    let moved = |end: usize| moves(model, lanes).find(|(_, ends)| ends[end] == nth);
    let keys = (0..model.keys).map(Key).filter(|key| model.lane_of(*key, lanes) == nth);
    let keys = Vec::from_iter(keys.map(Key::name)).join(", ");
    match (moved(1), moved(0)) {
        (Some((key, _)), _) => (name, hash("now", key, lanes)),
        (_, Some((key, _))) => (name, hash("was", key, lanes - 1)),
        _ if nth >= model.lanes() && keys.is_empty() => (name, ("added".to_owned(), Colour::Lost)),
        _ if model.keys == 1 && !keys.is_empty() => (name, hash("now", Key(0), lanes)),
        _ => plain(name, &keys),
    }
}

/// The keys that the last added partition has moved, each with its old lane and its new one.
fn moves(model: &MessageQueue, lanes: usize) -> impl Iterator<Item = (Key, [usize; 2])> {
    let before = model.lanes().max(lanes - 1);
    let ends = move |key| (key, [before, lanes].map(|lanes| model.lane_of(key, lanes)));
    (0..model.keys).map(Key).map(ends).filter(|(_, [from, to])| from != to)
}

fn timer(frame: &Frame<'_, MessageQueue>, scheduled: &Scheduled<Event>) -> Option<Timer> {
    let Event::Expire { message } = scheduled.event else { return None };
    let has_failed =
        |fact: &Fact| matches!(fact, Fact::Failed { message: it, .. } if *it == message);
    let is_backoff =
        frame.recent.iter().any(|told| told.at == scheduled.born && has_failed(&told.fact));
    let (left, part) = (scheduled.due.since(frame.now), 1.0 - frame.progress(scheduled));
    Some(Timer { message, left, part, is_backoff })
}

fn desk(frame: &Frame<'_, MessageQueue>, worker: u8, state: &Worker) -> WorkerCard {
    let activity = match *state {
        Worker::Idle => Activity::Idle,
        Worker::Down => Activity::Down("crashed", last_held(frame, worker)),
        Worker::Deleting { .. } => Activity::Deleting,
        Worker::Working { receipt, .. } => {
            let finish = frame.event_queue.iter().find(|it| it.event == Event::Finish { worker });
            Activity::Working(receipt, finish.map_or(1.0, |scheduled| frame.progress(scheduled)))
        }
    };
    WorkerCard { name: format!("worker {worker}"), activity }
}

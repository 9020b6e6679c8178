//! What stands around pages and records: the clients, the plug, the headline and the three layers.

use super::super::action::Action;
use super::super::disk::{Fate, File};
use super::super::fact::{Fact, Replay};
use super::super::page::{Transfer, name};
use super::super::params::Drive;
use super::super::state::{Event, Phase};
use super::Picture;
use super::layout::Layer;
use kernel::{Told, Tone};
use lab_kit::measure::numbers::counted;
use widgets::circle::Place;
use widgets::diagram::{Colour, Fill, Icon, Rect, Size, glide, icon, label};
use widgets::path::path;
use widgets::tag;
use widgets::tag::Tag;

impl Picture<'_> {
    /// The latest transfer, and what the clients were promised.
    pub fn clients(&self) -> Tag {
        let (history, canvas) = (&self.state.history.0, self.layout.canvas);
        let pays = |it: Transfer| format!("{} pays {} {}", name(it.from), name(it.to()), it.amount);
        let (transfer, colour) = match (history.refused, history.transfer) {
            (Some(it), _) => (format!("Refused: {}", pays(it)), Colour::Wait),
            (_, Some(it)) => (format!("Transfer {}: {}", it.number, pays(it)), Colour::Ink),
            _ => ("Ann and Bob have 200 together".to_owned(), Colour::Ink),
        };
        let (x, [first, second]) = canvas.pick((54.0, [19.0, 44.0]), (2.0, [12.0, 34.0]));
        let (large, normal) = canvas.pick((Size::Large, Size::Normal), (Size::Normal, Size::Small));
        let transfer =
            label(Place::new(x, first), transfer).start().bold().size(large).colour(colour);
        let confirmed = label(Place::new(x, second), format!("✓ {} confirmed", history.commits));
        let confirmed = confirmed.start().bold().size(normal);
        let beside = Place::new(x + confirmed.width() + 8.0, second);
        let cuts = |at| label(at, counted(history.cuts, "power cut")).colour(Colour::Lost);
        let more = match (history.lost, self.state.memory.has_reader) {
            (_, true) => Some(label(beside, "a reader waits").colour(Colour::Lock)),
            (0, _) => (history.cuts > 0 && !canvas.is_wide).then(|| cuts(beside)),
            (lost, _) => Some(label(beside, format!("✕ {lost} of them lost")).colour(Colour::Lost)),
        };
        tag!(g)
            .maybe(canvas.is_wide.then(|| icon(Icon::Client, Place::new(24.0, 31.0), 40.0)))
            .child(transfer.within(self.layout.plug().x - x, 1))
            .child(confirmed.colour(if history.commits > 0 { Colour::Ok } else { Colour::Soft }))
            .maybe(more.map(|it| it.start().bold().size(normal)))
            .maybe(
                (canvas.is_wide && history.cuts > 0)
                    .then(|| cuts(self.layout.plug().at(0.0, 0.34)).end().bold()),
            )
    }

    /// A plug in its socket, or pulled out of it.
    pub fn plug(&self) -> Tag {
        let (rect, is_off) = (self.layout.plug(), self.state.phase == Phase::Off);
        let has_stopped = |told: &Told<Fact>| match told.fact {
            Fact::SyncFailed { .. } => Some(true),
            Fact::Cut { .. } => Some(false),
            _ => None,
        };
        let is_pulled =
            is_off && self.frame.recent.iter().rev().find_map(has_stopped) != Some(true);
        let (action, words, colour) = match is_off {
            true if is_pulled => (Action::Restart, "Power is off", Colour::Lost),
            true => (Action::Restart, "Restart", Colour::Ink),
            false => (Action::Cut(Fate::Chance), "Pull the plug", Colour::Ink),
        };
        let socket = Rect::around(rect.at(0.84, 0.34), 14.0, 28.0);
        let at = socket.at(0.0, 0.5).moved(if is_pulled { -24.0 } else { 0.0 }, 0.0);
        let wires = path(&[
            ('M', &[0.0, -5.0]),
            ('h', &[10.0]),
            ('m', &[0.0, 10.0]),
            ('h', &[-10.0]),
            ('M', &[-22.0, 0.0]),
            ('c', &[-12.0, 0.0, -8.0, 9.0, -22.0, 9.0]),
        ]);
        let plug = glide(at)
            .child(tag!(path, class: ["cable ", colour.class()].concat(), d: wires))
            .child(Rect::new(-22.0, -10.0, 22.0, 20.0).draw(Fill::Solid.class(colour), 5.0));
        let words = label(rect.at(0.5, 0.82), words)
            .size(self.layout.canvas.pick(Size::Normal, Size::Small));
        self.button(action, rect)
            .child(plug)
            .child(socket.draw(Fill::Tint.class(Colour::Ink), 3.0))
            .child(words.bold().colour(colour))
    }

    /// What the latest step has done.
    pub fn headline(&self) -> Tag {
        let (mut text, mut tone) = (String::new(), Tone::Plain);
        for said in
            self.latest.iter().filter(|fact| !matches!(fact, Fact::RedoEnded)).map(Fact::say)
        {
            let (first, rest) = said.text.split_at(1);
            text.extend([&first.to_ascii_uppercase(), rest, ". "]);
            tone = tone.max(said.tone);
        }
        let (rect, canvas) = (self.layout.headline(), self.layout.canvas);
        let words = |at| label(at, text.trim_end()).caption().start().bold().colour(tone.into());
        let size = canvas.pick(Size::Large, Size::Normal);
        let fit = |at| words(at).size(size).within(rect.width, canvas.pick(2, 3));
        let above = (fit(rect.centre()).lines().len() - 1) as f64 * size.line() / 2.0;
        fit(rect.at(0.0, 0.5).moved(0.0, -above)).draw()
    }

    pub fn layer(&self, layer: Layer) -> Tag {
        let paint = match layer {
            Layer::Memory => Fill::Outline.class(if self.state.phase == Phase::Off {
                Colour::Lost
            } else {
                Colour::Soft
            }),
            Layer::Cache => Fill::Dashed.class(Colour::Wait),
            Layer::Stored => Fill::Tint.class(Colour::Ink),
        };
        self.layout.layer(layer).draw(paint, 10.0)
    }

    /// A layer's title, and a word about its part of the log.
    pub fn title(&self, layer: Layer) -> Tag {
        let (rect, canvas) = (self.layout.layer(layer), self.layout.canvas);
        let (title, promise) = match layer {
            Layer::Memory => ("Memory", "lost in a power cut"),
            Layer::Cache => {
                ("Write cache", canvas.pick("written, but not yet synced", "not yet synced"))
            }
            Layer::Stored => ("Disk", "survives a power cut"),
        };
        let start = Place::new(self.layout.page(layer, 0).x, rect.y + canvas.pick(16.0, 11.0));
        let title = label(start, title).start().bold();
        let promise = label(start.moved(title.width() + 4.0, 0.0), promise).start().note();
        // The arrows of recovery pass here.
        let is_passed = layer == Layer::Cache || layer == Layer::Stored && !canvas.is_wide;
        let has_arrows = self.state.phase == Phase::Recovering || self.has_recovered();
        let is_crossed = is_passed && has_arrows && !self.replays.is_empty();
        let (note, colour) = self.note(layer);
        let note = label(Place::new(self.layout.log(layer).right(), start.y), note)
            .end()
            .bold()
            .colour(colour);
        tag!(g)
            .child(if layer == Layer::Cache { title.halo() } else { title })
            .maybe((!is_crossed).then_some(promise))
            .child(note.size(canvas.pick(Size::Normal, Size::Small)))
    }

    fn note(&self, layer: Layer) -> (String, Colour) {
        let (state, log) = (self.state, &self.state.disk.log);
        let (words, colour) = match (layer, state.phase, state.memory.extra_checkpoint) {
            (Layer::Memory, Phase::Off, _) => ("erased", Colour::Lost),
            (Layer::Memory, Phase::Recovering, _) => {
                (self.layout.canvas.pick("recovery after a crash", "recovery"), Colour::Wait)
            }
            (Layer::Memory, Phase::Failed(_), _) => ("cannot open", Colour::Lost),
            (Layer::Memory, _, Some(glance)) => {
                return (format!("length read: {}", glance.length), Colour::Lock);
            }
            (Layer::Memory, ..) if self.has_recovered() => ("was erased", Colour::Lost),
            (Layer::Memory, ..) if self.settings.log => ("log buffer", Colour::Soft),
            (Layer::Cache, ..) if state.disk.will_fail => ("fsync will fail", Colour::Lost),
            (Layer::Cache, ..) if state.memory.syncing.is_some() => ("fsync runs", Colour::Wait),
            (Layer::Cache, ..) if self.settings.disk == Drive::Lies => {
                ("this disk lies", Colour::Lost)
            }
            (Layer::Stored, ..) if !self.settings.log => ("no log", Colour::Soft),
            (Layer::Stored, ..) => {
                let stored = counted(log.stored - log.base, "record");
                return match self.earlier_records() {
                    earlier if earlier > 0 && self.layout.canvas.is_wide => {
                        (format!("log: {stored}, {earlier} not shown"), Colour::Soft)
                    }
                    _ => (["log: ", &stored].concat(), Colour::Soft),
                };
            }
            _ => ("", Colour::Soft),
        };
        (words.to_owned(), colour)
    }

    /// The crash and the recovery, in the place of the log buffer unless its lost records are shown there.
    pub fn erasure(&self) -> Option<Tag> {
        let log = &self.before().filter(|_| self.has_recovered() && self.settings.log)?.log;
        if log.written < log.end() {
            return None;
        }
        let (canvas, buffer) = (self.layout.canvas, self.layout.log(Layer::Memory));
        let size = canvas.pick(Size::Large, Size::Small);
        // On a phone, the arrows of recovery pass at the left.
        let line = |down, text: &str| {
            let at = buffer.at(canvas.pick(0.0, 0.24), down);
            label(at, text).start().bold().size(size)
        };
        let is_rebuilt = self
            .replays
            .iter()
            .any(|it| matches!(it.1, Replay::Redone | Replay::Repaired | Replay::Undone));
        let (then, colour) = match is_rebuilt {
            true => ("2. The log has rebuilt it", Colour::Ok),
            false => ("2. Pages reloaded from disk", Colour::Ink),
        };
        Some(
            tag!(g)
                .child(line(0.3, "1. The crash erased memory").colour(Colour::Lost))
                .child(line(0.7, then).colour(colour)),
        )
    }

    /// A bar below the file that is being synced. It fills until fsync returns.
    pub fn fsync(&self) -> Option<Tag> {
        let scheduled = self.frame.event_queue.iter().find(|it| it.event == Event::Synced)?;
        let (first, last) = match self.state.memory.syncing? {
            File::Pages => (self.layout.page(Layer::Cache, 0), self.layout.page(Layer::Cache, 1)),
            File::Log(_) => (self.layout.log(Layer::Cache), self.layout.log(Layer::Cache)),
        };
        let bar = Rect::new(
            first.x,
            self.layout.layer(Layer::Cache).bottom() - 2.5,
            last.right() - first.x,
            5.0,
        );
        let done = Rect { width: bar.width * self.frame.progress(scheduled), ..bar };
        let paint = |fill: Fill| fill.class(Colour::Wait);
        Some(
            tag!(g)
                .child(bar.draw(paint(Fill::Outline), 2.5))
                .child(done.draw(paint(Fill::Solid), 2.5)),
        )
    }
}

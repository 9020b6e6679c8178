//! The picture: memory above, the disk and its cache below, and a plug to pull.

mod layout;
mod pages;
mod recorded;
mod records;
mod surroundings;

use super::action::Action;
use super::fact::{Fact, Replay};
use super::model::WriteAheadLog;
use super::page::NAMES;
use super::params::Settings;
use super::state::{Before, State};
use kernel::{Frame, Model};
use lab_kit::view::news::{self, Lasts};
use lab_kit::view::pick::{Hear, press};
use lab_kit::view::{Scene, View};
use lab_kit::web::real::Real;
use lab_kit::{Chunk, Lab, chunk};
use layout::{Layer, Layout};
use widgets::diagram::{Canvas, Colour, Rect};
use widgets::tag;
use widgets::tag::Tag;
use yew::Html;

/// The colour of each account. Green, amber and red are left for how things stand.
const COLOURS: [Colour; 2] = [Colour::Owner(0), Colour::Owner(2)];

const LAYERS: [Layer; 3] = [Layer::Memory, Layer::Cache, Layer::Stored];

/// A frame, with what the parts of the picture read off it.
struct Picture<'a> {
    frame: &'a Frame<'a, WriteAheadLog>,
    scene: &'a Scene,
    settings: &'a Settings,
    state: &'a State,
    layout: Layout,
    /// The facts of the latest step that told any.
    latest: Vec<Fact>,
    /// What the latest recovery did with each LSN, newest first, until the next transfer begins.
    replays: Vec<(u32, Replay)>,
}

impl<'a> Picture<'a> {
    fn new(frame: &'a Frame<'a, WriteAheadLog>, scene: &'a Scene) -> Picture<'a> {
        let facts = frame.recent.iter().rev().map(|told| told.fact);
        let recovery = facts.take_while(|it| {
            !matches!(it, Fact::Debited(_) | Fact::Cut { .. } | Fact::Restarted(_))
        });
        let replay =
            |fact| if let Fact::Replayed { lsn, how, .. } = fact { Some((lsn, how)) } else { None };
        Picture {
            frame,
            scene,
            settings: &frame.model.settings,
            state: frame.state,
            layout: Layout { canvas: Canvas::of(scene.width), has_log: frame.model.settings.log },
            latest: news::facts(frame, Lasts::UntilNext).rev().map(|told| told.fact).collect(),
            replays: recovery.filter_map(replay).collect(),
        }
    }

    fn before(&self) -> Option<&Before> {
        self.state.history.0.before.as_deref()
    }

    /// Whether the user's database has just opened after a crash. The picture then rests, and still shows the recovery.
    fn has_recovered(&self) -> bool {
        self.settings.by_hand && self.latest.iter().any(|it| matches!(it, Fact::Opened(_)))
    }

    /// Whether the write cache holds a write, or has lost one in a power cut.
    fn is_cache_in_use(&self) -> bool {
        let disk = &self.state.disk;
        let has_lost = |Before { cache, log, .. }: &Before| {
            log.written > log.stored
                || cache.iter().any(|(account, page)| *page != disk.pages[usize::from(*account)])
        };
        self.state.memory.syncing.is_some()
            || !disk.cache.is_empty()
            || disk.log.written > disk.log.stored
            || self.before().is_some_and(has_lost)
    }

    fn draw(&self, shows_cache: bool) -> Html {
        let part = |layer: Layer, shape: Tag| {
            let is_shown = shows_cache || layer != Layer::Cache;
            tag!(g, class: if is_shown { "layer" } else { "layer unused" }).child(shape)
        };
        let parts = tag!(g, class: "write-ahead-log")
            .child(self.clients())
            .child(self.plug())
            .child(self.headline())
            .children(LAYERS.map(|it| part(it, self.layer(it))))
            .child(self.replay_arrows())
            .children(LAYERS.map(|it| part(it, self.title(it))))
            .child(tag!(g).children(LAYERS.into_iter().filter_map(|it| self.sum(it))))
            .maybe(self.erasure())
            .child(self.pages())
            .child(self.records())
            .maybe(self.fsync());
        self.layout.canvas.svg(self.frame.model.summary(self.state)).child(parts).into()
    }

    /// A group that does an action when it is pressed.
    fn button(&self, action: Action, face: Rect) -> Tag {
        let ((text, name), act) = (action.words(), self.scene.callbacks.act.clone());
        let is_possible = self.frame.model.accepts(self.state, &action);
        let button = tag!(g, role: "button", "aria-label": name, tabindex: "0",
            "aria-disabled": (!is_possible).then_some("true"));
        let hear = Hear::new(move |_| {
            if is_possible {
                act.emit(text.to_owned());
            }
        });
        press(button, hear).child(face.draw("face", 6.0))
    }
}

impl View for WriteAheadLog {
    const STYLE: &'static str = include_str!("../style.css");
    const COLOURS: &'static [(&'static str, Colour)] =
        &[(NAMES[0], COLOURS[0]), (NAMES[1], COLOURS[1])];

    fn stage(frame: &Frame<'_, Self>, scene: &Scene) -> Html {
        Picture::new(frame, scene).draw(true)
    }

    fn topic(frame: &Frame<'_, Self>, scene: &Scene, _: &str) -> Html {
        let picture = Picture::new(frame, scene);
        picture.draw(picture.is_cache_in_use())
    }

    fn real() -> Option<&'static Chunk<Real>> {
        static REAL: Chunk<Real> =
            chunk!(real_write_ahead_log: Real = Real::in_terminal(recorded::panel));
        Some(&REAL)
    }
}

//! How fast virtual time goes against a person's time.

use super::Session;
use kernel::{Machine, Time, order};
use lab_kit::Entry;

/// The speeds on offer: seconds of virtual time in a second of a person's time.
pub const SPEEDS: [f64; 19] = [
    0.001, 0.002, 0.005, 0.01, 0.02, 0.05, 0.1, 0.2, 0.5, 1.0, 2.0, 5.0, 10.0, 20.0, 50.0, 100.0,
    200.0, 500.0, 1000.0,
];

/// In the place of a speed: one told step after the other.
pub const BY_EVENTS: usize = SPEEDS.len();

/// Which runs play by their events until the user chooses a speed.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Pacing {
    /// None.
    Clock,
    /// The presets that the lab's guide names.
    Presets,
    /// Also every run whose picture is no flow of many things.
    Most,
}

/// A run without an end of its own pauses after so many milliseconds of a person's time.
const ALONE_MS_MAX: f64 = 120_000.0;

impl Session {
    /// Whether the player has paused a run that would go on for ever, to say how it came out.
    pub fn is_cut_off(&self) -> bool {
        self.alone_ms >= ALONE_MS_MAX && self.pacing != Pacing::Clock && !self.is_at_rest()
    }

    /// How long the timeline is at least.
    pub fn first_stretch(&self) -> Time {
        self.workspace().map_or(self.stretch, |it| self.stretch.max((it.end)(self.run.machine())))
    }

    /// The same session, in which these runs play by their events.
    pub fn with_pacing(mut self, pacing: Pacing) -> Session {
        self.pacing = pacing;
        self.choose_pace();
        self
    }

    pub(super) fn choose_pace(&mut self) {
        let (entry, machine) = (self.entry, self.run.machine());
        let is_preset = self.is_home || self.starts_idle && self.home == entry.play_preset();
        let is_named = is_preset && entry.guide.paced.contains(&entry.presets[self.home].key);
        (self.speed, self.alone_ms, self.has_own_speed) = (suited(entry, machine), 0.0, false);
        self.stretch = first_stretch(machine, self.speed);
        self.is_by_events = match self.pacing {
            Pacing::Clock => false,
            Pacing::Presets => is_named,
            Pacing::Most => is_named || entry.speed(machine).is_none(),
        };
    }

    pub(super) fn set_speed(&mut self, index: usize) {
        (self.is_by_events, self.beat, self.skipped) = (index >= BY_EVENTS, None, None);
        self.has_own_speed = !self.is_by_events;
        if self.has_own_speed {
            self.speed = index;
        }
    }
}

/// A run that nothing is known of plays in real time.
const REAL_TIME: usize = 9;
/// How many steps are looked at to find how fast a run is.
const STEPS: u64 = 64;
/// How long the usual pause between two steps should take, in seconds of a person's time.
const PAUSE_S: f64 = 0.1;

/// A timeline starts with the room for so many seconds of a person's time.
const STRETCH_S: f64 = 10.0;

/// How far a run comes in its first seconds at a speed, or where it ends before.
pub(super) fn first_stretch(machine: &dyn Machine, speed: usize) -> Time {
    let most = Time::from_micros((SPEEDS[speed] * STRETCH_S * 1e6) as u64);
    let mut scout = machine.fork();
    scout.advance(most, STEPS, None);
    if scout.next_due().is_none() && scout.now() > Time::ZERO { scout.now() } else { most }
}

/// What a speed is called.
pub fn speed_label(index: usize) -> String {
    SPEEDS.get(index).map_or("Events".to_owned(), |speed| kernel::decimal::plain(*speed) + "×")
}

/// The speed that the lab wants, or else that at which the first steps of a run can be followed by eye:
/// milliseconds of a network want slow motion, hours of a cache want the opposite.
pub(super) fn suited(entry: &Entry, machine: &dyn Machine) -> usize {
    if let Some(wanted) = entry.speed(machine) {
        return nearest(wanted);
    }
    let mut scout = machine.fork();
    let mut pauses = Vec::new();
    while scout.step() < machine.step() + STEPS && scout.next_due().is_some() {
        let before = scout.now();
        scout.advance(Time::END, 1, None);
        let pause = scout.now().since(before).as_micros();
        if pause > 0 {
            pauses.push(pause);
        }
    }
    order::numbers(&mut pauses);
    let Some(usual) = pauses.get(pauses.len() / 2) else { return REAL_TIME };
    nearest(*usual as f64 / 1e6 / PAUSE_S)
}

/// The fastest of the speeds that is no faster than this one.
fn nearest(wanted: f64) -> usize {
    SPEEDS.iter().rposition(|speed| *speed <= wanted * 1.01).unwrap_or(0)
}

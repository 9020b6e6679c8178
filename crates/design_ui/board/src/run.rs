//! The live run in real time, and what the canvas shows of it.

use crate::address::{Address, SEED};
use crate::headline::headline;
use crate::pace::Pace;
use design::{Design, Fault, SECONDS_MAX};
use design_sim::case::SECOND;
use design_sim::live::{Applied, Live};
use kernel::Span;
use lab_kit::web::browser::now_ms;
use std::rc::Rc;
use whiteboard_picture::draw::reading::{Reading, Topic};

/// The milliseconds of a frame that go to the simulation: while it keeps up, and once it is behind.
const BUDGETS: (f64, f64) = (16.0, 45.0);
/// The playhead of a heavy design waits at this distance from the simulation.
const LEAD_MAX: u64 = SECOND / 4;

pub struct Run {
    pub live: Live,
    /// The latest design. The past may have other settings.
    pub design: Rc<Design>,
    pub is_playing: bool,
    pub pace: Pace,
}

impl Run {
    /// A link with a moment waits there.
    pub fn open(address: &Address) -> Result<Run, String> {
        let text = address.text()?;
        let mut live = Live::open(&text, address.seed.unwrap_or(SEED), &address.log)?;
        live.seek(address.at.unwrap_or(0));
        Ok(Run {
            live,
            design: read(&text)?,
            is_playing: address.at.is_none(),
            pace: Pace::default(),
        })
    }

    pub fn edit(&mut self, text: &str) -> Result<Applied, String> {
        self.design = read(text)?;
        self.live.edit(text)
    }

    pub fn is_empty(&self) -> bool {
        is_empty(&self.design)
    }

    pub fn has_traffic(&self) -> bool {
        !self.design.flows.is_empty()
    }

    fn lead(&self) -> u64 {
        self.live.target().saturating_sub(self.live.now())
    }

    /// Whether the simulation is on its way to a distant moment.
    pub fn is_seeking(&self) -> bool {
        self.lead() > LEAD_MAX && self.live.has_work()
    }

    pub fn needs_frames(&self) -> bool {
        self.has_traffic()
            && (self.live.has_work() || self.is_playing && self.live.limit().is_none())
    }

    /// Simulates a frame that stands for so many real seconds.
    pub fn advance(&mut self, seconds: f64) {
        let (before, is_in_time) = (self.live.now(), self.is_playing && !self.is_seeking());
        if is_in_time {
            self.live.seek((self.live.target() + (seconds * 1e9) as u64).min(before + LEAD_MAX));
        }
        let until = now_ms() + if self.lead() < LEAD_MAX / 3 { BUDGETS.0 } else { BUDGETS.1 };
        while self.live.has_work() && now_ms() < until {
            self.live.step();
        }
        if is_in_time {
            self.pace.count(seconds, self.live.now().saturating_sub(before) as f64 / 1e9);
        }
    }

    pub fn reading(&self, is_still: bool) -> Rc<Reading> {
        let (model, state) = (self.live.model(), self.live.state());
        let seconds = if is_still { 0.0 } else { self.live.target() as f64 / 1e9 };
        let mut reading = Reading::of_state(model, state, headline(&self.live), seconds);
        // A gesture edits the latest design, also while the picture shows the past.
        (reading.model.design, reading.model.text) = (self.design.clone(), self.live.text());
        reading.summary = ["Your design. ", &reading.headline.text].concat();
        Rc::new(Reading {
            topic: Topic::Live,
            load: f64::from(self.live.load()) / 100.0,
            ..reading
        })
    }
}

pub fn is_empty(design: &Design) -> bool {
    design.flows.is_empty() && design.components.is_empty() && design.notes.is_empty()
}

/// Writes faults of a live run into a design, whose run has an end. They move to its start, and keep their distances.
pub fn add_faults(design: &mut Design, faults: &[Fault]) {
    const MARGIN: Span = Span::secs(5);
    let first = faults.iter().map(|fault| fault.at).min().unwrap_or(Span::ZERO);
    for fault in faults {
        let at = Span::micros(fault.at.as_micros() - first.as_micros()) + MARGIN;
        let end = (at + fault.lasts.unwrap_or(Span::ZERO) + MARGIN).as_micros().div_ceil(1_000_000);
        design.run.seconds = design.run.seconds.max(end as u32).min(SECONDS_MAX);
        design.run.faults.push(Fault { at, ..fault.clone() });
    }
}

fn read(text: &str) -> Result<Rc<Design>, String> {
    Design::read(text).map(Rc::new).map_err(|mistake| mistake.to_string())
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn late_faults_move_into_the_run_of_the_design() {
        let design = |run: &str| {
            Design::read(&format!("format = 1\nparts.db.kind = 'store'\n[run]\n{run}")).unwrap()
        };
        let late =
            design("seconds = 900\nfaults = ['pause db at 600s for 20s', 'kill db at 630s']");
        let mut own = design("seconds = 10");
        add_faults(&mut own, &late.run.faults);
        assert_eq!(
            own,
            design("seconds = 40\nfaults = ['pause db at 5s for 20s', 'kill db at 35s']")
        );
    }
}

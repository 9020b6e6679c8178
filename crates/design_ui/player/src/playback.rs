//! A run under load with a playhead that can go back. It keeps a few checkpoints, so its memory is bounded.

use super::Track;
use design_sim::case::{Ending, Incident, Move, SECOND};
use design_sim::engine::SLICE;
use design_sim::plan::nanos;
use design_sim::simulation::Simulation;
use kernel::Fingerprint;

const CHECKPOINTS: u64 = 12;

pub struct Playback {
    pub incident: Incident,
    /// The playhead, in nanoseconds. The incident follows it by [`Playback::step`].
    pub target: u64,
    pub ending: Option<Ending>,
    /// The last instant of the playhead, and whether the run goes on from there to its ending.
    end: u64,
    is_judged: bool,
    checkpoints: Vec<Incident>,
    /// The fingerprint of the state at each whole second so far.
    fingerprints: Vec<u64>,
    /// The run after its last request. The picture stays at that request.
    rest: Option<Incident>,
}

impl Playback {
    pub fn new(model: &Simulation, moves: &[Move], seed: u64, second: u32) -> Playback {
        let incident = Incident::new(model, moves, seed);
        let target = (u64::from(second) * SECOND).min(model.plan.last_request);
        Playback {
            checkpoints: vec![incident.clone()],
            fingerprints: vec![Fingerprint::of(&incident.state)],
            incident,
            target,
            ending: None,
            end: model.plan.last_request,
            is_judged: true,
            rest: None,
        }
    }

    /// The first seconds of a run, without an operator.
    pub fn excerpt(model: &Simulation, seed: u64, seconds: u64) -> Playback {
        Playback { end: seconds * SECOND, is_judged: false, ..Playback::new(model, &[], seed, 0) }
    }

    /// The fingerprint of the state at a second, once the incident has come that far or has ended.
    pub fn fingerprint(&self, second: u32) -> Option<u64> {
        let last = self.ending.as_ref().and(self.fingerprints.last());
        self.fingerprints.get(second as usize).or(last).copied()
    }

    /// Simulates all the way to the playhead, and returns the fingerprint of its second.
    pub fn catch_up(&mut self) -> u64 {
        while self.has_work() {
            self.step();
        }
        self.fingerprint(self.second()).expect("the shift has reached its playhead")
    }

    pub fn second(&self) -> u32 {
        (self.target / SECOND) as u32
    }

    pub fn is_at_end(&self) -> bool {
        self.target == self.end || self.ending.is_some()
    }

    pub fn seek(&mut self, target: u64) {
        self.target = target.min(self.end);
        if self.target < self.incident.now() {
            self.checkpoints.retain(|checkpoint| checkpoint.now() <= target);
            self.incident
                .state
                .clone_from(&self.checkpoints.last().expect("the first is at 0").state);
            self.fingerprints.truncate((self.incident.now() / SECOND) as usize + 1);
            (self.rest, self.ending) = (None, None);
        }
    }

    pub fn has_work(&self) -> bool {
        self.ending.is_none()
            && (self.incident.now() + nanos(SLICE) <= self.target
                || self.is_judged && self.is_at_end())
    }

    /// Simulates a slice of the work.
    pub fn step(&mut self) {
        let end = self.end;
        let incident = if self.incident.now() < end {
            &mut self.incident
        } else {
            self.rest.get_or_insert_with(|| self.incident.clone())
        };
        incident.step();
        if incident.now() == self.fingerprints.len() as u64 * SECOND {
            self.fingerprints.push(Fingerprint::of(&incident.state));
        }
        if incident.state.is_over() {
            self.ending = Some(incident.ending());
        } else if ((end / CHECKPOINTS).max(SECOND) * self.checkpoints.len() as u64..end)
            .contains(&incident.now())
        {
            self.checkpoints.push(incident.clone());
        }
    }
}

impl Track for Playback {
    fn position(&self) -> f64 {
        self.target as f64 / 1e9
    }

    fn end(&self) -> f64 {
        self.end as f64 / 1e9
    }

    fn move_to(&mut self, position: f64) {
        self.seek((position * 1e9).round() as u64);
    }

    fn behind_at(&self) -> Option<f64> {
        self.has_work().then(|| self.incident.now() as f64 / 1e9)
    }

    fn approach(&mut self, has_time: &dyn Fn() -> bool) {
        while self.has_work() {
            self.step();
            if !has_time() {
                break;
            }
        }
    }
}

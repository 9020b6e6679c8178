//! A counterexample in a form that a worker can send. The kernel's cues have no such form.

use kernel::{Cue, Deed, Pick, Span, Time};
use serde::{Deserialize, Serialize};

#[derive(Clone, Debug, PartialEq, Serialize, Deserialize)]
pub struct Witness {
    /// The position of the design's fault that allows it, and the component that it strikes.
    pub fault: Option<(usize, Option<String>)>,
    pub cues: Vec<PlainCue>,
    pub steps: u64,
}

#[derive(Clone, Debug, PartialEq, Serialize, Deserialize)]
pub struct PlainCue {
    step: u64,
    micros: u64,
    /// Without an action, the booked event at this position happens.
    action: Option<String>,
    event: u32,
    picks: Vec<PlainPick>,
}

#[derive(Clone, Copy, Debug, PartialEq, Serialize, Deserialize)]
enum PlainPick {
    Choice(u32),
    Delay(u64),
    Spared,
}

impl PlainCue {
    /// A design has no messages to drop, so its search takes only actions and events.
    pub fn of(cue: &Cue) -> Option<PlainCue> {
        let (action, event) = match &cue.deed {
            Deed::Say(action) => (Some(action.to_string()), 0),
            Deed::Fire(event) => (None, *event),
            _ => return None,
        };
        let picks = cue.picks.iter().map(|pick| match *pick {
            Pick::Choice(nth) => PlainPick::Choice(nth),
            Pick::Delay(delay) => PlainPick::Delay(delay.as_micros()),
            Pick::Spared => PlainPick::Spared,
        });
        Some(PlainCue {
            step: cue.step,
            micros: cue.at.as_micros(),
            action,
            event,
            picks: picks.collect(),
        })
    }

    fn cue(&self) -> Cue {
        let picks = self.picks.iter().map(|pick| match *pick {
            PlainPick::Choice(nth) => Pick::Choice(nth),
            PlainPick::Delay(micros) => Pick::Delay(Span::micros(micros)),
            PlainPick::Spared => Pick::Spared,
        });
        let deed = self
            .action
            .as_deref()
            .map_or(Deed::Fire(self.event), |action| Deed::Say(action.into()));
        Cue { step: self.step, at: Time::from_micros(self.micros), deed, picks: picks.collect() }
    }
}

impl Witness {
    pub fn cues(&self) -> Vec<Cue> {
        self.cues.iter().map(PlainCue::cue).collect()
    }
}

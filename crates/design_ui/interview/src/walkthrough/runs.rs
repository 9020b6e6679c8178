//! The runs of the present step. They are simulated while the learner reads, so that a press does not wait.

use design::Design;
use design_interview::walkthrough::{Place, Run, SEED, Walkthrough};
use design_review::Replay;
use design_review::marks::plain;
use design_sim::gauges::timeline::Quantity;
use lab_kit::measure::numbers::count;
use std::rc::Rc;
use whiteboard_review::page::Purpose;

/// One of the designs of a step.
#[derive(Clone, Copy, PartialEq)]
pub enum Variant {
    Calm,
    Failing,
    Changed(usize),
}

/// What the stage shows at a place.
pub struct Exhibit {
    pub place: Place,
    pub replay: Rc<Replay>,
    /// The same run with the chosen change.
    pub changed: Option<Rc<Replay>>,
    pub caption: String,
    pub purpose: Purpose,
}

pub struct Runs {
    walkthrough: Rc<Walkthrough>,
    /// Each with the position of its step.
    runs: Vec<((usize, Variant), Run)>,
}

impl Runs {
    pub fn new(walkthrough: Rc<Walkthrough>) -> Runs {
        Runs { walkthrough, runs: Vec::new() }
    }

    /// A run that has ended.
    pub fn get(&self, step: usize, variant: Variant) -> Option<&Run> {
        self.runs
            .iter()
            .find(|(key, run)| *key == (step, variant) && run.is_over())
            .map(|(_, run)| run)
    }

    /// The runs that a place shows, and then those that the next presses may show.
    fn wanted(&self, place: Place) -> Vec<(usize, Variant)> {
        let Some(step) = self.walkthrough.steps.get(place.step) else {
            return vec![(place.step, Variant::Calm)];
        };
        let own =
            place.guess.is_none().then_some(Variant::Calm).into_iter().chain([Variant::Failing]);
        let choices = place.choice.into_iter().chain(0..step.choices.len()).map(Variant::Changed);
        own.chain(choices)
            .map(|variant| (place.step, variant))
            .chain([(place.step + 1, Variant::Calm)])
            .collect()
    }

    fn design(&self, (step, variant): (usize, Variant)) -> Design {
        match (self.walkthrough.steps.get(step), variant) {
            (None, _) => self.walkthrough.last(),
            (Some(step), Variant::Calm) => step.calm.clone(),
            (Some(step), Variant::Failing) => step.failing.clone(),
            (Some(step), Variant::Changed(nth)) => step.choices[nth].design.clone(),
        }
    }

    /// Simulates the most urgent run for a while, if there is one, and says whether it has ended.
    pub fn simulate(&mut self, place: Place, has_time: &dyn Fn() -> bool) -> Option<bool> {
        let wanted = self.wanted(place);
        self.runs.retain(|(key, _)| wanted.contains(key));
        let key = wanted.into_iter().find(|(step, variant)| self.get(*step, *variant).is_none())?;
        let Some((_, run)) = self.runs.iter_mut().find(|(other, _)| *other == key) else {
            self.runs
                .push((key, Run::new(&self.design(key), SEED).expect("a test runs each design")));
            return Some(false);
        };
        run.advance(has_time);
        Some(run.is_over())
    }

    pub fn exhibit(&self, place: Place) -> Option<Exhibit> {
        let Some(step) = self.walkthrough.steps.get(place.step).filter(|_| place.guess.is_some())
        else {
            let run = self.get(place.step, Variant::Calm)?;
            let caption = format!("The design so far, for ${} a month", count(run.cost()));
            let replay = Rc::new(run.replay(Quantity::Answers, 0));
            return Some(Exhibit {
                place,
                replay,
                changed: None,
                caption,
                purpose: Purpose::Backdrop,
            });
        };
        let failing = self.get(place.step, Variant::Failing)?;
        let (changed, caption) = match place.choice {
            Some(nth) => (
                Some(self.get(place.step, Variant::Changed(nth))?),
                ["With your change: ", &plain(&step.choices[nth].label)].concat(),
            ),
            None => (None, "Without a change".to_owned()),
        };
        let shown = changed.unwrap_or(failing);
        let purpose = Purpose::Step { rest: shown.telling_second(), holds: shown.holds() };
        let (replay, changed) = failing.replays(step, changed);
        Some(Exhibit {
            place,
            replay: Rc::new(replay),
            changed: changed.map(Rc::new),
            caption,
            purpose,
        })
    }
}

//! What judges the choices of a lab: a search, or a measurement.

use crate::question::{Measure, Quantity};
use kernel::sweep::Length;

/// A search for the harm of *Break it*, and for a violation of any other property.
#[derive(Clone, Copy, Debug)]
pub struct Proof {
    /// A question whose answer is yes if the harm is possible: “Can a seat be sold twice?”.
    pub question: &'static str,
    /// The property that the harm violates, or the situation that it is.
    pub harm: &'static str,
    /// The values that make the opening of *Play* small enough, as in `seats=1&buyers=2`. A preset's key may come
    /// first. The learner's choice, and the values that the learner has changed, overrule them.
    pub scene: &'static str,
    /// That system, in words that follow “For”. It names the size, and the horizon if the model has one.
    pub system: &'static str,
    /// The budgets, as in `crashes=1&orders=2`, with the fault of *Break it* among them. All others are zero.
    pub budgets: &'static str,
    /// Where no choice ends the harm: the labs that go on from there, by their slugs. A choice is then right if nothing
    /// else breaks.
    pub unavoidable: &'static [&'static str],
}

impl Proof {
    /// The defaults.
    pub const NONE: Proof =
        Proof { question: "", harm: "", scene: "", system: "", budgets: "", unavoidable: &[] };
}

/// A measurement of the harm of *Break it*.
#[derive(Clone, Copy, Debug)]
pub struct Measurement {
    /// A question that the quantity answers: “How many requests fail?”.
    pub question: &'static str,
    /// The workload and the fault, as a scene. Without a preset it changes the opening of *Play*. The learner's choice,
    /// and the values that the learner has changed, overrule it.
    pub scene: &'static str,
    /// That system, in words that follow “For”.
    pub system: &'static str,
    /// The number of runs of each choice.
    pub seeds: u32,
    /// How much of each run is measured, unless it is the lab's usual length.
    pub length: Option<Length>,
    /// The harm's name and unit.
    pub quantity: Quantity,
    /// Its value in one run.
    pub measure: Measure,
    /// What a good choice reaches, in the unit of the quantity.
    pub target: Target,
    /// What a choice pays for that.
    pub price: Option<Price>,
}

/// The bound on a mean.
#[derive(Clone, Copy, Debug)]
pub enum Target {
    /// Less is better.
    AtMost(f64),
    /// More is better.
    AtLeast(f64),
}

/// A second quantity of a measurement.
#[derive(Clone, Copy, Debug)]
pub struct Price {
    /// Its name and unit.
    pub quantity: Quantity,
    /// Its value in one run.
    pub measure: Measure,
    /// What a good choice must keep to, so that giving up the work is no fix.
    pub limit: Option<Target>,
}

impl Target {
    pub(crate) fn is_met(self, value: Option<f64>) -> bool {
        value.is_some_and(|value| match self {
            Target::AtMost(bound) => value <= bound,
            Target::AtLeast(bound) => value >= bound,
        })
    }

    pub(crate) fn write(self, quantity: Quantity) -> String {
        let (side, bound) = match self {
            Target::AtMost(bound) => ("at most", bound),
            Target::AtLeast(bound) => ("at least", bound),
        };
        format!("{}: {side} {}", quantity.title, quantity.write(bound))
    }
}

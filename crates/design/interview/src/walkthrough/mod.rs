//! A design problem as a lesson: from the naive design to the model answer, one failure and one change at a time.
//!
//! The file has only the designs and the words. Each verdict and each figure comes from a [`Run`].
//! A text has the names of components and flows between backticks.

mod audit;
mod place;
mod read;
mod run;
#[cfg(test)]
mod tests;

pub use audit::audit;
pub use place::Place;
pub use run::{Run, SEED};

use design::Design;

#[derive(Clone, Debug, PartialEq)]
pub struct Walkthrough {
    /// What the naive design does.
    pub intro: String,
    pub steps: Vec<Step>,
    /// The model answer of the problem, as a structure for the whole load.
    pub answer: Design,
}

#[derive(Clone, Debug, PartialEq)]
pub struct Step {
    /// Its name in addresses.
    pub key: String,
    pub title: String,
    pub situation: String,
    pub ask: String,
    pub guesses: Vec<Guess>,
    /// The design so far, without faults. It runs while the learner guesses.
    pub calm: Design,
    /// That design under the step's load, faults and SLOs.
    pub failing: Design,
    /// Why it fails, with the names of figures between braces.
    pub finding: String,
    /// The component whose calls the chart shows, where the missed SLO has no telling chart.
    pub chart: Option<String>,
    pub choices: Vec<Choice>,
    /// The position of the choice on which the next step builds.
    pub kept: usize,
}

#[derive(Clone, Debug, PartialEq)]
pub struct Guess {
    /// A component that fails first, an SLO that is missed, or `none`.
    pub key: String,
    pub label: String,
}

#[derive(Clone, Debug, PartialEq)]
pub struct Choice {
    pub key: String,
    pub label: String,
    /// What the change is, for a learner who does not know its name.
    pub detail: String,
    /// The changed design under the step's load, faults and SLOs.
    pub design: Design,
    /// Its result and its price, with the names of figures between braces.
    pub result: String,
    /// The slug of the lab that explains it.
    pub lab: String,
}

impl Walkthrough {
    /// The design after all steps, under the last load and without faults.
    pub fn last(&self) -> Design {
        let step = self.steps.last().expect("a file without steps is refused");
        crate::task::bare(&step.choices[step.kept].design)
    }
}

impl Step {
    /// The unchanged design, and then that of each choice.
    pub fn designs(&self) -> impl Iterator<Item = &Design> {
        [&self.failing].into_iter().chain(self.choices.iter().map(|choice| &choice.design))
    }

    /// The components that a choice adds, resizes or gives other steps.
    pub fn changed_by(&self, choice: &Choice) -> Vec<String> {
        let (before, after) = (&self.failing, &choice.design);
        let is_changed = |component: &&design::Component| {
            let mut own =
                after.endpoints.iter().filter(|own| own.address.service == component.name);
            before.component(&component.name) != Some(component)
                || own.any(|endpoint| before.endpoint(&endpoint.address) != Some(endpoint))
        };
        after.components.iter().filter(is_changed).map(|component| component.name.clone()).collect()
    }
}

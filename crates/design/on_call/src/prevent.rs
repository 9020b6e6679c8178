//! What `faultline design judge --prevent` says of a solution to a third act.

use design_sim::Report;
use design_sim::case::{Case, Grafted};
use design_sim::verdict::report::report;
use design_sim::verdict::{Judge, Watcher};
use labs_whiteboard::internal::link_to;

/// A case that has a third act.
pub struct Prevention(Case);

/// The verdict on a solution.
pub struct Prevented {
    pub report: Report,
    /// The design that was judged.
    pub text: String,
    /// What that design has from the task, and the solution lacked.
    pub taken: Vec<String>,
}

impl Prevention {
    pub fn read(case: &str) -> Result<Prevention, String> {
        let design = design::Design::read(case).map_err(|mistake| mistake.to_string())?;
        if design.prevention.is_none() {
            return Err("This design has no table [prevent], so it sets no task.".to_owned());
        }
        Case::read(case).map(Prevention)
    }

    /// Judges a design under the faults, SLOs and rules of the task.
    pub fn judge(&self, solution: &str, watcher: Watcher) -> Result<Prevented, String> {
        let Grafted { model, changes } = self.0.graft(solution)?;
        let text = model.text.to_string();
        let judge = Judge::new(model, self.0.prevention.as_ref().map(|task| &*task.design));
        let report = report(judge.watched(watcher), |model, found| Some(link_to(model, found)));
        Ok(Prevented { report, text, taken: changes })
    }
}

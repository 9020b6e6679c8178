//! What happens in a scenario, and which choices are true of the run that plays.

mod faults;
mod full_size;
mod load;
mod slos;

use super::progress::Slo;
use super::question::{Question, Scenario};
use super::replay::{Recording, Setup};
use super::subject::Subject;
use design_review::Replay;
use design_review::symptom::Symptom;
use design_size::Confirmation;
use std::rc::Rc;

/// What stands on the stage.
#[derive(Clone)]
pub enum Exhibit {
    Run(Rc<Replay>),
    Sheet(Rc<Confirmation>),
}

pub struct Answer {
    /// The keys of all true choices.
    pub truths: Vec<String>,
    /// What happened, without a full stop.
    pub title: String,
    pub why: String,
    /// What was tried, in sentences.
    pub scope: String,
    /// The verdict, if the question is on SLOs.
    pub slos: Vec<Slo>,
    pub exhibit: Exhibit,
    /// The sizes, if the question is on the whole load.
    pub sheet: Option<Rc<Confirmation>>,
    /// What the replay shows.
    pub caption: String,
    pub labs: Vec<String>,
    /// A design that holds has none.
    pub defect: Option<Defect>,
}

/// What a repair must end.
pub struct Defect {
    /// The task of the repair, in sentences.
    pub goal: String,
    pub(super) causes: Vec<String>,
    /// The factor of the load under which a repair is checked.
    pub(super) load: f64,
    /// Whether the problem itself demands the repair. Its own budget holds then.
    pub(super) is_required: bool,
    /// What the table of fixes can work on.
    pub(super) symptom: Option<Symptom>,
    /// The ids of other causes that the experiment has shown. They may stay.
    pub(super) tolerated: Vec<String>,
    /// The run that shows it. The whole load has a sheet instead.
    pub(super) run: Option<(Setup, Recording)>,
}

pub async fn find(subject: &Subject, question: &Question) -> Answer {
    match &question.scenario {
        Scenario::Own(own) if own.is_load() => full_size::answer(subject, own).await,
        Scenario::Own(own) => slos::answer(&subject.under(Some(own)), question).await,
        Scenario::Slos { .. } => slos::answer(subject, question).await,
        Scenario::Load => load::answer(subject).await,
        Scenario::Data => faults::of_data(subject, question.load).await,
        Scenario::Fault { experiment, watches_data } => {
            faults::of_fault(subject, experiment, *watches_data, question.load).await
        }
    }
}

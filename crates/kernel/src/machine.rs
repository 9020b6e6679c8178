//! A world behind an object-safe face. Everything above it (run, link, shell, command line) is
//! compiled once, however many labs there are.

use crate::chart::Survey;
use crate::check::Explore;
use crate::law::{LawInfo, Verdict, Watch};
use crate::metric::{Figure, MetricInfo};
use crate::model::{Allowance, Budget, Class, Tone};
use crate::oracle::Budgets;
use crate::outline::Row;
use crate::recipe::{FaultRates, InvalidAction, RecordedInput, UserAction};
use crate::sweep::Gauge;
use crate::symmetry::Interchangeable;
use crate::time::Time;
use std::any::Any;

/// A world of some model, at some step.
pub trait Machine: Any {
    /// An independent copy; large collections are shared.
    fn fork(&self) -> Box<dyn Machine>;
    /// For [`crate::World::frame`], which finds the typed world again.
    fn as_any(&self) -> &dyn Any;
    /// How many steps led here.
    fn step(&self) -> u64;
    /// The instant of the last step.
    fn now(&self) -> Time;
    /// The instant of the next step that happens by itself.
    fn next_due(&self) -> Option<Time>;
    /// Judges the state as it stands, before the first step.
    fn judge(&mut self, watch: &mut Watch);
    /// Takes steps that happen by themselves: none after `until`, at most `steps`.
    fn advance(&mut self, until: Time, steps: u64, watch: Option<&mut Watch>) -> Halt;
    /// The world of the same model and random fault injection at step 0 under another seed. What the model has
    /// worked out is shared.
    fn reseeded(&self, seed: u64) -> Box<dyn Machine>;
    /// As [`Machine::advance`], folding facts into a gauge and keeping none, as fast as it goes.
    fn measure(&mut self, until: Time, steps: u64, gauge: &mut Gauge) -> Halt;
    /// As [`Machine::apply`], folding facts into a gauge and keeping none.
    ///
    /// # Errors
    /// When the user action does not fit here; nothing has changed then.
    fn measure_input(
        &mut self,
        input: &RecordedInput,
        gauge: &mut Gauge,
    ) -> Result<(), InvalidAction>;
    /// Takes the step that a recorded input is. On an error nothing has changed.
    ///
    /// # Errors
    /// When the user action does not fit here.
    fn apply(
        &mut self,
        input: &RecordedInput,
        watch: Option<&mut Watch>,
    ) -> Result<(), InvalidAction>;
    /// What is on offer to a hand.
    fn offers(&self) -> Offers;
    /// The user action for an action in text form: an index where the menu has it.
    ///
    /// # Errors
    /// When the text is no action, or not one that is possible now.
    fn resolve(&self, action: &str) -> Result<UserAction, InvalidAction>;
    /// A user action in a few words, as it would be done here.
    ///
    /// # Errors
    /// When the user action does not fit here.
    fn describe(&self, user_action: &UserAction) -> Result<String, InvalidAction>;
    /// State, event queue, instant and chance in 64 bits.
    fn fingerprint(&self) -> u64;
    /// The model's laws.
    fn laws(&self) -> Vec<LawInfo>;
    /// How each law stands here, given what a watch has seen up to this step.
    fn verdicts(&self, watch: &Watch) -> Vec<Verdict>;
    /// The latest facts in plain words, oldest first, at most `most`.
    fn recent(&self, most: usize) -> Vec<Line>;
    /// A text of the model's in the user's words: see [`Model::reword`](crate::Model::reword).
    fn reword(&self, text: String) -> String;
    /// Numbers read off the state.
    fn figures(&self) -> Vec<Figure>;
    /// The model's metrics.
    fn metrics(&self) -> Vec<MetricInfo>;
    /// Each metric's value where the measurement ends at `end`; `None` where nothing was measured.
    fn readings(&self, gauge: &Gauge, end: Time) -> Vec<Option<f64>>;
    /// The model's version: the same recipe and version give the same trace.
    fn version(&self) -> u32;
    /// See [`Model::STEP_COST`](crate::Model::STEP_COST).
    fn step_cost(&self) -> u64 {
        1
    }
    /// The model's own budgets, with the limits that it proposes.
    fn allowances(&self) -> &'static [Allowance];
    /// Whether there can be messages that are lost or duplicated one by one.
    fn has_messages(&self) -> bool;
    /// The parts that are interchangeable, where at least two are.
    fn interchangeable(&self) -> Option<Interchangeable>;
    /// What goes wrong by itself.
    fn fault_rates(&self) -> FaultRates;
    /// The model's nodes by name; empty where it has none.
    fn nodes(&self) -> Vec<String>;
    /// What a chart notes between two steps. Scheduled events up to number `known` come without words, and
    /// from now on what random fault injection loses is kept until the next survey.
    fn survey(&mut self, known: Option<u64>) -> Survey;
    /// The state as rows.
    fn outline(&self) -> Vec<Row>;
    /// A search that starts from here; up to renaming of what is interchangeable, where that is
    /// wanted and anything is.
    fn explore(&self, limits: Budgets, is_symmetric: bool) -> Box<dyn Explore>;
}

/// Why an advance stopped.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Halt {
    /// Everything up to the asked instant has happened.
    Reached,
    /// The steps were used up; there is more to do.
    Budget,
    /// Nothing is scheduled.
    Rest,
    /// The recipe's stop was reached.
    Stopped,
}

/// What a user may do at one step.
#[derive(Clone, Debug, PartialEq, Eq, Default)]
pub struct Offers {
    /// Scheduled events, by (due, scheduled event number): index `i` is `UserAction::Fire(i)`.
    pub events: Vec<EventOffer>,
    /// The menu of actions: index `i` is `UserAction::Act(i)`.
    pub actions: Vec<ActionOffer>,
}

/// A scheduled event on offer.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct EventOffer {
    /// A stable key of the scheduled event.
    pub number: u64,
    /// What it is.
    pub label: String,
    /// What may be done with it.
    pub class: Class,
    /// Whether it is on a connection: then it is neither dropped nor duplicated alone.
    pub laned: bool,
    /// When it was scheduled.
    pub born: Time,
    /// When it is due.
    pub due: Time,
}

/// An action on offer.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct ActionOffer {
    /// Its text form.
    pub text: String,
    /// What the button says.
    pub label: String,
    /// What a search pays for it.
    pub price: Option<Budget>,
}

/// A fact in plain words, with its place.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Line {
    /// The step.
    pub step: u64,
    /// Its instant.
    pub at: Time,
    /// The sentence.
    pub text: String,
    /// Its role.
    pub tone: Tone,
}

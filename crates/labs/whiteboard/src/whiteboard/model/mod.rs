//! The model: the simulation of a design, and the few parameters that change its run without an edit.

#[cfg(test)]
mod tests;

use design::Design;
use design_catalog::examples::Example;
use design_sim::engine::State;
use design_sim::model::{Simulated, laws, metrics};
use design_sim::simulation::Simulation;
use design_sim::system::events::{Action, Event, Fact};
use kernel::Range::{Linear, Log};
use kernel::{Allowance, Budget, Class, Cx, Figure, Law, Metric, Model, Said, Search, Span};
use std::ops::Deref;

kernel::choices! {
    /// The source of requests.
    pub enum Traffic {
        /// The user sends single requests. All use the same key, and the file's faults do not happen.
        Manual = "manual",
        Flows = "flows",
    }
}

kernel::params! {
    /// The parameters beside the text.
    #[derive(Clone, Copy, Debug, PartialEq)]
    pub struct Params {
        /// The share of its rate that each flow sends.
        major load: u16 = 100, Log(10, 1_000), "Load", "%";
        /// When the design’s first fault strikes. The others move with it. At 0, the design decides.
        minor fault_at: u16 = 0, Linear(0, 600), "Fault at", "s", zero: "faults as in the design";
        /// With single requests you send each one, all use the same key, and you choose the faults.
        minor traffic: Traffic = 1, Traffic::RANGE, "Traffic",
            labels: &["single requests", "all flows"];
        /// The design, unless the link has its own.
        hidden example: Example = 0, Example::RANGE, "Design",
            labels: design_catalog::examples::WORDS;
    }
}

/// A simulation, under a type for which this crate may implement `Lab`.
#[derive(Clone, Debug)]
pub struct Whiteboard(pub Simulation);

impl Whiteboard {
    /// The model of a text, or else of the example that the parameters name.
    pub fn new(params: Params, text: Option<&str>) -> Result<Whiteboard, String> {
        let text = text.unwrap_or(params.example.text());
        let (is_manual, load) = (params.traffic == Traffic::Manual, f64::from(params.load) / 100.0);
        let fault_at = (params.fault_at > 0).then(|| Span::secs(params.fault_at.into()));
        Simulation::of_design(text, read(text)?, is_manual, load, fault_at).map(Whiteboard)
    }
}

/// The design of a text. A solution has the needs of its design problem, also if it was saved without them.
pub fn read(text: &str) -> Result<Design, String> {
    let mut design = Design::read(text).map_err(|mistake| mistake.to_string())?;
    let problem = Example::ALL.iter().find(|it| design.problem.as_deref() == Some(it.name()));
    if let Some(Ok(problem)) = problem.map(|it| Design::read(it.text())) {
        design.adopt_needs(&problem);
    }
    Ok(design)
}

impl Deref for Whiteboard {
    type Target = Simulation;

    fn deref(&self) -> &Simulation {
        &self.0
    }
}

impl Simulated for Whiteboard {
    fn simulation(&self) -> &Simulation {
        &self.0
    }
}

/// This forwards each item that the simulation's `Model` defines.
impl Model for Whiteboard {
    type State = State;
    type Event = Event;
    type Action = Action;
    type Fact = Fact;

    const VERSION: u32 = Simulation::VERSION;
    const LAWS: &'static [Law<Self>] = &laws::all();
    const METRICS: &'static [Metric<Self>] = &metrics();
    const MEASURED_FIGURES: &'static [&'static str] = Simulation::MEASURED_FIGURES;
    const BUDGETS: &'static [Allowance] = Simulation::BUDGETS;
    const MESSAGES: bool = Simulation::MESSAGES;
    const STEP_COST: u64 = Simulation::STEP_COST;

    fn search(&self) -> Search {
        self.0.search()
    }

    fn seeded(&self, seed: u64) -> Option<Self> {
        self.0.seeded(seed).map(Whiteboard)
    }

    fn start(&self) -> (State, Vec<(Span, Event)>) {
        self.0.start()
    }

    fn on_event(&self, state: &mut State, event: Event, cx: &mut Cx<'_, Self>) {
        self.0.handle_event(state, event, cx);
    }

    fn class(&self, event: &Event) -> Class {
        self.0.class(event)
    }

    fn actions(&self, state: &State, out: &mut Vec<Action>) {
        self.0.actions(state, out);
    }

    fn by_hand(&self, state: &State, out: &mut Vec<Action>) {
        self.0.by_hand(state, out);
    }

    fn history_fingerprint(&self, state: &State) -> u64 {
        self.0.history_fingerprint(state)
    }

    fn on_action(&self, state: &mut State, action: Action, cx: &mut Cx<'_, Self>) {
        self.0.handle_action(state, action, cx);
    }

    fn price(&self, action: &Action) -> Option<Budget> {
        self.0.price(action)
    }

    fn is_random_fault(&self, action: &Action) -> bool {
        self.0.is_random_fault(action)
    }

    fn calm(&self, state: &State) -> bool {
        self.0.calm(state)
    }

    fn say(&self, fact: &Fact) -> Said {
        self.0.say(fact)
    }

    fn name_event(&self, event: &Event) -> String {
        self.0.name_event(event)
    }

    fn name_action(&self, action: &Action) -> String {
        self.0.name_action(action)
    }

    fn write_action(&self, action: &Action) -> String {
        self.0.write_action(action)
    }

    fn figures(&self, state: &State) -> Vec<Figure> {
        self.0.figures(state)
    }
}

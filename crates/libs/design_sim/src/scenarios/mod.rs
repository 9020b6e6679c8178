//! A scenario for each rule, on designs that are written for it.

/// The file of a design that the lab ships.
macro_rules! shipped {
    ($name:literal) => {
        include_str!(concat!("../../../../chapters/whiteboard/designs/", $name, ".toml"))
    };
}

mod bytes;
mod caches;
mod calls;
mod causes;
mod data;
#[cfg(not(target_arch = "wasm32"))]
mod fuzz;
mod inquest;
mod invariants;
mod limits;
mod needs;
mod operations;
mod regions;
mod searches;
mod sessions;
mod tasks;
mod timeline;
mod verdicts;

use crate::engine::{Engine, State};
use crate::gauges::{OpTally, Tally};
use crate::simulation::Simulation;
use crate::system::call::Outcome;
use crate::system::observer::{Harm, Lapses};
use design::Design;

/// The file of a design with one flow, `go`, to the endpoint `api.go`. The arguments are the lines of its tables.
fn file(parts: &str, data: &str, endpoints: &str, flow: &str, run: &str) -> String {
    format!(
        "format = 1\n[parts]\n{parts}\n[data]\n{data}\n[endpoints]\n{endpoints}\n\
         [flows]\ngo = {{ to = \"api.go\", {flow} }}\n[run]\n{run}\n"
    )
}

/// A run that has ended.
struct Played {
    model: Simulation,
    state: State,
}

fn play(text: &str) -> Played {
    let model = Simulation::of_text(text).unwrap_or_else(|why| panic!("{why}\n{text}"));
    let state = Engine::run(&model.plan, 1);
    Played { model, state }
}

impl Played {
    fn tally(&self) -> &Tally {
        &self.state.gauges.0.total
    }

    fn harm(&self) -> Harm {
        self.state.system.observer.harm
    }

    fn lapses(&self) -> Lapses {
        self.state.system.observer.lapses.0
    }

    /// The share of all requests that ended in this way.
    fn share(&self, outcome: Outcome) -> f64 {
        let all = self.tally().all_flows();
        all.outcomes[outcome as usize] as f64 / all.ended() as f64
    }

    fn mean_ms(&self) -> f64 {
        self.tally().all_flows().latencies.mean().unwrap().as_micros() as f64 / 1e3
    }

    /// The sums of the calls at a part.
    fn calls_at(&self, part: &str) -> OpTally {
        self.tally().of_ops(|op| self.model.part_name(self.model.plan.op(op).part) == part)
    }

    fn why(&self, goal: crate::goals::Goal) -> String {
        crate::causes::explain(&self.model, &self.state, goal).expect("there is evidence").why
    }
}

/// A text with one passage replaced, which it must have.
#[track_caller]
fn edited(text: &str, from: &str, to: &str) -> String {
    assert!(text.contains(from), "“{from}” is not in\n{text}");
    text.replace(from, to)
}

fn design(text: &str) -> Design {
    Design::read(text).unwrap_or_else(|mistake| panic!("{mistake}\n{text}"))
}

#[track_caller]
fn assert_near(value: f64, expected: f64, tolerance: f64) {
    assert!((value - expected).abs() <= tolerance, "{value} is not {expected} ± {tolerance}");
}

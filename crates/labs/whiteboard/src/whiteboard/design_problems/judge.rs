//! The verdict on a design as the kit's tasks need it. So `faultline judge` marks a design problem or a teacher's
//! design.

use crate::whiteboard::model::{self, Params, Traffic, Whiteboard};
use design::Design;
use design_catalog::problems;
use design_sim::goals::Line;
use design_sim::simulation::Simulation;
use design_sim::verdict::{Counterexample, Judge, SEEDS, Searched, Verdict};
use kernel::link::document::Document;
use kernel::{Machine, Param, Recipe, RecordedInput, Run, Time, World, link};
use lab_kit::document;
use lab_kit::guide::{Decision, Deliberation, Finding, Missed};

/// The words beside a goal whose search has not seen all states.
pub const UNPROVED: &str = "not proved: model checking did not finish";

/// The model of a machine of this lab.
pub fn board(machine: &dyn Machine) -> Option<&Whiteboard> {
    World::<Whiteboard>::frame(machine, machine.now()).map(|frame| frame.model)
}

/// Begins to judge a text as it is written: under a task, or else under the design problem that it names.
pub fn begin(text: &str, task: Option<&Design>) -> Result<Judge, String> {
    let model = Simulation::of_design(text, model::read(text)?, false, 1.0, None)?;
    let problem = model.design.problem.as_deref().map(problems::design).transpose()?;
    Ok(Judge::new(model, task.or(problem.as_ref())))
}

/// Begins to judge the design of a solution under the rules of a task's start.
pub fn deliberate(start: &dyn Machine, solution: &dyn Machine) -> Result<Deliberation, String> {
    let (start, solution) = board(start).zip(board(solution)).ok_or("this is no design")?;
    let mut judge = begin(&solution.text, Some(&start.design))?.without_reruns();
    Ok(Box::new(move || judge.advance().map(|verdict| decision(&judge.model, verdict))))
}

/// The link to the end of a run that the search has found.
pub fn link_to(model: &Simulation, found: &Counterexample) -> String {
    link_to_step(model, &found.inputs, found.steps)
}

/// The link to a step of manual traffic under these recorded inputs.
pub fn link_to_step(model: &Simulation, inputs: &[RecordedInput], steps: u64) -> String {
    let value =
        |param: &Param| if param.key == "traffic" { Traffic::Manual as i64 } else { param.default };
    let params = Params::PARAMS.iter().map(value).collect();
    let data = Some(Document { key: "design", packed: document::pack(&model.text) }.register());
    let recipe = Recipe { params, data, inputs: inputs.to_vec(), ..Recipe::default() };
    let mut run = Run::new(
        Box::new(World::new(Whiteboard(model.manual()), recipe.seed, recipe.fault_rates)),
        recipe,
    );
    run.advance(Time::END, steps);
    link::write(Params::PARAMS, &run)
}

fn decision(model: &Simulation, verdict: Verdict) -> Decision {
    let found = || verdict.counterexample().map(|found| Missed::Link(link_to(model, found)));
    let missed = verdict.missed_seed.map(Missed::Seed).or_else(found);
    let lacks_faults = verdict.lacks_faults();
    let goal = |((Line { text, label, value, is_met, .. }, why), searched)| {
        let value =
            if searched == Searched::Unfinished { format!("{value}, {UNPROVED}") } else { value };
        let finding = Finding::new(&label, is_met, value, why);
        (text, finding)
    };
    let goals =
        verdict.lines.into_iter().zip(verdict.why).zip(verdict.searched).map(goal).collect();
    let mut scope = vec![
        verdict.outage.unwrap_or_default().0,
        format!("The design ran under {} seeds.", SEEDS.len()),
        verdict.scope,
    ];
    scope.extend(lacks_faults.then(|| "No fault struck in its runs.".to_owned()));
    scope
        .extend(verdict.warnings.iter().map(|warning| format!("Warning. {}", warning.sentences())));
    scope.retain(|sentence| !sentence.is_empty());
    Decision {
        violated_rule: verdict.violated_rule,
        goals,
        seeds: SEEDS.len() as u64,
        scope: Some(scope.join(" ")),
        missed,
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use kernel::{Recipe, link};
    use lab_kit::guide::Assignment;
    use lab_kit::{Entry, document};

    static LAB: Entry = Entry::of::<Whiteboard>();

    /// One core is asked for twice the work that it can do.
    const OVERLOADED: &str = r#"format = 1
[parts]
api = { kind = "service", machines = 1, cores = 1 }
[endpoints]
api.open = ["work 20ms"]
[flows]
open = { to = "api.open", rate = 100, work = "20ms", p99 = "200ms" }
[run]
seconds = 2
"#;

    fn recipe(text: &str) -> Recipe {
        LAB.begin(&["load=50&design=", &document::pack(text)].concat()).unwrap()
    }

    /// The task of that design, as a learner's link has it.
    fn task() -> Assignment {
        let made = Assignment::set_on_text(&LAB, &recipe(OVERLOADED)).unwrap();
        Assignment::read(&LAB, &made.code).unwrap()
    }

    #[test]
    fn the_start_of_a_task_misses_its_goal_whatever_the_load_and_links_to_the_end_of_that_run() {
        let ruling = task().judging(&LAB, &recipe(OVERLOADED)).finish().unwrap();
        assert_eq!((ruling.outcome.is_solved(), ruling.outcome.moves.len()), (false, 0));
        assert!(ruling.words[0].starts_with("p99") && ruling.findings[0].note.contains("api"));
        let missed = link::read(LAB.params, LAB.version, &ruling.missed.unwrap()).unwrap();
        assert_eq!(missed.recipe.params, LAB.defaults());
        let machine = LAB.machine(&missed.recipe, None).unwrap();
        let run = link::open(missed, machine, link::Limits::default()).run;
        let frame = World::<Whiteboard>::frame(run.machine(), run.machine().now()).unwrap();
        let lines = design_sim::goals::lines(frame.model, frame.state);
        assert_eq!(lines[0].value, ruling.findings[0].value);
    }

    #[test]
    fn more_cores_solve_it_and_less_load_is_a_violation() {
        let judged = |from, to| task().judge(&LAB, &recipe(&OVERLOADED.replace(from, to))).unwrap();
        assert!(judged("cores = 1", "cores = 8").is_solved());
        assert!(judged("rate = 100", "rate = 5").violated_rule.unwrap().contains("“open”"));
    }

    #[test]
    fn no_formula_of_a_shipped_design_is_laid_beside_a_written_one() {
        assert!(!LAB.measure.formulas.is_empty());
        for formula in LAB.measure.formulas {
            assert!(formula.of(&recipe(OVERLOADED)).unwrap_err().contains("comes with the lab"));
        }
    }

    #[test]
    fn a_task_that_was_cut_short_is_refused() {
        let code = task().code;
        for lost in [24, 25, 26, 27, code.len() / 2] {
            let why = Assignment::read(&LAB, &code[..code.len() - lost]).err().unwrap();
            assert!(why.starts_with("the task is damaged"), "without {lost} characters: {why}");
        }
    }
}

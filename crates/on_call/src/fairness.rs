//! The shipped cases are fair, under five seeds.

use super::tests::{cases, own};
use super::{CASES, judge};
use design::{Design, Setting};
use design_sim::case::Case;
use design_sim::engine::Engine;
use design_sim::gauges::cost;
use design_sim::goals;
use design_sim::simulation::Simulation;
use labs_whiteboard::for_on_call::begin;

#[test]
fn only_the_right_way_wins_under_five_seeds() {
    for (key, text) in CASES.iter().map(|it| (it.key, it.text)).chain([("own", own())]) {
        let ways = judge(text, false).unwrap().unwrap().ways;
        assert!(ways.iter().all(|it| it.2) && ways.iter().any(|it| it.1 == 5), "{key}: {ways:#?}");
    }
}

#[test]
fn shutting_everybody_out_loses() {
    for (key, case) in cases() {
        let flows = &case.model.design.flows;
        let shut = flows.iter().fold("[actions]".to_owned(), |all, it| {
            format!("{all}\nshut-{0} = 'admit {0} 0%'", it.name)
        });
        let case = Case::read(&case.model.text.replace("[actions]", &shut)).unwrap();
        let moves = Vec::from_iter(flows.iter().map(|it| format!("shut-{}:0", it.name))).join(",");
        assert_eq!(case.wins(&case.read_moves(&moves).unwrap()), 0, "{key}");
    }
}

/// The task itself, and the task with its whole budget spent on each size of each part.
fn purchases(task: &Design) -> Vec<Design> {
    let sizes = [Setting::Machines, Setting::Cores, Setting::Shards, Setting::Replicas];
    let bought = (0..task.parts.len()).flat_map(|part| sizes.map(|size| (part, size))).filter_map(
        |(part, size)| {
            let more = |design: &Design| {
                let mut design = design.clone();
                let part = &mut design.parts[part];
                part.set(size, part.get(size) + 1);
                if part.get(Setting::Autoscale) > 0 {
                    part.set(Setting::Autoscale, part.machines());
                }
                (design.validate().is_ok() && Some(cost::total(&design)) <= task.run.goals.cost)
                    .then_some(design)
            };
            std::iter::successors(more(task), more).last()
        },
    );
    bought.chain([task.clone()]).collect()
}

#[test]
fn two_designs_prevent_each_outage_and_machines_alone_do_not() {
    for (shipped, (key, case)) in CASES.iter().zip(cases()) {
        let task = case.prevention.unwrap().design;
        for solution in shipped.solutions {
            let verdict = begin(solution, Some(&task)).unwrap().finish();
            assert!(verdict.is_met(), "{key}: {:?} {:?}", verdict.foul, verdict.lines);
        }
        let all = purchases(&task);
        assert!(all.len() > 1, "the budget of {key} buys something");
        for design in all {
            let model = Simulation::of_text(&design.write()).unwrap();
            let misses = |seed| {
                goals::lines(&model, &Engine::run(&model.plan, seed)).iter().any(|it| !it.is_met)
            };
            assert!(design_sim::verdict::SEEDS.into_iter().any(misses), "{}", model.text);
        }
    }
}

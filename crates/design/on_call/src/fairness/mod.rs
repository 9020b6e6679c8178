//! The shipped cases are fair, under five seeds.

mod prevention;

use super::CASES;
use super::tests::{cases, own};
use design_sim::case::Case;
use design_sim::case::fairness::{Trials, Way};

#[test]
fn only_the_right_way_wins_under_five_seeds() {
    for (key, text) in CASES.iter().map(|it| (it.key, it.text)).chain([("own", own())]) {
        let case = Case::read(text).unwrap();
        let (trials, ways) = (Trials::new(&case), case.ways());
        assert!(ways.iter().any(|way| way.should_win), "{key}");
        for Way { name, moves, should_win } in ways {
            assert_eq!(trials.wins(&moves), if should_win { 5 } else { 0 }, "{key}: {name}");
        }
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
        assert_eq!(Trials::new(&case).wins(&case.read_moves(&moves).unwrap()), 0, "{key}");
    }
}

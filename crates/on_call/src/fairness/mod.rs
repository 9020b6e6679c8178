//! The shipped cases are fair, under five seeds.

mod prevention;

use super::tests::{cases, own};
use super::{CASES, judge};
use design_sim::case::Case;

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
        assert_eq!(
            design_sim::case::fairness::Trials::new(&case).wins(&case.read_moves(&moves).unwrap()),
            0,
            "{key}"
        );
    }
}

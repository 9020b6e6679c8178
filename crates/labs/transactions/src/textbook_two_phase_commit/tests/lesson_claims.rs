//! The numbers of the lesson, computed by the specification.

use crate::textbook_two_phase_commit::lesson::assert_says;
use crate::textbook_two_phase_commit::model::{Mistake, State, Steps, TextbookTwoPhaseCommit};
use crate::textbook_two_phase_commit::spec::{Layout, RmState, Spec, TmState};

fn lab(managers: u8) -> TextbookTwoPhaseCommit {
    TextbookTwoPhaseCommit { spec: Spec::new(managers), steps: Steps::Hand, mistake: Mistake::None }
}

/// Every reachable state, breadth-first, with the fewest steps that lead to it.
fn reachable(managers: u8) -> Vec<(State, u32)> {
    let lab = lab(managers);
    let mut states = vec![(State::init(managers), 0)];
    let mut done = 0;
    while let Some(&(state, steps)) = states.get(done) {
        for action in lab.enabled(&state) {
            let mut next = state;
            lab.spec.take(&mut next, action);
            if states.iter().all(|(seen, _)| *seen != next) {
                states.push((next, steps + 1));
            }
        }
        done += 1;
    }
    states
}

#[test]
fn steps_of_two_managers() {
    let lab = lab(2);
    assert_says(&format!("With two RMs there are {}:", lab.enabled(&State::init(2)).len()));
    let committed = |(state, _): &(State, u32)| lab.outcome(state) == Some(RmState::Committed);
    let (_, steps) = reachable(2).into_iter().find(committed).expect("all can commit");
    assert_says(&format!("With two RMs, that took {steps} steps"));
}

#[test]
fn states_by_the_decision() {
    for managers in [2, 3] {
        let states = reachable(managers);
        let [undecided, committed, aborted] = [TmState::Init, TmState::Committed, TmState::Aborted]
            .map(|tm| states.iter().filter(|(state, _)| state.tm() == tm).count());
        assert_says(&format!("{undecided} + {committed} + {aborted} = {}", states.len()));
    }
}

//! A user of the steps of *Play*, for the tests of a lab's sentences.

use crate::{Entry, Listed};
use kernel::{Run, UserAction};

/// In the place of an action: the button of the fault.
pub const BREAK: &str = "break";

/// Presses a button, given as an action in text form, and plays to its outcome.
///
/// # Panics
/// When that is not possible, or the lab has no steps.
#[track_caller]
pub fn press(entry: &'static Entry, run: &mut Run, button: &str) {
    let steps = entry.steps().expect("the lab has steps");
    match button {
        BREAK => entry.fault(run.machine()).expect(BREAK).take(run).expect(BREAK),
        action => run.take(UserAction::Say(action.into())).expect(action),
    }
    steps.finish(entry, run);
}

/// The run of a scene after some presses, and its sentence.
///
/// # Panics
/// When a press is not possible, or the last one has no result.
#[track_caller]
pub fn pressed(entry: &'static Entry, scene: &str, buttons: &[&str]) -> (Run, String) {
    let mut run = entry.run(scene).expect(scene);
    for button in buttons {
        press(entry, &mut run, button);
    }
    let outcome = entry.steps().and_then(|steps| (steps.outcome)(run.machine()));
    let text = outcome.filter(|it| it.is_final).expect("the request has a result").text;
    (run, text)
}

/// That sentence alone.
///
/// # Panics
/// As [`pressed`].
#[track_caller]
pub fn sentence<L: Listed>(scene: &str, buttons: &[&str]) -> String {
    pressed(crate::testing::entry::<L>(), scene, buttons).1
}

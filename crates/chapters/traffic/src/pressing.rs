//! A user of the three steps of *Play*, for the tests of the labs' sentences.

use kernel::{Deed, Run};
use lab_kit::Entry;
use lab_kit::steps::Steps;

/// In the place of an action: the button of the fault.
pub(crate) const BREAK: &str = "";

/// The run of a scene after some presses, and its sentence.
pub(crate) fn pressed(entry: &'static Entry, scene: &str, presses: &[&str]) -> (Run, String) {
    let (steps, mut run) = (Steps::of(entry).unwrap(), entry.run(scene).unwrap());
    for &press in presses {
        match press {
            BREAK => steps.fault_at(entry, run.machine()).unwrap().take(&mut run).unwrap(),
            action => run.take(Deed::Say(action.into())).unwrap(),
        }
        steps.finish(entry, &mut run);
    }
    let sentence = (steps.outcome)(run.machine()).unwrap().text;
    (run, sentence)
}

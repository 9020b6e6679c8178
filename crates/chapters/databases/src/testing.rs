//! A user of the three steps of *Play*, for the tests of this chapter's labs.

use kernel::Deed;
use lab_kit::steps::Steps;

/// The sentence after some presses. Each is an action in text form, or `break` for the fault.
pub fn sentence<L: lab_kit::Lab>(scene: &str, presses: &[&str]) -> String {
    let lab = crate::LABS.iter().find(|it| it.card.slug == L::CARD.slug);
    let entry = lab.and_then(|it| it.here()).unwrap();
    let (steps, mut run) = (Steps::of(entry).unwrap(), entry.run(scene).unwrap());
    for press in presses {
        match *press {
            "break" => steps.fault_at(entry, run.machine()).unwrap().take(&mut run).unwrap(),
            action => run.take(Deed::Say(action.into())).unwrap(),
        }
        steps.finish(entry, &mut run);
    }
    (steps.outcome)(run.machine()).unwrap().text
}

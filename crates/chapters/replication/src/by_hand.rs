//! The parameter that chooses a lab's second model.

use kernel::{Knob, Range};

/// A lab's parameters, and then that one. It is no field of the lab's model, because released types take none.
pub(crate) const fn with_switch<const N: usize>(knobs: &[Knob], help: &'static str) -> [Knob; N] {
    let (key, label, range) = ("by-hand", "by hand", Range::Switch);
    let mut all = [Knob { key, label, unit: "", help, range, default: 0, major: false }; N];
    all.split_at_mut(N - 1).0.copy_from_slice(knobs);
    all
}

/// The run that *Play* opens on, with some parameters turned and after some actions.
#[cfg(test)]
pub(crate) fn played<L: lab_kit::Listed>(knobs: &str, actions: &[&str]) -> kernel::Run {
    let entry = lab_kit::testing::entry::<L>();
    let mut run = entry.run(&[entry.play.preset, knobs].concat()).unwrap();
    for action in actions {
        run.take(kernel::Deed::Say((*action).into())).expect(action);
        lab_kit::steps::Steps::of(entry).unwrap().finish(entry, &mut run);
    }
    run
}

/// The sentence at the end of that run.
#[cfg(test)]
pub(crate) fn sentence<L: lab_kit::Listed>(knobs: &str, actions: &[&str]) -> String {
    let steps = lab_kit::steps::Steps::of(lab_kit::testing::entry::<L>()).unwrap();
    (steps.outcome)(played::<L>(knobs, actions).machine()).unwrap().text
}

//! Helpers for a lab's unit tests.

pub mod fix;
pub mod play;
mod sample;
mod transcript;

pub use sample::Sample;

use crate::check::trial::Trial;
use crate::guide::{Go, Look, Stop};
#[cfg(feature = "view")]
use crate::view::stage::layout::{Places, Sheet};
use crate::{Entry, Listed};
use kernel::sweep::{Length, Measuring};
use kernel::{Recipe, Run, Span, Time, UserAction, Verdict, World};
use std::marker::PhantomData;

/// The entry of a lab.
pub fn entry<L: Listed>() -> &'static Entry {
    const { &Entry::of::<L>() }
}

/// A lab under test, driven as a page drives it.
pub struct Driver<L>(PhantomData<L>);

impl<L: Listed> Driver<L> {
    /// The driver.
    pub const NEW: Self = Driver(PhantomData);

    /// The lab's entry.
    pub fn entry(&self) -> &'static Entry {
        entry::<L>()
    }

    /// The recipe of a scene.
    pub fn recipe(&self, scene: &str) -> Recipe {
        self.entry().begin(scene).expect(scene)
    }

    /// The same with some parameters turned.
    pub fn turned(&self, scene: &str, params: &[(&str, i64)]) -> Recipe {
        let mut recipe = self.recipe(scene);
        for (key, value) in params {
            recipe.params[L::SPEC.params.iter().position(|param| param.key == *key).expect(key)] =
                *value;
        }
        recipe
    }

    /// The run of a recipe, at its start.
    pub fn run(&self, recipe: Recipe) -> Run {
        self.entry().start(recipe).expect("these parameters go together")
    }

    /// A run after so many seconds, in which every user action fitted.
    pub fn played(&self, recipe: Recipe, seconds: u64) -> Run {
        let mut run = self.run(recipe);
        run.advance(Time::ZERO + Span::secs(seconds), u64::MAX);
        assert_eq!(run.take_dropped(), []);
        run
    }

    /// A run of user actions, each with the milliseconds that pass after it.
    pub fn scripted(&self, scene: &str, script: &[(&str, u64)]) -> Run {
        let mut run = self.run(self.recipe(scene));
        for (action, ms) in script {
            run.take(UserAction::Say((*action).into())).expect(action);
            run.advance(run.playhead().at + Span::millis(*ms), u64::MAX);
        }
        run
    }

    /// The run of a scene after a script, written as the way to a story's stop.
    #[track_caller]
    pub fn play(&self, scene: &'static str, script: &[Go]) -> Run {
        let stop = Stop::new([&[Go::From(scene)], script].concat().leak(), Look::Stage, "");
        Stop::reach(self.entry(), &[stop]).expect(scene).0
    }

    /// Looks at the model and its state at the playhead.
    pub fn look<'a, R>(&self, run: &'a Run, see: impl FnOnce(&'a L, &'a L::State) -> R) -> R {
        let frame = World::<L>::frame(run.machine(), run.playhead().at).expect("a run of this lab");
        see(frame.model, frame.state)
    }

    /// The state at the playhead.
    pub fn state<'a>(&self, run: &'a Run) -> &'a L::State {
        self.look(run, |_, state| state)
    }

    /// The recorded inputs of the presets hold nothing back: at each, whatever was due has happened.
    pub fn assert_inputs_in_time(&self) {
        for preset in L::SPEC.presets.iter().filter(|preset| !preset.inputs.is_empty()) {
            let mut run = self.run(self.recipe(preset.key));
            for input in run.recipe().inputs.clone() {
                run.advance(Time::END, input.step - 1 - run.playhead().step);
                let free = run.machine().now()..=run.machine().next_due().unwrap_or(Time::END);
                assert!(free.contains(&input.at), "{}: {input:?} is not in {free:?}", preset.key);
            }
        }
    }

    /// Each shortest counterexample among the trials breaks its own law and no other.
    pub fn assert_one_law_each(&self) {
        for trial in L::SPEC.check.trials {
            if let Trial::Shortest(scene, _, law, steps, _) = *trial {
                let mut run = self.run(self.recipe(scene));
                run.advance(Time::END, steps);
                assert_eq!(broken(&run), [law], "{scene}");
            }
        }
    }

    /// Each formula that holds in a scene is within a twentieth of the mean of so many long runs.
    pub fn assert_formulas(&self, scene: &str, runs: u64, seconds: u64) {
        let start = self.run(self.recipe(scene));
        let stop = kernel::Stop { at: Time::ZERO + Span::secs(seconds), steps: u64::MAX >> 1 };
        let length = Length { warm_up: Span::secs(10), stop };
        let measure = |seed| {
            let mut run = Measuring::new(start.machine(), seed, length, Vec::new().into(), false);
            while !run.advance(10_000) {}
            run.finish().values
        };
        let measured: Vec<_> = (0..runs).map(measure).collect();
        for formula in L::SPEC.measure.formulas {
            let (Ok(theory), key) = (formula.of(start.recipe()), formula.metric) else { continue };
            let at = start.machine().metrics().iter().position(|it| it.key == key).expect(key);
            let mean = measured.iter().filter_map(|values| values[at]).sum::<f64>() / runs as f64;
            assert!((mean / theory - 1.0).abs() < 0.05, "{scene}, {key}: {mean}, {theory}");
        }
    }
}

/// The instants of all lines of the log that contain a text.
pub fn times(run: &Run, text: &str) -> Vec<Time> {
    let log = run.log(250);
    assert!(log.len() < 250, "older lines of the log are missing");
    log.iter().filter(|line| line.text.contains(text)).map(|line| line.at).collect()
}

/// The laws that a run has broken.
pub fn broken(run: &Run) -> Vec<&'static str> {
    let laws = run.laws().into_iter().zip(run.verdicts());
    laws.filter(|(_, it)| matches!(it, Verdict::Broken(_))).map(|(law, _)| law.name).collect()
}

/// Rectangles lie on the stage, and none on another.
#[cfg(feature = "view")]
pub fn assert_apart(sheets: &[Sheet], places: &Places, what: &str) {
    for (at, one) in sheets.iter().enumerate() {
        let end = one.at(1.0, 1.0);
        assert!(one.x >= 0.0 && one.y >= 0.0, "{what}: {one:?}");
        assert!(end.x <= places.width && end.y <= places.height, "{what}: {one:?}");
        assert!(!sheets[..at].iter().any(|other| other.covers(one)), "{what}: {one:?}");
    }
}

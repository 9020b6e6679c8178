//! What the page and the command line offer of the lab: its card, and how parameters make a model.

use lab_kit::{Card, CheckSpec, Data, Lab, MeasureSpec, Role, Spec};

use super::model::Threads;
use super::setup::Setup;
use super::state::State;
use super::{formulas, grids, lesson, params, presets, words};

impl Lab for Threads {
    const SPEC: Spec = Spec {
        card: Card {
            slug: "threads",
            title: lesson::TITLE,
            question: "Do more threads make a program faster, and how can they disturb each other?",
            chapter: crate::TITLE,
            check: Some(
                "Can an update be lost, or can threads deadlock, whichever thread runs between two \
             accesses, and whichever thread crashes or is cancelled?",
            ),
            roles: &[
                Role::Shortcut("Run the job", "?tab=play"),
                Role::Tagline("Threads against processes, on one job"),
            ],
        },
        params: params::PARAMS,
        presets: presets::PRESETS,
        lesson: lesson::LESSON,
        play: super::race::PLAY,
        fix: &super::fix::FIX,
        guide: super::story::GUIDE,
        practice: super::story::PRACTICE,
        questions: super::questions::QUESTIONS,
        check: CheckSpec {
            coverage: super::coverage::COVERAGE,
            grids: grids::GRIDS,
            trials: super::trials::TRIALS,
            ..CheckSpec::NONE
        },
        measure: MeasureSpec { formulas: formulas::FORMULAS, ..MeasureSpec::NONE },
        ..Spec::NONE
    };

    fn build(params: &[i64], _: Option<&Data>) -> Result<Threads, String> {
        Setup::of(params).map(Threads::new)
    }

    fn concerns(&self, law: &str) -> bool {
        super::properties::concerns(self, law)
    }

    fn warning(&self, state: &State, law: &str) -> Option<String> {
        (law == super::properties::NO_DEADLOCK).then(|| super::properties::starved(self, state))?
    }

    fn summary(&self, state: &State) -> String {
        words::summary(self, state)
    }
}

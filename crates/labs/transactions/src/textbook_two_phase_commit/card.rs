//! What the page and the command line offer of the lab: its card, its parameters.

use kernel::sweep::Length;
use kernel::{Param, Range};
use lab_kit::check::Unsearched;
use lab_kit::{Card, CheckSpec, Data, Lab, MeasureSpec};

use super::model::{Mistake, State, Steps, TextbookTwoPhaseCommit};
use super::spec::{Layout, RmState, Spec, TmState};
use super::{counts, lesson, presets, words};

kernel::params! {
    /// The values of the parameters, by their keys.
    struct Values {
        /// How many servers have to agree. One more makes about six times as many states.
        major managers: u8 = 3, Range::Linear(1, 7), "Resource managers";
        /// You click the steps, or the lab picks each step at random among those that are possible.
        major steps: Steps = 0, Steps::RANGE, "Steps are taken by", labels: &["you", "chance"];
        /// On: the transaction manager commits only after every resource manager has said that it
        /// is prepared. Off: it may commit at any time, which is a mistake.
        major guard: bool = 1, Range::Switch, "Commit waits for all";
        /// Allows a step that the specification forbids. A prepared resource manager aborts by itself. Or the
        /// transaction manager aborts after it has decided to commit.
        minor mistake: Mistake = 0, Mistake::RANGE, "Mistake",
            labels: &["none", "a prepared manager aborts", "an abort after the commit"];
    }
}

pub(super) const PARAMS: &[Param] = Values::PARAMS;

impl Lab for TextbookTwoPhaseCommit {
    const SPEC: lab_kit::Spec = lab_kit::Spec {
        card: Card {
            slug: "textbook-two-phase-commit",
            title: lesson::TITLE,
            question: "What does it take to prove that all commit or all abort?",
            chapter: crate::TITLE,
            check: Some(
                "The model checker tries every sequence of steps. Can one resource manager commit while \
             another has aborted?",
            ),
            ..Card::NONE
        },
        params: PARAMS,
        presets: presets::PRESETS,
        lesson: lesson::LESSON,
        play: super::play::PLAY,
        fix: &super::fix::FIX,
        guide: super::story::GUIDE,
        practice: super::story::PRACTICE,
        questions: super::questions::QUESTIONS,
        check: CheckSpec {
            coverage: super::coverage::COVERAGE,
            unsearched: &[Unsearched { param: "steps", under: "" }],
            tallies: counts::TALLIES,
            trials: super::trials::TRIALS,
            ..CheckSpec::NONE
        },
        measure: MeasureSpec { length: Length::steps(200), ..MeasureSpec::NONE },
        ..lab_kit::Spec::NONE
    };

    // By then all has been decided, under nearly every seed.

    fn build(params: &[i64], _: Option<&Data>) -> Result<Self, String> {
        let [1..=7, _, _, _] = params else {
            return Err("this lab has four parameters, and one to seven resource managers".into());
        };
        let Values { managers, steps, guard, mistake } = Values::read(params);
        let spec = Spec { is_guarded: guard, ..Spec::new(managers) };
        Ok(TextbookTwoPhaseCommit { spec, steps, mistake })
    }

    /// The specification never stops: a decision can always be received again.
    fn is_over(&self, state: &State) -> bool {
        self.enabled(state).into_iter().all(|action| {
            let mut after = *state;
            self.spec.take(&mut after, action);
            after == *state
        })
    }

    fn summary(&self, state: &State) -> String {
        let count = |is| self.spec.everybody().filter(|rm| state.rm(*rm) == is).count();
        let states = [RmState::Working, RmState::Prepared, RmState::Committed, RmState::Aborted];
        let counts = states.into_iter().filter(|is| count(*is) > 0);
        let counts = counts.map(|is| format!("{} {}", count(is), words::of_rm(is)));
        let heard = self.spec.everybody().filter(|rm| state.tm_prepared(*rm)).count();
        let tm = match state.tm() {
            TmState::Init => format!(
                "is undecided and knows that {heard} of {} are prepared",
                self.spec.managers
            ),
            decided => format!("has {}", words::of_tm(decided)),
        };
        let counts = counts.collect::<Vec<_>>().join(", ");
        format!("The transaction manager {tm}. Resource managers: {counts}.")
    }
}

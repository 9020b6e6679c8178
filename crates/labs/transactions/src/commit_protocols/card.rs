//! What the page and the command line offer of the lab: its card, and how parameters make a model.

use super::model::{CommitRace, State, Yours};
use super::score::Score;
use super::{lesson, metrics, params, presets, properties};
use kernel::sweep::Length;
use kernel::{Span, Stop, Time};
use lab_kit::measure::numbers::counted;
use lab_kit::{Card, CheckSpec, Data, Lab, MeasureSpec, Spec};

impl Lab for CommitRace {
    const SPEC: Spec = Spec {
        card: Card {
            slug: "commit-race",
            title: lesson::TITLE,
            question: "What do two-phase commit, three-phase commit and a saga each pay for the same \
                   orders under the same faults?",
            chapter: crate::TITLE,
            check: None,
            ..Card::NONE
        },
        params: params::PARAMS,
        presets: presets::PRESETS,
        lesson: lesson::LESSON,
        play: super::play::PLAY,
        fix: &super::fix::FIX,
        guide: super::story::GUIDE,
        practice: super::story::PRACTICE,
        questions: super::questions::QUESTIONS,
        check: CheckSpec {
            coverage: crate::shop::COVERAGE,
            trials: super::trials::TRIALS,
            ..CheckSpec::NONE
        },
        measure: MeasureSpec {
            length: Length {
                warm_up: Span::ZERO,
                stop: Stop { at: Time::from_micros(30_000_000), steps: 30_000 },
            },
            families: metrics::FAMILIES,
            ..MeasureSpec::NONE
        },
        ..Spec::NONE
    };

    fn build(params: &[i64], _: Option<&Data>) -> Result<CommitRace, String> {
        Ok(CommitRace::of(params))
    }

    fn concerns(&self, law: &str) -> bool {
        self.yours != Yours::None
            || ![properties::YOURS_GOES_ON, properties::YOURS_IS_WHOLE].contains(&law)
    }

    fn warning(&self, state: &State, law: &str) -> Option<String> {
        match law {
            properties::TWO_IS_WHOLE => crate::shop::blocked(&state.two.state),
            properties::THREE_IS_WHOLE => {
                crate::three_phase_commit::blocked(&self.three, &state.three.state)
            }
            properties::SAGA_IS_WHOLE => crate::saga::held_up(&self.saga, &state.saga.state),
            properties::YOURS_GOES_ON => properties::hanging(self, state),
            _ => None,
        }
    }

    fn summary(&self, state: &State) -> String {
        let line = |name: &str, score: &Score| {
            let orders = counted(score.committed, "order");
            format!("{name}: {orders} committed, {} aborted.", score.aborted)
        };
        [
            line("Two-phase commit", &state.two.score.0),
            line("Three-phase commit", &state.three.score.0),
            line("Saga", &state.saga.score.0),
        ]
        .join(" ")
    }
}

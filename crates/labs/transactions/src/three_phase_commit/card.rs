//! What the page and the command line offer of the lab: its card, and how parameters make a model.

use super::rules::{PARAMS, ThreePhase};
use super::{ThreePhaseCommit, lesson, presets, words};
use crate::cluster::State;
use kernel::sweep::Length;
use kernel::{Span, Stop, Time};
use lab_kit::{Card, CheckSpec, Data, Lab, MeasureSpec, Spec};

impl Lab for ThreePhaseCommit {
    const SPEC: Spec = Spec {
        card: Card {
            slug: "three-phase-commit",
            title: lesson::TITLE,
            question: "Can a shop go on when its coordinator is down, and still never do half an order?",
            chapter: crate::TITLE,
            check: Some(
                "The model checker tries every order of messages, with the crashes, restarts, partitions and losses \
             that you allow. Do all servers agree, and can a running server always finish without \
             a crashed one?",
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
            small: Some(crate::shop::SMALL),
            coverage: super::coverage::COVERAGE,
            trials: super::trials::TRIALS,
            ..CheckSpec::NONE
        },
        measure: MeasureSpec {
            length: Length {
                warm_up: Span::ZERO,
                stop: Stop { at: Time::from_micros(60_000_000), steps: 20_000 },
            },
            ..MeasureSpec::NONE
        },
        ..Spec::NONE
    };

    fn build(params: &[i64], _: Option<&Data>) -> Result<ThreePhaseCommit, String> {
        Ok(ThreePhase::of(params))
    }

    fn warning(&self, state: &State<ThreePhase>, law: &str) -> Option<String> {
        (law == super::properties::NO_LOCK_STAYS).then(|| super::blocked(self, state))?
    }

    fn summary(&self, state: &State<ThreePhase>) -> String {
        words::summary(self, state)
    }
}

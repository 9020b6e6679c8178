//! What the page and the command line offer of the lab: its card, and how parameters make a model.

use super::properties::{HALF_DONE, WHAT_ENDED_IS_WHOLE};
use super::rules::{PARAMS, Sagas};
use super::{Saga, lesson, presets, words};
use crate::cluster::State;
use kernel::sweep::Length;
use kernel::{Span, Stop, Time};
use lab_kit::check::Price;
use lab_kit::{Card, CheckSpec, Data, Lab, MeasureSpec, Spec};

impl Lab for Saga {
    const SPEC: Spec = Spec {
        card: Card {
            slug: "saga",
            title: lesson::TITLE,
            question: "How do several servers complete an order, or undo it, without holding locks \
                   while they wait?",
            chapter: crate::TITLE,
            check: Some(
                "The model checker tries every order of messages, with the crashes, partitions and losses that you \
             allow. Does every order end all done or all undone, and is nothing done twice?",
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
            prices: &[Price {
                situation: HALF_DONE,
                text: "But an order can be half done for a while, and other orders see that.",
            }],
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

    fn build(params: &[i64], _: Option<&Data>) -> Result<Saga, String> {
        Ok(Sagas::of(params))
    }

    fn warning(&self, state: &State<Sagas>, law: &str) -> Option<String> {
        (law == WHAT_ENDED_IS_WHOLE).then(|| super::held_up(self, state))?
    }

    fn summary(&self, state: &State<Sagas>) -> String {
        words::summary(self, state)
    }
}

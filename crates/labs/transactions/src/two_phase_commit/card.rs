//! What the page and the command line offer of the lab: its card, and how parameters make a model.

use super::properties::{ALL_AGREE, BLOCKED, EVERY_YES, NO_LOCK_STAYS, half_done};
use super::rules::{Agreement, PARAMS, TwoPhase};
use super::{TwoPhaseCommit, lesson, presets, words};
use crate::cluster::State;
use kernel::sweep::Length;
use kernel::{Span, Stop, Time};
use lab_kit::check::Price;
use lab_kit::{Card, CheckSpec, Data, Lab, MeasureSpec, Role, Spec};

impl Lab for TwoPhaseCommit {
    const SPEC: Spec = Spec {
        card: Card {
            slug: "two-phase-commit",
            title: lesson::TITLE,
            question: "How do several servers all do something, or none of them, when any may crash?",
            chapter: crate::TITLE,
            check: Some(
                "The model checker tries every sequence of messages, with the crashes, partitions and losses that \
             you allow. Can an order be committed at one server and aborted at another? Can every \
             order be finished?",
            ),
            roles: &[
                Role::Shortcut("Place an order", "?tab=play"),
                Role::Tagline("A food order: dish and rider, or neither"),
            ],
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
                situation: BLOCKED,
                text: "But the participants can be blocked: their locks are held, and none can decide.",
            }],
            trials: super::trials::TRIALS,
            counts: super::published::COUNTS,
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

    fn build(params: &[i64], _: Option<&Data>) -> Result<TwoPhaseCommit, String> {
        Ok(TwoPhase::of(params))
    }

    fn concerns(&self, law: &str) -> bool {
        self.protocol.agreement == Agreement::TwoPhase || ![EVERY_YES, BLOCKED].contains(&law)
    }

    fn warning(&self, state: &State<TwoPhase>, law: &str) -> Option<String> {
        match (law, self.protocol.agreement) {
            (NO_LOCK_STAYS, Agreement::TwoPhase) => crate::shop::blocked(state),
            (ALL_AGREE, Agreement::None) => half_done(self, state),
            _ => None,
        }
    }

    fn summary(&self, state: &State<TwoPhase>) -> String {
        words::summary(self, state)
    }
}

//! What the page and the command line offer of the lab: its card, and how parameters make a model.

use super::model::IdSchemes;
use super::state::State;
use super::{formulas, lesson, metrics, params, presets, story, trials, words};
use kernel::sweep::Length;
use kernel::{Span, Stop, Time};
use lab_kit::{Card, CheckSpec, Data, Lab, MeasureSpec, Spec};

impl Lab for IdSchemes {
    const SPEC: Spec = Spec {
        card: Card {
            slug: "id-schemes",
            title: lesson::TITLE,
            question: "What do a counter, ranges, strides, UUIDs and Snowflake ids each pay for the \
                   same requests?",
            chapter: crate::TITLE,
            check: Some(
                "Can any scheme give an id twice, whatever crashes, is disconnected or has its clock \
             set back?",
            ),
            ..Card::NONE
        },
        params: params::PARAMS,
        presets: presets::PRESETS,
        lesson: lesson::LESSON,
        play: super::play::PLAY,
        fix: &super::fix::FIX,
        guide: story::GUIDE,
        practice: story::PRACTICE,
        questions: super::questions::QUESTIONS,
        check: CheckSpec {
            small: Some(lab_kit::check::Small {
                parts: "one writer and one shard, during the first second",
                preset: Some("hurried-shard"),
                params: &[],
                budgets: &[],
                measure: "request-every",
            }),
            coverage: super::coverage::COVERAGE,
            trials: trials::TRIALS,
            ..CheckSpec::NONE
        },
        measure: MeasureSpec {
            length: Length {
                warm_up: Span::secs(5),
                stop: Stop { at: Time::from_micros(125_000_000), steps: 20_000 },
            },
            families: metrics::FAMILIES,
            formulas: formulas::FORMULAS,
            ..MeasureSpec::NONE
        },
        ..Spec::NONE
    };

    fn build(params: &[i64], _: Option<&Data>) -> Result<IdSchemes, String> {
        IdSchemes::of(params)
    }

    fn summary(&self, state: &State) -> String {
        words::summary(state)
    }
}

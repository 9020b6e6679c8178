//! What the page and the command line offer of the lab.

use super::formulas::FORMULAS;
use super::metrics::FAMILIES;
use super::model::{IndexPages, State};
use super::params::{PARAMS, Setup};
use super::presets::PRESETS;
use super::tree::Split;
use super::{lesson, properties, story, trials, words};
use kernel::sweep::Length;
use kernel::{Span, Stop, Time};
use lab_kit::{Card, CheckSpec, Data, Lab, MeasureSpec, Spec};

impl Lab for IndexPages {
    const SPEC: Spec = Spec {
        card: Card {
            slug: "index-pages",
            title: lesson::TITLE,
            question: "Why does a random key make an index slow, and when does it not?",
            chapter: crate::TITLE,
            check: Some(
                "Is the tree in order after each row, and is every row found, in whatever order a few \
             rows arrive?",
            ),
            ..Card::NONE
        },
        params: PARAMS,
        presets: PRESETS,
        lesson: lesson::LESSON,
        play: super::one_tree::PLAY,
        fix: &super::fix::FIX,
        guide: story::GUIDE,
        practice: story::PRACTICE,
        questions: super::questions::QUESTIONS,
        check: CheckSpec {
            small: Some(lab_kit::check::Small {
                parts: "eight rows in every order, on pages of 128 bytes",
                preset: Some("every-order"),
                params: &[],
                budgets: &[],
                measure: "rows",
            }),
            coverage: super::coverage::COVERAGE,
            trials: trials::TRIALS,
            ..CheckSpec::NONE
        },
        measure: MeasureSpec {
            // All rows, and what is written at the end.
            length: Length { warm_up: Span::ZERO, stop: Stop { at: Time::END, steps: 100_000 } },
            families: FAMILIES,
            formulas: FORMULAS,
            ..MeasureSpec::NONE
        },
        ..Spec::NONE
    };

    fn build(params: &[i64], _: Option<&Data>) -> Result<IndexPages, String> {
        Ok(IndexPages { setup: Setup::of(params)? })
    }

    fn concerns(&self, law: &str) -> bool {
        law != properties::EDGE
            || (self.setup.policy.split != Split::Middle && self.setup.is_in_order())
    }

    fn summary(&self, state: &State) -> String {
        words::summary(state)
    }
}

//! What the page and the command line offer of the lab.

use super::model::{Snowflake, State};
use super::{formulas, grids, lesson, metrics, params, presets, story, trials, words};
use kernel::sweep::Length;
use kernel::{Span, Stop, Time};
use lab_kit::{Card, CheckSpec, Data, Lab, MeasureSpec, Role, Spec};

impl Lab for Snowflake {
    const SPEC: Spec = Spec {
        card: Card {
            slug: "snowflake",
            title: lesson::TITLE,
            question: "Can many machines make unique, time-ordered ids without coordination?",
            chapter: crate::TITLE,
            check: Some(
                "Whatever the clocks do: can an id be made twice, be smaller than its worker’s last \
             one, or be out of order by more than the clock skew?",
            ),
            roles: &[
                Role::Shortcut("Make an id", "?tab=play"),
                Role::Tagline("Unique ids without a central counter"),
            ],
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
                parts: "two workers, two ids a tick, and clocks that are at most a tick off",
                preset: None,
                params: &[
                    ("layout", 0),
                    ("workers", 2),
                    ("worker-bits", 1),
                    ("sequence-bits", 1),
                    ("tick", 1_000),
                    ("clock-bound", 1_000),
                    ("load", 8),
                    ("clients", 1),
                    ("room", 1),
                    ("lent", 1),
                    ("skew", 0),
                    ("drift", 0),
                ],
                budgets: &[],
                measure: "worker-bits",
            }),
            coverage: super::coverage::COVERAGE,
            grids: grids::GRIDS,
            trials: trials::TRIALS,
            ..CheckSpec::NONE
        },
        measure: MeasureSpec {
            // A minute at human speed, or the first steps of a busy one.
            length: Length {
                warm_up: Span::ZERO,
                stop: Stop { at: Time::from_micros(60_000_000), steps: 30_000 },
            },
            families: metrics::FAMILIES,
            formulas: formulas::FORMULAS,
            ..MeasureSpec::NONE
        },
        ..Spec::NONE
    };

    fn build(params: &[i64], _: Option<&Data>) -> Result<Snowflake, String> {
        params::build(params)
    }

    fn summary(&self, state: &State) -> String {
        words::summary(self, state)
    }
}

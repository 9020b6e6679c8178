//! What the page and the command line offer of the lab.

use super::grids::GRIDS;
use super::model::{Chat, Policy};
use super::params::PARAMS;
use super::presets::PRESETS;
use super::state::State;
use super::{lesson, properties, story, trials, words};
use kernel::sweep::Length;
use lab_kit::{Card, CheckSpec, Data, Lab, MeasureSpec, Role, Spec};

impl Lab for Chat {
    const SPEC: Spec = Spec {
        card: Card {
            slug: "chat",
            title: lesson::TITLE,
            question: "Why does a chat lose, duplicate or reorder messages?",
            chapter: crate::TITLE,
            check: Some(
                "Can disconnects and crashes lose an acknowledged message, or make a message appear \
             twice or out of order?",
            ),
            roles: &[
                Role::Shortcut("Open a real room", "?real=lobby"),
                Role::Tagline("A real chat, with rooms"),
            ],
        },
        params: PARAMS,
        presets: PRESETS,
        lesson: lesson::LESSON,
        play: super::play::PLAY,
        fix: &super::fix::FIX,
        guide: story::GUIDE,
        practice: story::PRACTICE,
        questions: super::questions::QUESTIONS,
        check: CheckSpec {
            small: Some(lab_kit::check::Small {
                parts: "two people on one server",
                preset: Some("by-hand"),
                params: &[],
                budgets: &[],
                measure: "talk",
            }),
            coverage: super::coverage::COVERAGE,
            grids: GRIDS,
            trials: trials::TRIALS,
            ..CheckSpec::NONE
        },
        measure: MeasureSpec { length: Length::steps(2_000), ..MeasureSpec::NONE },
        ..Spec::NONE
    };

    fn build(params: &[i64], _: Option<&Data>) -> Result<Self, String> {
        Chat::of(params)
    }

    fn concerns(&self, law: &str) -> bool {
        match law {
            properties::WITHIN => self.rooms > 1,
            properties::RECOGNISED => self.policy == Policy::Once,
            _ => true,
        }
    }

    fn summary(&self, state: &State) -> String {
        words::summary(state)
    }
}

//! What the page and the command line offer of the lab: its card, and how parameters make a model.

use kernel::sweep::Length;
use lab_kit::{Card, CheckSpec, Data, InputSpec, Lab, MeasureSpec, Spec};

use super::model::Blog;
use super::params::PARAMS;
use super::state::{Account, State};
use super::{data, formulas, grids, lesson, presets, properties, story, trials, words};

impl Lab for Blog {
    const SPEC: Spec = Spec {
        card: Card {
            slug: "blog",
            title: lesson::TITLE,
            question: "How does a blog on many machines keep every timeline in order, when nobody \
                   numbers all posts?",
            chapter: crate::TITLE,
            check: Some(
                "Can two posts share an id, or can a timeline lack a post and not say so, in any order \
             of messages, joins, leaves and crashes?",
            ),
            ..Card::NONE
        },
        params: PARAMS,
        presets: presets::PRESETS,
        lesson: lesson::LESSON,
        play: super::play::PLAY,
        fix: &super::fix::FIX,
        guide: story::GUIDE,
        practice: story::PRACTICE,
        questions: super::questions::QUESTIONS,
        check: CheckSpec {
            small: Some(lab_kit::check::Small {
                parts: "two shards, and two users who read their own posts, one on each page",
                preset: Some("by-hand"),
                params: &[("follows", 0), ("rows", 1), ("joins-after", 0), ("deletes", 0)],
                budgets: &[],
                measure: "writes",
            }),
            coverage: super::coverage::COVERAGE,
            grids: grids::GRIDS,
            trials: trials::TRIALS,
            ..CheckSpec::NONE
        },
        measure: MeasureSpec {
            length: Length::steps(2_000),
            families: &[&["repeated", "skipped"], &["partial", "lacking"]],
            formulas: formulas::FORMULAS,
            ..MeasureSpec::NONE
        },
        input: InputSpec { intake: Some(&data::INTAKE), ..InputSpec::NONE },
    };

    fn build(params: &[i64], data: Option<&Data>) -> Result<Blog, String> {
        Blog::of(params, data.map(data::loaded).transpose()?)
    }

    fn concerns(&self, law: &str) -> bool {
        law != properties::PARTIAL || self.patience > kernel::Span::ZERO
    }

    /// The clocks tick for ever, so events never run out. But ticks matter only to simulated users, and to a clock that
    /// has to catch up.
    fn is_over(&self, state: &State) -> bool {
        let is_idle = |account: &Account| account.write.is_none() && account.ask.is_none();
        let is_by_hand = self.writes_per_10_s == 0 && self.reads_per_10_s == 0;
        let is_timeless = self.skew == 0 && self.joins_after == kernel::Span::ZERO;
        is_by_hand && is_timeless && !state.is_moving() && state.accounts.iter().all(is_idle)
    }

    fn summary(&self, state: &State) -> String {
        words::summary(self, state)
    }
}

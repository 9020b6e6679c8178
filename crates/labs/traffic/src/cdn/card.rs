//! What the page and the command line offer of the lab.

use super::catalogue::Kind;
use super::formulas::FORMULAS;
use super::grids::GRIDS;
use super::model::{Cdn, Mistake};
use super::params::PARAMS;
use super::presets::PRESETS;
use super::state::State;
use super::{lesson, properties, story, trials, words};
use kernel::Span;
use kernel::sweep::Length;
use lab_kit::{Card, CheckSpec, Data, Lab, MeasureSpec, Role, Spec};

impl Lab for Cdn {
    const SPEC: Spec = Spec {
        card: Card {
            slug: "cdn",
            title: lesson::TITLE,
            question: "Why is the second visitor so much faster?",
            chapter: crate::TITLE,
            check: Some(
                "Can anybody see a version that is too old or purged, a page in another language, or \
             somebody else’s account?",
            ),
            roles: &[
                Role::Shortcut("Fetch a page", "?tab=real"),
                Role::Tagline("A real caching proxy: a miss, then a hit"),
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
                parts: "one edge with a picture, a page and an account, each fresh for a second",
                preset: None,
                params: &[
                    ("edges", 1),
                    ("machines", 1),
                    ("room", 300),
                    ("objects", 12),
                    ("lifetime", 1),
                    ("requests", 0),
                    ("changes", 0),
                ],
                budgets: &[(super::model::ASKS, 2)],
                measure: "requests",
            }),
            coverage: super::coverage::COVERAGE,
            grids: GRIDS,
            trials: trials::TRIALS,
            ..CheckSpec::NONE
        },
        measure: MeasureSpec {
            length: Length::after(Span::secs(5), Span::secs(20), 20_000),
            families: &[&["europe", "asia", "south_america", "oceania"]],
            formulas: FORMULAS,
            ..MeasureSpec::NONE
        },
        ..Spec::NONE
    };

    fn build(params: &[i64], _: Option<&Data>) -> Result<Self, String> {
        Cdn::of(params)
    }

    fn concerns(&self, law: &str) -> bool {
        let has_cache = self.edges > 0 || self.has_shield;
        let has = |kind| (0..self.catalogue.count()).any(|object| Kind::of(object) == kind);
        match law {
            properties::PRIVATE => has(Kind::Account),
            properties::LANGUAGE => has(Kind::Page),
            properties::ONE_FETCH | properties::COLLAPSED => has_cache && self.collapses,
            properties::CACHED | properties::CONFIRMED => has_cache,
            _ => true,
        }
    }

    fn summary(&self, state: &State) -> String {
        words::summary(self, state)
    }

    /// Many messages are in flight at once, so the run is slowed until crossing an ocean takes about a second. The
    /// mistake about TTLs runs faster, because whole seconds must pass before it shows.
    fn speed(&self) -> Option<f64> {
        Some(if self.mistake == Mistake::LifetimeFromArrival { 0.5 } else { 0.1 })
    }
}

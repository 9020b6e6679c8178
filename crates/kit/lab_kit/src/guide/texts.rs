//! The texts of a lesson, as a lab declares them.

use super::{Interview, System};
use crate::{Lab, Lesson};

/// What only the lesson shows of a lab.
#[derive(Clone, Copy)]
#[cfg_attr(not(feature = "view"), allow(dead_code, reason = "the lesson's view reads them"))]
pub struct Texts {
    pub(crate) lesson: Lesson,
    pub(crate) interview: Interview,
    pub(crate) systems: &'static [System],
}

impl Texts {
    #[cfg(feature = "split")]
    pub(crate) const NONE: Texts = Texts {
        lesson: crate::Spec::NONE.lesson,
        interview: super::Guide::NONE.interview,
        systems: &[],
    };

    /// Those of a lab.
    pub const fn of<L: Lab>() -> Texts {
        Texts {
            lesson: L::SPEC.lesson,
            interview: L::SPEC.guide.interview,
            systems: L::SPEC.guide.systems,
        }
    }
}

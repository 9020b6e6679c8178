//! The questions of *Check* and *Many runs*.

use lab_kit::question::Questions;

pub(super) const QUESTIONS: Questions = Questions::new(&[], &[]);

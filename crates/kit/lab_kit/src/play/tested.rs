//! When a run has put a law to the test.
//!
//! A law that nothing has tested holds for no reason: no dead server causes an outage while no server is dead. So the
//! page ticks a law only after the run has done what the law speaks of.

use crate::Entry;
use crate::guide::{has, verdict};
use kernel::{Machine, Run, Verdict};

/// A law, and the evidence that it was tested.
#[derive(Clone, Copy, Debug)]
pub struct Tested {
    /// The law's sentence.
    pub law: &'static str,
    /// Any one piece is enough.
    pub by: &'static [Evidence],
}

/// Something that a run has done up to its playhead.
#[derive(Clone, Copy, Debug)]
pub enum Evidence {
    /// This situation, a `Sometimes` law, was seen.
    Seen(&'static str),
    /// A figure that only grows, by its key, has reached this count.
    Counted(&'static str, u32),
    /// The timeline has a mark with this [pattern](crate::guide::Go).
    Marked(&'static str),
    /// The state remembers it.
    Remembered(fn(&dyn Machine) -> bool),
}

impl Evidence {
    /// Whether a run has done it.
    pub fn is_in(self, run: &Run) -> bool {
        let step = run.playhead().step;
        match self {
            Evidence::Seen(name) => matches!(verdict(run, name), Ok(Verdict::Seen(_))),
            Evidence::Counted(key, count) => {
                let figures = run.machine().figures();
                figures.iter().any(|it| it.key == key && it.value >= Some(count.into()))
            }
            Evidence::Marked(pattern) => {
                run.marks().iter().any(|mark| mark.step <= step && has(&mark.text, pattern))
            }
            Evidence::Remembered(is_so) => is_so(run.machine()),
        }
    }
}

impl Entry {
    /// Whether a run has put a law to the test, up to its playhead.
    pub fn has_tested(&self, run: &Run, law: &str) -> bool {
        let declared = self.play.tested.iter().find(|tested| tested.law == law);
        run.playhead().step > 0
            && declared.is_none_or(|tested| tested.by.iter().any(|it| it.is_in(run)))
    }
}

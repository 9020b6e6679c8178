//! The work behind a verdict, in slices. A worker, a task and the tests all run this.

use super::measurement::Measuring;
use super::proof::Searching;
use super::{Choice, FixSpec, Judge, Report};
use crate::Entry;
use kernel::check::Memory;

/// The states of one slice. One state of a large model may take a millisecond.
const STATES_AT_ONCE: u32 = 32;

/// A search or a measurement of a learner's system.
pub struct Examination {
    choice: Option<&'static Choice>,
    work: Work,
}

enum Work {
    Searching(Box<Searching>),
    Measuring(Box<Measuring>),
}

impl Examination {
    /// Begins to judge these values of a lab's parameters. A search stays within `memory`.
    ///
    /// # Errors
    /// When the values do not go together with the lab's scene.
    pub fn new(
        entry: &'static Entry,
        spec: &FixSpec,
        params: &[i64],
        memory: Option<Memory>,
    ) -> Result<Examination, String> {
        let work = match spec.judge {
            Judge::Proof(it) => {
                Work::Searching(Searching::new(entry, spec, it, params, memory)?.into())
            }
            Judge::Measurement(it) => {
                Work::Measuring(Measuring::new(entry, spec, it, params)?.into())
            }
        };
        Ok(Examination { choice: spec.chosen(entry, params).map(|nth| &spec.choices[nth]), work })
    }

    /// Does one slice; false when the work is done.
    pub fn advance(&mut self) -> bool {
        match &mut self.work {
            Work::Searching(searching) => searching.job.advance(STATES_AT_ONCE),
            Work::Measuring(measuring) => measuring.advance(),
        }
    }

    /// The verdict, as far as the work has come.
    pub fn report(self) -> Report {
        let report = match self.work {
            Work::Searching(searching) => searching.report(),
            Work::Measuring(measuring) => measuring.report(),
        };
        report.explained_by(self.choice)
    }
}

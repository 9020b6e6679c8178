//! The work behind a verdict of *Prove it*, in slices. A worker, a task and the tests all run this.

mod runs;
mod search;
mod system;
mod task;

use crate::fix::{Choice, FixSpec, Judge, Report};
use crate::{Chunk, Entry, Missing, chunk};
use kernel::check::Memory;
use runs::Measuring;
use search::Searching;

/// A search or a measurement.
trait Work {
    /// Does one slice; false when the work is done.
    fn advance(&mut self) -> bool;
    /// The verdict, as far as the work has come.
    fn report(self: Box<Self>) -> Report;
}

type Begin = fn(&'static Entry, &FixSpec, &[i64], Option<Memory>) -> Result<Examination, String>;

/// The model checker comes only with the first verdict.
static BEGIN: Chunk<Begin> = chunk!(worker_examine: Begin = Examination::new);

/// A search or a measurement of a learner's system.
pub struct Examination {
    choice: Option<&'static Choice>,
    work: Box<dyn Work>,
}

impl Examination {
    /// Begins to judge these values of a lab's parameters, once the code for that is here. A search stays within
    /// `memory`.
    ///
    /// # Errors
    /// When the code cannot be loaded, or the values do not go together with the lab's scene.
    pub async fn begin(
        entry: &'static Entry,
        params: &[i64],
        memory: Option<Memory>,
    ) -> Result<Examination, String> {
        let missing = |why: Missing| why.to_string();
        let spec = entry.load_fix().await.map_err(missing)?;
        entry.load_search().await.map_err(missing)?;
        BEGIN.load(|_| ()).await.map_err(missing)?(entry, spec, params, memory)
    }

    pub(crate) fn new(
        entry: &'static Entry,
        spec: &FixSpec,
        params: &[i64],
        memory: Option<Memory>,
    ) -> Result<Examination, String> {
        let work: Box<dyn Work> = match spec.judge {
            Judge::Proof(it) => Box::new(Searching::new(entry, spec, it, params, memory)?),
            Judge::Measurement(it) => Box::new(Measuring::new(entry, spec, it, params)?),
        };
        Ok(Examination { choice: spec.chosen(entry, params).map(|nth| &spec.choices[nth]), work })
    }

    /// Does one slice; false when the work is done.
    pub fn advance(&mut self) -> bool {
        self.work.advance()
    }

    /// The verdict, as far as the work has come.
    pub fn report(self) -> Report {
        self.work.report().explained_by(self.choice)
    }
}

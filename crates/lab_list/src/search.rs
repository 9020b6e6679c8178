//! A search of a lab of the list, from an order to findings in which every counterexample is a link that was replayed.

#[doc(hidden)]
pub use lab_kit::check::findings::Counterexample as Way;
pub use lab_kit::check::findings::{
    Answer, Count, Counterexample, End, Findings, From, Order, Verdict,
};
pub use lab_kit::check::words;

use crate::jobs;
use crate::roles::{self, Role};
use kernel::LawInfo;
use kernel::check::Memory;
use lab_kit::check::job;
use lab_kit::{Data, Entry};

/// A search under way.
pub struct Job(job::Job);

impl Job {
    /// Begins what was ordered; `data` are what a person loaded, where the run was made with them.
    ///
    /// # Errors
    /// When the order names no lab, no law or no run, or data that are not given; or symmetry where
    /// nothing is interchangeable.
    pub fn begin(order: &Order, data: Option<&Data>) -> Result<Job, String> {
        jobs::begin(order, data).map(Job)
    }

    /// Begins what was ordered, from the start of the lab's [`lab_kit::check::Small`] system where it has one.
    ///
    /// # Errors
    /// As [`Job::begin`].
    pub fn begin_small(order: &Order) -> Result<Job, String> {
        jobs::begin_small(order).map(Job)
    }

    /// Begins the search of a lab that need not be in the list.
    #[doc(hidden)]
    pub fn of(
        entry: &'static Entry,
        order: &Order,
        data: Option<&Data>,
        is_small: bool,
    ) -> Result<Job, String> {
        jobs::of(entry, order, data, is_small).map(Job)
    }

    /// The same search, complete once it has seen all up to the model's horizon. A question is searched so.
    #[must_use]
    pub fn up_to_horizon(self) -> Job {
        Job(self.0.up_to_horizon())
    }

    /// The same search within a limit of memory.
    #[must_use]
    pub fn within(self, memory: Memory) -> Job {
        Job(self.0.within(memory))
    }

    /// The same search on so many threads, with the same findings. Data cannot be sent to a thread,
    /// so each calls `data` to read those that the search began with.
    ///
    /// # Panics
    /// The search panics where `data` gives other data.
    #[must_use]
    pub fn on_threads(
        self,
        threads: usize,
        data: impl Fn() -> Option<Data> + Send + Sync + 'static,
    ) -> Job {
        Job(self.0.on_threads(threads, data))
    }

    /// The model's laws, in the order of the findings.
    pub fn laws(&self) -> Vec<LawInfo> {
        self.0.laws()
    }

    /// The laws that have nothing to do with what is searched.
    pub fn unrelated(&self) -> Vec<&'static str> {
        self.0.unrelated()
    }

    /// Expands about so many states; false when the search is done.
    pub fn advance(&mut self, nodes: u32) -> bool {
        self.0.advance(nodes)
    }

    /// How far the search is.
    pub fn count(&self, elapsed_ms: u32) -> Count {
        self.0.count(elapsed_ms)
    }

    /// What the search has found.
    pub fn findings(&mut self, elapsed_ms: u32) -> Findings {
        self.0.findings(elapsed_ms)
    }
}

/// What a search has shown as a whole. Where it broke no law, the [prices](lab_kit::Lab::PRICES) that it saw follow,
/// each with the lab's warning in the state that shows it.
pub fn headline(entry: &Entry, laws: &[LawInfo], findings: &Findings) -> String {
    let is_open_script =
        findings.verdict() == Verdict::Unfinished && roles::has(entry.card.slug, Role::CodeJudge);
    [if is_open_script { "No bug found. " } else { "" }, &job::headline(entry, laws, findings)]
        .concat()
}

/// How one law came out. A price that was seen gets no tick.
pub fn judged(entry: &Entry, law: &LawInfo, answer: &Answer, findings: &Findings) -> words::Words {
    job::judged(entry, law, answer, findings)
}

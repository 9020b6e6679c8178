//! What the tab *Practice* has beside a lab's [`Guide`](super::Guide).

use super::{Challenge, Scenario};
use crate::Entry;

/// What a solution must cope with, and what a lab shows during a task.
#[derive(Clone, Copy, Debug)]
pub struct Practice {
    /// The workload and the faults that the solution of a task must cope with.
    pub scenario: Scenario,
    /// The [topic](super::Look::Topic) whose picture shows the judged figures of a whole run. Such a run is not
    /// replayed after its verdict. Without one, a task has the picture of *Play*.
    pub task_topic: Option<&'static str>,
    /// The topics whose pictures answer a guess.
    pub guess_topics: &'static [GuessTopic],
    /// The keys of the challenges that repeat *Fix it*. The tab does not list them, but their links open.
    pub unlisted: &'static [&'static str],
}

impl Practice {
    /// The defaults.
    pub const NONE: Practice = Practice {
        scenario: Scenario::new("", &[]),
        task_topic: None,
        guess_topics: &[],
        unlisted: &[],
    };
}

/// The topic whose picture answers the guess before a challenge.
#[derive(Clone, Copy, Debug)]
pub struct GuessTopic {
    /// The challenge's key.
    pub challenge: &'static str,
    /// The topic.
    pub topic: &'static str,
}

impl Entry {
    /// The challenges that *Practice* lists, from this index among all on.
    pub fn listed_challenges(
        &self,
        from: usize,
    ) -> impl Iterator<Item = &'static Challenge> + use<'_> {
        let challenges = self.guide.challenges.iter().skip(from);
        challenges.filter(|it| !self.practice.unlisted.contains(&it.key))
    }
}

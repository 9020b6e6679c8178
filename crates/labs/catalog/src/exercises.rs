//! The code exercises in which labs end. They are challenges of the lab that judges the user's code.

/// The exercise of a lab.
#[derive(Clone, Copy, Debug)]
pub struct Exercise {
    /// The lab's slug.
    pub lab: &'static str,
    /// The challenge's key.
    pub key: &'static str,
    /// What the learner writes, in one sentence.
    pub about: &'static str,
}

const fn exercise(lab: &'static str, key: &'static str, about: &'static str) -> Exercise {
    Exercise { lab, key, about }
}

const ALL: [Exercise; 8] = [
    exercise(
        "snowflake",
        "unique-ids",
        "Write a server that never gives the same id twice, even after a crash.",
    ),
    exercise(
        "two-phase-commit",
        "atomic-commit",
        "Write a coordinator and participants that all commit or all abort, despite crashes and lost messages.",
    ),
    exercise(
        "chat",
        "ordered-log",
        "Write servers that keep each value once and in one order, although messages are lost or reordered.",
    ),
    exercise(
        "message-queue",
        "pay-once",
        "Write a shop and a bank that charge each payment exactly once, although messages get lost.",
    ),
    exercise(
        "failure-detector",
        "broadcast",
        "Write servers that spread each value to all others, by gossip or resends, although messages get lost.",
    ),
    exercise(
        "replicated-store",
        "register",
        "Write quorum reads and writes that never return a stale value, although one server may be dead.",
    ),
    exercise(
        "failover",
        "one-leader",
        "Write an election in which no term has two leaders, although servers crash and messages get lost.",
    ),
    exercise(
        "raft-log",
        "replicated-log",
        "Write a log with Raft or Paxos that keeps every confirmed value, although servers crash.",
    ),
];

/// The exercise in which a lab ends.
pub fn of(slug: &str) -> Option<Exercise> {
    ALL.into_iter().find(|exercise| exercise.lab == slug)
}

/// The slug of the lab that ends in the exercise of this key.
pub fn lab_of(key: &str) -> Option<&'static str> {
    Some(ALL.iter().find(|exercise| exercise.key == key)?.lab)
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::roles::{self, Role};

    #[test]
    fn each_exercise_is_a_challenge_and_leads_back_to_its_lab() {
        let judge = crate::find(roles::lab(Role::CodeJudge).unwrap().card.slug).unwrap();
        for Exercise { lab, key, .. } in ALL {
            assert!(judge.guide.challenges.iter().any(|challenge| challenge.key == key), "{key}");
            assert!(crate::listed(lab).is_some() && lab_of(key) == Some(lab), "{lab}");
        }
    }
}

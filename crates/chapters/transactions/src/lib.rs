//! The chapter *Transactions*.

// Some shared code serves only the other labs.
#![cfg_attr(all(feature = "first-labs", not(feature = "all-labs")), allow(dead_code))]

pub mod cluster;
#[cfg(any(feature = "all-labs", not(feature = "first-labs")))]
pub mod commit_race;
#[cfg(any(feature = "all-labs", not(feature = "first-labs")))]
pub mod saga;
pub mod shop;
#[cfg(any(feature = "all-labs", not(feature = "first-labs")))]
pub mod textbook_two_phase_commit;
#[cfg(any(feature = "all-labs", not(feature = "first-labs")))]
pub mod three_phase_commit;
pub mod two_phase_commit;

lab_kit::chapter! {
    title: "Transactions",
    afterwards: "why a transaction over several services can block, and what each way out costs",
    labs: [
        two_phase_commit::TwoPhaseCommit => "food order delivery vote 2pc 2 phase xa atomic blocked blocking coordinator participant prepare in doubt presumed abort forced write write-ahead log postgresql",
        #[cfg(any(feature = "all-labs", not(feature = "first-labs")))]
        textbook_two_phase_commit::TextbookTwoPhaseCommit => "2pc tla+ tcspec model checker counterexample refinement disjunct symmetry invariant resource manager transaction manager",
        #[cfg(any(feature = "all-labs", not(feature = "first-labs")))]
        three_phase_commit::ThreePhaseCommit => "3pc 3 phase pre-commit partition non-blocking termination protocol detector failure",
        #[cfg(any(feature = "all-labs", not(feature = "first-labs")))]
        saga::Saga => "compensation microservices orchestration choreography idempotency key idempotent local transaction isolation tombstone transactional outbox",
        #[cfg(any(feature = "all-labs", not(feature = "first-labs")))]
        commit_race::CommitRace => "two-phase three-phase commit atomic blocking isolation compensation partition",
    ],
}

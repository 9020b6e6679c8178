//! The choices of *Fix it*, and the search that judges them.

use super::properties::{MONOTONIC, OWN_WRITES};
use lab_kit::fix::Explanation::{Costs, Violates};
use lab_kit::fix::{Choice, FixSpec, Form, Judge, Proof};

pub(super) const FIX: FixSpec = FixSpec {
    form: Form::Repair,
    choices: &[
        Choice::new(
            "Cut the replication lag from 3 s to 100 ms",
            "lag=100",
            Violates(
                OWN_WRITES,
                "The primary still acknowledges before the replica has the like. One slow change is enough: Ann’s read \
                 reaches the replica first. A short lag makes that rare, but nothing prevents it.",
            ),
        ),
        Choice::new(
            "Skip a replica that is behind the user’s last reply",
            "mistake=none",
            Costs(
                "Ann’s session keeps the highest log position of all her replies, to writes and to reads. A replica \
                 behind that position passes the read on. The cost: that read is slower, and loads the primary.",
            ),
        ),
        Choice::new(
            "Send all reads of a user to the same replica",
            "mistake=sticky-replica",
            Violates(
                OWN_WRITES,
                "Ann’s like goes to the primary, and her own replica lags like any other. One replica keeps her reads \
                 from going back in time, but it can still lack her write.",
            ),
        ),
        Choice::new(
            "Skip a replica that is behind the user’s last write",
            "mistake=forget-reads",
            Violates(
                MONOTONIC,
                "Ann sees her own likes now. But she reads Bob’s like on the primary, and her session does not note \
                 that. Her next read goes to the replica, which lacks that like, so the count falls.",
            ),
        ),
    ],
    lesson_at: "Replicas run behind",
    judge: Judge::Proof(Proof {
        question: "Can Ann miss her own write?",
        harm: OWN_WRITES,
        system: "a primary and one replica, with one write and three reads at any moments",
        budgets: "writes=1&reads=3",
        ..Proof::NONE
    }),
};

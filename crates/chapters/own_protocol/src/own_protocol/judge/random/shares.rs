//! How the work of the random runs is shared among their styles, in a judgement and in each job of a deep search.

use super::Style;
use crate::own_protocol::exercises::Exercise;
use std::ops::Range;

/// The number of jobs in a deep search. They share nothing, so each may have its own core.
pub const DEEP_JOBS: u32 = 10;

const MILLION: u64 = 1_000_000;
const DUEL_WORK: u64 = 100_000;

/// The runs of one style.
pub struct Share {
    pub style: Style,
    pub seeds: Range<u32>,
    /// The work after which no more begin.
    pub work: u64,
}

/// The shares of a job. Job 0 is the usual judgement, and those of a deep search count from 1.
pub fn shares(exercise: &Exercise, job: u32) -> Vec<Share> {
    let share = |style, runs: u32, work| Share { style, seeds: job * runs..(job + 1) * runs, work };
    let duels = exercise.ladder.duels;
    vec![
        share(Style::Calm, 8, 4 * MILLION),
        share(Style::Short, 260, 60 * MILLION),
        share(Style::Long, 32, 20 * MILLION),
        share(Style::Duel, duels, DUEL_WORK * u64::from(duels)),
    ]
}

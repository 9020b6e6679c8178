//! What would have happened otherwise: runs of one seed with other moves.

use super::{Case, Ending, Move, Shift, clock};
use number_words::count;

/// Differences up to these are chance: seconds, and a share of a count.
const NOISE: (u32, f64) = (3, 0.05);

/// The runs of a review, which are simulated one after the other.
pub struct Review {
    seed: u64,
    /// The moves of each run: the player's, none, the operators', and the player's without each move.
    runs: Vec<Vec<Move>>,
    shift: Shift,
    endings: Vec<Ending>,
}

impl Review {
    pub fn new(case: &Case, moves: &[Move], seed: u64) -> Review {
        let mut runs = vec![moves.to_vec(), Vec::new(), case.operators.clone()];
        runs.extend((0..moves.len()).map(|nth| [&moves[..nth], &moves[nth + 1..]].concat()));
        Review { seed, runs, shift: Shift::new(&case.model, moves, seed), endings: Vec::new() }
    }

    pub fn is_done(&self) -> bool {
        self.endings.len() == self.runs.len()
    }

    /// Simulates a slice of a review that is not done.
    pub fn step(&mut self) {
        self.shift.step();
        if self.shift.state.is_over() {
            self.endings.push(self.shift.ending());
            if let Some(moves) = self.runs.get(self.endings.len()) {
                self.shift = Shift::new(&self.shift.model, moves, self.seed);
            }
        }
    }

    /// The player's ending, that of doing nothing, and that of the operators.
    pub fn compared(&self) -> Option<&[Ending; 3]> {
        self.endings.first_chunk()
    }

    /// The sentence on what one of the player's moves has changed.
    pub fn effect(&self, nth: usize) -> Option<String> {
        Some(effect(self.endings.first()?, self.endings.get(3 + nth)?))
    }
}

fn effect(with: &Ending, without: &Ending) -> String {
    let is_decisive = with.is_won != without.is_won;
    // Of a move that decides the shift, only the reasons are told.
    let explains = |is_worse| !is_decisive || is_worse == with.is_won;
    let recovery = match (with.well_at, without.well_at) {
        (Some(_), None) => Some("the system does not recover".to_owned()),
        (None, Some(at)) => Some(format!("the system recovers at {}", clock(at))),
        (Some(own), Some(other)) if own.abs_diff(other) > NOISE.0 && explains(other > own) => {
            Some(format!(
                "the system recovers {} s {}",
                own.abs_diff(other),
                if other > own { "later" } else { "sooner" }
            ))
        }
        _ => None,
    };
    let counts = [
        (with.unwritten, without.unwritten, "writes are left undone"),
        (with.harm.duplicates, without.harm.duplicates, "requests take effect twice"),
        (with.failed, without.failed, "requests fail"),
    ];
    let harm = counts.into_iter().find(|(own, other, _)| {
        f64::from(own.abs_diff(*other)) > 1.0 + NOISE.1 * f64::from(*own) && explains(other > own)
    });
    let harm = harm.map(|(own, other, what)| {
        format!(
            "{} {} {what}",
            count(own.abs_diff(other)),
            if other > own { "more" } else { "fewer" }
        )
    });
    let result = if without.is_won { "met" } else { "missed" };
    match (Vec::from_iter(recovery.into_iter().chain(harm)).join(", and ").as_str(), is_decisive) {
        ("", false) => "Without it, the incident ends about the same.".to_owned(),
        ("", true) => format!("Without it, the SLOs are narrowly {result}."),
        (changes, false) => format!("Without it, {changes}."),
        (changes, true) => format!("Without it, the SLOs are {result}: {changes}."),
    }
}

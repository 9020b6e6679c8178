//! The choices of *Fix it*, and the search that judges them.

use super::properties::EXCEEDED;
use lab_kit::fix::Explanation::{Costs, Violates};
use lab_kit::fix::{Choice, FixSpec, Form, Judge, Proof};

pub(super) const FIX: FixSpec = FixSpec {
    form: Form::Repair,
    choices: &[
        Choice::new(
            "Take a token from a bucket that refills steadily",
            "algorithm=token-bucket",
            Violates(
                EXCEEDED,
                "The client spends its saved tokens, and then a new one. Saved and new tokens \
                 add up, so a token bucket keeps the rate only in the long run.",
            ),
        ),
        Choice::new(
            "Keep the time of each pass, and count recent ones",
            "algorithm=sliding-log",
            Costs(
                "A sliding log counts the real passes of the last window’s length. It is never reset, so two bursts \
                 cannot add up. The cost: the limiter stores one timestamp for each pass of each client.",
            ),
        ),
        Choice::new(
            "Add a fading share of the previous window’s count",
            "algorithm=sliding-counter",
            Violates(
                EXCEEDED,
                "A sliding counter assumes that the previous window’s requests came evenly. \
                 Here they came late in that window. So the estimate fades too early, and one \
                 more request passes.",
            ),
        ),
        Choice::new(
            "Queue a burst, and release it at an even rate",
            "algorithm=leaky-bucket",
            Costs(
                "A leaky bucket keeps a fixed gap between any two passes, so no window holds \
                 too many. The cost: requests wait in the queue, even those of a client that \
                 is below its limit.",
            ),
        ),
    ],
    lesson_at: "Count in windows",
    judge: Judge::Proof(Proof {
        question: "Can more than the limit pass within one window’s length?",
        harm: EXCEEDED,
        scene: "limit=2&window=2&tokens=2&burst=1",
        system: "a limit of 2 in 2 seconds, and any number of requests at each half second",
        budgets: "",
        ..Proof::NONE
    }),
};

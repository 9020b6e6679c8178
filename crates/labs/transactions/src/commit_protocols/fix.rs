//! The choices of *Fix it*, and the measurement that judges them.

use super::properties::{YOURS_GOES_ON, YOURS_IS_WHOLE};
use kernel::sweep::Length;
use kernel::{Span, Stop, Time};
use lab_kit::fix::Explanation::{Costs, Misses};
use lab_kit::fix::{Choice, FixSpec, Form, Judge, Measurement, Price, Target};
use lab_kit::question::Measure::Broken;
use lab_kit::question::Quantity;

pub(super) const FIX: FixSpec = FixSpec {
    form: Form::Pick("Which would you pick for orders that must end without their coordinator?"),
    choices: &[
        Choice::new(
            "Three-phase commit, where a timeout detects a crash",
            "yours=three-phase&detector=time-outs",
            Misses(
                "No order hangs, because the participants decide without the coordinator. But a timeout also \
                 declares a slow server crashed. Then one server commits an order that another aborts.",
            ),
        ),
        Choice::new(
            "A saga, where a durable workflow runs each step",
            "yours=saga",
            Misses(
                "This is orchestration: the workflow runs on the coordinator, which alone requests the next step. \
                 No lock is held, but an order stays half done until the coordinator is back.",
            ),
        ),
        Choice::new(
            "Two-phase commit, where a commit is presumed",
            "presume=commit",
            Misses(
                "Presumed commit only saves acknowledgements. It is the coordinator that presumes, so a participant \
                 in doubt still waits for it, and keeps its lock.",
            ),
        ),
        Choice::new(
            "A saga, where each service triggers the next",
            "yours=saga&style=choreographed",
            Costs(
                "This is choreography: the services finish or undo an order among themselves. The cost: other orders \
                 see it half done meanwhile, and each step needs a compensation. The customer’s answer still waits \
                 for the coordinator.",
            ),
        ),
    ],
    lesson_at: "A saga can also finish without its coordinator",
    judge: Judge::Measurement(Measurement {
        question: "How often does a crash leave an order hanging in your shop?",
        // By step 200, a few orders have ended, and others are under way.
        scene: "fair-weather&order-every=400&jitter=300&time-out=500&repair=6000&cues=5kScrash%200",
        system: "two participants, messages that take 30 to 330 ms, and a coordinator that is down for about 6 s",
        seeds: 30,
        length: Some(Length {
            warm_up: Span::ZERO,
            stop: Stop { at: Time::from_micros(14_000_000), steps: 30_000 },
        }),
        quantity: Quantity::new("Runs with a hanging order", "%"),
        measure: Broken(YOURS_GOES_ON),
        target: Target::AtMost(0.0),
        price: Some(Price {
            quantity: Quantity::new("Runs in which an order ends half done", "%"),
            measure: Broken(YOURS_IS_WHOLE),
            limit: Some(Target::AtMost(0.0)),
        }),
    }),
};

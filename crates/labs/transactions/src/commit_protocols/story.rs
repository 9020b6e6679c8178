//! Story and challenges.

use super::lesson;
use super::properties::{
    SAGA_IS_WHOLE, SAGA_UNDOES, THREE_IS_WHOLE, TWO_IS_WHOLE, YOURS_GOES_ON, YOURS_IS_WHOLE,
};
use lab_kit::guide::Go::{self, Clock, Do, From, Judged, Rest, Said, Skip, Touch};
use lab_kit::guide::{
    Challenge, Gesture, Goal, Guess, Guide, Look, Practice, Safeguard, Scenario, Stop, Task, Work,
};
use lab_kit::play::Evidence::{self, Counted, Marked, Seen};
use lab_kit::play::Tested;

/// A scene with a single order, in which nothing fails or is repaired by itself.
macro_rules! one_order {
    ($($more:literal)?) => {
        concat!("order-every=0&refusals=0&back-after=0&patience=0&seed=3", "&cues=Sorder%20ramen" $(, "&", $more)?)
    };
}

const TWO: Look = Look::Part(".lane:nth-child(1)");
const THREE: Look = Look::Part(".lane:nth-child(2)");
const SAGA: Look = Look::Part(".lane:nth-child(3)");

/// The lanes grow along a time axis, at the same even speed in each stop.
const EVENLY: Go = Clock(0.05);

const GESTURE: Gesture = Gesture::press(
    Look::Named("Two-phase commit"),
    "Once more, all three shops are in the middle of the order.",
    "Press “Two-phase commit” to crash the coordinator of each shop.",
);

const STORY: &[Stop] = &[
    Stop::new(
        &[From(one_order!()), EVENLY, Said("3PC*has committed"), Said("3PC*has committed")],
        Look::Stage,
        "Three shops get one order, which must be atomic: dish and rider, or neither. Two-phase and three-phase \
         commit lock both. The saga takes one after the other.",
    ),
    Stop::new(
        &[Rest, Skip],
        Look::Topic("messages"),
        "You want few messages? The saga wins. It needs 6 for this order. Two-phase commit needs \
         14, and three-phase commit 18.",
    ),
    Stop::new(
        &[From(one_order!("riders=0")), EVENLY, Rest],
        SAGA,
        "You want isolation from changes that are later undone? Locks win. No rider is free here. Only the saga \
         takes a dish, and must put it back: a compensation.",
    ),
    Stop::new(
        &[
            From(one_order!()),
            Said("3PC: Delivery*votes yes"),
            Skip,
            Touch(&GESTURE),
            Do("crash 0"),
            EVENLY,
            Said("2PC: Delivery*is in doubt"),
        ],
        TWO,
        "Each coordinator crashes. The saga is lucky: it has sent its last step. Two-phase commit is blocking: its \
         participants are in doubt, and keep their locks.",
    ),
    Stop::new(
        &[EVENLY, Said("3PC: Delivery*has aborted")],
        THREE,
        "You want a decision without the coordinator? Three-phase commit wins. Its participants agree to abort, \
         and release their locks.",
    ),
    Stop::new(
        &[
            From(one_order!("detector=time-outs")),
            Said("3PC*pre-commit order 1 sent"),
            Do("isolate 2"),
            Said("3PC: Coordinator decides"),
            Skip,
            EVENLY,
            Judged(THREE_IS_WHOLE),
        ],
        Look::Law(THREE_IS_WHOLE),
        "Now a network partition separates the DeliveryService from the others. Three-phase commit mistakes the \
         silence for a \
         crash. One side commits, and the other aborts.",
    ),
    Stop::new(
        &[Do("rejoin 2"), EVENLY, Said("2PC: Delivery*has committed")],
        TWO,
        "You want locks and agreement on any network? Two-phase commit wins. Its participant has waited, and \
         commits when the partition heals.",
    ),
];

const CHALLENGES: &[Challenge] = &[
    Challenge {
        key: "saga-alone",
        title: "Only the saga commits",
        ask: "Crash one server so that only the saga commits this order.",
        task: Task {
            from: one_order!(),
            goals: &[
                Goal::AtLeast("saga_committed", 1.0),
                Goal::AtMost("two_committed", 0.0),
                Goal::AtMost("three_committed", 0.0),
            ],
            may: &["crash"],
            moves: 1,
            steps: 120,
        },
        goal_texts: &[
            "The saga commits the order",
            "Two-phase commit does not commit it",
            "Three-phase commit does not commit it",
        ],
        guess: None,
        hint: "The saga is finished with one participant before that participant has voted in the other shops.",
        why: "A saga needs each server only for its own step. The other protocols need every \
              server again for the vote.",
    },
    Challenge {
        key: "split",
        title: "Half an order",
        ask: "Partition at most two links so that one shop ends with half an order.",
        task: Task {
            from: one_order!("detector=time-outs"),
            goals: &[Goal::Break(THREE_IS_WHOLE)],
            may: &["cut", "isolate"],
            moves: 2,
            steps: 150,
        },
        goal_texts: &[],
        guess: Some(Guess {
            ask: "A participant is partitioned after its vote. Does two-phase commit end with half an order?",
            scene: "cut-off",
            yes: Goal::Break(TWO_IS_WHOLE),
            why: "In two-phase commit, a participant that has voted yes never decides alone. It keeps its lock until the \
         partition heals, and then does what the coordinator has decided.",
        }),
        hint: "Partition one participant from both other servers while the pre-commit is on its way.",
        why: "Three-phase commit decides on both sides of a partition. The other two protocols \
              wait until the partition heals.",
    },
    Challenge {
        key: "far-apart",
        title: "Far apart",
        ask: "These servers are far apart, and two-phase commit aborts the order. Change one parameter \
              so that all three shops commit it.",
        task: Task {
            from: one_order!("delay=250"),
            goals: &[
                Goal::AtLeast("two_committed", 1.0),
                Goal::AtLeast("three_committed", 1.0),
                Goal::AtLeast("saga_committed", 1.0),
            ],
            may: &["time-out=", "presume=", "conflict=", "detector="],
            moves: 1,
            steps: 200,
        },
        goal_texts: &[
            "Two-phase commit commits the order",
            "Three-phase commit commits it",
            "The saga commits it",
        ],
        guess: None,
        hint: "A request and its response take more than 500 ms.",
        why: "The timeout must be longer than a round trip. Locks are then held for several long round trips, so \
              distant services often use sagas.",
    },
];

const SAFEGUARDS: &[Safeguard] = &[Safeguard {
    under: "",
    say: "Each protocol survives a crash. Two-phase commit waits, three-phase commit chooses a \
          backup, and the saga continues from its log after the restart.",
    offer: "Try a partition instead",
    without: STORY[5],
}];

pub(super) const TESTED: &[Tested] = &[
    Tested { law: TWO_IS_WHOLE, by: &[Counted("two_committed", 1)] },
    Tested { law: THREE_IS_WHOLE, by: &[Counted("three_committed", 1)] },
    Tested { law: SAGA_IS_WHOLE, by: &[Counted("saga_committed", 1), Seen(SAGA_UNDOES)] },
    Tested { law: YOURS_GOES_ON, by: &[Marked("Coordinator*restart")] },
    Tested { law: YOURS_IS_WHOLE, by: COMMITTED },
];

/// A shop has committed an order.
const COMMITTED: &[Evidence] =
    &[Counted("two_committed", 1), Counted("three_committed", 1), Counted("saga_committed", 1)];

pub(super) const PRACTICE: Practice = Practice {
    scenario: Scenario::new(
        crate::shop::SCENARIO_PARAMS,
        &[
            Work::Count("two_committed"),
            Work::Count("three_committed"),
            Work::Count("saga_committed"),
        ],
    ),
    ..Practice::NONE
};

pub(super) const GUIDE: Guide = Guide {
    story: STORY,
    key_terms: "atomic, blocking, isolation, compensation, partition",
    ending: "No protocol wins every time. Choose a protocol by the price that you can accept: blocking, \
             disagreement in a partition, or visible half-done orders.",
    challenges: CHALLENGES,
    safeguards: SAFEGUARDS,
    paced: &["by-hand", "your-shop", "one-order", "cut-off"],
    ..lesson::GUIDE
};

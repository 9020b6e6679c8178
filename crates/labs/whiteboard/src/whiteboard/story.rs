//! Story and challenges. The challenges are the design problems of `design_catalog`.

use super::lesson;
use design_catalog::problems::CHALLENGES;
use design_sim::model::laws::{ATOMIC, DELIVERED, FRESH, GOALS, ISOLATED, KEPT, ONCE, OWN};
use lab_kit::guide::Go::{Clock, Do, From, Judged, Reaches, Rest, Said, Skip, Touch};
use lab_kit::guide::Look::{Law, Stage, Topic};
use lab_kit::guide::{Gesture, Guide, Look, Practice, Safeguard, Scenario, Stop, Work};
use lab_kit::play::Evidence::{Counted, Marked};
use lab_kit::play::Tested;

const GESTURE: Gesture = Gesture::press(
    Look::Named("db"),
    "This design counts likes. Each like passes through a queue to the database db.",
    "Press db to kill its primary.",
);

const STORY: &[Stop] = &[
    Stop::new(
        &[From("catalogue"), Clock(1.0), Reaches("answered", 800.0)],
        Topic("request"),
        "This design is drawn, and it runs. For each request, the service api does some work, and then reads an \
         item from the database db.",
    ),
    Stop::new(
        &[From("overload"), Clock(1.0), Reaches("answered", 2_000.0)],
        Topic("diagram"),
        "The load triples to 600 requests a second. Throughput, the rate of requests served, cannot pass 500. The \
         database sets that limit: it is the bottleneck.",
    ),
    Stop::new(
        &[From("overload&example=large-cache"), Clock(1.0), Reaches("answered", 2_400.0)],
        Topic("diagram"),
        "The cache hot serves three of four reads. Throughput now matches the load, and the database is idle most \
         of the time.",
    ),
    Stop::new(
        &[From("example=seats&traffic=manual&seed=1"), Do("send buy"), Do("send buy"), Rest],
        Stage,
        "A fast design can still be wrong. Ann and Bob want the same seat. Both read “free”, both write, and both \
         are told “done”.",
    ),
    Stop::new(
        &[
            From("example=seats-if-free&traffic=manual&seed=1"),
            Do("send buy"),
            Do("send buy"),
            Rest,
        ],
        Stage,
        "With a conditional write, the database checks and writes in one step. Ann gets the seat, and Bob is told \
         “taken”.",
    ),
    Stop::new(
        &[From("likes"), Clock(1.0), Touch(&GESTURE), Said("dies"), Reaches("lag", 2.5)],
        Topic("diagram"),
        "This design counts likes. The primary of db dies. The service stays available, because the likes wait in \
         the queue.",
    ),
    Stop::new(
        &[Clock(1.0), Said("takes over"), Said("the run ends")],
        Topic("diagram"),
        "The replica takes over, and the queue empties. No like is lost. None counts twice: its idempotency key \
         lets db recognise a retry.",
    ),
];

pub(super) const TESTED: &[Tested] = &[
    Tested { law: KEPT, by: &[Marked(" dies"), Marked("the run ends")] },
    Tested { law: ONCE, by: &[Counted("answered", 2)] },
    Tested { law: FRESH, by: &[Counted("answered", 2)] },
    Tested { law: OWN, by: &[Counted("answered", 2)] },
    Tested { law: DELIVERED, by: &[Counted("answered", 2)] },
    Tested { law: ATOMIC, by: &[Counted("answered", 2)] },
    Tested { law: ISOLATED, by: &[Counted("answered", 2)] },
    Tested { law: GOALS, by: &[Marked("the run ends")] },
];

pub(super) const PRACTICE: Practice = Practice {
    scenario: Scenario::new("load fault-at traffic example", &[Work::Count("answered")]),
    ..Practice::NONE
};

pub const GUIDE: Guide = Guide {
    story: STORY,
    key_terms: "throughput, bottleneck, conditional write, idempotency key, SLO",
    ending: "A design is judged by each SLO (service level objective), such as 99 % availability. Draw your own in \
             Play, or solve a design problem on Practice.",
    challenges: CHALLENGES,
    // The parameters do not know the design of a link, so these words are true of every design.
    safeguards: &[Safeguard {
        under: "",
        say: "A dead database keeps its disk. A stored write is lost only if a replica takes over without it.",
        offer: "Try an asynchronous replica",
        without: Stop::new(
            &[
                From("likes&example=likes-async&fault-at=600"),
                Reaches("answered", 200.0),
                Skip,
                Clock(1.0),
                Do("kill db 1"),
                Judged(KEPT),
            ],
            Law(KEPT),
            "The primary acknowledges writes that its replica does not have yet. The failover loses them.",
        ),
    }],
    paced: &["race"],
    ..lesson::GUIDE
};

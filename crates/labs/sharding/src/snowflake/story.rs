//! Story and challenges.

use super::lesson;
use super::properties::UNIQUE;
use lab_kit::guide::Go::{Ask, Clock, Do, From, InjectFault, Judged, Main, Said, Skip, Touch};
use lab_kit::guide::{
    Challenge, Gesture, Goal, Guess, Guide, Look, Practice, Safeguard, Scenario, Stop, Task, Work,
};
use lab_kit::play::Evidence::{Counted, Seen};
use lab_kit::play::Tested;

const PROTOTYPE: &str = "layout=prototype&load=1&seed=3";
/// The speed at which clocks are shown: a tick of 250 ms takes two seconds.
const SLOW_MOTION: f64 = 0.125;

const GESTURE: Gesture = Gesture::own(
    "set-back",
    "Worker B has a clock skew of three ticks, and has made the id 132.",
    "Drag its clock back, until it is on time.",
);

const STORY: &[Stop] = &[
    Stop::new(
        &[From(PROTOTYPE), Said("made"), Do("ask:1"), Do("ask:1"), Skip, Do("ask:1")],
        Look::Topic("bits"),
        "A server, the worker, builds a Snowflake id alone: a timestamp, its worker id, and a sequence number. The \
         worker id has 5 bits here, 10 at Twitter.",
    ),
    Stop::new(
        &[From(PROTOTYPE), Said("made"), Skip, Do("ask:0"), Do("ask:1"), Said("made")],
        Look::Topic("ids"),
        "Within one millisecond, the sequence number or the worker id keeps two ids apart. The timestamp comes \
         first, so a later id is greater.",
    ),
    Stop::new(
        &[From("two-clocks"), Said("clients request"), Skip, Said("worker B made")],
        Look::Topic("numbers"),
        "From here on, ids are short, and a clock counts ticks of 250 ms, not milliseconds. \
         Workers A and B each make an id in tick 4. \
         Their worker ids keep the two ids apart.",
    ),
    Stop::new(
        &[Clock(SLOW_MOTION), Said("behind an earlier id")],
        Look::Topic("order"),
        "B’s clock is three ticks ahead of A’s. This difference is clock skew. B makes the id 132. Later, A makes \
         the smaller id 80: the ids are out of order.",
    ),
    Stop::new(
        &[
            Ask(
                "Suppose B resets its sequence when its clock goes back, and may also crash. B could then make the id 132 again.",
            ),
            Clock(SLOW_MOTION),
            Touch(&GESTURE),
            Said("stepped by NTP"),
            Main,
            Said("refused"),
        ],
        Look::Topic("last-id"),
        "NTP, which synchronises clocks, removes the skew: B’s clock goes back. B could now repeat an id. But it \
         remembers its last id, 132, and refuses the next request.",
    ),
    Stop::new(
        &[Clock(SLOW_MOTION), Said("worker B made")],
        Look::Topic("last-id"),
        "The clock passes the tick of the last id, and B makes ids again. Two requests failed, but \
         no id was made twice. To outlast a crash, B must keep its last id on disk.",
    ),
    Stop::new(
        &[From("workers=2&seed=3"), Do("number:1:0"), Do("ask:0"), Do("ask:1")],
        Look::Topic("numbers"),
        "Workers must agree on one thing: their worker ids. By mistake, B gets the worker id of A. In the \
         same tick, both make the id 64: a duplicate.",
    ),
];

const CHALLENGES: &[Challenge] = &[
    Challenge {
        key: "refuse-nobody",
        title: "No refused requests",
        ask: "The clock of worker B will be set back. Change one parameter so that no request is \
              refused and no id is made twice. The workers must still make 80 ids.",
        task: Task {
            from: "stepped-back",
            goals: &[
                Goal::AtMost("refused", 0.0),
                Goal::AtMost("lost", 0.0),
                Goal::Keep(UNIQUE),
                Goal::AtLeast("made", 80.0),
            ],
            may: &["policy=", "room=", "sequence-bits="],
            moves: 1,
            steps: 100,
        },
        goal_texts: &["No request is refused", "No request is lost", "At least 80 ids are made"],
        guess: None,
        hint: "Refusing is not the only safe answer to a clock that is behind.",
        why: "A worker may wait for its clock, or continue from its last id. Waiting adds latency. \
              Borrowing puts a future time into the ids.",
    },
    Challenge {
        key: "eighty-a-second",
        title: "Eighty ids a second",
        ask: "Clients request 80 ids a second, and the queues overflow. Change one parameter so that \
              no request is rejected.",
        task: Task {
            from: "load=80&seed=3",
            goals: &[Goal::AtMost("lost", 0.0)],
            may: &["workers=", "room=", "worker-bits=", "sequence-bits="],
            moves: 1,
            steps: 1_000,
        },
        goal_texts: &["No request is rejected"],
        guess: Some(Guess {
            ask: "Three workers cannot make 80 ids a second. Does a queue for 64 requests instead \
                  of 8 prevent all rejections?",
            scene: "load=80&seed=3&room=64",
            yes: Goal::AtMost("lost", 0.0),
            why: "Three workers make at most 48 ids a second, and clients request 80. So a queue of any \
         length fills up.",
        }),
        hint: "Each worker has four ticks a second, and four ids in a tick.",
        why: "Each bit more for the sequence doubles the ids of a tick. A longer queue only \
              delays the overflow.",
    },
    Challenge {
        key: "the-same-id",
        title: "The same id twice",
        ask: "The workers have different worker ids and refuse while their clocks are behind. Make \
              one of them repeat an id anyway.",
        task: Task {
            from: "workers=2&tick=1000&sequence-bits=4&seed=3",
            goals: &[Goal::Break(UNIQUE)],
            may: &["crash", "restart", "jump", "freeze", "ask"],
            moves: 4,
            steps: 500,
        },
        goal_texts: &[],
        guess: None,
        hint: "A worker keeps its last id in memory only. Let it make an id first.",
        why: "The worker forgot its last id and came back in a tick that it had used. Keeping the \
              last id on disk prevents that.",
    },
];

const SAFEGUARDS: &[Safeguard] = &[Safeguard {
    under: "",
    say: "Only luck protects the ids. Two workers have the same worker id, but they have not yet \
          made ids for the same tick.",
    offer: "Let both use the same tick",
    without: Stop::new(
        &[From("seed=3"), InjectFault, Judged(UNIQUE)],
        Look::Law(UNIQUE),
        "Two workers have the same worker id and begin the same tick. Both make the same id.",
    ),
}];

pub(super) const TESTED: &[Tested] = &[
    Tested { law: UNIQUE, by: &[Counted("made", 2)] },
    Tested {
        law: "Each new id of a worker is greater",
        by: &[
            Seen("A worker makes two ids in one tick"),
            Seen("A clock is behind its worker’s last id"),
        ],
    },
    Tested {
        law: "No id is out of order by more than clocks allow",
        by: &[Seen("An id has an earlier time than one made before it")],
    },
    Tested {
        law: "No id is further in the future than allowed",
        by: &[Seen("A clock is behind its worker’s last id"), Seen("A tick runs out of ids")],
    },
];

pub(super) const PRACTICE: Practice = Practice {
    scenario: Scenario::new("load skew drift moves clock-bound", &[Work::Count("made")]),
    ..Practice::NONE
};

pub(super) const GUIDE: Guide = Guide {
    story: STORY,
    key_terms: "timestamp, worker id, sequence number, clock skew, NTP",
    ending: "The workers made unique ids without a single message, roughly sorted by time. \
             That holds while their worker ids differ and each remembers its last id.",
    challenges: CHALLENGES,
    safeguards: SAFEGUARDS,
    paced: &["by-hand", "stepped-back", "two-clocks", "reset", "forgotten", "waited-a-tick"],
    ..lesson::GUIDE
};

//! Story and challenges.

use super::lesson;
use super::properties::{MONOTONIC, NO_LOSS, OWN_WRITES, PASSED_ON};
use lab_kit::guide::Go::{self, Clock, Do, From, InjectFault, Judged, Reaches, Said, Skip, Touch};
use lab_kit::guide::Goal::{AtMost, Break};
use lab_kit::guide::Look::{Figure, Law, Stage, Topic};
use lab_kit::guide::{
    Challenge, Gesture, Guess, Guide, Look, Practice, Safeguard, Scenario, Stop, Task, Work,
};
use lab_kit::play::Evidence::{Marked, Seen};
use lab_kit::play::Tested;

/// By then the bars have settled.
const SETTLED: Go = Reaches("answered", 400.0);
const A_WHILE: Go = Reaches("answered", 440.0);
const PACE: Go = Clock(0.4);

const GESTURE: Gesture = Gesture::press(
    Look::Named("Shard 2"),
    "Here shard 2 has the popular posts. It is overloaded: a hot shard.",
    "Press shard 2 to split it.",
);

const STORY: &[Stop] = &[
    Stop::new(
        &[From("full"), SETTLED, Skip, PACE, A_WHILE],
        Stage,
        "One database can serve 10 requests a second, but 20 arrive. About half are refused. A larger machine \
         helps: vertical scaling. But what if the largest is too small?",
    ),
    Stop::new(
        &[From("replicas"), SETTLED, Skip, PACE, A_WHILE],
        Stage,
        "Copy the table to read replicas. Three machines share the reads. Writes go to the primary, \
         which streams each change to every replica.",
    ),
    Stop::new(
        &[From("stale-read"), Said("Ann sends"), Skip, PACE, Judged(OWN_WRITES)],
        Topic("one-post"),
        "Changes arrive late: replication lag. Ann gives post 8 its fourth like, and reads from a replica. She \
         sees a stale 3, which violates read-your-writes.",
    ),
    Stop::new(
        &[From("many-writes"), SETTLED, Skip, PACE, A_WHILE],
        Stage,
        "Now 80 % of the requests write. Every replica must apply every write, so all three are overloaded. More \
         replicas would not fix that.",
    ),
    Stop::new(
        &[From("shards"), SETTLED, Skip, PACE, A_WHILE],
        Stage,
        "Shards share the writes too: each holds only some rows, chosen by a shard key, here the id. The same load \
         on the same three machines \
         overloads none of them.",
    ),
    Stop::new(
        &[
            From("hot-shard"),
            Reaches("answered", 380.0),
            Skip,
            Clock(0.5),
            SETTLED,
            Touch(&GESTURE),
            Do("split"),
            A_WHILE,
        ],
        Stage,
        "Here shard 2 has the popular posts: a hot shard. It is split while writes go on: a copy of two \
         rows goes to shard 3, and their changes follow.",
    ),
    Stop::new(
        &[
            Clock(4.0),
            Said("switches"),
            Reaches("answered", 720.0),
            PACE,
            Do("search"),
            Said("Ann’s search*answered"),
        ],
        Stage,
        "The split ends, and so does the overload. But shards have a price. To find the most liked post, Ann’s query \
         must ask every shard: scatter-gather.",
    ),
];

const CHALLENGES: &[Challenge] = &[
    Challenge {
        key: "spread-inserts",
        title: "Spread the inserts",
        ask: "Most requests insert posts, and the last shard is overloaded. Change one parameter so that no request \
         is refused.",
        task: Task {
            from: "rising-keys",
            goals: &[AtMost("refused", 0.0)],
            may: &["layout=", "machines="],
            moves: 1,
            steps: 1_000,
        },
        goal_texts: &["No request is refused"],
        guess: Some(Guess {
            ask: "Are six shards by range enough for these inserts?",
            scene: "rising-keys&machines=6",
            yes: AtMost("refused", 0.0),
            why: "Each new id is the greatest so far. It belongs to the last range, however many ranges there are.",
        }),
        hint: "Neighbouring ids must go to different machines.",
        why: "A hash spreads rising ids over all shards. The price: a range query must ask every shard.",
    },
    Challenge {
        key: "lose-a-row",
        title: "Lose a row in a split",
        ask: "This database copies its rows in a split, but not the later changes. Split a shard, and make it \
         lose one of Ann’s posts.",
        task: Task {
            from: "layout=range&machines=2&load=0&mistake=no-catch-up",
            goals: &[Break(NO_LOSS)],
            may: &["split", "insert"],
            moves: 3,
            steps: 30,
        },
        goal_texts: &[],
        guess: None,
        hint: "Insert the post while the copied rows are on their way.",
        why: "The old shard acknowledged the insert after the copy was taken. At the cutover, that shard deleted \
         the only copy of the post.",
    },
    Challenge {
        key: "go-back",
        title: "Go back in time",
        ask: "Let Bob like post 8. Then make Ann read 4 likes, and after that 3. Pause the run to choose the moments.",
        task: Task {
            from: "layout=replicas&load=0&lag=5000&mistake=forget-reads",
            goals: &[Break(MONOTONIC)],
            may: &["bob", "read"],
            moves: 5,
            steps: 40,
        },
        goal_texts: &[],
        guess: Some(Guess {
            ask: "Can Ann’s reads go back if she always reads from the same replica?",
            scene: "going-back&mistake=sticky-replica",
            yes: Break(MONOTONIC),
            why: "One replica applies the changes in order, so it only moves forward. Ann can still miss her own write there.",
        }),
        hint: "Reads go to replica 1, replica 2 and the primary, in turn. Replica 2 gets each change last.",
        why: "Ann’s second read reached a replica that was further behind. A session must keep the position of its \
         reads too.",
    },
];

const STALE_READ: Stop = Stop::new(
    &[From("stale-read"), Judged(OWN_WRITES)],
    Law(OWN_WRITES),
    "The replica answers without Ann’s like.",
);

pub(super) const TESTED: &[Tested] = &[
    Tested { law: OWN_WRITES, by: &[Seen(PASSED_ON), Marked("Ann’s read*is answered")] },
    Tested { law: MONOTONIC, by: &[Seen(PASSED_ON), Marked("Ann’s read*is answered")] },
    Tested { law: NO_LOSS, by: &[Marked("the router switches")] },
];

pub(super) const PRACTICE: Practice = Practice {
    scenario: Scenario::new("load writes workload lag", &[Work::Count("answered")]),
    ..Practice::NONE
};

pub const GUIDE: Guide = Guide {
    story: STORY,
    key_terms: "read replica, replication lag, read-your-writes, shard key, hot shard",
    ending: "A larger machine changes nothing for the application. Replicas share reads, but lag. Shards share \
             writes too, but some queries must ask them all.",
    challenges: CHALLENGES,
    safeguards: &[
        Safeguard {
            under: "load=0",
            say: "Ann’s read is answered by a machine that has her like. A replica that ignores her \
             session can miss it.",
            offer: "Try it with such a replica",
            without: STALE_READ,
        },
        Safeguard {
            under: "",
            say: "More load violates no property. The router refuses the requests that a full machine cannot serve.",
            offer: "See it overload the replicas",
            without: Stop::new(
                &[From("replicas"), SETTLED, Skip, InjectFault, Reaches("refused", 10.0)],
                Figure("refused"),
                "At twice the load, all three machines are full.",
            ),
        },
    ],
    paced: &[],
    ..lesson::GUIDE
};

//! Story and challenges.

use super::lesson;
use super::properties::{FRESH, KEPT, MONOTONIC, READABLE, SIBLINGS, WRITABLE};
use lab_kit::guide::Go::{Ask, Do, From, Hold, Judged, Lose, Main, Rest, Said, Skip, Touch};
use lab_kit::guide::Look::{Law, Named, Topic};
use lab_kit::guide::{
    Challenge, Gesture, Goal, Guess, Guide, Practice, Safeguard, Scenario, Stop, Task, Work,
};
use lab_kit::play::Evidence::Seen;
use lab_kit::play::Tested;

const GESTURE: Gesture = Gesture::press(
    Named("s3:"),
    "The other choice: with R = W = 1, each replica may answer alone. All three have the same cart.",
    "Press s3 to partition it.",
);

const STORY: &[Stop] = &[
    Stop::new(
        &[
            From("quorums&rounds=0&repair=none"),
            Do("write 1"),
            Rest,
            Do("write 1"),
            Hold("s1 to s3", 30),
            Skip,
            Said("s2 stored"),
            Lose("s1 to s3"),
            Rest,
        ],
        Topic("quorums"),
        "N = 3 replicas hold a shopping cart. Each letter is one item. A write adds item T and waits for W = 2 \
         replicas, its quorum. The message to s3 is lost.",
    ),
    Stop::new(
        &[Do("read 3"), Hold("s3 to s1", 100), Said("read returned")],
        Topic("quorums"),
        "A read has a quorum too: it waits for R replicas. Here s3 replies with the old cart, and s2 with the new one. The read returns the newer cart, with T.",
    ),
    Stop::new(
        &[
            From("quorums&rounds=0&repair=none&r=1"),
            Do("write 1"),
            Rest,
            Do("write 1"),
            Lose("s1 to s3"),
            Rest,
            Skip,
            Do("read 3"),
        ],
        Topic("quorums"),
        "The same write again. This time the read is faster: it takes the first reply, that of s3. It returns the old cart: a stale read.",
    ),
    Stop::new(
        &[
            Ask(
                "A read missed an acknowledged write, and s3 is out of date. Any change must still work with one replica down.",
            ),
            From("quorums&rounds=0"),
            Do("write 1"),
            Rest,
            Do("partition 3"),
            Do("write 2"),
            Skip,
            Rest,
            Do("read 3"),
        ],
        Topic("quorums"),
        "If R + W > N, quorums always overlap. But a partition leaves s3 without a quorum. The CAP theorem gives two choices. The store can stay consistent: s3 refuses to answer.",
    ),
    Stop::new(
        &[
            From("quorums&rounds=0&r=1&w=1"),
            Do("write 1"),
            Rest,
            Skip,
            Touch(&GESTURE),
            Do("partition 3"),
            Do("write 2"),
            Rest,
            Do("write 3"),
            Rest,
        ],
        Topic("versions"),
        "Or the store stays available: with R = W = 1, both sides answer. One side adds T, and the other adds M. The cart forks into two versions.",
    ),
    Stop::new(
        &[Do("heal 3"), Rest, Do("read 1"), Judged(SIBLINGS)],
        Topic("versions"),
        "The partition heals. A version’s vector clock counts its writes at each server. Each clock has a write \
         that the other lacks, so the replicas keep both.",
    ),
    Stop::new(
        &[Do("merge 1"), Main, Rest],
        Topic("versions"),
        "The client writes one merged cart, with T and M. Its vector clock includes both older clocks, so it replaces both versions. No item is lost.",
    ),
];

const BOTH_SIDES: Stop = Stop::new(
    &[From("available"), Judged(FRESH)],
    Law(FRESH),
    "Server s1 is partitioned, with R = W = 1. Both sides answer. Watch a read miss the other side’s write.",
);

const CHALLENGES: &[Challenge] = &[
    Challenge {
        key: "fresh-reads",
        title: "Fresh reads",
        ask: "Most reads are stale here. Change one quorum so that all are fresh, and a write still takes under 150 ms.",
        task: Task {
            from: "slow-writes",
            goals: &[Goal::Keep(FRESH), Goal::AtMost("write_time", 0.15)],
            may: &["r=", "w="],
            moves: 1,
            steps: 300,
        },
        goal_texts: &["A write takes at most 0.15 s"],
        guess: Some(Guess {
            ask: "A write waits for one of three replicas. Are all reads fresh if they wait for two?",
            scene: "slow-writes&r=2",
            yes: Goal::Keep(FRESH),
            why: "R + W is 3, which is not more than N. The two replicas that reply first can both lack the write.",
        }),
        hint: "R + W must exceed 3. Writes are the slow messages here.",
        why: "A read of all three replicas includes the one that has the write. The price: one crash stops all reads.",
    },
    Challenge {
        key: "lose-a-write",
        title: "Lose a write",
        ask: "The last write wins here. Make an acknowledged write vanish from all servers, in at most four moves.",
        task: Task {
            from: "last-wins&cues=",
            goals: &[Goal::Break(KEPT)],
            may: &["write", "partition", "heal"],
            moves: 4,
            steps: 60,
        },
        goal_texts: &[],
        guess: None,
        hint: "Write at a replica that has not received the write before. Then let the replicas sync.",
        why: "The second write did not include the first. Its timestamp was later, so it replaced the first everywhere.",
    },
    Challenge {
        key: "sloppy-read",
        title: "A stale read despite a quorum",
        ask: "R + W > N, but the quorum is sloppy and s1 is partitioned. Get a stale read with two requests.",
        task: Task {
            from: "hints&cues=Spartition%201",
            goals: &[Goal::Break(FRESH)],
            may: &["write", "read"],
            moves: 2,
            steps: 60,
        },
        goal_texts: &[],
        guess: Some(Guess {
            ask: "W is 2, and s1 reaches no other replica. Does s1 refuse a write?",
            scene: "hints&cues=Spartition%201_Swrite%201",
            yes: Goal::Break(WRITABLE),
            why: "A sloppy quorum counts the fallback s4, which is on the side of s1. Together they are the two servers that the write needs.",
        }),
        hint: "Count the servers on each side, with the fallback s4.",
        why: "One quorum was s1 and s4, the other s2 and s3. They share no server.",
    },
];

pub(super) const TESTED: &[Tested] = &[
    Tested { law: FRESH, by: &[Seen("A read returns a write")] },
    Tested { law: MONOTONIC, by: &[Seen("A read returns a write")] },
    Tested {
        law: KEPT,
        by: &[Seen("A read returns a write"), Seen("A replica lacks an acknowledged write")],
    },
    Tested { law: READABLE, by: &[Seen("A read returns a write")] },
    Tested {
        law: WRITABLE,
        by: &[Seen("A read returns a write"), Seen("A replica lacks an acknowledged write")],
    },
];

pub(super) const PRACTICE: Practice = Practice {
    scenario: Scenario::new(
        "coordinator rounds pause write-latency latency long-tail",
        &[Work::Count("answered")],
    ),
    ..Practice::NONE
};

pub const GUIDE: Guide = Guide {
    story: STORY,
    key_terms: "replica, quorum, CAP theorem, vector clock, eventual consistency",
    ending: "Overlapping quorums kept reads fresh, but one side of the partition had to refuse. Small quorums kept \
             availability, but the replicas agreed only later: eventual consistency. Vector clocks revealed their \
             conflict.",
    challenges: CHALLENGES,
    safeguards: &[Safeguard {
        under: "coordinator=client",
        say: "The client coordinates from the majority side of the partition. It never asks the replica that falls \
              behind.",
        offer: "Use both sides",
        without: BOTH_SIDES,
    }],
    paced: &[
        "put-get",
        "put-get-one",
        "quorums",
        "cart",
        "last-wins",
        "available",
        "consistent",
        "hints",
        "goes-back",
    ],
    ..lesson::GUIDE
};

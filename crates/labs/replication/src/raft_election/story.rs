//! Story and challenges.

use super::lesson;
use super::properties::{DEPOSED, DISCARDED, KEPT, ONE, SPLIT, SURVIVED, TWO};
use lab_kit::guide::Go::{Ask, Do, From, Hold, Judged, Said, Skip, Touch};
use lab_kit::guide::Look::{Law, Stage};
use lab_kit::guide::{
    Challenge, Gesture, Goal, Guess, Guide, Look, Practice, Safeguard, Scenario, Stop, Task, Work,
};
use lab_kit::play::Evidence::{Counted, Seen};
use lab_kit::play::Tested;

const GESTURE: Gesture = Gesture::press(
    Look::Part(".leads"),
    "The leader s1 takes write C. No follower has C yet.",
    "Press s1 to crash it.",
);

const STORY: &[Stop] = &[
    Stop::new(
        &[
            From("steady"),
            Said("took write A"),
            Hold("append A: s1 to s3", 40),
            Said("took write B"),
            Hold("append B: s1 to s3", 40),
            Said("acknowledged write B"),
        ],
        Stage,
        "Raft’s leader s1 sends each write to its followers: log replication. Writes A and B are now \
         committed, and acknowledged (acked) to their clients. Slow s3 lags.",
    ),
    Stop::new(
        &[Said("took write C"), Touch(&GESTURE), Do("crash 1")],
        Stage,
        "The leader takes write C, and crashes before C is replicated. Its heartbeats stop. Each follower waits \
         for a random time, its election timeout.",
    ),
    Stop::new(
        &[Said("started an election")],
        Stage,
        "The timeout of s2 fires first. Server s2 becomes a candidate and asks for votes: a leader election. Each \
         election has a number: this is term 2.",
    ),
    Stop::new(
        &[Judged(SURVIVED)],
        Stage,
        "Server s3 votes for s2. With its own vote, s2 has a majority and leads term 2. The committed writes A and \
         B are still there, and writes go on.",
    ),
    Stop::new(
        &[
            Ask(
                "The leader crashed in the middle of write C. Still no acknowledged write is lost.",
            ),
            From("early-ack"),
            Said("s3 replicated"),
            Skip,
            Judged(KEPT),
        ],
        Stage,
        "Raft acks a write only once a majority has it. From the start again, with a mistake: the leader acks B \
         at once, and crashes. The new leader has never seen B.",
    ),
    Stop::new(
        &[From("blind-vote"), Said("s2 discarded")],
        Stage,
        "Another mistake: votes without comparing logs. Write A is committed on s1 and s2, but s3 missed it. Still \
         s3 is elected, and overwrites A on s2.",
    ),
    Stop::new(
        &[From("blind-vote&mistake=none"), Said("crashed"), Skip, Said("no vote")],
        Stage,
        "The same crash with Raft’s rule: s2 refuses to vote for s3, which lacks A. Only a server that has A can get a majority, so A is safe.",
    ),
];

const EARLY: Stop = Stop::new(
    &[From("early-ack"), Judged(KEPT)],
    Law(KEPT),
    "The leader acknowledges write B and crashes before a follower has it. The next leader lacks B.",
);

const CHALLENGES: &[Challenge] = &[
    Challenge {
        key: "lose-a-write",
        title: "Lose a write",
        ask: "This leader acknowledges before it replicates. Crash one server so that an acknowledged write is lost.",
        task: Task {
            from: "steady&mistake=early-ack&latency=50",
            goals: &[Goal::Break(KEPT)],
            may: &["crash"],
            moves: 1,
            steps: 300,
        },
        goal_texts: &[],
        guess: None,
        hint: "Pause while a new write is on its way to the followers.",
        why: "Only the leader had the write. The followers elected one of themselves, and neither had seen it.",
    },
    Challenge {
        key: "two-leaders",
        title: "Two leaders",
        ask: "This is correct Raft. Make two servers lead at once, and then make one discard a write.",
        task: Task {
            from: "steady",
            goals: &[Goal::See(TWO), Goal::See(DISCARDED)],
            may: &["crash", "disconnect", "reconnect"],
            moves: 2,
            steps: 300,
        },
        goal_texts: &[],
        guess: Some(Guess {
            ask: "Two servers lead at once, and both take writes. Is an acknowledged write lost?",
            scene: "two-leaders",
            yes: Goal::Break(KEPT),
            why: "The old leader reaches no majority, so it acknowledges none of its writes. It later discards only writes that no client was promised.",
        }),
        hint: "A leader stops leading only when a message tells it of a higher term.",
        why: "The old leader took writes but reached no majority. It acknowledged none of them, so it may discard them.",
    },
    Challenge {
        key: "quick-failover",
        title: "A quick failover",
        ask: "No candidate wins here. Change two parameters so that a failover takes at most 200 ms on average. No \
              running leader may be replaced.",
        task: Task {
            from: "split-votes",
            goals: &[Goal::AtMost("gap", 0.2), Goal::Keep(DEPOSED)],
            may: &["timeout=", "jitter="],
            moves: 2,
            steps: 400,
        },
        goal_texts: &["A failover takes at most 0.2 s on average"],
        guess: Some(Guess {
            ask: "The timeout is doubled, still without jitter. Does the first vote split again?",
            scene: "split-votes&timeout=300",
            yes: Goal::See(SPLIT),
            why: "Without jitter, both followers still time out at the same instant. Each votes for itself, however \
             long the timeout is.",
        }),
        hint: "Jitter should be several latencies long. A timeout need only outlast the 75 ms between heartbeats.",
        why: "Jitter lets one candidate ask before the other times out. A shorter timeout notices the crash sooner.",
    },
];

pub(super) const TESTED: &[Tested] = &[
    Tested { law: KEPT, by: &[Seen(SURVIVED)] },
    Tested { law: ONE, by: &[Counted("elections", 1)] },
];

pub(super) const PRACTICE: Practice = Practice {
    scenario: Scenario::new("lifetime latency every elections", &[Work::Count("acknowledged")]),
    unlisted: &["lose-a-write"],
    ..Practice::NONE
};

pub const GUIDE: Guide = Guide {
    story: STORY,
    key_terms: "consensus, leader election, log replication, election timeout, term",
    ending: "Raft is a consensus algorithm: its servers agree on one log. A follower took over with the votes of a \
             majority. Acknowledged writes survived only when a majority \
        stored them and voters compared logs.",
    challenges: CHALLENGES,
    safeguards: &[
        Safeguard {
            under: "mistake=none",
            say: "A majority has every acknowledged write, and votes only for a server that has it too. \
                Without a majority, writes stop.",
            offer: "Acknowledge before replicating",
            without: EARLY,
        },
        Safeguard {
            under: "",
            say: "Only the timing protected the writes. A mistake shows when a server lacks a write at the crash.",
            offer: "Show a crash at the wrong moment",
            without: EARLY,
        },
    ],
    paced: &[
        "takeover",
        "steady",
        "early-ack",
        "blind-vote",
        "old-copies",
        "two-leaders",
        "split-votes",
        "no-majority",
        "five",
        "by-hand",
    ],
    ..lesson::GUIDE
};

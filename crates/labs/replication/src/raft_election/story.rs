//! Story, things to try, and challenges.

use super::lesson;
use super::properties::{DEPOSED, DISCARDED, KEPT, ONE, SPLIT, SURVIVED, TWO};
use lab_kit::guide::Go::{Do, From, Hold, Judged, Reaches, Rest, Said, Skip, Tab, Touch};
use lab_kit::guide::Look::{Figure, Law, Stage};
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
        "Raft’s leader s1 sends each write to its followers: log replication. A write is committed and \
         acknowledged (acked) once a majority has it: 2 of 3. Slow s3 lags.",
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
        &[From("early-ack"), Said("s3 replicated"), Skip, Judged(KEPT)],
        Stage,
        "From the start again, with a mistake: the leader acknowledges write B before it replicates B. It crashes. \
         The new leader has never seen B.",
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

pub const TRIES: &[Stop] = &[
    Stop::new(
        &[From("two-leaders"), Said("acknowledged write D")],
        Stage,
        "The leader is disconnected, and two servers lead for a while. Watch the writes: only the new leader can \
         acknowledge them.",
    ),
    Stop::new(
        &[From("split-votes"), Said("crashed"), Skip, Reaches("elections", 6.0)],
        Figure("elections"),
        "The timeouts have no jitter. Watch the terms rise: no candidate ever gets a second vote.",
    ),
    Stop::new(
        &[From("split-votes&mistake=no-vote"), Said("crashed"), Skip, Judged(ONE)],
        Law(ONE),
        "There is no jitter, and no vote either. Watch both followers declare themselves the leader of term 2.",
    ),
    Stop::new(
        &[From("old-copies"), Rest],
        Law(KEPT),
        "This leader counts the replicas of an earlier term’s write. Watch write A: it reaches two of three servers, \
         and is still replaced.",
    ),
    Stop::new(
        &[From("five"), Tab("many=runs:100,turn:timeout:100:500:5,show:gap")],
        Stage,
        "Measure the time without a leader under longer timeouts. It stays a little above one timeout, as the \
         formula says.",
    ),
    Stop::new(
        &[From("five"), Tab("many=runs:100,turn:jitter:30:150:5,show:split")],
        Stage,
        "Measure split votes under more jitter. They fall from 69 % to 5 %.",
    ),
];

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
    tries: &[
        "Two leaders at once",
        "Split votes",
        "Leaders without a vote",
        "A write from an earlier term",
        "How long a failover takes",
        "Jitter against split votes",
    ],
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
    tries: TRIES,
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

//! Story and challenges.

use super::lesson;
use super::properties::{
    ANSWERED, APART, FAILOVER, REPLICATED, REWEIGHTED, WHEN_JOINING, WHEN_LEAVING, WHEN_REWEIGHTED,
};
use lab_kit::guide::Go::{Do, From, InjectFault, Judged, Rest, Said, Skip, Touch};
use lab_kit::guide::{
    Challenge, Gesture, Goal, Guess, Guide, Look, Practice, Safeguard, Scenario, Stop, Task, Work,
};
use lab_kit::play::Evidence::Seen;
use lab_kit::play::Tested;

/// The ring alone, without the shares of the shards.
const RING: Look = Look::Topic("ring");

const GESTURE: Gesture = Gesture::own(
    "joining",
    "A fourth shard is to join. Its hash may fall anywhere. Which keys will move?",
    "Drag s4 onto the ring, and around it.",
);

/// The seed gives a ring on which four shards stand apart from each other and from the named keys.
const STORY: &[Stop] = &[
    Stop::new(
        &[From("strategy=modulo&shards=3&lookups=0"), Do("lookup:amy"), Skip, Rest],
        Look::Stage,
        "Three servers, called shards, share the keys. A key is turned into a number, its hash. \
         In modulo hashing, hash mod 3 (the remainder) picks the shard.",
    ),
    Stop::new(
        &[Do("add:1")],
        Look::Stage,
        "Shard s4 joins, so each hash is divided by 4. Most remainders change. Moving keys to their new shards is \
         rebalancing. Here three keys in four must move.",
    ),
    Stop::new(
        &[
            From("shards=3&virtual-nodes=1&points=seed&seed=4c49&lookups=0"),
            Do("lookup:amy"),
            Skip,
            Rest,
        ],
        RING,
        "Consistent hashing puts shards and keys on a hash ring, each at its hash. A key belongs to \
         the next shard clockwise. For “amy”, that is s2.",
    ),
    Stop::new(
        &[Touch(&GESTURE), Do("add:1")],
        Look::Topic("joining"),
        "Shard s4 takes only the keys between the shard before it and itself. All other keys stay. Drag s4 further: \
         that holds wherever its hash falls.",
    ),
    Stop::new(
        &[From("shards=4&virtual-nodes=1&points=seed&seed=4c49&lookups=0")],
        Look::Stage,
        "A real shard lands at its hash, at random. So the arcs are uneven. Shard s1 holds four times as many \
         keys as s2.",
    ),
    Stop::new(
        &[From("shards=4&virtual-nodes=30&points=seed&seed=4c49&lookups=0")],
        Look::Stage,
        "Give each shard 30 points, called virtual nodes. Long and short arcs cancel out, so \
         each shard holds about a quarter of all keys. The twelve shown are a new sample.",
    ),
    Stop::new(
        &[
            From("shards=4&virtual-nodes=1&points=seed&seed=4c49&lookups=0"),
            Do("lookup:amy"),
            Rest,
            Skip,
            Do("kill:4"),
            Do("lookup:amy"),
            Judged(ANSWERED),
        ],
        RING,
        "Back to one point each. Now s4, the owner of “amy”, crashes. The lookup of “amy” fails, and so \
         does that of every other key on the arc of s4.",
    ),
];

const CHALLENGES: &[Challenge] = &[
    Challenge {
        key: "grow-cheaply",
        title: "Grow cheaply",
        ask: "A fourth shard joins. Choose a strategy under which no key moves between \
              the three old shards.",
        task: Task {
            from: "three-and-a-fourth",
            goals: &[Goal::Keep(WHEN_JOINING)],
            may: &["strategy="],
            moves: 1,
            steps: 50,
        },
        goal_texts: &[],
        guess: Some(Guess {
            ask: "Under modulo hashing, one shard joins 100 others. Do more than half of the keys \
                  move?",
            scene: "three-and-a-fourth&shards=100",
            yes: Goal::AtLeast("moved_percent", 50.0),
            why: "A key stays only if hash ÷ 100 and hash ÷ 101 leave the same remainder. That is true \
             of about one key in 101.",
        }),
        hint: "The position of a key must not depend on the number of shards.",
        why: "A consistent strategy leaves each key in place unless the new shard takes it. \
              Modulo hashing assigns all keys again.",
    },
    Challenge {
        key: "even-load",
        title: "Even the load",
        ask: "The fullest of eight shards holds 2.6 times its share. Change one parameter so that no \
              shard holds more than 1.15 times its share.",
        task: Task {
            from: "virtual-nodes=1&seed=7",
            goals: &[Goal::AtMost("peak_to_mean", 1.15)],
            may: &["keys=", "virtual-nodes=", "replicas="],
            moves: 1,
            steps: 50,
        },
        goal_texts: &["The fullest shard holds at most 1.15 times its share"],
        guess: Some(Guess {
            ask: "Each shard has one point on the ring. Do ten times as many keys make the load \
                  even?",
            scene: "virtual-nodes=1&keys=100000&seed=7",
            yes: Goal::AtMost("peak_to_mean", 1.15),
            why: "A shard’s share is the length of its arc. More keys fill the same uneven arcs, so \
             the shares stay uneven.",
        }),
        hint: "The keys are spread evenly around the ring. The lengths of the arcs are not even.",
        why: "With many virtual nodes, a shard’s long and short arcs cancel out. Four times as \
              many points halve the spread.",
    },
    Challenge {
        key: "both-copies",
        title: "Kill both replicas",
        ask: "Every key has two replicas on these eight shards. Kill two shards so that a lookup \
              fails.",
        task: Task {
            from: "virtual-nodes=1&replicas=2&keys=1000&seed=7",
            goals: &[Goal::Break(ANSWERED)],
            may: &["kill:"],
            moves: 2,
            steps: 1_000,
        },
        goal_texts: &[],
        guess: None,
        hint: "The second replica is on the next shard clockwise. Begin with a shard that holds many \
               keys.",
        why: "Neighbours on the ring hold replicas of the same keys. So real systems put the replicas \
              in zones that seldom fail together.",
    },
];

const SAFEGUARDS: &[Safeguard] = &[
    Safeguard {
        under: "replicas=1",
        say: "Only luck protects the cluster. No client has asked for a key of the dead shard yet.",
        offer: "Ask for a dead shard’s key",
        without: Stop::new(
            &[From("shards=4&virtual-nodes=100&lookups=0"), Do("kill:3"), Do("lookup:alice")],
            Look::Law(ANSWERED),
            "The only copy of “alice” is on the dead shard, so the lookup fails.",
        ),
    },
    Safeguard {
        under: "",
        say: "The dead shard’s keys have replicas on other shards. These shards answer instead.",
        offer: "Try it without replicas",
        without: Stop::new(
            &[From("one-zone-dies&replicas=1&cues="), InjectFault, Said("no shard answered")],
            Look::Law(ANSWERED),
            "Each key has one copy. A shard dies, and lookups of its keys fail.",
        ),
    },
];

pub(super) const TESTED: &[Tested] = &[
    Tested {
        law: "Every key has exactly one owner",
        by: &[
            Seen("A key’s owner answers a lookup"),
            Seen("A shard leaves, and its keys move"),
            Seen("A shard joins, and keys move to it"),
        ],
    },
    Tested { law: APART, by: &[Seen(REPLICATED)] },
    Tested { law: WHEN_LEAVING, by: &[Seen("A shard leaves, and its keys move")] },
    Tested { law: WHEN_JOINING, by: &[Seen("A shard joins, and keys move to it")] },
    Tested { law: WHEN_REWEIGHTED, by: &[Seen(REWEIGHTED)] },
    Tested { law: ANSWERED, by: &[Seen("A key’s owner answers a lookup"), Seen(FAILOVER)] },
];

pub(super) const PRACTICE: Practice = Practice {
    scenario: Scenario::new("shards keys weights lookups points", &[Work::Count("answered")]),
    ..Practice::NONE
};

pub(super) const GUIDE: Guide = Guide {
    story: STORY,
    key_terms: "consistent hashing, hash ring, rebalancing, virtual nodes, replica",
    ending: "A fourth shard moved three quarters of the keys under modulo hashing, and about one quarter on the ring. So a cluster can grow cheaply. But when a shard crashes, its keys cannot be read.",
    challenges: CHALLENGES,
    safeguards: SAFEGUARDS,
    paced: &[
        "by-hand",
        "thousand",
        "before-and-after",
        "a-fourth-on-the-ring",
        "jump-hashing",
        "maglev-hashing",
    ],
    ..lesson::GUIDE
};

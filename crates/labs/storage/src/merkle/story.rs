//! Story and challenges.

use super::lesson;
use super::model::{FOUND, REPAIRED, SOUND, THRIFTY};
use lab_kit::guide::Go::{self, Do, From, Rest, Said, Skip, Touch};
use lab_kit::guide::Goal::{AtLeast, AtMost, Break, Keep};
use lab_kit::guide::Look::{Law, Stage};
use lab_kit::guide::{
    Challenge, Gesture, Guess, Guide, Look, Practice, Safeguard, Scenario, Stop, Task, Work,
};
use lab_kit::play::Evidence::Seen;
use lab_kit::play::Tested;

const SENT: Go = Said("A sends");

const GESTURE: Gesture = Gesture::press(
    Look::Named("≠"),
    "The roots differ. Which half of the keys has the difference?",
    "Press the root to compare the two hashes below it.",
);

const STORY: &[Stop] = &[
    Stop::new(
        &[From("small"), Said("misses")],
        Stage,
        "Two replicas, A and B, hold copies of 16 keys. B misses one write. Neither knows which key differs. A \
         background repair, called anti-entropy, must find it.",
    ),
    Stop::new(
        &[Said("level 0")],
        Stage,
        "Each replica computes a hash, a short fingerprint, of every key. It hashes these in pairs, up to one root \
         hash: a Merkle tree. The roots differ, so some key differs.",
    ),
    Stop::new(
        &[Touch(&GESTURE), Said("level 1")],
        Stage,
        "B asks for the two hashes below the root. One is equal on both replicas. That rules out eight keys, and none of them was sent.",
    ),
    Stop::new(
        &[SENT],
        Stage,
        "B follows the hashes that differ down to one leaf. A sends that one key, and the replicas are equal \
         again. The tree still shows the path that B took.",
    ),
    Stop::new(
        &[From("million"), Said("level 0"), Skip, SENT],
        Stage,
        "Now a million keys. Each row zooms into the half that differs. The root and two hashes on each of 20 levels find the key: 41 hashes.",
    ),
    Stop::new(
        &[From("big-leaves"), Said("level 12"), Skip, SENT],
        Stage,
        "That tree has two million nodes. A smaller tree saves memory, but each leaf covers more keys. Here A \
         sends 32 keys to repair one, which is called overstreaming.",
    ),
    Stop::new(
        &[From("everything"), Said("misses"), Skip, Said("level 4")],
        Stage,
        "Here B has missed every write, so each of its hashes differs from A’s. Nothing is ruled \
         out: B compares 31 hashes, and A must still send all 16 keys.",
    ),
];

const CHALLENGES: &[Challenge] = &[
    Challenge {
        key: "few-hashes",
        title: "Few hashes",
        ask: "Repair one key in a million with at most 35 hashes, and send at most 10 keys.",
        task: Task {
            from: "million",
            goals: &[AtMost("hashes", 35.0), AtMost("sent", 10.0)],
            may: &["depth="],
            moves: 1,
            steps: 60,
        },
        goal_texts: &["At most 35 hashes are compared", "At most 10 keys are sent"],
        guess: Some(Guess {
            ask: "One key in a thousand costs 21 hashes. Does one key in a million cost at least 100?",
            scene: "million",
            yes: AtLeast("hashes", 100.0),
            why: "Twice the keys need one more level, and a level costs two hashes. A thousand times the keys \
         need ten more levels: 41 hashes in all.",
        }),
        hint: "Each level less saves two hashes, and doubles the keys in a leaf.",
        why: "At depth 17, the descent takes 35 hashes, and a leaf has 8 keys.",
    },
    Challenge {
        key: "hide-a-write",
        title: "Hide a write",
        ask: "These trees hash values without their keys, and combine the hashes by XOR. With at most two writes, make the repair miss a difference.",
        task: Task {
            from: "small&mistake=xor",
            goals: &[Break(FOUND)],
            may: &["write"],
            moves: 2,
            steps: 80,
        },
        goal_texts: &[],
        guess: None,
        hint: "Pause the run. Write two different keys before the next repair begins.",
        why: "Both keys have the same value, so the same hash. A number XOR itself is zero, as if nothing had changed. Hashing the key too prevents this.",
    },
    Challenge {
        key: "far-apart",
        title: "Far apart",
        ask: "The replicas are far apart. Send only the key that differs, after at most 8 round trips and 60 hashes.",
        task: Task {
            from: "big-leaves",
            goals: &[Keep(THRIFTY), AtMost("trips", 8.0), AtMost("hashes", 60.0)],
            may: &["depth=", "children="],
            moves: 2,
            steps: 60,
        },
        goal_texts: &["The hashes need at most 8 round trips", "At most 60 hashes are compared"],
        guess: None,
        hint: "First give each key its own leaf. Then raise the branching factor.",
        why: "Eight children halve the range three times in one round trip. Sixteen would cost 81 hashes.",
    },
];

pub(super) const TESTED: &[Tested] = &[
    Tested { law: SOUND, by: &[Seen("Equal hashes rule a range out")] },
    Tested { law: THRIFTY, by: &[Seen(REPAIRED)] },
];

pub(super) const PRACTICE: Practice = Practice {
    scenario: Scenario::new("missed keys neighbours", &[Work::Seen(REPAIRED)]),
    ..Practice::NONE
};

pub const GUIDE: Guide = Guide {
    story: STORY,
    key_terms: "Merkle tree, root hash, leaf, anti-entropy, replicas",
    ending: "One equal hash rules out a whole range. So 41 hashes found one key in a million, and only that key was sent.",
    challenges: CHALLENGES,
    safeguards: &[Safeguard {
        under: "mistake=none",
        say: "Each repair builds its trees from the disk. The flipped bit changes every hash above it, so the next repair finds it.",
        offer: "Try it with a cached tree",
        without: Stop::new(
            &[From("small&mistake=cached"), Rest, Skip, Do("flip 3"), Rest],
            Law(FOUND),
            "The cached tree knows only of writes. The roots are equal, and the damaged key stays.",
        ),
    }],
    paced: &["by-hand", "cached-by-hand", "small", "everything", "xor"],
    ..lesson::GUIDE
};

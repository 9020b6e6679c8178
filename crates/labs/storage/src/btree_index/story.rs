//! Story and challenges.

use super::lesson;
use super::properties::{EDGE, FOUND, READ};
use lab_kit::guide::Go::{Ask, Do, From, InjectFault, Reaches, Rest, Said, Skip, Touch};
use lab_kit::guide::{
    Challenge, Gesture, Goal, Guess, Guide, Look, Practice, Safeguard, Scenario, Stop, Task, Work,
};
use lab_kit::play::Evidence::Seen;
use lab_kit::play::Tested;

const THOUSAND: &str = "four-keys&rows=1000&batch=20";

/// Pages of three or four rows, whose keys can be read.
const SMALL_PAGES: &str = "page=128&row=16&batch=1&rate=1&rows=60&seed=7";
const SMALL_POOL: &str = "page=128&row=16&batch=1&rate=1&rows=60&pool=8&seed=7";

const GESTURE: Gesture = Gesture::press(
    Look::Named("root"),
    "A random key, a UUIDv4, may belong in any leaf. Some of these leaves are full.",
    "Press the root to insert one more key.",
);

const STORY: &[Stop] = &[
    Stop::new(
        &[From(SMALL_PAGES), Said("UUIDv4: row 36,"), Skip, Said("UUIDv4: row 38,")],
        Look::Topic("counted"),
        "A database index is a B+ tree of pages. Its leaves hold the sorted keys, here with their \
         rows. The root and the inner pages lead a new key to its leaf.",
    ),
    Stop::new(
        &[Said("auto-increment*added at the end")],
        Look::Topic("counted"),
        "Sequential keys, which count up, always go to the last leaf. When that leaf is full, a new one begins. \
         The leaves before it stay full.",
    ),
    Stop::new(
        &[
            From(SMALL_PAGES),
            Said("UUIDv4: row 18,"),
            Skip,
            Touch(&GESTURE),
            Said("UUIDv4*1 page split"),
        ],
        Look::Topic("random"),
        "A random key, a UUIDv4, may belong in any leaf. A full leaf is divided into two leaves with free space: a \
         page split.",
    ),
    Stop::new(
        &[
            Ask(
                "A table with random keys outgrows its cache, the buffer pool. Many inserts must then \
                 read a page from the slow disk.",
            ),
            From(SMALL_POOL),
            Said("UUIDv4: row 37,"),
            Skip,
            Said("UUIDv4*row*, 1 page read"),
        ],
        Look::Topic("pool"),
        "The buffer pool keeps only 8 pages of each tree in memory here. The last leaf is always among them. The \
         leaf of a random key must often be read from disk first.",
    ),
    Stop::new(
        &[From("four-keys"), Reaches("auto_pages", 187.0), Skip, Rest],
        Look::Stage,
        "The bars are leaves. After 2,000 rows, random keys have cost about 1,500 reads from disk. Sequential \
         keys, and \
         ids that begin with the time, have cost none.",
    ),
    Stop::new(
        &[Do("look-up:recent")],
        Look::Stage,
        "Now the 100 newest rows are looked up. Under ascending keys they lie together, in memory. \
         Under random keys they are scattered over the whole tree.",
    ),
    Stop::new(
        &[From("everything-fits"), Reaches("auto_pages", 187.0), Skip, Rest],
        Look::Stage,
        "With memory for every page, random keys read nothing from disk either. They only waste \
         space: their leaves are 72 % full.",
    ),
];

const CHALLENGES: &[Challenge] = &[
    Challenge {
        key: "no-disk",
        title: "No disk",
        ask: "Insert 1,000 rows without reading any page from disk, even under random keys. \
              Change one parameter.",
        task: Task {
            from: THOUSAND,
            goals: &[Goal::Keep(READ)],
            may: &["pool=", "split=", "fill="],
            moves: 1,
            steps: 100,
        },
        goal_texts: &[],
        guess: Some(Guess {
            ask: "Each pool holds only eight pages. Do 1,000 rows with sequential keys read more \
                  than ten pages from disk?",
            scene: "four-keys&rows=1000&batch=20&pool=8",
            yes: Goal::AtLeast("auto_reads", 0.011),
            why: "Sequential keys use only the path from the root to the last leaf. These few pages stay in \
         memory, even in a pool of eight.",
        }),
        hint: "How many pages does the tree of UUIDv4 have at the end?",
        why: "A random key may need any page, so the whole tree must fit in memory. Ascending \
              keys need only the path to the last page.",
    },
    Challenge {
        key: "pack-the-pages",
        title: "Pack the pages",
        ask: "Random keys leave their pages about 70 % full. With one action, make them at least \
              95 % full at the end.",
        task: Task {
            from: THOUSAND,
            goals: &[Goal::AtLeast("uuid4_fill", 95.0)],
            may: &["insert", "load", "rebuild", "pool"],
            moves: 1,
            steps: 100,
        },
        goal_texts: &["The pages of random keys are at least 95 % full"],
        guess: None,
        hint: "Sorted rows fill pages. Random rows that come afterwards split them again.",
        why: "Rows that are written in the order of their keys fill page after page. So sort a \
              bulk load, or rebuild the index after it.",
    },
    Challenge {
        key: "late-rows",
        title: "Late rows",
        ask: "Rows arrive a little out of order, and sequential keys leave their pages half empty. \
              Change one parameter to fill them to 80 %.",
        task: Task {
            from: "a-little-late&rows=1000",
            goals: &[Goal::AtLeast("auto_fill", 80.0)],
            may: &["fill=", "pool=", "workers="],
            moves: 1,
            steps: 150,
        },
        goal_texts: &["The pages of sequential keys are at least 80 % full"],
        guess: None,
        hint: "A late row belongs on a page that was just left behind. Is there room for it?",
        why: "A little free space takes the late rows without a split. So aiming at 90 % gives \
              fuller pages than aiming at 100 %.",
    },
];

const SAFEGUARDS: &[Safeguard] = &[Safeguard {
    under: "",
    say: "A page that leaves the pool is kept on disk, so every row is \
          still found. A small pool costs only speed.",
    offer: "See what it costs",
    without: Stop::new(
        &[
            From("four-keys"),
            Reaches("uuid4_pages", 30.0),
            Skip,
            InjectFault,
            Reaches("uuid4_reads", 0.2),
        ],
        Look::Figure("uuid4_reads"),
        "The pools shrink to six pages. Most rows with random keys now read a page from disk.",
    ),
}];

pub(super) const TESTED: &[Tested] = &[
    Tested { law: FOUND, by: &[Seen("A page is split")] },
    Tested { law: EDGE, by: &[Seen("A page is split")] },
    Tested {
        law: "No buffer pool exceeds its capacity",
        by: &[Seen(READ), Seen("A changed page is written to make room")],
    },
];

pub(super) const PRACTICE: Practice = Practice {
    scenario: Scenario::new(
        "row late rows rate batch workers",
        &[Work::State("rows made", |machine| {
            Some(kernel::World::<super::IndexPages>::frame(machine, machine.now())?.state.next)
        })],
    ),
    ..Practice::NONE
};

pub(super) const GUIDE: Guide = Guide {
    story: STORY,
    key_terms: "B+ tree, sequential keys, page split, buffer pool, write amplification",
    ending: "Random keys became slow when their index outgrew the buffer pool. Nearly every small row then cost \
             the write of a whole page: write amplification.",
    challenges: CHALLENGES,
    safeguards: SAFEGUARDS,
    paced: &["one-tree", "small-pool", "every-order"],
    ..lesson::GUIDE
};

//! Story and challenges.

use super::lesson;
use super::properties::{
    COMPLETE, IDS_ARE_UNIQUE, IDS_INCREASE, IN_TIME, NEWEST_FIRST, NO_REPEAT, NO_SKIP, PARTIAL,
};
use lab_kit::guide::Go::{Ask, Clock, Do, From, Judged, Main, Said, Skip, Touch};
use lab_kit::guide::{
    Challenge, Gesture, Goal, Guess, Guide, Look, Practice, Safeguard, Scenario, Stop, Task, Work,
};
use lab_kit::play::Evidence::{Counted, Seen};
use lab_kit::play::Tested;

const HOLE: Stop = Stop::new(
    &[From("hasty"), Judged(COMPLETE)],
    Look::Law(COMPLETE),
    "Readers are sent to Bob’s new shard before his posts are there. That shard answers, so the \
     application notices no hole.",
);

/// The speed at which messages are shown: one takes 1.2 seconds on its way.
const SLOW_MOTION: f64 = 0.25;

const GESTURE: Gesture = Gesture::press(
    Look::Named("Application"),
    "Back to ids by time. Ada has read page 1. What if a post arrives before she reads page 2?",
    "Press the application to post.",
);

const STORY: &[Stop] = &[
    Stop::new(
        &[
            From("by-hand&cues=&first-posts=0&tick=500&jitter=0&rows=3"),
            Do("post 0"),
            Said("stores"),
            Main,
            Said("acknowledged"),
        ],
        Look::Stage,
        "Posts are split over databases, called shards. The shard key, here the author, picks one. Ada’s post goes \
         to shard 2, which makes an id from the time and its own number.",
    ),
    Stop::new(
        &[Do("post 1"), Said("acknowledged"), Do("post 0"), Said("acknowledged")],
        Look::Stage,
        "Bob writes on shard 1 and gets 272. Then Ada gets 800. The shards never ask each \
         other, yet later posts have greater ids.",
    ),
    Stop::new(
        &[Do("home 0"), Clock(SLOW_MOTION), Said("gets page 1")],
        Look::Stage,
        "Ada reads her timeline. The application asks both shards and merges their posts by id, newest first: 800, \
         272, 32. This is called scatter-gather.",
    ),
    Stop::new(
        &[
            From("by-hand&cues=&first-posts=0&jitter=0&rows=3&keys=auto-increment"),
            Clock(SLOW_MOTION),
            Do("post 0"),
            Said("acknowledged"),
            Do("post 1"),
            Said("acknowledged"),
            Do("home 0"),
            Said("1 missing"),
        ],
        Look::Law(IDS_ARE_UNIQUE),
        "Suppose each shard counts 1, 2, 3 instead. Both posts get the id 1. The application \
         takes them for one post, and Ada’s is missing.",
    ),
    Stop::new(
        &[
            From("offset-repeats&cues=&jitter=0"),
            Do("home 0"),
            Said("gets page 1"),
            Skip,
            Clock(SLOW_MOTION),
            Touch(&GESTURE),
            Do("post 0"),
            Said("acknowledged"),
            Do("next 0"),
            Said("gets page 2"),
        ],
        Look::Law(NO_REPEAT),
        "Back to ids by time. Offset pagination fetches page 2 with “skip two rows”. A new post has pushed \
         all rows down, so Ada reads post 800 twice.",
    ),
    Stop::new(
        &[
            Ask(
                "A new post pushed all rows down, so page 2 repeated a post that Ada had already read.",
            ),
            From("cursor&cues=&jitter=0"),
            Do("home 0"),
            Said("gets page 1"),
            Skip,
            Clock(SLOW_MOTION),
            Do("post 0"),
            Said("acknowledged"),
            Do("next 0"),
            Said("gets page 2"),
        ],
        Look::Stage,
        "Cursor pagination asks for “posts with ids below 800” instead. A new post cannot change that result, so \
         no row comes twice.",
    ),
    Stop::new(
        &[
            From("by-hand&jitter=0&rows=3"),
            Said("gets page 1"),
            Skip,
            Do("add"),
            Clock(SLOW_MOTION),
            Said("has moved"),
        ],
        Look::Stage,
        "Shard 3 joins, and users move to it: this is resharding. Bob’s posts are copied first, and only then are \
         readers sent there. \
         The posts keep their ids.",
    ),
];

const CHALLENGES: &[Challenge] = &[
    Challenge {
        key: "keep-the-order",
        title: "Keep the order",
        ask: "Bob moves to a shard whose clock is behind, and writes there. Change one parameter so \
              that his new post gets a greater id than his old ones.",
        task: Task {
            from: "skew",
            goals: &[Goal::Keep(IDS_INCREASE)],
            may: &["paging=", "moving=", "floor="],
            moves: 1,
            steps: 50,
        },
        goal_texts: &[],
        guess: Some(Guess {
            ask: "Bob’s new shard has a clock that is behind. Can his next post sort below his \
                  older posts?",
            scene: "skew",
            yes: Goal::Break(IDS_INCREASE),
            why: "An id begins with the time on its shard’s clock. The new shard’s clock is behind, so \
         Bob’s newest post gets a smaller id.",
        }),
        hint: "The new shard has to know how far Bob’s ids have come.",
        why: "Bob’s last id moves along with his posts. The new shard makes only greater ids, \
              whatever its clock says.",
    },
    Challenge {
        key: "a-silent-hole",
        title: "A silent hole",
        ask: "Here readers are sent to a user’s new shard before the posts are copied. Make a \
              page lack a post without a warning.",
        task: Task {
            from: "hasty&cues=&jitter=0",
            goals: &[Goal::Break(COMPLETE)],
            may: &["add", "remove", "crash", "home"],
            moves: 2,
            steps: 100,
        },
        goal_texts: &[],
        guess: None,
        hint: "Make a user move, and read a timeline before the copy arrives.",
        why: "The new shard answers “no posts”, which looks like a complete response. So copy \
              first, and switch afterwards.",
    },
    Challenge {
        key: "never-read",
        title: "Skip a post",
        ask: "Ada is reading page 1, and pages are fetched by offset. Make her skip a post.",
        task: Task {
            from: "by-hand&paging=offset&jitter=0",
            goals: &[Goal::Break(NO_SKIP)],
            may: &["post", "delete", "next"],
            moves: 2,
            steps: 100,
        },
        goal_texts: &[],
        guess: None,
        hint: "Wait for page 1. What makes the older rows move up before she opens the next page?",
        why: "A deletion moves every older row up by one. The first row of page 2 slips onto page \
              1, which Ada has already read.",
    },
];

const SAFEGUARDS: &[Safeguard] = &[
    Safeguard {
        under: "patience=0",
        say: "A crashed shard keeps its posts on disk. The application waits for that shard, so \
              no page comes with a hole.",
        offer: "See a page with a hidden hole",
        without: HOLE,
    },
    Safeguard {
        under: "",
        say: "A crashed shard keeps its posts on disk. The application notices the missing response \
              and marks the page as incomplete.",
        offer: "See a page with a hidden hole",
        without: HOLE,
    },
];

pub(super) const TESTED: &[Tested] = &[
    Tested { law: IDS_ARE_UNIQUE, by: &[Seen("A second post is stored")] },
    Tested { law: IDS_INCREASE, by: &[Seen("A user writes a second post")] },
    Tested { law: COMPLETE, by: &[Seen("A page from several shards is complete"), Seen(PARTIAL)] },
    Tested { law: NEWEST_FIRST, by: &[Counted("pages", 1)] },
    Tested { law: IN_TIME, by: &[Seen("A second post is stored")] },
    Tested { law: NO_REPEAT, by: &[Seen("A reader opens the next page")] },
    Tested { law: NO_SKIP, by: &[Seen("A reader opens the next page")] },
];

pub(super) const PRACTICE: Practice = Practice {
    scenario: Scenario::new(
        "shards skew users follows first-posts kept rows pages writes deletes reads joins-after \
     delay jitter tick preload virtual-nodes",
        &[Work::Count("standing"), Work::Count("pages")],
    ),
    ..Practice::NONE
};

pub(super) const GUIDE: Guide = Guide {
    story: STORY,
    key_terms: "shard key, scatter-gather, offset pagination, cursor pagination, resharding",
    ending: "No server numbered all posts. Ids that begin with the time were enough to merge a timeline, to page through it, and to move a user.",
    challenges: CHALLENGES,
    safeguards: SAFEGUARDS,
    paced: &[
        "write",
        "write-and-page",
        "at-work",
        "by-hand",
        "offset-repeats",
        "offset-skips",
        "cursor",
        "collision",
        "stride",
        "hasty",
        "skew",
        "floor",
    ],
    ..lesson::GUIDE
};

//! Story and challenges.

use super::lesson;
use super::properties::{FALSE_POSITIVE, NEVER_FREE, NEVER_TAKEN};
use super::rates::{EXPECTED, FREE, MEMORY, REPLIES};
use lab_kit::guide::Go::{self, Ask, From, InjectFault, Judged, Main, Reaches, Said, Skip, Touch};
use lab_kit::guide::Goal::{AtMost, Break, See};
use lab_kit::guide::Look::{Law, Stage, Topic};
use lab_kit::guide::{
    Challenge, Gesture, Guess, Guide, Look, Practice, Safeguard, Scenario, Stop, Task, Work,
};
use lab_kit::play::Evidence::{Remembered, Seen};
use lab_kit::play::Tested;

const ANN_LEAVES: Go = Said("ann is removed");

const GESTURE: Gesture = Gesture::press(
    Look::Named("ann"),
    "The name ann is taken. Now she wants to leave. Can the server just clear her three bits?",
    "Press ann in the database to delete her name.",
);

const STORY: &[Stop] = &[
    Stop::new(
        &[From("eight-names"), Said("ann is signed up")],
        Stage,
        "A Bloom filter is a bit array: a row of bits, all 0 at first. The user ann signs up. Three hash functions \
         turn the name into three \
         numbers. Those bits become 1.",
    ),
    Stop::new(
        &[Said("ann is taken")],
        Stage,
        "Seven more names sign up. Is ann free? All three bits are 1, so the filter says “perhaps taken”. The \
         server asks the database to be sure.",
    ),
    Stop::new(
        &[Said("zoe")],
        Topic("ask zoe"),
        "Is zoe free? One of the three bits is 0, and a sign-up would have set it. So zoe is free for sure, and the \
         slow database is not asked.",
    ),
    Stop::new(
        &[Said("mia")],
        Topic("ask mia"),
        "The name mia is free too, but dan, gus and hal have set all its bits. This is a false positive. It costs one \
         needless database lookup.",
    ),
    Stop::new(
        &[
            From("clear-bits"),
            Said("ann is taken"),
            Skip,
            Touch(&GESTURE),
            ANN_LEAVES,
            Main,
            Judged(NEVER_FREE),
        ],
        Stage,
        "Now ann leaves, and the server clears those three bits. But bob needs bit 10 too. \
         The taken name bob is now called free: a false negative.",
    ),
    Stop::new(
        &[From("counting"), Said("ann is taken"), Skip, ANN_LEAVES, Main, Said("bob is taken")],
        Stage,
        "A counting filter has a counter for each bit. When ann leaves, counter 10 goes from 2 to 1, and bob is still \
         found. It takes four times the memory.",
    ),
    Stop::new(
        &[
            Ask(
                "Each false positive, such as mia, costs a needless database lookup. The server needs \
                 far fewer of them.",
            ),
            From("million"),
            Reaches(FREE, 49_900.0),
            Skip,
            Reaches(FREE, 50_000.0),
            Said("has a 0"),
        ],
        Topic("size"),
        "A million names, with 10 bits per name and 7 hashes, take 1.25 MB. The false positive rate is 0.8 %: only \
         that share of the free names reaches the database.",
    ),
];

const CHALLENGES: &[Challenge] = &[
    Challenge {
        key: "fool",
        title: "Fool the filter",
        ask: "Find a false positive. Type free names until all bits of one are 1, and then press Ask.",
        task: Task {
            from: "filled=on&visitors=off&seed=3",
            goals: &[See(FALSE_POSITIVE)],
            may: &["ask"],
            moves: 1,
            steps: 10,
        },
        goal_texts: &[],
        guess: None,
        hint: "Typing costs no move. Add one letter after another: about every fifth name is a false positive.",
        why: "Other names have set all its bits. The filter stores no names, so it cannot tell who set a bit.",
    },
    Challenge {
        key: "hide",
        title: "Hide a name",
        ask: "This server clears the bits of a name that leaves. Remove one name. Then ask for a taken name that is \
              now called free.",
        task: Task {
            from: "mistake=clear-bits&filled=on&visitors=off&seed=23",
            goals: &[Break(NEVER_FREE)],
            may: &["remove", "ask"],
            moves: 2,
            steps: 10,
        },
        goal_texts: &[],
        guess: Some(Guess {
            ask: "No name is removed, but the filter is far too full. Can it call a taken name free?",
            scene: "names=16&bits=1&filled=on&seed=1",
            yes: Break(NEVER_FREE),
            why: "A sign-up only turns bits to 1, so the bits of a taken name stay 1. A full filter is useless, but never hides a \
     name.",
        }),
        hint: "Look for a bit at which the lines of two names meet. Type one of them, and press Remove.",
        why: "A bit does not know how many names need it. Clearing it for one name hides all the others.",
    },
    Challenge {
        key: "one-percent",
        title: "Size a filter",
        ask: "Size a filter for 1,000 names. Set Bits per name and Hashes, so that at most 1 % false positives are \
              expected in 1,250 bytes.",
        task: Task {
            from: "names=1000&bits=4&hashes=1&seed=1",
            goals: &[AtMost(EXPECTED, 1.0), AtMost(MEMORY, 1_250.0)],
            may: &["bits=", "hashes="],
            moves: 2,
            steps: 30,
        },
        goal_texts: &[
            "At most 1 % false positives are expected",
            "The filter needs at most 1,250 bytes",
        ],
        guess: None,
        hint: "A byte has 8 bits. The best number of hashes is about 0.7 times the bits per name. \
               The tab Play has a calculator below the picture.",
        why: "Ten bits per name are the most that fit. Seven hashes set half of them, and give the lowest rate: 0.82 \
              %.",
    },
];

pub(super) const TESTED: &[Tested] = &[
    Tested {
        law: NEVER_FREE,
        by: &[Remembered(|machine| {
            let frame = kernel::World::<super::BloomFilter>::frame(machine, machine.now());
            frame.is_some_and(|frame| frame.state.tally.0.replies > frame.state.tally.0.free)
        })],
    },
    Tested { law: NEVER_TAKEN, by: &[Seen(FALSE_POSITIVE)] },
];

pub(super) const PRACTICE: Practice = Practice {
    scenario: Scenario::new("names writers filled visitors", &[Work::Count(REPLIES)]),
    ..Practice::NONE
};

pub const GUIDE: Guide = Guide {
    story: STORY,
    key_terms: "bit array, hash functions, false positive, false negative, false positive rate",
    ending: "One bit that is 0 proves that a name is free. Bits that are 1 prove nothing, so the database decides. On \
             the tab Play you can sign up a name of your own, and a calculator sizes a filter for you.",
    challenges: CHALLENGES,
    safeguards: &[Safeguard {
        under: "kind=counting&mistake=none",
        say: "The shared counter knows that another name still needs it, so it stays above 0.",
        offer: "Try it without counters",
        without: Stop::new(
            &[From("filled=on&seed=fbb2e1"), InjectFault, Judged(NEVER_FREE)],
            Law(NEVER_FREE),
            "A plain bit is cleared for both names, and bob is called free.",
        ),
    }],
    paced: &["by-hand"],
    ..lesson::GUIDE
};

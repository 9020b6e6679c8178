//! Story and challenges.

use super::lesson;
use super::model::{Chat, Policy};
use super::properties::{NO_DOUBLE, NO_GAP, NO_LOSS, NOTHING_LOST, RECOGNISED, SAME_ORDER, WITHIN};
use lab_kit::guide::Go::{Ask, Clock, Do, Events, From, Judged, Main, Rest, Said, Skip, Touch};
use lab_kit::guide::{
    Challenge, Gesture, Goal, Guess, Guide, Hazard, Look, Practice, Safeguard, Scenario, Stop,
    Task, Work,
};
use lab_kit::play::Evidence::{Marked, Seen};
use lab_kit::play::Tested;

/// A1 has reached the server when the connection breaks, and A2 has not.
const TWO_AND_A_CUT: &str = "never-again&cues=Ssay%201_1.jag0Ssay%201_Scut%201";

/// A scene in which Ada's connection breaks after A1 has arrived, and she is back before it is stored.
macro_rules! cut_after_arrival {
    ($preset:literal) => {
        From(concat!($preset, "&storing=2000&cues=Ssay%201_1.jag0Scut%201"))
    };
}

/// With this seed, A1 takes twice as long to reach Bob as A2, and Ada receives both in order.
const OVERTAKING: &str = "no-order&seed=75&cues=Ssay%201_.8kn4Ssay%201";

/// The topic whose picture has a track for each message to Bob.
pub(super) const RACE: &str = "race";

const EARLY: Stop = Stop::new(
    &[From("early-ack"), Judged(NO_LOSS)],
    Look::Law(NO_LOSS),
    "The server acknowledges A1 and crashes before it has stored it. Ada will not resend A1, so \
     it is lost.",
);

const GESTURE: Gesture = Gesture::press(
    Look::Part(".wires > * > *"),
    "Once more, Ada sends A1. It travels over her connection to the server.",
    "Press her connection to cut it.",
);

const STORY: &[Stop] = &[
    Stop::new(
        &[From("by-hand&cues="), Do("say 2"), Rest, Do("say 1"), Rest],
        Look::Stage,
        "Bob sends B1, and Ada answers A1. The server stores each message in its log, then \
         sends it to both. A check mark is the acknowledgement: it is stored.",
    ),
    Stop::new(
        &[
            From("never-again"),
            Said("Ada sends A1"),
            Skip,
            Clock(0.12),
            Touch(&GESTURE),
            Said("A1 is lost"),
        ],
        Look::Stage,
        "This time Ada’s connection breaks while A1 is in flight. Her client never resends, so A1 \
         is lost. That is “at most once” delivery.",
    ),
    Stop::new(
        &[
            cut_after_arrival!("new-number"),
            Said("Ada sends A1"),
            Skip,
            Clock(0.25),
            Said("Ada is disconnected"),
        ],
        Look::Stage,
        "Here A1 reaches the server before the connection breaks. Ada’s client sees no \
         difference: again there is no acknowledgement. Should it resend?",
    ),
    Stop::new(
        &[
            Ask(
                "A message can be lost with its connection, and Ada’s client cannot tell. Bob should \
                 see each message exactly once.",
            ),
            Said("Ada resends"),
            Clock(0.4),
            lab_kit::until!(Chat, |state| state.waits((0, 1))),
            Events,
            Rest,
        ],
        Look::Stage,
        "The client gives each message a message id. It resends A1 with a new id, #2, so the server stores it again. \
         Both see a duplicate. That is “at least once” delivery.",
    ),
    Stop::new(
        &[
            cut_after_arrival!("same-number"),
            Said("Ada connects"),
            Skip,
            Said("Ada resends"),
            Clock(0.4),
            Said("recognises"),
            Main,
            Events,
            Rest,
        ],
        Look::Stage,
        "The fix: the client resends A1 with the same message id, #1. The server recognises the \
         duplicate and drops it. Resending is now idempotent.",
    ),
    Stop::new(
        &[From(OVERTAKING), Said("Ada sends A2"), Skip, Clock(0.5), Said("Bob sees A1")],
        Look::Topic(RACE),
        "Order needs care too. This server sends each message separately, so A2 overtakes A1. Ada \
         means 8 o’clock, but Bob reads 7 last.",
    ),
    Stop::new(
        &[
            From("by-hand&cues="),
            Do("say 2"),
            Rest,
            Skip,
            Do("cut 2"),
            Do("say 1"),
            Do("say 1"),
            Rest,
        ],
        Look::Stage,
        "A correct server sends in log order. A message’s place in the log is its offset. Bob is disconnected at \
         offset 1. He resumes there, and gets A1, then A2.",
    ),
];

/// In its challenge, the first copy happens to be stored before the client is back. A slower store would take both.
const RENUMBERS: Hazard = Hazard {
    words: "a resend would get a new id, and could be stored twice",
    is_there: |machine| {
        let frame = kernel::World::<Chat>::frame(machine, machine.now());
        frame.is_some_and(|frame| frame.model.policy == Policy::AtLeastOnce)
    },
};

const CHALLENGES: &[Challenge] = &[
    Challenge {
        key: "exactly-once",
        title: "Exactly once",
        ask: "Ada sends two messages, and her connection breaks. Change one parameter so that both are \
              stored, and nobody sees one twice.",
        task: Task {
            from: TWO_AND_A_CUT,
            goals: &[Goal::AtLeast("stream", 2.0), Goal::Keep(NO_DOUBLE), Goal::Avoid(&RENUMBERS)],
            may: &["after-a-cut=", "outbox=", "held="],
            moves: 1,
            steps: 50,
        },
        goal_texts: &["At least 2 messages are stored"],
        guess: Some(Guess {
            ask: "Ada’s connection breaks before either of her two messages is acknowledged. She \
                  never resends. Are both lost?",
            scene: TWO_AND_A_CUT,
            yes: Goal::AtMost("stream", 0.0),
            why: "A1 had reached the server before the connection broke, so the server stores it. Only A2 \
         is lost, but Ada’s client cannot tell the two cases apart.",
        }),
        hint: "One message arrived and one did not. The client cannot tell which.",
        why: "The client resends unacknowledged messages with their original ids. So the server can \
              recognise a message that it has, however early the resend comes.",
    },
    Challenge {
        key: "see-it-twice",
        title: "See it twice",
        ask: "Ada has sent A1. Her client resends messages as new ones. Break one connection so \
              that A1 appears twice.",
        task: Task {
            from: "new-number&storing=5000&cues=Ssay%201",
            goals: &[Goal::Break(NO_DOUBLE)],
            may: &["cut"],
            moves: 1,
            steps: 50,
        },
        goal_texts: &[],
        guess: None,
        hint: "A1 must reach the server. Ada must be back before the slow disk has stored it.",
        why: "To the client, a late acknowledgement looks like a lost message. Only the server \
              can tell them apart, by the message id.",
    },
    Challenge {
        key: "a-broken-promise",
        title: "Acknowledged, then lost",
        ask: "This server acknowledges a message before it stores it. With one fault, lose A1 \
              after Ada was told that it is safe.",
        task: Task {
            from: "early-ack&storing=4000&cues=Ssay%201",
            goals: &[Goal::Break(NO_LOSS)],
            may: &["cut", "crash", "slow"],
            moves: 1,
            steps: 50,
        },
        goal_texts: &[],
        guess: None,
        hint: "Too early, and Ada resends A1. Too late, and A1 is on the disk.",
        why: "After the acknowledgement, only the server’s memory held A1. A server must store \
              first and acknowledge afterwards.",
    },
];

const SAFEGUARDS: &[Safeguard] = &[
    Safeguard {
        under: "mistake=early-ack",
        say: "Only luck protected the chat. The crash caught no message that was acknowledged but \
              not yet stored.",
        offer: "Crash at the worst moment",
        without: EARLY,
    },
    Safeguard {
        under: "after-a-cut=never-again",
        say: "The server acknowledges only what is stored. But this client never resends, so a fault can lose any \
              other message.",
        offer: "Acknowledge before storing",
        without: EARLY,
    },
    Safeguard {
        under: "",
        say: "The server acknowledges only what is stored. Clients resend all other messages when \
              they have reconnected.",
        offer: "Acknowledge before storing",
        without: EARLY,
    },
];

pub(super) const TESTED: &[Tested] = &[
    Tested { law: SAME_ORDER, by: &[Seen("Everyone sees a message from another person")] },
    Tested {
        law: NO_DOUBLE,
        by: &[Seen("A client reconnects and receives missed messages"), Seen(RECOGNISED)],
    },
    Tested {
        law: NO_LOSS,
        by: &[
            Seen("A client reconnects and receives missed messages"),
            Seen("A server crashes after a message was delivered"),
        ],
    },
    Tested { law: NO_GAP, by: &[Seen("A client reconnects and receives missed messages")] },
    Tested { law: WITHIN, by: &[Seen("Every room has a stored message")] },
    Tested { law: NOTHING_LOST, by: &[Marked("is disconnected"), Marked("crashes")] },
];

pub(super) const PRACTICE: Practice = Practice {
    scenario: Scenario::new("people rooms talk latency storing", &[Work::Count("stream")]),
    unlisted: &["exactly-once"],
    ..Practice::NONE
};

pub(super) const GUIDE: Guide = Guide {
    story: STORY,
    key_terms: "message id, offset, acknowledgement, at least once, idempotent",
    ending: "After a disconnect, a client cannot know what arrived. The message id made resending safe, and the \
             offset gave everybody the same conversation.",
    challenges: CHALLENGES,
    safeguards: SAFEGUARDS,
    paced: &[
        "send",
        "two-servers",
        "never-again",
        "new-number",
        "same-number",
        "early-ack",
        "by-time",
        "no-order",
        "early-welcome",
        "every-room",
        "by-hand",
        "two-by-hand",
    ],
    ..lesson::GUIDE
};

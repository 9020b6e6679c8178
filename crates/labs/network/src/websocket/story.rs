//! Story and challenges.

use super::lesson;
use super::model::Link;
use super::properties::{EVENTS, LONG_POLLING, NOTHING, POLLING, SERVER, SOCKET};
use super::transport::Transport;
use lab_kit::guide::Go::{self, Ask, Clock, Do, Fire, From, Judged, Said, Skip, Touch};
use lab_kit::guide::{
    Challenge, Gesture, Goal, Guess, Guide, Look, Practice, Safeguard, Scenario, Stop, Task, Work,
};
use lab_kit::play::Evidence::{self, Marked};
use lab_kit::play::Tested;

const LOST: Stop = Stop::new(
    &[From("back-without-a-word"), Said("sends 101"), Skip, Judged(SOCKET)],
    Look::Law(SOCKET),
    "The connection breaks while news is on its way. The page reconnects without a cursor, and \
     the news is lost.",
);

/// The topic whose picture has polling above long polling.
pub(super) const WITH_LONG_POLLING: &str = "long-polling";
/// The topic whose picture has polling above a WebSocket.
pub(super) const WITH_SOCKET: &str = "websocket";

/// A scene on a slow network with rare texts, so that each arrow can be followed.
macro_rules! slow {
    ($rest:literal) => {
        From(concat!(
            "latency=250&poll-every=1200&retry=500&news-every=20000&words-every=20000&seed=3",
            $rest
        ))
    };
}

/// Before the page has reached the server, this passes its turn to send.
const NO_INPUT: Go = Fire("the page has something to send");

/// The story's pictures have a time axis and compare durations, so all stops share one time scale.
const EVENLY: Go = Clock(0.35);

const GESTURE: Gesture = Gesture::press(
    Look::Named("news 2"),
    "The server sends news 2 on the open WebSocket. The page has not received it yet.",
    "Press news 2 to cut the connection.",
);

const STORY: &[Stop] = &[
    Stop::new(
        &[
            slow!("&way=polling"),
            NO_INPUT,
            EVENLY,
            Said("the server has news"),
            Said("the page sends GET"),
        ],
        Look::Stage,
        "In HTTP a server can only respond. So the page asks again and again: polling. Two responses are empty. \
         Then the server has news, but no request to answer.",
    ),
    Stop::new(
        &[EVENLY, Said("news 1 arrived")],
        Look::Stage,
        "The news has to wait for the next poll. Its latency, the time until it arrives, is 1,400 ms, though the \
         network \
         needs only 250 ms.",
    ),
    Stop::new(
        &[slow!(""), NO_INPUT, EVENLY, Said("Polling: news 1 arrived")],
        Look::Topic(WITH_LONG_POLLING),
        "With long polling, the server holds the request until it has news. The same news takes \
         only 250 ms, but each response needs a new request.",
    ),
    Stop::new(
        &[slow!(""), NO_INPUT, EVENLY, Said("Polling: news 1 arrived")],
        Look::Topic(WITH_SOCKET),
        "A WebSocket begins with an upgrade handshake, one HTTP request. The server agrees with status 101, and \
         the connection stays open. The server pushes news at once.",
    ),
    Stop::new(
        &[EVENLY, Do("word"), Said("Polling: input 1 arrived")],
        Look::Topic(WITH_SOCKET),
        "The page sends its input on the same WebSocket, with 6 extra bytes. Polling needs 503 bytes of headers. Only \
         its first input is slower: that one opens a connection.",
    ),
    Stop::new(
        &[
            slow!("&way=websocket&cursor=off&cues=F2_7.1c840Snews_.3fggScut"),
            Said("news 1 arrived"),
            Skip,
            EVENLY,
            Touch(&GESTURE),
            Said("connection broke"),
            Judged(SOCKET),
            lab_kit::until!(super::WebSocket, |state| state.of(Transport::Socket).hearing
                == Link::Open),
        ],
        Look::Stage,
        "The connection breaks while news 2 is on its way. The page reconnects, but a new \
         WebSocket knows nothing of the old one. The news is lost.",
    ),
    Stop::new(
        &[
            Ask(
                "The connection broke, and news 2 never reached the page. The page must not miss any message.",
            ),
            slow!("&way=websocket&cues=F2_7.1c840Snews_.3fggScut"),
            Said("news 1 arrived"),
            Skip,
            EVENLY,
            Said("news 2 arrived"),
        ],
        Look::Stage,
        "This time the page reconnects with a cursor, the number of the last news that it \
         received. The server resends news 2: late, but not lost.",
    ),
];

const CHALLENGES: &[Challenge] = &[
    Challenge {
        key: "lose-nothing",
        title: "Lose nothing",
        ask: "Every connection will break after three seconds. Change one parameter so that no \
              transport loses a text.",
        task: Task {
            from: "cut-without-cursor",
            goals: &[Goal::Keep(NOTHING)],
            may: &["retry=", "cursor=", "poll-every="],
            moves: 1,
            steps: 400,
        },
        goal_texts: &[],
        guess: Some(Guess {
            ask: "A page uses long polling, and no connection breaks. Does all news arrive if the \
                  page never says what it has received?",
            scene: "way=long-polling&cursor=off&seed=7",
            yes: Goal::Keep(NOTHING),
            why: "After each response, the server has no request until the next one arrives. Without a \
         cursor, that request does not ask for the news of this gap.",
        }),
        hint: "After a reconnect, how can the server know what the page has missed?",
        why: "The cursor says where to continue. A faster reconnect only makes the gap shorter.",
    },
    Challenge {
        key: "sent-and-lost",
        title: "Sent, and lost",
        ask: "This WebSocket has no cursor. Make the server miss a text that the page has sent.",
        task: Task {
            from: "way=websocket&cursor=off&latency=500&words-every=20000&seed=3",
            goals: &[Goal::Break(SERVER)],
            may: &["word", "cut"],
            moves: 2,
            steps: 300,
        },
        goal_texts: &[],
        guess: None,
        hint: "Wait until the WebSocket is open. A text is then on its way for half a second.",
        why: "Sending only puts a text into a buffer. The page must keep each text until the \
              server acknowledges it.",
    },
    Challenge {
        key: "cheap-polling",
        title: "Cheap polling",
        ask: "You may only poll. Deliver news within 0.5 s on average, with at most 1,600 bytes \
              of overhead a second.",
        task: Task {
            from: "way=polling&cookies=2000&seed=3",
            goals: &[Goal::AtMost("poll_down", 0.5), Goal::AtMost("poll_overhead", 1_600.0)],
            may: &["poll-every=", "cookies="],
            moves: 2,
            steps: 100,
        },
        goal_texts: &[
            "News arrives within 0.5 s on average",
            "The overhead is at most 1,600 bytes a second",
        ],
        guess: None,
        hint: "News waits half the polling interval, and then travels for 120 ms. What does \
               every request carry along?",
        why: "Faster polling means more requests, and each repeats all headers and cookies. A \
              WebSocket sends them once.",
    },
];

const SAFEGUARDS: &[Safeguard] = &[
    Safeguard {
        under: "cursor=on",
        say: "The page reconnects with a cursor, the number of the last text that it received. \
              The server resends everything after it.",
        offer: "Try it without the cursor",
        without: LOST,
    },
    Safeguard {
        under: "",
        say: "Only luck protected the texts. None was caught by the broken connection.",
        offer: "Break it while news is on its way",
        without: LOST,
    },
];

/// Only a lost connection can lose a text.
const DISCONNECTED: &[Evidence] = &[Marked("every connection broke")];

pub(super) const TESTED: &[Tested] = &[
    Tested { law: POLLING, by: DISCONNECTED },
    Tested { law: LONG_POLLING, by: DISCONNECTED },
    Tested { law: EVENTS, by: DISCONNECTED },
    Tested { law: SOCKET, by: DISCONNECTED },
    Tested { law: SERVER, by: DISCONNECTED },
    Tested { law: NOTHING, by: DISCONNECTED },
];

pub(super) const PRACTICE: Practice = Practice {
    scenario: Scenario::new(
        "news-every words-every latency way",
        &[Work::State("texts for the page", |machine| {
            let frame = kernel::World::<super::WebSocket>::frame(machine, machine.now())?;
            frame.model.ways().map(|transport| frame.state.of(transport).down.heard).min()
        })],
    ),
    unlisted: &["lose-nothing"],
    ..Practice::NONE
};

pub(super) const GUIDE: Guide = Guide {
    story: STORY,
    key_terms: "polling, long polling, server-sent events, upgrade handshake, cursor",
    ending: "A server can push only over an open connection. Server-sent events use it in one direction, a \
             WebSocket in both. When it broke, only a cursor saved the news.",
    challenges: CHALLENGES,
    safeguards: SAFEGUARDS,
    paced: &["send", "between-two-polls", "back-without-a-word", "sent-is-not-heard"],
    ..lesson::GUIDE
};

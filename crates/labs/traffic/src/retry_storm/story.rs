//! Story and challenges.

use super::lesson;
use super::properties::{AWAITED, BUDGETED, CLOSES, IN_TIME, OPEN, SAVED, STOPPED};
use kernel::Machine;
use lab_kit::guide::Go::{self, Clock, From, Judged, Said, Skip, Touch, Until};
use lab_kit::guide::{
    Challenge, Gesture, Goal, Guess, Guide, Look, Practice, Safeguard, Scenario, Stop, Task, Work,
};
use lab_kit::play::Evidence::{Counted, Seen};
use lab_kit::play::Tested;

/// Whether a run has lasted so many milliseconds.
fn ms<const MS: u64>(machine: &dyn Machine) -> bool {
    machine.now().as_micros() >= MS * 1_000
}

const SLOW_MOTION: Go = Clock(0.5);
const RESUMES: Go = Said("the server works again");

const GESTURE: Gesture = Gesture::press(
    Look::Named("server"),
    "The server needs only 30 % of its capacity. Can one short pause harm it?",
    "Press the server to pause it for 3 s.",
);

const STORY: &[Stop] = &[
    Stop::new(
        &[From("storm&arrivals=steady"), Until(ms::<1_000>), Skip, SLOW_MOTION, Until(ms::<3_900>)],
        Look::Stage,
        "Clients send 30 requests a second. The server can do 100. A client waits 1 s for a response: its timeout. \
         Then it makes a new attempt, with up to three retries.",
    ),
    Stop::new(
        &[SLOW_MOTION, Touch(&GESTURE), Said("the server pauses"), Until(ms::<6_950>)],
        Look::Stage,
        "The server pauses for 3 s. Clients time out and send retries. Their old attempts stay in the queue, but \
         nobody waits for them.",
    ),
    Stop::new(
        // A longer queue is drawn with smaller squares, and would seem to shrink.
        &[RESUMES, Skip, Clock(0.7), Until(ms::<11_500>)],
        Look::Stage,
        "The pause is over, but every response is too late. So each request makes four attempts: 120 a second. \
         Goodput, the useful throughput, is zero. This is a retry storm.",
    ),
    Stop::new(
        &[From("recovers"), RESUMES, Skip, Clock(2.0), Said("caught up"), Until(ms::<24_000>)],
        Look::Stage,
        "The same pause with 24 requests a second. Four attempts each make 96, just below the capacity. The queue \
         shrinks slowly, and the server recovers.",
    ),
    Stop::new(
        &[Skip],
        Look::Topic("limit"),
        "The same pause at other loads. The server stays down if the load is above 1 / (1 + retries). The more \
         retries, the lower that limit.",
    ),
];

const CHALLENGES: &[Challenge] = &[
    Challenge {
        key: "fewer-retries",
        title: "Fewer retries",
        ask: "The server has 40 % load, and pauses once. Change the number of retries so that it recovers within 12 s.",
        task: Task {
            from: "storm&load=40&arrivals=steady",
            goals: &[Goal::AtMost("recovery", 12.0)],
            may: &["retries="],
            moves: 1,
            steps: 2_400,
        },
        goal_texts: &["The server recovers within 12 s"],
        guess: Some(Guess {
            ask: "The server has 40 % load, and pauses for 3 s. Does it recover if clients retry only twice?",
            scene: "storm&load=40&arrivals=steady&retries=2",
            yes: Goal::AtMost("recovery", 12.0),
            why: "Two retries make three attempts for each request: 120 a second. The server can do only 100.",
        }),
        hint: "In a storm, each request makes 1 + retries attempts. The server can do 100 a second.",
        why: "With one retry, 40 requests make at most 80 attempts a second. The rest of the capacity empties the \
              queue.",
    },
    Challenge {
        key: "start-a-storm",
        title: "Start a storm",
        ask: "This server survives a pause of 1.5 s. Press “Pause the server” up to three times, so \
              that 200 attempts pile up.",
        task: Task {
            from: "storm&load=35&arrivals=steady&pause=1500&pause-at=0",
            goals: &[Goal::AtLeast("queue", 200.0)],
            may: &["pause"],
            moves: 3,
            steps: 3_500,
        },
        goal_texts: &["At least 200 attempts pile up"],
        guess: None,
        hint: "Pause the server again before its queue is empty.",
        why: "The queue grew beyond one timeout of work. From then on, the retries alone kept it growing.",
    },
    Challenge {
        key: "nearly-full",
        title: "Nearly full",
        ask: "The server has 95 % load, and pauses once. Choose a fix so that 1,000 requests are \
              answered, and none fails.",
        task: Task {
            from: "storm&load=95&arrivals=steady",
            goals: &[Goal::AtLeast("answered", 1_000.0), Goal::AtMost("failed", 0.0)],
            may: &["cure="],
            moves: 1,
            steps: 5_000,
        },
        goal_texts: &["At least 1,000 requests are answered", "No request fails"],
        guess: Some(Guess {
            ask: "The server has 95 % load, and pauses for 3 s. Does it recover with a retry budget of 10 %?",
            scene: "storm&load=95&arrivals=steady&cure=budget",
            yes: Goal::AtMost("recovery", 25.0),
            why: "The budget adds a tenth to 95 requests. That makes 104.5 attempts a second, and the server can do 100.",
        }),
        hint: "Some fixes recover quickly by failing many requests. Which fix wastes no work, and forbids no retry?",
        why: "With deadlines, all the capacity goes to clients that still wait. A breaker or a short queue empties \
              the queue sooner, but fails hundreds of requests.",
    },
];

const fn shield(under: &'static str, say: &'static str) -> Safeguard {
    const WAY: &[Go] = &[From("storm&load=70"), Judged(AWAITED)];
    let without = Stop::new(
        WAY,
        Look::Law(AWAITED),
        "Without a fix, retries fill the queue. The server works on attempts that nobody waits for.",
    );
    Safeguard { under, say, offer: "Try it without a fix", without }
}

const SAFEGUARDS: &[Safeguard] = &[
    shield(
        "cure=budget&mistake=none",
        "The retry budget limits the retries to a tenth of the requests, plus its reserve. Above 91 % load, or less \
         with several layers, that is still too much.",
    ),
    shield(
        "cure=deadline&mistake=none",
        "The server drops each attempt that it cannot finish before its deadline.",
    ),
    shield(
        "cure=short-queue&mistake=none",
        "The queue holds only half a timeout of work. The server refuses further attempts.",
    ),
    shield(
        "cure=breaker&mistake=none",
        "When attempts keep failing, the circuit breaker opens and lets no attempt through.",
    ),
    shield(
        "cure=all&mistake=none",
        "Budget and breaker limit the attempts. Deadlines and a short queue keep the work useful.",
    ),
    Safeguard {
        under: "timeout=10000",
        say: "Clients wait for 10 s, so a shorter pause causes no timeout.",
        offer: "Try it with a timeout of 1 s",
        without: Stop::new(
            &[From("storm"), Judged(IN_TIME)],
            Look::Law(IN_TIME),
            "The pause is over, and attempts still time out in the queue.",
        ),
    },
    Safeguard {
        under: "load=0",
        say: "The clients send nothing by themselves, so few attempts meet the pause.",
        offer: "Try it with 30 % load",
        without: Stop::new(
            &[From("storm"), Judged(BUDGETED)],
            Look::Law(BUDGETED),
            "Every request times out during the pause, and every client retries.",
        ),
    },
];

pub(super) const TESTED: &[Tested] = &[
    Tested { law: AWAITED, by: &[Seen(SAVED), Seen(STOPPED)] },
    Tested { law: BUDGETED, by: &[Seen(SAVED), Seen(STOPPED)] },
    Tested { law: IN_TIME, by: &[Counted("answered", 1)] },
    Tested { law: OPEN, by: &[Seen(STOPPED), Seen(CLOSES)] },
];

pub(super) const PRACTICE: Practice = Practice {
    scenario: Scenario::new(
        "load pause pause-at arrivals work random-work",
        &[Work::Count("answered")],
    ),
    unlisted: &["nearly-full"],
    ..Practice::NONE
};

pub const GUIDE: Guide = Guide {
    story: STORY,
    key_terms: "retry storm, goodput, circuit breaker, backoff, metastable failure",
    ending: "The pause only started the outage. Timeouts and retries kept it going, long after the server worked \
             again. Such a self-sustaining outage is a metastable failure.",
    challenges: CHALLENGES,
    safeguards: SAFEGUARDS,
    paced: &["by-hand", "send"],
    ..lesson::GUIDE
};

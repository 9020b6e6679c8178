//! Story and challenges.

use super::lesson;
use super::properties::{
    AT_ONCE, CODE_REFUSED, EXPIRES, FORUM_REFUSED, LURE_REFUSED, NO_CSRF, NO_TAKEOVER, NO_TOKEN,
    OLD_REFUSED, ONE_SITE, REMOVED_REFUSED, THEFT_WORKS, UNCHANGED,
};
use lab_kit::guide::Go::{Clock, Do, Events, From, InjectFault, Judged, Main, Said, Skip, Touch};
use lab_kit::guide::Goal::{Break, Keep, See};
use lab_kit::guide::Look::{Law, Stage, Topic};
use lab_kit::guide::{
    Challenge, Gesture, Guess, Guide, Look, Practice, Safeguard, Scenario, Stop, Task, Work,
};
use lab_kit::play::Evidence::{Counted, Seen};
use lab_kit::play::Tested;

/// The topic whose picture leaves out the state and Mallory.
pub(super) const CODE_ALONE: &str = "code";
/// The topic whose picture leaves out the state.
pub(super) const THEFT_ALONE: &str = "theft";

const GESTURE: Gesture = Gesture::press(
    Look::Named("Mallory"),
    "Now only Accounts sees the password. It gives Alice a token that lives 10 seconds.",
    "Press Mallory to steal the token.",
);

const STORY: &[Stop] = &[
    Stop::new(
        &[
            From("password&cues="),
            Said("sends her password"),
            Skip,
            Said("shows the album to Alice"),
            Do("steal"),
            Do("replay stolen"),
            Said("shows the album to Mallory"),
            Main,
            Clock(5.0),
            Said("would have expired"),
            Events,
            Do("replay stolen"),
            Said("shows the album to Mallory"),
        ],
        Stage,
        "Alice sends her password with each request. One request lands in a log. Mallory reads the log, and now has \
         a secret that never expires.",
    ),
    Stop::new(
        &[
            From("token&cues="),
            Said("sends her password"),
            Skip,
            Said("shows the album to Alice"),
            Touch(&GESTURE),
            Do("steal"),
            Do("replay stolen"),
            Said("shows the album to Mallory"),
            Clock(3.0),
            Said("expires"),
            Events,
            Do("replay stolen"),
            Said("refuses Mallory"),
        ],
        Stage,
        "Now only Accounts sees the password. It signs an access token, a pass that lives 10 seconds. Mallory \
         steals the token too, \
         but it works only until it expires.",
    ),
    Stop::new(
        &[From("wrong-site&mistake=none"), Said("Alice receives"), Skip, Said("refuses Mallory")],
        Stage,
        "Single sign-on: one login gives Alice a token for each site. Each token names its site, the audience. So \
         Mallory’s forum cannot use its token at Photos.",
    ),
    Stop::new(
        &[From("code-flow&leak=nothing&pkce=off"), Said("Alice is logged in")],
        Topic(CODE_ALONE),
        "A site gets its token by OAuth’s authorization code flow. Accounts redirects the browser back with a \
         one-time code in the URL. Photos trades it for the token.",
    ),
    Stop::new(
        &[
            From("code-flow&leak=nothing&pkce=off"),
            Said("goes to Photos"),
            Skip,
            Do("authorize none"),
            Said("issues Mallory"),
            Do("lure mallory mallory"),
            Said("Photos refuses"),
            Main,
            Judged(LURE_REFUSED),
        ],
        Stage,
        "This link would log Alice in as Mallory: a CSRF attack. But Photos gave Alice a random value, the state. \
         The link has another state, and is refused.",
    ),
    Stop::new(
        &[From("stolen-code"), Said("issues Alice"), Skip, Judged(NO_TAKEOVER)],
        Topic(THEFT_ALONE),
        "Now the URL with Alice’s code leaks. Mallory begins her own login, and brings that code to Photos first. \
         She is logged in as Alice.",
    ),
];

const MOVES: &[&str] = &["inject", "redeem", "authorize", "lure"];

const CHALLENGES: &[Challenge] = &[
    Challenge {
        key: "take-over",
        title: "Take over an account",
        ask: "Photos checks state, but uses no PKCE. Wait until Mallory has read Alice’s first code. Then get \
              Mallory logged in as Alice with one move.",
        task: Task {
            from: "stolen-code&cues=",
            goals: &[Break(NO_TAKEOVER)],
            may: MOVES,
            moves: 1,
            steps: 12,
        },
        goal_texts: &[],
        guess: Some(Guess {
            ask: "Photos checks state and has a client secret. Can Mallory still use a stolen code?",
            scene: "stolen-code",
            yes: Break(NO_TAKEOVER),
            why: "Mallory brings the code to Photos in her own login. Photos then trades it, with its own secret.",
        }),
        hint: "Pause when Mallory has read the code. Accounts wants the client secret, and only Photos has it.",
        why: "Photos adds its client secret to any code that it gets. The state was right too: it belongs to Mallory’s \
              own login.",
    },
    Challenge {
        key: "remove-now",
        title: "Remove a user at once",
        ask: "Alice is taken off the list, but she still reads the album. Change one parameter so that Photos refuses \
              her next request.",
        task: Task {
            from: "removed",
            goals: &[Keep(AT_ONCE), See(REMOVED_REFUSED)],
            may: &["rights=", "lifetime="],
            moves: 1,
            steps: 30,
        },
        goal_texts: &[],
        guess: Some(Guess {
            ask: "Does a token lifetime of 10 seconds end Alice’s permission at once?",
            scene: "removed&lifetime=10",
            yes: Keep(AT_ONCE),
            why: "A short lifetime only shortens the delay. The token works until it expires.",
        }),
        hint: "A signed token cannot change after Accounts has issued it.",
        why: "Photos reads the access control list at each request. That costs a lookup, and is never stale.",
    },
    Challenge {
        key: "downgrade",
        title: "A downgrade attack",
        ask: "Photos uses PKCE instead of state, and Accounts has no downgrade check. \
              During Alice’s first login, get her logged in as Mallory with two moves.",
        task: Task {
            from: "downgrade&cues=",
            goals: &[Break(NO_CSRF)],
            may: MOVES,
            moves: 2,
            steps: 15,
        },
        goal_texts: &[],
        guess: None,
        hint: "Accounts checks a verifier only if the code has a challenge. Lure Alice while Photos holds her \
               verifier.",
        why: "Mallory’s code has no challenge, so Accounts ignores Alice’s verifier. RFC 9700 requires the downgrade \
              check, which refuses such a request.",
    },
];

const fn pkce_shield(under: &'static str) -> Safeguard {
    Safeguard {
        under,
        say: "The stolen code is bound to Alice’s challenge. Mallory’s attempt lacks the verifier that fits it.",
        offer: "Try it without PKCE",
        without: Stop::new(
            &[From("stolen-code&cues="), InjectFault, Judged(NO_TAKEOVER)],
            Law(NO_TAKEOVER),
            "Nothing binds the code to Alice’s login. Mallory is logged in as Alice.",
        ),
    }
}

const fn expiry_shield(under: &'static str) -> Safeguard {
    Safeguard {
        under,
        say: "A stolen token works, but only until it expires. The password is not in the log.",
        offer: "Try it with a password in each request",
        without: Stop::new(
            &[From("password&cues="), InjectFault, Judged(EXPIRES)],
            Law(EXPIRES),
            "The stolen password still works when a token would have expired.",
        ),
    }
}

pub(super) const TESTED: &[Tested] = &[
    Tested { law: NO_TOKEN, by: &[Seen(CODE_REFUSED), Counted("attacks", 1)] },
    Tested { law: NO_TAKEOVER, by: &[Seen(CODE_REFUSED), Counted("attacks", 1)] },
    Tested { law: NO_CSRF, by: &[Seen(LURE_REFUSED)] },
    Tested { law: EXPIRES, by: &[Seen(THEFT_WORKS), Seen(OLD_REFUSED)] },
    Tested { law: UNCHANGED, by: &[Counted("attacks", 1)] },
    Tested { law: ONE_SITE, by: &[Seen(FORUM_REFUSED)] },
    Tested { law: AT_ONCE, by: &[Seen(REMOVED_REFUSED)] },
];

pub(super) const PRACTICE: Practice = Practice {
    scenario: Scenario::new("login leak phishing", &[Work::Count("served")]),
    ..Practice::NONE
};

pub const GUIDE: Guide = Guide {
    story: STORY,
    key_terms: "access token, authorization code flow, PKCE, CSRF, single sign-on",
    ending: "Expiry limits how long a stolen token works, and the audience limits where. But a login’s code travels in \
             a URL, and one leaked code gave Mallory Alice’s account.",
    challenges: CHALLENGES,
    safeguards: &[
        pkce_shield("login=code-flow&pkce=s256-guarded"),
        pkce_shield("login=code-flow&pkce=s256"),
        pkce_shield("login=code-flow&pkce=plain"),
        expiry_shield("login=token"),
        expiry_shield("login=single-sign-on"),
    ],
    paced: &["log-in", "basic-login"],
    ..lesson::GUIDE
};

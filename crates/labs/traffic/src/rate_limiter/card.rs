//! Card, presets and trials.

use super::lesson;
use super::metrics::FORMULAS;
use super::params::RateLimiter;
use super::properties::{
    self, COUNTER, DELAYED, EXCEEDED, FIXED, LEAKY, LOG, MISJUDGED, REFUSED, SAVED_UP, TOKENS,
    TWICE,
};
use super::state::State;
use super::story::GUIDE;
use crate::limits::Algorithm;
use kernel::Span;
use kernel::sweep::Length;
use lab_kit::check::Trial::{self, Breaks, Broken, Proved, Shortest, Shows};
use lab_kit::check::{Coverage, Mean, Mistake, Price, Small};
use lab_kit::measure::numbers::seconds;
use lab_kit::{Card, CheckSpec, Data, Lab, MeasureSpec, Spec};

lab_kit::presets! { RateLimiter::PARAMS;
    ["Algorithms"]
    "side-by-side", "Five algorithms", "seed=1",
        "The client stays under its limit on average. Press Send a few times, and see which algorithm refuses first.";
    "by-hand", "Only your requests", "traffic=none&seed=1",
        "Five algorithms each allow 5 requests in 5 seconds. Send requests until one is refused.";
    "one-counter", "Your requests, one fixed window", "algorithm=fixed-window&traffic=none&seed=1",
        "A counter allows 5 requests, and is reset every 5 seconds: a fixed window. Send requests until one is refused.";
    "one-burst", "Eight at once", "traffic=one-burst&seed=1",
        "Each algorithm accepts five of the eight requests. Only the leaky bucket spreads them out.";
    "edge", "At the window’s edge", "traffic=at-the-edge&seed=1",
        "Three bursts within 5 seconds. The fixed window passes twice the limit, and two others almost twice.";

    ["Real limiters"]
    "nginx", "nginx: burst=20",
        "algorithm=leaky-bucket&traffic=one-burst&limit=10&window=1&burst=20&requests=25&seed=1",
        "25 requests meet a rate of 10 a second. One passes at once, 20 wait up to 2 s, and 4 are refused.";
    "cloudflare", "Cloudflare’s 49.5", "algorithm=sliding-counter&traffic=42-then-18&limit=50&window=60&seed=1",
        "42 requests in one minute, and 18 in the next 15 seconds. The estimate is 42 × 0.75 + 18 = 49.5.";
    "nodelay", "nginx: burst=20 nodelay",
        "algorithm=leaky-bucket&traffic=one-burst&limit=10&window=1&burst=20&nodelay=on&requests=25&seed=1",
        "25 requests meet a rate of 10 a second. With nodelay, 21 pass at once, and 4 are refused.";

    ["Several servers"]
    "alone", "Servers count alone",
        "algorithm=fixed-window&traffic=one-burst&servers=3&mistake=count-alone&requests=18&seed=1",
        "Each of three servers allows 5 requests, so 15 pass.";
    "race", "Read, then write", "algorithm=fixed-window&traffic=one-burst&servers=3&mistake=read-then-write&seed=1",
        "Eight requests read the shared count before the first write arrives. All pass, and the count ends at 1.";
}

const COVERAGE: Coverage = Coverage {
    size: &["limit", "servers"],
    mistakes: &[
        Mistake::new(
            "mistake=count-alone&servers=2|3|4",
            "none",
            "Each server keeps a count of its own.",
        ),
        Mistake::new(
            "mistake=read-then-write",
            "none",
            "A server reads the count, and writes it in a later step.",
        ),
    ],
    ..Coverage::NONE
};

/// The scene of the small system, with more parameters.
macro_rules! small {
    ($more:literal) => {
        concat!("by-hand&limit=2&window=2&tokens=2&burst=1", $more)
    };
}

const fn refusals(metric: &'static str, value: f64) -> Trial {
    Trial::mean(Mean { scene: "side-by-side", metric, seeds: 8, value, tolerance: 0.04 })
}

const TRIALS: &[Trial] = &[
    Proved(small!(""), "", 9_789),
    Proved(small!("&algorithm=fixed-window&servers=3"), "", 408),
    Proved("by-hand&algorithm=token-bucket&limit=3&window=3&tokens=3", "", 1_692),
    Proved("by-hand&algorithm=leaky-bucket&limit=3&window=3&burst=3&delay=1", "", 1_472),
    Proved("by-hand&algorithm=fixed-window&limit=3&window=3", "", 1_744),
    Proved("by-hand&algorithm=sliding-log&limit=3&window=3", "", 273),
    Proved("by-hand&algorithm=sliding-counter&limit=3&window=3", "", 896),
    Shortest(small!(""), "", TWICE, 5, true),
    Broken(small!("&servers=2&mistake=count-alone&algorithm=token-bucket"), "", TOKENS, 3),
    Broken(small!("&servers=2&mistake=count-alone&algorithm=leaky-bucket"), "", LEAKY, 2),
    Broken(small!("&servers=2&mistake=count-alone&algorithm=sliding-counter"), "", COUNTER, 4),
    Broken(small!("&servers=2&mistake=read-then-write&algorithm=fixed-window"), "", FIXED, 3),
    Broken(small!("&servers=2&mistake=read-then-write&algorithm=sliding-log"), "", LOG, 3),
    Shows("edge&algorithm=fixed-window", EXCEEDED),
    Shows("edge", SAVED_UP),
    Shows("edge", MISJUDGED),
    Shows("nginx", DELAYED),
    Shows("cloudflare", REFUSED),
    Breaks("alone", FIXED),
    Breaks("race", FIXED),
    refusals("refused_log", 19.907),
    refusals("refused_fixed", 10.258),
];

impl Lab for RateLimiter {
    const SPEC: Spec = Spec {
        card: Card {
            slug: "rate-limiter",
            title: lesson::TITLE,
            question: "How many requests does a rate limit really let pass?",
            chapter: crate::TITLE,
            check: Some("Does each algorithm keep its bound? Can twice the limit pass?"),
            ..Card::NONE
        },
        params: RateLimiter::PARAMS,
        presets: PRESETS,
        lesson: lesson::LESSON,
        play: super::play::PLAY,
        fix: &super::fix::FIX,
        guide: GUIDE,
        practice: super::story::PRACTICE,
        questions: super::questions::QUESTIONS,
        check: CheckSpec {
            small: Some(Small {
                parts: "all five algorithms, a limit of 2 in 2 seconds, buckets that accept 2 at once, and any number of \
                requests at each half second",
                preset: None,
                params: &[
                    ("algorithm", 0),
                    ("traffic", 0),
                    ("limit", 2),
                    ("window", 2),
                    ("tokens", 2),
                    ("burst", 1),
                ],
                budgets: &[],
                measure: "limit",
            }),
            coverage: COVERAGE,
            prices: &[
                Price {
                    situation: TWICE,
                    text: "But twice the limit can pass a fixed window, in a burst around its edge.",
                },
                Price { situation: SAVED_UP, text: "A token bucket can exceed the limit." },
                Price { situation: MISJUDGED, text: "A sliding counter can exceed the limit." },
            ],
            trials: TRIALS,
            ..CheckSpec::NONE
        },
        measure: MeasureSpec {
            // A warm-up would skip the traffic of most presets.
            length: Length::after(Span::ZERO, Span::secs(6_000), 100_000),
            families: &[&["refused_log", "refused_fixed", "refused_counter", "refused_token"]],
            formulas: FORMULAS,
            ..MeasureSpec::NONE
        },
        ..Spec::NONE
    };

    fn build(params: &[i64], _: Option<&Data>) -> Result<Self, String> {
        Ok(RateLimiter::read(params))
    }

    fn concerns(&self, law: &str) -> bool {
        properties::concerns(self, law)
    }

    fn warning(&self, state: &State, law: &str) -> Option<String> {
        let peak = state.record.0.peaks[Algorithm::FixedWindow as usize];
        let within = || seconds(peak.last.since(peak.first));
        (law == FIXED && peak.count >= 2 * self.limit)
            .then(|| format!("{} requests passed within {}", peak.count, within()))
    }

    fn summary(&self, state: &State) -> String {
        let (record, RateLimiter { limit, window, .. }) = (&state.record.0, self);
        let mut text =
            format!("The limit is {limit} in {window} s. Requests sent: {}.", record.sent);
        for algorithm in self.algorithms() {
            let (refused, peak) = (
                record.totals[*algorithm as usize].refused,
                record.peaks[*algorithm as usize].count,
            );
            text += &format!(
                " {}: {refused} refused, at most {peak} passed in any {window} s.",
                algorithm.title()
            );
        }
        text
    }

    /// A window takes five seconds to watch.
    fn speed(&self) -> Option<f64> {
        Some(self.window as f64 / 5.0)
    }
}

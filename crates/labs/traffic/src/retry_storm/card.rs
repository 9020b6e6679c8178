//! Card, presets, coverage and trials.

use super::formulas::FORMULAS;
use super::lesson;
use super::lesson::sources::AMAZON;
use super::params::RetryStorm;
use super::properties::{self, AWAITED, BUDGETED, CLOSES, IN_TIME, OPEN, RECOVERS, SAVED, STOPPED};
use super::state::State;
use super::story::GUIDE;
use kernel::Span;
use kernel::sweep::Length;
use lab_kit::check::Trial::{self, Broken, Proved, Shows};
use lab_kit::check::{
    BudgetName, Coverage, FaultParam, Mean, Mistake, PresetBudgets, Printed, Small,
};
use lab_kit::{Card, CheckSpec, Data, Lab, MeasureSpec, Spec};

lab_kit::presets! { RetryStorm::PARAMS;
    ["Storms"]
    "storm", "Down at 30 %", "seed=1",
        "The server pauses once, for 3 s. After that, retries keep it overloaded, and every response is too late.";
    "send", "Send a request",
        "load=0&retries=2&timeout=1500&pause=1800&pause-at=0&work=500&reserve=1&failures=2&seed=1",
        "The server needs 0.5 s for a request. A client waits 1.5 s for the response, and then retries. Send a request.";
    "recovers", "Up at 24 %", "load=24&arrivals=steady&seed=1",
        "Four attempts for each request are just within the capacity. The queue shrinks slowly.";
    "layers", "Five layers, three attempts each",
        "load=0&layers=5&retries=2&pause=12000&pause-at=0&seed=1&cues=Spause_Srequest",
        "One request meets a paused server. Each layer retries, so the server gets 243 attempts.";

    ["Fixes at 70 % load"]
    "back-off", "Backoff is not enough", "load=70&cure=jitter&seed=1",
        "Backoff with jitter sends the retries later. It sends just as many, so the storm lasts.";
    "budget", "A retry budget", "load=70&cure=budget&seed=1",
        "Ten requests earn one retry. The attempts stay below the capacity, and the queue shrinks.";
    "deadline", "Deadlines", "load=70&cure=deadline&seed=1",
        "The server drops the attempts that it cannot finish in time. All its work is useful.";
    "short-queue", "A short queue", "load=70&cure=short-queue&seed=1",
        "The queue holds half a timeout of work. The server refuses further attempts at once.";
    "breaker", "A circuit breaker", "load=70&cure=breaker&seed=1",
        "After ten failures in a row, clients send nothing for 2 s. Then one probe tests the server.";

    ["A closer look"]
    "by-hand", "Single requests",
        "load=0&retries=1&timeout=1500&pause=2000&pause-at=0&work=500&reserve=1&failures=2&seed=1&\
         cues=Spause_Srequest_Srequest_Srequest",
        "Three requests meet a slow server that is paused. Follow each attempt, and send more requests.";
    "one-queue", "Tail latency of one queue", "load=50&retries=0&timeout=10000&pause-at=0&random-work=on&seed=1",
        "Nothing fails here. Still, one request in 100 takes over 4.6 times the mean: that latency is the p99.";
}

const COVERAGE: Coverage = Coverage {
    size: &["retries", "layers"],
    budgets: &[
        BudgetName::work("requests", "request"),
        BudgetName::work("emptied queues", "emptied queue"),
        BudgetName::fault("pauses", "pause"),
    ],
    fault_params: &[FaultParam { param: "pause-at", budget: "pauses" }],
    mistakes: &[
        Mistake::new(
            "mistake=early-check&cure=deadline|all",
            "none",
            "The server checks a deadline only before the attempt waits in the queue.",
        ),
        Mistake::new(
            "mistake=budget-per-request&cure=budget|all",
            "none",
            "The clients limit only the retries of each request, not their sum.",
        ),
        Mistake::new(
            "mistake=long-queue&cure=short-queue|all",
            "none",
            "The queue holds more work than fits into a timeout.",
        ),
        Mistake::new(
            "mistake=retry-past-breaker&cure=breaker|all",
            "none",
            "Retries bypass the circuit breaker.",
        ),
    ],
    preset_budgets: &[PresetBudgets { preset: "layers", budgets: "requests=1" }],
    ..Coverage::NONE
};

/// The budgets of the default search.
const USUAL: &str = "requests=3&pauses=1";
/// One queue for 1,000 s, with random arrivals and with bursts.
const LONG: &str = "one-queue&stop=1000000000.200000";
const BURSTS: &str = "one-queue&arrivals=bursts&stop=1000000000.200000";

/// One request a second through five layers, for 360 s.
const LAYERS: &str = "load=1&layers=5&retries=2&pause=12000&arrivals=steady&stop=360000000.300000";

const fn mean(scene: &'static str, metric: &'static str, value: f64, tolerance: f64) -> Trial {
    Trial::mean(Mean { scene, metric, seeds: 1, value, tolerance })
}

const TRIALS: &[Trial] = &[
    Proved("by-hand&cure=budget", USUAL, 2_013),
    Proved("by-hand&cure=deadline", USUAL, 1_769),
    Proved("by-hand&cure=short-queue", USUAL, 1_703),
    Proved("by-hand&cure=breaker", USUAL, 2_700),
    Proved("by-hand&cure=all", USUAL, 7_497),
    Broken("by-hand", USUAL, AWAITED, 4),
    Broken("by-hand&cure=deadline&mistake=early-check", USUAL, AWAITED, 4),
    Broken("by-hand&cure=budget&mistake=budget-per-request", USUAL, BUDGETED, 5),
    Broken("by-hand&cure=short-queue&mistake=long-queue", USUAL, IN_TIME, 6),
    Broken("by-hand&cure=breaker&mistake=retry-past-breaker", USUAL, OPEN, 5),
    Shows("deadline", SAVED),
    Shows("budget", RECOVERS),
    Shows("short-queue", STOPPED),
    Shows("breaker", CLOSES),
    mean("storm", "answered_share", 0.0, 0.0),
    mean("recovers", "answered_share", 100.0, 0.0),
    Trial::Published(Printed {
        what: "Attempts at the database for each request",
        scene: LAYERS,
        metric: "try_rate",
        seeds: 1,
        value: 243.0,
        assumptions: &[
            "A request passes five layers. Each layer makes three attempts, and the database answers no attempt in \
             time.",
            "One request arrives each second, so the attempts per second are the attempts per request.",
        ],
        source: AMAZON,
    }),
    mean(LONG, "tail", 4.605, 0.04),
    mean(BURSTS, "mean_latency", 200.0, 0.1),
];

impl Lab for RetryStorm {
    const SPEC: Spec = Spec {
        card: Card {
            slug: "retry-storm",
            title: lesson::TITLE,
            question: "Why does a system stay down when the cause is gone?",
            chapter: crate::TITLE,
            check: Some("Can one pause cause wasted work, late attempts or too many retries?"),
            ..Card::NONE
        },
        params: RetryStorm::PARAMS,
        presets: PRESETS,
        lesson: lesson::LESSON,
        play: super::play::PLAY,
        fix: &super::fix::FIX,
        guide: GUIDE,
        practice: super::story::PRACTICE,
        questions: super::questions::QUESTIONS,
        check: CheckSpec {
            small: Some(Small {
                parts: "one layer, one retry, a timeout of three times the work, and actions at multiples of the work",
                preset: Some("by-hand"),
                params: &[("layers", 1), ("random-work", 0)],
                budgets: &[],
                measure: "load",
            }),
            coverage: COVERAGE,
            trials: TRIALS,
            ..CheckSpec::NONE
        },
        measure: MeasureSpec {
            length: Length::after(Span::secs(60), Span::secs(20), 100_000),
            families: &[&["goodput", "try_rate"], &crate::latencies::FIGURES],
            formulas: FORMULAS,
            ..MeasureSpec::NONE
        },
        ..Spec::NONE
    };

    fn build(params: &[i64], _: Option<&Data>) -> Result<Self, String> {
        RetryStorm::read(params).checked()
    }

    fn concerns(&self, law: &str) -> bool {
        properties::concerns(self, law)
    }

    fn summary(&self, state: &State) -> String {
        let queue = &state.server.waiting;
        let stale = queue.iter().filter(|job| !state.is_awaited(job.it)).count();
        format!(
            "The server {}. Queue depth: {}. Timed out in the queue: {stale}. Answered requests: {}.",
            if state.is_paused { "is paused" } else { "runs" },
            queue.len(),
            state.history.0.total.answered,
        )
    }

    fn speed(&self) -> Option<f64> {
        Some(if self.load > 0 { 2.0 } else { 1.0 })
    }
}

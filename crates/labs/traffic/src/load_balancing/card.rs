//! Card, presets and trials.

use super::lesson;
use super::metrics::FORMULAS;
use super::model::FEW;
use super::params::LoadBalancing;
use super::properties::{self, ANSWERED, BUSIEST, MOVED, ONCE, SAVED, STICKY, TURNS, UNEVEN};
use super::rules::State;
use super::story::GUIDE;
use kernel::Span;
use kernel::sweep::Length;
use lab_kit::check::Trial::{self, Breaks, Broken, Proved, Shows};
use lab_kit::check::{Mean, Small};
use lab_kit::{Card, CheckSpec, Data, Lab, MeasureSpec, Spec};

lab_kit::presets! { LoadBalancing::PARAMS;
    ["Policies"]
    "slow", "One slow server", "speed=25&load=80&seed=1",
        "Server 1 has a quarter of the others’ speed. Round robin still gives it every fourth request.";
    "send", "Send a request", "by-hand=on&load=0&servers=3&speed=25&wire=200&seed=1",
        "A balancer stands before three servers, and server 1 is slow. Send a few GETs: which server gets each?";
    "forward", "Send through a plain balancer",
        "by-hand=on&load=0&servers=3&speed=25&wire=200&mistake=no-second-try&seed=1",
        "A balancer forwards each request to one of three servers, and returns what comes back. Server 1 is slow. \
         Send a few GETs: which server gets each?";
    "weights", "Weights 5 : 1 : 1", "policy=weighted&servers=3&speed=500&load=30&seed=1",
        "Server 1 is five times as fast. The order is that of nginx: 1, 1, 2, 1, 3, 1, 1.";
    "office", "An office behind a proxy", "policy=ip-hash&office=50&seed=2",
        "Half of all requests come through one proxy. They have one address, so they all go to server 1.";
    "hundred", "Two choices, 100 servers", "policy=two-choices&servers=100&load=90&wire=0&seed=1",
        "The balancer draws two servers and takes the emptier one. Queues stay short at 90 % load.";

    ["Counts that mislead"]
    "sleeping", "Idle connections", "policy=least-connections&sleeping=10&load=50&seed=1",
        "Three servers hold ten idle connections each. They look busy, so requests queue at server 1.";
    "fails-fast", "A server fails fast", "policy=least-connections&load=90&wire=50&seed=1&cues=Sfail%201",
        "Server 1 returns errors at once. It has the fewest connections, so it gets the most requests.";
    "old-counts", "Stale counts", "policy=least-connections&servers=10&load=90&refresh=5000&wire=0&seed=1",
        "The counts refresh every 5 s. Until then, all requests go to the servers that were emptiest.";

    ["Crashes"]
    "crash", "A server crashes", "load=40&seed=1&cues=Scrash%202",
        "Server 2 refuses connections. Its requests are retried, until three failed checks take it out.";
    "unused", "A server stays unused", "per-connection=on&clients=3&load=50&seed=1&cues=Scrash%201_1oSrestart%201",
        "The clients connect while server 1 is down. They keep their connections, so it stays idle after its restart.";
    "by-hand", "One POST", "load=0&servers=3&clients=3&seed=1&cues=Spost",
        "A client sends one POST. Send more requests, and crash a server while it works.";
    "modulo", "Hashing by modulo", "load=40&policy=ip-hash&mistake=hash-modulo&seed=1&cues=Scrash%202",
        "The hash is taken modulo the number of healthy servers, and server 2 crashes. Clients of other servers move \
         too.";
}

const TRIALS: &[Trial] = &[
    Proved("by-hand&fall=1&rise=1", "requests=2&crashes=1", 4_982),
    Proved("by-hand&wire=0&probe=none&policy=two-choices", "requests=2&crashes=1", 945),
    Proved("by-hand&wire=0&policy=ip-hash", "requests=1&crashes=1", 401),
    Broken("by-hand&mistake=no-second-try", "requests=1&crashes=1", ANSWERED, 5),
    Broken("by-hand&mistake=resend-posts", "requests=1&crashes=1", ONCE, 6),
    Broken("by-hand&mistake=random-turns", "requests=2", TURNS, 4),
    Broken("by-hand&policy=two-choices&refresh=5000", "requests=2", BUSIEST, 4),
    Broken("by-hand&policy=ip-hash&mistake=hash-modulo", "requests=1&crashes=1", STICKY, 6),
    Shows("slow&policy=weighted-least", UNEVEN),
    Shows("weights", UNEVEN),
    Shows("crash", SAVED),
    Shows("crash&policy=ip-hash", MOVED),
    Breaks("sleeping", BUSIEST),
    Breaks("modulo", STICKY),
    Trial::mean(Mean {
        scene: "hundred",
        metric: "response_time",
        seeds: 6,
        value: 2.643,
        tolerance: 0.04,
    }),
    Trial::mean(Mean {
        scene: "hundred&policy=three-choices",
        metric: "response_time",
        seeds: 6,
        value: 2.062,
        tolerance: 0.04,
    }),
    Trial::mean(Mean {
        scene: "hundred&policy=random&servers=4&stop=40000000000.400000",
        metric: "response_time",
        seeds: 5,
        value: 10.0,
        tolerance: 0.06,
    }),
    Trial::mean(Mean {
        scene: "old-counts",
        metric: "response_time",
        seeds: 4,
        value: 13.9,
        tolerance: 0.12,
    }),
    Trial::mean(Mean {
        scene: "old-counts&policy=two-choices",
        metric: "response_time",
        seeds: 4,
        value: 4.43,
        tolerance: 0.12,
    }),
    Trial::mean(Mean {
        scene: "fails-fast&wire=0",
        metric: "errors",
        seeds: 4,
        value: 51.0,
        tolerance: 0.05,
    }),
    Trial::mean(Mean {
        scene: "office&wire=0",
        metric: "first_share",
        seeds: 4,
        value: 62.5,
        tolerance: 0.04,
    }),
    Trial::mean(Mean {
        scene: "unused",
        metric: "first_share",
        seeds: 1,
        value: 0.0,
        tolerance: 0.0,
    }),
];

impl Lab for LoadBalancing {
    const SPEC: Spec = Spec {
        card: Card {
            slug: "load-balancing",
            title: lesson::TITLE,
            question: "Which server should answer the next request?",
            chapter: crate::TITLE,
            check: Some(
                "Whenever a server crashes, is every GET answered, and no POST carried out twice?",
            ),
            ..Card::NONE
        },
        params: LoadBalancing::PARAMS,
        presets: PRESETS,
        lesson: lesson::LESSON,
        play: super::play::PLAY,
        fix: &super::fix::FIX,
        guide: GUIDE,
        practice: super::story::PRACTICE,
        questions: super::questions::QUESTIONS,
        check: CheckSpec {
            small: Some(Small {
                parts: "three servers, three clients, and health checks that decide at once",
                preset: Some("by-hand"),
                params: &[("fall", 1), ("rise", 1)],
                budgets: &[],
                measure: "load",
            }),
            coverage: super::coverage::COVERAGE,
            trials: TRIALS,
            ..CheckSpec::NONE
        },
        measure: MeasureSpec {
            length: Length::after(Span::secs(200), Span::secs(300), 100_000),
            formulas: FORMULAS,
            ..MeasureSpec::NONE
        },
        ..Spec::NONE
    };

    fn build(params: &[i64], _: Option<&Data>) -> Result<Self, String> {
        let model = LoadBalancing::read(params);
        if model.by_hand { model.without_load() } else { Ok(model) }
    }

    fn concerns(&self, law: &str) -> bool {
        properties::concerns(self, law)
    }

    fn is_over(&self, state: &State) -> bool {
        !self.by_hand && self.is_settled(state)
    }

    fn summary(&self, state: &State) -> String {
        let idle = state.servers.iter().filter(|on| on.queue.is_empty()).count();
        let (servers, policy, longest) = (self.servers, self.policy.name(), state.longest());
        format!(
            "A balancer chooses among {servers} servers by {policy}. Longest queue: {longest}. Servers without work: {idle}."
        )
    }

    fn speed(&self) -> Option<f64> {
        Some(if self.servers > FEW { 2.0 } else { 1.0 })
    }
}

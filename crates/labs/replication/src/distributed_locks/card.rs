//! Card, presets and trials.

use super::lesson;
use super::model::State;
use super::properties::{ENDS, ONCE, OWN, REJECTED, SOLD_OUT, TWO};
use super::rules::{Guard, Lock, OneSeat};
use super::story::GUIDE;
use lab_kit::check::Trial::{self, Breaks, Broken, Proved, Shows};
use lab_kit::check::{Mean, Small};
use lab_kit::{Card, CheckSpec, Data, Lab, MeasureSpec, Spec};

lab_kit::presets! { OneSeat::PARAMS;
    ["One Redis server"]
    "key", "A key with a TTL", "seats=18&seed=1",
        "Two buyers want the same seats. A lock in Redis lets one buyer pay at a time.";
    "buy", "Buy a seat", "pause=20&by-hand=on&seed=1",
        "A buyer locks a seat in Redis while it pays. Let A buy a seat, or let both buyers try for the same one.";
    "checked", "A conditional write", "guard=only-if-free&seats=18&seed=1",
        "A lock in Redis lets one buyer pay at a time. The database sells a seat only if it is still free.";
    "paused", "A pause of a minute", "seats=1&seed=1&cues=Sstall",
        "Buyer A pauses while it pays. Its lock expires, and the seat is sold twice.";
    "tokens", "Tokens are not enough", "guard=token-on-write&pause=13&seats=1&seed=1&cues=Sstall",
        "Both buyers read that the seat is free. Their writes arrive in token order, so both are accepted.";
    "blind-delete", "Releasing another’s lock", "guard=only-if-free&mistake=blind-delete&pause=13&seats=1&seed=1&cues=Sstall",
        "A release does not compare the lock’s owner. Buyer A resumes after its lock has expired, and deletes the lock of B.";

    ["Locks in the database"]
    "row", "Row lock", "lock=row&seats=2&seed=1&cues=Sstall",
        "A row lock does not expire. The seat is safe, but buyer B waits for the whole pause.";
    "cron", "Status and cron job", "lock=status&guard=only-if-free&wants=different-seats&pausing=40&seed=1",
        "An expired reservation blocks its seat until the cron job clears it.";
    "crosswise", "Two seats: deadlock", "lock=row&wants=pairs-crosswise&buyers=5&gap=0&seats=4&seed=1",
        "Buyers lock the same two seats in opposite orders. Each waits for the other: a deadlock.";
    "stadium", "One lock for the stadium", "lock=row&scope=stadium&wants=different-seats&buyers=4&payment=300&seed=1",
        "Four buyers want different seats, but share one lock. Five minutes a payment make 12 seats an hour.";

    ["Redlock"]
    "jump", "Redlock: a clock jumps", "lock=redlock&partitioned=on&seats=2&seed=1",
        "Buyer A locks Redis 1, 2 and 3. The clock of Redis 3 jumps, and buyer B locks 3, 4 and 5.",
        &[(6, 900_000, "jump 3")];
    "before", "Redlock: early pause", "lock=redlock&seats=2&seed=1&cues=1Spause%20A",
        "Buyer A pauses before it reads the responses. Redlock's time check then notices that the lock has expired.";
    "after", "Redlock: late pause", "lock=redlock&seats=2&seed=1&cues=Sstall",
        "Buyer A pauses after Redlock's time check. Five servers do no better than one.";
    "race", "Redlock: no majority", "lock=redlock&buyers=3&gap=0&seats=2&seed=1",
        "Three buyers race for five servers. If no buyer gets three, all release their keys and retry.";
}

const TRIALS: &[Trial] = &[
    Broken("seats=1&lock=none", "", ONCE, 8),
    Broken("seats=1", "", ONCE, 11),
    Broken("seats=1&guard=token-on-write", "", ONCE, 11),
    Broken("seats=1&lock=redlock&servers=3&partitioned=on", "", ONCE, 13),
    Broken("seats=1&mistake=blind-delete", "", OWN, 9),
    Broken("seats=1&mistake=no-expiry", "crashes=1", ENDS, 3),
    Broken("seats=1&lock=status&mistake=cron-stopped", "crashes=1", ENDS, 4),
    Broken("crosswise&buyers=2", "", ENDS, 6),
    Proved("seats=1&guard=token-on-read-too", "pauses=1&crashes=1", 2_390),
    Proved("seats=1&guard=only-if-free", "pauses=1&crashes=1&clock jumps=1", 2_588),
    Proved("seats=1&lock=status&guard=only-if-free", "crashes=1", 439),
    Proved("seats=1&lock=redlock&servers=3&guard=only-if-free", "", 9_569),
    Proved("seats=2&lock=row&wants=pairs-in-order", "pauses=1&crashes=1", 504),
    Proved("seats=1&punctual=on", "", 413),
    Broken("seats=1&punctual=on", "pauses=1", ONCE, 19),
    Breaks("paused", ONCE),
    Breaks("tokens", ONCE),
    Breaks("blind-delete", OWN),
    Breaks("jump", ONCE),
    Breaks("after", ONCE),
    Breaks("crosswise", ENDS),
    Shows("before", SOLD_OUT),
    Shows("paused&guard=token-on-write", REJECTED),
    Shows("jump&guard=only-if-free", TWO),
    Trial::mean(Mean {
        scene: "stadium",
        metric: "per_hour",
        seeds: 2,
        value: 12.0,
        tolerance: 0.01,
    }),
    Trial::mean(Mean {
        scene: "stadium&scope=block",
        metric: "per_hour",
        seeds: 2,
        value: 24.0,
        tolerance: 0.01,
    }),
    Trial::mean(Mean {
        scene: "stadium&scope=seat",
        metric: "per_hour",
        seeds: 2,
        value: 48.0,
        tolerance: 0.03,
    }),
    Trial::mean(Mean {
        scene: "cron",
        metric: "overdue",
        seeds: 200,
        value: 10.0,
        tolerance: 0.06,
    }),
    Trial::mean(Mean {
        scene: "race&seats=1",
        metric: "split",
        seeds: 600,
        value: 37.0,
        tolerance: 0.12,
    }),
    Trial::mean(Mean {
        scene: "race&seats=1&buyers=5",
        metric: "split",
        seeds: 1_200,
        value: 71.0,
        tolerance: 0.05,
    }),
];

impl Lab for OneSeat {
    const SPEC: Spec = Spec {
        card: Card {
            slug: "one-seat",
            title: lesson::TITLE,
            question: "How is a seat sold only once, when its buyer may pause for a minute?",
            chapter: crate::TITLE,
            check: Some("Can any order of requests, pauses and expiries sell one seat twice?"),
            ..Card::NONE
        },
        params: OneSeat::PARAMS,
        presets: PRESETS,
        lesson: lesson::LESSON,
        play: super::sale::PLAY,
        fix: &super::fix::FIX,
        guide: GUIDE,
        practice: super::story::PRACTICE,
        questions: super::questions::QUESTIONS,
        check: CheckSpec {
            small: Some(Small {
                parts: "two buyers, one seat or one pair, and three servers for Redlock",
                preset: None,
                params: &[("seats", 1), ("buyers", 2), ("servers", 3), ("pausing", 0)],
                budgets: &[],
                measure: "seats",
            }),
            coverage: super::coverage::COVERAGE,
            trials: TRIALS,
            ..CheckSpec::NONE
        },
        measure: MeasureSpec { formulas: super::metrics::FORMULAS, ..MeasureSpec::NONE },
        ..Spec::NONE
    };

    fn build(params: &[i64], _: Option<&Data>) -> Result<Self, String> {
        let model = OneSeat::read(params);
        Ok(OneSeat { seats: model.seats.max(model.at_once()), ..model })
    }

    fn concerns(&self, law: &str) -> bool {
        match law {
            OWN | TWO => !matches!(self.lock, Lock::None | Lock::Row),
            ENDS => self.lock != Lock::None,
            REJECTED => self.lock != Lock::Row && (self.has_tokens() || self.guard == Guard::Free),
            _ => true,
        }
    }

    fn summary(&self, state: &State) -> String {
        format!("Seats sold: {} of {}. Sold twice: {}.", state.sold(1), self.seats, state.sold(2))
    }

    fn speed(&self) -> Option<f64> {
        Some((self.payment as f64 / 4.0).max(1.0))
    }
}

//! The closed forms. Picture and *Check* lay them beside what the model measures.

use super::lesson::sources::{AVAILABILITY, GH_OST, STRANGLER};
use super::params::{Capture, LiveMigration, Plan, Routing};
use lab_kit::measure::Formula;
use std::borrow::Cow;

type Value = Result<f64, Cow<'static, str>>;

pub const FORMULAS: &[Formula] = &[
    Formula {
        metric: "catch_up",
        name: "Catch-up time",
        gives: "the mean time until the stream is empty, backlog / (apply rate − change rate)",
        assumptions: &[
            "Writes arrive at random, and go on until the stream is empty.",
            "Changes come from the log, and are applied one at a time.",
            "The formula is derived here. The source describes the backlog.",
        ],
        source: GH_OST,
        value: |params| catch_up(&LiveMigration::read(params)),
    },
    Formula {
        metric: "met_both",
        name: "Chance of meeting both databases",
        gives: "the share of users whom both databases answer, 1 − pⁿ − (1 − p)ⁿ",
        assumptions: &[
            "Each user reads n times. Each read goes to the new database with the chance p, independently.",
            "Routed by user, the share is 0.",
            "The formula is derived here. The source describes the gradual move.",
        ],
        source: STRANGLER,
        value: |params| met_both(&LiveMigration::read(params)),
    },
    Formula {
        metric: "chain_up",
        name: "Availability of a chain",
        gives: "the share of calls through all n services that succeed, aⁿ",
        assumptions: &[
            "Each service has its own database, which is up with the chance a.",
            "The databases fail independently, nothing else fails, and no call is retried.",
        ],
        source: AVAILABILITY,
        value: |params| {
            let lab = LiveMigration::read(params);
            match lab.plan {
                Plan::Services => Ok(all_up(&lab, lab.services)),
                _ => Err("It holds under the plan “a database per service”.".into()),
            }
        },
    },
];

/// A chance in per cent, taken so many times.
fn power(percent: u32, times: u8) -> f64 {
    (0..times).fold(1.0, |product, _| product * f64::from(percent) / 100.0)
}

/// In seconds.
pub fn catch_up(lab: &LiveMigration) -> Value {
    if lab.backlog == 0 || lab.capture != Capture::Log || lab.plan == Plan::Services {
        return Err("It needs a backlog above 0, and capture from the log.".into());
    }
    if lab.apply_rate <= lab.change_rate {
        return Err(
            "The backlog does not shrink on average, for as long as the writes go on.".into()
        );
    }
    // The first write comes after exactly one mean gap. The mean is exact only if the backlog outlasts that gap.
    if lab.backlog * lab.change_rate <= lab.apply_rate {
        return Err("The stream is empty before the first write arrives: raise Backlog.".into());
    }
    let seconds = f64::from(lab.backlog) / f64::from(lab.apply_rate - lab.change_rate);
    // The writes of a run must outlast even a slow catch-up.
    let busy = f64::from(lab.apply_rate) / f64::from(lab.apply_rate - lab.change_rate);
    if f64::from(lab.writes) < 2.0 * seconds * f64::from(lab.change_rate) + 10.0 * busy * busy {
        return Err("The writes may end before the stream is empty: raise Writes.".into());
    }
    Ok(seconds)
}

/// In per cent.
pub fn met_both(lab: &LiveMigration) -> Value {
    match (lab.plan, lab.routing) {
        (Plan::Strangler, Routing::Request) => {
            Ok(100.0 * (1.0 - power(lab.share, lab.reads) - power(100 - lab.share, lab.reads)))
        }
        (Plan::Strangler, Routing::User) => Ok(0.0),
        _ => Err("It holds under the plan “strangler fig”.".into()),
    }
}

/// The chance that so many databases are all up, in per cent.
pub fn all_up(lab: &LiveMigration, databases: u8) -> f64 {
    100.0 * power(lab.availability, databases)
}

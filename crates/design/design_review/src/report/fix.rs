//! The fix of a finding, with its effect and its price.

use super::Playback;
use kernel::decimal::plain;
use number_words::{count, duration, percentage};

#[derive(Clone, Debug, PartialEq)]
pub enum Fixing {
    NotAsked,
    Searching,
    /// A sentence that says so, and what was tried.
    NotFound(String),
    Found(Box<Fix>),
}

impl Fixing {
    pub fn found(&self) -> Option<&Fix> {
        if let Fixing::Found(fix) = self { Some(fix) } else { None }
    }
}

#[derive(Clone, Debug, PartialEq)]
pub struct Fix {
    /// The usual names of its patterns: “timeout and circuit breaker”.
    pub name: String,
    pub changes: Vec<Change>,
    /// The user's file with the changes, and with its own comments, faults and goals.
    pub design: String,
    /// The finding's `failing` with the changes. It meets the goal.
    pub fixed: String,
    /// A run of `fixed`, under the finding's seed.
    pub playback: Playback,
    /// The label of the finding's figure, and its value without and with the fix.
    pub measure: String,
    pub before: String,
    pub after: String,
    /// The added dollars a month.
    pub cost: i64,
    /// The added milliseconds of p99 latency without a fault, for the flow that fares worst.
    pub p99: f64,
    /// The added share of failed requests without a fault, for the flow that fares worst.
    pub errors: f64,
    pub stall: Option<StallErrors>,
    /// The titles of the findings that only show with the fix.
    pub reveals: Vec<String>,
    /// Of a group: the titles of the members that it does not end.
    pub leaves: Vec<String>,
}

/// The share of a flow that fails in a short stall, without and with a fix.
#[derive(Clone, Debug, PartialEq)]
pub struct StallErrors {
    /// “db stalls for 8 s”.
    pub stall: String,
    pub flow: String,
    pub before: f64,
    pub after: f64,
}

impl StallErrors {
    /// Its label, and “0 % → 94 %”.
    pub fn figure(&self) -> (String, String) {
        let [before, after] =
            [self.before, self.after].map(|share| percentage((share * 100.0).round() / 100.0));
        (format!("errors of {} while {}", self.flow, self.stall), format!("{before} → {after}"))
    }
}

impl Fix {
    /// What is still to do after it, as a sentence for each kind.
    pub fn warnings(&self) -> Vec<String> {
        let all = [("reveals", &self.reveals), ("does not end", &self.leaves)]
            .into_iter()
            .filter(|(_, titles)| !titles.is_empty());
        all.map(|(verb, titles)| format!("The fix {verb}: {}.", titles.join("; "))).collect()
    }

    /// “+0.1 %”.
    pub fn added_errors(&self) -> String {
        format!("+{} %", plain((self.errors * 1e4).round() / 1e2))
    }

    /// The finding's figure without and with the fix, and the price, in sentences.
    pub fn effect(&self) -> String {
        let (Fix { measure, before, after, .. }, (cost, p99)) = (self, self.price());
        let stall = self
            .stall
            .as_ref()
            .map(StallErrors::figure)
            .map(|(label, value)| format!(" It adds {label}: {value}."));
        format!(
            "{measure} {before} → {after}. Price: {cost} a month, p99 {p99}, errors {}.{}",
            self.added_errors(),
            stall.unwrap_or_default()
        )
    }

    /// “+$60” and “+2 ms”.
    pub fn price(&self) -> (String, String) {
        let sign = |is_less| if is_less { "−" } else { "+" };
        (
            format!("{}${}", sign(self.cost < 0), count(self.cost.unsigned_abs())),
            format!("{}{}", sign(self.p99 < 0.0), duration(self.p99.abs() / 1e3)),
        )
    }
}

/// One edit of a fix.
#[derive(Clone, Debug, PartialEq)]
pub struct Change {
    /// “db: 1 replica”.
    pub edit: String,
    /// The real settings that make it, with code between backticks. They hold no text of the user.
    pub settings: Vec<String>,
    pub pattern: &'static str,
    /// The slug of the lab that teaches it.
    pub lab: &'static str,
    /// What it costs in reality beyond its price, as a sentence. It may be empty.
    pub trade_off: &'static str,
}

impl Change {
    /// What follows its edit: “: `httpx.AsyncClient(timeout=1)`”, or nothing.
    pub fn how(&self) -> String {
        if self.settings.is_empty() {
            String::new()
        } else {
            format!(": {}", self.settings.join("; "))
        }
    }

    pub fn words(&self) -> String {
        self.edit.clone() + &self.how()
    }
}

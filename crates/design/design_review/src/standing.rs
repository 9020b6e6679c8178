//! Whether a finding fails a review, and when it is worse than before.

use number_words::{count, duration, percentage};

#[derive(Clone, Debug, PartialEq)]
pub enum Standing {
    /// The review has no earlier design to compare with.
    Open,
    New,
    /// With what has become worse, in words.
    Worse(String),
    Unchanged,
    /// The design’s own rate limits do it.
    Intended,
    /// With the reason from the file.
    Accepted(String),
}

impl Standing {
    pub fn fails(&self) -> bool {
        matches!(self, Standing::Open | Standing::New | Standing::Worse(_))
    }

    /// Its `status` for programs.
    pub fn key(&self) -> &'static str {
        match self {
            Standing::Open => "open",
            Standing::New => "new",
            Standing::Worse(_) => "worse",
            Standing::Unchanged => "unchanged",
            Standing::Intended => "intended",
            Standing::Accepted(_) => "accepted",
        }
    }

    pub fn reason(&self) -> Option<&str> {
        if let Standing::Worse(reason) | Standing::Accepted(reason) = self {
            Some(reason)
        } else {
            None
        }
    }
}

/// One side of what a finding does, in the worst of its experiments.
#[derive(Clone, Debug, PartialEq)]
pub enum Harm {
    Flow(String),
    /// A dependency for which its service waits without a timeout.
    Wait(String),
    /// It needs no silent host.
    Likely,
    WithoutFault,
    Lasting,
    /// The share of the worst flow that fails, in a fault or without one.
    Errors(f64),
    DailyErrors(f64),
    /// The requests whose data a fault harms.
    Cases(u32),
    Lag(f64),
    Slo {
        label: String,
        size: f64,
        value: String,
    },
}

impl Harm {
    /// In what way it is worse than the earlier harms of its finding, if it is. Any edit of a design changes the luck of
    /// its runs, so each figure has a margin.
    pub fn beyond(&self, earlier: &[Harm]) -> Option<String> {
        let before = earlier.iter().find(|old| match (old, self) {
            (Harm::Flow(old), Harm::Flow(own))
            | (Harm::Wait(old), Harm::Wait(own))
            | (Harm::Slo { label: old, .. }, Harm::Slo { label: own, .. }) => old == own,
            _ => std::mem::discriminant(*old) == std::mem::discriminant(self),
        });
        let errors = |old: f64, own: f64| {
            let [old, own] = [old, own].map(|share| percentage((share * 100.0).round() / 100.0));
            format!("error rate {old} → {own}")
        };
        Some(match (before, self) {
            (None, Harm::Flow(flow)) => format!("it also harms {flow}"),
            (None, Harm::Wait(part)) => format!("a fault of {part} causes it too"),
            (None, Harm::Likely) => "an ordinary fault is enough".to_owned(),
            (None, Harm::WithoutFault) => "it happens without a fault".to_owned(),
            (None, Harm::Lasting) => "it outlasts its fault".to_owned(),
            (None, Harm::Slo { label, .. }) => format!("it also misses “{label}”"),
            (Some(&Harm::Errors(old)), &Harm::Errors(own)) if own > old + 0.3 => errors(old, own),
            (Some(&Harm::DailyErrors(old)), &Harm::DailyErrors(own)) if own > old + 0.1 => {
                errors(old, own)
            }
            (Some(&Harm::Cases(old)), &Harm::Cases(own)) if own > 2 * old + 10 => {
                format!("harmed requests {} → {}", count(old), count(own))
            }
            (Some(&Harm::Lag(old)), &Harm::Lag(own)) if own > 2.0 * old + 10.0 => {
                format!("consumer lag {} → {}", duration(old), duration(own))
            }
            (
                Some(Harm::Slo { size: old, value: before, .. }),
                Harm::Slo { label, size, value },
            ) if *size > 1.5 * old => format!("“{label}” {before} → {value}"),
            _ => return None,
        })
    }
}

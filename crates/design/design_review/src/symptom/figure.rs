//! The one figure by which a symptom and its fix are compared.

use super::kinds::{Harmed, Slo, Symptom};
use crate::report::Weakness;
use crate::trial::{Observation, WARM_UP};
use design::Design;
use kernel::decimal::plain;
use number_words::{count, duration, percentage};

pub const CASES: [&str; 4] = ["lost writes", "duplicate writes", "partial writes", "lost updates"];

pub struct Figure {
    pub label: String,
    pub value: String,
    /// The greater is the worse.
    harm: f64,
}

impl Figure {
    /// Whether a reader sees that it is better.
    pub fn improves_on(&self, before: &Figure) -> bool {
        self.harm < before.harm && self.value != before.value
    }
}

pub fn whole_percent(share: f64) -> String {
    percentage(if !(0.01..=0.99).contains(&share) {
        (share * 1e3).floor() / 1e3
    } else {
        (share * 100.0).round() / 100.0
    })
}

impl Symptom {
    /// The flow that its chart and its figure show. Of a cascade, that is one which should have been spared.
    pub fn shown(&self, design: &Design, flows: &[usize]) -> usize {
        let is_spared = |flow: &&usize| {
            self.kind == Weakness::Cascade && self.experiment.spares(design, &design.flows[**flow])
        };
        *flows.iter().find(is_spared).unwrap_or(&flows[0])
    }

    /// Whether only the celebrity's own post fails, which is a flow beyond those of the design.
    pub fn is_failed_post(&self, design: &Design) -> bool {
        matches!(self.slo, Slo::Availability(flow, _) if flow == design.flows.len())
    }

    /// Its figure in a run of its file.
    pub fn figure(&self, design: &Design, run: &Observation) -> Figure {
        let counted = |label: &str, cases: u32| Figure {
            label: label.to_owned(),
            value: count(cases),
            harm: cases.into(),
        };
        let timed =
            |label: String, seconds: f64| Figure { label, value: duration(seconds), harm: seconds };
        let flow = match (&self.harmed, self.starved()) {
            _ if self.is_discarding() => return counted("dead letters", run.dead_letters),
            _ if self.is_failed_post(design) => {
                return counted(
                    "failed posts of the celebrity",
                    run.totals[design.flows.len()].0.failed,
                );
            }
            (_, Some(flow)) => {
                return timed(
                    format!("{}: consumer lag", design.flows[flow].name),
                    run.flow_lags[flow],
                );
            }
            (Harmed::Jobs(_), _) => return timed("consumer lag".to_owned(), run.lag),
            (Harmed::Data(violation), _) => {
                let cases = run
                    .violations
                    .iter()
                    .find(|found| found.kind == violation.kind)
                    .map_or(0, |found| found.cases);
                let figure = counted(CASES[violation.kind as usize], cases);
                let words = if cases == 0 { "none found" } else { "possible" };
                return if violation.witness.is_some() {
                    Figure { value: words.to_owned(), ..figure }
                } else {
                    figure
                };
            }
            (Harmed::Flows(flows), _) => self.shown(design, flows),
        };
        let (name, (from, to), end) =
            (&design.flows[flow].name, self.window, self.experiment.end());
        let availability = |when: &str, from: u32| {
            let harm = run.counts(flow, from, to).error_rate();
            Figure {
                label: format!("{name}: availability{when}"),
                value: whole_percent(1.0 - harm),
                harm,
            }
        };
        match self.kind {
            kind if kind == Weakness::Overload && self.severity < 0.005
                || self.slowed().is_some() && matches!(self.slo, Slo::P99(..)) =>
            {
                timed(format!("{name}: p99 latency"), run.totals[flow].1 / 1e3)
            }
            Weakness::Overload => availability("", from),
            Weakness::SinglePoint => {
                let harm = run.counts(flow, WARM_UP, end).loss(run.counts(flow, 0, WARM_UP))
                    * f64::from(self.experiment.lasts);
                Figure {
                    label: format!("{name}: downtime"),
                    value: plain((harm * 10.0).round() / 10.0) + " s",
                    harm,
                }
            }
            _ if self.is_collapse() => {
                let rate = f64::from(run.counts(flow, from, to).answered) / f64::from(to - from);
                Figure {
                    label: format!("{name}: responses a second in the surge"),
                    value: plain(crate::capacity::two_digits(rate)),
                    harm: -rate,
                }
            }
            _ if to > end => availability(" afterwards", from),
            _ => availability(" in the fault", self.experiment.begin()),
        }
    }
}

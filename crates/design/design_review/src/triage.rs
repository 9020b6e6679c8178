//! Sorts findings by what their owners know already: those that the file accepts, and those of an earlier design.

use crate::report::{Comparison, Finding, Report, Weakness};
use crate::standing::{Harm, Standing};
use crate::symptom::{Cause, Harmed, Symptom};
use crate::wiring;
use design::{Acceptance, Design};
use design_sim::gauges::cost;

/// An earlier version of a design, and its finished review. A new design has an empty one.
#[derive(Clone, Default)]
pub struct Earlier {
    pub design: Design,
    pub report: Report,
}

#[derive(Default)]
pub struct Triage {
    accepted: Vec<Acceptance>,
    /// Its `fixed` are all earlier findings, under today's names.
    earlier: Option<Comparison>,
}

/// What the symptoms of one cause do.
pub fn harms(design: &Design, symptoms: &[&Symptom]) -> Vec<Harm> {
    let (mut harms, mut errors, mut lag, mut cases) = (Vec::new(), 0.0_f64, 0.0_f64, 0);
    for symptom in symptoms {
        let is_daily = symptom.experiment.is_own_load() && symptom.run.length() > 0;
        let mut own = Vec::from_iter(symptom.is_lasting.then_some(Harm::Lasting));
        own.extend(
            symptom
                .experiment
                .part()
                .filter(|_| symptom.cause == Cause::NoTimeout)
                .map(|part| Harm::Wait(part.to_owned())),
        );
        match &symptom.harmed {
            // Whether a run meets a rare case is luck.
            Harmed::Data(violation) if is_daily => {
                own.extend((violation.cases > 10).then_some(Harm::WithoutFault))
            }
            Harmed::Data(violation) => cases = cases.max(violation.cases),
            Harmed::Jobs(_) => lag = lag.max(symptom.run.lag),
            Harmed::Flows(flows) => {
                own.extend(
                    flows
                        .iter()
                        .filter_map(|flow| Some(Harm::Flow(design.flows.get(*flow)?.name.clone()))),
                );
                own.extend((!symptom.experiment.is_silence()).then_some(Harm::Likely));
                errors = errors.max(symptom.severity);
            }
        }
        own.retain(|harm| !harms.contains(harm));
        harms.extend(own);
    }
    let errors = if symptoms[0].kind == Weakness::Overload {
        Harm::DailyErrors(errors)
    } else {
        Harm::Errors(errors)
    };
    harms.extend([errors, Harm::Lag(lag), Harm::Cases(cases)]);
    harms
}

/// The old and the new name of each thing that has got another name: it has the same settings, or the same position.
fn renames(old: &Design, new: &Design) -> Vec<(String, String)> {
    let is_same_part = |from: usize, to: usize| {
        let (mut before, after) = (old.parts[from].clone(), &new.parts[to]);
        before.name.clone_from(&after.name);
        before == *after || from == to && before.kind == after.kind
    };
    let is_same_data =
        |from: usize, to: usize| from == to || old.data[from].keys == new.data[to].keys;
    let is_same_flow =
        |from: usize, to: usize| from == to || old.flows[from].to == new.flows[to].to;
    let tests: [&dyn Fn(usize, usize) -> bool; 3] = [&is_same_part, &is_same_data, &is_same_flow];
    let [old, new] = [old, new].map(|design| {
        [
            Vec::from_iter(design.parts.iter().map(|part| &part.name)),
            Vec::from_iter(design.data.iter().map(|data| &data.name)),
            Vec::from_iter(design.flows.iter().map(|flow| &flow.name)),
        ]
    });
    let mut found = Vec::new();
    for ((old, new), is_same) in old.iter().zip(&new).zip(tests) {
        let mut added = Vec::from_iter((0..new.len()).filter(|to| !old.contains(&new[*to])));
        for from in (0..old.len()).filter(|from| !new.contains(&old[*from])) {
            let partner = added.iter().position(|to| is_same(from, *to));
            found.extend(partner.map(|nth| (old[from].clone(), new[added.remove(nth)].clone())));
        }
    }
    found
}

/// The calls without a timeout that only the new design has, if it has more of them. A rename adds none.
fn newly_untimed(old: &Design, new: &Design) -> Vec<String> {
    let [before, after] = [old, new].map(|design| {
        let mut calls = Vec::new();
        for part in &design.parts {
            calls.extend(wiring::untimed(design, &part.name).iter().map(|spot| {
                format!("{} to {}", design.endpoints[spot.endpoint].address, part.name)
            }));
        }
        calls.dedup();
        calls
    });
    let has_more = after.len() > before.len() && !old.flows.is_empty();
    after.into_iter().filter(|call| has_more && !before.contains(call)).collect()
}

/// Whether two findings may be one outage, for which reruns have named two causes.
fn is_same_outage(old: &Finding, own: &Finding) -> bool {
    matches!(own.kind, Weakness::Cascade | Weakness::NoRecovery | Weakness::SinglePoint)
        && (old.kind, &old.part) == (own.kind, &own.part)
}

/// Whether a finding is an earlier one. `keys` are those of all of today's findings.
fn continues(earlier: &[Finding], old: &Finding, own: &Finding, keys: &[String]) -> bool {
    let have_no_partner =
        !keys.contains(&old.key) && earlier.iter().all(|other| other.key != own.key);
    old.key == own.key || have_no_partner && is_same_outage(old, own)
}

impl Triage {
    pub fn new(design: &Design, earlier: Option<&Earlier>) -> Triage {
        Triage {
            accepted: design.accepted.clone(),
            earlier: earlier.map(|earlier| Triage::comparison(design, earlier)),
        }
    }

    fn comparison(design: &Design, Earlier { design: old, report }: &Earlier) -> Comparison {
        let mut findings = Vec::from_iter(report.each_finding().chain(&report.set_aside).cloned());
        for (from, to) in renames(old, design) {
            for Finding { key, part, harms, .. } in &mut findings {
                if let Some(cause) = key.strip_suffix(&format!(" {from}")) {
                    *key = format!("{cause} {to}");
                }
                let names = harms.iter_mut().filter_map(|harm| {
                    if let Harm::Flow(name) | Harm::Wait(name) = harm { Some(name) } else { None }
                });
                names
                    .chain([part])
                    .filter(|name| **name == from)
                    .for_each(|name| name.clone_from(&to));
            }
        }
        Comparison {
            fixed: findings,
            untimed: newly_untimed(old, design),
            capacity: report.capacity.clone(),
            costs: [old, design].map(cost::total),
            is_complete: report.is_complete || old.flows.is_empty(),
        }
    }

    /// Whether every finding fails.
    pub fn is_empty(&self) -> bool {
        self.accepted.is_empty() && self.earlier.is_none()
    }

    pub fn standing(&self, finding: &Finding, keys: &[String]) -> Standing {
        if let Some(acceptance) =
            self.accepted.iter().find(|acceptance| finding.has_key(&acceptance.id))
        {
            return Standing::Accepted(acceptance.reason.clone());
        }
        let Some(Comparison { fixed: earlier, .. }) = &self.earlier else { return Standing::Open };
        let Some(old) = earlier.iter().find(|old| continues(earlier, old, finding, keys)) else {
            return Standing::New;
        };
        match Vec::from_iter(finding.harms.iter().filter_map(|harm| harm.beyond(&old.harms)))
            .join("; ")
        {
            words if words.is_empty() => Standing::Unchanged,
            words => Standing::Worse(words),
        }
    }

    /// Adds the acceptances and the earlier findings that match nothing. Only a complete review knows them.
    pub fn conclude(&self, mut report: Report) -> Report {
        let all = Vec::from_iter(report.each_finding().chain(&report.set_aside));
        let is_gone = |matches: &dyn Fn(&Finding) -> bool| {
            report.is_complete && !all.iter().any(|finding| matches(finding))
        };
        let unmatched = self
            .accepted
            .iter()
            .filter(|acceptance| is_gone(&|finding| finding.has_key(&acceptance.id)));
        let comparison = self.earlier.as_ref().map(|earlier| {
            let mut comparison = earlier.clone();
            comparison
                .fixed
                .retain(|old| is_gone(&|own| old.key == own.key || is_same_outage(old, own)));
            comparison
        });
        (report.unmatched, report.comparison) =
            (unmatched.map(|acceptance| acceptance.id.clone()).collect(), comparison);
        report
    }
}

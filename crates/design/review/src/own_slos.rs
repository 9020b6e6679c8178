//! The design's own verdict as one more experiment. A design that `design judge` fails has a finding.

use crate::baseline::SEED;
use crate::finding_status::FindingStatus;
use crate::marks::quotes_as_code;
use crate::report::{Account, Finding, Fixing, Playback, Survived, Weakness};
use crate::schedule::Trials;
use crate::trial::{JudgedSlo, Judgement, Method, Observation};
use design::{Design, Victim, line_of};
use design_sim::goals;
use design_sim::verdict::STOPPED;
use number_words::list;
use std::rc::Rc;

const WORDS: &str = "The design’s own SLOs";

/// The id of a broken rule of a task. In earlier releases it stood for all missed SLOs too.
const KEY: &str = "slo";

pub struct OwnSlos {
    verdict: Judgement,
    /// The run under the worst seed, if the verdict is not met.
    run: Option<Rc<Observation>>,
}

/// Whether a verdict can fail the design.
pub fn has_any(design: &Design) -> bool {
    goals::has_any(design) || design.problem.is_some()
}

fn kind(slo: &JudgedSlo) -> Weakness {
    match &slo.key[..] {
        "lost" => Weakness::DataLoss,
        "duplicates" => Weakness::Duplicate,
        "partial" => Weakness::Partial,
        "lost-updates" => Weakness::LostUpdate,
        _ => Weakness::MissedSlo,
    }
}

/// Its id for users, in the manual's words: “slo p99 checkout”.
fn key(design: &Design, slo: &JudgedSlo) -> String {
    let word = if slo.key == "answered" { "availability" } else { &slo.key };
    let flow = slo.flow.map(|flow| &design.flows[flow].name[..]);
    Vec::from_iter([KEY, word].into_iter().chain(flow)).join(" ")
}

/// The line that states an SLO.
fn line(text: &str, design: &Design, slo: &JudgedSlo) -> Option<u32> {
    match slo.flow {
        Some(flow) => line_of(text, &["flows", &design.flows[flow].name, &slo.key], 0),
        None => line_of(text, &["run", "goals", &slo.key], 0),
    }
}

impl OwnSlos {
    pub async fn judge(trials: &Trials, design: &Design, task: Option<Design>) -> OwnSlos {
        let verdict = trials
            .observe(design, Method::Judge { task: task.as_ref().map(Design::write) })
            .await
            .judgement
            .clone();
        let run = match verdict.violated_rule.is_none() && verdict.slos.iter().all(|slo| slo.is_met)
        {
            true => None,
            false => Some(trials.run(design, verdict.missed_seed.unwrap_or(SEED), None).await),
        };
        OwnSlos { verdict, run }
    }

    pub fn survived(&self) -> Option<Survived> {
        self.run.is_none().then(|| Survived {
            experiment: WORDS.to_owned(),
            figure: "all met under five seeds".to_owned(),
            ending: crate::report::Ending::Survived,
            missed: Vec::new(),
        })
    }

    pub fn unfinished(&self) -> Option<String> {
        self.verdict
            .violated_rule
            .as_ref()
            .filter(|violated_rule| violated_rule.contains(STOPPED))
            .map(|_| format!("{WORDS} (past the simulator’s limits)"))
    }

    /// Whether a fix that meets the SLOs of the runs makes the whole verdict pass.
    pub fn is_fixable(&self) -> bool {
        self.verdict.violated_rule.is_none()
            && self.verdict.slos.iter().all(|slo| slo.is_met || slo.key != "cost")
    }

    /// The ids of the SLOs that are met.
    pub fn met(&self, design: &Design) -> Vec<String> {
        let met = self.verdict.slos.iter().filter(|slo| slo.is_met).map(|slo| key(design, slo));
        met.chain(self.verdict.violated_rule.is_none().then(|| KEY.to_owned())).collect()
    }

    /// A finding for each miss that the `others` do not report already, or else for a broken rule.
    pub fn findings(&self, text: &str, design: &Design, others: &[Finding]) -> Vec<Finding> {
        let Some(run) = self.run.as_ref().filter(|_| self.unfinished().is_none()) else {
            return Vec::new();
        };
        let is_reported = |slo: &JudgedSlo| {
            let is_by_load =
                ["answered", "failed", "p99", "lag", "recovers"].contains(&&slo.key[..]);
            let is_overloaded = |component: &str| {
                slo.flow
                    .is_none_or(|flow| crate::wiring::meets(design, &design.flows[flow], component))
            };
            others.iter().any(|other| {
                other.kind == kind(slo)
                    || is_by_load
                        && other.kind == Weakness::Overload
                        && is_overloaded(&other.component)
            })
        };
        let missed = self.verdict.slos.iter().filter(|slo| !slo.is_met && !is_reported(slo));
        let mut all = Vec::from_iter(missed.map(Some));
        all.extend((all.is_empty() && self.verdict.violated_rule.is_some()).then_some(None));
        all.into_iter().filter_map(|slo| self.finding(text, design, run, slo)).collect()
    }

    fn finding(
        &self,
        text: &str,
        design: &Design,
        run: &Observation,
        slo: Option<&JudgedSlo>,
    ) -> Option<Finding> {
        let faults = Vec::from_iter(design.run.faults.iter().map(|fault| format!("`{fault}`")));
        let (title, harm, mut account) = match slo {
            None => (
                "The design breaks a rule of its task".to_owned(),
                "not accepted".to_owned(),
                Account { cause: self.verdict.violated_rule.clone()?, ..Account::default() },
            ),
            Some(slo) => {
                let under = (!faults.is_empty() && slo.key != "cost")
                    .then(|| format!("Its own run has {}.", list(&faults)));
                let account = Account {
                    cause: quotes_as_code(&slo.marked_why),
                    figure: format!("its worst run has {}.", slo.value),
                    details: Vec::from_iter(under),
                    line: line(text, design, slo),
                    ..Account::default()
                };
                (format!("The design misses “{}”", slo.label), slo.value.clone(), account)
            }
        };
        (account.title, account.what) = (title.clone(), format!("{title}."));
        let struck = design.run.faults.iter().find_map(|fault| {
            if let Victim::Component(name) = &fault.victim { Some(name) } else { None }
        });
        let saturated = run
            .bottleneck(0, run.length())
            .map(|(component, _)| &design.components[component].name);
        let entry = design.flows[slo.and_then(|slo| slo.flow).unwrap_or(0)].to.as_ref();
        let key = slo.map_or(KEY.to_owned(), |slo| key(design, slo));
        Some(Finding {
            id: format!("Slos {key}"),
            key,
            finding_status: FindingStatus::Open,
            former_keys: vec![KEY.to_owned()],
            slo: slo.map(|slo| (slo.harm, slo.value.clone())),
            kind: slo.map_or(Weakness::MissedSlo, kind),
            label: Weakness::MissedSlo.label(),
            component: struck.or(saturated).or(entry.map(|to| &to.service))?.clone(),
            title,
            harm,
            account,
            needs_silent_host: false,
            failing: design.text(),
            playback: self.playback(design, run, slo),
            fix: Fixing::NotAsked,
            withheld: None,
            members: Vec::new(),
        })
    }

    fn playback(&self, design: &Design, run: &Observation, slo: Option<&JudgedSlo>) -> Playback {
        if let Some(witness) = slo.and_then(|slo| slo.witness.as_ref()) {
            return Playback::Counterexample { inputs: witness.inputs(), steps: witness.steps };
        }
        let chart = run.charts.iter().find(|chart| slo.is_none_or(|slo| slo.label == chart.slo));
        let second = |time: kernel::Span| ((time.as_micros() / 1_000_000) as u32).min(run.length());
        let fault = design.run.faults.iter().min_by_key(|fault| fault.at).map(|fault| {
            (
                second(fault.at),
                fault.lasts.map_or(run.length(), |lasts| second(fault.at + lasts)),
                fault.to_string(),
            )
        });
        Playback::Run {
            seed: self.verdict.missed_seed.unwrap_or(SEED),
            fault,
            label: chart.map(|chart| chart.label.clone()).unwrap_or_default(),
            unit: if chart.is_some_and(|chart| chart.is_time) { "ms" } else { "" },
            series: chart.map(|chart| chart.values()).unwrap_or_default(),
        }
    }
}

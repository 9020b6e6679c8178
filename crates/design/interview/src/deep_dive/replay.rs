//! The run to watch, with its chart. A metric names no component, so it also fits a repaired design.

use super::question::fault_words;
use super::subject::Subject;
use design::Design;
use design_review::baseline::SEED;
use design_review::experiments::Experiment;
use design_review::schedule::Task;
use design_review::symptom::{Harmed, Symptom};
use design_review::wording::CASES;
use design_review::{Observation, Playback, Replay, Weakness};
use number_words::{count, duration};

#[derive(Clone, Debug)]
pub enum Metric {
    Throughput(usize),
    Failures,
    /// Open requests, calls and jobs.
    Backlog,
    Jobs,
    /// Of one kind of harm to data, or of all.
    Cases(Option<Weakness>),
    /// The SLO with this label.
    Slo(String),
}

/// The way in which a design is run and charted, before and after its repair.
#[derive(Clone, Debug)]
pub struct Setup {
    pub metric: Metric,
    pub seed: u64,
    pub seconds: u32,
}

#[derive(Clone)]
pub struct Recording {
    pub replay: Replay,
    /// The label and the value of the figure that sums it up.
    pub figure: (String, String),
}

impl Metric {
    pub fn of(symptom: &Symptom) -> Metric {
        match &symptom.harmed {
            Harmed::Data(violation) => Metric::Cases(Some(violation.kind)),
            Harmed::Jobs(_) => Metric::Jobs,
            Harmed::Flows(_) if symptom.severity < 0.05 => Metric::Backlog,
            Harmed::Flows(flows) => Metric::Throughput(flows[0]),
        }
    }
}

impl Setup {
    pub fn new(metric: Metric, seconds: u32) -> Setup {
        Setup { metric, seed: SEED, seconds }
    }

    /// Runs a design with an experiment, or else with its own faults.
    pub fn record<'a>(
        &'a self,
        subject: &'a Subject,
        design: &Design,
        experiment: Option<&Experiment>,
    ) -> Task<'a, Recording> {
        let mut design =
            experiment.map_or_else(|| design.clone(), |experiment| experiment.on(design));
        design.run.seconds = self.seconds;
        let fault = design.run.faults.first().map(|fault| {
            let whole = |span: kernel::Span| (span.as_micros() / 1_000_000) as u32;
            let end = fault.lasts.map_or(u32::MAX, |lasts| whole(fault.at + lasts));
            let words = experiment
                .map_or_else(|| fault_words(fault), |experiment| experiment.words.clone());
            (whole(fault.at), end, words)
        });
        Box::pin(async move {
            let run = subject.trials.run(&design, self.seed, None).await;
            self.read(&design, &run, fault)
        })
    }

    fn read(
        &self,
        design: &Design,
        run: &Observation,
        fault: Option<(u32, u32, String)>,
    ) -> Recording {
        let series = |value: &dyn Fn(u32) -> u32| {
            Vec::from_iter((1..=run.length()).map(|second| f64::from(value(second))))
        };
        let jobs = |second| run.at(second).jobs.iter().sum::<u32>();
        let failed: u32 = run.totals.iter().map(|(counts, _)| counts.failed).sum();
        let mut figure = ("failed requests".to_owned(), count(failed));
        let chart = run
            .charts
            .iter()
            .find(|chart| matches!(&self.metric, Metric::Slo(label) if *label == chart.slo));
        let (label, unit, series) = match (&self.metric, chart) {
            (_, Some(chart)) => {
                figure = (chart.slo.clone(), chart.value.clone());
                (chart.label.clone(), if chart.is_time { "ms" } else { "" }, chart.values())
            }
            (Metric::Throughput(flow), _) => (
                format!("{}: throughput", design.flows[*flow].name),
                "req/s",
                series(&|second| run.counts(*flow, second - 1, second).answered),
            ),
            (Metric::Failures, _) => (
                "errors and timeouts".to_owned(),
                "req/s",
                series(&|second| {
                    (0..design.flows.len())
                        .map(|flow| run.counts(flow, second - 1, second).failed)
                        .sum()
                }),
            ),
            (Metric::Backlog, _) => {
                let p99 = run.totals.iter().map(|(_, p99)| *p99).fold(0.0, f64::max);
                figure = ("p99 latency".to_owned(), duration(p99 / 1e3));
                (
                    "calls and jobs in flight".to_owned(),
                    "",
                    series(&|second| run.at(second).open + jobs(second)),
                )
            }
            // Only the SLO on consumer lag can go away, with the last queue.
            (Metric::Jobs | Metric::Slo(_), _) => {
                figure = ("consumer lag".to_owned(), duration(run.lag));
                ("queue depth".to_owned(), "jobs", series(&jobs))
            }
            (Metric::Cases(kind), _) => {
                let name = kind.map_or("wrong writes", |kind| CASES[kind as usize]);
                let cases =
                    |all: [u32; 4]| kind.map_or(all.iter().sum(), |kind| all[kind as usize]);
                let found = run
                    .violations
                    .iter()
                    .filter(|found| kind.is_none_or(|kind| kind == found.kind));
                figure = (name.to_owned(), count(found.map(|found| found.cases).sum::<u32>()));
                (format!("{name} so far"), "", series(&|second| cases(run.at(second).cases)))
            }
        };
        let length = self.seconds.max(series.len() as u32);
        let fault = fault.map(|(from, to, words)| (from, to.min(length), words));
        let playback = Playback::Run { seed: self.seed, fault, label, unit, series };
        let is_lasting = matches!(self.metric, Metric::Cases(_) | Metric::Slo(_));
        Recording { replay: Replay { text: design.write(), playback, is_lasting }, figure }
    }
}

pub fn counterexample(file: &Design, playback: Playback, label: &str) -> Recording {
    Recording {
        replay: Replay { text: file.write(), playback, is_lasting: true },
        figure: (label.to_owned(), "a counterexample".to_owned()),
    }
}

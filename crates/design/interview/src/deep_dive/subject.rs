//! The design that a question is about, and the experiments that questions and checks share.

use super::progress::Round;
use crate::problem::{OwnQuestion, Problem};
use crate::{loads, task};
use design::{Design, Effect, Kind, Places};
use design_review::baseline::{Baseline, SEED};
use design_review::experiments::{self, Demand, Experiment};
use design_review::schedule::{Task, Trials, join};
use design_review::survey::{self, Outcome};
use design_review::symptom::{self, Cause, Symptom};
use design_review::trial::{Judgement, Method};
use design_review::{capacity, wiring};
use design_sim::goals::{self, Goal};
use design_sim::simulation::kind_label;
use design_sim::verdict::task::with_needs;
use number_words::count;
use std::rc::Rc;

/// The SLO of each weakness that harms data.
pub const DATA_SLOS: [&str; 4] = ["lost", "duplicates", "partial", "lost-updates"];

#[derive(Clone)]
pub struct Subject {
    pub trials: Trials,
    pub problem: Rc<Problem>,

    /// The task, with the needs of its flows.
    pub rules: Rc<Design>,
    /// It has no faults and no SLOs.
    pub design: Design,
    /// The first drawing, and the one that was handed in after *Size it*.
    pub first: Rc<Design>,
    pub sized: Rc<Design>,
    pub earlier: Rc<[Round]>,
}

impl Subject {
    pub fn new(problem: Rc<Problem>, design: &Design) -> Subject {
        let (rules, design) = (task::rules(&problem.design), task::bare(design));
        // A model answer's own order of steps binds nobody.
        let observed = problem.rubric.is_none().then(|| with_needs(&rules, &rules)).flatten();
        let (rules, first) = (Rc::new(observed.unwrap_or(rules)), Rc::new(design.clone()));
        Subject {
            trials: Trials::default(),
            problem,
            rules,
            design,
            sized: first.clone(),
            first,
            earlier: Rc::default(),
        }
    }

    pub fn with(&self, design: &Design) -> Subject {
        Subject { design: task::bare(design), ..self.clone() }
    }

    /// The same design under the faults of a question.
    pub fn under(&self, question: Option<&OwnQuestion>) -> Subject {
        let mut subject = self.clone();
        if let Some(faults) = question.and_then(|question| question.faults.as_ref()) {
            Rc::make_mut(&mut subject.rules).run.faults.clone_from(faults);
        }
        subject
    }

    /// Whether the candidate has drawn a structure for the whole load.
    pub fn is_structure(&self) -> bool {
        self.problem.rubric.is_some()
    }

    /// The dollars a month, unless the design is at a limit.
    pub fn price(&self) -> Option<u32> {
        match self.is_structure() {
            true => loads::sheet(&self.problem, &self.design).price(),
            false => Some(task::price(&self.design)),
        }
    }

    /// The design under the problem's faults and SLOs. It has no places or notes, so moving a box repeats no trial.
    pub fn judged(&self) -> Design {
        let mut design = loads::share(&self.problem, &self.design);
        design.run.faults.clone_from(&self.rules.run.faults);
        design.adopt_needs(&self.rules);
        Design { places: Places::default(), notes: Vec::new(), ..design }
    }

    /// The dollars a month that earlier repairs have added to the problem's budget.
    pub fn granted(&self) -> u32 {
        self.earlier.iter().map(|round| round.granted).fold(0, u32::saturating_add)
    }

    /// What the design may cost so far.
    pub fn allowance(&self) -> Option<u32> {
        Some(self.problem.design.run.goals.cost?.saturating_add(self.granted()))
    }

    pub fn verdict(&self) -> Task<'_, Judgement> {
        let mut design = self.judged();
        // A structure has passed the task's rules before it was sized.
        let mut rules = Design::clone(if self.is_structure() { &design } else { &self.rules });
        let uncounted = task::balancer_price(&design);
        task::raise_budget(&mut design, uncounted);
        task::raise_budget(&mut rules, uncounted);
        let trial = self.trials.observe(&design, Method::Verdict { task: rules.write() });
        Box::pin(async move {
            let mut verdict = trial.await.judgement.clone();
            let cost = verdict.slos.iter_mut().find(|slo| slo.key == "cost" && uncounted > 0);
            if let Some((slo, budget)) = cost.zip(self.rules.run.goals.cost) {
                slo.label = goals::label(&self.rules, Goal::Cost, budget.into());
                slo.value = format!("${}", count(task::price(&self.design)));
                if slo.why.contains(kind_label(Kind::LoadBalancer)) {
                    slo.why = "The other components cost too much even without the load balancer."
                        .to_owned();
                }
            }
            verdict
        })
    }

    /// The design under so many times its load.
    pub fn baseline(&self, load: f64) -> Task<'_, Baseline> {
        let design =
            if load == 1.0 { self.judged() } else { capacity::at_load(&self.judged(), load) };
        Box::pin(async move { Baseline::measure(&self.trials, &design).await })
    }

    /// What fails without any fault.
    pub fn overload<'a>(&'a self, baseline: &'a Baseline) -> Task<'a, Option<Symptom>> {
        Box::pin(async {
            baseline.run.seconds.first()?;
            survey::own_load(&self.trials, baseline).await.overload().cloned()
        })
    }

    /// Whether an earlier question was about this cause.
    pub fn has_asked(&self, symptom: &Symptom) -> bool {
        let slo =
            if let Cause::Data(kind) = symptom.cause { DATA_SLOS.get(kind as usize) } else { None };
        self.earlier.iter().any(|round| round.causes.contains(&symptom.id()))
            || slo.is_some_and(|slo| self.has_left(slo))
    }

    /// Whether the repair of a cause was skipped.
    pub fn has_left(&self, cause: &str) -> bool {
        let skipped = self.earlier.iter().filter(|round| !round.repair.is_applied());
        skipped.flat_map(|round| &round.causes).any(|left| left == cause)
    }

    /// Whether the problem has an SLO against this harm to data. Format 1 counts all harm.
    fn forbids(&self, symptom: &Symptom) -> bool {
        let goals = self.rules.run.goals;
        let slos = [goals.lost, goals.duplicates, goals.partial, goals.lost_updates];
        !self.is_structure() || slos.get(symptom.kind as usize).is_some_and(Option::is_some)
    }

    /// The share of the load at which faults run: all of it, or half of what an overloaded design carries.
    pub async fn bearable_load(&self) -> f64 {
        let overload = self.overload(&self.baseline(1.0).await).await;
        let overload = overload.filter(|overload| overload.bottleneck.is_some());
        overload
            .map_or(1.0, |overload| capacity::two_digits(0.5 / overload.shortfall.unwrap_or(2.0)))
    }

    /// The death of one machine of each component in use, the databases first.
    pub async fn deaths(&self, baseline: &Baseline) -> Vec<(Experiment, Outcome)> {
        self.deaths_with(baseline, self.watches_data(baseline)).await
    }

    /// The same, with or without their harm to data.
    pub async fn deaths_with(
        &self,
        baseline: &Baseline,
        watches_data: bool,
    ) -> Vec<(Experiment, Outcome)> {
        let used = baseline
            .design
            .components
            .iter()
            .filter(|component| !duties(&baseline.design, &component.name).is_empty());
        let components = kernel::order::sorted(used.collect(), |component| {
            ((component.kind != Kind::Store).into(), (component.kind == Kind::LoadBalancer).into())
        });
        let all = Vec::from_iter(
            components.iter().filter_map(|component| death(baseline, &component.name)),
        );
        let tasks = all.iter().map(|death| self.fault(baseline, death.clone(), watches_data));
        let outcomes = join(tasks.collect()).await;
        all.into_iter().zip(outcomes).collect()
    }

    /// Whether harm to data in a fault would be news.
    pub fn watches_data(&self, baseline: &Baseline) -> bool {
        self.design.steps().any(wiring::is_write)
            && !DATA_SLOS.iter().any(|slo| self.has_left(slo))
            && symptom::of_baseline(baseline).iter().all(|symptom| !symptom.kind.harms_data())
    }

    pub fn fault<'a>(
        &'a self,
        baseline: &'a Baseline,
        experiment: Experiment,
        watches_data: bool,
    ) -> Task<'a, Outcome> {
        Box::pin(async move {
            let mut outcome = survey::run(&self.trials, baseline, experiment).await;
            outcome.symptoms.retain(|symptom| {
                !symptom.kind.harms_data() || watches_data && self.forbids(symptom)
            });
            // No choice of a question is about dead letters, or about the jobs of another flow.
            outcome
                .symptoms
                .retain(|symptom| !symptom.is_discarding() && symptom.starved().is_none());
            outcome
        })
    }

    /// Model checking, and the run that plays where it finds nothing.
    pub fn data<'a>(&'a self, baseline: &'a Baseline) -> Task<'a, Outcome> {
        Box::pin(async {
            let search = survey::model_checking(&self.trials, baseline);
            let run = survey::probe(&self.trials, baseline, crash_of_a_writer(baseline), SEED);
            let mut outcomes = join(search.into_iter().chain([run]).collect()).await;
            let all = outcomes.iter().flat_map(|outcome| &outcome.symptoms);
            let symptoms = all.filter(|symptom| symptom.violation().is_some()).cloned().collect();
            Outcome { symptoms, ..outcomes.swap_remove(0) }
        })
    }

    /// The symptom that may explain a verdict's misses: an overload, harm to data, or a death without a spare.
    pub fn suspect<'a>(&'a self, verdict: &'a Judgement) -> Task<'a, Option<Symptom>> {
        Box::pin(async {
            let baseline =
                Some(self.baseline(1.0).await).filter(|baseline| baseline.run.length() > 0)?;
            if let Some(overload) = self.overload(&baseline).await {
                return Some(overload);
            }
            let misses = |key: &&str| verdict.slos.iter().any(|slo| !slo.is_met && slo.key == *key);
            let mut tasks =
                Vec::from_iter(DATA_SLOS.iter().any(misses).then(|| self.data(&baseline)));
            let deaths =
                || self.rules.run.faults.iter().filter(|fault| fault.effect == Effect::Kill);
            if ["answered", "p99", "lag"].iter().any(misses) {
                let struck = self
                    .design
                    .components
                    .iter()
                    .filter(|component| deaths().any(|fault| fault.victim.includes(component)));
                tasks.extend(struck.filter_map(|component| {
                    Some(self.fault(&baseline, death(&baseline, &component.name)?, false))
                }));
            }
            let mut symptoms = join(tasks).await.into_iter().flat_map(|outcome| outcome.symptoms);
            symptoms.find(|symptom| DATA_SLOS.get(symptom.kind as usize).is_none_or(misses))
        })
    }

    /// The worst symptom that no question has had.
    pub fn news<'a>(&self, outcome: &'a Outcome) -> Option<&'a Symptom> {
        let new = outcome.symptoms.iter().filter(|symptom| !self.has_asked(symptom));
        new.max_by_key(|symptom| symptom.harm())
    }
}

/// The experiment in which one machine of a component dies.
pub fn death(baseline: &Baseline, component: &str) -> Option<Experiment> {
    experiments::basic(baseline).into_iter().find(|experiment| {
        (experiment.component(), experiment.effect(), experiment.demand)
            == (Some(component), Some(Effect::Kill), Demand::Redundancy)
    })
}

pub fn crash_of_a_writer(baseline: &Baseline) -> Experiment {
    let writes = wiring::spots(&baseline.design, &|_, step| wiring::is_write(step));
    let crash =
        writes.first().and_then(|spot| death(baseline, wiring::service(&baseline.design, *spot)));
    crash.unwrap_or_else(|| Experiment::own_load(baseline))
}

/// What a component does for a flow, whatever its name.
#[derive(PartialEq)]
pub struct Duty<'a> {
    flow: &'a str,
    kind: Kind,
    data: Option<&'a str>,
    /// Whether a service does it after the response.
    is_job: bool,
}

pub fn duties<'a>(design: &'a Design, name: &str) -> Vec<Duty<'a>> {
    let (Some(component), mut all) = (design.component(name), Vec::new()) else {
        return Vec::new();
    };
    for flow in &design.flows {
        let duty = |data, is_job| Duty { flow: &flow.name, kind: component.kind, data, is_job };
        all.extend((flow.via.as_deref() == Some(name)).then(|| duty(None, false)));
        for (nth, is_job) in flow.to.iter().flat_map(|to| design.reached(to)) {
            let endpoint = &design.endpoints[nth];
            all.extend((endpoint.address.service == name).then(|| duty(None, is_job)));
            let steps = endpoint.stages.iter().flatten();
            let calls = steps.filter(|step| {
                component.kind != Kind::Service
                    && step.verb.components().any(|callee| callee == name)
            });
            all.extend(calls.map(|step| duty(step.verb.data(), false)));
        }
    }
    all
}

//! Model checking as the judge of a choice.

use super::Work;
use super::system::System;
use crate::Entry;
use crate::answer::Search;
use crate::check::findings::{Answer, End, Order};
use crate::check::job::Job;
use crate::check::scope::{budgets, read_limits};
use crate::check::words;
use crate::fix::{FixSpec, Proof, Report, Standing};
use crate::measure::numbers::list;
use kernel::check::Memory;
use kernel::{Budgets, FaultRates, Kind, Recipe, link};

/// The limit on the states of a search.
const STATES: u64 = 500_000;
/// The states of one slice. One state of a large model may take a millisecond.
const STATES_AT_ONCE: u32 = 32;

/// The search of a [`Proof`] under way.
pub(super) struct Searching {
    entry: &'static Entry,
    proof: Proof,
    system: System,
    search: Search,
    job: Job,
}

impl Searching {
    pub fn new(
        entry: &'static Entry,
        spec: &FixSpec,
        proof: Proof,
        params: &[i64],
        memory: Option<Memory>,
    ) -> Result<Searching, String> {
        let system = System::new(entry, spec, (proof.scene, proof.system), params)?;
        let (inputs, fault_rates) = (Vec::new(), FaultRates::default());
        let run = entry.start(Recipe { inputs, fault_rates, ..system.recipe.clone() })?;
        let harm = run.laws().into_iter().find(|law| law.name == proof.harm);
        let harm = harm.ok_or_else(|| ["there is no property “", proof.harm, "”"].concat())?;
        // The harm ends the search, unless another violation would be the greater news.
        let go_on = harm.kind == Kind::Sometimes || !proof.unavoidable.is_empty();
        let order = Order {
            limits: read_limits(entry, Budgets::default(), proof.budgets)?,
            states: STATES,
            go_on,
            law: (!go_on).then(|| proof.harm.to_owned()),
            ..Order::new(entry.card.slug, link::write(entry.params, &run))
        };
        let mut job = Job::of(entry, &order, None, false)?.up_to_horizon();
        if let Some(memory) = memory {
            job = job.within(memory);
        }
        let search = Search { order, params: system.recipe.params.clone() };
        Ok(Searching { entry, proof, system, search, job })
    }

    fn scope(&self) -> String {
        let limits = &self.search.order.limits;
        let mut tried = budgets(self.entry);
        tried.retain(|budget| budget.is_fault && budget.limit(limits) > 0);
        let faults = Vec::from_iter(tried.iter().map(|it| it.count(it.limit(limits))));
        match faults.is_empty() {
            true => format!("For {}.", self.system.words),
            false => format!("For {}, with up to {}.", self.system.words, list(&faults)),
        }
    }
}

impl Work for Searching {
    fn advance(&mut self) -> bool {
        self.job.advance(STATES_AT_ONCE)
    }

    fn report(mut self: Box<Self>) -> Report {
        let (laws, unrelated, findings) =
            (self.job.laws(), self.job.unrelated(), self.job.findings(0));
        let found = laws.iter().zip(&findings.laws).filter_map(|(law, answer)| match answer {
            Answer::Broken(why, trace) if !unrelated.contains(&law.name) => {
                Some((law.name, why.as_str(), trace))
            }
            Answer::Seen(trace) if law.name == self.proof.harm => Some((law.name, law.name, trace)),
            _ => None,
        });
        let (harm, others): (Vec<_>, Vec<_>) = found.partition(|it| it.0 == self.proof.harm);
        let (harm, other) = (harm.first().copied(), others.into_iter().min_by_key(|it| it.2.steps));
        let (is_complete, is_unavoidable) =
            (findings.end == End::Complete, !self.proof.unavoidable.is_empty());
        let (standing, shown) = match (harm, other) {
            (Some(_), _) if !is_unavoidable => (Standing::Harmed, harm),
            (_, Some(_)) => (Standing::Violated, other),
            _ if !is_complete => (Standing::Unfinished, None),
            (Some(_), None) => (Standing::Tolerated, harm),
            (None, None) => (Standing::Proved, None),
        };
        let states = words::whole(findings.count.distinct);
        let steps = words::steps(shown.map_or(0, |it| it.2.steps));
        let headline = match (standing, &findings.end) {
            (Standing::Harmed, _) => format!("Yes. Here is a counterexample of {steps}."),
            (Standing::Violated, _) if is_complete && harm.is_none() => {
                format!("No, but another property is violated, in {steps}.")
            }
            (Standing::Violated, _) => format!("Another property is violated, in {steps}."),
            (Standing::Tolerated, _) => {
                format!("Yes, but nothing else breaks in all {states} states.")
            }
            (Standing::Proved, _) => format!("No. Proved for all {states} states."),
            (_, End::Cut(why) | End::NotCheckable(why)) => {
                format!("No bug found in {states} states. This is no proof: {why}.")
            }
            _ => format!("No bug found in {states} states. This is no proof."),
        };
        let smaller = &self.system.smaller;
        let limits = [
            (!smaller.is_empty())
                .then(|| format!("The search has other settings: {}.", smaller.join(" · "))),
            self.search.not_tried(self.entry),
        ];
        Report {
            standing,
            headline,
            law: shown.map_or("", |it| it.0).to_owned(),
            ending: shown.map_or("", |it| it.1).to_owned(),
            scope: self.scope(),
            limits: limits.into_iter().flatten().collect(),
            counterexample: shown.map(|it| it.2.clone()),
            states: findings.count.distinct,
            order: Some(self.search.order),
            ..Report::default()
        }
    }
}

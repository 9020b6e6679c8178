//! A design problem as a task that begins with the clients alone. `given` is always the problem's design.
//!
//! The candidate's design is *bare*: it has no SLOs and no faults, so no view of it shows what was not asked.

mod gaps;
pub mod structure;
#[cfg(test)]
mod tests;

pub use gaps::{Gap, Lack, gaps, unbalanced};

use design::{Component, Design, Flow, Goals, Kind, Run, Victim};
use design_sim::gauges::cost;
use design_sim::verdict::task;
use number_words::count;

/// A design without its SLOs, its faults, the words of its problem, and the limits of the products that it names.
pub fn bare(design: &Design) -> Design {
    let Design { components, data, endpoints, mut flows, run, places, notes, .. } = design.clone();
    for flow in &mut flows {
        (flow.p99, flow.answered, flow.lag) = (None, None, None);
    }
    let run = Run { faults: Vec::new(), goals: Goals::default(), ..run };
    let mut bare =
        Design { components, data, endpoints, flows, run, places, notes, ..Design::default() };
    bare.lift_limits(&Design::default());
    bare
}

/// The board with only the clients and their data.
pub fn start(given: &Design) -> Design {
    let Design { data, flows, run, .. } = bare(given);
    let flows = flows.into_iter().map(|flow| Flow { to: None, via: None, ..flow }).collect();
    Design { data, flows, run, ..Design::default() }
}

/// The start for a candidate who is stuck.
pub fn first_design(given: &Design) -> Design {
    Design { notes: Vec::new(), ..bare(given) }
}

/// The task for a design with names of its own. It prescribes no load balancer.
///
/// Only a third-party API has a known name. A fault of any other component strikes each one of its kind.
pub fn rules(given: &Design) -> Design {
    let mut rules = Design { problem: None, actions: Vec::new(), ..given.clone() };
    for flow in &mut rules.flows {
        flow.via = None;
    }
    for mut fault in std::mem::take(&mut rules.run.faults) {
        let struck = given.components.iter().find(|component| fault.victim.includes(component));
        if let Some(component) = struck.filter(|component| component.kind != Kind::Outside) {
            fault.victim = Victim::Each(component.kind);
        }
        if !matches!(fault.victim, Victim::Action(_)) && !rules.run.faults.contains(&fault) {
            rules.run.faults.push(fault);
        }
    }
    rules
}

/// The third-party APIs of a task that are not on the board yet.
pub fn missing_providers<'a>(design: &Design, task: &'a Design) -> Vec<&'a Component> {
    let is_missing = |component: &&Component| {
        component.kind == Kind::Outside && design.component(&component.name).is_none()
    };
    task.components.iter().filter(is_missing).collect()
}

/// A candidate's design under all faults, SLOs and needs of its problem. Its task is [`rules`].
pub fn judged(design: &Design, given: &Design) -> Design {
    let (mut judged, run) = (bare(design), rules(given).run);
    (judged.run.faults, judged.run.goals) = (run.faults, run.goals);
    for (flow, given) in judged.flows.iter_mut().zip(&given.flows) {
        (flow.p99, flow.answered, flow.lag) = (given.p99, given.answered, given.lag);
    }
    judged.components.extend(missing_providers(design, given).into_iter().cloned());
    judged.adopt_needs(given);
    judged
}

/// The dollars a month that no budget counts. A design without a load balancer is balanced for free, so drawing one
/// must cost nothing either.
pub fn balancer_price(design: &Design) -> u32 {
    let balancers =
        design.components.iter().filter(|component| component.kind == Kind::LoadBalancer);
    balancers.map(|component| cost::price(design, component)).fold(0, u32::saturating_add)
}

/// The dollars a month that a budget must cover.
pub fn price(design: &Design) -> u32 {
    cost::total(design) - balancer_price(design)
}

/// That price, and what it leaves out.
pub fn price_words(design: &Design) -> String {
    let exception = if balancer_price(design) > 0 { " (load balancer not counted)" } else { "" };
    format!("${} a month{exception}", count(price(design)))
}

pub fn raise_budget(design: &mut Design, dollars: u32) {
    design.run.goals.cost = design.run.goals.cost.map(|budget| budget.saturating_add(dollars));
}

/// The first rule of the problem that a design breaks, whatever its own faults and SLOs are.
pub fn violated_rule(design: &Design, given: &Design) -> Option<String> {
    let judged = judged(design, given);
    judged
        .validate()
        .err()
        .map(|mistake| mistake.message)
        .or_else(|| task::violated_rule(&judged, &rules(given)))
}

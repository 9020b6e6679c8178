//! The rows of the faults, in the menus of the run and of a part.

use super::Form;
use crate::whiteboard::editor::amount::{Measure, SECOND, Scale};
use design::{Effect, Fault, Kind, Victim};
use design_sim::simulation::kind_label;
use kernel::Span;

/// The factor of a new slowdown, and the scale of all.
const FACTOR: u32 = 10;
const FACTORS: Scale = Scale(Measure::Many, 2, 1_000);

/// All faults, and the buttons that add one.
pub(super) fn faults(form: &mut Form) {
    let design = &form.board.design;
    (0..design.run.faults.len()).for_each(|index| fault(form, index));
    let part = design.parts.iter().min_by_key(|it| (it.kind != Kind::Store, it.kind.is_managed()));
    let part = part.map(|part| Victim::Part(part.name.clone()));
    let service = design.parts.iter().find(|part| part.kind == Kind::Service);
    let region = design.run.regions.last().cloned().map(Victim::Region);
    let at = Span::secs((design.run.seconds / 3).into());
    let offer = |label, victim: Option<Victim>, effect| {
        let lasts = matches!(effect, Effect::Pause | Effect::Hang | Effect::Surge(_))
            .then_some(Span::secs(5));
        let fault = Fault { victim: victim?, effect, is_all: false, at, lasts };
        form.offer(label, &|edit| edit.design.run.faults.push(fault.clone()))
    };
    let offers = vec![
        offer("Kill a machine", part.clone(), Effect::Kill),
        offer("Slow one down", part.clone(), Effect::Slow(FACTOR)),
        offer("Pause a component", part.clone(), Effect::Pause),
        offer("Hang a component", part, Effect::Hang),
        offer(
            "Deploy a service",
            service.map(|part| Victim::Part(part.name.clone())),
            Effect::Deploy,
        ),
        offer(
            "Surge a flow",
            design.flows.first().map(|it| Victim::Flow(it.name.clone())),
            Effect::Surge(3),
        ),
        offer("Partition a region", region.clone(), Effect::Partition),
        offer("Kill a region", region, Effect::Kill),
        offer(
            "Do an action",
            design.actions.last().map(|it| Victim::Action(it.name.clone())),
            Effect::Do,
        ),
    ];
    form.buttons("Add a fault", offers);
}

/// The switch that slows a part down. Its fault begins with the run, so that the picture shows it at once.
pub(super) fn slow_down(form: &mut Form, part: &str) {
    let (faults, victim) = (&form.board.design.run.faults, Victim::Part(part.to_owned()));
    let index = faults
        .iter()
        .position(|it| it.victim == victim && matches!(it.effect, Effect::Slow(_)) && !it.is_all);
    let factor = index.and_then(|index| faults[index].effect.factor()).map(u64::from);
    let words = ("Slow it down", "One machine takes so many times as long.");
    form.option(words, (factor, FACTOR.into(), FACTORS), move |edit, it| {
        let (faults, effect) = (&mut edit.design.run.faults, Effect::Slow(it.unwrap_or(0) as u32));
        match index {
            Some(index) if it.is_none() => drop(faults.remove(index)),
            Some(index) => faults[index].effect = effect,
            None => faults.push(Fault {
                victim: victim.clone(),
                effect,
                is_all: false,
                at: Span::ZERO,
                lasts: None,
            }),
        }
    });
}

fn fault(form: &mut Form, index: usize) {
    let design = &form.board.design;
    let fault = &design.run.faults[index];
    let label = |what: &str| format!("Fault {} {what}", index + 1);
    let name = |victim: &Victim| match victim {
        Victim::Part(name) | Victim::Region(name) | Victim::Flow(name) | Victim::Action(name) => {
            name.clone()
        }
        Victim::Each(kind) => format!("each {}", kind_label(*kind)),
    };
    let kinds = Kind::ALL.iter().filter(|kind| design.parts.iter().any(|it| it.kind == **kind));
    let parts = design.parts.iter().map(|part| Victim::Part(part.name.clone()));
    let parts: Vec<_> = parts.chain(kinds.copied().map(Victim::Each)).collect();
    let regions = design.run.regions.iter().cloned().map(Victim::Region);
    let is_region = matches!(fault.victim, Victim::Region(_));
    let (verb, help, victims) = match fault.effect {
        Effect::Kill if is_region => {
            ("kills", "All machines of the region die.", regions.collect())
        }
        Effect::Partition => ("partitions", "No call enters or leaves.", regions.collect()),
        Effect::Slow(_) => ("slows", if fault.is_all { "" } else { "One machine is slow." }, parts),
        Effect::Kill => ("kills", if fault.is_all { "" } else { "One machine dies." }, parts),
        Effect::Hang => ("hangs", "Its calls never get a reply.", parts),
        Effect::Deploy => ("deploys", "One instance after the other restarts.", parts),
        Effect::Pause => ("pauses", "It keeps its calls.", parts),
        Effect::Surge(_) => (
            "multiplies",
            "More requests come.",
            design.flows.iter().map(|it| Victim::Flow(it.name.clone())).collect(),
        ),
        Effect::Do => (
            "does",
            "An operator acts.",
            design.actions.iter().map(|it| Victim::Action(it.name.clone())).collect(),
        ),
    };
    let offers = victims.iter().map(|victim| {
        form.offer(&name(victim), &|edit| edit.design.run.faults[index].victim = victim.clone())
    });
    let offers = offers.collect();
    form.choice((&label(verb), help), &name(&fault.victim), offers);
    if matches!(fault.effect, Effect::Kill | Effect::Slow(_)) && !is_region {
        form.switch((&label("strikes all machines"), ""), fault.is_all, &|edit, it| {
            edit.design.run.faults[index].is_all = it
        });
    }
    if let Some(factor) = fault.effect.factor() {
        form.number((&label("has the factor"), ""), (factor.into(), FACTORS), move |edit, it| {
            if let Effect::Slow(factor) | Effect::Surge(factor) =
                &mut edit.design.run.faults[index].effect
            {
                *factor = it as u32;
            }
        });
    }
    let within = |least| Scale(Measure::Micros, least, u64::from(design.run.seconds) * SECOND);
    form.number((&label("begins at"), ""), (fault.at.as_micros(), within(0)), move |edit, it| {
        edit.design.run.faults[index].at = Span::micros(it);
    });
    let lasts = (
        fault.lasts.map(Span::as_micros),
        10 * SECOND,
        Scale(Measure::Micros, 100, 3_600 * SECOND),
    );
    form.option((&label("ends after"), ""), lasts, move |edit, it| {
        edit.design.run.faults[index].lasts = it.map(Span::micros);
    });
    let remove = format!("Remove fault {}", index + 1);
    form.button((&remove, ""), &|edit| drop(edit.design.run.faults.remove(index)));
}

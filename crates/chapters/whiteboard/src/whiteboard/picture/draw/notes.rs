//! The figures below the name of a flow or a part.

use super::reading::{Group, Reading};
use super::shapes::RACK;
use crate::whiteboard::picture::bytes::is_cdn;
use design::{Kind, Share};
use design_sim::gauges::bottleneck::Cause;
use design_sim::plan::{Action, FlowId, Plan};
use design_sim::simulation::{client, kind_label, machine_label};
use design_sim::system::call::Outcome;
use design_sim::system::controls::Duty;
use design_sim::system::trace::Trace;
use lab_kit::measure::numbers::{amount, count, counted, percentage, share};
use std::rc::Rc;
use widgets::diagram::Colour;

/// The wordings of a note, the longest first, and its colour.
pub type Note = (Vec<String>, Colour);

pub fn both(first: &str, second: &str) -> String {
    [first, " · ", second].concat()
}

/// The wordings of a figure with each of some endings.
pub fn worded(figure: &str, endings: &[&str]) -> Vec<String> {
    endings.iter().map(|ending| [figure, ending].concat()).collect()
}

/// The same, after a first wording that has the figure behind its title.
fn titled(title: &str, figure: &str, endings: &[&str]) -> Vec<String> {
    [format!("{title} {figure}")].into_iter().chain(worded(figure, endings)).collect()
}

fn whole_percentage(share: f64) -> String {
    percentage((share * 100.0).round() / 100.0)
}

fn names<'a>(traces: impl Iterator<Item = &'a Rc<Trace>>) -> String {
    traces.map(|trace| client(trace.number.saturating_sub(1))).collect::<Vec<_>>().join(", ")
}

/// The rate of a flow and its failures, or the names of its clients.
pub fn flow_note(reading: &Reading, flow: FlowId) -> Note {
    let source = reading.model.plan.source(flow);
    if source.op.is_none() {
        return (vec![Outcome::Nowhere.word().to_owned()], Colour::Lost);
    }
    if reading.model.plan.is_manual {
        return (vec![names(reading.traces.iter().filter(|it| it.flow == flow))], Colour::Ink);
    }
    let crowd = reading.snapshot.crowds[usize::from(flow)];
    if crowd.refused > 0 {
        return (
            titled("load shedding", &percentage(Share(crowd.refused).fraction()), &[" shed"]),
            Colour::Lock,
        );
    }
    if source.sessions.is_some_and(|it| it.connect.is_some()) && crowd.disconnected() > 0 {
        return (
            worded(&count(crowd.disconnected()), &[" disconnected", " offline", " off"]),
            Colour::Lost,
        );
    }
    let rate = amount((1e12 * f64::from(crowd.surge) / source.gap as f64).round() / 1e3) + "/s";
    let tally = &reading.gauges.reading.flows[usize::from(flow)];
    match tally.share().filter(|it| *it < 1.0) {
        Some(share) if tally.errors() == 0 && tally.ended() > tally.answered() => (
            worded(&percentage(1.0 - share), &[" rate-limited", " limited", " fail"]),
            Colour::Wait,
        ),
        Some(share) => {
            let failed = percentage(1.0 - share);
            (titled("error rate", &failed, &[" errors", " fail"]), Colour::Lost)
        }
        None if reading.model.design.flows[usize::from(flow)].is_guess => {
            (vec![both("guess", &rate), rate], Colour::Soft)
        }
        None if crowd.online > 0 => (worded(&count(crowd.online), &[" online", ""]), Colour::Soft),
        None => (vec![rate], Colour::Soft),
    }
}

/// How a part fares: its faults, or else what its limits hold back, who wrote to it by hand, or its figure.
pub fn part_note(reading: &Reading, group: &Group) -> Note {
    let (plan, part) = (&reading.model.plan, group.part);
    let (machines, dead) = (group.machines.len() as u64, group.sum(|it| it.is_dead.into()));
    let (limited, requeued) =
        (group.sum(|it| it.limited), reading.snapshot.requeued[usize::from(part)]);
    let writers = names(reading.traces.iter().flat_map(|trace| {
        let calls = trace
            .bars
            .iter()
            .filter(|bar| group.machines.iter().any(|it| Some(it.id) == bar.machine));
        calls.filter(|bar| bar.timing.effect.is_some()).map(move |_| trace)
    }));
    let (out, starting) =
        (group.sum(|it| it.fails_probe.into()), group.sum(|it| (it.duty == Duty::Starting).into()));
    if dead == machines {
        (vec!["dead".to_owned()], Colour::Lost)
    } else if dead > 0 {
        (vec![format!("{dead} of {machines} dead"), format!("{dead} dead")], Colour::Lost)
    } else if group.machines[0].is_paused {
        (vec!["paused".to_owned()], Colour::Wait)
    } else if out > 0 {
        (vec![format!("{out} of {machines} unhealthy"), "unhealthy".to_owned()], Colour::Lost)
    } else if starting > 0 {
        (worded(&count(starting), &[" starting", " start"]), Colour::Wait)
    } else if let Some(factor) = group.slowdown() {
        let slow = format!("{factor}× slow");
        let which = if group.machines.iter().any(|it| it.slowdown.is_none()) {
            format!("1 of {machines} is ")
        } else {
            String::new()
        };
        (vec![which + &slow, slow], Colour::Wait)
    } else if limited > 0 {
        (worded(&count(limited), &[" held by the limit", " at limit", " held"]), Colour::Wait)
    } else if requeued > 0 {
        (worded(&count(requeued), &[" requeued", " wait"]), Colour::Wait)
    } else if !plan.ops.iter().any(|op| op.part == part) {
        (vec!["not used".to_owned()], Colour::Soft)
    } else if !writers.is_empty() {
        (vec![["written by ", &writers].concat(), writers], Colour::Ink)
    } else {
        (
            figures(reading, group),
            if reading.is_overloaded(group) { Colour::Lost } else { Colour::Soft },
        )
    }
}

/// The first limit of a service.
fn limit(plan: &Plan, group: &Group) -> Option<String> {
    plan.ops.iter().filter(|op| op.part == group.part).find_map(|op| {
        let Action::Limit(limit) = op.action else { return None };
        Some(
            [
                "limit ",
                &count(limit.rule.limit),
                if limit.is_per_key { "/s per key" } else { "/s" },
            ]
            .concat(),
        )
    })
}

/// What a group is: its role, or else its size.
fn size(plan: &Plan, group: &Group) -> String {
    let site = plan.site(group.part);
    let data = plan.ops.iter().filter(|op| op.part == group.part).filter_map(|op| op.action.data());
    let pieces = data.map(|data| u64::from(plan.table(data).shards)).fold(0, u64::max);
    match (site.kind, site.slices.len() as u64, site.copies) {
        (Kind::Outside | Kind::Blobs, ..) => kind_label(site.kind).to_owned(),
        _ if is_cdn(plan, group.part) => "CDN".to_owned(),
        (Kind::Store, ..) if !group.is_whole(plan) => {
            if group.sum(|it| it.is_leader.into()) > 0 { "primary" } else { "replica" }.to_owned()
        }
        // An index has shards of its own, which share the machines.
        (Kind::Store, shards, _) if pieces > shards => {
            counted(group.machines.len() as u64, "machine")
        }
        (Kind::Store, 1, copies @ 2..) => counted(copies - 1, "replica"),
        (Kind::Store, shards @ 2.., 1) => counted(shards, "shard"),
        (Kind::Store, shards @ 2.., copies) => format!("{shards} shards × {copies}"),
        _ => counted(group.machines.len() as u64, machine_label(site.kind)),
    }
}

/// The wordings of a part's size and of its latest reading.
fn figures(reading: &Reading, group: &Group) -> Vec<String> {
    let (plan, gauges, part) = (&*reading.model.plan, &reading.gauges, group.part);
    let (site, machines) = (plan.site(part), group.machines.len());
    if site.kind == Kind::Queue {
        let waiting = group.sum(|it| it.waiting);
        return titled("queue depth", &count(waiting), &[" queued", ""]);
    }
    let is_guess = reading.model.design.parts[usize::from(part)].is_guess;
    let size = if is_guess { "guess".to_owned() } else { size(plan, group) };
    if plan.is_manual || gauges.reading.length == 0 {
        return vec![size, String::new()];
    }
    let busy = group.machines.iter().map(|it| gauges.reading.machine_busy(it.id));
    let (busy, link) = (busy.sum::<f64>() / machines as f64, reading.link_busy(group));
    let link = link.map(|it| (it >= busy, ["link ", &whole_percentage(it)].concat()));
    let is_blocked = busy < 0.5
        && group.sum(|it| it.waiting) > 0
        && group.sum(|it| it.threads) >= (site.threads.machines * machines) as u64;
    let is_idle = busy < 0.1;
    let busy = whole_percentage(busy);
    let cause = gauges.bottleneck.filter(|it| it.part == part).map(|it| it.cause);
    // A CDN has too few reads in one window for a ratio.
    let reads = if is_cdn(plan, part) { &gauges.total } else { &gauges.reading };
    let hits = reads.hit_ratio(plan, |it| it == part).map(percentage);
    match (site.kind, hits, link) {
        (Kind::Outside, ..) => {
            let calls = gauges.total.of_ops(|op| plan.op(op).part == part);
            let failed = percentage(share(calls.failed, calls.ended));
            titled("error rate", &failed, &[" errors", " fail"])
        }
        (Kind::Service, _, Some((_, link))) if cause != Some(Cause::Cores) => {
            let held =
                format!("{}/{}", group.sum(|it| it.threads), site.threads.machines * machines);
            worded(&held, &[&both(" threads", &link), " threads", " held"])
                .into_iter()
                .chain([link])
                .collect()
        }
        (Kind::Service, ..) if cause == Some(Cause::Threads) && reading.is_overloaded(group) => {
            worded("", &["thread pool exhausted", "pool exhausted", "bottleneck", "full"])
        }
        // Idle cores would make it look well.
        (Kind::Service, ..) if is_blocked => {
            worded("", &["thread pool exhausted", "pool exhausted", "pool full", "full"])
        }
        // Its cores may well be idle.
        _ if matches!(cause, Some(Cause::Lock { .. })) && reading.is_overloaded(group) => {
            worded("hot key", &[": writes wait", ""])
        }
        (.., link) if reading.is_overloaded(group) => {
            let load = link.filter(|it| it.0).map_or(busy, |it| it.1);
            vec![both("bottleneck", &load), "bottleneck".to_owned(), load]
        }
        (Kind::Gateway, ..) => {
            worded(&count(group.sum(|it| it.connections)), &[" connections", " open", ""])
        }
        (_, Some(hits), _) if is_guess || is_cdn(plan, part) => {
            vec![both(&size, &hits) + " hits", size]
        }
        (_, Some(hits), _) => titled("hit ratio", &hits, &[" hits", ""]),
        (Kind::Store, ..) if !group.is_whole(plan) => vec![both(&size, &busy), size, busy],
        (.., Some((true, link))) => vec![both(&size, &link), link],
        (Kind::Blobs, ..) => vec![size, "storage".to_owned()],
        _ => {
            let is_busiest = cause.is_some()
                && !is_idle
                && reading.guilt().is_none()
                && group.is_whole(plan)
                && site.slices.len() < 2;
            // The shape shows the machines of a service, and a single one.
            let is_size_seen =
                !is_guess && (machines == 1 || site.kind == Kind::Service && machines <= RACK.0);
            let first = limit(plan, group)
                .or(is_busiest.then(|| both("busiest", &busy)))
                .or((!is_size_seen).then(|| both(&size, &busy)));
            first.into_iter().chain(worded(&busy, &[" CPU", ""])).collect()
        }
    }
}

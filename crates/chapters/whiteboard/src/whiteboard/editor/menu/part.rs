//! The menus of a part and of an endpoint.

use super::{Form, fault};
use crate::whiteboard::editor::amount::{Measure, SECOND, Scale};
use design::edit::{Edit, Place};
use design::{Kind, Location, POLICIES, Probe, Setting, Unit};

fn words(setting: Setting, kind: Kind) -> (&'static str, &'static str) {
    match setting {
        Setting::Machines if kind == Kind::Service => ("Instances", ""),
        Setting::Machines => ("Machines", ""),
        Setting::MinMachines => ("Minimum instances", ""),
        Setting::Pool => ("Connection pool", ""),
        Setting::Ordered => ("Ordered", ""),
        Setting::Attempts => ("Attempts", ""),
        Setting::Shards => ("Shards", "Each has some of the keys."),
        Setting::Replicas => ("Replicas", "Copies of each shard."),
        Setting::Cores if kind == Kind::Service => ("Cores", "Of each instance."),
        Setting::Cores => ("Cores", "Of each machine."),
        Setting::Threads => ("Threads", "A waiting request holds one."),
        Setting::Backlog => ("Queue limit", "So many may wait for a thread."),
        Setting::Balance => ("Load balancing", ""),
        Setting::Sync => ("Synchronous", "A write waits for the replicas."),
        Setting::Entries => ("Entries", "The keys that fit in."),
        Setting::Ttl => ("TTL", "An entry lives for so long."),
        Setting::Partitions => ("Partitions", "Each delivers in order."),
        Setting::Batch => ("Batch", "Jobs in one delivery."),
        Setting::Work if kind == Kind::Outside => ("Latency", ""),
        Setting::Work if kind == Kind::Blobs => ("Read time", "Without the bytes."),
        Setting::Work if kind == Kind::Gateway => ("Work", "For one connect or push."),
        Setting::Work => ("Work", "For one read or write."),
        Setting::Lag => ("Replication lag", "A replica is so far behind."),
        Setting::Failover => ("Failover", "Until a replica takes over."),
        Setting::Stalls => ("Tail latency", "The share of requests that stall."),
        Setting::Stall => ("Stall time", ""),
        Setting::Drops => ("Lost responses", "It acts, but does not respond."),
        Setting::Bandwidth if kind == Kind::Blobs => ("Bandwidth", "All transfers share it."),
        Setting::Bandwidth => ("Bandwidth", "Of each machine."),
        Setting::Homes => ("Home regions", "Each user has a primary nearby."),
        Setting::Keyed => ("Partition key", "The jobs of one key share a partition."),
        Setting::Limit => ("Rate limit", "The calls a second for each key."),
        Setting::Connections => ("Connections", "Of each machine."),
        Setting::Jitter => ("Jitter", "Spreads the reconnects."),
        Setting::StartUp => ("Start-up", "Of a new or restarted machine."),
        Setting::Autoscale => ("Autoscale", "Up to so many instances."),
        Setting::Put => ("Write time", "Without the bytes."),
    }
}

fn setting(form: &mut Form, index: usize, setting: Setting) {
    use Setting::*;
    let part = &form.board.design.parts[index];
    let (words, value) = (words(setting, part.kind), part.get(setting));
    let set = move |edit: &mut Edit, value| {
        let part = &mut edit.design.parts[index];
        part.set(setting, value);
        part.is_guess &= !matches!(
            setting,
            Machines | Shards | Replicas | Cores | Threads | Entries | Partitions | Connections
        );
    };
    let (unit, least, most) = setting.range();
    let measure = match (unit, setting) {
        (Unit::Switch, _) => {
            return form.switch(words, value == 1, &|edit, it| set(edit, it.into()));
        }
        (Unit::Policy, _) => {
            let name = |policy: usize| POLICIES[policy].name().replace('-', " ");
            let offer = |policy| form.offer(&name(policy), &|edit| set(edit, policy as u64));
            let offers = (0..POLICIES.len()).map(offer).collect();
            return form.choice(words, &name(value as usize), offers);
        }
        (_, Ttl | Jitter | Limit | Autoscale) => {
            let (first, scale) = match setting {
                Autoscale => ((2 * part.machines()).min(most), Scale(Measure::Few, 1, most)),
                Limit => (100, Scale(Measure::Many, 1, most)),
                Ttl => (10 * SECOND, Scale(Measure::Micros, 100, most)),
                _ => (5 * SECOND, Scale(Measure::Micros, 100, most)),
            };
            let number = ((value > 0).then_some(value), first, scale);
            return form.option(words, number, move |edit, it| set(edit, it.unwrap_or(0)));
        }
        (Unit::BytesASecond, _) if !form.board.design.has_bytes() => return,
        (Unit::BytesASecond, _) => Measure::BytesASecond,
        (Unit::Micros, _) => Measure::Micros,
        (Unit::Millionths, _) => Measure::Millionths,
        (_, Machines | Shards | Replicas) => Measure::Few,
        (_, Cores | Threads | Partitions) => Measure::Doubling,
        _ => Measure::Many,
    };
    form.number(words, (value, Scale(measure, least, most)), set);
}

fn probe(form: &mut Form, index: usize) {
    let design = &form.board.design;
    let part = &design.parts[index];
    let restarts = part.probe.as_ref().is_some_and(|it| it.restarts);
    let own = design.endpoints.iter().filter(|it| it.address.service == part.name);
    let probes = own.map(|it| Some(Probe { endpoint: it.address.clone(), restarts }));
    let name = |probe: &Option<Probe>| {
        probe.as_ref().map_or("none".to_owned(), |it| it.endpoint.to_string())
    };
    let offers = [None]
        .into_iter()
        .chain(probes)
        .map(|it| form.offer(&name(&it), &|edit| edit.design.parts[index].probe.clone_from(&it)))
        .collect();
    form.choice(
        ("Health check", "Three failures take an instance out."),
        &name(&part.probe),
        offers,
    );
    if part.probe.is_some() {
        form.switch(("Restart if unhealthy", ""), restarts, &|edit, is_on| {
            edit.design.parts[index].probe.iter_mut().for_each(|it| it.restarts = is_on);
        });
    }
}

pub(super) fn part(form: &mut Form, index: usize) {
    let part = &form.board.design.parts[index];
    let is_outside = part.kind == Kind::Outside;
    form.region(part.location.word(), &["each"], &|edit, name| {
        let one = (name != "each").then(|| Location::Region(name.to_owned()));
        edit.design.parts[index].locate(one.unwrap_or(Location::Each));
    });
    for (it, _) in part.kind.settings() {
        form.is_fixed = form.is_task() && part.kind.is_given(*it);
        form.is_minor = !part.kind.is_managed()
            && (it.is_given()
                || matches!(it, Setting::Backlog | Setting::Balance | Setting::Autoscale));
        setting(form, index, *it);
    }
    (form.is_fixed, form.is_minor) = (false, part.probe.is_none());
    probe(form, index);
    (form.is_fixed, form.is_minor) = (form.is_task(), false);
    fault::slow_down(form, &part.name);
    (form.is_fixed, form.is_minor) = (form.is_task() && is_outside, true);

    if part.kind == Kind::Service {
        form.button(("Add an endpoint", ""), &|edit| {
            edit.new_endpoint(&part.name, "answer", Vec::new());
            edit.place = Some(Place::Outline(edit.design.endpoints.len() - 1));
        });
    }
    form.is_minor = false;
    form.button((&format!("Remove {}", part.name), ""), &|edit| edit.remove_part(index));
}

pub(super) fn endpoint(form: &mut Form, index: usize) {
    let design = &form.board.design;
    let address = &design.endpoints[index].address;
    form.name("Name", &address.name, move |edit, name| {
        edit.readdress(index, &|it| it.name.clone_from(&name))
    });
    let go = |edit: &mut Edit, to: &String| edit.readdress(index, &|it| it.service.clone_from(to));
    let services = design.parts.iter().filter(|part| part.kind == Kind::Service);
    let mut offers: Vec<_> =
        services.map(|part| form.offer(&part.name, &|edit| go(edit, &part.name))).collect();
    offers.push(form.offer("a new service", &|edit| {
        let service = edit.new_part(Kind::Service);
        go(edit, &service);
    }));
    form.choice(("Runs in", ""), &address.service, offers);
    form.button((&format!("Remove {}", address.name), ""), &|edit| edit.remove_endpoint(index));
}

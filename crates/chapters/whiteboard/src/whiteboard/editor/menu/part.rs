//! The menus of a part and of an endpoint.

use super::{Form, fault, queue};
use crate::whiteboard::editor::amount::{Measure, SECOND, Scale};
use crate::whiteboard::editor::gestures::catalogue::GATEWAY_LIMIT;
use design::edit::{Edit, Place};
use design::{Kind, Location, POLICIES, Probe, Product, Setting, Unit};

fn words(setting: Setting, kind: Kind) -> (&'static str, &'static str) {
    match setting {
        Setting::Machines if kind == Kind::Service => ("Instances", ""),
        Setting::Machines => ("Machines", ""),
        Setting::MinMachines => ("Minimum instances", "The autoscaler keeps so many."),
        Setting::Pool => ("Connection pool", "Of each instance, to each database."),
        Setting::Ordered => ("Ordered", "Otherwise any free worker takes a job."),
        Setting::Attempts => ("Maximum attempts", "Then the job becomes a dead letter."),
        Setting::Shards => ("Shards", "Each has some of the keys."),
        Setting::Replicas => ("Replicas", "Copies of each shard."),
        Setting::Cores if kind == Kind::Service => ("Cores", "Of each instance."),
        Setting::Cores => ("Cores", "Of each machine."),
        Setting::Threads => ("Threads", "A waiting request holds one."),
        Setting::Backlog => ("Queue limit", "So many may wait for a thread."),
        Setting::Balance => ("Load balancing", ""),
        Setting::Sync => ("Replication", "A write waits for no, all or most copies."),
        Setting::Entries => ("Entries", "The keys that fit in."),
        Setting::Ttl => ("TTL", "An entry lives for so long."),
        Setting::Partitions => ("Partitions", "Each delivers in order."),
        Setting::Batch => ("Batch", "Jobs in one delivery."),
        Setting::Work if kind == Kind::Outside => ("Latency", ""),
        Setting::Work if kind == Kind::Blobs => ("Read time", "Without the bytes."),
        Setting::Work if kind == Kind::Gateway => ("Work", "For one connect or push."),
        Setting::Work if kind == Kind::LoadBalancer => ("Work", "For one request."),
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
        Setting::Limit if kind == Kind::LoadBalancer => {
            ("Rate limit", "Requests a second, as in an API gateway.")
        }
        Setting::Limit => ("Rate limit", "The calls a second for each key."),
        Setting::Connections if kind == Kind::Store => {
            ("Connection limit", "The most that it accepts.")
        }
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
        part.tune(setting, value);
        part.is_guess &= !matches!(
            setting,
            Machines | Shards | Replicas | Cores | Threads | Entries | Partitions | Connections
        );
    };
    let (unit, least, most) = setting.range();
    let measure = match (unit, setting) {
        (_, MinMachines) if part.get(Autoscale) == 0 => return,
        (_, Partitions | Batch | Keyed) if part.is_work_queue() => return,
        (Unit::Replication, _) => {
            let names = ["asynchronous", "synchronous", "quorum"];
            let offers = (0..)
                .zip(names)
                .map(|(mode, name)| form.offer(name, &|edit| set(edit, mode)))
                .collect();
            return form.choice(words, names[value as usize], offers);
        }
        (Unit::Switch, _) => {
            return form.switch(words, value == 1, &|edit, it| set(edit, it.into()));
        }
        (Unit::Policy, _) => {
            let name = |policy: usize| POLICIES[policy].name().replace('-', " ");
            let offer = |policy| form.offer(&name(policy), &|edit| set(edit, policy as u64));
            let offers = (0..POLICIES.len()).map(offer).collect();
            return form.choice(words, &name(value as usize), offers);
        }
        (_, Connections) if part.kind == Kind::Gateway => Measure::Many,
        (_, Ttl | Jitter | Limit | Autoscale | Pool | Connections | Attempts) => {
            let (first, scale) = match setting {
                Autoscale => ((2 * part.machines()).min(most), Scale(Measure::Few, 1, most)),
                Pool => (10, Scale(Measure::Many, 1, most)),
                Attempts => (5, Scale(Measure::Tries, 1, most)),
                Limit if part.kind == Kind::LoadBalancer => {
                    (GATEWAY_LIMIT, Scale(Measure::Many, 1, most))
                }
                Limit | Connections => (100, Scale(Measure::Many, 1, most)),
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
        (_, Machines | MinMachines | Shards | Replicas) => Measure::Few,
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

fn product(form: &mut Form, index: usize) {
    let part = &form.board.design.parts[index];
    let name = |product: Option<Product>| product.map_or("any", Product::label);
    let products = Product::ALL.iter().copied().filter(|product| product.kind() == part.kind);
    let offers = [None]
        .into_iter()
        .chain(products.map(Some))
        .map(|product| {
            form.offer(name(product), &|edit| edit.design.parts[index].set_product(product))
        })
        .collect();
    form.choice(
        ("Product", "It chooses behaviour, and promises no speed."),
        name(part.product),
        offers,
    );
}

pub(super) fn part(form: &mut Form, index: usize) {
    let part = &form.board.design.parts[index];
    let is_outside = part.kind == Kind::Outside;
    form.is_minor = form.is_task() && part.product.is_none();
    product(form, index);
    form.is_minor = false;
    form.region(part.location.word(), &["each"], &|edit, name| {
        let one = (name != "each").then(|| Location::Region(name.to_owned()));
        edit.design.parts[index].locate(one.unwrap_or(Location::Each));
    });
    for (it, _) in part.kind.settings() {
        form.is_fixed = form.is_task() && part.kind.is_given(*it);
        // In a task, a database is sized by its given speed.
        let is_speed = form.is_fixed && (part.kind, *it) == (Kind::Store, Setting::Work);
        form.is_minor = !part.kind.is_managed()
            && !is_speed
            && (it.is_given() && *it != Setting::Limit
                || matches!(
                    it,
                    Setting::Backlog | Setting::Balance | Setting::Autoscale | Setting::MinMachines
                ));
        setting(form, index, *it);
    }
    (form.is_fixed, form.is_minor) = (false, false);
    if part.kind == Kind::Queue {
        queue::deliveries(form, index);
    }
    form.is_minor = part.probe.is_none();
    probe(form, index);
    (form.is_fixed, form.is_minor) = (form.is_task(), false);
    fault::slow_down(form, &part.name);
    (form.is_fixed, form.is_minor) = (form.is_task() && is_outside, true);

    if part.kind == Kind::Service {
        form.button(("Add an endpoint", ""), &|edit| {
            edit.new_endpoint(&part.name, "handle", Vec::new());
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
    let go = |edit: &mut Edit, to: &String| {
        if *to != address.service {
            // That service may have an endpoint of this name.
            let free = edit.new_endpoint(to, &address.name, Vec::new());
            edit.design.endpoints.pop();
            edit.readdress(index, &|moved| moved.clone_from(&free));
        }
    };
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

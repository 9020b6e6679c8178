//! The menu of “+ step”.

use super::data::SIZE;
use super::{Field, Form, Offer};
use crate::whiteboard::editor::board::Board;
use design::edit::Edit;
use design::edit::promises::{Promise, flows_through};
use design::{DataSet, Design, Each, Excess, Flow, Keys, Kind, Setting, Step, Verb};

/// The time to live of a new hold.
const HOLD: kernel::Span = kernel::Span::secs(600);

/// The steps that can be added at the end of an endpoint.
pub fn add(board: &Board, endpoint: usize) -> Vec<Field> {
    let mut form = Form::new(board);
    for data in &board.design.data {
        let offers = with_data(&form, endpoint, data);
        form.buttons(&data.name, offers);
    }
    if !form.is_task() {
        let store = |label, promise| {
            form.offer(label, &|edit| with_new(edit, endpoint, promise, Kind::Store))
        };
        let offers = [("Read", Promise::Read), ("Write", Promise::Write), ("Add 1", Promise::Add)];
        let offers = offers.map(|(label, promise)| store(label, promise)).into();
        form.buttons("New store", offers);
    }
    let offers = calls(&form, endpoint);
    form.buttons("Call", offers);
    let offers = jobs(&form, endpoint);
    form.buttons("Send a job", offers);
    let offers = vec![
        form.offer("Work", &|edit| edit.append(endpoint, Step::some_work())),
        // A limit protects only the steps after it.
        form.offer("Limit the rate", &|edit| {
            edit.insert(endpoint, 0, limit(&board.design, endpoint))
        }),
    ];
    form.buttons("Here", offers);
    if !form.is_task() {
        form.is_minor = true;
        rare_parts(&mut form, endpoint);
    }
    form.fields
}

/// The steps that bring a new kind of part with them.
fn rare_parts(form: &mut Form, endpoint: usize) {
    let offers =
        [("Download", Promise::Read), ("Upload", Promise::Write)].map(|(label, promise)| {
            form.offer(label, &|edit| with_new(edit, endpoint, promise, Kind::Blobs))
        });
    form.buttons("Large files", offers.into());
    let push = form.offer("Push to online users", &|edit| edit.new_inbox(endpoint));
    form.buttons("A gateway", vec![push]);
    let crawl = form.offer("Crawl its pages", &|edit| edit.new_crawl(endpoint));
    form.buttons("The web", vec![crawl]);
}

/// A new limit. It is that of a provider which the endpoint calls, if there is one.
fn limit(design: &Design, endpoint: usize) -> Step {
    let steps = design.endpoints[endpoint].stages.iter().flatten();
    let parts = steps.filter_map(|step| design.part(step.verb.parts().last()?));
    Step::plain(match parts.map(|part| part.get(Setting::Limit)).find(|limit| *limit > 0) {
        Some(rate) => Verb::Limit { rate: rate as u32, is_per_key: true, excess: Excess::Wait },
        None => Verb::Limit { rate: 1_000, is_per_key: false, excess: Excess::Refuse },
    })
}

/// Adds a step that uses a new data set in a new part.
pub fn with_new(edit: &mut Edit, endpoint: usize, promise: Promise, kind: Kind) {
    let stem = match (promise, kind) {
        (_, Kind::Outside) => "charge",
        (_, Kind::Blobs) => "file",
        (Promise::Add, _) => "views",
        _ => "item",
    };
    let (data, home) = (edit.new_data(stem, endpoint), edit.new_part(kind));
    if let (Kind::Blobs, Some(file)) = (kind, edit.design.data.last_mut()) {
        file.size = SIZE;
    }
    edit.append(endpoint, promise.step(&data, home));
}

fn with_data(form: &Form, endpoint: usize, data: &DataSet) -> Vec<Option<Offer>> {
    let (design, name) = (&form.board.design, data.name.as_str());
    let plain =
        |label, promise: Promise| form.offer(label, &|edit| edit.keep(endpoint, promise, name));
    let repeated = |label, promise: Promise, each| {
        form.offer(label, &|edit| {
            let mut step = promise.step(name, edit.home(name));
            step.options.each = Some(each);
            edit.append(endpoint, step);
        })
    };
    let is_feed = matches!(data.keys, Keys::FeedOf(_));
    let mut offers = vec![plain("Read", Promise::Read)];
    if is_feed {
        offers.push(repeated("Write for each follower", Promise::Write, Each::Follower));
    } else {
        let is =
            |promise: Promise| design.flows.iter().any(|it| promise.of(it).contains(&data.name));
        offers.extend((!is(Promise::Add)).then(|| plain("Write", Promise::Write)));
        offers.extend((!is(Promise::Write)).then(|| plain("Add 1", Promise::Add)));
        offers.push(repeated("Read each followee", Promise::Read, Each::Followee));
        offers.push(repeated("Read each celebrity", Promise::Read, Each::Celebrity));
    }
    for cache in design.caches_of(name) {
        let drop = Step::plain(Verb::Drop { data: name.to_owned(), from: cache.name.clone() });
        let write = Promise::Write.step(name, cache.name.clone());
        for (words, mut step) in [("Write to", write), ("Drop from", drop)] {
            step.options.each = is_feed.then_some(Each::Follower);
            let label = format!("{words} {}", cache.name);
            offers.push(form.offer(&label, &|edit| edit.append(endpoint, step.clone())));
        }
    }
    offers.push(in_cache(form, endpoint, data));
    let receives = |flow: &Flow| flow.receives.as_deref() == Some(name);
    if flows_through(design, endpoint).into_iter().any(receives) {
        offers.extend(deliveries(form, endpoint, name));
    } else if design.flows.iter().any(receives) {
        offers.push(form.offer("Push to its user", &|edit| edit.push(endpoint, name)));
    }
    offers
}

/// A count or a hold in a cache. A hold stands before all other steps with its data.
fn in_cache(form: &Form, endpoint: usize, data: &DataSet) -> Option<Offer> {
    let (design, name) = (&form.board.design, data.name.as_str());
    if design.flows.iter().any(|flow| flow.adds.contains(&data.name)) {
        return form.offer("Count in a cache", &|edit| {
            let known = design.parts.iter().find(|part| part.kind == Kind::Cache);
            let to = known.map_or_else(|| edit.new_part(Kind::Cache), |it| it.name.clone());
            edit.append(endpoint, Step::plain(Verb::Add { data: name.to_owned(), to }));
        });
    }
    data.is_unique.then(|| {
        form.offer("Hold in a cache", &|edit| {
            let mut hold = Promise::Write.step(name, edit.new_part(Kind::Cache));
            hold.options.is_if_free = true;
            edit.design
                .parts
                .last_mut()
                .into_iter()
                .for_each(|cache| cache.set(Setting::Ttl, HOLD.as_micros()));
            let stages = design.endpoints[endpoint].stages.iter();
            edit.insert(
                endpoint,
                stages
                    .take_while(|it| it.iter().all(|step| step.verb.data() != Some(name)))
                    .count(),
                hold,
            );
        })
    })?
}

/// The two ways in which an online user gets the writes of a data set.
pub(super) fn deliveries(form: &Form, endpoint: usize, data: &str) -> Vec<Option<Offer>> {
    let mut steps = form.board.design.endpoints[endpoint].stages.iter().flatten();
    let is_connected = steps.any(|step| matches!(step.verb, Verb::Connect { .. }));
    vec![
        form.offer("Connect to a gateway", &|edit| edit.keep(endpoint, Promise::Receive, data))
            .filter(|_| !is_connected),
        form.offer("Let the client poll", &|edit| edit.poll(endpoint, data)),
    ]
}

fn calls(form: &Form, endpoint: usize) -> Vec<Option<Offer>> {
    let endpoints = &form.board.design.endpoints;
    let own = &endpoints[endpoint].address.service;
    let others = endpoints.iter().map(|it| &it.address).filter(|to| to.service != *own);
    let call = |edit: &mut Edit, to| edit.append(endpoint, Step::plain(Verb::Call(to)));
    let mut offers: Vec<_> =
        others.map(|to| form.offer(&to.to_string(), &|edit| call(edit, to.clone()))).collect();
    offers.push(form.offer("A new service", &|edit| {
        let service = edit.new_part(Kind::Service);
        let to = edit.new_endpoint(&service, "answer", vec![vec![Step::some_work()]]);
        call(edit, to);
    }));
    if !form.is_task() {
        let change = |edit: &mut Edit| with_new(edit, endpoint, Promise::Write, Kind::Outside);
        offers.push(form.offer("An outside provider", &change));
    }
    offers
}

fn jobs(form: &Form, endpoint: usize) -> Vec<Option<Offer>> {
    let design = &form.board.design;
    let is_entry = |to: &_| design.flows.iter().any(|flow| flow.to.as_ref() == Some(to));
    let others = design.endpoints.iter().enumerate().filter(|(index, _)| *index != endpoint);
    let mut offers = Vec::new();
    for (job, other) in others.filter(|(_, it)| !is_entry(&it.address)) {
        offers.push(
            form.offer(&format!("To {}", other.address), &|edit| edit.send(endpoint, job, None)),
        );
    }
    if flows_through(design, endpoint).iter().any(|flow| flow.fetches.is_some()) {
        offers.push(
            form.offer("For each link", &|edit| edit.send(endpoint, endpoint, Some(Each::Link))),
        );
    }
    offers.push(form.offer("To a new worker", &|edit| {
        let (via, to) = (edit.new_part(Kind::Queue), edit.new_job(Step::some_work()));
        edit.append(endpoint, Step::plain(Verb::Send { to, via }));
    }));
    offers
}

//! What the file says of a pressed thing, before any action: its settings by name, and its endpoints step by step.

use design::{Design, Flow, Kind, Part, Setting};
use design_sim::case::Stop;
use design_sim::simulation::machine_label;
use lab_kit::measure::numbers::{amount, count, counted, seconds};
use labs_whiteboard::for_on_call::sentence;
use widgets::tag;
use widgets::tag::Tag;

type Settings = Vec<(&'static str, String)>;

pub fn draw(design: &Design, stop: Stop) -> Tag {
    let (name, settings) = match stop {
        Stop::Part(id) => {
            let part = &design.parts[usize::from(id)];
            (&part.name, of_part(part))
        }
        Stop::Flow(id) => {
            let flow = &design.flows[usize::from(id)];
            (&flow.name, of_flow(flow))
        }
    };
    let entry =
        |label: &str, value: Tag| tag!(div).child(tag!(dt).text(label.to_owned())).child(value);
    let settings = settings.into_iter().map(|(label, value)| entry(label, tag!(dd).text(value)));
    let own = design
        .endpoints
        .iter()
        .filter(|endpoint| matches!(stop, Stop::Part(_)) && endpoint.address.service == *name);
    let endpoints = own.map(|endpoint| {
        let steps = endpoint.stages.iter().flatten().map(|step| tag!(li).text(sentence(step)));
        entry(
            &format!("Endpoint {}", endpoint.address.name),
            tag!(dd).child(tag!(ol).children(steps)),
        )
    });
    tag!(div, class: "oc-inspect oc-settings")
        .child(tag!(p).child(tag!(b).text(name.clone())).text(", as designed"))
        .child(tag!(dl).children(settings.chain(endpoints)))
}

fn of_flow(flow: &Flow) -> Settings {
    let retries =
        if flow.receives.is_some() { "until connected".to_owned() } else { count(flow.retries) };
    vec![
        ("Requests", amount(flow.rate) + "/s"),
        ("Timeout", seconds(flow.timeout)),
        ("Retries", retries),
    ]
}

fn of_part(part: &Part) -> Settings {
    let machines = counted(part.machines(), machine_label(part.kind));
    let size = ("Size", format!("{machines} of {}", counted(part.cores(), "core")));
    let work = ("Mean time of a call", seconds(part.span(Setting::Work)));
    let number = |label, setting| (label, count(part.get(setting)));
    let mut all = match part.kind {
        Kind::Service => vec![size, number("Threads of each", Setting::Threads)],
        Kind::Cache => {
            vec![number("Entries", Setting::Entries), ("Filled", "after each miss".to_owned())]
        }
        Kind::Queue => vec![
            if part.get(Setting::Ordered) == 0 {
                ("Jobs at a time", "one for each free thread".to_owned())
            } else {
                number("Jobs at a time", Setting::Partitions)
            },
            if part.get(Setting::Attempts) == 0 {
                ("A failed job", "runs again".to_owned())
            } else {
                number("Attempts of a job", Setting::Attempts)
            },
        ],
        Kind::Outside | Kind::Blobs => vec![work],
        Kind::LoadBalancer => vec![size],
        Kind::Store | Kind::Gateway => vec![size, work],
    };
    all.extend(
        part.probe
            .iter()
            .map(|probe| ("Health check", format!("asks for “{}”", probe.endpoint.name))),
    );
    if part.get(Setting::Autoscale) > 0 {
        all.push(("Autoscaler", "removes instances after 5 minutes below 50 % CPU".to_owned()));
    }
    all
}

//! The real settings that make an edit. `tests/reality` pastes the texts of the same table into real applications.

use crate::wiring;
use design::{Design, Kind, Part, Product, QUORUM, Setting, Stack, Step};
use kernel::decimal::plain;

/// A row has its stacks or products, its settings, its text, and the cases that run the text.
/// `tests/reality/README.md` says why several rows go beyond the usual advice.
const TABLE: &str = include_str!("settings.tsv");
const NOT_RUN: &str = "not run";
/// Patroni accepts no shorter `ttl`.
const LEAST_TTL: u64 = 20_000_000;

fn rows() -> impl Iterator<Item = [&'static str; 4]> {
    TABLE.lines().skip(1).filter_map(|line| Vec::from_iter(line.split('\t')).try_into().ok())
}

fn processes(part: &Part) -> u64 {
    part.get(Setting::Processes).max(1)
}

/// The text for a setting of a stack or product. A design counts threads and pools for each instance, and libraries
/// count them for each process.
fn text(of: &str, setting: &str, value: u64, part: &Part) -> Option<String> {
    let has = |list: &str, word| list.split(' ').any(|own| own == word);
    let [.., text, cases] = rows().find(|row| has(row[0], of) && has(row[1], setting))?;
    let processes = processes(part);
    let numbers = [
        ("{n}", value),
        ("{ms}", value / 1_000),
        ("{whole_s}", value.div_ceil(1_000_000)),
        ("{copies}", value + 1),
        ("{processes}", processes),
        ("{threads}", part.get(Setting::Threads).div_ceil(processes)),
        ("{pool}", (part.get(Setting::Pool) / processes).max(1)),
    ];
    let mut text = text.replace("{s}", &plain(value as f64 / 1e6));
    for (name, number) in numbers {
        text = text.replace(name, &number.to_string());
    }
    Some(if cases == NOT_RUN { format!("{text} ({NOT_RUN})") } else { text })
}

fn of_stack(service: &Part, setting: &str, value: u64) -> Option<String> {
    text(service.stack?.name(), setting, value, service)
}

/// The text for a setting that has changed. A component without a product gets that of the usual one.
fn of_part(design: &Design, part: &Part, setting: Setting) -> Option<String> {
    let (name, value) = (setting.name(), part.get(setting));
    let (usual, name, value) = match (part.kind, setting) {
        // The backlog of a listening socket refuses nothing: clients send their SYN again.
        (Kind::Service, Setting::Backlog) => {
            (Product::Nginx, name, value + part.get(Setting::Threads))
        }
        // Without `processes`, each thread of Django is a worker of gunicorn.
        (Kind::Service, Setting::Threads | Setting::Processes)
            if part.stack == Some(Stack::Django) && part.get(Setting::Processes) > 0 =>
        {
            return text(Stack::Flask.name(), name, value, part);
        }
        (Kind::Service, _) => return of_stack(part, name, value),
        (Kind::Store, Setting::Sync) if value == QUORUM => {
            (Product::Postgres, "quorum", design.copies(part) / 2)
        }
        (Kind::Store, Setting::Sync) if value > 0 => {
            (Product::Postgres, name, design.copies(part) - 1)
        }
        (Kind::Store, Setting::Failover) if value >= LEAST_TTL => (Product::Postgres, name, value),
        (Kind::Cache, _) => (Product::Redis, name, value),
        (Kind::LoadBalancer, _) => (Product::Nginx, name, value),
        _ => return None,
    };
    text(part.product.unwrap_or(usual).name(), name, value, part).filter(|_| !part.is_managed())
}

pub fn of_timeout(service: &Part, callee: &Part, micros: u64) -> Option<String> {
    if service.stack.is_none() || !callee.has_known_client() {
        return (callee.kind == Kind::Store).then(|| "Set it in the database client.".to_owned());
    }
    let setting = callee.timed_by()?.name();
    // A job library has its own connections to Redis.
    of_stack(service, if callee.kind == Kind::Queue { "broker-timeout" } else { setting }, micros)
}

/// Where printed settings do less than the model, by a word of their text.
const CAVEATS: [(&str, &str); 2] = [
    (
        "tcp_user_timeout",
        "A database timeout ends each call. The printed ones of psycopg and Active Record end the wait for a lock, a \
         slow query or a silent host, but not for a frozen server process.",
    ),
    (
        "query_timeout",
        "A call that timed out frees its connection. In a transaction of pg, call `client.release(error)` for that, or \
         a dead connection returns to the pool.",
    ),
];

/// The marked sentences for these settings.
pub fn caveats(texts: &[&String]) -> Vec<String> {
    let due = CAVEATS.iter().filter(|(word, _)| texts.iter().any(|text| text.contains(word)));
    due.map(|(_, sentence)| (*sentence).to_owned()).collect()
}

/// The settings for what an edit has changed, each once.
pub fn changed(before: &Design, after: &Design) -> Vec<String> {
    let mut all = Vec::new();
    let mut add = |text: Option<String>| all.extend(text.filter(|text| !all.contains(text)));
    for (old, part) in before.parts.iter().zip(&after.parts) {
        for &(setting, _) in part.kind.settings() {
            // More processes bring their own threads and pools.
            let is_kept = old.get(setting) == part.get(setting)
                || matches!(setting, Setting::Threads | Setting::Pool)
                    && old.get(setting) * processes(part) == part.get(setting) * processes(old);
            if !is_kept {
                add(of_part(after, part, setting));
            }
        }
        if old.probe.is_none() && part.probe.is_some() {
            add(text("haproxy", "probe", 0, part));
        }
    }
    for spot in wiring::spots(after, &|_, _| true) {
        let step = spot.step(after);
        let Some(service) = after.part(wiring::service(after, spot)) else { continue };
        let stages = before.endpoints.get(spot.endpoint).into_iter().flat_map(|it| &it.stages);
        let olds = Vec::from_iter(stages.flatten().filter(|old| old.verb == step.verb));
        // An edit that adds a step is not about its options.
        let is_new = |is_kept: &dyn Fn(&Step) -> bool| {
            !olds.is_empty() && !olds.iter().any(|old| is_kept(old))
        };
        let options = &step.options;
        if let Some(timeout) = options.timeout
            && is_new(&|old| old.options.timeout == options.timeout)
        {
            for callee in wiring::callees(step).filter_map(|callee| after.part(callee)) {
                add(of_timeout(service, callee, timeout.as_micros()));
            }
        }
        // The libraries count failures in a row, and no rate.
        if let (Some(time), None) = (options.breaker_time, options.breaker_rate)
            && is_new(&|old| old.options.has_breaker)
        {
            add(of_stack(service, "breaker", time.as_micros()));
        }
    }
    all
}

#[cfg(test)]
mod tests;

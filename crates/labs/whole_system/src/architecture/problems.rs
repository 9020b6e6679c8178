//! Three design problems, each with a workload, faults to survive, goals and a budget. The engine judges a design by
//! its runs.
//!
//! Released links open them. The page lists the whiteboard's problems in their place: see `labs::interview`.

use super::components::Component;
use super::gauges::WINDOW;
use super::messages::Whole;
use super::params::{Design, FanOut, REPEATED_CLICKS};
use super::properties::{DATABASE, KEPT, QUEUE};
use super::state::State;
use kernel::Span;
use kernel::decimal::{fixed, plain, significant, thousands};
use lab_kit::guide::Goal::{AtLeast, AtMost, Keep};
use lab_kit::guide::{Challenge, Guess, Scenario, Task, Work};

/// The topic of the picture during a design problem: its figures are those that are judged.
pub const WHOLE_RUN: &str = "whole-run";
/// The topic of the picture of a shortener's codes.
pub const CODES: &str = "codes";

/// A task that judges 20 s of a run. The learner may change the components, and the parameters that are given here.
macro_rules! task {
    ($from:expr, [$($more:literal),*], $goals:expr $(,)?) => {{
        const MAY: &[&str] = &[
            "cdn=", "limit=", "balancers=", "policy=", "servers=", "cores=", "caches=", "memory=", "shards=",
            "replicas=", "database-cores=", "queues=", "workers=", "retries=", "cure=", "timeout=",
            "autoscale=", "replication=", $($more),*
        ];
        Task { from: $from, goals: $goals, may: MAY, moves: MAY.len(), steps: 1_000 }
    }};
}

const SHORTENER: &str = "reads=10&writes=1&work=4000&hits=90&fault=backend&fault-at=2&outage=5&\
                         balancers=0&servers=1&caches=0&code-length=6&redirect=301&\
                         replication=synchronous&failover=2&warm-up=fills&seed=1";
const FEED: &str = "reads=8&writes=1&work=4000&hits=95&job=100&followers=200&fans=5000000&spike-at=1&fault=backend&\
                    fault-at=2&outage=5&servers=6&caches=2&memory=16&replicas=1&\
                    replication=synchronous&failover=2&warm-up=fills&seed=1";
const TICKETS: &str = "users=1000000&reads=9&writes=4&work=4000&hot=100&spike=10&spike-for=5&fault=server&\
                       fault-at=4&balancers=0&servers=1&caches=0&\
                       replication=synchronous&failover=2&warm-up=fills&seed=1";

pub const PROBLEMS: &[Challenge] = &[
    Challenge {
        key: "url-shortener",
        title: "A URL shortener",
        ask: "Design a URL shortener for 1,270 requests a second. A server, a cache machine and the primary die in \
              turn. A failover is shortened to 3.5 s. The cost leaves out disks.",
        task: task!(
            SHORTENER,
            ["code-length=", "redirect="],
            &[
                AtLeast("answered_share", 97.0),
                AtMost("p95", 100.0),
                AtMost("cost", 500.0),
                Keep(DATABASE),
                Keep(KEPT),
                AtLeast("counted", 100.0),
                AtMost("collisions", 2.0),
                AtMost("code_length", 8.0),
            ],
        ),
        goal_texts: &[
            "Availability is at least 97 %",
            "p95 latency is at most 100 ms",
            "It costs at most 500 dollars a month",
            "100 % of the clicks are counted",
            "At most 2 % of new codes collide",
            "Codes have at most 8 characters",
        ],
        guess: Some(Guess {
            ask: "Ten million links a day are kept for ten years. Do fewer than 2 % of new codes with six \
                  characters collide?",
            scene: "reads=10&writes=1&work=4000&code-length=6&seed=1",
            yes: AtMost("collisions", 2.0),
            why: "Six characters give 57 billion codes, and the links take 36.5 billion. So 64 % of new codes are taken.",
        }),
        hint: "Ten of eleven requests are reads. A cache takes reads off the database, and so do replicas.",
        why: "Each component that may die has a spare, and the others can carry its load. Seven characters give 3.5 \
              trillion codes. A 302 brings every click to the servers. The price leaves out the disks: each \
              copy of the database grows to 18 TB.",
    },
    Challenge {
        key: "social-feed",
        title: "A social feed",
        ask: "Design a feed for 1,040 requests a second. A user has 200 followers, and a celebrity posts to five \
              million. A server, a cache machine, the primary and a queue machine die in turn. A failover is \
              shortened to 3.5 s. The cost leaves out disks.",
        task: task!(
            FEED,
            ["fan-out="],
            &[
                AtLeast("answered_share", 96.0),
                AtMost("p95", 60.0),
                AtMost("lag", 5.0),
                AtMost("cost", 1_050.0),
                Keep(KEPT),
                Keep(DATABASE),
                Keep(QUEUE),
            ],
        ),
        goal_texts: &[
            "Availability is at least 96 %",
            "p95 latency is at most 60 ms",
            "A post reaches each feed within 5 s",
            "It costs at most 1,050 dollars a month",
        ],
        guess: None,
        hint: "Copying one post to five million feeds takes 2,500 s of work. Putting a feed together takes 200 \
               lookups. Which fan-out avoids both?",
        why: "Readers fetch the celebrity’s post, so no machine copies it. Other posts are copied, because a user \
              reads eight times for each post. So a read needs two lookups instead of 200.",
    },
    Challenge {
        key: "ticket-sale",
        title: "A ticket sale",
        ask: "Design a ticket sale. For 5 s, 150 requests a second become 1,500, and a server dies. Every order \
              updates one row. You may refuse requests, but few may fail. The cost leaves out disks.",
        task: task!(
            TICKETS,
            ["queued-writes="],
            &[
                AtMost("failed_share", 1.0),
                AtLeast("answered_share", 65.0),
                AtLeast("stored", 1_300.0),
                AtMost("p99", 200.0),
                AtMost("cost", 500.0),
            ],
        ),
        goal_texts: &[
            "The error rate is at most 1 %",
            "Availability is at least 65 %",
            "At least 1,300 orders are stored",
            "p99 latency is at most 200 ms",
            "It costs at most 500 dollars a month",
        ],
        guess: Some(Guess {
            ask: "All orders update one row. With eight shards and eight servers, is the error rate at most 1 %?",
            scene: "users=1000000&reads=9&writes=4&work=4000&hot=100&spike=10&spike-for=5&servers=8&shards=8&seed=1",
            yes: AtMost("failed_share", 1.0),
            why: "The row is in one shard, and its writes take turns. It takes 200 orders a second, and 460 arrive.",
        }),
        hint: "The row takes 200 orders a second, whatever you buy. Let the orders wait elsewhere, or let fewer \
               in. A rate limiter also refuses reads, unless a CDN has answered them.",
        why: "No more orders reach the row than it can take. A rate limiter behind a CDN refuses the rest, or a queue \
              holds them until the spike is over. A queued order is only received: the buyer learns later whether a ticket was left.",
    },
];

pub const SCENARIO: Scenario = Scenario::new(
    "users hits spike fault traffic reads writes cdn-hits hot work calls lookup query job network fans spike-at \
     spike-for fault-at outage record-size cached pictures picture-size years reads-fraction writes-fraction \
     cached-fraction pictures-fraction replication=free replica-lag failover warm-up updates followers",
    &[Work::Count("answered")],
);

/// The reason why a figure has missed its goal.
pub fn explain(design: &Design, state: &State, figure: &str) -> Option<String> {
    let causes = match figure {
        "answered_share" | "stored" => {
            vec![
                refusals(state),
                overload(state),
                outage(state),
                idle_servers(design),
                slow_reads(design),
            ]
        }
        "failed_share" => vec![overload(state), outage(state), idle_servers(design)],
        "p95" | "p99" => {
            vec![
                overload(state).or_else(|| waits(design, state)),
                slow_writes(design),
                slow_reads(design),
            ]
        }
        "lag" => vec![celebrity(design).or_else(|| overload(state))],
        "cost" => vec![dearest(design, state)],
        "counted" if design.code_length > 0 => vec![Some(format!(
            "Browsers keep a 301, so {REPEATED_CLICKS} % of the clicks never reach you."
        ))],
        "collisions" if design.code_length > 0 => vec![Some(format!(
            "After {} years, {} % of all codes of this length are taken.",
            design.years,
            significant(design.collision_chance() * 100.0, 2)
        ))],
        _ => Vec::new(),
    };
    let causes: Vec<String> = causes.into_iter().flatten().collect();
    (!causes.is_empty()).then(|| causes.join(" "))
}

/// The component with the highest of these counts, unless all are zero.
fn worst(count: impl Fn(Component) -> u64) -> Option<(Component, u64)> {
    Component::ALL
        .into_iter()
        .map(|component| (component, count(component)))
        .filter(|it| it.1 > 0)
        .max_by_key(|it| it.1)
}

fn overload(state: &State) -> Option<String> {
    let (component, readings) =
        worst(|component| state.gauges.0.overloads[component as usize].into())?;
    let seconds = plain((WINDOW * readings).as_secs_f64());
    Some(format!("For {seconds} s, work piled up before {}.", Whole(component)))
}

fn outage(state: &State) -> Option<String> {
    let (component, failed) =
        worst(|component| state.gauges.0.failed_while_dead[component as usize])?;
    let failed = thousands(&failed.to_string());
    Some(format!("One dead machine of {} made {failed} requests fail.", Whole(component)))
}

fn idle_servers(design: &Design) -> Option<String> {
    let is_idle = design.balancers == 0 && design.servers > 1;
    is_idle.then(|| "Without a load balancer, only the first server gets requests.".into())
}

fn refusals(state: &State) -> Option<String> {
    let total = &state.gauges.0.total;
    let share = total.share(total.refused).filter(|share| *share > 0.0)?;
    Some(format!("The rate limiter refused {} % of the requests.", significant(share, 2)))
}

fn waits(design: &Design, state: &State) -> Option<String> {
    let (component, load) = state.gauges.0.total.bottleneck(design)?;
    Some(format!(
        "The highest utilisation is {} %, at {}. Queues grow there first when load rises or a machine dies.",
        fixed(load * 100.0, 0),
        Whole(component)
    ))
}

fn slow_writes(design: &Design) -> Option<String> {
    let job = Some(design.job_work()).filter(|job| *job > Span::ZERO && design.queues == 0)?;
    Some(format!(
        "Without a queue, each write also waits for a job of {} ms.",
        job.as_micros() / 1_000
    ))
}

fn slow_reads(design: &Design) -> Option<String> {
    (design.fan_out == FanOut::OnRead)
        .then(|| format!("With fan-out on read, each read needs {} lookups.", design.lookups()))
}

fn celebrity(design: &Design) -> Option<String> {
    (design.fans > 0 && design.fan_out == FanOut::OnWrite).then(|| {
        let fans = thousands(&design.fans.to_string());
        format!(
            "The celebrity’s post is copied to {fans} feeds, and all later work waits behind it."
        )
    })
}

fn dearest(design: &Design, state: &State) -> Option<String> {
    let servers = state.gauges.0.total.servers(design);
    let (component, price) = worst(|component| design.price(component, servers) as u64)?;
    Some(format!(
        "The largest item is {} dollars, for {}.",
        thousands(&price.to_string()),
        Whole(component)
    ))
}

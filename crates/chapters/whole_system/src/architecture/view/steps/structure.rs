//! Step 4: the parts, with their machines, utilisation and price.

use super::content::{Block, Row, Subject, row, table, title};
use super::numbers::{dollars, percent};
use crate::architecture::knobs::{Design, Shape};
use crate::architecture::parts::{CORE_PRICE, MEMORY_PRICE, Part};
use lab_kit::measure::numbers::{amount, counted};

pub fn blocks(subject: Subject<'_>) -> Vec<Block> {
    let design = subject.design;
    let servers = subject.measured.map_or(design.servers.into(), |it| it.servers);
    let machines = |part| match part {
        Part::Server => Some(servers.round()),
        Part::Cdn | Part::HotRow => None,
        _ => Some(design.machines(part).into()),
    };
    let line = |part: Part| {
        let utilisation = match design.cores_of(part) {
            0 => "no limit".to_owned(),
            _ => subject.cell(|it| percent(it.utilisation[part as usize])),
        };
        let (count, price) = (machines(part).map(amount), dollars(design.price(part, servers)));
        row(
            title(part),
            &description(design, part),
            &[count.unwrap_or_default(), utilisation, price],
        )
    };
    let all = amount(present(design).filter_map(machines).sum());
    let sum = row("Sum", "", &[all, String::new(), dollars(design.cost(servers))]);
    let rows = present(design).map(line).chain([Row { is_sum: true, ..sum }]).collect();
    vec![
        table(&["Component", "Instances", "Utilisation", "A month"], rows),
        Block::Note(format!(
            "Utilisation is the share of a component’s cores that are busy. For cache and database, it is that of the \
             busiest machine. {}",
            subject.source(),
        )),
        Block::Note(format!(
            "A core costs {} a month, and a gigabyte of cache {} (source: sirupsen/napkin-math). Disks and \
             network traffic are left out.",
            dollars(CORE_PRICE),
            dollars(MEMORY_PRICE),
        )),
    ]
}

/// The parts that a design has, in the order in which a request passes.
pub fn present(design: &Design) -> impl Iterator<Item = Part> {
    Part::ALL.into_iter().filter(|part| design.machines(*part) > 0)
}

/// The size or the setting of a part, in a few words.
pub fn description(design: &Design, part: Part) -> String {
    let cores = counted(design.cores_of(part), "core") + " each";
    match part {
        Part::Cdn => format!("answers {} % of reads", design.cdn_hits),
        Part::Limiter => format!("{} requests a second", amount(design.limit.into())),
        Part::Balancer | Part::Queue if design.machines(part) > 1 => "with a standby".to_owned(),
        Part::Balancer | Part::Queue => "without a standby".to_owned(),
        Part::Server => {
            let shape = match design.shape {
                Shape::Monolith => "a monolith".to_owned(),
                Shape::Microservices => counted(design.pools(), "microservice"),
            };
            let scaling = format!(", autoscaled up to {}", design.autoscale);
            format!(
                "{shape}, {cores}{}",
                if design.autoscale > design.servers { &scaling } else { "" }
            )
        }
        Part::Cache => format!("{} GB each", amount(design.memory.into())),
        Part::Database => {
            let (shards, copies) =
                (counted(design.shards, "shard"), counted(design.copies(), "machine"));
            format!("{shards} of {copies}, {cores}")
        }
        Part::HotRow => "one lock in the database".to_owned(),
        Part::Worker => cores,
    }
}

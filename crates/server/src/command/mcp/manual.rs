//! The formats of designs and scripts: the documentation itself, in pages that fit an assistant's context.

use anyhow::Context;
use serde::Deserialize;

use crate::command::design::link;

const DESIGN: &str = include_str!("../../../../../docs/design-file.md");
const SCRIPT: &str = include_str!("../../../../../docs/scripts.md");
/// The sections that every design needs.
const BASICS: [&str; 8] = [
    "# The design file",
    "Values",
    "Components",
    "Data",
    "Endpoints",
    "Flows",
    "The run",
    "Limits",
];

macro_rules! systems {
    ($($name:literal),+) => {
        &[$(include_str!(concat!("../../../../chapters/whiteboard/designs/systems/", $name, ".toml"))),+]
    };
}

const EXAMPLES: &[&str] =
    systems!["rails", "outbox", "saga", "webhooks", "llm", "zones", "cron", "deploy"];

pub const TOPICS: [&str; 4] = ["design", "advanced", "examples", "script"];
pub const CONTENTS: &str = "The topic `design` is the default: components, endpoints, flows, faults \
    and SLOs. `advanced` has transactions, queues, connection pools, circuit breakers and regions. \
    `examples` has eight whole designs. `script` has the API and the exercises for `check_script`.";

#[derive(Clone, Copy, Deserialize)]
#[serde(rename_all = "lowercase")]
pub enum Topic {
    Design,
    Advanced,
    Examples,
    Script,
}

/// The page of a topic, with a link to an example.
pub fn page(topic: Topic) -> anyhow::Result<String> {
    let example = DESIGN.split("```").find_map(|block| block.strip_prefix("toml"));
    let example = example.context("the format has no example")?.trim_start();
    let fenced = |design: &&str| ["```toml\n", design, "```\n\n"].concat();
    let (text, link) = match topic {
        Topic::Design => (sections(true), link(example, 1, None)?),
        Topic::Advanced => (format!("## {}", sections(false)), link(example, 1, None)?),
        Topic::Examples => (EXAMPLES.iter().map(fenced).collect(), link(EXAMPLES[0], 1, None)?),
        Topic::Script => (SCRIPT.to_owned(), "#/lab/own-protocol".to_owned()),
    };
    Ok(format!("{text}\n{CONTENTS}\n\nRun an example: {link}\n"))
}

fn sections(are_basic: bool) -> String {
    let is_basic =
        |section: &str| section.lines().next().is_some_and(|title| BASICS.contains(&title));
    Vec::from_iter(DESIGN.split("\n## ").filter(|section| is_basic(section) == are_basic))
        .join("\n## ")
}

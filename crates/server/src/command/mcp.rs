//! `faultline mcp`: the tools for designs, and one for scripts.

use std::process::ExitCode;
use std::sync::Arc;

use clap::Args;
use command_kit::check::Means;
use command_kit::links::with_base;
use command_kit::output::printable;
use command_kit::recipe::{fragment, link_of, turned};
use design_cli::mcp::{self, Texts, Tool, Topic, Watch, given};
use kernel::Recipe;
use labs_own_protocol::command::SOURCE_MAX;
use labs_own_protocol::verdict::{Depth, Standing};
use serde::Deserialize;
use serde_json::{Value, from_value, json};

use super::check::judged;
use super::exercise::{STARTERS, infer};
use super::lab_name::find_lab;

const SCRIPTS: Topic = Topic {
    name: "script",
    summary: "has the API and the exercises for `check_script`",
    text: || include_str!("../../../../docs/scripts.md").to_owned(),
    example: || Ok("#/lab/own-protocol".to_owned()),
};

/// Let a coding assistant review designs and check scripts, over MCP.
///
/// This is a server of the Model Context Protocol on standard input and output. Add the command to
/// your assistant's settings, and the assistant starts it. Its tools are format, judge, review and
/// check_script. They take text, and read no file. The server ends when its input closes.
#[derive(Debug, Args)]
pub(super) struct Mcp {}

impl Mcp {
    pub(super) fn run(self) -> anyhow::Result<ExitCode> {
        mcp::serve(&[SCRIPTS], vec![script_tool()])
    }
}

fn script_tool() -> Tool {
    Tool {
        name: "check_script",
        description: "Model-check a distributed protocol in JavaScript against an exercise. Returns a \
            proof within bounds, “no bug found” or a counterexample, and a link. `format` has the API, under the topic `script`.",
        properties: json!({
            "script": { "type": "string", "description": "The JavaScript itself, not a path." },
            "exercise": {
                "type": "string",
                "enum": Vec::from_iter(STARTERS.iter().map(|(key, _)| key)),
                "description": "By default, the one whose requests the script answers.",
            },
            "deep": { "type": "boolean", "description": "If no bug is found, search ten times as much. It can take minutes." },
        }),
        required: &["script"],
        call: Arc::new(check_script),
    }
}

fn check_script(arguments: Value, watch: Watch<'_>) -> Texts {
    #[derive(Deserialize)]
    #[serde(deny_unknown_fields)]
    struct Arguments {
        script: String,
        exercise: Option<String>,
        deep: Option<bool>,
    }
    let Arguments { script, exercise, deep } = from_value(arguments)?;
    let script = given(&script, "script", SOURCE_MAX)?.register();
    let entry = find_lab("own-protocol")?;
    let key = match &exercise {
        Some(key) => key.as_str(),
        None => infer(entry, script)?.0,
    };
    let recipe =
        Recipe { knobs: entry.corrected_defaults(), data: Some(script), ..Recipe::default() };
    let recipe = turned(entry, recipe, &format!("exercise={key}"))?;
    let depth =
        if deep == Some(true) { Depth::Deep(Means::default().threads()) } else { Depth::Usual };
    let (verdict, laws) = judged::judge(entry, &recipe, depth, watch)?;
    let mut text = printable(&judged::text(entry, &recipe, &verdict, &laws)?);
    if !matches!(verdict.standing, Standing::Broken(_)) {
        text += &format!("\n{}\n", fragment(entry, &link_of(entry, recipe)?));
    }
    Ok(vec![with_base(&text)])
}

//! The table of tools. Each takes text, and answers with the text of its command.

use kernel::Recipe;
use lab_kit::document::TEXT_MAX;
use labs_own_protocol::command::SOURCE_MAX;
use labs_own_protocol::verdict::{Depth, Standing};
use rmcp::model::{self, ToolAnnotations};
use serde::Deserialize;
use serde_json::{Value, from_value, json};

use super::manual::{self, Topic};
use crate::command::check::{Means, judged};
use crate::command::design::review::{self, links, text};
use crate::command::design::{judge, link};
use crate::command::exercise::{STARTERS, infer};
use crate::command::lab_name::find_lab;
use crate::command::links::with_base;
use crate::command::misplaced::Input;
use crate::command::output::printable;
use crate::command::recipe::{fragment, link_of, turned};
use crate::command::text_file::TextFile;

/// The most findings of a result, and the bytes after which it gets no further link. An assistant's context is small.
const FINDINGS_MAX: usize = 12;
const LINK_BYTES: usize = 6 << 10;

/// A watcher of progress, which stops the work by returning `true`.
type Watch<'a> = &'a mut dyn FnMut(&str) -> bool;
type Texts = anyhow::Result<Vec<String>>;

pub struct Tool {
    pub name: &'static str,
    description: &'static str,
    /// The JSON Schema of each argument.
    properties: fn() -> Value,
    required: &'static [&'static str],
    pub call: fn(Value, Watch<'_>) -> Texts,
}

pub static TOOLS: [Tool; 4] = [
    Tool {
        name: "format",
        description: "Get the format of designs or scripts, with examples. Read it before writing one.",
        properties: || json!({ "topic": { "type": "string", "enum": manual::TOPICS, "description": manual::CONTENTS } }),
        required: &[],
        call: format,
    },
    Tool {
        name: "judge",
        description: "Simulate a design under its own faults, and model-check it. Returns each SLO \
            with its result, the cause of each miss, and a link to the run.",
        properties: || json!({ "design": design_schema() }),
        required: &["design"],
        call: judge,
    },
    Tool {
        name: "review",
        description: "Find where a design breaks: data loss, retry storms, cascading failures, single \
            points of failure and overload. It needs no faults or SLOs. Returns ranked findings with \
            tested fixes, links that play them, and the capacity. Every request is simulated, so \
            10,000 requests a second can take minutes.",
        properties: || {
            let fix = "Apply the fixes, and return the fixed design as a second text.";
            json!({ "design": design_schema(), "fix": { "type": "boolean", "description": fix } })
        },
        required: &["design"],
        call: review,
    },
    Tool {
        name: "check_script",
        description: "Model-check a distributed protocol in JavaScript against an exercise. Returns a \
            proof within bounds, “no bug found” or a counterexample, and a link. `format` has the API, under the topic `script`.",
        properties: || {
            json!({
                "script": { "type": "string", "description": "The JavaScript itself, not a path." },
                "exercise": {
                    "type": "string",
                    "enum": Vec::from_iter(STARTERS.iter().map(|(key, _)| key)),
                    "description": "By default, the one whose requests the script answers.",
                },
                "deep": { "type": "boolean", "description": "If no bug is found, search ten times as much. It can take minutes." },
            })
        },
        required: &["script"],
        call: check_script,
    },
];

impl Tool {
    pub fn listing(&self) -> model::Tool {
        let schema = json!({
            "type": "object",
            "properties": (self.properties)(),
            "required": self.required,
            "additionalProperties": false,
        });
        model::Tool::new(self.name, self.description, model::object(schema))
            .with_annotations(ToolAnnotations::new().read_only(true).open_world(false))
    }
}

fn design_schema() -> Value {
    json!({ "type": "string", "description": "The TOML itself, not a path. `format` describes it." })
}

/// The text of an argument. One word that looks like a file's name gets a hint in place of a syntax error.
fn given(text: &str, key: &'static str, text_max: usize) -> anyhow::Result<TextFile> {
    let is_name = !text.contains(char::is_whitespace) && Input::of(text.as_ref()).is_some();
    anyhow::ensure!(!is_name, "{key}: pass the text itself. This tool opens no file or link.");
    TextFile::of_text(text, key, text_max)
}

fn format(arguments: Value, _: Watch<'_>) -> Texts {
    #[derive(Deserialize)]
    #[serde(deny_unknown_fields)]
    struct Arguments {
        topic: Option<Topic>,
    }
    let Arguments { topic } = from_value(arguments)?;
    Ok(vec![with_base(&manual::page(topic.unwrap_or(Topic::Design))?)])
}

fn judge(arguments: Value, _: Watch<'_>) -> Texts {
    #[derive(Deserialize)]
    #[serde(deny_unknown_fields)]
    struct Arguments {
        design: String,
    }
    let Arguments { design } = from_value(arguments)?;
    Ok(vec![with_base(&judge::verdict(&given(&design, "design", TEXT_MAX)?, false)?.text)])
}

fn review(arguments: Value, watch: Watch<'_>) -> Texts {
    #[derive(Deserialize)]
    #[serde(deny_unknown_fields)]
    struct Arguments {
        design: String,
        fix: Option<bool>,
    }
    let Arguments { design, fix } = from_value(arguments)?;
    let file = given(&design, "design", TEXT_MAX)?;
    if fix == Some(true) {
        let fixed = review::fix(&file, watch)?;
        let (fixes, link) = (text::fixes(&fixed, FINDINGS_MAX), link(&fixed.text, 1, None)?);
        return Ok(vec![format!("{fixes}\n{}\n", with_base(&link)), fixed.text]);
    }
    let report = review::review(&file, watch)?;
    anyhow::ensure!(report.is_done, "the review was cancelled");
    let shown = &report.findings[..report.findings.len().min(FINDINGS_MAX)];
    let links = with_base(&links::list(&file.text, shown, LINK_BYTES)?);
    Ok(vec![text::report("", &report, FINDINGS_MAX) + &links])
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

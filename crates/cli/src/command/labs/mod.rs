//! `faultline labs`.

mod text;

use std::fmt::Write;
use std::process::ExitCode;

use clap::Args;
use command_kit::links::print_linked;
use command_kit::output::{print, print_json};
use kernel::{Param, Range};
use lab_kit::{Entry, Preset};
use labs::LABS;
use serde_json::{Value, json};

use super::lab_name::choose_lab;

/// List the labs, or show one lab's parameters, presets and questions.
#[derive(Debug, Args)]
pub struct Labs {
    /// The lab to show: its name in the list, or a term such as raft, 2pc or cap.
    lab: Option<String>,

    /// Print JSON, with each lab's parameters, presets and questions.
    #[arg(long)]
    json: bool,
}

impl Labs {
    /// Prints the list, or one lab.
    pub fn run(self) -> anyhow::Result<ExitCode> {
        if let Some(name) = &self.lab {
            let entry = choose_lab(name, self.json)?;
            if self.json {
                print_json(&lab(entry))?;
            } else {
                print_linked(&text::of_lab(entry))?;
            }
        } else if self.json {
            print_json(&Value::Array(labs::entries().map(lab).collect()))?;
        } else {
            let width = LABS.iter().map(|entry| entry.card.slug.len()).max().unwrap_or(0);
            let mut text = String::new();
            for entry in LABS {
                let card = &entry.card;
                writeln!(text, "{:width$}  {}: {}", card.slug, card.title, card.question)?;
            }
            print(&text)?;
        }
        Ok(ExitCode::SUCCESS)
    }
}

fn lab(entry: &Entry) -> Value {
    json!({
        "slug": entry.card.slug,
        "title": entry.card.title,
        "question": entry.card.question,
        "chapter": entry.card.chapter,
        "version": entry.version,
        "knobs": entry.params.iter().map(param).collect::<Vec<_>>(),
        "presets": entry.presets.iter().map(preset).collect::<Vec<_>>(),
        "questions": {
            "check": Value::from_iter(entry.questions.check.iter().map(|it| question(it.key, it.text))),
            "many": Value::from_iter(entry.questions.many.iter().map(|it| question(it.key, it.text))),
        },
    })
}

fn param(param: &Param) -> Value {
    let (low, high) = param.range.bounds();
    let values = match param.range {
        Range::Linear(..) | Range::Log(..) => json!({ "from": low, "to": high }),
        Range::Choice(_) | Range::Switch => {
            (low..=high).map(|value| param.write(value)).collect::<Vec<_>>().into()
        }
    };
    let words = values.is_array().then(|| (low..=high).map(|value| param.in_words(value)));
    let words = words.map(Vec::from_iter);
    json!({
        "key": param.key,
        "label": param.label,
        "unit": param.unit,
        "help": param.help,
        "values": values,
        "words": words,
        "default": param.write(param.default),
    })
}

fn preset(preset: &Preset) -> Value {
    json!({ "key": preset.key, "label": preset.label, "note": preset.note })
}

fn question(key: &str, text: &str) -> Value {
    json!({ "key": key, "text": text })
}

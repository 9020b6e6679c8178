//! The reader of a problem's file.

use super::FORMAT;
use super::table::{Table, position, wrong};
use super::{Call, Entity, Load, Problem, Question, Reveal, Rubric, Scale, reveals};
use crate::task;
use design::syntax::{self, Entry};
use design::values::{read_count, read_size};
use design::{Design, Flow, Mistake};
use number_words::amount;

/// The share by which a flow's rate may differ from the estimate.
const TOLERANCE: f64 = 0.05;

/// The design that stands before a table.
pub(crate) fn design_before(table: &str, text: &str) -> Result<Design, Mistake> {
    let missing = || Mistake::new(format!("A problem needs the table “{table}” after its design."));
    Design::read(text.split_once(&format!("\n[{table}]\n")).ok_or_else(missing)?.0)
}

impl Problem {
    /// The problem of a file.
    pub fn read(key: &str, text: &str) -> Result<Problem, Mistake> {
        Problem::read_as(FORMAT, key, text)
    }

    /// The same with the rules for attempts of a format.
    pub fn read_as(format: u32, key: &str, text: &str) -> Result<Problem, Mistake> {
        let (value, design) = (syntax::parse(text)?, design_before("interview", text)?);
        let root = Table::root(key, text, &value)?;
        let interview = Table::of(root.get("interview")?, &["name", "prompt", "also", "first"])?;
        let rubric = Rubric::read(&root, &design)?;
        let first = task::structure::read(&interview.text("first")?, &design)?;
        Ok(Problem {
            format,
            first: if format < 3 { first } else { task::structure::balanced(first, &design) },
            hint: "Find the fault that causes the miss, and the step that does not expect it."
                .to_owned(),
            why: "The model answer meets all SLOs under the same faults.".to_owned(),
            labs: rubric.questions.iter().map(|question| question.lab.clone()).collect(),
            rubric: Some(rubric),
            ..Problem::first_steps(&root, design, true)?
        })
    }

    /// What steps 1 to 3 need. `is_whole` says whether the design has the whole load.
    pub(super) fn first_steps(
        root: &Table<'_>,
        design: Design,
        is_whole: bool,
    ) -> Result<Problem, Mistake> {
        let (interview, scale) = (Table::open(root.get("interview")?)?, scale(root.get("scale")?)?);
        let drawn = Scale { one_in: if is_whole { 1 } else { scale.one_in }, ..scale.clone() };
        let mut problem = Problem {
            format: 1,
            key: root.entry.key.to_owned(),
            name: interview.text("name")?,
            prompt: interview.text("prompt")?,
            hint: String::new(),
            why: String::new(),
            labs: Vec::new(),
            rubric: None,
            questions: Vec::new(),
            entities: entities(root.get("entities")?, &design)?,
            calls: calls(root.get("api")?, &design, &drawn)?,
            scale,
            first: task::first_design(&design),
            answer: task::bare(&design),
            design,
        };
        problem.questions = questions(root.get("questions")?, &problem)?;
        Ok(problem)
    }
}

fn count(entry: Entry<'_>, most: u32) -> Result<u32, Mistake> {
    let count = read_count(entry.text()?).ok().filter(|count| (1..=most).contains(count));
    count.ok_or_else(|| wrong(entry, &format!("must be a whole number from 1 to {most}")))
}

fn scale(entry: Entry<'_>) -> Result<Scale, Mistake> {
    let table = Table::of(entry, &["users", "who", "peak", "days", "one-in", "code-length"])?;
    let code_length = table.find("code-length").map(|length| count(length, 10)).transpose()?;
    Ok(Scale {
        users: table.positive("users")?,
        who: table.text("who")?,
        peak: table.positive("peak")?,
        days: count(table.get("days")?, 36_500)?.into(),
        one_in: count(table.get("one-in")?, 1_000_000)?,
        code_length: code_length.map(|length| length as u8),
    })
}

fn entities(list: Entry<'_>, design: &Design) -> Result<Vec<Entity>, Mistake> {
    let mut entities = Vec::new();
    for entry in list.entries()? {
        let table = Table::of(entry, &["name", "fields", "why", "data", "optional"])?;
        entities.push(Entity {
            key: entry.key.to_owned(),
            name: table.text("name")?,
            fields: table.text("fields")?,
            why: table.text("why")?,
            data: table.data_sets("data", design)?,
            is_optional: table.flag("optional")?,
        });
    }
    for name in design.data.iter().map(|data| &data.name) {
        if entities.iter().filter(|entity| entity.data.contains(name)).count() != 1 {
            return Err(wrong(list, &format!("needs exactly one entity with the data “{name}”")));
        }
    }
    Ok(entities)
}

fn calls(api: Entry<'_>, design: &Design, scale: &Scale) -> Result<Vec<Call>, Mistake> {
    let api = Table::open(api)?;
    let names: Vec<&str> = design.flows.iter().map(|flow| flow.name.as_str()).collect();
    for entry in &api.fields {
        position(*entry, "flow", entry.key, &names)?;
    }
    let total: f64 = design.flows.iter().map(|flow| flow.rate).sum();
    let call = |flow: &Flow| {
        let table = Table::of(api.get(&flow.name)?, &["signature", "does", "may-use", "load"])?;
        let is_minor = flow.rate <= TOLERANCE * total;
        let entry = if is_minor { table.find("load") } else { Some(table.get("load")?) };
        Ok(Call {
            flow: flow.name.clone(),
            signature: table.text("signature")?,
            does: table.text("does")?,
            may_use: table.data_sets("may-use", design)?,
            load: entry.map(|entry| load(entry, flow, scale)).transpose()?,
        })
    };
    design.flows.iter().map(call).collect()
}

fn load(entry: Entry<'_>, flow: &Flow, scale: &Scale) -> Result<Load, Mistake> {
    let table = Table::of(entry, &["noun", "daily", "stores", "transfers"])?;
    let load = Load {
        noun: table.text("noun")?,
        daily: table.positive("daily")?,
        stores: table.find("stores").map_or(Ok(0), |size| size.read(read_size))? as f64,
        transfers: table.get("transfers")?.read(read_size)? as f64,
    };
    let simulated = scale.peak_rate(&load) / f64::from(scale.one_in);
    if (simulated - flow.rate).abs() > TOLERANCE * flow.rate {
        let (simulated, name, rate) = (amount(simulated), &flow.name, amount(flow.rate));
        let cause =
            format!("gives the board {simulated} requests a second, but “{name}” has {rate}");
        return Err(wrong(entry, &cause));
    }
    Ok(load)
}

fn questions(list: Entry<'_>, problem: &Problem) -> Result<Vec<Question>, Mistake> {
    let requirements = reveals::requirements(problem);
    let names: Vec<&str> = requirements.iter().map(|known| known.name.as_str()).collect();
    let mut questions = Vec::new();
    for entry in list.entries()? {
        let table = Table::of(entry, &["topic", "ask", "answer", "reveals", "note", "optional"])?;
        let mut question = Question {
            key: entry.key.to_owned(),
            topic: table.text("topic")?,
            ask: table.text("ask")?,
            answer: table.text("answer")?,
            reveals: Vec::new(),
            is_optional: table.flag("optional")?,
            notes: Vec::new(),
        };
        let revealed = table.choices("reveals", "requirement", &names)?;
        if question.is_optional && !revealed.is_empty() {
            return Err(wrong(entry, "reveals a requirement, so it cannot be optional"));
        }
        let revealed = revealed.iter().map(|at| &requirements[*at]);
        if table.find("note").is_some() || revealed.clone().any(|known| known.label.is_none()) {
            question.notes.push(table.text("note")?);
        }
        for requirement in revealed {
            if let Some(figure) = requirement.missing_figure(&question.answer) {
                let cause = format!("must state “{figure}”, for “{}”", requirement.name);
                return Err(wrong(table.get("answer")?, &cause));
            }
            question.reveals.push(requirement.reveal);
            question.notes.extend(requirement.label.clone());
        }
        questions.push(question);
    }
    for requirement in requirements.iter().filter(|known| known.reveal != Reveal::Fact) {
        let revealed = questions.iter().flat_map(|question| &question.reveals);
        if revealed.filter(|reveal| **reveal == requirement.reveal).count() != 1 {
            let cause = format!("needs exactly one question that reveals “{}”", requirement.name);
            return Err(wrong(list, &cause));
        }
    }
    Ok(questions)
}

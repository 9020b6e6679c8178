//! The reader of a problem's file.

use super::{Call, Entity, Load, Problem, Question, Reveal, Scale, reveals};
use design::syntax::{self, Entry};
use design::values::{read_count, read_number, read_size};
use design::{Design, Flow, Mistake, choose};
use number_words::amount;

/// The naive design ends before this line.
const CHALLENGE: &str = "\n[challenge]\n";
/// The share by which a flow's rate may differ from the estimate.
const TOLERANCE: f64 = 0.05;

impl Problem {
    /// The problem of a file.
    pub fn read(text: &str) -> Result<Problem, Mistake> {
        let whole = |message: &str| Mistake::new(message.to_owned());
        let value = syntax::parse(text)?;
        let (naive, _) = text
            .split_once(CHALLENGE)
            .ok_or_else(|| whole("A problem needs the table “challenge” after its design."))?;
        let design = Design::read(naive)?;
        let key = design.brief.clone().ok_or_else(|| whole("A problem needs “brief”, its key."))?;
        let mut root = Entry::root(text, &value);
        root.key = &key;
        let root = Table::open(root)?;
        // The chapter's build script reads the solution, and the other keys of the challenge.
        let challenge = Table::open(root.get("challenge")?)?;
        let interview = Table::of(root.get("interview")?, &["name", "prompt", "solution"])?;
        let scale = scale(root.get("scale")?)?;
        let labs = root.get("labs")?.entries()?;
        let lab = |lab: Entry<'_>| Ok((lab.key.to_owned(), lab.text()?.to_owned()));
        let mut problem = Problem {
            key: key.clone(),
            name: interview.text("name")?,
            prompt: interview.text("prompt")?,
            hint: challenge.text("hint")?,
            why: challenge.text("why")?,
            labs: labs.into_iter().map(lab).collect::<Result<_, Mistake>>()?,
            questions: Vec::new(),
            entities: entities(root.get("entities")?, &design)?,
            calls: calls(root.get("api")?, &design, &scale)?,
            scale,
            design,
        };
        problem.questions = questions(root.get("questions")?, &problem)?;
        Ok(problem)
    }
}

struct Table<'a> {
    entry: Entry<'a>,
    fields: Vec<Entry<'a>>,
}

impl<'a> Table<'a> {
    /// A table with any keys.
    fn open(entry: Entry<'a>) -> Result<Table<'a>, Mistake> {
        Ok(Table { entry, fields: entry.entries()? })
    }

    fn of(entry: Entry<'a>, known: &[&'static str]) -> Result<Table<'a>, Mistake> {
        Ok(Table { entry, fields: entry.fields("key", known)? })
    }

    fn find(&self, key: &str) -> Option<Entry<'a>> {
        self.fields.iter().copied().find(|field| field.key == key)
    }

    fn get(&self, key: &str) -> Result<Entry<'a>, Mistake> {
        self.find(key).ok_or_else(|| wrong(self.entry, &format!("needs “{key}”")))
    }

    fn text(&self, key: &str) -> Result<String, Mistake> {
        Ok(self.get(key)?.text()?.to_owned())
    }

    fn positive(&self, key: &str) -> Result<f64, Mistake> {
        let entry = self.get(key)?;
        let number = read_number(entry.text()?).ok().filter(|number| *number > 0.0);
        number.ok_or_else(|| wrong(entry, "must be a number above 0"))
    }

    /// The positions of a list's items among known words. A missing list is empty.
    fn choices(&self, key: &str, what: &str, known: &[&str]) -> Result<Vec<usize>, Mistake> {
        let items = self.find(key).map_or(Vec::new(), Entry::items);
        items.into_iter().map(|item| position(item, what, item.text()?, known)).collect()
    }

    fn flag(&self, key: &str) -> Result<bool, Mistake> {
        Ok(self.choices(key, "value", &["false", "true"])? == [1])
    }

    fn data_sets(&self, key: &str, design: &Design) -> Result<Vec<String>, Mistake> {
        let names: Vec<&str> = design.data.iter().map(|data| data.name.as_str()).collect();
        Ok(self.choices(key, "data set", &names)?.iter().map(|at| names[*at].to_owned()).collect())
    }
}

fn wrong(entry: Entry<'_>, cause: &str) -> Mistake {
    entry.mistake(format!("“{}” {cause}.", entry.key))
}

fn position(entry: Entry<'_>, what: &str, word: &str, known: &[&str]) -> Result<usize, Mistake> {
    let exact = known.iter().position(|name| *name == word);
    exact.map_or_else(|| choose(what, word, known).map_err(|why| entry.mistake(why)), Ok)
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

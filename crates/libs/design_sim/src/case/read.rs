//! The meaning of the table `case`.

use super::{Case, Move, Stop};
use crate::gauges::timeline::Quantity;
use crate::simulation::Simulation;
use crate::system::events::Wrong;
use design::values::read_time;
use design::{Design, Mistake, Run, choose};

const CHARTS_MAX: usize = 3;
const STOPS_MAX: usize = 6;

fn texts<'a>(design: &'a Design, key: &str) -> &'a [String] {
    design.case.iter().find(|it| it.0 == key).map_or(&[], |it| &it.1)
}

/// Each text of a key as a reader makes it.
fn list<T>(
    file: &str,
    design: &Design,
    key: &str,
    most: usize,
    read: impl Fn(&str) -> Result<T, String>,
) -> Result<Vec<T>, String> {
    let item = |(nth, text): (usize, &String)| {
        let item = if nth < most { read(text) } else { Err(format!("It takes at most {most}.")) };
        item.map_err(|why| located(file, &["case", key], nth, format!("“{key}” of [case]: {why}")))
    };
    texts(design, key).iter().enumerate().map(item).collect()
}

/// A message behind the line of the item that it is about.
fn located(file: &str, keys: &[&str], item: usize, message: String) -> String {
    Mistake { line: design::line_of(file, keys, item), message }.to_string()
}

/// The position of a name, in any letter case.
fn find<'a>(what: &str, name: &str, names: impl Iterator<Item = &'a String>) -> Result<u8, String> {
    let names: Vec<&str> = names.map(String::as_str).collect();
    let found = names.iter().position(|it| it.to_lowercase() == name.trim().to_lowercase());
    found.map_or_else(|| choose(what, name, &names), Ok).map(|at| at as u8)
}

fn action(design: &Design, name: &str) -> Result<u8, String> {
    find("action", name, design.actions.iter().map(|it| &it.name))
}

fn named(text: &str) -> Result<(&str, &str), String> {
    let (name, rest) =
        text.split_once(':').ok_or("Each text is a name, a colon, and its words.")?;
    Ok((name, rest.trim()))
}

fn second(design: &Design, text: &str) -> Result<u32, String> {
    let second = read_time(text)?.as_micros().div_ceil(1_000_000);
    (second < design.run.seconds.into())
        .then_some(second as u32)
        .ok_or("The run has ended by then.".into())
}

fn a_move(design: &Design, text: &str) -> Result<Move, String> {
    let text = text.to_lowercase();
    let (name, time) = text
        .rsplit_once(" at ")
        .ok_or("Each text is an action and its time, such as “throttle at 40s”.")?;
    Ok(Move {
        action: action(design, name.strip_prefix("do ").unwrap_or(name))?,
        at: second(design, time)?,
    })
}

fn chart(design: &Design, text: &str) -> Result<(String, Quantity), String> {
    let Ok((name, what)) = named(text) else {
        let at = choose("chart", text, &["failures", "p99", "oldest-job", "duplicates", "lost"])?;
        let all = [
            Quantity::Failures,
            Quantity::P99(None),
            Quantity::OldestJob,
            Quantity::Cases(Wrong::Duplicate),
            Quantity::Cases(Wrong::Lost),
        ];
        return Ok((all[at].name().to_owned(), all[at]));
    };
    let part = find("part", name, design.parts.iter().map(|it| &it.name))?;
    let at = choose(
        "chart of a part called",
        what,
        &["calls", "waiting", "busy", "hits", "machines", "too-late", "connected"],
    )?;
    let all = [
        Quantity::Calls(part),
        Quantity::Waiting(Some(part)),
        Quantity::Busy(part),
        Quantity::HitRatio(part),
        Quantity::Machines(part),
        Quantity::TooLate(part),
        Quantity::Connections(part),
    ];
    Ok((format!("{}: {}", design.parts[usize::from(part)].name, all[at].name()), all[at]))
}

fn stop(design: &Design, text: &str) -> Result<(Stop, String), String> {
    let (name, words) = named(text)?;
    let names =
        design.parts.iter().map(|it| &it.name).chain(design.flows.iter().map(|it| &it.name));
    let at = find("part or flow", name, names)?;
    Ok((
        at.checked_sub(design.parts.len() as u8).map_or(Stop::Part(at), Stop::Flow),
        words.to_owned(),
    ))
}

/// The page makes a link of it, so it must lead to no script.
fn source(text: &str) -> Result<String, String> {
    let is_web = ["https://", "http://"].iter().any(|it| text.to_ascii_lowercase().starts_with(it));
    is_web.then(|| text.to_owned()).ok_or("It must begin with https:// or http://.".into())
}

fn prevention(file: &str, design: &Design, own: &Run) -> Result<Simulation, String> {
    let task = Design {
        title: "Prevent the outage".to_owned(),
        about: texts(design, "prevent").join(" "),
        run: Run {
            seconds: own.seconds,
            faults: own.faults.clone(),
            goals: own.goals,
            ..design.run.clone()
        },
        case: Vec::new(),
        prevention: None,
        ..design.clone()
    };
    let text = task.write();
    let task = Design::read(&text)
        .map_err(|why| located(file, &["prevent"], 0, format!("[prevent]: {}", why.message)))?;
    Simulation::of_design(&text, task, false, 1.0, None)
}

impl Case {
    pub fn read(text: &str) -> Result<Case, String> {
        let model = Simulation::of_text(text)?;
        let design = &*model.design.clone();
        if design.actions.is_empty() || design.flows.is_empty() || !crate::goals::has_any(design) {
            return Err("A case needs [flows], [actions], and “goals” in [run].".into());
        }
        let mut buttons: Vec<String> = design.actions.iter().map(|it| it.name.clone()).collect();
        let label = |text: &str| {
            named(text).and_then(|(name, label)| Ok((action(design, name)?, label.to_owned())))
        };
        for (action, label) in list(text, design, "buttons", design::ACTIONS_MAX, label)? {
            buttons[usize::from(action)] = label;
        }
        let words = |key| texts(design, key).join(" ");
        let case = Case {
            model,
            after: words("after"),
            alert: list(text, design, "alert", 1, |it| second(design, it))?.pop().unwrap_or(0),
            buttons,
            charts: list(text, design, "charts", CHARTS_MAX, |it| chart(design, it))?,
            hint: words("hint"),
            solution: Vec::new(),
            operators: Vec::new(),
            feedback: list(text, design, "loop", STOPS_MAX, |it| stop(design, it))?,
            account: words("account"),
            source: list(text, design, "source", 1, source)?.concat(),
            leaves_out: words("leaves-out"),
            labs: texts(design, "labs").to_vec(),
            prevention: design
                .prevention
                .as_ref()
                .map(|it| prevention(text, design, it))
                .transpose()?,
        };
        let moves = |key| {
            list(text, design, key, super::MOVES_MAX, |it| a_move(design, it))
                .map(|it| case.in_turn(it))
        };
        Ok(Case { solution: moves("solution")?, operators: moves("operators")?, ..case })
    }

    /// Moves as a link has them: `restart:35,calm:62`.
    pub fn write_moves(&self, moves: &[Move]) -> String {
        Vec::from_iter(moves.iter().map(|it| format!("{}:{}", self.action_name(it.action), it.at)))
            .join(",")
    }

    pub fn read_moves(&self, text: &str) -> Result<Vec<Move>, String> {
        let one = |text: &str| {
            let pair = text.split_once(':').and_then(|(name, at)| Some((name, at.parse().ok()?)));
            let (name, at) =
                pair.ok_or("An action in this link has no time. Copy the whole link again.")?;
            Ok(Move { action: action(&self.model.design, name)?, at })
        };
        text.split_terminator(',')
            .map(one)
            .collect::<Result<Vec<_>, _>>()
            .map(|it| self.in_turn(it))
    }
}

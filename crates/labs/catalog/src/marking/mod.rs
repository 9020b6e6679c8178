//! The verdict on one link, or the reason why it gets none.

pub mod incident;
pub mod submissions;
mod table;

pub use table::{COLUMNS, cells, csv, reason, summary, verdict};

use std::collections::BTreeMap;
use std::fmt::{self, Display};
use std::sync::{Arc, Mutex};

use kernel::Recipe;
use kernel::link::{self, Limits, Link, Notice, Short};
use lab_kit::Entry;
use lab_kit::guide::{Assignment, Finding, Outcome, Ruling};
use labs_own_protocol::verdict::TESTED;

use crate::roles::{self, Role};
use crate::{Listing, on_call};

/// A judged link.
pub struct Mark {
    /// The lab's slug.
    pub lab: &'static str,
    /// What tells its task from the lab's others, and what that task asks.
    pub code: String,
    /// What the task asks for.
    pub ask: String,
    /// The words of the task's goals, and how each came out.
    pub goals: Vec<String>,
    /// The result of each goal.
    pub findings: Vec<Finding>,
    /// Whether the task is solved, and by which moves.
    pub outcome: Outcome,
    /// The verdict on a script, as JSON has it.
    pub verdict_kind: Option<&'static str>,
    /// The number of seeds that were tried, and a sentence on what was tried.
    pub seeds: u64,
    /// What the verdict covers.
    pub scope: String,
    /// The address of the run that misses a goal, where that is not the solution's own run.
    pub missed: Option<String>,
}

/// The status of a script without a known bug that does not solve its task. Programs match it.
const ONLY_TESTED: &str = "tested, not proved";

impl Mark {
    /// The verdict on a script, as a person reads it.
    pub fn verdict_kind_label(&self) -> Option<&'static str> {
        self.verdict_kind.map(|verdict_kind| {
            if verdict_kind == ONLY_TESTED { "no bug found, not solved" } else { verdict_kind }
        })
    }

    fn new(lab: &'static str, task: &Assignment, goals: Vec<String>, ruling: Ruling) -> Mark {
        let is_script = roles::has(lab, Role::CodeJudge) && !ruling.words.is_empty();
        let is_tested = ruling.findings.iter().all(|finding| finding.value == TESTED);
        let verdict_kind = is_script.then(|| match (ruling.outcome.is_solved(), is_tested) {
            (true, false) => "proved within bounds",
            (true, true) => TESTED,
            (false, true) => ONLY_TESTED,
            (false, false) => "wrong",
        });
        Mark {
            lab,
            code: task.code.clone(),
            ask: task.ask.clone(),
            goals,
            verdict_kind,
            seeds: ruling.seeds,
            scope: ruling.scope(),
            missed: ruling.missed.map(|link| format!("#/lab/{lab}?{link}")),
            findings: ruling.findings,
            outcome: ruling.outcome,
        }
    }
}

/// The reason why a link is neither a right nor a wrong answer.
#[derive(Debug)]
pub enum Unjudged {
    /// The learner sent no link.
    Missing,
    /// The link cannot be read, for this reason.
    Damaged(String),
    /// The link answers another task.
    OtherTask(String),
}

impl Display for Unjudged {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        match self {
            Unjudged::Missing => f.write_str("there is no link to a lab"),
            Unjudged::Damaged(why) | Unjudged::OtherTask(why) => f.write_str(why),
        }
    }
}

/// A marking that is under way. Each call plays a few runs. The last one gives the mark, and no call may follow it.
pub type Marking = Box<dyn FnMut() -> Option<Result<Mark, Unjudged>>>;

/// The slug of a lab's address, and its link without what belongs to the page.
pub fn split(address: &str) -> Option<(String, String)> {
    let fragment = link::unstuck(address.rsplit('#').next()?.trim());
    let page = fragment.trim_start_matches('/').strip_prefix("lab/")?;
    let (slug, query) = page.split_once('?').unwrap_or((page, ""));
    // Beside a task, `play` has a run that is not its solution.
    let is_of_page = |part: &str| link::is_of_page(part) || part.starts_with("play=");
    let parts = query.split('&').filter(|part| !part.is_empty() && !is_of_page(part));
    Some((slug.trim_end_matches('/').to_owned(), parts.collect::<Vec<_>>().join("&")))
}

/// The lab of an address.
pub fn lab_of(address: &str) -> Option<&'static Listing> {
    crate::listed(&split(address)?.0)
}

fn damaged(why: impl Display) -> Unjudged {
    Unjudged::Damaged(why.to_string())
}

/// A judge of links, with what `--task` says of the task.
#[derive(Default)]
pub struct Marker {
    lab: Option<&'static Entry>,
    code: Option<String>,
    /// The rulings on the choices of a task. Each takes a search, and a class hands in the same few.
    rulings: Arc<Mutex<BTreeMap<ChoiceKey, Ruling>>>,
}

/// All that the ruling on a choice depends on: the lab, and the parameters of the task and of the solution.
type ChoiceKey = (&'static str, Vec<i64>, Vec<i64>);

impl Marker {
    /// A marker for one task, given as its address or its code.
    ///
    /// # Errors
    /// When the task is none of its lab's.
    pub fn of_task(task: &str, lab: Option<&'static Entry>) -> Result<Marker, String> {
        let code = code(task).unwrap_or_else(|| task.to_owned());
        lab.map(|entry| Assignment::read(entry, &code)).transpose()?;
        Ok(Marker { lab, code: Some(code), ..Marker::default() })
    }

    /// The mark of a solution's address.
    ///
    /// # Errors
    /// When it cannot be judged.
    pub fn mark(&self, given: &str) -> Result<Mark, Unjudged> {
        let mut marking = self.begin(given);
        loop {
            if let Some(mark) = marking() {
                return mark;
            }
        }
    }

    /// Begins to mark it.
    pub fn begin(&self, given: &str) -> Marking {
        self.marking(given).unwrap_or_else(|why| {
            let mut why = Some(why);
            Box::new(move || why.take().map(Err))
        })
    }

    fn marking(&self, given: &str) -> Result<Marking, Unjudged> {
        let (slug, text) = split(given).ok_or_else(|| match given.contains("://") {
            true => damaged("it is no link to a lab: the part from '#/lab/' on is missing"),
            false => Unjudged::Missing,
        })?;
        let unknown = || damaged(format!("there is no lab “{slug}”"));
        if incident::address(&slug, &text).is_some() {
            return Err(Unjudged::OtherTask(format!(
                "the task is in a lab, the solution in {}",
                on_call::SLUG
            )));
        }
        let slug = crate::listed(&slug).ok_or_else(unknown)?.card.slug;
        if let Some(lab) = self.lab.map(|it| it.card.slug).filter(|lab| *lab != slug) {
            return Err(Unjudged::OtherTask(format!(
                "the task is in the lab {lab}, the solution in {slug}"
            )));
        }
        let entry = crate::find(slug).ok_or_else(unknown)?;
        let task = self.task(entry, given, !text.is_empty())?;
        let start = task.with(|task| task.start(entry)).map_err(damaged)?;
        let link = (!text.is_empty()).then(|| link::read(entry.params, entry.version, &text));
        let mut link = link.transpose().map_err(damaged)?;
        let recipe = link.as_ref().map_or(&start, |it| &it.recipe);
        let choice = task.is_choice().then(|| (slug, start.params.clone(), recipe.params.clone()));
        let (mut judging, rulings) = (task.judging(entry, recipe), self.rulings.clone());
        let mut mark = move |ruling: Ruling| {
            // Moves that solve the task are a solution, whatever happened to the rest of the link.
            if let Some(link) = link.take().filter(|_| !ruling.outcome.is_solved()) {
                check_whole(entry, &task, &start, link)?;
            }
            // A task on a design has no checklist: its goals come with the ruling.
            let listed = task.checklist(entry).map_err(damaged)?.into_iter().map(|it| it.1);
            let goals = listed.chain(ruling.words.iter().cloned()).collect();
            Ok(Mark::new(slug, &task, goals, ruling))
        };
        Ok(Box::new(move || {
            let rulings = || rulings.lock().expect("no thread panics while it holds the rulings");
            let known = choice.as_ref().and_then(|choice| rulings().get(choice).cloned());
            let ruling = known.map(Ok).or_else(|| judging.advance())?.map_err(damaged);
            if let (Some(choice), Ok(ruling)) = (&choice, &ruling) {
                rulings().insert(choice.clone(), ruling.clone());
            }
            Some(ruling.and_then(&mut mark))
        }))
    }

    /// The task against which a link is judged.
    fn task(&self, entry: &Entry, given: &str, has_run: bool) -> Result<Assignment, Unjudged> {
        let slug = entry.card.slug;
        let own = || {
            let unnamed =
                "it names no task: copy it while the task is open, or name one with --task";
            let why = if has_run { unnamed } else { "it names no task, and has no run" };
            Assignment::read(entry, &code(given).ok_or_else(|| damaged(why))?).map_err(damaged)
        };
        let Some(code) = &self.code else { return own() };
        if !has_run {
            // The link may have been cut within its task.
            own()?;
        }
        Assignment::read(entry, code)
            .map_err(|why| Unjudged::OtherTask(format!("--task in the lab {slug}: {why}")))
    }
}

/// The value of the key `task` in an address.
fn code(address: &str) -> Option<String> {
    let fragment = link::unstuck(address.rsplit('#').next()?.trim());
    fragment.split(['?', '&']).find_map(|part| part.strip_prefix("task=")).map(str::to_owned)
}

/// Fails if moves may be missing from a link, or were changed after the page wrote it.
fn check_whole(
    entry: &Entry,
    task: &Assignment,
    start: &Recipe,
    link: Link,
) -> Result<(), Unjudged> {
    if link.fingerprint.is_none() {
        // Parameters stand first. If all that follows them is there, a link of a task by parameters has lost no move.
        let is_by_params = task.with(|task| task.may.iter().all(|may| may.ends_with('=')));
        let has_rest = start.seed != 0
            && link.recipe == Recipe { params: link.recipe.params.clone(), ..start.clone() };
        return if is_by_params && has_rest { Ok(()) } else { Err(damaged(Notice::Unsealed)) };
    }
    let machine = entry.machine(&link.recipe, None).map_err(damaged)?;
    let notices = link::open(link, machine, Limits::default()).notices;
    // Another version of the model explains any difference. Its notice stands first.
    let mut notices = notices.iter().take_while(|it| !matches!(it, Notice::OtherVersion { .. }));
    let changed = notices.find(|notice| match notice {
        Notice::Short { wanted, reached, why } => {
            reached.step < wanted.step && !matches!(why, Short::Work(_))
        }
        _ => matches!(notice, Notice::Differs { .. }),
    });
    changed.map_or(Ok(()), |notice| Err(damaged(notice)))
}

#[cfg(all(test, feature = "all-labs"))]
mod tests {
    use super::*;

    #[test]
    fn a_choice_is_searched_once_and_each_choice_keeps_its_verdict() {
        let samples = include_str!("../../../../cli/tests/released/c9d8a648/tasks.tsv");
        let links =
            Vec::from_iter(samples.lines().skip(1).filter_map(|row| row.split('\t').nth(1)));
        let (wrong, right) = (links[0], links[1]);
        let marker = Marker::of_task(wrong, lab_of(wrong).and_then(Listing::here)).unwrap();
        let verdicts = [wrong, right, wrong, right].map(|link| verdict(&marker.mark(link)));
        assert_ne!(verdicts[0], verdicts[1]);
        assert_eq!(verdicts[..2], verdicts[2..]);
        assert!(marker.begin(right)().is_some(), "it needs no further step of a search");
        assert_eq!(marker.rulings.lock().unwrap().len(), 2);
    }
}
